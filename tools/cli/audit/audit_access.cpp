// Who accessed data: about a person, in a record, after a revocation; and what was refused.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "cli/audit/audit_query.h"
#include "cli/records/reported_rows.h"
#include "cli/runtime/institutions.h"
#include "cli/runtime/output.h"
#include "formats/input/table.h"
#include "ledger/evidence/evidence_file.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

std::string purpose_words(const json& access) {
  const std::string code = text_at(access, "purpose");
  return code == "TREAT"     ? "treatment"
         : code == "HPAYMT"  ? "claims and payment"
         : code == "HOPERAT" ? "operations"
         : code == "PATRQT"  ? "the person asked"
         : code == "HRESCH"  ? "research"
         : code == "PUBHLTH" ? "public health"
         : code == "HLEGAL"  ? "legal"
         : code == "ETREAT"  ? "emergency"
                             : code;
}

std::string basis_words(const json& access) {
  const std::string kind = text_at(access, "basis");
  if (kind == "legal") return "order";
  if (kind == "form") return "signed form, only stated";
  if (kind == "break_glass") return "EMERGENCY, only stated";
  const auto id = access.find("basis_id");
  const bool has_id = id != access.end() && id->is_string();
  if (kind == "care") {
    return has_id ? "own record, registration not checked" : "own record, no registration named";
  }
  return has_id ? kind + " " + short_id(*id) : kind + ", none named";
}

std::string outcome_words(const json& access) {
  const std::string outcome = text_at(access, "outcome");
  if (outcome == "denied")
    return "REFUSED: " + text_at(access, access.contains("cause") ? "cause" : "code");
  if (outcome == "granted") return "allowed, not delivered";
  if (outcome == "released") return "sent, not received";
  if (outcome == "mismatched") return "another record arrived";
  if (access.contains("home_name")) return "sent to " + text_at(access, "home_name");
  if (access.contains("home")) return "sent to the region of chain " + short_id(access["home"]);
  if (access.contains("opened")) return "read the " + text_at(access, "opened") + ", only stated";
  return outcome;
}

std::string correction_note(const json& access) {
  if (!access.contains("corrected")) return {};
  return access["corrected"] == "to_other_person" ? " CORRECTED: may be another person's"
                                                  : " CORRECTED: first reported for another person";
}

input::Table access_table() {
  return input::Table({{"time (" + zone_text() + ")"},
                       {"reader"},
                       {"user"},
                       {"role"},
                       {"by"},
                       {"purpose"},
                       {"legal basis"},
                       {"outcome"},
                       {"record"}});
}

/// A program that reads for an auditor or clerk is not the reader: the row names the person.
void add_access_row(input::Table& table, const json& access) {
  const bool is_for_person = access.contains("asked_by");
  table.add_row(
      {table_time(number_at(access, "time_ms")), text_at(access, "reader_name"),
       named_member(access, is_for_person ? "asked_by" : "member"),
       listed(access.value(is_for_person ? "asked_by_roles" : "roles", json::array()), "-"),
       is_for_person ? "person"
       : access.contains("letter_for_name")
           ? "program, letter for " + text_at(access, "letter_for_name")
       : access.value("for_unnamed_person", false) ? "program, for an unnamed user"
                                                   : text_at(access, "read_by"),
       purpose_words(access), basis_words(access), outcome_words(access),
       short_id(access.value("record", json())) + correction_note(access)});
}

std::vector<std::string> erasure_entry_cells(const json& row) {
  const bool has_member = row.contains("member");
  return {table_time(number_at(row, "time_ms")),
          text_at(row, "institution_name"),
          has_member ? short_id(row["member"]) : "-",
          has_member ? "data_officer" : "-",
          has_member ? "person" : "program",
          "erasure",
          "-",
          erasure_entry_outcome(row),
          short_id(row.value("record", json()))};
}

bool is_denied(const json& access) { return text_at(access, "outcome") == "denied"; }

