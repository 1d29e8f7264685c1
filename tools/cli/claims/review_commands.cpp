// What an insurer's staff does with claims that no program can decide.
#include <fmt/format.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <charconv>
#include <filesystem>
#include <iostream>
#include <map>

#include "claims/decision_sums.h"
#include "cli/claims/bill_view.h"
#include "cli/runtime/commands.h"
#include "cli/runtime/output.h"
#include "cli/runtime/route_command.h"
#include "cli/runtime/task_commands.h"
#include "contracts/claims/decision_operations.h"
#include "crypto/hash.h"
#include "formats/fhir/money.h"
#include "formats/input/table.h"
#include "ledger/transaction.h"
#include "node/claims/insurer/desk/claims_api.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

/// Of a signature on a decision whose review is overdue already.
constexpr std::uint64_t kOverdueLifeMs = 24 * 3600 * 1000;
constexpr std::size_t kProposalBytesMax = 16 * 1024 * 1024;
constexpr const char* kAskPaper = "ask_paper";

struct ReviewOptions {
  std::string claim;
  std::string verdict = "accept";
  std::string reason;
  std::vector<std::string> item_classes;
  std::vector<std::string> refused_items;
  std::vector<std::string> expenses;
  std::vector<std::string> diagnoses;
  std::vector<std::string> facts;
  std::string pre_existing;
  std::string proposal;
  std::string language = "zh";
  bool is_preview = false;
  bool may_pay_nothing = false;
  std::optional<Hash> accept;
};

/// "3=C" as a number and a text.
struct Entry {
  std::uint16_t number = 0;
  std::string value;
};

Result<Entry> read_entry(const std::string& text, const char* option, const char* example) {
  const std::size_t equals = text.find('=');
  Entry out;
  const auto parsed =
      std::from_chars(text.data(), text.data() + std::min(equals, text.size()), out.number);
  const bool is_whole = equals != std::string::npos && equals + 1 < text.size() &&
                        parsed.ec == std::errc{} && parsed.ptr == text.data() + equals;
  if (!is_whole) {
    return fail(Errc::bad_argument,
                fmt::format("{} must be written as {}, not '{}'", option, example, text));
  }
  out.value = text.substr(equals + 1);
  return out;
}

/// People count a bill's items from 1. The result has the index that the API takes.
Result<Entry> read_item_entry(const std::string& text, const char* option, const char* example) {
  TRY(Entry out, read_entry(text, option, example));
  if (out.number == 0) {
    return fail(Errc::bad_argument,
                fmt::format("{}: items count from 1, as 'claim bill' shows them", option));
  }
  --out.number;
  return out;
}

/// The ruling as the API takes it.
Result<v1::RulingInput> ruling_body(const ReviewOptions& options, const BillMoney& money) {
  v1::RulingInput out{.verdict = options.verdict,
                      .reason = options.reason,
                      .diagnoses = options.diagnoses,
                      .facts = options.facts};
  if (!options.pre_existing.empty()) out.pre_existing = options.pre_existing == "yes";
  for (const std::string& text : options.item_classes) {
    TRY(const Entry one, read_item_entry(text, "--set-class", "ITEM=CLASS, such as 3=C"));
    out.item_classes.push_back({one.number, one.value});
  }
  for (const std::string& text : options.refused_items) {
    TRY(const Entry one, read_item_entry(text, "--refuse-item", "ITEM=REASON, such as 3=整形项目"));
    out.refused_items.push_back({one.number, one.value});
  }
  for (const std::string& text : options.expenses) {
    TRY(const Entry one, read_entry(text, "--expense", "COVERAGE=AMOUNT, such as 2=50000.00"));
    TRY(const std::uint64_t amount, fhir::parse_amount(one.value, money.minor_digits));
    out.expenses.push_back({one.number, amount});
  }
  return out;
}

/// What a ruling decides. A set-off can make the paid amounts of two rulings equal.
const char* due_field(const json& payout) {
  return payout.contains("granted_fen") ? "granted_fen" : "payable_fen";
}

