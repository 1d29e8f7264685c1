// Shows what a node would make of logs, without a node.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <CLI/CLI.hpp>
#include <filesystem>
#include <map>
#include <set>

#include "cli/records/access_log_commands.h"
#include "cli/runtime/table_options.h"
#include "formats/access_log/intake.h"
#include "formats/access_log/lists.h"
#include "formats/access_log/log_time.h"
#include "formats/fhir/dates.h"
#include "formats/fhir/json_tree.h"
#include "formats/input/table.h"
#include "ledger/genesis.h"
#include "node/runtime/api/api_answer.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

struct LogTrialOptions {
  std::vector<std::string> files;
  std::vector<std::string> columns;
  input::TableChoices table;
  std::vector<std::string> issuers;
  std::string patients;
  std::string staff;
  std::string at;
};

class LogTrial {
 public:
  LogTrial(const Context& context, const LogTrialOptions& options)
      : context_(context), options_(options) {}

  Result<json> run() {
    TRY(read_surroundings());
    TRY(read_lists());
    if (!options_.issuers.empty()) {
      TRY(issuers_, access_log::Issuers::named(options_.issuers));
    }
    json files = json::array();
    for (const std::string& file : options_.files) {
      TRY(const std::string bytes, read_text_file(file, access_log::kFileBytesMax));
      TRY(const auto log,
          fhir::with_place(
              file, access_log::read_log(bytes, {around_.utc_offset_minutes, options_.columns,
                                                 false, options_.table})));
      // Exit code 1, as for the node's refusal.
      if (const auto filled = access_log::check_not_empty(log); !filled)
        return fail(Errc::truncated, file + ": " + filled.error().context);
      files.push_back(take(log));
      files.back()["file"] = input::printable(file);
    }
    return json{{"files", std::move(files)}};
  }

 private:
  Result<void> read_surroundings() {
    around_ = {now_ms(),
               480,
               {"urn:oid:2.16.156.10011.1.3"},
               [this](const std::string& patient) { return issuers_.person_of(patient, listed_); },
               [this](TimeMs, const Hash& identity) { return !known_.insert(identity).second; }};
    if (const auto genesis = context_.genesis()) {
      around_.utc_offset_minutes = genesis->utc_offset_minutes;
      around_.person_id_systems = genesis->person_id_systems;
    }
    if (options_.at.empty()) return ok();
    const auto at = access_log::read_time(options_.at, around_.utc_offset_minutes);
    if (!at) return fail(Errc::bad_argument, "--at must be like 2026-12-22T12:00:00+08:00");
    around_.now = at->at;
    around_.utc_offset_minutes = at->utc_offset_minutes;
    return ok();
  }

  /// Empty if there is no such list.
  std::string list_file(const std::string& named, const char* beside) const {
    const auto path = std::filesystem::path(options_.files.front()).replace_filename(beside);
    std::error_code ignored;
    return named.empty() && std::filesystem::exists(path, ignored) ? path.string() : named;
  }

  Result<void> read_lists() {
    if (const std::string file = list_file(options_.patients, "patients.csv"); !file.empty()) {
      TRY(const std::string bytes, read_text_file(file, access_log::kFileBytesMax));
      TRY(const auto list,
          fhir::with_place(file, access_log::read_patients(bytes, around_.person_id_systems,
                                                           {.encoding = options_.table.encoding})));
      for (const std::string& note : list.notes)
        fmt::print(stderr, "baolian: {}: {}\n", file, note);
      if (list.has_plain_digits) persons_[access_log::kPlainDigits] = "yes";
      for (const auto& [patient, number] : list.numbers) {
        persons_[std::string(patient)] = number;
        first_ids_.emplace(number, access_log::first_id(patient));
      }
    }
    if (const std::string file = list_file(options_.staff, "staff.csv"); !file.empty()) {
      TRY(const std::string bytes, read_text_file(file, access_log::kFileBytesMax));
      TRY(const auto list,
          fhir::with_place(file, access_log::read_staff(bytes, around_.utc_offset_minutes,
                                                        {.encoding = options_.table.encoding})));
      for (const auto& one : list.logins) members_[one.login] = one.member;
    }
    return ok();
  }

  std::optional<std::uint64_t> missing_after(const access_log::Log& log,
                                             const access_log::Intake& intake) {
    numbers_.add(intake.numbers);
    for (const auto& [sender, runs] : numbers_of_senders(log, around_)) senders_[sender].add(runs);
    if (senders_.size() == 1) senders_.begin()->second.fill(intake.numbers);
    std::optional<std::uint64_t> sum;
    for (const auto& [sender, numbers] : senders_) {
      if (const auto gaps = numbers.missing()) sum = sum.value_or(0) + *gaps;
    }
    return std::max(sum, numbers_.missing());
  }

