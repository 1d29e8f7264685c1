// Plays settlement cases with the engine and the hospital's money rules, without nodes (README.md).
// Each line of the input is a case whose policies name the `file` of their product. Each line of
// the output has the results of its steps and its totals, in fen, or an `error`.
#include <algorithm>
#include <cstdint>
#include <deque>
#include <iostream>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <stdexcept>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "case_input.h"
#include "claims/stay_money.h"
#include "contracts/adjudication/decision.h"
#include "crypto/hash.h"
#include "engine_histories.h"

namespace {

using namespace baolian;
using namespace baolian::cases;
using namespace baolian::contracts;
using nlohmann::json;

struct Policy {
  std::string name;
  std::string insurer;
  const Product& product;
  PolicyFacts facts;
  Accumulators year{};

  auto place() const { return std::tie(product.payer_rank, facts.from_day, name); }
};

struct Stay {
  std::string name;
  std::string hospital;
  std::size_t number = 0;
  std::deque<ClaimPayload> bills{};  ///< inputs of decisions refer to them
  claims::StayMoney money{};
};

struct Claim {
  ClaimId id;
  Policy& policy;
  Stay& stay;
  std::optional<DecisionInput> input{};  ///< of the decision that stands
  Decision decision{};
  bool may_pay_more = false;  ///< another payout of the policy was replaced since the last look

  bool is_current() const { return input && &input->payload == &stay.bills.back(); }
};

/// How far a payout could fall under protocol version 3; none at the counter. The sum begins anew
/// when the patient leaves, and once all insurers have answered a correction.
std::optional<std::uint64_t> available_money(const claims::StayMoney& money) {
  if (money.is_at_counter) return std::nullopt;
  std::int64_t out = 0;
  std::map<ClaimId, std::uint32_t> decided_on;
  std::uint32_t next = 0;
  std::uint64_t open = money.versions.front().open;
  for (const claims::BillVersion& bill : money.versions) {
    const auto is_outdated = [&](const auto& one) { return one.second + 1 < bill.number; };
    if (std::ranges::none_of(decided_on, is_outdated)) out = 0;
    out += static_cast<std::int64_t>(bill.refund.value_or(open - bill.open));
    open = bill.open;
    for (;; ++next) {
      if (money.departure == claims::Departure{bill.number, next}) out = 0;
      if (next == money.payouts.size() || money.payouts[next].version > bill.number) break;
      const claims::StayPayout& one = money.payouts[next];
      if (one.payee == PayeeKind::institution) out += one.difference;
      decided_on[one.claim] = one.version;
    }
  }
  return static_cast<std::uint64_t>(std::max<std::int64_t>(out, 0));
}

/// Tests engine 4, with which audits recompute the decisions of protocol version 3.
class Case {
 public:
  explicit Case(const json& policies) {
    for (const auto& [name, one] : policies.items()) {
      const PolicyFacts facts{day_of(one.at("from")), day_of(one.at("to")), 0};
      policies_.emplace(name, Policy{name, one.at("insurer"), product_of(one.at("file")), facts});
    }
  }

  json play(const json& step) {
    const std::string action = step.at("do");
    const std::string name = step.at("stay");
    month_ = step.at("on").get<std::string>().substr(0, 7);
    if (action == "report") {
      Stay& stay = stays_.emplace(name, Stay{name, step.at("by"), stays_.size()}).first->second;
      stay.money.is_at_counter = step.value("at_counter", false);
    }
    Stay& stay = stays_.at(name);
    if (action == "report" || action == "amend") return add_version(stay, step);
    if (action == "leave") return leave(stay.money);
    Claim& claim = claim_of(policies_.at(step.at("policy")), stay);
    DecisionInput input = input_for(claim);
    if (action == "money_back") input.settlement.returned = amount_of(step.at("amount"));
    if (step.contains("ruling")) input.ruling = read_ruling(step.at("ruling"));
    need(check_ruling(input));
    const Decision decision = decide(input);
    const bool is_outdated =
        claim.input && claim.input->ruling && !input.ruling && !input.payload.invoices.empty();
    if (decision.outcome != Outcome::payable || is_outdated) {
      const char* const outcome = decision.outcome == Outcome::needs_paper ? "paper" : "person";
      return json::array({{{"policy", claim.policy.name}, {"stay", name}, {"outcome", outcome}}});
    }
    json out = json::array({post(claim, input, decision)});
    follow_up(claim, out);
    return out;
  }

