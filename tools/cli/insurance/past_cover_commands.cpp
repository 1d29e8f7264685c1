// Cover that starts in the past, a death, opening balances: the insurer writes a file, an officer
// of the bureau signs it with an own key, the insurer sends it.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>

#include "cli/insurance/death_commands.h"
#include "cli/insurance/enrolment.h"
#include "cli/insurance/policy_life_commands.h"
#include "cli/persons/person_file.h"
#include "cli/runtime/commands.h"
#include "cli/runtime/output.h"
#include "cli/runtime/task_commands.h"
#include "contracts/operations.h"
#include "core/file.h"
#include "crypto/base64.h"
#include "formats/input/table.h"
#include "ledger/transaction.h"
#include "node/insurance/policies/policies_api.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

constexpr std::size_t kOfficerFileBytesMax = 1024 * 1024 * 1024;
constexpr std::uint64_t kHourMs = 3600ULL * 1000;

Result<void> write_whole(const std::string& path, const json& content) {
  const std::string absolute = std::filesystem::absolute(path).string();
  return files::replace_file(absolute, as_bytes(content.dump(1) + "\n"));
}

Result<json> read_enrolment_file(const std::string& path) {
  TRY(const std::string text, read_json_file(path, kOfficerFileBytesMax));
  json out = json::parse(text, nullptr, false);
  const auto is_part = [](const json& one) {
    return one.is_object() && one.contains("content_base64") && one.contains("forms_base64") &&
           one.contains("institution");
  };
  const bool has_parts = out.is_object() && out.contains("parts") && out["parts"].is_array() &&
                         !out["parts"].empty() &&
                         std::all_of(out["parts"].begin(), out["parts"].end(), is_part);
  if (has_parts || (is_part(out) && !out.contains("parts"))) return out;
  return fail(Errc::bad_json,
              path + " was not written by baolian policy enrol-past, end or set-balances");
}

/// A file of an enrolment is its only part, and names no kind.
std::vector<json*> parts_of_file(json& file) {
  if (!file.contains("parts")) return {&file};
  std::vector<json*> out;
  for (json& part : file["parts"]) out.push_back(&part);
  return out;
}

/// A part of a file has the inputs of the route among its members.
template <typename Route>
Result<json> call_with_part(ApiClient& client, const json& part) {
  typename Route::In in;
  node::api::read_json(part, in);
  return client.call<Route>(in);
}

Result<json> check_officer_part(ApiClient& client, const json& part) {
  return part.contains("kind") ? call_with_part<v1::CheckChange>(client, part)
                               : call_with_part<v1::CheckPastCover>(client, part);
}

Result<json> send_officer_part(ApiClient& client, const json& part) {
  const bool is_change = part.contains("kind");
  if (is_change || part.contains("request_id")) {
    client.use_request_id(exact_text_at(part, "request_id"));
  }
  return is_change ? call_with_part<v1::SendChange>(client, part)
                   : call_with_part<v1::SendPastCover>(client, part);
}

Result<json> prepare(Context& context, EnrolOptions& options, const std::string& output) {
  TRY(options.read(context));
  if (options.persons.size() > EnrolOptions::kPersonsOfCall) {
    return fail(Errc::bad_argument, "an officer signs at most 1,000 persons at once");
  }
  TRY(json answer, context.call<v1::PreparePastCover>(options.part(0)));
  TRY(write_whole(output, answer));
  return json{{"file", output}, {"persons", answer["persons"]}};
}

struct NumberFiles {
  std::string old;
  std::string added;
  std::string output;
};

Result<json> prepare_number(Context& context, const NumberFiles& named) {
  if (named.old == "-" && named.added == "-") {
    return fail(Errc::bad_argument, "only one of --person-file and --new-file can be stdin");
  }
  TRY(const std::string old, read_one_person(context, "", named.old));
  TRY(const std::string added, read_one_person(context, "", named.added));
  TRY(json answer, context.call<v1::AddNumber>({.person = {old}, .new_person = {added}}));
  if (answer.contains("restored")) return json{{"restored", answer["restored"]}};
  TRY(write_whole(named.output, answer));
  return json{{"file", named.output}, {"policies", answer["parts"].size()}};
}

/// The officer's own signature over what the node has checked, for as long as the node says.
Result<std::string> sign_part(const Profile& profile, const crypto::Signer& signer,
                              const json& part, std::uint64_t life_ms) {
  using Kind = contracts::OperationKind;
  const Kind kind = !part.contains("kind")  ? Kind::policies_enrol
                    : part["kind"] == "end" ? Kind::policies_end
                                            : Kind::policies_set_balances;
  ledger::Operation operation;
  operation.kind = static_cast<std::uint16_t>(kind);
  TRY(operation.content, crypto::base64_decode(exact_text_at(part, "content_base64")));
  TRY(const InstitutionId insurer, InstitutionId::from_hex_text(text_at(part, "institution")));
  return to_hex(encode(ledger::cosign(operation, ledger::Capacity::attestor, insurer, Nonce{},
                                      TimeMs{now_ms().value + life_ms}, profile.chain_id, signer)));
}

Result<json> approve_file(Context& context, const std::string& path, bool only_shows,
                          const std::optional<Hash>& accept) {
  TRY(json file, read_enrolment_file(path));
  TRY(ApiClient client, context.connect());
  TRY(const std::unique_ptr<crypto::Signer> signer, context.signer());
  TRY(const Profile profile, context.profile());
  json out;
  for (json* part : parts_of_file(file)) {
    TRY(json checked, check_officer_part(client, *part));
    TRY((*part)["cosignature"],
        sign_part(profile, *signer, *part, number_at(checked, "signature_ms")));
    if (out.is_null()) {
      out = std::move(checked);
    } else {
      for (json& line : checked["lines"]) out["lines"].push_back(std::move(line));
    }
  }
  if (only_shows) return out;
  TRY(enter_approved_deaths(client, out["lines"], accept));
  TRY(write_whole(path, file));
  out["file"] = path;
  return out;
}

