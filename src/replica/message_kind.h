/// The first byte of each message between nodes. A consensus envelope begins with 1 instead.
///
/// Nodes of all releases work together, so a number never changes. A node ignores a message whose
/// kind it does not know. The type of a message has the name of its kind.
#pragma once

#include <cstdint>

namespace baolian::node {

enum NodeMessageKind : std::uint8_t {
  kPushTransactions = 0xC1,
  kFetchTransactions = 0xC2,
  kReplyTransactions = 0xC3,
  kReasonsRequest = 0xC4,
  kReasonsReply = 0xC5,
  kPremiumRequest = 0xC6,
  kPremiumReply = 0xC7,
  kSnapshotOffer = 0xC8,
  kSnapshotQuery = 0xC9,
  kFetchChunk = 0xCA,
  kChunkPart = 0xCB,
  kPreExistingRequest = 0xCC,
  kPreExistingReply = 0xCD,
  kDeliveryPart = 0xD1,
  kAttestRequest = 0xD2,
  kAttestReply = 0xD3,
  kCountersignRequest = 0xD4,
  kCountersignReply = 0xD5,
  kBalanceRequest = 0xD6,
  kBalanceReply = 0xD7,
  kContentRequest = 0xD8,
  kContentReply = 0xD9,
  kConfirmRequest = 0xDA,
  kConfirmReply = 0xDB,
  kEscrowRequest = 0xDC,
  kEscrowReply = 0xDD,
  kLetterRequest = 0xDE,
  kLetterReply = 0xDF,
  kReadinessQuestion = 0xE0,
  kReadinessAnswer = 0xE1,
  kDepositPart = 0xE2,
  kDepositAnswer = 0xE3,
  kReportQuestion = 0xE4,
  kReportAnswer = 0xE5,
  kHistoryQuery = 0xE6,
  kHistoryPart = 0xE7,
  kAttributionRequest = 0xE8,
  kAttributionReply = 0xE9,
  kVotesIgnored = 0xEA,
  kNewestVote = 0xEB,
  kVoterReport = 0xEC,
  kLongMessagePart = 0xED,
  kOpeningsRequest = 0xEE,
  kOpeningsReply = 0xEF,
  kPartsWanted = 0xF0,
  kEvaluateRequest = 0xF1,
  kEvaluateReply = 0xF2,
  kKeyPartRequest = 0xF3,
  kKeyPartReply = 0xF4,
  kSamePersonRequest = 0xF5,
  kSamePersonReply = 0xF6,
  // 0xF7 and 0xF8 served only protocol version 3.
  kKnownRules = 0xF9,
  kPreviewRequest = 0xFA,
  kPreviewReply = 0xFB,
  kSettlementRequest = 0xFC,
  kSettlementReply = 0xFD,
  kAccountRequest = 0xFE,
  kAccountReply = 0xFF,
};

}  // namespace baolian::node
