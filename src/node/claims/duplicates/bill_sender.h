/// Who has sent a file of bills.
#pragma once

#include "core/ids.h"

namespace baolian::node {

struct BillSender {
  MemberId member{};  ///< of a draft: who sent it, not who reports it. Zero if it is not known
  bool is_selected = false;  ///< a clerk has selected the file for this very request
  bool has_left = false;     ///< the file was queued, so nobody reads a warning
};

}  // namespace baolian::node
