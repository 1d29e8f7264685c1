/// Draft and finish of an evidence in one call, for a chain that is not growing.
#pragma once

#include "ledger/evidence/evidence.h"

namespace baolian::ledger {

inline Result<std::string> make_log_evidence(const Chain& chain, const LogId& log, TimeMs from,
                                             TimeMs to, const FactReader& reader,
                                             std::uint16_t version = kEvidenceVersionDefault) {
  TRY(const EvidenceDraft draft, draft_log_evidence(chain, log, from, to, reader, version));
  return finish_evidence(chain, draft);
}

inline Result<std::string> make_operation_evidence(
    const Chain& chain, Height height, std::uint32_t leaf_index, const FactReader& reader,
    std::uint16_t version = kEvidenceVersionDefault) {
  TRY(const EvidenceDraft draft,
      draft_operation_evidence(chain, height, leaf_index, reader, version));
  return finish_evidence(chain, draft);
}

inline Result<std::string> make_state_evidence(const Chain& chain, BytesView key,
                                               std::uint16_t version = kEvidenceVersionDefault) {
  TRY(const EvidenceDraft draft, draft_state_evidence(chain, key, version));
  return finish_evidence(chain, draft);
}

}  // namespace baolian::ledger
