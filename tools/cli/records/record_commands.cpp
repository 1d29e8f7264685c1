#include <fmt/format.h>

#include <CLI/CLI.hpp>

#include "cli/audit/audit_query.h"
#include "cli/records/emergency_access.h"
#include "cli/records/record_reading.h"
#include "cli/runtime/route_command.h"
#include "crypto/base64.h"
#include "node/claims/access/records_api.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

constexpr std::size_t kRecordFileMax = 25'000'000;

struct PutOptions {
  std::string file;
  std::string person;
  std::string record_class = "document";
  int level = 3;
};

Result<json> put(Context& context, const PutOptions& options) {
  TRY(ApiClient client, context.connect());
  TRY(const std::string content, read_text_file(options.file, kRecordFileMax));
  return client.request_json("POST", "/v1/records",
                             {{"person", {{"value", options.person}}},
                              {"class", options.record_class},
                              {"level", options.level},
                              {"content_base64", crypto::base64_encode(as_bytes(content))}});
}

void add_put(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("put", "Seal a document and register it");
  command->footer("Example:\n  baolian record put summary.pdf --person 9999… --class document");
  auto* options = add_action<PutOptions>(
      *command, context, put,
      "record {record} version {version:d}, certified at height {height:d}\n");
  command->add_option("file", options->file, "document")->required()->check(CLI::ExistingFile);
  command->add_option("--person", options->person, "number of the person")->required();
  command->add_option("--class", options->record_class,
                      "administrative, bill, clinical_summary, document, image");
  command->add_option("--level", options->level, "confidentiality, 1 to 5");
}

std::shared_ptr<ReadOptions> add_reading(CLI::App& command, Context& context) {
  auto options = std::make_shared<ReadOptions>();
  options->purpose = "TREAT";
  command.add_option("record", options->record, "record id, or a claim id for the claim's bill")
      ->required();
  command.add_option("--purpose", options->purpose,
                     "TREAT (used without this option), HPAYMT, HOPERAT, PATRQT, HRESCH, PUBHLTH, "
                     "HLEGAL, ETREAT; it is recorded");
  command.add_option("--output", options->output, "write the content to this file, unchanged");
  command.add_option("--language", options->language, "of a bill's labels: en or zh")
      ->check(CLI::IsMember({"en", "zh"}));
  auto* emergency = command.add_option_function<std::string>(
      "--emergency", [options](const std::string& reason) { options->emergency = reason; },
      "why the patient cannot consent; the purpose is then ETREAT, and the patient is told");
  command.add_option("--person", options->person, "number of that patient")->needs(emergency);
  command.add_option("--person-file", options->person_file, "file with that number; - = stdin")
      ->needs(emergency);
  on_run(command, context, [options, &command, &context]() -> Result<void> {
    if (options->emergency && command.count("--purpose") == 0) options->purpose = "ETREAT";
    TRY(ApiClient client, context.connect());
    return read_record(context, client, *options);
  });
  return options;
}

void add_read(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("read", "Read a record; the access is recorded first");
  command->footer(
      "A terminal shows a bill as tables; a pipe or a file gets the stored bytes.\n\n"
      "Examples:\n"
      "  baolian record read 77aa… --purpose TREAT --registration ZY-2026-0117\n"
      "  baolian record read 77aa… --request --purpose TREAT --output summary.pdf");
  const auto options = add_reading(*command, context);
  auto* request = command->add_flag("--request", options->request,
                                    "ask another institution's vault, as `record request` does");
  command
      ->add_option("--registration", options->registration,
                   "number of the patient's stay or registration here, for which you read")
      ->excludes(request)
      ->excludes("--emergency");
}

void add_request(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("request", "Ask another institution's vault for a record");
  command->footer(
      "Grant or denial is recorded. Adjusters ask for the bill of a claim in their own name, "
      "also\n"
      "if the person does not allow programs to read it.\n\nExamples:\n"
      "  baolian record request 77aa… --purpose TREAT --output summary.pdf\n"
      "  baolian record request 41d0… --purpose HPAYMT");
  add_reading(*command, context)->request = true;
}

void print_held_records(const json& answer) {
  print_table(answer, "records",
              {"record",
               "version",
               "class",
               "level",
               {"custodian", "custodian_name"},
               {"held as", "held_as"}});
  if (answer.value("next", json()).is_string()) {
    print_filled(answer, "for the next page, add --after {next}\n");
  }
}

}  // namespace

void add_record_commands(CLI::App& app, Context& context) {
  auto* group = add_group(app, "record", "Medical records of the node's vault");
  add_put(*group, context);
  add_record_find_command(*group, context);
  add_read(*group, context);
  add_request(*group, context);

  add_command<v1::ListRecords>(*group, context,
                               {"list",
                                "What this vault holds",
                                "Example:\n  baolian record list --limit 20",
                                {{"--limit: only so many, in the order of their ids",
                                  "--after: begin after this record id"}}},
                               print_held_records)
      .get_option("--limit")
      ->check(CLI::Range(1, 1000));

  auto* log = group->add_subcommand("log", "Who accessed this record");
  log->footer("Example:\n  baolian record log 77aa… --prove evidence.json");
  auto query = std::make_shared<AuditQuery>();
  query->kind = "reads_of_record";
  log->add_option("record", query->id, "record id")->required();
  add_window_options(*log, *query);
  log->callback([query, &context] { run_audit_query(context, *query); });
}

}  // namespace baolian::cli
