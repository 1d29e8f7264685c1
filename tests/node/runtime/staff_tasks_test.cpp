#include "node/runtime/tasks/staff_tasks.h"

#include <thread>

#include "node/hospital_node.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/tasks/task_routes.h"

namespace baolian::node {
namespace {

using nlohmann::json;

Hash subject_from(std::string digits) {
  digits.resize(2 * Hash::kSize, '0');
  return Hash::from_hex_text(digits).value();
}

/// A node with the kinds `bill` and `order` for clinicians, and `whole` for administrators.
struct TaskDesk : test::HospitalNode {
  StaffTasks& tasks = services().tasks;
  std::map<Hash, std::int64_t> totals;  ///< the state from which the tasks follow
  std::vector<std::string> effects;     ///< the choices that were carried out
  bool is_effect_refused = false;

  TaskDesk() {
    const auto subjects = [this](const std::optional<Hash>& after, std::size_t limit) {
      std::vector<Hash> out;
      auto at = after ? totals.upper_bound(*after) : totals.begin();
      for (; at != totals.end() && out.size() < limit; ++at) out.push_back(at->first);
      return Result<std::vector<Hash>>(out);
    };
    const auto find = [this](const Hash& subject) -> Result<std::optional<StaffTask>> {
      if (!totals.contains(subject) || totals.at(subject) == 0) return std::optional<StaffTask>();
      return std::optional(StaffTask{.facts = {{.name = "total", .fen = totals.at(subject)}},
                                     .choices = {"keep", "discard"},
                                     .holds = {Held::report}});
    };
    const auto effect = [this](const StaffTask&, const TaskAnswer& given) -> Result<Changes> {
      if (is_effect_refused) return fail(Errc::bad_argument, "not now");
      effects.push_back(given.choice);
      return Changes();
    };
    tasks.add({.name = "bill",
               .summary = "",
               .roles = {Role::clinician},
               .may_hold = {Held::report},
               .subjects = subjects,
               .find = find,
               .effect = effect});
    tasks.add({.name = "whole",
               .summary = "",
               .roles = {Role::security_admin},
               .may_hold = {Held::refund},
               .find = [](const Hash&) {
                 return Result<std::optional<StaffTask>>(StaffTask{.holds = {Held::refund}});
               }});
    tasks.add({.name = "order",
               .summary = "",
               .roles = {Role::clinician},
               .subjects = subjects,
               .find = find});
  }

  struct Asker {
    std::vector<Role> roles = {Role::clinician};
    std::uint64_t number = 1;
  };
  /// `route`: its place in task_routes(). `stopped` gets the facts of a refusal.
  Result<json> ask(std::size_t route, std::vector<std::string> path, const json& inputs,
                   const Asker& asker, json* stopped = nullptr) const {
    net::HttpRequest http;
    http.method = route == 2 ? "POST" : "GET";
    if (route == 0) http.query = inputs.get<std::map<std::string, std::string>>();
    const json body = route == 2 ? inputs : json::object();
    contracts::MemberState member;
    member.member.id = ledger::test::numbered<MemberId>(asker.number);
    member.member.roles = asker.roles;
    path.insert(path.begin(), {"v1", "tasks"});
    const ApiCall call{services(),     reinterpret_cast<const ApiParts&>(parts), http, body, member,
                       std::move(path)};
    const auto text = task_routes().at(route).handler(call);
    if (stopped != nullptr && call.task) *stopped = *call.task;
    if (!text) return text.error();
    return json::parse(*text);
  }
  Result<json> show(const std::string& id) const { return ask(1, {id}, {}, {}); }
  Result<json> answer(const json& shown, const char* choice, std::uint64_t member = 1,
                      json* stopped = nullptr) const {
    return ask(2, {shown.at("id").get<std::string>(), "answer"},
               {{"accept", shown.at("fingerprint")}, {"choice", choice}}, {.number = member},
               stopped);
  }
  std::vector<std::string> all_pages(std::size_t limit, const Asker& asker) const {
    std::vector<std::string> out;
    for (json query = {{"limit", std::to_string(limit)}};;) {
      const json page = ask(0, {}, query, asker).value();
      REQUIRE(page.at("tasks").size() <= limit);
      for (const json& one : page.at("tasks")) out.push_back(one.at("id"));
      if (page.at("next").is_null()) return out;
      query["after"] = page.at("next");
    }
  }

