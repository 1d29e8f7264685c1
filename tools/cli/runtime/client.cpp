#include "cli/runtime/client.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <charconv>
#include <chrono>
#include <condition_variable>
#include <cstdio>
#include <cstring>
#include <experimental/scope>
#include <filesystem>
#include <fstream>
#include <map>
#include <mutex>
#include <thread>

#include "cli/runtime/language.h"
#include "cli/runtime/stop_dialog.h"
#include "core/clock.h"
#include "core/file.h"
#include "crypto/keystore.h"
#include "crypto/random.h"
#include "ledger/genesis_json.h"
#include "messages/catalogue.h"
#include "node/runtime/api/api_auth.h"
#include "node/runtime/base/config.h"
#include "node/runtime/base/json_file.h"
#include "node/runtime/base/refusal.h"
#include "progress_bar.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

Result<json> parse_json(std::string_view text) {
  json out = json::parse(text, nullptr, false);
  if (out.is_discarded()) return fail(Errc::bad_json, "not valid JSON");
  return out;
}

Result<std::string> text_member(const json& object, const char* name) {
  const auto found = object.find(name);
  if (found == object.end() || !found->is_string()) {
    return fail(Errc::config_invalid, fmt::format("the profile has no text '{}'", name));
  }
  return found->get<std::string>();
}

template <typename Id>
Result<void> id_member(const json& object, const char* name, Id& out) {
  TRY(const std::string hex, text_member(object, name));
  TRY(out, Id::from_hex_text(hex));
  return ok();
}

std::string beside(const std::string& profile_path, const std::string& name) {
  return (std::filesystem::path(profile_path).parent_path() / name).lexically_normal().string();
}

/// The facts with which the node stopped the last request; null if it did not.
json stopped_task;
StopDialog stop_dialog;

/// The fingerprint, if a person at a terminal accepts those facts.
std::optional<std::string> accepted_at_terminal(const Error& stop) {
  if (stopped_task.is_null() || !stop_dialog.facts) return std::nullopt;
  const std::string cause = stop.context.substr(stop.context.find("\": ") + 3);
  if (!stop_dialog.is_accepted(cause + "\n" + stop_dialog.facts(stopped_task))) return std::nullopt;
  return stopped_task.value("fingerprint", "");
}

/// The API's error shape as an Error.
Error api_error(unsigned status, const std::string& body) {
  const json parsed = json::parse(body, nullptr, false);
  // Of a write: it expired, and asking again under the same id is of no use.
  const json name = parsed.is_object() ? parsed.value("code", json()) : json();
  const bool has_expired = name == "timed_out";
  const Errc code = has_expired                      ? Errc::http_status
                    : name == "disk_full"            ? Errc::disk_full
                    : name == "upgrade_required"     ? Errc::rejected
                    : status == 401 || status == 403 ? Errc::not_authorized
                    : status == 404                  ? Errc::not_found
                    : status == 409                  ? Errc::rejected
                    : status == 410                  ? Errc::pruned
                    : status == 503                  ? Errc::busy
                                                     : Errc::http_status;
  if (parsed.is_object() && parsed.contains("code") && parsed.contains("message")) {
    std::string text = parsed["code"].dump() + ": " + parsed["message"].get<std::string>();
    stopped_task = parsed.value("task", json());
    if (stopped_task.is_null() && parsed.contains("what_to_do") &&
        parsed["what_to_do"].is_string() &&
        !parsed["what_to_do"].get_ref<const std::string&>().empty()) {
      text += " — " + parsed["what_to_do"].get<std::string>();
    }
    return fail(code, text);
  }
  return fail(code, fmt::format("the node answered with HTTP status {}", status));
}

/// An error of the node or the chain begins with its own code, which says more than ours.
std::pair<std::string_view, std::string_view> code_and_message(const Error& error) {
  const std::string_view text = error.context;
  if (const auto name = node::refusal_name(error); !name.empty() && text.starts_with(name))
    return {name, text.substr(std::min(text.size(), name.size() + 2))};
  const std::size_t end = text.find("\": ");
  if (!text.starts_with('"') || end == std::string_view::npos) return {errc_name(error.code), text};
  return {text.substr(1, end - 1), text.substr(end + 3)};
}

/// The advice of the node can follow its message.
std::string_view without_advice(std::string_view message) {
  return message.substr(0, message.rfind(" — "));
}

