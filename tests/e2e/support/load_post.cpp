#include <fmt/format.h>

#include <iostream>
#include <map>

#include "crypto/keystore.h"
#include "load.h"
#include "node/runtime/api/api_auth.h"

namespace baolian::e2e {
namespace {

constexpr std::size_t kFileBytesMax = std::size_t{256} << 20;

Result<std::unique_ptr<crypto::Signer>> member_signer(const cli::Profile& profile) {
  TRY(const crypto::Secret passphrase, cli::read_passphrase_file(profile.passphrase_file));
  TRY(const crypto::Keystore keystore, crypto::Keystore::load(profile.keystore_file, passphrase));
  TRY(const crypto::Secret* seed, keystore.require("member"));
  return crypto::make_signer(*seed);
}

/// One connection that signs as a member.
class Caller {
 public:
  static Result<Caller> open(const std::string& profile_path) {
    TRY(cli::Profile profile, cli::load_profile(profile_path));
    TRY(std::unique_ptr<crypto::Signer> signer, member_signer(profile));
    net::HttpsClientConfig config;
    config.host = profile.host;
    config.port = profile.port;
    config.certificate_fingerprint = profile.fingerprint;
    return Caller{std::move(profile), std::move(signer), net::HttpsClient(std::move(config))};
  }

  Result<nlohmann::json> call(const std::string& method, const std::string& target,
                              std::string body) {
    const bool is_xml = body.starts_with('<');
    const net::HttpHeaders headers = {
        {"Authorization", node::sign_api_request(method, target, body, cli::now_ms(),
                                                 profile.chain_id, *signer, profile.fingerprint)},
        {"Content-Type", is_xml ? "application/fhir+xml" : "application/fhir+json"}};
    TRY(const net::HttpResponse response, http.request(method, target, std::move(body), headers));
    const auto answer = nlohmann::json::parse(response.body, nullptr, false);
    const bool shaped = answer.is_object();
    return nlohmann::json{{"status", response.status},
                          {"body", response.body},
                          {"code", shaped ? answer.value("code", "") : ""},
                          {"message", shaped ? answer.value("message", "") : response.body}};
  }

  cli::Profile profile;
  std::unique_ptr<crypto::Signer> signer;
  net::HttpsClient http;
};

/// Connections to nodes, each used again by the next question with the same profile.
class Questions {
 public:
  explicit Questions(std::uint32_t timeout_ms) : timeout_ms_(timeout_ms) {}

  /// `question`: a target; for a POST, then a tab and the body.
  Result<nlohmann::json> ask(const std::string& profile, const std::string& question) {
    const auto send =
        [&, tab = question.find('\t')](cli::ApiClient& client) -> Result<nlohmann::json> {
      if (tab == std::string::npos) return client.request_json("GET", question);
      const std::string target = question.substr(0, tab);
      const std::string text = question.substr(tab + 1);
      const auto body = nlohmann::json::parse(text);
      if (!body.contains("resourceType")) return client.request_json("POST", target, body);
      // A bill takes no request id.
      TRY(const std::string answer, client.request_text("POST", target, text));
      return nlohmann::json::parse(answer);
    };
    const auto known = clients_.find(profile);
    if (known != clients_.end()) {
      auto answer = send(known->second);
      if (answer || answer.error().code == Errc::timed_out) return answer;
      clients_.erase(known);  // The node may have a new address or certificate.
    }
    TRY(const cli::Profile from, cli::load_profile(profile));
    TRY(cli::ApiClient client, cli::ApiClient::connect(from, timeout_ms_));
    return send(clients_.emplace(profile, std::move(client)).first->second);
  }

 private:
  std::uint32_t timeout_ms_;
  std::map<std::string, cli::ApiClient> clients_;
};

}  // namespace

void answer_questions(std::uint32_t timeout_ms) {
  Questions questions(timeout_ms);
  for (std::string line; std::getline(std::cin, line);) {
    const std::size_t tab = line.find('\t');
    if (tab == std::string::npos) return;
    const auto answer = questions.ask(line.substr(0, tab), line.substr(tab + 1));
    const nlohmann::json out = answer ? nlohmann::json{{"answer", *answer}}
                                      : nlohmann::json{{"error", answer.error().context}};
    fmt::print("{}\n", out.dump());
    std::fflush(stdout);
  }
}

Result<nlohmann::json> send_file(const std::string& profile_path, const std::string& method,
                                 const std::string& target, const std::string& path) {
  TRY(Caller caller, Caller::open(profile_path));
  TRY(std::string body, read_text_file(path, kFileBytesMax));
  return caller.call(method, target, std::move(body));
}

Result<nlohmann::json> send_calls(const std::string& profile_path, const std::string& path) {
  TRY(Caller caller, Caller::open(profile_path));
  TRY(const std::string text, read_text_file(path, kFileBytesMax));
  nlohmann::json out = nlohmann::json::array();
  for (const nlohmann::json& one : nlohmann::json::parse(text)) {
    TRY(nlohmann::json answer, caller.call(one.at("method"), one.at("target"), one.at("body")));
    out.push_back(std::move(answer));
  }
  return out;
}

}  // namespace baolian::e2e
