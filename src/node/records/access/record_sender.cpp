#include "node/records/access/record_sender.h"

#include <spdlog/spdlog.h>

#include <algorithm>

#include "contracts/consent/consent.h"
#include "contracts/operations.h"
#include "node/persons/correspondence/patient_names.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/records/access/corrected_reports.h"
#include "node/records/access/record_index.h"
#include "node/runtime/mesh/institution_messages.h"
#include "node/runtime/submit/idempotent_submission.h"
#include "node/runtime/submit/readiness.h"

namespace baolian::node {
namespace {

constexpr std::uint64_t kSweepEveryMs = 60'000;
constexpr Backoff kWhileComparing{100, 500};
constexpr std::size_t kGrantsOfPage = 256;

/// Under these bases a reader wants the records of a certain person.
bool is_for_person(const contracts::Basis& basis) {
  return basis.kind == contracts::BasisKind::consent ||
         basis.kind == contracts::BasisKind::break_glass;
}

}  // namespace

RecordSender::RecordSender(const Services& services, vault::ReleaseGate& gate,
                           const ClaimantIndex& claimants, ConsentMatcher& matcher)
    : services_(services),
      gate_(gate),
      claimants_(claimants),
      matcher_(matcher),
      deliveries_({services.send,
                   [&services](const InstitutionId& to) {
                     return services.readiness.since(to).has_value();
                   }}),
      releases_(services.reconciler,
                {.name = "record_releases", .concurrency = kEventLoop, .backoff = kWhileComparing},
                std::bind_front(&RecordSender::scan, this),
                std::bind_front(&RecordSender::release, this)),
      resending_(
          services.reconciler,
          {.name = "outgoing_records", .concurrency = kEventLoop, .from = StartPhase::recovered},
          [this] { return resend(); }),
      sweeping_(services.reconciler, {.name = "ended_grants", .concurrency = kEventLoop},
                [this] { return sweep(); }) {}

/// Leaves out grants under a consent or emergency. is_withheld() needs the index of all earlier
/// events for them, so only their own event may start the release.
Result<KeyPage<GrantId>> RecordSender::scan(const std::optional<GrantId>& after) const {
  const Bytes from = contracts::keys::grant(after.value_or(GrantId()));
  const BytesView prefix = BytesView(from).first(from.size() - GrantId::kSize);
  const auto rows = services_.state().scan(prefix, from, kGrantsOfPage);
  KeyPage<GrantId> out;
  for (const ledger::KeyValue& row : rows) {
    TRY(const auto grant, decode<contracts::GrantState>(row.value));
    const bool is_owed = grant.custodian == services_.self &&
                         grant.phase == contracts::GrantPhase::granted &&
                         !is_for_person(grant.basis);
    if (is_owed) out.keys.push_back(contracts::keys::last_id<GrantId>(row.key));
  }
  if (rows.size() == kGrantsOfPage) out.next = contracts::keys::last_id<GrantId>(rows.back().key);
  return out;
}

/// Such a basis opens no claim's paper, nor a record that was reported under its person's
/// number by mistake. The chain keeps the first report's pseudonym; only this institution knows of
/// the correction. The source of a bill needs a consent that includes bills.
bool RecordSender::is_withheld(const contracts::GrantState& grant) const {
  if (!is_for_person(grant.basis)) return false;
  if (is_paper_of_claim(services_, grant.record)) return true;
  if (is_of_reversed_stay(services_, grant.record.record)) return true;
  if (is_replaced_source(services_, grant.record.record)) return true;
  if (grant.basis.kind == contracts::BasisKind::consent &&
      is_source_of_bill(services_, grant.record.record)) {
    const auto consent =
        contracts::find_consent(services_.state(), contracts::id_cast<ConsentId>(grant.basis.id));
    if (!consent || !includes_bills(consent->terms, grant.custodian, grant.purpose)) return true;
  }
  auto persons = claimants_.later_persons(grant.record.record);
  // A paper that came after the correction has no row of its own.
  for (const ClaimId& id : claims_of_record(services_, grant.record.record)) {
    const auto claim = contracts::find_claim(services_.state(), id);
    if (claim && persons && persons->empty())
      persons = claimants_.later_persons(claim->payload.record);
  }
  const auto record = contracts::find_record(services_.state(), grant.record.record);
  if (!persons || !record) return true;
  // This node may have lost the rows of a correction that the chain shows.
  if (persons->empty()) {
    return may_be_of_other_person(services_, grant.record.record, record->subject, InstitutionId{});
  }
  return std::any_of(persons->begin(), persons->end(), [&](const std::string& person) {
    return !record->subject || !services_.pseudonyms.is_noted_for(person, *record->subject);
  });
}

void RecordSender::on_granted(const contracts::Granted& event) {
  if (event.custodian != services_.self) return;
  if (releases_.is_paused()) return releases_.enqueue(event.grant);
  // A reader waits, so the first attempt does not queue behind the other controllers.
  const Next next = release(event.grant);
  if (!next.is_owed) return;
  releases_.enqueue_at(event.grant,
                       next.time.value_or(services_.clock() + kWhileComparing.first_ms));
}

Next RecordSender::release(const GrantId& grant) {
  const auto view = grant_view(services_.state(), grant);
  if (!view || view->grant.phase != contracts::GrantPhase::granted) return Next::done();
  if (is_withheld(view->grant)) {
    spdlog::warn(
        "record {} is not sent: it is a claim's paper, or of a corrected report, or the consent "
        "does not include bills",
        view->grant.record.record.hex());
    return Next::done();  // the chain ends the grant at its deadline
  }
  const std::optional<bool> is_same = matcher_.is_same_person(view->grant);
  if (!is_same) {
    if (services_.clock() >= view->grant.expires_at) return Next::done();
    return Next::retry("the persons of a record and a consent are being compared");
  }
  if (!*is_same) {
    spdlog::warn("record {} is not sent to {}: the consent is of another person",
                 view->grant.record.record.hex(),
                 institution_name(services_.state(), view->grant.reader));
    return Next::done();
  }
  const auto prepared = gate_.prepare(view->facts);
  // Not in this vault: the chain ends the grant at its deadline.
  if (!prepared) return Next::done();
  contracts::RecordsRelease content;
  content.grant = grant;
  content.commitment = view->facts.commitment;
  content.wrap_hash = prepared->wrap_hash;
  content.ciphertext_hash = prepared->ciphertext_hash;
  content.vault = services_.vault_member;
  const TimeMs again =
      submit_once(services_, {"release", contracts::id_cast<Hash>(grant)}, content);
  if (again == TimeMs{UINT64_MAX}) return Next::done();
  return Next::retry("a release is not on the chain yet", again);
}

void RecordSender::on_released(const contracts::Released& event, Height height,
                               std::uint32_t leaf) {
  if (event.custodian != services_.self) return;
  releases_.enqueue(event.grant);  // ends its wait
  // Without a prepared key another system of this institution released the record and delivers it.
  if (!gate_.has_prepared(event.grant)) return;
  const auto view = grant_view(services_.state(), event.grant);
  if (!view) return;  // ended since
  released_[event.grant] = {height, leaf};
  const auto load = [this, grant = event.grant] { return delivery_of(grant); };
  // The name goes ahead of each attempt, so it is there when the insurer writes its letter.
  const auto message_of = [this, grant = view->grant](const DeliveryPart& part) {
    if (part.index == 0) send_patient_name(services_, grant);
    return encode(part);
  };
  deliveries_.add(event.grant, {view->grant.reader, load, message_of}, steady_ms());
  resending_.wake_at(services_.clock() + kDeliveryStepMs);
}

void RecordSender::on_received(const contracts::Received& event) {
  deliveries_.remove(event.grant);
  if (released_.erase(event.grant) > 0) gate_.forget(event.grant);
}

std::optional<Bytes> RecordSender::delivery_of(const GrantId& grant) const {
  const auto place = released_.find(grant);
  const auto view = grant_view(services_.state(), grant);
  if (place == released_.end() || !view) return std::nullopt;
  const auto release =
      certified_operation(services_.chain, place->second.height, place->second.leaf);
  if (!release) return std::nullopt;
  const auto delivery = gate_.deliver(*release, view->facts, services_.trust());
  return delivery ? std::optional(encode(*delivery)) : std::nullopt;
}

Height RecordSender::oldest_open() const {
  Height oldest{UINT64_MAX};
  for (const auto& [grant, place] : released_) {
    oldest = std::min(oldest, Height{place.height.value - 1});
  }
  return oldest;
}

/// Ends deliveries of grants that ended, and removes prepared keys of those that were received
/// while this node was stopped.
Next RecordSender::sweep() {
  const TimeMs now = services_.clock();
  // Wait after a start: the chain may still have to execute the blocks in which grants were made.
  next_sweep_ = std::min(next_sweep_.value_or(TimeMs{UINT64_MAX}), now + kSweepEveryMs);
  if (now < *next_sweep_) return Next::at(*next_sweep_);
  next_sweep_ = now + kSweepEveryMs;
  const auto is_open = [this](const GrantId& grant) {
    const auto view = grant_view(services_.state(), grant);
    return view && (view->grant.phase == contracts::GrantPhase::granted ||
                    view->grant.phase == contracts::GrantPhase::released);
  };
  for (const auto& grant : services_.records.outgoing_grants()) {
    if (!is_open(grant)) gate_.forget(grant);
  }
  std::erase_if(released_, [&](const auto& one) {
    if (is_open(one.first)) return false;
    deliveries_.remove(one.first);
    return true;
  });
  return Next::at(*next_sweep_);
}

Next RecordSender::resend() {
  if (released_.empty()) return Next::done();
  deliveries_.work(steady_ms());
  return Next::retry("a reader has not confirmed its record", services_.clock() + kDeliveryStepMs);
}

}  // namespace baolian::node
