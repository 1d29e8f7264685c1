// Decisions on claims: explanation, papers, withdrawal, payments, and a payout run again.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <map>

#include "cli/audit/audit_query.h"
#include "cli/claims/bill_view.h"
#include "cli/persons/person_key.h"
#include "cli/runtime/member_names.h"
#include "cli/runtime/route_command.h"
#include "crypto/base64.h"
#include "formats/input/supplement_json.h"
#include "formats/input/table.h"
#include "ledger/genesis.h"
#include "node/claims/insurer/desk/claims_api.h"
#include "node/claims/insurer/desk/payments_api.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

constexpr std::size_t kPaperBytesMax = 16 * 1024 * 1024;

bool was_denied(const json& answer) { return answer.value("outcome", "") == "denied"; }

void print_denial(const json& answer) {
  if (!was_denied(answer)) return;
  print_filled(answer, "denied ({code}), recorded at height {access_height:d}\n");
}

std::string payment_in_chinese(const std::string& state) {
  if (state == "ordered") return "已下达付款指令";
  if (state == "refused") return "支付机构拒付，将重试";
  return state == "cancelled" ? "付款指令已撤销" : "已支付";
}

/// The texts themselves say outcome and sums.
void print_in_chinese(const Profile& profile, const json& answer) {
  print_filled(answer, "理赔编号：{claim}\n");
  for (const auto& decision : answer["decisions"]) {
    fmt::print("\n第 {} 次决定，{}，{}\n", number_at(decision, "number"),
               table_time(number_at(decision, "decided_ms")), decided_by(decision, profile, "zh"));
    const std::string text = decision.value("explanation_zh", "");
    fmt::print("{}", text.empty() ? "本节点没有该决定的明细\n" : text);
    if (const auto payment = decision.find("payment"); payment != decision.end()) {
      fmt::print("付款：{}，凭证号 {}\n", payment_in_chinese(text_at(*payment, "state")),
                 text_at(*payment, "reference"));
    }
  }
  if (answer.contains("waits_for")) print_filled(answer, "\n正在等待：{waits_for}\n");
}

void print_explanation(const Profile& profile, const json& answer, const std::string& language) {
  if (language == "zh") return print_in_chinese(profile, answer);
  const std::string currency = answer.value("currency", "CNY");
  print_filled(answer, answer.contains("unpaid") ? "claim {claim}: not paid, order {unpaid}\n"
                                                 : "claim {claim}: {state}\n");
  print_denial(answer);
  for (const auto& decision : answer["decisions"]) {
    fmt::print("\ndecision {}: {}\ndecided {} {}\n", number_at(decision, "number"),
               text_at(decision, "outcome"), table_time(number_at(decision, "decided_ms")),
               decided_by(decision, profile, language));
    if (decision.contains("payable_fen")) {
      fmt::print("payable {} of {}, withheld: {}\n",
                 money(number_at(decision, "payable_fen"), currency),
                 money(number_at(decision, "billed_fen"), currency), text_at(decision, "withheld"));
      if (decision["outcome"] == "payable")
        fmt::print("{}", payout_change_text(decision, currency));
    }
    if (was_denied(answer)) continue;
    const std::string text = decision.value("explanation_" + language, "");
    fmt::print("{}", text.empty() ? "its openings are not at this node\n" : text);
    if (const auto payment = decision.find("payment"); payment != decision.end()) {
      print_filled(*payment, "payment: {state} {reference} {reason}\n");
    }
  }
  if (answer.contains("waits_for")) print_filled(answer, "\nwaits for: {waits_for}\n");
}

/// A denied access sets the exit code.
void show_explanation(Context& context, const Result<json>& answer, const std::string& language) {
  if (answer && was_denied(*answer)) context.exit = Exit::refused;
  const auto profile = context.profile();
  show(context, answer, [&](const json& shown) {
    print_explanation(profile ? *profile : Profile(), shown, language);
    print_claim_flags(shown, bill_money(context), language);
  });
}

