/// What notices and letters say differently about a bill that was handed in. Its hospital is
/// outside the network, and the clearing centre that reports it has no counter.
#pragma once

#include <string>
#include <string_view>
#include <utility>

#include "contracts/claims/payload.h"
#include "node/persons/correspondence/service_counters.h"
#include "node/runtime/store/local_store.h"
#include "node/runtime/tables/invoice_tables.h"

namespace baolian::node {

/// For an insurer that has read the bill. The next sync makes it durable.
inline void note_handed_in(const Services& services, const EncounterId& stay,
                           const contracts::ClaimPayload& bill) {
  if (!bill.is_handed_in()) return;
  Changes changes;
  changes.put(kHandedInStays, stay, Mark());
  services.store.commit_later(std::move(changes));
}

inline ServiceCounters counters_of_stay(const Services& services, const EncounterId& stay,
                                        const InstitutionId& reporter,
                                        const InstitutionId& insurer) {
  return service_counters(
      services, services.store.has(kHandedInStays, stay) ? InstitutionId{} : reporter, insurer);
}

/// A notice or letter, with the clearing centre in place of the hospital if the stay was handed in.
inline std::string worded_for_stay(const Services& services, const EncounterId& stay,
                                   std::string text) {
  static constexpr std::pair<std::string_view, std::string_view> kPhrases[] = {
      {"就医医院已按您的授权", "结算中心已按您的授权"},
      {"医院已冲销该账单", "结算中心已冲销该账单"},
      {"The hospital has reversed the bill", "The clearing centre has reversed the bill"},
      {"医院重新报送了账单", "结算中心重新报送了账单"},
      {"The hospital has reported the bill", "The clearing centre has reported the bill"},
      {"医院更正了", "结算中心更正了"},
      {"he hospital has corrected", "he clearing centre has corrected"},
      {"如医院或药店更正账单", "如结算中心更正账单"},
      {"If the hospital or pharmacy corrects", "If the clearing centre corrects"},
      {"，或到出具多付账单的医院结算窗口交款", ""},
      {", or pay it at the counter of the hospital whose bill was overpaid", ""},
  };
  if (!services.store.has(kHandedInStays, stay)) return text;
  for (const auto& [usual, own] : kPhrases) {
    for (auto at = text.find(usual); at != std::string::npos; at = text.find(usual, at))
      text.replace(at, usual.size(), own);
  }
  return text;
}

}  // namespace baolian::node
