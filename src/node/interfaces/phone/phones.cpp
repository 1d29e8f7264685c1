#include "node/interfaces/phone/phones.h"

#include "contracts/calendar.h"
#include "contracts/operations.h"
#include "core/clock.h"
#include "crypto/random.h"
#include "node/persons/attestation/attestor.h"
#include "node/records/access/record_access.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

std::string own_key_text(const PhoneOwner& owner) {
  return "the person's own key " + owner.key.hex();
}

/// The same question as at the counter, in the name of the gateway.
Result<OperationOutcome> record_own_question(const Services& services, const PhoneOwner& owner) {
  const auto gateway = member_of_key(services.state(), services.gateway_key().public_key());
  if (!gateway) return fail(Errc::not_authorized, "the gateway's key is no member of the chain");
  const auto id = crypto::random_id<RequestId>();
  const KeptQuestion kept{{},
                          {{}, "person", owner.number, own_key_text(owner)},
                          services.keys.salt_of("audit-question", id)};
  contracts::RecordsList content;
  content.originator = {services.self, gateway->member.id, contracts::SignedBy::member};
  content.purpose = contracts::Purpose::patrqt;
  content.query = commitment_of(kept);
  services.store.put(kAuditQuestions, content.query, kept);
  return api::send(services, contracts::make_operation(content, id));
}

}  // namespace

bool serves_all_claims(const Services& services) {
  return api::is_own_kind(services, ledger::InstitutionKind::medical_insurance);
}

bool is_key_taken(const Services& services, const PublicKey& key) {
  return services.state().read(contracts::keys::person_key_used(key)) ||
         member_of_key(services.state(), key);
}

Result<void> Phones::admit(const PhoneOwner& owner) {
  constexpr std::size_t kAdmittedMax = 10'000;
  const TimeMs now = services_.clock();
  const std::lock_guard lock(mutex_);
  std::erase_if(admitted_, [&](const auto& one) {
    return one.second.admission->until < now || one.second.care == owner.care;
  });
  if (admitted_.size() >= kAdmittedMax) {
    return fail(Errc::busy, "too many phones are being registered; try again in some minutes");
  }
  if (admitted_.emplace(owner.key, owner).second) return ok();
  return fail(Errc::already_exists,
              "this code was scanned for another person; remove that person's phone first");
}

void Phones::end_admission(const contracts::SubjectId& care) {
  const std::lock_guard lock(mutex_);
  std::erase_if(admitted_, [&](const auto& one) { return one.second.care == care; });
}

std::optional<PhoneOwner> Phones::owner_of(const PublicKey& key) const {
  if (!is_key_taken(services_, key)) {
    const std::lock_guard lock(mutex_);
    const auto found = admitted_.find(key);
    if (found == admitted_.end() || found->second.admission->until < services_.clock())
      return std::nullopt;
    return found->second;
  }
  const auto number = attestor_.person_of(key);
  if (!number) return std::nullopt;
  const auto noted = or_throw(services_.store.get(kSubjectsOfKeys, key));
  const auto care = noted ? Result(*noted) : services_.subjects.subject(kCare, *number);
  const auto present = care && care->is_care() ? key_of_subject(services_, *care) : std::nullopt;
  if (!present || present->key != key) return std::nullopt;
  return PhoneOwner{*number, *care, key, std::nullopt};
}

Result<void> Phones::count_request(const PublicKey& key) {
  constexpr std::uint64_t kMinuteMs = 60'000;
  const std::lock_guard lock(mutex_);
  const TimeMs now = services_.clock();
  for (; !requests_.empty(); requests_.pop_front()) {
    const auto& [at, by] = requests_.front();
    if (at <= now && now < at + kMinuteMs) break;  // the clock can be set back
    if (--counts_[by] == 0) counts_.erase(by);
  }
  if (counts_[key] >= kRequestsPerMinute) {
    return fail(Errc::busy, "a person's key may send 60 requests a minute; wait a moment");
  }
  ++counts_[key];
  requests_.emplace_back(now, key);
  return ok();
}

Result<void> Phones::log_use(const PhoneOwner& owner, std::string action, std::string about) const {
  TRY(const auto registrar, attestor_.registrar_of(owner.key));
  const std::string by = registrar ? ", registered by " + registrar->hex() : "";
  // No member acts here.
  return services_.access.staff_log().add({services_.clock(),
                                           MemberId{},
                                           std::move(action),
                                           std::move(about),
                                           own_key_text(owner) + by,
                                           {}});
}

Result<Phones::Look> Phones::look_of(const PhoneOwner& owner, bool needs_newest_reports) {
  Look out{steady_ms(), 0,
           contracts::civil_day(services_.clock(), services_.genesis.utc_offset_minutes)};
  for (const auto& source : contracts::stored_access_sources(services_.state())) {
    out.reports += source.last_number;
  }
  {
    const std::lock_guard lock(mutex_);
    std::erase_if(looks_, [&](const auto& one) {
      return one.second.at_ms + kLookMs < out.at_ms || one.second.day != out.day;
    });
    const auto last = looks_.find(owner.key);
    if (last != looks_.end() && (!needs_newest_reports || last->second.reports == out.reports)) {
      return last->second;
    }
  }
  TRY(log_use(owner, "my lists", owner.number));
  if (audit::can_record_for_gateway(services_)) {
    TRY(out.entry, record_own_question(services_, owner));
  }
  const std::lock_guard lock(mutex_);
  return looks_[owner.key] = out;
}

Result<void> Phones::record_look(const PhoneOwner& owner) {
  if (!serves_all_claims(services_)) TRY(look_of(owner, /*needs_newest_reports=*/false));
  return ok();
}

Result<Inquiry> Phones::ask_all(const PhoneOwner& owner, audit::Window window, bool has_blocks) {
  // Phones must leave threads, and room in the queues of other nodes, for auditors.
  constexpr std::size_t kInquiriesMax = 8;
  // Institutions answer only a recorded question, and older protocol versions record no look.
  if (!serves_all_claims(services_) || !audit::can_record_for_gateway(services_)) return Inquiry();
  const auto leave = [](std::atomic<std::size_t>* count) { --*count; };
  const bool has_room = ++inquiries_ <= kInquiriesMax;
  const std::unique_ptr<std::atomic<std::size_t>, decltype(leave)> counted(&inquiries_, leave);
  // Without a recorded question the person still gets what the chain has.
  Result<Look> look = Look();
  if (has_room && has_blocks) look = look_of(owner, /*needs_newest_reports=*/false);
  const OperationOutcome* const question = look && look->entry ? &*look->entry : nullptr;
  if (question != nullptr) window.to = std::min(window.to, question->block_time + kLookMs + 60'000);
  return ask_all_institutions(services_, owner.number, question, window);
}

Result<ReportedLists::List> Phones::reported(ReportedLists& lists, const PhoneOwner& owner,
                                             TimeMs from, TimeMs to) {
  if (serves_all_claims(services_)) return lists.find(owner.number, from, to);
  TRY(Look look, look_of(owner, /*needs_newest_reports=*/true));
  if (!look.reported) {
    TRY(look.reported, lists.find(owner.number, {}, TimeMs{UINT64_MAX}));
    const std::lock_guard lock(mutex_);
    looks_[owner.key] = look;
  }
  FoundRows& found = look.reported->found;
  if (found.more_from && from > TimeMs{}) return lists.find(owner.number, from, to);
  std::erase_if(found.rows, [&](const FoundRow& one) {
    return one.time >= to || one.end(services_.genesis.utc_offset_minutes) <= from;
  });
  return *std::move(look.reported);
}

}  // namespace baolian::node
