/// The operator's log on stderr: one line per event, as text or (log_json) as a JSON object.
#pragma once

#include <string>
#include <string_view>

#include "node/runtime/base/config.h"

namespace baolian::node {

/// Installs the log of this configuration as spdlog's default logger.
void set_up_log(const Config& config);
/// Changes the level of the running log: trace, debug, info, warn or error.
void set_log_level(const std::string& level);

/// For programs that do not know spdlog.
void log_info(std::string_view text);
void log_warning(std::string_view text);
/// Why the process ends. Written at every log level.
void log_fatal(std::string_view text);

/// The text as it stands between the quotes of a JSON string. Invalid UTF-8 bytes are replaced.
std::string json_escaped(std::string_view text);

}  // namespace baolian::node
