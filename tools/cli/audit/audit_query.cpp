#include "cli/audit/audit_query.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <filesystem>
#include <iostream>

#include "cli/persons/person_file.h"
#include "cli/records/reported_rows.h"
#include "cli/runtime/output.h"
#include "core/bytes.h"
#include "core/text.h"
#include "formats/fhir/person_number.h"
#include "formats/input/table.h"
#include "ledger/evidence/evidence_file.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

constexpr std::size_t kNumberFileMax = 1024 * 1024;

std::string read_standard_input() {
  std::string out(kNumberFileMax + 1, '\0');
  std::cin.read(out.data(), static_cast<std::streamsize>(out.size()));
  out.resize(static_cast<std::size_t>(std::cin.gcount()));
  return out;
}

/// "proof.json" for the only list, "proof-reads_of_subject.json" for one of several; lists of one
/// kind are counted.
std::string evidence_name(const std::string& file, const json& lists, std::size_t place) {
  if (lists.size() == 1) return file;
  const std::string kind = lists[place].value("kind", "list");
  std::size_t same = 0;
  std::size_t before = 0;
  for (std::size_t i = 0; i < lists.size(); ++i) {
    if (lists[i].value("kind", "") != kind) continue;
    ++same;
    before += i < place ? 1U : 0U;
  }
  const std::filesystem::path path(file);
  const std::string number = same > 1 ? fmt::format("-{}", before + 1) : std::string();
  return (path.parent_path() /
          fmt::format("{}-{}{}{}", path.stem().string(), kind, number, path.extension().string()))
      .string();
}

/// The one that the user named, otherwise the newest.
std::uint16_t wanted_evidence_version(const ApiClient& client) {
  return client.evidence_version() != 0 ? client.evidence_version() : ledger::kEvidenceVersionMax;
}

/// Whether the text has this member at its top level, in the layout of evidence files.
bool has_member(std::string_view text, std::string_view member) {
  return text.find(fmt::format("\n {},", member)) != std::string_view::npos;
}

Result<void> check_replaceable(const std::string& path) {
  std::error_code error;
  if (!std::filesystem::is_regular_file(path, error)) return ok();
  const auto text = read_text_file(path, ledger::kEvidenceBytesMax);
  if (text && (text->empty() || has_member(*text, R"("format": "baolian-signed-answer")") ||
               has_member(*text, R"("format": "baolian-evidence")") ||
               has_member(*text, R"("format": "baolian-opened-claim")"))) {
    return ok();
  }
  return fail(Errc::bad_argument, path +
                                      " exists and is no evidence file, so it was not replaced: "
                                      "name another file with --prove");
}

/// Of one list, or of the operation that stands in a list's place. The bureau's statement, if the
/// answer has one for this list, goes into the file.
Result<std::string> evidence_of_list(ApiClient& client, const json& answer, const json& list) {
  if (list.contains("height")) {
    return fetch_evidence(client, fmt::format("height={}&leaf={}", number_at(list, "height"),
                                              number_at(list, "leaf")));
  }
  for (const json& statement : answer.value("statements", json::array())) {
    if (statement.value("id", "") != text_at(list, "id")) continue;
    json body = {{"kind", text_at(list, "kind")},
                 {"id", text_at(list, "id")},
                 {"from_ms", number_at(answer, "from_ms")},
                 {"statement", text_at(statement, "canonical")}};
    if (answer.contains("to_ms") && answer["to_ms"].is_number()) body["to_ms"] = answer["to_ms"];
    body["version"] = wanted_evidence_version(client);
    return client.request_text("POST", "/v1/audit/evidence", body.dump());
  }
  // A consent that ended in the period was given before it.
  const bool is_of_consents = text_at(list, "kind") == "consents_of_subject";
  std::string what =
      fmt::format("kind={}&id={}&from_ms={}", text_at(list, "kind"), text_at(list, "id"),
                  is_of_consents ? 0 : number_at(answer, "from_ms"));
  if (answer.contains("to_ms") && answer["to_ms"].is_number()) {
    what += fmt::format("&to_ms={}", number_at(answer, "to_ms"));
  }
  return fetch_evidence(client, what);
}

}  // namespace