  json totals() const {
    json paid = json::object();
    for (const auto& [name, policy] : policies_) paid[name] = policy.year.total_paid;
    return {{"policies", paid}, {"bank", bank_}, {"accounts", accounts_}};
  }

 private:
  static json add_version(Stay& stay, const json& step) {
    stay.bills.push_back(read_bill(step));
    claims::BillVersion version = version_of(stay.bills.back(), stay.bills.size());
    if (step.contains("refund") && version.number > 1 &&
        version.open < stay.money.versions.back().open) {
      version.refund = amount_of(step.at("refund"));
    }
    stay.money.versions.push_back(version);
    return json::array();
  }

  static json leave(claims::StayMoney& money) {
    if (money.is_at_counter) {
      money.departure = {money.versions.back().number,
                         static_cast<std::uint32_t>(money.payouts.size())};
    }
    money.is_at_counter = false;
    return json::array({{{"patient_pays", money.patients_share()}}});
  }

  static Ruling read_ruling(const json& expenses) {
    Ruling out{ReviewDecision::accept, "entered", {}};
    for (const auto& [liability, amount] : expenses.items()) {
      out.entries.expenses.push_back(
          {static_cast<std::uint16_t>(std::stoul(liability)), amount_of(amount)});
    }
    std::ranges::sort(out.entries.expenses);
    return out;
  }

  Claim& claim_of(Policy& policy, Stay& stay) {
    const std::string key = policy.name + '\n' + stay.name;
    const Claim claim{id_cast<ClaimId>(crypto::digest(as_bytes(key))), policy, stay};
    return claims_.emplace(key, claim).first->second;
  }

  /// Of the other claims of the stay, those on the newest bill, in the order of payers.
  std::vector<const Claim*> other_payers(const Claim& claim) const {
    std::vector<const Claim*> out;
    for (const auto& [key, other] : claims_) {
      if (&other != &claim && &other.stay == &claim.stay && other.is_current())
        out.push_back(&other);
    }
    std::ranges::sort(out, {}, [](const Claim* one) { return one->policy.place(); });
    return out;
  }

  DecisionInput input_for(const Claim& claim) const {
    const Policy& policy = claim.policy;
    const ClaimPayload& bill = claim.stay.bills.back();
    DecisionInput out{policy.product, policy.facts, policy.year, bill, {}, {}, nullptr, {}};
    for (const Invoice& one : bill.invoices) out.invoices.push_back({need(initial_balance(one))});
    for (const Claim* other : other_payers(claim)) {
      const std::vector<std::uint64_t>& payouts = other->decision.invoice_payouts;
      for (std::size_t i = 0; i < payouts.size(); ++i) out.invoices[i].balance -= payouts[i];
      if (other->policy.place() > policy.place()) continue;
      out.settlement.earlier.push_back({{}, other->policy.facts, payouts, other->policy.product});
    }
    if (!claim.input) return out;
    out.accumulators = without(policy.year, claim.decision);
    out.settlement.standing = claim.decision;
    out.settlement.is_corrected = !claim.is_current();
    out.settlement.available = available_money(claim.stay.money);
    if (claim.input->ruling && !bill.invoices.empty()) {
      out.ruling = claim.is_current() ? claim.input->ruling : carried_ruling(*claim.input, out);
    }
    return out;
  }

