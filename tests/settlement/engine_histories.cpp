#include "engine_histories.h"

#include <algorithm>
#include <deque>
#include <map>
#include <nlohmann/json.hpp>
#include <random>
#include <set>
#include <tuple>

#include "case_input.h"
#include "claims/cover_years.h"
#include "claims/decision_sums.h"
#include "claims/patient_account.h"
#include "contracts/adjudication/conditions/conditions.h"
#include "contracts/adjudication/policy_year.h"
#include "contracts/adjudication/terms.h"
#include "crypto/hash.h"

namespace baolian::cases {
namespace {

using namespace contracts;
using nlohmann::json;

constexpr std::size_t kDecisionsUntilRest = 500;

template <typename Id>
Id id_named(const std::string& name) {
  return id_cast<Id>(crypto::digest(as_bytes(name)));
}

std::int64_t signed_fen(std::uint64_t amount) { return static_cast<std::int64_t>(amount); }

/// Decides as adjusters do who know `known`. They enter only the facts that the engine asks for.
Decision decide_with_facts(DecisionInput& input, const FactValues& known) {
  Decision out = decide(input);
  std::vector<FactValues> choices = fact_choices(input);
  if (choices.empty() != (out.outcome == Outcome::payable)) {
    throw std::runtime_error("a bill needs a paper or a ruling, or has needless choices of facts");
  }
  if (choices.empty() || known.empty()) return out;
  std::erase_if(choices, [&](const FactValues& one) { return !std::ranges::includes(known, one); });
  if (choices.size() != 1) throw std::runtime_error("not exactly one choice has the true facts");
  input.ruling = Ruling{ReviewDecision::accept, "entered", {.facts = choices.front()}};
  need(check_ruling(input));
  return decide(input);
}

/// The replay and an auditor must get the same from what the decision states. So must engine 6 in
/// place of engine 5.
void check_recomputations(DecisionInput input, const YearBill& bill) {
  const Decision& decided = bill.decision;
  const Decision replayed =
      need(pay_expenses(*bill.product, input.engine, input.accumulators, bill.invoices,
                        expense_lines(decided), bill.stay_expenses));
  if (!std::ranges::equal(replayed.lines, decided.lines, {}, &DecisionLine::paid,
                          &DecisionLine::paid)) {
    throw std::runtime_error("the replay gives other lines than the decision");
  }
  input.accumulators = decided.before;
  input.settlement.year.reset();
  input.settlement.others_balance = decided.others_balance();
  if (encode(decide(input)) != encode(decided)) throw std::runtime_error("an audit fails");
  if (input.engine == kEngineVersionMax) return;
  ClaimPayload newer = input.payload;
  newer.context.emplace();
  Decision again = decide({input.product,
                           input.policy,
                           input.accumulators,
                           newer,
                           {},
                           input.invoices,
                           nullptr,
                           {},
                           engine_for(input.product, newer),
                           input.settlement});
  if (std::exchange(again.engine, decided.engine) != kEngineVersionMax || again != decided) {
    throw std::runtime_error("engine 6 differs from engine 5");
  }
}

struct Cover {
  std::string name;
  std::string insurer;
  std::string file;
  std::shared_ptr<const Product> product;
  std::string person;
  std::string family;  ///< empty: none
  TermFacts terms{};
  claims::CoverPeriod period{};
  bool is_enrolled = true;
  bool has_consent = true;

  PolicyFacts facts() const { return {period.policy.from_day, period.policy.to_day, 0}; }
  auto place() const { return std::tie(product->payer_rank, period.policy.from_day, name); }
  bool has_product_of(const Cover& other) const {
    return insurer == other.insurer && file == other.file && person == other.person;
  }
  bool is_relative_of(const Cover& other) const {
    return insurer == other.insurer && file == other.file && person != other.person &&
           !family.empty() && family == other.family &&
           period.agreed_last_day == other.period.agreed_last_day;
  }
};

struct FiledClaim;

struct ReportedStay {
  std::string name;
  std::string hospital;
  std::string person;
  FactValues entered;  ///< what adjusters have found out
  ClaimPayload bill;
  BillOrder order;
  std::vector<FiledClaim*> payers;  ///< in their order
  claims::StayMoney money;
  std::int64_t paid = 0;
  std::optional<claims::ReceiptMark> mark;

