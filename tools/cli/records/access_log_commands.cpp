#include "cli/records/access_log_commands.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <CLI/CLI.hpp>
#include <filesystem>
#include <set>

#include "cli/audit/audit_query.h"
#include "cli/persons/person_file.h"
#include "cli/runtime/sender_commands.h"
#include "cli/runtime/table_options.h"
#include "contracts/calendar.h"
#include "formats/access_log/lists.h"
#include "formats/access_log/log.h"
#include "formats/fhir/json_tree.h"
#include "formats/input/table.h"
#include "formats/input/table_cells.h"
#include "ledger/genesis.h"
#include "net/http_target.h"
#include "node/runtime/api/api_answer.h"
#include "node/runtime/senders/senders.h"
#include "progress_bar.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

/// Below the smallest `api_body_mib`.
constexpr std::size_t kLogPartBytes = 900 * 1024;

struct LogOptions {
  std::string file;
  std::string system;
  std::string unreadable_file;
  std::vector<std::string> columns;
  input::TableChoices table;
  std::vector<std::string> issuers;
  bool reports_now = false;
  bool sends = false;
  bool replaces = false;
  bool wants_unassigned = false;
  std::uint64_t report = 0;
  NumberOptions person;
  AuditQuery period;

  std::string target(const char* end) const { return "/v1/accesses/" + system + end; }
  /// Has only what is given.
  std::string query() const {
    std::vector<std::string> all = columns;
    if (!table.columns.empty()) all.push_back(table.columns);
    std::string out;
    const auto add = [&](const char* name, const std::string& value) {
      if (!value.empty())
        out += fmt::format("{}{}={}", out.empty() ? '?' : '&', name, net::percent_encode(value));
    };
    add("columns", fmt::format("{}", fmt::join(all, ",")));
    add("rows", table.rows);
    add("sheet", table.sheet);
    add("encoding", table.encoding);
    add("sender", table.sender);
    add("send", sends ? "1" : "");
    add("replace", replaces ? "1" : "");
    return out;
  }
};

/// Adds up the answers. Each part may be sent again, so a failure needs no cleaning up.
Result<json> post_parts(const Context& context, const std::string& target,
                        std::vector<std::string> parts) {
  TRY(ApiClient client, context.connect());
  tools::ProgressBar bar;
  const bool shows_bar = parts.size() > 1 && tools::ProgressBar::is_wanted();
  json sum = json::object();
  for (std::size_t i = 0; i < parts.size(); ++i) {
    if (shows_bar) bar.show("sending parts", i, parts.size());
    const auto text =
        client.request_text("POST", target, std::move(parts[i]), "application/octet-stream");
    if (shows_bar) bar.clear();
    if (!text) return text.error();
    const json answer = json::parse(*text, nullptr, false);
    if (!answer.is_object()) return fail(Errc::bad_json, "the node's answer is no JSON");
    for (const auto& [name, value] : answer.items()) {
      if (name == "notes" && sum.contains(name)) {
        sum[name].insert(sum[name].end(), value.begin(), value.end());
        continue;
      }
      const bool adds = value.is_number() && name != "missing";
      sum[name] = adds ? json(number_at(sum, name.c_str()) + value.get<std::uint64_t>()) : value;
    }
  }
  return sum;
}

/// Only the command's own notes have the lines of the whole file.
void put_notes_first(std::vector<std::string> notes, json& answer) {
  for (const std::string& note : answer.value("notes", std::vector<std::string>())) {
    if (!note.starts_with("line ") && std::ranges::count(notes, note) == 0) notes.push_back(note);
  }
  answer["notes"] = notes;
}

Result<void> save_rejected(const LogOptions& options, const access_log::RejectedLines& rejected) {
  if (options.unreadable_file.empty()) return ok();
  std::error_code ignored;
  if (std::filesystem::equivalent(options.file, options.unreadable_file, ignored))
    return fail(Errc::bad_argument, "--unreadable would replace the file to send: name another");
  return write_text_file(options.unreadable_file, rejected.file, Readers::owner);
}

Result<json> post_file(const Context& context, const std::string& target, const std::string& file) {
  TRY(std::string bytes, read_text_file(file, access_log::kFileBytesMax));
  return post_parts(context, target, {std::move(bytes)});
}

Result<json> report_system(const Context& context, const LogOptions& options) {
  return context.post(options.target("/report"), json::object());
}

