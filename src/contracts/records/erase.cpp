/// records.erase closes a record. With records.erase_receipt, each institution that has it answers.
#include "contracts/membership/membership.h"
#include "contracts/records/records.h"

namespace baolian::contracts {
namespace {

void log_erasure(OperationContext& context, const RecordId& id, const RecordState& record) {
  context.log(ledger::LogKind::reads_of_record, id);
  if (record.subject) context.log(ledger::LogKind::reads_of_subject, *record.subject);
}

}  // namespace

Code erase_record(OperationContext& context, const RecordsErase& content) {
  TRY_CODE(require_role(context, {ledger::Role::gateway, ledger::Role::agent}));
  const MemberState* employee = nullptr;
  TRY_CODE(check_own_originator(context, content.employee, employee));
  if (employee->member.kind != ledger::MemberKind::person ||
      !employee->has(ledger::Role::data_officer)) {
    return Code::originator_role;
  }
  auto record = find_record(context.state, content.record);
  if (!record) return Code::record_unknown;
  if (record->custodian != context.sender.institution) {
    if (!context.sender_institution.is(ledger::InstitutionKind::medical_insurance)) {
      return Code::not_the_custodian;
    }
    if (!record->subject) return Code::record_without_person;
  }
  if (record->is_erased()) return Code::record_erased;
  const std::uint64_t lapse_ms = context.parameter(ParameterId::filing_lapse_ms);
  if (context.now() < erasable_from(context.state, content.record, lapse_ms)) {
    return Code::record_in_use;
  }

  record->marks.erased_at = context.now();
  context.state.write_as(keys::record(content.record), *record);
  log_erasure(context, content.record, *record);
  context.emit(RecordErased{.version = {},
                            .record = {content.record, record->newest_version},
                            .erased_by = context.sender.institution,
                            .custodian = record->custodian,
                            .subject = record->subject});
  return Code::applied;
}

Code answer_erasure(OperationContext& context, const RecordsEraseReceipt& content) {
  TRY_CODE(require_role(context, {ledger::Role::gateway, ledger::Role::agent}));
  const InstitutionId& holder = context.sender.institution;
  const RecordId& id = content.record.record;
  const auto record = find_record(context.state, id);
  if (!record) return Code::record_unknown;
  if (!context.state.read(keys::record_version(content.record)))
    return Code::record_version_unknown;
  if (record->custodian != holder && !context.state.read(keys::holder(content.record, holder))) {
    return Code::not_a_holder;
  }
  if (!record->is_erased()) return Code::record_not_erased;
  const auto earlier = find_erasure(context.state, id, holder);
  if (earlier && earlier->is_destroyed()) return Code::already_destroyed;
  if (content.kept_until && (*content.kept_until <= context.today() ||
                             *content.kept_until > context.today() + kKeptDaysMax)) {
    return Code::kept_until_wrong;
  }

  context.state.write_as(keys::erasure(id, holder),
                         ErasureState{{}, content.kept_until, context.now()});
  log_erasure(context, id, *record);
  context.emit(ErasureAnswered{.version = {},
                               .record = content.record,
                               .holder = holder,
                               .custodian = record->custodian,
                               .subject = record->subject});
  return Code::applied;
}

}  // namespace baolian::contracts
