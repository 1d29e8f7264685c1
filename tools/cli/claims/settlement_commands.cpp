#include "cli/claims/settlement_commands.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <map>
#include <thread>
#include <vector>

#include "cli/claims/split_screen.h"
#include "cli/persons/person_file.h"
#include "cli/runtime/route_command.h"
#include "cli/runtime/short_ids.h"
#include "cli/runtime/table_options.h"
#include "cli/runtime/task_commands.h"
#include "cli/runtime/terminal.h"
#include "core/normalized_text.h"
#include "formats/fhir/fhir.h"
#include "formats/fhir/money.h"
#include "formats/input/table.h"
#include "node/claims/hospital/counter/counter_api.h"
#include "node/claims/hospital/drafts/drafts_api.h"
#include "node/claims/insurer/desk/claims_api.h"
#include "node/regions/hospital/regions_api.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

struct SettleOptions {
  std::string person;
  std::string person_file;
  std::string day;
  std::string file;
  std::string stay;
  std::string refund;
  std::string paid;
  std::string wrong_person_paid;
  std::string receipt_tag;
  std::optional<std::uint64_t> bill_version;
  std::optional<Hash> accept;
  std::string encoding;
  std::string sender;
  std::string language = "zh";
  std::string reference;
  v1::RegionInput home;
  std::uint32_t wait_ms = 2'000;
  bool wrong_person = false;
  bool above_bill = false;
  bool confirm_refund = false;
  bool base_cost_item = false;
  bool is_draft = false;  ///< `file` names a draft
};

Result<json> ask_cover(Context& context, const SettleOptions& options) {
  TRY(const std::string person, read_one_person(context, options.person, options.person_file));
  v1::AskCover::In in{.person = {person}, .number = options.stay, .home = options.home};
  if (!options.day.empty()) in.day = options.day;
  TRY(json out, context.call<v1::AskCover>(in));
  if (options.home.is_given()) out["region"] = options.home.region;
  TRY(const Profile profile, context.profile());
  if (profile.institution.is_zero()) out["is_outlet"] = true;
  return out;
}

void print_cover(const json& answer) {
  if (answer["policies"].empty()) return fmt::print("no policy covers this day\n");
  const std::map<std::string, std::string> words = {
      {"person_decides", "manual review: the patient pays, and gets the payout by bank"},
      {"consent_for_one_stay", "consent for one stay only; check it with --stay NUMBER"},
      {"insurer_offline", "the insurer's node is not connected now"},
      {"premium_pending",
       "the premium is not paid yet: the patient pays; a claim follows a debit"}};
  input::Table table({{"insurer"}, {"product"}, {"at the counter"}});
  for (const json& policy : answer["policies"]) {
    std::string state = text_at(policy, "state");
    if (state == "consent_missing" && answer.contains("region")) {
      state = "consent missing: the person consents at home or on the phone";
    } else if (state == "consent_missing" && answer.contains("is_outlet")) {
      state = "consent missing: the person consents on the phone, or at the insurer or bureau";
    } else if (state == "consent_missing") {
      state =
          "consent missing: let the person sign, then 'baolian consent give --person-file - "
          "--form NUMBER --grantee " +
          text_at(policy, "insurer") + "'";
    }
    table.add_row({text_at(policy, "insurer_name"), product_name_of(policy),
                   words.contains(state) ? words.at(state) : state});
  }
  fmt::print("{}", table.text());
}

Result<json> post_counter_bill(Context& context, const SettleOptions& options,
                               const std::string& target) {
  auto bill = options.is_draft
                  ? Result<std::string>(std::string("{}"))
                  : fhir::read_bundle_file(options.file == "-" ? "/dev/stdin" : options.file);
  if (!bill) return bill.error();
  TRY(ApiClient client, context.connect());
  TRY(const std::string answer, client.send_file(target, *bill, "application/fhir+json"));
  json out = json::parse(answer, nullptr, false);
  if (!out.is_object()) return fail(Errc::bad_json, "the node's answer is no JSON");
  return out;
}

