/// Functions shared by the audit routes: authorization for questions about persons, recording a
/// question before it is answered, shortened ids, time windows. For src/node/audit only.
#pragma once

#include <string>
#include <vector>

#include "node/audit/api/access_answers.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/base/services.h"
#include "node/runtime/store/audit_questions.h"

namespace baolian::node::audit {

/// Entries with from <= time < to.
struct Window {
  TimeMs from;
  TimeMs to{UINT64_MAX};
};
/// `in` has the members of v1::AuditWindowInput.
Window window_of(const auto& in) {
  return {TimeMs{in.from_ms}, TimeMs{in.to_ms.value_or(UINT64_MAX)}};
}
v1::AuditPeriod period_of(const Window& window);

struct MonthWindow {
  std::string month;  ///< "2026-03"
  Window window;
};
/// The present month if none is asked for. Returns: Errc::bad_argument.
Result<MonthWindow> window_of_month(const Services& services,
                                    const std::optional<std::string>& asked);

/// Says in `left_out` if a part of the window lies before protocol version 2. Until then, the chain
/// did not record what an institution refused to its own members.
void add_unrecorded_denials(const ledger::Chain& chain, const Window& window,
                            std::vector<v1::LeftOutRow>& left_out);
/// Programs before release 0.4 kept the questions of auditing roles out of the staff log.
void add_unlogged_questions(const ledger::Chain& chain, const Window& window,
                            std::vector<v1::LeftOutRow>& left_out);
/// A part of the answer that no institution can be named for.
v1::LeftOutRow left_out_row(const char* what);
/// An institution that knows more of the answer, and whether it can still be asked.
v1::LeftOutRow left_out_row(const Services& services, const char* what, const InstitutionId& id);
/// Names the other authorities, whose staff may have read decisions or handed out letters. They
/// hold no bill, so only their own answers have these accesses.
void add_letter_readers(const Services& services, std::vector<v1::LeftOutRow>& left_out);

/// The purpose for which this member may ask about a person. Allowed are officers and auditors of a
/// bureau or regulator, and a hospital's data officer for a person who is present.
/// Returns: Errc::not_authorized with the members who may ask.
Result<contracts::Purpose> purpose_of_person_question(const Services& services,
                                                      const contracts::MemberState& member);

struct RecordedQuestion {
  OperationOutcome outcome;
  bool repeated = false;  ///< this request id has recorded the question before
};
/// Stores the question encrypted, records it on the chain and waits for the certificate. No data
/// may be shown before that.
/// Returns: Errc::rejected (kind_reserved) on a chain of protocol version 1; Errc::request_conflict
/// if the request id was used for another question; the errors of api::send.
Result<RecordedQuestion> record_question(const Services& services, const ApiCall& call,
                                         const api::json& body, AuditQuestion question,
                                         contracts::Purpose purpose);
v1::QuestionReceipt recorded_answer(const RecordedQuestion& recorded);

/// Whether this chain's protocol version can record questions.
bool can_record(const Services& services);
/// Whether it can also record those of a gateway, which is a program.
bool can_record_for_gateway(const Services& services);

/// The log about a record, claim or institution.
ledger::LogId log_of(ledger::LogKind kind, const auto& id) {
  return {kind, contracts::id_cast<Hash>(id)};
}
/// The log's identity in a response; `--prove` requests evidence of this log.
v1::ShownChainList list_answer(const ledger::Chain& chain, const ledger::LogId& log);

/// All accept a complete id or at least its first 8 digits. Returns: Errc::not_found;
/// Errc::bad_argument if several ids begin with them.
Result<ClaimId> find_claim_id(const ledger::StateReader& state, const std::string& text);
Result<ConsentId> find_consent_id(const ledger::StateReader& state, const std::string& text);
Result<RecordId> find_record_id(const ledger::StateReader& state, const std::string& text);

/// The lists of the accesses that were denied to each of them.
std::vector<ledger::LogId> all_denial_logs(const ledger::StateReader& state);

}  // namespace baolian::node::audit
