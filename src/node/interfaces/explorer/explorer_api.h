/// The routes of the chain explorer (docs/spec/audit.md, Chain explorer).
#pragma once

#include "node/runtime/api/typed_route.h"

namespace baolian::node::v1 {

RECORD(ChainWords,
    (std::string, zh, "in Chinese"),
    (std::string, en, "in English"));

RECORD(ChainBlock,
    (Height, height, "block 0 is the genesis"),
    (std::optional<Hash>, hash,
     "of the header; null if it is older than the snapshot of this node"),
    (std::optional<TimeMs>, time_ms, "block time; null like the hash"),
    (std::optional<std::uint64_t>, operation_count, "null if this node does not have the content"));

RECORD(ChainOperation,
    (Height, height, "of its block"),
    (std::uint64_t, leaf, "position in the block, from 0"),
    (TxHash, transaction, "hash of the signed transaction"),
    (std::string, kind, "empty for an unknown kind or a rejected transaction"),
    (ChainWords, title, "the kind in words"),
    (std::string, sender_name, "the institution; the key if no institution has it"),
    (bool, is_applied, "false if it was rejected; a recorded denial is applied"));

struct ListChainBlocks {
  static constexpr Route kRoute{.method = "GET",
                                .path = "/v1/chain/blocks",
                                .summary = "Certified blocks, the newest first.",
                                .roles = kAuditRoles,
                                .retry = Retry::runs_again,
                                .in_upgrade_mode = true};
  RECORD(In, (std::optional<std::uint64_t>, from, "the highest block to list"));
  RECORD(Out,
      (std::vector<ChainBlock>, blocks, "at most 20"),
      (std::optional<std::uint64_t>, next_from, "for older blocks"));
};

struct ShowChainBlock {
  static constexpr Route kRoute{.method = "GET",
                                .path = "/v1/chain/block",
                                .summary = "A block with its signers and operations.",
                                .roles = kAuditRoles,
                                .retry = Retry::runs_again,
                                .in_upgrade_mode = true};
  RECORD(In,
      (std::optional<std::uint64_t>, height, "without it, the newest"),
      (std::uint64_t, from, "the first leaf to list"));
  RECORD(Out,
      (Inline<ChainBlock>, block, ""),
      (std::optional<Hash>, parent_hash, "hash of the block before"),
      (std::optional<Height>, certified_at,
       "this height, or a later one whose certificate covers it"),
      (std::vector<std::string>, signers,
       "institutions in that certificate; the key of a removed node"),
      (std::uint64_t, validators, "how many could sign"),
      (std::vector<ChainOperation>, operations, "at most 100"),
      (std::uint64_t, withheld, "operations of this page that the user may not see"),
      (std::optional<std::uint64_t>, next_from, "for further operations"));
};

struct ShowChainOperation {
  static constexpr Route kRoute{.method = "GET",
                                .path = "/v1/chain/operation",
                                .summary = "An operation in words.",
                                .roles = kAuditRoles,
                                .retry = Retry::runs_again,
                                .in_upgrade_mode = true};
  RECORD(In,
      (std::uint64_t, height, "of its block"),
      (std::uint64_t, leaf, "position in the block", .max = UINT32_MAX));
  RECORD(Line,
      (ChainWords, name, "heading"),
      (ChainWords, value, "text"));
  RECORD(Out,
      (Inline<ChainOperation>, operation, ""),
      (std::vector<Line>, summary, "time, who, what, purpose, basis and outcome"),
      (std::vector<ChainWords>, facts, "those of its evidence"),
      (std::vector<Hash>, ids, "those in these texts that the search can find"));
};

struct SearchChain {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/chain/search",
      .summary = "Finds a block or operations by a height, a hash or an id.",
      .roles = kAuditRoles,
      .retry = Retry::runs_again,
      .in_upgrade_mode = true};
  RECORD(In,
      (std::string, text, "a height, or all digits of a hash or id"),
      (std::optional<std::uint64_t>, from, "next_from of the answer before"));
  RECORD(Out,
      (std::optional<Height>, block, "the block of this height or hash"),
      (std::optional<std::string>, institution_name,
       "if it is the id of an institution or of its user"),
      (std::vector<ChainOperation>, operations, "only those that the user may see"),
      (bool, lacks_blocks, "the search needed blocks that this node does not have"),
      (std::optional<Height>, searched_down_to,
       "if the search for a hash has not ended: the lowest block so far"),
      (std::optional<std::uint64_t>, next_from, "if the search has not ended"));
};

}  // namespace baolian::node::v1