/// A claim that was accepted and pays nothing is over: mostly a class or a paper was missing.
Result<void> check_pays(const ReviewOptions& options, const json& proposal) {
  // What a first signer decided is no accident.
  const bool pays_nothing = options.proposal.empty() && options.verdict == "accept" &&
                            number_at(proposal, "payable_fen") == 0 &&
                            number_at(proposal, "granted_fen") == 0;
  const bool is_reversed =
      number_at(proposal, "bill_version") > 1 && number_at(proposal, "billed_fen") == 0;
  if (!pays_nothing || is_reversed || options.may_pay_nothing) return ok();
  return fail(Errc::bad_argument,
              "this decision would pay 0.00 and end the claim, so it was not signed. --preview "
              "shows why; --pay-nothing decides it so");
}

/// Whether the signed lines, benefit and kept part add up to the payout that is shown.
Result<bool> opens_to_payout(const json& proposal, const contracts::ClaimsDecide& content) {
  const json payouts = proposal.value("payouts", json::array());
  if (payouts.size() != content.lines.size()) return false;
  contracts::BalanceOpening opening{number_at(proposal, "kept_fen"), {}};
  contracts::BalanceOpening benefit{number_at(proposal, "benefit_fen"), {}};
  if (content.settlement) {
    TRY(opening.blinding, crypto::Scalar::from_hex_text(exact_text_at(proposal, "kept_blinding")));
    TRY(benefit.blinding,
        crypto::Scalar::from_hex_text(exact_text_at(proposal, "benefit_blinding")));
  }
  const contracts::Settlement settled = content.settlement.value_or(contracts::Settlement{});
  std::uint64_t rest = number_at(proposal, "payable_fen");
  if (proposal.contains("granted_fen")) {
    // The lines add up to the grant, and `kept` commits to paid less granted.
    const std::uint64_t granted = number_at(proposal, "granted_fen");
    if (std::max(rest, granted) > contracts::kAmountMax ||
        !claims::opens_signed(settled.kept, {rest - granted, opening.blinding}))
      return false;
    rest = granted;
    opening.amount = 0;
  } else if (!claims::opens(settled.kept, opening)) {
    return false;
  }
  if (!claims::opens(settled.benefit, benefit) || benefit.amount > rest) return false;
  rest -= benefit.amount;
  for (std::size_t i = 0; opening.amount <= rest; ++i) {
    rest -= opening.amount;
    if (i == payouts.size()) return rest == 0;
    opening.amount = number_at(payouts[i], "amount_fen");
    TRY(opening.blinding, crypto::Scalar::from_hex_text(exact_text_at(payouts[i], "blinding")));
    if (!claims::opens(content.lines[i].payout, opening)) break;
  }
  return false;
}

/// The adjuster's own signature over the decision that the node prepared, in the form that the
/// proposal holds under `form`. It holds until the review is due: the hospital may be away.
Result<std::string> sign_proposal(const Context& context, const json& proposal,
                                  const ReviewOptions& options, const std::string& form) {
  TRY(const std::unique_ptr<crypto::Signer> signer, context.signer());
  TRY(const Profile profile, context.profile());
  ledger::Operation operation;
  operation.kind = static_cast<std::uint16_t>(contracts::ClaimsDecide::kKind);
  TRY(operation.content, from_hex(proposal.value(form, "")));
  TRY(const contracts::ClaimsDecide content, decode<contracts::ClaimsDecide>(operation.content));
  // A person signs a decision on this claim, and nothing else that a node might prepare.
  const std::string hash = crypto::digest(operation.content).hex();
  const auto wanted =
      options.verdict == kAskPaper ? contracts::Outcome::needs_paper : contracts::Outcome::payable;
  const bool is_asked = content.claim.hex() == options.claim && content.outcome == wanted &&
                        (form != "content" || hash == proposal.value("content_hash", ""));
  TRY(const bool is_shown, opens_to_payout(proposal, content));
  if (!is_asked || !is_shown)
    return fail(Errc::bad_argument, "the node prepared something else; not signed");
  const ledger::Cosignature cosignature = ledger::cosign(
      operation, ledger::Capacity::second_approver, profile.institution, Nonce{},
      std::max(TimeMs{proposal.value("due_ms", std::uint64_t{0})}, now_ms() + kOverdueLifeMs),
      profile.chain_id, *signer);
  return to_hex(encode(cosignature));
}

