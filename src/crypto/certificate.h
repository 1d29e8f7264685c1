/// Certificates: signatures of a quorum of an epoch's validators over the same content (Q2).
/// Consensus makes them, and evidence files contain them. No certificate is part of a header hash,
/// because different nodes hold different valid certificates for the same block.
#pragma once

#include "core/codec.h"
#include "crypto/signing.h"
#include "crypto/validator_set.h"

namespace baolian::crypto {

struct IndexedSignature {
  ValidatorIndex validator = 0;
  Signature signature;

  friend auto operator<=>(const IndexedSignature& a, const IndexedSignature& b) {
    return a.validator <=> b.validator;  // a strictly ascending list has no signer twice
  }
  FIELDS(IndexedSignature){
      FIELD(validator, "position in the epoch's list of keys"),
      FIELD(signature, "signature over the signed bytes"),
  };
};

/// Strictly ascending by validator.
using Signatures = std::vector<IndexedSignature>;

/// Body of PREPARE and COMMIT: the digest d for sequence number n in view v.
struct Vote {
  View view;
  Height height;
  Hash digest;

  FIELDS(Vote){
      FIELD(view, "view v"),
      FIELD(height, "sequence number n = block height"),
      FIELD(digest, "batch digest d"),
  };
};

/// Body of EXEC: the header hash that execution produced. EXEC also serves as PBFT's checkpoint, at
/// every height.
struct ExecVote {
  Height height;
  Hash header_hash;

  FIELDS(ExecVote){
      FIELD(height, "block height"),
      FIELD(header_hash, "H(\"header\" || canonical header)"),
  };
};

/// Q PREPAREs or COMMITs for the same (v, n, d).
struct VoteCertificate {
  Epoch epoch;
  Vote vote;
  Signatures signatures;

  FIELDS(VoteCertificate){
      FIELD(epoch, "epoch of the signers"),
      FIELD(vote, "what they signed"),
      FIELD(signatures, set_of(127), "who signed"),
  };
};

/// ExecCert: Q EXECs for one height. It is PBFT's stable checkpoint, proves receipts, and allows
/// the acknowledgement to clients (N6).
struct ExecCertificate {
  Epoch epoch;
  ExecVote vote;
  Signatures signatures;

  FIELDS(ExecCertificate){
      FIELD(epoch, "epoch of the signers"),
      FIELD(vote, "height and header hash"),
      FIELD(signatures, set_of(127), "who signed"),
  };
};

/// Checks signatures of type `type` over `body_hash`. The signers must be validators in strictly
/// ascending order and at least a quorum of the epoch's consensus kind. Every signature must be
/// valid. Returns: Errc::bad_certificate with the reason.
Result<void> check_signatures(const Signatures& signatures, ObjectType type, const Hash& body_hash,
                              const ChainId& chain, const EpochRecord& epoch,
                              const Verifier& verifier);

/// Returns: Errc::bad_certificate; Errc::wrong_epoch if certificate and `epoch` belong to different
/// epochs.
Result<void> check_certificate(const ExecCertificate& certificate, const ChainId& chain,
                               const EpochRecord& epoch, const Verifier& verifier);
/// `type` is ObjectType::prepare or ObjectType::commit.
Result<void> check_certificate(const VoteCertificate& certificate, ObjectType type,
                               const ChainId& chain, const EpochRecord& epoch,
                               const Verifier& verifier);

}  // namespace baolian::crypto
