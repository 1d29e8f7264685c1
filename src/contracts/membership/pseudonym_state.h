/// The evaluators of pseudonyms and the check values of their keys, from protocol version 3 on.
///
/// Each key has three parts. The evaluator in place i holds the parts i and (i + 1) % 3.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/codec.h"
#include "core/ids.h"
#include "ledger/storage/state_view.h"

namespace baolian::contracts {

inline constexpr std::uint32_t kEvaluators = 3;

/// First days of keys that are no dates: the keys of the tags of stays and invoices; the first
/// keys of a chain that began with version 3; keys that begin on the day after they are complete.
inline constexpr std::uint32_t kTagKeys = 0;
inline constexpr std::uint32_t kFoundingKeys = 1;
inline constexpr std::uint32_t kNextKeys = UINT32_MAX;

struct EvaluatorsState {
  Version<1> version;
  std::vector<InstitutionId> places;
  std::uint32_t round = 0;

  FIELDS(EvaluatorsState){
      FIELD(places, between(kEvaluators, kEvaluators), "the evaluator in each place"),
      FIELD(round, "number of votes that named evaluators or asked for new keys"),
  };
};

struct PseudonymKeysState {
  Version<1> version;
  std::uint32_t first_day = 0;
  std::vector<InstitutionId> evaluators;
  std::vector<GroupElement> checks;
  std::uint8_t confirmed = 0;
  std::uint8_t destroyed = 0;
  bool is_retired = false;
  bool has_revocation = false;

  bool is_complete() const { return confirmed == 0b111; }

  FIELDS(PseudonymKeysState){
      FIELD(first_day, "civil day from which the keys are used"),
      FIELD(evaluators, between(kEvaluators, kEvaluators), "who made the parts"),
      FIELD(checks, between(kEvaluators, kEvaluators), "part times generator; zeros: not known"),
      FIELD(confirmed, "bit i: place i gave the check values of its parts"),
      FIELD(destroyed, "bit i: place i destroyed its parts"),
      FIELD(is_retired, "a vote replaced the keys before their first day"),
      FIELD(has_revocation, "a consent under these keys was revoked before their first day"),
  };
};

std::optional<EvaluatorsState> find_evaluators(const ledger::StateReader& state);
/// All rows, also incomplete ones, ascending by first day.
std::vector<PseudonymKeysState> stored_pseudonym_keys(const ledger::StateReader& state);

/// The first day on which the keys of `first_day` may be destroyed; nullopt for those of tags,
/// and while no later keys are complete. `all`: stored_pseudonym_keys().
std::optional<std::uint32_t> destruction_day(const std::vector<PseudonymKeysState>& all,
                                             std::uint32_t first_day, std::uint64_t key_years);

}  // namespace baolian::contracts
