#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <set>

#include "cli/claims/settlement_commands.h"
#include "cli/runtime/commands.h"
#include "cli/runtime/output.h"
#include "cli/runtime/sender_commands.h"
#include "cli/runtime/table_options.h"
#include "cli/runtime/task_commands.h"
#include "cli/runtime/terminal.h"
#include "formats/fhir/dates.h"
#include "formats/fhir/fhir.h"
#include "formats/fhir/money.h"
#include "formats/fhir/text_encoding.h"
#include "formats/input/dry_run.h"
#include "formats/input/table.h"
#include "net/http_target.h"
#include "node/runtime/senders/senders.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

struct DischargeOptions {
  std::vector<std::string> files;
  bool dry_run = false;
  bool base_cost_item = false;
  std::optional<std::uint64_t> bill_version;
  std::optional<Hash> accept;
  std::string encoding;
  std::string saved_encoding;  ///< if `encoding` is the sender's
  std::string sender;
  std::string currency = "CNY";
  int utc_offset_minutes = 480;
  std::vector<std::string> person_id_systems;
  std::optional<std::string> paid;
  std::optional<std::string> refund;
  bool above_bill = false;
  bool confirm_refund = false;
};

/// A text to report, and the file that it is from; no file for several ones together.
struct Source {
  std::string file;
  std::string text;
};

/// Whether the text has one resource on each line, as a file of a Bulk Data export.
bool has_resource_lines(std::string_view text) {
  const std::size_t begin = std::min(text.find_first_not_of(" \t\r\n"), text.size());
  const std::string_view line = text.substr(begin, text.find('\n', begin) - begin);
  const json first = json::parse(line, nullptr, false);
  return first.is_object() && first.contains("resourceType") && first["resourceType"] != "Bundle";
}

/// Joins the files of an export. Requires: they are in UTF-8.
Result<Source> joined(const std::vector<Source>& files) {
  Source all;
  for (const Source& one : files) {
    if (one.text.empty()) continue;
    if (all.text.size() + one.text.size() > fhir::kBundleBytesMax) {
      return fail(Errc::fhir_too_large, "the files have more than " +
                                            std::to_string(fhir::kBundleBytesMax) +
                                            " bytes together; report fewer stays at once");
    }
    all.text += (all.text.empty() ? "" : "\n") + one.text;
  }
  return all;
}

/// The node applies the member's sender to a file that it gets as it is.
Result<void> add_saved_encoding(const Context& context, DischargeOptions& options) {
  const bool joins = !options.dry_run && options.files.size() > 1;
  if (!options.encoding.empty() || (options.sender.empty() && !joins)) return ok();
  TRY(const v1::Sender sender, saved_sender(context, options.sender));
  options.encoding = options.saved_encoding = sender.encoding;
  return ok();
}

/// Several Bundles are reported one after the other. Files with one resource on each line refer to
/// each other: they are one text.
Result<std::vector<Source>> read_files(const DischargeOptions& options) {
  std::vector<Source> out;
  const std::string* with_lines = nullptr;
  const std::string* other = nullptr;
  for (const std::string& path : options.files) {
    auto bytes = fhir::read_bundle_file(path == "-" ? "/dev/stdin" : path);
    if (!bytes) return bytes.error();
    TRY(node::check_saved_encoding(options.saved_encoding, *bytes));
    // An export has an empty file for a type without resources.
    const auto is_empty = [&] { return bytes->find_first_not_of(" \t\r\n") == std::string::npos; };
    const bool has_several = options.files.size() > 1;
    if ((has_several || !options.encoding.empty()) && !is_empty()) {
      auto text = fhir::to_utf8(*bytes, options.encoding);
      if (!text) return fail(text.error().code, path + ": " + text.error().context);
      *bytes = *std::move(text);
    }
    if (has_several && !is_empty()) (has_resource_lines(*bytes) ? with_lines : other) = &path;
    out.push_back({path, *std::move(bytes)});
  }
  if (with_lines == nullptr) return out;
  if (other != nullptr) {
    return fail(Errc::bad_json, *with_lines + " has one resource on each line, but " + *other +
                                    " has not; report the files of an export apart from others");
  }
  TRY(Source all, joined(out));
  return std::vector<Source>{std::move(all)};
}

template <typename T>
void add_all(std::vector<T>& to, std::vector<T>&& from) {
  to.insert(to.end(), std::move_iterator(from.begin()), std::move_iterator(from.end()));
}

/// Of several files, the error names the one that it is about.
Error in_file(Error error, const Source& source, const std::vector<Source>& all) {
  if (all.size() > 1) error.context = source.file + ": " + error.context;
  return error;
}

