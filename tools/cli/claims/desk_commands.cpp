#include "cli/claims/desk_commands.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>
#include <map>
#include <utility>

#include "cli/claims/bill_view.h"
#include "cli/runtime/route_command.h"
#include "core/file.h"
#include "formats/fhir/money.h"
#include "formats/input/table.h"
#include "node/claims/insurer/desk/claims_api.h"
#include "node/claims/insurer/desk/payments_api.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

constexpr std::ptrdiff_t kMailingMax = 50;

/// A ruling as options of `claim review`.
std::string review_flags(const json& ruling, const BillMoney& unit) {
  std::string out;
  for (const json& one : ruling.value("diagnoses", json::array())) {
    out += fmt::format("--diagnosis '{}' ", one.get<std::string>());
  }
  for (const json& one : ruling.value("facts", json::array()))
    out += fmt::format("--fact {} ", one.get<std::string>());
  for (const json& one : ruling["item_classes"]) {
    out += fmt::format("--set-class {}={} ", number_at(one, "item") + 1, text_at(one, "class"));
  }
  for (const json& one : ruling["refused_items"])
    out += fmt::format("--refuse-item {}=REASON ", number_at(one, "item") + 1);
  for (const json& one : ruling["expenses"]) {
    std::string amount = fhir::format_money(number_at(one, "amount_fen"), unit.minor_digits, "");
    std::erase_if(amount, [](char c) { return c == ',' || c == ' '; });
    out += fmt::format("--expense {}={} ", number_at(one, "liability"), amount);
  }
  if (ruling.contains("pre_existing")) {
    out += ruling.value("pre_existing", false) ? "--pre-existing yes " : "--pre-existing no ";
  }
  return out.empty() ? "none" : out;
}

/// A bill of the route /v1/claims/{id}/options.
void print_compared_bill(const json& bill, const BillMoney& unit) {
  const auto amount = [&](const json& of, const char* name) {
    if (of.at(name).is_null()) return std::string("-");
    return (of.value("returned", false) ? "-" : "") +
           fhir::format_money(number_at(of, name), unit.minor_digits, unit.currency);
  };
  print_filled(bill, "stay {encounter}, {admitted} to {discharged}");
  fmt::print("; diagnoses: {}\n", listed(bill["diagnoses"], "none"));
  fmt::print("{}\n", bill_facts_text(bill));
  input::Table table({{"item"}, {"code"}, {"class"}, {"amount", input::Align::right}});
  for (const json& one : bill["items"]) {
    table.add_row({text_at(one, "name"), text_at(one, "code"), text_at(one, "class"),
                   amount(one, "amount_fen")});
  }
  for (const json& one : bill["invoices"]) {
    table.add_row({"invoice " + text_at(one, "number"), "", "", amount(one, "total_fen")});
  }
  fmt::print("{}", table.text());
}

std::string shared_text(const json& other) {
  static const std::map<std::string, std::string> kSigns = {
      {"overlap", "the stays overlap"},
      {"invoice_number", "the same invoice number"},
      {"items_and_time", "the same items at the same time"},
      {"items_and_number", "the same items and stay number"},
      {"total_and_day", "the same total on a common day"}};
  std::string out;
  for (const json& sign : other["signs"]) {
    const auto found = kSigns.find(sign.get<std::string>());
    if (found != kSigns.end()) out += found->second + "; ";
  }
  return out + fmt::format("days in common: {}", number_at(other, "common_days"));
}

void print_similar_bills(const json& answer, const BillMoney& unit) {
  bool has_own = false;
  for (const json& other : answer.value("similar_bills", json::array())) {
    if (other.contains("obstacle")) {
      fmt::print("\nthe bill of claim {} cannot be opened: {}\n", short_id(other["claim"]),
                 text_at(other["obstacle"], "message"));
    }
    if (!other.contains("bill")) continue;
    if (!std::exchange(has_own, true)) {
      fmt::print("\nthis bill\n");
      print_compared_bill(answer["bill"], unit);
    }
    fmt::print("\nclaim {} ({}) of {}: {}\n", short_id(other["claim"]), text_at(other, "state"),
               text_at(other, "reporter_name"), shared_text(other));
    print_compared_bill(other["bill"], unit);
  }
}

std::string choice_payout(const json& payout, const BillMoney& unit) {
  const auto text = [&](const char* name) {
    return fhir::format_money(number_at(payout, name), unit.minor_digits, unit.currency);
  };
  const bool differs =
      payout.contains("granted_fen") && payout["granted_fen"] != payout["payable_fen"];
  return text("payable_fen") + (differs ? " (approved " + text("granted_fen") + ")" : "");
}

