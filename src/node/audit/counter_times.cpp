// How often and how fast insurers settle at the counter, from block times and payees alone.
#include <algorithm>
#include <map>
#include <utility>

#include "contracts/accounts/accounts.h"
#include "contracts/events.h"
#include "contracts/membership/membership.h"
#include "node/audit/api/counts_api.h"
#include "node/audit/ask.h"
#include "node/audit/audit_routes.h"

namespace baolian::node {
namespace {

struct CounterTimes {
  std::size_t settlements = 0;
  std::size_t at_counter = 0;
  std::size_t to_person = 0;
  std::vector<std::uint64_t> waits_ms;  ///< of the decided ones
};
using FilingPlace = std::pair<Height, std::uint32_t>;

/// The state has only payable decisions, so the log is read if a number is missing there.
bool went_to_person(const ledger::Chain& chain, const ClaimId& id, std::uint16_t next_decision) {
  std::uint16_t number = 1;
  while (number < next_decision && contracts::find_decision(chain.state(), id, number)) ++number;
  if (number == next_decision) return false;
  const auto posted = decisions_of(chain, id);
  return posted && std::ranges::any_of(*posted, [](const PostedDecision& one) {
           return one.content.outcome == contracts::Outcome::needs_person;
         });
}

void count_settlement(const ledger::Chain& chain, const ClaimId& id, CounterTimes& out) {
  const ledger::StateReader& state = chain.state();
  const auto claim = contracts::find_claim(state, id);
  if (!claim) return;
  std::optional<contracts::DecisionState> first;
  for (std::uint16_t number = 1; number < claim->next_decision && !first; ++number) {
    first = contracts::find_decision(state, id, number);
  }
  if (!first && contracts::is_over(claim->phase)) return;
  ++out.settlements;
  if (went_to_person(chain, id, claim->next_decision)) ++out.to_person;
  if (!first) return;
  out.waits_ms.push_back(first->decided_at.value - claim->filed_at.value);
  // The hospital is also the payee of a corrected bill, wherever the patient is.
  if (first->settled && first->settled->payee == contracts::PayeeKind::institution &&
      first->payload_version == 1) {
    ++out.at_counter;
  }
}

/// Adds the operations that filed the insurer's claims. Returns false if the log begins later here.
bool add_filings(const ledger::Chain& chain, const InstitutionId& insurer,
                 const audit::Window& window, std::vector<FilingPlace>& out) {
  const ledger::LogId log = audit::log_of(ledger::LogKind::claims_of_insurer, insurer);
  for (std::uint64_t after = 0;;) {
    const auto page = chain.log_entries(log, window.from, window.to, after, api::kPageMax);
    for (const auto& one : page) out.emplace_back(one.entry.height, one.entry.operation);
    if (page.size() < api::kPageMax) break;
    after = page.back().index + 1;
  }
  return chain.first_log_index(log) == 0 || !chain.log_entries(log, {}, window.from, 0, 1).empty();
}

/// Returns false if a block is not here.
bool count_filings(const ledger::Chain& chain, std::vector<FilingPlace> places,
                   std::map<InstitutionId, CounterTimes>& out) {
  std::ranges::sort(places);
  places.erase(std::unique(places.begin(), places.end()), places.end());
  bool is_whole = true;
  Height read;
  ledger::SharedLeaves leaves;
  for (const auto& [height, leaf] : places) {
    if (height != std::exchange(read, height)) leaves = chain.shared_leaves(height);
    if (!leaves || leaf >= leaves->size()) {
      is_whole = false;
      continue;
    }
    const auto receipt = decode<ledger::Receipt>((*leaves)[leaf].receipt);
    if (!receipt) continue;
    for (const ledger::Event& event : receipt->events) {
      const auto filed = contracts::event_as<contracts::Filed>(event);
      if (!filed) continue;
      for (const auto& one : filed->claims) {
        count_settlement(chain, one.claim, out[one.insurer]);
      }
    }
  }
  return is_whole;
}

std::optional<std::uint64_t> median_wait(std::vector<std::uint64_t>& waits_ms) {
  if (waits_ms.empty()) return std::nullopt;
  std::ranges::sort(waits_ms);
  return (waits_ms[(waits_ms.size() - 1) / 2] + waits_ms[waits_ms.size() / 2]) / 2;
}

Result<v1::AuditCounterTimes::Out> list_counter_times(const ApiCall& call,
                                                      const v1::AuditCounterTimes::In& in) {
  const Services& services = call.services;
  if (!is_authority(services)) {
    return fail(Errc::not_authorized, "only a bureau or a regulator compares the insurers");
  }
  TRY(const auto asked, audit::window_of_month(services, in.month));
  std::map<InstitutionId, CounterTimes> counted;
  std::vector<FilingPlace> places;
  bool is_complete = true;
  for (const InstitutionId& id : all_institutions(services.state())) {
    const auto institution = contracts::find_institution(services.state(), id);
    if (!institution || !institution->is(ledger::InstitutionKind::insurer)) continue;
    counted.try_emplace(id);
    is_complete = add_filings(services.chain, id, asked.window, places) && is_complete;
  }
  is_complete = count_filings(services.chain, std::move(places), counted) && is_complete;
  v1::AuditCounterTimes::Out out{.month = asked.month, .complete = is_complete};
  for (auto& [id, times] : counted) {
    out.insurers.push_back({.insurer = id,
                            .insurer_name = institution_name(services.state(), id),
                            .settlements = times.settlements,
                            .at_counter = times.at_counter,
                            .to_person = times.to_person,
                            .undecided = times.settlements - times.waits_ms.size(),
                            .median_ms = median_wait(times.waits_ms)});
  }
  std::ranges::stable_sort(out.insurers, {}, &v1::CounterTimesOfInsurer::insurer_name);
  return out;
}

}  // namespace

std::vector<ApiRoute> counter_time_routes() {
  return {v1::route<v1::AuditCounterTimes>(list_counter_times)};
}

}  // namespace baolian::node
