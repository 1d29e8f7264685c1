/// `member`: persons and programs of the own institution.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>

#include "cli/consortium/member_keys.h"
#include "cli/interfaces/login_file_command.h"
#include "cli/runtime/commands.h"
#include "cli/runtime/member_names.h"
#include "cli/runtime/output.h"
#include "cli/runtime/signed_operation.h"
#include "node/consortium/administration/objections.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

constexpr std::uint64_t kMemberDayMs = 24ULL * 3'600'000;
constexpr const char* kDoneText = "done in block {height:d}\n";

void print_own_members(const json& answer) {
  print_table(answer, "members",
              {{"user", "member:id"},
               "name",
               "kind",
               "roles",
               {"valid until (" + zone_text() + ")", "valid_to_ms"},
               "valid"});
}

/// With the names that the node or this computer knows; programs have that of their software.
Result<json> read_members(const Context& context) {
  TRY(const Profile profile, context.profile());
  TRY(json answer, context.get("/v1/members"));
  const auto names = member_names(profile);
  for (json& row : answer["members"]) {
    if (!exact_text_at(row, "name").empty()) continue;
    const auto known = names.find(exact_text_at(row, "member"));
    row["name"] = known == names.end() ? exact_text_at(row, "software") : known->second;
  }
  return answer;
}

Result<MemberId> find_member(const json& answer, const std::string& text) {
  std::string found;
  for (const json& row : answer.value("members", json::array())) {
    const std::string id = exact_text_at(row, "member");
    const bool is_meant = id.starts_with(text) || exact_text_at(row, "name") == text;
    if (text.empty() || !is_meant) continue;
    if (!found.empty()) {
      return fail(Errc::bad_argument, "more than one user has the name or first digits " + text +
                                          ": " + found + ", " + id);
    }
    found = id;
  }
  if (found.empty()) {
    return fail(Errc::not_found,
                "no user has the name or first digits '" + text + "'; see baolian member list");
  }
  return MemberId::from_hex_text(found);
}

Result<ledger::Role> read_role(const std::string& text) {
  if (const auto role = enum_from_name<ledger::Role>(text)) return *role;
  std::string known;
  for (const std::string_view name : enum_names(ledger::Role{})) {
    if (!name.empty()) known += (known.empty() ? "" : ", ") + std::string(name);
  }
  return fail(Errc::bad_argument, "no role is called '" + text + "'; the roles are " + known);
}

struct NewMemberOptions {
  NewMember member;
  std::vector<std::string> roles;
  std::string responsible;
  std::uint32_t days = 0;
};

Result<json> new_member(const Context& context, const NewMemberOptions& options) {
  TRY(const auto profile, context.profile());
  NewMember wanted = options.member;
  for (const std::string& text : options.roles) {
    TRY(wanted.roles.emplace_back(), read_role(text));
  }
  if (!wanted.software.empty()) {
    wanted.kind = ledger::MemberKind::system;
    TRY(const auto members, read_members(context));
    TRY(wanted.responsible, find_member(members, options.responsible));
  }
  constexpr TimeMs kNoEnd{253'402'300'799'000};  // 9999-12-31
  wanted.valid_to = options.days == 0 ? kNoEnd : now_ms() + options.days * kMemberDayMs;
  TRY(const auto request, make_member(profile, wanted));
  name_member(profile, request.member.id, name_of_request(wanted.files));
  return json{{"member", request.member.id.hex()},
              {"request", wanted.files + ".request.json"},
              {"profile", wanted.files + ".json"}};
}

void add_new(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand(
      "new",
      "Make the keys and the profile of a user or service account, and a request to enrol them");
  auto* options = add_action<NewMemberOptions>(
      *command, context, new_member,
      "{profile}: keys and profile\n"
      "{request}: give it to the security administrator, who runs 'baolian member enrol'\n");
  command->add_option("files", options->member.files, "path without ending")->required();
  command->add_option("--role", options->roles, "what the user may do")->required();
  command->add_option("--program", options->member.software,
                      "name and version, if it is a service account");
  command->add_option("--responsible", options->responsible,
                      "the person in charge of a service account");
  command->add_option("--days", options->days, "how long the user is valid; without it: no end")
      ->check(CLI::Range(1, 36500));
  command->add_option("--passphrase-file", options->member.passphrase_file,
                      "for scripts: the user's own file with the passphrase");
  command->footer(
      "A person runs it on their own computer, and types a passphrase that is not stored.\n"
      "Service accounts, and users of a trial network, get a passphrase in a file.\n"
      "--profile is any profile of the same institution; only its addresses are used.\n"
      "Examples:\n"
      "  baolian --profile doctor-1.json member new doctor-2 --role clinician\n"
      "  baolian --profile security.json member enrol doctor-2.request.json");
}

Result<json> enrol_member(const Context& context, const std::string& file,
                          const std::string& name) {
  TRY(const MemberRequest request, read_member_request(file));
  TRY(const Profile profile, context.profile());
  TRY(json answer, send_signed(context, contracts::MembershipEnrolMember{{}, request.member}));
  answer["member"] = request.member.id.hex();
  for (const ledger::Role role : request.member.roles) {
    answer["roles"].push_back(std::string(enum_name(role)));
  }
  name_member(profile, request.member.id, name.empty() ? name_of_request(file) : name);
  return answer;
}

void add_enrol(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("enrol", "Add a user, as security administrator");
  const auto file = add_required(*command, "request", "by 'baolian member new'");
  const auto name = add_optional(
      *command, "--name", "for 'member list' on this computer; default: the name of the file");
  command->callback([&context, file, name] {
    show(context, enrol_member(context, *file, *name), [](const json& done) {
      fmt::print("user {} is enrolled in block {} as {}\n", short_id(done["member"]),
                 number_at(done, "height"), listed(done["roles"]));
    });
  });
}

