/// Letters to persons: their texts, the store that keeps them, and the program that sends them.
#include <unistd.h>

#include <chrono>
#include <filesystem>
#include <fstream>
#include <set>

#include "contracts/state.h"
#include "core/file.h"
#include "ledger/fixture.h"
#include "node/persons/correspondence/letter_store.h"
#include "node/persons/correspondence/letter_text.h"
#include "node/runtime/base/config.h"
#include "node/runtime/scheduling/program_run.h"
#include "node/test_store.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

using contracts::Language;
using ledger::test::numbered;
using ledger::test::TemporaryDirectory;

constexpr std::string_view kInsured = "999999198001010018";

bool contains(const std::string& text, std::string_view part) {
  return text.find(part) != std::string::npos;
}

Letter letter_of(std::uint64_t claim) {
  Letter out;
  out.claim = numbered<ClaimId>(claim);
  out.number = 1;
  out.person = kInsured;
  out.due = TimeMs{claim * 1'000};
  out.text_zh = "赔付 600.00 元\n";
  out.text_en = "600.00 CNY is paid\n";
  return out;
}

/// A hospital, an insurer and a bureau; `attestors` have a program that signs for persons.
class Members {
 public:
  explicit Members(std::set<std::string> attestors) {
    using ledger::InstitutionKind;
    genesis_.attestor_kinds = {InstitutionKind::hospital, InstitutionKind::medical_insurance};
    add(1, "医院", InstitutionKind::hospital, attestors);
    add(2, "保险", InstitutionKind::insurer, attestors);
    add(3, "医保局", InstitutionKind::medical_insurance, attestors);
  }
  ServiceCounters at(std::uint64_t now = 50) const {
    return service_counters({ledger::first_members(genesis_).institutions(),
                             genesis_.attestor_kinds, state_, TimeMs{now}},
                            numbered<InstitutionId>(1), numbered<InstitutionId>(2));
  }

 private:
  void add(std::uint64_t number, const std::string& name, ledger::InstitutionKind kind,
           const std::set<std::string>& attestors) {
    ledger::Institution out;
    out.id = numbered<InstitutionId>(number);
    out.name = name;
    out.kinds = {kind};
    ledger::Member member;
    member.id = numbered<MemberId>(number);
    member.kind = ledger::MemberKind::system;
    member.signing_key = numbered<PublicKey>(number);
    member.roles = {attestors.contains(name) ? ledger::Role::attestor : ledger::Role::gateway};
    member.valid_to = TimeMs{100};
    out.members = {member};
    genesis_.institutions.push_back(out);
    state_.write_as(contracts::keys::institution(out.id),
                    contracts::InstitutionState{{}, name, out.kinds, ""});
    state_.write_as(contracts::keys::member(member.signing_key),
                    contracts::MemberState{{}, out.id, member});
  }

  class Nothing final : public ledger::StateReader {
   public:
    std::optional<Bytes> read(BytesView) const override { return std::nullopt; }
    std::vector<ledger::KeyValue> scan(const ledger::KeyRange&, std::size_t) const override {
      return {};
    }
  };
  ledger::Genesis genesis_;
  Nothing nothing_;
  ledger::StateOverlay state_{nothing_};
};

TEST_CASE("counters: persons are sent to those that have a valid attestor", "[letter]") {
  const ServiceCounters both = Members({"医院", "保险", "医保局"}).at();
  CHECK(both.requests.text(Language::zh) == "就医医院的服务窗口或医保局的服务窗口");
  CHECK(both.letters.text(Language::zh) == "保险的服务网点、就医医院的服务窗口或医保局的服务窗口");
  CHECK(both.papers.text(Language::zh) == both.letters.text(Language::zh));

  const Members bureau_only({"医保局"});
  CHECK(bureau_only.at().requests.text(Language::zh) == "医保局的服务窗口");
  CHECK(bureau_only.at().letters.text(Language::zh) == both.letters.text(Language::zh));
  CHECK(bureau_only.at(100).requests.empty());  // its membership is over
}

struct Book {
  Book() { restart(); }
  void restart() {
    book.reset();
    store.reset();
    store = test::open_store(data.path());
    book = std::make_unique<LetterStore>(*store);
  }

  TemporaryDirectory data;
  std::unique_ptr<LocalStore> store;
  std::unique_ptr<LetterStore> book;
};

LetterFacts facts() {
  LetterFacts out;
  out.claim = numbered<ClaimId>(1);
  out.person = kInsured;
  out.insurer = "示例保险公司";
  out.day = 20'514;
  out.review_ms = 15ULL * 86'400'000;
  out.counters.requests = {"", true, "示例医保局"};
  out.counters.papers = {"示例保险公司", true, "示例医保局"};
  return out;
}

TEST_CASE("letter: it says which claim, the decision, and how to have people look at it",
          "[letter]") {
  const std::string zh = letter_text(facts(), "本次赔付 0.00 元。\n", Language::zh);
  INFO(zh);
  CHECK(contains(zh, "示例保险公司理赔决定通知书\n"));
  CHECK(contains(zh, "日期：2026-03-02\n"));
  CHECK(contains(zh, "理赔编号：" + numbered<ClaimId>(1).hex().substr(0, 12) + "\n"));
  CHECK(contains(zh, "本次赔付 0.00 元。\n"));
  CHECK(contains(zh, "到就医医院的服务窗口或示例医保局的服务窗口，要求由工作人员复核"));
  CHECK(contains(zh, "没有截止日期"));
  CHECK(contains(zh, "15 天"));
  CHECK(contains(zh, "致：********0018"));
  CHECK_FALSE(contains(zh, kInsured));
  CHECK(is_utf8(zh));
  const std::string en = letter_text(facts(), "Nothing is paid.\n", Language::en);
  INFO(en);
  CHECK(contains(en, "the hospital that treated you or 示例医保局 (counter)"));
  CHECK(contains(en, "within 15 days"));
  CHECK_FALSE(contains(zh + en, "{}"));
}

TEST_CASE("letter: a question for papers names the day and the counters that take them",
          "[letter]") {
  LetterFacts asked = facts();
  asked.paper_day = 20'574;
  const std::string zh = letter_text(asked, "请补充上述材料。\n", Language::zh);
  INFO(zh);
  CHECK(contains(zh, "补充材料通知书"));
  CHECK(contains(zh,
                 "请在 2026-05-01 之前把材料交到示例保险公司的服务网点、就医医院的服务窗口或"
                 "示例医保局的服务窗口。"));
  CHECK_FALSE(contains(zh, "复核"));
}

TEST_CASE("letter: its conclusion says whether the decision pays", "[letter]") {
  contracts::Decision decision;
  const auto text = [&] {
    LetterFacts decided = facts();
    decided.conclusion = conclusion_of(decision);
    return letter_text(decided, "产品：甲\n结论：审核完毕\n其余\n", Language::zh);
  };
  decision.outcome = contracts::Outcome::payable;
  CHECK(contains(text(), "\n结论：本次不予赔付\n其余\n"));
  decision.payable = 100;
  CHECK(contains(text(), "\n结论：予以赔付\n"));
}

TEST_CASE("letter: without a counter that speaks for persons no review is offered", "[letter]") {
  LetterFacts alone = facts();
  alone.counters.requests = {};
  CHECK_FALSE(contains(letter_text(alone, "x\n", Language::zh), "复核"));
  CHECK(CounterSet{}.text(Language::zh).empty());
}

TEST_CASE("letter: waits until it was given, and is found afterwards", "[letter]") {
  Book it;
  for (const std::uint64_t claim : {1ULL, 2ULL, 3ULL}) {
    it.book->keep(numbered<Hash>(claim), letter_of(claim));
  }
  Letter given = letter_of(2);
  given.handover = Handover{};
  given.handover->form = "R-1";
  it.book->give(numbered<Hash>(2), given);
  it.book->give(numbered<Hash>(2), letter_of(2));
  for (int run = 0; run < 2; ++run) {
    CHECK(it.book->is_waiting(numbered<Hash>(1)));
    CHECK_FALSE(it.book->is_waiting(numbered<Hash>(2)));
    CHECK(it.book->is_given(numbered<Hash>(2)));
    CHECK(it.book->find(numbered<Hash>(2)).value().handover->form == "R-1");
    CHECK(it.book->find(numbered<Hash>(9)).error().code == Errc::not_found);
    const auto waiting = it.book->waiting(Hash{}, 10).value();
    REQUIRE(waiting.size() == 2);
    CHECK(waiting[0].person == "********0018");
    CHECK(it.book->waiting(waiting[0].decision, 10)->size() == 1);
    CHECK(it.book->waiting(Hash{}, 1)->size() == 1);
    it.restart();
  }
  it.book->drop(numbered<Hash>(3), letter_of(3));
  CHECK(it.book->claims_waiting([](const ClaimId&) { return true; }).value() ==
        std::vector{letter_of(1).claim});
  CHECK(it.book->find(numbered<Hash>(3)).error().code == Errc::not_found);
  for (const auto& file : std::filesystem::directory_iterator(it.data.path() + "/local")) {
    const Bytes bytes = files::read_file(file.path().string()).value();
    CHECK_FALSE(contains(std::string(as_text(bytes)), kInsured));
    CHECK_FALSE(contains(std::string(as_text(bytes)), "600.00"));
  }
}

TEST_CASE("letter: a given one stays given when a backup brings the waiting one back", "[letter]") {
  Book it;
  for (const std::uint64_t claim : {1ULL, 2ULL, 3ULL}) {
    if (claim != 2) it.book->give(numbered<Hash>(claim), letter_of(claim));
    it.store->put(kWaitingLetters, numbered<Hash>(claim), letter_of(claim));
  }
  CHECK_FALSE(it.book->is_waiting(numbered<Hash>(1)));
  CHECK(it.book->decisions_waiting(Hash{}, 1).value() == std::vector{numbered<Hash>(2)});
  it.book->give(numbered<Hash>(1), letter_of(1));
  CHECK_FALSE(it.store->has(kWaitingLetters, numbered<Hash>(1)));
}

Result<Config> config_with(const std::string& line) {
  return parse_config("institution = \"" + numbered<InstitutionId>(1).hex() +
                          "\"\ndata_directory = \"d\"\ngenesis = \"g\"\nkeystore = \"k\"\n" + line,
                      "/etc");
}

TEST_CASE("letter: the configuration names a program that can be run", "[letter][program]") {
  const Config config = config_with(
                            "letter_program = [\"/bin/sh\", \"-c\", \"cat 寄信\"]\n"
                            "letter_program_limit = \"2m\"\n")
                            .value();
  CHECK(config.letter_program == std::vector<std::string>{"/bin/sh", "-c", "cat 寄信"});
  CHECK(config.letter_program_limit_ms == 120'000);
  CHECK(config_with("").value().letter_program.empty());
  for (const std::string wrong :
       {"\"/bin/sh -c x\"", "[\"sh\"]", "[\"/bin/sh\", 1]", "7", "[\"/nowhere/at-all\"]"}) {
    const auto refused = config_with("letter_program = " + wrong + "\n");
    CAPTURE(wrong);
    REQUIRE_FALSE(refused.has_value());
    CHECK(refused.error().code == Errc::config_invalid);
    CHECK(contains(refused.error().context, "letter_program"));
  }
}

struct Run {
  Result<void> shell(const std::string& script, std::string_view input = "",
                     std::uint64_t limit_ms = 60'000) {
    return run_program({"/bin/sh", "-c", script, "sh", data.path()}, as_bytes(input), limit_ms,
                       stopping);
  }
  TemporaryDirectory data;
  std::atomic<bool> stopping{false};
};

TEST_CASE("program: gets its input, and only exit code 0 is a success", "[letter][program]") {
  Run run;
  const std::string letter(300'000, 'x');  // more than a pipe holds
  REQUIRE(run.shell("cat > \"$1/got\"", letter).has_value());
  CHECK(as_text(files::read_file(run.data.path() + "/got").value()) == letter);
  CHECK(run.shell("exit 0", letter).has_value());  // does not read it
  const auto failed = run.shell("exit 7");
  REQUIRE_FALSE(failed.has_value());
  CHECK(failed.error().context == "exit code 7");
  CHECK(run.shell("kill -TERM $$").error().context == "ended by signal 15");
  // QEMU cannot tell the parent that a program did not start.
  if (std::getenv("BAOLIAN_EMULATED") == nullptr) {
    CHECK(run_program({"/nowhere/at-all"}, {}, 1'000, run.stopping).error().code ==
          Errc::not_found);
  }
}

TEST_CASE("program: no shell reads its arguments", "[letter][program]") {
  Run run;
  const std::string path = run.data.path() + "/$(x);y";
  REQUIRE(run_program({"/usr/bin/touch", path}, {}, 60'000, run.stopping).has_value());
  CHECK(std::filesystem::exists(path));
}

TEST_CASE("program: one that hangs is ended with what it started", "[letter][program]") {
  Run run;
  const std::string script = "sleep 300 & echo $! > \"$1/child\"; wait";
  const auto late = run.shell(script, "", 2'000);
  REQUIRE_FALSE(late.has_value());
  CHECK(late.error().code == Errc::timed_out);
  const std::string child(as_text(files::read_file(run.data.path() + "/child").value()));
  const std::string status = "/proc/" + child.substr(0, child.size() - 1) + "/cmdline";
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(30);
  const auto is_running = [&] {  // a zombie has no command line
    std::ifstream words(status);
    return words.get() != std::ifstream::traits_type::eof();
  };
  while (is_running()) REQUIRE(std::chrono::steady_clock::now() < deadline);
  run.stopping = true;
  CHECK(run.shell("sleep 300").error().context == "the node stops");
}

TEST_CASE("program: inherits no file of the node", "[letter][program]") {
  Run run;
  const int kept = ::dup(0);  // without close-on-exec, as a library may leave one
  REQUIRE(kept > 2);
  REQUIRE(run.shell("ls /proc/$$/fd > \"$1/open\"").has_value());
  ::close(kept);
  const std::string open(as_text(files::read_file(run.data.path() + "/open").value()));
  CAPTURE(open);
  CHECK_FALSE(contains("\n" + open, "\n" + std::to_string(kept) + "\n"));
}

}  // namespace
}  // namespace baolian::node
