/// What every command of the CLI needs: the profile of who asks, a signed HTTPS client, output for
/// people or programs.
#pragma once

#include <memory>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>

#include "core/ids.h"
#include "core/result.h"
#include "core/text_file.h"
#include "crypto/signing.h"
#include "net/https_client.h"

namespace baolian::ledger {
struct Genesis;
}

namespace baolian::node::v1 {}

namespace baolian::cli {

namespace v1 = node::v1;

/// Exit codes (docs/spec/node.md, Command line).
enum class Exit : int {
  ok = 0,
  failed = 1,
  usage = 2,
  refused = 3,
  unreachable = 4,
  invalid = 5,
  behind = 6
};

/// Who asks whom: written by `baolian network init`.
struct Profile {
  std::string path;
  InstitutionId institution;
  std::string institution_name;
  MemberId member;
  std::string host;
  std::uint16_t port = 0;
  Hash fingerprint;
  ChainId chain_id;
  crypto::Suite suite = crypto::Suite::standard;
  std::string genesis_file;
  std::string keystore_file;
  std::string passphrase_file;  ///< empty: the person types the passphrase
};

/// Returns: Errc::io_failed, bad_json, config_invalid.
Result<Profile> read_profile(const std::string& path);
/// The same for a profile that the command uses. Returns also: the error of crypto::select_suite().
Result<Profile> load_profile(const std::string& path);

/// An HTTPS client that signs as the profile's member.
class ApiClient {
 public:
  /// A write is answered after 65 s at the latest (docs/integrate/api.md).
  static constexpr std::uint32_t kTimeoutMs = 75'000;

  static Result<ApiClient> connect(const Profile& profile, std::uint32_t timeout_ms = kTimeoutMs);

  /// The request id of the next writes; without it each has a new one.
  void use_request_id(std::string id) { request_id_ = std::move(id); }
  /// After this time without an answer, a terminal shows a possible cause.
  void use_patience(std::uint32_t ms) { patience_ms_ = ms; }
  /// The version in which evidence is asked for; 0: the newest that the node knows.
  void use_evidence_version(std::uint16_t version) { evidence_version_ = version; }
  std::uint16_t evidence_version() const { return evidence_version_; }

  /// Calls a typed route (node/runtime/api/typed_route.h). Returns the node's answer unchanged, for
  /// --json; v1::answer_of<Route>() gives it its type. Errors are those of request_json().
  template <typename Route>
  Result<nlohmann::json> call(const typename Route::In& in) {
    return call<Route>(std::nullopt, in);
  }
  /// The same with the id of the path as a person typed it. The node checks it.
  template <typename Route>
  Result<nlohmann::json> call(const std::optional<std::string>& id, const typename Route::In& in) {
    static_assert(!Route::kRoute.takes_file, "use request_text() with v1::target_of()");
    const auto request = request_of(Route::kRoute, in, id);
    return request_json(std::string(Route::kRoute.method), request.target, request.body);
  }

  /// The answer's JSON. Errors of the API become Errors with the API's own words; that of a write
  /// whose outcome is open says the request id under which to ask again.
  Result<nlohmann::json> request_json(const std::string& method, const std::string& target,
                                      const nlohmann::json& body = nullptr);
  /// A list whose rows stand under `rows`, all pages in one answer (docs/integrate/api.md, Lists
  /// and current data). It begins behind `after`, and ends with the page that reaches `most` rows.
  static constexpr std::size_t kRowsMax = 100'000;
  Result<nlohmann::json> request_list(const std::string& target, const char* rows,
                                      std::string after = {}, std::size_t most = kRowsMax);
  /// The answer's bytes, for evidence files.
  Result<std::string> request_text(const std::string& method, const std::string& target,
                                   std::string body = {},
                                   const std::string& content_type = "application/json",
                                   net::HttpHeaders headers = {});
  /// A POST of a file. As in request_json(), a terminal shows the facts that stop it, and asks.
  Result<std::string> send_file(const std::string& target, const std::string& file,
                                const std::string& content_type,
                                const net::HttpHeaders& headers = {});

