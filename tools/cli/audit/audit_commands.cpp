// `baolian audit`: complete lists as they are, and evidence of one operation. The questions of
// auditors stand in audit_*.cpp.
#include <fmt/format.h>

#include <CLI/CLI.hpp>

#include "cli/audit/audit_query.h"
#include "cli/claims/account_commands.h"
#include "cli/records/emergency_access.h"
#include "cli/runtime/commands.h"
#include "cli/runtime/institutions.h"
#include "cli/runtime/output.h"
#include "contracts/operations.h"
#include "formats/input/table.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

void print_log(const json& answer) {
  const bool has_claims = text_at(answer, "kind") == "claims_of_insurer";
  std::vector<input::Table::Column> columns = {{"#", input::Align::right},
                                               {"time"},
                                               {"height", input::Align::right},
                                               {"operation"},
                                               {"outcome"},
                                               {"institution"}};
  if (has_claims) columns.push_back({"claim"});
  input::Table table(std::move(columns));
  for (const auto& entry : answer["entries"]) {
    std::vector<std::string> row = {std::to_string(number_at(entry, "index")),
                                    iso_time(number_at(entry, "time_ms")),
                                    std::to_string(number_at(entry, "height")),
                                    text_at(entry, "operation"),
                                    text_at(entry, "outcome"),
                                    text_at(entry, "institution_name")};
    if (has_claims) row.push_back(short_id(entry.value("claim", json())));
    table.add_row(std::move(row));
  }
  fmt::print("{}list {}: {} entries in this window, {} in all\n", table.text(),
             text_at(answer, "kind"), answer["entries"].size(), number_at(answer, "count"));
  if (text_at(answer, "kind") == "reads_at_institution") {
    fmt::print(
        "NOT INCLUDED: other institutions' reads of copies that they have received, and an\n"
        "authority's staff who read decisions or letters. Ask `baolian audit record`.\n");
  }
  if (!answer["next"].is_null()) {
    fmt::print("these are the first; ask for the rest with --from\n");
  }
  if (const auto older = number_at(answer, "first_index_here"); older > 0) {
    fmt::print(
        "the first {} entries are older than the snapshot with which this node began and not "
        "here: ask another node\n",
        older);
  }
}

/// "care/07c5..." or "INSURER/07c5...", as evidence names a person: the id of the person's lists.
Result<std::string> pseudonym_id(const std::string& text) {
  const std::size_t slash = text.find('/');
  const std::string audience = text.substr(0, slash);
  contracts::SubjectId subject;
  if (audience != "care") {
    TRY(subject.audience, InstitutionId::from_hex_text(audience));
  }
  TRY(subject.value, Pseudonym::from_hex_text(text.substr(slash + 1)));
  return contracts::subject_log_id(subject).hex();
}

/// An id as it stands in the request: institutions may be named, persons shown as in evidence.
Result<std::string> list_id(const Context& context, const AuditQuery& query) {
  if (query.id.contains('/')) return pseudonym_id(query.id);
  const bool is_insurer = query.kind.ends_with("_insurer");
  if (!is_insurer && !query.kind.ends_with("_institution")) return query.id;
  TRY(const InstitutionId id, (is_insurer ? find_insurer : find_institution)(context, query.id));
  return id.hex();
}

Result<json> ask(Context& context, const AuditQuery& query) {
  TRY(const Period period, read_period(query));
  TRY(const std::string id, list_id(context, query));
  TRY(ApiClient client, context.connect());
  const std::string where =
      fmt::format("kind={}&id={}&{}", query.kind, id, period_target(period, query.min_height));
  TRY(json answer, client.request_list("/v1/audit/log?" + where, "entries"));
  if (!query.prove.empty()) {
    TRY(const std::string evidence, fetch_evidence(client, where));
    TRY(write_evidence_file(query.prove, evidence, Readers::everybody));
    answer["evidence"] = query.prove;
  }
  return answer;
}

void add_log_command(CLI::App& group, Context& context, const char* name, const char* kind,
                     const char* id_option, const char* what) {
  auto* command = group.add_subcommand(name, what);
  command->footer(
      fmt::format("Example:\n  baolian audit {} {} 77aa… --prove evidence.json", name, id_option));
  auto query = std::make_shared<AuditQuery>();
  query->kind = kind;
  command
      ->add_option(id_option, query->id,
                   "64 hexadecimal digits; or, if the list is of an institution or person, the "
                   "name or pseudonym")
      ->required();
  command->add_option("--kind", query->kind, "another kind of list (docs/spec/formats.md)");
  add_window_options(*command, *query);
  command->callback([query, &context] { run_audit_query(context, *query); });
}

struct OperationQuery {
  std::uint64_t height = 0;
  std::uint32_t leaf = 0;
  std::string prove;
};

Result<json> prove_operation(const Context& context, const OperationQuery& query) {
  TRY(ApiClient client, context.connect());
  TRY(const std::string evidence,
      fetch_evidence(client, fmt::format("height={}&leaf={}", query.height, query.leaf)));
  TRY(write_evidence_file(query.prove, evidence, Readers::everybody));
  return json{{"evidence", query.prove}};
}

void add_operation_command(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("operation", "Evidence of one operation and its receipt");
  command->footer(
      "The answer to every write has the height and the leaf.\n\nExample:\n"
      "  baolian audit operation --height 12 --leaf 0 --prove evidence.json");
  auto* query = add_action<OperationQuery>(*command, context, prove_operation,
                                           "evidence written to {evidence}\n");
  command->add_option("--height", query->height, "block height")->required();
  command->add_option("--leaf", query->leaf, "index in the block's operations")->required();
  command->add_option("--prove", query->prove, "write the evidence to this file")->required();
}

}  // namespace

void run_audit_query(Context& context, const AuditQuery& query) {
  show(context, ask(context, query), [&](const json& answer) {
    print_log(answer);
    if (!query.prove.empty()) {
      fmt::print("evidence written to {}; check it with: baolian verify {} --genesis GENESIS\n",
                 query.prove, query.prove);
    }
  });
}

void add_audit_commands(CLI::App& app, Context& context) {
  auto* group = add_group(app, "audit", "Questions of auditors, with proof (docs/guides/audit.md)");
  add_access_commands(*group, context);
  add_list_commands(*group, context);
  add_counter_times_command(*group, context);
  add_emergencies_command(*group, context);
  add_invoice_command(*group, context);
  add_pseudonyms_command(*group, context);
  add_staff_command(*group, context);
  add_employee_commands(*group, context);
  add_checkpoint_command(*group, context);
  add_regulator_commands(*group, context);
  add_log_command(*group, context, "reads", "reads_of_record", "--record",
                  "Entries about a record; `audit record` shows who read");
  add_log_command(*group, context, "claims", "claims_of_insurer", "--insurer",
                  "Claims of an insurer");
  add_log_command(*group, context, "log", "reads_by_institution", "--id", "Any complete list");
  add_payout_command(*group, context);
  add_operation_command(*group, context);
  add_verify_node_command(*group, context);
}

}  // namespace baolian::cli