Result<input::TableChoices> choices_for_file(const Context& context, const LogOptions& options,
                                             std::string_view bytes) {
  return with_sender(context, options.table, node::TableFile::of_bytes(bytes, options.file).open,
                     node::kLogPurpose);
}

Result<json> send_log(Context& context, LogOptions options) {
  TRY(const std::string bytes, read_text_file(options.file, access_log::kFileBytesMax));
  TRY(options.table, choices_for_file(context, options, bytes));
  const auto genesis = context.genesis();
  const std::int16_t zone = genesis ? genesis->utc_offset_minutes : std::int16_t{480};
  TRY(auto log, fhir::with_place(options.file, access_log::read_log(bytes, {zone, options.columns,
                                                                            true, options.table})));
  const auto rejected = access_log::RejectedLines::of(log);
  TRY(save_rejected(options, rejected));
  // Without lines, a part would say that the system was not used.
  const bool is_whole =
      log.lines.empty() || (bytes.size() <= kLogPartBytes && !access_log::is_workbook(bytes));
  LogOptions sent = options;
  if (!is_whole) {
    sent.table = {.columns = options.table.columns,
                  .encoding = options.table.encoding.empty() ? "" : "UTF-8",
                  .sender = options.table.sender};
    sent.columns.insert(sent.columns.end(), log.columns_of_parts.begin(),
                        log.columns_of_parts.end());
  }
  const std::string target = sent.target("") + sent.query();
  std::vector<std::string> parts = is_whole ? std::vector{bytes} : split_log(log, kLogPartBytes);
  // The patients of one line could fall into two parts, and replace each other.
  if (options.replaces && parts.size() > 1)
    return fail(Errc::bad_argument, "--replace takes up to 900 KiB; send only the corrected lines");
  // The node gets the unreadable lines too, and counts them as missing.
  if (const auto is_readable = access_log::check_readable(log); !is_readable) {
    for (std::string& part : parts) (void)post_parts(context, target, {std::move(part)});
    return fhir::with_place(options.file, Result<json>(is_readable.error()));
  }
  for (const auto& [line, reason] : rejected.lines) access_log::add_note(log.notes, line, reason);
  TRY(json out, post_parts(context, target, std::move(parts)));
  if (!is_whole) out["ignored"] = number_at(out, "ignored") + log.remarks;
  out["unreadable"] = std::max<std::uint64_t>(log.unreadable, number_at(out, "unreadable"));
  if (!log.left_out.empty()) out["left_out"] = log.left_out;
  put_notes_first(log.notes, out);
  name_rejected_lines(rejected, out);
  if (out["unreadable"] != 0) context.exit = Exit::failed;
  if (options.reports_now) {
    TRY(out["reported"], report_system(context, options));
  }
  return out;
}

Result<json> send_patients(Context& context, const LogOptions& options) {
  TRY(const std::string bytes, read_text_file(options.file, access_log::kFileBytesMax));
  TRY(const auto systems, person_systems(context));
  TRY(const input::TableChoices choices, choices_for_file(context, options, bytes));
  TRY(const auto list,
      fhir::with_place(options.file, access_log::read_patients(bytes, systems, choices)));
  TRY(save_rejected(options, list.rejected));
  // The mark tells the encoding, and normalized ids have no tab.
  const std::string heading = "\xEF\xBB\xBFpatient\tnumber\n";
  std::vector<std::string> parts = {heading};
  for (const auto& [patient, number] : list.numbers) {
    if (parts.back().size() > kLogPartBytes) parts.push_back(heading);
    parts.back() += fmt::format("{}\t{}\n", patient, number);
  }
  TRY(json out,
      post_parts(context,
                 std::string("/v1/accesses/patients") + (options.replaces ? "?replace=1" : ""),
                 std::move(parts)));
  out.update({{"without_number", list.without_number},
              {"unreadable", list.unreadable},
              {"left_out", list.left_out}});
  put_notes_first(list.notes, out);
  name_rejected_lines(list.rejected, out);
  if (list.unreadable + number_at(out, "outdated") > 0) context.exit = Exit::failed;
  return out;
}

Result<json> send_staff(const Context& context, const LogOptions& options) {
  return post_file(context, "/v1/accesses/staff" + options.query(), options.file);
}

