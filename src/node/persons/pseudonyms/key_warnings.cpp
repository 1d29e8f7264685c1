#include "node/persons/pseudonyms/key_warnings.h"

#include <set>
#include <utility>

#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/runtime/founding/pseudonym_keys.h"

namespace baolian::node {

std::vector<std::string> old_key_warnings(const Services& services) {
  const ledger::Members members = services.members();
  const auto own = members.institution(services.self);
  if (!own) return {};
  std::set<InstitutionId> removed;
  for (const ledger::KeyCheck& key : services.genesis.subject_key_checks) {
    if (members.institution(key.audience) == nullptr) removed.insert(key.audience);
  }
  auto out = missing_key_warnings(services.genesis, *own, services.subjects, removed);
  if (services.pseudonyms.are_evaluated()) return out;
  for (auto& text : joined_key_warnings(services.genesis, members, *own, services.subjects)) {
    out.push_back(std::move(text));
  }
  return out;
}

}  // namespace baolian::node
