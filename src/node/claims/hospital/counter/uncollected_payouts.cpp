#include "node/claims/hospital/counter/uncollected_payouts.h"

#include "claims/claim_rows.h"
#include "node/claims/hospital/countersigning/stay_ledger.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

bool has_uncollected_payout(const Services& services, const EncounterId& stay) {
  // Missing amounts have their own warning.
  const auto money = read_stay_money(services, stay);
  if (!money) return false;
  const auto account = patient_account(services, stay, *money);
  return account && account->has_uncollected_payout();
}

}  // namespace

UncollectedPayouts::UncollectedPayouts(const Services& services, Warn warn)
    : services_(services),
      warn_(std::move(warn)),
      task_(services.reconciler, {.name = "uncollected_payouts"},
            [this] { return update_warning(); }) {}

Result<Next> UncollectedPayouts::update_warning() const {
  // The hospitals of other regions have the patients, and their own open points.
  if (services_.config.region_office) return Next::done();
  std::uint64_t stays = 0;
  std::uint64_t uncollected = 0;
  TRY(services_.store.find_key(kCounterStays, EncounterId(), [&](const EncounterId& stay) {
    ++stays;
    if (has_uncollected_payout(services_, stay)) ++uncollected;
    return services_.reconciler.stopping().load();
  }));
  const std::string text =
      "stays whose payout went to this hospital after the patient had left: " +
      std::to_string(uncollected) +
      ". The hospital owes it to the patients. A clerk finds them with `baolian counter show`";
  warn_(uncollected > 0 ? std::optional(text) : std::nullopt);
  return Next::within(5'000 + 20 * stays);  // a long list takes a small share of the time
}

}  // namespace baolian::node
