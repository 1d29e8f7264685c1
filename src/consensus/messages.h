/// Bodies of the messages that both engines use: STATUS, FETCH and REPLY (S1-S6, J1), and size
/// limits for all bodies. The envelope contains kind, epoch, sender and signature. EXEC has the
/// body crypto::ExecVote, because certificates consist of its signatures.
#pragma once

#include <variant>
#include <vector>

#include "consensus/batch.h"
#include "consensus/engine.h"
#include "crypto/certificate.h"

namespace baolian::consensus {

/// Views of 2^62 and above are refused in every message, so that no arithmetic on views can
/// overflow (V3).
inline constexpr std::uint64_t kViewLimit = 1ULL << 62;
inline constexpr std::uint32_t kBatchBytesMax = 512 * 1024;
inline constexpr std::uint32_t kBodyBytesMax = 256 * 1024;
inline constexpr std::uint32_t kHeaderBytesMax = 1024;
/// Largest body: a frame of 4 MiB without the envelope's own fields.
inline constexpr std::uint32_t kMessageBodyBytesMax = 4 * 1024 * 1024 - 256;
inline constexpr std::uint16_t kLogWindowMax = 1024;
inline constexpr std::uint32_t kReplyBlocksMax = 32;
inline constexpr std::uint32_t kViewChangeBytesMax = 512 * 1024;  ///< of the envelope (M3)
inline constexpr std::uint32_t kNewViewBytesMax = 64 * 1024;

/// The canonical bytes of an envelope.
SharedBytes make_envelope(MessageKind kind, Epoch epoch, ValidatorIndex sender, Bytes body,
                          const Signature& signature);
/// The epoch that an envelope names; none if the bytes are too short or have another format. Checks
/// nothing else.
std::optional<Epoch> envelope_epoch(BytesView bytes);

/// Size of the canonical Vote with which a PRE-PREPARE begins.
inline constexpr std::size_t kVoteBytes = 8 + 8 + 32;
inline constexpr std::size_t kExecVoteBytes = 8 + 32;

/// Progress of a height at the sender of a STATUS.
enum class Progress : std::uint8_t {
  none = 0,
  proposed = 1,  ///< has the batch, lacks bodies
  accepted = 2,  ///< has batch and bodies
  prepared = 3,  ///< in the view of this STATUS
  committed = 4,
};
constexpr auto enum_names(Progress) {
  return std::array<std::string_view, 5>{"none", "proposed", "accepted", "prepared", "committed"};
}

/// STATUS: the heartbeat of the primary. It also shows peers which messages the sender lacks.
struct StatusBody {
  View view;
  bool active = false;
  View view_change;  ///< view of the newest VIEW-CHANGE sent; 0 if none
  Height certified;
  Height executed;
  std::vector<Progress> progress;