/// The id of the waiting draft with this stay number, or else the id itself.
Result<std::string> named_draft(Context& context, const std::string& text) {
  const bool may_be_id = node::DraftId::from_hex_text(text).has_value();
  if (may_be_id && text.find_first_not_of("0123456789") != std::string::npos) return text;
  TRY(const json found, context.call<v1::FindDrafts>({.text = text, .limit = UINT32_MAX}));
  std::vector<std::string> ids;
  for (const json& one : found["drafts"]) {
    if (same_normalized(exact_text_at(one, "number"), text))
      ids.push_back(exact_text_at(one, "id"));
  }
  if (ids.size() == 1) return ids.front();
  if (ids.empty() && may_be_id) return text;
  return fail(
      ids.empty() ? Errc::not_found : Errc::bad_argument,
      fmt::format(
          "{} waiting drafts have this number; 'baolian counter drafts' shows all with their ids",
          ids.size()));
}

Result<json> ask_preview(Context& context, const SettleOptions& options) {
  v1::PreviewBill::In in{.base_cost_item = options.base_cost_item,
                         .home = options.home,
                         .bill_version = options.bill_version,
                         .encoding = options.encoding,
                         .sender = options.sender};
  if (options.is_draft) {
    TRY(in.draft_id, named_draft(context, options.file));
  }
  TRY(json out, post_counter_bill(context, options, v1::target_of<v1::PreviewBill>(in)));
  if (options.is_draft) out["draft_id"] = in.draft_id;
  return out;
}

Result<json> send_draft(Context& context, const SettleOptions& options) {
  return post_counter_bill(
      context, options,
      v1::target_of<v1::SendDraft>({options.base_cost_item, options.bill_version, options.accept,
                                    options.encoding, options.sender}));
}

std::string draft_remarks(const json& draft) {
  json out = json::array();
  if (draft.value("preview_only", false)) out.push_back("preview only");
  if (draft.value("reversed", false)) out.push_back("reversal");
  if (draft.value("replaces", false)) out.push_back("replaces an older draft");
  if (draft.value("conflicts", false)) out.push_back("conflicts with another version");
  return listed(out);
}

void print_sent_draft(const json& answer) {
  const std::string remarks = draft_remarks(answer);
  print_filled(answer, "draft {id} of stay {number}: {state}");
  fmt::print("{}{}\n", remarks.empty() ? "" : ", ", remarks);
}

void print_drafts(const json& answer) {
  if (answer["drafts"].empty()) return fmt::print("no waiting draft found\n");
  fmt::print("{} of {}, the newest first\n", answer["drafts"].size(), number_at(answer, "found"));
  const auto days = [](const json& one) {
    return text_at(one, "admitted") + " to " + text_at(one, "discharged");
  };
  print_table(answer, "drafts",
              {{"draft", "id"},
               {"name", "patient_name"},
               {"ID number", "person"},
               {"stay", "number"},
               {"days", days},
               {"total", "total_fen"},
               {"arrived", "arrived_ms"},
               {"note", draft_remarks}});
}

Result<json> discard_draft(Context& context, const SettleOptions& options) {
  TRY(const std::string id, named_draft(context, options.stay));
  return context.call<v1::DiscardDraft>(id, {});
}

void print_bill_warnings(const json& answer) {
  for (const json& one : answer.value("warnings", json::array())) {
    print_filled(one, "WARNING: {text}\n");
  }
  if (!answer.value("warnings", json::array()).empty()) {
    fmt::print("An insurer may hold such a bill for a check, so the patient's share can change.\n");
  }
}

void print_previewed_split(const json& answer) {
  for (const json& fault : answer["faults"]) print_filled(fault, "VALIDATION ERROR: {text}\n");
  print_bill_warnings(answer);
  for (const json& note : answer.value("notes", json::array()))
    print_filled(note, "NOTE: {text}\n");
  fmt::print("{}", split_text(answer));
  if (answer["payers"].empty()) fmt::print("no policy of this person covers the stay\n");
  if (answer.contains("draft_id"))
    print_filled(answer, "to settle this version: baolian counter settle --draft {draft_id}\n");
}