Result<json> send_visits(Context& context, const LogOptions& options) {
  TRY(const std::string bytes, read_text_file(options.file, access_log::kFileBytesMax));
  TRY(const auto systems, person_systems(context));
  const auto genesis = context.genesis();
  const std::int16_t zone = genesis ? genesis->utc_offset_minutes : std::int16_t{480};
  const std::uint32_t today = contracts::civil_day(now_ms(), zone);
  TRY(const input::TableChoices choices, choices_for_file(context, options, bytes));
  TRY(const auto list, fhir::with_place(options.file, access_log::read_visits(bytes, zone, choices,
                                                                              systems, today)));
  TRY(save_rejected(options, list.rejected));
  const std::string heading = std::string("\xEF\xBB\xBFstatus,number,name,department,from") +
                              (list.has_ends ? ",to\n" : "\n");
  std::vector<std::string> parts = {heading};
  const auto add = [&](const access_log::ListedVisit& visit, std::string_view status) {
    if (parts.back().size() > kLogPartBytes) parts.push_back(heading);
    parts.back().append(status).push_back(',');
    for (std::string cell : {visit.number, visit.name, visit.department}) {
      input::replace_all(cell, "\"", "\"\"");
      parts.back() += fmt::format("\"{}\",", cell);
    }
    parts.back() +=
        fmt::format("{}{}{}\n", contracts::civil_date_text(visit.from), list.has_ends ? "," : "",
                    visit.to ? contracts::civil_date_text(*visit.to) : "");
  };
  // The list counts as arrived only if its last part has a valid visit.
  for (const access_log::ListedVisit& visit : list.cancelled) add(visit, "cancelled");
  for (const access_log::ListedVisit& visit : list.visits) add(visit, "valid");
  std::string last = std::move(parts.back());
  parts.pop_back();
  TRY(json earlier, post_parts(context, "/v1/visits?more=1", std::move(parts)));
  put_notes_first(list.notes, earlier);
  TRY(json out, post_parts(context, "/v1/visits", {std::move(last)}));
  out.update({{"visits", list.visits.size()},
              {"without_number", list.without_number},
              {"unreadable", list.unreadable},
              {"left_out", list.left_out}});
  put_notes_first(earlier["notes"].get<std::vector<std::string>>(), out);
  name_rejected_lines(list.rejected, out);
  if (list.unreadable > 0) context.exit = Exit::failed;
  return out;
}

Result<json> check_log(Context& context, const LogOptions& options) {
  const std::string target = options.target("/check") + options.query();
  TRY(json out, post_file(context, target, options.file));
  if (out["not_reported"] != out["sent"] || out["unreadable"] != 0) context.exit = Exit::failed;
  return out;
}

Result<json> send_issuers(const Context& context, const LogOptions& options) {
  return context.post(options.target("/issuers"), {{"issuers", options.issuers}});
}

Result<json> ask_system_end(const Context& context, const LogOptions& options) {
  return context.post(options.target("/end"), json::object());
}

Result<json> ask_kept_lines(const Context& context, const LogOptions& options) {
  TRY(const Period period, read_period(options.period));
  json body = {{"from_ms", period.from_ms},
               {"to_ms", period.to_ms},
               {"unassigned", options.wants_unassigned}};
  if (!options.wants_unassigned) {
    TRY(body["person"]["value"], options.person.read_one());
    const std::uint64_t end_ms = std::min(period.to_ms, now_ms().value);
    if (options.period.from.empty())
      body["from_ms"] = end_ms - std::min(end_ms, 31 * std::uint64_t{86'400'000});
  }
  return context.post(options.target("/lines"), body);
}

Result<json> ask_original(const Context& context, const LogOptions& options) {
  return context.post(options.target("/original"), {{"report", options.report}});
}

Result<json> ask_systems(const Context& context, const LogOptions& options) {
  if (options.period.prove.empty()) return context.get("/v1/audit/reports");
  TRY(ApiClient client, context.connect());
  TRY(json answer, client.request_json("GET", "/v1/audit/reports?evidence=1"));
  TRY(write_evidence(client, answer, options.period.prove));
  return answer;
}

