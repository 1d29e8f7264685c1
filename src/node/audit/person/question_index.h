/// Finds the questions that this institution's members asked about a person. It follows the chain
/// and the staff log, so no route has to tell it anything.
#pragma once

#include <map>
#include <mutex>
#include <string>
#include <vector>

#include "node/audit/person/inquiry_messages.h"
#include "node/runtime/base/services.h"
#include "node/runtime/scheduling/controller.h"

namespace baolian::node {

/// The ID number. Empty for a word, and for a text with an id of the chain: an insurer has one
/// for each claim, and they would overfill the groups.
std::string number_asked_about(const std::string& about);

/// Threads: safe for concurrent use; not for the event loop.
class QuestionIndex {
 public:
  struct Found {
    std::map<std::string, std::vector<AskedQuestion>> by_person;  ///< the oldest first
    bool has_lost = false;
    bool has_unlinked_looks = false;  ///< as in LogGaps
  };

  explicit QuestionIndex(const Services& services) : services_(services) {}

  /// Returns: Errc::busy while the index is far behind; errors of the stores.
  Result<Found> find(std::uint16_t group, TimeMs from, TimeMs to);

 private:
  /// Reads one page of both sources, and returns whether that was all.
  Result<bool> advance();
  Result<Next> follow();

  const Services& services_;
  std::mutex mutex_;  // guards the row of kQuestionCursor
  Task task_{services_.reconciler, {.name = "question_index", .in_upgrade_mode = true}, [this] {
               return follow();
             }};
};

}  // namespace baolian::node
