// The claims desk after a correction: what changed in the bill, and money that comes back.
#include <fmt/format.h>

#include <CLI/CLI.hpp>

#include "cli/claims/bill_view.h"
#include "cli/claims/desk_commands.h"
#include "cli/runtime/route_command.h"
#include "cli/runtime/task_commands.h"
#include "formats/fhir/money.h"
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

void add_bill_changes(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("changes", "What a correction changed in the bill");
  command->footer(
      "Compares the two newest versions that your insurer has, or those that you name. The\n"
      "access to both is recorded in your name.\n\nExamples:\n"
      "  baolian claim changes 41d0…\n"
      "  baolian claim changes 41d0… --from 1 --to 3");
  const auto id = add_required(*command, "claim", "claim id");
  const auto in = std::make_shared<v1::CompareVersions::In>();
  command->add_option("--from", in->from, "the earlier version, from 1");
  command->add_option("--to", in->to, "the later version");
  for (const char* name : {"--from", "--to"})
    command->get_option(name)->check(CLI::Range(1, 65536));
  command->callback([id, in, &context] {
    show(context, context.call<v1::CompareVersions>(*id, *in), print_bill_changes);
  });
}

void print_money_back(const json& answer) {
  const std::string currency = answer.value("currency", "CNY");
  fmt::print("booked as decision {}: the payout is {}, of which {} are still overpaid\n",
             number_at(answer, "decision"), money_at(answer, "payable_fen", currency),
             money_at(answer, "kept_fen", currency));
}

void add_money_back(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("money-back", "Book money that the person returned");
  command->footer(
      "For a claim that 'claim cases' lists as overpaid. A new decision lowers the payout by\n"
      "the amount; the hospital's node countersigns it. The same reference again books nothing.\n"
      "'payment list' shows the money as a negative amount.\n\nExample:\n"
      "  baolian claim money-back 41d0… --amount 998667.00 --reference BANK-0071");
  const auto id = add_required(*command, "claim", "claim id");
  const auto amount =
      add_required(*command, "--amount", "what arrived, at most the claim's overpayment");
  const auto reference = add_required(*command, "--reference", "the bank's reference");
  const auto accept = std::make_shared<std::optional<Hash>>();
  add_accept_option(*command, *accept);
  on_run(*command, context, [id, amount, reference, accept, &context]() -> Result<void> {
    const auto minor = fhir::parse_amount(*amount, bill_money(context).minor_digits);
    if (!minor || *minor == 0) {
      return fail(Errc::bad_argument, "--amount must be above 0 and written as 1250.00");
    }
    show(context,
         context.call<v1::BookMoneyBack>(
             *id, {.amount_fen = *minor, .reference = *reference, .accept = *accept}),
         print_money_back);
    return ok();
  });
}

void print_cancellation(const json& answer) {
  const std::string currency = answer.value("currency", "CNY");
  fmt::print("decision {} cancelled {} of the repayment; the claim is now overpaid by {}\n",
             number_at(answer, "decision"), money_at(answer, "difference_fen", currency),
             money_at(answer, "kept_fen", currency));
}

void add_cancel_money_back(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("cancel-money-back", "Cancel a wrongly booked repayment");
  command->footer(
      "For a wrong amount or claim. A new decision counts the excess as paid again, and the\n"
      "person gets a letter. No money moves.\n\nExample:\n"
      "  baolian claim cancel-money-back 41d0… --decision 3 --right-amount 400.00 --reason typo");
  const auto id = add_required(*command, "claim", "claim id");
  const auto in = std::make_shared<v1::CancelMoneyBack::In>();
  command->add_option("--decision", in->decision, "of the repayment, as in 'payment list'")
      ->required();
  const auto right =
      add_required(*command, "--right-amount", "what did arrive for this claim, or 0");
  command->add_option("--reason", in->reason, "why the booking was wrong; for the staff log")
      ->required();
  on_run(*command, context, [id, in, right, &context]() -> Result<void> {
    const auto minor = fhir::parse_amount(*right, bill_money(context).minor_digits);
    if (!minor) return fail(Errc::bad_argument, "--right-amount must be written as 1250.00");
    in->right_amount_fen = *minor;
    show(context, context.call<v1::CancelMoneyBack>(*id, *in), print_cancellation);
    return ok();
  });
}

void add_lower_payment(CLI::App& group, Context& context) {
  add_command<v1::LowerPayment>(
      group, context,
      {"lower-payment", "Take an overpayment off a held bank order",
       "An unpaid order is held if a correction shows that it is too high.\n"
       "This lowers it by the overpayment and sends the rest; an order with no rest is cancelled.\n"
       "A new decision lowers the payout. Repeating the command changes nothing.\n\nExample:\n"
       "  baolian claim lower-payment 41d0…"},
      print_money_back);
}

void print_overpayments(const json& answer) {
  fmt::print("{}", member_table(answer, "overpayments",
                                {{"claim", "claim"},
                                 {"granted", "granted_fen"},
                                 {"paid", "paid_fen"},
                                 {"unpaid", "unpaid_fen"},
                                 {"overpaid", "overpayment_fen"},
                                 {"case", "kind"},
                                 {"reported by", "reporter_name"}},
                                ""));
  if (!answer.value("payouts_checked", true)) {
    fmt::print("the node has not checked all payouts yet, so overpayments may follow\n");
  } else if (answer["overpayments"].empty()) {
    fmt::print("no open overpayments\n");
  }
}

void add_overpayments(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("overpayments", "What persons were paid too much");
  command->footer(
      "Lists the open cases of overpaid policy years, each with the claim on which to book\n"
      "'claim money-back'. The access to these claims is recorded in your name.\n\nExample:\n"
      "  baolian claim overpayments");
  on_run(*command, context, [&context]() -> Result<void> {
    TRY(ApiClient client, context.connect());
    show(context, client.request_list("/v1/overpayments", "overpayments"), print_overpayments);
    return ok();
  });
}

}  // namespace

void add_correction_commands(CLI::App& claim_group, Context& context) {
  add_bill_changes(claim_group, context);
  add_overpayments(claim_group, context);
  add_money_back(claim_group, context);
  add_cancel_money_back(claim_group, context);
  add_lower_payment(claim_group, context);
}

}  // namespace baolian::cli
