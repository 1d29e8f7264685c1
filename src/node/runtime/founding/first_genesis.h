/// Makes the genesis of a new network. From the same cards and terms, every institution makes the
/// same bytes, so nobody has to trust the one who sends a genesis around.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/ids.h"
#include "core/result.h"
#include "crypto/validator_set.h"
#include "ledger/genesis.h"
#include "node/runtime/founding/institution_card.h"

namespace baolian::node {

/// What the institutions agree on besides their cards.
struct GenesisTerms {
  std::string chain_name = "baolian";
  std::string currency = "CNY";
  std::uint8_t minor_digits = 2;
  std::int16_t utc_offset_minutes = 480;
  crypto::ConsensusKind consensus = crypto::ConsensusKind::pbft;
  /// Parameters of the first epoch that differ from the defaults (contracts/parameters.h).
  std::vector<crypto::Parameter> parameters;
  /// FHIR systems of persons' numbers besides the resident identity number.
  std::vector<std::string> person_id_systems;
  /// Short names of the institutions whose nodes vote. Empty: as the cards say.
  std::vector<std::string> voters;
  /// Short names. Empty: authorities first, insurers last.
  std::vector<std::string> evaluators;
};

/// Returns: Errc::bad_argument for a parameter that is unknown or out of range.
Result<void> check_parameters(const GenesisTerms& terms);

/// The institution in each place. Returns: Errc::bad_argument.
using NamedInstitution = std::pair<std::string, const ledger::Institution*>;
Result<std::vector<InstitutionId>> choose_evaluators(const GenesisTerms& terms,
                                                     std::vector<NamedInstitution> all);

/// Keeps the order of the institutions. Returns: Errc::genesis_invalid.
Result<ledger::Genesis> make_genesis(const GenesisTerms& terms, TimeMs created,
                                     std::vector<ledger::Institution> institutions,
                                     std::vector<InstitutionId> evaluators);

/// Sorts the institutions, takes the time of the newest card, and gives each institution its vote.
/// Returns: Errc::bad_argument, which names the cards that do not fit together.
Result<ledger::Genesis> build_genesis(std::vector<InstitutionCard> cards,
                                      const GenesisTerms& terms);

/// Why a network is for trials only, in sentences.
std::vector<std::string> trial_warnings(const ledger::Genesis& genesis);
/// What a network lacks that it will probably need, in sentences.
std::vector<std::string> genesis_warnings(const ledger::Genesis& genesis);

}  // namespace baolian::node
