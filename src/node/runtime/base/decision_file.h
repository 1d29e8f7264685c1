/// What opens a decision: amounts, blinding factors and salts behind its commitments on the chain.
/// The insurer seals a copy to the regulator, the escrow. Insurers and hospitals keep what they
/// know of each decision (runtime/store/commitment_openings.h).
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "contracts/adjudication/bill.h"
#include "contracts/adjudication/explain.h"
#include "contracts/claims/decision_operations.h"
#include "contracts/claims/payload.h"

namespace baolian::node {

using contracts::BalanceOpening;

/// Opens a Pedersen commitment that this node did not compute: a balance from a hospital.
struct SumOpening {
  GroupElement sum;
  BalanceOpening opening;

  FIELDS(SumOpening){FIELD(sum, "the commitment"), FIELD(opening, "what it opens to")};
};

struct SumOpenings {
  /// The balances of a stay, and the payouts of 64 claims on them.
  static constexpr std::uint32_t kSumsMax = 65 * contracts::kInvoicesMax;

  Version<1> version;
  std::vector<SumOpening> sums;

  FIELDS(SumOpenings){FIELD(sums, at_most(kSumsMax), "by commitment")};
};

/// Opens commit("accumulator", salt, AccumulatorAmount).
struct AccumulatorOpening {
  std::uint16_t id = 0;
  std::uint64_t amount = 0;
  Salt salt;

  FIELDS(AccumulatorOpening){
      FIELD(id, "which accumulator"),
      FIELD(amount, "minor units"),
      FIELD(salt, "of the commitment"),
  };
};

/// What a policy had used up before the chain.
struct OpenedBalance {
  BalanceOpening total;
  std::vector<AccumulatorOpening> sums;

  FIELDS(OpenedBalance){
      FIELD(total, "what was paid"),
      FIELD(sums, at_most(contracts::kSettledAccumulatorsMax), "ascending by id"),
  };
};

/// What a bureau said about the person of a claim.
struct HistoryAnswer {
  Version<1> version;
  bool is_pre_existing = false;
  PublicKey signer{};
  Signature signature{};

  FIELDS(HistoryAnswer){
      FIELD(is_pre_existing, "treated for a disease of the product before the unbroken cover"),
      FIELD(signer, "an agent of the bureau"),
      FIELD(signature, "over \"baolian history 1\" || chain id || claim || is_pre_existing"),
  };
};

/// What engine 4 and a decision that replaces add to a DecisionFile. The hospital's copy has only
/// `kept` and `benefit`.
struct SettlementFile {
  BalanceOpening kept;
  BalanceOpening replaced_lines{};
  BalanceOpening replaced_kept{};
  contracts::SettlementFacts facts{};
  std::vector<contracts::RecordRef> supplements{};
  Hash prescription{};
  std::string reference{};
  BalanceOpening benefit{};
  contracts::PolicyFacts policy{};
  std::optional<HistoryAnswer> history{};
  std::uint64_t overpayment = 0;  ///< of the claim; encoded in GrantFile, like `facts.grant`

  FIELDS(SettlementFile){
      FIELD(kept, "opens the kept part; zeros in a first decision"),
      FIELD(replaced_lines, "opens the sum of lines and benefit of the payout that it replaces"),
      FIELD(replaced_kept, "opens the kept part of that payout"),
      FIELD(facts, "as the engine got them"),
      FIELD(supplements, at_most(64), "of the claim then"),
      FIELD(prescription, "hash of the one that the bill fills; zeros = none"),
      FIELD(reference, at_most(128), "of the bank, if the person returned money"),
      FIELD(benefit, "opens the fixed benefits; zeros if the product has none"),
      FIELD(policy, "the days of cover then; a policy can end early"),
      FIELD(history, "if a bureau answered"),
  };
};

/// Everything needed to open and recompute one decision; the content of the escrow. The hospital's
/// copy has only the payouts and balances that the insurer disclosed to it.
struct DecisionFile {
  Version<1> version;
  Bytes content;                         ///< canonical ClaimsDecide
  std::vector<BalanceOpening> payouts;   ///< one per line of the bill
  std::vector<BalanceOpening> balances;  ///< per line: balance of its invoice after the decision
  std::optional<BalanceOpening> total;   ///< of the policy, after the decision
  std::vector<AccumulatorOpening> accumulators;  ///< after the decision
  Bytes decision;                                ///< canonical Decision
  Salt decision_salt;
  std::vector<contracts::InvoiceBalance> standings;  ///< before the decision
  std::optional<contracts::Ruling> ruling;
  std::optional<SettlementFile> settlement{};  ///< not encoded in versions 1 and 2

