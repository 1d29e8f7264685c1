#include "node/regions/hospital/amount_checks.h"

#include "node/claims/hospital/counter/exported_stays.h"
#include "support/catch.h"

namespace baolian::node::regions {
namespace {

/// Of a bill with 1,000 open.
Split office_split(std::uint64_t payout, std::int64_t credit, std::int64_t paid, std::int64_t due) {
  Split out;
  out.total = 1500;
  out.public_funds = 500;
  SplitPayer& payer = out.payers.emplace_back();
  payer.state = PayerState::agreed;
  payer.pays_fen = payout;
  payer.to_hospital_fen = credit;
  payer.by_bank_fen = static_cast<std::int64_t>(payout) - credit;
  out.patient_pays_fen = payout < 1000 ? 1000 - payout : 0;
  out.paid_fen = paid;
  out.due_now_fen = due;
  return out;
}

TEST_CASE("honest splits of an office fit the bill", "[regions]") {
  CHECK(fits_bill(office_split(300, 300, 0, 700), 1000));
  CHECK(fits_bill(office_split(300, 0, 1000, 0), 1000));      // paid by bank
  CHECK(fits_bill(office_split(1200, 1200, 0, -200), 1000));  // a benefit above the bill
  CHECK(fits_bill(office_split(300, -100, 1000, 0), 1000));   // the insurer must restore a charge
  Split overpaid = office_split(300, 300, 900, -150);
  overpaid.patient_gets_back_fen = 200;
  overpaid.certain_fen = 150;
  CHECK(!fits_bill(overpaid, 1000));
  overpaid.payers[0].kept_fen = 50;
  CHECK(fits_bill(overpaid, 1000));
  Split wrong_person = office_split(300, -100, 700, -600);
  wrong_person.total = wrong_person.public_funds = wrong_person.patient_pays_fen = 0;
  wrong_person.payers[0].state = PayerState::no_answer;
  wrong_person.patient_gets_back_fen = 700;
  CHECK(fits_bill(wrong_person, 0));
}

TEST_CASE("an office cannot choose the patient's amounts", "[regions]") {
  for (const std::int64_t due : {-5'000'000, 0, 699, 701})
    CHECK(!fits_bill(office_split(300, 300, 0, due), 1000));
  for (const auto amount :
       {&Split::patient_gets_back_fen, &Split::patient_pays_more_fen, &Split::certain_fen}) {
    Split split = office_split(300, 300, 700, 0);
    split.*amount = 1;
    CHECK(!fits_bill(split, 1000));
  }
  Split split = office_split(300, 300, 0, 700);
  CHECK(!fits_bill(split, 0));
  split.total = split.public_funds = 0;
  CHECK(fits_bill(split, 1000));
  CHECK(!fits_bill(split, 2000));
  split.patient_pays_fen = 1;
  CHECK(!fits_bill(split, 1000));
  CHECK(!has_possible_amounts(office_split(UINT64_MAX, 0, 0, 0)));
}

TEST_CASE("a payer's parts and state must fit the split", "[regions]") {
  for (const std::int64_t credit : {-500, 100'000}) {
    Split split = office_split(0, credit, 0, 1000 - credit);
    split.payers[0].by_bank_fen = 0;
    CHECK(!fits_bill(split, 1000));
  }
  Split split = office_split(300, 300, 0, 700);
  split.complete = true;
  CHECK(fits_bill(split, 1000));
  split.payers[0].state = PayerState::no_answer;
  CHECK(!fits_bill(split, 1000));
}

TEST_CASE("a credit above the payout shows as a negative part by bank", "[regions]") {
  for (const std::int64_t credit : {0, 300, 301}) {
    CHECK(has_negative_bank_part(office_split(300, credit, 0, 1000 - credit)) == (credit > 300));
  }
}

TEST_CASE("a patient owes at most the unpaid bill and its rise", "[regions]") {
  ExportedBill bill;
  bill.money.versions = {{1, 1500, 1000}};
  CHECK(bill.excess_demand(office_split(300, 0, 0, 1000)) == 0);
  CHECK(bill.excess_demand(office_split(0, -500, 0, 1500)) == 500);
  CHECK(bill.excess_demand(office_split(0, -500, 1000, 500)) == 500);
  bill.money.versions = {{1, 1500, 1000}, {2, 900, 400}, {3, 1500, 1000}};
  CHECK(bill.excess_demand(office_split(200, -100, 500, 600)) == 0);
  CHECK(bill.excess_demand(office_split(200, -150, 500, 650)) == 50);
}

TEST_CASE("credits fall after a receipt only by the available money", "[regions]") {
  for (const bool is_confirmed : {false, true}) {
    ExportedBill bill;
    bill.money.versions = {{1, 1500, 1000}};
    bill.money.is_at_counter = false;
    bill.take_split(office_split(800, 800, 0, 200), "first");
    bill.receipt = ExportReceipt{.paid = 200, .bill_version = 1, .at = TimeMs{1}};
    if (is_confirmed) bill.take_split(office_split(800, 800, 200, 0), "left");
    bill.take_split(office_split(0, 0, 200, 800), "charged");
    bill.receipt->at = TimeMs{2};
    bill.take_split(office_split(0, 0, 200, 800), "again");
    REQUIRE(bill.missing_credit() == 800);
    CHECK(bill.task.basis->signed_answer == "first");
    CHECK(bill.task.basis->is_confirmed == is_confirmed);
    bill.money.versions.push_back({2, 800, 300});
    CHECK(bill.missing_credit() == 100);
    bill.receipt->paid = 300;
    CHECK(bill.missing_credit() == 0);
  }
}

TEST_CASE("an office cannot invent a receipt", "[regions]") {
  ExportedBill bill;
  bill.receipt = ExportReceipt{.paid = 900, .bill_version = 1};
  bill.task.office_version = 1;
  const auto corrects = [&](std::int64_t paid) {
    bill.task.split = office_split(0, 0, paid, 1000 - paid);
    return bill.owes_receipt();
  };
  CHECK(!corrects(900));
  CHECK(corrects(899));
  CHECK(corrects(901));
}

TEST_CASE("a credit that the accounts lack is a difference", "[regions]") {
  const EncounterId stay{};
  const std::map<EncounterId, CreditedStay> stays{{stay, {{stay, "ZY-1", 300}, 5, 6}}};
  const auto account = [&](std::uint16_t month, std::int64_t amount) {
    return Account{.month = month, .rows = {{.stay = stay, .difference_fen = amount}}};
  };
  CHECK(differing_stays(stays, {}, 5).size() == 1);
  CHECK(differing_stays(stays, {}, 4).empty());
  CHECK(differing_stays(stays, {}, 7).empty());
  CHECK(differing_stays(stays, {account(5, 600), account(6, -300)}, 5).empty());
  CHECK(differing_stays(stays, {account(4, 300)}, 5).size() == 1);
  CHECK(differing_stays(stays, {account(5, 300), account(9, -100)}, 9)
            .at(0)
            .amounts.in_accounts_fen == 200);
}

TEST_CASE("a row without a credit is a difference of its month", "[regions]") {
  const EncounterId stay{};
  const Account invented{.month = 4, .sum_fen = -300, .rows = {{.difference_fen = -300}}};
  const Account later{.month = 5, .rows = {{.difference_fen = 300}}};
  const std::map<EncounterId, CreditedStay> stays{{stay, {{stay, "ZY-1", 300}, 5, 5}}};
  CHECK(differing_stays({}, {invented, later}, 4).at(0).amounts.in_accounts_fen == -300);
  CHECK(differing_stays(stays, {invented, later}, 4).at(0).amounts.credited_fen == 0);
  CHECK(differing_stays(stays, {invented, later}, 5).empty());
  CHECK(adds_up(invented));
  CHECK(!adds_up(later));
  CHECK(!adds_up({.sum_fen = INT64_MIN, .rows = {{.difference_fen = INT64_MIN}}}));
}

TEST_CASE("a preview must fit its draft", "[regions]") {
  Preview preview;
  preview.total = 1500;
  preview.public_funds = 500;
  PreviewPayer& payer = preview.payers.emplace_back();
  payer.state = PreviewState::agreed;
  payer.pays_fen = 1200;
  CHECK(!fits_draft(preview, 1500, 1000));
  payer.benefit_fen = 200;
  CHECK(fits_draft(preview, 1500, 1000));
  CHECK(!fits_draft(preview, 1600, 1100));
  preview.patient_pays_fen = 1;
  CHECK(!fits_draft(preview, 1500, 1000));
}

TEST_CASE("a transfer pays the sum that was seen or stated", "[regions]") {
  CHECK(*transferred_sum({}, 300, 300) == 300);
  CHECK(!transferred_sum({}, 300, 500));
  CHECK(!transferred_sum({}, std::nullopt, 500));
  CHECK(*transferred_sum({.amount_fen = 300}, 500, 500) == 300);
  CHECK(*transferred_sum({.amount_fen = 300, .hospital_pays = true}, std::nullopt, 0) == -300);
  CHECK(!transferred_sum({.amount_fen = UINT64_MAX}, 1, 1));
}

}  // namespace
}  // namespace baolian::node::regions
