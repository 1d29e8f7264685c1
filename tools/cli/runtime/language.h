#pragma once

#include <cstdlib>
#include <string_view>

namespace baolian::cli {

/// Whether the person at the terminal reads Chinese. The first variable that is set decides, in
/// the order of POSIX.
inline bool is_chinese() {
  for (const char* name : {"LC_ALL", "LC_MESSAGES", "LANG"}) {
    const char* value = std::getenv(name);
    if (value != nullptr && *value != '\0') {
      return std::string_view(value).starts_with("zh");
    }
  }
  return false;
}

}  // namespace baolian::cli
