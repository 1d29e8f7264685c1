#include "node/runtime/founding/admission.h"

#include <algorithm>
#include <map>
#include <set>

#include "crypto/hash.h"
#include "ledger/field_limits.h"

namespace baolian::node {

void admit_cards(const std::vector<InstitutionCard>& cards, contracts::GovernanceChanges& changes) {
  std::set<ledger::KeyCheck> checks(changes.key_checks.begin(), changes.key_checks.end());
  for (const InstitutionCard& card : cards) {
    changes.added.push_back(card.institution);
    for (const ledger::KeyCheck& check : card.subject_key_checks) {
      // The network already has keys for care, invoices and days.
      if (check.audience == card.institution.id) checks.insert(check);
    }
  }
  changes.key_checks.assign(checks.begin(), checks.end());
}

Result<void> check_different(const std::vector<ledger::Institution>& institutions) {
  std::set<InstitutionId> ids;
  std::set<std::string> names;
  std::map<std::string, std::string> owners;  // by address
  for (const ledger::Institution& one : institutions) {
    if (!ids.insert(one.id).second) {
      return fail(Errc::bad_argument,
                  "two cards are of one institution, " + one.name + "; keep the one that it uses");
    }
    if (!names.insert(one.name).second) {
      return fail(Errc::bad_argument, "two institutions are called " + one.name +
                                          "; ask whether one of them made its keys twice");
    }
    for (const ledger::Node& node : one.nodes) {
      const auto [owner, is_new] = owners.emplace(node.address, one.name);
      if (is_new || node.address.empty()) continue;
      return fail(Errc::bad_argument, "the nodes of " + owner->second + " and " + one.name +
                                          " both have the address " + node.address +
                                          "; one of them must make its keys again");
    }
  }
  return ok();
}

Result<void> check_admitted_together(const std::vector<ledger::Institution>& institutions) {
  if (institutions.size() <= 1) return ok();
  if (institutions.size() > contracts::kInstitutionsAddedMax) {
    return fail(Errc::bad_argument, "a proposal admits at most 100 institutions, not " +
                                        std::to_string(institutions.size()) + "; divide the cards");
  }
  for (const ledger::Institution& one : institutions) {
    if (std::ranges::none_of(one.nodes, &ledger::Node::votes)) continue;
    return fail(Errc::bad_argument,
                "the node of " + one.name +
                    " would vote. Propose it alone, or let it make its keys with --observer");
  }
  return check_different(institutions);
}

std::string admission_fingerprint(const contracts::GovernanceChanges& changes) {
  contracts::GovernanceChanges admitted;
  admitted.added = changes.added;
  admitted.key_checks = changes.key_checks;
  std::ranges::sort(admitted.added, {}, &ledger::Institution::id);
  return spoken_fingerprint(crypto::digest(encode(admitted)));
}

Result<std::string> cards_fingerprint(const std::vector<InstitutionCard>& cards) {
  contracts::GovernanceChanges changes;
  admit_cards(cards, changes);
  TRY(check_admitted_together(changes.added));
  TRY(ledger::check_field_limits(changes));
  return admission_fingerprint(changes);
}

}  // namespace baolian::node
