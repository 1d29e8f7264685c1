/// The catalogue of messages: the details and the Chinese text of an error. See README.md.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <span>
#include <string>
#include <string_view>

namespace baolian::messages {

struct Cause {
  std::string_view pattern;
  std::string_view chinese;
};

std::span<const Cause> causes();

/// The values that the message's cause names, such as {"open_fen": 1620000}. Can be empty.
nlohmann::json details_of(std::string_view message);

/// The text of the message's cause, or else that of its code. Empty if neither is known.
std::string in_chinese(std::string_view code, std::string_view message);

/// For what the parser of a command line says.
std::string usage_in_chinese(std::string_view message);

}  // namespace baolian::messages
