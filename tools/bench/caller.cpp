#include "bench/caller.h"

#include <fmt/format.h>

#include <chrono>
#include <thread>

#include "bench/interruption.h"
#include "crypto/keystore.h"
#include "node/runtime/api/api_auth.h"

namespace baolian::bench {
namespace {

/// How long a caller waits for the answer to one request.
constexpr std::uint32_t kRequestTimeoutMs = 60'000;
constexpr auto kGiveUp = std::chrono::seconds(120);
constexpr auto kCallAgainAfter = std::chrono::milliseconds(50);

net::HttpsClientConfig signed_connection_of(const Holder& holder) {
  net::HttpsClientConfig out = connection_of(holder.profile);
  if (holder.signs_requests) return out;
  out.authorize = [&holder](const Hash& binding) {
    return node::sign_api_connection(binding, holder.profile.chain_id, *holder.signer,
                                     holder.profile.fingerprint);
  };
  return out;
}

}  // namespace

Result<Holder> load_holder(const Cluster& cluster, const std::string& node,
                           const std::string& role) {
  TRY(cli::Profile profile, cluster.profile(node, role));
  TRY(const crypto::Secret passphrase, cli::read_passphrase_file(profile.passphrase_file));
  TRY(const crypto::Keystore keys, crypto::Keystore::load(profile.keystore_file, passphrase));
  TRY(const crypto::Secret* seed, keys.require("member"));
  return Holder{node, std::move(profile), crypto::make_signer(*seed),
                cluster.settings().signs_requests};
}

Result<std::vector<Holder>> load_hospitals(const Cluster& cluster, const std::string& role) {
  std::vector<Holder> out;
  for (const std::string& hospital : cluster.hospitals()) {
    TRY(Holder holder, load_holder(cluster, hospital, role));
    out.push_back(std::move(holder));
  }
  if (out.empty()) return fail(Errc::bad_argument, "the network has no hospital");
  return out;
}

net::HttpsClientConfig connection_of(const cli::Profile& profile) {
  return {.host = profile.host,
          .port = profile.port,
          .certificate_fingerprint = profile.fingerprint,
          .request_timeout_ms = kRequestTimeoutMs};
}

std::string problem_of(const Result<Answer>& answer) {
  if (!answer) return answer.error().context;
  const nlohmann::json& body = answer->body;
  const bool has_message = body.is_object() && body.contains("message");
  return fmt::format("HTTP {}: {}", answer->status, (has_message ? body["message"] : body).dump());
}

Caller::Caller(const Holder& holder) : holder_(&holder), http_(signed_connection_of(holder)) {}

Result<Answer> Caller::request(const std::string& method, const std::string& target,
                               std::string body, const std::string& type) {
  const cli::Profile& profile = holder_->profile;
  net::HttpHeaders headers;
  if (holder_->signs_requests) {
    headers.emplace_back("Authorization", node::sign_api_request(
                                              method, target, body, cli::now_ms(), profile.chain_id,
                                              *holder_->signer, profile.fingerprint));
  }
  if (!body.empty()) headers.emplace_back("Content-Type", type);
  TRY(const net::HttpResponse response, http_.request(method, target, std::move(body), headers));
  Answer out{response.status, nlohmann::json::parse(response.body, nullptr, false)};
  if (out.body.is_discarded()) return fail(Errc::bad_json, "the node's answer is no JSON");
  return out;
}

Result<nlohmann::json> Caller::require(const std::string& method, const std::string& target,
                                       const nlohmann::json& body) {
  const auto began = std::chrono::steady_clock::now();
  while (true) {
    const auto answer = request(method, target, body.dump());
    if (answer && answer->is_ok()) return answer->body;
    if (answer && !answer->is_busy()) {
      return fail(Errc::rejected, method + " " + target + ": " + problem_of(answer));
    }
    if (is_interrupted() || std::chrono::steady_clock::now() - began > kGiveUp) {
      return fail(Errc::timed_out, problem_of(answer));
    }
    std::this_thread::sleep_for(kCallAgainAfter);
  }
}

Result<std::optional<Answer>> Caller::post(const std::string& target, const std::string& body,
                                           const Crew& crew, std::uint64_t give_up_us,
                                           std::chrono::milliseconds pause, Tally& tally,
                                           const std::string& type) {
  while (true) {
    auto answer = request("POST", target, body, type);
    if (answer && answer->is_ok()) return std::optional<Answer>(*std::move(answer));
    tally.problem = problem_of(answer);
    if (answer && !answer->is_busy()) {
      ++tally.dropped;
      return std::optional<Answer>();
    }
    ++(answer ? tally.busy : tally.sent_again);
    if (crew.elapsed_us() > give_up_us) return fail(Errc::timed_out, tally.problem);
    std::this_thread::sleep_for(pause);
  }
}

}  // namespace baolian::bench
