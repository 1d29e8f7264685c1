#include "cli/interfaces/token_commands.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>

#include "cli/runtime/member_names.h"
#include "cli/runtime/route_command.h"
#include "node/interfaces/systems/tokens_api.h"

namespace baolian::cli {
namespace {

struct NewToken {
  std::string member;
  std::string name;
  std::string to;
  std::vector<std::string> routes;
  std::vector<std::string> networks;
};

/// The id in the one row that has this name, or whose id begins with these digits.
Result<std::string> id_of_named_row(const nlohmann::json& rows, const char* id_name,
                                    const std::string& typed, const char* what) {
  constexpr std::size_t kDigitsMin = 8;
  std::vector<std::string> found;
  for (const auto& row : rows) {
    const std::string id = exact_text_at(row, id_name);
    const bool has_name = !typed.empty() && exact_text_at(row, "name") == typed;
    if (has_name || (typed.size() >= kDigitsMin && id.starts_with(typed))) found.push_back(id);
  }
  if (found.size() == 1) return found.front();
  return fail(found.empty() ? Errc::not_found : Errc::bad_argument,
              fmt::format("{0} {1}s have this name or id; take an id from `baolian {1} list`",
                          found.size(), what));
}

Result<nlohmann::json> ask_new_token(const Context& context, const NewToken& token) {
  TRY(nlohmann::json list, context.get("/v1/members"));
  TRY(const Profile profile, context.profile());
  auto names = member_names(profile);
  for (auto& row : list["members"]) {
    if (names[exact_text_at(row, "member")] == token.member) row["name"] = token.member;
  }
  TRY(const std::string member, id_of_named_row(list["members"], "member", token.member, "member"));
  return context.post("/v1/tokens", {{"member", member},
                                     {"name", token.name.empty() ? token.member : token.name},
                                     {"to", token.to},
                                     {"routes", token.routes},
                                     {"networks", token.networks}});
}

Result<nlohmann::json> ask_token_end(const Context& context, const std::string& typed) {
  TRY(ApiClient client, context.connect());
  TRY(const nlohmann::json list, client.request_list("/v1/tokens", "tokens"));
  TRY(const std::string id, id_of_named_row(list["tokens"], "id", typed, "token"));
  return client.call<v1::EndToken>(id, {});
}

void print_new_token(const nlohmann::json& made) {
  fmt::print("{}\nThis token is shown only once. Its id is {}.\n", exact_text_at(made, "token"),
             short_id(made["id"]));
}

void print_tokens(const nlohmann::json& list) {
  if (list["tokens"].empty()) fmt::print("no tokens\n");
  for (const auto& token : list["tokens"]) {
    const std::uint64_t used_ms = number_at(token, "last_used_ms");
    fmt::print("{}  ", short_id(token["id"]));
    print_filled(token, "{name}: {state}, last day {to}\n");
    fmt::print("  service account {}, from {}\n  {}\n  last used: {}; refused requests: {}\n",
               short_id(token["member"]), listed(token["networks"]), listed(token["routes"]),
               used_ms == 0 ? "never" : iso_time(used_ms), number_at(token, "refused"));
  }
}

}  // namespace

void add_token_commands(CLI::App& app, Context& context) {
  auto* group = add_group(app, "token", "Tokens for systems that do not sign their requests");

  auto* make = group->add_subcommand("new", "Make a token and show it once");
  make->footer(
      "Example:\n  baolian token new his --route 'POST /v1/discharges' --network 10.2.0.0/16 --to "
      "2027-06-30");
  auto* token = add_action<NewToken>(*make, context, ask_new_token, print_new_token);
  make->add_option("member", token->member, "name or id of the service account for which it stands")
      ->required();
  make->add_option("--name", token->name, "of the token; default: the service account");
  make->add_option("--route", token->routes, "method and path, with * for an id; repeatable")
      ->required();
  make->add_option("--network", token->networks, "IP address or range of the system; repeatable")
      ->required();
  make->add_option("--to", token->to, "last day, at most a year from today")->required();

  add_command<v1::ListTokens>(*group, context,
                              {"list", "The tokens of this node and their use",
                               "Example:\n  baolian token list", kNoOptions, "tokens"},
                              print_tokens);

  auto* end = group->add_subcommand("end", "End a token at once");
  end->footer("Example:\n  baolian token end his");
  auto* typed = add_action<std::string>(*end, context, ask_token_end, "token {id} is ended\n");
  end->add_option("token", *typed, "its name, or at least 8 digits of its id")->required();
}

}  // namespace baolian::cli