void add_period_options(CLI::App& command, AuditQuery& query) {
  command.add_option("--from", query.from,
                     "start of the period: a day of the chain's time zone, or a time");
  command.add_option("--to", query.to, "its end; a day without time is included; default now");
  command.add_option(
      "--prove", query.prove,
      "write evidence that `baolian verify` takes; for an older program add --evidence-version 3");
}

void add_window_options(CLI::App& command, AuditQuery& query) {
  add_period_options(command, query);
  command.add_option(
      "--min-height", query.min_height,
      "answer only once the node has this certified block, so that no earlier write is missing");
}

Result<Period> until_now(Period period) {
  const std::uint64_t now = now_ms().value;
  if (period.from_ms > now) {
    return fail(Errc::bad_argument, "the period has not begun: it starts " +
                                        table_time(period.from_ms) + " (" + zone_text() + ")");
  }
  period.to_ms = std::min(period.to_ms, now);
  return period;
}

Result<Period> typed_period(const std::string& from, const std::string& to) {
  Period out{0, UINT64_MAX};
  if (!from.empty()) {
    TRY(out.from_ms, parse_time(from));
  }
  if (!to.empty()) {
    TRY(out.to_ms, parse_end_time(to));
  }
  if (out.from_ms >= out.to_ms) {
    return fail(Errc::bad_argument, "the period ends before it begins: look at --from and --to");
  }
  return out;
}

Result<Period> read_period(const AuditQuery& query) {
  TRY(const Period typed, typed_period(query.from, query.to));
  return until_now(typed);
}

std::string period_target(const Period& period, std::uint64_t min_height) {
  return fmt::format("from_ms={}&to_ms={}&min_height={}", period.from_ms, period.to_ms, min_height);
}

std::string period_text(const json& answer) {
  const std::uint64_t from = number_at(answer, "from_ms");
  const std::uint64_t to = number_at(answer, "to_ms");
  std::string begin = from == 0 ? "the beginning of the chain" : table_time(from);
  std::string end = to == 0 ? "now" : table_time(to);  // `to` is not included
  constexpr std::string_view kMidnight = " 00:00:00";
  const bool has_days = (from == 0 || begin.ends_with(kMidnight)) && end.ends_with(kMidnight);
  if (has_days && to > from) {
    if (from != 0) begin.resize(begin.size() - kMidnight.size());
    end = table_time(to - 1);  // a moment of the last day
    end.resize(end.size() - kMidnight.size());
  } else if (to > from) {
    end = table_time(to - 1);
  }
  return fmt::format("from {} to {} ({})", begin, end, zone_text());
}

std::string counted(std::size_t count, const char* one, const char* many) {
  return fmt::format("{} {}", count, count == 1 ? one : many);
}

Result<std::string> fetch_evidence(ApiClient& client, const std::string& what) {
  return client.request_text("GET", fmt::format("/v1/audit/evidence?version={}&{}",
                                                wanted_evidence_version(client), what));
}

Result<void> write_evidence_file(const std::string& path, std::string_view text, Readers readers) {
  TRY(check_replaceable(path));
  return write_text_file(path, text, readers);
}

Result<void> write_evidence(ApiClient& client, json& answer, const std::string& file) {
  if (file.empty()) return ok();
  const json lists = answer.value("lists", json::array());
  if (lists.empty()) {
    return fail(Errc::not_found, "there is no list to prove: nothing was ever entered");
  }
  for (std::size_t i = 0; i < lists.size(); ++i) {
    TRY(check_replaceable(evidence_name(file, lists, i)));
  }
  json files = json::array();
  for (std::size_t i = 0; i < lists.size(); ++i) {
    TRY(const std::string evidence, evidence_of_list(client, answer, lists[i]));
    const std::string name = evidence_name(file, lists, i);
    TRY(write_text_file(name, evidence, Readers::owner));
    files.push_back(name);
    for (unsigned version = 1; version <= ledger::kEvidenceVersionMax; ++version) {
      if (has_member(evidence, fmt::format("\"version\": {}", version)))
        answer["evidence_version"] = version;
    }
  }
  answer["evidence"] = std::move(files);
  return ok();
}

