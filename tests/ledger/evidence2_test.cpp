/// Evidence of version 2: the summary, names with a state proof, statements on persons, verdicts.
#include "core/prng.h"
#include "ledger/evidence/evidence.h"
#include "ledger/evidence/evidence_report.h"
#include "ledger/evidence_fixture.h"
#include "ledger/make_evidence.h"
#include "support/catch.h"

using namespace baolian;
using namespace baolian::ledger;
using namespace baolian::ledger::test;

namespace {

constexpr std::uint16_t kVersion = 2;
const Pseudonym kPseudonym = numbered<Pseudonym>(77);

/// The first institution is a hospital and a bureau; its first member attests.
SignedNetwork network_with_bureau() {
  SignedNetwork network = make_signed_network();
  Institution& bureau = network.genesis.institutions.front();
  bureau.kinds = {InstitutionKind::hospital, InstitutionKind::medical_insurance};
  bureau.members.front().roles = {Role::attestor};
  return network;
}
constexpr std::uint64_t kBureauSeed = 1001;

LogId person_log() {
  return {LogKind::reads_of_subject, crypto::digest({as_bytes(crypto::domain::kSubjectLog),
                                                     InstitutionId{}.view(), kPseudonym.view()})};
}

/// Three readings about a person in the blocks 1 to 3, and an institution that joined in block 2.
struct PersonChain : EvidenceChain {
  const InstitutionId joined = numbered<InstitutionId>(9000);

  PersonChain() : EvidenceChain(network_with_bureau()) {
    append_block(person_log(), kCreatedMs + 1000, 1);
    BlockBuilder builder(*chain, TimeMs{kCreatedMs + 2000});
    builder.append_to(person_log(), builder.add_transaction(1));
    builder.write(as_text(fake_reader().institution_key(joined)), "新机构");
    append_block(builder.take());
    append_block(person_log(), kCreatedMs + 3000, 1);
    append_block(log_of(kReads, 8), kCreatedMs + 4000, 1);
    certify_newest();
  }

  Verification verify(std::string_view file) const {
    return verify_evidence(file, network.genesis, crypto::verifier(), reader());
  }
  /// As fake_reader(), with the joined institution as reader of every operation.
  FactReader reader() const {
    FactReader out = fake_reader();
    out.facts = [id = joined](const OperationLeaf&, const FactForm&) -> Result<std::vector<Fact>> {
      return std::vector<Fact>{{.name = "operation", .value = "records.read"},
                               {.name = "reader", .value = id.hex()}};
    };
    return out;
  }
  PersonStatement statement() const {
    return state_person(chain->chain_id(), {}, kPseudonym, "330200197001010018",
                        TimeMs{kCreatedMs + 3500}, *ed25519_signer(kBureauSeed));
  }
  std::string file(std::optional<PersonStatement> person) const {
    auto draft = draft_log_evidence(*chain, person_log(), TimeMs{0}, TimeMs{kCreatedMs + 4000},
                                    reader(), kVersion);
    REQUIRE(draft.has_value());
    if (person) {
      REQUIRE(draft->add_person(*person, *chain, crypto::verifier()).has_value());
    }
    auto text = finish_evidence(*chain, *draft);
    REQUIRE(text.has_value());
    return *text;
  }
};

std::size_t count_passed_flips(const PersonChain& chain, const std::string& file) {
  Prng prng(20261122);
  std::size_t passed = 0;
  for (int i = 0; i < 1000; ++i) {
    std::string flipped = file;
    const auto at = static_cast<std::size_t>(prng.below(file.size()));
    flipped[at] = static_cast<char>(flipped[at] ^ (1 << prng.below(8)));
    if (chain.verify(flipped).ok) ++passed;
  }
  return passed;
}

}  // namespace