void dry_run(Context& context, const DischargeOptions& options) {
  fhir::FhirOptions fhir;
  fhir.person_id_systems = fhir::chain_person_id_systems(options.person_id_systems);
  fhir.currency = options.currency == "any" ? std::string() : options.currency;
  fhir.minor_digits = fhir::currency_minor_digits(options.currency);
  fhir.utc_offset_minutes = options.utc_offset_minutes;
  if (options.base_cost_item) fhir.base_cost_item = fhir::BaseCostItem::add;
  const auto sources = read_files(options);
  if (!sources) return context.failed(sources.error());
  if (const auto today = fhir::civil_day(now_ms(), options.utc_offset_minutes)) fhir.today = *today;
  fhir::DischargeFile all;
  for (const Source& source : *sources) {
    auto file = fhir::read_discharges(source.text, fhir);
    if (!file) return context.failed(in_file(file.error(), source, *sources));
    add_all(all.discharges, std::move(file->discharges));
    add_all(all.skipped, std::move(file->skipped));
    add_all(all.passed_over, std::move(file->passed_over));
  }
  std::fputs(context.json ? input::dry_run_json(all).c_str()
                          : input::dry_run_text(all, options.utc_offset_minutes).c_str(),
             stdout);
  if (!all.skipped.empty()) context.exit = Exit::failed;
}

/// For the answer's way from the node.
constexpr std::uint32_t kAnswerMs = 10'000;

/// A node that has time reports a large file slowly enough for others to go first.
std::uint32_t time_for_size_ms(const std::vector<Source>& sources) {
  constexpr std::size_t kBytesPerMs = 20;
  constexpr std::size_t kMaxMs = 300'000;
  std::size_t bytes = 0;
  for (const Source& source : sources) bytes = std::max(bytes, source.text.size());
  return static_cast<std::uint32_t>(std::min(bytes / kBytesPerMs, kMaxMs));
}

/// Adds the receipt and the refund to the query of a request.
Result<void> add_payment_statement(const Context& context, const DischargeOptions& options,
                                   std::size_t files, std::string& target) {
  const auto add = [&](const std::string& name, std::uint64_t value) {
    target += fmt::format("{}{}={}", target.contains('?') ? '&' : '?', name, value);
  };
  for (const auto& [name, text] :
       {std::pair(std::string("paid"), options.paid), {"refund", options.refund}}) {
    if (!text) continue;
    if (files > 1) return fail(Errc::bad_argument, "--" + name + " is for one stay; send it alone");
    TRY(const std::uint64_t amount, typed_amount(context, *text, ("--" + name).c_str()));
    add(name, amount);
  }
  if (options.above_bill) add("above_bill", 1);
  if (options.confirm_refund) add("confirm_refund", 1);
  return ok();
}

void add_payment_options(CLI::App& command, DischargeOptions& options) {
  command.add_option("--paid", options.paid,
                     "for one stay: what the patient has paid in all, less refunds that were\n"
                     "handed out. Without this amount, a correction refunds nothing");
  command.add_option("--refund", options.refund,
                     "for one corrected stay: what goes back to patient and insurers together;\n"
                     "0.00 if only the report was wrong");
  command.add_flag("--confirm-refund", options.confirm_refund,
                   "confirm that --refund or --paid lowers the amount collected");
  command.add_flag("--above-bill", options.above_bill,
                   "confirm an amount collected above the patient's share before insurance");
}

/// Names only the options that are given.
std::string discharges_target(const DischargeOptions& options) {
  std::string query;
  if (options.base_cost_item) query += "&base_cost_item=1";
  if (options.bill_version) query += fmt::format("&bill_version={}", *options.bill_version);
  if (!options.encoding.empty()) query += "&encoding=UTF-8";  // read_files() has converted them
  if (!options.sender.empty()) query += "&sender=" + net::percent_encode(options.sender);
  if (!query.empty()) query.front() = '?';
  return "/v1/discharges" + query;
}

/// The fingerprint of the first rejected stay that a person at a terminal accepts.
std::optional<std::string> accepted_stay(const json& answer, std::set<std::string>& asked) {
  for (const json& one : answer.at("discharges")) {
    if (!one.contains("task") || one.value("code", "") != "bill_has_faults" ||
        !asked.insert(exact_text_at(one, "fingerprint")).second) {
      continue;
    }
    fmt::print(stderr, "stay {}: {}\n{}", text_at(one, "encounter"), text_at(one, "message"),
               facts_text(one.at("task")));
    if (user_agrees("Report the bill of this file?")) return exact_text_at(one, "fingerprint");
  }
  return std::nullopt;
}

