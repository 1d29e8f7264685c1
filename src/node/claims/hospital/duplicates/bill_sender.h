/// Who has sent a file of bills.
#pragma once

#include "core/ids.h"

namespace baolian::node {

struct BillSender {
  MemberId member{};  ///< of a draft: who sent it, not who reports it. Zero if it is not known
  bool is_selected = false;  ///< a clerk has selected the file for this very request
  bool was_queued = false;
  bool is_batch = false;  ///< the file has several stays
  TimeMs drafted_at{};    ///< when a draft came; zero for another file

  /// Whether a clerk has chosen this very bill, and waits for the answer.
  bool is_attended() const { return is_selected && !was_queued && !is_batch; }
};

}  // namespace baolian::node
