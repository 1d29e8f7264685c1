#include "formats/input/condition_json.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <ranges>
#include <set>

#include "core/text.h"

namespace baolian::input {
namespace {

using contracts::BillFact;
using contracts::FactValue;

Result<std::vector<std::uint64_t>> read_fact_values(fhir::StrictObject& when, BillFact fact) {
  const std::string_view key = enum_name(fact);
  if (fact == BillFact::premium_class) return when.wholes(key, UINT8_MAX);
  TRY(const std::vector<std::string> texts, when.texts(key));
  const auto names = contracts::value_names(fact);
  std::vector<std::uint64_t> out;
  for (const std::string& text : texts) {
    const auto found = std::ranges::find(names, text);
    if (found == names.end()) {
      return fail(Errc::bad_argument,
                  when.place(key) + " may list only these values: " + comma_list(names));
    }
    out.push_back(static_cast<std::uint64_t>(found - names.begin()));
  }
  return out;
}

}  // namespace

Result<contracts::Condition> read_when(fhir::StrictObject& object) {
  TRY(fhir::StrictObject when, object.object("when"));
  constexpr auto kNames = enum_names(BillFact{});
  const std::string facts = comma_list(kNames | std::views::drop(1));
  std::set<FactValue> out;
  for (const std::string& name : when.keys()) {
    const auto fact = enum_from_name<BillFact>(name);
    if (!fact) {
      return fail(Errc::bad_argument, when.place(name) + " is not a fact; the facts are " + facts);
    }
    TRY(const std::vector<std::uint64_t> values, read_fact_values(when, *fact));
    if (values.empty()) return fail(Errc::bad_argument, when.place(name) + " lists no value");
    for (const std::uint64_t value : values) out.insert({*fact, static_cast<std::uint8_t>(value)});
  }
  if (out.empty()) {
    return fail(Errc::bad_argument,
                object.place("when") + " names no fact; the facts are " + facts);
  }
  return contracts::Condition(out.begin(), out.end());
}

void write_when(const contracts::Condition& when, nlohmann::ordered_json& out) {
  for (const FactValue& one : when) {
    nlohmann::ordered_json& values = out["when"][std::string(enum_name(one.fact))];
    if (one.fact == BillFact::premium_class) {
      values.push_back(one.value);
    } else {
      values.push_back(contracts::value_text(one));
    }
  }
}

std::string when_text(const contracts::Condition& when) {
  std::string out;
  for (std::size_t i = 0; i < when.size(); ++i) {
    const bool is_same = i > 0 && when[i - 1].fact == when[i].fact;
    if (i > 0) out += is_same ? ", " : "; ";
    if (!is_same) out += std::string(enum_name(when[i].fact)) + " = ";
    out += contracts::value_text(when[i]);
  }
  return out;
}

}  // namespace baolian::input
