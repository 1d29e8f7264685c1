// What an attestor does beside taking down consents: one-time codes, the bureau's lists of persons
// who agreed, and persons' keys that were registered without evidence.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <CLI/CLI.hpp>

#include "cli/persons/list_input.h"
#include "cli/persons/person_file.h"
#include "cli/records/reported_rows.h"
#include "cli/runtime/institutions.h"
#include "cli/runtime/route_command.h"
#include "formats/input/table.h"
#include "node/persons/consents/attestation_api.h"
#include "progress_bar.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

constexpr std::size_t kPersonsOfPart = 50'000;
constexpr std::size_t kRefusalsKept = 1'000;
constexpr std::size_t kRefusalsShown = 20;

/// To what persons agreed.
struct ScopeOptions {
  std::string grantee;
  std::vector<std::string> purposes = {"HPAYMT"};
  std::vector<std::string> classes = {"bill", "clinical_summary", "document"};
  int level = 3;
  std::string to;

  CLI::Option* add_to(CLI::App& command) {
    command.add_option("--grantee", grantee, "name or id of who may read")->required();
    command.add_option("--purpose", purposes, "TREAT, HPAYMT, HOPERAT ...");
    command.add_option("--class", classes, "administrative, bill, clinical_summary ...");
    command.add_option("--level", level, "highest level included, 1 to 5");
    return command.add_option("--to", to, "last day on which the institution may read")->required();
  }
  Result<json> body(const Context& context) const {
    TRY(const InstitutionId id, find_institution(context, grantee));
    return json{{"grantee", id.hex()},
                {"purposes", purposes},
                {"classes", classes},
                {"level_max", level},
                {"to", to}};
  }
};

struct AuthorizeOptions {
  ScopeOptions scope;
  std::string person;
  std::string person_file;
  std::string guardian;
  bool register_key = false;
  std::string key;
  std::string request;
};

Result<json> authorize(Context& context, const AuthorizeOptions& options) {
  TRY(const std::string person, read_one_person(context, options.person, options.person_file));
  TRY(json body, options.scope.body(context));
  body["person"] = {{"value", person}};
  body["register_key"] = options.register_key;
  if (!options.key.empty()) body["key"] = options.key;
  if (!options.request.empty()) {
    body["for"] = options.request;
    body.erase("to");
  }
  if (!options.guardian.empty()) body["guardian"] = options.guardian;
  return context.post("/v1/authorizations", body);
}

void add_authorize(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("authorize", "A one-time code for a person who agrees");
  command->footer(
      "At a counter of the bureau, or of a hospital with an attestor key. The person tells the\n"
      "code to the grantee; it is valid once and for 30 days. Consents of an enrolment last two\n"
      "years beyond the cover, so that late bills can be claimed: choose --to accordingly, or\n"
      "enrol with --consent-to. --for needs no --to.\n\n"
      "Examples:\n"
      "  baolian consent authorize --person 999999198001010011 --grantee 3f… --to 2028-12-31\n"
      "  baolian consent authorize --person-file - --grantee 3f… --to 2028-12-31\n"
      "  baolian consent authorize --person 999999198001010011 --grantee 3f… --for withdraw");
  auto options = std::make_shared<AuthorizeOptions>();
  add_person_options(*command, options->person, options->person_file);
  command->add_option("--guardian", options->guardian,
                      "number of the guardian who agrees for a person under 18");
  auto* for_key = command->add_flag("--register-key", options->register_key,
                                    "the code is for the registration of the person's own key");
  command
      ->add_option("--key", options->key,
                   "that key, as consent new-key showed it on the person's device: nobody can use "
                   "the code for another one")
      ->needs(for_key);
  auto* to = options->scope.add_to(*command);
  command
      ->add_option(
          "--for", options->request,
          "the code is for a request to the grantee: to revoke a consent, withdraw a claim,\n"
          "review a claim or end a policy")
      ->check(CLI::IsMember({"revoke", "withdraw", "review", "end"}))
      ->each([to](const std::string&) { to->required(false); });
  command->callback([options, &context] {
    show(context, authorize(context, *options), [&](const json& answer) {
      if (!options->request.empty()) {
        return fmt::print("{}\n\nfor one request at {} ({}); to be used by {}\n",
                          text_at(answer, "code"), text_at(answer, "grantee_name"),
                          options->request, iso_time(number_at(answer, "expires_ms")));
      }
      fmt::print("{}\n\nfor {}, {}, until {}; to be used once, by {}\n", text_at(answer, "code"),
                 text_at(answer, "grantee_name"), listed(answer["purposes"]),
                 iso_time(number_at(answer, "to_ms")), iso_time(number_at(answer, "expires_ms")));
    });
  });
}