  claims::PatientAccount account() const { return {.money = money, .paid = paid, .receipt = mark}; }
};

struct FiledClaim {
  ClaimId id;
  const Cover& cover;
  ReportedStay& stay;
  std::optional<YearBill> standing{};
  bool has_new_cover = false;
  bool lacks_fact = false;

  bool is_open() const { return !standing || stay.money.is_open(*stay.money.standing(id)); }
  bool has_new_bill() const {
    return !standing || stay.money.standing(id)->version < stay.money.versions.back().number;
  }
};

class History {
 public:
  explicit History(const json& history)
      : random_(seed_of(history.at("name"))), is_rushed_(history.at("rushed")) {
    for (const auto& [name, one] : history.at("policies").items()) {
      Cover cover{name,
                  one.at("insurer"),
                  one.at("file"),
                  std::make_shared<const Product>(product_of(one.at("file"))),
                  one.value("person", ""),
                  one.value("family", "")};
      cover.terms.premium_class = one.value<std::uint8_t>("class", 0);
      cover.period.id = id_named<PolicyId>(name);
      cover.period.policy.phase = PolicyPhase::active;
      cover.period.policy.from_day = day_of(one.at("from"));
      cover.period.policy.to_day = cover.period.agreed_last_day = day_of(one.at("to"));
      if (std::ranges::count(insurers_, cover.insurer) == 0) insurers_.push_back(cover.insurer);
      covers_.emplace(name, std::move(cover));
    }
    for (const json& step : history.at("steps")) {
      if (step.at("do") == "enrol") covers_.at(step.at("policy")).is_enrolled = false;
      if (step.at("do") == "consent") covers_.at(step.at("policy")).has_consent = false;
    }
  }

  json play(const json& step, bool is_last) {
    month_ = step.at("on").get<std::string>().substr(0, 7);
    take(step.at("do"), step);
    for (auto& [name, stay] : stays_) file_claims(stay);
    if (is_rushed_ && !is_last) {
      for (auto turns = random_() % 5; turns > 0; --turns) work(/*waits=*/random_() % 2 == 0);
      return json::array();
    }
    for (std::size_t count = 0; work(/*waits=*/true) || end_a_wait(); ++count) {
      if (count == kDecisionsUntilRest) throw std::runtime_error("the insurers find no rest");
    }
    json out = json::array();
    for (const auto& [name, stay] : stays_) out.push_back(result_of(stay));
    return out;
  }

  json totals() const {
    std::map<std::string, std::uint64_t> granted;
    std::map<std::string, std::uint64_t> paid;
    std::map<std::string, std::uint64_t> overpaid;
    std::map<std::string, std::uint64_t> waiting;
    for (const FiledClaim& claim : claims_) {
      if (claim.lacks_fact)
        waiting[claim.cover.name + ' ' + claim.stay.name] = claim.stay.money.versions.back().total;
      if (!claim.standing) continue;
      granted[claim.cover.name + ' ' + claim.stay.name] = claim.standing->decision.granted();
      paid[claim.cover.name] += claim.standing->decision.payable;
    }
    for (const auto& [name, cover] : covers_) {
      if (policies_of_year(cover).at(0) != cover.period.id) continue;
      overpaid[name] = need(replay(*year_of(cover))).overpayment();
    }
    return {{"granted", granted}, {"waiting", waiting}, {"overpayments", overpaid},
            {"policies", paid},   {"bank", bank_},      {"accounts", accounts_}};
  }

