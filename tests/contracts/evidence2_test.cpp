/// Evidence of what protocol version 2 brings, in files of version 2: every new operation has its
/// facts, and tests/golden/v2/contracts holds the files for other verifiers.
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <map>
#include <set>
#include <sstream>

#include "contracts/decision_fixture.h"
#include "contracts/fact_rules.h"
#include "contracts/proved_chain.h"
#include "ledger/evidence/evidence_report.h"
#include "ledger/genesis_json.h"
#include "ledger/make_evidence.h"

using namespace baolian;
using namespace baolian::contracts;
using namespace baolian::contracts::test;
using ledger::Capacity;
using ledger::LogKind;

namespace {

constexpr std::uint64_t kPerson = 1;

/// A chain of protocol version 2 on which each of its rules was used once.
class Scenes {
 public:
  Scenes()
      : world_([](ledger::Genesis& genesis) {
          genesis.epoch.protocol_version = 2;
          genesis.epoch.parameters = default_parameters(2);
          auto& members = genesis.institutions.back().members;
          members[1].roles = {ledger::Role::gateway, ledger::Role::agent,
                              ledger::Role::escrow_reader};
          members[5].roles = {ledger::Role::auditor, ledger::Role::lawful_access,
                              ledger::Role::attestor};
          members[6].roles = {ledger::Role::compliance};
        }),
        books_(world_),
        chain_(world_) {
    read_in_the_house();
    lose_a_delivery();
    sign_for_the_silent();
    take_a_decision_back();
    read_by_order();
    correct_reports();
    wait_for_a_paper();
    insure_in_the_past();
    end_ = TimeMs{world_.now.value - 1000};
  }

  /// File names and evidence of version 2.
  std::map<std::string, std::string> files() {
    const LogId person{LogKind::denials_of_subject, subject_log_id(care_subject(kPerson))};
    return {{"denials.json", prove(person, /*is_named=*/true)},
            {"reads.json", prove({LogKind::reads_of_subject, person.id}, /*is_named=*/false)},
            {"regulator.json",
             prove({LogKind::reads_by_institution, id_cast<Hash>(world_.institution("bureau"))})},
            {"delivery.json", prove({LogKind::claim, id_cast<Hash>(delivery_)})},
            {"silence.json", prove({LogKind::claim, id_cast<Hash>(silent_)})},
            {"voided.json", prove({LogKind::claim, id_cast<Hash>(voided_)})},
            {"corrected.json", prove({LogKind::claim, id_cast<Hash>(corrected_)})},
            {"corrected_late.json", prove({LogKind::claim, id_cast<Hash>(corrected_late_)})},
            {"late.json", prove({LogKind::claim, id_cast<Hash>(late_)})},
            {"alarms.json", prove({LogKind::alarms, Hash{}})},
            {"enrolment.json", newest_operation()}};
  }
  /// The accesses of the regulator in two files: before and from its last entry.
  std::array<std::string, 2> split_access() {
    const LogId log{LogKind::reads_by_institution, id_cast<Hash>(world_.institution("bureau"))};
    const auto entries = chain_.chain().log_entries(log, TimeMs{0}, end_, 0, SIZE_MAX);
    const TimeMs last = entries.back().entry.time;
    return {chain_.prove(log, TimeMs{0}, last, 2).value(),
            chain_.prove(log, last, end_, 2).value()};
  }
  const World& world() const { return world_; }
  ledger::Verification verify(const std::string& file) const { return chain_.verify(file); }

 private:
  using LogId = ledger::LogId;

  template <typename Content>
  RunOutcome run(const std::string& sender, const Content& content,
                 std::vector<ledger::Cosignature> cosignatures = {}) {
    return chain_.take(world_, world_.run_with(sender, content, std::move(cosignatures)));
  }

  std::string prove(const LogId& log, bool is_named = false) {
    auto draft = ledger::draft_log_evidence(chain_.chain(), log, TimeMs{0}, end_, fact_reader(), 2);
    REQUIRE(draft.has_value());
    if (is_named) {
      const SubjectId subject = care_subject(kPerson);
      const auto statement = ledger::state_person(chain_.chain().chain_id(), subject.audience,
                                                  subject.value, "330200197001010018", end_,
                                                  *world_.actor("bureau").signer, make_id<Salt>(5));
      REQUIRE(draft->add_person(statement, chain_.chain(), crypto::verifier()).has_value());
    }
    auto file = ledger::finish_evidence(chain_.chain(), *draft);
    REQUIRE(file.has_value());
    return *file;
  }
  std::string newest_operation() {
    auto file = ledger::make_operation_evidence(chain_.chain(), chain_.chain().height(), 0,
                                                fact_reader(), 2);
    REQUIRE(file.has_value());
    return *file;
  }

