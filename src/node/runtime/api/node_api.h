/// The routes that Api answers itself.
#pragma once

#include "node/runtime/api/write_receipt.h"

namespace baolian::node::v1 {

constexpr Route unsigned_get(std::string_view path, std::string_view summary) {
  return {.method = "GET",
          .path = path,
          .summary = summary,
          .roles = kAnyMember,
          .retry = Retry::runs_again};
}

struct CheckRunning {
  static constexpr Route kRoute = unsigned_get("/healthz", "Whether the process runs.");
  using In = NoInputs;
  RECORD(Out, (bool, ok, "always true"));
};

struct CheckReady {
  static constexpr Route kRoute = unsigned_get("/readyz", "Whether a claim can be filed now.");
  using In = NoInputs;
  RECORD(Out,
      (bool, ready, "if false, the status is 503"),
      (std::string, reason, "a code, such as behind"),
      (std::string, message, "what is wrong"),
      (std::string, what_to_do, "for the administrator"));
};

struct ShowVersion {
  static constexpr Route kRoute = unsigned_get("/version", "The version of the program.");
  using In = NoInputs;
  RECORD(Out,
      (std::string, version, "such as 0.5.0"),
      (std::string, commit, "of its source"));
};

struct ShowOpenApi {
  static constexpr Route kRoute = unsigned_get("/openapi.json", "This document.");
  using In = NoInputs;
  using Out = AnyObject;
};

struct ListRoutes {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/routes",
      .summary = "All routes that need a signature.",
      .roles = kAnyMember,
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  using In = NoInputs;
  RECORD(Row,
      (std::string, method, "GET or POST"),
      (std::string, path, "a star matches one segment"),
      (std::string, summary, "what it does"),
      (bool, records_access, "the access is recorded"),
      (bool, allows_token, "a token may list it"),
      (std::vector<NamedRole>, roles, "a user needs one of them"));
  RECORD(Out, (std::vector<Row>, routes, "this one first"));
};

}  // namespace baolian::node::v1
