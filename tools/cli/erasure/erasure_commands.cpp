#include "cli/erasure/erasure_commands.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <map>
#include <set>

#include "cli/audit/audit_query.h"
#include "cli/persons/person_file.h"
#include "node/erasure/erasure_api.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

struct ErasureOptions {
  std::string person;
  std::string person_file;
  std::vector<std::string> records;
  std::string prove;
  v1::EraseRecords::In in;
};

/// The sentence for a reason, a gap or a state of the answer; empty if it needs none.
std::string erasure_note(const std::string& name) {
  static const std::map<std::string, std::string> kNotes = {
      {"notice",
       "notice: the person's two days to object begin when the notice is delivered.\n"
       "  Without an adapter, a clerk does that: 'baolian notice deliver'."},
      {"objection",
       "objection: the person can still object; 'record erase --cancel' records that."},
      {"in_use",
       "in_use: the bill can still be corrected. Consents and emergencies open it until that day."},
      {"restore",
       "restore: the node is recovering. Repeat the cancellations since its backup;\n"
       "  then 'baolian node resume' lets the other requests go on."},
      {"doubtful",
       "doubtful: NOT ERASED. The stay was reversed or corrected, so it may be another person's.\n"
       "  Its custodian checks that, and names the record with --record. Cancel a wrong task."},
      {"custodian",
       "custodian: NOT ERASED. The custodian's node has not said whose record it is.\n"
       "  This node asks again every hour. Call that institution."},
      {"counter",
       "counter: NOT ERASED while money is open for this stay. 'baolian counter show' lists it.\n"
       "  Settle it with 'baolian counter leave'. This node checks again every hour."},
      {"officer",
       "officer: NOT ERASED. The employee who took the request is no data officer any more.\n"
       "  Another one repeats the request from the form, or cancels it."},
      {"sent", "sent: TOO LATE TO CANCEL, and the outcome is not known yet. Ask again later."},
      {"unconfirmed",
       "unconfirmed: a copy was sent there, and nobody confirmed it. Ask that institution."},
      {"other_person",
       "other_person: A correction names another person. If you confirm, this node destroys its "
       "copy."},
      {"still_needed",
       "still_needed: A claim or a keep_* option still holds the copy. If you confirm, this node "
       "destroys it."},
      {"other_reports",
       "other_reports: Reports of this stay that the chain never accepted may have left files. "
       "Confirm only if there are none."},
      {"other_nodes",
       "other_nodes: This node has destroyed its copy. Confirm only if no other node of your "
       "institution has one, running or not."},
      {"other_custodians",
       "NOT LISTED: records of other institutions. Ask there, or at the bureau."},
      {"bills_without_claim",
       "NOT LISTED: bills without a claim, and bills that were reported under a wrong number.\n"
       "  Only their hospital finds them: ask there."},
      {"lost_keys", "NOT LISTED: visits of years for which this node has no pseudonym keys."},
      {"lost_rows",
       "INCOMPLETE: this node has lost data once. Requests, cancellations and bills without a\n"
       "  claim of that time may be missing."},
      {"lost_blocks",
       "INCOMPLETE: this node lacks old blocks, so it may not see copies that nobody confirmed."}};
  return kNotes.contains(name) ? kNotes.at(name) + "\n" : "";
}

void print_erasure_of_record(const json& row) {
  std::string state = text_at(row, "state");
  std::ranges::replace(state, '_', ' ');
  if (const auto at = number_at(row, "erased_ms"); at > 0) state += " " + table_time(at);
  if (const auto from = number_at(row, "not_before_ms"); from > 0) {
    state += ", not before " + table_time(from);
  }
  if (!exact_text_at(row, "reason").empty()) state += " (" + text_at(row, "reason") + ")";
  if (!exact_text_at(row, "form").empty()) state += ", form " + text_at(row, "form");
  const bool is_source = !exact_text_at(row, "source_of").empty();
  fmt::print("{}  {}  {}, {}{}\n    {}\n", text_at(row, "record"),
             table_time(number_at(row, "registered_ms")).substr(0, 10),
             text_at(row, "custodian_name"),
             is_source ? "source document of that bill" : text_at(row, "record_class"),
             row.value("lacks_claim", false) ? " without a claim" : "", state);
  for (const json& copy : row.at("copies")) {
    const std::string answer = text_at(copy, "state");
    std::string day = exact_text_at(copy, "kept_until");
    if (!day.empty()) day.insert(0, answer == "kept" ? " until " : ", was kept until ");
    fmt::print("    {}: {}{}{}\n", text_at(copy, "institution_name"), answer, day,
               copy.value("has_left", false) ? " (suspended or removed)" : "");
  }
}