  json post(Claim& claim, const DecisionInput& input, const Decision& decision) {
    claims::StayMoney& money = claim.stay.money;
    const std::uint32_t version = money.versions.back().number;
    const std::int64_t difference = static_cast<std::int64_t>(decision.payable) -
                                    static_cast<std::int64_t>(claim.decision.payable);
    const claims::PayoutChange change{version > 1 && !claim.is_current(), difference < 0};
    const PayeeKind payee = input.settlement.returned > 0
                                ? PayeeKind::person
                                : claims::payee_of(money.is_at_counter, change);
    const claims::StayPayout payout{claim.id,         version,         payee,
                                    decision.payable, decision.kept(), difference};
    money.payouts.push_back(payout);
    Policy& policy = claim.policy;
    policy.year.total_paid = decision.after.total_paid;
    for (const AccumulatorValue& one : decision.after.values) policy.year.set(one.id, one.amount);
    for (auto& [key, other] : claims_)
      other.may_pay_more |= claim.input && &other.policy == &policy;
    claim.may_pay_more = false;
    claim.input.emplace(input);
    claim.decision = decision;
    const bool is_by_bank = payee == PayeeKind::person;
    (is_by_bank ? bank_[policy.name]
                : accounts_[policy.insurer + ' ' + claim.stay.hospital + ' ' + month_]) +=
        difference;
    return {{"policy", policy.name},
            {"stay", claim.stay.name},
            {"pays", decision.payable},
            {"difference", difference},
            {"kept", decision.kept()},
            {"settled_with", difference == 0 ? "none" : (is_by_bank ? "person" : "hospital")}};
  }

  /// As an insurer's node finds it out, without the bill.
  static bool may_change(Claim& claim) {
    const Decision& standing = claim.decision;
    const Decision now = need(pay_expenses(claim.policy.product, standing.engine,
                                           without(claim.policy.year, standing),
                                           claim.input->invoices, expense_lines(standing)));
    return (std::exchange(claim.may_pay_more, false) && now.payable > standing.payable) ||
           (standing.kept() > 0 && available_money(claim.stay.money).value_or(1) > 0);
  }

  void add_neighbours(const Claim& claim, std::set<Claim*>& waiting) {
    for (auto& [key, other] : claims_) {
      const bool is_near = &other.policy == &claim.policy || &other.stay == &claim.stay;
      if (is_near && &other != &claim && other.is_current()) waiting.insert(&other);
    }
  }

  /// Decides again whatever would now pay another amount: the same policy first, then older stays.
  void follow_up(const Claim& first, json& out) {
    std::set<Claim*> waiting;
    add_neighbours(first, waiting);
    while (!waiting.empty()) {
      Claim& claim = *std::ranges::min(waiting, {}, [&](const Claim* one) {
        return std::tuple(&one->policy != &first.policy, one->stay.number, one->policy.place());
      });
      waiting.erase(&claim);
      if (!may_change(claim)) continue;
      const DecisionInput input = input_for(claim);
      const Decision decision = decide(input);
      if (decision.outcome != Outcome::payable || decision.payable == claim.decision.payable)
        continue;
      out.push_back(post(claim, input, decision));
      add_neighbours(claim, waiting);
    }
  }

  std::map<std::string, Policy> policies_;
  std::map<std::string, Stay> stays_;
  std::map<std::string, Claim> claims_;
  std::map<std::string, std::int64_t> bank_;
  std::map<std::string, std::int64_t> accounts_;
  std::string month_;
};

json answer(const std::string& line) {
  json out = {{"results", json::array()}};
  try {
    const json one = json::parse(line);
    if (one.at("history")) {
      play_history(one, out);
      return out;
    }
    Case played(one.at("policies"));
    for (const json& step : one.at("steps")) out["results"].push_back(played.play(step));
    out["totals"] = played.totals();
  } catch (const std::exception& error) {
    out["error"] = error.what();
  }
  return out;
}

}  // namespace

int main() {
  for (std::string line; std::getline(std::cin, line);) std::cout << answer(line).dump() << '\n';
  return 0;
}
