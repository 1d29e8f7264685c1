#include "crypto/suite.h"

#include <atomic>
#include <mutex>
#include <string>

#include "core/codec.h"

namespace baolian::crypto {
namespace {

constexpr Suite kNoSuite{};
constinit std::atomic<Suite> selected_suite = kNoSuite;

/// Until a suite is selected, this is the presumed one.
struct SuiteChoice {
  std::mutex mutex;
  Suite suite = Suite::standard;
  std::string source = "a command without --suite";
};
SuiteChoice& suite_choice() {
  static SuiteChoice choice;
  return choice;
}

Algorithm algorithm_of_byte(std::uint8_t first) {
  const auto even = static_cast<Algorithm>(first - 1);
  const bool is_odd = even == Algorithm::sm2_signing || even == Algorithm::sm2_encryption;
  return is_odd ? even : static_cast<Algorithm>(first);
}

}  // namespace

const SuiteFacts& facts_of(Suite which) {
  static constexpr SuiteFacts kStandard{.hash_algorithm = 1,
                                        .signing = Algorithm::ed25519,
                                        .encryption = Algorithm::x25519,
                                        .protocol_version_min = 1,
                                        .hash_name = "SHA-256",
                                        .all_names = "SHA-256, Ed25519, X25519, XChaCha20"};
  static constexpr SuiteFacts kSm{.hash_algorithm = 2,
                                  .signing = Algorithm::sm2_signing,
                                  .encryption = Algorithm::sm2_encryption,
                                  .protocol_version_min = 4,
                                  .hash_name = "SM3",
                                  .all_names = "SM2, SM3, SM4"};
  return which == Suite::sm ? kSm : kStandard;
}

Result<void> select_suite(Suite wanted, std::string_view source) {
  SuiteChoice& choice = suite_choice();
  const std::scoped_lock lock(choice.mutex);
  if (selected_suite == kNoSuite) {
    choice.source = source;
    selected_suite = choice.suite = wanted;
  }
  if (choice.suite == wanted) return ok();
  return fail(
      Errc::wrong_chain,
      std::string(source) + " has the suite '" + std::string(enum_name(wanted)) + "', but " +
          choice.source + " has the suite '" + std::string(enum_name(choice.suite)) +
          "'. All files of a network have one suite; make the wrong one again with --suite");
}

Result<void> select_suite_of(const PublicKey& key, std::string_view source) {
  const auto found = suite_signing_with(algorithm_of(key));
  return found ? select_suite(*found, source) : ok();
}

void presume_suite(Suite presumed, std::string_view source) {
  SuiteChoice& choice = suite_choice();
  const std::scoped_lock lock(choice.mutex);
  if (selected_suite != kNoSuite) return;
  choice.suite = presumed;
  choice.source = source;
}

Suite suite() {
  const Suite selected = selected_suite.load(std::memory_order_relaxed);
  if (selected != kNoSuite) return selected;
  SuiteChoice& choice = suite_choice();
  const std::scoped_lock lock(choice.mutex);
  selected_suite = choice.suite;
  return choice.suite;
}

Algorithm algorithm_of(const PublicKey& key) { return algorithm_of_byte(key.bytes[0]); }
Algorithm algorithm_of(const EncryptionKey& key) { return algorithm_of_byte(key.bytes[0]); }

std::optional<Suite> suite_signing_with(Algorithm algorithm) {
  if (algorithm == Algorithm::sm2_signing) return Suite::sm;
  if (algorithm == Algorithm::ed25519 || algorithm == Algorithm::toy) return Suite::standard;
  return std::nullopt;
}

bool is_signing_key(const PublicKey& key) { return algorithm_of(key) == facts_of(suite()).signing; }

bool is_encryption_key(const EncryptionKey& key) {
  return algorithm_of(key) == facts_of(suite()).encryption;
}

}  // namespace baolian::crypto
