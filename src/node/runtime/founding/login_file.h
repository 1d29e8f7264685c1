/// The file with which a member signs in to the console (docs/start.md). It names chain,
/// institution and node, and contains an encrypted keystore.
#pragma once

#include <string>
#include <string_view>

#include "core/bytes.h"
#include "core/result.h"

namespace baolian::node {

/// With the profile's own keystore. Returns: Errc::not_found, io_failed, config_invalid.
Result<std::string> login_file_text(const std::string& profile_path);

/// With the given keystore. The login is named after the path. Returns: Errc::config_invalid.
Result<std::string> login_file_text(const std::string& profile_path, std::string_view profile_text,
                                    BytesView keystore);

}  // namespace baolian::node
