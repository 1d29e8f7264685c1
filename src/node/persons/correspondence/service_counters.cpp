#include "node/persons/correspondence/service_counters.h"

#include <algorithm>

#include "contracts/membership/network.h"

namespace baolian::node {
namespace {

using contracts::Language;
using ledger::InstitutionKind;

/// Whether the institution's node can sign for persons: it has a valid system member of role
/// attestor, and the chain accepts attestors of institutions of its kind.
bool speaks_for_persons(const MembersNow& members, const ledger::Institution& institution) {
  const auto& kinds = institution.kinds;
  if (std::ranges::find_first_of(kinds, members.attestor_kinds) == kinds.end()) return false;
  return std::ranges::any_of(institution.members, [&](const ledger::Member& one) {
    const auto member = member_of_key(members.state, one.signing_key);
    return member && member->has(ledger::Role::attestor) &&
           member->member.kind == ledger::MemberKind::system && member->is_valid_at(members.now);
  });
}

}  // namespace

std::string CounterSet::text(Language language) const {
  const bool zh = language == Language::zh;
  std::vector<std::string> places;
  if (!insurer.empty()) places.push_back(insurer + (zh ? "的服务网点" : " (service point)"));
  if (hospital) places.emplace_back(zh ? "就医医院的服务窗口" : "the hospital that treated you");
  if (!bureau.empty()) places.push_back(bureau + (zh ? "的服务窗口" : " (counter)"));
  std::string out;
  for (std::size_t i = 0; i < places.size(); ++i) {
    if (i > 0 && i + 1 == places.size()) {
      out += zh ? "或" : " or ";
    } else if (i > 0) {
      out += zh ? "、" : ", ";
    }
    out += places[i];
  }
  return out;
}

ServiceCounters service_counters(const Services& services, const InstitutionId& reporter,
                                 const InstitutionId& insurer) {
  return service_counters({services.members().institutions(),
                           contracts::attestor_kinds(services.genesis, services.state()),
                           services.state(), services.clock()},
                          reporter, insurer);
}

ServiceCounters service_counters(const MembersNow& members, const InstitutionId& reporter,
                                 const InstitutionId& insurer) {
  ServiceCounters out;
  for (const ledger::Institution& one : members.institutions) {
    const bool speaks = speaks_for_persons(members, one);
    if (one.id == reporter) {
      out.requests.hospital = speaks;
      out.papers.hospital = true;
    }
    if (std::ranges::count(one.kinds, InstitutionKind::medical_insurance) == 0) continue;
    const std::string name = institution_name(members.state, one.id);
    if (speaks && out.requests.bureau.empty()) out.requests.bureau = name;
    if (!out.papers.bureau.empty()) continue;
    out.papers.bureau = name;
  }
  if (!insurer.is_zero()) out.papers.insurer = institution_name(members.state, insurer);
  out.letters = out.papers;
  return out;
}

NoticePlaces notice_places(const ServiceCounters& counters) {
  return {counters.letters.text(Language::zh), counters.requests.text(Language::zh),
          counters.papers.text(Language::zh)};
}

}  // namespace baolian::node
