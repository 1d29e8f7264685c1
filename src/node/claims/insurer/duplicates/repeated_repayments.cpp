#include "node/claims/insurer/duplicates/repeated_repayments.h"

#include "node/claims/common/reference_numbers.h"
#include "node/persons/pseudonyms/person_policies.h"
#include "node/runtime/store/letter.h"
#include "node/runtime/store/posted_openings.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {

Cancelled cancelled_of(const Services& services, const ClaimId& id, std::uint16_t booking) {
  Cancelled out;
  const auto claim = contracts::find_claim(services.state(), id);
  for (std::uint16_t number = booking; claim && number < claim->next_decision; ++number) {
    const auto kept = find_posted(services.store, services.state(), id, number);
    if (!kept || !kept->file.settlement) continue;
    const contracts::SettlementFacts& facts = kept->file.settlement->facts;
    if (facts.cancels_repayment() && facts.grant->cause.number == booking)
      out = {out.amount + facts.restored, number};
  }
  return out;
}

Result<KeyLocks<std::string>::Locked> reserve_repayment(const Services& services,
                                                        const PolicyId& policy,
                                                        const Repayment& repayment) {
  static KeyLocks<std::string> references;
  const std::string& reference = repayment.reference;
  auto locked =
      references.lock({bare_reference(reference, true), bare_reference(reference, false)});
  TRY(const auto policies, policies_of_same_person(services, policy));
  TRY(const auto rows, services.store.scan(kMoneyBack, std::nullopt, LocalStore::kAllRows));
  std::set<std::string> similar;
  for (const auto& [key, row] : rows) {
    const auto kept = find_posted(services.store, services.state(), key.second, row.number);
    const auto claim = contracts::find_claim(services.state(), key.second);
    if (!claim || !kept || !kept->file.settlement || kept->file.settlement->reference.empty())
      continue;
    const SettlementFile& booked = *kept->file.settlement;
    const std::uint64_t left =
        booked.facts.returned - cancelled_of(services, key.second, row.number).amount;
    if (left == 0) continue;
    const bool is_same_person =
        std::ranges::any_of(policies, [&](const auto& one) { return one.first == claim->policy; });
    const bool is_same_amount = left == repayment.amount;
    const std::string name = key.second.hex().substr(0, 12);
    if (same_normalized(booked.reference, reference)) {
      return fail(
          Errc::request_conflict,
          "this reference is already booked on claim " + name +
              ". For a further part of the same transfer, add the part's number, as in BANK-71/2");
    }
    // A reference can be mistyped, so it never proves that a transfer is new.
    const bool is_similar =
        may_be_same_reference(booked.reference, reference) ||
        (is_same_amount && (is_same_person || have_same_digits(booked.reference, reference)));
    if (is_similar) similar.insert(booked.reference + " (" + name + ")");
  }
  if (!similar.empty() && repayment.confirm) TRY(repayment.confirm(similar));
  return locked;
}

}  // namespace baolian::node