  /// Curious staff is refused, the doctor is not.
  void read_in_the_house() {
    const auto record = record_of(world_, kPerson, "A");
    run("A", record);
    const Basis care{BasisKind::care, {}};
    run("A.adjuster", read_of(world_, record.record, "A", care, Purpose::treat, "adjuster"));
    run("A.doctor", read_of(world_, record.record, "A", care));
    // Another hospital's doctor names a consent that the person never gave.
    RecordsRequest request;
    request.record = record.record;
    request.purpose = Purpose::treat;
    request.basis = {BasisKind::consent, make_id<Hash>(9)};
    request.recipient = world_.vault("B");
    request.originator = {world_.institution("B"), world_.actor("B.doctor").member,
                          SignedBy::member};
    run("B.doctor", request);
  }

  /// A released bill does not arrive and is left with the bureau.
  void lose_a_delivery() {
    const Stay stay = books_.file(kPerson);
    delivery_ = stay.claim;
    const auto granted =
        run("X", insurer_request(world_, stay.payload, stay.claim)).event<Granted>();
    const Commitment& commitment = stay.report.payload.commitment;
    const auto release = release_of(world_, *granted, commitment);
    run("A", release);
    run("X", ClaimsNotReceived{{}, stay.claim, granted->grant});
    const RecordsDeposit deposit{
        {}, granted->grant, stay.claim, release.wrap_hash, release.ciphertext_hash};
    run("A", deposit, {world_.cosign("bureau", Capacity::countersigner, "A", deposit)});
    run("X", receive_of(world_, *granted, commitment, "X"));
  }

  ClaimsAsk question(const Stay& stay) {
    return {{}, stay.claim, claim_state(world_, stay.claim).next_decision, make_id<Commitment>(8)};
  }

