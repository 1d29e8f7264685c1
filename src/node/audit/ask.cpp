#include "node/audit/ask.h"

#include <algorithm>

#include "contracts/accounts/accounts.h"
#include "contracts/calendar.h"
#include "contracts/membership/membership.h"
#include "contracts/operations.h"
#include "node/claims/accounts/account_routes.h"
#include "node/runtime/api/log_action.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/store/tables.h"

namespace baolian::node::audit {
namespace {

using ledger::InstitutionKind;

constexpr std::size_t kShortIdDigitsMin = 8;

/// The only key that begins with `prefix` and these hexadecimal digits.
template <typename Id>
Result<Id> find_id(const ledger::StateReader& state, const Bytes& prefix, std::string digits,
                   const char* what) {
  std::ranges::transform(digits, digits.begin(), [](char c) {
    return 'A' <= c && c <= 'F' ? static_cast<char>(c - 'A' + 'a') : c;
  });
  // An odd last digit is compared below.
  const auto first = from_hex(digits.substr(0, digits.size() / 2 * 2));
  if (!first || digits.size() < kShortIdDigitsMin || digits.size() > 2 * Hash::kSize) {
    return api::bad_body(std::string(what) + " must be 64 hexadecimal digits, or its first 8");
  }
  Bytes wanted = prefix;
  append(wanted, *first);
  constexpr std::size_t kNeighbours = 32;  // more than the 16 possible last digits
  std::optional<Hash> found;
  for (const auto& row : state.scan(wanted, {}, kNeighbours)) {
    if (row.key.size() != prefix.size() + Hash::kSize) continue;
    const auto id = contracts::keys::last_id<Hash>(row.key);
    if (!id.hex().starts_with(digits)) continue;
    if (found) return api::bad_body(std::string(what) + " is not the only one: give more digits");
    found = id;
  }
  if (!found) return fail(Errc::not_found, std::string(what) + " is not on this chain");
  return contracts::id_cast<Id>(*found);
}

bool begins_before_rule(const ledger::Chain& chain, const Window& window,
                        bool contracts::Rules::*rule) {
  Epoch number;
  auto epoch = chain.epoch(number);
  const auto has_rule = [&] { return contracts::Rules{epoch->protocol_version}.*rule; };
  if (epoch && has_rule()) return false;
  while (epoch && !has_rule()) epoch = chain.epoch(number = number.next());
  const auto first = epoch ? chain.header(epoch->first_height) : std::nullopt;
  return !first || first->timestamp > window.from;
}

}  // namespace

v1::AuditPeriod period_of(const Window& window) {
  return {window.from, window.to.value == UINT64_MAX ? std::nullopt : std::optional(window.to)};
}

Result<MonthWindow> window_of_month(const Services& services,
                                    const std::optional<std::string>& asked) {
  const std::int16_t zone = services.genesis.utc_offset_minutes;
  auto month = static_cast<std::uint16_t>(
      contracts::civil_month(contracts::civil_day(services.clock(), zone)));
  if (asked) {
    TRY(month, read_month(*asked));
  }
  Window window{{}, contracts::end_of_month(month, zone)};
  if (month > 0) window.from = contracts::end_of_month(static_cast<std::uint16_t>(month - 1), zone);
  return MonthWindow{contracts::civil_month_text(month), window};
}

void add_unrecorded_denials(const ledger::Chain& chain, const Window& window,
                            std::vector<v1::LeftOutRow>& left_out) {
  if (begins_before_rule(chain, window, &contracts::Rules::records_denials))
    left_out.push_back(left_out_row("own_denials_of_version_1"));
}

void add_unlogged_questions(const ledger::Chain& chain, const Window& window,
                            std::vector<v1::LeftOutRow>& left_out) {
  // The node does not know when its program was upgraded, but no earlier one runs version 4.
  if (begins_before_rule(chain, window, &contracts::Rules::reads_name_asker))
    left_out.push_back(left_out_row("earlier_questions"));
}

v1::LeftOutRow left_out_row(const char* what) { return {.what = what}; }

v1::LeftOutRow left_out_row(const Services& services, const char* what, const InstitutionId& id) {
  return {.what = what,
          .institution = id,
          .institution_name = institution_name(services.state(), id),
          .standing = std::string(enum_name(contracts::standing_of(services.state(), id)))};
}

void add_letter_readers(const Services& services, std::vector<v1::LeftOutRow>& left_out) {
  for (const InstitutionId& id : all_institutions(services.state())) {
    if (!is_authority(services, id) || id == services.self) continue;
    left_out.push_back(left_out_row(services, "letters_and_decisions", id));
  }
}

Result<contracts::Purpose> purpose_of_person_question(const Services& services,
                                                      const contracts::MemberState& member) {
  if (is_authority(services) && kAuditRoles.allow(member)) return contracts::Purpose::hoperat;
  if (api::is_own_kind(services, InstitutionKind::hospital)) {
    if (member.has(Role::data_officer)) return contracts::Purpose::patrqt;
    if (member.has(Role::compliance)) return contracts::Purpose::hoperat;
  }
  return fail(Errc::not_authorized,
              "only auditors and officers of the bureau or regulator may ask about a person, and a "
              "hospital's data officer for a person at the counter, or its compliance officer");
}

bool can_record(const Services& services) {
  return contracts::Rules{services.epoch().protocol_version}.records_questions;
}

bool can_record_for_gateway(const Services& services) {
  return contracts::Rules{services.epoch().protocol_version}.records_staff_questions;
}

Result<RecordedQuestion> record_question(const Services& services, const ApiCall& call,
                                         const api::json& body, AuditQuestion question,
                                         contracts::Purpose purpose) {
  if (!can_record(services)) {
    return refuse(Errc::rejected, contracts::Code::kind_reserved,
                  "this chain has version 1 of the rules, which cannot record who asks "
                  "about a person without showing about whom; the question was not answered");
  }
  if (call.member.member.kind == ledger::MemberKind::system &&
      !(can_record_for_gateway(services) && call.member.has(Role::gateway))) {
    return fail(Errc::not_authorized,
                "this question is recorded in the name of a person, so a program cannot ask it; "
                "use the profile of a person");
  }
  TRY(const RequestId id, api::request_id(call, body));
  if (question.reason.size() > AuditQuestion::kReasonBytesMax || question.about.size() > 512) {
    return api::bad_body("'reason' and what the question is about have at most 512 bytes each");
  }
  const KeptQuestion kept{{}, std::move(question), services.keys.salt_of("audit-question", id)};
  contracts::RecordsList content;
  content.originator = {services.self, call.member.member.id, contracts::SignedBy::institution};
  content.purpose = purpose;
  content.query = commitment_of(kept);
  TRY(const auto before, api::written_before<contracts::RecordsList>(services, id));
  if (before) {
    if (before->content != content) {
      return fail(Errc::request_conflict, "this request id was used for another question");
    }
    return RecordedQuestion{before->outcome, /*repeated=*/true};
  }
  services.store.put(kAuditQuestions, commitment_of(kept), kept);
  // A phone asks through the gateway, and `audit claim` makes its own entry.
  const AuditQuestion& asked = kept.question;
  if (call.member.member.kind == ledger::MemberKind::person && asked.question != "claim") {
    TRY(api::log_action(services, call.member, "audit " + asked.question, asked.about,
                        asked.reason.empty() ? "no reason" : "reason: " + asked.reason));
  }
  TRY(OperationOutcome outcome, api::send(services, contracts::make_operation(content, id)));
  return RecordedQuestion{std::move(outcome), /*repeated=*/false};
}

v1::QuestionReceipt recorded_answer(const RecordedQuestion& recorded) {
  const OperationOutcome& outcome = recorded.outcome;
  v1::QuestionReceipt out{outcome.request_id, {outcome.height, outcome.leaf}, outcome.block_time};
  if (recorded.repeated) out.repeated = true;
  return out;
}

v1::ShownChainList list_answer(const ledger::Chain& chain, const ledger::LogId& log) {
  return {std::string(enum_name(log.kind)), log.id, chain.log_frontier(log).count};
}

Result<ClaimId> find_claim_id(const ledger::StateReader& state, const std::string& text) {
  return find_id<ClaimId>(state, contracts::keys::claims(), text, "the claim");
}

Result<ConsentId> find_consent_id(const ledger::StateReader& state, const std::string& text) {
  auto given = find_id<ConsentId>(state, to_bytes("consent/"), text, "the id");
  // The consent of an enrolment has the id of its policy.
  auto enrolled = find_id<ConsentId>(state, to_bytes("policy/"), text, "the id");
  if (!given && given.error().code == Errc::not_found) return enrolled;
  if (!given || (!enrolled && enrolled.error().code == Errc::not_found)) return given;
  return api::bad_body("the id is not the only one: give more digits");
}

Result<RecordId> find_record_id(const ledger::StateReader& state, const std::string& text) {
  return find_id<RecordId>(state, to_bytes("record/"), text, "the record");
}

std::vector<ledger::LogId> all_denial_logs(const ledger::StateReader& state) {
  std::vector<ledger::LogId> out;
  for (const InstitutionId& id : all_institutions(state)) {
    out.push_back(log_of(ledger::LogKind::denials_by_institution, id));
  }
  return out;
}

}  // namespace baolian::node::audit
