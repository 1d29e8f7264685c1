/// Finds the counters that serve a person, from the chain's current members. Texts must
/// not send a person to a counter that cannot help.
#pragma once

#include <string>

#include "contracts/adjudication/explain.h"
#include "node/persons/correspondence/notice_channel.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

/// Counters that offer one service.
struct CounterSet {
  std::string insurer;    ///< its public name; empty: none
  bool hospital = false;  ///< not named, as its name may hint at the illness
  std::string bureau;     ///< its public name; empty: none

  bool empty() const { return insurer.empty() && !hospital && bureau.empty(); }
  /// For example "A的服务网点、就医医院的服务窗口或B的服务窗口"; empty if there is none.
  std::string text(contracts::Language language) const;
};

struct ServiceCounters {
  CounterSet letters;   ///< hand over letters
  CounterSet requests;  ///< withdraw claims, give and revoke consents, request reviews
  CounterSet papers;    ///< accept papers for a claim
};

/// The part of the chain's state that determines the counters.
struct MembersNow {
  ledger::InstitutionList institutions;
  std::vector<ledger::InstitutionKind> attestor_kinds;  ///< whose attestors count
  const ledger::StateReader& state;
  TimeMs now;
};
/// Counters for a stay reported by `reporter` and a claim at `insurer`; zeros: no insurer.
ServiceCounters service_counters(const MembersNow& members, const InstitutionId& reporter,
                                 const InstitutionId& insurer);
ServiceCounters service_counters(const Services& services, const InstitutionId& reporter,
                                 const InstitutionId& insurer);

/// The counters as texts in Chinese, for notice_text().
NoticePlaces notice_places(const ServiceCounters& counters);

}  // namespace baolian::node
