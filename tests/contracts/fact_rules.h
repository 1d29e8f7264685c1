/// The tables of facts as docs/reference/evidence-texts.md publishes them.
#pragma once

#include <algorithm>
#include <fstream>
#include <string>
#include <vector>

#include "contracts/facts.h"
#include "support/catch.h"

namespace baolian::contracts::test {

struct FactRule {
  OperationKind kind;
  std::string name;
  ledger::Label label;
  std::string by;    ///< empty for enforced
  std::string when;  ///< empty: always
};

/// The cells of a table's row; "-" is empty.
inline std::vector<std::string> cells_of(const std::string& row) {
  std::vector<std::string> out;
  for (std::size_t from = 2; from < row.size();) {
    const std::size_t end = row.find(" |", from);
    const std::string cell = row.substr(from, end - from);
    out.push_back(cell == "-" ? "" : cell);
    from = end + 3;
  }
  return out;
}

/// Version 2 lists only the kinds that it changes or adds.
inline std::vector<FactRule> fact_rules(std::uint16_t texts = 1) {
  std::ifstream in(std::string(BAOLIAN_SOURCE_DIR) + "/docs/reference/evidence-texts.md");
  const std::string title = "Facts of the native contracts, texts version " + std::to_string(texts);
  std::vector<FactRule> out;
  bool is_inside = false;
  OperationKind kind{};
  for (std::string line; std::getline(in, line);) {
    if (line.starts_with("## ")) is_inside = line.ends_with(title);
    if (!is_inside) continue;
    for (const KindEntry& entry : operation_kinds()) {
      if (line == "**" + std::string(entry.name) + "**") kind = entry.kind;
    }
    const auto cells = line.starts_with("| ") ? cells_of(line) : std::vector<std::string>();
    const auto label = cells.size() == 5 ? enum_from_name<ledger::Label>(cells[2]) : std::nullopt;
    if (label) out.push_back({kind, cells[0], *label, cells[3], cells[4]});
  }
  REQUIRE(out.size() > 100);
  return out;
}

/// Whether the tables of these texts have this fact for the kind of this name.
inline bool has_rule(std::string_view kind, const ledger::Fact& fact, std::uint16_t texts) {
  static const std::vector<FactRule> tables[] = {fact_rules(1), fact_rules(2)};
  for (; texts > 0; --texts) {
    bool has_kind = false;
    for (const FactRule& rule : tables[texts - 1]) {
      if (kind_name(static_cast<std::uint16_t>(rule.kind)) != kind) continue;
      if (rule.name == fact.name && rule.label == fact.label) return true;
      has_kind = true;
    }
    if (has_kind) break;
  }
  return false;
}

}  // namespace baolian::contracts::test
