/// How the program shows the facts with which the node stopped a request.
#pragma once

#include <functional>
#include <nlohmann/json_fwd.hpp>
#include <string>

namespace baolian::cli {

/// Not set in programs that no person uses.
struct StopDialog {
  std::function<std::string(const nlohmann::json& task)> facts;
  /// Whether a person at a terminal reads this text and goes on.
  std::function<bool(const std::string& text)> is_accepted;
};
void use_stop_dialog(StopDialog dialog);

}  // namespace baolian::cli
