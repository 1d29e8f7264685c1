#include "node/claims/cases/ruling_json.h"

#include "ledger/field_limits.h"
#include "node/runtime/api/api_json.h"

namespace baolian::node {
namespace {

using api::json;
using contracts::RulingEntries;

constexpr std::size_t kReasonBytesMax = 1024;
constexpr std::size_t kRefusalBytesMax = 512;

Result<std::uint16_t> index_of(const json& one, const char* name) {
  if (!one.contains(name)) return api::bad_body("'" + std::string(name) + "' is missing");
  TRY(const std::uint64_t value, api::number_or(one, name, 0, 0, UINT16_MAX));
  return static_cast<std::uint16_t>(value);
}

Result<std::string> reason_of(const json& one, std::size_t bytes_max) {
  TRY(std::string reason, api::text(one, "reason"));
  if (reason.empty() || reason.size() > bytes_max) {
    return api::bad_body("'reason' must be 1 to " + std::to_string(bytes_max) +
                         " bytes: the person will read it");
  }
  return reason;
}

Result<RulingEntries> read_entries(const json& body) {
  RulingEntries out;
  for (const json& one : api::list_member(body, "item_classes")) {
    TRY(const std::uint16_t item, index_of(one, "item"));
    const auto value =
        enum_from_name<contracts::CatalogueClass>(api::text_or(one, "class", "unknown"));
    if (!value || *value == contracts::CatalogueClass::unknown) {
      return api::bad_body("'class' must be A, B or C");
    }
    out.item_classes.push_back({item, *value});
  }
  for (const json& one : api::list_member(body, "refused_items")) {
    TRY(const std::uint16_t item, index_of(one, "item"));
    TRY(std::string reason, reason_of(one, kRefusalBytesMax));
    out.refused_items.push_back({item, std::move(reason)});
  }
  for (const json& one : api::list_member(body, "expenses")) {
    TRY(const std::uint16_t liability, index_of(one, "liability"));
    if (!one.contains("amount_fen")) return api::bad_body("'amount_fen' is missing");
    TRY(const std::uint64_t amount, api::number_or(one, "amount_fen", 0, 0, INT64_MAX));
    out.expenses.push_back({liability, amount});
  }
  std::sort(out.item_classes.begin(), out.item_classes.end());
  std::sort(out.refused_items.begin(), out.refused_items.end());
  std::sort(out.expenses.begin(), out.expenses.end());
  return out;
}

}  // namespace

Fields ruling_fields() {
  return {
      {"verdict"},
      {"reason"},
      {"pre_existing", Field::flag},
      {"diagnoses", Field::texts},
      {"item_classes", Field::objects, {{"item", Field::number}, {"class"}}},
      {"refused_items", Field::objects, {{"item", Field::number}, {"reason"}}},
      {"expenses", Field::objects, {{"liability", Field::number}, {"amount_fen", Field::number}}}};
}

std::vector<std::string> chosen_diagnoses(const json& body) {
  return api::list_member(body, "diagnoses").get<std::vector<std::string>>();
}

Result<contracts::Ruling> read_ruling(const json& body) {
  contracts::Ruling out;
  const auto verdict = enum_from_name<contracts::ReviewDecision>(api::text_or(body, "verdict", ""));
  if (!verdict) return api::bad_body("'verdict' must be accept, decline or ask_paper");
  out.verdict = *verdict;
  TRY(out.reason, reason_of(body, kReasonBytesMax));
  TRY(out.entries, read_entries(body));
  TRY(ledger::check_field_limits(out.entries));
  if (!body.contains("pre_existing")) return out;
  if (out.verdict != contracts::ReviewDecision::accept) {
    return api::bad_body("'pre_existing' needs the verdict accept");
  }
  TRY(const bool is_pre_existing, api::flag_or(body, "pre_existing", false));
  out.is_pre_existing = is_pre_existing;
  return out;
}

}  // namespace baolian::node
