/// Pages of complete logs for people. Each entry shows the operation, its outcome and the sender's
/// institution. The pages are read from the index alone, without opening blocks. Only the list of
/// an insurer's claims also has the id of each claim.
///
/// A page's cursor is the position behind its last entry. Positions never change, so a reader who
/// follows `next` sees every entry once, even while new ones are committed.
#pragma once

#include <string>
#include <vector>

#include "ledger/chain/chain.h"
#include "node/runtime/api/record.h"

namespace baolian::node::v1 {

RECORD(ShownChainList,
    (std::string, kind, "of the complete list"),
    (Hash, id, "what the list is about"),
    (std::uint64_t, count, "its entries now"));
using ChainList = Named<"ChainList", ShownChainList>;

RECORD(ShownLogEntry,
    (std::uint64_t, index, "its position in the list"),
    (TimeMs, time_ms, "of its block"),
    (Height, height, "of its block"),
    (std::uint64_t, leaf, "its place in the block"),
    (std::string, operation, "name of its kind"),
    (std::string, outcome, "names of its events, or the code of its rejection"),
    (std::string, institution_name, "of the sender"),
    (Omitted<std::optional<ClaimId>>, claim,
     "in the list of an insurer's claims; null if this node lacks the block"));
using LogEntry = Named<"LogEntry", ShownLogEntry>;

RECORD(LogGap, (std::string, what, "a code for what the list lacks"));

RECORD(LogPage,
    (Inline<ShownChainList>, list, ""),
    (std::uint64_t, first_index_here, "this node lacks the entries before it"),
    (std::vector<LogEntry>, entries, "the oldest first"),
    (std::vector<LogGap>, left_out, "what such a list never has"),
    (std::optional<std::uint64_t>, next, "`after` of the next page"));

}  // namespace baolian::node::v1

namespace baolian::node {

/// An operation as text, for tables.
struct OperationView {
  std::string operation;    ///< name of its kind; empty for an unknown kind
  std::string outcome;      ///< names of its events, or of its rejection code
  std::string institution;  ///< current name of the sender's institution

  friend bool operator==(const OperationView&, const OperationView&) = default;
};

/// One view per entry. Its texts are empty if this node has no index row for the operation.
std::vector<OperationView> views_of(const ledger::Chain& chain,
                                    const std::vector<ledger::PositionedEntry>& entries);

struct LogPageQuery {
  ledger::LogId log{};
  TimeMs from{};  ///< entries with from <= time < to
  TimeMs to{UINT64_MAX};
  std::uint64_t after = 0;  ///< `next` of the previous page
  std::size_t limit = 0;    ///< maximum number of entries
};

/// The answer of GET /v1/audit/log (docs/integrate/api.md).
v1::LogPage log_page(const ledger::Chain& chain, const LogPageQuery& query);

}  // namespace baolian::node
