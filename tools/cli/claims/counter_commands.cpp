#include "cli/claims/counter_commands.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>

#include "cli/audit/audit_query.h"
#include "cli/claims/inbox_commands.h"
#include "cli/claims/journal_commands.h"
#include "cli/claims/settlement_commands.h"
#include "cli/claims/split_screen.h"
#include "cli/persons/person_file.h"
#include "cli/persons/person_key.h"
#include "cli/records/reported_rows.h"
#include "cli/runtime/route_command.h"
#include "cli/runtime/short_ids.h"
#include "crypto/random.h"
#include "formats/input/table.h"
#include "node/claims/hospital/counter/counter_api.h"
#include "node/interfaces/phone/my_policies_api.h"
#include "node/interfaces/phone/phones_api.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

struct CounterOptions {
  bool allow_debit = false;
  std::string id;
  std::string encounter;
  std::string person;
  std::string person_file;
  std::string after;
  std::string name;
  std::string code;
  std::string language = "zh";
  bool waiting = false;
  KeyOptions key;
};

std::string gap_words(std::string what) {
  if (what == "no_answer") return "bills and questions of an institution that did not answer";
  if (what == "other_hospitals") return "records of other hospitals";
  std::ranges::replace(what, '_', ' ');
  return what;
}

/// Prints these members of each row of a list.
std::function<void(const json&)> counter_table(const char* list, std::vector<std::string> columns) {
  return [list, columns](const json& answer) {
    std::vector<input::Table::Column> heads;
    for (const std::string& name : columns)
      heads.push_back({name.substr(0, std::min(name.find("_ms"), name.find("_name")))});
    input::Table table(heads);
    for (const json& row : answer[list]) {
      std::vector<std::string> cells;
      for (const std::string& name : columns) {
        const bool is_time = name.ends_with("_ms") && row.contains(name);
        const bool is_id =
            (name == "claim" || name == "consent" || name == "encounter" || name == "policy") &&
            row.contains(name);
        cells.push_back(is_time ? iso_time(number_at(row, name.c_str()))
                        : is_id ? short_id(row[name])
                                : text_at(row, name.c_str()));
      }
      table.add_row(cells);
    }
    fmt::print("{}", answer[list].empty() ? fmt::format("no {} found\n", list) : table.text());
    for (const json& gap : answer.value("left_out", json::array())) {
      const std::string name = exact_text_at(gap, "institution_name");
      fmt::print("NOT INCLUDED: {}; ask at the counter of {}\n", gap_words(text_at(gap, "what")),
                 name.empty() ? "the bureau" : text_at(gap, "institution_name"));
    }
    if (answer.contains("only_own_part"))
      fmt::print(
          "NOT INCLUDED: consents that concern other hospitals, if any; ask at the counter of the "
          "bureau\n");
    if (number_at(answer, "missing") + number_at(answer, "unreadable") +
            number_at(answer, "more_from_ms") + number_at(answer, "reported_more_from_ms") >
        0) {
      fmt::print("INCOMPLETE: ask at the counter of the bureau\n");
    }
    print_next_page(answer);
  };
}

void print_my_accesses(json answer) {
  auto& rows = answer["accesses"].get_ref<json::array_t&>();
  for (json& row : rows) {
    if (text_at(row, "basis") == "break_glass") row["purpose"] = "EMERGENCY";
    if (text_at(row, "outcome") == "exported") row["outcome"] = "sent to another region";
  }
  for (json row : answer.value("reported", json::array())) {
    row["class"] = row["system"];
    row["outcome"] = reported_outcome(row);
    rows.push_back(std::move(row));
  }
  for (json row : answer.value("keys", json::array())) {
    row["reader_name"] = row["institution_name"];
    row["outcome"] = "KEY " + text_at(row, "change");
    rows.push_back(std::move(row));
  }
  for (json row : answer.value("erasures", json::array())) {
    row["reader_name"] = row["institution_name"];
    row["outcome"] = erasure_entry_outcome(row);
    rows.push_back(std::move(row));
  }
  std::ranges::stable_sort(rows, {}, [](const json& row) { return number_at(row, "time_ms"); });
  counter_table("accesses", {"time_ms", "reader_name", "read_by", "class", "purpose", "outcome",
                             "repeated"})(answer);
  print_reporters(answer);
  if (number_at(answer, "reported_listed") > 0)
    print_filled(answer, "times in the results of a search: {reported_listed:d}\n");
  print_who_asked(answer);
}