Result<void> write_answer_file(ApiClient& client, json file, const std::string& path) {
  TRY(check_replaceable(path));
  const json asked = {{"kind", "answer"}, {"id", file["id"]}, {"statement", file["signature"]}};
  TRY(std::string recorded, client.request_text("POST", "/v1/audit/evidence", asked.dump()));
  file.erase("id");
  file["parts"].push_back(std::move(recorded));
  const json parts = file["statement"]["parts"];
  for (const json& part : parts) {
    TRY(std::string evidence, fetch_evidence(client, exact_text_at(part, "query")));
    file["parts"].push_back(std::move(evidence));
  }
  const std::string text = file.dump(1) + "\n";
  if (text.size() > ledger::kEvidenceBytesMax) {
    return fail(Errc::limit_exceeded, "the evidence is too large for one file: shorten the period");
  }
  return write_text_file(path, text, Readers::owner);
}

void print_who_asked(const json& answer) {
  const json questions = answer.value("questions", json::array());
  input::Table table(
      {{"time (" + zone_text() + ")"}, {"who asked"}, {"user"}, {"role"}, {"question"}});
  for (const json& row : questions) {
    table.add_row({table_time(number_at(row, "time_ms")), text_at(row, "institution_name"),
                   named_member(row, "member"), listed(row["roles"], "-"), text_at(row, "topic")});
  }
  if (!questions.empty()) fmt::print("\n{}", table.text());
  if (!answer.contains("institutions")) return;
  fmt::print("{} of {} institutions answered; they state {} about this person\n",
             number_at(answer["institutions"], "answered"),
             number_at(answer["institutions"], "asked"),
             counted(questions.size(), "question", "questions"));
  fmt::print(
      "NOT INCLUDED: requests to enrol, to change a policy, key or consent, or to check a bill.\n"
      "Their answers can show that a person is insured or has a stay\n");
}

void print_evidence(const Context& context, const json& answer) {
  const auto files = answer.find("evidence");
  if (files == answer.end()) return;
  const bool is_one_file = answer.contains("single_file");
  if (!is_one_file && answer.contains("institutions"))
    fmt::print("\nadd --single-file to get the whole answer in one signed file\n");
  if (files->empty()) return fmt::print("\nNO EVIDENCE written: the chain has no list to prove\n");
  const auto profile = context.profile();
  const std::string genesis = profile ? profile->genesis_file : "GENESIS";
  fmt::print("\nevidence written; anybody with the genesis file can check it, offline:\n");
  for (const json& file : *files) {
    fmt::print("  baolian verify {} --genesis {}\n", file.get<std::string>(), genesis);
  }
  if (is_one_file) return;
  if (!answer.value("number_in_evidence", true)) {
    fmt::print("NOT IN THE EVIDENCE: the person's number; the bureau states it only for visits\n");
  }
  if (const std::uint64_t missing = number_at(answer, "not_in_evidence"); missing > 0) {
    fmt::print(
        "NOT IN THE EVIDENCE: {} refused accesses, which only the lists of their institutions "
        "have: "
        "\nbaolian audit denials --institution NAME --prove FILE, at the bureau\n",
        missing);
  }
  std::size_t corrected = 0;
  for (const char* rows : {"accesses", "reported"}) {
    for (const json& row : answer.value(rows, json::array())) corrected += row.count("corrected");
  }
  if (corrected > 0) {
    fmt::print(
        "NOT IN THE EVIDENCE: that {} of these rows were corrected. Tell the recipient, or add\n"
        "baolian audit person --prove FILE --single-file\n",
        corrected);
  }
  const bool names_askers = number_at(answer, "evidence_version") >= 4;
  std::size_t in_staff_log = 0;
  std::size_t for_persons = 0;
  for (const json& access : answer.value("accesses", json::array())) {
    in_staff_log += access.value("height", json()).is_null() ? 1U : 0U;
    for_persons +=
        access.contains(names_askers ? "asked_by_not_in_evidence" : "asked_by") ? 1U : 0U;
  }
  if (in_staff_log > 0) {
    fmt::print("NOT IN THE EVIDENCE: {} rows of this institution's own list, 'audit staff'\n",
               in_staff_log);
  }
  if (for_persons > 0) {
    fmt::print("NOT IN THE EVIDENCE: the names of the persons for whom a program read, {} rows\n",
               for_persons);
  }
  for (const json& name : answer.value("lists_elsewhere", json::array())) {
    fmt::print("NOT IN THE EVIDENCE: accesses to a bill of {}; its data officer can prove them\n",
               name.get<std::string>());
  }
}

