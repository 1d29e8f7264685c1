#include "cli/claims/account_commands.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstdlib>

#include "cli/audit/audit_query.h"
#include "cli/persons/person_key.h"
#include "cli/runtime/commands.h"
#include "cli/runtime/institutions.h"
#include "cli/runtime/output.h"
#include "cli/runtime/route_command.h"
#include "formats/fhir/money.h"
#include "formats/input/table.h"
#include "node/audit/api/counts_api.h"
#include "node/claims/accounts/account_routes.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

struct AccountOptions {
  std::string name;
  std::string month;
  std::string side;
  std::string reference;
  std::string amount;
  std::string with;
  bool is_csv = false;
};

Result<std::string> month_query(const std::string& month) {
  if (month.empty()) return std::string();
  if (!node::read_month(month)) return fail(Errc::bad_argument, "--month is such as 2026-12");
  return "?month=" + month;
}

Result<std::string> account_target(const InstitutionId& other, const std::string& month) {
  TRY(month_query(month.empty() ? "none" : month));
  return "/v1/accounts/" + other.hex() + "/" + month;
}

std::string account_amount(const json& fen, const std::string& currency) {
  if (!fen.is_number()) return "not known";
  return signed_money(fen.get<std::int64_t>(), currency);
}

std::string who_pays(const json& account) {
  if (!account["sum_fen"].is_number()) return "-";
  if (account["sum_fen"] == 0) return "nobody";
  return account.value("we_receive", false) ? "they" : "we";
}

std::string account_standing(const json& account) {
  const std::string state = text_at(account, "state");
  if (state == "open") return "the month runs";
  if (state == "settled") return "settled " + table_time(number_at(account, "settled_ms"));
  // The deadline is the first moment of the next day.
  const std::string day = table_time(number_at(account, "due_ms") - 1).substr(0, 10);
  return (state == "due" ? "due by " : "OVERDUE, was due by ") + day;
}

constexpr const char* kSumNotKnown =
    "not known: this node lacks the amount of a payout, as after a restore; see `baolian node "
    "status`\n";

void print_accounts(const json& answer) {
  const std::string currency = answer.value("currency", "CNY");
  const auto sum = [&](const json& one) { return account_amount(one["sum_fen"], currency); };
  print_table(answer, "accounts",
              {"month",
               {"with", "institution_name"},
               {"payouts", "entries"},
               {"the insurer owes", sum, input::Align::right},
               {"who pays", who_pays},
               {"state (" + zone_text() + ")", account_standing},
               "reference"},
              "no account\n");
  const auto lacks_sum = [](const json& one) { return one["sum_fen"].is_null(); };
  if (std::ranges::any_of(answer["accounts"], lacks_sum)) fmt::print("{}", kSumNotKnown);
}

/// All pages, the oldest decision first.
Result<json> ask_account(Context& context, const AccountOptions& options) {
  TRY(const InstitutionId other, find_institution(context, options.name));
  TRY(std::string target, account_target(other, options.month));
  target += "?side=" + options.side;
  TRY(ApiClient client, context.connect());
  TRY(json out, client.request_json("GET", target));
  while (out["next"].is_string()) {
    TRY(json page, client.request_json("GET", target + "&after=" + exact_text_at(out, "next")));
    for (json& row : page["payouts"]) out["payouts"].push_back(std::move(row));
    out["refused"] = number_at(out, "refused") + number_at(page, "refused");
    out["next"] = std::move(page["next"]);
  }
  std::stable_sort(out["payouts"].begin(), out["payouts"].end(), [](const json& a, const json& b) {
    return number_at(a, "decided_ms") < number_at(b, "decided_ms");
  });
  return out;
}

/// Why the rows do not add up to the sum; empty if they do.
std::string account_gaps(const json& answer) {
  const std::uint64_t refused = number_at(answer, "refused");
  const json& payouts = answer["payouts"];
  std::string out;
  if (refused > 0) {
    out = fmt::format("INCOMPLETE: the chain refused the access to {}; the sum includes them\n",
                      counted(refused, "payout", "payouts"));
  }
  if (payouts.size() + refused != number_at(answer, "entries")) {
    out += "INCOMPLETE: payouts were added while the list was read; ask again\n";
  }
  const auto is_unknown = [](const json& one) { return one["difference_fen"].is_null(); };
  if (std::any_of(payouts.begin(), payouts.end(), is_unknown)) out += kSumNotKnown;
  return out;
}

