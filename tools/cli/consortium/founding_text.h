/// Texts that the commands which found a network read and write.
#pragma once

#include <string>
#include <vector>

#include "core/result.h"
#include "crypto/validator_set.h"
#include "ledger/genesis.h"
#include "node/runtime/founding/institution_card.h"

namespace CLI {
class App;
}

namespace baolian::cli {

/// Returns: the errors of reading a card, with the file's name.
Result<node::InstitutionCard> load_card(const std::string& file);
/// The same for several paths. A folder stands for its files NAME.card.json, and must have one.
Result<std::vector<node::InstitutionCard>> load_cards(const std::vector<std::string>& paths);
/// Ignores the spaces and the case of what a person typed.
bool is_same_fingerprint(std::string typed, std::string fingerprint);
/// "hospital+regulator". Returns: Errc::bad_argument with all names.
Result<std::vector<ledger::InstitutionKind>> parse_kinds(const std::string& text);
std::string kinds_text(const ledger::Institution& institution);
/// "name=value" of a parameter of the contracts. Returns: Errc::bad_argument with all names.
Result<crypto::Parameter> parse_parameter(const std::string& text);
/// "pbft" or "raft". Returns: Errc::bad_argument.
Result<crypto::ConsensusKind> parse_consensus(const std::string& text);

/// `--protocol-version`, which accepts only the version of a new network.
void add_version_option(CLI::App& command);

inline constexpr const char* kEvaluatorsHelp =
    "A,B,C: short names of the institutions that hold the pseudonym keys; "
    "default: authorities first, insurers last";

}  // namespace baolian::cli