void add_explain(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("explain", "What was decided on a claim, and why");
  command->footer(
      "For the insurer's adjusters and auditors. The access is recorded in your name.\n\nExample:\n"
      "  baolian claim explain 41d0… --language zh");
  const auto id = add_required(*command, "claim", "claim id");
  auto language = std::make_shared<std::string>("en");
  command->add_option("--language", *language, "zh or en")->check(CLI::IsMember({"zh", "en"}));
  command->callback([id, language, &context] {
    show_explanation(context, context.call<v1::ExplainClaim>(*id, {}), *language);
  });
}

Result<json> supplement(Context& context, const std::string& claim, const std::string& file,
                        const std::string& paper) {
  if (file.empty() == paper.empty()) {
    return fail(Errc::bad_argument, "name --facts FILE or --paper FILE");
  }
  Bytes content;
  if (!file.empty()) {
    // Amounts are in the chain's currency, which its genesis names.
    TRY(const ledger::Genesis genesis, context.genesis());
    TRY(const std::string text, read_text_file(file, kPaperBytesMax));
    TRY(const contracts::BillSupplement facts,
        input::read_supplement_json(text, genesis.minor_digits));
    if (facts.items.empty() && facts.item_classes.empty() && facts.note.empty())
      return fail(Errc::bad_argument,
                  file + " has no items and no lines; see the example in --help");
    content = encode(facts);
  } else {
    TRY(const std::string bytes, read_text_file(paper, kPaperBytesMax));
    content = to_bytes(bytes);
  }
  return context.call<v1::SupplementClaim>(claim,
                                           {.content_base64 = crypto::base64_encode(content)});
}

void add_supplement(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("supplement", "Bring what a claim waits for");
  command->footer(
      "--facts is JSON: classes of items that had none, and lines that were missing; the node\n"
      "decides on them automatically. 'item' and 'invoice' are indexes: the numbers of\n'claim "
      "bill' less 1.\n"
      "  {\"items\": [{\"item\": 0, \"class\": \"C\"}],\n"
      "   \"lines\": [{\"invoice\": 0, \"name\": \"床位费\", \"code\": \"110900001\",\n"
      "              \"amount\": \"75.00\", \"class\": \"B\"}]}\n"
      "The node seals either file in this institution's vault.\n\n"
      "Examples:\n  baolian claim supplement 41d0… --facts classes.json\n"
      "  baolian claim supplement 41d0… --paper receipt.pdf");
  const auto id = add_required(*command, "claim", "claim id");
  const auto file = add_optional(*command, "--facts", "facts for the automatic decision (JSON)");
  const auto paper =
      add_optional(*command, "--paper", "any supporting document; an adjuster reads it");
  command->get_option("--facts")->excludes("--paper");
  command->callback([id, file, paper, &context] {
    show(context, supplement(context, *id, *file, *paper),
         "record {record} brought, certified at height {height:d}\n");
  });
}

template <typename Route>
void add_for_person(CLI::App& group, Context& context, const char* name, const char* what) {
  auto* command = group.add_subcommand(name, what);
  command->footer(fmt::format(
      "For the insured person, at a counter of the bureau or of the hospital that reported the\n"
      "claim: --reference is the number of the form that the person signed there. Elsewhere the\n"
      "person shows a one-time code or signs with an own key.\n\nExamples:\n"
      "  baolian claim {0} 41d0… --reference 复核申请-0007\n"
      "  baolian claim {0} 41d0… --code-file code.txt",
      name));
  const auto id = add_required(*command, "claim", "claim id");
  auto evidence = std::make_shared<RequestOptions>();
  evidence->add_to(*command, "--reference");
  command->callback([id, evidence, &context] {
    show(context, send_request<Route>(context, "claim", *id, *evidence),
         "recorded, certified at height {height:d}\n");
  });
}

