#include "node/audit/invoice_search.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>

#include "contracts/codes.h"
#include "contracts/operations.h"
#include "node/audit/operation_search.h"

namespace baolian::node {
namespace {

using nlohmann::json;

/// The first height whose block time is not before `time`.
Height height_at(const ledger::Chain& chain, TimeMs time) {
  std::uint64_t low = chain.base().value + 1;
  std::uint64_t high = chain.height().value + 1;
  while (low < high) {
    const std::uint64_t middle = low + (high - low) / 2;
    const auto header = chain.header(Height{middle});
    if (header && header->timestamp < time) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  return Height{low};
}

bool is_refused_report(const ledger::OperationRow& row) {
  return (row.kind == static_cast<std::uint16_t>(contracts::ClaimsReport::kKind) ||
          row.kind == static_cast<std::uint16_t>(contracts::ClaimsAmend::kKind)) &&
         row.status != ledger::ReceiptStatus::applied;
}

bool is_applied_report(const ledger::OperationRow& row) {
  return row.kind == static_cast<std::uint16_t>(contracts::ClaimsReport::kKind) &&
         row.status == ledger::ReceiptStatus::applied;
}

/// Whether a report names one of the invoices, or a correction names one that is not of its stay.
bool submits_invoice(const Services& services, const ledger::Operation& operation,
                     const std::vector<InvoiceTag>& tags) {
  const auto is_asked = [&](const auto& line) { return std::ranges::count(tags, line.tag) > 0; };
  if (const auto report = contracts::content_of<contracts::ClaimsReport>(operation)) {
    return std::ranges::any_of(report->invoices, is_asked);
  }
  const auto amend = contracts::content_of<contracts::ClaimsAmend>(operation);
  const auto stay =
      amend ? contracts::find_encounter(services.state(), amend->encounter) : std::nullopt;
  return stay && std::ranges::any_of(amend->invoices, [&](const contracts::InvoiceLine& line) {
           const auto own = contracts::find_invoice(services.state(), line.tag, stay->reporter);
           return is_asked(line) && (!own || own->encounter != amend->encounter);
         });
}

/// The report at this position, if it submits one of the invoices.
std::optional<json> attempt_at(const Services& services, const ledger::LogEntry& place,
                               const std::vector<InvoiceTag>& tags) {
  const auto leaves = services.chain.read_leaves(place.height);
  if (!leaves || place.operation >= leaves->size()) return std::nullopt;
  const ledger::OperationLeaf& leaf = (*leaves)[place.operation];
  const auto operation = decode<ledger::Operation>(leaf.operation);
  const auto receipt = decode<ledger::Receipt>(leaf.receipt);
  if (!operation || !receipt || !submits_invoice(services, *operation, tags)) return std::nullopt;
  const auto sender = member_of_key(services.state(), leaf.sender);
  const auto header = services.chain.header(place.height);
  return json{{"time_ms", header ? header->timestamp.value : 0},
              {"height", place.height.value},
              {"leaf", place.operation},
              {"reporter", sender ? sender->institution.hex() : std::string()},
              {"reporter_name",
               sender ? institution_name(services.state(), sender->institution) : std::string()},
              {"code", std::string(contracts::code_name(receipt->code))}};
}

/// The first correction of the stay that has one of the invoices.
void add_amended_report(const Services& services, const contracts::EncounterState& stay,
                        const std::vector<InvoiceTag>& tags, json& out) {
  const auto take = [&](const ledger::LogEntry& place, const ledger::Operation& operation) {
    const auto amend = contracts::content_of<contracts::ClaimsAmend>(operation);
    const auto is_asked = [&](const auto& line) { return std::ranges::count(tags, line.tag) > 0; };
    if (!amend || amend->payload.record != stay.payload.record ||
        std::ranges::none_of(amend->invoices, is_asked))
      return false;
    out.push_back({{"height", place.height.value}, {"leaf", place.operation}});
    return true;
  };
  find_entry(services.chain,
             {ledger::LogKind::reports_of_institution, contracts::id_cast<Hash>(stay.reporter)},
             contracts::ClaimsAmend::kKind, take, stay.reported_at);
}

/// The operations that reported these stays with one of the invoices.
json reports_of(const Services& services, const std::vector<contracts::EncounterState>& stays,
                const std::vector<InvoiceTag>& tags) {
  std::set<TimeMs> times;
  for (const auto& stay : stays) times.insert(stay.reported_at);
  json out = json::array();
  std::set<std::string> reporters;
  for (const TimeMs time : times) {
    const Height last{height_at(services.chain, time + 1).value - 1};
    for (const auto& place : find_operations(services.chain, height_at(services.chain, time), last,
                                             is_applied_report)) {
      const auto report = attempt_at(services, place, tags);
      if (!report) continue;
      reporters.insert(report->at("reporter").get<std::string>());
      out.push_back({{"height", place.height.value}, {"leaf", place.operation}});
    }
  }
  for (const auto& stay : stays) {
    if (stay.payload.version > 1 && !reporters.contains(stay.reporter.hex()))
      add_amended_report(services, stay, tags, out);
  }
  return out;
}

}  // namespace

Result<json> search_invoice(const Services& services, const std::vector<InvoiceTag>& tags,
                            bool has_code, Height after, Height last) {
  std::vector<contracts::EncounterState> stays;
  for (const InvoiceTag& tag : tags) {
    for (const auto& one : contracts::invoices_of_tag(services.state(), tag)) {
      auto stay = contracts::find_encounter(services.state(), one.invoice.encounter);
      if (stay) stays.push_back(*std::move(stay));
    }
  }
  if (stays.empty()) {
    return fail(Errc::not_found,
                "no institution reported an invoice of this code and number, or the hospital took "
                "the report back to correct it; check both");
  }
  std::ranges::sort(stays, {}, &contracts::EncounterState::reported_at);
  const auto facts = [&](const contracts::EncounterState& stay) {
    return json{{"reported_ms", stay.reported_at.value},
                {"reporter", stay.reporter.hex()},
                {"reporter_name", institution_name(services.state(), stay.reporter)},
                {"claims", stay.claims}};
  };
  json others = json::array();
  for (std::size_t i = 1; i < stays.size(); ++i) others.push_back(facts(stays[i]));
  const ledger::Chain& chain = services.chain;
  const Height begin = std::max(height_at(chain, stays.front().reported_at), after.next());
  const Height end{std::min(last.value, begin.value + kInvoiceHeightsMax - 1)};
  json attempts = json::array();
  for (const auto& place : find_operations(chain, begin, end, is_refused_report)) {
    if (auto attempt = attempt_at(services, place, tags)) attempts.push_back(*std::move(attempt));
  }
  json out = facts(stays.front());
  out["others"] = std::move(others);
  if (has_code && stays.size() > 1) out["doubled"] = reports_of(services, stays, tags);
  out["refused"] = std::move(attempts);
  out["searched_from"] = begin.value;
  out["searched_to"] = end.value;
  out["first_block"] = chain.first_block().value;
  out["older_than_snapshot"] = chain.base().value > 0 && begin == chain.base().next();
  out["next"] = end < last ? json(end.value) : json(nullptr);
  return out;
}

}  // namespace baolian::node
