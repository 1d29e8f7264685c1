/// The words of a letter for facts, conditions and sublimits.
#pragma once

#include <string>

#include "contracts/adjudication/explain_words.h"

namespace baolian::contracts {

/// "the hospital's grade"; "-" for a number that is no fact.
std::string fact_name(std::uint32_t fact, Language language);

/// The bill's values of the facts that the condition names: "the treatment was out of town and
/// there was no referral". If the condition fails, only those that contradict it.
std::string facts_text(const Product& product, const Condition& when, const FactValues& facts,
                       Language language);

/// "at most 300.00 CNY is paid for each bill". A sublimit of items names those of the bill.
std::string sublimit_text(const Product& product, const Sublimit& sublimit,
                          const ClaimPayload& bill, const FactValues& facts, Language language);

}  // namespace baolian::contracts
