#include "cli/persons/person_file.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "attestation/person_number.h"
#include "cli/runtime/language.h"
#include "formats/fhir/person_number.h"
#include "ledger/genesis.h"
#include "messages/catalogue.h"
#include "node/persons/attestation/authorization_codes.h"
#include "vault/subject_keys.h"

namespace baolian::cli {
namespace {

using input::SheetRow;

constexpr std::size_t kShownRefusals = 5;

struct CodeLine {
  std::string person;
  std::string code;
  std::string reason;  ///< why there is none
};

/// The code in a line with a person's number.
CodeLine find_code(input::ListRow line) {
  constexpr std::size_t kCodeLike = 10;  // characters: fewer are a name or a date
  CodeLine out{std::move(line.person), "", ""};
  if (line.note) {
    out.reason = line.note.reason();
    return out;
  }
  std::string error = "the line has no code";
  for (const auto& cell : line.row.cells) {
    const std::string text = vault::normalize_person_id(cell);
    if (text == out.person || text.size() < kCodeLike) continue;
    const auto code = node::read_code(text);
    if (!code) {
      error = code.error().context;
    } else if (!out.code.empty()) {
      out.reason = "the line has several codes";
    } else {
      out.code = code->symbols;
    }
  }
  if (out.code.empty()) out.reason = error;
  return out;
}

/// For a file whose command has no options for tables.
Error without_options(Error error, const std::string& path) {
  if (input::has_any(error.context, {"--rows", "--sheet", "--columns", "--encoding"})) {
    error.context +=
        fmt::format(". These options do not apply to {}: remove from it what is not meant", path);
  }
  return error;
}

Result<input::ListReader> open_plain_list(const Context& context, const std::string& path,
                                          input::ListPurpose purpose) {
  TRY(std::vector<std::string> systems, person_systems(context));
  auto out = input::ListReader::open(std::bind_front(&input::Sheet::open, path),
                                     {.purpose = purpose, .systems = std::move(systems)});
  if (!out) return without_options(out.error(), path);
  return out;
}

}  // namespace

Result<std::vector<std::string>> person_systems(const Context& context) {
  TRY(ledger::Genesis genesis, context.genesis());
  return std::move(genesis.person_id_systems);
}

Result<std::vector<std::string>> persons_to_enrol(input::ListReader& list,
                                                  const std::string& path) {
  std::vector<std::string> out;
  std::map<std::size_t, std::string> refused;
  std::vector<std::size_t> zeros;
  while (true) {
    TRY(std::optional<input::ListRow> row, list.next());
    if (!row) break;
    if (row->ends_in_zeros) zeros.push_back(row->row.line);
    if (row->note) {
      refused.emplace(row->row.line, row->note.reason());
    } else {
      out.push_back(std::move(row->person));
    }
  }
  if (input::are_rounded(zeros.size(), out.size() + refused.size())) {
    for (const std::size_t line : zeros)
      refused.emplace(line, input::LineNote{input::LineCode::rounded}.reason());
  }
  if (!refused.empty()) {
    std::string shown;
    std::size_t count = 0;
    for (const auto& [line, reason] : refused) {
      if (++count > kShownRefusals) break;
      shown += fmt::format("\n  line {}: {}", line, reason);
    }
    return fail(Errc::bad_argument,
                fmt::format("{}: refused lines: {}; nothing was sent{}{}", path, refused.size(),
                            shown, count > kShownRefusals ? "\n  ..." : ""));
  }
  if (out.empty()) return fail(Errc::bad_argument, path + ": there is no person's number in it");
  return out;
}

Result<std::string> check_person(const std::vector<std::string>& systems, const std::string& number,
                                 const std::string& option) {
  auto person = node::read_person_number(number, systems);
  if (person) return std::move(person->number);
  return fail(Errc::bad_argument,
              fmt::format("{}: {}; nothing was sent", option, person.error().context));
}

Result<std::string> read_one_person(const Context& context, const std::string& number,
                                    const std::string& path) {
  if (number.empty() == path.empty()) {
    return fail(Errc::bad_argument, "name the person with --person or --person-file");
  }
  note_mistyped_number(number);
  if (path.empty()) return number;  // the node checks it
  TRY(input::ListReader file, open_plain_list(context, path, input::ListPurpose::one_person));
  const auto read = persons_to_enrol(file, path);
  if (!read) return without_options(read.error(), path);
  fmt::print(stderr, "{}", file.notes().summary());
  const std::vector<std::string>& persons = *read;
  if (persons.size() != 1) {
    return fail(Errc::bad_argument,
                fmt::format("{}: one person is needed, there are {}", path, persons.size()));
  }
  return persons.front();
}

Result<std::map<std::string, std::string>> read_codes(const Context& context,
                                                      const std::string& path) {
  TRY(input::ListReader file, open_plain_list(context, path, input::ListPurpose::codes));
  std::map<std::string, std::string> out;
  while (true) {
    auto next = file.next();
    if (!next) return without_options(next.error(), path);
    std::optional<input::ListRow>& line = *next;
    if (!line) break;
    const std::size_t number = line->row.line;
    const CodeLine found = find_code(*std::move(line));
    if (!found.reason.empty()) {
      return fail(Errc::bad_argument,
                  fmt::format("{}: line {}: {}; nothing was sent", path, number, found.reason));
    }
    out[found.person] = found.code;
  }
  if (out.empty()) return fail(Errc::bad_argument, path + ": there is no code in it");
  for (const std::string& note : file.notes().left_out())
    fmt::print(stderr, "{}: left out: {}\n", path, note);
  return out;
}

Result<std::string> read_one_code(const std::string& path) {
  TRY(input::Sheet sheet, input::Sheet::open(path, [](const input::Cells&) { return false; }));
  std::string found;
  while (true) {
    TRY(const std::optional<SheetRow> row, sheet.next());
    if (!row) break;
    if (row->is_blank()) continue;
    if (!found.empty()) return fail(Errc::bad_argument, path + ": one code is needed");
    const auto code = node::read_code(fmt::to_string(fmt::join(row->cells, ",")));
    if (!code) return fail(Errc::bad_argument, path + ": " + code.error().context);
    found = code->symbols;
  }
  if (found.empty()) return fail(Errc::bad_argument, path + ": there is no code in it");
  return found;
}

void note_mistyped_number(const std::string& number) {
  const auto read = fhir::read_person_number(number, {"urn:oid:2.16.156.10011.1.3"});
  if (!read || read->defect.empty()) return;
  fmt::print(stderr, "baolian: {}\n",
             is_chinese() ? messages::in_chinese("bad_argument", read->defect)
                          : "this is no valid ID number: " + read->defect);
}

}  // namespace baolian::cli