Result<json> send_approved(Context& context, const std::string& path) {
  TRY(json file, read_enrolment_file(path));
  const std::vector<json*> parts = parts_of_file(file);
  if (std::ranges::any_of(parts, [](const json* one) { return !one->contains("cosignature"); })) {
    return fail(Errc::bad_argument, path +
                                        " has no officer's signature yet: baolian policy approve, "
                                        "by an officer of the bureau");
  }
  TRY(ApiClient client, context.connect());
  json out;
  std::optional<Error> refusal;
  for (const json* part : parts) {
    const auto answer = send_officer_part(client, *part);
    const bool is_change = part->contains("kind");
    if (!answer && (!is_change || answer.error().code != Errc::rejected)) return answer;
    if (!is_change) {
      join_enrolled(out, *answer);
      continue;
    }
    if (!answer) refusal = answer.error();
    add_changed(out, answer ? *answer : json::object());
  }
  if (!refusal) return out;
  return fail(Errc::rejected,
              fmt::format("{} ({} policies of other parts were changed; prepare the list again)",
                          refusal->context, out["policies"].size()));
}

std::string change_of_line(const json& line, const std::string& currency) {
  if (line.contains("reason")) {
    return fmt::format("last day {}: {} {}", text_at(line, "last_day"), text_at(line, "reason"),
                       text_at(line, "form"));
  }
  std::string out = "paid " + money_at(line, "paid_fen", currency);
  for (const json& sum : line.value("sums", json::array())) {
    out += fmt::format("; {} {}", text_at(sum, "name"), money_at(sum, "amount_fen", currency));
  }
  return out;
}

void print_signed(const json& answer) {
  const bool is_change = answer.contains("currency");
  std::vector<input::Table::Column> columns = {{"person"}, {"from"}, {"to"}};
  if (is_change) columns.push_back({"change"});
  const bool adds_number = answer["lines"].front().contains("old_person");
  if (adds_number) columns.push_back({"is insured as"});
  input::Table table(std::move(columns));
  for (const json& line : answer["lines"]) {
    std::vector cells = {text_at(line, "person"), text_at(line, "from"), text_at(line, "to")};
    if (is_change) cells.push_back(change_of_line(line, text_at(answer, "currency")));
    if (adds_number) cells.push_back(text_at(line, "old_person"));
    table.add_row(std::move(cells));
  }
  if (!answer.contains("file")) {
    return fmt::print("{}\nof {}; not signed\n", table.text(), text_at(answer, "institution_name"));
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
      "then it is sent (policy send). Only the bureau can read the ID numbers in it.\n\n"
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

void add_number_command(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("add-number", "Insure a person under a new number too");
  command->footer(
      "Prepares a second policy for each of the person's policies, with the same year and no\n"
      "premium. An officer of the bureau signs the file (policy approve), then it is sent (policy\n"
      "send). The new policies need their own consent (policy confirm).\n\n"
      "Example:\n  baolian policy add-number --person-file old.txt --new-file new.txt --output "
      "add.json");
  const auto old = add_required(*command, "--person-file", "file with the old number; - = stdin");
  const auto added = add_required(*command, "--new-file", "file with the new number; - = stdin");
  const auto output = add_required(*command, "--output", "the file to write");
  command->callback([old, added, output, &context] {
    show(context, prepare_number(context, {*old, *added, *output}), [](const json& answer) {
      print_filled(answer, answer.contains("restored")
                               ? "{restored:d} policies are joined again; nothing is to be signed\n"
                               : "{policies:d} policies in {file}; next: baolian policy approve, "
                                 "by an officer of the bureau\n");
    });
  });
}

}  // namespace

void add_past_cover_commands(CLI::App& policy_group, Context& context) {
  add_prepare(policy_group, context);
  add_number_command(policy_group, context);

  auto* sign =
      policy_group.add_subcommand("approve", "Sign past cover, an end or opening balances");
  sign->footer(
      "For an officer of the bureau: the node opens the file and shows persons, days and amounts,\n"
      "then the file gets the officer's own signature. A death also enters the bureau's register;\n"
      "changing an entry needs --accept.\n\nExamples:\n"
      "  baolian policy approve balances.json --check\n  baolian policy approve past.json");
  const auto file =
      add_required(*sign, "file", "written by policy enrol-past, add-number, end or set-balances");
  const auto only_shows = add_switch(*sign, "--check", "only show it, and sign nothing");
  const auto accept = std::make_shared<std::optional<Hash>>();
  add_accept_option(*sign, *accept);
  sign->callback([file, only_shows, accept, &context] {
    show(context, approve_file(context, *file, *only_shows, *accept), print_signed);
  });

  auto* send = policy_group.add_subcommand("send", "Send a file that an officer signed");
  send->footer("Example:\n  baolian policy send past.json");
  const auto signed_file = add_required(*send, "file", "signed with baolian policy approve");
  send->callback([signed_file, &context] {
    show(context, send_approved(context, *signed_file), [](const json& answer) {
      if (answer.contains("unchanged")) return print_changed(answer);
      fmt::print("{} policies, certified at height {}\n", answer["policies"].size(),
                 number_at(answer, "height"));
      print_states(answer["lines"]);
    });
  });
}

}  // namespace baolian::cli
