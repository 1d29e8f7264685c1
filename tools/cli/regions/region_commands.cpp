#include "cli/regions/region_commands.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <string>
#include <vector>

#include "cli/claims/account_commands.h"
#include "cli/runtime/commands.h"
#include "formats/input/table.h"
#include "node/regions/hospital/regions_api.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

struct RegionAccountOptions {
  std::string month;
  std::vector<std::string> paid;
  std::string amount;
  bool is_csv = false;
};

void print_regions(const json& answer) {
  input::Table table({{"code"}, {"name"}, {"clearing centre"}});
  for (const json& region : answer["regions"]) {
    std::string office = region["office"].is_null() ? "none" : text_at(region["office"], "address");
    if (region["chain_id"] == answer["chain_id"]) office += " (this region)";
    table.add_row({text_at(region, "code"), text_at(region, "name"), office});
  }
  fmt::print("{}", answer["regions"].empty() ? "the bureau has published no directory of regions\n"
                                             : table.text());
  input::Table waiting({{"stay"}, {"region"}, {"since"}, {"waits for"}});
  for (const json& one : answer["waiting"]) {
    waiting.add_row(
        {text_at(one, "stay").substr(0, 12), text_at(one, "region"),
         iso_time(number_at(one, "since_ms")),
         one["waits_for"] == "clerk" ? "a clerk: the bill was rejected" : "the clearing centre"});
  }
  if (!answer["waiting"].empty())
    fmt::print("\n{}'baolian counter show STAY' says why\n", waiting.text());
  if (answer["own_entry"].is_null()) return;
  fmt::print(
      "\nThis clearing centre's entry for the directory. Check its code, name and address:\n{}\n",
      answer["own_entry"].dump(1));
}

/// One line for each account whose sum may be incomplete.
std::string region_account_gaps(const json& answer) {
  std::string out;
  for (const json& one : answer["accounts"]) {
    if (!exact_text_at(one, "failure").empty()) {
      out += fmt::format("INCOMPLETE: {}: {}{}\n", text_at(one, "party"), text_at(one, "failure"),
                         one["sum_fen"].is_null()
                             ? ""
                             : "; the sum is of " + iso_time(number_at(one, "as_of_ms")));
    }
    for (const json& stay : one["differences"]) {
      if (!exact_text_at(one, "failure").empty()) break;  // an old copy lacks the newer stays
      const std::string currency = text_at(answer, "currency");
      out += fmt::format(
          "DIFFERENCE: {}: stay {} was credited {}, but the accounts have {}. If this lasts, ask "
          "the clearing centre\n",
          text_at(one, "party"), text_at(stay, "stay_number"),
          money_at(stay, "credited_fen", currency), money_at(stay, "in_accounts_fen", currency));
    }
    if (one.value("may_lack_stays", false)) {
      out += fmt::format(
          "INCOMPLETE: {}: the clearing centre has stays whose hospital it does not know\n",
          text_at(one, "name"));
    }
  }
  return out;
}

void print_region_accounts(const json& answer) {
  if (answer["accounts"].empty())
    return print_filled(answer, "no account with another region in {month}\n");
  const std::string currency = text_at(answer, "currency");
  input::Table table({{"party"},
                      {"name"},
                      {"decisions", input::Align::right},
                      {"centre owes", input::Align::right},
                      {"state"},
                      {"transfer"}});
  for (const json& one : answer["accounts"]) {
    std::string state = text_at(one, "state");
    if (state == "open") state = "the month runs";
    if (state == "nothing_due") state = "nothing due";
    table.add_row({text_at(one, "party"), text_at(one, "name"), std::to_string(one["rows"].size()),
                   money_at(one, "sum_fen", currency), state,
                   one["paid_fen"].is_null()
                       ? ""
                       : money_at(one, "paid_fen", currency) + ", " + text_at(one, "reference")});
  }
  fmt::print("{}", table.text());
  print_filled(answer, "The sums of {month} are due by {due}. The hospital owes a negative sum.\n");
  fmt::print("{}", region_account_gaps(answer));
}

