/// docs/spec/contracts.md: sharers, lists, fixed benefits and product.report. One test a rule.
#include <algorithm>

#include "contracts/accounts/accounts.h"
#include "contracts/city_chain.h"
#include "contracts/membership/membership.h"

namespace baolian::contracts::test::figuring {
namespace {

constexpr std::uint16_t kNextMonth = kThisMonth + 1;

ProductRegister shared_product(CityChain& world) {
  ProductRegister out = product_of(world, "X");
  out.sharers = {{world.institution("Y"), 300'000}, {world.institution("P"), 699'999}};
  std::ranges::sort(out.sharers);
  return out;
}

CatalogPublish list_of(std::uint32_t version, CatalogKind kind) {
  return {{}, make_id<CatalogId>(1), version, make_id<Hash>(version), kind};
}

Proposal with_benefit(Proposal proposal, std::uint64_t amount) {
  // Books counts a benefit as it counts a kept part: in the total and for no invoice.
  proposal.kept = {amount, proposal.payouts.at(0).blinding};
  proposal.content.settlement->benefit = committed(proposal.kept);
  return proposal;
}

/// Claims under one product.
struct Year : CityChain {
  Year() { stays.push_back(books.open(1)); }

  const ProductId& id() const { return stays.front().insured.product.product; }
  /// Decides new claims with 1.00 each. Returns: the sum.
  Opening pay(std::size_t count) {
    Opening out;
    for (std::size_t i = 0; i < count; ++i) {
      stays.push_back(books.open_again(stays.front()));
      books.decide(stays.back(), {100});
      out = out + books.payout(stays.back().claim);
    }
    return out;
  }
  ProductPayouts month(std::uint16_t number) const {
    return read<ProductPayouts>(keys::product_payouts(id(), number)).value();
  }
  RunOutcome open(std::uint16_t number, const Opening& sum, const std::string& sender = "X") {
    return run(sender, ProductReport{{}, id(), {}, MonthReport{number, sum.amount, sum.blinding}});
  }