  /// The routes of tasks use none of these parts, so this is only their place.
  alignas(ApiParts) std::array<std::byte, sizeof(ApiParts)> parts{};
};

const Hash kStayOfTask = subject_from("3f9a01c2aa");

TEST_CASE("an answer to other facts has no effect, and shows the new ones", "[node][tasks]") {
  TaskDesk desk;
  desk.totals[kStayOfTask] = 9'000;
  const json first = desk.show("bill-3f9a01c2").value();
  desk.totals[kStayOfTask] = 90'000;
  json stopped;
  CHECK(desk.answer(first, "keep", 1, &stopped).error().code == Errc::request_conflict);
  CHECK(stopped.at("facts").at(0).at("fen") == 90'000);
  CHECK(desk.effects.empty());
  CHECK(desk.tasks.holds(Held::report, kStayOfTask).value());
  CHECK(desk.answer(stopped, "keep").has_value());
  CHECK_FALSE(desk.tasks.holds(Held::report, kStayOfTask).value());
}

TEST_CASE("an answer that is replayed after a change and back has no effect", "[node][tasks]") {
  TaskDesk desk;
  desk.totals[kStayOfTask] = 9'000;
  const json first = desk.show("bill-3f9a01c2").value();
  const json answered = desk.answer(first, "keep").value();
  desk.totals[kStayOfTask] = 90'000;
  REQUIRE(desk.answer(desk.show("bill-3f9a01c2").value(), "discard").has_value());
  desk.totals[kStayOfTask] = 9'000;
  const json again = desk.show("bill-3f9a01c2").value();
  CHECK(again.at("facts") == first.at("facts"));
  CHECK(again.at("fingerprint") != first.at("fingerprint"));
  CHECK(desk.answer(first, "keep").value() == answered);
  CHECK(desk.effects == std::vector<std::string>{"keep", "discard"});
  CHECK(desk.tasks.holds(Held::report, kStayOfTask).value());
}

TEST_CASE("a request passes only once with the fingerprint of its stop", "[node][tasks]") {
  TaskDesk desk;
  const net::HttpRequest http;
  const json body = json::object();
  const ApiCall call{
      desk.services(), reinterpret_cast<const ApiParts&>(desk.parts), http, body, {}, {}};
  const StaffTask task{.kind = "stop", .subject = kStayOfTask, .facts = {{.name = "fault"}}};
  const auto confirm = [&](const std::optional<Hash>& accept) {
    return desk.tasks.confirm(call, task, accept, fail(Errc::rejected, "stop"));
  };
  CHECK(confirm(std::nullopt).error().code == Errc::rejected);
  const Hash shown = Hash::from_hex_text(call.task->at("fingerprint").get<std::string>()).value();
  desk.services().store.commit(confirm(shown).value());
  CHECK(confirm(shown).error().code == Errc::request_conflict);
}

TEST_CASE("clerks who answer one task at once have one effect", "[node][tasks]") {
  TaskDesk desk;
  desk.totals[kStayOfTask] = 9'000;
  const json shown = desk.show("bill-3f9a01c2").value();
  constexpr std::size_t kClerks = 8;
  const auto choice_of = [](std::size_t clerk) { return clerk % 2 == 0 ? "keep" : "discard"; };
  std::vector<json> answers(kClerks);
  std::vector<std::thread> clerks;
  clerks.reserve(kClerks);
  for (std::size_t i = 0; i < kClerks; ++i) {
    clerks.emplace_back([&, i] {
      if (const auto given = desk.answer(shown, choice_of(i), i + 1)) answers[i] = *given;
    });
  }
  for (std::thread& one : clerks) one.join();
  REQUIRE(desk.effects.size() == 1);
  const std::vector<TaskAnswer> stored = desk.tasks.answers(kStayOfTask).value();
  REQUIRE(stored.size() == 1);
  for (std::size_t i = 0; i < kClerks; ++i) {
    REQUIRE(answers[i].is_null() == (desk.effects[0] != choice_of(i)));
    if (!answers[i].is_null()) CHECK(answers[i].at("member") == stored[0].member.hex());
  }
}

TEST_CASE("a refused answer is not stored", "[node][tasks]") {
  TaskDesk desk;
  desk.totals[kStayOfTask] = 9'000;
  const json shown = desk.show("bill-3f9a01c2").value();
  CHECK(desk.answer(shown, "").error().code == Errc::bad_argument);
  CHECK(desk.answer(shown, "pay").error().code == Errc::bad_argument);
  desk.is_effect_refused = true;
  CHECK(desk.answer(shown, "keep").error().context == "not now");
  desk.totals[kStayOfTask] = 0;
  CHECK(desk.answer(shown, "keep").error().code == Errc::request_conflict);
  CHECK(desk.tasks.answers(kStayOfTask).value().empty());
}

TEST_CASE("pages of any size have each open task of the member's roles once", "[node][tasks]") {
  TaskDesk desk;
  for (std::uint64_t i = 0; i < 600; ++i)
    desk.totals[crypto::digest(encode(i))] = i % 20 == 0 ? 100 : 0;
  std::vector<std::string> expected;
  for (const std::string kind : {"bill-", "order-"}) {
    for (const auto& [subject, total] : desk.totals) {
      if (total > 0) expected.push_back(kind + subject.hex());
    }
  }
  const std::size_t limit = GENERATE(1U, 7U, 30U, 31U, 60U, 1000U);
  CHECK(desk.all_pages(limit, {}) == expected);
  expected.insert(expected.begin() + 30, "whole");
  CHECK(desk.all_pages(limit, {.roles = {Role::clinician, Role::security_admin}}) == expected);
  CHECK(desk.all_pages(limit, {.roles = {Role::auditor}}).empty());
  CHECK(desk.ask(0, {}, {{"kind", "order"}}, {}).value().at("tasks").size() == 30);
}

TEST_CASE("the first digits of a subject name a task if no other begins so", "[node][tasks]") {
  TaskDesk desk;
  desk.totals = {{kStayOfTask, 1}, {subject_from("3f9a01c2bb"), 2}, {subject_from("3f9a01c3"), 3}};
  CHECK(desk.show("bill-3f9a01c2").error().code == Errc::bad_argument);
  CHECK(desk.show("bill-3f9a01c2a").value().at("subject") == kStayOfTask.hex());
  for (const char* id : {"bill", "bill-3f9a01c", "bill-3f9a01c4", "bill-3f9a01cx", "other-3f9a01c2",
                         "whole-3f9a01c2"}) {
    CHECK(desk.show(id).error().code == Errc::not_found);
  }
  CHECK(desk.show("whole").error().code == Errc::not_authorized);

  json shown = desk.show("bill-3f9a01c2a").value();
  shown["id"] = "bill-3f9a01c2a";
  const json answered = desk.answer(shown, "keep").value();
  desk.totals.erase(kStayOfTask);
  CHECK(desk.answer(shown, "keep").value() == answered);
}

TEST_CASE("a task of the whole node holds every subject", "[node][tasks]") {
  TaskDesk desk;
  CHECK(desk.tasks.holds(Held::refund, kStayOfTask).value());
  CHECK_FALSE(desk.tasks.holds(Held::report, kStayOfTask).value());
}

}  // namespace
}  // namespace baolian::node
