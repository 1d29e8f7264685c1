#include "cli/runtime/signed_operation.h"

#include "contracts/codes.h"
#include "crypto/random.h"
#include "ledger/transaction.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/submit/transaction_messages.h"

namespace baolian::cli {
namespace {

constexpr std::uint64_t kLifeMs = 5 * 60'000;
/// For chains whose institutions permit less.
constexpr std::uint64_t kShortLifeMs = 30'000;
constexpr int kTriesMax = 3;

Error refused(std::uint16_t code) {
  const contracts::CodeEntry* const entry = contracts::find_code(code);
  if (entry == nullptr) return fail(Errc::rejected, "code " + std::to_string(code));
  if (entry->code == contracts::Code::kind_reserved) {
    return fail(Errc::rejected,
                "kind_reserved: this network has protocol version 1, which does not know this "
                "operation. Its institutions can change to version 2: baolian gov upgrade");
  }
  return node::refuse(Errc::rejected, entry->code,
                      std::string(entry->sentence) + " " + std::string(entry->advice));
}

Result<node::TransactionOutcome> send_once(ApiClient& client, const std::string& message) {
  TRY(const std::string answer,
      client.request_text("POST", "/v1/transactions", message, "application/octet-stream"));
  TRY(const auto outcomes, decode<node::TransactionOutcomes>(as_bytes(answer)));
  if (outcomes.outcomes.size() != 1) return fail(Errc::bad_message, "an answer without outcome");
  return outcomes.outcomes.front();
}

/// Sends an operation that is valid for `life_ms`. Returns nullopt if the chain permits less.
Result<std::optional<nlohmann::json>> send_signed(const Context& context,
                                                  const ledger::Operation& operation,
                                                  std::uint64_t life_ms) {
  TRY(const Profile profile, context.profile());
  TRY(const std::unique_ptr<crypto::Signer> signer, context.signer());
  TRY(ApiClient client, context.connect());
  const TimeMs now = now_ms();
  ledger::TransactionBody body;
  body.chain_id = profile.chain_id;
  body.sender = signer->public_key();
  body.nonce = Nonce{now.value};  // grows with the time; a person signs less than one a millisecond
  body.expires_at = now + life_ms;
  body.operations = {operation};
  const Bytes transaction = encode(ledger::sign_transaction(std::move(body), *signer));
  const node::SignedTransactions message{{}, {transaction}};
  const std::string bytes(as_text(encode(message)));
  // The same bytes execute once, however often they are sent.
  for (int i = 0; i < kTriesMax; ++i) {
    TRY(const node::TransactionOutcome outcome, send_once(client, bytes));
    if (outcome.fate == node::TransactionFate::refused) {
      const auto code = static_cast<Errc>(outcome.error);
      return fail(code, std::string(errc_entry(code).sentence));
    }
    if (outcome.fate == node::TransactionFate::open) continue;
    const std::uint16_t code = outcome.codes.empty() ? std::uint16_t{0} : outcome.codes.front();
    const bool is_too_long = code == static_cast<std::uint16_t>(contracts::Code::expiry_too_far);
    if (is_too_long && life_ms > kShortLifeMs) return std::optional<nlohmann::json>{};
    if (code != 0) return refused(code);
    return std::optional(nlohmann::json{{"status", "applied"},
                                        {"code", "ok"},
                                        {"height", outcome.height.value},
                                        {"leaf", outcome.leaf},
                                        {"block_time_ms", outcome.block_time.value},
                                        {"tx_id", ledger::tx_id_of_canonical(transaction).hex()}});
  }
  return fail(Errc::not_certified,
              "no outcome yet: too few validators are connected. See 'baolian node status'; then "
              "look whether it was carried out before you send it again");
}

}  // namespace

RequestId new_request_id() { return crypto::random_id<RequestId>(); }

Result<nlohmann::json> send_signed(const Context& context, const ledger::Operation& operation) {
  TRY(auto done, send_signed(context, operation, kLifeMs));
  if (!done) {
    TRY(done, send_signed(context, operation, kShortLifeMs));
  }
  return *std::move(done);
}

}  // namespace baolian::cli
