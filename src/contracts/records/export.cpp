/// records.export: a message leaves for another region. A stay has claims on one chain only.
#include "contracts/claims/claims.h"
#include "contracts/membership/membership.h"
#include "contracts/parameters.h"
#include "contracts/records/records.h"
#include "crypto/commitment.h"

namespace baolian::contracts {
namespace {

Code check_first_export(const OperationContext& context, const ExportedStay& named,
                        const EncounterState& stay) {
  if (!named.bill_version) return Code::stay_not_exported;
  if (context.now() > stay.lapses_at) return Code::filing_lapsed;
  // A stay from before protocol version 3 can have more claims than the scan reads.
  TRY_CODE(check_claim_count(context, named.encounter, 0));
  const Bytes prefix = keys::encounter_claims(named.encounter);
  for (const auto& row : context.state.scan(prefix, prefix, kClaimsPerEncounterMax)) {
    const auto pointer = decode<ClaimPointer>(row.value);
    ASSERT(pointer.has_value());
    const auto claim = find_claim(context.state, pointer->claim);
    ASSERT(claim.has_value());
    if (!is_over(claim->phase)) return Code::stay_has_claims;
  }
  return Code::applied;
}

Code export_stay(OperationContext& context, const ExportedStay& named, RecordExported& event) {
  const auto stay = find_encounter(context.state, named.encounter);
  if (!stay) return Code::encounter_unknown;
  if (stay->reporter != context.sender.institution) return Code::not_the_reporter;
  const RecordId& id = stay->payload.record;
  auto bill = find_record(context.state, id);
  ASSERT(bill.has_value());
  if (bill->is_erased()) return Code::record_erased;
  const auto& version = named.bill_version;
  if (version && (*version == 0 || *version > stay->payload.version)) {
    return Code::record_version_unknown;
  }
  if (!bill->marks.home) {
    TRY_CODE(check_first_export(context, named, *stay));
    bill->marks.home = event.home;
    context.state.write_as(keys::record(id), *bill);
  } else if (bill->marks.home != event.home) {
    return Code::stay_exported;
  }
  event.encounter = named.encounter;
  if (!version) return Code::applied;
  event.record = RecordRef{id, *version};
  event.subject = bill->subject;
  context.log(ledger::LogKind::reads_of_record, id);
  if (bill->subject) context.log(ledger::LogKind::reads_of_subject, *bill->subject);
  return Code::applied;
}

}  // namespace

Commitment commit_export_message(const Salt& salt, BytesView message) {
  return crypto::commit(crypto::domain::kSalted, salt, message);
}

Code export_record(OperationContext& context, const RecordsExport& content) {
  TRY_CODE(require_role(context, {ledger::Role::gateway, ledger::Role::agent}));
  TRY_CODE(require_kind(context,
                        {ledger::InstitutionKind::hospital, ledger::InstitutionKind::pharmacy}));
  const MemberState* employee = nullptr;
  TRY_CODE(check_own_originator(context, content.employee, employee));
  if (content.home.is_zero() || content.home == context.block.chain_id) return Code::home_wrong;
  RecordExported event{.version = {}, .exporter = context.sender.institution, .home = content.home};
  if (content.stay) TRY_CODE(export_stay(context, *content.stay, event));
  context.log(ledger::LogKind::reads_by_institution, event.exporter);
  context.emit(event);
  return Code::applied;
}

}  // namespace baolian::contracts
