// Reads a list that a browser uploads, for a request that takes its lines.
#include <sstream>

#include "formats/input/lists/list_reader.h"
#include "node/insurance/policies/enrolment_routes.h"
#include "node/insurance/policies/list_check_api.h"
#include "node/insurance/policies/list_confirmation.h"
#include "node/persons/consents/consent_request.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/senders/senders.h"

namespace baolian::node {
namespace {

// The answer has every cell.
constexpr std::size_t kCheckedListBytesMax = std::size_t{2} << 20;
constexpr input::TableLimits kCheckedListLimits{.lines = 10'000,
                                                .cells = 400'000,
                                                .text_bytes = 4 * kCheckedListBytesMax,
                                                .advice = "divide it, or use the command line"};

using v1::CheckedListLine;
using v1::CheckList;

CheckedListLine checked_list_line(const input::ListReader& list, const input::ListRow& row) {
  CheckedListLine out{.line = row.row.line, .cells = row.row.cells};
  if (row.note) {
    out.code = input::code_name(row.note.code);
    out.reason = row.note.reason();
    out.reason_zh = row.note.reason_zh();
    return out;
  }
  out.person = row.person;
  out.paid_fen = row.paid;
  const std::string_view guardian = list.cell(row, input::ListColumn::guardian);
  if (!guardian.empty()) out.guardian = guardian;
  return out;
}

Result<std::string> action_of_checked_list(const CheckList::In& in) {
  if (in.purpose == "received") return std::string("record that the premiums were paid");
  if (in.purpose == "deaths") return std::string("enter deaths in the register");
  if (in.purpose != "agreed") return api::bad_body("'purpose' must be agreed, received or deaths");
  TRY(v1::day_of(in.to, "to"));
  return "record consents until " + in.to.value_or("");
}

Result<std::string> check_person_list(const ApiCall& call, const CheckList::In& in) {
  TRY(const std::string action, action_of_checked_list(in));
  TRY(const Bytes bytes, api::base64_bytes(in.file_base64, "file_base64"));
  if (bytes.size() > kCheckedListBytesMax) {
    return fail(Errc::limit_exceeded,
                "a list in a request has at most 2 MiB; " + std::string(kCheckedListLimits.advice));
  }
  const auto purpose = in.purpose == "agreed"   ? input::ListPurpose::consents
                       : in.purpose == "deaths" ? input::ListPurpose::deaths
                                                : input::ListPurpose::premiums;
  TRY(const input::TableChoices choices,
      api::with_sender(call, {in.columns, in.rows, in.sheet, in.encoding, in.sender},
                       as_text(bytes), input::purpose_name(purpose)));
  const UploadedList upload{TableFile::of_bytes(as_text(bytes), in.file_name.value_or("the file")),
                            choices, in.accept, in.preview};
  const ledger::Genesis& genesis = call.services.genesis;
  TRY(input::ListReader list,
      input::ListReader::open(upload.file.open, {purpose, choices, genesis.person_id_systems,
                                                 genesis.minor_digits, kCheckedListLimits}));
  const auto text_of = [](const api::json& value) {
    return value.dump(-1, ' ', false, api::json::error_handler_t::replace);
  };
  std::string lines;  // as text: a tree of all cells takes several times the memory
  while (true) {
    TRY(std::optional<input::ListRow> row, list.next());
    if (!row) break;
    if (!lines.empty()) lines += ',';
    const auto died_on = purpose == input::ListPurpose::deaths
                             ? day_of_death(list, *row, genesis.utc_offset_minutes)
                             : std::nullopt;
    CheckedListLine line = checked_list_line(list, *row);
    line.died_on = died_on;
    lines += text_of(api::answer_json(line));
  }
  if (lines.empty()) return api::bad_body("the list has no person's number");
  CheckList::Out out{.preview = list.preview()};
  out.preview.action = action;
  TRY(upload.confirm(call, out.preview));
  std::istringstream summary(list.notes().summary());
  for (std::string note; std::getline(summary, note);) out.notes.push_back(note);
  api::json rest = api::answer_json(out);
  rest.erase("lines");
  lines.insert(0, R"({"lines":[)").append("],").append(text_of(rest), 1);
  return lines;
}

}  // namespace

std::vector<ApiRoute> list_check_routes() { return {v1::route<CheckList>(check_person_list)}; }

}  // namespace baolian::node
