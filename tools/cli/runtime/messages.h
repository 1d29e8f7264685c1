#pragma once

#include <string_view>

namespace baolian::cli {

/// What happened and what to do. Empty for a code that only a newer node knows.
inline std::string_view chinese_message(std::string_view code) {
  struct Message {
    std::string_view code;
    std::string_view text;
  };
  static constexpr Message kMessages[] = {
#define MESSAGE(name, happened, advice) {#name, happened advice},
#include "messages_zh.def"
#undef MESSAGE
  };
  for (const Message& message : kMessages) {
    if (message.code == code) return message.text;
  }
  return {};
}

}  // namespace baolian::cli
