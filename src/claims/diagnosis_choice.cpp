#include "claims/diagnosis_choice.h"

#include <algorithm>
#include <map>
#include <utility>

#include "contracts/adjudication/comparable_code.h"
#include "contracts/adjudication/rules.h"
#include "contracts/adjudication/terms.h"
#include "core/normalized_text.h"
#include "crypto/hash.h"

namespace baolian::claims {
namespace {

using contracts::comparable_code;
using contracts::Decision;
using contracts::DecisionInput;
using contracts::MapTarget;
using contracts::ReasonCode;
using contracts::ReviewDecision;

constexpr std::string_view kFindingBegins = "诊断认定：";
constexpr std::size_t kRulingReasonBytesMax = 1024;

std::vector<contracts::DecisionReason> doubts_about_codes(const DecisionInput& input) {
  const contracts::Product product = contracts::compared_product(input);
  const DecisionInput compared = contracts::with_product(input, product);
  contracts::Findings found;
  contracts::check_codes(compared, contracts::assemble(compared), found);
  return found.persons;
}

void narrow(contracts::CodeMap& map, const AmbiguousDiagnosis& diagnosis, const MapTarget& to) {
  for (const std::size_t entry : diagnosis.entries) {
    map.entries[entry].relation = contracts::Relation::approximate;
    map.entries[entry].targets = {to};
  }
}

/// The regulator reads reasons without an order for the bill. So a reason names a candidate by a
/// hash that only a holder of the bill, which has salts, can compare.
std::string sealed_name(const Hash& bill, std::size_t place, const MapTarget& candidate) {
  const Hash mark = crypto::digest(as_bytes(bill.hex() + comparable_code(candidate.code)));
  return std::string("第 ")
      .append(std::to_string(place + 1))
      .append(" 项诊断（校验码 ")
      .append(mark.hex().substr(0, 8))
      .append("）");
}

/// Later bills depend on the sums of the year, so an equal payout is not enough.
bool counts_alike(const Decision& a, const Decision& b) {
  const auto is_alike = [&](const contracts::AccumulatorValue& one) {
    return a.after.value(one.id) - a.before.value(one.id) ==
           b.after.value(one.id) - b.before.value(one.id);
  };
  return a.outcome == b.outcome && a.payable == b.payable &&
         std::ranges::all_of(a.after.values, is_alike) &&
         std::ranges::all_of(b.after.values, is_alike);
}

std::uint64_t expense_under(const Decision& decision, std::uint16_t liability) {
  std::uint64_t out = 0;
  for (const contracts::ExpenseLine& line : contracts::expense_lines(decision)) {
    if (line.liability == liability) out += line.amount;
  }
  return out;
}

/// Enters the expenses of `wanted` where the input's decision has others. Returns: whether the
/// decisions are alike then.
bool enter_expenses(DecisionInput& input, const Decision& wanted) {
  const Decision plain = contracts::decide(input);
  auto& entered = input.ruling->entries.expenses;
  for (const contracts::Liability& one : input.product.liabilities) {
    const std::uint64_t amount = expense_under(wanted, one.id);
    if (amount == expense_under(plain, one.id)) continue;
    std::erase_if(entered, [&](const auto& other) { return other.liability == one.id; });
    entered.push_back({one.id, amount});
  }
  std::ranges::sort(entered);
  return contracts::check_ruling(input) && counts_alike(contracts::decide(input), wanted);
}

}  // namespace

std::vector<AmbiguousDiagnosis> ambiguous_diagnoses(const DecisionInput& input) {
  std::vector<AmbiguousDiagnosis> out;
  if (input.map == nullptr) return out;
  std::multimap<std::string, std::size_t> entries;
  for (const contracts::MapEntry& one : input.map->entries) {
    entries.emplace(comparable_code(one.source), entries.size());
  }
  for (const contracts::DecisionReason& doubt : doubts_about_codes(input)) {
    if (doubt.code != ReasonCode::diagnosis_ambiguous) continue;
    const contracts::Diagnosis& written = input.payload.diagnoses[doubt.detail];
    AmbiguousDiagnosis found{.code = written.code, .place = doubt.detail};
    std::map<std::string, MapTarget> candidates;
    for (const auto& coding :
         contracts::compared_codes(2, written.system, written.code,
                                   input.payload.additions.diagnosis_codes, found.place)) {
      if (!same_normalized(coding.system, input.map->source.system)) continue;
      for (auto [at, end] = entries.equal_range(comparable_code(coding.code)); at != end; ++at) {
        found.entries.push_back(at->second);
        for (const MapTarget& one : input.map->entries[at->second].targets) {
          candidates.emplace(comparable_code(one.code), one);
        }
      }
    }
    for (const auto& one : candidates) found.candidates.push_back(one.second);
    const bool is_new = std::ranges::count(out, found.entries, &AmbiguousDiagnosis::entries) == 0;
    if (is_new && candidates.size() > 1) out.push_back(std::move(found));
  }
  return out;
}

bool is_excluded_candidate(DecisionInput input, const AmbiguousDiagnosis& diagnosis,
                           const MapTarget& candidate) {
  contracts::CodeMap map = *input.map;
  narrow(map, diagnosis, candidate);
  input.map = &map;
  return std::ranges::any_of(doubts_about_codes(input), [&](const auto& one) {
    return one.code == ReasonCode::diagnosis_excluded && one.detail == diagnosis.place;
  });
}

Result<DiagnosisChoice> DiagnosisChoice::read(const DecisionInput& input,
                                              const std::vector<std::string>& texts) {
  DiagnosisChoice out;
  if (input.map != nullptr) out.map_ = *input.map;
  for (const std::string& text : texts) TRY(out.add(out.narrowed(input), text));
  return out;
}

Result<void> DiagnosisChoice::add(const DecisionInput& input, std::string_view text) {
  const bool pays_excluded = text.ends_with(kPaysExcluded);
  if (pays_excluded) text.remove_suffix(kPaysExcluded.size());
  const std::size_t equals = text.find('=');
  const std::string code = comparable_code(text.substr(0, equals));
  const std::string target =
      equals == std::string_view::npos ? "" : comparable_code(text.substr(equals + 1));
  std::string possible;
  for (const AmbiguousDiagnosis& diagnosis : ambiguous_diagnoses(input)) {
    for (const MapTarget& one : diagnosis.candidates) {
      possible.append(" ").append(diagnosis.code).append("=").append(one.code);
      if (comparable_code(diagnosis.code) != code || comparable_code(one.code) != target) continue;
      const bool is_excluded = !pays_excluded && is_excluded_candidate(input, diagnosis, one);
      is_excluded_ = is_excluded_ || is_excluded;
      finding_.append(finding_.empty() ? kFindingBegins : "；");
      finding_.append(
          sealed_name(crypto::digest(contracts::encode_bill(input.payload)), diagnosis.place, one));
      if (is_excluded) finding_.append("，属于责任免除");
      narrow(map_, diagnosis, one);
      return ok();
    }
  }
  return fail(Errc::bad_argument,
              possible.empty() ? "the bill has no ambiguous diagnosis that is left to choose for"
                               : "a chosen diagnosis must be one of:" + possible);
}

DecisionInput DiagnosisChoice::narrowed(DecisionInput input) const {
  if (!finding_.empty()) input.map = &map_;
  return input;
}

Result<DecisionInput> DiagnosisChoice::ruled(DecisionInput input) const {
  TRY(contracts::check_ruling(narrowed(input)));
  if (finding_.empty()) return input;
  contracts::Ruling& ruling = *input.ruling;
  if (ruling.verdict != ReviewDecision::accept) {
    return fail(Errc::bad_argument, "a chosen diagnosis goes with the verdict accept only");
  }
  if (!contracts::needs_history(narrowed(input))) {
    input.settlement.terms.is_pre_existing.reset();
    ruling.is_pre_existing.reset();
  }
  const Decision wanted = contracts::decide(narrowed(input));
  const bool waits = std::ranges::count(wanted.reasons, ReasonCode::in_waiting_period,
                                        &contracts::DecisionReason::code) > 0;
  ruling.reason = finding_ + (waits ? "，等待期内的费用不予赔付。" : "。") + ruling.reason;
  if (ruling.reason.size() > kRulingReasonBytesMax) {
    return fail(Errc::bad_argument,
                "the reason and the note on the chosen diagnoses have more than 1,024 bytes; "
                "shorten the reason, or choose only where the payouts differ");
  }
  if (is_excluded_) {
    ruling = {ReviewDecision::decline, ruling.reason};
  } else if (!enter_expenses(input, wanted)) {
    return fail(Errc::bad_argument,
                "the payout for this diagnosis cannot be entered as expenses; decide without the "
                "choice, and enter the expense of each coverage");
  }
  return input;
}

bool DiagnosisChoice::is_incomplete(const DecisionInput& input) const {
  if (is_excluded_ || !input.ruling || input.ruling->verdict != ReviewDecision::accept)
    return false;
  DecisionInput tried = narrowed(input);
  const std::vector<AmbiguousDiagnosis> open = ambiguous_diagnoses(tried);
  if (open.empty()) return false;
  const Decision by_all = contracts::decide(tried);
  // The candidates of another diagnosis could hide a difference, so each one is tried alone.
  const MapTarget nothing{"?", "?"};
  contracts::CodeMap map = *tried.map;
  tried.map = &map;
  for (const AmbiguousDiagnosis& diagnosis : open) {
    for (const AmbiguousDiagnosis& other : open) narrow(map, other, nothing);
    for (const MapTarget& one : diagnosis.candidates) {
      narrow(map, diagnosis, one);
      if (is_excluded_candidate(tried, diagnosis, one) || !contracts::check_ruling(tried) ||
          !counts_alike(contracts::decide(tried), by_all)) {
        return true;
      }
    }
  }
  return false;
}

bool has_diagnosis_choice(const std::optional<contracts::Ruling>& ruling) {
  return ruling && ruling->reason.starts_with(kFindingBegins);
}

std::optional<contracts::Ruling> with_named_diagnoses(DecisionInput input) {
  std::optional<contracts::Ruling> out = std::exchange(input.ruling, std::nullopt);
  if (!has_diagnosis_choice(out)) return out;
  const Hash bill = crypto::digest(contracts::encode_bill(input.payload));
  for (const AmbiguousDiagnosis& diagnosis : ambiguous_diagnoses(input)) {
    for (const MapTarget& one : diagnosis.candidates) {
      const std::string sealed = sealed_name(bill, diagnosis.place, one);
      const std::size_t at = out->reason.find(sealed);
      if (at == std::string::npos) continue;
      std::string named = diagnosis.code;
      out->reason.replace(at, sealed.size(),
                          named.append(" → ").append(one.code).append(" ").append(one.name));
    }
  }
  return out;
}

}  // namespace baolian::claims