void print_region_csv(const json& answer) {
  const std::string currency = text_at(answer, "currency");
  // The byte order mark tells spreadsheets that the text is UTF-8.
  fmt::print("\xEF\xBB\xBF{}\r\n",
             "party,name,decided,insurer,claim,decision,stay,payout,difference");
  for (const json& one : answer["accounts"]) {
    for (const json& row : one["rows"]) {
      fmt::print("{},{},{},{},{},{},{},{},{}\r\n", csv_text(exact_text_at(one, "party")),
                 csv_text(exact_text_at(one, "name")), table_time(number_at(row, "decided_ms")),
                 csv_text(exact_text_at(row, "insurer_name")), text_at(row, "claim"),
                 number_at(row, "decision"), csv_text(exact_text_at(row, "stay_number")),
                 csv_amount(row["payout_fen"], currency),
                 csv_amount(row["difference_fen"], currency));
    }
  }
  fmt::print(stderr, "{}", region_account_gaps(answer));
}

Result<json> note_region_transfer(Context& context, const RegionAccountOptions& options) {
  v1::NoteRegionTransfer::In in{options.month, options.paid.front(), options.paid.back()};
  if (!options.amount.empty()) {
    in.hospital_pays = options.amount.starts_with('-');
    TRY(in.amount_fen,
        typed_amount(context, options.amount.substr(in.hospital_pays ? 1 : 0), "--amount"));
  }
  return context.call<v1::NoteRegionTransfer>(in);
}

Result<void> run_region_account(Context& context, const RegionAccountOptions& options) {
  v1::ListRegionAccounts::In in;
  if (!options.month.empty()) in.month = options.month;
  TRY(const json answer, options.paid.empty() ? context.call<v1::ListRegionAccounts>(in)
                                              : note_region_transfer(context, options));
  // A noted transfer has succeeded, and a program finds the gaps in the JSON.
  bool must_be_complete = options.is_csv;
  show(context, answer, [&](const json& /*with_short_ids*/) {
    must_be_complete = must_be_complete || options.paid.empty();
    options.is_csv ? print_region_csv(answer) : print_region_accounts(answer);
  });
  if (must_be_complete && !region_account_gaps(answer).empty()) context.exit = Exit::failed;
  return ok();
}

}  // namespace

void add_region_commands(CLI::App& app, Context& context) {
  CLI::App& group = *add_group(app, "region", "Settlement with other regions (跨区域结算)");
  CLI::App& list = *group.add_subcommand("list", "The directory of regions, and stays that wait");
  list.footer(
      "A clearing centre also prints its own entry for the directory.\n\nExample:\n  baolian "
      "region list");
  on_run(list, context, [&context]() -> Result<void> {
    TRY(const json answer, context.call<v1::ListRegions>({}));
    show(context, answer, [&](const json& /*with_short_ids*/) { print_regions(answer); });
    return ok();
  });

  CLI::App& account = *group.add_subcommand(
      "account", "What cross-region clearing centres owe hospitals for a month");
  account.footer(
      "A clearing centre has a sum for each hospital. A hospital asks each region to which it has\n"
      "sent a stay. Both note the bank transfer with --paid. The access is recorded.\n\n"
      "Examples:\n  baolian region account --month 2026-03\n"
      "  baolian region account --month 2026-03 --paid 330200 BANK-0072");
  const auto options = std::make_shared<RegionAccountOptions>();
  auto* month =
      account.add_option("--month", options->month, "such as 2026-03; default: this month");
  account.add_flag("--csv", options->is_csv, "the decisions as a file for spreadsheets");
  account.add_option("--paid", options->paid, "the party or its name, and the bank's reference")
      ->expected(2)
      ->needs(month);
  account
      .add_option("--amount", options->amount,
                  "transferred for the month in all, negative if the hospital paid; default: the "
                  "sum that you saw last")
      ->needs("--paid");
  on_run(account, context, [&context, options] { return run_region_account(context, *options); });
}

}  // namespace baolian::cli
