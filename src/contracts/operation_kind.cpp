#include "contracts/operation_kind.h"

#include <array>

namespace baolian::contracts {
namespace {

constexpr auto kAvailable = Availability::available;
constexpr auto kReserved = Availability::reserved;
constexpr auto kSince2 = Availability::since_2;
constexpr auto kNewIn2 = Availability::new_in_2;
constexpr auto kSince3 = Availability::since_3;
constexpr auto kNewIn3 = Availability::new_in_3;
constexpr auto kSince4 = Availability::since_4;

constexpr std::array kKinds{
    KindEntry{OperationKind::membership_propose, "membership.propose", kSince2},
    KindEntry{OperationKind::membership_approve, "membership.approve", kSince2},
    KindEntry{OperationKind::membership_reject, "membership.reject", kSince2},
    KindEntry{OperationKind::membership_enrol_member, "membership.enrol_member", kSince2},
    KindEntry{OperationKind::membership_suspend_member, "membership.suspend_member", kSince2},
    KindEntry{OperationKind::membership_rotate_key, "membership.rotate_key", kSince2},
    KindEntry{OperationKind::membership_withdraw, "membership.withdraw", kNewIn2},
    KindEntry{OperationKind::membership_apply, "membership.apply", kNewIn2},
    KindEntry{OperationKind::membership_node_synced, "membership.node_synced", kNewIn2},
    KindEntry{OperationKind::membership_emergency, "membership.emergency", kNewIn2},
    KindEntry{OperationKind::membership_pseudonym_keys, "membership.pseudonym_keys", kNewIn3},
    KindEntry{OperationKind::consent_give, "consent.give", kAvailable},
    KindEntry{OperationKind::consent_confirm, "consent.confirm", kAvailable},
    KindEntry{OperationKind::consent_revoke, "consent.revoke", kAvailable},
    KindEntry{OperationKind::consent_register_key, "consent.register_key", kAvailable},
    KindEntry{OperationKind::records_register, "records.register", kAvailable},
    KindEntry{OperationKind::records_read, "records.read", kAvailable},
    KindEntry{OperationKind::records_request, "records.request", kAvailable},
    KindEntry{OperationKind::records_release, "records.release", kAvailable},
    KindEntry{OperationKind::records_receive, "records.receive", kAvailable},
    KindEntry{OperationKind::records_list, "records.list", kSince2},
    KindEntry{OperationKind::records_export, "records.export", kSince4},
    KindEntry{OperationKind::records_break_glass, "records.break_glass", kReserved},
    KindEntry{OperationKind::records_report, "records.report", kSince3},
    KindEntry{OperationKind::records_restrict, "records.restrict", kReserved},
    KindEntry{OperationKind::records_erase, "records.erase", kSince4},
    KindEntry{OperationKind::records_erase_receipt, "records.erase_receipt", kSince4},
    KindEntry{OperationKind::records_journal, "records.journal", kReserved},
    KindEntry{OperationKind::records_review, "records.review", kReserved},
    KindEntry{OperationKind::records_deposit, "records.deposit", kNewIn2},
    KindEntry{OperationKind::product_register, "product.register", kAvailable},
    KindEntry{OperationKind::product_report, "product.report", kNewIn3},
    KindEntry{OperationKind::policies_enrol, "policies.enrol", kAvailable},
    KindEntry{OperationKind::policies_end, "policies.end", kSince3},
    KindEntry{OperationKind::policies_refund, "policies.refund", kReserved},
    KindEntry{OperationKind::policies_endorse, "policies.endorse", kReserved},
    KindEntry{OperationKind::policies_set_balances, "policies.set_balances", kSince3},
    KindEntry{OperationKind::policies_premium, "policies.premium", kNewIn3},
    KindEntry{OperationKind::catalog_publish, "catalog.publish", kAvailable},
    KindEntry{OperationKind::claims_report, "claims.report", kAvailable},
    KindEntry{OperationKind::claims_file, "claims.file", kAvailable},
    KindEntry{OperationKind::claims_decide, "claims.decide", kAvailable},
    KindEntry{OperationKind::claims_supplement, "claims.supplement", kAvailable},
    KindEntry{OperationKind::claims_pay, "claims.pay", kAvailable},
    KindEntry{OperationKind::claims_withdraw, "claims.withdraw", kAvailable},
    KindEntry{OperationKind::claims_request_review, "claims.request_review", kAvailable},
    KindEntry{OperationKind::claims_undo, "claims.undo", kReserved},
    KindEntry{OperationKind::claims_reverse_invoice, "claims.reverse_invoice", kReserved},
    KindEntry{OperationKind::claims_amend_discharge, "claims.amend_discharge", kSince2},
    KindEntry{OperationKind::claims_late_countersign, "claims.late_countersign", kAvailable},
    KindEntry{OperationKind::claims_challenge, "claims.challenge", kSince2},
    KindEntry{OperationKind::claims_answer, "claims.answer", kReserved},
    KindEntry{OperationKind::claims_explained, "claims.explained", kAvailable},
    KindEntry{OperationKind::claims_ask, "claims.ask", kNewIn2},
    KindEntry{OperationKind::claims_not_received, "claims.not_received", kNewIn2},
    KindEntry{OperationKind::claims_amend, "claims.amend", kNewIn3},
    KindEntry{OperationKind::accounts_settle, "accounts.settle", kNewIn3},
    KindEntry{OperationKind::system_sweep, "system.sweep", kAvailable},
};

}  // namespace

std::span<const KindEntry> operation_kinds() { return kKinds; }

bool is_executed(std::uint16_t kind, std::uint16_t protocol_version) {
  const KindEntry* const entry = find_kind(kind);
  if (entry == nullptr || entry->availability == kReserved) return false;
  if (entry->availability == kSince4) return protocol_version >= 4;
  if (entry->availability == kSince3 || entry->availability == kNewIn3)
    return protocol_version >= 3;
  return entry->availability == kAvailable || protocol_version >= 2;
}

bool is_known(std::uint16_t kind, std::uint16_t protocol_version) {
  const KindEntry* const entry = find_kind(kind);
  if (entry == nullptr) return false;
  const bool is_new = entry->availability == kNewIn2 || entry->availability == kNewIn3;
  return !is_new || is_executed(kind, protocol_version);
}

const KindEntry* find_kind(std::uint16_t kind) {
  for (const KindEntry& entry : kKinds) {
    if (static_cast<std::uint16_t>(entry.kind) == kind) return &entry;
  }
  return nullptr;
}

std::string_view kind_name(std::uint16_t kind) {
  const KindEntry* entry = find_kind(kind);
  return entry == nullptr ? std::string_view{} : entry->name;
}

}  // namespace baolian::contracts
