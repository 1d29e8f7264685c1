/// An evaluator's key parts: makes them, exchanges them with their other holders, publishes their
/// check values, and destroys them at the end.
///
/// The evaluator in place i makes part i. A holder that lacks a part asks the other holder, so one
/// mechanism serves new keys, a lost disk and a new evaluator. A request for a part that stays need
/// today goes to all institutions: it tells them that this evaluator cannot answer.
#pragma once

#include <map>
#include <set>
#include <vector>

#include "core/mutex.h"
#include "crypto/pedersen.h"
#include "node/persons/pseudonyms/key_calendar.h"
#include "node/runtime/base/services.h"
#include "replica/message_kind.h"

namespace baolian::node {

struct KeyPart {
  Version<1> version;
  crypto::Scalar scalar;
  std::uint8_t part = 0;

  FIELDS(KeyPart){FIELD(scalar, "secret"), FIELD(part, "0 to 2; only its holders get it")};
};

struct KeyPartRequest {
  static constexpr bool kInUpgradeMode = true;
  Version<kKeyPartRequest> version;
  std::uint32_t round = 0;
  std::uint32_t first_day = 0;
  std::uint8_t part = 0;

  FIELDS(KeyPartRequest){
      FIELD(round, "of the evaluators"),
      FIELD(first_day, "of the keys"),
      FIELD(part, "0 to 2"),
  };
};

struct KeyPartReply {
  static constexpr bool kInUpgradeMode = true;
  Version<kKeyPartReply> version;
  KeyPartRequest name;
  Bytes sealed;

  FIELDS(KeyPartReply){
      FIELD(name, "the request"),
      FIELD(sealed, at_most(256), "KeyPart, sealed to the vault key of the receiver"),
  };
};

/// The keys that the evaluators have to make now, by first day. Those of the next year are among
/// them from this month on, 0 for January.
std::vector<std::uint32_t> owed_keys(const KeyCalendar& calendar, std::uint32_t today,
                                     std::uint32_t from_month = 5);

/// Threads: safe for concurrent use.
class KeyParts {
 public:
  explicit KeyParts(const Services& services) : services_(services) {}

  /// Does what is owed. Returns how many parts of complete keys this node lacks.
  std::size_t work();
  void on_request(const InstitutionId& from, const KeyPartRequest& name);
  void on_reply(const InstitutionId& from, const KeyPartReply& reply);
  /// Evaluators that lack a part which stays need today, this node included.
  std::set<InstitutionId> lacking_evaluators() const;

 private:
  bool is_needed_today(const KeyCalendar& calendar, std::uint32_t first_day) const;
  void tell_lack(const KeyCalendar& calendar, const KeyPartRequest& name);
  bool may_share(const KeyCalendar& calendar, const InstitutionId& other,
                 const KeyPartRequest& name) const;
  std::optional<GroupElement> held(const KeyCalendar& calendar, const KeyPartRequest& name);
  std::optional<GroupElement> obtain(const KeyCalendar& calendar, std::uint32_t first_day,
                                     std::uint32_t part);
  void keep(const KeyPartRequest& name, const GroupElement& check, const KeyPart& part) const;
  bool is_over(const KeyCalendar& calendar, const contracts::PseudonymKeysState& row) const;

  const Services& services_;
  Mutex mutex_;  // from the look for a part until it is stored
  mutable Mutex lacking_mutex_;
  /// When each evaluator last said that it lacks a part, by the steady clock.
  std::map<InstitutionId, std::uint64_t> lacking_ms_ GUARDED_BY(lacking_mutex_);
};

}  // namespace baolian::node
