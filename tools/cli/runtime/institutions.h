/// Institutions and products as people name them.
#pragma once

#include <string>

#include "cli/runtime/client.h"

namespace baolian::cli {

/// The institution with this id, this name on the chain now, or this short name: "insurer-a" of a
/// profile insurer-a-adjuster.json beside the own one. Asks the profile's node. Returns:
/// Errc::not_found with the names that exist; Errc::bad_argument with their ids if several fit.
Result<InstitutionId> find_institution(const Context& context, const std::string& text);

/// The same, but Errc::bad_argument for another kind of institution: its empty list would mislead.
Result<InstitutionId> find_insurer(const Context& context, const std::string& text);

/// The id of the product that has this Chinese or English name in one of its versions. Asks the
/// node and fails as find_institution() does.
Result<std::string> product_called(const Context& context, const std::string& name);

}  // namespace baolian::cli
