/// An authority's node asks all institutions what only they know about a person.
#pragma once

#include <map>
#include <set>
#include <string>

#include "node/audit/ask.h"
#include "node/audit/person/inquiry_messages.h"

namespace baolian::node {

/// Empty at a node that does not ask.
struct Inquiry {
  std::set<InstitutionId> asked;
  std::map<InstitutionId, PersonAnswerReply> answers;
  std::multimap<InstitutionId, const char*> stated_gaps;

  /// Whether an institution states that the record is in this list of its bills.
  bool states(std::vector<RecordId> StatedBills::*list, const RecordId& record) const;
  /// If so, the person must not be called unknown.
  bool knows_person() const;
  /// Appends to `left_out`; nullopt if no institution was asked.
  std::optional<v1::InquiryAnswer> answer(const Services& services,
                                          std::vector<v1::LeftOutRow>& left_out) const;
};

/// Waits for other nodes. `question`: the recorded one; null: no institution answers.
Result<Inquiry> ask_all_institutions(const Services& services, const std::string& number,
                                     const OperationOutcome* question, const audit::Window& window);

}  // namespace baolian::node