  /// The hospital does not answer, and the regulator countersigns.
  void sign_for_the_silent() {
    const Stay stay = books_.open(2);
    silent_ = stay.claim;
    run("X", question(stay));
    world_.advance(kDay + kHour);
    const Proposal proposal = books_.propose(stay, {2'000});
    run("X", proposal.content,
        {world_.cosign("bureau", Capacity::countersigner, "X", proposal.content)});
    books_.take_over(stay, proposal);
    run("X", pay_of(stay));
  }

  /// Nobody signs at all, the hospital challenges, and the insurer opens nothing.
  void take_a_decision_back() {
    const Stay stay = books_.open(3);
    voided_ = stay.claim;
    run("X", question(stay));
    world_.advance(2 * kDay);
    chain_.take(world_, books_.send_alone(stay, books_.propose(stay, {5'000})));
    run("A", ClaimsChallenge{{}, stay.claim, 1});
    world_.advance(6 * kDay);
    run("A", ClaimsChallenge{{}, stay.claim, 1});
    // The regulator signs the next one late.
    const Stay late = books_.open(4);
    late_ = late.claim;
    run("X", question(late));
    world_.advance(2 * kDay);
    chain_.take(world_, books_.send_alone(late, books_.propose(late, {7'000})));
    run("bureau", late_of(late));
  }

  /// A regulator asks for lists, and for a bill under a legal order.
  void read_by_order() {
    const Stay stay = books_.open(5);
    const Originator officer{world_.institution("bureau"), world_.actor("bureau.auditor").member,
                             SignedBy::member};
    RecordsList query;
    query.originator = {officer.institution, officer.member, SignedBy::institution};
    query.query = make_id<Commitment>(1);
    run("bureau", query);
    RecordsRequest request;
    request.record = stay.payload;
    request.purpose = Purpose::hlegal;
    request.basis = {BasisKind::legal, make_id<Hash>(7)};
    request.recipient = world_.vault("bureau");
    request.originator = officer;
    const auto granted =
        run("bureau", request,
            {world_.cosign("bureau.auditor", Capacity::originator, "bureau", request,
                           Nonce{world_.fresh()}),
             world_.cosign("bureau.second", Capacity::second_approver, "bureau", request)})
            .event<Granted>();
    REQUIRE(granted.has_value());
    const Commitment& commitment = stay.report.payload.commitment;
    run("A", release_of(world_, *granted, commitment));
    run("bureau", receive_of(world_, *granted, commitment, "bureau"));
  }

  /// A paper does not come: the sweep names the person and moves the claim to the insurer's staff.
  void wait_for_a_paper() {
    const Stay stay = books_.open(6);
    run("X", books_.waiting(stay, Outcome::needs_paper));
    world_.advance(61 * kDay);
    run("A", SystemSweep{{}, world_.now, kSweepMax});
  }

  /// An officer signs for cover that begins in the past, not for the consents.
  void insure_in_the_past() {
    const auto product = product_of(world_, "X");
    REQUIRE(world_.run("X", product).applied());
    auto enrol = enrolment(world_, product, "X", {7});
    enrol.lines[0].from_day = kToday - 10;
    enrol.lines[0].to_day = kToday + 350;
    run("X", enrol, {world_.cosign("bureau.auditor", Capacity::attestor, "X", enrol)});
  }

  /// The hospital corrects a report before its claim is decided, and another one too late.
  void correct_reports() {
    const Stay wrong = books_.open(8);
    corrected_ = wrong.claim;
    run("A", ClaimsAmendDischarge{{}, encounter_of(world_, wrong.report)});
    const Stay decided = books_.open(9);
    corrected_late_ = decided.claim;
    chain_.take(world_, books_.send(decided, books_.propose(decided, {4'000})));
    run("A", ClaimsAmendDischarge{{}, encounter_of(world_, decided.report)});
  }

  World world_;
  Books books_;
  ProvedChain chain_;
  ClaimId delivery_;
  ClaimId silent_;
  ClaimId voided_;
  ClaimId late_;
  ClaimId corrected_;
  ClaimId corrected_late_;
  TimeMs end_;
};

const std::string kFolder = std::string(BAOLIAN_SOURCE_DIR) + "/tests/golden/v2/contracts/";

std::string read_golden(const std::string& name) {
  std::ifstream in(kFolder + name, std::ios::binary);
  std::stringstream out;
  out << in.rdbuf();
  return out.str();
}

}  // namespace

TEST_CASE("evidence 2: golden files of protocol version 2 verify and are still written so",
          "[evidence][golden]") {
  Scenes scenes;
  auto files = scenes.files();
  files["genesis.json"] = ledger::genesis_to_json(scenes.world().genesis());
  const bool should_write = std::getenv("BAOLIAN_REWRITE") != nullptr;
  if (should_write) std::filesystem::create_directories(kFolder);
  for (const auto& [name, text] : files) {
    INFO(name);
    if (should_write) std::ofstream(kFolder + name, std::ios::binary) << text;
    const bool is_same = read_golden(name) == text;
    CHECK(is_same);
    if (name == "genesis.json") continue;
    const auto verification = scenes.verify(text);
    INFO((verification.ok ? "" : verification.failure()->what + verification.failure()->detail));
    CHECK(verification.ok);
  }
}

TEST_CASE("evidence 2: the new operations have all facts of their tables", "[evidence][facts]") {
  Scenes scenes;
  std::set<std::string> found;
  for (const auto& [name, text] : scenes.files()) {
    for (const ledger::FactGroup& group : scenes.verify(text).facts) {
      std::string kind;
      for (const ledger::Fact& fact : group.facts) {
        if (fact.name == "operation") kind = fact.value;
        const bool is_of_table =
            !kind.empty() && fact.name != "operation" && fact.name != "code_name";
        INFO(name << ": " << kind << " " << fact.name);
        CHECK((!is_of_table || has_rule(kind, fact, 2)));
        found.insert(kind + " " + fact.name);
      }
    }
  }
  for (const FactRule& rule : fact_rules(2)) {
    const std::string name = std::string(kind_name(static_cast<std::uint16_t>(rule.kind))) + " " +
                             std::string(rule.name);
    INFO(name);
    // Options that the scenes did not take: no intermediary, no map, no adjuster.
    const bool is_optional = rule.name == "via" || rule.when.starts_with("not ");
    CHECK((found.contains(name) || is_optional));
  }
}

TEST_CASE("evidence 2: one access is one row, with names, purpose and basis", "[evidence]") {
  Scenes scenes;
  const auto files = scenes.files();
  const auto rows_in = [&](const std::string& text) {
    const auto verification = scenes.verify(text);
    REQUIRE(verification.ok);
    return ledger::EvidenceReport(verification.shown, scenes.world().genesis(),
                                  ledger::Language::en)
        .rows();
  };
  const auto rows_of = [&](const std::string& name) { return rows_in(files.at(name)); };
  const auto by_order = rows_of("regulator.json");
  REQUIRE(by_order.size() == 2);  // the query, and the request with release and receipt
  CHECK(by_order[1][1].starts_with("Institution bureau, "));
  CHECK(by_order[1][3] == "legal");
  CHECK(by_order[1][4] == "a legal order");
  CHECK(by_order[1][5] == "received");
  const auto [before, after] = scenes.split_access();
  CHECK(rows_in(before).back()[5] == "key released; no receipt in this file");
  const auto receipt = rows_in(after);
  REQUIRE(receipt.size() == 1);
  CHECK(receipt[0][4] == "the request is not in this file");
  CHECK(receipt[0][5] == "received");
  const auto denials = rows_of("denials.json");
  REQUIRE(denials.size() == 2);
  CHECK(denials[0][1].starts_with("Institution A, claims adjuster "));
  CHECK(denials[0][1].ends_with(", a person"));
  CHECK(denials[0][1] != denials[1][1]);
  CHECK(denials[0][5] == "refused: the member has no role for this purpose");
  CHECK(denials[1][1].starts_with("Institution B, clinician "));
  CHECK(denials[1][5].starts_with("refused: "));
  const auto alarms = rows_of("alarms.json");
  const bool has_person = std::any_of(alarms.begin(), alarms.end(), [](const auto& row) {
    return row[1] == "the insured person" && row[2].starts_with("missed: ");
  });
  CHECK(has_person);
}
