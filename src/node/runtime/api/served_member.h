/// Whose request this thread answers, for limits that hold on every route.
#pragma once

#include <utility>

#include "core/ids.h"

namespace baolian::node {

class ServedMember {
 public:
  explicit ServedMember(const MemberId& member) : outer_(std::exchange(of_thread(), member)) {}
  ~ServedMember() { of_thread() = outer_; }
  ServedMember(const ServedMember&) = delete;
  ServedMember& operator=(const ServedMember&) = delete;

  /// False for zeros, and in background work.
  static bool is(const MemberId& member) { return !member.is_zero() && member == of_thread(); }

 private:
  static MemberId& of_thread() {
    thread_local MemberId member;
    return member;
  }

  const MemberId outer_;
};

}  // namespace baolian::node