/// Collects a list, sends it in parts and counts what became of its lines.
class ListImport {
 public:
  void add(const input::ListRow& row, std::string_view guardian) {
    if (row.note) return refuse(row.row.line, row.note.reason());
    if (parts_.empty() || parts_.back().lines.size() == kPersonsOfPart) parts_.emplace_back();
    Part& part = parts_.back();
    const json person =
        guardian.empty() ? json(row.person) : json{{"value", row.person}, {"guardian", guardian}};
    part.persons.append(part.lines.empty() ? "" : ",").append(person.dump());
    part.lines.push_back(row.row.line);
  }
  /// `scope`: the other fields of each request.
  Result<json> send(ApiClient& client, const json& scope) {
    for (const Part& part : parts_) TRY(send_part(client, scope, part));
    if (tools::ProgressBar::is_wanted()) progress_.clear();
    std::ranges::sort(lines_, {}, [](const json& one) { return number_at(one, "line"); });
    return json{{"taken", taken_}, {"refused", refused_}, {"lines_refused", lines_}};
  }

 private:
  struct Part {
    std::string persons;  ///< as JSON text, which is smaller than the file
    std::vector<std::size_t> lines;
  };

  Result<void> send_part(ApiClient& client, const json& scope, const Part& part) {
    const std::string body = R"({"persons":[)" + part.persons + "]," + scope.dump().substr(1);
    // Without a request id: one id cannot stand for several parts.
    auto text = client.request_text("POST", "/v1/agreed-lists", body);
    if (!text) {
      Error error = std::move(text).error();
      error.context += fmt::format(
          "; {} persons were taken before. Run the command again: what was taken stays as it is",
          taken_);
      return error;
    }
    json answer = json::parse(*text, nullptr, /*allow_exceptions=*/false);
    if (!answer.is_object()) return fail(Errc::bad_json, "the node's answer is not a JSON object");
    taken_ += number_at(answer, "taken");
    for (const json& one : answer["refused"]) {
      refuse(part.lines.at(number_at(one, "index")), text_at(one, "reason"));
    }
    if (tools::ProgressBar::is_wanted()) progress_.show("persons who agreed", taken_, 0);
    return ok();
  }

  void refuse(std::size_t line, std::string reason) {
    ++refused_;
    if (lines_.size() < kRefusalsKept) {
      lines_.push_back({{"line", line}, {"reason", std::move(reason)}});
    }
  }

  std::vector<Part> parts_;
  std::uint64_t taken_ = 0;
  std::uint64_t refused_ = 0;
  std::vector<json> lines_;
  tools::ProgressBar progress_;
};

struct AgreedOptions : ListInput {
  ScopeOptions scope;
  std::string agreed_on;
};

/// The list is sent in parts, so all of it is checked first.
Result<ListImport> checked_agreements(const Context& context, const AgreedOptions& options) {
  constexpr std::size_t kLinesOfProgress = 20'000;
  TRY(OpenList list, open_list(context, options, input::ListPurpose::consents));
  const bool shows = tools::ProgressBar::is_wanted();
  ListImport out;
  while (true) {
    TRY(const std::optional<input::ListRow> row, list.reader.next());
    if (!row) break;
    out.add(*row, list.reader.cell(*row, input::ListColumn::guardian));
    if (shows && row->row.line % kLinesOfProgress == 0)
      tools::ProgressBar().show("lines checked", row->row.line, 0);
  }
  if (shows) tools::ProgressBar().clear();
  const ScopeOptions& scope = options.scope;
  TRY(confirm_list(options, list,
                   fmt::format("record consents{} for {} until {} ({}; {}; up to level {})",
                               options.agreed_on.empty() ? "" : " of " + options.agreed_on,
                               scope.grantee, scope.to, fmt::join(scope.purposes, ", "),
                               fmt::join(scope.classes, ", "), scope.level)));
  return out;
}

Result<json> take_list(Context& context, const AgreedOptions& options) {
  TRY(json body, options.scope.body(context));
  if (!options.agreed_on.empty()) body["agreed_on"] = options.agreed_on;
  TRY(ListImport list, checked_agreements(context, options));
  TRY(ApiClient client, context.connect());
  TRY(json out, list.send(client, body));
  if (number_at(out, "taken") > 0) return out;
  std::string why = options.file + ": no line names a person";
  if (const json& lines = out["lines_refused"]; !lines.empty()) {
    why += fmt::format("; line {}: {}", number_at(lines[0], "line"), text_at(lines[0], "reason"));
  }
  return fail(Errc::bad_argument, why);
}

