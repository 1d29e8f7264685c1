/// docs/spec/contracts.md: the basis break_glass, records.erase and records.erase_receipt.
#include "contracts/proved_chain.h"
#include "contracts/voting_chain.h"

namespace baolian::contracts::test::erasure {
namespace {

using ledger::InstitutionKind;
using ledger::LogKind;

/// Each "auditor" is also a data officer and may order records. The insurer Y runs a hospital.
struct Clinics : World {
  explicit Clinics(std::uint16_t version = 4)
      : World([&](ledger::Genesis& first) {
          first.epoch.protocol_version = version;
          first.epoch.parameters = default_parameters(version);
          first.institutions[3].kinds = {InstitutionKind::hospital, InstitutionKind::insurer};
          first.institutions.back().members.back().roles = {ledger::Role::compliance};
          for (ledger::Institution& one : first.institutions) {
            one.members[5].roles = {ledger::Role::data_officer, ledger::Role::lawful_access};
            for (ledger::Member& member : one.members) member.valid_to = kStart + 2'000 * kDay;
          }
        }) {}

  Originator stated(const std::string& name) const {
    return {actor(name).institution, actor(name).member, SignedBy::institution};
  }
  RecordsRegister registered(const std::string& custodian = "A", Level level = Level::three) {
    RecordsRegister content = record_of(*this, 1, custodian);
    content.level = level;
    REQUIRE(run(custodian, content).applied());
    return content;
  }
  RecordsRequest emergency(const RecordRef& record, const std::string& reader = "B") const {
    RecordsRequest out = doctor_request(*this, record, make_id<ConsentId>(7), reader);
    out.purpose = Purpose::etreat;
    out.basis.kind = BasisKind::break_glass;
    out.originator.signed_by = SignedBy::institution;
    return out;
  }
  RunOutcome look_again(const RecordRef& record, const std::string& reader = "B") {
    return run(reader + ".doctor",
               read_of(*this, record, reader, emergency(record).basis, Purpose::etreat));
  }
  Granted released(const RecordsRegister& record) {
    const Granted granted = run("B", emergency(record.record)).event<Granted>().value();
    REQUIRE(run("A", release_of(*this, granted, record.commitment)).applied());
    return granted;
  }
  void deliver(const RecordsRegister& record) {
    REQUIRE(run("B", receive_of(*this, released(record), record.commitment)).applied());
  }
  RunOutcome erase(const RecordRef& record, const std::string& by = "A") {
    return run(by,
               RecordsErase{{}, record.record, stated(by + ".auditor"), make_id<Commitment>(9)});
  }
  RunOutcome answer(const RecordRef& record, const std::string& by,
                    std::optional<std::uint32_t> day = {}) {
    return run(by, RecordsEraseReceipt{{}, record, day});
  }
};

}  // namespace

TEST_CASE("versions 1 to 3 have neither emergency nor erasure", "[erasure]") {
  const auto version = static_cast<std::uint16_t>(GENERATE(1, 2, 3));
  Clinics world(version);
  const RecordRef record = world.registered().record;
  const auto is_rejected = [](const RunOutcome& outcome, std::uint16_t code) {
    return outcome.appends.empty() &&
           outcome.leaf.receipt ==
               encode(ledger::Receipt{{}, ledger::ReceiptStatus::rejected, code, {}});
  };
  CHECK(is_rejected(world.run("B", world.emergency(record)), 208));
  const RunOutcome read = world.look_again(record, "A");
  CHECK((version == 1 ? read.code() : read.denial()) == Code::basis_reserved);
  for (const RunOutcome& outcome : {world.erase(record), world.answer(record, "A")}) {
    CHECK(is_rejected(outcome, static_cast<std::uint16_t>(Code::kind_reserved)));
    CHECK(declared_weight(world.epoch(),
                          decode<ledger::Operation>(outcome.leaf.operation).value()) == 1);
  }
  const Bytes row = world.state().read(keys::record(record.record)).value();
  CHECK(row.front() == 1);
  CHECK(row.size() == 103);
}

TEST_CASE("emergency: each condition that fails is a recorded denial", "[erasure]") {
  Clinics world;
  const RecordRef record = world.registered().record;
  const auto denial = [&](const RecordsRequest& request, const std::string& reader = "B") {
    const RunOutcome outcome = world.run(reader, request);
    CHECK(outcome.count(LogKind::denials_by_institution, world.institution(reader)) == 1);
    return outcome.denial();
  };
  for (const char* reader : {"X", "Y", "P", "bureau"}) {
    CHECK(denial(world.emergency(record, reader), reader) == Code::institution_kind_not_allowed);
  }
  RecordsRequest request = world.emergency(record);
  request.purpose = Purpose::treat;
  CHECK(denial(request) == Code::purpose_not_allowed);
  request.originator = world.stated("B.attestor");
  request.mode = ReadMode::automatic;
  CHECK(denial(request) == Code::originator_role);
  request = world.emergency(record);
  request.basis.id = {};
  CHECK(denial(request) == Code::emergency_reason_missing);
  request.originator = world.stated("B.adjuster");
  CHECK(denial(request) == Code::originator_role);
  for (const auto& closed :
       {world.registered("X"), world.registered("bureau"), world.registered("A", Level::four)}) {
    CHECK(denial(world.emergency(closed.record)) == Code::not_for_emergencies);
  }
  const ClaimsReport report = report_of(world);
  REQUIRE(world.run("A", report).applied());
  CHECK(denial(world.emergency({report.payload.record, 1})) == Code::record_without_person);
  CHECK(world.look_again(record).denial() == Code::not_a_holder);
  CHECK(world.look_again(record, "A").denial() == Code::basis_not_allowed);
  for (const RecordRef& open :
       {record, world.registered("P").record, file_case(world, 2).payload}) {
    CHECK(world.run("B", world.emergency(open)).event<Granted>().value().attestation ==
          Attestation::emergency);
  }
}

TEST_CASE("erasure: who may erase", "[erasure]") {
  Clinics world;
  const RecordRef record = world.registered().record;
  CHECK(world.erase(record, "B").code() == Code::not_the_custodian);
  CHECK(world.erase({make_id<RecordId>(1), 1}).code() == Code::record_unknown);
  RecordsErase content{{}, record.record, world.stated("bureau.doctor"), {}};
  CHECK(world.run("bureau", content).code() == Code::originator_role);
  content.employee = world.stated("bureau.auditor");
  CHECK(world.run("A", content).code() == Code::not_your_institution);
  content.employee.signed_by = SignedBy::member;
  CHECK(world.run("bureau.auditor", content).code() == Code::role_not_allowed);
  CHECK(world.run("bureau", content).code() == Code::originator_not_bound);
  const RunOutcome erased = world.run(
      "bureau", content,
      {world.cosign("bureau.auditor", ledger::Capacity::originator, "bureau", content, Nonce{50})});
  REQUIRE(erased.applied());
  CHECK(erased.count(LogKind::reads_of_record, record.record) == 1);
  CHECK(erased.count(LogKind::reads_of_subject, care_subject(1)) == 1);
  CHECK(world.erase(record).code() == Code::record_erased);
}

TEST_CASE("erasure: care, consent and emergency no longer open the record", "[erasure]") {
  Clinics world;
  RecordsRegister record = world.registered();
  const RecordRef ref = record.record;
  const ConsentGive consent = care_consent(world, 1, "B");
  REQUIRE(world.run("bureau.attestor", consent).applied());
  const RecordsRequest consented = doctor_request(world, ref, consent.terms.id);
  world.deliver(record);
  const std::vector waiting{world.run("B.doctor", consented).event<Granted>().value(),
                            world.run("B", world.emergency(ref)).event<Granted>().value()};
  REQUIRE(world.erase(ref).applied());

  for (const Granted& grant : waiting) {
    CHECK(world.run("A", release_of(world, grant, record.commitment)).code() ==
          Code::record_erased);
  }
  CHECK(world.run("B.doctor", consented).denial() == Code::record_erased);
  CHECK(world.run("B.doctor", read_of(world, ref, "B", consented.basis)).denial() ==
        Code::record_erased);
  CHECK(world.run("B", world.emergency(ref)).denial() == Code::record_erased);
  CHECK(world.look_again(ref).denial() == Code::record_erased);
  RecordsRead own = read_of(world, ref, "A", {BasisKind::care, {}}, Purpose::hoperat, "auditor");
  CHECK(world.run("A.auditor", own).denial() == Code::record_erased);
  own.originator.member = world.actor("A").member;
  own.mode = ReadMode::automatic;
  CHECK(world.run("A", own).event<RecordWasRead>().has_value());
  own.purpose = Purpose::treat;
  CHECK(world.run("A", own).denial() == Code::record_erased);

  RecordsRequest order = world.emergency(ref, "bureau");
  order.purpose = Purpose::hlegal;
  order.basis.kind = BasisKind::legal;
  order.originator = {world.institution("bureau"), world.actor("bureau.auditor").member};
  const auto second =
      world.cosign("bureau.second", ledger::Capacity::second_approver, "bureau", order);
  const Granted ordered = world.run("bureau.auditor", order, {second}).event<Granted>().value();
  CHECK(world.run("A", release_of(world, ordered, record.commitment)).applied());
  record.record.version = 2;
  CHECK(world.run("A", record).code() == Code::record_erased);
}

TEST_CASE("erasure: a bill without a claim never gets one", "[erasure]") {
  Clinics world;
  const Insured insured = insure(world, 1);
  const ClaimsReport report = report_of(world);
  REQUIRE(world.run("A", report).applied());
  const RecordRef bill{report.payload.record, 1};
  CHECK(world.erase(bill, "bureau").code() == Code::record_without_person);
  REQUIRE(world.erase(bill).applied());
  CHECK(world.run("A", file_of(world, report, 1, insured.subject, insured.consent)).code() ==
        Code::record_erased);
  CHECK(world.run("A", reversal_of(world, report)).code() == Code::record_erased);
}

TEST_CASE("erasure: no new claim lists an erased document", "[erasure]") {
  for (const bool is_closed : {false, true}) {
    Clinics world;
    const Insured insured = insure(world, 1);
    const RecordRef paper = world.registered("A", Level::two).record;
    ClaimsReport report = report_of(world);
    ClaimsFile file = file_of(world, report, 1, insured.subject, insured.consent);
    file.disclosure.records = {paper};
    report.record_list = commit_record_list(file.disclosure.list_salt, {paper});
    REQUIRE(world.run("A", report).applied());
    if (is_closed) REQUIRE(world.erase(paper).applied());
    CHECK(world.run("A", file).code() == (is_closed ? Code::record_erased : Code::applied));

    ClaimsReport with_filing = report_of(world);
    add_filing(with_filing, 1, insured.subject, insured.consent);
    with_filing.disclosure = file.disclosure;
    with_filing.record_list = report.record_list;
    const RunOutcome outcome = world.run("A", with_filing);
    REQUIRE(outcome.applied());
    CHECK(outcome.event<Filed>().has_value() != is_closed);
  }
}

TEST_CASE("erasure: no erased document enters a claim later", "[erasure]") {
  const bool is_closed = GENERATE(false, true);
  Clinics world;
  Books books(world);
  const Stay stay = books.open(1);
  REQUIRE(world.run("X", books.waiting(stay, Outcome::needs_paper)).applied());
  const ClaimsSupplement brought = supplement_of(world, stay, 1);
  const RecordRef paper = world.registered("A", Level::two).record;
  if (is_closed) {
    REQUIRE(world.erase(brought.records.front()).applied());
    REQUIRE(world.erase(paper).applied());
  }
  CHECK(world.run("A", brought).code() == (is_closed ? Code::record_erased : Code::applied));

  ClaimsAmend next = reversal_of(world, stay.report);
  next.invoices = stay.report.invoices;
  next.disclosure.value().records = {paper};
  next.record_list = commit_record_list(next.disclosure->list_salt, {paper});
  REQUIRE(world.run("A", next).code() == Code::applied);
  CHECK(claim_state(world, stay.claim).records.size() == (is_closed ? 0U : 2U));
}

TEST_CASE("erasure: a bill with a claim waits, and its claim is still decided", "[erasure]") {
  Clinics world;
  Books books(world);
  const Stay stay = books.file(1);
  world.now = find_encounter(world.state(), encounter_of(world, stay.report)).value().lapses_at;
  CHECK(world.erase(stay.payload).code() == Code::record_in_use);
  REQUIRE(world.erase(stay.payload).applied());
  open_case(world, {stay.insured, stay.report, stay.claim, stay.payload});
  const Basis basis{BasisKind::claim, id_cast<Hash>(stay.claim)};
  for (const std::string party : {"A", "X"}) {
    CHECK(world
              .run(party + ".adjuster",
                   read_of(world, stay.payload, party, basis, Purpose::hpaymt, "adjuster"))
              .event<RecordWasRead>()
              .has_value());
  }
  const ClaimsDecide content = books.propose(stay, {100'000}).content;
  CHECK(world.run("X", content, {world.cosign("A", ledger::Capacity::countersigner, "X", content)})
            .code() == Code::applied);
}

TEST_CASE("erasure: receipts, and a copy that arrives afterwards", "[erasure]") {
  Clinics world;
  const RecordsRegister record = world.registered();
  const RecordRef ref = record.record;
  const auto row = [&] { return find_erasure(world.state(), ref.record, world.institution("B")); };
  world.deliver(record);
  const Granted late = world.released(record);
  CHECK(world.answer(ref, "B").code() == Code::record_not_erased);
  REQUIRE(world.erase(ref).applied());
  CHECK(world.answer(ref, "X").code() == Code::not_a_holder);
  CHECK(world.answer(ref, "B.doctor").code() == Code::role_not_allowed);
  CHECK(world.answer({ref.record, 2}, "A").code() == Code::record_version_unknown);
  for (const std::uint32_t day : {0U, kToday, kToday + kKeptDaysMax + 1}) {
    CHECK(world.answer(ref, "B", day).code() == Code::kept_until_wrong);
  }
  for (const std::uint32_t day : {kToday + kKeptDaysMax, kToday + 1}) {
    REQUIRE(world.answer(ref, "B", day).applied());
    CHECK(row().value().kept_until == day);
  }
  CHECK(world.answer(ref, "B").count(LogKind::reads_of_subject, care_subject(1)) == 1);
  CHECK(row().value().is_destroyed());
  CHECK(world.answer(ref, "B", kToday + 1).code() == Code::already_destroyed);
  REQUIRE(world.run("B", receive_of(world, late, record.commitment)).applied());
  CHECK_FALSE(row().has_value());
  CHECK(world.answer(ref, "B").applied());
}

TEST_CASE("erasure: a record from before the vote for version 4", "[erasure]") {
  VotingChain world(3);
  const RecordsRegister record = record_of(world, 1, "A");
  REQUIRE(world.run("A", record).applied());
  ledger::Member officer = world.genesis().institutions.front().members.front();
  officer.id = make_id<MemberId>(1);
  officer.signing_key = PersonKey(1).key();
  officer.roles = {ledger::Role::data_officer};
  REQUIRE(world.run("A.second", MembershipEnrolMember{{}, officer}).applied());
  world.upgrade();
  const Originator employee{world.institution("A"), officer.id, SignedBy::institution};
  CHECK(world.run("A", RecordsErase{{}, record.record.record, employee, {}}).applied());
  CHECK(world.run("A", RecordsEraseReceipt{{}, record.record, {}}).applied());
}

TEST_CASE("erasure: evidence says what is only stated, and counts no erasure as an access",
          "[erasure]") {
  Clinics world;
  ProvedChain chain(world);
  VerifierLeaves leaves(4, 4);
  const auto shows = [&](const RunOutcome& outcome, const std::string& fact) {
    chain.take(world, leaves(outcome, fact));
  };
  const RecordsRegister record = world.registered();
  const RecordRef ref = record.record;
  world.deliver(record);
  shows(world.run("B", world.emergency(ref)), "stated\tbasis\tbreak_glass");
  shows(world.look_again(ref), "stated\tbasis\tbreak_glass");
  shows(world.erase(ref, "bureau"), "enforced\terasure\terased");
  shows(world.answer(ref, "A", kToday + 1), "stated\tkept_until\t2026-03-16");
  shows(world.answer(ref, "B"), "stated\terasure\tdestroyed");
  const TimeMs end = world.now;
  shows(world.look_again(ref), "denied_because\trecord_erased");
  leaves.add(world.answer(ref, "B"));
  leaves.compare_with("leaves_erasure.txt");

  const std::string file =
      chain.prove({LogKind::reads_of_record, id_cast<Hash>(ref.record)}, kStart, end, 4).value();
  CHECK(file.find("2 in all; erasures and their receipts, 3 in all") != std::string::npos);
  CHECK(file.find("An erasure closes all versions") != std::string::npos);
}

}  // namespace baolian::contracts::test::erasure