Result<json> ask_for_stays(Context& context, const CounterOptions& options) {
  if (!options.name.empty()) return context.call<v1::FindStays>({.name = options.name});
  if (!options.code.empty()) {
    TRY(json out, context.call<v1::FindStays>({.code = options.code}));
    if (!out.value("code_holds", false)) context.exit = Exit::failed;
    return out;
  }
  if (!options.id.empty()) return context.call<v1::FindStays>({.number = options.id, .all = true});
  if (!options.person.empty() || !options.person_file.empty()) {
    TRY(const std::string number, read_one_person(context, options.person, options.person_file));
    return context.call<v1::FindStays>({.person = v1::PersonInput{number}});
  }
  v1::ListStays::In in{.limit = 50};
  if (options.waiting) in.state = "waiting";
  if (!options.after.empty()) in.after = options.after;
  return context.call<v1::ListStays>(in);
}

void print_sheet_check(const json& answer) {
  if (answer["stays"].empty()) return fmt::print("NOT VERIFIED: no stay here has this code\n");
  fmt::print(
      "{}\n",
      answer.value("code_holds", false)
          ? "the code is valid; the sheet must show this:"
          : "NOT VERIFIED: the code is wrong, or the settlement has changed since. It is now:");
  for (const json& stay : answer["stays"]) fmt::print("{}", split_text(stay));
}

void print_stay_list(json answer) {
  if (answer.contains("code_holds")) return print_sheet_check(answer);
  for (json& row : answer["stays"]) {
    if (row.contains("sent_to")) row["outcome"] = "sent to " + text_at(row, "sent_to");
    if (row.value("reversed", false)) row["outcome"] = "reversed";
    if (row.value("erased", false)) row["outcome"] = text_at(row, "outcome") + ", bill erased";
  }
  counter_table("stays", {"id", "number", "reported_ms", "outcome", "waits_for"})(answer);
}

Result<json> ask_for_payers(Context& context, const CounterOptions& options) {
  TRY(const std::string id, named_stay(context, options.id, StayUse::look, "encounter,claim"));
  return context.call<v1::ShowPayers>(id, {});
}

void print_stay_payers(const json& answer) {
  const auto amount = [&](const json& of, const char* name) {
    return of.contains(name) ? money(number_at(of, name), text_at(answer, "currency")) : "-";
  };
  const json& bill = answer["bill"];
  fmt::print("{} ", bill.value("kind", "") == "outpatient" ? "visit" : "stay");
  print_filled(bill, "{number}, {admitted} to {discharged}\n");
  if (!exact_text_at(bill, "patient_name").empty()) print_filled(bill, "name: {patient_name}\n");
  input::Table table({{"payer"}, {"state"}, {"amount"}});
  table.add_row({"basic insurance", "", amount(bill, "basic_pool_fen")});
  table.add_row({"serious illness", "", amount(bill, "serious_illness_fen")});
  table.add_row({"medical aid", "", amount(bill, "aid_fen")});
  for (const json& claim : answer["claims"]) {
    table.add_row(
        {text_at(claim, "insurer_name"), text_at(claim, "state"), amount(claim, "payable_fen")});
  }
  fmt::print("{}of a bill of {}\n", table.text(), amount(bill, "total_fen"));
  if (!answer.contains("sent_to")) return;
  print_filled(answer, "NOT INCLUDED above: the insurers of another region, {sent_to}\n");
  if (answer.contains("payers")) fmt::print("\n{}", split_text(answer));
}

/// After closing the stay with the number or id in `options`, if there is one.
Result<json> ask_for_rejected(Context& context, const CounterOptions& options) {
  const std::string target = "/v1/rejected-stays";
  TRY(json listed, context.get(target));
  if (options.id.empty()) return listed;
  std::vector<std::string> ids;
  for (const json& one : listed["stays"]) {
    const std::string id = exact_text_at(one, "id");
    if (one["number"] == options.id || (options.id.size() >= 8 && id.starts_with(options.id)))
      ids.push_back(id);
  }
  if (ids.empty()) {
    return fail(Errc::not_found,
                "no such entry is listed, or a further file has changed its id; see 'baolian stay "
                "rejected'");
  }
  // One of them may have come since the clerk looked.
  if (ids.size() > 1) {
    return fail(Errc::bad_argument,
                fmt::format("nothing was closed: this stay has {} entries. Check each in 'baolian "
                            "stay rejected', and close it by the first 8 digits of its id",
                            ids.size()));
  }
  TRY(context.post(fmt::format("{}/{}/close", target, ids.front()), json::object()));
  return context.get(target);
}