void print_account(const json& answer) {
  const std::string currency = answer.value("currency", "CNY");
  input::Table table({{"decided (" + zone_text() + ")"},
                      {"claim"},
                      {"decision", input::Align::right},
                      {"stay"},
                      {"bill", input::Align::right},
                      {"payout", input::Align::right},
                      {"difference", input::Align::right}});
  for (const json& one : answer["payouts"]) {
    table.add_row({table_time(number_at(one, "decided_ms")), short_id(one["claim"]),
                   std::to_string(number_at(one, "decision")), text_at(one, "stay_number"),
                   std::to_string(number_at(one, "bill_version")),
                   account_amount(one["payout_fen"], currency),
                   account_amount(one["difference_fen"], currency)});
  }
  fmt::print("{}{} with {}: the insurer owes {}; who pays: {}; {}\n", table.text(),
             text_at(answer, "month"), text_at(answer, "institution_name"),
             account_amount(answer["sum_fen"], currency), who_pays(answer),
             account_standing(answer));
  if (answer["settled_by_name"].is_string()) {
    print_filled(answer, "confirmed by {settled_by_name}, reference {reference}\n");
  }
  fmt::print("{}", account_gaps(answer));
}

void print_account_csv(const json& answer) {
  const std::string currency = answer.value("currency", "CNY");
  // The byte order mark tells spreadsheets that the text is UTF-8.
  fmt::print("\xEF\xBB\xBF{}\r\n", "decided,claim,decision,stay,bill_version,payout,difference");
  for (const json& one : answer["payouts"]) {
    fmt::print("{},{},{},{},{},{},{}\r\n", table_time(number_at(one, "decided_ms")),
               text_at(one, "claim"), number_at(one, "decision"),
               csv_text(exact_text_at(one, "stay_number")), number_at(one, "bill_version"),
               csv_amount(one["payout_fen"], currency),
               csv_amount(one["difference_fen"], currency));
  }
}

Result<void> run_account_show(Context& context, const AccountOptions& options) {
  TRY(json answer, ask_account(context, options));
  if (!options.is_csv || context.json) {
    show(context, Result<json>(std::move(answer)), print_account);
    return ok();
  }
  warn_if_behind();
  print_account_csv(answer);
  const std::string gaps = account_gaps(answer);
  fmt::print(stderr, "{}", gaps);
  if (!gaps.empty()) context.exit = Exit::failed;
  return ok();
}

Result<json> send_confirmation(Context& context, const AccountOptions& options) {
  TRY(const InstitutionId payer, find_institution(context, options.name));
  TRY(const std::string target, account_target(payer, options.month));
  TRY(const Profile profile, context.profile());
  InstitutionId receiver = profile.institution;
  json body = {{"reference", options.reference}};
  if (!options.side.empty()) body["side"] = options.side;
  if (!options.with.empty()) {
    TRY(receiver, find_institution(context, options.with));
    body["with"] = receiver.hex();
  }
  if (!options.amount.empty()) {
    // The list shows a hospital's debt with a minus. The node checks who pays.
    const std::string amount = options.amount.substr(options.amount[0] == '-' ? 1 : 0);
    TRY(body["amount_fen"], typed_amount(context, amount, "--amount"));
  }
  return send_as_employee(
      context, target + "/confirm", std::move(body),
      {{"payer", payer.hex()}, {"receiver", receiver.hex()}, {"month", options.month}});
}

void add_account_names(CLI::App& command, AccountOptions& options, const char* who) {
  command.add_option("name", options.name, who)->required();
  command.add_option("--month", options.month, "such as 2026-12")->required();
  command.add_option("--side", options.side, "ours; only if the two have an account in each role")
      ->check(CLI::IsMember({"insurer", "hospital"}));
}

void print_counter_times(const json& answer) {
  input::Table table({{"insurer"},
                      {"settlements", input::Align::right},
                      {"at the counter", input::Align::right},
                      {"share", input::Align::right},
                      {"undecided", input::Align::right},
                      {"median time", input::Align::right},
                      {"manual", input::Align::right}});
  for (const json& one : answer["insurers"]) {
    const std::uint64_t all = number_at(one, "settlements");
    const std::uint64_t at_counter = number_at(one, "at_counter");
    const double seconds = static_cast<double>(number_at(one, "median_ms")) / 1000;
    const std::string median =
        seconds < 3600 ? fmt::format("{:.2f} s", seconds) : fmt::format("{:.1f} h", seconds / 3600);
    table.add_row({text_at(one, "insurer_name"), std::to_string(all), std::to_string(at_counter),
                   all == 0 ? "-" : fmt::format("{} %", at_counter * 100 / all),
                   std::to_string(number_at(one, "undecided")),
                   one["median_ms"].is_null() ? "-" : median,
                   all == 0 ? "-" : fmt::format("{} %", number_at(one, "to_person") * 100 / all)});
  }
  fmt::print(
      "{}claims filed in {}. They include stays that were reported without a patient at the\n"
      "counter, which the chain cannot tell from the others\n",
      table.text(), text_at(answer, "month"));
  if (!answer.value("complete", true)) {
    fmt::print("INCOMPLETE: blocks of this month are no longer in this node's store\n");
  }
}

}  // namespace

