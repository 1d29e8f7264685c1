/// Members of the network who ask their nodes through the JSON API: one key, many connections.
#pragma once

#include <chrono>
#include <memory>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "bench/cluster.h"
#include "bench/crew.h"
#include "crypto/random.h"
#include "crypto/signing.h"
#include "net/https_client.h"

namespace baolian::bench {

/// Who asks. Threads: const, any.
struct Holder {
  std::string node;  ///< short name of the institution
  cli::Profile profile;
  std::unique_ptr<const crypto::Signer> signer;
  bool signs_requests = false;
};

/// `role`: see Cluster::profile().
/// Returns: Errc::io_failed, bad_passphrase, config_invalid.
Result<Holder> load_holder(const Cluster& cluster, const std::string& node,
                           const std::string& role);
/// The holder of this role at each hospital. Returns: as above; Errc::bad_argument without one.
Result<std::vector<Holder>> load_hospitals(const Cluster& cluster, const std::string& role);
/// A connection to the profile's node.
net::HttpsClientConfig connection_of(const cli::Profile& profile);

inline std::string new_request_id() { return crypto::random_id<RequestId>().hex(); }

/// What a node answered, whatever its HTTP status.
struct Answer {
  unsigned status = 0;
  nlohmann::json body;

  bool is_ok() const { return status == 200; }
  /// Nothing was done, or it is not known: the same request may be sent again.
  bool is_busy() const { return status == 503; }
};

/// For people: what the node or the connection said instead of status 200.
std::string problem_of(const Result<Answer>& answer);

/// One connection. Requires: a holder that outlives it. Threads: one at a time.
class Caller {
 public:
  explicit Caller(const Holder& holder);

  /// Returns: errors of net::HttpsClient; Errc::bad_json.
  Result<Answer> request(const std::string& method, const std::string& target,
                         std::string body = {}, const std::string& type = "application/json");
  /// The same, until the node is not busy any more and gives 200, for what must succeed.
  /// Returns: Errc::rejected with the API's words for another status; Errc::timed_out.
  Result<nlohmann::json> require(const std::string& method, const std::string& target,
                                 const nlohmann::json& body);
  /// A POST of a workload, sent again after `pause` while the node is busy or does not answer; the
  /// tally counts that. Returns: the answer with status 200; none if it was refused, which counts
  /// as dropped; Errc::timed_out once the crew's time is beyond `give_up_us`.
  Result<std::optional<Answer>> post(const std::string& target, const std::string& body,
                                     const Crew& crew, std::uint64_t give_up_us,
                                     std::chrono::milliseconds pause, Tally& tally,
                                     const std::string& type = "application/json");

 private:
  const Holder* holder_;
  net::HttpsClient http_;
};

}  // namespace baolian::bench