Result<json> post_file(ApiClient& client, const std::string& target, const Source& source,
                       const net::HttpHeaders& headers, std::optional<std::string> accept) {
  const char* const joint = target.contains('?') ? "&accept=" : "?accept=";
  std::set<std::string> asked;
  for (;;) {
    TRY(const std::string answer, client.send_file(accept ? target + joint + *accept : target,
                                                   source.text, "application/fhir+json", headers));
    json parsed = json::parse(answer, nullptr, false);
    if (parsed.is_discarded()) return fail(Errc::bad_json, "the node's answer is no JSON");
    accept = can_ask_user() ? accepted_stay(parsed, asked) : std::nullopt;
    if (!accept) return parsed;
  }
}

Result<json> post(Context& context, const DischargeOptions& options) {
  TRY(const std::vector<Source> sources, read_files(options));
  if (context.timeout_ms == ApiClient::kTimeoutMs) context.timeout_ms += time_for_size_ms(sources);
  TRY(ApiClient client, context.connect());
  const std::uint32_t wait_ms = context.timeout_ms - std::min(context.timeout_ms, kAnswerMs);
  const net::HttpHeaders prefer = {{"Prefer", fmt::format("wait={}", wait_ms / 1000)}};
  std::string target = discharges_target(options);
  TRY(add_payment_statement(context, options, sources.size(), target));
  json out;
  for (const Source& source : sources) {
    auto answer = post_file(client, target, source, prefer,
                            options.accept ? std::optional(options.accept->hex()) : std::nullopt);
    if (!answer) {
      Error error = in_file(answer.error(), source, sources);
      if (!out.is_null()) error.context += "; the files before it were reported";
      return error;
    }
    json parsed = *std::move(answer);
    if (out.is_null()) {
      out = std::move(parsed);
      continue;
    }
    for (const char* const rows : {"discharges", "skipped", "passed_over"}) {
      for (json& row : parsed[rows]) out[rows].push_back(std::move(row));
    }
  }
  return out;
}

bool has_rejected(const json& answer) {
  const auto& discharges = answer["discharges"];
  return std::any_of(discharges.begin(), discharges.end(), [](const json& discharge) {
    return discharge.value("outcome", "") == "rejected";
  });
}

void print_rejection(const json& discharge) {
  print_filled(discharge, "  rejected: {code}\n");
  if (!discharge.value("message", "").empty()) print_filled(discharge, "  {message}\n");
  if (!discharge.contains("task") || discharge.value("code", "") != "bill_has_faults") return;
  fmt::print("{}  To report this bill on these facts, add --accept {}\n",
             facts_text(discharge.at("task")), exact_text_at(discharge, "fingerprint"));
}

void print_discharges(const json& answer) {
  for (const auto& discharge : answer["discharges"]) {
    if (discharge.value("outcome", "") == "not_covered") {
      print_filled(discharge, "{encounter}  not_covered\n  note: {message}\n");
      continue;
    }
    const bool is_reversed = discharge.value("reversed", false);
    fmt::print("{}  {}  reported in {} ms\n", text_at(discharge, "encounter"),
               is_reversed ? "reversed" : text_at(discharge, "outcome"),
               number_at(discharge.value("stages_ms", json::object()), "certified"));
    if (discharge.value("repeated", false)) {
      fmt::print("  reported before with the same content; this is what came of it\n");
    }
    if (is_reversed) {
      fmt::print("  all invoices are cancelled; insurers take back what they paid\n");
    } else if (discharge.value("corrected", false)) {
      fmt::print("  corrected: this bill replaces the earlier one\n");
    }
    for (const auto& [member, label] :
         {std::pair("paid_fen", "the patient has paid in all"), {"refund_fen", "refund"}}) {
      if (discharge.contains(member))
        fmt::print("  {}: {}\n", label, money_at(discharge, member, ""));
    }
    for (const auto& claim : discharge.value("claims", json::array())) {
      print_filled(claim, "  claim {claim} at {insurer_name}\n");
    }
    for (const auto& problem : discharge.value("problems", json::array())) {
      fmt::print("  warning: {}\n", input::printable(problem.get<std::string>()));
    }
    for (const auto& warning : discharge.value("warnings", json::array())) {
      print_filled(warning, "  warning: {text}\n");
    }
    if (!discharge.value("warnings", json::array()).empty()) {
      fmt::print("  An insurer may hold such a bill for a check.\n");
    }
    if (discharge.value("outcome", "") == "rejected") {
      print_rejection(discharge);
    } else if (!discharge.value("message", "").empty()) {
      print_filled(discharge, "  note: {message}\n");
    } else if (discharge.value("outcome", "") == "unfiled" && !is_reversed &&
               !discharge.value("corrected", false)) {
      fmt::print(
          "  note: this node knows no paid policy of the person that covers the days of the "
          "stay\n");
    }
    if (discharge.value("outcome", "") == "rejected") continue;
    for (const auto& fault : discharge.value("faults", json::array())) {
      print_filled(fault, "  reported in spite of this validation error: {text}\n");
    }
  }
  const auto& skipped = answer.value("skipped", json::array());
  for (const auto& stay : skipped) {
    print_filled(stay, "{encounter}  not reported: {message}\n");
  }
  for (const auto& what : answer.value("passed_over", json::array())) {
    fmt::print("note: {}\n", input::printable(what.get<std::string>()));
  }
  if (!skipped.empty()) {
    fmt::print("{} of {} stays were not reported; correct them and send the file again\n",
               skipped.size(), skipped.size() + answer["discharges"].size());
  }
}

}  // namespace

