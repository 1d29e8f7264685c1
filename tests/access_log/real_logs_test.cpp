// Logs as real systems send them: each access arrives, with its reader and patient.
#include <fmt/format.h>

#include <random>

#include "formats/access_log/intake.h"
#include "formats/access_log/lists.h"
#include "formats/access_log/log_time.h"
#include "formats/access_log/unreadable_lines.h"
#include "formats/input/table_cells.h"
#include "support/catch.h"

namespace baolian::access_log {
namespace {

using Texts = std::vector<std::string>;
const TimeMs kNoon = read_time("2026-12-15 12:00", 480)->at;
const std::string kDoctor = "<ActiveParticipant UserID='0417'/>";
const std::string kViewer =
    "<ActiveParticipant UserID='https://viewer'><RoleIDCode code='110153'/></ActiveParticipant>";

Log real_log(const std::string& text, const Texts& columns = {}) {
  auto log = read_log(text, {480, columns, true});
  INFO((log ? "" : log.error().context));
  REQUIRE(log);
  return *std::move(log);
}

std::string refusal_of(const std::string& text) {
  const auto log = read_log(text, {480});
  return log ? "taken" : log.error().context;
}

std::string audit_xml(const std::string& patient, const std::string& readers = kDoctor,
                      const char* event = "110110", const char* action = "R",
                      const char* type = "") {
  return fmt::format(
      "<AuditMessage><EventIdentification EventActionCode='{}' EventDateTime='2026-12-15T08:00:00'>"
      "<EventID code='{}'/><EventTypeCode code='{}'/></EventIdentification>{}"
      "<ParticipantObjectIdentification ParticipantObjectID='{}' "
      "ParticipantObjectTypeCodeRole='1'/>"
      "</AuditMessage>",
      action, event, type, readers, patient);
}

std::string syslog_header(int number, const char* host = "host") {
  return fmt::format("<85>1 2026-12-15T00:00:00Z {} app - - [meta sequenceId=\"{}\"]", host,
                     number);
}

std::string audit_json(const std::string& members) {
  return R"({"resourceType":"AuditEvent","recorded":"2026-12-15T08:00:00",)" + members + "}";
}

std::string repeated_text(const std::string& text, std::size_t count) {
  std::string out;
  while (count-- > 0) out += text;
  return out;
}

struct Hospital {
  std::map<std::string, std::string> list = {{"1001", "A"}, {"2002", "B"}};
  Issuers issuers{};
  Texts notes{};

