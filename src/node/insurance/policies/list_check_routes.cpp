// Reads a list that a browser uploads, for a request that takes its lines.
#include <sstream>

#include "formats/input/lists/list_reader.h"
#include "node/insurance/policies/enrolment_routes.h"
#include "node/insurance/policies/list_confirmation.h"
#include "node/persons/consents/consent_request.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/senders/senders.h"
#include "node/runtime/tasks/tasks_api.h"

namespace baolian::node {
namespace {

// The answer has every cell.
constexpr std::size_t kCheckedListBytesMax = std::size_t{2} << 20;
constexpr input::TableLimits kCheckedListLimits{.lines = 10'000,
                                                .cells = 400'000,
                                                .text_bytes = 4 * kCheckedListBytesMax,
                                                .advice = "divide it, or use the command line"};

struct CheckedListLine {
  std::uint64_t line = 0;
  std::vector<std::string> cells = {};
  std::string person = {};
  std::optional<std::string> code = {};
  std::optional<std::string> reason = {};
  std::optional<std::string> reason_zh = {};
  std::optional<std::string> guardian = {};
  std::optional<std::uint64_t> paid_fen = {};
  std::optional<std::string> died_on = {};

  FIELDS(CheckedListLine){
      FIELD(line, "of the file, from 1"),
      FIELD(cells, v1::kAnyLength, "as they were read"),
      FIELD(person, v1::kAnyLength, "empty: the line is refused"),
      OMITTED_FIELD(code, "of the reason"),
      OMITTED_FIELD(reason, "why it is refused, in English"),
      OMITTED_FIELD(reason_zh, "in Chinese"),
      OMITTED_FIELD(guardian, "who agreed for a child"),
      OMITTED_FIELD(paid_fen, "the premium that the line states"),
      OMITTED_FIELD(died_on, "in a list of deaths"),
  };
};

struct NoPeriod {
  std::optional<std::string> begins_by = {};
  std::optional<std::string> lasts_until = {};

  FIELDS(NoPeriod){OMITTED_FIELD(begins_by, "never set"), OMITTED_FIELD(lasts_until, "never set")};
};

struct CheckList {
  static constexpr v1::Route kRoute{
      .method = "POST",
      .path = "/v1/lists/check",
      .summary = "Reads a list of agreements, premiums received or deaths. Stores nothing.",
      .roles = {Role::data_officer, Role::attestor},
      .retry = Retry::runs_again,
  };
  struct In {
    std::string_view file_base64 = {};
    std::optional<std::string> file_name = {};
    std::string purpose = {};
    std::optional<std::string> to = {};
    std::string columns = {};
    std::string rows = {};
    std::string sheet = {};
    std::string encoding = {};
    std::string sender = {};
    bool preview = false;
    std::optional<Hash> accept = {};

    FIELDS(In){
        INPUT(file_base64, "the list; 2 MiB and 10,000 rows at most", .is_required = true),
        INPUT(file_name, "its name"),
        INPUT(purpose, "`agreed`, `received` or `deaths`", .is_required = true),
        INPUT(to, "for `agreed`: the last day of the consents"),
        INPUT(columns, "as --columns of baolian consent agreed"),
        INPUT(rows, "as --rows of that command"),
        INPUT(sheet, "as --sheet of that command"),
        SENDER_INPUTS,
        INPUT(preview, "the caller shows `preview` to a person and asks, so it needs no `accept`"),
        ACCEPT_INPUT,
    };
  };
  struct Out {
    std::vector<CheckedListLine> lines = {};
    NoPeriod period = {};
    std::vector<std::string> notes = {};
    input::ListPreview preview = {};

    FIELDS(Out){
        FIELD(lines, v1::kAnyLength, "about persons"),
        FIELD(period, "empty: titles are not read for periods"),
        FIELD(notes, v1::kAnyLength, "columns and rows that were used or left out"),
        FIELD(preview, "what was read and what was not"),
    };
  };
};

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
  TRY(const input::TableChoices choices,
      api::with_sender(call, {in.columns, in.rows, in.sheet, in.encoding, in.sender},
                       as_text(bytes)));
  const UploadedList upload{TableFile::of_bytes(as_text(bytes), in.file_name.value_or("the file")),
                            choices, in.accept, in.preview};
  const ledger::Genesis& genesis = call.services.genesis;
  const auto purpose = in.purpose == "agreed"   ? input::ListPurpose::consents
                       : in.purpose == "deaths" ? input::ListPurpose::deaths
                                                : input::ListPurpose::premiums;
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