std::string for_people(const Error& error) {
  const auto [code, message] = code_and_message(error);
  const auto chinese = is_chinese() ? messages::in_chinese(code, without_advice(message)) : "";
  if (chinese.empty()) return fmt::format("{}: {}", code, message);
  return fmt::format("{}: {}\n  {}", code, chinese, message);
}

/// The node's own advice is for the staff of an institution.
std::string_view advice_for_outlet(const Error& error) {
  if (error.code == Errc::not_authorized) {
    return is_chinese() ? "网点须已由结算中心接入且未被停用，并使用该中心所在网络的创世文件。\n"
                        : "An outlet needs a card that the clearing centre has added and not "
                          "suspended, made with the genesis of that network.\n";
  }
  if (error.code != Errc::connect_failed && error.code != Errc::busy) return "";
  return is_chinese() ? "如患者不能等候，请先收取个人负担金额，事后用 baolian discharge 补报。\n"
                      : "If the patient cannot wait, collect the share before insurance, and send "
                        "the bill later with 'baolian discharge'.\n";
}

/// Tells a person at a terminal why an answer takes long: without a quorum a write waits for more
/// than a minute.
class PatienceNote {
 public:
  explicit PatienceNote(std::uint32_t after_ms) {
    if (::isatty(STDERR_FILENO) == 1) thread_ = std::thread([this, after_ms] { run(after_ms); });
  }
  ~PatienceNote() {
    {
      const std::lock_guard lock(mutex_);
      is_over_ = true;
    }
    wake_.notify_all();
    if (thread_.joinable()) thread_.join();
  }
  PatienceNote(const PatienceNote&) = delete;
  PatienceNote& operator=(const PatienceNote&) = delete;

 private:
  void run(std::uint32_t after_ms) {
    std::unique_lock lock(mutex_);
    if (wake_.wait_for(lock, std::chrono::milliseconds(after_ms), [this] { return is_over_; }))
      return;
    fmt::print(stderr,
               "still waiting: too few institutions may be connected to confirm this; the node "
               "answers after 70 s at the latest\n");
  }

  std::mutex mutex_;
  std::condition_variable wake_;
  bool is_over_ = false;
  std::thread thread_;
};

/// Whether a write that failed so may have been carried out.
bool is_open(Errc code) {
  return code == Errc::timed_out || code == Errc::closed || code == Errc::busy;
}

/// Time of the newest certified block that an answer has told; 0: none yet.
std::atomic<std::uint64_t> block_time_ms{0};

std::string behind_because;

void learn_from(const net::HttpHeaders& headers) {
  static std::mutex mutex;  // an import has several requests under way
  const std::lock_guard lock(mutex);
  const auto text = net::find_header(headers, "baolian-block-time");
  std::uint64_t told = 0;
  if (text) std::from_chars(text->data(), text->data() + text->size(), told);
  block_time_ms = std::max(block_time_ms.load(), told);
  const auto behind = net::find_header(headers, "baolian-behind");
  if (behind && behind_because.empty()) behind_because = *behind;
}

/// Reads from the terminal itself, because standard input may be a command's file.
Result<crypto::Secret> typed_passphrase(const std::string& prompt, const std::string& otherwise) {
  if (!files::Descriptor(::open("/dev/tty", O_RDWR | O_CLOEXEC)).is_open()) {
    return fail(Errc::bad_argument, "there is no terminal for typing a passphrase; " + otherwise);
  }
  char* typed = ::getpass(prompt.c_str());  // NOLINT(concurrency-mt-unsafe): one thread asks
  if (typed == nullptr || *typed == 0) return fail(Errc::bad_argument, "no passphrase was typed");
  crypto::Secret out = crypto::Secret::copy_of(as_bytes(std::string_view(typed)));
  ::explicit_bzero(typed, out.size());
  return out;
}

Result<std::unique_ptr<crypto::Signer>> member_signer(const Profile& profile) {
  // An insured person is no member.
  const std::string holder = profile.member.is_zero() ? "person" : "member";
  // A command connects several times, and opening a keystore takes up to seconds.
  thread_local std::string opened;
  thread_local crypto::Secret seed;
  const auto keystore = read_text_file(profile.keystore_file, 1024 * 1024);
  const std::string wanted = keystore ? holder + profile.passphrase_file + *keystore : "";
  if (wanted.empty() || wanted != opened) {
    TRY(seed, read_seed(profile.keystore_file, profile.passphrase_file, holder,
                        "the " + holder + " key"));
    opened = wanted;
  }
  return std::unique_ptr<crypto::Signer>(crypto::make_signer(seed));
}

}  // namespace

