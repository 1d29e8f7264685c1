#include "node/audit/opened_escrow.h"

#include <algorithm>

#include "contracts/adjudication/conditions/conditions.h"
#include "node/claims/insurer/payments/decision_json.h"
#include "node/claims/years/recompute.h"

namespace baolian::node {
namespace {

v1::EscrowLine escrow_line(const contracts::DecisionLine& line) {
  return {.liability = line.liability,
          .invoice = line.invoice == contracts::kNoInvoice ? 0U : line.invoice + 1U,
          .eligible_fen = line.eligible,
          .expense_before_fen = line.expense_before,
          .expense_after_fen = line.expense_after,
          .by_tiers_fen = line.by_tiers,
          .paid_fen = line.paid};
}

/// Adds the adjuster's entries, if there are any.
void add_entries(v1::EscrowRuling& out, const contracts::RulingEntries& entries) {
  const auto rows = [](auto& list) -> auto& { return list ? *list : list.emplace(); };
  for (const auto& one : entries.item_classes) {
    rows(out.item_classes).push_back({one.item, std::string(enum_name(one.catalogue_class))});
  }
  for (const auto& one : entries.refused_items) {
    rows(out.refused_items).push_back({one.item, one.reason});
  }
  for (const auto& one : entries.expenses)
    rows(out.expenses).push_back({one.liability, one.amount});
  out.facts = facts_answer(entries.facts);
}

}  // namespace

Result<KeptDecision> open_escrow(const crypto::EncryptionKeyRing& key, const Bytes& sealed) {
  TRY(const crypto::Secret plain, crypto::open_sealed(key, sealed));
  KeptDecision out;
  TRY(out.file, decode_decision_file(plain.view()));
  out.escrow = sealed;
  return out;
}

v1::DecisionOpening decision_opening(const KeptDecision& kept) {
  return {to_hex(kept.file.decision), kept.file.decision_salt};
}

Result<v1::OpenedEscrow> opened_escrow(const PolicyId& policy,
                                       const contracts::ClaimsDecide& content,
                                       const KeptDecision& kept) {
  // The escrow was sealed before its own hash was added to the content.
  contracts::ClaimsDecide without_escrow = content;
  without_escrow.escrow = Hash{};
  const bool is_same_content = kept.file.content == encode(without_escrow);
  TRY(const contracts::Decision decision, decode<contracts::Decision>(kept.file.decision));
  std::vector<Recomputation::Check> checks = check_openings(policy, content, kept);
  checks.insert(checks.begin(), {"the escrow is of the decision on the chain", is_same_content});
  v1::OpenedEscrow out{.amounts = amounts_answer(decision, content),
                       .engine = decision.engine,
                       .rule_set = decision.rule_set,
                       .not_run = {"the engine decides the same to the last byte"},
                       .holds = std::ranges::all_of(checks, &Recomputation::Check::holds)};
  out.facts = facts_answer(contracts::facts_of(decision));
  for (const auto& line : decision.lines) out.lines.push_back(escrow_line(line));
  for (const auto& check : checks) out.checks.push_back({check.what, check.holds});
  if (const auto& own = kept.file.settlement) out.pre_existing = own->facts.terms.is_pre_existing;
  if (const auto& ruling = kept.file.ruling) {
    out.ruling = v1::EscrowRuling{.verdict = std::string(enum_name(ruling->verdict)),
                                  .reason = ruling->reason};
    add_entries(*out.ruling, ruling->entries);
  }
  return out;
}

}  // namespace baolian::node