Result<json> prepare(const Context& context, ApiClient& client, const ReviewOptions& options) {
  v1::ProposeDecision::In in{
      .with_bill = true, .stops_at_doubt = !options.is_preview, .accept = options.accept};
  if (options.proposal.empty()) {
    TRY(in.ruling, ruling_body(options, bill_money(context)));
    return client.call<v1::ProposeDecision>(options.claim, in);
  }
  if (!std::filesystem::exists(options.proposal) && options.proposal.size() >= 8) {
    TRY(const json waiting, client.request_list("/v1/proposals", "proposals"));
    for (const json& one : waiting["proposals"]) {
      const std::string hash = exact_text_at(one, "content_hash");
      if (one["claim"] != options.claim || !hash.starts_with(options.proposal)) continue;
      TRY(in.content_hash, Hash::from_hex_text(hash));
      return client.call<v1::ProposeDecision>(options.claim, in);
    }
    return fail(Errc::not_found,
                "no open proposal of this claim begins like this, and no file has this name; see "
                "'baolian claim proposals'");
  }
  TRY(const std::string text, read_json_file(options.proposal, kProposalBytesMax));
  const json proposal = json::parse(text, nullptr, false);
  if (!proposal.is_object()) return fail(Errc::bad_json, "the proposal's file is no JSON object");
  // Only its name is taken from the file. What is shown and signed comes from the node.
  const auto hash = Hash::from_hex_text(exact_text_at(proposal, "content_hash"));
  if (!hash) return fail(Errc::bad_argument, "'content_hash' must be hexadecimal digits of an id");
  in.content_hash = *hash;
  return client.call<v1::ProposeDecision>(options.claim, in);
}

/// Items may belong to a liability that persons decide. Plain acceptance pays them under the other
/// liabilities. Returns what the claim pays under each such liability, and with which expense.
json other_payouts(const Context& context, ApiClient& client, const ReviewOptions& options,
                   const json& proposal) {
  json out = json::array();
  const json reasons = proposal.value("reasons", json::array());
  const auto is_left = [](const json& one) {
    return text_at(one, "code") == "liability_by_person";
  };
  auto body = ruling_body(options, bill_money(context));
  if (!options.proposal.empty() || options.verdict != "accept" || !body ||
      std::none_of(reasons.begin(), reasons.end(), is_left))
    return out;
  const auto shown = client.call<v1::ShowOptions>(
      options.claim, {.ruling = *body, .access = number_at(proposal, "access_height")});
  if (!shown) return out;
  for (const json& question : (*shown)["questions"]) {
    for (const json& choice : question["choices"]) {
      const char* compared = due_field(proposal);
      if (choice["choice"] != "belongs" ||
          number_at(choice, compared) == number_at(proposal, compared))
        continue;
      for (json expense : choice["ruling"]["expenses"]) {
        if (expense["liability"] != question["liability"]) continue;
        expense["payable_fen"] = choice["payable_fen"];
        expense[compared] = number_at(choice, compared);
        out.push_back(std::move(expense));
      }
    }
  }
  return out;
}

std::string money_text(const json& answer, const char* name, const BillMoney& money) {
  return fhir::format_money(number_at(answer, name), money.minor_digits, money.currency);
}

