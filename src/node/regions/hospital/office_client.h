/// Sends one message to the office of another region: records it on the own chain, adds the
/// evidence, and checks the signature of the answer.
///
/// Threads: safe for concurrent use, but one message of a stay at a time.
#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/mutex.h"
#include "net/https_client.h"
#include "node/regions/protocol/messages.h"
#include "node/runtime/base/services.h"

namespace baolian::node {
class Monitor;
}

namespace baolian::node::regions {

struct OfficeReply {
  Answer answer{};  ///< without a refusal
  std::string signed_answer{};
};

class OfficeClient {
 public:
  /// All arguments outlive this object.
  OfficeClient(const Services& services, const DirectoryInForce& directory, const Monitor& monitor)
      : services_(services), directory_(directory), monitor_(monitor) {}

  /// `clerk`: who acts; none: the node's gateway. Returns: Errc::rejected if a repetition cannot
  /// help; Errc::busy for any other failure, after which the message may have taken effect.
  Result<OfficeReply> send(const ChainId& home, const Message& message,
                           const std::optional<MemberId>& clerk);
  /// Whether the office has announced format 4 in its last answer.
  bool takes_format_4(const ChainId& home) const;

 private:
  using RequestKey = std::pair<EncounterId, MessageKind>;
  struct Recorded {
    Request request{};
    TimeMs at{};
  };

  struct Connection {
    net::HttpsClientConfig config;
    net::HttpsClient client;
    std::chrono::steady_clock::time_point idle_since{};
  };

  Result<Recorded> record(const ChainId& home, const Message& message, Request request,
                          const std::optional<MemberId>& clerk) const;
  Result<OfficeReply> post(const Region& home, const Request& request, std::uint32_t timeout_ms,
                           bool has_clerk);
  Connection take_connection(const net::HttpsClientConfig& config);
  std::optional<Recorded> take_kept(const RequestKey& key, const Request& request);
  void keep(const RequestKey& key, Recorded recorded);

  const Services& services_;
  const DirectoryInForce& directory_;
  const Monitor& monitor_;
  Mutex mutex_;
  /// Requests that may be repeated. A lost one only costs another operation.
  std::map<RequestKey, Recorded> kept_ GUARDED_BY(mutex_);
  std::size_t kept_bytes_ GUARDED_BY(mutex_) = 0;
  /// A new connection costs the patient two round trips, and the office a key exchange.
  std::vector<Connection> idle_ GUARDED_BY(mutex_);
};

}  // namespace baolian::node::regions
