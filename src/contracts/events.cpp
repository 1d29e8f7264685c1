#include "contracts/events.h"

#include <algorithm>
#include <array>
#include <utility>

namespace baolian::contracts {
namespace {

constexpr auto kNames = std::to_array<std::pair<EventKind, std::string_view>>({
    {EventKind::proposed, "proposed"},
    {EventKind::voted, "voted"},
    {EventKind::proposal_closed, "proposal_closed"},
    {EventKind::epoch_fixed, "epoch_fixed"},
    {EventKind::member_changed, "member_changed"},
    {EventKind::pseudonym_keys_changed, "pseudonym_keys_changed"},
    {EventKind::consent_given, "consent_given"},
    {EventKind::consents_confirmed, "consents_confirmed"},
    {EventKind::consent_revoked, "consent_revoked"},
    {EventKind::person_key_registered, "person_key_registered"},
    {EventKind::record_registered, "record_registered"},
    {EventKind::record_read, "record_read"},
    {EventKind::granted, "granted"},
    {EventKind::denied, "denied"},
    {EventKind::released, "released"},
    {EventKind::received, "received"},
    {EventKind::list_queried, "list_queried"},
    {EventKind::deposited, "deposited"},
    {EventKind::accesses_reported, "accesses_reported"},
    {EventKind::record_exported, "record_exported"},
    {EventKind::record_erased, "record_erased"},
    {EventKind::erasure_answered, "erasure_answered"},
    {EventKind::product_registered, "product_registered"},
    {EventKind::enrolled, "enrolled"},
    {EventKind::product_reported, "product_reported"},
    {EventKind::policies_ended, "policies_ended"},
    {EventKind::balances_set, "balances_set"},
    {EventKind::premiums_answered, "premiums_answered"},
    {EventKind::reported, "reported"},
    {EventKind::filed, "filed"},
    {EventKind::not_filed, "not_filed"},
    {EventKind::opened, "opened"},
    {EventKind::claims_withdrawn, "claims_withdrawn"},
    {EventKind::flag_raised, "flag_raised"},
    {EventKind::claim_decided, "claim_decided"},
    {EventKind::claim_supplemented, "claim_supplemented"},
    {EventKind::claim_paid, "claim_paid"},
    {EventKind::claim_withdrawn, "claim_withdrawn"},
    {EventKind::review_requested, "review_requested"},
    {EventKind::claim_explained, "claim_explained"},
    {EventKind::late_countersigned, "late_countersigned"},
    {EventKind::reporter_asked, "reporter_asked"},
    {EventKind::delivery_missed, "delivery_missed"},
    {EventKind::decision_challenged, "decision_challenged"},
    {EventKind::decision_voided, "decision_voided"},
    {EventKind::regulator_countersigned, "regulator_countersigned"},
    {EventKind::discharge_amended, "discharge_amended"},
    {EventKind::invoices_doubled, "invoices_doubled"},
    {EventKind::encounter_amended, "encounter_amended"},
    {EventKind::claim_reopened, "claim_reopened"},
    {EventKind::account_settled, "account_settled"},
    {EventKind::accounts_overdue, "accounts_overdue"},
    {EventKind::alarms_raised, "alarms_raised"},
    {EventKind::reports_missed, "reports_missed"},
    {EventKind::catalog_published, "catalog_published"},
});

}  // namespace

std::string_view event_name(std::uint16_t kind) {
  const auto found = std::ranges::find_if(
      kNames, [&](const auto& one) { return one.first == static_cast<EventKind>(kind); });
  return found == kNames.end() ? std::string_view() : found->second;
}

}  // namespace baolian::contracts