Result<json> settle_bill(Context& context, const SettleOptions& options) {
  v1::Settle::In in{.wait_ms = options.wait_ms,
                    .confirm_refund = options.confirm_refund,
                    .accept = options.accept,
                    .base_cost_item = options.base_cost_item,
                    .home = options.home,
                    .bill_version = options.bill_version,
                    .encoding = options.encoding,
                    .sender = options.sender};
  if (!options.refund.empty()) {
    TRY(in.refund, typed_amount(context, options.refund, "--refund"));
  }
  if (options.is_draft) in.draft_id = options.file;
  if (options.is_draft && !node::DraftId::from_hex_text(in.draft_id)) {
    return fail(Errc::bad_argument,
                "give the draft's id, which 'baolian counter preview --draft STAY' shows. A stay's "
                "number could mean a newer bill than you saw");
  }
  auto out = post_counter_bill(context, options, v1::target_of<v1::Settle>(in));
  if (out || out.error().code != Errc::closed) return out;
  return fail(Errc::closed,
              "the node did not answer, and the bill may be reported. Send the same "
              "file again when the node is back (" +
                  out.error().context + ")");
}

/// The options of `counter leave` once exactly the amount due has changed hands.
std::string receipt_options(const node::Split& split) {
  if (split.share_is_unknown) return " --paid AMOUNT";
  const std::int64_t in_all = split.paid_fen + split.due_now_fen;
  std::string amount = fhir::format_money(static_cast<std::uint64_t>(std::abs(in_all)),
                                          fhir::currency_minor_digits(split.currency), "");
  std::erase(amount, ',');
  const auto open = static_cast<std::int64_t>(split.total - split.public_funds);
  return fmt::format(" --paid{}{}{}\n--paid is what the patient has then paid in all, less refunds",
                     in_all < 0 ? "=-" : " ", amount,
                     in_all > std::max(open, split.paid_fen) ? " --above-bill" : "");
}

void print_split(const json& answer) {
  const v1::ReportedSplit reported = v1::answer_of<v1::Settle>(answer);
  const node::Split& split = reported.split;
  if (reported.repeated)
    fmt::print(
        "reported before. These amounts may be those of the first answer: run 'baolian counter "
        "show' before you take or pay out money\n");
  if (answer.value("unchanged", false))
    fmt::print(
        "nothing new was recorded: the stay had this amount collected already. Do not take or pay "
        "out the "
        "money again\n");
  print_bill_warnings(answer);
  fmt::print("{}", split_text(answer));
  if (!reported.message.empty()) fmt::print("note: {}\n", input::printable(reported.message));
  // Another stay may have the same number, or get it before the command is run.
  const std::string stay = split.stay.hex().substr(0, 12);
  const std::int64_t due = split.due_now_fen;
  const std::string paid = receipt_options(split);
  if (split.region && !split.region->failure.empty())
    fmt::print("the node tries again: {}\n", input::printable(split.region->failure));
  if (split.two_persons && split.is_open()) {
    fmt::print("for the options that record each person's money: baolian counter leave {}\n", stay);
  } else if (split.receipt_missing || split.refund_unconfirmed) {
    fmt::print("first record what the patient has paid: baolian counter leave {} --paid AMOUNT\n",
               stay);
  } else if (split.at_counter) {
    fmt::print("when {}: baolian counter leave {}{}\n",
               due < 0 ? "the hospital has paid the patient" : "the patient has paid", stay, paid);
  } else if (due != 0) {
    fmt::print("when the money has changed hands: baolian counter leave {}{}\n", stay, paid);
  }
}

Result<json> read_split(Context& context, const std::string& stay, StayUse use) {
  TRY(const std::string id, named_stay(context, stay, use));
  TRY(json out, context.call<v1::ShowStay>(id, {}));
  if (out.contains("payers")) return out;
  return fail(
      Errc::not_authorized,
      "a settlement breakdown needs the role data_officer; 'baolian stay payers' shows the claims");
}