void add_rejected_command(CLI::App& group, Context& context) {
  auto* rejected = group.add_subcommand("rejected", "Stays whose newest file may be unreported");
  rejected->footer(
      "The tasks about bills, as 'baolian task list' has them. Compare the stay with the billing\n"
      "system. Send the right bill, or close the entry if the reported one is right.\n"
      "An entry without a number stands for an unreadable file: have it sent again, and close it.\n"
      "facts_differ says that the insurers may have used different classes or items: send a bill\n"
      "with the right ones, or check with the insurer and close the entry.\n\n"
      "Examples:\n  baolian stay rejected\n  baolian stay rejected --close ZY-2026-0311");
  auto* options =
      add_action<CounterOptions>(*rejected, context, ask_for_rejected,
                                 counter_table("stays", {"id", "number", "arrived_ms", "code"}));
  rejected->add_option("--close", options->id, "number or id of a stay that needs no other bill");
}

void add_stay_commands(CLI::App& group, Context& context) {
  auto* list = group.add_subcommand("list", "Reported stays, the newest first");
  list->footer(
      "Examples:\n  baolian stay list --waiting\n  baolian stay list --number ZY-2026-0311");
  auto* options = add_action<CounterOptions>(*list, context, ask_for_stays, print_stay_list);
  add_person_options(*list, options->person, options->person_file);
  auto* number = list->add_option("--number", options->id, "the number of a stay")
                     ->excludes("--person", "--person-file");
  list->add_flag("--waiting", options->waiting, "only those for which a claim can still be filed")
      ->excludes(number)
      ->excludes("--person", "--person-file");
  list->add_option("--name", options->name,
                   "the patient's whole name; the chain records the access to each hit")
      ->excludes("--person", "--person-file", "--number", "--waiting");
  list->add_option("--code", options->code, "verify a settlement sheet by its code")
      ->excludes("--person", "--person-file", "--number", "--waiting", "--name");
  list->add_option("--after", options->after, "where the page before ended");
  auto* payers = group.add_subcommand("payers", "Who bears the bill of a stay");
  payers->footer(
      "The access to the bill is recorded.\n\nExample:\n  baolian stay payers ZY-2026-0311");
  options = add_action<CounterOptions>(*payers, context, ask_for_payers, print_stay_payers);
  payers->add_option("stay", options->id, "its number or id")->required();
  add_send_command(group, context);
  add_rejected_command(group, context);
}

void add_phone_commands(CLI::App& group, Context& context) {
  add_command<v1::AdmitPhone>(
      group, context,
      {"register",
       "Let the phone of the person at the counter register",
       "For data officers. Check the identity card first. An earlier phone stops working, and the\n"
       "person gets a notice. A hospital replaces only phones that it registered itself.\n\n"
       "Example:\n  baolian phone "
       "register 01c4… --person-file - --form 2026-0117",
       {{"key: the code that the phone shows", "--person", "--form"}}},
      "the phone can register until {expires_ms:time}\n");
  add_command<v1::FindPhone>(
      group, context,
      {"list", "The keys with which a person signs",
       "Example:\n  baolian phone list --person-file -"},
      counter_table("keys", {"audience_name", "registered_ms", "attested_by_name"}));
  add_command<v1::RemovePhone>(
      group, context,
      {"remove", "Remove all keys of a person, as for a lost phone",
       "Example:\n  baolian phone remove --person-file - --form 2026-0118"},
      "{removed:d} keys removed\n");
}

void print_my_policies(json answer) {
  for (json& one : answer["policies"]) {
    one["consented"] = one.value("consent_per_stay", false) ? "needed for each stay"
                       : one.value("has_consent", false)    ? "yes"
                                                            : "no";
  }
  counter_table("policies", {"policy", "insurer_name", "product_name", "class_name", "from", "to",
                             "state", "consented"})(answer);
}

Result<json> give_my_consent(ApiClient& client, const Profile& profile,
                             const CounterOptions& given) {
  TRY(const auto id_of_stay, v1::id_or_zeros<EncounterId>(given.encounter, "encounter"));
  const auto stay = id_of_stay.is_zero() ? std::nullopt : std::optional(id_of_stay);
  TRY(const json rows, client.call<v1::MyPolicies>({stay}));
  for (const json& policy : rows["policies"]) {
    const std::string id = exact_text_at(policy, "policy");
    if (given.id.size() < 8 || !id.starts_with(given.id)) continue;
    TRY(json prepared, client.call<v1::PrepareMyConsent>(id, {.encounter = stay}));
    prepared["request_id"] = crypto::random_id<RequestId>().hex();
    const json offer = policy.value("offer", json::object());
    if (offer.value("allows_debit", false) && !given.allow_debit) {
      return fail(Errc::bad_argument,
                  "nothing was signed. This consent also lets the insurer debit a premium from a "
                  "personal account; confirm that with --allow-debit");
    }
    TRY(const PersonKey key, PersonKey::load(given.key.file, given.key.passphrase_file));
    TRY(json out, key.sign_and_send(client, profile, offer, prepared));
    out.update(offer);
    out["grantee_name"] = exact_text_at(policy, "insurer_name");
    return out;
  }
  return fail(Errc::not_found, "you have no such policy; see baolian my policies");
}

