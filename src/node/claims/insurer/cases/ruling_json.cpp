#include "node/claims/insurer/cases/ruling_json.h"

#include "ledger/field_limits.h"
#include "node/runtime/api/api_json.h"

namespace baolian::node {
namespace {

using contracts::RulingEntries;

constexpr std::size_t kReasonBytesMax = 1024;
constexpr std::size_t kRefusalBytesMax = 512;

Result<std::string> reason_of(const std::optional<std::string>& given, std::size_t bytes_max) {
  if (!given) return api::bad_body("'reason' must be a text");
  const std::string& reason = *given;
  if (reason.empty() || reason.size() > bytes_max) {
    return api::bad_body("'reason' must be 1 to " + std::to_string(bytes_max) +
                         " bytes: the person will read it");
  }
  return reason;
}

Result<RulingEntries> read_entries(const v1::RulingInput& in) {
  RulingEntries out;
  for (const auto& one : in.item_classes) {
    const auto item = static_cast<std::uint16_t>(one.item);
    const auto value = enum_from_name<contracts::CatalogueClass>(one.name);
    if (!value || *value == contracts::CatalogueClass::unknown) {
      return api::bad_body("'class' must be A, B or C");
    }
    out.item_classes.push_back({item, *value});
  }
  for (const auto& one : in.refused_items) {
    const auto item = static_cast<std::uint16_t>(one.item);
    TRY(std::string reason, reason_of(one.reason, kRefusalBytesMax));
    out.refused_items.push_back({item, std::move(reason)});
  }
  for (const auto& one : in.expenses) {
    const auto liability = static_cast<std::uint16_t>(one.liability);
    out.expenses.push_back({liability, one.amount_fen});
  }
  for (const std::string_view text : in.facts) {
    const std::size_t equals = text.find('=');
    TRY(const auto one,
        contracts::read_stated_fact(text.substr(0, equals),
                                    equals == text.npos ? "" : text.substr(equals + 1)));
    out.facts.push_back(one);
  }
  TRY(contracts::check_stated_facts(out.facts));
  std::ranges::sort(out.facts);
  std::sort(out.item_classes.begin(), out.item_classes.end());
  std::sort(out.refused_items.begin(), out.refused_items.end());
  std::sort(out.expenses.begin(), out.expenses.end());
  return out;
}

}  // namespace

Result<contracts::Ruling> read_ruling(const v1::RulingInput& in) {
  contracts::Ruling out;
  const auto verdict = enum_from_name<contracts::ReviewDecision>(in.verdict.value_or(""));
  if (!verdict) return api::bad_body("'verdict' must be accept, decline or ask_paper");
  out.verdict = *verdict;
  TRY(out.reason, reason_of(in.reason, kReasonBytesMax));
  TRY(out.entries, read_entries(in));
  TRY(ledger::check_field_limits(out.entries));
  if (!in.pre_existing) return out;
  if (out.verdict != contracts::ReviewDecision::accept) {
    return api::bad_body("'pre_existing' needs the verdict accept");
  }
  out.is_pre_existing = *in.pre_existing;
  return out;
}

}  // namespace baolian::node