  json take(const access_log::Log& log) {
    const access_log::Intake intake = take_in(log, around_, issuers_);
    std::vector<access_log::Row> rows;
    access_log::LineOfAccess line_of;
    for (const access_log::Access& access : intake.accesses) {
      const access_log::Line& line = line_of(access);
      if (access.person.empty() || *line.time > around_.now) continue;
      first_ids_.emplace(access.person, access_log::first_id(access.patient));
      const std::string& member = members_[line.login];
      rows.push_back({*line.time, access.person, member.empty() ? line.login : member,
                      line.is_program, line.kind});
    }
    json out = node::api::answer_json(intake.counts);
    if (intake.counts.unreadable == 0) out.erase("unreadable");
    if (!intake.notes.empty()) out["notes"] = intake.notes;
    name_rejected_lines(access_log::RejectedLines::of(log), out);
    out["missing"] = node::api::answer_json(missing_after(log, intake));
    if (!log.left_out.empty()) out["left_out"] = log.left_out;
    out["rows"] = json::array();
    for (const auto& row : join_rows(std::move(rows), around_.utc_offset_minutes)) {
      std::string first = fhir::format_time(row.first, around_.utc_offset_minutes).erase(16, 3);
      first[10] = 'T';
      out["rows"].push_back({{"first", first},
                             {"patient", first_ids_[row.person]},
                             {"reader", row.reader},
                             {"by", row.is_program ? "program" : "person"},
                             {"kind", enum_name(row.kind)},
                             {"count", row.count}});
    }
    if (!context_.json) {
      out["format"] = fmt::format("{}{}{}", enum_name(log.format), log.columns.empty() ? "" : ", ",
                                  fmt::join(log.columns, ", "));
    }
    return out;
  }

  const Context& context_;
  const LogTrialOptions& options_;
  access_log::Surroundings around_;
  std::map<std::string, std::string> persons_;    ///< by patient id
  std::map<std::string, std::string> first_ids_;  ///< by person
  std::map<std::string, std::string> members_;    ///< by login
  std::set<Hash> known_;
  access_log::LogNumbers numbers_;
  std::map<std::string, access_log::LogNumbers> senders_;
  access_log::Issuers issuers_;
  const access_log::ListedPerson listed_ = [this](const std::string& id) {
    return persons_.contains(id) ? persons_.at(id) : "";
  };
};

Result<json> try_logs(Context& context, const LogTrialOptions& options) {
  TRY(json out, LogTrial(context, options).run());
  for (const json& file : out["files"]) {
    if (file.contains("unreadable")) context.exit = Exit::failed;
  }
  return out;
}

void print_log_trial(const json& answer) {
  constexpr std::size_t kShownRows = 50;
  for (const json& file : answer["files"]) {
    print_filled(file, "{file}: {format}\n");
    input::Table table({{"first access"},
                        {"patient"},
                        {"reader"},
                        {"by"},
                        {"kind"},
                        {"count", input::Align::right}});
    const json& rows = file["rows"];
    for (std::size_t i = 0; i < std::min(rows.size(), kShownRows); ++i) {
      const json& row = rows[i];
      table.add_row({text_at(row, "first"), text_at(row, "patient"), text_at(row, "reader"),
                     text_at(row, "by"), text_at(row, "kind"), row["count"].dump()});
    }
    if (!rows.empty()) fmt::print("{}", table.text());
    if (rows.size() > kShownRows) fmt::print("... --json prints all {} rows\n", rows.size());
    print_log_counts(file);
  }
  fmt::print("nothing was sent\n");
}

}  // namespace

void add_access_try_command(CLI::App& access_group, Context& context) {
  auto* command = access_group.add_subcommand("try", "Show what a node would make of logs");
  command->footer(
      "Needs no node and no profile.\n\nExample:\n  baolian access try log.csv --column "
      "账号=reader");
  auto* options = add_action<LogTrialOptions>(*command, context, try_logs, print_log_trial);
  command->add_option("files", options->files, "logs of one system, in their order")->required();
  command->add_option("--column", options->columns, kColumnHelp)->allow_extra_args(false);
  add_table_options(*command, options->table, kLogMeanings);
  command->add_option("--issuer", options->issuers, "as in 'access issuers'; repeatable")
      ->allow_extra_args(false);
  command->add_option("--patients", options->patients, "default: patients.csv beside the log");
  command->add_option("--staff", options->staff, "default: staff.csv beside the log");
  command->add_option("--at", options->at,
                      "in place of the present time and zone: 2026-12-22T12:00:00+08:00");
}

}  // namespace baolian::cli