void print_my_consent(const json& answer) {
  fmt::print("{} may read your bills and records for claims until {}\n",
             text_at(answer, "grantee_name"), iso_time(number_at(answer, "to_ms")));
  for (const json& id : answer["policies"]) fmt::print("serves policy {}\n", short_id(id));
}

void add_my_command(CLI::App& group, Context& context, const std::string& name, const char* what,
                    const std::function<void(const json&)>& print) {
  const bool is_letter = name == "letter";
  const auto ask = [name, is_letter](Context& in, const CounterOptions& given) -> Result<json> {
    TRY(Profile profile, in.profile());
    profile.member = {};
    profile.keystore_file = given.key.file;
    profile.passphrase_file = given.key.passphrase_file;
    TRY(ApiClient client, ApiClient::connect(profile, in.timeout_ms));
    if (name == "consent") return give_my_consent(client, profile, given);
    TRY(const json rows, client.request_json("GET", "/v1/my/" + (is_letter ? "claims" : name)));
    if (!is_letter) return rows;
    for (const json& claim : rows["claims"]) {
      const std::string id = exact_text_at(claim, "claim");
      if (given.id.size() < 8 || !id.starts_with(given.id)) continue;
      return client.request_json("POST", "/v1/my/claims/" + id + "/letter",
                                 {{"language", given.language}});
    }
    return fail(Errc::not_found, "you have no such claim");
  };
  auto* command = group.add_subcommand(name, what);
  command->footer(
      "The profile only names the node at whose counter the key was registered.\n\nExample:\n  "
      "baolian my " +
      name + (is_letter || name == "consent" ? " 41d07c2e" : "") +
      " --person-key my.key --key-passphrase-file words.txt");
  auto* options = add_action<CounterOptions>(*command, context, ask, print);
  options->key.add_to(*command, "--person-key");
  command->get_option("--person-key")->required();
  if (name == "consent") {
    command->add_option("policy", options->id, "policy id")->required();
    command->add_option("--encounter", options->encounter,
                        "only for this stay of a handed-in invoice");
    command->add_flag("--allow-debit", options->allow_debit,
                      "also let the insurer debit an unpaid premium");
  }
  if (!is_letter) return;
  command->add_option("claim", options->id, "claim id")->required();
  command->add_option("--language", options->language, "zh or en");
}

}  // namespace

void add_counter_commands(CLI::App& app, Context& context) {
  add_settlement_commands(app, context);
  add_inbox_commands(app, context);
  add_journal_commands(app, context);
  add_stay_commands(*add_group(app, "stay", "Stays that this hospital reported"), context);
  add_phone_commands(*add_group(app, "phone", "Phones of insured persons"), context);
  CLI::App& my = *add_group(app, "my", "What an insured person sees with an own key");
  add_my_command(my, context, "accesses", "Who saw my data", print_my_accesses);
  add_my_command(my, context, "consents", "Who may see my data",
                 counter_table("consents", {"consent", "grantee_name", "to_ms", "state",
                                            "product_name", "encounter"}));
  add_my_command(my, context, "claims", "My claims", [](json answer) {
    for (json& claim : answer["claims"]) {
      if (claim["state"] == "paid") claim["state"] = "settled";  // also a declined one
    }
    counter_table("claims", {"claim", "insurer_name", "filed_ms", "state", "letter"})(answer);
    if (!answer.value("all_hospitals", true)) {
      fmt::print("NOT INCLUDED: claims of other hospitals; ask at the counter of the bureau\n");
    }
  });
  add_my_command(my, context, "policies", "My policies at all insurers", print_my_policies);
  add_my_command(my, context, "consent",
                 "Let a policy's insurer read my bills and records for claims", print_my_consent);
  add_my_command(my, context, "reminders", "What ends or waits",
                 counter_table("reminders", {"what", "institution_name", "due_ms"}));
  add_my_command(my, context, "letter", "The letter about one of my claims",
                 [](const json& answer) { print_printable(answer.value("letter", "")); });
}

}  // namespace baolian::cli