void print_candidates(const json& diagnosis, const BillMoney& unit) {
  input::Table table({{"candidate"},
                      {"name"},
                      {"pays", input::Align::right},
                      {"options of 'claim review'"},
                      {"note"}});
  for (const json& one : diagnosis["candidates"]) {
    if (!one.contains("payout")) {
      table.add_row(
          {text_at(one, "code"), text_at(one, "name"), "-", "", text_at(one, "obstacle")});
      continue;
    }
    json notes = json::array();
    if (one.value("excluded", false)) notes.push_back("the product excludes it");
    if (one.value("has_questions", false)) notes.push_back("further questions follow");
    table.add_row({text_at(one, "code"), text_at(one, "name"), choice_payout(one["payout"], unit),
                   review_flags(one["payout"]["ruling"], unit), listed(notes, "")});
  }
  fmt::print("\ndiagnosis: {}\n{}", text_at(diagnosis, "code"), table.text());
}

void print_fact_choices(const json& answer, const BillMoney& unit) {
  input::Table table(
      {{"facts"}, {"pays", input::Align::right}, {"options of 'claim review'"}, {"note"}});
  for (const json& one : answer["fact_choices"]) {
    if (!one.contains("payout")) {
      table.add_row({listed(one["facts"]), "-", "", text_at(one, "obstacle")});
      continue;
    }
    table.add_row({listed(one["facts"]), choice_payout(one["payout"], unit),
                   review_flags(one["payout"]["ruling"], unit),
                   one.value("has_questions", false) ? "further questions follow" : ""});
  }
  fmt::print("\nthe bill: {}\n{}", bill_facts_text(answer["bill"]), table.text());
}

void print_claim_options(const json& answer, const BillMoney& unit) {
  print_filled(answer,
               answer.contains("unpaid") ? "claim {claim}: {unpaid}" : "claim {claim}: {state}");
  print_filled(answer, "; recorded at height {access_height:d}\n");
  if (!exact_text_at(answer, "patient_name").empty())
    print_filled(answer, "name: {patient_name}\n");
  if (answer.contains("obstacle")) print_filled(answer["obstacle"], "{message}\n");
  print_claim_flags(answer, unit);
  for (const json& doubt : answer["doubts"]) print_filled(doubt, "- {text_en}\n");
  print_similar_bills(answer, unit);
  if (answer.contains("fact_choices")) print_fact_choices(answer, unit);
  const json ambiguous = answer.value("ambiguous_diagnoses", json::array());
  for (const json& diagnosis : ambiguous) print_candidates(diagnosis, unit);
  for (const json& question : answer["questions"]) {
    if (!ambiguous.empty() && question["what"] == "bill") continue;
    json names = json::array();
    for (const json& item : question["items"])
      names.push_back(text_at(answer["bill"]["items"].at(item.get<std::size_t>()), "name"));
    input::Table table({{"answer"},
                        {"pays", input::Align::right},
                        {"difference", input::Align::right},
                        {"options of 'claim review'"}});
    for (const json& one : question["choices"]) {
      table.add_row({text_at(one, "choice"), choice_payout(one, unit),
                     money_at(one, "difference_fen", unit.currency),
                     review_flags(one["ruling"], unit)});
    }
    fmt::print("\n{}: {}\n{}", text_at(question, "what"), listed(names, "all items"), table.text());
  }
  fmt::print("\nverdicts that you can sign: {}\n", listed(answer["verdicts"], "none"));
}

void print_open_proposals(const json& answer) {
  const auto signers = [](const json& one) {
    json out = json::array();
    for (const json& signer : one["signed_by"]) out.push_back(short_id(signer));
    return listed(out);
  };
  print_table(
      answer, "proposals",
      {"claim", {"proposal", "content_hash:id"}, {"signed by", signers}, {"due", "due_ms:time"}},
      "nothing waits for a second signature\n");
}