void print_recorded(const json& answer) {
  const json recorded = answer.value("recorded", json());
  if (!recorded.is_object()) return;
  print_filled(recorded,
               "recorded: the chain shows that you asked (height {height:d}), but not about whom; "
               "your institution keeps the question\n");
}

void print_lost(const json& answer) {
  for (const json& one : answer.value("left_out", json::array())) {
    if (text_at(one, "what") == "earlier_questions") {
      fmt::print(
          "NOT INCLUDED: questions of officers and auditors from before release 0.4; see\n"
          "baolian audit log --kind reads_by_institution\n");
    }
    if (text_at(one, "what") != "staff_entries_lost") continue;
    const std::uint64_t from = number_at(one, "from_ms");
    fmt::print("INCOMPLETE: this institution lost its list of what its staff did {} {}\n",
               from == 0 ? "until" : "from " + table_time(from) + " to",
               table_time(number_at(one, "to_ms")));
  }
}

void print_gaps(const json& answer) {
  if (const auto missing = number_at(answer, "missing"); missing > 0) {
    fmt::print(
        "INCOMPLETE: {} entries are older than the snapshot with which this node began; ask "
        "another "
        "node\n",
        missing);
  }
  if (const auto unreadable = number_at(answer, "unreadable"); unreadable > 0) {
    fmt::print(
        "INCOMPLETE: {} entries are in blocks that this node has archived elsewhere; ask another "
        "node\n",
        unreadable);
  }
  if (const auto consents = number_at(answer, "consents_left_out"); consents > 0) {
    fmt::print(
        "INCOMPLETE: {} further consents are not shown, because an institution brought too many "
        "for this person; tell the medical-insurance bureau\n",
        consents);
  }
  if (const auto more = number_at(answer, "more_from_ms"); more > 0) {
    fmt::print("INCOMPLETE: the list goes on; ask again with --from \"{}\"\n", iso_time(more));
  }
}

void NumberOptions::add_to(CLI::App& command, const char* what) {
  auto* text = command.add_option("--number", number, what);
  auto* input = command.add_option(
      "--number-file", file,
      "the same from a file; - = stdin. Keeps it out of the process list and the shell's history");
  text->excludes(input);
}

Result<std::vector<std::string>> NumberOptions::read_all() const {
  if (!number.empty()) return std::vector<std::string>{number};
  if (file.empty()) return fail(Errc::bad_argument, "name --number N or --number-file FILE");
  std::string text;
  if (file == "-") {
    text = read_standard_input();
    if (text.size() > kNumberFileMax) {
      return fail(Errc::limit_exceeded, "standard input: more than 1 MiB is no list of numbers");
    }
  } else {
    TRY(text, read_text_file(file, kNumberFileMax));
  }
  if (text.starts_with("\xEF\xBB\xBF")) text.erase(0, 3);
  if (!is_utf8(text) || text.contains('\0')) {
    return fail(Errc::bad_argument, (file == "-" ? std::string("standard input") : file) +
                                        " is not UTF-8 text; save it as UTF-8, one number a line");
  }
  std::vector<std::string> out;
  std::size_t begin = 0;
  while (begin < text.size()) {
    const std::size_t end = std::min(text.find_first_of("\r\n", begin), text.size());
    if (std::string line{trimmed(text.substr(begin, end - begin), " \t\r\v\f")}; !line.empty()) {
      out.push_back(std::move(line));
    }
    begin = end + 1;
  }
  if (out.empty()) return fail(Errc::bad_argument, "the file holds no number");
  return out;
}

Result<std::string> NumberOptions::read_one() const {
  TRY(std::vector<std::string> all, read_all());
  if (all.size() > 1) {
    return fail(Errc::bad_argument, "the file has several lines; one number is asked for");
  }
  note_mistyped_number(all.front());
  return std::move(all.front());
}

}  // namespace baolian::cli