void print_erasure_list(const json& answer) {
  std::set<std::string> names;
  for (const json& row : answer.at("records")) {
    print_erasure_of_record(row);
    names.insert({text_at(row, "state"), text_at(row, "reason")});
    for (const json& copy : row.at("copies")) names.insert(text_at(copy, "state"));
  }
  if (const auto count = number_at(answer, "drafts"); count > 0)
    fmt::print("{} at the counter, not deleted\n", counted(count, "draft", "drafts"));
  if (const auto count = number_at(answer, "deleted_drafts"); count > 0)
    fmt::print("{} at the counter deleted\n", counted(count, "draft", "drafts"));
  fmt::print("\n");
  for (const std::string& name : names) fmt::print("{}", erasure_note(name));
  for (const json& gap : answer.at("left_out")) {
    fmt::print("{}", erasure_note(gap.get<std::string>()));
  }
}

void print_what_remains() {
  fmt::print(
      "Requests that wait at other institutions are not shown.\n\n"
      "What remains after an erasure:\n"
      "- Copies that a law tells their holder to keep. A claim or a legal order opens them.\n"
      "- Older backups, until the institution removes them.\n"
      "- Encrypted files of reports that the chain never accepted, if it lacks their stay.\n"
      "- Keyed hashes that keep a stay or invoice from being paid twice, and those of charges and\n"
      "  payments that releases up to 0.4 stored. With the node's key, they confirm a guess.\n"
      "- Traces of deleted files on a disk, until the institution replaces its storage key.\n"
      "- Decisions, payments, forms and access logs. They are books and audit records.\n"
      "- Later records, the hospital's own system, paper, the bureau's settlements and copies in\n"
      "  other regions. The person asks there.\n"
      "- Ids, times, institutions and commitments on the chain. The keys that link them to a\n"
      "  person are destroyed after 31 years.\n");
}

std::size_t erasures_in_state(const json& answer, const char* state) {
  return static_cast<std::size_t>(std::ranges::count_if(
      answer.at("records"), [&](const json& row) { return text_at(row, "state") == state; }));
}

void print_erasure_request(const v1::EraseRecords::In& in, const json& answer) {
  if (!in.confirm_destruction.empty()) {
    return fmt::print("{} confirmed.\n",
                      counted(number_at(answer, "changed"), "destruction", "destructions"));
  }
  print_erasure_list(answer);
  const std::string tasks = counted(number_at(answer, "changed"), "task", "tasks");
  if (in.cancel) {
    fmt::print("A request that another institution took must be cancelled there.\n");
    return fmt::print("{} cancelled. Records that still wait: {}. Already erased: {}.\n", tasks,
                      erasures_in_state(answer, "waits"), erasures_in_state(answer, "erased"));
  }
  print_what_remains();
  fmt::print("\nAn erasure is final. An erased bill without a claim can never get one.\n");
  if (in.check) return fmt::print("Nothing was changed. To take the request, use --form N.\n");
  fmt::print("{} stored.{}\n", tasks,
             number_at(answer, "changed") > 0 ? " The person gets a notice." : "");
}

bool is_too_late_to_cancel(const v1::EraseRecords::In& in, const json& answer) {
  const auto is_left = [&](const json& row) {
    const bool is_meant = !in.records || std::ranges::any_of(*in.records, [&](const RecordId& id) {
      return id.hex() == exact_text_at(row, "record");
    });
    return is_meant && text_at(row, "state") != "erased";
  };
  return erasures_in_state(answer, "sent") > 0 ||
         std::ranges::none_of(answer.at("records"), is_left);
}

Result<void> run_record_erase(Context& context, ErasureOptions& options) {
  v1::EraseRecords::In& in = options.in;
  const bool confirms = !in.confirm_destruction.empty();
  if (!confirms && !in.check && !in.cancel && in.form.empty()) {
    return fail(Errc::bad_argument, "name the signed form with --form N, or use --check");
  }
  if (!confirms) {
    TRY(in.person.emplace().value, read_one_person(context, options.person, options.person_file));
  }
  for (const std::string& text : options.records) {
    const auto id = RecordId::from_hex_text(text);
    if (!id) return fail(Errc::bad_argument, "--record takes an id that --check lists");
    (in.records ? *in.records : in.records.emplace()).push_back(*id);
  }
  TRY(const json answer, context.call<v1::EraseRecords>(in));
  show(context, answer, [&](const json& shown) { print_erasure_request(in, shown); });
  if (in.cancel && is_too_late_to_cancel(in, answer)) context.exit = Exit::failed;
  return ok();
}

