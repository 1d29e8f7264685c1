// An insurer's node asks a hospital's node to countersign what the rules of settlement forbid.
#include <chrono>
#include <future>

#include "claims/claim_rows.h"
#include "contracts/claims/claims.h"
#include "contracts/policies/state.h"
#include "crypto/hash.h"
#include "crypto/pedersen.h"
#include "crypto/random.h"
#include "crypto/sealed_box.h"
#include "node/audit/escrow_exchange.h"
#include "node/claims/hospital/counter/old_receipts.h"
#include "node/claims/hospital/counter/stay_journal.h"
#include "node/claims/hospital/countersigning/decision_countersigner.h"
#include "node/claims/years/grant_checks.h"
#include "node/hospital_node.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/posted_openings.h"
#include "node/runtime/store/stored_bills.h"
#include "node/runtime/store/tables.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

using contracts::ClaimPhase;
using contracts::PayeeKind;
using ledger::test::numbered;
using namespace std::chrono_literals;
namespace keys = contracts::keys;

constexpr PayeeKind kPatient = PayeeKind::person;
constexpr PayeeKind kHospital = PayeeKind::institution;
constexpr std::uint64_t kDayMs = 24 * 3'600'000ULL;

GroupElement commitment_to(const BalanceOpening& opening) {
  if (static_cast<std::int64_t>(opening.amount) < 0) {
    const crypto::Scalar other = crypto::new_blinding();
    return crypto::subtract(
               crypto::pedersen_commit(0, crypto::add(opening.blinding, other)).value(),
               crypto::pedersen_commit(0 - opening.amount, other).value())
        .value();
  }
  return crypto::pedersen_commit(opening.amount, opening.blinding).value();
}

/// The chain has protocol version 3.
struct BeforeVote {};

/// A stay with one invoice of 1,000.00 and a claim. The test writes what the chain would write.
class SettledStay {
 public:
  explicit SettledStay(bool is_at_counter) { begin(is_at_counter); }
  SettledStay(bool is_at_counter, BeforeVote) : node(test::NetworkOfTest::founded_on<3>()) {
    begin(is_at_counter);
  }