void print_log_notes(const json& answer) {
  if (number_at(answer, "unreadable") > 0)
    print_filled(answer, "NOT TAKEN: {unreadable:d} unreadable\n");
  std::set<std::string> named;
  for (const json& one : answer.value("unreadable_lines", json::array())) {
    const std::string text =
        fmt::format("line {}: {}", number_at(one, "line"), exact_text_at(one, "reason"));
    fmt::print("  {}\n", input::printable(text));
    named.insert(text);
  }
  for (const std::string& note : answer.value("notes", std::vector<std::string>())) {
    if (!named.contains(note)) fmt::print("  {}\n", input::printable(note));
  }
  const auto left_out = answer.value("left_out", std::vector<std::string>());
  if (!left_out.empty())
    fmt::print("  left out: {}\n", input::printable(fmt::format("{}", fmt::join(left_out, "; "))));
}

void print_sent_issuers(const json& answer) {
  print_filled(answer, "issuers stored; accesses that got their person: {assigned:d}\n");
  if (number_at(answer, "misreported") > 0)
    print_filled(answer, "accesses that stay in the wrong person's list: {misreported:d}\n");
}

void print_system(const json& system) {
  fmt::print("{}: {}; on the chain up to report {}, the log goes until {}\n",
             text_at(system, "system"), text_at(system, "state"), number_at(system, "reports"),
             complete_until_text(system));
}

void print_sent_log(const json& answer) {
  print_log_counts(answer);
  if (answer.contains("with_other_patient")) {
    print_filled(answer,
                 "CHECK: lines that came before with another patient: {with_other_patient:d}. They "
                 "now count for both. If the first patient was wrong, send them with --replace\n");
  }
  if (answer.contains("replaced")) {
    print_filled(answer, answer["replaced"] == 0
                             ? "NOTHING REPLACED: no earlier line matches. Without log numbers, "
                               "all cells but the patient's id must be as before\n"
                             : "lines replaced: {replaced:d}; accesses that the chain has for the "
                               "wrong person: {misreported:d}\n");
  }
  if (answer.contains("reported")) return print_system(answer["reported"]);
  fmt::print(
      "stored; the node sends them with its next report, or at once with 'baolian access "
      "report'\n");
}

void print_sent_patients(const json& answer) {
  print_filled(answer,
               "patients stored: {patients:d}; without a number: {without_number:d}; accesses that "
               "got their person: {assigned:d}\n");
  if (number_at(answer, "corrected") + number_at(answer, "moved") > 0) {
    print_filled(
        answer,
        "numbers corrected: {corrected:d}; accesses of the last 31 days that go to the right "
        "person: {moved:d}; accesses that stay in the wrong person's list: {misreported:d}\n");
  }
  if (number_at(answer, "outdated") > 0) {
    print_filled(answer,
                 "CHECK: numbers that were corrected before: {outdated:d}. The list may be an old "
                 "one. If they are right, send it with --replace\n");
  }
  print_log_notes(answer);
}

void print_sent_staff(const json& answer) {
  print_filled(answer, "logins stored: {logins:d}\n");
  print_log_notes(answer);
}

void print_sent_visits(const json& answer) {
  print_filled(answer, "visits stored: {visits:d}; without a number: {without_number:d}\n");
  print_log_notes(answer);
}

void print_log_check(const json& answer) {
  const std::string table = member_table(answer, "lines",
                                         {{"line", "line"},
                                          {"log number", "number"},
                                          {"time (" + zone_text() + ")", "time_ms"},
                                          {"login", "login"},
                                          {"kind", "kind"}});
  if (!answer["lines"].empty()) fmt::print("NOT REPORTED:\n{}", table);
  print_filled(answer,
               "accesses compared: {compared:d}; not reported: {not_reported:d}; sent now: "
               "{sent:d}; only at the node: {only_at_node:d}\n");
  print_log_notes(answer);
}

void print_kept_lines(const json& answer) {
  for (json line : answer["lines"]) {
    if (line.contains("ids")) line["patient"] = line["ids"];
    print_filled(line,
                 "{time_ms:time}  {kind}  patient {patient}  reader {code}: {login} {name} "
                 "{department}\n  {text}\n");
    if (line.value("corrected", false)) fmt::print("  CORRECTED: another person's access\n");
  }
  fmt::print("{}{}\n", counted(answer["lines"].size(), "line", "lines"),
             answer.value("more", false) ? "; INCOMPLETE: name a shorter period" : "");
}

