#include "cli/runtime/sender_commands.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>

#include "cli/runtime/route_command.h"
#include "cli/runtime/table_options.h"
#include "node/runtime/senders/senders.h"
#include "node/runtime/senders/senders_api.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

struct SaveSenderOptions {
  std::string name;
  std::string file;
  std::string member;
  std::string purpose;
  input::TableChoices choices;
};

Result<json> send_sender(const Context& context, const SaveSenderOptions& options) {
  const input::TableChoices& choices = options.choices;
  v1::SaveSender::In in{.name = options.name, .encoding = choices.encoding};
  if (!options.member.empty()) {
    TRY(in.member, v1::id_or_zeros<MemberId>(options.member, "member"));
  }
  const bool has_layout = !(choices.columns + choices.rows + choices.sheet).empty();
  if (has_layout == options.file.empty()) {
    return fail(
        Errc::bad_argument,
        "--columns, --rows and --sheet are saved for one heading; give them together with a "
        "file that has it");
  }
  if (has_layout) {
    TRY(const node::TableFile file, node::TableFile::of_path(options.file));
    TRY(const json known, context.call<v1::ListSenders>({.name = options.name}));
    input::TableChoices of_sample = choices;
    if (of_sample.encoding.empty())
      of_sample.encoding =
          node::encoding_of_sender(v1::answer_of<v1::ListSenders>(known).senders, options.name);
    TRY(std::vector<std::string> heading, node::heading_of_sample(file.open, of_sample));
    in.layout = {std::move(heading), choices.columns, choices.rows, choices.sheet, options.purpose};
  }
  return context.call<v1::SaveSender>(in);
}

void print_sender(const json& sender) {
  fmt::print("{}\n", text_at(sender, "name"));
  if (!exact_text_at(sender, "encoding").empty()) print_filled(sender, "  --encoding {encoding}\n");
  for (const json& member : sender.at("members")) fmt::print("  for user {}\n", short_id(member));
  for (const json& layout : sender.at("layouts")) {
    fmt::print("  heading {}: --for {}", listed(layout.at("heading")), text_at(layout, "purpose"));
    for (const char* const option : {"columns", "rows", "sheet"}) {
      if (!exact_text_at(layout, option).empty())
        fmt::print(" --{} {}", option, text_at(layout, option));
    }
    fmt::print("\n");
  }
}

void print_senders(const json& answer) {
  if (answer.at("senders").empty()) fmt::print("no sender is saved\n");
  for (const json& sender : answer.at("senders")) print_sender(sender);
}

}  // namespace

Result<v1::Sender> saved_sender(const Context& context, const std::string& name) {
  TRY(const Profile profile, context.profile());
  const auto answer = context.call<v1::ListSenders>({.name = name});
  // A node of release 0.4 has no senders.
  if (!answer && answer.error().code == Errc::not_found && name.empty()) return v1::Sender{};
  if (!answer) return answer.error();
  return node::choose_sender(v1::answer_of<v1::ListSenders>(*answer).senders, name, profile.member);
}

Result<input::TableChoices> with_sender(const Context& context, input::TableChoices given,
                                        const input::OpenTable& file, std::string_view purpose) {
  TRY(const v1::Sender sender, saved_sender(context, given.sender));
  return node::with_saved_choices(std::move(given), sender, file, purpose);
}

void add_sender_commands(CLI::App& app, Context& context) {
  CLI::App& group = *add_group(app, "sender", "Keep the options for the files of a sender");

  CLI::App& save = *group.add_subcommand("save", "Store options for a sender's files at the node");
  save.footer(
      "--columns, --rows and --sheet apply to tables with the heading of FILE and the purpose "
      "--for.\n"
      "--encoding applies to all of the sender's lists, bills and logs.\n"
      "Commands apply them with --sender NAME, or by default for --member.\n"
      "For syslog, NAME is the host in the header; for a log adapter, its system.\n\n"
      "Examples:\n  baolian sender save bank paid.csv --for received --columns ignore=F --rows "
      "D=成功\n"
      "  baolian sender save his --encoding GB18030 --member 5c1e9a02");
  auto* options = add_action<SaveSenderOptions>(save, context, send_sender, print_sender);
  save.add_option("name", options->name, "of the sender")->required();
  save.add_option("file", options->file, "one of its tables; only the heading is stored");
  add_table_options(save, options->choices, {"number"});
  save.add_option(
      "--for", options->purpose,
      "import, enrol, agreed, received, end, deaths, unpaid, no_consent, balances, payee,\n"
      "or log (access logs and visits)");
  save.add_option("--member", options->member, "whose files are this sender's by default");

  add_command<v1::ListSenders>(
      group, context,
      {"list", "The senders and their options", "Example: baolian sender list", kNoOptions},
      print_senders);

  add_command<v1::RemoveSender>(
      group, context,
      {"remove",
       "Forget the options of a sender",
       "Example: baolian sender remove bank",
       {{"name"}}},
      [](const json& done) {
        fmt::print("{}\n", done.at("removed") == true ? "removed" : "there is no such sender");
      });
}

}  // namespace baolian::cli