 private:
  static std::mt19937 seed_of(const std::string& name) {
    std::seed_seq seed(name.begin(), name.end());
    return std::mt19937(seed);
  }

  static json result_of(const ReportedStay& stay) {
    std::uint64_t overpaid = 0;
    for (const FiledClaim* one : stay.payers) {
      if (one->standing) overpaid += one->standing->decision.kept();
    }
    return {{"stay", stay.name},
            {"open", stay.money.versions.back().open},
            {"due", stay.account().due_now()},
            {"paid", stay.paid},
            {"held", stay.paid - stay.money.due_to_hospital()},
            {"overpaid", overpaid},
            {"claims", stay.payers.size()},
            {"decisions", stay.money.payouts.size()}};
  }

  void take(const std::string& action, const json& step) {
    if (action == "report" || action == "amend") return add_bill(stays_[step.at("stay")], step);
    if (action == "enter") return enter(stays_.at(step.at("stay")), read_facts(step));
    if (action == "leave") return leave(stays_.at(step.at("stay")), step);
    if (action == "money_back") return money_back(stays_.at(step.at("stay")), step);
    if (action != "stop" && action != "start") return change_cover(action, step);
    const std::string node = step.contains("policy") ? covers_.at(step.at("policy")).insurer
                                                     : step.at("by").get<std::string>();
    stopped_.erase(node);
    if (action == "stop") stopped_.insert(node);
  }

  void change_cover(const std::string& action, const json& step) {
    Cover& cover = covers_.at(step.at("policy"));
    cover.has_consent |= action == "consent";
    cover.is_enrolled |= action == "enrol";
    if (action == "end") {
      cover.period.policy.to_day = day_of(step.at("last_day"));
      cover.period.policy.life.ended_at = TimeMs{1};
    }
    for (FiledClaim& claim : claims_) claim.has_new_cover |= claim.cover.has_product_of(cover);
  }

  static void enter(ReportedStay& stay, FactValues facts) {
    stay.entered = std::move(facts);
    for (FiledClaim* claim : stay.payers) claim->lacks_fact = false;
  }

  static void add_bill(ReportedStay& stay, const json& step) {
    claims::StayMoney& money = stay.money;
    stay.name = step.at("stay");
    stay.person = step.value("person", "");
    stay.bill = read_bill(step);
    for (FiledClaim* claim : stay.payers) claim->lacks_fact = false;
    stay.order = order_of(stay.bill, id_named<EncounterId>(stay.name));
    claims::BillVersion version = version_of(stay.bill, money.versions.size() + 1);
    if (money.versions.empty()) {
      stay.hospital = step.at("by");
      money.is_at_counter = step.value("at_counter", false);
      if (!money.is_at_counter) stay.paid = signed_fen(version.open);
    } else if (step.contains("refund") && !money.is_at_counter &&
               version.open < money.versions.back().open) {
      // What is not refunded was never paid.
      const std::int64_t open = signed_fen(money.versions.back().open);
      const std::int64_t fall = open - signed_fen(version.open);
      const std::int64_t due = money.due_to_hospital();
      const std::int64_t refund =
          std::min(fall, std::max(signed_fen(amount_of(step.at("refund"))), open - due));
      const std::int64_t denied = fall - refund - std::max<std::int64_t>(due - stay.paid, 0);
      stay.paid -= std::max<std::int64_t>(std::min(denied, stay.paid), 0);
      version.refund = static_cast<std::uint64_t>(refund);
    }
    money.versions.push_back(version);
  }

  static void leave(ReportedStay& stay, const json& step) {
    claims::StayMoney& money = stay.money;
    const std::int64_t paid = step.contains("paid") ? signed_fen(amount_of(step.at("paid")))
                                                    : stay.paid + stay.account().due_now();
    const claims::ReceiptMark mark = stay.account().mark_for(paid);
    stay.mark = mark;
    stay.paid = paid;
    if (money.is_at_counter) money.departure = {mark.version, mark.decisions};
    money.is_at_counter = false;
    if (!stay.account().needs_next_version()) return;
    money.versions.push_back(version_of(stay.bill, money.versions.size() + 1));
  }