void print_original(const json& answer) {
  for (const json& line : answer["lines"])
    fmt::print("{}\n", input::printable(line.get<std::string>()));
  print_filled(answer,
               "\nlines of reports {first_report:d} to {last_report:d}\nsalt {salt}\nhash {log}\n");
}

void print_systems(const json& answer) {
  if (answer["systems"].empty())
    return fmt::print("no system reports its accesses; see docs/integrate/access-logs.md\n");
  constexpr auto kRight = input::Align::right;
  input::Table table({{"institution"},
                      {"system"},
                      {"state"},
                      {"log from"},
                      {"until (" + zone_text() + ")"},
                      {"reports", kRight},
                      {"known missing", kRight},
                      {"unassigned", kRight},
                      {"queued", kRight},
                      {"waiting", kRight}});
  std::string warnings;
  for (const json& system : answer["systems"]) {
    const json newest = system.value("at_node", system);
    const auto figure = [&](const char* name) {
      return newest.value(name, json()).is_null() ? "-" : newest[name].dump();
    };
    table.add_row({text_at(system, "institution_name"), text_at(system, "system"),
                   text_at(system, "state"), complete_from_text(system),
                   complete_until_text(system), system["reports"].dump(),
                   newest["missing"].is_null() ? "not known" : figure("missing"),
                   figure("unassigned"), figure("queued"), figure("waiting")});
    for (const json& text : newest.value("warnings", json::array())) {
      warnings += fmt::format("warning: {}: {}\n", text_at(system, "system"),
                              input::printable(text.get<std::string>()));
    }
  }
  fmt::print("{}{}", table.text(), warnings);
  fmt::print("lines that a log without numbers has lost are not known, so they are not counted\n");
  fmt::print("ONLY STATED by each institution; 'baolian access check' there compares an export\n");
  if (answer.contains("lists") && answer["lists"].size() < answer["systems"].size())
    fmt::print("NOT IN THE EVIDENCE: systems without a report in this node's blocks\n");
  if (!answer.contains("stays")) return;
  print_filled(answer["stays"],
               "claimed stays that began from {from} to {to}: {claimed:d}; without an access on "
               "their first day: {without_access:d}\n");
}

void add_systems_command(CLI::App& audit_group, Context& context) {
  auto* command = audit_group.add_subcommand(
      "reports", "The systems that report accesses, and what their logs lack");
  command->footer("Example:\n  baolian audit reports");
  const auto print = [&context](const json& answer) {
    print_systems(answer);
    print_evidence(context, answer);
  };
  command->add_option("--prove",
                      add_action<LogOptions>(*command, context, ask_systems, print)->period.prove,
                      "write evidence of each system's newest report");
}

/// A command with LogOptions.
struct LogCommand {
  CLI::App* command;
  LogOptions* options;

  LogCommand with_file(const char* what, const std::vector<std::string_view>& meanings) const {
    add_table_options(*command, options->table, meanings);
    add_sender_option(*command, options->table.sender);
    command->add_option("file", options->file, what)->required();
    return *this;
  }
  LogCommand with_system() const {
    command->add_option("--system", options->system, "its name, such as his")
        ->required()
        ->check([](const std::string& name) {
          return contracts::is_system_name(name)
                     ? ""
                     : "1 to 32 letters, digits, '-', '_' or '.'; not patients or staff";
        });
    return *this;
  }
  LogCommand with_unreadable() const {
    command->add_option("--unreadable", options->unreadable_file,
                        "write the lines that cannot be read to this file");
    return *this;
  }
  LogCommand with_log() const {
    command->add_option("--column", options->columns, kColumnHelp)->allow_extra_args(false);
    return with_file("CSV, .xlsx, FHIR AuditEvents or ATNA messages", kLogMeanings).with_system();
  }
};

}  // namespace

std::string complete_from_text(const json& system) {
  const std::uint64_t ms = number_at(system, "complete_from_ms");
  return ms == 0 ? "-" : table_time(ms).substr(0, 10);
}

std::string complete_until_text(const json& system) {
  const std::uint64_t ms = number_at(system, "complete_until_ms");
  return ms == 0 ? "-" : table_time(ms).substr(0, 16);
}

void name_rejected_lines(const access_log::RejectedLines& rejected, json& answer) {
  if (!rejected.lines.empty()) answer["unreadable_lines"] = node::api::answer_json(rejected.lines);
}

