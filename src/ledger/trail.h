/// The trail from the genesis to a certified header: every change of validators, certified by the
/// set that it replaced. Evidence files, archives and snapshots contain it. Verifying it requires
/// only the genesis.
#pragma once

#include <string>
#include <vector>

#include "core/codec.h"
#include "core/result.h"
#include "crypto/certificate.h"
#include "crypto/signing.h"
#include "crypto/validator_set.h"
#include "ledger/genesis.h"
#include "ledger/header.h"

namespace baolian::ledger {

inline constexpr std::uint32_t kTrailLinksMax = 4096;

/// One change of validators: the last header of an epoch with its certificate, and the record of
/// the next epoch, whose hash is in that header.
struct EpochTransition {
  Header header;
  crypto::ExecCertificate certificate;
  crypto::EpochRecord next;

  NAMED_FIELDS(EpochTransition, "TrailLink"){
      FIELD(header, "the header with height = epoch_last_height"),
      FIELD(certificate, "by the validators of its epoch"),
      FIELD(next, "EPOCH record with hash next_validators_hash"),
  };
};

/// Checks the header's chain and epoch fields against the epoch's record. Returns:
/// Errc::evidence_invalid.
Result<void> check_header(const Header& header, const ChainId& chain,
                          const crypto::EpochRecord& epoch);
/// Checks that the certificate is of this header and that a quorum of the epoch signed it. Returns:
/// Errc::evidence_invalid; the errors of crypto::check_certificate.
Result<void> check_certified(const Header& header, const crypto::ExecCertificate& certificate,
                             const ChainId& chain, const crypto::EpochRecord& epoch,
                             const crypto::Verifier& verifier);
/// Verifies the trail and returns the epoch that it leads to. Requires: a valid genesis. Returns:
/// Errc::evidence_invalid; the errors of crypto::check_certificate.
Result<crypto::EpochRecord> follow_trail(const Genesis& genesis, const ChainId& chain,
                                         const std::vector<EpochTransition>& trail,
                                         const crypto::Verifier& verifier);

/// "block 17", for messages.
std::string block_name(const Header& header);

}  // namespace baolian::ledger