  void money_back(const ReportedStay& stay, const json& step) {
    for (FiledClaim* claim : stay.payers) {
      if (step.at("policy") != claim->cover.name || claim->is_open()) continue;
      SettlementFacts facts = facts_for(*claim, CauseKind::money, year_of(claim->cover));
      facts.returned =
          step.contains("amount") ? amount_of(step.at("amount")) : claim->standing->decision.kept();
      if (facts.returned > 0) settle_money(*claim, facts);
    }
  }

  void file_claims(ReportedStay& stay) {
    if (stopped_.contains(stay.hospital) || stay.bill.invoices.empty()) return;
    for (const auto& [name, cover] : covers_) {
      const PolicyFacts days = cover.facts();
      if (!cover.is_enrolled || !cover.has_consent || cover.person != stay.person ||
          days.to_day < stay.bill.admitted_day || days.from_day > stay.bill.discharged_day)
        continue;
      const auto id = id_named<ClaimId>(name + '\n' + stay.name);
      if (std::ranges::count(stay.money.payers, id) > 0) continue;
      stay.payers.push_back(&claims_.emplace_back(FiledClaim{id, cover, stay}));
    }
    std::ranges::sort(stay.payers, {}, [](const FiledClaim* one) { return one->cover.place(); });
    stay.money.payers.clear();
    for (const FiledClaim* one : stay.payers) stay.money.payers.push_back(one->id);
  }

  claims::CoverPeriods periods_of(const Cover& cover) const {
    claims::CoverPeriods out;
    for (const auto& [name, other] : covers_) {
      if (other.is_enrolled && other.has_product_of(cover)) out.push_back(other.period);
    }
    return out;
  }

  std::vector<PolicyId> policies_of_year(const Cover& cover) const {
    return claims::year_of(periods_of(cover), cover.period.id);
  }

  std::shared_ptr<const PolicyYear> year_of(const Cover& cover) const {
    const std::vector<PolicyId> policies = policies_of_year(cover);
    auto out = std::make_shared<PolicyYear>();
    PolicyYear relatives;
    for (const FiledClaim& claim : claims_) {
      if (claim.standing && std::ranges::count(policies, claim.cover.period.id) > 0)
        out->bills.push_back(*claim.standing);
      if (claim.standing && claim.cover.is_relative_of(cover) &&
          cover.product->has_family_deductible())
        relatives.bills.push_back(*claim.standing);
    }
    out->family = family_expenses(*cover.product, relatives);
    return out;
  }

  std::uint32_t unbroken_from(const Cover& cover) const {
    std::uint32_t out = cover.period.policy.from_day;
    const auto gap = cover.product->policies.renewal_gap_days;
    claims::CoverPeriods periods = periods_of(cover);
    std::ranges::sort(periods, std::greater(), [](const auto& one) { return one.policy.from_day; });
    for (const claims::CoverPeriod& one : periods) {
      if (gap && one.policy.to_day + *gap + 1 >= out) out = std::min(out, one.policy.from_day);
    }
    return out;
  }

  SettlementFacts facts_for(const FiledClaim& claim, CauseKind cause,
                            std::shared_ptr<const PolicyYear> year) const {
    const ReportedStay& stay = claim.stay;
    SettlementFacts out;
    out.year = std::move(year);
    out.grant = GrantFacts{
        claim.id, {cause}, stay.order, stay.bill.admitted_day, policies_of_year(claim.cover)};
    const claims::PayoutTerms terms = stay.account().terms_of(claim.id);
    if (!terms.is_at_counter) out.available = terms.available;
    out.restored = terms.restored;
    if (!claim.standing) return out;
    out.standing = claim.standing->decision;
    out.is_corrected = claim.has_new_bill();
    if (cause == CauseKind::money) out.grant->stay_expenses = claim.standing->stay_expenses;
    return out;
  }

