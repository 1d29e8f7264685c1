/// Bodies of the PBFT messages (M1, N1-N3, V1-V7). The envelope's signature covers the whole body,
/// except in PRE-PREPARE, whose signature covers only the Vote at its start. The Vote contains the
/// digest of the batch, and the batch the hashes of the transactions. Therefore a PRE-PREPARE can
/// be passed on without bodies, and two Votes are sufficient evidence of a contradiction.
///
/// PREPARE and COMMIT have the body crypto::Vote, because certificates consist of their signatures.
#pragma once

#include <vector>

#include "consensus/messages.h"

namespace baolian::consensus::pbft {

struct PrePrepare {
  crypto::Vote vote;
  Bytes batch;
  std::vector<Bytes> inline_bodies;

  FIELDS(PrePrepare){
      FIELD(vote, "view, height and batch digest; all that is signed"),
      FIELD(batch, at_most(kBatchBytesMax), "canonical batch"),
      FIELD(inline_bodies, list_of_bytes(kBatchTransactionsMax, kBodyBytesMax),
            "transactions that receivers may lack, in any number"),
  };
};

enum class SuspectReason : std::uint8_t {
  request_not_executed = 1,
  height_not_committed = 2,
  invalid_proposal = 3,
  no_heartbeat = 4,
  no_new_view = 5,  ///< V9: T0 is over
};
constexpr auto enum_names(SuspectReason) {
  return std::array<std::string_view, 6>{"",
                                         "request_not_executed",
                                         "height_not_committed",
                                         "invalid_proposal",
                                         "no_heartbeat",
                                         "no_new_view"};
}

/// SUSPECT(v, reason): the sender wants to leave view v (V1, V2).
struct Suspect {
  View view;
  SuspectReason reason{SuspectReason::no_heartbeat};

  FIELDS(Suspect){FIELD(view, "view to be left"), FIELD(reason, "why")};
};

/// VIEW-CHANGE(v', h, ExecCert(h), P) (V4).
struct ViewChange {
  View new_view;
  Height certified;
  std::optional<crypto::ExecCertificate> checkpoint;
  std::vector<crypto::VoteCertificate> prepared;

  FIELDS(ViewChange){
      FIELD(new_view, "view to be entered"),
      FIELD(certified, "h: newest certified height of the sender"),
      FIELD(checkpoint, "ExecCert(h); none at the genesis"),
      FIELD(prepared, at_most(kLogWindowMax),
            "P: prepared certificates above h, ascending by height"),
  };
};

/// Names one of the VIEW-CHANGEs from which O is computed.
struct ViewChangeReference {
  ValidatorIndex sender = 0;
  Hash message_hash;

  friend auto operator<=>(const ViewChangeReference&, const ViewChangeReference&) = default;
  FIELDS(ViewChangeReference){
      FIELD(sender, "who sent the VIEW-CHANGE"),
      FIELD(message_hash, "hash of its body"),
  };
};

/// O: the digests that a new view proposes for the heights above mins (V6). It is never sent. Every
/// replica computes it from the VIEW-CHANGEs and compares its hash with the one in NEW-VIEW.
struct NewViewProposals {
  View view;
  Height checkpoint;          ///< mins: highest h of the VIEW-CHANGEs
  std::vector<Hash> digests;  ///< one for each height from mins + 1 to maxs

  Height top() const { return checkpoint + digests.size(); }  ///< maxs
  NAMED_FIELDS(NewViewProposals, "Proposals"){
      FIELD(view, "view to be entered"),
      FIELD(checkpoint, "mins: highest h of the VIEW-CHANGEs"),
      FIELD(digests, at_most(kLogWindowMax), "digests of the heights mins+1 ... maxs"),
  };
};

/// NEW-VIEW(v', [(sender, H(VIEW-CHANGE))] x Q, H(O)) (V5-V7).
struct NewView {
  View view;
  std::vector<ViewChangeReference> view_changes;
  Hash proposals_hash;

  FIELDS(NewView){
      FIELD(view, "view to be entered"),
      FIELD(view_changes, set_of(127), "the Q view changes"),
      FIELD(proposals_hash, "hash of the canonical Proposals"),
  };
};

}  // namespace baolian::consensus::pbft
