#include "cli/risk/try_command.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <map>
#include <thread>
#include <utility>

#include "cli/runtime/progress_line.h"
#include "cli/runtime/table_options.h"
#include "contracts/calendar.h"
#include "formats/fhir/money.h"
#include "formats/input/risk/rules_file.h"
#include "formats/input/table.h"
#include "node/insurance/pricing/bill_reader.h"
#include "risk/bill_rules.h"
#include "risk/bill_sentences.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

constexpr std::size_t kTriedFlagsShown = 20;

struct RulesTrialOptions {
  std::string rules;
  std::string encoding;
  std::vector<std::string> bills;
  std::string currency = "CNY";
  int utc_offset_minutes = 480;
  std::string language = "en";
};

/// Counts what the rules find in one bill after another.
class RulesTrial {
 public:
  explicit RulesTrial(const risk::Rules& rules) : rules_(rules) {}

  void add(const contracts::ClaimPayload& bill) {
    const risk::BillCheck checked = risk::check_bill(rules_, bill);
    for (const std::string& id : checked.not_checked) ++by_rule_[id].not_checked;
    bool is_stopped = false;
    for (const risk::Finding& finding : checked.findings) {
      const std::uint64_t at_risk = risk::amount_at_risk(finding, risk::open_amount(bill));
      const risk::Act act = risk::act_of(rules_, finding, at_risk);
      Counts& counts = by_rule_[finding.rule];
      ++counts.flagged;
      counts.at_risk += std::min(at_risk, UINT64_MAX - counts.at_risk);
      if (act == risk::Act::stop) ++counts.stopped;
      is_stopped = is_stopped || act == risk::Act::stop;
      flags_.push_back(
          {{"stay", bill.encounter_number},
           {"discharged", contracts::civil_date_text(bill.discharged_day)},
           {"rule", finding.rule},
           {"act", enum_name(act)},
           {"in_doubt_fen", finding.in_doubt},
           {"at_risk_fen", at_risk},
           {"text", risk::bill_sentence(rules_, finding, bill, contracts::Language::en)},
           {"text_zh", risk::bill_sentence(rules_, finding, bill, contracts::Language::zh)}});
    }
    if (!checked.findings.empty()) ++all_.flagged;
    if (is_stopped) ++all_.stopped;
  }

  json finish() && {
    json tried = json::array();
    json not_tried = json::array();
    for (const risk::Rule& rule : rules_.rules) {
      if (!risk::needs_only_bill(rule.kind)) {
        not_tried.push_back(rule.id);
        continue;
      }
      const Counts& counts = by_rule_[rule.id];
      tried.push_back({{"rule", rule.id},
                       {"kind", enum_name(rule.kind)},
                       {"flagged", counts.flagged},
                       {"stopped", counts.stopped},
                       {"not_checked", counts.not_checked},
                       {"at_risk_fen", counts.at_risk}});
    }
    return {{"rules", tried},
            {"not_tried", not_tried},
            {"flagged", all_.flagged},
            {"stopped", all_.stopped},
            {"flags", std::move(flags_)}};
  }

 private:
  struct Counts {
    std::uint64_t flagged = 0;
    std::uint64_t stopped = 0;
    std::uint64_t not_checked = 0;
    std::uint64_t at_risk = 0;
  };
  const risk::Rules& rules_;
  std::map<std::string, Counts> by_rule_;
  Counts all_;
  json flags_ = json::array();
};

Result<node::pricing::Bills> read_tried_bills(const RulesTrialOptions& options,
                                              ProgressLine& progress) {
  if (options.bills.empty()) return node::pricing::Bills{};
  fhir::FhirOptions format;
  format.currency = options.currency;
  format.minor_digits = fhir::currency_minor_digits(options.currency);
  format.utc_offset_minutes = options.utc_offset_minutes;
  node::pricing::BillReader reader(format,
                                   {std::max(1U, std::thread::hardware_concurrency()),
                                    [&](std::string_view what, std::size_t done, std::size_t of) {
                                      progress.show(what, done, of);
                                    }},
                                   {.encoding = options.encoding});
  reader.refuse_tables();
  for (const std::string& path : options.bills) TRY(reader.add_path(path));
  return std::move(reader).finish();
}

