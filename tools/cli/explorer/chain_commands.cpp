#include "cli/explorer/chain_commands.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <CLI/CLI.hpp>

#include "cli/runtime/output.h"
#include "formats/input/table.h"
#include "node/interfaces/explorer/explorer_api.h"

namespace baolian::cli {
namespace {

void print_chain_rest(std::optional<std::uint64_t> from) {
  if (from) fmt::print("continue with --from {}\n", *from);
}

void print_chain_blocks(const std::vector<v1::ChainBlock>& blocks) {
  input::Table table({{"height", input::Align::right}, {"time"}, {"operations"}, {"hash"}});
  for (const v1::ChainBlock& one : blocks) {
    table.add_row({std::to_string(one.height.value),
                   one.time_ms ? iso_time(one.time_ms->value) : "",
                   one.operation_count ? std::to_string(*one.operation_count) : "not on this node",
                   one.hash ? one.hash->hex() : ""});
  }
  fmt::print("{}", table.text());
}

void print_chain_operations(const std::vector<v1::ChainOperation>& operations) {
  input::Table table({{"height"}, {"leaf"}, {"operation"}, {"sent by"}, {"outcome"}});
  for (const v1::ChainOperation& one : operations) {
    table.add_row({std::to_string(one.height.value), std::to_string(one.leaf), one.title.en,
                   one.sender_name, one.is_applied ? "recorded" : "rejected"});
  }
  if (!operations.empty()) fmt::print("{}", table.text());
}

void print_chain_block(const v1::ShowChainBlock::Out& out) {
  print_chain_blocks({out.block});
  if (out.certified_at) {
    fmt::print("certified at height {} by {} of {} validators: {}\n", out.certified_at->value,
               out.signers.size(), out.validators,
               input::printable(fmt::format("{}", fmt::join(out.signers, ", "))));
  }
  print_chain_operations(out.operations);
  if (out.withheld > 0) fmt::print("operations that you may not see: {}\n", out.withheld);
  print_chain_rest(out.next_from);
}

void print_chain_found(const v1::SearchChain::Out& out) {
  if (out.block) fmt::print("block {0}; see: baolian chain block {0}\n", out.block->value);
  if (out.institution_name) fmt::print("belongs to {}\n", input::printable(*out.institution_name));
  print_chain_operations(out.operations);
  if (!out.block && !out.institution_name && out.operations.empty()) {
    fmt::print("found nothing that you may see{}\n", out.next_from ? " so far" : "");
  }
  if (out.searched_down_to)
    fmt::print("INCOMPLETE: blocks below {} are not searched yet\n", out.searched_down_to->value);
  if (out.lacks_blocks) fmt::print("INCOMPLETE: this node lacks older blocks; ask another node\n");
  print_chain_rest(out.next_from);
}

/// Prints the answer with whole ids, because the search needs all digits.
template <typename Route, typename Print>
typename Route::In* add_chain_action(CLI::App& command, Context& context, Print print) {
  const auto in = std::make_shared<typename Route::In>();
  on_run(command, context, [&context, in, print] {
    const auto answer = context.call<Route>(*in);
    show(context, answer, [&](const nlohmann::json&) { print(v1::answer_of<Route>(*answer)); });
    return ok();
  });
  return in.get();
}

}  // namespace

void add_chain_commands(CLI::App& app, Context& context) {
  CLI::App* group = add_group(app, "chain", "Chain explorer: blocks, operations and signers");
  const auto add = [&](const char* name, const char* what, const char* example) {
    return group->add_subcommand(name, what)
        ->footer(fmt::format("Example:\n  baolian chain {} {}", name, example));
  };
  CLI::App* command = add("blocks", "The newest blocks", "--from 120");
  auto* list = add_chain_action<v1::ListChainBlocks>(*command, context, [](const auto& out) {
    print_chain_blocks(out.blocks);
    print_chain_rest(out.next_from);
  });
  command->add_option("--from", list->from, "the highest block to list");

  command = add("block", "A block with its signers and operations", "12");
  auto* block = add_chain_action<v1::ShowChainBlock>(*command, context, print_chain_block);
  command->add_option("height", block->height, "default: the newest");
  command->add_option("--from", block->from, "the first leaf to list");

  command = add("operation", "An operation in words; 'audit operation' proves it", "12 0");
  const auto language = std::make_shared<std::string>("en");
  auto* operation =
      add_chain_action<v1::ShowChainOperation>(*command, context, [language](const auto& out) {
        const auto text = [&](const v1::ChainWords& words) {
          return input::printable(*language == "zh" ? words.zh : words.en);
        };
        for (const auto& line : out.summary)
          fmt::print("{}: {}\n", text(line.name), text(line.value));
        for (const auto& fact : out.facts) fmt::print("  {}\n", text(fact));
      });
  command->add_option("height", operation->height, "of its block")->required();
  command->add_option("leaf", operation->leaf, "position in the block, from 0")->required();
  command->add_option("--language", *language, "zh or en")->check(CLI::IsMember({"zh", "en"}));

  command = add("search", "Find a block or operations by height, hash or id", "12");
  auto* search = add_chain_action<v1::SearchChain>(*command, context, print_chain_found);
  command->add_option("text", search->text, "a height, or all digits of a hash or id")->required();
  command->add_option("--from", search->from, "continues a search, as its answer says");
}

}  // namespace baolian::cli