/// What speaks against the payout.
void print_objections(const json& answer, const BillMoney& money) {
  print_claim_flags(answer, money);
  for (const json& one : answer.value("doubts", json::array())) {
    print_filled(one, "note: {text_en} (see 'claim options')\n");
  }
  for (const json& one : answer.value("other_payouts", json::array())) {
    std::string expense = fhir::format_money(number_at(one, "amount_fen"), money.minor_digits, "");
    std::erase(expense, ',');
    fmt::print(
        "note: items may belong to coverage {0}, which is decided manually. Without it the claim\n"
        "pays {1}; with '--expense {0}={2}' it pays {3}\n",
        number_at(one, "liability"), money_text(answer, due_field(answer), money), expense,
        money_text(one, due_field(answer), money));
  }
}

/// Only a person at a terminal is asked. A program has `other_payouts`.
Result<void> confirm_payout(const Context& context, const json& proposal) {
  const bool can_ask = !context.json && ::isatty(STDIN_FILENO) != 0;
  if (!can_ask || proposal["other_payouts"].empty()) return ok();
  const BillMoney money = bill_money(context);
  print_objections(proposal, money);
  fmt::print("Sign the decision that pays {}? [y/N]\n", money_text(proposal, "payable_fen", money));
  std::fflush(stdout);
  std::string typed;
  std::getline(std::cin, typed);
  if (typed == "y" || typed == "Y" || typed == "yes") return ok();
  return fail(
      Errc::bad_argument,
      "nothing was signed; decide again, with --expense if the items belong to that coverage");
}

Result<json> review(Context& context, const ReviewOptions& options) {
  TRY(ApiClient client, context.connect());
  TRY(json proposal, prepare(context, client, options));
  proposal["other_payouts"] = other_payouts(context, client, options, proposal);
  if (options.is_preview) {
    proposal["outcome"] = "preview";
    const auto bill = bill_in(proposal);
    if (bill) proposal["bill"] = bill_json(*bill, bill_money(context));
    return proposal;
  }
  TRY(check_pays(options, proposal));
  TRY(confirm_payout(context, proposal));
  v1::SignDecision::In in;
  TRY(in.content_hash, Hash::from_hex_text(exact_text_at(proposal, "content_hash")));
  TRY(in.cosignature, sign_proposal(context, proposal, options, "content"));
  if (proposal.contains("content_alone")) {
    TRY(in.cosignature_alone, sign_proposal(context, proposal, options, "content_alone"));
  }
  TRY(json answer, client.call<v1::SignDecision>(options.claim, in));
  for (const char* name :
       {"payable_fen", "billed_fen", "withheld", "content", "content_alone", "content_hash",
        "due_ms", "explanation_zh", "explanation_en", "persons_needed", "reasons", "difference_fen",
        "kept_fen", "benefit_fen", "bill_version", "payee", "other_payouts", "doubts", "flags"}) {
    if (proposal.contains(name)) answer[name] = proposal[name];
  }
  for (const char* name :
       {"granted_fen", "set_off_fen", "cause", "year_overpayment_fen", "entered_facts"}) {
    if (proposal.contains(name)) answer[name] = proposal[name];
  }
  answer["claim"] = options.claim;
  return answer;
}

/// Who, what and how much: what an adjuster must see before he signs.
void print_preview(const Context& context, const ReviewOptions& options, const json& answer) {
  const BillMoney money = bill_money(context);
  if (const auto bill = bill_in(answer)) {
    fmt::print("{}\n", bill_text(*bill, money, options.language));
  }
  if (answer.contains("entered_facts"))
    fmt::print("entered: {}\n\n", listed(answer["entered_facts"]));
  for (const auto& paper : answer.value("papers", json::array())) {
    fmt::print("a supporting document was brought: baolian record read {} --purpose HPAYMT\n",
               paper.get<std::string>());
  }
  fmt::print("{}\n",
             exact_text_at(answer, options.language == "zh" ? "explanation_zh" : "explanation_en"));
  const std::string change = payout_change_text(answer, money.currency);
  // Declining does not take back what an earlier decision paid.
  const std::string declined =
      change.empty() ? "; decline pays " + fhir::format_money(0, money.minor_digits, money.currency)
                     : " in all";
  fmt::print("{}{} pays {}{}. {} must sign.\n", change, options.verdict,
             money_text(answer, "payable_fen", money), declined,
             number_at(answer, "persons_needed") > 1 ? "Two adjusters" : "One adjuster");
  print_objections(answer, money);
  if (answer.contains("policy_note")) {
    print_filled(answer, "note: staff decides the claims of this policy: {policy_note}\n");
  }
}