Result<json> try_risk_rules(const RulesTrialOptions& options, ProgressLine& progress) {
  const auto digits = static_cast<std::uint8_t>(fhir::currency_minor_digits(options.currency));
  input::RuleFiles texts = input::default_rule_files();
  if (options.rules != "default") {
    TRY(texts, input::load_rule_files(options.rules, digits));
  }
  TRY(const risk::Rules rules, input::read_rules(texts, digits));
  TRY(const node::pricing::Bills read, read_tried_bills(options, progress));
  RulesTrial trial(rules);
  for (std::size_t i = 0; i < read.bills.size(); ++i) {
    TRY(const contracts::ClaimPayload bill, contracts::decode_bill(read.bills[i].payload));
    trial.add(bill);
    progress.show("bills checked", i + 1, read.bills.size());
  }
  json out = std::move(trial).finish();
  out["currency"] = options.currency;
  out["bills"] = read.bills.size();
  out["repeated"] = read.repeated;
  out["unreadable_count"] = read.unreadable_count;
  out["unreadable"] = json::array();
  for (const auto& one : read.unreadable) {
    // The name of a file need not be UTF-8.
    out["unreadable"].push_back(
        {{"place", input::printable(one.place)}, {"message", input::printable(one.message)}});
  }
  return out;
}

void print_rules_trial(const json& answer, const RulesTrialOptions& options) {
  fmt::print("the file is valid; rules: {}\n", answer["rules"].size() + answer["not_tried"].size());
  if (options.bills.empty()) return;
  print_filled(answer, "bills: {bills:d}, flagged: {flagged:d}, stopped: {stopped:d}\n\n");
  constexpr auto kRight = input::Align::right;
  input::Table table({{"rule"},
                      {"kind"},
                      {"flagged", kRight},
                      {"stopped", kRight},
                      {"not checked", kRight},
                      {"at risk", kRight}});
  for (const json& row : answer["rules"]) {
    table.add_row({text_at(row, "rule"), text_at(row, "kind"), row["flagged"].dump(),
                   row["stopped"].dump(), row["not_checked"].dump(),
                   money(number_at(row, "at_risk_fen"), options.currency)});
  }
  fmt::print("{}\n", table.text());
  const json& flags = answer["flags"];
  for (std::size_t i = 0; i < std::min(flags.size(), kTriedFlagsShown); ++i) {
    print_filled(flags[i], options.language == "zh" ? "{stay}  {act}  {rule}: {text_zh}\n"
                                                    : "{stay}  {act}  {rule}: {text}\n");
  }
  if (flags.size() > kTriedFlagsShown) fmt::print("... --json prints all {} flags\n", flags.size());
  if (!answer["not_tried"].empty())
    fmt::print("only a node can run: {}\n", listed(answer["not_tried"]));
  if (number_at(answer, "repeated") > 0)
    print_filled(answer, "earlier copies of a stay, left out: {repeated:d}\n");
  if (answer["unreadable"].empty()) return;
  print_filled(answer, "files or stays that cannot be read: {unreadable_count:d}\n");
  for (const json& one : answer["unreadable"]) print_filled(one, "  {place}: {message}\n");
}

}  // namespace

void add_risk_try_command(CLI::App& risk_group, Context& context) {
  auto* command = risk_group.add_subcommand("try", "Check a rules file, and run it on bills");
  command->footer(
      "Needs no node and no profile. It runs the rules that need only the bill, and takes the\n"
      "patient's share before insurance as the payout. In folders it reads .json, .xml, .ndjson\n"
      "and .jsonl. If a file cannot be read, the others are checked and the exit code is 1.\n\n"
      "Examples:\n"
      "  baolian risk try default examples/discharges/published_case.json\n"
      "  baolian risk try rules.json bills-2026");
  const auto options = std::make_shared<RulesTrialOptions>();
  command->add_option("rules", options->rules, "a rules file, or 'default' for the built-in one")
      ->required();
  command->add_option("bills", options->bills, "files or folders: FHIR, or national calls");
  add_encoding_option(*command, options->encoding);
  command->add_option("--currency", options->currency, "of bills and rules; default: CNY");
  command->add_option("--utc-offset", options->utc_offset_minutes, kUtcOffsetHelp);
  command->add_option("--language", options->language, "of the flags' sentences; default: en")
      ->check(CLI::IsMember({"en", "zh"}));
  on_run(*command, context, [&context, options] {
    ProgressLine progress;
    const Result<json> answer = try_risk_rules(*options, progress);
    progress.clear();
    show(context, answer, [&](const json&) { print_rules_trial(*answer, *options); });
    if (answer && number_at(*answer, "unreadable_count") > 0) context.exit = Exit::failed;
    return ok();
  });
}

}  // namespace baolian::cli