void print_payments(const json& answer) {
  std::vector<input::Table::Column> columns = {{"ordered"},
                                               {"claim"},
                                               {"decision", input::Align::right},
                                               {"amount", input::Align::right},
                                               {"state"},
                                               {"attempts", input::Align::right},
                                               {"reference"},
                                               {"last reason"}};
  const bool has_payees = std::ranges::any_of(
      answer["payments"], [](const json& one) { return one.contains("payee"); });
  if (has_payees) columns.push_back({"payee"});
  input::Table table(std::move(columns));
  std::map<std::string, std::int64_t> totals;
  std::map<std::string, std::int64_t> of_states;
  for (const auto& payment : answer["payments"]) {
    const std::string currency = payment.value("currency", "CNY");
    if (payment.contains("amount_fen")) {
      totals[currency] += signed_number_at(payment, "amount_fen");
      of_states[text_at(payment, "state")] += signed_number_at(payment, "amount_fen");
    }
    std::vector<std::string> row = {
        iso_time(number_at(payment, "ordered_ms")),
        text_at(payment, "claim"),
        std::to_string(number_at(payment, "decision")),
        money_at(payment, "amount_fen", currency),
        text_at(payment, "state") +
            (exact_text_at(payment, "account") == "test_bank" ? " (test_bank)" : ""),
        std::to_string(number_at(payment, "attempts")),
        text_at(payment, "reference"),
        text_at(payment, "reason")};
    if (has_payees) row.push_back(text_at(payment, "payee"));
    table.add_row(std::move(row));
  }
  fmt::print("{}", table.text());
  for (const auto& [currency, total] : totals) {
    fmt::print("{} payments, {} in all: {} paid, {} not paid yet, {} repaid by persons\n",
               answer["payments"].size(), signed_money(total, currency),
               signed_money(of_states["paid"] + of_states["posted"], currency),
               signed_money(of_states["ordered"] + of_states["refused"], currency),
               signed_money(-of_states["returned"] - of_states["return_cancelled"], currency));
  }
  if (const std::uint64_t older = number_at(answer, "older_to_ms"); older > 0) {
    fmt::print("INCOMPLETE: payments ordered before {} are not listed; see --limit and --to\n",
               iso_time(older));
  }
}

void print_recomputed(const json& answer) {
  const std::string currency = answer.value("currency", "CNY");
  for (const auto& decision : answer["decisions"]) {
    fmt::print("decision {}: decided {}, recomputed {}\n", number_at(decision, "number"),
               money(number_at(decision, "payable_fen"), currency),
               money(number_at(decision, "recomputed_fen"), currency));
    fmt::print("{}", payout_change_text(decision, currency));
    if (decision.contains("entered_facts"))
      fmt::print("  an adjuster entered: {}\n", listed(decision["entered_facts"]));
    for (const auto& check : decision["checks"]) {
      fmt::print("  {} {}\n", check.value("holds", false) ? "ok    " : "FAILED",
                 text_at(check, "what"));
    }
    fmt::print("{}", decision.value("explanation_zh", ""));
  }
  if (answer["decisions"].empty()) {
    fmt::print("NOTHING TO RECOMPUTE: the claim has no decision with an amount\n");
    return;
  }
  fmt::print("{}\n", answer.value("holds", false) ? "RECOMPUTED: everything holds"
                                                  : "NOT RECOMPUTED: something differs");
}

void print_payment_outcome(const json& answer, const json& sent) {
  print_filled(
      answer,
      sent["returned"] == true
          ? "recorded: returned. The new order has the state {state}; see 'baolian task list'\n"
      : sent["unpaid"] == true ? "recorded: not paid\n"
                               : "recorded: paid, reference {reference}\n");
}

void add_payment_outcome(CLI::App& group, Context& context) {
  add_command<v1::RecordPaymentOutcome>(
      group, context,
      {"outcome",
       "Record what the bank says about an order",
       "For an unanswered order that is held or was tried three times. Ask the bank first,\n"
       "and have it stop an order that is still open. --reference also books an order that you\n"
       "paid by hand, because the bank refuses it or the node has no payment_program. A reference\n"
       "that is booked already needs --accept. --returned reverses a payment. A new order then\n"
       "waits until an adjuster answers its task.\n\n"
       "Examples:\n  baolian payment outcome 41d0… --decision 1 --unpaid\n"
       "  baolian payment outcome 41d0… --decision 1 --reference BANK-0071\n"
       "  baolian payment outcome 41d0… --decision 1 --returned --reference BANK-0071",
       {{"claim", "--decision: as in 'payment list'",
         "--reference: the bank has paid, under this reference",
         "--unpaid: the bank has not paid, and will not", "--returned", "--reason", "--accept"}}},
      print_payment_outcome);
}

}  // namespace