void print_review(const Context& context, const ReviewOptions& options, const json& answer) {
  if (options.is_preview) return print_preview(context, options, answer);
  fmt::print("{}\n{}", text_at(answer, "outcome"),
             exact_text_at(answer, options.language == "zh" ? "explanation_zh" : "explanation_en"));
  const BillMoney money = bill_money(context);
  fmt::print("{}", payout_change_text(answer, money.currency));
  json shown = answer;
  for (json& flag : shown["flags"]) {
    if (flag["act"] == "stop" && flag["state"] == "open") flag["state"] = "before this decision";
  }
  print_objections(shown, money);
  if (answer.contains("waits_for")) {
    print_filled(answer, "signed; the node sends it by itself. Waits for: {waits_for}\n");
  }
}

void add_entries(CLI::App& command, ReviewOptions& options) {
  const auto add = [&](const char* name, std::vector<std::string>& values, const char* what) {
    // One value each time, so that the claim's id may follow.
    command.add_option(name, values, what)->allow_extra_args(false);
  };
  add("--set-class", options.item_classes,
      "ITEM=CLASS: the catalogue class of an item, A, B or C; may be repeated");
  add("--refuse-item", options.refused_items,
      "ITEM=REASON: pay nothing for an item; may be repeated");
  add("--diagnosis", options.diagnoses,
      "CODE=CANDIDATE: what an ambiguous diagnosis means, as 'claim options' lists\n"
      "it; may be repeated");
  add("--fact", options.facts,
      "FACT=VALUE: a fact of the bill on which the terms depend, as 'claim options'\n"
      "lists it; may be repeated");
  add("--expense", options.expenses,
      "COVERAGE=AMOUNT: the expense to count for a coverage, after what others\n"
      "paid; deductible and limits apply; may be repeated");
  command
      .add_option("--pre-existing", options.pre_existing,
                  "yes or no: the person was treated for a disease of the product's\n"
                  "pre_existing before the cover began; overrules the bureau")
      ->check(CLI::IsMember({"yes", "no"}));
}

void add_review(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("review", "Decide a claim that waits for an adjuster");
  command->footer(
      "The node opens the bill (a recorded access) and applies the product with your ruling.\n"
      "You sign the decision, and the hospital countersigns it. If the hospital's node is away,\n"
      "the decision is made when it is back; you need not repeat the command.\n"
      "A second adjuster signs with --proposal after a requested review, and for a payout\n"
      "above the product's person_above. Whoever enrolled the person cannot sign.\n"
      "Items count from 1, as --preview shows them. A referral reason, such as a duplicate,\n"
      "stops the command until you accept it.\n\n"
      "Examples:\n"
      "  baolian claim review 41d0… --reason 诊断已人工核对 --preview\n"
      "  baolian claim review 41d0… --reason 已核对病历 --diagnosis K80.200=K80.500\n"
      "  baolian claim review 41d0… --reason 已向医院核实 --fact settled=no\n"
      "  baolian claim review 41d0… --reason 已核对发票 --set-class 3=C --refuse-item 5=整形项目\n"
      "  baolian claim review 41d0… --reason 属于特定药品目录 --expense 2=50000.00\n"
      "  baolian claim review 41d0… --verdict decline --reason 不属于保障范围\n"
      "  baolian claim review 41d0… --proposal first.json");
  auto options = std::make_shared<ReviewOptions>();
  command->add_option("claim", options->claim, "claim id")->required();
  command->add_option("--verdict", options->verdict, "accept or decline")
      ->check(CLI::IsMember({"accept", "decline"}));
  command->add_option("--reason", options->reason, "in words; the person will read it");
  add_entries(*command, *options);
  command->add_option("--proposal", options->proposal,
                      "its id from 'claim proposals', or the JSON answer of the first signer");
  command->add_option("--language", options->language, "en or zh")
      ->check(CLI::IsMember({"en", "zh"}));
  command->add_flag("--preview", options->is_preview,
                    "show the bill, the payout and its reasons; sign nothing");
  command->add_flag("--pay-nothing", options->may_pay_nothing,
                    "sign also a decision that accepts the claim and pays 0.00");
  add_accept_option(*command, options->accept);
  command->callback([options, &context] {
    show(context, review(context, *options),
         [&](const json& answer) { print_review(context, *options, answer); });
  });
}

