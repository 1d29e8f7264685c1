#include "node/records/access/search_words.h"

#include <spdlog/spdlog.h>

#include <cstdlib>

#include "contracts/claims/claims.h"
#include "core/normalized_text.h"
#include "crypto/hash.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/stored_bills.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

std::string payout_word(std::uint64_t amount) { return "payout " + std::to_string(amount); }
std::string stay_word(std::string_view number) { return "stay " + normalized(number); }

Salt hidden_word(const Services& services, const std::string& word) {
  const Hash hash = crypto::digest(as_bytes(word));
  return services.keys.salt_of("search", RequestId::from_prefix(hash));
}

void index_word(const Services& services, const std::string& word, const Hash& id) {
  const std::pair key(hidden_word(services, word), hidden_word(services, id.hex() + word));
  if (services.store.has(kSearchWords, key)) return;
  Changes changes;
  changes.put(kSearchWords, key, id);
  services.store.commit_later(std::move(changes));
}

Result<std::vector<Hash>> ids_with_word(const Services& services, const std::string& word) {
  TRY(const auto rows, services.store.scan_of(kSearchWords, hidden_word(services, word)));
  std::vector<Hash> out;
  for (const auto& row : rows) out.push_back(row.value);
  return out;
}

}  // namespace

std::vector<std::uint64_t> known_payouts(const Services& services, const ClaimId& id,
                                         const contracts::ClaimState& claim) {
  std::vector<std::uint64_t> out;
  // A regulator has the openings of what it countersigned, but shows them only as an audit.
  if (claim.insurer() != services.self && claim.reporter != services.self) return out;
  for (std::uint16_t number = 1; number < claim.next_decision; ++number) {
    const auto amounts = services.openings.amounts(services.state(), id, number);
    if (!amounts) continue;
    out.push_back(amounts->payout);
    // Bank statements and accounts have the difference.
    const auto difference = static_cast<std::uint64_t>(std::abs(amounts->difference));
    if (difference != amounts->payout) out.push_back(difference);
  }
  return out;
}

void index_payouts(const Services& services, const ClaimId& id,
                   const contracts::ClaimState& claim) {
  for (const std::uint64_t amount : known_payouts(services, id, claim)) {
    if (amount > 0) index_word(services, payout_word(amount), contracts::id_cast<Hash>(id));
  }
}

void index_stay_number(const Services& services, std::string_view number, const EncounterId& stay) {
  index_word(services, stay_word(number), contracts::id_cast<Hash>(stay));
}

void index_reported_stays(const Services& services) {
  const auto read = services.store.find_key(kStaysOfBills, std::nullopt, [&](const Salt& key) {
    const auto stay = or_throw(services.store.get(kStaysOfBills, key));
    if (stay && !stay->number.empty()) index_stay_number(services, stay->number, stay->encounter);
    return false;
  });
  if (!read) spdlog::error("local/ {}: {}", kStaysOfBills.name, read.error().context);
}

Result<std::vector<Hash>> claims_with_payout(const Services& services, std::uint64_t amount) {
  return ids_with_word(services, payout_word(amount));
}

Result<std::vector<Hash>> stays_with_number(const Services& services, std::string_view number) {
  return ids_with_word(services, stay_word(number));
}

}  // namespace baolian::node