 private:
  ApiClient(net::HttpsClient http, std::unique_ptr<crypto::Signer> signer, ChainId chain,
            const Hash& server)
      : http_(std::move(http)), signer_(std::move(signer)), chain_(chain), server_(server) {}
  net::HttpsClient http_;
  std::unique_ptr<crypto::Signer> signer_;
  ChainId chain_;
  std::string request_id_;
  std::uint32_t patience_ms_ = 5'000;
  std::uint16_t evidence_version_ = 0;
  Hash server_;  ///< the node's certificate: a request signed for it is of no use elsewhere
};

/// Options that every command has.
struct Context {
  std::string profile_path;  ///< --profile, or the environment's BAOLIAN_PROFILE
  bool json = false;
  std::uint32_t timeout_ms = ApiClient::kTimeoutMs;
  std::string request_id;              ///< --request-id
  std::uint16_t evidence_version = 0;  ///< --evidence-version
  Exit exit = Exit::ok;

  Result<ApiClient> connect() const;
  /// One request on a connection of its own.
  Result<nlohmann::json> get(const std::string& target) const;
  Result<nlohmann::json> post(const std::string& target, const nlohmann::json& body) const;
  template <typename Route>
  Result<nlohmann::json> call(const typename Route::In& in) const {
    return call<Route>(std::nullopt, in);
  }
  template <typename Route>
  Result<nlohmann::json> call(const std::optional<std::string>& id,
                              const typename Route::In& in) const {
    TRY(ApiClient client, connect());
    return client.call<Route>(id, in);
  }
  /// The member's own key, for what a person signs.
  Result<std::unique_ptr<crypto::Signer>> signer() const;
  Result<Profile> profile() const { return load_profile(profile_path); }
  /// The genesis file that the profile names.
  Result<ledger::Genesis> genesis() const;
  /// Prints an error for a person (stderr) or a program (stdout as JSON) and sets the exit code.
  void failed(const Error& error);
};

/// The passphrase in a file. Returns: Errc::io_failed, bad_passphrase.
Result<crypto::Secret> read_passphrase_file(const std::string& path);
/// The passphrase of a keystore: from its file or, if `passphrase_file` is empty, as the person
/// types it, once for each command. Returns also: Errc::bad_argument without a terminal.
Result<crypto::Secret> keystore_passphrase(const std::string& keystore_file,
                                           const std::string& passphrase_file);
/// A new passphrase, typed twice. Without a terminal, the error names `option`.
Result<crypto::Secret> choose_passphrase(const std::string& whose, const std::string& option);
/// Returns: Errc::bad_argument for one that is too short, or that a browser's field does not take.
Result<void> check_chosen_passphrase(std::string_view text);
/// The 32 bytes of a key in a keystore. `what` names the key in an error.
Result<crypto::Secret> read_seed(const std::string& keystore_file,
                                 const std::string& passphrase_file, std::string_view entry,
                                 const std::string& what);
TimeMs now_ms();
/// Why the answers so far lack what happened after newest_block_time(); empty if the node follows
/// the chain.
const std::string& node_is_behind();
TimeMs newest_block_time();

/// As read_text_file(), in UTF-8. Returns: also Errc::bad_json with file, line, column and the
/// unexpected character.
Result<std::string> read_json_file(const std::string& path, std::size_t bytes_max);
Result<ledger::Genesis> read_genesis(const std::string& path);
/// Who on this computer may read a file. What names a person or shows a bill is the owner's.
enum class Readers { everybody, owner };
/// The file is complete or stays as it was. Returns: Errc::io_failed.
Result<void> write_text_file(const std::string& path, std::string_view text,
                             Readers readers = Readers::everybody);

}  // namespace baolian::cli