TEST_CASE("evidence 2: the summary has five lines and names whose list it is", "[evidence]") {
  const PersonChain chain;
  const Verification open = chain.verify(chain.file(chain.statement()));
  INFO((open.failure() == nullptr ? "" : open.failure()->what + open.failure()->detail));
  REQUIRE(open.ok);
  CHECK(open.verdict == Verdict::holds);
  const EvidenceReport english(open.shown, chain.network.genesis, Language::en);
  const auto lines = english.summary();
  REQUIRE(lines.size() == 5);
  CHECK(lines[0] == "Proved: accesses to data about a person, 3 in all.");
  CHECK(lines[1].find("330200197001010018") != std::string::npos);
  CHECK(lines[1].find("This is a statement of") != std::string::npos);
  CHECK(lines[3].starts_with("Complete: yes"));
  const auto rows = english.rows();
  REQUIRE(rows.size() == 3);
  CHECK(rows[0][0] == "2023-11-15 06:13:21+08:00");
  CHECK(rows[0][1] == "新机构");
  const EvidenceReport chinese(open.shown, chain.network.genesis, Language::zh);
  CHECK(chinese.summary()[0] == "证明内容：对一名个人信息的访问，共 3 项。");

  PersonStatement sealed = chain.statement();
  sealed.number.reset();
  const std::string file = chain.file(sealed);
  CHECK(file.find("330200197001010018") == std::string::npos);
  const Verification closed = chain.verify(file);
  REQUIRE(closed.ok);
  CHECK(closed.words[1].en.find("sealed") != std::string::npos);
  const Verification unnamed = chain.verify(chain.file(std::nullopt));
  REQUIRE(unnamed.ok);
  CHECK(unnamed.words[1].en.find("does not name") != std::string::npos);
}

TEST_CASE("evidence 2: every flipped bit is found", "[evidence]") {
  const PersonChain chain;
  CHECK(count_passed_flips(chain, chain.file(chain.statement())) == 0);
  const auto operation =
      make_operation_evidence(*chain.chain, Height{2}, 0, chain.reader(), kVersion);
  REQUIRE(operation.has_value());
  REQUIRE(chain.verify(*operation).ok);
  CHECK(count_passed_flips(chain, *operation) == 0);
  const auto state = make_state_evidence(*chain.chain, as_bytes("member/a"), kVersion);
  REQUIRE(state.has_value());
  REQUIRE(chain.verify(*state).ok);
  CHECK(count_passed_flips(chain, *state) == 0);
}

TEST_CASE("evidence 2: a statement on a person holds only from a bureau and for his list",
          "[evidence]") {
  const PersonChain chain;
  const Genesis& genesis = chain.network.genesis;
  const auto is_accepted = [&](const PersonStatement& statement, const LogId& log) {
    return check_person_statement(statement, log, genesis, chain.chain->chain_id(),
                                  crypto::verifier())
        .has_value();
  };
  CHECK(is_accepted(chain.statement(), person_log()));
  CHECK_FALSE(is_accepted(chain.statement(), log_of(LogKind::reads_of_subject, 7)));
  CHECK_FALSE(is_accepted(chain.statement(), {LogKind::reads_of_record, person_log().id}));
  const auto by = [&](std::uint64_t seed, std::uint64_t at) {
    return state_person(chain.chain->chain_id(), {}, kPseudonym, "1", TimeMs{at},
                        *ed25519_signer(seed));
  };
  CHECK_FALSE(is_accepted(by(5, kCreatedMs), person_log()));  // nobody's key
  const TimeMs end = genesis.institutions.front().members.front().valid_to;
  CHECK_FALSE(is_accepted(by(kBureauSeed, end.value), person_log()));
  PersonStatement other = chain.statement();
  other.number->number = "330200197001010026";
  CHECK_FALSE(is_accepted(other, person_log()));
  other = chain.statement();
  other.link.made_at = TimeMs{kCreatedMs};
  CHECK_FALSE(is_accepted(other, person_log()));
  // Version 1 has no place for it.
  auto draft = draft_log_evidence(*chain.chain, person_log(), TimeMs{0}, TimeMs{kCreatedMs + 4000},
                                  chain.reader());
  REQUIRE(draft.has_value());
  CHECK(draft->add_person(chain.statement(), *chain.chain, crypto::verifier()).error().code ==
        Errc::bad_argument);
}

