/// Bodies of the log records that only PBFT writes (L1).
#pragma once

#include <span>
#include <vector>

#include "consensus/pbft/messages.h"
#include "consensus/records.h"

namespace baolian::consensus::pbft {

/// PP_ACCEPT (N2): an accepted proposal with batch, bodies and the own PREPARE.
struct PpAccept {
  crypto::Vote vote;
  Signature proposal;  ///< signature of the PRE-PREPARE; zeros if it came from O
  Bytes prepare;       ///< own PREPARE as sent
  Bytes batch;
  std::vector<Bytes> bodies;

  FIELDS(PpAccept){
      FIELD(vote, "view, height, batch digest"),
      FIELD(proposal, "signature of the PRE-PREPARE; zeros: from O"),
      FIELD(prepare, at_most(kVoteMessageBytesMax), "own PREPARE as sent"),
      FIELD(batch, at_most(kBatchBytesMax), "canonical batch; empty for the null batch"),
      FIELD(bodies, list_of_bytes(kBatchTransactionsMax, kBodyBytesMax),
            "transactions in batch order"),
  };
};

/// PREPARED (N3): an entry of P with the own COMMIT.
struct Prepared {
  crypto::VoteCertificate certificate;
  Bytes commit;

  FIELDS(Prepared){
      FIELD(certificate, "Q PREPAREs"),
      FIELD(commit, at_most(kVoteMessageBytesMax), "own COMMIT as sent"),
  };
};

/// COMMITTED (N4). Batch and bodies are empty if a PP_ACCEPT with the same digest contains them.
struct Committed {
  crypto::VoteCertificate certificate;
  Bytes batch;
  std::vector<Bytes> bodies;

  FIELDS(Committed){
      FIELD(certificate, "Q COMMITs"),
      FIELD(batch, at_most(kBatchBytesMax), "canonical batch unless a PP_ACCEPT holds it"),
      FIELD(bodies, list_of_bytes(kBatchTransactionsMax, kBodyBytesMax),
            "transactions unless a PP_ACCEPT holds them"),
  };
};

/// VIEW_ENTER (V8): the entered view, its NEW-VIEW, and the VIEW-CHANGEs that this names.
struct ViewEnter {
  View view;
  std::uint8_t backoff = 0;
  Bytes new_view;
  std::vector<Bytes> view_changes;

  FIELDS(ViewEnter){
      FIELD(view, "view entered"),
      FIELD(backoff, "k: timers are base * 2^k"),
      FIELD(new_view, at_most(kNewViewBytesMax), "NEW-VIEW as received"),
      FIELD(view_changes, list_of_bytes(127, kViewChangeBytesMax), "its VIEW-CHANGEs as received"),
  };
};

/// VC_SENT (V2): the replica has left its view. It sends this VIEW-CHANGE again until a NEW-VIEW
/// arrives.
struct ViewChangeSent {
  View new_view;
  Bytes message;

  FIELDS(ViewChangeSent){
      FIELD(new_view, "view asked for"),
      FIELD(message, at_most(kViewChangeBytesMax), "own VIEW-CHANGE as sent"),
  };
};

/// The canonical bytes of PpAccept, Committed and PrePrepare, written without first copying batch
/// and bodies into the struct. A null `batch` is the null batch.
Bytes encode_pp_accept(const crypto::Vote& vote, const Signature& proposal, BytesView prepare,
                       const SharedBytes& batch, std::span<const SharedBytes> bodies);
Bytes encode_committed(const crypto::VoteCertificate& certificate, const SharedBytes& batch,
                       std::span<const SharedBytes> bodies);
Bytes encode_pre_prepare(const crypto::Vote& vote, const SharedBytes& batch,
                         std::span<const SharedBytes> inline_bodies);

}  // namespace baolian::consensus::pbft