/// Spreadsheets run a cell that begins like a formula, also in quotes.
std::string csv_text(const std::string& text) {
  const std::size_t first = text.find_first_not_of(' ');
  const bool is_formula =
      first != std::string::npos && std::string_view("=+-@").find(text[first]) != std::string::npos;
  std::string out = is_formula ? "\"'" : "\"";
  for (const char c : input::printable(text)) out.append(c == '"' ? 2 : 1, c);
  return out + '"';
}

std::string csv_amount(const json& fen, const std::string& currency) {
  if (!fen.is_number()) return "";
  const auto value = fen.get<std::int64_t>();
  std::string out = fhir::format_money(static_cast<std::uint64_t>(std::abs(value)),
                                       fhir::currency_minor_digits(currency), "");
  std::erase(out, ',');
  return (value < 0 ? "-" : "") + out;
}

void add_account_commands(CLI::App& app, Context& context) {
  CLI::App& group = *add_group(app, "account", "Monthly accounts between insurers and hospitals");

  CLI::App& list = *group.add_subcommand("list", "The sums of our accounts, and who pays");
  list.footer("Example:\n  baolian account list --month 2026-12");
  const auto ask_list = [](Context& asking, const AccountOptions& options) -> Result<json> {
    TRY(const std::string query, month_query(options.month));
    return asking.get("/v1/accounts" + query);
  };
  list.add_option("--month",
                  add_action<AccountOptions>(list, context, ask_list, print_accounts)->month,
                  "default: this month, the last one, and all that are not settled");

  CLI::App& one = *group.add_subcommand("show", "The payouts behind the sum of one account");
  one.footer(
      "The access to each claim is recorded in your name.\n\nExamples:\n"
      "  baolian account show hospital-a --month 2026-12\n"
      "  baolian account show insurer-a --month 2026-12 --csv > december.csv");
  const auto shown = std::make_shared<AccountOptions>();
  add_account_names(one, *shown, "the other side: name, short name or id");
  one.add_flag("--csv", shown->is_csv, "the payouts as a file for spreadsheets");
  on_run(one, context, [&context, shown] { return run_account_show(context, *shown); });

  CLI::App& confirm = *group.add_subcommand("confirm", "Confirm that a month's money has arrived");
  confirm.footer(
      "The side that received the money confirms, and the payer's node countersigns. From the\n"
      "sixth day after the month on, a regulator's compliance officer can confirm for a silent\n"
      "receiver. The nodes settle a sum of 0 by themselves.\n\nExamples:\n"
      "  baolian account confirm insurer-a --month 2026-12 --reference BANK-0072\n"
      "  baolian account confirm insurer-a --with hospital-a --month 2026-12 \\\n"
      "      --reference BANK-0072 --amount 16400.00");
  auto* options = add_action<AccountOptions>(confirm, context, send_confirmation,
                                             "the account is settled (block {height:d})\n");
  add_account_names(confirm, *options, "who paid: name, short name or id");
  confirm.add_option("--reference", options->reference, "the bank's number of the payment")
      ->required();
  auto* amount = confirm.add_option("--amount", options->amount,
                                    "on the bank's receipt; it must be the account's sum");
  confirm.add_option("--with", options->with, "at a regulator: the receiver who is silent")
      ->needs(amount);
}

void add_counter_times_command(CLI::App& audit_group, Context& context) {
  add_command<v1::AuditCounterTimes>(
      audit_group, context,
      {"counter", "How often and how fast each insurer settles at the counter",
       "For bureaus and regulators. A settlement is a claim that was filed in the month. It was"
       " at\nthe counter if its first payout was for the bill's first version and went to the "
       "hospital.\n"
       "The time is from the filing to that payout.\n\n"
       "Example:\n  baolian audit counter --month 2026-12"},
      print_counter_times);
}

}  // namespace baolian::cli
