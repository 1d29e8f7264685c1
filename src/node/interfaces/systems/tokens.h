/// Tokens with which systems call the API without signing (docs/integrate/api.md, "Tokens").
#pragma once

#include <mutex>
#include <string>
#include <vector>

#include "node/runtime/api/api_route.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {

struct KeptToken {
  static constexpr std::uint32_t kTextBytesMax = 128;
  static constexpr std::uint32_t kListMax = 64;

  Version<1> version;
  Hash hash;
  MemberId member;
  std::string name;
  std::vector<std::string> routes;
  std::vector<std::string> networks;
  std::uint32_t last_day = 0;
  TimeMs created;
  TimeMs last_used;
  std::uint64_t refused = 0;
  bool is_ended = false;

  FIELDS(KeptToken){
      FIELD(hash, "hash of the token's text"),
      FIELD(member, "the program for which it stands"),
      FIELD(name, at_most(kTextBytesMax), "for people"),
      FIELD(routes, list_of_bytes(kListMax, kTextBytesMax), "as route_name()"),
      FIELD(networks, list_of_bytes(kListMax, kTextBytesMax), "as AddressRange"),
      FIELD(last_day, "civil day"),
      FIELD(created, "this node's clock"),
      FIELD(last_used, "0: never"),
      FIELD(refused, "requests that had this token and broke one of its limits"),
      FIELD(is_ended, "by an administrator"),
  };
};

/// A file of the data directory from before a restore copies the store until the tokens are erased.
inline constexpr const char* kOldTokensMark = "/old-tokens";

/// Thread-safe.
class Tokens {
 public:
  explicit Tokens(const Services& services) : services_(services) {}

  /// Erases the tokens and one-time codes that an interrupted restore has left. Call it before the
  /// node takes requests or messages: other nodes ask about codes.
  Result<void> erase_restored();
  /// Returns the token's text, which is not kept. Returns: Errc::already_exists.
  Result<std::string> add(const TokenId& id, KeptToken token);
  /// Returns: Errc::not_found.
  Result<void> end(const TokenId& id);
  /// As TokenCheck (api.h).
  Result<PublicKey> admit(std::string_view text, const net::HttpRequest& request,
                          const ApiRoute* route);

 private:
  Result<void> check_limits(const KeptToken& token, const net::HttpRequest& request,
                            const ApiRoute* route) const;

  const Services& services_;
  std::mutex mutex_;  // from reading a row to writing it
};

/// `others`: the routes of which a token can list some.
std::vector<ApiRoute> token_routes(Tokens& tokens, const std::vector<ApiRoute>& others);

}  // namespace baolian::node
