/// Messages by which nodes distribute transaction bodies (RULES.md B2, X4). They travel in the
/// class `transaction` and are unsigned: TLS authenticates the peer, and each body carries its own
/// signature.
#pragma once

#include <vector>

#include "core/codec.h"
#include "core/ids.h"
#include "ledger/transaction.h"
#include "replica/message_kind.h"

namespace baolian::node {

/// Limit for the bodies of one message, well below the frame limit of 4 MiB.
inline constexpr std::size_t kPoolMessageBytesMax = 1024 * 1024;
inline constexpr std::uint32_t kPoolMessageBodiesMax = 5000;
inline constexpr std::uint32_t kFetchHashesMax = 5000;

/// PUSH_TX: transactions that a node admitted.
struct PushTransactions {
  Version<kPushTransactions> version;
  std::vector<Bytes> transactions;

  FIELDS(PushTransactions){
      FIELD(transactions, list_of_bytes(kPoolMessageBodiesMax, ledger::kTransactionBytesMax),
            "canonical transactions"),
  };
};

/// FETCH_TX: asks for bodies that a batch lists and the sender lacks. Without hashes it asks
/// for the closing block: release 0.3 ignores that, but would ban the sender of a new message.
struct FetchTransactions {
  Version<kFetchTransactions> version;
  std::vector<TxHash> hashes;

  FIELDS(FetchTransactions){FIELD(hashes, at_most(kFetchHashesMax), "what is wanted")};
};

/// TX_REPLY: the requested bodies that the peer has, as many as fit into one message.
struct ReplyTransactions {
  Version<kReplyTransactions> version;
  std::vector<Bytes> transactions;

  FIELDS(ReplyTransactions){
      FIELD(transactions, list_of_bytes(kPoolMessageBodiesMax, ledger::kTransactionBytesMax),
            "canonical transactions"),
  };
};

}  // namespace baolian::node