/// What a person signs expires by block time, which can be ahead of all clocks.
TimeMs now_ms() { return std::max(wall_clock(), TimeMs{block_time_ms}); }

const std::string& node_is_behind() { return behind_because; }
TimeMs newest_block_time() { return TimeMs{block_time_ms}; }

Result<crypto::Secret> read_passphrase_file(const std::string& path) {
  std::FILE* file = std::fopen(path.c_str(), "rb");
  if (file == nullptr) return fail(Errc::io_failed, "cannot open the passphrase file " + path);
  auto passphrase = crypto::read_passphrase(::fileno(file));
  std::fclose(file);
  return passphrase;
}

Result<crypto::Secret> keystore_passphrase(const std::string& keystore_file,
                                           const std::string& passphrase_file) {
  if (!passphrase_file.empty()) return read_passphrase_file(passphrase_file);
  static std::mutex mutex;
  static std::map<std::string, crypto::Secret> typed;
  const std::lock_guard lock(mutex);
  if (!typed.contains(keystore_file)) {
    TRY(crypto::Secret one,
        typed_passphrase(
            "Passphrase of " + keystore_file + ": ",
            "for a script, name your file with it as 'passphrase_file' in the profile"));
    typed.emplace(keystore_file, std::move(one));
  }
  return typed.at(keystore_file).clone();
}

Result<void> check_chosen_passphrase(std::string_view text) {
  constexpr std::size_t kCharactersMin = 8;
  // Password fields switch input methods off.
  const auto is_typable = [](char one) { return one >= ' ' && one <= '~'; };
  if (text.size() >= kCharactersMin && std::ranges::all_of(text, is_typable)) return ok();
  return fail(Errc::bad_argument, fmt::format("the passphrase needs at least {} characters, all "
                                              "of them ASCII; a file must be UTF-8, not UTF-16",
                                              kCharactersMin));
}

Result<crypto::Secret> choose_passphrase(const std::string& whose, const std::string& option) {
  const std::string otherwise = "a script names the person's own file with " + option;
  TRY(crypto::Secret first, typed_passphrase("New passphrase for " + whose + ": ", otherwise));
  TRY(check_chosen_passphrase(as_text(first.view())));
  TRY(const crypto::Secret second, typed_passphrase("The same again: ", otherwise));
  if (as_text(first.view()) != as_text(second.view())) {
    return fail(Errc::bad_argument, "the two passphrases differ; nothing was written");
  }
  return first;
}

Result<crypto::Secret> read_seed(const std::string& keystore_file,
                                 const std::string& passphrase_file, std::string_view entry,
                                 const std::string& what) {
  TRY(const crypto::Secret passphrase, keystore_passphrase(keystore_file, passphrase_file));
  TRY(const crypto::Keystore keystore, crypto::Keystore::load(keystore_file, passphrase));
  TRY(const crypto::Secret* seed, keystore.require(entry));
  if (seed->size() != 32) return fail(Errc::config_invalid, what + " is no 32-byte seed");
  return seed->clone();
}

Result<std::string> read_json_file(const std::string& path, std::size_t bytes_max) {
  TRY(const std::string bytes, read_text_file(path, bytes_max));
  auto text = node::json_file_text(bytes);
  if (!text) return fail(text.error().code, path + ": " + text.error().context);
  return text;
}

Result<ledger::Genesis> read_genesis(const std::string& path) {
  TRY(const std::string text, read_json_file(path, ledger::kGenesisJsonBytesMax));
  return ledger::genesis_from_json(text, path);
}

Result<void> write_text_file(const std::string& path, std::string_view text, Readers readers) {
  using std::filesystem::file_type;
  std::error_code error;
  const file_type type = std::filesystem::symlink_status(path, error).type();
  // A device or a link is written in place.
  const bool is_plain = type == file_type::regular || type == file_type::not_found;
  const std::string written = is_plain ? path + ".part" : path;
  errno = 0;
  std::ofstream out(written, std::ios::binary | std::ios::trunc);
  if (is_plain && readers == Readers::owner) {
    using std::filesystem::perms;
    std::filesystem::permissions(written, perms::owner_read | perms::owner_write, error);
  }
  out.write(text.data(), static_cast<std::streamsize>(text.size()));
  out.close();
  error.assign(out ? 0 : errno == 0 ? EIO : errno, std::generic_category());
  if (!error && is_plain) std::filesystem::rename(written, path, error);
  if (!error) return ok();
  std::error_code ignored;
  if (is_plain) std::filesystem::remove(written, ignored);
  return fail(Errc::io_failed, path + ": cannot be written: " + error.message());
}

