#include "cli/persons/notice_commands.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <CLI/CLI.hpp>
#include <cstdio>
#include <filesystem>

#include "cli/persons/person_file.h"
#include "cli/persons/person_key.h"
#include "core/file.h"
#include "formats/input/table.h"
#include "node/interfaces/notices/notice_api.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

struct NoticeOptions {
  std::string person;
  std::string person_file;
  std::string kind;
  std::uint64_t limit = 100;
  std::string output;
  std::string reference;
  KeyOptions key;

  bool names_person() const { return !person.empty() || !person_file.empty(); }
};

std::vector<Hash> notice_ids(const json& answer) {
  std::vector<Hash> out;
  for (const json& one : answer.at("notices")) {
    if (const auto id = Hash::from_hex_text(exact_text_at(one, "notice"))) out.push_back(*id);
  }
  return out;
}

Result<json> waiting_notices(Context& context, const NoticeOptions& options) {
  if (!options.names_person()) {
    v1::ListNotices::In page{.limit = options.limit};
    if (!options.kind.empty()) page.kind = enum_from_name<node::NoticeKind>(options.kind);
    return context.call<v1::ListNotices>(page);
  }
  v1::ReadNotices::In in;
  TRY(in.person.emplace().value, read_one_person(context, options.person, options.person_file));
  return context.call<v1::ReadNotices>(in);
}

void print_notice_texts(const json& answer) {
  for (const json& one : answer.at("notices")) {
    print_printable("致：" + exact_text_at(one, "recipient") + "\n" + exact_text_at(one, "text"));
    fmt::print("\n");
  }
  if (answer.at("notices").empty()) fmt::print("no notice waits for this person here\n");
}

void print_waiting_notices(const json& answer) {
  if (!answer.contains("waiting")) return print_notice_texts(answer);
  const std::string table = member_table(
      answer, "notices", {{"kind", "kind"}, {"person", "person"}, {"waits since", "since_ms"}});
  fmt::print("{}listed: {}; waiting in all: {}\n", table, answer.at("notices").size(),
             number_at(answer, "waiting"));
}

/// Before the delivery is recorded, because the node keeps no text afterwards.
Result<void> put_out_notices(const Context& context, const json& texts, const std::string& file) {
  if (!file.empty()) {
    std::string pages;
    for (const json& one : texts.at("notices"))
      pages += text_at(one, "recipient") + "\n\n" + exact_text_at(one, "text") + "\f";
    return files::create_file(std::filesystem::absolute(file).string(), as_bytes(pages));
  }
  if (!context.json) print_notice_texts(texts);
  if (std::fflush(stdout) == 0) return ok();
  return fail(Errc::io_failed, "the notices cannot be printed, so they still wait");
}

Result<json> hand_over_notices(Context& context, const NoticeOptions& options) {
  if (!options.names_person() && options.kind.empty()) {
    return fail(Errc::bad_argument, "name the person with --person, or the notices with --kind");
  }
  TRY(json out, waiting_notices(context, options));
  if (out.at("notices").empty()) return json{{"notices", json::array()}, {"delivered", 0}};
  if (!options.names_person()) {
    TRY(out, context.call<v1::ReadNotices>({.notices = notice_ids(out)}));
  }
  TRY(put_out_notices(context, out, options.output));
  TRY(const json recorded,
      context.call<v1::DeliverNotices>({.notices = notice_ids(out), .form = options.reference}));
  out["delivered"] = number_at(recorded, "delivered");
  return out;
}

Result<json> read_own_notices(Context& context, const NoticeOptions& options) {
  TRY(Profile profile, context.profile());
  profile.member = {};
  profile.keystore_file = options.key.file;
  profile.passphrase_file = options.key.passphrase_file;
  TRY(ApiClient client, ApiClient::connect(profile, context.timeout_ms));
  TRY(json out, client.call<v1::MyNotices>({}));
  TRY(put_out_notices(context, out, ""));
  if (!out.at("notices").empty())
    TRY(client.call<v1::ConfirmMyNotices>({.notices = notice_ids(out)}));
  return out;
}

/// Returns the option --kind.
CLI::Option* add_notice_choice(CLI::App& command, NoticeOptions& options) {
  const auto names = enum_names(node::NoticeKind{});
  add_person_options(command, options.person, options.person_file);
  command.add_option("--limit", options.limit, "without a person: at most so many; default 100")
      ->check(CLI::Range(std::uint64_t{1}, v1::kNoticesAtOnce));
  const std::vector<std::string> kinds(names.begin() + 1, names.end());
  return command
      .add_option("--kind", options.kind,
                  fmt::format("the oldest notices of this kind: {}", fmt::join(kinds, ", ")))
      ->check(CLI::IsMember(kinds).description(""))
      ->excludes("--person", "--person-file");
}

}  // namespace

void add_notice_commands(CLI::App& app, Context& context) {
  auto* group = add_group(app, "notice", "Notices to persons that no adapter has delivered");
  auto* list = group->add_subcommand("list", "Notices that wait");
  list->footer(
      "With a person it shows the texts. It delivers nothing.\n\nExamples:\n"
      "  baolian notice list --kind erasure\n  baolian notice list --person-file -");
  add_notice_choice(
      *list, *add_action<NoticeOptions>(*list, context, waiting_notices, print_waiting_notices));

  auto* give = group->add_subcommand("deliver", "Print notices, and record them as delivered");
  give->footer(
      "At the counter, check the person's identity first. For the post, each page of the file\n"
      "begins with its person's number. Delivery starts the two days to object to an erasure.\n\n"
      "Examples:\n  baolian notice deliver --person-file - --reference 领取单-0012\n"
      "  baolian notice deliver --kind erasure --output notices.txt --reference 挂号-1228");
  auto* options =
      add_action<NoticeOptions>(*give, context, hand_over_notices, [](const json& answer) {
        print_filled(answer, "notices recorded as delivered: {delivered:d}\n");
      });
  auto* output = give->add_option("--output", options->output, "a new file, readable by you only");
  add_notice_choice(*give, *options)->needs(output);
  give->add_option("--reference", options->reference,
                   "number of the signed receipt or of the posting list");

  auto* own = app.get_subcommand("my")->add_subcommand("notices", "Notices that wait for me");
  own->footer(
      "They then count as delivered, and are not shown again.\n\nExample:\n"
      "  baolian my notices --person-key my.key --key-passphrase-file words.txt");
  add_action<NoticeOptions>(*own, context, read_own_notices, [](const json&) {
  })->key.add_to(*own, "--person-key");
  own->get_option("--person-key")->required();
}

}  // namespace baolian::cli