  NAMED_FIELDS(StatusBody, "Status"){
      FIELD(view, "view of the sender"),
      FIELD(active, "false between leaving a view and entering the next"),
      FIELD(view_change, "view of its newest VIEW-CHANGE; 0 = none"),
      FIELD(certified, "h: newest certified height"),
      FIELD(executed, "last_exec: newest executed height"),
      FIELD(progress, at_most(kLogWindowMax), "how far heights h+1, h+2, ... are; absent = none"),
  };
};

/// Asks for certified blocks from a height on, as many as fit into a message. If the height is not
/// certified yet, the receiver keeps the request for a second.
struct FetchBlocks {
  Height first;
  FIELDS(FetchBlocks){FIELD(first, "first height wanted")};
};

/// Asks for the transactions of a batch that the receiver has.
struct FetchBodies {
  Height height;
  Hash digest;
  FIELDS(FetchBodies){FIELD(height, "height of the batch"), FIELD(digest, "digest of the batch")};
};

/// Asks for a batch whose digest came with a NEW-VIEW. Every validator that accepted it in any view
/// has it.
struct FetchBatch {
  Height height;
  Hash digest;
  FIELDS(FetchBatch){FIELD(height, "height of the batch"), FIELD(digest, "digest of the batch")};
};

/// Asks for a VIEW-CHANGE that a NEW-VIEW names (V5).
struct FetchViewChange {
  ValidatorIndex sender = 0;
  Hash message_hash;
  FIELDS(FetchViewChange){
      FIELD(sender, "who sent the VIEW-CHANGE"),
      FIELD(message_hash, "hash of its body"),
  };
};

struct Fetch {
  std::uint64_t request = 0;
  std::variant<FetchBlocks, FetchBodies, FetchBatch, FetchViewChange> what;
  FIELDS(Fetch){
      FIELD(request, "repeated in the reply"),
      FIELD(what, "0 FetchBlocks, 1 FetchBodies, 2 FetchBatch, 3 FetchViewChange"),
  };
};

struct ReplyBlocks {
  std::vector<Bytes> blocks;
  FIELDS(ReplyBlocks){
      FIELD(blocks, list_of_bytes(kReplyBlocksMax, kMessageBodyBytesMax),
            "SyncBlocks, consecutive heights"),
  };
};

struct ReplyBodies {
  Hash digest;
  std::vector<Bytes> bodies;
  FIELDS(ReplyBodies){
      FIELD(digest, "digest of the batch"),
      FIELD(bodies, list_of_bytes(kBatchTransactionsMax, kBodyBytesMax),
            "transactions of the batch"),
  };
};

/// S2: the newest ExecCert of the sender.
struct ReplyCertificate {
  Bytes header;
  crypto::ExecCertificate certificate;
  FIELDS(ReplyCertificate){
      FIELD(header, at_most(kHeaderBytesMax),
            "header of the height; empty if the sender has not executed it"),
      FIELD(certificate, "its ExecCert"),
  };
};

/// S3: a CommitQC with its batch.
struct ReplyCommit {
  crypto::VoteCertificate certificate;
  Bytes batch;
  FIELDS(ReplyCommit){
      FIELD(certificate, "Q COMMITs"),
      FIELD(batch, at_most(kBatchBytesMax), "canonical batch; empty for the null batch"),
  };
};

/// S3: a PRE-PREPARE. Any validator that has it may pass it on.
struct ReplyPrePrepare {
  Bytes envelope;
  FIELDS(ReplyPrePrepare){
      FIELD(envelope, at_most(kBatchBytesMax + 1024),
            "the primary's envelope, without inline bodies"),
  };
};

struct ReplyBatch {
  Height height;
  Bytes batch;
  FIELDS(ReplyBatch){
      FIELD(height, "height of the batch"),
      FIELD(batch, at_most(kBatchBytesMax), "canonical batch"),
  };
};

/// S5: a VIEW-CHANGE of the sender or of another validator.
struct ReplyViewChange {
  Bytes envelope;
  FIELDS(ReplyViewChange){FIELD(envelope, at_most(kViewChangeBytesMax), "the VIEW-CHANGE as sent")};
};

/// V10: the NEW-VIEW of the sender's view, with the VIEW-CHANGEs that it names.
struct ReplyNewView {
  Bytes envelope;
  std::vector<Bytes> view_changes;
  FIELDS(ReplyNewView){
      FIELD(envelope, at_most(kNewViewBytesMax), "the NEW-VIEW as sent by its primary"),
      FIELD(view_changes, list_of_bytes(127, kViewChangeBytesMax),
            "its VIEW-CHANGEs as sent, in the order of their senders; none if they are too large"),
  };
};

struct Reply {
  std::uint64_t request = 0;
  std::variant<ReplyBlocks, ReplyBodies, ReplyCertificate, ReplyCommit, ReplyPrePrepare, ReplyBatch,
               ReplyViewChange, ReplyNewView>
      what;
  FIELDS(Reply){
      FIELD(request, "number of the FETCH; 0 for an answer to a STATUS"),
      FIELD(what,
            "0 ReplyBlocks, 1 ReplyBodies, 2 ReplyCertificate, 3 ReplyCommit, 4 ReplyPrePrepare, 5 "
            "ReplyBatch, 6 ReplyViewChange, 7 ReplyNewView"),
  };
};

}  // namespace baolian::consensus
