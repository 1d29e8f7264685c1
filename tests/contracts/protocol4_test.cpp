/// docs/spec/contracts.md, Corrections in version 4: each fault on version 3, and none on 4.
#include "contracts/city_chain.h"
#include "contracts/membership/membership.h"
#include "contracts/membership/pseudonym_state.h"

namespace baolian::contracts::test::corrected {
namespace {

using ledger::Capacity;

constexpr std::uint16_t kFaulty = 3;
constexpr std::uint16_t kCorrected = 4;

ledger::Member member_named(const World& world, const std::string& name) {
  return find_member(world.state(), world.actor(name).key).value().member;
}

Code enrol_doctor(World& world, std::uint64_t number) {
  ledger::Member member = member_named(world, "A.doctor");
  member.id = make_id<MemberId>(number);
  member.signing_key = PersonKey(number).key();
  return world.run("A.second", MembershipEnrolMember{{}, member}).code();
}

}  // namespace

TEST_CASE("version 4: a member with two keys is one person", "[protocol4]") {
  const std::uint16_t version = GENERATE(kFaulty, kCorrected);
  const std::string sender = GENERATE("X.adjuster", "X");
  World world([&](ledger::Genesis& first) {
    first.epoch.protocol_version = version;
    first.epoch.parameters = default_parameters(version);
    first.institutions[2].members[0].roles = {ledger::Role::security_admin};  // X.doctor
  });
  Books books(world);
  const Stay stay = books.open(1);
  const ledger::Member adjuster = member_named(world, "X.adjuster");
  const PersonKey next(1);
  const MembershipRotateKey rotation{{}, adjuster.id, next.key(), adjuster.encryption_key, false};
  REQUIRE(world.run("X.doctor", rotation).applied());
  REQUIRE(world.run("X", books.waiting(stay, Outcome::needs_person)).applied());

  const ClaimsDecide content = books.propose(stay, {100'000}).content;
  std::vector signatures{
      world.cosign("A", Capacity::countersigner, sender, content),
      ledger::cosign(make_operation(content, {}), Capacity::second_approver, world.institution("X"),
                     {}, world.now + kMinute, world.chain_id(), *next.signer)};
  if (sender == "X") {
    signatures.push_back(world.cosign("X.adjuster", Capacity::second_approver, sender, content));
  }
  CHECK(world.run_with(sender, content, signatures).code() ==
        (version == kFaulty ? Code::applied : Code::cosignature_duplicate));
}

TEST_CASE("version 4: an officer with two keys cannot approve the own order", "[protocol4]") {
  const std::uint16_t version = GENERATE(kFaulty, kCorrected);
  World world([&](ledger::Genesis& first) {
    first.epoch.protocol_version = version;
    first.epoch.parameters = default_parameters(version);
    auto& bureau = first.institutions.back().members;
    bureau[0].roles = {ledger::Role::security_admin};                        // bureau.doctor
    bureau[5].roles = {ledger::Role::auditor, ledger::Role::lawful_access};  // bureau.auditor
  });
  Books books(world);
  const Stay stay = books.open(1);
  const ledger::Member officer = member_named(world, "bureau.auditor");
  const PersonKey next(1);
  const MembershipRotateKey rotation{{}, officer.id, next.key(), officer.encryption_key, false};
  REQUIRE(world.run("bureau.doctor", rotation).applied());

  RecordsRequest order;
  order.record = stay.payload;
  order.purpose = Purpose::hlegal;
  order.basis = {BasisKind::legal, make_id<Hash>(7)};
  order.recipient = world.vault("bureau");
  order.originator = {world.institution("bureau"), officer.id, SignedBy::member};
  const std::vector signatures{
      world.cosign("bureau.auditor", Capacity::originator, "bureau", order, Nonce{world.fresh()}),
      ledger::cosign(make_operation(order, {}), Capacity::second_approver,
                     world.institution("bureau"), {}, world.now + kMinute, world.chain_id(),
                     *next.signer)};
  CHECK(world.run_with("bureau", order, signatures).code() ==
        (version == kFaulty ? Code::applied : Code::cosignature_duplicate));
}

TEST_CASE("version 4: a withdrawn claim leaves no rows", "[protocol4]") {
  const std::uint16_t version = GENERATE(kFaulty, kCorrected);
  VotingChain world(version);
  Books books(world);
  const Stay asked = books.open(1);
  REQUIRE(world.run("X", question_of(world, asked)).applied());
  REQUIRE(world.run_for_person(withdraw_of(asked)).applied());
  CHECK(world.state().read(keys::question(asked.claim)).has_value() == (version == kFaulty));

  const Stay lost = books.file(2);
  const Granted granted =
      world.run("X", insurer_request(world, lost.payload, lost.claim)).event<Granted>().value();
  REQUIRE(world.run("A", release_of(world, granted, lost.report.payload.commitment)).applied());
  REQUIRE(world.run("X", ClaimsNotReceived{{}, lost.claim, granted.grant}).applied());
  REQUIRE(world.run_for_person(ConsentRevoke{{}, lost.insured.consent, {}}).applied());
  CHECK(world.state().read(keys::missing_delivery(lost.claim)).has_value() == (version == kFaulty));
}

TEST_CASE("version 4: enrolments of members count from the vote on", "[protocol4]") {
  VotingChain world(kFaulty);
  GovernanceChanges limit;
  limit.parameters = {{static_cast<std::uint16_t>(ParameterId::members_max), 2}};
  CHECK(world.vote(limit) != Code::applied);
  for (std::uint64_t i = 1; i <= 3; ++i) CHECK(enrol_doctor(world, i) == Code::applied);
  world.upgrade();
  CHECK(parameter(world.epoch(), ParameterId::members_max) == 50'000);
  REQUIRE(world.vote(limit) == Code::applied);
  while (parameter(world.epoch(), ParameterId::members_max) != 2) world.idle_block(1);
  CHECK(enrol_doctor(world, 4) == Code::applied);
  CHECK(enrol_doctor(world, 4) == Code::member_exists);
  CHECK(enrol_doctor(world, 5) == Code::applied);
  REQUIRE(world.run("A.second", MembershipSuspendMember{{}, make_id<MemberId>(5)}).applied());
  CHECK(enrol_doctor(world, 6) == Code::too_many_members);
}

TEST_CASE("version 4: each end of a policy keeps its time", "[protocol4]") {
  const std::uint16_t version = GENERATE(kFaulty, kCorrected);
  CityChain world(version);
  const PolicyId id = world.enrol(1);
  for (const std::uint32_t last_day : {kToday + 50, kToday + 20, kToday - 1}) {
    const PolicyState before = world.policy(id);
    REQUIRE(world.end(id, last_day, CityChain::kOfficer).applied());
    const PolicyEndState expected{
        {}, world.policy(id).life.ended_at, before.to_day, before.phase, before.life.ended_at};
    const auto row = world.read<PolicyEndState>(keys::policy_end(id, expected.ended_at));
    CHECK((version == kFaulty ? !row : row == expected));
    world.now = world.now + 1;
  }
}

TEST_CASE("version 4: an officer confirms a death, and takes it back", "[protocol4]") {
  const std::uint16_t version = GENERATE(kFaulty, kCorrected);
  CityChain world(version);
  const PolicyId id = world.enrol(1);
  const auto send = [&](std::uint32_t last_day, std::uint32_t died_on,
                        const std::string& signer = CityChain::kOfficer) {
    const EndLine line{id, last_day, make_id<Commitment>(died_on)};
    return world.attested(PoliciesEnd{{}, {line}, died_on}, signer).code();
  };
  const auto recorded = [&] { return world.read<PolicyDeathState>(keys::policy_death(id)); };
  if (version == kFaulty) {
    CHECK(send(kToday, kToday) == Code::content_malformed);
    return;
  }
  CHECK(send(kToday, kToday, "") == Code::officer_signature_needed);
  CHECK(send(kToday + 1, kToday + 1) == Code::last_day_wrong);
  CHECK(send(world.policy(id).to_day, kToday) == Code::last_day_wrong);
  CHECK(send(kToday, 0) == Code::last_day_wrong);
  REQUIRE(world.end(id, kToday, CityChain::kOfficer).applied());
  CHECK(world.end(id, kToday, CityChain::kOfficer).code() == Code::last_day_wrong);
  CHECK(!recorded());
  const PolicyState before = world.policy(id);
  for (const std::uint32_t day : {kToday, 0U}) {
    REQUIRE(send(kToday, day) == Code::applied);
    CHECK(recorded().value_or(PolicyDeathState{{}, 1, {}}).died_on == day);
    CHECK(world.policy(id) == before);
  }
  CHECK(send(kToday, kToday) == Code::policy_state);
}

Code send_death(CityChain& world, const PolicyId& id, std::uint32_t last_day,
                std::uint32_t died_on) {
  const EndLine line{id, last_day, make_id<Commitment>(last_day)};
  return world.attested(PoliciesEnd{{}, {line}, died_on}, CityChain::kOfficer).code();
}

TEST_CASE("version 4: the correction of a death restores the policy", "[protocol4]") {
  CityChain world(kCorrected);
  const PolicyId id = world.enrol(1);
  const PolicyState before = world.policy(id);
  world.go_to(kToday + 50);
  for (const std::uint32_t day : {kToday + 20, kToday + 10})
    REQUIRE(send_death(world, id, day, day) == Code::applied);
  CHECK(send_death(world, id, kToday + 31, kToday + 30) == Code::last_day_wrong);
  REQUIRE(send_death(world, id, kToday + 30, kToday + 30) == Code::applied);
  CHECK(world.policy(id).to_day == kToday + 30);
  CHECK(send_death(world, id, before.to_day + 1, 0) == Code::last_day_wrong);
  SECTION("as it was") {
    REQUIRE(send_death(world, id, before.to_day, 0) == Code::applied);
    CHECK(world.policy(id) == before);
    CHECK(world.run("X", world.list(1)).code() != Code::applied);
    CHECK(world.state().scan(keys::subject_policies(before.subject), {}, 9).size() == 1);
  }
  SECTION("up to a newer policy") {
    PoliciesEnrol newer = world.list(1);
    newer.lines.front().evidence = make_id<Commitment>(77);
    REQUIRE(world.run("X", newer).applied());
    CHECK(send_death(world, id, kToday + 50, 0) == Code::policy_overlaps);
    CHECK(send_death(world, id, kToday + 49, 0) == Code::applied);
  }
  SECTION("but undoes no end for another reason") {
    REQUIRE(world.end(id, kToday + 25, CityChain::kOfficer).applied());
    CHECK(send_death(world, id, kToday + 26, 0) == Code::last_day_wrong);
  }
}

TEST_CASE("version 4: a renewal comes back after a mistaken death", "[protocol4]") {
  const int debits = GENERATE(0, 1, 2);
  CityChain world(kCorrected);
  const PolicyId id = world.enrol(1, PremiumSource::own_account, 5);
  if (debits > 0) REQUIRE(world.premium("bureau", PremiumAnswer::debited, id).applied());
  PolicyState expected = world.policy(id);
  REQUIRE(send_death(world, id, kToday, kToday) == Code::applied);
  if (debits == 2) REQUIRE(world.premium("bureau", PremiumAnswer::returned, id).applied());
  if (debits == 0) CHECK(send_death(world, id, expected.to_day - 1, 0) == Code::last_day_wrong);
  REQUIRE(send_death(world, id, expected.to_day, 0) == Code::applied);
  if (debits > 0) expected.premium_source = PremiumSource::cash;
  expected.life.debited_by.reset();
  CHECK(world.policy(id) == expected);
  const ClassCount count = world.counts(kToday).front();
  CHECK(count.paid - count.cancelled == (debits > 0 ? 1U : 0U));
}

TEST_CASE("version 4: a program states for whom it reads", "[protocol4]") {
  VotingChain world(kFaulty);
  const RecordsRegister record = record_of(world, 1, "A");
  REQUIRE(world.run("A", record).applied());
  RecordsRead read = read_of(world, record.record, "A", {BasisKind::care, {}});
  read.asked_by = world.actor("A.auditor").member;
  const RecordsRead by_person = read;
  read.originator = world.named("A", SignedBy::member);
  read.mode = ReadMode::automatic;
  CHECK(world.run("A", read).code() == Code::content_malformed);

  world.upgrade();
  const RunOutcome outcome = world.run("A", read);
  REQUIRE(outcome.event<RecordWasRead>().has_value());
  const std::string fact =
      "stated\tasked_by\t" + read.asked_by->hex() + "\tinstitution " + world.institution("A").hex();
  CHECK(facts_text(outcome.leaf, {4, 480, kCorrected}).find(fact) != std::string::npos);
  CHECK(facts_text(outcome.leaf, {3, 480, kCorrected}).find("asked_by") == std::string::npos);
  CHECK(world.run("A.doctor", by_person).code() == Code::mode_contradicts_originator);
  read.asked_by = world.actor("B.auditor").member;
  CHECK(world.run("A", read).code() == Code::originator_unknown);
}

TEST_CASE("version 4: revoking an unconfirmed consent marks all future keys", "[protocol4]") {
  const std::uint16_t version = GENERATE(kFaulty, kCorrected);
  const bool is_confirmed = GENERATE(false, true);
  CityChain world(version);
  const PolicyId id = world.enrol(1);
  if (is_confirmed) world.confirm(id);
  PseudonymKeysState later;
  later.first_day = kToday + 200;
  later.evaluators.resize(kEvaluators);
  later.checks.resize(kEvaluators);
  later.confirmed = 0b111;
  world.state().write_as(keys::pseudonym_keys(later.first_day), later);
  ConsentRevoke revoke{{}, enrolment_consent(id), {}};
  revoke.employee = Originator{world.institution("bureau"), world.actor(CityChain::kOfficer).member,
                               SignedBy::institution};
  REQUIRE(world.run("bureau.attestor", revoke).applied());
  CHECK(stored_pseudonym_keys(world.state()).back().has_revocation ==
        (version == kCorrected && !is_confirmed));
}

}  // namespace baolian::contracts::test::corrected
