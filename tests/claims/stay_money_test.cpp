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
  void correct(std::uint64_t open) {
    versions.push_back({static_cast<std::uint32_t>(versions.size() + 1), open, open});
  }
  void leave() {
    is_at_counter = false;
    departure = Departure{versions.back().number, static_cast<std::uint32_t>(payouts.size())};
  }
  /// An insurer's first decision.
  void pay(std::uint8_t insurer, PayeeKind payee, std::uint64_t payout) {
    payouts.push_back({payer(insurer), versions.back().number, payee, payout, 0,
                       static_cast<std::int64_t>(payout)});
  }
  static ClaimId payer(std::uint8_t insurer) {
    ClaimId out;
    out.bytes[0] = insurer;
    return out;
  }
};

}  // namespace

TEST_CASE("money: the patient pays what no insurer paid at the counter", "[money]") {
  Stay stay(52'000, true);
  stay.pay(1, kHospital, 18'800);
  stay.pay(2, kHospital, 7'000);
  CHECK(PatientAccount{stay, 0}.due_now() == 26'200);
  stay.leave();
  stay.pay(3, kPatient, 10'000);
  CHECK(stay.patients_share() == 16'200);
  CHECK(stay.due_to_hospital() == 26'200);
  CHECK(PatientAccount{stay, 26'200}.due_now() == 0);
}

TEST_CASE("money: a payout of protocol version 3 falls as far as the bill does", "[money]") {
  Stay stay(52'000, true);
  stay.pay(1, kHospital, 18'800);
  stay.leave();
  stay.correct(49'000);
  const PatientAccount account{stay, 33'200};
  CHECK(account.terms_of(Stay::payer(1)).available == 3'000);
  CHECK(account.due_now() == 0);
  StayPayout fallen{.claim = Stay::payer(1),
                    .version = 2,
                    .payee = kHospital,
                    .payout = 15'799,
                    .granted = 15'000};
  CHECK_FALSE(account.check(fallen));
  ++fallen.payout;
  CHECK(account.check(fallen));
}

TEST_CASE("money: for a wrong person each insurer undoes only its own account", "[money]") {
  Stay stay(50'000, true);
  stay.pay(2, kHospital, 9'000);
  stay.leave();
  stay.pay(1, kPatient, 26'800);
  stay.correct(0);
  stay.versions.back().is_of_other_person = true;
  const PatientAccount account{stay, 41'000};
  CHECK(account.terms_of(Stay::payer(1)).available == 0);
  CHECK(account.terms_of(Stay::payer(2)).available == 9'000);
}

TEST_CASE("money: the fall of a bill is refunded only as far as its receipt goes", "[money]") {
  Stay stay(50'000, false);
  stay.pay(1, kPatient, 26'800);
  stay.correct(10'000);
  const PatientAccount unconfirmed{stay, 0, /*is_unconfirmed=*/true};
  CHECK(unconfirmed.due_now() == 0);
  CHECK(unconfirmed.terms_of(Stay::payer(1)).available == 0);
  CHECK(PatientAccount{stay, 15'000}.terms_of(Stay::payer(1)).available == 5'000);
  CHECK(!unconfirmed.is_above_bill(50'000));
  CHECK(unconfirmed.is_above_bill(10'001));
}

}  // namespace baolian::claims::money
