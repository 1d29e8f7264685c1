#include "node/audit/opened_escrow.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "node/claims/insurer/payments/decision_json.h"
#include "node/claims/years/recompute.h"

namespace baolian::node {
namespace {

using nlohmann::json;

json lines_json(const contracts::Decision& decision) {
  json out = json::array();
  for (const contracts::DecisionLine& line : decision.lines) {
    out.push_back({{"liability", line.liability},
                   {"invoice", line.invoice == contracts::kNoInvoice ? 0 : line.invoice + 1},
                   {"eligible_fen", line.eligible},
                   {"expense_before_fen", line.expense_before},
                   {"expense_after_fen", line.expense_after},
                   {"by_tiers_fen", line.by_tiers},
                   {"paid_fen", line.paid}});
  }
  return out;
}

/// Adds the adjuster's entries, if there are any.
void add_entries(json& out, const contracts::RulingEntries& entries) {
  for (const auto& one : entries.item_classes) {
    out["item_classes"].push_back(
        {{"item", one.item}, {"class", std::string(enum_name(one.catalogue_class))}});
  }
  for (const auto& one : entries.refused_items) {
    out["refused_items"].push_back({{"item", one.item}, {"reason", one.reason}});
  }
  for (const auto& one : entries.expenses) {
    out["expenses"].push_back({{"liability", one.liability}, {"amount_fen", one.amount}});
  }
}

}  // namespace

Result<KeptDecision> open_escrow(const crypto::EncryptionKeyRing& key, const Bytes& sealed) {
  TRY(const crypto::Secret plain, crypto::open_sealed(key, sealed));
  KeptDecision out;
  TRY(out.file, decode_decision_file(plain.view()));
  out.escrow = sealed;
  return out;
}

json opening_json(const KeptDecision& kept) {
  return {{"decision", to_hex(kept.file.decision)}, {"salt", kept.file.decision_salt.hex()}};
}

Result<json> opened_escrow_json(const PolicyId& policy, const contracts::ClaimsDecide& content,
                                const KeptDecision& kept) {
  // The escrow was sealed before its own hash was added to the content.
  contracts::ClaimsDecide without_escrow = content;
  without_escrow.escrow = Hash{};
  const bool is_same_content = kept.file.content == encode(without_escrow);
  TRY(const contracts::Decision decision, decode<contracts::Decision>(kept.file.decision));
  std::vector<Recomputation::Check> checks = check_openings(policy, content, kept);
  checks.insert(checks.begin(), {"the escrow is of the decision on the chain", is_same_content});
  json told = json::array();
  for (const auto& check : checks) told.push_back({{"what", check.what}, {"holds", check.holds}});
  json out = decision_json(decision, content);
  out.erase("outcome");
  out["engine"] = decision.engine;
  out["rule_set"] = decision.rule_set;
  out["lines"] = lines_json(decision);
  out["checks"] = std::move(told);
  out["not_run"] = json::array({"the engine decides the same to the last byte"});
  out["holds"] = std::ranges::all_of(checks, &Recomputation::Check::holds);
  if (const auto& own = kept.file.settlement; own && own->facts.terms.is_pre_existing) {
    out["pre_existing"] = *own->facts.terms.is_pre_existing;
  }
  if (kept.file.ruling) {
    out["ruling"] = {{"verdict", std::string(enum_name(kept.file.ruling->verdict))},
                     {"reason", kept.file.ruling->reason}};
    add_entries(out["ruling"], kept.file.ruling->entries);
  }
  return out;
}

}  // namespace baolian::node
