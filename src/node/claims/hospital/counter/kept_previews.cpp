#include "node/claims/hospital/counter/kept_previews.h"

#include <algorithm>

#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

/// One of 262,144.
Salt preview_place(const Services& services, const EncounterId& stay) {
  const Salt hidden = services.keys.salt_of("preview", RequestId::from_prefix(stay));
  Salt out;
  out.bytes[0] = hidden.bytes[0];
  out.bytes[1] = hidden.bytes[1];
  out.bytes[2] = static_cast<std::uint8_t>(hidden.bytes[2] & 3U);
  return out;
}

}  // namespace

void keep_preview(const Services& services, const EncounterId& stay, const Preview& preview) {
  KeptPreview kept{{}, stay, preview.total, preview.public_funds, {}};
  for (const PreviewPayer& payer : preview.payers) {
    if (payer.pays_fen && kept.payouts.size() < KeptPreview::kPayoutsMax) {
      kept.payouts.push_back({payer.policy, *payer.pays_fen});
    }
  }
  if (kept.payouts.empty()) return;
  Changes changes;
  changes.put(kPreviews, preview_place(services, stay), kept);
  services.store.commit_later(std::move(changes));
}

void add_previewed(const Services& services, Split& split) {
  const auto kept = or_throw(services.store.get(kPreviews, preview_place(services, split.stay)));
  if (!kept || kept->stay != split.stay || kept->total != split.total ||
      kept->public_funds != split.public_funds) {
    return;
  }
  for (SplitPayer& payer : split.payers) {
    const auto named = std::ranges::find(kept->payouts, payer.policy, &PreviewedPayout::policy);
    const bool has_agreed = payer.state == PayerState::agreed;
    if (named != kept->payouts.end() && has_agreed && payer.pays_fen != named->amount) {
      payer.previewed_fen = named->amount;
    }
  }
}

}  // namespace baolian::node