void add_ask_paper(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("ask-paper", "Ask the person for a supporting document");
  command->footer(
      "For a claim in review. The person gets a letter with your words. The claim comes back to\n"
      "you when the document is there ('claim supplement'), or when its time is over.\n\n"
      "Example:\n"
      "  baolian claim ask-paper 41d0… --reason 请提供出院小结");
  auto* options = add_action<ReviewOptions>(
      *command, context, review,
      "asked; the claim waits for the document, certified at height {height:d}\n");
  options->verdict = kAskPaper;
  command->add_option("claim", options->claim, "claim id")->required();
  command->add_option("--reason", options->reason, "which document, and what for")->required();
  add_accept_option(*command, options->accept);
}

void add_to_person(CLI::App& group, Context& context) {
  add_command<v1::PassToPerson>(
      group, context,
      {"to-person", "Move a claim from automatic to manual review",
       "For the insurer's adjusters, while a claim waits for a document: you learned the answer "
       "by\n"
       "telephone, or the document will not come. Then decide with 'claim review'. The node opens "
       "the\nbill, which is recorded.\n\n"
       "Example:\n"
       "  baolian claim to-person 41d0…"},
      "in review, certified at height {height:d}; decide with: baolian claim review {claim}\n");
}

/// nullopt for a case of another kind.
std::optional<std::string> payout_case_text(const json& one, const std::string& currency) {
  static const std::map<std::string, std::string> causes = {
      {"overpayment", "the policy year has paid more than its approved benefits"},
      {"year_differs", "the policy year differs from the terms"},
      {"decided_late", "a later payer decided first, without deducting our share"},
      {"earlier_payer_late", "an earlier payer decided after us; ask it for its share"},
      {"earlier_payer_kept",
       "an earlier payer may have set an overpayment off against this bill; ask it for its share"},
      {"paid_without_cover", "paid for days that are no longer covered"},
      {"cover_ends_in_stay", "the cover ended during the stay"},
      {"gap_closed", "a later enrolment made the cover unbroken; a review corrects it"},
      {"second_policy", "deductibles and limits began anew in the year of an ended policy"},
      {"paid_duplicate", "a correction made the bill a probable duplicate of another one"},
      {"possible_death", "the insured person may have died; 'task list' has the facts"},
      {"duplicate_gone",
       "declined as a duplicate, but the other bill is gone; a review corrects it"},
      {"own_stay", "own stay under own policy: settle it outside the network"}};
  const auto cause = causes.find(text_at(one, "case"));
  if (cause == causes.end()) return std::nullopt;
  std::string out = cause->first + ": " + cause->second;
  if (one.contains("paid_fen"))
    out += (cause->first == "possible_death" ? "; approved " : "; paid ") +
           money_at(one, "paid_fen", currency);
  if (one.contains("unpaid_fen"))
    out += " (" + money_at(one, "unpaid_fen", currency) + " of it have not left the bank)";
  if (!one.contains("by_terms_fen")) return out;
  const std::uint64_t paid = number_at(one, "paid_fen");
  const std::uint64_t due = number_at(one, "by_terms_fen");
  if (paid > due) out += ", " + money(paid - due, currency) + " too much";
  if (paid < due) out += ", " + money(due - paid, currency) + " too little";
  return out;
}

