#include "node/audit/list_rights.h"

#include <algorithm>
#include <set>

#include "ledger/evidence/evidence_facts.h"
#include "ledger/evidence/evidence_texts.h"
#include "node/audit/access_rows.h"
#include "node/audit/ask.h"
#include "node/persons/attestation/allowed_writes.h"
#include "node/records/access/record_access.h"
#include "node/records/access/record_index.h"

namespace baolian::node {
namespace {

using ledger::InstitutionKind;
using ledger::LogKind;

constexpr std::uint64_t kQuestionMs = 10ULL * 60 * 1000;
constexpr std::size_t kQuestionsMax = 1'000;

bool takes_part(const Services& services, const ClaimId& id) {
  const auto claim = contracts::find_claim(services.state(), id);
  return claim && (claim->insurer() == services.self || claim->reporter == services.self);
}

bool has_hidden_reader(const Services& services, const ledger::LogId& log) {
  bool out = false;
  each_access(services.chain, log, [&](const AccessRow& row) {
    out = out || is_hidden_reader(services, row.record.record, row.originator.institution);
  });
  return out;
}

}  // namespace

bool is_hidden_reader(const Services& services, const RecordId& id, const InstitutionId& reader) {
  if (!hides_other_hospitals(services) || api::is_own_kind(services, InstitutionKind::hospital))
    return false;
  const auto record = contracts::find_record(services.state(), id);
  return record && record->custodian != services.self && record->custodian != reader &&
         is_other_hospital(services, reader);
}

Result<void> ListRights::admit(const ApiCall& call, const ledger::LogId& log) {
  if (!ledger::is_of_subject(log.kind)) return check_own(log);
  TRY(const contracts::Purpose purpose, audit::purpose_of_person_question(services_, call.member));
  if (hides_other_hospitals(services_) && log.kind == LogKind::consents_of_subject) {
    return fail(
        Errc::not_authorized,
        "this list can name other hospitals; run 'baolian consent list', or ask the bureau");
  }
  const MemberId& member = call.member.member.id;
  if (was_asked(member, log.id)) return ok();
  // A pseudonym shows neither whether the person has asked, nor about whom the question is.
  if (hides_other_hospitals(services_)) {
    return fail(
        Errc::not_authorized,
        "a hospital asks about a person by the ID number: run 'baolian audit person' first");
  }
  // Protocol version 1 cannot record questions. Authorities could always see these lists there, so
  // the node keeps who asked.
  if (!audit::can_record(services_)) {
    TRY(services_.access.record_question(call.member, "audit log", log.id.hex()));
  } else {
    const std::string about = std::string(enum_name(log.kind)) + " " + log.id.hex();
    TRY(audit::record_question(services_, call, api::json::object(), {{}, "list", about, {}},
                               purpose));
  }
  note_question(member, log.id);
  return ok();
}

Result<void> ListRights::check_own(const ledger::LogId& log) const {
  if (is_authority(services_)) return ok();
  bool is_own = log.id == contracts::id_cast<Hash>(services_.self);
  if (log.kind == LogKind::alarms) {
    is_own = true;
  } else if (log.kind == LogKind::reads_of_record) {
    is_own = is_own_record(services_, contracts::id_cast<RecordId>(log.id));
    if (is_own && has_hidden_reader(services_, log)) {
      return fail(Errc::not_authorized,
                  "this list also has accesses that do not concern your claim; ask the bureau. "
                  "'baolian audit log' lists those of your own staff");
    }
  } else if (log.kind == LogKind::claim) {
    is_own = takes_part(services_, contracts::id_cast<ClaimId>(log.id));
  } else if (log.kind == LogKind::payouts_of_insurer) {
    const auto own = contracts::find_institution(services_.state(), services_.self);
    is_own = is_own || (own && !own->is(InstitutionKind::insurer));
  }
  if (is_own) return ok();
  return fail(Errc::not_authorized,
              "this list is not about your institution, one of its own records or a claim in which "
              "it takes part; ask the bureau or the institution itself");
}

Result<void> ListRights::check_operation(const std::vector<ledger::FactGroup>& facts) const {
  if (is_authority(services_)) return ok();
  bool is_about_person = false;
  bool is_own = false;
  std::vector<RecordId> records;
  std::set<InstitutionId> named;
  for (const ledger::FactGroup& group : facts) {
    for (const ledger::Fact& fact : group.facts) {
      is_about_person |= fact.name == "subject" || fact.name == "care_subject";
      // The facts of a rejected operation do not say what it was about, but its bytes do.
      is_about_person |= fact.name == "outcome" && fact.value != "applied";
      // A step of a claim or the reading of a record may name none of those who take part.
      if (fact.name == "claim" || fact.name == "claim_filed" || fact.name == "claim_withdrawn") {
        is_about_person = true;
        const auto claim = ClaimId::from_hex_text(fact.value);
        is_own |= claim && takes_part(services_, *claim);
      } else if (fact.name == "record") {
        is_about_person = true;
        const auto record = RecordId::from_hex_text(fact.value.substr(0, 2 * RecordId::kSize));
        if (record) records.push_back(*record);
      }
      const auto id = InstitutionId::from_hex_text(fact.value);
      if (id && ledger::is_institution_fact(fact.name)) named.insert(*id);
      if (fact.name != "sender") continue;
      const auto key = PublicKey::from_hex_text(fact.value);
      const auto sender = key ? member_of_key(services_.state(), *key) : std::nullopt;
      if (sender) named.insert(sender->institution);
    }
  }
  for (const RecordId& record : records) {
    const auto is_hidden = [&](const auto& id) { return is_hidden_reader(services_, record, id); };
    is_own |= is_own_record(services_, record) && std::ranges::none_of(named, is_hidden);
  }
  is_own |= named.contains(services_.self);
  if (is_own || !is_about_person) return ok();
  return fail(
      Errc::not_authorized,
      "this operation may be about a person, and your institution takes no part in it; ask the "
      "bureau or an institution that does");
}

void ListRights::note_question(const MemberId& member, const Hash& list) {
  const TimeMs now = services_.clock();
  const std::lock_guard lock(mutex_);
  if (asked_.size() >= kQuestionsMax) asked_.clear();  // costs a second entry on the chain
  asked_[{member, list}] = now;
}

bool ListRights::was_asked(const MemberId& member, const Hash& list) {
  const TimeMs now = services_.clock();
  const std::lock_guard lock(mutex_);
  const auto found = asked_.find({member, list});
  return found != asked_.end() && now.value < found->second.value + kQuestionMs;
}

}  // namespace baolian::node