/// Accesses that are in no list of the person.
void print_left_out(const json& answer) {
  const auto names_of = [&](const char* what) {
    std::set<std::string> names;
    for (const json& one : answer.value("left_out", json::array())) {
      if (text_at(one, "what") != what) continue;
      const std::string standing = exact_text_at(one, "standing");
      const bool is_mute = standing == "suspended" || standing == "removed";
      names.insert(text_at(one, "institution_name") +
                   (is_mute ? " (" + standing + ": it cannot answer)" : ""));
    }
    return fmt::format("{}", fmt::join(names, ", "));
  };
  for (const auto& [what, text] :
       {std::pair{"no_answer", "corrections, bills and questions of those who did not answer"},
        std::pair{"questions_lost", "questions that these institutions no longer know"},
        std::pair{"late_accesses", "late or corrected lines of logs; ask again later"},
        std::pair{"looks_at_log_lines",
                  "accesses to log lines whose patient was unknown or corrected"},
        std::pair{"questions_cut", "further questions; ask for shorter periods"}}) {
    const std::string names = names_of(what);
    if (!names.empty()) fmt::print("NOT INCLUDED: {}: {}\n", text, names);
  }
  if (const std::string names = names_of("bills_without_claim"); !names.empty()) {
    fmt::print(
        "NOT INCLUDED: accesses to bills for which no claim was filed, or that were corrected. "
        "Only the\ninstitution that reported such a bill knows whose it is. Let it run the same "
        "command: {}\n",
        names);
  }
  for (const json& one : answer.value("left_out", json::array())) {
    if (text_at(one, "what") != "reversed_bills") continue;
    fmt::print(
        "NOT INCLUDED: accesses to reversed bills that may have named the wrong person. Find out "
        "whether\none is this person's; 'baolian audit record' lists its accesses:");
    for (const json& bill : one.value("records", json::array())) fmt::print(" {}", short_id(bill));
    fmt::print("\n");
  }
  if (!names_of("other_hospitals").empty()) {
    fmt::print("NOT INCLUDED: records of other hospitals; the person can ask at the bureau\n");
  }
  if (!names_of("denials_elsewhere").empty()) {
    fmt::print("NOT INCLUDED: what was refused to others about other institutions' records\n");
  }
  if (!names_of("own_denials_of_version_1").empty()) {
    fmt::print(
        "NOT INCLUDED: what an institution refused to its own users before the chain had "
        "protocol version 2.\nThe chain did not record that\n");
  }
  if (!names_of("visits_under_old_keys").empty()) {
    fmt::print(
        "NOT INCLUDED: visits from before the key holders. This node lacks their key; ask the "
        "bureau\n");
  }
  if (!names_of("visits_under_destroyed_keys").empty()) {
    fmt::print("NOT INCLUDED: visits of years whose pseudonym keys were destroyed\n");
  }
  if (const std::string names = names_of("letters_and_decisions"); !names.empty()) {
    fmt::print(
        "NOT INCLUDED: an authority's own staff who handed out letters or read decisions. Let it "
        "run\n'baolian audit person', or for a corrected report 'baolian audit record': {}\n",
        names);
  }
  print_lost(answer);
}

void print_unnamed(const json& answer) {
  std::set<std::string> names;
  for (const json& access : answer["accesses"]) {
    if (access.value("for_unnamed_person", false)) names.insert(text_at(access, "reader_name"));
  }
  if (names.empty()) return;
  fmt::print(
      "NOT INCLUDED: for whom a program read. The chain does not name that person; ask {}.\nThe "
      "clerk who handed out a letter is in 'baolian audit staff' of the clerk's institution\n",
      fmt::join(names, ", "));
}

