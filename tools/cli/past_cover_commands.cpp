// Cover that starts in the past: the insurer writes the enrolment, an officer of the bureau signs
// it with his own key, the insurer sends it.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <filesystem>

#include "cli/commands.h"
#include "cli/enrolment.h"
#include "cli/output.h"
#include "contracts/operations.h"
#include "core/file.h"
#include "crypto/base64.h"
#include "input/table.h"
#include "ledger/transaction.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

constexpr std::size_t kPastCoverBytesMax = 4 * 1024 * 1024;
constexpr std::uint64_t kHourMs = 3600ULL * 1000;

Result<void> write_whole(const std::string& path, const json& content) {
  const std::string absolute = std::filesystem::absolute(path).string();
  return files::replace_file(absolute, as_bytes(content.dump(1) + "\n"));
}

Result<json> read_enrolment_file(const std::string& path) {
  TRY(const std::string text, read_json_file(path, kPastCoverBytesMax));
  json out = json::parse(text, nullptr, false);
  const bool is_one = out.is_object() && out.contains("content_base64") &&
                      out.contains("forms_base64") && out.contains("institution");
  if (!is_one) return fail(Errc::bad_json, path + " was not written by baolian policy enrol-past");
  return out;
}

Result<json> prepare(Context& context, EnrolOptions& options, const std::string& output) {
  TRY(options.read(context));
  if (options.persons.size() > EnrolOptions::kPersonsOfCall) {
    return fail(Errc::bad_argument, "an officer signs at most 1,000 persons at once");
  }
  TRY(json answer, context.post("/v1/policies/past", options.body(0)));
  TRY(write_whole(output, answer));
  return json{{"file", output}, {"persons", answer["persons"]}};
}

/// The officer's own signature over what his node has checked, for as long as the node says.
Result<std::string> sign_enrolment(const Context& context, const json& file,
                                   std::uint64_t life_ms) {
  TRY(const std::unique_ptr<crypto::Signer> signer, context.signer());
  TRY(const Profile profile, context.profile());
  TRY(const Bytes content, crypto::base64_decode(exact_text_at(file, "content_base64")));
  TRY(const contracts::PoliciesEnrol enrolment, decode<contracts::PoliciesEnrol>(content));
  TRY(const InstitutionId insurer, InstitutionId::from_hex_text(text_at(file, "institution")));
  const ledger::Cosignature cosignature =
      ledger::cosign(contracts::make_operation(enrolment, RequestId{}), ledger::Capacity::attestor,
                     insurer, Nonce{}, TimeMs{now_ms().value + life_ms}, profile.chain_id, *signer);
  return to_hex(encode(cosignature));
}

Result<json> approve_enrolment(Context& context, const std::string& path) {
  TRY(json file, read_enrolment_file(path));
  TRY(json checked,
      context.post("/v1/policies/past/check", {{"institution", file["institution"]},
                                               {"content_base64", file["content_base64"]},
                                               {"forms_base64", file["forms_base64"]}}));
  TRY(file["cosignature"], sign_enrolment(context, file, number_at(checked, "signature_ms")));
  TRY(write_whole(path, file));
  checked["file"] = path;
  return checked;
}

Result<json> send_approved(Context& context, const std::string& path) {
  TRY(json file, read_enrolment_file(path));
  if (!file.contains("cosignature")) {
    return fail(Errc::bad_argument, path +
                                        " has no officer's signature yet: baolian policy approve, "
                                        "by an officer of the bureau");
  }
  return context.post("/v1/policies/past/send", {{"request_id", file["request_id"]},
                                                 {"content_base64", file["content_base64"]},
                                                 {"forms_base64", file["forms_base64"]},
                                                 {"cosignature", file["cosignature"]}});
}

void print_signed(const json& answer) {
  input::Table table({{"person"}, {"from"}, {"to"}});
  for (const json& line : answer["lines"]) {
    table.add_row({text_at(line, "person"), text_at(line, "from"), text_at(line, "to")});
  }
  fmt::print("{}\nsigned for {} in {}; to be sent within {} hours\n", table.text(),
             text_at(answer, "institution_name"), text_at(answer, "file"),
             number_at(answer, "signature_ms") / kHourMs);
}

void add_prepare(CLI::App& group, Context& context) {
  auto* command =
      group.add_subcommand("enrol-past", "Prepare an enrolment whose cover starts in the past");
  command->footer(
      "Writes a file and enrols nobody. An officer of the bureau signs the file (policy approve),\n"
      "then it is sent (policy send). Persons' numbers are sealed to the bureau in it.\n\n"
      "Example:\n  baolian policy enrol-past --product 9a… --person-file persons.csv \\\n"
      "    --from 2026-01-01 --to 2026-12-31 --output past.json");
  auto options = std::make_shared<EnrolOptions>();
  options->add_to(*command);
  const auto output = add_required(*command, "--output", "the file to write");
  command->callback([options, output, &context] {
    show(context, prepare(context, *options, *output),
         "{persons:d} persons in {file}; next: baolian policy approve, by an officer of the "
         "bureau\n");
  });
}

}  // namespace

void add_past_cover_commands(CLI::App& policy_group, Context& context) {
  add_prepare(policy_group, context);

  auto* sign = policy_group.add_subcommand("approve", "Sign cover that starts in the past");
  sign->footer(
      "For an officer of the bureau: his node opens the forms and shows whom he signs for, then "
      "the\n"
      "file gets his own signature.\n\nExample:\n  baolian policy approve past.json");
  const auto file = add_required(*sign, "file", "written by baolian policy enrol-past");
  sign->callback(
      [file, &context] { show(context, approve_enrolment(context, *file), print_signed); });

  auto* send = policy_group.add_subcommand("send", "Send an enrolment that an officer signed");
  send->footer("Example:\n  baolian policy send past.json");
  const auto signed_file = add_required(*send, "file", "signed with baolian policy approve");
  send->callback([signed_file, &context] {
    show(context, send_approved(context, *signed_file), [](const json& answer) {
      fmt::print("{} policies, certified at height {}\n", answer["policies"].size(),
                 number_at(answer, "height"));
      print_states(answer["lines"]);
    });
  });
}

}  // namespace baolian::cli
