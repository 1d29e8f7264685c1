#include "claims/stay_money.h"

#include "claims/patient_account.h"
#include "support/catch.h"

namespace baolian::claims::money {
namespace {

constexpr PayeeKind kHospital = PayeeKind::institution;
constexpr PayeeKind kPatient = PayeeKind::person;

/// A stay as it happens. Insurers have numbers.
struct Stay : StayMoney {
  Stay(std::uint64_t open, bool at_counter) {
    is_at_counter = at_counter;
    correct(open);
  }
  void correct(std::uint64_t open, std::optional<std::uint64_t> refund = {}) {
    versions.push_back({static_cast<std::uint32_t>(versions.size() + 1), open, open, refund});
  }
  void leave() {
    is_at_counter = false;
    departure = Departure{versions.back().number, static_cast<std::uint32_t>(payouts.size())};
  }
  StayPayout proposal(std::uint8_t insurer, PayeeKind payee, std::uint64_t payout,
                      std::uint64_t kept = 0) const {
    StayPayout out{{},   versions.back().number,           payee, payout,
                   kept, static_cast<std::int64_t>(payout)};
    out.claim.bytes[0] = insurer;
    if (const StayPayout* const before = standing(out.claim)) {
      out.difference -= static_cast<std::int64_t>(before->payout);
    }
    return out;
  }
  std::string refusal(std::uint8_t insurer, PayeeKind payee, std::uint64_t payout,
                      std::uint64_t kept = 0) const {
    const auto checked = check(proposal(insurer, payee, payout, kept));
    return checked ? "" : checked.error().context;
  }
  void decide(std::uint8_t insurer, PayeeKind payee, std::uint64_t payout, std::uint64_t kept = 0) {
    REQUIRE(refusal(insurer, payee, payout, kept) == "");
    payouts.push_back(proposal(insurer, payee, payout, kept));
  }
};

const std::string kFallsTooFar = "the payout falls further than money is available";

}  // namespace

TEST_CASE("money: the patient pays what no insurer paid at the counter", "[money]") {
  Stay stay(52'000, true);
  CHECK(stay.refusal(1, kPatient, 18'800) == "the difference goes to the hospital");
  stay.decide(1, kHospital, 18'800);
  stay.decide(2, kHospital, 7'000);
  CHECK(stay.due_now(0) == 26'200);
  stay.leave();
  CHECK(stay.refusal(3, kHospital, 10'000) == "the patient is not at the counter");
  stay.decide(3, kPatient, 10'000);
  CHECK(stay.patients_share() == 16'200);
  CHECK(stay.due_to_hospital() == 26'200);
  CHECK(stay.due_now(26'200) == 0);
}

TEST_CASE("money: a refund is paid out when no insurer can claim it any more", "[money]") {
  Stay stay(52'000, true);
  stay.decide(1, kHospital, 18'800);
  stay.decide(2, kHospital, 200);
  stay.leave();
  stay.correct(49'000);
  CHECK(stay.terms() == PayoutTerms{false, 3'000});
  CHECK(stay.due_now(33'000) == 0);
  CHECK(stay.refusal(1, kHospital, 15'799) == kFallsTooFar);
  stay.decide(1, kHospital, 16'400);
  CHECK(stay.gets_back() == 600);
  CHECK(stay.certain() == 400);
  CHECK(stay.due_now(33'000) == -400);
  CHECK(stay.refusal(2, kPatient, 200) == "the difference goes to the hospital");
  stay.decide(2, kHospital, 200);
  CHECK(stay.due_now(33'000) == -600);
}

TEST_CASE("money: what one insurer pays more, another can get back", "[money]") {
  Stay stay(8'000, false);
  stay.decide(1, kPatient, 400);
  stay.decide(2, kPatient, 7'600);
  stay.correct(8'000);
  CHECK(stay.refusal(2, kHospital, 7'599) == kFallsTooFar);
  stay.decide(2, kHospital, 7'600, 600);
  stay.decide(1, kHospital, 1'000);
  CHECK(stay.terms().available == 600);
  CHECK(stay.certain() == 0);
  stay.decide(2, kHospital, 7'000);
  CHECK(stay.gets_back() == 0);
}

TEST_CASE("money: at the counter a payout falls without a bound", "[money]") {
  Stay stay(10'000, true);
  stay.decide(1, kHospital, 9'000);
  stay.correct(9'500, 0);
  CHECK(stay.terms().is_at_counter);
  stay.decide(1, kHospital, 100);
  CHECK(stay.due_now(0) == 9'400);
  stay.leave();
  CHECK(stay.gets_back() == 0);
  CHECK(stay.due_now(9'400) == 0);
}

TEST_CASE("money: without a refund all is kept, until the person returns it", "[money]") {
  Stay stay(1'266'500, false);
  stay.decide(1, kPatient, 1'000'000);
  stay.correct(12'665, 0);
  CHECK(stay.refusal(1, kHospital, 1'333) == kFallsTooFar);
  CHECK(stay.refusal(1, kHospital, 1'000'001, 998'668) == "more is kept than was paid");
  stay.decide(1, kHospital, 1'000'000, 998'667);
  CHECK(stay.patients_share() == 0);
  CHECK(stay.refusal(1, kPatient, 1'332) == "an unchanged bill never pays less than before");
  stay.decide(1, kPatient, 1'333);
  CHECK(stay.patients_share() == 11'332);
  CHECK(stay.gets_back() == 0);
}

TEST_CASE("money: the sum begins anew only after all insurers have answered", "[money]") {
  Stay stay(10'000, false);
  stay.decide(1, kPatient, 5'000);
  stay.correct(9'000);
  const bool has_answered = GENERATE(false, true);
  if (has_answered) stay.decide(1, kHospital, 4'500);
  stay.correct(8'700);
  CHECK(stay.terms().available == (has_answered ? 300U : 1'300U));
}

TEST_CASE("money: a higher bill makes no money available", "[money]") {
  Stay stay(10'000, false);
  stay.decide(1, kPatient, 5'000);
  stay.correct(12'000);
  CHECK(stay.terms().available == 0);
  stay.decide(1, kHospital, 6'000);
  CHECK(stay.gets_back() == -1'000);
  CHECK(stay.due_now(10'000) == 1'000);
  // A review pays more on the unchanged bill: by bank.
  CHECK(stay.refusal(1, kHospital, 6'500) == "the patient is not at the counter");
  stay.decide(1, kPatient, 6'500);
  CHECK(stay.due_now(11'000) == 0);
}

TEST_CASE("money: for a wrong person each insurer undoes only its own account", "[money]") {
  Stay stay(50'000, true);
  stay.decide(2, kHospital, 9'000);
  stay.leave();
  stay.decide(1, kPatient, 26'800);
  stay.correct(40'000);
  stay.decide(1, kHospital, 18'800);
  stay.decide(2, kHospital, 9'000);
  stay.correct(0, 1'000);
  stay.versions.back().is_of_other_person = true;
  CHECK(stay.refusal(1, kHospital, 18'000, 18'000) == kFallsTooFar);
  CHECK(stay.refusal(1, kHospital, 26'801, 26'801) == "more is kept than was paid");
  stay.decide(1, kHospital, 26'800, 26'800);
  stay.decide(2, kHospital, 0);
  CHECK(stay.due_to_hospital() == 0);
  CHECK(stay.due_now(39'000) == -39'000);
}

TEST_CASE("money: what the hospital still holds for the patient is available", "[money]") {
  Stay stay(100, true);
  stay.decide(1, kHospital, 10'250);
  const bool is_corrected_at_counter = GENERATE(false, true);
  if (!is_corrected_at_counter) stay.leave();
  stay.correct(0);
  CHECK(PatientAccount{stay, 0}.due_now() == 0);
  if (is_corrected_at_counter) stay.leave();
  const StayPayout nothing = stay.proposal(1, kHospital, 0);
  const PatientAccount unpaid{stay, 0};
  CHECK(unpaid.terms_of(nothing.claim).available == 10'250);
  CHECK(unpaid.check(nothing));
  CHECK(!unpaid.check(stay.proposal(1, kPatient, 0)));
  CHECK(!PatientAccount{stay, 0, /*is_assumed=*/true}.check(nothing));
  const PatientAccount partly{stay, -4'000};
  CHECK(partly.due_now() == 0);
  CHECK(!partly.check(stay.proposal(1, kHospital, 3'999, 3'999)));
  CHECK(partly.check(stay.proposal(1, kHospital, 4'000, 4'000)));
  stay.payouts.push_back(stay.proposal(1, kHospital, 250));
  CHECK(unpaid.due_now() == -250);
}

TEST_CASE("money: a kept part that the patient brings back is not handed out again", "[money]") {
  Stay stay(100, true);
  stay.decide(1, kHospital, 10'250);
  stay.leave();
  stay.correct(0);
  stay.payouts.push_back(stay.proposal(1, kHospital, 10'150, 10'150));
  CHECK(PatientAccount{stay, -10'150}.due_now() == 0);
  CHECK(PatientAccount{stay, -150}.due_now() == 0);
  CHECK(PatientAccount{stay, 30}.due_now() == -30);
  CHECK(PatientAccount{stay, 0}.check(stay.proposal(1, kHospital, 0)));
}

TEST_CASE("money: the fall of a bill is refunded only as far as its receipt goes", "[money]") {
  Stay stay(50'000, false);
  stay.decide(1, kPatient, 26'800);
  stay.correct(10'000);
  const StayPayout fallen = stay.proposal(1, kHospital, 800);
  const PatientAccount assumed{stay, 50'000, /*is_assumed=*/true};
  CHECK(assumed.lacks_receipt());
  CHECK(assumed.due_now() == 0);
  CHECK(!assumed.check(fallen));
  CHECK(PatientAccount{stay, 50'000, /*is_assumed=*/true, /*refunds_assumed=*/true}.check(fallen));
  CHECK(PatientAccount{stay, 50'000}.check(fallen));
  CHECK(PatientAccount{stay, 15'000}.terms_of(fallen.claim).available == 5'000);
  CHECK(!PatientAccount{stay, 15'000}.check(fallen));
  CHECK(!assumed.is_above_bill(50'000));
  CHECK(assumed.is_above_bill(10'001));
}

TEST_CASE("money: the payout for a wrong person is not handed out", "[money]") {
  Stay stay(100, true);
  stay.decide(1, kHospital, 10'250);
  stay.leave();
  stay.correct(0, 100);
  stay.versions.back().is_of_other_person = true;
  CHECK(PatientAccount{stay, 0}.due_now() == 0);
  stay.decide(1, kHospital, 0);
  CHECK(PatientAccount{stay, -150}.due_now() == 150);
}

}  // namespace baolian::claims::money
