// The claims desk after a correction: what changed in the bill, and money that comes back.
#include <fmt/format.h>

#include <CLI/CLI.hpp>

#include "cli/claims/bill_view.h"
#include "cli/claims/desk_commands.h"
#include "cli/runtime/route_command.h"
#include "formats/input/table.h"
#include "node/claims/insurer/cases/years_api.h"
#include "node/claims/insurer/desk/claims_api.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

void print_bill_changes(const json& answer) {
  constexpr auto kRight = input::Align::right;
  const std::string currency = answer.value("currency", "CNY");
  const auto amount = [&](const json& of, const char* name) {
    return money_at(of, name, currency);
  };
  const json& before = answer["before"];
  const json& after = answer["after"];
  print_filled(answer, "claim {claim}: the newest version of the bill is {newest:d}\n");
  input::Table table({{"what"},
                      {"change"},
                      {"version " + text_at(answer, "from"), kRight},
                      {"version " + text_at(answer, "to"), kRight}});
  table.add_row({"total", "", amount(before, "total_fen"), amount(after, "total_fen")});
  table.add_row({"public funds", "", amount(before, "public_fen"), amount(after, "public_fen")});
  table.add_row(
      {"payout", "", amount(answer, "payout_before_fen"), amount(answer, "payout_after_fen")});
  for (const char* day : {"admitted", "discharged"}) {
    if (before[day] != after[day])
      table.add_row({day, "changed", text_at(before, day), text_at(after, day)});
  }
  if (bill_facts_text(before) != bill_facts_text(after))
    table.add_row({"kind and facts", "changed", bill_facts_text(before), bill_facts_text(after)});
  for (const json& one : answer["invoices"]) {
    table.add_row({"invoice " + text_at(one, "number"), text_at(one, "change"),
                   amount(one, "before_fen"), amount(one, "after_fen")});
  }
  const auto side = [&](const json& item) -> std::string {
    if (item.is_null()) return "-";
    return fmt::format("{}, class {}", amount(item, "amount_fen"), text_at(item, "class"));
  };
  for (const json& one : answer["items"]) {
    table.add_row({fmt::format("item {} {}", text_at(one, "code"), text_at(one, "name")),
                   text_at(one, "change"), side(one["before"]), side(one["after"])});
  }
  for (const json& one : answer["diagnoses"]) {
    table.add_row({"diagnosis " + text_at(one, "code"), text_at(one, "change"), "", ""});
  }
  fmt::print("{}", table.text());
}

void print_money_back(const json& answer) {
  const std::string currency = answer.value("currency", "CNY");
  fmt::print("booked as decision {}: the payout is {}, of which {} are still overpaid\n",
             number_at(answer, "decision"), money_at(answer, "payable_fen", currency),
             money_at(answer, "kept_fen", currency));
}

void print_cancellation(const json& answer) {
  const std::string currency = answer.value("currency", "CNY");
  fmt::print("decision {} cancelled {} of the repayment; the claim is now overpaid by {}\n",
             number_at(answer, "decision"), money_at(answer, "difference_fen", currency),
             money_at(answer, "kept_fen", currency));
}

void print_overpayments(const json& answer) {
  print_table(answer, "overpayments",
              {"claim",
               {"approved", "granted_fen"},
               {"paid", "paid_fen"},
               {"unpaid", "unpaid_fen"},
               {"overpaid", "overpayment_fen"},
               {"task", "kind"},
               {"reported by", "reporter_name"}},
              "");
  if (!answer.value("payouts_checked", true)) {
    fmt::print("the node has not checked all payouts yet, so overpayments may follow\n");
  } else if (answer["overpayments"].empty()) {
    fmt::print("no open overpayments\n");
  }
}

}  // namespace

void add_correction_commands(CLI::App& group, Context& context) {
  CLI::App& changes =
      add_command<v1::CompareVersions>(group, context,
                                       {"changes", "What a correction changed in the bill",
                                        "The access to both versions is recorded in your name.\n\n"
                                        "Examples:\n"
                                        "  baolian claim changes 41d0…\n"
                                        "  baolian claim changes 41d0… --from 1 --to 3"},
                                       print_bill_changes);
  for (const char* name : {"--from", "--to"}) changes.get_option(name)->check(CLI::Range(1, 65536));

  add_command<v1::ListOverpayments>(
      group, context,
      {"overpayments", "What persons were paid too much",
       "Lists the tasks of overpaid policy years, each with the claim on which to book\n"
       "'claim money-back'. The access to these claims is recorded in your name.\n\nExample:\n"
       "  baolian claim overpayments",
       kNoOptions, "overpayments"},
      print_overpayments);

  add_command<v1::BookMoneyBack>(
      group, context,
      {"money-back",
       "Book money that the person returned",
       "For a claim that 'claim cases' lists as overpaid. A new decision lowers the payout by\n"
       "the amount; the hospital's node countersigns it. The same reference again books nothing.\n"
       "'payment list' shows the money as a negative amount.\n\nExample:\n"
       "  baolian claim money-back 41d0… --amount 998667.00 --reference BANK-0071",
       {{"claim", "--amount: what arrived, at most the claim's overpayment", "--reference",
         "--accept"}}},
      print_money_back);

  add_command<v1::CancelMoneyBack>(
      group, context,
      {"cancel-money-back",
       "Cancel a wrongly booked repayment",
       "For a wrong amount or claim. A new decision counts the excess as paid again, and the\n"
       "person gets a letter. No money moves.\n\nExample:\n"
       "  baolian claim cancel-money-back 41d0… --decision 3 --right-amount 400.00 --reason typo",
       {{"claim", "--decision: of the repayment, as in 'payment list'", "--right-amount",
         "--reason: why the booking was wrong; for the staff log"}}},
      print_cancellation);

  add_command<v1::LowerPayment>(
      group, context,
      {"lower-payment", "Take an overpayment off a held bank order",
       "An unpaid order is held if a correction shows that it is too high.\n"
       "This lowers it by the overpayment and sends the rest; an order with no rest is cancelled.\n"
       "A new decision lowers the payout. Repeating the command changes nothing.\n\nExample:\n"
       "  baolian claim lower-payment 41d0…"},
      print_money_back);
}

}  // namespace baolian::cli
