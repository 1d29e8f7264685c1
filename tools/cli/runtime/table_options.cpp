#include "cli/runtime/table_options.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <CLI/CLI.hpp>

namespace baolian::cli {

void add_table_options(CLI::App& command, input::TableChoices& choices,
                       const std::vector<std::string_view>& meanings) {
  std::string columns = "ignore=D leaves a column out";
  if (!meanings.empty()) columns += fmt::format("; {}=C says what one means", meanings[0]);
  if (meanings.size() > 1) columns += fmt::format(":\n{}", fmt::join(meanings, ", "));
  command.add_option("--columns", choices.columns, columns)->join(',');
  command
      .add_option("--rows", choices.rows,
                  "D=成功 takes only rows with this text; ignore=5-9, use=4;\n"
                  "hidden= and struck= use or ignore; heading=3 or 2-3")
      ->join(',');
  command.add_option("--sheet", choices.sheet, "of a workbook: its number or title");
  add_encoding_option(command, choices.encoding);
}

void add_encoding_option(CLI::App& command, std::string& encoding) {
  command.add_option("--encoding", encoding,
                     "of a text without a byte-order mark, such as GB18030");
}

void add_sender_option(CLI::App& command, std::string& sender) {
  command.add_option("--sender", sender,
                     "applies what 'sender save' stored; default: your sender's");
}

}  // namespace baolian::cli