Result<void> prove_erasures(ApiClient& client, json& answer, const std::string& file) {
  json proof = {{"lists", json::array()}};
  for (const json& row : answer.at("records")) {
    if (text_at(row, "state") != "erased") continue;
    proof["lists"].push_back({{"kind", "reads_of_record"}, {"id", row.at("record")}});
  }
  if (!proof["lists"].empty()) TRY(write_evidence(client, proof, file));
  answer["evidence"] = proof.value("evidence", json::array());
  return ok();
}

Result<void> run_audit_erasure(Context& context, const ErasureOptions& options) {
  v1::AuditErasure::In in;
  if (!options.person.empty() || !options.person_file.empty()) {
    TRY(in.person.emplace().value, read_one_person(context, options.person, options.person_file));
  }
  TRY(ApiClient client, context.connect());
  json records = json::array();
  json held = json::array();
  std::set<std::string> gaps;
  std::uint64_t drafts = 0;
  for (bool has_more = true; has_more; has_more = in.after.has_value()) {
    TRY(const json page, client.call<v1::AuditErasure>(in));
    for (const json& row : page.at("records")) records.push_back(row);
    for (const json& row : page.value("held", json::array())) held.push_back(row);
    drafts += number_at(page, "drafts");
    gaps.merge(page.at("left_out").get<std::set<std::string>>());
    in.after = v1::answer_of<v1::AuditErasure>(page).next;
  }
  json answer = {
      {"records", std::move(records)}, {"left_out", gaps}, {"held", held}, {"drafts", drafts}};
  if (!options.prove.empty()) TRY(prove_erasures(client, answer, options.prove));
  show(context, answer, [&](const json& shown) {
    if (shown.at("records").empty()) fmt::print("no task has stopped, and no answer is overdue\n");
    print_erasure_list(shown);
    for (const json& row : shown.at("held")) {
      const std::string doubt = text_at(row, "doubt");
      fmt::print("HELD, {}  baolian record erase --confirm-destruction {} --record {}\n",
                 erasure_note(doubt), doubt, text_at(row, "record"));
    }
    if (in.person) print_what_remains();
    print_evidence(context, shown);
  });
  return ok();
}

std::shared_ptr<ErasureOptions> add_erasure_person(CLI::App& command) {
  auto options = std::make_shared<ErasureOptions>();
  add_person_options(command, options->person, options->person_file);
  return options;
}

}  // namespace

void add_erasure_commands(CLI::App& app, Context& context) {
  auto* erase = app.get_subcommand("record")->add_subcommand(
      "erase", "Take a person's request for the erasure of records");
  erase->footer(
      "A bureau erases at all custodians, any other institution its own records. The node sends\n"
      "the erasure on the third day after its notice was delivered. Then it is final.\n"
      "\nExamples:\n"
      "  baolian record erase --person-file - --check\n"
      "  baolian record erase --person-file - --form SC-0042");
  const auto request = add_erasure_person(*erase);
  erase->add_option("--form", request->in.form, "number of the signed form");
  erase->add_option("--record", request->records, "only this record; can be repeated");
  erase->add_flag("--only-drafts", request->in.only_drafts,
                  "delete only the bills that wait for a clerk");
  auto* check = erase->add_flag("--check", request->in.check, "only list the records");
  erase
      ->add_flag("--cancel", request->in.cancel,
                 "drop the tasks that are not done; exit 1 if too late")
      ->excludes(check);
  erase
      ->add_option(
          "--confirm-destruction", request->in.confirm_destruction,
          "the warning, such as other_person, with which 'audit erasure' lists the record as held")
      ->needs("--record")
      ->excludes("--person", "--person-file", "--form", "--check", "--cancel");
  on_run(*erase, context, [&context, request] { return run_record_erase(context, *request); });

  auto* audit = app.get_subcommand("audit")->add_subcommand(
      "erasure", "What became of a person's erased records");
  audit->footer(
      "Without a person it lists stopped tasks, overdue answers and held "
      "destructions.\n\nExample:\n"
      "  baolian audit erasure --person-file - --prove erasure.json");
  const auto question = add_erasure_person(*audit);
  audit->add_option("--prove", question->prove, "write evidence, one file for each erased record");
  on_run(*audit, context, [&context, question] { return run_audit_erasure(context, *question); });
}

}  // namespace baolian::cli