/// Refused accesses to a record, which are in other lists than the accesses.
void print_refused(const json& answer) {
  const auto found = answer.find("refused");
  if (found == answer.end() || *found == 0) return;
  fmt::print("{}refused: baolian audit denials --record {}\n",
             found->is_number() ? fmt::format("{} were ", number_at(answer, "refused"))
                                : "not known how many were ",
             short_id(answer.value("record", json())));
}

/// An empty list means "none" only if the node has seen everything. No node knows that of the log
/// of a hospital's own system.
const char* empty_list_text(const json& answer, const char* none) {
  for (const char* gap : {"left_out", "systems", "hospitals_without_log", "missing", "unreadable",
                          "consents_left_out", "more_from_ms", "reported_more_from_ms"}) {
    const json value = answer.value(gap, json());
    if (!value.empty() && value != 0) return "none found in what this node can see";
  }
  return none;
}

/// `none` is what an empty list means.
void print_accesses(const json& answer, const char* none) {
  const json& accesses = answer["accesses"];
  input::Table table = access_table();
  std::size_t denied = 0;
  const json reported = answer.value("reported", json::array());
  const json keys = answer.value("keys", json::array());
  std::multimap<std::uint64_t, std::vector<std::string>> others;
  for (const json& row : reported) others.emplace(number_at(row, "time_ms"), reported_cells(row));
  for (const json& row : keys) others.emplace(number_at(row, "time_ms"), key_cells(row));
  for (const json& row : answer.value("erasures", json::array())) {
    others.emplace(number_at(row, "time_ms"), erasure_entry_cells(row));
  }
  auto next = others.begin();
  const auto add_reported_before = [&](std::uint64_t ms) {
    for (; next != others.end() && next->first < ms; ++next) table.add_row(next->second);
  };
  for (const json& access : accesses) {
    add_reported_before(number_at(access, "time_ms"));
    add_access_row(table, access);
    denied += is_denied(access) ? 1U : 0U;
  }
  add_reported_before(UINT64_MAX);
  const std::size_t opened = accesses.size() - denied;
  if (!reported.empty()) {
    const auto stated = static_cast<std::size_t>(
        std::count_if(accesses.begin(), accesses.end(),
                      [](const json& one) { return one.contains("opened") && !is_denied(one); }));
    fmt::print("{}{} enforced and {} refused {}\n", table.text(),
               counted(opened - stated, "access", "accesses"), denied, period_text(answer));
    if (stated > 0) fmt::print("{} only stated by the staff log\n", stated);
  } else if (accesses.empty()) {
    fmt::print("{}{} {}\n", others.empty() ? "" : table.text(), empty_list_text(answer, none),
               period_text(answer));
  } else if (answer.contains("record") && denied == 0) {
    fmt::print("{}{} {}\n", table.text(), counted(opened, "access", "accesses"),
               period_text(answer));
  } else if (opened == 0) {
    fmt::print("{}{} refused {}\n", table.text(), counted(denied, "access", "accesses"),
               period_text(answer));
  } else {
    fmt::print("{}{} and {} refused {}\n", table.text(), counted(opened, "access", "accesses"),
               denied, period_text(answer));
  }
  if (!keys.empty()) {
    fmt::print("KEY: whoever holds a registered key sees the person's lists and letters\n");
  }
  print_unnamed(answer);
  print_gaps(answer);
}

void print_reasons(const json& answer) {
  std::map<std::string, std::string> reasons;
  for (const json& access : answer["accesses"]) {
    if (is_denied(access))
      reasons[text_at(access, access.contains("cause") ? "cause" : "code")] =
          text_at(access, "why");
  }
  for (const auto& [code, why] : reasons) fmt::print("{}: {}\n", code, why);
}

struct PersonOptions {
  AuditQuery query;
  NumberOptions person;
  std::string reason;
  bool shows_number = false;
  bool shows_listed = false;
  bool is_single_file = false;