Result<json> ask_splits(Context& context, const SettleOptions& options) {
  if (!options.stay.empty()) return read_split(context, options.stay, StayUse::look);
  TRY(ApiClient client, context.connect());
  return client.request_list(v1::target_of<v1::ListStays>({.state = "open"}), "stays");
}

void print_splits(const json& answer) {
  if (answer.value("erased", false)) fmt::print("The bill was erased. Its amounts stay.\n");
  if (!answer.contains("stays")) return print_split(answer);
  const bool has_unread = answer.contains("has_unread_files");
  if (has_unread) {
    fmt::print(
        "NOT COMPLETE: unreadable files may correct further stays; see 'baolian stay rejected'\n");
  }
  if (answer["stays"].empty()) return fmt::print("{}", has_unread ? "" : "no stay has a task\n");
  input::Table table({{"stay"}, {"id"}, {"name"}, {"tasks"}});
  for (const json& split : answer["stays"]) {
    table.add_row({text_at(split, "number"), text_at(split, "id"), text_at(split, "patient_name"),
                   open_points(split) + (split.value("erased", false) ? " (bill erased)" : "")});
  }
  fmt::print("{}", table.text());
}

Result<json> let_leave(Context& context, const SettleOptions& options) {
  v1::Leave::In in{.above_bill = options.above_bill,
                   .confirm_refund = options.confirm_refund,
                   .accept = options.accept};
  const auto read = [&](const std::string& typed, const char* option, auto& paid,
                        auto& paid_out) -> Result<void> {
    if (typed.empty()) return ok();
    const bool is_paid_out = typed.starts_with('-');
    TRY((is_paid_out ? paid_out : paid),
        typed_amount(context, typed.substr(is_paid_out ? 1 : 0), option));
    return ok();
  };
  TRY(read(options.paid, "--paid", in.paid_fen, in.paid_out_fen));
  TRY(read(options.wrong_person_paid, "--wrong-person-paid", in.wrong_person_paid_fen,
           in.wrong_person_paid_out_fen));
  TRY(const std::string id, named_stay(context, options.stay, StayUse::change));
  if (!options.receipt_tag.empty()) in.receipt_tag = options.receipt_tag;
  TRY(json out, context.call<v1::Leave>(id, in));
  if (options.paid.empty() && out.value("receipt_missing", false)) {
    fmt::print(stderr,
               "warning: the amount due is not the one that 'counter settle' answered, so the "
               "node does not know what changed hands. Check your cash records\n");
  }
  return out;
}

Result<json> reverse_bill(Context& context, const SettleOptions& options) {
  v1::Reverse::In in{.wait_ms = options.wait_ms,
                     .wrong_person = options.wrong_person,
                     .confirm_refund = options.confirm_refund,
                     .bill_version = options.bill_version,
                     .accept = options.accept};
  if (!options.refund.empty()) {
    TRY(in.refund_fen, typed_amount(context, options.refund, "--refund"));
  }
  TRY(const std::string id, named_stay(context, options.stay, StayUse::change));
  if (!in.bill_version && !context.json && can_ask_user()) {
    TRY(const json stay, context.call<v1::ShowStay>(id, {}));
    fmt::print(stderr, "{}", split_text(stay));
    if (!user_agrees("Reverse this bill?"))
      return fail(Errc::rejected, "you did not agree, so nothing was done");
    in.bill_version = number_at(stay, "bill_version");
  }
  return context.call<v1::Reverse>(id, in);
}

/// An insurer writes its letter a moment after the decision.
Result<json> fetch_letter(Context& context, const SettleOptions& options, const json& payer) {
  constexpr int kAttempts = 5;
  for (int attempt = 1;; ++attempt) {
    auto out = context.call<v1::DeliverLetter>(
        exact_text_at(payer, "claim"), {.language = options.language, .form = options.reference});
    if (out || out.error().code != Errc::busy || attempt == kAttempts) return out;
    std::this_thread::sleep_for(std::chrono::milliseconds(400));
  }
}

