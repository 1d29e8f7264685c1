/// A claim for a court: evidence of its history, and what opens its decisions. The chain has only a
/// commitment to each decision. This file has the decisions, and anybody can compute whether they
/// are those of the chain (docs/spec/formats.md, "Opened claim").
#pragma once

#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "contracts/adjudication/decision.h"
#include "ledger/evidence/evidence.h"

namespace baolian::cli {

struct OpenedDecision {
  std::uint16_t number = 0;
  Bytes decision;  ///< canonical contracts::Decision
  Salt salt;       ///< opens the commitment of claims.decide
};

struct OpenedClaim {
  std::string evidence;  ///< an evidence file
  std::vector<OpenedDecision> decisions;
  bool has_texts = false;  ///< as files of release 0.4 have; nothing proves them
};

/// The file for an answer of `audit claim` whose decisions have the member "opening".
std::string opened_claim_text(const nlohmann::json& answer, const std::string& evidence);
/// nullopt for a file of another format. Returns: Errc::bad_json, Errc::unknown_version.
Result<std::optional<OpenedClaim>> read_opened_claim(const std::string& text);

/// The decision, if the proved operations have its commitment. Returns: Errc::evidence_invalid.
Result<contracts::Decision> check_opened(const ledger::Evidence& proved,
                                         const OpenedDecision& opened);

/// Numbers of the proved decisions with an amount that the file does not open.
std::vector<std::uint16_t> sealed_decisions(const ledger::Evidence& proved,
                                            const std::vector<OpenedDecision>& opened);

}  // namespace baolian::cli
