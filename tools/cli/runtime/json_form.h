/// Files that hold one value in its JSON form (ledger/json.h).
#pragma once

#include <string>

#include "cli/runtime/client.h"
#include "ledger/json.h"

namespace baolian::cli {

/// Returns: the errors of reading JSON, with the file's name.
template <typename T>
Result<T> read_form(const std::string& path, std::size_t bytes_max) {
  TRY(const std::string text, read_json_file(path, bytes_max));
  TRY(const ledger::Json parsed, ledger::parse_json_text(text, {.bytes_max = bytes_max}));
  auto out = ledger::from_json_form<T>(parsed);
  if (!out) return fail(out.error().code, path + ": " + out.error().context);
  return out;
}

template <typename T>
Result<void> write_form(const std::string& path, const T& value) {
  return write_text_file(path, ledger::json_text(ledger::to_json_form(value)) + "\n");
}

}  // namespace baolian::cli