Result<void> check_suspension(const Context& context, const json& answer, const MemberId& member,
                              bool is_confirmed) {
  const auto genesis = context.genesis();
  const auto objection = node::objection_to_suspension(answer, member, now_ms(),
                                                       genesis ? genesis->utc_offset_minutes : 0);
  if (!objection || (objection->may_confirm && is_confirmed)) return ok();
  return fail(Errc::bad_argument,
              objection->why.en + (objection->may_confirm ? ", or repeat with --confirm" : ""));
}

void add_name(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand(
      "name", "Give a user a name that your node keeps, as security administrator");
  command->footer(
      "The console shows it; the chain does not get it.\n\nExample:\n  baolian member name "
      "3f2a91c4 'Claims desk 2'");
  const auto id = add_required(*command, "member", "its name or the first digits of its id");
  const auto name = add_required(*command, "name", "at most 128 bytes");
  on_run(*command, context, [&context, id, name]() -> Result<void> {
    TRY(const auto members, read_members(context));
    TRY(const auto member, find_member(members, *id));
    show(context, context.post("/v1/members/" + member.hex() + "/name", {{"name", *name}}),
         "the user is called {name}\n");
    return ok();
  });
}

void add_suspend(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand(
      "suspend",
      "End a membership at once, as security administrator: of a person who leaves, or "
      "whose keys were lost or stolen");
  command->footer(
      "Phones and keys of persons that this user registered stop too, until a data officer runs\n"
      "'baolian consent take-over-keys'.\n\nExample:\n  baolian member suspend 3f2a91c4");
  const auto id = add_required(*command, "member", "its name or the first digits of its id");
  const auto is_confirmed =
      add_switch(*command, "--confirm", "also if no administrator remains after a year");
  on_run(*command, context, [&context, id, is_confirmed]() -> Result<void> {
    TRY(const auto members, read_members(context));
    TRY(const auto member, find_member(members, *id));
    TRY(check_suspension(context, members, member, *is_confirmed));
    show(context, send_signed(context, contracts::MembershipSuspendMember{{}, member}), kDoneText);
    return ok();
  });
}

/// Says nothing if the node does not answer.
void warn_if_not_rotated(const Context& context, const Profile& profile) {
  auto client = context.connect();
  if (!client) return;
  const auto status = client->request_json("GET", "/v1/status");
  if (status || status.error().code != Errc::not_authorized) return;
  fmt::print(stderr,
             "warning: the chain does not have the new keys yet, so the node refuses you until "
             "'member rotate-key' has run. The old keys are in {}.old\n",
             profile.keystore_file);
}

Result<json> request_new_keys(const Context& context, const std::string& file) {
  TRY(const Profile profile, context.profile());
  if (file.empty()) return fail(Errc::bad_argument, "name a file with --request");
  TRY(const MemberRequest request, make_next_keys(profile));
  TRY(write_member_request(file, request));
  return json{{"request", file}};
}

Result<json> use_new_keys(const Context& context) {
  TRY(const Profile profile, context.profile());
  TRY(take_next_keystore(profile.keystore_file));
  warn_if_not_rotated(context, profile);
  return json{{"keystore", profile.keystore_file}};
}

void add_new_keys(CLI::App& group, Context& context) {
  auto file = std::make_shared<std::string>();
  auto finish = std::make_shared<bool>(false);
  auto* command = group.add_subcommand("new-keys", "Make new keys for the profile's own user");
  auto* output = command->add_option("--request", *file, "where to write the request");
  command->add_flag("--finish", *finish, "after 'member rotate-key': use the new keys")
      ->excludes(output);
  command->footer(
      "Example:\n"
      "  baolian --profile doctor-1.json member new-keys --request doctor-1.keys.json\n"
      "  baolian --profile security.json member rotate-key doctor-1.keys.json\n"
      "  baolian --profile doctor-1.json member new-keys --finish");
  command->callback([&context, file, finish] {
    if (*finish) return show(context, use_new_keys(context), "the new keys are in use\n");
    show(context, request_new_keys(context, *file),
         "{request}: give it to the security administrator\n");
  });
}

void add_rotate(CLI::App& group, Context& context) {
  auto* command =
      group.add_subcommand("rotate-key", "Replace the keys of a user, as security administrator");
  const auto file = add_required(*command, "request", "by 'baolian member new-keys'");
  const auto stolen = add_switch(
      *command, "--stolen", "the old key ends at once; otherwise it is valid for ten minutes more");
  command->callback([&context, file, stolen] {
    const auto request = read_member_request(*file);
    if (!request) return context.failed(request.error());
    const ledger::Member& member = request->member;
    show(context,
         send_signed(context,
                     contracts::MembershipRotateKey{
                         {}, member.id, member.signing_key, member.encryption_key, *stolen}),
         kDoneText);
  });
}

}  // namespace

void add_member_commands(CLI::App& app, Context& context) {
  auto* group = add_group(app, "member", "Users and service accounts of your institution");
  auto* list = group->add_subcommand("list", "Users with roles and validity");
  list->callback([&context] { show(context, read_members(context), print_own_members); });
  add_new(*group, context);
  add_enrol(*group, context);
  add_name(*group, context);
  add_suspend(*group, context);
  add_login_file(*group, context);
  add_new_keys(*group, context);
  add_rotate(*group, context);
  add_program_renewal(*group, context);
}

}  // namespace baolian::cli
