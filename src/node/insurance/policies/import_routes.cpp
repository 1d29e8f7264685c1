// A list of persons that a browser uploads.
#include "crypto/base64.h"
#include "formats/input/lists/person_list.h"
#include "node/insurance/policies/enrolment.h"
#include "node/insurance/policies/enrolment_routes.h"
#include "node/persons/consents/consent_request.h"
#include "node/runtime/api/api_answer.h"

namespace baolian::node {
namespace {

// The answer has every cell, and the request must end while its client waits.
constexpr std::size_t kUploadBytesMax = 2 * 1024 * 1024;
constexpr input::TableLimits kUploadLimits{.lines = 10'000,
                                           .cells = 400'000,
                                           .text_bytes = 8 * 1024 * 1024,
                                           .advice = "divide it, or use baolian policy import"};

Error upload_too_large() {
  return fail(Errc::limit_exceeded,
              "a list in a request has at most 2 MiB, 10,000 rows and 400,000 cells; divide it, or "
              "use baolian policy import");
}

Result<input::ListOptions> read_list_options(const ApiCall& call,
                                             const api::EnrolledProduct& product) {
  input::ListOptions out{
      .terms = *product.terms,
      .systems = call.services.genesis.person_id_systems,
      .today = api::civil_today(call.services),
      .premium_class = api::text_or(call.body, "class", ""),
      .choices = {api::text_or(call.body, "columns", ""), api::text_or(call.body, "rows", ""),
                  api::text_or(call.body, "sheet", "")},
      .has_holder = !api::text_or(call.body, "holder", "").empty(),
      .utc_offset_minutes = call.services.genesis.utc_offset_minutes,
      .limits = kUploadLimits};
  if (call.body.contains("from")) {
    TRY(out.from, api::civil_day_or(call.body, "from", std::nullopt));
  }
  TRY(out.to, api::civil_day_or(call.body, "to", std::nullopt));
  return out;
}

Result<input::PersonList> check_upload(const Bytes& file, const std::string& name,
                                       input::ListOptions options) {
  if (file.size() > kUploadBytesMax) return upload_too_large();
  const auto open = [&file, name](const input::IsHeading& is_heading,
                                  const input::TableRules& rules) {
    return input::Sheet::of_bytes(as_text(file), name, is_heading, rules);
  };
  return input::PersonList::check(open, std::move(options),
                                  [](const input::SheetRow&, unsigned) { return ok(); });
}

api::json found_columns(const input::ListHeading& heading) {
  auto out = api::json::array();
  for (std::size_t i = 0; i < heading.columns.size(); ++i) {
    for (const std::size_t column : heading.columns.at(i)) {
      out.push_back(
          {{"name", input::kListColumnNames.at(i)}, {"letter", input::column_letters(column)}});
    }
  }
  return out;
}

Result<std::string> import_upload(const ApiCall& call) {
  TRY(const api::EnrolledProduct product,
      api::read_enrolled_product(call, call.body, /*must_exist=*/true));
  TRY(input::ListOptions options, read_list_options(call, product));
  TRY(const Bytes file, api::base64_member(call.body, "file_base64"));
  TRY(const input::PersonList list,
      check_upload(file, api::text_or(call.body, "file_name", "the file"), std::move(options)));
  api::json part = input::PersonList::request_without_lines();
  part["version"] = product.version;
  for (const char* name : {"product", "consent_to", "holder", "again", "new_policy_year"}) {
    if (call.body.contains(name)) part[name] = call.body[name];
  }
  const bool is_check = call.body.value("check", false);
  input::PersonList::Enrol enrol;
  if (!is_check) {
    enrol = [&](api::json sent) {
      part["lines"] = std::move(sent);
      return api::enrol_list_part(call, part);
    };
  }
  const auto text_of = [](const api::json& value) {
    return value.dump(-1, ' ', false, api::json::error_handler_t::replace);
  };
  std::string lines;  // as text: a tree of all cells takes several times the memory
  const auto show = [&](const input::ListLine& line) {
    if (!lines.empty()) lines += ',';
    lines += text_of({{"line", line.row.line},
                      {"cells", line.row.cells},
                      {"result", enum_name(line.result)},
                      {"code", input::code_name(line.note.code)},
                      {"reason", line.note.reason()},
                      {"reason_zh", line.note.reason_zh()}});
  };
  TRY(const input::ListOutcome outcome, list.run(enrol, show));
  api::json out = {{"checked", is_check},
                   {"heading_line", list.heading_row().line},
                   {"heading", list.heading_row().cells},
                   {"columns", found_columns(list.heading())},
                   {"left_out", list.notes().left_out()},
                   {"counts", api::answer_json(outcome.counts)}};
  if (!outcome.refused_workbook.empty()) {
    out["refused_base64"] = crypto::base64_encode(as_bytes(outcome.refused_workbook));
  }
  lines.insert(0, R"({"lines":[)").append("],").append(text_of(out), 1);
  return lines;
}

}  // namespace

std::vector<ApiRoute> policy_import_routes() {
  return {
      {.method = "POST",
       .path = "/v1/policies/import",
       .summary = "Checks or imports a list of persons, and gives the result of each line.",
       .roles = {Role::claims_adjuster, Role::data_officer},
       .retry = Retry::runs_again,  // goes on with what is still open
       .members = {required({"file_base64"}),
                   {"file_name"},
                   required({"product"}),
                   {"version", Field::number},
                   {"from"},
                   required({"to"}),
                   {"consent_to"},
                   {"holder"},
                   {"class"},
                   {"columns"},
                   {"rows"},
                   {"sheet"},
                   {"again", Field::flag},
                   {"new_policy_year", Field::flag},
                   {"check", Field::flag}},
       .is_known_by_content = true,
       .allows_token = true,
       .answer = "checked:bool heading_line:int heading:[text] columns:[{name letter}] "
                 "lines:[{line:int cells:[text] result:" +
                 api::shape_of<input::LineResult>() + " code reason reason_zh}] counts:" +
                 api::shape_of<input::ListCounts>() + " left_out:[text] refused_base64?",
       .handler = import_upload},
  };
}

}  // namespace baolian::node