void add_decision_commands(CLI::App& claim_group, Context& context) {
  add_explain(claim_group, context);
  add_supplement(claim_group, context);
  add_for_person<v1::WithdrawClaim>(claim_group, context, "withdraw",
                                    "Withdraw a claim for the person");
  add_for_person<v1::RequestReview>(claim_group, context, "request-review",
                                    "Ask for a review by two adjusters, for the person");
}

void add_payment_commands(CLI::App& app, Context& context) {
  auto* group = add_group(app, "payment", "Payments of an insurer");
  auto* list = group->add_subcommand("list", "Every payment with its state at the payment service");
  list->footer(
      "The table has amounts only with --amounts; --json has them unless you give --no-amounts.\n"
      "With amounts, the access to each claim is recorded in your name.\n"
      "A payment is what a decision adds to the payout. Money that a person returned is\n"
      "negative; payouts to hospitals are in 'account list'.\n"
      "Compare the bank's statement with 'journal list'.\n\nExamples:\n"
      "  baolian payment list\n"
      "  baolian payment list --from 2026-12-01 --to 2026-12-31 --amounts");
  auto period = std::make_shared<AuditQuery>();
  list->add_option("--from", period->from, "first day on which a payment was ordered");
  list->add_option("--to", period->to, "last day, included");
  auto amounts = std::make_shared<bool>(false);
  const auto* const flag =
      list->add_flag("--amounts,!--no-amounts", *amounts, "with amounts, recorded; or without");
  auto limit = std::make_shared<std::uint32_t>(1'000);
  list->add_option("--limit", *limit, "with amounts: the newest so many, 1000 if not given")
      ->check(CLI::Range(1U, UINT32_MAX));
  const auto state =
      add_optional(*list, "--state", "only ordered, refused, paid, posted, cancelled or returned");
  const auto payees = add_switch(*list, "--payees", "also amounts and payees' numbers, recorded");
  list->callback([amounts, flag, period, limit, state, payees, &context] {
    const auto times = read_period(*period);
    if (!times) return context.failed(times.error());
    auto client = context.connect();
    if (!client) return context.failed(client.error());
    const bool with_amounts = *payees || (flag->count() > 0 ? *amounts : context.json);
    std::string target = fmt::format("/v1/payments?amounts={:d}", with_amounts);
    if (*payees) target += "&payees=1";
    if (!state->empty()) target += "&state=" + *state;
    if (!period->from.empty()) target += fmt::format("&from_ms={}", times->from_ms);
    if (!period->to.empty()) target += fmt::format("&to_ms={}", times->to_ms);
    if (with_amounts) target += fmt::format("&limit={}", *limit);
    show(context, client->request_json("GET", target), print_payments);
  });
  add_payment_outcome(*group, context);
}

void add_payout_command(CLI::App& audit_group, Context& context) {
  auto* command = audit_group.add_subcommand("payout", "Compute a claim's payouts again");
  command->footer(
      "--open opens the bill (a recorded access) and every commitment of the decision, runs the\n"
      "engine on the same inputs, and compares the amounts exactly. It also replays the policy\n"
      "year, and names each approved benefit that differs.\n\n"
      "Example:\n  baolian audit payout 41d0… --open");
  const auto id = add_required(*command, "claim", "claim id");
  const auto open = add_switch(*command, "--open", "open the amounts: for auditors of the insurer");
  command->callback([id, open, &context] {
    if (!*open) {
      return show_explanation(context, context.call<v1::ExplainClaim>(*id, {}), "en");
    }
    const auto answer = context.call<v1::RecomputePayout>(*id, {});
    show(context, answer, print_recomputed);
    if (answer && !answer->value("holds", false)) context.exit = Exit::invalid;
  });
}

}  // namespace baolian::cli