/// The split, with `letters` and `letters_missing`. What is handed over is recorded, so one
/// insurer's failure must not lose the letters of the others.
Result<json> gather_printout(Context& context, const SettleOptions& options) {
  constexpr std::size_t kLettersMax = 256;
  TRY(json out, read_split(context, options.stay, StayUse::hand_over));
  TRY(const Profile profile, context.profile());
  out["institution_name"] = profile.institution_name;
  context.request_id.clear();  // each letter is a request of its own
  json letters = json::array();
  json missing = json::array();
  const bool is_exported = out.contains("region") && out["region"]["state"] != "not_sent";
  if (is_exported) {
    const auto sent = context.call<v1::FetchHomeLetters>(
        exact_text_at(out, "stay"), {.language = options.language, .form = options.reference});
    if (sent) {
      letters = sent->value("letters", letters);
      missing = sent->value("letters_missing", missing);
    } else {
      missing.push_back({{"claim", nullptr},
                         {"insurer_name", out["region"]["name"]},
                         {"message", sent.error().context}});
    }
  }
  for (const json& payer : out["payers"]) {
    bool has_more = !is_exported && (payer["state"] == "agreed" || payer["state"] == "needs_paper");
    while (has_more && letters.size() < kLettersMax) {
      const auto letter = fetch_letter(context, options, payer);
      has_more = letter && number_at(*letter, "more") > 0;
      if (letter) {
        letters.push_back(*letter);
      } else {
        missing.push_back({{"claim", payer["claim"]},
                           {"insurer_name", payer["insurer_name"]},
                           {"message", letter.error().context}});
      }
    }
  }
  if (!missing.empty()) context.exit = Exit::failed;
  out["language"] = options.language;
  out["letters"] = std::move(letters);
  out["letters_missing"] = std::move(missing);
  return out;
}

void print_printout(const json& answer) {
  const std::string language = exact_text_at(answer, "language");
  const bool is_zh = language == "zh";
  print_filled(answer,
               is_zh ? "{institution_name} 结算单\n" : "{institution_name}: settlement sheet\n");
  fmt::print("{}", split_text(answer, language));
  if (answer.contains("sheet_code"))
    print_filled(answer, is_zh ? "核验码：{sheet_code}\n" : "verification code: {sheet_code}\n");
  fmt::print("\n{}\n\n", is_zh ? "收费员：__________  患者或家属：__________  （单位盖章）"
                               : "cashier: __________  patient or relative: __________  (seal)");
  for (const json& letter : answer["letters"]) {
    fmt::print("\n{:-<72}\n", "");
    print_printable(exact_text_at(letter, "letter"));
  }
  std::fflush(stdout);
  fmt::print(stderr, "{} letters handed over\n", answer["letters"].size());
  for (const json& one : answer["letters_missing"]) {
    fmt::print(stderr, "no letter of {}: {}\n", text_at(one, "insurer_name"),
               text_at(one, "message"));
  }
}

Result<json> send_stay_home(Context& context, const SettleOptions& options) {
  TRY(const std::string id, named_stay(context, options.stay, StayUse::hand_over));
  return context.call<v1::SendStay>(
      id, {.region = options.home.region, .form = options.home.form, .accept = options.accept});
}

void add_region_options(CLI::App& command, SettleOptions& options) {
  const auto is_filled = [](const std::string& text) { return text.empty() ? "it is empty" : ""; };
  auto* region = command.add_option("--region", options.home.region,
                                    "where the patient is insured; see 'baolian region list'");
  auto* form = command.add_option("--form", options.home.form,
                                  "number of the signed form that allows sending the bill there");
  region->check(is_filled)->needs(form);
  form->check(is_filled)->needs(region);
}

