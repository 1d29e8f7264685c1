// A list of persons that a browser uploads.
#include <fmt/format.h>

#include "crypto/base64.h"
#include "formats/input/lists/person_list.h"
#include "node/insurance/policies/enrolment.h"
#include "node/insurance/policies/enrolment_routes.h"
#include "node/insurance/policies/import_api.h"
#include "node/insurance/policies/list_confirmation.h"
#include "node/persons/consents/consent_request.h"
#include "node/runtime/scheduling/freed_memory.h"
#include "node/runtime/senders/senders.h"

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

Result<input::ListOptions> read_list_options(const ApiCall& call, const v1::ImportPolicies::In& in,
                                             const api::EnrolledProduct& product) {
  input::ListOptions out{.terms = *product.terms,
                         .systems = call.services.genesis.person_id_systems,
                         .today = api::civil_today(call.services),
                         .premium_class = in.premium_class,
                         .choices = {in.columns, in.rows, in.sheet, in.encoding, in.sender},
                         .has_holder = !in.choices.holder.empty(),
                         .utc_offset_minutes = call.services.genesis.utc_offset_minutes,
                         .limits = kUploadLimits};
  if (in.from) {
    TRY(out.from, v1::day_of(in.from, "from"));
  }
  TRY(out.to, v1::day_of(in.to, "to"));
  return out;
}

/// With all that changes the policies.
std::string action_of_import(const v1::ImportPolicies::In& in, std::uint64_t version) {
  return fmt::format("insure with version {} of product {} from {} to {}, class “{}”, {}", version,
                     in.product, in.from.value_or("each line's day"), in.to, in.premium_class,
                     api::answer_json(in.choices).dump());
}

struct CheckedUpload {
  input::PersonList list;
  input::ListPreview preview;
};

/// Requires: `file` outlives the result.
Result<CheckedUpload> check_upload(const ApiCall& call, const v1::ImportPolicies::In& in,
                                   const api::EnrolledProduct& product, const Bytes& file) {
  if (file.size() > kUploadBytesMax) return upload_too_large();
  TRY(input::ListOptions options, read_list_options(call, in, product));
  TRY(options.choices, api::with_sender(call, options.choices, as_text(file),
                                        input::purpose_name(input::ListPurpose::imports)));
  const UploadedList upload{TableFile::of_bytes(as_text(file), in.file_name.value_or("the file")),
                            options.choices, in.accept, in.check};
  TRY(input::PersonList list,
      input::PersonList::check(upload.file.open, std::move(options),
                               [](const input::SheetRow&, unsigned) { return ok(); }));
  input::ListPreview preview = list.preview();
  preview.action = action_of_import(in, product.version);
  TRY(upload.confirm(call, preview));
  return CheckedUpload{std::move(list), std::move(preview)};
}

std::vector<v1::ImportedColumn> found_columns(const input::ListHeading& heading) {
  std::vector<v1::ImportedColumn> out;
  for (std::size_t i = 0; i < heading.columns.size(); ++i) {
    for (const std::size_t column : heading.columns.at(i)) {
      out.push_back({std::string(input::kListColumnNames.at(i)), input::column_letters(column)});
    }
  }
  return out;
}

Result<std::string> import_upload(const ApiCall& call, const v1::ImportPolicies::In& in) {
  // The list's first day chooses the version for all parts.
  v1::EnrolmentInput part{
      .product = in.product, .choices = in.choices, .lines = {{.from = in.from}}};
  TRY(const api::EnrolledProduct product,
      api::read_enrolled_product(call, part, /*must_exist=*/true));
  return_freed_memory(call.http.body.size());
  TRY(const Bytes file, api::base64_bytes(in.file_base64, "file_base64"));
  TRY(const CheckedUpload checked, check_upload(call, in, product, file));
  const input::PersonList& list = checked.list;
  api::read_json(input::PersonList::request_without_lines(), part);
  part.choices.version = product.version;
  input::PersonList::Enrol enrol;
  if (!in.check) {
    enrol = [&](api::json sent) -> Result<api::json> {
      const std::string sent_text = sent.dump();
      part.lines.clear();
      api::read_json(std::exchange(sent, nullptr), part.lines);
      TRY(const v1::Enrol::Out enrolled, api::enrol_list_part(call, part, sent_text));
      return api::answer_json(enrolled);
    };
  }
  const auto text_of = [](const api::json& value) {
    return value.dump(-1, ' ', false, api::json::error_handler_t::replace);
  };
  std::string lines;  // as text: a tree of all cells takes several times the memory
  lines.reserve(2 * kUploadBytesMax);  // pages that stay unused cost no memory; growing would
  const auto show = [&](const input::ListLine& line) {
    if (!lines.empty()) lines += ',';
    lines += text_of(
        api::answer_json(v1::ImportedLine{.line = line.row.line,
                                          .cells = line.row.cells,
                                          .result = line.result,
                                          .code = std::string(input::code_name(line.note.code)),
                                          .reason = line.note.reason(),
                                          .reason_zh = line.note.reason_zh()}));
  };
  return_freed_memory(call.http.body.size());
  TRY(const input::ListOutcome outcome, list.run(enrol, show));
  v1::ImportPolicies::Out out{.checked = in.check,
                              .heading_line = list.heading().row.line,
                              .heading = list.heading().row.cells,
                              .columns = found_columns(list.heading()),
                              .counts = outcome.counts,
                              .left_out = checked.preview.skipped,
                              .preview = checked.preview};
  if (!outcome.refused_workbook.empty()) {
    out.refused_base64 = crypto::base64_encode(as_bytes(outcome.refused_workbook));
  }
  api::json rest = api::answer_json(out);
  rest.erase("lines");
  lines.insert(0, R"({"lines":[)").append("],").append(text_of(rest), 1);
  return lines;
}

}  // namespace

std::vector<ApiRoute> policy_import_routes() {
  return {
      v1::route<v1::ImportPolicies>(import_upload),
  };
}

}  // namespace baolian::node
