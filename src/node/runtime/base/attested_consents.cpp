#include "node/runtime/base/attested_consents.h"

#include <optional>
#include <vector>

#include "contracts/consent/consent.h"
#include "contracts/operations.h"
#include "contracts/policies/operations.h"
#include "node/runtime/base/services.h"

namespace baolian::node {
namespace {

/// The consent that this entry of a person's log gave or confirmed.
std::optional<ConsentId> consent_in(const ledger::Operation& operation, std::size_t line) {
  if (const auto given = contracts::content_of<contracts::ConsentGive>(operation)) {
    return given->terms.id;
  }
  if (const auto confirmed = contracts::content_of<contracts::ConsentConfirm>(operation)) {
    if (line < confirmed->consents.size()) return confirmed->consents[line].id;
  }
  if (const auto enrolled = contracts::content_of<contracts::PoliciesEnrol>(operation)) {
    if (line < enrolled->lines.size()) {
      return contracts::enrolment_consent(contracts::policy_id(enrolled->lines[line]));
    }
  }
  return std::nullopt;
}

}  // namespace

void AttestedConsents::read_all(const contracts::SubjectId& subject, Known& known) const {
  known.consents.clear();
  for_each_consent(chain_.state(), subject, [&](const contracts::ConsentState& consent) {
    if (consent.attested_at != TimeMs{}) known.consents.emplace(consent.given_at, consent.terms.id);
  });
}

/// Returns false if this node does not have an entry's block.
bool AttestedConsents::read_new(const ledger::LogId& log, std::uint64_t count, Known& known) const {
  constexpr std::size_t kPage = 1000;
  while (known.entries < count) {
    const auto page = chain_.log_entries(log, {}, TimeMs{UINT64_MAX}, known.entries, kPage);
    if (page.empty()) return false;
    for (const ledger::PositionedEntry& one : page) {
      const auto leaves = chain_.shared_leaves(one.entry.height);
      if (!leaves || one.entry.operation >= leaves->size()) return false;
      const auto operation = decode<ledger::Operation>((*leaves)[one.entry.operation].operation);
      const auto id = operation ? consent_in(*operation, one.entry.line) : std::nullopt;
      const auto consent = id ? contracts::find_consent(chain_.state(), *id) : std::nullopt;
      if (consent && consent->attested_at != TimeMs{}) {
        known.consents.emplace(consent->given_at, *id);
      }
      known.entries = one.index + 1;
    }
  }
  return true;
}

void AttestedConsents::for_each(const contracts::SubjectId& subject,
                                const std::function<void(const contracts::ConsentState&)>& visit) {
  const ledger::LogId log{ledger::LogKind::consents_of_subject, contracts::subject_log_id(subject)};
  std::unique_lock lock(mutex_);
  if (persons_.size() + consents_ >= kRowsMax) {
    persons_.clear();
    consents_ = 0;
  }
  const auto [person, is_new] = persons_.try_emplace(subject);
  Known& known = person->second;
  consents_ -= known.consents.size();
  const std::uint64_t count = chain_.log_frontier(log).count;  // before the state, which is newer
  if (is_new || !read_new(log, count, known)) {
    read_all(subject, known);
    known.entries = count;
  }
  consents_ += known.consents.size();
  const std::vector<std::pair<TimeMs, ConsentId>> ids(known.consents.begin(), known.consents.end());
  lock.unlock();  // one person's thousands must not hold up the others
  for (const auto& [given_at, id] : ids) {
    if (const auto consent = contracts::find_consent(chain_.state(), id)) visit(*consent);
  }
}

}  // namespace baolian::node
