/// An institution's rules of risk control as plain values (docs/spec/risk.md).
/// formats/input/risk/rules_file.h reads them. Codes are comparable_code(), names normalized().
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "contracts/adjudication/product.h"

namespace baolian::risk {

/// The unit of quantities and shares.
inline constexpr std::uint64_t kMillion = 1'000'000;

/// Ids of the flags that no rule of a file opens. A file cannot use them.
inline constexpr std::string_view kSampleRule = "sample";
inline constexpr std::string_view kEmergencyRule = "emergency";
inline constexpr std::uint32_t kRuleIdBytesMax = 64;

/// Flags store these numbers.
enum class Kind : std::uint8_t {
  quantity = 1,
  price = 2,
  together = 3,
  needs = 4,
  name = 5,
  person = 6,
  quiet_days = 7,
  readmission = 8,
  overlap = 9,
  policies = 10,
  persons_read = 11,
  no_visit = 12,
  no_task = 13,
  forms = 14,
  sample = 15,     ///< only of flags
  emergency = 16,  ///< only of flags
};
constexpr auto enum_names(Kind) {
  return std::to_array<std::string_view>({"", "quantity", "price", "together", "needs", "name",
                                          "person", "quiet_days", "readmission", "overlap",
                                          "policies", "persons_read", "no_visit", "no_task",
                                          "forms", "sample", "emergency"});
}
constexpr bool needs_only_bill(Kind kind) { return kind <= Kind::quiet_days; }
constexpr bool is_on_staff(Kind kind) { return kind >= Kind::persons_read && kind <= Kind::forms; }

enum class Act : std::uint8_t { mark = 1, stop = 2 };
constexpr auto enum_names(Act) { return std::to_array<std::string_view>({"", "mark", "stop"}); }

enum class Per : std::uint8_t { day = 1, stay = 2, day_of_stay = 3 };
constexpr auto enum_names(Per) {
  return std::to_array<std::string_view>({"", "day", "stay", "day_of_stay"});
}

enum class Sex : std::uint8_t { female = 1, male = 2 };
constexpr auto enum_names(Sex) { return std::to_array<std::string_view>({"", "female", "male"}); }

/// Whose records a rule `no_visit` is about.
enum class Whose : std::uint8_t { anyone = 1, colleague = 2, same_surname = 3 };
constexpr auto enum_names(Whose) {
  return std::to_array<std::string_view>({"", "anyone", "colleague", "same_surname"});
}

/// The items that have a code in one of the ranges, or one of the texts in their name.
struct ItemSet {
  std::vector<contracts::CodeRange> ranges{};
  std::vector<std::string> names{};
  std::vector<std::string> not_names{};  ///< an item with one of these in its name is left out
};

struct PriceList {
  struct Entry {
    std::string name{};
    std::optional<std::uint64_t> price_millionths{};  ///< of a minor unit, for one unit
  };
  std::map<std::string, Entry, std::less<>> entries{};  ///< by normalized() code
  std::set<std::string, std::less<>> names{};           ///< of all entries
};

/// A part of each day, in minutes after midnight. It passes midnight if `to` is less than `from`.
struct Hours {
  std::uint32_t from = 0;
  std::uint32_t to = 0;
};

/// The comments name the kinds that use a member.
struct Rule {
  std::string id{};
  Kind kind = Kind::quantity;
  Act act = Act::mark;
  bool is_public = false;
  std::optional<contracts::BothLanguages> because{};

  ItemSet items{};  ///< quantity, together, needs; `ignored` of quiet_days
  ItemSet with{};   ///< together
  std::vector<contracts::CodeRange> diagnoses{};  ///< needs, person; readmission's `not_diagnoses`
  Per per = Per::stay;                            ///< quantity
  std::uint64_t most_millionths = 0;              ///< quantity
  std::shared_ptr<const PriceList> list{};        ///< price, name
  std::uint64_t tolerance_millionths = 0;         ///< price
  std::optional<Sex> sex{};                       ///< person
  std::optional<std::uint32_t> age_from{};        ///< person
  std::optional<std::uint32_t> age_to{};          ///< person
  std::uint32_t days = 0;      ///< quiet_days, readmission, overlap, policies, no_visit, no_task
  bool same_hospital = false;  ///< readmission, overlap
  std::uint32_t count = 0;     ///< policies

  std::uint32_t most = 0;        ///< persons_read, forms
  std::uint32_t minutes = 0;     ///< persons_read, forms
  std::optional<Hours> hours{};  ///< persons_read
  std::uint32_t at_least = 1;    ///< no_visit
  Whose of = Whose::anyone;      ///< no_visit
};

struct Rules {
  contracts::BothLanguages name{};
  std::uint8_t minor_digits = 2;  ///< of the currency
  std::uint64_t stop_from = 0;    ///< minor units
  std::uint64_t sample_millionths = 0;
  std::vector<Rule> rules{};

  /// Null if no rule has this id.
  const Rule* find(std::string_view id) const {
    for (const Rule& rule : rules) {
      if (rule.id == id) return &rule;
    }
    return nullptr;
  }
};

}  // namespace baolian::risk