void add_claim_options(CLI::App& group, Context& context) {
  add_command<v1::ShowOptions>(
      group, context,
      {"options",
       "The open questions of a claim, and what each answer pays",
       "One access is recorded in your name. A bill that may be a duplicate is shown with the "
       "other\n"
       "bill, and the access to that one is recorded too.\n\nExamples:\n  baolian claim options "
       "41d0…\n  baolian "
       "claim options 41d0… --answer C",
       {{"claim", "--answer=answers: to the first question; repeated, to the next ones",
         "--diagnosis=diagnoses: CODE=CANDIDATE: assume that the diagnosis means this",
         "--fact=facts: FACT=VALUE: assume this fact"}}},
      [&context](const json& answer) { print_claim_options(answer, bill_money(context)); });

  add_command<v1::ListSignedProposals>(
      group, context,
      {"proposals", "Decisions that wait for a second signature",
       "Sign one with 'claim review CLAIM --proposal PROPOSAL'.\n\nExample:\n  baolian claim "
       "proposals",
       kNoOptions, "proposals"},
      print_open_proposals);
}

struct MailingOptions {
  std::string output;
  std::string language = "zh";
  std::string reference;
  std::string again;
};

/// The letters that are due, or those that were printed on the day `again`.
Result<json> letters_to_mail(ApiClient& client, const std::string& again) {
  std::uint64_t from = 0;
  std::uint64_t to = UINT64_MAX;
  if (!again.empty()) {
    TRY(from, parse_time(again));
    TRY(to, parse_end_time(again));
  }
  TRY(const json list,
      client.request_list(again.empty() ? "/v1/mailings" : "/v1/mailings?printed=1", "letters"));
  json out = json::array();
  for (const json& one : list["letters"]) {
    const std::uint64_t printed = number_at(one, "printed_ms");
    if (printed >= from && printed < to)
      out.push_back({{"claim", one["claim"]}, {"decision", one["decision"]}});
  }
  return out;
}

/// The file is made first and written after each request, so that no recorded letter is lost.
Result<json> mail_all(Context& context, const MailingOptions& options) {
  TRY(ApiClient client, context.connect());
  TRY(const json letters, letters_to_mail(client, options.again));
  json out = {{"sent", 0}, {"failed", json::array()}, {"file", nullptr}};
  if (letters.empty()) return out;
  const std::string path = std::filesystem::absolute(options.output).string();
  TRY(files::create_file(path, {}));
  out["file"] = options.output;
  std::string pages;
  std::size_t sent = 0;
  for (auto next = letters.begin(); next != letters.end();) {
    const auto end = next + std::min(letters.end() - next, kMailingMax);
    TRY(const json answer, client.request_json("POST", "/v1/mailings",
                                               {{"letters", json(next, end)},
                                                {"language", options.language},
                                                {"form", options.reference}}));
    next = end;
    for (const json& one : answer["letters"]) {
      pages += text_at(one, "recipient") + "\n\n" + exact_text_at(one, "letter") + "\f";
      out["sent"] = ++sent;
    }
    for (const json& one : answer["failed"]) out["failed"].push_back(one);
    TRY(files::replace_file(path, as_bytes(pages)));
  }
  if (!out["failed"].empty()) context.exit = Exit::refused;
  return out;
}

void print_mailing(const json& answer) {
  print_filled(answer, answer["file"].is_null()
                           ? "no letter to send\n"
                           : "letters recorded as sent: {sent:d}; print {file}\n");
  for (const json& one : answer["failed"]) print_filled(one, "NOT SENT {claim}: {message}\n");
}

void add_mailing(CLI::App& group, Context& context) {
  auto* command =
      group.add_subcommand("send", "Record all due letters as sent, and write them to a file");
  command->footer(
      "For the insurer's post. Each letter is a page that begins with its person's number.\n\n"
      "Examples:\n  baolian letter send --output letters.txt --reference 挂号-1228\n"
      "  baolian letter send --output copies.txt --again 2026-12-28");
  auto* options = add_action<MailingOptions>(*command, context, mail_all, print_mailing);
  command->add_option("--output", options->output, "a new file, readable by you only")->required();
  command->add_option("--language", options->language, "zh or en")
      ->check(CLI::IsMember({"zh", "en"}));
  command->add_option("--reference", options->reference, "number of the posting list");
  command->add_option("--again", options->again,
                      "copies of the letters that were sent on this day");
}

}  // namespace

void add_desk_commands(CLI::App& app, Context& context) {
  add_claim_options(*app.get_subcommand("claim"), context);
  add_correction_commands(*app.get_subcommand("claim"), context);
  add_mailing(*app.get_subcommand("letter"), context);
  add_command<v1::SendPayments>(
      *app.get_subcommand("payment"), context,
      {"send", "Send all open payments to the payment service now",
       "The node repeats a refused payment by itself after a pause. This ends the "
       "pause.\n\nExample:\n  baolian payment send"},
      "payments sent: {sent:d}; 'payment list' shows the answers\n");
}

}  // namespace baolian::cli
