#include "node/runtime/base/audit_log_page.h"

#include <map>

#include "contracts/codes.h"
#include "contracts/events.h"
#include "contracts/operation_kind.h"
#include "node/runtime/base/services.h"

namespace baolian::node {
namespace {

std::string outcome_of(const ledger::OperationRow& row) {
  if (row.status != ledger::ReceiptStatus::applied) {
    return std::string(contracts::code_name(row.code));
  }
  std::string out;
  for (const ledger::EventMark& event : row.events) {
    if (!out.empty()) out += ", ";
    out += contracts::event_name(event.kind);
    if (event.kind == static_cast<std::uint16_t>(contracts::EventKind::denied)) {
      out += " (" + std::string(contracts::code_name(event.detail)) + ")";
    }
  }
  return out;
}

/// The claim behind an entry of claims_of_insurer; nullopt if this node has no longer its block.
std::optional<ClaimId> filed_claim(const std::vector<ledger::OperationLeaf>& leaves,
                                   const ledger::LogEntry& entry) {
  if (entry.operation >= leaves.size()) return std::nullopt;
  const auto receipt = decode<ledger::Receipt>(leaves[entry.operation].receipt);
  if (!receipt) return std::nullopt;
  std::size_t line = entry.line;
  for (const ledger::Event& event : receipt->events) {
    const auto filed = contracts::event_as<contracts::Filed>(event);
    if (!filed) continue;
    if (line < filed->claims.size()) return filed->claims[line].claim;
    line -= filed->claims.size();
  }
  return std::nullopt;
}

void add_claims(const ledger::Chain& chain, const std::vector<ledger::PositionedEntry>& found,
                std::vector<v1::ShownLogEntry>& entries) {
  std::vector<ledger::OperationLeaf> leaves;
  Height loaded;  // block 0 has no entries
  for (std::size_t i = 0; i < found.size(); ++i) {
    const ledger::LogEntry& entry = found[i].entry;
    if (entry.height != loaded) {
      leaves = chain.leaves(entry.height);
      loaded = entry.height;
    }
    entries[i].claim.emplace(filed_claim(leaves, entry));
  }
}

}  // namespace

std::vector<OperationView> views_of(const ledger::Chain& chain,
                                    const std::vector<ledger::PositionedEntry>& entries) {
  std::vector<OperationView> out;
  out.reserve(entries.size());
  std::map<PublicKey, std::string> institutions;  // a page has few different senders
  for (const auto& row : chain.operations_of(entries)) {
    OperationView& view = out.emplace_back();
    if (!row) continue;
    view.operation = contracts::kind_name(row->kind);
    view.outcome = outcome_of(*row);
    const auto [known, is_new] = institutions.try_emplace(row->sender);
    const auto member = is_new ? member_of_key(chain.state(), row->sender) : std::nullopt;
    if (member) known->second = institution_name(chain.state(), member->institution);
    view.institution = known->second;
  }
  return out;
}

v1::LogPage log_page(const ledger::Chain& chain, const LogPageQuery& query) {
  const auto found = chain.log_entries(query.log, query.from, query.to, query.after, query.limit);
  const auto views = views_of(chain, found);
  v1::LogPage out{.list = {std::string(enum_name(query.log.kind)), query.log.id,
                           chain.log_frontier(query.log).count},
                  .first_index_here = chain.first_log_index(query.log)};
  for (std::size_t i = 0; i < found.size(); ++i) {
    const auto& [index, entry] = found[i];
    out.entries.push_back({.index = index,
                           .time_ms = entry.time,
                           .height = entry.height,
                           .leaf = entry.operation,
                           .operation = views[i].operation,
                           .outcome = views[i].outcome,
                           .institution_name = views[i].institution});
  }
  if (query.log.kind == ledger::LogKind::claims_of_insurer) add_claims(chain, found, out.entries);
  if (found.size() == query.limit && query.limit > 0) out.next = found.back().index + 1;
  if (query.log.kind == ledger::LogKind::reads_at_institution) {
    out.left_out = {{.what = "reads_of_copies"}, {.what = "letters_and_decisions"}};
  }
  return out;
}

}  // namespace baolian::node
