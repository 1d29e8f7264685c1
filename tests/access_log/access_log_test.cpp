#include <fstream>
#include <random>
#include <set>
#include <sstream>

#include "formats/access_log/intake.h"
#include "formats/access_log/lists.h"
#include "formats/access_log/log_time.h"
#include "formats/access_log/unreadable_lines.h"
#include "support/catch.h"

namespace baolian::access_log {
namespace {

constexpr std::int16_t kZone = 480;
const std::string kHeading = "id,time,reader,patient,action\n";

TimeMs at(std::string_view text) { return read_time(text, kZone).value().at; }
Log log_of(const std::string& text) { return *read_log(text, {kZone}); }

std::string example(const std::string& name) {
  std::ostringstream out;
  out << std::ifstream(BAOLIAN_SOURCE_DIR "/examples/access-logs/" + name).rdbuf();
  return out.str();
}

std::string replaced(std::string text, const std::string& from, const std::string& to) {
  return text.replace(text.find(from), from.size(), to);
}

std::string framed(const std::string& xml) {
  const std::string message = "<85>1 - host app - - [meta sequenceId=\"7\"] " + xml;
  return std::to_string(message.size()) + " " + message;
}

struct Receiver {
  std::set<Hash> known;
  TimeMs complete_until;
  Intake take(const Log& log) {
    return take_in(log, {at("2026-12-15 12:00"),
                         kZone,
                         {"urn:oid:2.16.156.10011.1.3"},
                         [](const std::string& id) { return id == "X" ? "" : id; },
                         [this](TimeMs, const Hash& id) { return !known.insert(id).second; },
                         complete_until});
  }
  Counts counts(const std::string& text) { return take(log_of(text)).counts; }
};

TEST_CASE("packed lines keep every member, also in a copy and after a replacement") {
  const auto members = [](const Line& one) {
    return std::tuple(one.place, one.text, one.number, one.event, one.time, one.login,
                      one.is_program, one.kind, one.patients, one.origin, one.defect);
  };
  std::vector<Line> plain(1);
  for (const std::size_t size : {0U, 127U, 128U, 16'384U, 70'000U, 1U}) {
    plain.push_back({size,
                     std::string(size, '\xFF'),
                     "7",
                     identity_of({}, "event"),
                     TimeMs{0 - size},
                     "D1",
                     true,
                     Kind::copied,
                     {{"P", ""}, {"Q", "9"}},
                     std::make_shared<Origin>(),
                     "defect"});
  }
  Lines packed;
  for (const Line& line : plain) packed.push_back(line);
  packed.replace(1, plain[1] = plain[5]);
  const Lines copy = packed;
  packed = {};
  CHECK(std::ranges::equal(copy, plain, {}, members, members));
}

TEST_CASE("a table whose accesses all lack the patient is refused") {
  const auto is_read = [](const std::string& rest) {
    const std::string row = "2026-12-04 14:05,D1," + rest + "\n";
    return read_log("time,reader,action,patient\n" + row + row, {}).has_value();
  };
  CHECK_FALSE(is_read("查看,"));
  CHECK(is_read("查看,P1"));
  CHECK(is_read("登录,"));
}

TEST_CASE("times of logs have many spellings and one meaning") {
  for (const char* text :
       {"2026-12-04T06:05:00Z", "2026/12/4 14:05", "2026年12月4日 下午2:05", "20261204140500",
        "2026-12-04 2:05:00 PM", "2026-12-04 14:05:00.000000+08", "2026-12-04 01:05 -0500",
        "2026-12-04 14:05 CST", "Fri Dec 04 14:05:00 CST 2026", "2026-12-04　１４：０５"}) {
    INFO(text);
    CHECK(at(text).value == 1'796'364'300'000);
  }
  for (const char* text : {"", "2026-12-04", "04/12/2026 14:05", "2026-02-30 1:00",
                           "2026-12-04 24:00", "2026-12-04 14:05 EST", "46360.58"}) {
    INFO(text);
    CHECK_FALSE(read_time(text, kZone));
  }
  CHECK_FALSE(read_time("2026-12-04 14:05 CST", 0));
}

TEST_CASE("each line of a log has one fate") {
  CHECK(Receiver().counts(
            "title\n" + kHeading +
            "1,2026-11-14 00:00,a,P,R\n1,2026-11-14 00:00,a,P,R\n2,2026-11-13 23:59,a,P,R\n"
            "3,2026-12-15 12:01,a,P,R\n4,2026-12-15 11:00,a,X,R\n5,2026-12-15 11:00,a,P,查看失败\n"
            "6,yesterday,a,P,R\n7,2026-12-15 11:00,\"a,P,R\n8,2026-12-15 11:00,a,P,R\n9,2026-12-15 "
            "11:00,a,P") == Counts{2, 1, 1, 1, 1, 1, 3});
}

TEST_CASE("a line that is too old is lost once, and closes no gap") {
  const Log log = log_of(kHeading + "1,2026-11-01 08:00,a,P,R\n2,2026-11-02 08:00,a,P,R\n");
  Receiver node;
  const auto lost_and_numbers = [&] {
    const Intake intake = node.take(log);
    return std::pair(intake.lost, intake.numbers.size());
  };
  using Found = decltype(lost_and_numbers());
  CHECK(lost_and_numbers() == Found{0, 2});  // the log begins later
  node.complete_until = at("2026-11-01 12:00");
  CHECK(lost_and_numbers() == Found{1, 1});
  node.complete_until = at("2026-11-02 08:00");
  CHECK(lost_and_numbers() == Found{0, 0});
}

TEST_CASE("a line is recognized in another export, and a reused number is not") {
  Receiver node;
  CHECK(node.counts(kHeading + "007,2026-12-15 08:01:30,a,0012,R").accesses == 1);
  CHECK(node.counts("patient;ID;time;reader\r\n12;7;2026/12/15 8:01;A").repeated == 1);
  CHECK(node.counts(kHeading + "0.007,2026-12-15 08:01,a,0012" + '\0' + ",R").repeated == 1);
  CHECK_FALSE(read_log(kHeading + "7.0E+15,2026-12-15 08:01,a,0012,R", {kZone}));
  CHECK(node.counts(kHeading + "007,2026-12-15 09:30:00,a,0012,R").accesses == 1);
  CHECK(node.counts("time,reader,patient,what\n2026-12-15 08:01,a,P,x\n2026-12-15 08:01,a,P,y")
            .accesses == 2);
  CHECK(node.counts("what\ttime\treader\tpatient\ny\t2026-12-15T00:01Z\ta\tP").repeated == 1);
}

TEST_CASE("lines that share a number count if reader or action differ") {
  CHECK(Receiver().counts(kHeading + "5,2026-12-15 08:01,04,P,R\n5,2026-12-15 08:01,04,P,打印\n"
                                     "5,2026-12-15 08:01,09,P,打印\n5,2026-12-15 08:01,4,P,R") ==
        Counts{3, 1});
}

TEST_CASE("the first filled one of several columns counts") {
  const Log log = log_of(
      "time,操作人,工号,门诊号,住院号\n2026-12-15 08:01,a,b,P,Q\n2026-12-15 08:01,a,NULL,P,");
  CHECK(log.lines.at(0).login + log.lines.at(0).patients.at(0).id == "BQ");
  CHECK(log.lines.at(1).login + log.lines.at(1).patients.at(0).id == "AP");
}

TEST_CASE("an access without a patient is missing until it is corrected") {
  const std::string first = kHeading + "1,2026-12-15 08:00,a,P,R\n";
  const std::string second = "2,2026-12-15 08:01,a,,";
  for (const char* action : {"查看", "打印", "修改", "注销医嘱"}) {
    const Intake intake = Receiver().take(log_of(first + second + action));
    CHECK((intake.counts.unreadable == 1 && intake.counts.ignored == 0));
    CHECK_THAT(intake.notes.at(0), Catch::Contains("line 3: it names no patient"));
  }
  for (const char* action : {"登录", "用户登录", "修改密码", "查询", "查看失败"})
    CHECK(Receiver().counts(first + second + action).ignored == 1);
  CHECK(log_of("time,reader,patient,action,outcome\n2026-12-15 08:01,a,,R,失败").unreadable == 0);
  for (const std::string& text : {first + second + "R", kHeading + second + "R"}) {
    UnreadableLines missing;
    for (int sent = 0; sent < 2; ++sent)
      missing.follow(*read_log(text, {kZone, {}, true}), at("2026-12-15 12:00"));
    CHECK(missing.lines.size() == 1);
    missing.follow(log_of(replaced(text, ",,", ",Q,")), at("2026-12-15 12:00"));
    CHECK(missing.lines.empty());
  }
}

TEST_CASE("a comment before AuditEvents is named") {
  for (const std::string comment : {"# export\n", "// export\n", "/* export */", "导出\n"}) {
    const auto log = read_log(comment + R"({"resourceType":"AuditEvent"})", {kZone});
    REQUIRE(!log);
    CHECK_THAT(log.error().context, Catch::Contains("begins with a comment"));
  }
}

TEST_CASE("a part of a word hides no access") {
  const auto fate = [](const std::string& cells) {
    const Log log = log_of("time,reader,patient,action,outcome\n2026-12-15 08:01,a,P," + cells);
    const Line& line = log.lines.at(0);
    return std::string(line.patients.empty() ? "ignored" : enum_name(line.kind)) +
           (log.notes.empty() ? "" : ", noted");
  };
  CHECK(fate("注销,") == "ignored");
  CHECK(fate("注销医嘱,") == "opened, noted");
  CHECK(fate("会诊拒绝,") == "opened, noted");
  CHECK(fate("单点登录调阅,未拒绝") == "opened");
  CHECK(fate("查询结果导出,") == "copied, noted");
  CHECK(fate("查询（导出）,") == "copied, noted");
  CHECK(fate("查看,未成功") == "ignored");
}

TEST_CASE("two stray quotation marks do not join rows") {
  const auto counts = [](const char* rows) {
    return Receiver().counts(std::string("time,reader,patient,text\n2026-12-15 08:01,a,P,\"x\n") +
                             rows);
  };
  CHECK(counts("2026-12-15 08:02,a,P,y\n2026-12-15 08:03,a,P,5\"") ==
        Counts{.accesses = 2, .unreadable = 1});
  CHECK(counts("y, z\"") == Counts{.accesses = 1});
}

TEST_CASE("other headings and actions can be named") {
  const std::string text = "time,账号,patient,action\n2026-12-15 08:01,a,P,审核";
  CHECK_THAT(read_log(text, {kZone}).error().context, Catch::Contains("HEADING=reader"));
  CHECK(read_log(text, {kZone, {"账号=reader"}})->notes.size() == 1);
  CHECK(read_log(text, {kZone, {"账号=reader", "审核=changed"}})->lines.at(0).kind ==
        Kind::changed);
  CHECK_FALSE(read_log(text, {kZone, {"账号=nobody"}}));
}

TEST_CASE("an AuditEvent is the same alone, in a Bundle and in XML") {
  const std::string event = example("audit_event.json");
  const std::string bundle = R"({"resourceType":"Bundle","entry":[{"resource":)" + event + "}]}";
  CHECK(Receiver().counts(event + "{\"cut off\n" + bundle) ==
        Counts{.accesses = 1, .repeated = 1, .unreadable = 1});
  const std::string xml =
      "<AuditEvent xmlns='http://hl7.org/fhir'><action value='U'/><recorded "
      "value='2026-12-14T02:12:31Z'/>"
      "<agent><who><reference value='Practitioner/linsl'/></who><requestor value='true'/></agent>"
      "<entity><what><reference "
      "value='http://emr/Patient/ZY2041/_history/2'/></what></entity></AuditEvent>";
  for (const std::string& text : {event, xml}) {
    const Line line = log_of(text).lines.at(0);
    CHECK(line.login == "LINSL");
    CHECK(first_id(line.patients.at(0).id) == "ZY2041");
    CHECK(line.kind == Kind::changed);
    CHECK(line.time == at("2026-12-14 10:12:31"));
  }
  CHECK_FALSE(read_log(R"({"resourceType":"Patient"})", {kZone}));
}

TEST_CASE("an audit message names a person or a program") {
  const std::string xml =
      replaced(example("audit_message.xml"), "UserID=", "UserTypeCode='2' UserID=");
  const Line line = log_of(framed(xml)).lines.at(0);
  CHECK((line.is_program && line.kind == Kind::copied && line.number == "7" &&
         line.origin->source == "pacs"));
  const std::string user =
      "<ParticipantObjectIdentification ParticipantObjectID='he' "
      "ParticipantObjectTypeCodeRole='6'/>";
  const Line named = log_of(replaced(xml, "</AuditMessage>", user + "</AuditMessage>")).lines.at(0);
  CHECK((named.login == "HE" && !named.is_program));
  CHECK(log_of(replaced(xml, "Indicator=\"0", "Indicator=\"4")).lines.at(0).patients.empty());
}

TEST_CASE("a syslog message is taken only when it is complete") {
  for (const std::string_view whole : {"10 <85>1 text", "<85>1 text\n"}) {
    for (std::size_t size = 0; size <= whole.size(); ++size) {
      std::string_view stream = whole.substr(0, size);
      CHECK(take_syslog_message(stream, false)->value_or("") ==
            (size < whole.size() ? "" : "<85>1 text"));
    }
  }
  std::string_view wrong = "99999999 <";
  CHECK_FALSE(take_syslog_message(wrong, false));
}

TEST_CASE("the parts of a log have its accesses, and damaged logs can be stored") {
  std::mt19937 random(1);
  const std::string xml = example("audit_message.xml");
  for (const std::string& text :
       {example("his.csv"), example("audit_event.json"), xml, framed(xml)}) {
    Receiver node;
    std::uint64_t accesses = 0;
    for (const std::string& part : split_log(log_of(text), 1))
      accesses += node.counts(part).accesses;
    CHECK((accesses > 0 && node.counts(text).repeated == accesses &&
           node.known.size() == 2 * accesses));
    for (int round = 0; round < 500; ++round) {
      std::string damaged = text;
      damaged.replace(random() % text.size(), random() % 9,
                      text.substr(random() % text.size(), random() % 9));
      const auto log = read_log(damaged, {kZone});
      if (!log) continue;
      for (const Access& one : Receiver().take(*log).accesses)
        REQUIRE(is_utf8(one.line->text + one.patient));
    }
  }
}

TEST_CASE("gaps in log numbers open and close") {
  LogNumbers numbers;
  CHECK_FALSE(numbers.missing());
  numbers.add({{1, 500, 510}, {2, 514, 520}});
  CHECK(numbers.missing() == 3U);
  numbers.add({{1, 511, 511}, {2, 512, 513}});
  CHECK(numbers.missing() == 0U);
  numbers.add({{3, 1, 9}, {4, 1, 4}, {4, 6, 7}});  // each day begins again
  CHECK(numbers.missing() == 1U);
  std::vector<NumberRun> sparse;
  for (std::uint64_t n = 1; n <= 5000; ++n) sparse.push_back({5, 2 * n, 2 * n});
  numbers.add(sparse);
  CHECK((numbers.missing() == 5000U && numbers.runs.size() == LogNumbers::kRunsMax));
  CHECK(counter_of("L197001020007", 1) == 7U);
  CHECK_FALSE(counter_of("3F2A-77", 1));
}

TEST_CASE("a row has one hour of the chain's zone") {
  const auto row = [](const char* time) { return Row{at(time), "P", "A"}; };
  const auto rows = join_rows(
      {row("2026-12-15 08:59+05:30"), row("2026-12-15 09:00+05:30"), row("2026-12-15 08:00+05:30")},
      330);
  REQUIRE(rows.size() == 2);
  CHECK((rows[0].count == 2 && rows[0].first == at("2026-12-15 08:00+05:30")));
}

TEST_CASE("only the line itself ends the count of an unreadable line") {
  const auto file = [](const std::string& first, const std::string& second) {
    return log_of(kHeading + "1," + first + ",a,P1,R\n2," + second + ",R\n");
  };
  UnreadableLines unreadable;
  const auto count_after = [&](const Log& log) {
    unreadable.follow(log, at("2026-12-15 12:00"));
    return unreadable.lines.size();
  };
  CHECK(count_after(file("2026-12-12 08:00", "garbage,b,P2")) == 1);
  CHECK(count_after(file("2026-12-13 08:00", "2026-12-13 09:00,b,P2")) == 1);
  CHECK(count_after(log_of(kHeading + "2,2026-12-12 09:00,c,P3,R")) == 1);
  CHECK(count_after(log_of(kHeading + "2,2026-12-12 09:00,b,P2,R")) == 0);
}

TEST_CASE("lists of patients and staff name their wrong lines") {
  const auto list =
      read_patients(example("patients.csv") + "A,\nB,9.99999E+17\nZY2041,999999198001010018",
                    {"urn:oid:2.16.156.10011.1.3"});
  CHECK((list->numbers.size() == 2 && list->without_number == 1 && list->unreadable == 2));
  CHECK(read_staff(example("staff.csv"), kZone)->logins.size() == 3);
  CHECK_THAT(read_staff(example("staff.csv") + ",other,,LINSL", kZone).error().context,
             Catch::Contains("line 4"));
}

}  // namespace
}  // namespace baolian::access_log