  void add_to(CLI::App& command) {
    person.add_to(command, "number of the person");
    command.add_option("--reason", reason,
                       "why you ask, or the number of the person's form; kept sealed");
    add_period_options(command, query);
    command
        .add_flag("--show-number", shows_number,
                  "the evidence names the person's number, on the signed word of the bureau")
        ->needs(command.get_option("--prove"));
    command
        .add_flag("--single-file", is_single_file,
                  "at a bureau or regulator: the whole answer in one signed file")
        ->needs(command.get_option("--prove"));
  }
};

/// Whether the bureau's statement goes into one of the evidence files.
bool has_statement(const json& answer) {
  for (const json& statement : answer.value("statements", json::array())) {
    for (const json& list : answer["lists"]) {
      if (list.contains("id") && statement.value("id", json()) == list["id"]) return true;
    }
  }
  return false;
}

/// `file`: the authority's signed statement; null if the node made none.
Result<void> prove_person(ApiClient& client, const PersonOptions& options, const json& file,
                          json& answer) {
  const std::string& path = options.query.prove;
  answer["evidence"] = json::array();
  // Scripts and verifiers of released programs expect a file for each list, and no other.
  if (!options.is_single_file) {
    if (answer.value("lists", json::array()).empty()) return ok();
    if (options.shows_number) answer["number_in_evidence"] = has_statement(answer);
    return write_evidence(client, answer, path);
  }
  if (file.is_null() || client.evidence_version() != 0) {
    return fail(Errc::bad_argument,
                "--single-file needs an updated node of a bureau or regulator, and no "
                "--evidence-version");
  }
  TRY(write_answer_file(client, file, path));
  answer["evidence"].push_back(path);
  answer["single_file"] = true;
  answer["evidence_version"] = ledger::kEvidenceVersionMax;
  if (options.shows_number) answer["number_in_evidence"] = true;
  return ok();
}

/// `only` names the one kind of list that is to be proved; null: every list of the answer.
Result<json> ask_about_person(Context& context, const PersonOptions& options, const char* target,
                              const char* only = nullptr) {
  TRY(const std::string number, options.person.read_one());
  TRY(const Period period, read_period(options.query));
  TRY(ApiClient client, context.connect());
  json body = {{"person", {{"value", number}}},
               {"statement", options.shows_number},
               {"reason", options.reason},
               {"from_ms", period.from_ms},
               {"to_ms", period.to_ms}};
  if (options.shows_listed) body["all"] = true;
  TRY(json answer, client.request_json("POST", target, body));
  if (only != nullptr) {
    answer.erase("reported");
    answer.erase("keys");
    answer.erase("questions");
    answer.erase("erasures");
  }
  add_reports_to_prove(answer);
  if (only != nullptr) {
    json& lists = answer["lists"];
    lists.erase(std::remove_if(lists.begin(), lists.end(),
                               [&](const json& list) { return text_at(list, "kind") != only; }),
                lists.end());
  }
  const json file = answer.value(only == nullptr ? "signed" : "signed_denials", json());
  answer.erase("signed");
  answer.erase("signed_denials");
  if (!options.query.prove.empty()) TRY(prove_person(client, options, file, answer));
  return answer;
}

void add_person(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("person", "Who accessed data about a person");
  command->footer(
      "For auditors and officers of the bureau or regulator, and for a hospital's data officer "
      "when\n"
      "the person asks at the counter. The question is recorded before it is answered; other\n"
      "institutions learn that you asked, not about whom. A bureau or regulator asks all "
      "institutions;\n"
      "only nodes that have something to add get the number.\n\n"
      "Examples:\n"
      "  baolian audit person --number 999999198001010011\n"
      "  baolian audit person --number-file - --from 2026-11-01 --to 2026-11-30 --prove "
      "proof.json\n"
      "  baolian audit person --number-file number.txt --prove proof.json --single-file "
      "--show-number");
  auto options = std::make_shared<PersonOptions>();
  options->add_to(*command);
  command->add_flag("--all", options->shows_listed,
                    "also the results of searches in hospitals' own systems");
  command->callback([options, &context] {
    show(context, ask_about_person(context, *options, "/v1/audit/person"), [&](const json& answer) {
      print_accesses(answer, "no access to data about this person");
      fmt::print("each ID number has its own lists; ask about every number of the person\n");
      print_reported(answer);
      print_who_asked(answer);
      if (!answer.contains("questions"))
        fmt::print("the bureau's list also has who asked about the person\n");
      print_left_out(answer);
      print_recorded(answer);
      print_evidence(context, answer);
    });
  });
}

