/// The routes with which an administrator manages tokens (docs/integrate/api.md, "Tokens").
#pragma once

#include "node/runtime/api/typed_route.h"
#include "node/runtime/store/tables.h"

namespace baolian::node::v1 {

struct MakeToken {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/tokens",
      /// Write a route as `GET /v1/claims/*`, and a network as `10.2.0.0/16` or as one address.
      /// Only routes with `allows_token` in `GET /v1/routes` are allowed. The node stores only the
      /// token's hash. A restore brings no tokens back, because an administrator may have ended
      /// them since. The chain names the token's user for an access. For other writes it names
      /// the institution, and the staff log names the user (`token use`).
      .summary = "Makes a token for a system. It is shown only once.",
      .roles = {Role::security_admin},
      .retry = Retry::runs_again,  // the answer is a secret
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (MemberId, member, "the service account for which it stands", .is_required = true),
      (std::string, name, "for people; 1 to 128 bytes", .is_required = true),
      (std::vector<std::string>, routes, "1 to 64 that it may call", .is_required = true),
      (std::string, to, "its last day, in 366 days at most", .is_required = true),
      (std::vector<std::string>, networks, "1 to 64 addresses or ranges from which it may come",
       .is_required = true));
  RECORD(Out,
      (TokenId, id, "names it in lists"),
      (std::string, token, "the secret, which the node does not keep"));
};

RECORD(ShownToken,
    (TokenId, id, "its id"),
    (std::string, name, "for people"),
    (MemberId, member, "the service account for which it stands"),
    (std::vector<std::string>, routes, "that it may call"),
    (std::vector<std::string>, networks, "from which it may come"),
    (std::string, to, "its last day"),
    (OneOf<"valid|expired|ended">, state, "ended: by an administrator"),
    (TimeMs, created_ms, "by this node's clock"),
    (TimeMs, last_used_ms, "0: never"),
    (std::uint64_t, refused, "requests that had this token and broke one of its limits"));
using NamedToken = Named<"Token", ShownToken>;

struct ListTokens {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/tokens",
      /// `last_used_ms` is 0 for an unused token. `refused` counts the requests outside the
      /// token's limits.
      .summary = "The tokens of this node and their use.",
      .roles = {Role::security_admin, Role::audit_admin},
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (std::optional<std::uint64_t>, limit, "of the page, which has 1,000 at most",
       .is_positive = true),
      (std::optional<TokenId>, after, "`next` of the previous page"));
  RECORD(Out,
      (std::vector<NamedToken>, tokens, "by id"),
      (std::optional<TokenId>, next, "the list may go on"));
};

struct EndToken {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/tokens/*/end",
      .summary = "Ends a token.",
      .roles = {Role::security_admin},
      .retry = Retry::kept_answer,
      .in_upgrade_mode = true,
  };
  RECORD(In, (TokenId, token, "its id", .place = Place::path));
  RECORD(Out, (TokenId, id, "as asked"));
};

}  // namespace baolian::node::v1