  void begin(bool is_at_counter) {
    node.move_clock(10 * StayLedger::kCounterSignatureMs);  // the node has been running for a while
    stay_.reporter = node.self();
    stay_.invoices = {invoice_};
    stay_.record_list = numbered<Commitment>(1);
    totals_.was_at_counter = is_at_counter;
    claim_ = add_claim(id_, 20);
    report(100'000);
  }

  /// A claim that has the bill and is not decided.
  contracts::ClaimState add_claim(const ClaimId& id, std::uint16_t rank) {
    contracts::ClaimState out;
    out.subject = {node.insurer(), numbered<Pseudonym>(1)};
    out.reporter = node.self();
    out.encounter = encounter;
    out.policy = numbered<PolicyId>(rank);
    out.product = numbered<ProductId>(rank);
    out.product_version = 1;
    out.payload = {numbered<RecordId>(3), 1};
    out.phase = ClaimPhase::opened;
    out.opened_at = node.clock();
    out.next_decision = 1;
    contracts::ProductState product;
    product.content = numbered<Hash>(rank);
    product.payer_rank = rank;
    product.premium_sources = {contracts::PremiumSource::cash};
    node.write(keys::product(out.product, 1), product);
    contracts::PolicyState policy;
    policy.subject = out.subject;
    policy.consent.purposes = {contracts::Purpose::hpaymt};
    policy.consent.classes = {contracts::RecordClass::bill};
    node.write(keys::policy(out.policy), policy);
    node.write(keys::claim(id), out);
    node.write(keys::encounter_claim(encounter, out.policy), contracts::ClaimPointer{{}, id});
    return out;
  }

  /// The next version of the bill.
  void report(std::uint64_t open, std::optional<std::uint64_t> refund = std::nullopt) {
    const auto version = static_cast<std::uint32_t>(totals_.versions.size() + 1);
    totals_.versions.push_back({version, open, open, refund});
    node.services().store.put(kBillTotals, stay_.record_list, totals_);
    stay_.payload.version = claim_.payload.version = version;
    claim_.phase = ClaimPhase::opened;
    const BalanceOpening opening{open, crypto::new_blinding()};
    reported_ = commitment_to(opening);
    node.services().openings.keep(SumOpenings{{}, {{reported_, opening}}});
    write(reported_);
  }

  /// "signed", or the hospital's reason.
  std::string ask(std::uint64_t on_invoice, PayeeKind payee, std::uint64_t kept = 0) {
    CountersignBody body;
    body.escrow = Bytes(escrow_bytes, 1);
    body.payouts = {{on_invoice, crypto::new_blinding()}};
    const bool has_kept = claim_.next_decision > 1 || grant_;
    if (has_kept) body.others.push_back({kept, crypto::new_blinding()});
    asked_ = {};
    asked_.claim = id_;
    asked_.number = claim_.next_decision;
    asked_.outcome = contracts::Outcome::payable;
    asked_.payload_version = claim_.payload.version;
    asked_.decision = numbered<Commitment>(++questions_);
    asked_.escrow = escrow_hash(body.escrow);
    asked_.lines.resize(1);
    asked_.lines[0].invoice = invoice_;
    asked_.lines[0].payout = commitment_to(body.payouts[0]);
    asked_.lines[0].balance_before = reported_;
    asked_.settlement = {payee, has_kept ? commitment_to(body.kept()) : GroupElement{},
                         stay_.settlement.decisions};
    body.content = encode(asked_);
    body_ = body;
    return send_openings(grant_.has_value());
  }

  /// Sends the last question, also if the chain has its decision by now.
  std::string send_openings(bool states_grant) {
    if (states_grant) grant_.value().body = encode(body_);
    const auto vault = vault_key_of(node.services().members(), node.self()).value();
    const CountersignRequest request{
        {},
        numbered<RequestId>(questions_),
        {},
        crypto::seal(vault, states_grant ? encode(*grant_) : encode(body_)).value()};
    reply_ = countersigner.countersign(node.insurer(), request).reply;
    return reply_.value().cosignature ? "signed" : reply_->reason;
  }

  /// As ask(), for a decision of engine 5.
  std::string ask_grant(std::uint64_t granted, std::int64_t paid, PayeeKind payee,
                        const contracts::DecisionCause& cause = {}, std::uint64_t overpayment = 0) {
    grant_ = CountersignGrant{{}, {}, overpayment, cause};
    return ask(granted, payee, static_cast<std::uint64_t>(paid) - granted);
  }

  /// A decision on another stay, or a new policy, at the present time. This claim has product 20.
  contracts::DecisionCause add_cause(contracts::CauseKind kind, std::uint8_t product = 20) {
    const contracts::DecisionCause out{kind, numbered<Hash>(100U + ++questions_), 1};
    if (kind == contracts::CauseKind::cover) {
      auto policy = contracts::find_policy(node.services().state(), claim_.policy).value();
      policy.product = numbered<ProductId>(product);
      policy.enrolled_at = node.clock();
      node.write(keys::policy(contracts::id_cast<PolicyId>(out.id)), policy);
      return out;
    }
    contracts::ClaimState other = claim_;
    other.product = numbered<ProductId>(product);
    contracts::DecisionState decision;
    decision.invoices = {invoice_};
    decision.decided_at = node.clock();
    node.write(keys::claim(contracts::id_cast<ClaimId>(out.id)), other);
    node.write(keys::decision(contracts::id_cast<ClaimId>(out.id), 1), decision);
    return out;
  }

  /// The decision of the last question reaches the chain.
  void post() {
    contracts::DecisionState decision;
    decision.payload_version = asked_.payload_version;
    decision.invoices = {invoice_};
    decision.decided_at = node.clock();
    decision.decision = asked_.decision;
    decision.settled = {asked_.settlement->payee, static_cast<std::uint16_t>(asked_.number - 1),
                        stay_.settlement.decisions++};
    node.write(keys::decision(id_, asked_.number), decision);
    node.write(keys::payout(id_), contracts::PayoutState{{},
                                                         asked_.number,
                                                         asked_.payload_version,
                                                         {{invoice_, asked_.lines[0].payout}},
                                                         asked_.settlement->kept,
                                                         asked_.number});
    ++claim_.next_decision;
    claim_.phase = ClaimPhase::closed;
    write(crypto::subtract(reported_, asked_.lines[0].payout).value());
  }

  /// A grant that is paid in full.
  std::string ask_paid(std::uint64_t granted, PayeeKind payee) {
    return ask_grant(granted, static_cast<std::int64_t>(granted), payee);
  }

  void decide(std::uint64_t granted, PayeeKind payee) {
    REQUIRE(ask_paid(granted, payee) == "signed");
    post();
  }

  /// A first decision without a grant, with the openings that an earlier release kept of it.
  void decide_before_vote(std::uint64_t on_invoice, PayeeKind payee) {
    ask(on_invoice, payee);
    KeptDecision kept;
    kept.escrow = body_.escrow;
    kept.file.content = body_.content;
    kept.file.payouts = body_.payouts;
    const BalanceOpening before = node.services().openings.sum(reported_).value();
    kept.file.balances = {
        {before.amount - on_invoice, crypto::subtract(before.blinding, body_.payouts[0].blinding)}};
    kept.file.settlement.emplace();
    node.services().openings.keep(kept);
    post();
  }

  /// Keeps a decision that pays nothing, has the commitment of the last question and is stored
  /// before that one.
  KeptDecision keep_copy(const ClaimId& claim) {
    contracts::ClaimsDecide copy = asked_;
    copy.claim = claim;
    KeptDecision out;
    out.escrow = Bytes(64, 2);
    do {
      out.file.payouts = {{0, crypto::new_blinding()}};
      copy.lines[0].payout = commitment_to(out.file.payouts[0]);
      out.file.content = encode(copy);
    } while (crypto::digest(out.file.content) > crypto::digest(encode(asked_)));
    node.services().openings.keep(out);
    return out;
  }

  /// How the next decision opens that of the last question.
  SettlementFile as_replaced() const {
    return {.kept = {}, .replaced_lines = body_.payouts.at(0), .replaced_kept = body_.kept()};
  }

  const ClaimId& id() const { return id_; }

  test::HospitalNode node;
  DecisionCountersigner countersigner{node.services()};
  const EncounterId encounter = numbered<EncounterId>(2);
  std::size_t escrow_bytes = 64;

 private:
  void write(const GroupElement& balance) {
    node.write(keys::invoice(invoice_),
               contracts::InvoiceState{{}, encounter, reported_, balance, std::nullopt});
    node.write(keys::encounter(encounter), stay_);
    node.write(keys::claim(id_), claim_);
  }

  const ClaimId id_ = numbered<ClaimId>(4);
  const InvoiceTag invoice_ = numbered<InvoiceTag>(5);
  contracts::EncounterState stay_;
  contracts::ClaimState claim_;
  BillTotals totals_;
  GroupElement reported_;
  contracts::ClaimsDecide asked_;
  CountersignBody body_;
  std::optional<CountersignGrant> grant_;
  std::uint8_t questions_ = 0;
  std::optional<CountersignReply> reply_;
};

using Catch::Contains;

/// Books what is due once no signature is on its way.
Result<std::int64_t> let_patient_go(SettledStay& stay) {
  const Services& services = stay.node.services();
  const StayLedger::Held held = stay.countersigner.stays().hold(stay.encounter);
  TRY(const claims::StayMoney money, read_stay_money(services, stay.encounter));
  StayJournal journal{stay.encounter};
  const std::int64_t total = journal.due_total(money);
  const claims::ReceiptMark mark = journal.as_booked(money).mark_for(total);
  journal.book_total({.receipt = {total, mark.version, false, mark}});
  journal.visit.departure = {mark.version, mark.decisions};
  services.store.commit(changes_of_journal(lock_stay_journal(stay.encounter), services, journal));
  return total;
}

}  // namespace

