#include "contracts/parameters.h"

#include <algorithm>
#include <array>

#include "contracts/operations.h"
#include "contracts/policies/life.h"
#include "contracts/rules.h"
#include "core/seeded_bug.h"

namespace baolian::contracts {
namespace {

constexpr std::uint64_t kMinute = 60'000;
constexpr std::uint64_t kHour = 60 * kMinute;
constexpr std::uint64_t kDay = 24 * kHour;

/// A transaction with the largest proposal must fit, else no vote could raise the limit again.
constexpr std::uint64_t kTransactionWeightMin = 1'000;

constexpr std::uint16_t kWeightBase = 1000;
constexpr std::uint16_t kWeightLine = 2000;
constexpr std::uint16_t kWeightFiling = 3000;

constexpr std::uint16_t number(ParameterId id) { return static_cast<std::uint16_t>(id); }
constexpr std::uint16_t weight_id(std::uint16_t table, OperationKind kind) {
  return static_cast<std::uint16_t>(table + static_cast<std::uint16_t>(kind));
}
constexpr crypto::Parameter setting(ParameterId id, std::uint64_t value) {
  return {number(id), value};
}
constexpr crypto::Parameter weight_of(std::uint16_t table, OperationKind kind,
                                      std::uint64_t value) {
  return {weight_id(table, kind), value};
}

/// Writes of one filing: claim, encounter_claim, insurer_claim, consent_claim, deadline and two log
/// entries for each of at most 16 policies.
constexpr std::uint64_t kFilingWeight = kPoliciesPerSubjectMax * 7;

// Ascending by id. A weight is the highest number of keys that the operation writes. A test
// executes the largest operations and compares.
constexpr std::array kDefaults{
    setting(ParameterId::transaction_expiry_max_ms, 10 * kMinute),
    setting(ParameterId::grant_automatic_ms, 2 * kMinute),
    setting(ParameterId::grant_person_ms, 15 * kMinute),
    setting(ParameterId::release_end_ms, kDay),
    setting(ParameterId::filing_lapse_ms, 730 * kDay),
    setting(ParameterId::insurer_request_ms, kDay),
    setting(ParameterId::hospital_release_ms, kDay),
    setting(ParameterId::insurer_decide_ms, 30 * kDay),
    setting(ParameterId::transaction_weight_max, 12'500),
    setting(ParameterId::block_weight_max, 50'000),
    setting(ParameterId::person_paper_ms, 60 * kDay),
    setting(ParameterId::insurer_review_ms, 30 * kDay),
    setting(ParameterId::second_review_ms, 15 * kDay),
    setting(ParameterId::insurer_pay_ms, 10 * kDay),
    setting(ParameterId::insurer_explain_ms, 3 * kDay),
    setting(ParameterId::countersign_silence_ms, kDay),
    weight_of(kWeightBase, OperationKind::consent_give, 3),
    weight_of(kWeightBase, OperationKind::consent_confirm, 1),
    weight_of(kWeightBase, OperationKind::consent_revoke, 2 + kClaimsPerConsentMax * 4),
    weight_of(kWeightBase, OperationKind::consent_register_key, 3),
    weight_of(kWeightBase, OperationKind::records_register, 2),
    weight_of(kWeightBase, OperationKind::records_read, 6),
    weight_of(kWeightBase, OperationKind::records_request, 11),
    weight_of(kWeightBase, OperationKind::records_release, 8),
    weight_of(kWeightBase, OperationKind::records_receive, 12),
    weight_of(kWeightBase, OperationKind::product_register, 1),
    weight_of(kWeightBase, OperationKind::policies_enrol, 1),
    weight_of(kWeightBase, OperationKind::catalog_publish, 2),
    weight_of(kWeightBase, OperationKind::claims_report, 4),
    weight_of(kWeightBase, OperationKind::claims_file, 3),
    weight_of(kWeightBase, OperationKind::claims_decide, 8),
    weight_of(kWeightBase, OperationKind::claims_supplement, 4),
    weight_of(kWeightBase, OperationKind::claims_pay, 5),
    weight_of(kWeightBase, OperationKind::claims_withdraw, 4),
    weight_of(kWeightBase, OperationKind::claims_request_review, 3),
    weight_of(kWeightBase, OperationKind::claims_late_countersign, 2 + kPayoutLinesMax),
    weight_of(kWeightBase, OperationKind::claims_explained, 4),
    weight_of(kWeightBase, OperationKind::system_sweep, 0),
    weight_of(kWeightLine, OperationKind::consent_confirm, 2),
    weight_of(kWeightLine, OperationKind::policies_enrol, 3),
    weight_of(kWeightLine, OperationKind::claims_report, 1),
    weight_of(kWeightLine, OperationKind::claims_decide, 1),
    weight_of(kWeightLine, OperationKind::system_sweep, 3),
    weight_of(kWeightFiling, OperationKind::claims_report, kFilingWeight),
    weight_of(kWeightFiling, OperationKind::claims_file, kFilingWeight),
};

/// Writes of a voided decision, without its invoices and accumulators.
constexpr std::uint64_t kChallengeWeight = 10;

/// Writes of an amended discharge: up to 4 for each claim, one for each invoice, the encounter and
/// the log of its reporter.
constexpr std::uint64_t kAmendWeight = 2 + 4 * kAmendedClaimsMax + kPayoutLinesMax;

/// Writes of the largest proposal: an institution with kMembersAddedMax members, nodes of all
/// institutions that it removes, keys, the proposal itself.
constexpr std::uint64_t kGovernanceWeight = 400;

// Parameters that protocol version 2 adds or raises, ascending by id.
constexpr std::array kDefaults2{
    setting(ParameterId::regulator_silence_ms, kDay),
    setting(ParameterId::challenge_ms, 5 * kDay),
    setting(ParameterId::cover_days_min, 28),
    setting(ParameterId::approval_percent, 0),
    weight_of(kWeightBase, OperationKind::membership_propose, kGovernanceWeight),
    weight_of(kWeightBase, OperationKind::membership_approve, kGovernanceWeight),
    weight_of(kWeightBase, OperationKind::membership_reject, 1),
    weight_of(kWeightBase, OperationKind::membership_enrol_member, 2),
    weight_of(kWeightBase, OperationKind::membership_suspend_member, 1),
    weight_of(kWeightBase, OperationKind::membership_rotate_key, 3),
    weight_of(kWeightBase, OperationKind::membership_withdraw, 1),
    weight_of(kWeightBase, OperationKind::membership_apply, kGovernanceWeight),
    weight_of(kWeightBase, OperationKind::membership_node_synced, 4),
    weight_of(kWeightBase, OperationKind::membership_emergency, kGovernanceWeight),
    weight_of(kWeightBase, OperationKind::records_release, 11),
    weight_of(kWeightBase, OperationKind::records_receive, 13),
    weight_of(kWeightBase, OperationKind::records_list, 2),
    weight_of(kWeightBase, OperationKind::records_deposit, 8),
    weight_of(kWeightBase, OperationKind::claims_decide, 10),
    weight_of(kWeightBase, OperationKind::claims_amend_discharge, kAmendWeight),
    weight_of(kWeightBase, OperationKind::claims_late_countersign, 4 + kPayoutLinesMax),
    weight_of(kWeightBase, OperationKind::claims_challenge,
              kChallengeWeight + kPayoutLinesMax + kAccumulatorsMax),
    weight_of(kWeightBase, OperationKind::claims_ask, 2),
    weight_of(kWeightBase, OperationKind::claims_not_received, 8),
    weight_of(kWeightLine, OperationKind::system_sweep, 6),
};

/// Writes of a decision that replaces: those of version 2; payout, encounter, account, its entry,
/// the earlier decision, two deadlines, a log, the product's month and its entry; the invoices that
/// only the earlier decision named.
constexpr std::uint64_t kReplacementWeight = 20 + kPayoutLinesMax;
/// Writes of claims.amend: up to 9 for each claim, the invoices that it leaves out, the record, its
/// version, the encounter and two logs.
constexpr std::uint64_t kNextVersionWeight = 5 + 9 * kAmendedClaimsMax + kPayoutLinesMax;

/// Writes of product.report: the months that it opens. Beyond 30 years the report is refused.
constexpr std::uint64_t kReportWeight = 360;

/// Writes of consent.revoke: those of version 2, and a mark on up to 8 sets of pseudonym keys that
/// have not begun: next year's, and one for each vote of the last days.
constexpr std::uint64_t kRevocationWeight = 2 + kClaimsPerConsentMax * 4 + 8;

// The same for protocol version 3.
constexpr std::array kDefaults3{
    setting(ParameterId::pseudonyms_a_day, 20'000),
    setting(ParameterId::pseudonyms_ahead, 100'000),
    setting(ParameterId::pseudonym_key_years, 31),
    setting(ParameterId::account_settle_ms, 15 * kDay),
    setting(ParameterId::access_report_ms, 2 * kDay),
    weight_of(kWeightBase, OperationKind::membership_pseudonym_keys, kGovernanceWeight),
    weight_of(kWeightBase, OperationKind::consent_revoke, kRevocationWeight),
    weight_of(kWeightBase, OperationKind::records_report, 4),
    weight_of(kWeightBase, OperationKind::product_report, kReportWeight),
    weight_of(kWeightBase, OperationKind::policies_end, 1),
    weight_of(kWeightBase, OperationKind::policies_set_balances, 1),
    weight_of(kWeightBase, OperationKind::policies_premium, 1),
    weight_of(kWeightBase, OperationKind::catalog_publish, 3),
    weight_of(kWeightBase, OperationKind::claims_report, 5),
    weight_of(kWeightBase, OperationKind::claims_decide, kReplacementWeight),
    weight_of(kWeightBase, OperationKind::claims_withdraw, 5),
    weight_of(kWeightBase, OperationKind::claims_request_review, 5),
    weight_of(kWeightBase, OperationKind::claims_late_countersign, 6 + kPayoutLinesMax),
    weight_of(kWeightBase, OperationKind::claims_challenge,
              kChallengeWeight + 6 + kPayoutLinesMax + kSettledAccumulatorsMax),
    weight_of(kWeightBase, OperationKind::claims_ask, 3),
    weight_of(kWeightBase, OperationKind::claims_amend, kNextVersionWeight),
    weight_of(kWeightBase, OperationKind::accounts_settle, 4),
    weight_of(kWeightLine, OperationKind::policies_end, 3),
    weight_of(kWeightLine, OperationKind::policies_set_balances, 1),
    weight_of(kWeightLine, OperationKind::policies_premium, 2),
    weight_of(kWeightLine, OperationKind::claims_amend, 1),
    weight_of(kWeightFiling, OperationKind::claims_amend, kFilingWeight),
};

/// Writes of a decision that reopens claims. For each: claim, payout, decision, question and three
/// deadlines. Then the invoices that only those claims named.
constexpr std::uint64_t kReopeningWeight =
    kReplacementWeight + 7 * kAmendedClaimsMax + kPayoutLinesMax;

/// Further writes of a claim that ends: question, its deadline, and missing delivery.
constexpr std::uint64_t kClearingWeight = 3;

// The same for protocol version 4.
constexpr std::array kDefaults4{
    setting(ParameterId::members_max, 50'000),
    weight_of(kWeightBase, OperationKind::membership_enrol_member, 3),
    weight_of(kWeightBase, OperationKind::consent_revoke,
              kRevocationWeight + kClaimsPerConsentMax * kClearingWeight),
    weight_of(kWeightBase, OperationKind::records_receive, 14),
    weight_of(kWeightBase, OperationKind::records_export, 5),
    weight_of(kWeightBase, OperationKind::records_erase, 4),
    weight_of(kWeightBase, OperationKind::records_erase_receipt, 3),
    weight_of(kWeightBase, OperationKind::claims_decide, kReopeningWeight),
    weight_of(kWeightBase, OperationKind::claims_withdraw, 5 + kClearingWeight),
    weight_of(kWeightLine, OperationKind::policies_end, 7),
};

static_assert(std::ranges::is_sorted(kDefaults, {}, &crypto::Parameter::id) &&
              std::ranges::is_sorted(kDefaults2, {}, &crypto::Parameter::id) &&
              std::ranges::is_sorted(kDefaults3, {}, &crypto::Parameter::id) &&
              std::ranges::is_sorted(kDefaults4, {}, &crypto::Parameter::id));

template <typename Table>
const crypto::Parameter* find_in(const Table& table, std::uint16_t id) {
  const auto found = std::ranges::lower_bound(table, id, {}, &crypto::Parameter::id);
  return found != table.end() && found->id == id ? &*found : nullptr;
}

/// Replaces or inserts a parameter in a list that ascends by id.
void put_parameter(std::vector<crypto::Parameter>& list, const crypto::Parameter& one) {
  const auto at = std::ranges::lower_bound(list, one.id, {}, &crypto::Parameter::id);
  if (at != list.end() && at->id == one.id) {
    at->value = one.value;
  } else {
    list.insert(at, one);
  }
}

std::uint64_t look_up(const crypto::EpochRecord& epoch, std::uint16_t id) {
  const crypto::Parameter* found = find_in(epoch.parameters, id);
  const crypto::Parameter* usual = epoch.protocol_version >= 4 ? find_in(kDefaults4, id) : nullptr;
  if (usual == nullptr && epoch.protocol_version >= 3) usual = find_in(kDefaults3, id);
  if (usual != nullptr) {
    // The vote for a version follows the rules of the one before, so it leaves the old weights.
    if (found == nullptr || (id >= kWeightBase && found->value < usual->value)) found = usual;
  }
  if (found == nullptr && epoch.protocol_version >= 2) found = find_in(kDefaults2, id);
  if (found == nullptr) found = find_in(kDefaults, id);
  return found == nullptr ? 0 : found->value;
}

bool is_workable(const crypto::Parameter& wanted, std::uint64_t usual) {
  if (wanted.id >= kWeightBase) return wanted.value >= usual;
  const auto id = static_cast<ParameterId>(wanted.id);
  switch (id) {
    case ParameterId::cover_days_min:
      return wanted.value <= kCoverDaysMax;
    case ParameterId::pseudonym_key_years:  // a policy can get claims for three years
      return wanted.value >= 4 && wanted.value <= 100;
    case ParameterId::pseudonyms_a_day:
    case ParameterId::pseudonyms_ahead:
      return wanted.value >= 1 && wanted.value <= 1'000'000'000;
    default:
      return !enum_name(id).ends_with("_ms") || wanted.value <= kLongestMs;
  }
}

struct Lines {
  std::uint64_t lines = 0;
  std::uint64_t filings = 0;
};

/// Of the operations on enrolled policies.
std::optional<Lines> count_policy_lines(const ledger::Operation& operation, const Rules& rules) {
  if (const auto end = content_of<PoliciesEnd>(operation); end && is_expressible(*end, rules))
    return Lines{end->lines.size(), 0};
  if (const auto premium = content_of<PoliciesPremium>(operation)) {
    return Lines{premium->policies.size(), 0};
  }
  const auto balances = content_of<PoliciesSetBalances>(operation);
  if (!balances) return std::nullopt;
  Lines out;
  for (const BalanceLine& line : balances->lines) out.lines += 1 + line.accumulators.size();
  return out;
}

/// nullopt for a content that programs of this protocol version cannot decode.
std::optional<Lines> count_lines(const ledger::Operation& operation, const Rules& rules) {
  switch (static_cast<OperationKind>(operation.kind)) {
    case OperationKind::consent_confirm: {
      const auto content = decode<ConsentConfirm>(operation.content);
      if (!content) return std::nullopt;
      return Lines{content->consents.size(), 0};
    }
    case OperationKind::policies_enrol: {
      const auto content = decode<PoliciesEnrol>(operation.content);
      if (!content || !is_expressible(*content, rules)) return std::nullopt;
      return Lines{content->lines.size(), 0};
    }
    case OperationKind::policies_end:
    case OperationKind::policies_premium:
    case OperationKind::policies_set_balances:
      return rules.manages_policies ? count_policy_lines(operation, rules) : Lines{};
    case OperationKind::claims_report: {
      const auto content = decode<ClaimsReport>(operation.content);
      if (!content || !is_expressible(*content, rules)) return std::nullopt;
      return Lines{content->invoices.size(), content->filings.size()};
    }
    case OperationKind::claims_amend: {
      const auto content = decode<ClaimsAmend>(operation.content);
      if (!content) return std::nullopt;
      return Lines{content->invoices.size(), content->filings.size()};
    }
    case OperationKind::claims_file:
      return Lines{0, 1};
    case OperationKind::claims_decide: {
      const auto content = decode<ClaimsDecide>(operation.content);
      if (!content || !is_expressible(*content, rules)) return std::nullopt;
      return Lines{content->lines.size() + content->accumulators.size(), 0};
    }
    case OperationKind::system_sweep: {
      const auto content = decode<SystemSweep>(operation.content);
      if (!content) return std::nullopt;
      return Lines{content->count_max, 0};
    }
    default:
      return Lines{};
  }
}

}  // namespace

std::vector<crypto::Parameter> default_parameters(std::uint16_t protocol_version) {
  std::vector<crypto::Parameter> out(kDefaults.begin(), kDefaults.end());
  if (protocol_version < 2) return out;
  for (const crypto::Parameter& one : kDefaults2) put_parameter(out, one);
  if (protocol_version < 3) return out;
  for (const crypto::Parameter& one : kDefaults3) put_parameter(out, one);
  if (protocol_version < 4) return out;
  for (const crypto::Parameter& one : kDefaults4) put_parameter(out, one);
  return out;
}

bool set_parameters(crypto::EpochRecord& epoch, const std::vector<crypto::Parameter>& values) {
  const auto known = default_parameters(epoch.protocol_version);
  const bool is_guarded = Rules{epoch.protocol_version}.guards_proposals && !values.empty();
  for (const crypto::Parameter& value : values) {
    const crypto::Parameter* const usual = find_in(known, value.id);
    if (usual == nullptr || (is_guarded && !is_workable(value, usual->value))) return false;
    put_parameter(epoch.parameters, value);
  }
  const std::uint64_t of_transaction = parameter(epoch, ParameterId::transaction_weight_max);
  const auto is_too_heavy = [&](const crypto::Parameter& one) {
    return one.id >= kWeightBase && look_up(epoch, one.id) >= of_transaction;
  };
  if (is_guarded && std::ranges::any_of(known, is_too_heavy)) return false;
  return parameter(epoch, ParameterId::approval_percent) <= 100 &&
         parameter(epoch, ParameterId::transaction_expiry_max_ms) >= kMinute &&
         (of_transaction >= kTransactionWeightMin || seeded_bug(Bug::contract_weight_unchecked)) &&
         of_transaction <= parameter(epoch, ParameterId::block_weight_max);
}

void raise_protocol_version(crypto::EpochRecord& epoch) {
  const std::vector<crypto::Parameter> before = default_parameters(1);
  std::vector<crypto::Parameter> next = default_parameters(2);
  for (crypto::Parameter& one : next) {
    const crypto::Parameter* const own = find_in(epoch.parameters, one.id);
    const crypto::Parameter* const old = find_in(before, one.id);
    if (own != nullptr && (old == nullptr || own->value != old->value)) one.value = own->value;
  }
  epoch.parameters = std::move(next);
  epoch.protocol_version = 2;
}

std::uint64_t parameter(const crypto::EpochRecord& epoch, ParameterId id) {
  return look_up(epoch, number(id));
}

std::uint64_t admission_weight(const crypto::EpochRecord& epoch) {
  constexpr std::uint64_t kAdmissionWeight = 3'000;
  return std::min(kAdmissionWeight, parameter(epoch, ParameterId::transaction_weight_max) / 2);
}

std::uint64_t transaction_life_ms(const crypto::EpochRecord& epoch, std::uint64_t wanted_ms) {
  return std::min(wanted_ms, parameter(epoch, ParameterId::transaction_expiry_max_ms) / 2);
}

std::uint64_t declared_weight(const crypto::EpochRecord& epoch,
                              const ledger::Operation& operation) {
  const auto lines = count_lines(operation, {epoch.protocol_version});
  if (!lines) return 1;
  const auto kind = static_cast<OperationKind>(operation.kind);
  if (!is_known(operation.kind, epoch.protocol_version)) return 1;
  const std::uint64_t weight = look_up(epoch, weight_id(kWeightBase, kind)) +
                               look_up(epoch, weight_id(kWeightLine, kind)) * lines->lines +
                               look_up(epoch, weight_id(kWeightFiling, kind)) * lines->filings;
  const bool may_admit_many =
      (kind == OperationKind::membership_propose || kind == OperationKind::membership_approve) &&
      Rules{epoch.protocol_version}.admits_many_institutions;
  return std::max<std::uint64_t>({weight, may_admit_many ? admission_weight(epoch) : 0, 1});
}

std::uint64_t declared_weight(const crypto::EpochRecord& epoch,
                              const ledger::TransactionBody& body) {
  std::uint64_t sum = 1;
  for (const ledger::Operation& operation : body.operations) {
    sum += declared_weight(epoch, operation);
  }
  return sum;
}

}  // namespace baolian::contracts