  FIELDS(DecisionFile){
      FIELD(content, at_most(64 * 1024), "canonical ClaimsDecide"),
      FIELD(payouts, at_most(contracts::kPayoutLinesMax), "open the payouts, line by line"),
      FIELD(balances, at_most(contracts::kPayoutLinesMax),
            "open the balances afterwards, line by line"),
      FIELD(total, "opens the policy's total afterwards"),
      FIELD(accumulators, at_most(contracts::kSettledAccumulatorsMax),
            "open the accumulators afterwards"),
      FIELD(decision, at_most(4 * 1024 * 1024), "canonical Decision"),
      FIELD(decision_salt, "opens the decision's commitment"),
      FIELD(standings, at_most(contracts::kInvoicesMax), "what remained of the payload's invoices"),
      FIELD(ruling, "of a person, if one decided"),
  };
};

/// Version 2: version 1 and the entries that a reviewer made beside the ruling.
struct DecisionFile2 {
  Version<2> version;
  DecisionFile file;
  contracts::RulingEntries entries;

  FIELDS(DecisionFile2){FIELD(file, "as in version 1"), FIELD(entries, "of its ruling")};
};

/// What a decision of engine 5 adds. A hospital's copy has only the cause and the overpayment.
struct GrantFile {
  contracts::GrantFacts facts;
  std::uint64_t overpayment = 0;

  FIELDS(GrantFile){
      FIELD(facts, "as the engine got them"),
      FIELD(overpayment, "of the claim, minor units"),
  };
};

struct DecisionFile3 {
  Version<3> version;
  DecisionFile file;
  contracts::RulingEntries entries;
  SettlementFile settlement;
  std::optional<GrantFile> grant{};

  FIELDS(DecisionFile3){
      FIELD(file, "as in version 1"),
      FIELD(entries, "as in version 2; empty without a ruling"),
      FIELD(settlement, "since protocol version 3"),
  };
  ADDED_FIELD(grant, "since protocol version 4");
};

/// The inputs that only engine 6 has. A hospital's copy has none.
struct ConditionFile {
  contracts::FactValues facts;
  std::vector<PolicyId> family;

  FIELDS(ConditionFile){
      FIELD(facts, set_of(contracts::kStatedFacts.size()), "that an adjuster entered"),
      FIELD(family, set_of(contracts::kFamilyPoliciesMax),
            "other policies with the same deductible"),
  };
};

struct DecisionFile5 {
  Version<5> version;
  DecisionFile3 file;
  ConditionFile conditions;

  FIELDS(DecisionFile5){FIELD(file, "as in version 4"), FIELD(conditions, "not empty")};
};

/// Content of the escrow before sealing, in the lowest version that can express it.
Bytes encode_decision_file(const DecisionFile& file);
/// Reads all versions. Returns: the errors of decode().
Result<DecisionFile> decode_decision_file(BytesView bytes);

/// A decision file and its escrow, whose hash is part of the decision's content.
struct KeptDecision {
  Version<1> version;
  DecisionFile file;
  Bytes escrow;                ///< DecisionFile, sealed to the escrow reader; empty unless payable
  std::string explanation_zh;  ///< as sent to the insured person; only in the insurer's copy
  std::string explanation_en;

  Bytes stored() const;
  /// Reads all versions.
  static Result<KeptDecision> from_stored(BytesView bytes);
  FIELDS(KeptDecision){
      FIELD(file, "what opens it"),
      FIELD(escrow, at_most(5 * 1024 * 1024), "sealed for the regulator"),
      FIELD(explanation_zh, at_most(contracts::kExplanationBytesMax), "in Chinese"),
      FIELD(explanation_en, at_most(contracts::kExplanationBytesMax), "in English"),
  };
};

/// Version 2 of KeptDecision, extended like DecisionFile2.
struct KeptDecision2 {
  Version<2> version;
  KeptDecision kept;
  contracts::RulingEntries entries;

  FIELDS(KeptDecision2){FIELD(kept, "as in version 1"), FIELD(entries, "of its ruling")};
};

struct KeptDecision3 {
  Version<3> version;
  KeptDecision kept;
  contracts::RulingEntries entries;
  SettlementFile settlement;
  std::optional<GrantFile> grant{};

  FIELDS(KeptDecision3){
      FIELD(kept, "as in version 1"),
      FIELD(entries, "as in version 2; empty without a ruling"),
      FIELD(settlement, "since protocol version 3"),
  };
  ADDED_FIELD(grant, "since protocol version 4");
};

struct KeptDecision5 {
  Version<5> version;
  KeptDecision3 kept;
  ConditionFile conditions;

  FIELDS(KeptDecision5){FIELD(kept, "as in version 4"), FIELD(conditions, "not empty")};
};

/// H("escrow" || sealed bytes): ClaimsDecide::escrow.
Hash escrow_hash(BytesView sealed);
/// commit("accumulator", salt, AccumulatorAmount).
Commitment accumulator_commitment(const PolicyId& policy, const AccumulatorOpening& opening);
/// commit("decision", salt, canonical Decision).
Commitment decision_commitment(const Salt& salt, BytesView decision);

}  // namespace baolian::node