TEST_CASE("settlement: a copied commitment does not hide a payout", "[countersign]") {
  SettledStay stay(false);
  const Services& services = stay.node.services();
  stay.decide(60'000, kPatient);
  const KeptDecision posted = find_posted(services.store, services.state(), stay.id(), 1).value();
  const bool is_own_draft = GENERATE(false, true);
  stay.keep_copy(is_own_draft ? stay.id() : numbered<ClaimId>(8));
  CHECK(read_stay_money(services, stay.encounter).value().payouts.at(0).payout == 60'000);
  const Commitment copied = contracts::find_decision(services.state(), stay.id(), 1)->decision;
  CHECK(find_escrow(services.store, copied, escrow_hash(posted.escrow)).value() == posted.escrow);
  if (is_own_draft) {
    Changes changes;
    put_posted(services.store, changes, posted);
    services.store.commit(std::move(changes));
  }
  stay.decide(70'000, kPatient);
  CHECK(services.openings.amounts(services.state(), stay.id(), 2).value().difference == 10'000);
}

TEST_CASE("settlement: an audit sees what the hospital was told", "[countersign]") {
  SettledStay stay(false);
  const Services& services = stay.node.services();
  stay.decide(60'000, kPatient);
  const KeptDecision posted = find_posted(services.store, services.state(), stay.id(), 1).value();
  SettlementFile sealed = posted.file.settlement.value();
  const Bytes told = EscrowExchange(services).ask_statements(stay.id(), services.self);
  CHECK(is_as_told(told, 1, sealed).value());
  CHECK_FALSE(is_as_told(told, 2, sealed).has_value());
  SECTION("another overpayment") { ++sealed.overpayment; }
  SECTION("another cause") { sealed.facts.grant.value().cause.kind = contracts::CauseKind::year; }
  CHECK_FALSE(is_as_told(told, 1, sealed).value());
}

TEST_CASE("settlement: one version of a bill takes few large escrows", "[countersign]") {
  SettledStay stay(false);
  stay.escrow_bytes = 3U << 20U;
  for (int i = 0; i < 3; ++i) stay.decide(60'000, kPatient);
  CHECK_THAT(stay.ask_paid(60'000, kPatient), Contains("too many large decisions"));
  stay.report(110'000);
  CHECK(stay.ask_paid(60'000, kHospital) == "signed");
}

TEST_CASE("settlement: the hospital signs only for the right payee", "[countersign]") {
  SettledStay stay(true);
  CHECK_THAT(stay.ask_paid(60'000, kPatient), Contains("goes to the hospital"));
  REQUIRE(let_patient_go(stay));
  CHECK_THAT(stay.ask_paid(60'000, kHospital), Contains("not at the counter"));
  stay.decide(60'000, kPatient);
  stay.report(120'000);
  CHECK_THAT(stay.ask_paid(70'000, kPatient), Contains("goes to the hospital"));
  CHECK(stay.ask_paid(70'000, kHospital) == "signed");
}

TEST_CASE("settlement: a payer goes before an earlier one only after three days", "[countersign]") {
  SettledStay stay(false);
  stay.add_claim(numbered<ClaimId>(8), 30);
  CHECK(stay.ask_paid(60'000, kPatient) == "signed");
  stay.add_claim(numbered<ClaimId>(9), 10);
  CHECK_THAT(stay.ask_paid(60'000, kPatient), Contains("earlier payer"));
  stay.node.move_clock(3 * kDayMs - 600'000);
  CHECK_THAT(stay.ask_paid(60'000, kPatient), Contains("earlier payer"));
  stay.node.move_clock(600'000);
  CHECK(stay.ask_paid(60'000, kPatient) == "signed");
}

TEST_CASE("settlement: the patient leaves only when no signature is on its way", "[countersign]") {
  SettledStay stay(true);
  REQUIRE(stay.ask_paid(60'000, kHospital) == "signed");
  auto left = std::async(std::launch::async, [&] { return let_patient_go(stay); });
  CHECK(left.wait_for(200ms) == std::future_status::timeout);
  const bool is_posted = GENERATE(true, false);
  if (is_posted) {
    stay.post();
  } else {
    stay.node.move_clock(2 * StayLedger::kCounterSignatureMs);
  }
  CHECK(left.get().value() == (is_posted ? 40'000 : 100'000));
}

TEST_CASE("settlement: a doubt about the bill holds only a higher payout", "[countersign]") {
  SettledStay stay(true);
  stay.decide(60'000, kHospital);
  stay.report(110'000);
  bool is_open = true;
  const auto find = [&](const Hash&) -> Result<std::optional<StaffTask>> {
    return is_open ? std::optional(StaffTask{.holds = {Held::countersignature}}) : std::nullopt;
  };
  stay.node.services().tasks.add({.name = "doubt",
                                  .summary = "",
                                  .roles = {Role::data_officer},
                                  .may_hold = {Held::countersignature},
                                  .find = find});
  CHECK_THAT(stay.ask_paid(60'001, kHospital), Catch::StartsWith("task_open: "));
  CHECK(stay.ask_paid(60'000, kHospital) == "signed");
  CHECK(stay.ask_paid(50'000, kHospital) == "signed");
  is_open = false;
  CHECK(stay.ask_paid(60'001, kHospital) == "signed");
}

TEST_CASE("settlement: a receipt of release 0.4 becomes an entry once", "[countersign]") {
  SettledStay stay(true);
  const Services& services = stay.node.services();
  const bool is_assumed = GENERATE(false, true);
  // The second round is a backup that brings the rows back.
  for (const ChainState chain : {ChainState::may_be_behind, ChainState::current}) {
    services.store.put(kCounterReceipts, stay.encounter,
                       {{}, claims::Departure{1, 0}, 40'000, Salt{}, is_assumed});
    services.store.put(kReceiptTimes, stay.encounter, {{}, TimeMs{7}, 1});
    REQUIRE(move_old_receipts(services, chain));
    const StayJournal journal = read_stay_journal(services, stay.encounter).value();
    const claims::StayMoney money = read_stay_money(services, stay.encounter).value();
    CHECK(journal.entries.size() == (is_assumed ? 0U : 1U));
    CHECK(journal.total() == (is_assumed ? 0 : 40'000));
    CHECK(journal.lacks_receipt(money) == is_assumed);
    CHECK(!money.is_at_counter);
    CHECK(!services.store.has(kCounterReceipts, stay.encounter));
  }
}

TEST_CASE("grants: a grant falls only with a cause that the chain has", "[countersign]") {
  using enum contracts::CauseKind;
  SettledStay stay(false);
  const auto kind = GENERATE(contracts::CauseKind::year, contracts::CauseKind::cover);
  const auto old = stay.add_cause(kind);
  stay.node.move_clock(kDayMs);
  REQUIRE(stay.ask_grant(60'000, 60'000, kPatient) == "signed");
  stay.post();
  const auto lower = [&](const contracts::DecisionCause& cause, std::int64_t paid = 60'000) {
    return stay.ask_grant(50'000, paid, kHospital, cause);
  };
  for (const auto other : {bill, payer, money, review})
    CHECK_THAT(lower({other}), Contains("without a cause"));
  CHECK_THAT(lower({kind, contracts::id_cast<Hash>(stay.id()), 1}), Contains("no other decision"));
  CHECK_THAT(lower(stay.add_cause(kind, 21)), Contains("no other decision"));
  CHECK_THAT(lower(old), Contains("older than"));
  CHECK_THAT(lower(stay.add_cause(kind), 59'999), Contains("further than money is available"));
  CHECK(lower(stay.add_cause(kind)) == "signed");
}

TEST_CASE("grants: a set-off takes at most the grant, and the hospital sees it", "[countersign]") {
  SettledStay stay(true);
  CHECK_THAT(stay.ask(60'000, kHospital), Contains("another protocol version"));
  CHECK_THAT(stay.ask_grant(100'001, 0, kHospital), Contains("above what remains"));
  CHECK_THAT(stay.ask_grant(60'000, -1, kHospital), Contains("negative"));
  CHECK_THAT(stay.ask_grant(60'000, 60'001, kHospital), Contains("more is paid"));
  CHECK_THAT(stay.ask_grant(60'000, 20'000, kHospital, {}, 1), Contains("overpayment is above"));
  CHECK_THAT(stay.ask_grant(60'000, 20'000, kPatient), Contains("goes to the hospital"));
  REQUIRE(stay.ask_grant(60'000, 20'000, kHospital) == "signed");
  stay.post();
  const auto money = read_stay_money(stay.node.services(), stay.encounter).value();
  CHECK(money.payouts.at(0).grant() == 60'000);
  CHECK(money.due_to_hospital() == 80'000);
}

TEST_CASE("grants: late openings state the grant, unless they precede the vote", "[countersign]") {
  const auto lacks_grant = Contains("another protocol version");
  SettledStay stay(false, BeforeVote{});
  stay.decide_before_vote(50'000, kPatient);
  stay.node.upgrade();
  stay.node.move_clock(kDayMs);
  CHECK_THAT(stay.send_openings(false), !lacks_grant);
  REQUIRE(stay.ask_grant(60'000, 60'000, kPatient) == "signed");
  stay.post();
  CHECK_THAT(stay.send_openings(false), lacks_grant);
  CHECK_THAT(stay.send_openings(true), !lacks_grant);
}

TEST_CASE("grants: a regulator signs only for the person, and nothing that falls",
          "[countersign]") {
  SettledStay stay(false);
  SettlementFile stated{};
  std::uint32_t version = 1;
  const auto signs = [&](std::uint64_t granted, std::uint64_t paid, PayeeKind payee = kPatient) {
    claims::StayPayout proposed{stay.id(), version, payee};
    proposed.payout = paid;
    proposed.granted = granted;
    return may_regulator_sign(stay.node.services().state(), proposed, stated);
  };
  CHECK(signs(60'000, 40'000));
  CHECK_FALSE(signs(60'000, 40'000, kHospital));
  CHECK_FALSE(signs(60'000, 60'001));
  REQUIRE(stay.ask_grant(60'000, 40'000, kPatient) == "signed");
  stay.post();
  stated = stay.as_replaced();
  CHECK(signs(60'000, 40'000));
  CHECK(signs(70'000, 70'000));
  CHECK_FALSE(signs(70'000, 70'000, kHospital));
  CHECK_FALSE(signs(70'000, 70'001));
  CHECK_FALSE(signs(59'999, 40'000));
  CHECK_FALSE(signs(70'000, 39'999));
  SECTION("the insurer understates the standing grant") { --stated.replaced_lines.amount; }
  SECTION("the insurer understates what it has paid") { --stated.replaced_kept.amount; }
  SECTION("the bill has a new version") { ++version; }
  CHECK_FALSE(signs(60'000, 40'000));
}

TEST_CASE("grants: a stay from before the vote goes on", "[countersign]") {
  SettledStay stay(true, BeforeVote{});
  stay.decide_before_vote(60'000, kHospital);
  REQUIRE(let_patient_go(stay));
  stay.node.upgrade();
  CHECK(stay.ask_grant(50'000, 60'000, kHospital, {}, 10'000) == "signed");
  stay.report(95'000);
  CHECK_THAT(stay.ask_grant(50'000, 54'999, kHospital), Contains("further than money"));
  CHECK(stay.ask_grant(50'000, 55'000, kHospital) == "signed");
}

}  // namespace baolian::node
