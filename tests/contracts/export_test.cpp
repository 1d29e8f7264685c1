/// docs/spec/contracts.md: records.export.
#include "contracts/proved_chain.h"
#include "contracts/voting_chain.h"

namespace baolian::contracts::test::exports {
namespace {

using ledger::LogKind;

ChainId ningbo() { return make_id<ChainId>(1); }

RecordsExport message_of(const World& world, const std::optional<ExportedStay>& stay = {},
                         const std::string& member = "A.doctor") {
  return {{},
          {world.actor(member).institution, world.actor(member).member, SignedBy::institution},
          ningbo(),
          commit_export_message(make_id<Salt>(2), as_bytes("message")),
          stay};
}

/// A has reported one stay without a claim. Each "auditor" is a data officer.
struct Away : World {
  ClaimsReport report;
  EncounterId stay;

  explicit Away(std::uint16_t version = 4)
      : World([&](ledger::Genesis& first) {
          first.epoch.protocol_version = version;
          first.epoch.parameters = default_parameters(version);
          for (ledger::Institution& one : first.institutions) {
            one.members[5].roles = {ledger::Role::data_officer};
            for (ledger::Member& member : one.members) member.valid_to = kStart + 2'000 * kDay;
          }
        }),
        report(report_of(*this)),
        stay(encounter_of(*this, report)) {
    REQUIRE(run("A", report).applied());
  }