void stop_for_task(json task) { stopped_task = std::move(task); }

Result<Profile> read_profile(const std::string& path) {
  if (path.empty()) {
    return fail(Errc::config_invalid,
                "name a profile with --profile FILE or in BAOLIAN_PROFILE; `baolian network init` "
                "writes them");
  }
  TRY(const std::string text, read_json_file(path, 64 * 1024));
  TRY(const json object, parse_json(text));
  if (!object.is_object()) return fail(Errc::config_invalid, "the profile is no JSON object");
  Profile out;
  out.path = path;
  if (object.contains("suite")) {
    TRY(const std::string name, text_member(object, "suite"));
    const auto suite = enum_from_name<crypto::Suite>(name);
    if (!suite) return fail(Errc::config_invalid, "the profile's 'suite' must be default or sm");
    out.suite = *suite;
  }
  TRY(id_member(object, "institution", out.institution));
  TRY(out.institution_name, text_member(object, "institution_name"));
  TRY(id_member(object, "member", out.member));
  TRY(id_member(object, "fingerprint", out.fingerprint));
  TRY(id_member(object, "chain_id", out.chain_id));
  TRY(const std::string api, text_member(object, "api"));
  constexpr std::string_view kScheme = "https://";
  if (!api.starts_with(kScheme)) {
    return fail(Errc::config_invalid, "the profile's 'api' must begin with https://");
  }
  TRY(const node::HostPort address,
      node::parse_host_port(std::string_view(api).substr(kScheme.size())));
  out.host = address.host;
  out.port = address.port;
  TRY(const std::string genesis, text_member(object, "genesis"));
  TRY(const std::string keystore, text_member(object, "keystore"));
  out.genesis_file = beside(path, genesis);
  out.keystore_file = beside(path, keystore);
  if (object.contains("passphrase_file")) {
    TRY(const std::string passphrase, text_member(object, "passphrase_file"));
    out.passphrase_file = beside(path, passphrase);
  }
  return out;
}

Result<Profile> load_profile(const std::string& path) {
  TRY(Profile out, read_profile(path));
  TRY(crypto::select_suite(out.suite, path));
  return out;
}

Result<std::unique_ptr<crypto::Signer>> Context::signer() const {
  TRY(const Profile from, profile());
  return member_signer(from);
}

Result<ApiClient> ApiClient::connect(const Profile& profile, std::uint32_t timeout_ms) {
  TRY(std::unique_ptr<crypto::Signer> signer, member_signer(profile));
  net::HttpsClientConfig config;
  config.host = profile.host;
  config.port = profile.port;
  config.certificate_fingerprint = profile.fingerprint;
  config.request_timeout_ms = timeout_ms;
  return ApiClient(net::HttpsClient(std::move(config)), std::move(signer), profile.chain_id,
                   profile.fingerprint);
}

Result<std::string> ApiClient::request_text(const std::string& method, const std::string& target,
                                            std::string body, const std::string& content_type,
                                            net::HttpHeaders headers) {
  constexpr std::size_t kTargetBytesMax = 4096;  // of node::ApiRequest
  if (target.size() > kTargetBytesMax) {
    return fail(Errc::bad_argument,
                "an argument is too long: a request's address has at most 4,096 bytes");
  }
  headers.emplace_back("Authorization", node::sign_api_request(method, target, body, wall_clock(),
                                                               chain_, *signer_, server_));
  if (!body.empty()) headers.emplace_back("Content-Type", content_type);
  const PatienceNote note(patience_ms_);
  TRY(net::HttpResponse response, http_.request(method, target, std::move(body), headers));
  learn_from(response.headers);
  stopped_task = nullptr;
  if (response.status / 100 != 2) return api_error(response.status, response.body);
  return std::move(response.body);
}

void use_stop_dialog(StopDialog dialog) { stop_dialog = std::move(dialog); }

Result<std::string> ApiClient::send_file(const std::string& target, const std::string& file,
                                         const std::string& content_type,
                                         const net::HttpHeaders& headers) {
  auto answer = request_text("POST", target, file, content_type, headers);
  const auto fingerprint = answer ? std::nullopt : accepted_at_terminal(answer.error());
  if (!fingerprint) return answer;
  // A bill can stop twice: for its order, and then for its faults.
  std::string next = target;
  if (const std::size_t at = next.find("accept="); at != std::string::npos) {
    next.replace(at, next.find('&', at) - at, "accept=" + *fingerprint);
  } else {
    next += (next.contains('?') ? "&accept=" : "?accept=") + *fingerprint;
  }
  return send_file(next, file, content_type, headers);
}