TEST_CASE("evidence 2: names that are not in the genesis are proved by the state", "[evidence]") {
  const PersonChain chain;
  const auto evidence = parse_evidence(chain.file(std::nullopt));
  REQUIRE(evidence.has_value());
  REQUIRE(evidence->added.names.has_value());
  CHECK(evidence->added.names->institutions.front().name == "新机构");
  Evidence renamed = *evidence;
  renamed.added.names->institutions.front().name = "别的机构";
  const Verification forged = chain.verify(evidence_text(renamed));
  REQUIRE_FALSE(forged.ok);
  CHECK(forged.failure()->what == "the names are those of the state");
  // The operation is of block 2, the name of the newest block: two headers in one history.
  const auto old = make_operation_evidence(*chain.chain, Height{2}, 0, chain.reader(), kVersion);
  REQUIRE(old.has_value());
  CHECK(chain.verify(*old).ok);
}

TEST_CASE("evidence 2: a file that does not verify is called what it is", "[evidence]") {
  const PersonChain chain;
  const std::string file = chain.file(std::nullopt);
  const auto verdict = [&](std::string text) { return chain.verify(text).verdict; };
  std::string changed = file;
  changed[file.find("Proved: ")] = 'p';
  CHECK(verdict(changed) == Verdict::changed);
  CHECK(verdict(file.substr(0, file.size() / 2)) == Verdict::incomplete);
  CHECK(verdict("{\"a\": 1}\n") == Verdict::no_evidence);
  std::string newer = file;
  const std::string version = "\"version\": 2,\n \"words\"";
  newer.replace(newer.find(version), version.size(), "\"version\": 5,\n \"words\"");
  CHECK(verdict(newer) == Verdict::newer_version);
  Genesis other = chain.network.genesis;
  other.name = "another chain";
  CHECK(verify_evidence(file, other, crypto::verifier(), chain.reader()).verdict ==
        Verdict::other_genesis);
  std::string foreign = file;
  const std::size_t id = foreign.find("\"chain_id\": \"") + 13;
  foreign[id] = foreign[id] == '0' ? '1' : '0';
  CHECK(verdict(foreign) == Verdict::changed);
}

TEST_CASE("evidence 3: a list about a person says which accesses it lacks", "[evidence]") {
  const PersonChain chain;
  const auto complete = [&](const LogId& log, std::uint16_t version) {
    const auto file = make_log_evidence(*chain.chain, log, TimeMs{0}, TimeMs{kCreatedMs + 4000},
                                        chain.reader(), version);
    REQUIRE(file.has_value());
    const Verification verification = chain.verify(*file);
    REQUIRE(verification.ok);
    CHECK(verification.shown.words[3].text >= 135);  // old files are shown in the newest words
    return verification.words[3].en;
  };
  LogId unused = person_log();
  unused.kind = LogKind::denials_of_subject;
  CHECK(complete(person_log(), 2).starts_with("Complete: yes. "));
  CHECK(complete(person_log(), 3).starts_with("Complete: yes, with two exceptions. "));
  CHECK(complete(unused, 3).find("A mistyped id gives the same answer") != std::string::npos);
}

TEST_CASE("evidence 2: a file of version 1 is shown in the newest words", "[evidence]") {
  const PersonChain chain;
  const auto file = make_log_evidence(*chain.chain, person_log(), TimeMs{0},
                                      TimeMs{kCreatedMs + 4000}, chain.reader());
  REQUIRE(file.has_value());
  const Verification old = chain.verify(*file);
  REQUIRE(old.ok);
  CHECK(old.words.front().en.starts_with("Question: "));
  CHECK(old.question_text == old.words.front().en);
  CHECK(old.shown.words.front().en.starts_with("Proved: "));
  const Verification now = chain.verify(chain.file(std::nullopt));
  REQUIRE(now.ok);
  CHECK(now.question_text == old.question_text);
}
