// Reads a list that a browser uploads, for a request that takes its lines.
#include <sstream>

#include "formats/input/lists/list_frame.h"
#include "formats/input/lists/list_periods.h"
#include "node/insurance/policies/enrolment_routes.h"
#include "node/insurance/policies/person_file.h"
#include "node/persons/consents/consent_request.h"
#include "node/runtime/api/api_json.h"

namespace baolian::node {
namespace {

// The answer has every cell.
constexpr std::size_t kCheckedListBytesMax = std::size_t{2} << 20;
constexpr input::TableLimits kCheckedListLimits{.lines = 10'000,
                                                .cells = 400'000,
                                                .text_bytes = 4 * kCheckedListBytesMax,
                                                .advice = "divide it, or use the command line"};

Result<input::LineAction> action_of_list(const ApiCall& call) {
  using Kind = input::LineAction::Kind;
  const std::string purpose = api::text_or(call.body, "purpose", "");
  const auto today = static_cast<std::int32_t>(api::civil_today(call.services));
  if (purpose == "received") return input::LineAction::on(Kind::takes_premium, today);
  if (purpose != "agreed") return api::bad_body("'purpose' must be agreed or received");
  TRY(const std::uint32_t to, api::civil_day_or(call.body, "to", std::nullopt));
  return input::LineAction{Kind::consents, today, static_cast<std::int32_t>(to)};
}

/// Requires: `bytes` outlives the result.
Result<PersonFile> open_checked_list(const ApiCall& call, const Bytes& bytes,
                                     input::LineAction::Kind kind) {
  if (bytes.size() > kCheckedListBytesMax) {
    return fail(Errc::limit_exceeded,
                "a list in a request has at most 2 MiB; " + std::string(kCheckedListLimits.advice));
  }
  const auto open = [&bytes, name = api::text_or(call.body, "file_name", "the file")](
                        const input::IsHeading& is_heading, input::TableRules rules) {
    rules.limits = kCheckedListLimits;
    return input::Sheet::of_bytes(as_text(bytes), name, is_heading, rules);
  };
  const auto text = [&](const char* name) { return api::text_or(call.body, name, ""); };
  ListUse use{{text("columns"), text("rows"), text("sheet")}, kind};
  if (kind == input::LineAction::Kind::consents) use.columns.push_back(input::ListColumn::guardian);
  return PersonFile::open(input::with_totals(open, kind), call.services.genesis.person_id_systems,
                          use);
}

api::json checked_list_line(PersonFile& file, const PersonFile::Line& line,
                            const input::LineAction& action, unsigned minor_digits) {
  api::json out = {{"line", line.line}, {"cells", line.cells}, {"person", line.person}};
  if (line.person.empty()) {
    out["reason"] = line.reason;
    return out;
  }
  if (action.kind == input::LineAction::Kind::takes_premium) {
    const auto paid = input::paid_in_line(file.notes(), line.line, line.cells, minor_digits);
    if (paid) out["paid_fen"] = *paid;
  }
  file.look_at(line, action);
  if (!line.guardian.empty()) out["guardian"] = line.guardian;
  return out;
}

Result<std::string> check_person_list(const ApiCall& call) {
  TRY(const input::LineAction action, action_of_list(call));
  TRY(const Bytes bytes, api::base64_member(call.body, "file_base64"));
  TRY(PersonFile file, open_checked_list(call, bytes, action.kind));
  const auto text_of = [](const api::json& value) {
    return value.dump(-1, ' ', false, api::json::error_handler_t::replace);
  };
  std::string lines;  // as text: a tree of all cells takes several times the memory
  while (true) {
    TRY(const std::optional<PersonFile::Line> line, file.next());
    if (!line) break;
    if (!lines.empty()) lines += ',';
    lines += text_of(checked_list_line(file, *line, action, call.services.genesis.minor_digits));
  }
  if (lines.empty()) return api::bad_body("the list has no person's number");
  TRY(file.notes().check());
  api::json out = {{"notes", api::json::array()},
                   {"period", input::period_of_policies(file.notes())}};
  std::istringstream summary(file.notes().summary());
  for (std::string note; std::getline(summary, note);) out["notes"].push_back(note);
  lines.insert(0, R"({"lines":[)").append("],").append(text_of(out), 1);
  return lines;
}

}  // namespace

std::vector<ApiRoute> list_check_routes() {
  return {
      {.method = "POST",
       .path = "/v1/lists/check",
       .summary = "Reads a list of agreements or of premiums received. Stores nothing.",
       .roles = {Role::data_officer, Role::attestor},
       .retry = Retry::runs_again,
       .members = {required({"file_base64"}),
                   {"file_name"},
                   required({"purpose"}),
                   {"to"},
                   {"columns"},
                   {"rows"},
                   {"sheet"}},
       .answer = "lines:[{line:int cells:[text] person reason? guardian? paid_fen?:int}] "
                 "period:{begins_by? lasts_until?} notes:[text]",
       .handler = check_person_list},
  };
}

}  // namespace baolian::node