Result<json> ApiClient::request_json(const std::string& method, const std::string& target,
                                     const json& body) {
  json sent = body;
  if (method == "POST" && sent.is_object() && !sent.contains("request_id")) {
    sent["request_id"] = request_id_.empty() ? crypto::random_id<RequestId>().hex() : request_id_;
  }
  auto answer = request_text(method, target, sent.is_null() ? std::string() : sent.dump());
  if (answer) return parse_json(*answer);
  Error error = std::move(answer).error();
  if (const auto fingerprint = accepted_at_terminal(error)) {
    sent = body;
    sent["accept"] = *fingerprint;
    return request_json(method, target, sent);
  }
  if (sent.is_object() && is_open(error.code)) {
    error.context +=
        fmt::format("; to learn what became of it, repeat the command with --request-id {}",
                    sent["request_id"].get<std::string>());
  }
  return error;
}

Result<json> ApiClient::request_list(const std::string& target, const char* rows, std::string after,
                                     std::size_t most) {
  const auto ask = [&] {
    const char joint = target.contains('?') ? '&' : '?';
    return request_json("GET", after.empty() ? target : target + joint + "after=" + after);
  };
  TRY(json out, ask());
  if (out["next"].is_null()) return out;
  const bool shows_progress = tools::ProgressBar::is_wanted();
  const std::experimental::scope_exit ended([&] {
    if (shows_progress) tools::ProgressBar().clear();
  });
  while (!out["next"].is_null() && out[rows].size() < most) {
    if (shows_progress) tools::ProgressBar().show(rows, out[rows].size(), 0);
    after = out["next"].is_string() ? out["next"].get<std::string>() : out["next"].dump();
    TRY(json page, ask());
    for (json& row : page[rows]) out[rows].push_back(std::move(row));
    out["next"] = std::move(page["next"]);
  }
  return out;
}

Result<ApiClient> Context::connect() const {
  TRY(const Profile profile, load_profile(profile_path));
  TRY(ApiClient client, ApiClient::connect(profile, timeout_ms));
  client.use_request_id(request_id);
  client.use_evidence_version(evidence_version);
  return client;
}

Result<nlohmann::json> Context::get(const std::string& target) const {
  TRY(ApiClient client, connect());
  return client.request_json("GET", target);
}

Result<nlohmann::json> Context::post(const std::string& target, const nlohmann::json& body) const {
  TRY(ApiClient client, connect());
  return client.request_json("POST", target, body);
}

Result<ledger::Genesis> Context::genesis() const {
  TRY(const Profile from, profile());
  return read_genesis(from.genesis_file);
}

void Context::failed(const Error& error) {
  switch (error.code) {
    case Errc::connect_failed:
    case Errc::tls_failed:
    case Errc::timed_out:
    case Errc::closed:
      exit = Exit::unreachable;
      break;
    case Errc::not_authorized:
    case Errc::rejected:
    case Errc::pruned:
      exit = Exit::refused;
      break;
    case Errc::config_invalid:
    case Errc::bad_argument:
      exit = Exit::usage;
      break;
    case Errc::evidence_invalid:
      exit = Exit::invalid;
      break;
    default:
      exit = Exit::failed;
  }
  if (json) {
    nlohmann::json out = {{"code", std::string(errc_name(error.code))}, {"message", error.context}};
    const auto [code, message] = code_and_message(error);
    if (message.size() < error.context.size()) out["node_code"] = code;
    const auto details = messages::details_of(without_advice(message));
    if (!details.empty()) out["details"] = details;
    if (!stopped_task.is_null()) {
      out.update({{"task", stopped_task}, {"fingerprint", stopped_task.at("fingerprint")}});
    }
    fmt::print("{}\n", out.dump(1));
  } else {
    fmt::print(stderr, "baolian: {}\n", for_people(error));
    if (const auto own = profile(); own && own->institution.is_zero())
      fmt::print(stderr, "{}", advice_for_outlet(error));
    if (stopped_task.is_null() || !stop_dialog.facts) return;
    fmt::print(stderr, "{}{} --accept {}\n", stop_dialog.facts(stopped_task),
               is_chinese() ? "确认以上事项后，请加上" : "To go on with these facts, add",
               stopped_task.value("fingerprint", ""));
  }
}

}  // namespace baolian::cli
