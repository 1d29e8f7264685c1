/// The routes of the chain explorer (docs/spec/audit.md, Chain explorer).
#pragma once

#include "node/runtime/api/typed_route.h"

namespace baolian::node::v1 {

struct ChainWords {
  std::string zh{};
  std::string en{};
  FIELDS(ChainWords){FIELD(zh, kAnyLength, "in Chinese"), FIELD(en, kAnyLength, "in English")};
};

struct ChainBlock {
  Height height{};
  std::optional<Hash> hash{};
  std::optional<TimeMs> time_ms{};
  std::optional<std::uint64_t> operation_count{};
  FIELDS(ChainBlock){
      FIELD(height, "block 0 is the genesis"),
      FIELD(hash, "of the header; null if it is older than the snapshot of this node"),
      FIELD(time_ms, "block time; null like the hash"),
      FIELD(operation_count, "null if this node does not have the content"),
  };
};

struct ChainOperation {
  Height height{};
  std::uint64_t leaf = 0;
  TxHash transaction{};
  std::string kind{};
  ChainWords title{};
  std::string sender_name{};
  bool is_applied = false;
  FIELDS(ChainOperation){
      FIELD(height, "of its block"),
      FIELD(leaf, "position in the block, from 0"),
      FIELD(transaction, "hash of the signed transaction"),
      FIELD(kind, kAnyLength, "empty for an unknown kind or a rejected transaction"),
      FIELD(title, "the kind in words"),
      FIELD(sender_name, kAnyLength, "the institution; the key if no member has it"),
      FIELD(is_applied, "false if it was rejected; a recorded denial is applied"),
  };
};

struct ListChainBlocks {
  static constexpr Route kRoute{.method = "GET",
                                .path = "/v1/chain/blocks",
                                .summary = "Certified blocks, the newest first.",
                                .roles = kAuditRoles,
                                .retry = Retry::runs_again,
                                .in_upgrade_mode = true};
  struct In {
    std::optional<std::uint64_t> from = {};
    FIELDS(In){INPUT(from, "the highest block to list")};
  };
  struct Out {
    std::vector<ChainBlock> blocks{};
    std::optional<std::uint64_t> next_from{};
    FIELDS(Out){FIELD(blocks, kAnyLength, "at most 20"), FIELD(next_from, "for older blocks")};
  };
};

struct ShowChainBlock {
  static constexpr Route kRoute{.method = "GET",
                                .path = "/v1/chain/block",
                                .summary = "A block with its signers and operations.",
                                .roles = kAuditRoles,
                                .retry = Retry::runs_again,
                                .in_upgrade_mode = true};
  struct In {
    std::optional<std::uint64_t> height = {};
    std::uint64_t from = 0;
    FIELDS(In){INPUT(height, "without it, the newest"), INPUT(from, "the first leaf to list")};
  };
  struct Out {
    ChainBlock block{};
    std::optional<Hash> parent_hash{};
    std::optional<Height> certified_at{};
    std::vector<std::string> signers{};
    std::uint64_t validators = 0;
    std::vector<ChainOperation> operations{};
    std::uint64_t withheld = 0;
    std::optional<std::uint64_t> next_from{};
    FIELDS(Out){
        INLINE_FIELDS(block),
        FIELD(parent_hash, "hash of the block before"),
        FIELD(certified_at, "this height, or a later one whose certificate covers it"),
        FIELD(signers, kAnyLength, "institutions in that certificate; the key of a removed node"),
        FIELD(validators, "how many could sign"),
        FIELD(operations, kAnyLength, "at most 100"),
        FIELD(withheld, "operations of this page that the member may not see"),
        FIELD(next_from, "for further operations"),
    };
  };
};

struct ShowChainOperation {
  static constexpr Route kRoute{.method = "GET",
                                .path = "/v1/chain/operation",
                                .summary = "An operation in words.",
                                .roles = kAuditRoles,
                                .retry = Retry::runs_again,
                                .in_upgrade_mode = true};
  struct In {
    std::uint64_t height = 0;
    std::uint64_t leaf = 0;
    FIELDS(In){INPUT(height, "of its block"),
               INPUT(leaf, "position in the block", .max = UINT32_MAX)};
  };
  struct Line {
    ChainWords name{};
    ChainWords value{};
    FIELDS(Line){FIELD(name, "heading"), FIELD(value, "text")};
  };
  struct Out {
    ChainOperation operation{};
    std::vector<Line> summary{};
    std::vector<ChainWords> facts{};
    std::vector<Hash> ids{};
    FIELDS(Out){
        INLINE_FIELDS(operation),
        FIELD(summary, kAnyLength, "time, who, what, purpose, basis and outcome"),
        FIELD(facts, kAnyLength, "those of its evidence"),
        FIELD(ids, kAnyLength, "those in these texts that the search can find"),
    };
  };
};

struct SearchChain {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/chain/search",
      .summary = "Finds a block or operations by a height, a hash or an id.",
      .roles = kAuditRoles,
      .retry = Retry::runs_again,
      .in_upgrade_mode = true};
  struct In {
    std::string text = {};
    std::optional<std::uint64_t> from = {};
    FIELDS(In){INPUT(text, "a height, or all digits of a hash or id"),
               INPUT(from, "next_from of the answer before")};
  };
  struct Out {
    std::optional<Height> block{};
    std::optional<std::string> institution_name{};
    std::vector<ChainOperation> operations{};
    bool lacks_blocks = false;
    std::optional<Height> searched_down_to{};
    std::optional<std::uint64_t> next_from{};
    FIELDS(Out){
        FIELD(block, "the block of this height or hash"),
        FIELD(institution_name, "if it is the id of an institution or of its member"),
        FIELD(operations, kAnyLength, "only those that the member may see"),
        FIELD(lacks_blocks, "the search needed blocks that this node does not have"),
        FIELD(searched_down_to, "if the search for a hash has not ended: the lowest block so far"),
        FIELD(next_from, "if the search has not ended"),
    };
  };
};

}  // namespace baolian::node::v1