  Books books{*this};
  std::vector<Stay> stays;
};

RunOutcome report_day(CityChain& world, std::uint32_t day, std::vector<PersonRow> rows) {
  std::ranges::sort(rows);
  return world.run("X", ProductReport{{}, world.product.product, DayReport{1, day, rows}, {}});
}

}  // namespace

TEST_CASE("sharers: each one signs through a responsible person", "[figures]") {
  CityChain world;
  const ProductRegister product = shared_product(world);
  const auto signed_by = [&](const std::vector<std::string>& signers) {
    return world.register_shared(product, signers).code();
  };
  CHECK(signed_by({}) == Code::sharer_signature_missing);
  CHECK(signed_by({"Y.doctor", "X.doctor"}) == Code::sharer_signature_missing);
  CHECK(signed_by({"Y.doctor", "P"}) == Code::cosigner_role);
  CHECK(signed_by({"Y.doctor", "P.doctor", "A.auditor"}) == Code::cosignature_unexpected);
  CHECK(signed_by({"P.doctor", "Y.doctor"}) == Code::applied);
  CHECK(find_product(world.state(), product.product, 1).value().sharers == product.sharers);
}

TEST_CASE("sharers: other insurers, each once, with less than all", "[figures]") {
  CityChain world;
  const auto with = [&](std::vector<Sharer> sharers) {
    ProductRegister product = product_of(world, "X");
    std::ranges::sort(sharers);
    product.sharers = sharers;
    return world.register_shared(product, {"Y.doctor", "P.doctor"}).code();
  };
  const InstitutionId y = world.institution("Y");
  const InstitutionId p = world.institution("P");
  CHECK(with({{y, 300'000}, {p, 700'000}}) == Code::sharer_wrong);
  CHECK(with({{y, 2}, {p, UINT32_MAX}}) == Code::sharer_wrong);
  CHECK(with({{y, 0}, {p, 1}}) == Code::sharer_wrong);
  CHECK(with({{y, 1}, {y, 2}}) == Code::sharer_wrong);
  CHECK(with({{y, 1}, {world.institution("X"), 1}}) == Code::sharer_wrong);
  CHECK(with({{y, 1}, {world.institution("A"), 1}}) == Code::sharer_wrong);
  CHECK(with({{y, 1}, {make_id<InstitutionId>(1), 1}}) == Code::sharer_wrong);
}

TEST_CASE("sharers: the lead insurer cannot countersign for itself", "[figures]") {
  CityChain world(3, true);
  CHECK(world.register_shared(shared_product(world), {"Y.doctor", "P.doctor"}).code() ==
        Code::sharer_wrong);
}

TEST_CASE("sharers: all versions of a product have the same", "[figures]") {
  CityChain world;
  const std::vector<std::string> both = {"P.doctor", "Y.doctor"};
  ProductRegister product = shared_product(world);
  REQUIRE(world.register_shared(product, both).applied());
  ++product.product_version;
  ProductRegister changed = product;
  --changed.sharers[0].share;
  CHECK(world.register_shared(changed, both).code() == Code::sharers_changed);
  changed.sharers.clear();
  CHECK(world.run("X", changed).code() == Code::sharers_changed);
  CHECK(world.register_shared(product, both).applied());
}

TEST_CASE("lists: an insurer publishes lists, and none of them is a code map", "[figures]") {
  CityChain world;
  CHECK(world.run("X", list_of(1, CatalogKind::code_map)).code() ==
        Code::institution_kind_not_allowed);
  CHECK(world.run("A", list_of(1, CatalogKind::items)).code() ==
        Code::institution_kind_not_allowed);
  const auto publisher = GENERATE(as<std::string>{}, "X.doctor", "bureau");
  REQUIRE(world.run(publisher, list_of(1, CatalogKind::items)).applied());
  CHECK(world.run("Y", list_of(2, CatalogKind::items)).code() == Code::catalog_version_not_next);
  CHECK(world.run(publisher, list_of(2, CatalogKind::diagnoses)).code() ==
        Code::catalog_kind_differs);
  CHECK(world.run(publisher, list_of(2, CatalogKind::items)).applied());
  Books books(world);
  const Stay stay = books.open(1);
  Proposal proposal = books.propose(stay, {100});
  proposal.content.map = list_of(1, CatalogKind::items).content;
  CHECK(books.send(stay, proposal).code() == Code::map_unknown);
}

TEST_CASE("lists: an institution publishes 1,000 versions a day", "[figures]") {
  CityChain world;
  for (std::uint32_t version = 1; version <= 1'000; ++version) {
    REQUIRE(world.run("X", list_of(version, CatalogKind::items)).applied());
  }
  const CatalogPublish next = list_of(1'001, CatalogKind::items);
  CHECK(world.run("X", next).code() == Code::too_many_lists);
  CatalogPublish other = list_of(1, CatalogKind::items);
  other.catalog = make_id<CatalogId>(2);
  CHECK(world.run("Y", other).applied());
  world.advance(kDay);
  CHECK(world.run("X", next).applied());
}

TEST_CASE("public files: version 3 refuses them before any other check", "[figures]") {
  CityChain world;
  for (const char* sender : {"bureau", "X", "A"}) {
    CHECK(world.run(sender, list_of(1, CatalogKind::file)).code() == Code::content_malformed);
  }
}

TEST_CASE("public files: validators treat them as lists", "[figures]") {
  CityChain world(4);
  const CatalogPublish file = list_of(1, CatalogKind::file);
  CHECK(world.run("A", file).code() == Code::institution_kind_not_allowed);
  const auto publisher = GENERATE(as<std::string>{}, "X", "bureau");
  REQUIRE(world.run(publisher, file).applied());
  CHECK(world.run(publisher, file).code() == Code::catalog_exists);
  CHECK(world.run(publisher, list_of(2, CatalogKind::items)).code() == Code::catalog_kind_differs);
  CHECK(world.read<ListsOfDay>(keys::lists_of_day(world.institution(publisher)))->count == 1);
  CHECK_FALSE(world.state().read(keys::catalog_content(file.content)).has_value());
}

TEST_CASE("maps: they count as lists do, and no insurer publishes one", "[figures]") {
  CityChain world;
  for (std::uint32_t version = 1; version <= 1'000; ++version) {
    REQUIRE(world.run("bureau", list_of(version, CatalogKind::code_map)).applied());
  }
  const CatalogPublish next = list_of(1'001, CatalogKind::code_map);
  CHECK(world.run("bureau", next).code() == Code::too_many_lists);
  world.advance(kDay);
  InstitutionState both = find_institution(world.state(), world.institution("bureau")).value();
  both.kinds.insert(both.kinds.begin(), ledger::InstitutionKind::insurer);
  std::ranges::sort(both.kinds);
  world.state().write_as(keys::institution(world.institution("bureau")), both);
  CHECK(world.run("bureau", next).code() == Code::institution_kind_not_allowed);
}

TEST_CASE("benefits count in total, account and month, and for no invoice", "[figures]") {
  Year world;
  Books& books = world.books;
  const Stay stay = world.stays.front();
  const AccountId account{world.institution("X"), world.institution("A"), kThisMonth};
  Proposal wrong = books.propose(stay, {1'000});
  wrong.content.settlement->benefit.bytes.fill(0xFF);
  CHECK(books.send(stay, wrong).code() == Code::payout_not_an_element);
  wrong = books.propose(stay, {1'000});
  wrong.content.decision = {};
  CHECK(books.send(stay, wrong).code() == Code::decision_form);
  for (const std::uint64_t benefit : {450'000U, 500'000U, 5'000U}) {
    const Proposal proposal = with_benefit(books.propose(stay, {1'000}), benefit);
    REQUIRE(books.send(stay, to_reporter(proposal)).applied());
    CHECK(books.agree());
    CHECK(books.balance(stay.invoices[0]).amount == 299'000);
    const Opening whole = books.total(stay.insured.policy);
    CHECK(whole.amount == benefit + 1'000);
    CHECK(find_account(world.state(), account).value().sum == committed(whole));
    CHECK(world.month(kThisMonth).sum == committed(whole));
  }
  CHECK(world.month(kThisMonth).payouts == 1);
}

TEST_CASE("report: a month opens to its decisions, after replaced and voided ones", "[figures]") {
  Year world;
  Opening sum = world.pay(10);
  const Stay replaced = world.stays.back();
  sum = sum - world.books.payout(replaced.claim);
  world.books.decide(replaced, {5'000});
  sum = sum + world.books.payout(replaced.claim);

  const Stay silent = world.stays.front();
  REQUIRE(world.run("X", question_of(world, silent)).applied());
  world.advance(2 * kDay);
  Books forgotten = world.books;
  const Proposal alone = with_benefit(forgotten.propose(silent, {700}), 300);
  REQUIRE(forgotten.send_alone(silent, alone).applied());
  const ClaimsChallenge challenge{{}, silent.claim, 1};
  REQUIRE(world.run("A", challenge).applied());
  world.advance(6 * kDay);
  REQUIRE(world.run("A", challenge).event<DecisionVoided>().has_value());
  CHECK(world.books.agree());

  CHECK(world.month(kThisMonth).payouts == 10);  // without the voided one
  CHECK(sum.amount == 5'900);
  CHECK(world.open(kThisMonth, sum).code() == Code::period_not_over);
  world.go_to(first_day_of_month(kNextMonth));
  CHECK(world.open(kThisMonth, sum, "Y").code() == Code::product_not_yours);
  CHECK(world.open(kThisMonth, sum, "X.doctor").code() == Code::role_not_allowed);
  CHECK(world.open(kThisMonth - 1, sum).code() == Code::already_reported);
  CHECK(world.open(kThisMonth, {sum.amount - 1, sum.blinding}).code() == Code::figures_differ);
  CHECK(world.open(kThisMonth, {UINT64_MAX, sum.blinding}).code() == Code::figures_differ);
  CHECK(world.open(kThisMonth, {sum.amount, {}}).code() == Code::figures_differ);
  REQUIRE(world.open(kThisMonth, sum).applied());
  CHECK(world.month(kThisMonth).amount == 5'900);
  CHECK(world.open(kThisMonth, sum).code() == Code::already_reported);
}

TEST_CASE("report: a decision counts in the month of its countersignature", "[figures]") {
  Year world;
  const Opening march = world.pay(10);
  const Stay silent = world.stays.front();
  REQUIRE(world.run("X", question_of(world, silent)).applied());
  world.advance(2 * kDay);
  REQUIRE(world.books.send_alone(silent, world.books.propose(silent, {700})).applied());
  const Opening alone = world.books.payout(silent.claim);
  world.go_to(first_day_of_month(kNextMonth));
  CHECK(world.open(kThisMonth, march + alone).code() == Code::figures_differ);
  REQUIRE(world.open(kThisMonth, march).applied());
  REQUIRE(world.run("A", late_of(silent)).applied());
  CHECK(world.month(kThisMonth).sum == committed(march));
  CHECK(world.month(kNextMonth).sum == committed(alone));
  world.books.decide(silent, {900});
  CHECK(world.month(kNextMonth).sum == committed(world.books.payout(silent.claim)));
  CHECK(world.month(kNextMonth).payouts == 1);
}

TEST_CASE("weights: a late countersignature of the largest decision", "[figures][weight]") {
  CityChain world;
  Books books(world);
  const Stay stay = books.open(1, std::vector<std::uint64_t>(kPayoutLinesMax, 1'000));
  REQUIRE(world.run("X", question_of(world, stay)).applied());
  world.advance(2 * kDay);
  const std::vector<std::uint64_t> payouts(kPayoutLinesMax, 1);
  REQUIRE(books.send_alone(stay, books.propose(stay, payouts)).applied());
  REQUIRE(world.run("A", ClaimsChallenge{{}, stay.claim, 1}).applied());
  CHECK(world.run("A", late_of(stay)).code() == Code::applied);
}

TEST_CASE("report: a month with few payouts is opened with the next", "[figures]") {
  Year world;
  const Opening march = world.pay(9);
  world.go_to(first_day_of_month(kNextMonth));
  CHECK(world.open(kThisMonth, march).code() == Code::figures_too_small);
  const Opening april = world.pay(1);
  world.go_to(first_day_of_month(kNextMonth + 1));
  CHECK(world.open(kNextMonth, april).code() == Code::figures_differ);
  REQUIRE(world.open(kNextMonth, march + april).applied());
  CHECK(world.month(kThisMonth).opened_with == kNextMonth);
  CHECK(world.month(kThisMonth).amount == 0);
  CHECK(world.month(kNextMonth).amount == 1'000);
}

TEST_CASE("report: a month that is passed over stays closed, and can follow", "[figures]") {
  Year world;
  const Opening march = world.pay(10);
  world.go_to(first_day_of_month(kNextMonth));
  const Opening april = world.pay(10);
  world.go_to(first_day_of_month(kNextMonth + 1));
  const auto open_april_from = [&](std::uint16_t first) {
    const MonthReport report{kNextMonth, april.amount, april.blinding, first};
    return world.run("X", ProductReport{{}, world.id(), {}, report}).code();
  };
  CHECK(open_april_from(kThisMonth) == Code::figures_differ);
  CHECK(open_april_from(kNextMonth + 1) == Code::already_reported);
  REQUIRE(open_april_from(kNextMonth) == Code::applied);
  CHECK(world.month(kThisMonth).opened_with == 0);
  CHECK(world.open(kThisMonth, march).applied());
}

TEST_CASE("report: 30 years of months keep its weight", "[figures][weight]") {
  Year world;
  const Opening sum = world.pay(1);
  for (std::uint16_t month = kThisMonth - 359; month < kThisMonth; ++month) {
    world.state().write_as(keys::product_payouts(world.id(), month),
                           ProductPayouts{{}, month, {}, 1, 0, 0});
  }
  world.go_to(first_day_of_month(kNextMonth));
  CHECK(world.open(kThisMonth, sum).code() == Code::applied);
}

TEST_CASE("report: the rows of a day add up to the chain's count", "[figures]") {
  CityChain world;
  PoliciesEnrol enrol = world.list(1, 25);
  enrol.lines[0].premium_class = 2;
  enrol.lines[1].premium_source = PremiumSource::own_account;
  REQUIRE(world.run("X", enrol).applied());
  CHECK(world.counts(kToday) == std::vector<ClassCount>{{0, 23, 0}, {2, 1, 0}});
  const std::vector<PersonRow> rows = {{"海曙区", "18-39", 14}, {"other", "other", 10}};
  CHECK(report_day(world, kToday, rows).code() == Code::period_not_over);
  world.go_to(kToday + 1);
  CHECK(report_day(world, kToday - 1, rows).code() == Code::already_reported);
  CHECK(report_day(world, kToday, {{"a", "0-17", 25}}).code() == Code::figures_differ);
  CHECK(report_day(world, kToday, {{"a", "0-17", UINT32_MAX}, {"b", "0-17", 25}}).code() ==
        Code::figures_differ);
  CHECK(report_day(world, kToday, {{"a", "0-17", 15}, {"other", "other", 9}}).code() ==
        Code::figures_too_small);
  ProductReport content{{}, world.product.product, {}, {}};
  CHECK(world.run("X", content).code() == Code::content_malformed);
  content.persons = DayReport{1, kToday, {{"a", "0-17", 24}}};
  content.payouts.emplace();
  CHECK(world.run("X", content).code() == Code::content_malformed);
  content.payouts.reset();
  content.product = make_id<ProductId>(1);
  CHECK(world.run("X", content).code() == Code::product_unknown);
  CHECK(report_day(world, kToday, rows).event<ProductReported>().has_value());
  CHECK(report_day(world, kToday, rows).code() == Code::already_reported);
}

TEST_CASE("report: fewer than 10 persons of a day stay undivided", "[figures]") {
  CityChain world;
  REQUIRE(world.run("X", world.list(1, 3)).applied());
  world.go_to(kToday + 1);
  CHECK(report_day(world, kToday, {{"a", "other", 3}}).code() == Code::figures_too_small);
  CHECK(report_day(world, kToday, {{"other", "0-17", 3}}).code() == Code::figures_too_small);
  CHECK(report_day(world, kToday, {{"other", "other", 3}}).applied());
}

TEST_CASE("report: rows that do not fit into the state are refused", "[figures][weight]") {
  CityChain world;
  world.state().write_as(keys::product_persons(world.product.product, 1, kToday - 1),
                         ProductPersons{{}, 1, kToday - 1, {{0, 10 * kPersonRowsMax, 0}}, {}});
  const auto rows_of = [](std::size_t letters) {
    std::vector<PersonRow> out;
    for (std::uint32_t i = 0; i < kPersonRowsMax; ++i) {
      out.push_back({std::string(letters, 'x') + std::to_string(1000 + i), "18-39", 10});
    }
    return out;
  };
  CHECK(report_day(world, kToday - 1, rows_of(60)).code() == Code::content_malformed);
  CHECK(report_day(world, kToday - 1, rows_of(40)).code() == Code::applied);
}

TEST_CASE("the second verifier reads the facts of products and policies", "[figures][facts]") {
  Year world;
  VerifierLeaves applied;
  applied(world.register_shared(shared_product(world), {"Y.doctor", "P.doctor"}),
          "agreed\tshare\t300000");
  applied(world.run("X", list_of(1, CatalogKind::institutions)), "list_kind\tinstitutions");
  PoliciesEnrol enrol = world.list(2, 4, PremiumSource::policyholder);
  enrol.lines[0].premium_source = PremiumSource::own_account;
  enrol.by_guardian = {1};
  applied(world.run("X", enrol), "1\tstated\tgiver\tguardian");
  std::vector<PolicyId> ids;
  for (const EnrolLine& line : enrol.lines) ids.push_back(policy_id(line));
  applied(world.premium("bureau", PremiumAnswer::debited, ids[0]), "stated\tpremium\tdebited");
  applied.add(world.premium("bureau", PremiumAnswer::debited, ids[0]));
  const Opening sum = world.pay(10);
  const PoliciesSetBalances balances{{}, {{ids[1], committed(sum), {}}}};
  applied(world.attested(balances, CityChain::kOfficer), "agreed\topening_total");
  const std::vector<EndLine> unpaid = {{world.enrol(8, PremiumSource::own_account), 0, {}},
                                       {world.enrol(9, PremiumSource::own_account, 1), kToday, {}}};
  applied(world.run("X", PoliciesEnd{{}, unpaid}), "1\tstated\tlast_day\t2026-03-15");
  applied(world.end(ids[0], kToday, CityChain::kOfficer),
          "attestor_key\t" + world.actor(CityChain::kOfficer).key.hex());
  const PersonKey person(1);
  register_key(world, enrol.lines[3].subject, person);
  const PoliciesEnd own{{}, {{ids[3], kToday, {}}}};
  applied(world.run("X", own, {person.sign(world, "X", own)}), "sender and the person");
  applied.add(world.end(ids[3], kToday));
  world.go_to(first_day_of_month(kNextMonth));
  const Stay stay = world.stays.front();
  applied(world.books.send(stay, with_benefit(world.books.propose(stay, {100}), 500)),
          "agreed\tbenefit");
  applied(report_day(world, kToday, {{"other", "other", 4}}), "persons_insured\t4");
  applied(world.open(kThisMonth, sum), "payouts_sum\t1000");
  Opening april = world.pay(9);
  april = april + world.books.payout(stay.claim);
  world.go_to(first_day_of_month(kNextMonth + 1));
  const MonthReport later{kNextMonth, april.amount, april.blinding, kNextMonth};
  applied(world.run("X", ProductReport{{}, world.id(), {}, later}), "payouts_from\t2026-04");
  applied.compare_with("leaves_policies.txt");
}

}  // namespace baolian::contracts::test::figuring
