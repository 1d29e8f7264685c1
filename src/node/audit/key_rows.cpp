#include "node/audit/key_rows.h"

#include <algorithm>

#include "node/persons/attestation/allowed_writes.h"
#include "node/persons/attestation/key_history.h"
#include "node/persons/attestation/shown_persons.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

Result<v1::ShownKeyChange> key_row(const Services& services, const KeyChange& change) {
  const contracts::SubjectId& subject = change.content.subject;
  v1::ShownKeyChange out{
      .time_ms = change.entry.time,
      .leaf = change.entry.operation,
      .change = change.content.key ? "registered" : "removed",
      .key = change.content.key,
      .institution = change.attested_by,
      .institution_name = institution_name(services.state(), change.attested_by),
      .audience_name =
          subject.is_care() ? "care" : institution_name(services.state(), subject.audience)};
  if (change.entry.height != Height{}) out.height = change.entry.height;
  if (const std::string name = counter_name(services, change.attested_by);
      hides_other_hospitals(services) && out.institution_name != name) {
    out.institution = {};
    out.institution_name = name;
    // The block leads to the institution too.
    out.height.reset();
    out.leaf = 0;
  }
  if (change.attested_by != services.self) return out;
  TRY(out.member, taker_of_form(services, change.content.evidence));
  if (!out.member) return out;
  TRY(out.member_name, services.store.get(kMemberNames, *out.member));
  return out;
}

}  // namespace

Result<std::vector<v1::ShownKeyChange>> key_rows(const Services& services, const Subjects& subjects,
                                                 const audit::Window& window) {
  std::vector<KeyChange> all;
  for (const contracts::SubjectId& subject : subjects) {
    const std::vector<KeyChange> changes = key_changes(services.chain, subject);
    all.insert(all.end(), changes.begin(), changes.end());
    const auto present = key_of_subject(services, subject);
    if (!present || (!changes.empty() && changes.back().content.key == present->key)) continue;
    // The block is not here, but the state has the key.
    all.push_back({{}, {{}, subject, present->key, {}}, present->attested_by});
    all.back().entry.time = present->registered_at;
  }
  std::ranges::stable_sort(all, {}, [](const KeyChange& one) { return one.entry.time; });
  std::vector<v1::ShownKeyChange> out;
  for (const KeyChange& change : all) {
    if (change.entry.time < window.from || change.entry.time >= window.to) continue;
    TRY(out.emplace_back(), key_row(services, change));
  }
  return out;
}

}  // namespace baolian::node
