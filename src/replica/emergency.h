/// The emergency plan: reports of the surviving validators, signatures of security administrators,
/// and the block that no consensus orders (docs/spec/contracts.md, membership.emergency). The
/// simulator runs the same code.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "consensus/engine.h"
#include "contracts/membership/operations.h"
#include "core/codec.h"
#include "crypto/certificate.h"
#include "crypto/signing.h"
#include "ledger/chain/chain.h"

namespace baolian::node {

/// What a surviving validator signs after it has stored that it votes no more in this epoch.
struct SurvivorReport {
  Version<1> version;
  ChainId chain_id;
  crypto::EpochRecord epoch;
  PublicKey node;
  std::string name;  ///< of its institution
  Height height;     ///< newest executed block
  Hash header_hash;  ///< of that block

  FIELDS(SurvivorReport){
      FIELD(chain_id, "H(canonical genesis)"),
      FIELD(epoch, "epoch in which it votes no more"),
      FIELD(node, "consensus key"),
      FIELD(name, at_most(200), "of its institution"),
      FIELD(height, "newest executed block"),
      FIELD(header_hash, "header hash of that block"),
  };
};

struct SignedReport {
  SurvivorReport report;
  Signature signature;

  FIELDS(SignedReport){FIELD(report, "what is signed"), FIELD(signature, "by report.node")};
};

struct PlanFile {
  Version<1> version;
  std::vector<SignedReport> reports;
  contracts::MembershipEmergency content;

  FIELDS(PlanFile){
      FIELD(reports, at_most(127), "of all survivors"),
      FIELD(content, "plan and signatures"),
  };
};

/// The epoch before, if no survivor has the certificate of its last block. Without it nobody could
/// prove who the validators of the present epoch are.
struct EndedEpoch {
  crypto::EpochRecord epoch;
  crypto::ExecCertificate certificate;  ///< of its last block; its validators sign again

  FIELDS(EndedEpoch){
      FIELD(epoch, "epoch before that of the plan"),
      FIELD(certificate, "of its last block"),
  };
};

/// The block of the plan, with the blocks before it that survivors may lack.
struct EmergencyBlock {
  Version<1> version;
  ChainId chain_id;
  crypto::EpochRecord epoch;                 ///< that the block ends
  contracts::EmergencyPlan plan;             ///< as in the last block
  std::vector<consensus::SyncBlock> blocks;  ///< ascending; certificates are empty
  crypto::ExecCertificate certificate;       ///< of the last block; complete with Q signatures
  std::optional<EndedEpoch> ended;

  FIELDS(EmergencyBlock){
      FIELD(chain_id, "H(canonical genesis)"),
      FIELD(epoch, "epoch that the block ends"),
      FIELD(plan, "as in the last block"),
      FIELD(blocks, at_most(100'000), "ascending heights"),
      FIELD(certificate, "of the last block"),
      FIELD(ended, "epoch before, if its last certificate is lost"),
  };
  std::size_t signatures_needed() const {
    return crypto::Quorum{epoch.validators.size()}.quorum(epoch.consensus_kind);
  }
};

SignedReport sign_report(SurvivorReport report, const crypto::Signer& signer);

/// The plan that follows from the reports. The highest executed block is the base.
/// Returns: Errc::bad_argument with the reason if the reports are too few or do not fit together;
/// Errc::bad_signature.
Result<PlanFile> make_plan(std::vector<SignedReport> reports,
                           const crypto::Verifier& verifier = crypto::verifier());
/// Checks that the plan follows from its reports. Returns: as make_plan().
Result<void> check_plan(const PlanFile& file,
                        const crypto::Verifier& verifier = crypto::verifier());
/// Adds a security administrator's signature.
void add_signature(PlanFile& file, const crypto::Signer& signer);

/// Executes the plan as the next block of the survivor with the highest one. `transaction` contains
/// the plan as its only operation. The chain must not be flushed afterwards, because the block has
/// no certificate yet. Returns: Errc::rejected with the reason if the contract refuses the plan;
/// Errc::bad_argument if this chain does not end with the plan's base.
Result<EmergencyBlock> make_emergency_block(ledger::Chain& chain, const PlanFile& plan,
                                            const ledger::Transaction& transaction, TimeMs now,
                                            const crypto::Verifier& verifier);
/// Adds a validator's signature. Returns: Errc::bad_argument if the key is no validator's;
/// Errc::bad_block if the block is not that of its plan.
Result<void> sign_emergency_block(EmergencyBlock& block, const crypto::Signer& signer);
/// The validators whose signature of the block is valid.
std::size_t count_signatures(const EmergencyBlock& block, const crypto::Verifier& verifier);
/// Checks the blocks by executing them. The chain must not be flushed afterwards. Returns: as
/// install_emergency_block(), but it needs no signatures.
Result<void> execute_emergency_block(ledger::Chain& chain, const EmergencyBlock& block,
                                     const crypto::Verifier& verifier);
/// Adds the blocks to a survivor's chain and makes them durable. Doing it again changes nothing.
/// Returns: Errc::bad_certificate if signatures are missing; Errc::wrong_chain, wrong_epoch;
/// Errc::bad_block if the chain has other blocks.
Result<void> install_emergency_block(ledger::Chain& chain, const EmergencyBlock& block,
                                     const crypto::Verifier& verifier);

}  // namespace baolian::node