void add_bill_options(CLI::App& command, SettleOptions& options) {
  command
      .add_option("file", options.file,
                  "one stay, as FHIR or national calls; '-' reads standard input")
      ->required();
  command.add_flag("--base-cost-item", options.base_cost_item, "as for 'baolian discharge'");
  command
      .add_flag(
          "--draft", options.is_draft,
          "in place of a file, name a draft by its id; for a preview also by its stay's number")
      ->excludes("--base-cost-item");
  add_bill_version_option(command, options.bill_version);
  add_encoding_option(command, options.encoding);
  add_sender_option(command, options.sender);
  add_region_options(command, options);
}

void add_draft_commands(CLI::App& group, Context& context) {
  auto* send = group.add_subcommand("send", "Put a bill on the counter's list of drafts");
  send->footer(
      "Nothing is reported. The bill replaces the drafts that it follows. A draft becomes\n"
      "a task after 14 days.\n\n"
      "Example:\n  baolian counter send bill.json");
  auto* options = add_action<SettleOptions>(*send, context, send_draft, print_sent_draft);
  send->add_option("file", options->file, "as for 'counter settle'")->required();
  send->add_flag("--base-cost-item", options->base_cost_item, "as for 'baolian discharge'");
  add_bill_version_option(*send, options->bill_version);
  add_encoding_option(*send, options->encoding);
  add_sender_option(*send, options->sender);
  add_accept_option(*send, options->accept);

  add_command<v1::FindDrafts>(group, context,
                              {"drafts",
                               "The bills that wait for a clerk",
                               "The question is recorded. Go on with 'counter preview --draft'.\n\n"
                               "Examples:\n  baolian counter drafts\n  baolian counter drafts 0311",
                               {{"text", "--limit"}}},
                              print_drafts);

  auto* discard = group.add_subcommand("discard", "Remove a wrong or unneeded draft");
  discard->footer("Example:\n  baolian counter discard ZY-2026-0311");
  options =
      add_action<SettleOptions>(*discard, context, discard_draft, "draft {id} is discarded\n");
  discard->add_option("draft", options->stay, "its id, or its stay's number")->required();
}