void print_taken(const json& answer) {
  print_filled(answer, "{taken:d} persons taken, {refused:d} lines refused\n");
  const json& lines = answer["lines_refused"];
  for (std::size_t i = 0; i < lines.size() && i < kRefusalsShown; ++i) {
    print_filled(lines[i], "  line {line:d}: {reason}\n");
  }
  if (lines.size() > kRefusalsShown) fmt::print("  ... more with --json\n");
  if (!lines.empty())
    fmt::print(
        "A refused line ends no agreement of an earlier list. 'baolian consent revoke' ends the "
        "consents that rest on it.\n");
}

void add_agreed(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("agreed", "Take in the bureau's list of persons who agreed");
  command->footer(
      "For an officer of the bureau. One number a line, or a table with a column of numbers. From\n"
      "then on the bureau's node confirms enrolments of these persons at the institution. No list\n"
      "confirms a person who has withdrawn from it. Without --agreed-on, a person\n"
      "counts as having agreed on the day this bureau first had them on a list.\n"
      "For a child, a column such as 监护人身份证号 has the number of the guardian who agreed.\n"
      "A terminal shows what was read, and asks. A script needs --accept if a column or row is\n"
      "not known.\n\n"
      "Examples:\n  baolian consent agreed persons.csv --grantee 3f… --to 2028-12-31\n"
      "  baolian consent agreed - --grantee 3f… --to 2028-12-31 --agreed-on 2026-11-30 < list.txt");
  auto* options = add_action<AgreedOptions>(*command, context, take_list, print_taken);
  command->add_option("file", options->file, "the list; - = stdin")->required();
  options->scope.add_to(*command);
  command->add_option("--agreed-on", options->agreed_on, "day on which the list was drawn up");
  add_list_options(*command, *options, input::ListPurpose::consents);
}

void print_keys(const json& answer) {
  const auto warning = [](const json& key) {
    return key.contains("stopped")
               ? "stopped: registered by " + named_member(key["stopped"], "member")
               : "no evidence here";
  };
  print_table(answer, "keys",
              {"key",
               {"signs for", "audience_name"},
               {"registered", "registered_ms:time"},
               {"attested by", "attested_by_name"},
               {"warning", warning}});
}

/// A data officer may not list members, so the first digits are compared with the stopped keys.
Result<json> take_over_keys(Context& context, std::string member) {
  TRY(ApiClient client, context.connect());
  TRY(const json listed_keys, client.request_list("/v1/person-keys", "keys"));
  for (const json& key : listed_keys["keys"]) {
    const std::string id = exact_text_at(key.value("stopped", json::object()), "member");
    if (member.size() >= kShortIdDigits && id.starts_with(member)) member = id;
  }
  return context.post("/v1/person-keys/take-over", {{"member", member}});
}

void add_take_over(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("take-over-keys",
                                       "Answer for the persons' keys that another user registered");
  command->footer(
      "For data officers. Keys stop when the user who registered them leaves or is suspended,\n"
      "because that user may hold one. Take them over only if you trust that user's work.\n"
      "With the whole id you can do so before the user leaves.\n\n"
      "Example:\n  baolian consent take-over-keys 3f2a91c4");
  const auto member = add_required(*command, "member", "its id, as baolian consent keys shows it");
  command->callback([member, &context] {
    show(context, take_over_keys(context, *member), "the keys work while you are a data officer\n");
  });
}

void add_keys(CLI::App& group, Context& context) {
  add_command<v1::ListPersonKeys>(
      group, context,
      {"keys",
       "Persons' keys that lack evidence or are stopped",
       "Lists keys that this attestor vouched for and has no evidence of: a consent that such\n"
       "a key signed may not be the person's. A key is stopped if the user who registered it\n"
       "is no data officer any more.\n\n"
       "Example:\n  baolian consent keys",
       {{"--all: also keys that other attestors vouched for"}},
       "keys"},
      print_keys);

  add_command<v1::RemovePersonKey>(
      group, context,
      {"remove-key",
       "End a person's key",
       "The key can no longer sign. Consents that it signed remain until they are revoked\n"
       "(baolian consent list, revoke).\n\nExample:\n  baolian consent remove-key 01a4…",
       {{"key: the key, as baolian consent keys shows it",
         "--form: number of the paper, scan or recording"}}},
      "removed, certified at height {height:d}\n");
}

}  // namespace

void add_attestor_commands(CLI::App& consent_group, Context& context) {
  add_authorize(consent_group, context);
  add_agreed(consent_group, context);
  add_keys(consent_group, context);
  add_take_over(consent_group, context);
}

}  // namespace baolian::cli