/// Accesses that were not refused. One can follow the end of several consents.
using AccessPlaces = std::set<std::pair<std::uint64_t, std::uint64_t>>;

/// A consent that was revoked or expired, with what its grantee accessed afterwards.
void print_ended_consent(const json& consent, const char* none, AccessPlaces& all) {
  const bool is_revoked = consent.contains("revoked_ms");
  fmt::print("{}: consent of {} {} {}\n", text_at(consent, "grantee_name"),
             table_time(number_at(consent, "given_ms")), is_revoked ? "revoked" : "expired",
             table_time(number_at(consent, is_revoked ? "revoked_ms" : "ended_ms")));
  input::Table table = access_table();
  std::size_t opened = 0;
  std::size_t under_it = 0;
  for (const json& access : consent["accesses"]) {
    add_access_row(table, access);
    opened += is_denied(access) ? 0U : 1U;
    if (!is_denied(access)) all.emplace(number_at(access, "height"), number_at(access, "leaf"));
    under_it += !is_denied(access) && access.value("same_consent", false) ? 1U : 0U;
  }
  std::uint64_t reported = 0;
  for (const json& row : consent.value("reported", json::array())) {
    table.add_row(reported_cells(row));
    reported += number_at(row, "count");
  }
  if (consent["accesses"].empty() && reported == 0) return fmt::print("  {}\n\n", none);
  fmt::print("{}  {} afterwards, {} of them under this consent; {} refused{}\n\n", table.text(),
             counted(opened, "access", "accesses"), under_it, consent["accesses"].size() - opened,
             reported > 0 ? fmt::format("; also {} reported", reported) : "");
}

void print_revocations(const json& answer) {
  AccessPlaces found;
  const json expired = answer.value("expired", json::array());
  const char* const none = empty_list_text(answer, "nothing afterwards");
  for (const json& consent : answer["revocations"]) print_ended_consent(consent, none, found);
  for (const json& consent : expired) print_ended_consent(consent, none, found);
  const auto is_part = [](const json& gap) { return gap.at("what") == "other_hospitals"; };
  const bool is_own_part = std::ranges::any_of(answer.value("left_out", json::array()), is_part);
  if (is_own_part) fmt::print("NOT IN THE EVIDENCE: the consents; the bureau can prove them\n");
  if (answer["revocations"].empty() && expired.empty()) {
    fmt::print("no consent {} was revoked or expired ({})\n",
               is_own_part ? "that concerns this hospital" : "of this person", period_text(answer));
  } else {
    fmt::print("{}{} after the end of a consent, {}\n", counted(found.size(), "access", "accesses"),
               answer.contains("reported") ? " to vaults" : "", period_text(answer));
    print_reported(answer);
  }
  print_left_out(answer);
  print_gaps(answer);
}

void add_after_revocation(CLI::App& group, Context& context) {
  auto* command =
      group.add_subcommand("after-revocation", "Whether data was accessed after a consent ended");
  command->footer(
      "Compares the person's revoked and expired consents with the accesses of the institution\n"
      "that had each. An access under another consent, or under a claim that was open already, is\n"
      "shown with that basis. A record that was sent before the end may arrive after it.\n\n"
      "Example:\n  baolian audit after-revocation --number 999999198001010011");
  auto options = std::make_shared<PersonOptions>();
  options->add_to(*command);
  command->callback([options, &context] {
    show(context, ask_about_person(context, *options, "/v1/audit/after-revocation"),
         [&](const json& answer) {
           print_revocations(answer);
           print_recorded(answer);
           print_evidence(context, answer);
         });
  });
}

