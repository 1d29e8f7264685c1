#include "node/persons/correspondence/corrected_cases.h"

#include "contracts/claims/state.h"
#include "contracts/state_keys.h"
#include "node/runtime/store/case_answers.h"

namespace baolian::node {
namespace {

ledger::LogId log_of_claim(const ClaimId& id) {
  return {ledger::LogKind::claim, contracts::id_cast<Hash>(id)};
}

/// The answer that covers all corrections.
std::optional<TaskAnswer> answer_to_corrections(const Services& services, const ClaimId& id) {
  const auto answer = last_answer_to(services.store, correction_cause(id));
  if (!answer || !*answer) return std::nullopt;
  // A node that began with a later snapshot cannot see whether a correction came before that.
  if (services.chain.first_log_index(log_of_claim(id)) > 0) {
    const auto base = services.chain.header(services.chain.base());
    if (!base || (*answer)->at < base->timestamp) return std::nullopt;
  }
  return last_corrected_at(services, id) > (*answer)->at ? std::nullopt : *answer;
}

}  // namespace

TimeMs last_corrected_at(const Services& services, const ClaimId& id) {
  TimeMs out;
  find_entry(services.chain, log_of_claim(id), contracts::OperationKind::claims_amend_discharge,
             [&](const ledger::LogEntry& entry, const ledger::Operation& operation) {
               if (contracts::content_of<contracts::ClaimsAmendDischarge>(operation))
                 out = entry.time;
               return false;
             });
  return out;
}

bool is_case_closed(const Services& services, const ClaimId& id) {
  return answer_to_corrections(services, id).has_value();
}

bool are_letters_held(const Services& services, const ClaimId& id) {
  const auto claim = contracts::find_claim(services.state(), id);
  if (!claim || !is_corrected_too_late(services.state(), claim->encounter)) return false;
  const auto answer = answer_to_corrections(services, id);
  return !answer || answer->choice != kSamePersonChoice;
}

bool is_outdated(const ledger::StateReader& state, const ClaimId& id, std::uint16_t number) {
  const auto payout = contracts::find_payout(state, id);
  const auto claim = contracts::find_claim(state, id);
  return payout && claim &&
         (number < payout->number || (number == payout->number && !payout->is_current(*claim)));
}

}  // namespace baolian::node
