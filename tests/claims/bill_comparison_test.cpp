#include "claims/bill_comparison.h"

#include <algorithm>
#include <string>

#include "core/prng.h"
#include "support/catch.h"

namespace baolian::claims::comparison {
namespace {

using contracts::ClaimPayload;
using contracts::ReportKind;
using Signs = std::vector<CopySign>;

constexpr int kOffsetMinutes = 480;
constexpr std::uint32_t kFirstDay = 20'500;
constexpr std::uint64_t kHoursOfDay = 24;

/// Hours count from the first day's midnight. One at a midnight stands for a date.
struct Bill {
  std::uint64_t from = 9;
  std::uint64_t to = 4 * kHoursOfDay + 10;
  std::uint8_t hospital = 1;
  std::string stay = "ZY-1";
  std::string invoice = "00012345";
  std::string code = "33060227";
  std::uint64_t amount = 5'000'000;
  ReportKind kind = ReportKind::inpatient_discharge;

  ClaimPayload payload() const {
    const auto time = [](std::uint64_t hour) {
      return TimeMs{(kFirstDay * kHoursOfDay + hour - 8) * 3'600'000};
    };
    ClaimPayload out;
    out.encounter_number = stay;
    out.admitted = time(from);
    out.discharged = time(to);
    out.admitted_day = kFirstDay + static_cast<std::uint32_t>(from / kHoursOfDay);
    out.discharged_day = kFirstDay + static_cast<std::uint32_t>(to / kHoursOfDay);
    out.details.kind = kind;
    out.invoices.resize(1);
    out.invoices[0].code = code;
    out.invoices[0].number = invoice;
    out.invoices[0].total = amount + 100;
    out.items.resize(2);
    out.items[0].code = "BED";
    out.items[0].amount = 100;
    out.items[1].code = "DRUG";
    out.items[1].amount = amount;
    return out;
  }
  BillOutline outline() const {
    InstitutionId reporter;
    reporter.bytes[0] = hospital;
    return outline_of(payload(), reporter, kOffsetMinutes);
  }
};

constexpr std::uint64_t at(std::uint64_t day, std::uint64_t hour) {
  return day * kHoursOfDay + hour;
}

/// With other numbers and another amount than Bill{}.
Bill other(std::uint64_t from, std::uint64_t to, std::uint8_t hospital = 2) {
  return {
      .from = from, .to = to, .hospital = hospital, .stay = "ZY-2", .invoice = "7", .amount = 9};
}

Signs signs(const Bill& a, const Bill& b) {
  Signs out = signs_of_copy(a.outline(), b.outline());
  CHECK(out == signs_of_copy(b.outline(), a.outline()));
  return out;
}

/// The stays of persons who have several in a year, each with all versions of its bill.
class HonestStays {
 public:
  using Stay = std::vector<Bill>;

  std::vector<Stay> of_next_person() {
    std::vector<Stay> out;
    for (std::uint64_t left = prng_.between(2, 6); left > 0; --left) {
      const Bill bill = out.empty() ? first_bill() : bill_after(out.back().back());
      out.push_back(versions_of(bill));
    }
    return out;
  }

  int transfers = 0;
  int interim_bills = 0;
  int corrections = 0;