  /// The persons of the accesses; "-" for none.
  std::string persons(const std::string& text) {
    const Log log = real_log(text);
    const ListedPerson listed = [this](const std::string& id) { return list[id]; };
    const auto find = [&](const std::string& ids) { return issuers.person_of(ids, listed); };
    const Intake intake =
        take_in(log, {kNoon, 480, {"urn:oid:2.16.156.10011.1.3"}, find, {}}, issuers);
    notes = intake.notes;
    std::string out;
    for (const Access& one : intake.accesses) out += one.person.empty() ? "-" : one.person;
    return out;
  }
};

TEST_CASE("an id with an issuer waits until the issuer is named, however well it matches") {
  Hospital hospital{{{"P1", "A"}, {"P2", "B"}, {"P3", "C"}, {"Q1", "A"}}};
  const std::string log = audit_xml("P1^^^X") + audit_xml("P2^^^X") + audit_xml("P3^^^X");
  CHECK(hospital.persons(log) == "---");
  CHECK(hospital.persons(audit_xml("P1^^^X~Q1^^^FAR")) == "-");
  CHECK_THAT(hospital.notes.at(0), Catch::Contains("ids of FAR, X are unassigned"));
  hospital.issuers = *Issuers::named({"X"});
  CHECK(hospital.persons(log + audit_xml("P9^^^X")) == "ABC-");
  CHECK(hospital.notes.empty());
}

TEST_CASE("a list without issuers serves only the system's one issuer") {
  Hospital hospital;
  hospital.issuers = *Issuers::named({"HIS"});
  CHECK(hospital.persons(audit_xml("X77^^^PACS~2002^^^HIS")) == "B");
  CHECK(hospital.persons(audit_xml("1001^^^HIS&amp;1.2.3&amp;ISO") + audit_xml("1001^^^his")) ==
        "-A");
  hospital.list["1001^^^1.2.3"] = "C";
  CHECK(hospital.persons(audit_json(R"("entity":[{"what":{"type":"Patient","identifier":
      {"system":"urn:oid:1.2.3","value":"1001"}}}])")) == "C");
  CHECK(hospital.persons(audit_xml("1001^^^HIS~2002^^^HIS")) == "-");
}

TEST_CASE("between two issuers a person decides") {
  Hospital hospital;
  const std::string both = audit_xml("1001^^^OTHER") + audit_xml("1001^^^HIS");
  CHECK(hospital.persons(both) == "--");
  CHECK(hospital.persons(audit_xml("1001^^^OTHER")) == "-");
  hospital.issuers = *Issuers::named({"his"});
  CHECK(hospital.persons(both) == "-A");
  CHECK(Hospital().persons(audit_xml("7^^^HIS") + audit_xml("8^^^HIS") +
                           audit_xml("1001^^^OTHER")) == "---");
  const std::string event = audit_json(
      R"("entity":[{"what":{"reference":"Patient/1001","identifier":{"value":"2002"}}}])");
  CHECK(Hospital().persons(event) == "-");
  CHECK(Hospital{{{"2002", "B"}}}.persons(event) == "-");
  CHECK(Hospital{{{"2002", "B"}}, *Issuers::named({"identifier"})}.persons(event) == "B");
}

TEST_CASE("wards and clinics count their patients separately") {
  const std::string rows = "\n2026-12-15 08:00,a,1001,\n2026-12-15 08:00,a,,1001";
  CHECK(Hospital().persons("time,reader,住院号,门诊号" + rows) == "--");
  CHECK(Hospital().persons("time,reader,患者ID,门诊号" + rows) == "A-");
  CHECK(Hospital().persons("time,reader,住院号,other" + rows) == "-");
  Hospital hospital{{{"1001^^^住院号", "A"}}};
  CHECK(hospital.persons("time,reader,病历号,门诊号" + rows) == "A-");
  hospital.list[kPlainDigits] = "yes";
  CHECK(hospital.persons("time,reader,病历号,住院号" + rows) == "-A");
  const auto list =
      read_patients("住院号,门诊号,number\n1001,,999999198001010018\n,1001,999999197001010013",
                    {"urn:oid:2.16.156.10011.1.3"});
  CHECK(Hospital{{list->numbers.begin(), list->numbers.end()}}.persons(
            "time,reader,住院号,门诊号" + rows) == "999999198001010018999999197001010013");
}

TEST_CASE("a transfer has the same kind at both ends") {
  const auto kind = [](const char* event, const char* action, const char* type,
                       const std::string& readers = kDoctor) {
    return real_log(audit_xml("P", readers, event, action, type)).lines.at(0).kind;
  };
  CHECK(kind("110107", "C", "ITI-43") == Kind::opened);
  CHECK(kind("110106", "R", "ITI-43") == Kind::opened);
  CHECK(kind("110106", "R", "ITI-41") == Kind::changed);
  CHECK(kind("110102", "E", "") == Kind::opened);
  CHECK(kind("110104", "C", "") == Kind::opened);
  CHECK(kind("110104", "C", "", kViewer) == Kind::changed);
  CHECK(real_log(audit_json(R"("type":{"code":"110106"},"subtype":[{"code":"ITI-65"}])"))
            .lines.at(0)
            .kind == Kind::changed);
}

TEST_CASE("reader and patient are found in each form") {
  CHECK(real_log(audit_xml("P", kViewer)).lines.at(0).is_program);
  for (const std::string& text :
       {audit_xml("P", kViewer + kDoctor), "<a><b>" + audit_xml("P") + "</b></a>",
        "Dec 15 08:00:00 host app: " + audit_xml("P"),
        audit_json(R"("agent":[{"requestor":true,"who":{"reference":"#a"}}],
          "contained":[{"resourceType":"Practitioner","id":"a","identifier":[{"value":"0417"}]}],
          "entity":[{"what":{"reference":"Patient/P"},"role":{"code":"4"}}])"),
        audit_json(R"("agent":[{"requestor":true,"userId":{"value":"0417"}}],
          "entity":[{"reference":{"reference":"Patient/P"}}])")}) {
    INFO(text);
    const Line line = real_log(split_log(real_log(text), 1).at(0)).lines.at(0);
    CHECK(fmt::format("{} {} {}", line.login, line.is_program, line.patients.at(0).id) ==
          "0417 false P");
  }
}

TEST_CASE("a numbered message is known by what it declares") {
  const std::string message =
      syslog_header(7) + audit_xml("P", kViewer + kDoctor, "110107", "C", "ITI-43");
  CHECK(real_log(message).lines.at(0).event ==
        real_log("id,time,reader,patient,action\n7,2026-12-15 08:00,https://viewer,P,C")
            .lines.at(0)
            .event);
}

TEST_CASE("syslog arrives whole in any framing and in any pieces") {
  for (unsigned seed = 0; seed < 100; ++seed) {
    std::mt19937 random(seed);
    std::string stream;
    for (int number = 1; number <= 6; ++number) {
      std::string text = syslog_header(number) + (number % 3 == 1 ? " started" : audit_xml("P"));
      if (random() % 2 == 0) input::replace_all(text, "><", ">\r\n<");
      if (random() % 2 == 0) input::replace_all(text, "]<", "]\n<?xml version='1.0'?>\n<");
      const Texts ends = {"\n", "\r\n", std::string(1, '\0')};
      stream += random() % 4 == 0 ? fmt::format("{} {}", text.size(), text)
                                  : text + (number == 6 ? "" : ends[random() % 3]);
    }
    std::string found;
    std::string unread;
    for (std::size_t at = 0; at < stream.size();) {
      const std::size_t size = 1 + random() % 60;
      std::string_view rest = unread.append(stream.substr(at, size));
      at += size;
      while (const auto message = *take_syslog_message(rest, at >= stream.size())) {
        const Line line = read_syslog_message(*message, 480);
        found += fmt::format("{}{}{}", line.number, line.patients.empty() ? "" : "P", line.defect);
      }
      unread = std::string(rest);
    }
    INFO("seed " << seed);
    REQUIRE(found == "12P3P45P6P");
  }
}

TEST_CASE("a message that is cut off is named, and takes no other with it") {
  const std::string whole = syslog_header(1) + audit_xml("P");
  const Log log = real_log(whole.substr(0, 150) + "\n" + whole + whole + whole.substr(0, 150));
  CHECK((log.lines.size() == 4 && log.unreadable == 2));
  CHECK_THAT(log.lines.at(3).defect, Catch::Contains("cut off"));
  CHECK(real_log("<85>1 - host app - IHE+RFC-3881 - <Aud").unreadable == 1);
}

TEST_CASE("each sender of syslog counts all its messages") {
  std::string text;
  for (const int number : {1, 2, 3, 5}) {
    text += fmt::format("{} {}\n{} x\n", syslog_header(number), number == 2 ? "x" : audit_xml("P"),
                        syslog_header(number + 100, "b"));
  }
  const SenderNumbers senders = numbers_of_senders(real_log(text), {kNoon, 480, {}, {}, {}});
  LogNumbers numbers;
  numbers.add(senders.at("host app"));
  CHECK(numbers.missing() == 1U);
  CHECK_FALSE(numbers.fill(senders.at("b app")));
  CHECK(numbers.fill({{numbers.runs.at(0).day, 0, 50}}));
  CHECK((numbers.missing() == 0U && numbers.runs.back().last == 5));
}

TEST_CASE("a failed attempt is no access, and an unknown outcome is not guessed in silence") {
  const auto fates = [](const std::string& heading, const Texts& words, const Texts& columns = {}) {
    std::string text = "time,reader,patient,action," + heading;
    for (const std::string& word : words) text.append("\n2026-12-15 08:00,a,P,R,").append(word);
    const Log log = real_log(text, columns);
    std::string out;
    for (const Line& line : log.lines)
      out += !line.defect.empty() ? '?' : line.patients.empty() ? '-' : '+';
    return log.notes.empty() ? out : out + " noted";
  };
  for (const char* heading : {"结果", "状态", "操作状态", "是否成功", "success"})
    CHECK(fates(heading, {"成功", "失败：无权限", "false", "权限不足", "禁止", "403", "超时",
                          ""}) == "+-----?+");
  CHECK(fates("是否成功", {"1", "0", "否"}) == "+--");
  CHECK(fates("outcome", {"0", "4"}) == "+-");
  CHECK(fates("状态", {"0", "1"}) == "??");
  CHECK(fates("状态", {"0", "1"}, {"0=succeeded", "1=failed"}) == "+-");
  CHECK(fates("状态", {"已归档", "已完成", "4"}) == "+++ noted");
  CHECK(fates("结果,状态", {"正常,失败", "正常,草稿"}) == "?+");
  CHECK(fates("状态", {"0"}, {"状态=strict"}) == "?");
  CHECK(fates("结果", {"正常", "异常"}, {"ignore=E"}) == "++");
  CHECK(fates("鉴权状态", {"拒绝"}, {"outcome=E"}) == "-");
  CHECK_THAT(refusal_of("time,reader,patient,鉴权状态\n2026-12-15 08:00,a,P,拒绝"),
             Catch::Contains("column D"));
}

TEST_CASE("a table that has lost its line ends or its first heading is refused") {
  CHECK_THAT(refusal_of("time,reader,patient,action2026-12-15 08:00,a,P,R"),
             Catch::Contains("line ends"));
  CHECK_THAT(refusal_of("2026-12-15 08:00,a,P\ntime,reader,patient\n"),
             Catch::Contains("above the heading"));
  CHECK(begin_intake(real_log("time,reader,patient"), kNoon).complete_until == kNoon);
  CHECK(begin_intake(real_log("time,reader,patient\nORA-01555"), kNoon).complete_until == TimeMs{});
  CHECK(refusal_of(R"({"resourceType":"Bundle","total":5})") != "taken");
}

TEST_CASE("the next page of a search is missing until it comes") {
  UnreadableLines lacking;
  const auto send = [&](int page, bool has_next, bool is_repeated = false) {
    const std::string text = fmt::format(
        R"({{"resourceType":"Bundle","link":[{{"relation":"self","url":"a?q=1&page={}"}},)"
        R"({{"relation":"{}","url":"b?page={}&q=1"}}],"entry":[{{"resource":{}}}]}})",
        page, has_next ? "next" : "last", page + 1, audit_json(fmt::format(R"("id":"{}")", page)));
    const Log log = real_log(split_log(real_log(text), 1).at(0));
    CHECK(log.notes.empty() != has_next);
    lacking.follow(log, kNoon);
    lacking.follow_pages(log, kNoon, is_repeated);
    return lacking.lines.size();
  };
  CHECK(send(1, true) == 1);
  CHECK(send(1, true, true) == 1);
  CHECK(send(3, false) == 1);
  CHECK(send(2, true) == 1);
  CHECK(send(3, false, true) == 0);
  CHECK(send(1, true, true) == 0);
}

TEST_CASE("a log is read back from any layout") {
  const std::vector<Texts> table = {{"操作时间", "工号", "病历号", "状态", "文书"},
                                    {"2026-12-15 08:00", "a", "1001", "成功", "\"x,;|\ny\""},
                                    {"2026-12-15 08:01", "b", "1001", "失败", "z"},
                                    {"2026-12-15 08:02", "c", "2002", "成功", "甲，乙"}};
  for (unsigned seed = 0; seed < 100; ++seed) {
    std::mt19937 random(seed);
    std::array<std::size_t, 5> order = {0, 1, 2, 3, 4};
    std::shuffle(order.begin(), order.end(), random);
    const char separator = input::kTableSeparators[random() % 4];
    const std::string end = Texts{"\n", "\r\n", "\r"}[random() % 3];
    std::string text = repeated_text("调阅日志" + end, random() % 3);
    for (const Texts& row : table) {
      for (const std::size_t column : order) text.append(row[column]).push_back(separator);
      text.pop_back();
      text += repeated_text(end, 1 + random() % 2);
    }
    INFO(text);
    REQUIRE(Hospital().persons(text) == "AB");
  }
}

TEST_CASE("lines, tags and values of a log are limited") {
  const std::string heading = "time,reader,patient\n";
  CHECK_THAT(refusal_of(heading + std::string(kLinesMax, '\n')), Catch::Contains("divide"));
  CHECK_THAT(refusal_of(heading + "2026-12-15 08:00,a,P\n" + repeated_text("x,a,P\n", 10'001)),
             Catch::Contains("none was taken"));
  CHECK_THAT(refusal_of("<AuditMessage>" + repeated_text("<a/>", 30'000)),
             Catch::Contains("too many tags"));
  CHECK_THAT(refusal_of(audit_json("\"a\":[0" + repeated_text(",0", 100'000) + "]")),
             Catch::Contains("100,000"));
  const Log log = real_log(heading + repeated_text("1\n", 100));
  CHECK((log.lines.empty() && log.remarks == 100));
}

}  // namespace
}  // namespace baolian::access_log