void print_log_counts(const json& counts) {
  fmt::print("{}", counted(number_at(counts, "accesses"), "access", "accesses"));
  print_filled(counts,
               ", {repeated:d} repeated, {ignored:d} ignored, {unassigned:d} unassigned, "
               "{too_old:d} too old, {waiting:d} waiting; ");
  print_filled(counts, counts["missing"].is_null() ? "the log has no numbers\n"
                                                   : "log numbers missing: {missing:d}\n");
  if (counts["unassigned"] != 0)
    fmt::print("  unassigned: the list of patients has no number for them yet\n");
  if (counts["waiting"] != 0)
    fmt::print("  waiting: their time is in the future; check the system's clock and zone\n");
  print_log_notes(counts);
}

void add_access_log_commands(CLI::App& app, Context& context) {
  auto* group = add_group(
      app, "access", "Access logs of a hospital's own systems (docs/integrate/access-logs.md)");
  add_access_try_command(*group, context);
  using Ask = std::function<Result<json>(Context&, const LogOptions&)>;
  const auto add = [&](const char* name, const char* what, const char* example, Ask ask,
                       void (*print)(const json&)) {
    auto* command = group->add_subcommand(name, what);
    command->footer(fmt::format("Example:\n  baolian {} {}{}", group->get_name(), name, example));
    return LogCommand{command, add_action<LogOptions>(*command, context, ask, print)};
  };
  const auto patients = add("patients", "Tell the node the ID number of each patient id",
                            " patients.csv", send_patients, print_sent_patients)
                            .with_file("CSV or .xlsx with the columns patient and number",
                                       {"patient", "number", "issuer"})
                            .with_unreadable();
  patients.command->add_flag("--replace", patients.options->replaces,
                             "also take numbers that a later list has corrected");
  add("staff", "Tell the node which employee has each login", " staff.csv", send_staff,
      print_sent_staff)
      .with_file("CSV or .xlsx with the columns member, name, department and login",
                 {"member", "name", "department", "login", "since", "number"});
  add("visits", "Tell the node the registrations and stays, for the rules on staff", " visits.csv",
      send_visits, print_sent_visits)
      .with_file("CSV or .xlsx with the columns number, name, department, from and to",
                 {"number", "name", "department", "from", "to"})
      .with_unreadable();
  const auto issuers = add("issuers", "Name the issuers of the ids in the list of patients",
                           " --system pacs HIS", send_issuers, print_sent_issuers)
                           .with_system();
  issuers.command
      ->add_option("issuers", issuers.options->issuers, "all of them, as a note names them")
      ->required();
  const auto send = add("send", "Send a log; lines that came before count once",
                        " log.csv --system his", send_log, print_sent_log)
                        .with_log()
                        .with_unreadable();
  send.command->add_flag("--now", send.options->reports_now,
                         "report at once and wait for the chain");
  send.command->add_flag(
      "--replace", send.options->replaces,
      "these lines came before with a wrong patient; the file names all right ones");
  add("report", "Report the queued accesses at once", " --system his", report_system, print_system)
      .with_system();
  const auto check = add("check", "Name the lines of an export that the node did not get",
                         " export.csv --system his --send", check_log, print_log_check)
                         .with_log();
  check.command->add_flag("--send", check.options->sends, "send these lines");
  const auto lines = add("lines", "Show the kept lines about a person",
                         " --system his --number-file - --from 2026-12-21 --to 2026-12-21",
                         ask_kept_lines, print_kept_lines)
                         .with_system();
  lines.options->person.add_to(*lines.command, "number of the person");
  lines.command
      ->add_flag("--unassigned", lines.options->wants_unassigned,
                 "the lines that wait for a person's number")
      ->excludes("--number")
      ->excludes("--number-file");
  lines.command->add_option("--from", lines.options->period.from,
                            "day or time; default: 31 days before the end");
  lines.command->add_option("--to", lines.options->period.to,
                            "day or time, included; default: now");
  const auto original =
      add("original", "Show the lines and the salt that open the hash in a report",
          " --system his --report 17 --json", ask_original, print_original)
          .with_system();
  original.command->add_option("--report", original.options->report, "its number")->required();
  add("end", "Report that a system is no longer used", " --system his", ask_system_end,
      print_system)
      .with_system();
  add_systems_command(*app.get_subcommand("audit"), context);
}

}  // namespace baolian::cli