  RunOutcome send(std::optional<std::uint32_t> version) {
    return run("A", message_of(*this, ExportedStay{stay, version}));
  }
  RunOutcome erase() {
    const Originator officer = message_of(*this, {}, "A.auditor").employee;
    return run("A", RecordsErase{{}, report.payload.record, officer, {}});
  }
  TimeMs lapses_at() { return find_encounter(state(), stay).value().lapses_at; }
};

}  // namespace

TEST_CASE("export: versions 1 to 3 refuse it", "[export]") {
  Away world(static_cast<std::uint16_t>(GENERATE(1, 2, 3)));
  const RunOutcome outcome = world.send(1);
  CHECK(outcome.code() == Code::kind_reserved);
  CHECK(outcome.appends.empty());
  CHECK(declared_weight(world.epoch(), make_operation(message_of(world), {})) == 1);
}

TEST_CASE("export: who sends, and where to", "[export]") {
  Away world;
  RecordsExport content = message_of(world);
  const RunOutcome sent = world.run("A", content);
  CHECK(sent.appends.size() == 1);
  CHECK(sent.count(LogKind::reads_by_institution, world.institution("A")) == 1);
  CHECK(world.run("P", message_of(world, {}, "P.doctor")).applied());
  CHECK(world.run("X", message_of(world, {}, "X.doctor")).code() ==
        Code::institution_kind_not_allowed);
  CHECK(world.run("A.doctor", content).code() == Code::role_not_allowed);
  CHECK(world.run("B", content).code() == Code::not_your_institution);
  for (const ChainId& home : {ChainId{}, world.chain_id()}) {
    content.home = home;
    CHECK(world.run("A", content).code() == Code::home_wrong);
  }
  content = message_of(world);
  content.employee.signed_by = SignedBy::member;
  CHECK(world.run("A", content).code() == Code::originator_not_bound);
  content.employee.member = world.actor("A").member;
  CHECK(world.run("A", content).applied());
  content.employee.member = world.actor("B.doctor").member;
  CHECK(world.run("A", content).code() == Code::originator_unknown);
}

TEST_CASE("export: the first version gives the stay its only home", "[export]") {
  Away world;
  const RecordId bill = world.report.payload.record;
  const ExportedStay first{world.stay, 1};
  CHECK(world.run("A", message_of(world, ExportedStay{{}, 1})).code() == Code::encounter_unknown);
  CHECK(world.run("B", message_of(world, first, "B.doctor")).code() == Code::not_the_reporter);
  CHECK(world.send(0).code() == Code::record_version_unknown);
  CHECK(world.send(2).code() == Code::record_version_unknown);
  CHECK(world.send(std::nullopt).code() == Code::stay_not_exported);
  CHECK(world.state().read(keys::record(bill)).value().front() == 1);

  CHECK(world.send(1).count(LogKind::reads_of_record, bill) == 1);
  CHECK(home_of_stay(world.state(), world.stay).value() == ningbo());
  CHECK(world.send(1).applied());
  CHECK(world.send(std::nullopt).appends.size() == 1);
  for (const ExportedStay& named : {first, ExportedStay{world.stay}}) {
    RecordsExport other = message_of(world, named);
    other.home = make_id<ChainId>(3);
    CHECK(world.run("A", other).code() == Code::stay_exported);
  }
}

TEST_CASE("export: no route files a claim afterwards", "[export]") {
  Away world;
  REQUIRE(world.send(1).applied());
  const Insured insured = insure(world, 1);
  const ClaimsFile file = file_of(world, world.report, 1, insured.subject, insured.consent);
  CHECK(world.run("A", file).code() == Code::stay_exported);

  ClaimsReport again = world.report;
  add_filing(again, 1, insured.subject, insured.consent);
  ClaimsAmendDischarge withdrawal;
  withdrawal.encounter = world.stay;
  CHECK(world.run("A", withdrawal).code() == Code::kind_retired);
  CHECK(world.run("A", again).code() == Code::encounter_already_reported);

  ClaimsAmend correction = reversal_of(world, again);
  correction.invoices = again.invoices;
  correction.filings = again.filings;
  const NotFiled refused = world.run("A", correction).event<NotFiled>().value();
  CHECK(Code{refused.filings.at(0).code} == Code::stay_exported);
  CHECK(world.run("A", file).code() == Code::stay_exported);
  CHECK(world.send(2).applied());
}

TEST_CASE("export: a stay from before the vote, once its claim is withdrawn", "[export]") {
  VotingChain world(3);
  const FiledCase filed = file_case(world, 1);
  world.upgrade();
  RecordsExport content = message_of(world, ExportedStay{encounter_of(world, filed.report), 1});
  CHECK(world.run("A", content).code() == Code::stay_has_claims);
  REQUIRE(world.run_for_person(ConsentRevoke{{}, filed.insured.consent, {}}).applied());
  content.employee.signed_by = SignedBy::member;
  const auto own = world.cosign("A.doctor", ledger::Capacity::originator, "A", content, Nonce{50});
  CHECK(world.run("A", content, {own}).count(LogKind::reads_of_subject, care_subject(1)) == 1);
}

TEST_CASE("export: only the first one must precede the lapse", "[export]") {
  for (const bool is_late : {false, true}) {
    Away world;
    world.now = world.lapses_at() + (is_late ? 1U : 0U);
    const Code wanted = is_late ? Code::filing_lapsed : Code::applied;
    CHECK(world.send(1).code() == wanted);
    world.now = world.lapses_at() + kDay;
    CHECK(world.send(1).code() == wanted);
  }
}

TEST_CASE("export: an erased bill does not leave, and an exported one waits", "[export]") {
  Away world;
  if (GENERATE(false, true)) {
    REQUIRE(world.send(1).applied());
    world.now = world.lapses_at();
    CHECK(world.erase().code() == Code::record_in_use);
  }
  REQUIRE(world.erase().applied());
  CHECK(world.send(1).code() == Code::record_erased);
  CHECK(world.send(std::nullopt).code() == Code::record_erased);
}

TEST_CASE("export: evidence names the home, and what is only stated", "[export]") {
  Away world;
  ProvedChain chain(world);
  VerifierLeaves leaves(4, 4);
  const auto shows = [&](const RunOutcome& outcome, const std::string& fact) {
    chain.take(world, leaves(outcome, fact));
  };
  leaves.add(world.send(std::nullopt));
  shows(world.run("A", message_of(world)), "enforced\treading\tmessage");
  shows(world.send(1), "enforced\treading\texported");
  const TimeMs end = world.now;
  shows(world.send(std::nullopt), "enforced\thome\t" + ningbo().hex());
  leaves.compare_with("leaves_export.txt");

  const ledger::LogId log{LogKind::reads_of_record, id_cast<Hash>(world.report.payload.record)};
  const std::string file = chain.prove(log, kStart, end, 4).value();
  CHECK(file.find("for another region only by its commitment") != std::string::npos);
}

}  // namespace baolian::contracts::test::exports
