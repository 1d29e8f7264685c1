/// Decides whose lists and operations the staff of this institution may see.
///
/// The bureau and the regulator see all. Others see the lists of their own institution, of records
/// that it holds, and of claims in which it takes part. Otherwise an insurer could follow a person
/// through the pseudonym that evidence shows.
///
/// Whoever asks for a list about a person must be allowed to ask about persons, and the question is
/// recorded like those of person_questions.cpp.
#pragma once

#include <map>
#include <mutex>

#include "ledger/evidence/evidence_file.h"
#include "node/runtime/api/api_route.h"
#include "node/runtime/base/services.h"
#include "node/runtime/store/audit_questions.h"

namespace baolian::node {

/// Threads: safe for concurrent use.
/// Whether the reader is a hospital that has no part in this record of a claim. The insurer sees
/// the record's other readers, but must not learn where else the person was treated.
bool is_hidden_reader(const Services& services, const RecordId& id, const InstitutionId& reader);

class ListRights {
 public:
  /// `services` must outlive this object.
  explicit ListRights(const Services& services) : services_(services) {}

  /// Returns: Errc::not_authorized; for a list about a person also the errors of
  /// audit::record_question().
  Result<void> admit(const ApiCall& call, const ledger::LogId& log);
  /// Whether the member may see evidence with these facts. Returns: Errc::not_authorized.
  Result<void> check_operation(const std::vector<ledger::FactGroup>& facts) const;
  /// The member has asked about a person and may see the lists with this id for a while: evidence
  /// and further pages belong to the same question.
  void note_question(const MemberId& member, const Hash& list);

 private:
  Result<void> check_own(const ledger::LogId& log) const;
  bool was_asked(const MemberId& member, const Hash& list);

  const Services& services_;
  std::mutex mutex_;  // guards asked_
  std::map<std::pair<MemberId, Hash>, TimeMs> asked_;
};

}  // namespace baolian::node
