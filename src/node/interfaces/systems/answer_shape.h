/// The notation in which a route declares its answer (ApiRoute::answer): members, separated by
/// spaces.
///
///   "claim payout_fen?:int next:text|null items:[{name fen:int}] ...Written"
///
///   name                  a text
///   name:TYPE             text, int, real, bool, null, object (any members) or any
///   name?:TYPE            the member may be missing
///   name:TYPE "words"     with a description, as api::members_of() writes it
///   [TYPE]  {MEMBERS}     a list, an object
///   {*:TYPE}              an object whose other members have any names
///   'paid'|'open'|null    one of these; api::shape_of<Enum>() gives the names of an enum
///   Claim=TYPE            gives the type a name, by which all routes can use it
///   ...Claim  ...Claim?   all members of that object; with "?", each may be missing
///
/// It is a text because nested initializers of this size take long to compile.
#pragma once

#include <nlohmann/json.hpp>
#include <set>
#include <string>
#include <vector>

#include "core/result.h"

namespace baolian::node {

struct Shape {
  std::string owner;  ///< "GET /v1/claims"
  std::string members;
};

/// JSON Schemas, as in an OpenAPI document.
struct Schemas {
  nlohmann::json by_owner = nlohmann::json::object();
  nlohmann::json by_name = nlohmann::json::object();

  /// Returns: Errc::internal with the owner and the place of a mistake.
  static Result<Schemas> read(const std::vector<Shape>& shapes);
  /// One sentence for each member that is wrong, missing or not declared. They contain no values.
  std::set<std::string> misfits(const std::string& owner, const nlohmann::json& answer) const;
};

/// The named types that routes of several files use.
Shape shared_shapes();

}  // namespace baolian::node