  /// nullopt: the claim waits for a fact.
  std::optional<YearBill> decide_bill(const FiledClaim& claim, CauseKind cause) const {
    const Cover& cover = claim.cover;
    const ReportedStay& stay = claim.stay;
    DecisionInput input{*cover.product,
                        cover.facts(),
                        {},
                        stay.bill,
                        {},
                        {},
                        nullptr,
                        {},
                        engine_for(*cover.product, stay.bill),
                        facts_for(claim, cause, year_of(cover))};
    SettlementFacts& facts = input.settlement;
    input.accumulators =
        need(sums_before_bill(*facts.year, claim.id, stay.order, input.policy.from_day));
    facts.terms = cover.terms;
    if (!stay.bill.diagnoses.empty()) facts.terms.is_pre_existing = true;
    facts.terms.unbroken_from_day = unbroken_from(cover);
    facts.grant->has_other_cover =
        claims::has_other_cover(periods_of(cover), cover.period.id, stay.bill.discharged_day);
    for (const Invoice& one : stay.bill.invoices)
      input.invoices.push_back({need(initial_balance(one))});
    for (const FiledClaim* other : stay.payers) {
      if (other == &claim) break;
      if (other->is_open()) continue;
      const std::vector<std::uint64_t>& grants = other->standing->decision.invoice_payouts;
      for (std::size_t i = 0; i < grants.size(); ++i) input.invoices[i].balance -= grants[i];
      facts.earlier.push_back(
          {{}, other->cover.facts(), grants, *other->cover.product, other->cover.terms});
      if (other->cover.has_product_of(cover))
        facts.grant->stay_expenses = stay_expenses_after(*other->standing);
    }
    Decision decision = decide_with_facts(input, stay.entered);
    if (decision.outcome != Outcome::payable) return std::nullopt;
    auto product = std::make_shared<const Product>(product_of_decision(*cover.product, decision));
    YearBill out{claim.id,           stay.order,
                 std::move(product), std::move(decision),
                 input.invoices,     facts.grant->stay_expenses};
    check_recomputations(input, out);
    return out;
  }

  /// The hospital must be willing to countersign.
  void post(FiledClaim& claim, YearBill decided, bool is_returned = false) {
    ReportedStay& stay = claim.stay;
    const Decision& decision = decided.decision;
    const std::int64_t difference =
        signed_fen(decision.payable) -
        signed_fen(claim.standing ? claim.standing->decision.payable : 0);
    const bool is_by_bank =
        is_returned || (difference > 0 && !stay.account().terms_of(claim.id).rise_goes_to_hospital);
    const claims::StayPayout payout{claim.id,
                                    stay.money.versions.back().number,
                                    is_by_bank ? PayeeKind::person : PayeeKind::institution,
                                    decision.payable,
                                    decision.kept(),
                                    difference,
                                    decision.benefit(),
                                    decision.granted(),
                                    decision.cause()};
    need(stay.account().check(payout));
    if (claim.is_open() || !claims::repeats_lines(claim.standing->decision, decision)) {
      for (const FiledClaim* other : stay.payers) {
        if (other->cover.place() > claim.cover.place() && !other->is_open())
          stay.money.reopened.push_back(other->id);
      }
    }
    std::erase(stay.money.reopened, claim.id);
    stay.money.payouts.push_back(payout);
    (is_by_bank ? bank_[claim.cover.name]
                : accounts_[claim.cover.insurer + ' ' + stay.hospital + ' ' + month_]) +=
        difference;
    claim.standing = std::move(decided);
  }

  bool settle_money(FiledClaim& claim, const SettlementFacts& facts) {
    Decision decision = decide_money(facts);
    if (decision.payable == facts.standing->payable && decision.kept() == facts.standing->kept())
      return false;
    YearBill decided = *claim.standing;
    decided.decision = std::move(decision);
    post(claim, std::move(decided), facts.returned > 0);
    return true;
  }

