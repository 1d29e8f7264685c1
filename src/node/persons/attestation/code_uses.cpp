#include "node/persons/attestation/code_uses.h"

#include <algorithm>
#include <functional>

#include "node/persons/attestation/authorization_codes.h"

namespace baolian::node {
namespace {

template <typename Value>
Result<void> index_uses(const LocalStore& store, const Table<Hash, Value>& codes,
                        const auto& use_of) {
  constexpr std::size_t kRowsOfCommit = 1'000;
  for (std::optional<Hash> after;;) {
    TRY(const auto rows, store.scan(codes, after, kRowsOfCommit));
    if (rows.empty()) return ok();
    Changes changes;
    for (const auto& [code, row] : rows) {
      const Hash use = std::invoke(use_of, row);
      if (!use.is_zero()) changes.put(kCodesByUse, use, code);
    }
    store.commit_later(std::move(changes));
    after = rows.back().key;
  }
}

}  // namespace

Result<CodeUses> CodeUses::load(const LocalStore& store) {
  if (!store.has(kCodesByUse, Hash())) {
    TRY(index_uses(store, kCodes, &Authorization::used_for));  // of data format 1
    TRY(index_uses(store, kUsedCodes, std::identity()));
    store.put(kCodesByUse, Hash(), Hash());
  }
  CodeUses out;
  out.store_ = &store;
  TRY(out.gaps_, store.keys(kStoreGaps, std::nullopt, LocalStore::kAllRows));
  return out;
}

bool CodeUses::may_have_confirmed(const contracts::ConsentState& consent) const {
  return store_->has(kCodesByUse, contracts::id_cast<Hash>(consent.terms.id)) ||
         std::ranges::any_of(gaps_, [&](const StoreGap& gap) {
           return gap.first <= consent.attested_at && consent.attested_at <= gap.second;
         });
}

std::optional<MemberId> CodeUses::issuer(const ConsentId& consent) const {
  const auto key = or_throw(store_->get(kCodesByUse, contracts::id_cast<Hash>(consent)));
  const auto code = key ? or_throw(store_->get(kCodes, *key)) : std::nullopt;
  return code ? std::optional(code->officer) : std::nullopt;
}

}  // namespace baolian::node