void add_report_options(CLI::App& command, SettleOptions& options) {
  command.add_option(
      "--refund", options.refund,
      "what goes back to patient and insurers together; default: by the amount\ncollected. 0.00 "
      "if only the report was wrong and the hospital never took the money.\n"
      "Not for a stay that insurers settled at the counter: use 'leave --paid'");
  command.add_flag("--confirm-refund", options.confirm_refund,
                   "confirm a refund that lowers the amount collected");
  command.add_option("--wait-ms", options.wait_ms, "how long to wait for the insurers")
      ->capture_default_str()
      ->check(CLI::Range(0, 30'000));
}

void add_commands_before_discharge(CLI::App& group, Context& context) {
  auto* cover = group.add_subcommand("cover", "Which insurers can pay for a person at the counter");
  cover->footer(
      "Ask at the admission, so that a missing consent is signed in time. The question is "
      "recorded.\n\nExample:\n  baolian counter cover --person-file -");
  auto* options = add_action<SettleOptions>(*cover, context, ask_cover, print_cover);
  add_person_options(*cover, options->person, options->person_file);
  cover->add_option("--day", options->day, "such as 2026-03-01; default: today");
  cover->add_option("--stay", options->stay, "its number, if the person consented for one stay");
  add_region_options(*cover, *options);

  auto* preview = group.add_subcommand("preview", "Who would pay what of a bill (预结算)");
  preview->footer(
      "Nothing is reported, and the answer binds nobody. Insurers with a consent learn the "
      "hospital,\n"
      "the days and the sums, but no item or diagnosis. The question is recorded.\n\n"
      "Example:\n  baolian counter preview draft.json");
  add_bill_options(
      *preview, *add_action<SettleOptions>(*preview, context, ask_preview, print_previewed_split));
}

void add_commands_that_report(CLI::App& group, Context& context) {
  auto* settle = group.add_subcommand("settle", "Report or correct a bill, and see who pays what");
  settle->footer(
      "Insurers that decide while the patient is at the counter pay the hospital. Take the rest "
      "from\n"
      "the patient, then run 'counter leave'. A bill with validation errors is not reported\n(exit "
      "code 3).\n"
      "A correction has all invoices of the stay, and shows what it replaces: by the old invoice,\n"
      "a later meta.lastUpdated, or --bill-version.\n"
      "Sending the newest file again changes nothing.\n\n"
      "Examples:\n  baolian counter settle bill.json\n"
      "  baolian counter settle bill.json --region 330200 --form 2026-0412\n"
      "  baolian counter settle corrected.json");
  auto* options = add_action<SettleOptions>(*settle, context, settle_bill, print_split);
  add_bill_options(*settle, *options);
  add_report_options(*settle, *options);
  add_accept_option(*settle, options->accept);

  auto* reverse = group.add_subcommand("reverse", "Reverse the whole bill of a stay (冲红)");
  reverse->footer(
      "Insurers get their payouts back. Pay the patient what the screen says, then run 'counter\n"
      "leave'. A later 'counter settle --bill-version' gives the stay a bill again.\n\n"
      "Example:\n  baolian counter reverse ZY-2026-0311");
  options = add_action<SettleOptions>(*reverse, context, reverse_bill, print_split);
  reverse->add_option("stay", options->stay, "its number or id")->required();
  add_report_options(*reverse, *options);
  reverse->add_option("--bill-version", options->bill_version,
                      "the version to reverse, which must be the newest; default: 1, or the one\n"
                      "that a terminal shows");
  add_accept_option(*reverse, options->accept);
  reverse->add_flag("--wrong-person", options->wrong_person,
                    "the bill was not this person's, who then owes what came by bank.\n"
                    "Also for a stay that is reversed already");
}

void add_commands_about_stays(CLI::App& group, Context& context) {
  auto* list =
      group.add_subcommand("show", "Stays with tasks, or the settlement breakdown of one stay");
  list->footer(
      "Tasks: patients at the counter, insurers that have not decided, unrecorded payments,\n"
      "and money between hospital and patient. The access is recorded.\n\n"
      "Examples:\n  baolian counter show\n  baolian counter show ZY-2026-0311");
  auto* options = add_action<SettleOptions>(*list, context, ask_splits, print_splits);
  list->add_option("stay", options->stay, "its number or id");

  auto* leave = group.add_subcommand("leave", "Record the payment, and check the patient out");
  leave->footer(
      "Insurers that decide later pay the patient by bank. An insurer may have decided since your\n"
      "last query: with --paid the answer says what to pay back. After a correction, run the "
      "command\n"
      "again when the refund is paid. A new --paid corrects a wrong one; a total that is not due\n"
      "stops until you accept it.\n\nExamples:\n"
      "  baolian counter leave ZY-2026-0311 --paid 26200.00\n  baolian counter leave ZY-2026-0311");
  options = add_action<SettleOptions>(*leave, context, let_leave, print_split);
  leave->add_option("stay", options->stay, "its number or id")->required();
  leave
      ->add_option(
          "--paid", options->paid,
          "what the patient has paid in all, less refunds; default: what 'counter settle'\n"
          "answered, if that is still due.\n"
          "Needed at the counter while the breakdown says that the share can rise.\n"
          "Always needed for a stay that another region settles.\n"
          "Negative, as in --paid=-150.00, if the hospital has paid out more than it took")
      ->check(
          [](const std::string& amount) { return amount.empty() ? "the amount is empty" : ""; });
  leave->add_option("--wrong-person-paid", options->wrong_person_paid,
                    "the part of --paid that a wrongly named person has paid in all,\nless all "
                    "that this person has collected; it can be negative");
  leave->add_option(
      "--receipt-tag", options->receipt_tag,
      "do nothing if the amount collected has changed since a refusal or 'counter show "
      "--json' gave this tag");
  leave->add_flag("--above-bill", options->above_bill,
                  "confirm an amount above the patient's share, such as a deposit");
  leave->add_flag("--confirm-refund", options->confirm_refund,
                  "confirm a refund above what is due, for a stay that another region settles");
  add_accept_option(*leave, options->accept);

  auto* print = group.add_subcommand(
      "print", "The settlement breakdown and the insurers' letters, for the patient");
  print->footer(
      "Check the person's identity first. Each letter is recorded as with 'letter deliver'. If "
      "one\n"
      "is missing, the others are printed and the exit code is 1.\n\n"
      "Example:\n  baolian counter print ZY-2026-0311 --language en");
  options = add_action<SettleOptions>(*print, context, gather_printout, print_printout);
  print->add_option("stay", options->stay, "its number or id")->required();
  print->add_option("--language", options->language, "that the person reads: zh or en")
      ->capture_default_str()
      ->check(CLI::IsMember({"zh", "en"}));
  print->add_option("--reference", options->reference,
                    "number of the paper on which the person signed for the letters");
}

}  // namespace

Result<std::string> named_stay(Context& context, const std::string& text, StayUse use,
                               const std::string& kinds) {
  TRY(const json found,
      context.call<v1::FindStays>({.number = text, .all = use == StayUse::change}));
  const json& stays = found["stays"];
  if (stays.empty()) {
    TRY(const std::string id, whole_id(context, kinds, /*must_exist=*/false, text));
    if (Hash::from_hex_text(id)) return id;
    return fail(Errc::not_found, "no stay has this number or id; 'baolian stay list' shows them");
  }
  if (stays.size() == 1) {
    const std::string id = exact_text_at(stays[0], "id");
    // A node that has lost the bill does not know its number either.
    if (!stays[0].value("reversed", false) || !exact_text_at(stays[0], "number").empty()) return id;
    return fail(
        Errc::bad_argument,
        fmt::format(
            "stay {} had this number and is reversed. This node has lost its bill, so it may be "
            "that of a wrong person. Send the newest bill with this number again, or give the id",
            id.substr(0, 12)));
  }
  std::vector<std::string> valid;
  std::string ids;
  for (const json& one : stays) {
    const bool is_reversed = one.value("reversed", false);
    if (!is_reversed) valid.push_back(exact_text_at(one, "id"));
    ids += fmt::format("{}{} reported {}{}", ids.empty() ? "" : ", ",
                       exact_text_at(one, "id").substr(0, 12),
                       table_time(number_at(one, "reported_ms")), is_reversed ? " (reversed)" : "");
  }
  if (use == StayUse::look && valid.size() == 1) {
    fmt::print(stderr, "note: this is the only valid stay with this number. All: {}\n", ids);
    return valid.front();
  }
  return fail(Errc::bad_argument,
              fmt::format("{} stays have this number; give the id of one: {}. 'baolian stay "
                          "payers ID' names its days",
                          stays.size(), ids));
}

void add_send_command(CLI::App& stay_group, Context& context) {
  auto* send = stay_group.add_subcommand("send", "Send a reported stay to the patient's region");
  send->footer(
      "For a patient who has paid and left: the insurers there pay by bank. The stay then gets no\n"
      "claim in this region, and that cannot be taken back. Corrections follow by themselves.\n\n"
      "Example:\n  baolian stay send ZY-2026-0311 --region 330200 --form 2026-0412");
  auto* options = add_action<SettleOptions>(*send, context, send_stay_home, print_split);
  send->add_option("stay", options->stay, "its number or id")->required();
  add_region_options(*send, *options);
  add_accept_option(*send, options->accept);
  send->get_option("--region")->required();
}

void add_settlement_commands(CLI::App& app, Context& context) {
  CLI::App& group = *add_group(app, "counter", "Settle a bill with all insurers at the counter");
  group.footer(
      "For a hospital's or pharmacy's data officer. A stay goes: cover, preview, settle, leave,\n"
      "print. A correction goes: settle, leave.");
  add_commands_before_discharge(group, context);
  add_draft_commands(group, context);
  add_commands_that_report(group, context);
  add_commands_about_stays(group, context);
}

}  // namespace baolian::cli
