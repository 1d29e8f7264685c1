/// The reported accesses in a person's list. Only authorities get the pseudonyms of other
/// institutions, so on protocol version 3 a hospital's counter asks a bureau's node.
///
/// Threads: safe for concurrent use; not for the event loop.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "node/records/reports/misreported_rows.h"
#include "node/records/reports/report_messages.h"

namespace baolian::node {

struct OperationOutcome;

/// Members of an answer with a person's list, for ApiRoute::answer.
inline constexpr const char* kReportedMembers =
    " reported?:[ReportedRow] reported_listed?:int reported_more_from_ms?:int "
    "systems?:[ReportingSystem] hospitals_without_log?:int";

nlohmann::json reported_row_json(const Services& services, const FoundRow& found);
nlohmann::json system_json(const Services& services, const contracts::AccessSourceState& source);

/// Whether the leaf records this question of a counter of `from`.
bool is_question_at_counter(const ledger::OperationLeaf& leaf, const InstitutionId& from,
                            const KeptQuestion& question);

class ReportedLists {
 public:
  struct List {
    FoundRows found;
    bool has_all_reporters = true;  ///< of those whose rows this node may show
    MisreportedRows misreported{};

    /// If so, the person must not be called unknown.
    bool may_have_rows() const {
      return !found.rows.empty() || found.lacks_blocks || !has_all_reporters;
    }
  };

  ReportedLists(const Services& services, ReportIndex& index);

  /// `question`: the recorded one, without which no bureau answers; may be null. Returns: as
  /// ReportIndex::find().
  Result<List> find(const std::string& person, TimeMs from, TimeMs to,
                    const OperationOutcome* question);
  /// Adds kReportedMembers, and what the list lacks to "left_out". Without `with_listed`, rows of
  /// searches are only counted.
  void add_to(nlohmann::json& answer, const List& list, bool with_listed) const;

 private:
  std::optional<FoundRows> ask_bureaus(const OperationOutcome& question, TimeMs from, TimeMs to);
  Served<ReportedAccessesReply> answer(const InstitutionId& from,
                                       const ReportedAccessesRequest& request, bool is_last);

  const Services& services_;
  ReportIndex& index_;
};

}  // namespace baolian::node
