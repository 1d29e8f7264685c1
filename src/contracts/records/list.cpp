/// records.list: records that a member searches the data about a person or an institution.
#include "contracts/membership/membership.h"
#include "contracts/records/records.h"

namespace baolian::contracts {
namespace {

using ledger::Role;

bool may_list(const MemberState& member) {
  return member.has(Role::auditor) || member.has(Role::compliance) ||
         member.has(Role::audit_admin) || member.has(Role::data_officer) ||
         member.has(Role::lawful_access);
}

bool may_ask_at_work(const MemberState& member) {
  if (member.member.kind == ledger::MemberKind::system) return member.has(Role::gateway);
  return may_list(member) || member.has(Role::clinician) || member.has(Role::claims_adjuster) ||
         member.has(Role::gateway);
}

}  // namespace

Code record_list_query(OperationContext& context, const RecordsList& content) {
  TRY_CODE(require_reader_role(context));
  const InstitutionId& reader = content.originator.institution;
  if (reader != context.sender.institution) return Code::not_your_institution;
  const MemberState* originator = nullptr;
  if (context.rules().records_staff_questions) {
    TRY_CODE(check_own_originator(context, content.originator, originator));
    if (!may_ask_at_work(*originator)) return Code::originator_role;
  } else {
    TRY_CODE(check_originator(context, content.originator, ReadMode::human, {}, originator));
    if (!may_list(*originator)) return Code::originator_role;
  }
  // Only the reader's log gets an entry. An entry in the person's log would reveal to others who is
  // investigated.
  context.log(ledger::LogKind::reads_by_institution, reader);
  context.emit(ListQueried{.version = {}, .reader = reader, .member = content.originator.member});
  return Code::applied;
}

}  // namespace baolian::contracts