Result<json> ask_list(Context& context, const std::string& path, const AuditQuery& query) {
  TRY(const Period period, read_period(query));
  TRY(ApiClient client, context.connect());
  const char* const joint = path.contains('?') ? "&" : "?";
  TRY(json answer,
      client.request_json("GET", path + joint + period_target(period, query.min_height)));
  TRY(write_evidence(client, answer, query.prove));
  return answer;
}

void add_record(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("record", "Who accessed a record");
  command->footer(
      "Example:\n  baolian audit record 77aa0b1c2d3e --from 2026-11-01 --prove proof.json");
  auto query = std::make_shared<AuditQuery>();
  command->add_option("record", query->id, "record id, or its first digits")->required();
  add_window_options(*command, *query);
  command->callback([query, &context] {
    show(context, ask_list(context, "/v1/audit/records/" + query->id, *query),
         [&](const json& answer) {
           print_accesses(answer, "nobody accessed this record");
           print_left_out(answer);
           print_refused(answer);
           print_evidence(context, answer);
         });
  });
}

struct DenialOptions {
  PersonOptions person;
  std::string institution;
  std::string record;
};

Result<json> ask_denials(Context& context, const DenialOptions& options) {
  if (options.person.person.is_given()) {
    TRY(json answer,
        ask_about_person(context, options.person, "/v1/audit/person", "denials_of_subject"));
    json denied = json::array();
    for (json& access : answer["accesses"]) {
      if (is_denied(access)) denied.push_back(std::move(access));
    }
    answer["accesses"] = std::move(denied);
    return answer;
  }
  if (options.person.shows_number) {
    return fail(Errc::bad_argument, "--show-number needs the person's number: --number N");
  }
  std::string path = "/v1/audit/denials";
  if (!options.institution.empty()) {
    TRY(const InstitutionId id, find_institution(context, options.institution));
    path += "?institution=" + id.hex();
  } else if (!options.record.empty()) {
    path += "?record=" + options.record;
  }
  return ask_list(context, path, options.person.query);
}

void add_denials(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("denials", "Which accesses were refused, and why");
  command->footer(
      "Of everybody, or of one institution's users, or for one record or person.\n\n"
      "Examples:\n"
      "  baolian audit denials --from 2026-11-01\n"
      "  baolian audit denials --institution hospital-a --prove proof.json\n"
      "  baolian audit denials --number 999999198001010011");
  auto options = std::make_shared<DenialOptions>();
  auto* institution = command->add_option("--institution", options->institution,
                                          "whose users were refused: name, short name or id");
  auto* record = command->add_option("--record", options->record, "record id, or its first digits");
  options->person.add_to(*command);
  institution->excludes(record);
  for (const char* number : {"--number", "--number-file"}) {
    command->get_option(number)->excludes(institution)->excludes(record);
  }
  command->callback([options, &context] {
    show(context, ask_denials(context, *options), [&](const json& answer) {
      print_accesses(answer, "no access was refused");
      print_left_out(answer);
      fmt::print("refused letters and registrations: 'baolian audit staff' at each institution\n");
      print_reasons(answer);
      print_recorded(answer);
      print_evidence(context, answer);
    });
  });
}

}  // namespace

void print_access_list(const json& answer, const char* none) {
  print_accesses(answer, none);
  print_reported(answer);
  print_left_out(answer);
}

void add_access_commands(CLI::App& audit_group, Context& context) {
  add_person(audit_group, context);
  add_record(audit_group, context);
  add_denials(audit_group, context);
  add_after_revocation(audit_group, context);
}

}  // namespace baolian::cli
