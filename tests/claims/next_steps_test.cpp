#include "claims/next_steps.h"

#include <string>

#include "support/catch.h"

namespace baolian::claims {
namespace {

using contracts::ClaimPhase;
using contracts::Countersigning;

constexpr std::uint64_t kHourMs = 3'600'000;
constexpr TimeMs kNow{1'000 * kHourMs};

InstitutionId institution(std::uint8_t number) {
  InstitutionId out;
  out.bytes[0] = number;
  return out;
}
const InstitutionId kInsurer = institution(1);
const InstitutionId kHospital = institution(2);
const InstitutionId kOther = institution(3);

/// A claim as its insurer's node sees it when nothing went wrong.
struct Claim {
  ClaimRows rows;
  LocalFacts facts;

  explicit Claim(ClaimPhase phase) {
    rows.receive_ms = 24 * kHourMs;
    rows.claim.subject.audience = facts.self = kInsurer;
    rows.claim.reporter = kHospital;
    rows.claim.phase = phase;
    rows.has_product = facts.has_person = true;
    if (phase <= ClaimPhase::in_review) add_record(kHospital, RecordFact::here);
    if (phase == ClaimPhase::waiting_paper) add_decision();
    if (phase != ClaimPhase::decided) return;
    add_decision().payable.emplace().decided_at = kNow;
    known().payout = 100;
  }
  void add_record(const InstitutionId& custodian, RecordFact fact) {
    rows.records.push_back({{}, custodian});
    facts.records.push_back(fact);
  }
  DecisionRow& add_decision() {
    const std::uint16_t number = rows.claim.next_decision++;
    facts.decisions[number] = {};
    return rows.decisions.emplace_back(DecisionRow{number, {}, {}});
  }
  contracts::DecisionState& decision() { return *rows.decisions.back().payable; }
  DecisionFacts& known() { return facts.decisions.at(rows.decisions.back().number); }
  void pay() {
    decision().paid_at = kNow;
    known().payment = PaymentFact::finished;
  }
  void decide_alone() {
    rows.claim.flags = 1U << static_cast<unsigned>(contracts::FlagRule::silent_countersigner);
    decision().countersigning = Countersigning::uncountersigned;
    rows.decisions.back().unopened.emplace();
  }

  std::string steps(TimeMs now = kNow) const {
    std::string out;
    for (const Step& step : next_steps(rows, facts, now)) {
      out += (out.empty() ? "" : " ") + std::string(enum_name(step.kind));
    }
    return out;
  }
  Step last() const { return next_steps(rows, facts, kNow).back(); }
};

TEST_CASE("the bill is requested until its receipt opens the claim", "[claims]") {
  Claim claim(ClaimPhase::filed);
  CHECK(claim.steps() == "request_record");
  CHECK(claim.last().when_back == kHospital);
  claim.facts.self = kHospital;
  CHECK(claim.steps().empty());
}

TEST_CASE("a released bill is reported missing after an hour, once", "[claims]") {
  Claim claim(ClaimPhase::filed);
  auto& grant = claim.facts.bill_grant.emplace();
  grant.ends_at = kNow + claim.rows.receive_ms;
  CHECK(claim.steps() == "request_record");
  grant.phase = contracts::GrantPhase::released;
  CHECK(claim.steps() == "request_record report_missing");
  CHECK(claim.last().from == kNow + kHourMs);
  claim.rows.is_reported_missing = true;
  CHECK(claim.steps() == "request_record");
}

TEST_CASE("the program decides when it may read, has the records and is the next payer",
          "[claims]") {
  Claim claim(ClaimPhase::opened);
  CHECK(claim.steps() == "decide");
  CHECK(claim.last().from == TimeMs{});
  SECTION("an earlier payer") {
    claim.rows.earlier_payer_until = kNow + 5;
    CHECK(claim.last().from == kNow + 5);
  }
  SECTION("no program may read") {
    claim.rows.may_program_read = false;
    CHECK(claim.steps() == "take_over decide");
    CHECK(claim.last().from == kNever);
    CHECK(claim.last().waits_for.find("to-person") != std::string_view::npos);
  }
  SECTION("a paper of a stranger is requested, but not awaited") {
    claim.add_record(kOther, RecordFact::missing);
    CHECK(claim.steps() == "request_record decide");
    CHECK(next_steps(claim.rows, claim.facts, kNow).front().when_back == kOther);
    CHECK(claim.last().from == TimeMs{});
  }
  SECTION("the bill was lost with the disk") {
    claim.facts.records[0] = RecordFact::awaited;
    CHECK(claim.steps() == "request_record decide");
    CHECK(claim.last().from == kNever);
  }
  SECTION("a product without content") {
    claim.rows.has_product = false;
    CHECK(claim.steps().empty());
  }
}

TEST_CASE("a silent hospital is asked on the chain, also about an adjuster's decision",
          "[claims]") {
  Claim claim(ClaimPhase::in_review);
  CHECK(claim.steps() == "review");
  claim.facts.has_signed_decision = claim.facts.is_unanswered = true;
  CHECK(claim.steps() == "review post_signed ask_reporter");
  claim.rows.is_asked = true;
  CHECK(claim.steps() == "review post_signed");
}

TEST_CASE("a payment is ordered, posted and closed", "[claims]") {
  Claim claim(ClaimPhase::decided);
  CHECK(claim.steps() == "order_payment");
  claim.known().payment = PaymentFact::ordered;
  CHECK(claim.steps().empty());
  claim.known().payment = PaymentFact::paid;
  CHECK(claim.steps() == "post_payment");
  claim.decision().paid_at = kNow;
  CHECK(claim.steps() == "close_payment");
  claim.known().payment = PaymentFact::finished;
  CHECK(claim.steps().empty());
}

TEST_CASE("what the chain shows as paid is never ordered", "[claims]") {
  Claim claim(ClaimPhase::decided);
  claim.decision().paid_at = kNow;
  claim.known().payment = GENERATE(PaymentFact::none, PaymentFact::ordered);
  CHECK(claim.steps() == "close_payment");
}

TEST_CASE("a payout of 0 is posted without an order", "[claims]") {
  Claim claim(ClaimPhase::decided);
  claim.known().payout = 0;
  CHECK(claim.steps() == "post_payment");
  claim.decision().paid_at = kNow;
  CHECK(claim.steps().empty());
}

TEST_CASE("nothing follows a decision whose openings or person are lost", "[claims]") {
  Claim claim(ClaimPhase::decided);
  claim.decision().explain_due = kNow;
  SECTION("openings") { claim.known().payout.reset(); }
  SECTION("person") { claim.facts.has_person = false; }
  CHECK(claim.steps() == "fetch_openings");
}

TEST_CASE("a posted payment is booked although its person is lost", "[claims]") {
  Claim claim(ClaimPhase::decided);
  claim.decision().paid_at = kNow;
  claim.facts.has_person = false;
  CHECK(claim.steps().contains("close_payment"));
  claim.known().payout.reset();
  CHECK(claim.steps() == "fetch_openings");
}

TEST_CASE("a letter that is owed is written before the payment, and waits for its person",
          "[claims]") {
  Claim claim(ClaimPhase::decided);
  claim.decision().explain_due = kNow;
  CHECK(claim.steps() == "write_letter order_payment");
  claim.pay();
  claim.known().letter = LetterFact::waiting;
  CHECK(claim.steps().empty());
  SECTION("by the program") {
    claim.facts.has_letter_program = true;
    CHECK(claim.steps() == "send_letter");
    claim.known().letter = LetterFact::sent;
    CHECK(claim.steps() == "post_letter");
  }
  SECTION("at a counter") {}
  claim.decision().explained_at = kNow;
  CHECK(claim.steps() == "close_letter");
  claim.known().letter = LetterFact::finished;
  CHECK(claim.steps().empty());
}

TEST_CASE("a letter program gets letters that are not owed, but no old ones", "[claims]") {
  Claim claim(ClaimPhase::decided);
  claim.pay();
  CHECK(claim.steps().empty());
  claim.facts.has_letter_program = true;
  CHECK(claim.steps() == "write_letter");
  CHECK(claim.steps(kNow + 72 * kHourMs).empty());
  claim.known().letter = LetterFact::sent;
  CHECK(claim.steps() == "close_letter");
}

TEST_CASE("a restored insurer writes no letter for a finished claim without its person",
          "[claims]") {
  Claim claim(ClaimPhase::decided);
  claim.pay();
  claim.decision().explained_at = kNow;
  claim.facts.has_letter_program = true;
  claim.facts.has_person = false;
  CHECK(claim.steps().empty());
}

TEST_CASE("a letter asks for papers only while the claim waits for them", "[claims]") {
  Claim claim(ClaimPhase::waiting_paper);
  CHECK(claim.steps() == "write_letter");
  claim.known().letter = LetterFact::waiting;
  CHECK(claim.steps().empty());
  claim.add_decision();  // an adjuster asks for other papers
  CHECK(claim.steps() == "close_letter write_letter");
  claim.rows.claim.phase = ClaimPhase::withdrawn;
  CHECK(claim.steps() == "close_letter");
}

TEST_CASE("the insurer sends openings until they are confirmed and countersigned", "[claims]") {
  Claim claim(ClaimPhase::decided);
  claim.pay();
  claim.decide_alone();
  claim.known().is_confirmed = true;
  CHECK(claim.steps() == "send_openings");
  claim.decision().countersigning = Countersigning::countersigned;
  CHECK(claim.steps().empty());
  claim.known().is_confirmed = false;
  CHECK(claim.steps() == "send_openings");
}

TEST_CASE("who is held up by an unsigned decision challenges it, then voids it", "[claims]") {
  Claim claim(ClaimPhase::decided);
  claim.decide_alone();
  claim.facts.self = kOther;
  CHECK(claim.steps().empty());
  SECTION("another insurer of the stay") { claim.rows.deciding_insurers = {kOther}; }
  SECTION("the hospital") { claim.facts.self = kHospital; }
  CHECK(claim.steps() == "challenge");
  CHECK(claim.last().from > kNow + 24 * kHourMs);
  claim.rows.decisions.back().unopened->open_due = kNow + 144 * kHourMs;
  CHECK(claim.steps() == "void_decision");
  CHECK(claim.last().from > kNow + 144 * kHourMs);
}

TEST_CASE("an insurer does not challenge its own decision", "[claims]") {
  Claim claim(ClaimPhase::decided);
  claim.pay();
  claim.decide_alone();
  claim.rows.deciding_insurers = {kInsurer};
  CHECK(claim.steps() == "send_openings");
}

TEST_CASE("only a decision whose openings were checked is countersigned late", "[claims]") {
  Claim claim(ClaimPhase::decided);
  claim.decide_alone();
  claim.facts.self = kOther;
  CHECK(claim.steps().empty());
  claim.known().is_checked = true;
  CHECK(claim.steps() == "countersign_late");
  claim.decision().countersigning = Countersigning::countersigned;
  CHECK(claim.steps().empty());
}

TEST_CASE("a reporter asks the regulator for the amounts that it signed", "[claims]") {
  Claim claim(ClaimPhase::decided);
  claim.decide_alone();
  claim.rows.decisions[0].unopened.reset();
  claim.facts.self = claim.rows.claim.reporter;
  claim.facts.regulator = kOther;
  claim.known().payout.reset();
  CHECK(claim.steps().empty());
  claim.decision().countersigning = Countersigning::countersigned;
  CHECK(claim.steps() == "fetch_openings");
  claim.known().payout = 0;
  CHECK(claim.steps().empty());
}

TEST_CASE("staff looks at a corrected bill until the case is closed", "[claims]") {
  Claim claim(ClaimPhase::in_review);
  claim.rows.is_corrected_too_late = true;
  CHECK(claim.steps() == "check_correction review");
  CHECK(claim.last().due == kNever);
  claim.rows.claim.due_kind = contracts::DeadlineKind::insurer_review;
  claim.rows.claim.due = kNow;
  claim.facts.is_case_closed = true;
  CHECK(claim.steps() == "review");
  CHECK(claim.last().due == kNow);
}

/// A claim whose first decision is paid and stands.
Claim with_payout() {
  Claim out(ClaimPhase::decided);
  out.rows.payout.emplace().number = 1;
  out.pay();
  return out;
}

TEST_CASE("a decided claim is decided again only if it may pay otherwise", "[claims]") {
  Claim claim = with_payout();
  claim.rows.claim.phase = GENERATE(ClaimPhase::decided, ClaimPhase::paid, ClaimPhase::closed);
  CHECK(claim.steps().empty());
  claim.facts.may_pay_otherwise = true;
  CHECK(claim.steps() == "decide");
  claim.facts.is_unanswered = true;
  CHECK(claim.steps() == "decide ask_reporter");
  claim.rows.claim.phase = ClaimPhase::in_review;
  CHECK(claim.steps() == "review ask_reporter");
}

TEST_CASE("nobody is asked about a claim that takes no further decision", "[claims]") {
  Claim claim = with_payout();
  claim.facts.is_unanswered = true;
  claim.rows.payout.reset();
  CHECK(claim.steps().empty());
}

TEST_CASE("a corrected bill is requested while the earlier payment goes on", "[claims]") {
  Claim claim = with_payout();
  claim.decision().paid_at = {};
  claim.known().payment = PaymentFact::none;
  claim.rows.claim.phase = ClaimPhase::filed;
  claim.add_record(kHospital, RecordFact::awaited);
  CHECK(claim.steps() == "request_record order_payment");
}

TEST_CASE("a replaced decision gets no letter any more", "[claims]") {
  Claim claim = with_payout();
  claim.facts.has_letter_program = true;
  CHECK(claim.steps() == "write_letter");
  claim.rows.payout->number = 2;
  CHECK(claim.steps().empty());
  claim.known().letter = LetterFact::waiting;
  CHECK(claim.steps() == "close_letter");
}

TEST_CASE("an unchanged bill that no program may read does not wait unseen", "[claims]") {
  Claim claim = with_payout();
  claim.rows.has_product = claim.facts.may_pay_otherwise = true;
  claim.rows.may_program_read = false;
  claim.rows.payout->payload_version = claim.rows.claim.payload.version;
  REQUIRE(claim.steps() == "decide");
  CHECK(claim.last().from == TimeMs{});
  ++claim.rows.claim.payload.version;
  CHECK(claim.last().from == kNever);
}

TEST_CASE("a doubted bill is a case for the staff while a decision is owed", "[claims]") {
  Claim claim = with_payout();
  claim.facts.is_bill_doubted = true;
  CHECK(claim.steps().empty());
  claim.rows.has_product = claim.facts.may_pay_otherwise = true;
  CHECK(claim.steps() == "check_doubted_bill decide");
}

TEST_CASE("kept money is a case for the staff", "[claims]") {
  Claim claim = with_payout();
  claim.facts.has_kept_money = true;
  CHECK(claim.steps() == "check_kept_money");
  CHECK(is_for_staff(claim.last().kind));
  claim.facts.self = kHospital;
  CHECK(claim.steps().empty());
}

TEST_CASE("nobody gets a letter about a bill that contradicts its report", "[claims]") {
  Claim claim(ClaimPhase::waiting_paper);
  CHECK(claim.steps() == "write_letter");
  claim.facts.has_person = false;
  CHECK(claim.steps().empty());
}

}  // namespace
}  // namespace baolian::claims