std::string case_text(const json& one, const std::string& currency) {
  if (const auto text = payout_case_text(one, currency)) {
    if (one.contains("held_by")) {
      return *text + "; automatic decisions have stopped: " + text_at(one, "held_because") +
             "; go on with 'policy recompute " + text_at(one, "policy") + "'";
    }
    return one.value("recompute", false)
               ? *text + "; run 'policy recompute " + text_at(one, "policy") + "'"
               : *text;
  }
  const std::string name = one.value("work", text_at(one, "case"));
  const bool is_signed = one.value("signed", false);
  if (name == "money_kept") {
    const std::string amount =
        one.contains("kept_fen") ? money_at(one, "kept_fen", currency) : "money";
    const std::uint64_t taken_over = one.value("taken_over_fen", std::uint64_t{0});
    if (taken_over == 0) return amount + " was kept: 'claim money-back' or 'claim close-case'";
    if (taken_over == number_at(one, "kept_fen")) {
      return "nothing is owed for this claim: another bill takes over the kept " + amount +
             "; 'claim close-case'";
    }
    return money(number_at(one, "kept_fen") - taken_over, currency) +
           " is owed: another bill takes over the rest of the kept " + amount;
  }
  if (name == "bill_corrected") return "the hospital corrected the bill after the decision";
  if (name == "staff_only")
    return "no program may read the bill: 'record request', 'claim to-person'";
  if (name == "bill_doubted") return "the hospital is checking its bill: see 'task list'";
  if (is_signed) return "signed; waits for the hospital";
  if (name == "second_signature") return "waits for a second signature: see 'claim proposals'";
  if (name == "waits_for_colleague") return "you signed; waits for another adjuster";
  if (name == "paper_arrived") return "the supporting document has arrived: decide";
  if (name == "review_requested") return "the person asked for a review: two adjusters";
  return "decide";
}

void print_cases(const json& answer) {
  input::Table table({{"claim"}, {"what to do"}, {"due"}, {"product"}, {"reported by"}});
  for (const auto& one : answer["cases"]) {
    const bool has_claim = !one.value("claim", "").empty();
    table.add_row({text_at(one, has_claim ? "claim" : "stay"),
                   case_text(one, answer.value("currency", "CNY")),
                   one.contains("due_ms") ? iso_time(number_at(one, "due_ms")) : "-",
                   text_at(one, "product_name"), text_at(one, "reporter_name")});
  }
  const bool is_checked = answer.value("payouts_checked", true);
  if (!answer["cases"].empty()) {
    fmt::print("{}", table.text());
  } else if (is_checked) {
    fmt::print("no open tasks\n");
  }
  if (!is_checked) fmt::print("the node has not checked all payouts yet, so tasks may follow\n");
}

/// Amounts are asked for only if a case has one: the question is recorded, and needs a quorum.
Result<json> ask_cases(Context& context, std::size_t limit) {
  TRY(ApiClient client, context.connect());
  const std::string target = limit == 0 ? "/v1/cases" : fmt::format("/v1/cases?limit={}", limit);
  TRY(const json plain, client.request_json("GET", target));
  const auto has_amount = [](const json& one) {
    return one["case"] == "money_kept" || payout_case_text(one, "").has_value();
  };
  if (std::none_of(plain["cases"].begin(), plain["cases"].end(), has_amount)) return plain;
  auto full = client.request_json("GET", target + (limit == 0 ? "?amounts=1" : "&amounts=1"));
  return full ? *std::move(full) : plain;
}

