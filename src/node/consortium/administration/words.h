/// Sentences that the command line prints in English and the console shows in either language.
#pragma once

#include <fmt/format.h>

#include <string>
#include <string_view>
#include <type_traits>

#include "core/codec.h"

namespace baolian::node {

struct Words {
  std::string en;
  std::string zh;

  bool empty() const { return en.empty(); }
  FIELDS(Words){FIELD(en, at_most(65'536), "English"), FIELD(zh, at_most(65'536), "Chinese")};
};

inline Words operator+(const Words& a, const Words& b) { return {a.en + b.en, a.zh + b.zh}; }

template <typename T>
const auto& in_language([[maybe_unused]] std::string Words::*language, const T& value) {
  if constexpr (std::is_same_v<T, Words>) {
    return value.*language;
  } else {
    return value;
  }
}

template <typename T>
using TextOf = std::conditional_t<std::is_same_v<T, Words>, std::string, T>;

/// As fmt::format() for both languages. A value of type Words appears in the sentence's language.
template <typename... Values>
Words words(fmt::format_string<const TextOf<Values>&...> en,
            fmt::format_string<const TextOf<Values>&...> zh, const Values&... values) {
  return {fmt::format(en, in_language(&Words::en, values)...),
          fmt::format(zh, in_language(&Words::zh, values)...)};
}

/// A message that the node has only in English, as its log has it.
inline Words untranslated(const std::string& text) { return {text, text}; }

/// Why an administrator should not sign something that the chain would accept.
struct Objection {
  Words why;
  bool may_confirm = false;

  FIELDS(Objection){
      FIELD(why, "the harm"),
      FIELD(may_confirm, "whether the administrator may sign after a second confirmation"),
  };
};

}  // namespace baolian::node