void add_bill_version_option(CLI::App& command, std::optional<std::uint64_t>& version) {
  command.add_option("--bill-version", version,
                     "the reported version that this bill replaces, as 'counter show' has it;\n"
                     "with another number nothing is done");
}

void add_discharge_command(CLI::App& app, Context& context) {
  auto* command =
      app.add_subcommand("discharge", "Report the discharges of a file of the hospital system");
  command->footer(
      "Each finished inpatient stay, special outpatient visit, therapy course, interim bill or\n"
      "pharmacy sale becomes one report. Where a policy and an effective consent exist, a claim\n"
      "is filed by itself. An ordinary visit is reported only if such a policy covers visits.\n\n"
      "To correct a bill, send the stay again: its claims remain and insurers decide again. A\n"
      "stay whose Claims are all cancelled is reversed. The file must show what it replaces: by\n"
      "the old invoice, a later meta.lastUpdated, or --bill-version.\n\n"
      "A bill that is outdated or has validation errors is rejected, with exit code 3. If it is\n"
      "right all the same, send it again with --accept and the fingerprint that was shown.\n\n"
      "A stay that cannot be read is listed with the reason, the others are reported, and the\n"
      "exit code is 1. Files: Bundles in JSON or XML, or one resource a line (NDJSON), also in\n"
      "several files; or the calls of the national insurance interface\n"
      "(docs/integrate/national-interface.md). The default encoding is UTF-8.\n\n"
      "Examples:\n"
      "  baolian discharge examples/discharges/published_case.json\n"
      "  baolian discharge Patient.ndjson Encounter.ndjson Claim.ndjson Condition.ndjson\n"
      "  baolian --json discharge bundle.json --dry-run --currency USD --base-cost-item");
  auto options = std::make_shared<DischargeOptions>();
  command->add_option("file", options->files, "FHIR, or national calls; '-' reads standard input")
      ->required();
  command->add_flag("--dry-run", options->dry_run, "read the file only; no node is needed");
  add_bill_version_option(*command, options->bill_version);
  add_accept_option(*command, options->accept);
  add_encoding_option(*command, options->encoding);
  add_sender_option(*command, options->sender);
  command->add_flag("--base-cost-item", options->base_cost_item,
                    "where the items of an invoice are less than its total, add one line of the\n"
                    "difference, named as added: Synthea puts an encounter's base cost into the "
                    "total only. Warns with base_cost_item_added");
  command->add_option("--currency", options->currency,
                      "with --dry-run: ISO 4217 code the amounts must be in, or 'any'");
  command->add_option("--utc-offset", options->utc_offset_minutes,
                      "with --dry-run: time zone in minutes east of UTC");
  command
      ->add_option("--person-id-system", options->person_id_systems,
                   "with --dry-run: a further system of persons' numbers that the chain has")
      ->allow_extra_args(false);
  add_payment_options(*command, *options);
  command->add_flag("--json", context.json, "JSON for programs");
  command->callback([options, &context] {
    if (const auto added = add_saved_encoding(context, *options); !added)
      return context.failed(added.error());
    if (options->dry_run) return dry_run(context, *options);
    const auto answer = post(context, *options);
    show(context, answer, print_discharges);
    if (!answer) return;
    if (!answer->value("skipped", json::array()).empty()) context.exit = Exit::failed;
    if (has_rejected(*answer)) context.exit = Exit::refused;
  });
}

}  // namespace baolian::cli
