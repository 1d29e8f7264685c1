/// Which pseudonym keys belong to which days, and who may ask for which secrets.
#pragma once

#include <array>
#include <optional>
#include <string_view>
#include <vector>

#include "contracts/membership/pseudonym_state.h"
#include "ledger/genesis.h"

namespace baolian::node {

enum class KeyUse : std::uint8_t {
  person = 1,  ///< audience: an insurer, or zeros for care
  access = 2,  ///< audience: the institution that reports accesses
  tags = 3,    ///< of stays and invoices; no audience
};
constexpr auto enum_names(KeyUse) {
  return std::array<std::string_view, 4>{"", "person", "access", "tags"};
}

struct KeyName {
  KeyUse use{KeyUse::person};
  InstitutionId audience;
  std::uint32_t first_day = 0;

  auto operator<=>(const KeyName&) const = default;
  FIELDS(KeyName){
      FIELD(use, "what the secret is for"),
      FIELD(audience, "insurer or reporter; zeros: care, tags"),
      FIELD(first_day, "of the keys"),
  };
};
inline constexpr KeyName kTagKey{KeyUse::tags, {}, contracts::kTagKeys};

/// The public input `info` of RFC 9497. It depends on the check values: an evaluator that knew it
/// beforehand could choose a part for which the function is undefined.
Bytes public_input(const KeyName& key, const contracts::PseudonymKeysState& row);
bool may_ask(const ledger::Institution& asker, const KeyName& key);

/// The chain's rows at one height. Keys are named by their first day.
struct KeyCalendar {
  /// Whether the chain began with keys in keystores. These *old keys* are those of all days before
  /// the first keys of the evaluators.
  bool has_old_keys = true;
  std::uint32_t founding_day = 0;
  contracts::EvaluatorsState evaluators;  ///< no places: the chain has no evaluators
  std::vector<contracts::PseudonymKeysState> rows;

  bool has_evaluators() const { return !evaluators.places.empty(); }
  bool holds(const InstitutionId& institution, std::size_t part) const;
  const contracts::PseudonymKeysState* row(std::uint32_t first_day) const;
  /// The keys for new pseudonyms of this day; nullopt: the old keys, or none yet.
  std::optional<std::uint32_t> of_day(std::uint32_t day) const;
  /// All keys that were in use on one of these days, or were meant to be. Without destroyed ones.
  std::vector<std::uint32_t> between(std::uint32_t first, std::uint32_t last) const;
  /// The keys under which an earlier policy or a revocation counts against a consent under `keys`.
  /// Future ones only if they have a revocation, because each makes an enrolment slower.
  std::vector<std::uint32_t> around(std::optional<std::uint32_t> keys, std::uint32_t today) const;
};

}  // namespace baolian::node
