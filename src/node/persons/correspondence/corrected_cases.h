/// What follows for cases and letters when a hospital corrects a stay after a payable decision.
#pragma once

#include "node/runtime/base/services.h"

namespace baolian::node {

/// Whether an adjuster has closed the case, and the hospital has sent no other correction since.
bool is_case_closed(const Services& services, const ClaimId& id);

/// When the hospital sent its last correction; 0: this node lacks that block.
TimeMs last_corrected_at(const Services& services, const ClaimId& id);

/// Whether the stay of this claim was corrected too late, and no adjuster has confirmed its person
/// since. A letter has days, amounts and treatments of the stay, and the chain does not show
/// whether the correction named another person.
bool are_letters_held(const Services& services, const ClaimId& id);

/// Whether this payable decision was replaced, or is about an earlier version of the bill. Its
/// letter is then void, and that bill may even have been another person's.
bool is_outdated(const ledger::StateReader& state, const ClaimId& id, std::uint16_t number);

}  // namespace baolian::node