 private:
  Bill new_bill(std::uint64_t from, std::uint8_t hospital) {
    const std::uint64_t days = prng_.chance_percent(15) ? 0 : prng_.between(1, 20);
    const std::uint64_t hour = from % kHoursOfDay;
    Bill out{.from = from, .to = at(from / kHoursOfDay + days, prng_.between(9, 17))};
    if (days == 0) out.to = from + std::min(prng_.between(3, 6), 23 - hour);
    out.hospital = hospital;
    // Hospital 1 keeps a patient's number, 2 has no invoice numbers, and 3 sends only dates.
    out.stay = hospital == 1 ? "P-1" : "ZY-" + std::to_string(++serial_);
    out.invoice = hospital == 2 ? "claim-1" : std::to_string(10'000'000 + ++serial_);
    if (hospital == 2) out.code.clear();
    out.amount = prng_.between(100'000, 9'000'000);
    return out;
  }
  std::uint8_t any_hospital() { return static_cast<std::uint8_t>(prng_.between(1, 5)); }
  Bill first_bill() { return new_bill(at(0, prng_.between(1, 20)), any_hospital()); }

  Bill bill_after(const Bill& last) {
    const std::uint64_t day = last.to / kHoursOfDay;
    const std::uint64_t hour = last.to % kHoursOfDay;
    const std::uint64_t choice = prng_.below(100);
    if (choice < 35) {  // the second hospital may book up to two hours before the first one
      ++transfers;
      const std::uint64_t booked = std::clamp<std::uint64_t>(hour + prng_.below(6), 3, 23) - 2;
      Bill out = new_bill(std::max(at(day, booked), last.from + 1),
                          static_cast<std::uint8_t>(last.hospital % 5 + 1));
      out.to = std::max(out.to, last.to + 1);  // the patient leaves the second hospital last
      return out;
    }
    if (choice < 45) return new_bill(at(day, std::min<std::uint64_t>(hour + 1, 23)), last.hospital);
    const bool is_cycle = choice < 60 && last.hospital != 1;
    Bill out = new_bill(at(day + prng_.between(1, 60), prng_.between(1, 20)),
                        is_cycle ? last.hospital : any_hospital());
    if (is_cycle) out.amount = last.amount;
    return out;
  }

  Stay versions_of(const Bill& bill) {
    Stay out;
    if (bill.to - bill.from > at(7, 0)) {
      ++interim_bills;
      Bill& interim = out.emplace_back(bill);
      interim.to = at(bill.from / kHoursOfDay + 5, 0);
      interim.amount /= 2;
    }
    if (prng_.chance_percent(25)) {
      ++corrections;
      out.emplace_back(bill).amount += prng_.between(1, 50'000);
    }
    out.push_back(bill);
    return out;
  }

  Prng prng_{1};
  std::uint64_t serial_ = 0;
};

Bill as_sent(Bill bill) {
  if (bill.hospital != 3) return bill;
  bill.from -= bill.from % kHoursOfDay;
  bill.to -= bill.to % kHoursOfDay;
  return bill;
}

bool are_similar(const HonestStays::Stay& a, const HonestStays::Stay& b) {
  return std::ranges::any_of(a, [&](const Bill& one) {
    return std::ranges::any_of(b, [&](const Bill& two) {
      return !signs_of_copy(as_sent(one).outline(), as_sent(two).outline()).empty();
    });
  });
}

TEST_CASE("of 1,000 honest stays at most 5 look like copies, and each copy of one is found") {
  HonestStays invented;
  int stays = 0;
  int stopped = 0;
  while (stays < 1'000) {
    const std::vector<HonestStays::Stay> own = invented.of_next_person();
    for (auto stay = own.begin(); stay != own.end() && stays < 1'000; ++stay, ++stays) {
      const auto is_similar = [&](const auto& earlier) { return are_similar(earlier, *stay); };
      if (std::any_of(own.begin(), stay, is_similar)) ++stopped;
      Bill copy = stay->back();
      copy.stay = "NEW";
      copy.invoice = "99999999";
      copy.amount -= 10'000;
      CHECK(are_similar(*stay, {copy}));
    }
  }
  CHECK(invented.transfers > 200);
  CHECK(invented.interim_bills > 200);
  CHECK(invented.corrections > 200);
  WARN("honest stays that go to an adjuster: " << stopped);
  CHECK(stopped <= 5);
}

TEST_CASE("stays overlap from two common days on; a transfer has one") {
  CHECK(signs({}, other(at(3, 20), at(9, 10))) == Signs{CopySign::overlap});
  CHECK(common_days(Bill{}.outline(), other(at(3, 20), at(9, 10)).outline()) == 2);
  CHECK(signs({}, other(at(4, 8), at(9, 10))).empty());
  CHECK(signs({}, other(at(4, 0), at(9, 0))).empty());
  CHECK(signs({}, other(at(5, 8), at(9, 10))).empty());
  CHECK(common_days(Bill{}.outline(), other(at(5, 8), at(9, 10)).outline()) == 0);
}

TEST_CASE("a stay of one day overlaps another one if it lies within it") {
  CHECK(signs({}, other(at(2, 0), at(2, 0))) == Signs{CopySign::overlap});
  CHECK(signs({}, other(11, 15)) == Signs{CopySign::overlap});
  CHECK(signs({}, other(2, 8)).empty());
  CHECK(signs({}, other(2, 11)).empty());
  CHECK(signs({}, other(2, 11, 1)) == Signs{CopySign::overlap});
  CHECK(signs({}, other(0, 0)).empty());
  const Bill brief{.from = 9, .to = 12};
  CHECK(signs(brief, other(9, 12)) == Signs{CopySign::overlap});
  CHECK(signs(brief, other(0, 0)) == Signs{CopySign::overlap});
  CHECK(signs(brief, other(12, 15, 1)).empty());
}

TEST_CASE("an invoice number counts without code and zeros, but not the id of a Claim") {
  Bill later = other(at(40, 9), at(44, 9));
  later.code.clear();
  later.invoice = " １2345";
  CHECK(signs({}, later) == Signs{CopySign::invoice_number});
  later.invoice = "claim-1";
  CHECK(signs({.invoice = "claim-1", .code = ""}, later).empty());
}

TEST_CASE("equal items count with the same time or the same stay number") {
  Bill later{.from = at(31, 9), .to = at(35, 10), .invoice = "777777"};
  CHECK(signs({}, later) == Signs{CopySign::items_and_number});
  later.hospital = 2;
  CHECK(signs({}, later).empty());
  later.hospital = 1;
  later.amount += 1;
  CHECK(signs({}, later).empty());

  ClaimPayload split = Bill{}.payload();
  std::ranges::reverse(split.items);
  split.items.push_back(split.items[0]);
  split.items[0].amount = 5'000'300;
  split.items[2].amount = 300;
  split.additions.credits = {2};
  CHECK(outline_of(split, {}, kOffsetMinutes).items == Bill{}.outline().items);
}

TEST_CASE("visits and sales may lie beside a stay and beside each other") {
  Bill visit = other(at(2, 9), at(2, 11), 1);
  visit.kind = ReportKind::special_outpatient;
  CHECK(signs({}, visit).empty());
  Bill second = visit;
  second.stay = "MZ-3";
  second.invoice = "8";
  CHECK(signs(visit, second) == Signs{CopySign::overlap, CopySign::items_and_time});
  second.from += 1;
  CHECK(signs(visit, second) == Signs{CopySign::items_and_time});
  second.amount += 1;
  CHECK(signs(visit, second).empty());
}

TEST_CASE("two ordinary visits may be one if they share an invoice or their start") {
  Bill visit = other(9, at(1, 11), 1);
  visit.kind = ReportKind::special_outpatient;
  visit.invoice = "00000777";
  const auto outline = [](const Bill& bill) {
    ClaimPayload payload = bill.payload();
    payload.context = contracts::BillContext{.is_ordinary_visit = true};
    return outline_of(payload, bill.outline().reporter, kOffsetMinutes);
  };
  Bill second = visit;
  second.stay = "MZ-3";
  second.from += 1;
  CHECK(signs_of_copy(outline(visit), outline(second)) == Signs{CopySign::invoice_number});
  second.invoice = "00000778";
  CHECK(signs_of_copy(outline(visit), outline(second)).empty());
  second.from = visit.from;
  CHECK(signs_of_copy(outline(visit), outline(second)) ==
        Signs{CopySign::overlap, CopySign::items_and_time});
  second.amount += 100;
  CHECK(signs_of_copy(outline(visit), outline(second)) == Signs{CopySign::overlap});
  second.to += 1;
  second.hospital = 2;
  CHECK(signs_of_copy(outline(visit), outline(second)) == Signs{CopySign::overlap});
  CHECK(signs_of_copy(Bill{}.outline(), outline(second)).empty());
  visit.from = visit.to = second.from = second.to = 0;
  CHECK(signs_of_copy(outline(visit), outline(second)).empty());
  second.hospital = 1;
  CHECK(signs_of_copy(outline(visit), outline(second)) == Signs{CopySign::overlap});
  second.from = at(0, 9);
  second.to = at(0, 10);
  CHECK(signs_of_copy(outline(visit), outline(second)) == Signs{CopySign::overlap});
  second.from = second.to = at(1, 0);
  CHECK(signs_of_copy(outline(visit), outline(second)).empty());
}

TEST_CASE("two courses in the same days overlap, also at two hospitals") {
  Bill course = other(9, at(5, 10));
  course.kind = ReportKind::therapy_course;
  CHECK(signs({.kind = ReportKind::therapy_course}, course) == Signs{CopySign::overlap});
  CHECK(signs({}, course).empty());
}

TEST_CASE("an equal total of one invoice is a sign if no hospital could compare the bills") {
  const ClaimPayload one = Bill{}.payload();
  ClaimPayload two = one;
  two.invoices.emplace_back().total = 2000;
  const auto has_sign = [&](bool numbers_differ) {
    return share_total_and_day(outline_of(one, {}, kOffsetMinutes), sum_of(one),
                               outline_of(two, {}, kOffsetMinutes), sum_of(two), numbers_differ);
  };
  CHECK_FALSE(has_sign(false));
  CHECK(has_sign(true));
  two.context = {.is_handed_in = true};
  CHECK(has_sign(false));
  two.invoices.front().total = 1;
  CHECK_FALSE(has_sign(true));
}

TEST_CASE("an equal total on the same days is a sign between two providers, at any time of day") {
  const ClaimPayload one = Bill{}.payload();
  ClaimPayload two = one;
  two.admitted.value += 60'000;
  two.invoices.front().number.insert(0, "No.");
  InstitutionId reporter;
  const auto has_sign = [&] {
    return share_total_and_day(outline_of(one, {}, kOffsetMinutes), sum_of(one),
                               outline_of(two, reporter, kOffsetMinutes), sum_of(two), false);
  };
  CHECK_FALSE(has_sign());
  SECTION("another hospital") { reporter.bytes[0] = 1; }
  SECTION("an outlet") { two.encounter_number = "P33020500017/7"; }
  SECTION("another region") { two.encounter_number = "510100-0123456789abcdef01234567"; }
  CHECK(has_sign());
  two.admitted_day = two.discharged_day;  // a transfer
  CHECK_FALSE(has_sign());
}

TEST_CASE("day tags show an overlap of inpatient stays from two common days on") {
  const auto stay = [](std::uint8_t first, std::uint8_t last) {
    contracts::EncounterState out;
    for (std::uint8_t day = first; day <= last; ++day) out.day_tags.emplace_back().bytes[0] = day;
    return out;
  };
  CHECK_FALSE(stays_overlap(stay(1, 5), stay(5, 9)));
  CHECK(stays_overlap(stay(1, 5), stay(4, 9)));
  CHECK(common_days(stay(1, 30), stay(3, 40)) == 28);
  contracts::EncounterState course = stay(1, 30);
  course.kind = ReportKind::therapy_course;
  CHECK_FALSE(stays_overlap(stay(1, 5), course));
  CHECK(stays_overlap(course, course));
}

}  // namespace
}  // namespace baolian::claims::comparison