void add_cases(CLI::App& group, Context& context) {
  auto* list = group.add_subcommand("cases", "Claims that wait for an adjuster, most urgent first");
  list->footer(
      "A task about money has amounts, so the access to its claim is recorded in your name.\n\n"
      "Example:\n  baolian claim cases --limit 20");
  auto limit = std::make_shared<std::size_t>(0);
  list->add_option("--limit", *limit, "only the most urgent so many claims")
      ->check(CLI::Range(1U, UINT32_MAX));
  list->callback([limit, &context] { show(context, ask_cases(context, *limit), print_cases); });
}

void print_closed_case(const json& answer) {
  print_filled(answer, "task of {claim} closed\n");
  if (!answer.contains("same_person") && !answer.contains("closed")) {
    fmt::print(
        "an overpayment stays paid: later bills set it off only under a yearly deductible or a "
        "benefit per year ('claim explain' says which part)\n");
  }
  if (!answer.value("same_person", true)) {
    fmt::print(
        "its letters stay held back; repeat this with --same-person if the stay is this "
        "person's\n");
  }
}

void add_close_case(CLI::App& group, Context& context) {
  add_command<v1::CloseCase>(
      group, context,
      {"close-case",
       "End a task that no decision ends, with a note",
       "'overpayment' ends by itself at 0. Close it if you will not ask the person for the money.\n"
       "Later bills of the policy year still set it off.\n"
       "For 'own_stay', give the whole id that 'claim cases' shows.\n\n"
       "A year with decisions of protocol version 3 can have tasks such as 'year_differs'\n"
       "(docs/spec/tasks.md, Old payouts). Closing one moves no money: run 'policy recompute'.\n\n"
       "'bill_corrected': a payout from before protocol version 3 is final. Speak with the\n"
       "hospital first. The node holds the claim's letters until you give --same-person.\n\n"
       "Example:\n  baolian claim close-case 41d0… --case overpayment --reason 经批准不再追回",
       {{"claim", "--reason", "--same-person", "--pay-in-full", "--case"}}},
      print_closed_case);
}

void print_manual_reviews(const json& answer) {
  if (answer["policies"].is_number()) {
    fmt::print("{} policies {}\n", number_at(answer, "policies"),
               answer.value("manual_review", false) ? "are decided manually from now on"
                                                    : "are decided automatically again");
    return;
  }
  print_table(answer, "policies", {"policy", {"since", "since_ms:time"}, "reason"},
              "no policies are listed\n");
}

}  // namespace

void add_review_commands(CLI::App& claim_group, Context& context) {
  add_cases(claim_group, context);
  add_close_case(claim_group, context);
  add_review(claim_group, context);
  add_ask_paper(claim_group, context);
  add_to_person(claim_group, context);
}

void add_manual_review_command(CLI::App& policy_group, Context& context) {
  auto* command =
      policy_group.add_subcommand("manual-review", "Policies whose claims are decided manually");
  command->footer(
      "For policies that were made by mistake, or in dispute. Without a policy it lists them.\n\n"
      "Examples:\n"
      "  baolian policy manual-review\n"
      "  baolian policy manual-review 77ab… --reason 重复投保\n"
      "  baolian policy manual-review 77ab… --end");
  struct Options {
    std::vector<std::string> policies;
    std::string reason;
    bool ends = false;
  };
  auto options = std::make_shared<Options>();
  auto* policies = command->add_option("policies", options->policies, "policy ids");
  command->add_option("--reason", options->reason, "why an adjuster decides")->needs(policies);
  command->add_flag("--end", options->ends, "decide automatically again")->needs(policies);
  command->callback([options, &context] {
    if (options->policies.empty()) {
      return show(context, context.get("/v1/manual-reviews"), print_manual_reviews);
    }
    json body = {{"policies", options->policies}};
    if (options->ends) {
      body["end"] = true;
    } else {
      body["reason"] = options->reason;
    }
    show(context, context.post("/v1/manual-reviews", body), print_manual_reviews);
  });
}

}  // namespace baolian::cli
