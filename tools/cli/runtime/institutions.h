/// Institutions as people name them.
#pragma once

#include <string>

#include "cli/runtime/client.h"

namespace baolian::cli {

/// The institution with this id, this name on the chain now, or this short name: "insurer-a" of a
/// profile insurer-a-adjuster.json beside the own one. Asks the profile's node. Returns:
/// Errc::not_found with the names that exist; Errc::bad_argument if several fit.
Result<InstitutionId> find_institution(const Context& context, const std::string& text);

}  // namespace baolian::cli