  void decide_open(FiledClaim& claim) {
    auto decided = decide_bill(claim, claim.has_new_bill() ? CauseKind::bill : CauseKind::payer);
    claim.lacks_fact = !decided;
    if (decided) post(claim, *std::move(decided));
  }

  bool decide_again(FiledClaim& claim, const std::shared_ptr<const PolicyYear>& year,
                    const YearReplay& replayed) {
    const Decision& standing = claim.standing->decision;
    if (std::exchange(claim.has_new_cover, false)) {
      YearBill decided = decide_bill(claim, CauseKind::cover).value();
      if (decided.decision.lines != standing.lines) {
        post(claim, std::move(decided));
        return true;
      }
    }
    if (has_other_grant(*claim.standing, replayed)) {
      post(claim, decide_bill(claim, CauseKind::year).value());
      return true;
    }
    return standing.payable != standing.granted() &&
           settle_money(claim, facts_for(claim, CauseKind::money, year));
  }

  bool can_decide(const FiledClaim& claim) const {
    return !claim.lacks_fact && !stopped_.contains(claim.cover.insurer) &&
           !stopped_.contains(claim.stay.hospital);
  }

  /// Makes one decision: open claims first, the oldest bill first.
  bool work_of(const std::string& insurer, bool waits) {
    std::vector<FiledClaim*> own;
    for (FiledClaim& claim : claims_) {
      if (claim.cover.insurer == insurer && can_decide(claim)) own.push_back(&claim);
    }
    std::ranges::stable_sort(own, {},
                             [](const FiledClaim* one) { return std::tie(one->stay.order); });
    for (FiledClaim* claim : own) {
      if (!claim->is_open()) continue;
      if (waits && *std::ranges::find_if(claim->stay.payers, &FiledClaim::is_open) != claim)
        continue;
      decide_open(*claim);
      return true;
    }
    std::map<const Cover*, std::pair<std::shared_ptr<const PolicyYear>, YearReplay>> years;
    for (FiledClaim* claim : own) {
      if (claim->is_open()) continue;
      auto& [year, replayed] = years[&claim->cover];
      if (!year) {
        year = year_of(claim->cover);
        replayed = need(replay(*year));
      }
      if (decide_again(*claim, year, replayed)) return true;
    }
    return false;
  }

  bool work(bool waits) {
    const std::size_t first = random_();
    for (std::size_t turn = 0; turn < insurers_.size(); ++turn) {
      if (work_of(insurers_[(first + turn) % insurers_.size()], waits)) return true;
    }
    return false;
  }

  /// A claim has waited three days for an earlier payer that is stopped.
  bool end_a_wait() {
    FiledClaim* first = nullptr;
    for (FiledClaim& claim : claims_) {
      if (!claim.is_open() || !can_decide(claim)) continue;
      if (first == nullptr || std::pair(claim.cover.place(), claim.stay.order) <
                                  std::pair(first->cover.place(), first->stay.order))
        first = &claim;
    }
    if (first != nullptr) decide_open(*first);
    return first != nullptr;
  }

  std::mt19937 random_;
  bool is_rushed_;  ///< a step comes before the insurers are at rest
  std::vector<std::string> insurers_;
  std::set<std::string> stopped_;
  std::map<std::string, Cover> covers_;
  std::map<std::string, ReportedStay> stays_;
  std::deque<FiledClaim> claims_;
  std::map<std::string, std::int64_t> bank_;
  std::map<std::string, std::int64_t> accounts_;
  std::string month_;
};

}  // namespace

void play_history(const json& history, json& out) {
  History played(history);
  const json& steps = history.at("steps");
  for (const json& step : steps)
    out["results"].push_back(played.play(step, &step == &steps.back()));
  out["totals"] = played.totals();
}

}  // namespace baolian::cases
