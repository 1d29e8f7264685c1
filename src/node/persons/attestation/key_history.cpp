#include "node/persons/attestation/key_history.h"

#include <set>

#include "contracts/events.h"
#include "contracts/operations.h"
#include "contracts/state.h"
#include "node/runtime/store/consent_forms.h"
#include "node/runtime/store/key_officers.h"

namespace baolian::node {

Bytes person_keys_prefix() {
  Bytes out = contracts::keys::person_key(contracts::SubjectId{});
  out.resize(out.size() - InstitutionId::kSize - Pseudonym::kSize);
  return out;
}

std::optional<RegisteredKey> registered_key(const ledger::KeyValue& row) {
  const std::size_t prefix = person_keys_prefix().size();
  if (row.key.size() != prefix + InstitutionId::kSize + Pseudonym::kSize) return std::nullopt;
  const BytesView key(row.key);
  auto state = decode<contracts::PersonKeyState>(row.value);
  if (!state) return std::nullopt;
  return RegisteredKey{{InstitutionId::from(key.subspan(prefix, InstitutionId::kSize)),
                        Pseudonym::from(key.subspan(prefix + InstitutionId::kSize))},
                       *std::move(state)};
}

Result<RegisteredKey> find_key(const ledger::StateReader& state, const PublicKey& key) {
  std::optional<RegisteredKey> out;
  ledger::find_row(state, person_keys_prefix(), [&](const ledger::KeyValue& row) {
    const auto found = registered_key(row);
    if (found && found->state.key == key) out = found;
    return out.has_value();
  });
  if (!out) return fail(Errc::not_found, "no person signs with this key now");
  return *out;
}

std::vector<KeyChange> key_changes(const ledger::Chain& chain,
                                   const contracts::SubjectId& subject) {
  std::vector<KeyChange> out;
  const auto add = [&](const ledger::LogEntry& entry, const ledger::Operation& operation) {
    const auto content = contracts::content_of<contracts::ConsentRegisterKey>(operation);
    const auto leaves = content ? chain.shared_leaves(entry.height) : nullptr;
    if (!leaves) return false;
    const auto receipt = decode<ledger::Receipt>(leaves->at(entry.operation).receipt);
    const auto event =
        receipt ? contracts::find_event<contracts::PersonKeyRegistered>(*receipt) : std::nullopt;
    if (event) out.push_back({entry, *content, event->attested_by});
    return false;
  };
  find_entry(chain, {ledger::LogKind::consents_of_subject, contracts::subject_log_id(subject)},
             contracts::ConsentRegisterKey::kKind, add);
  return out;
}

Result<std::optional<MemberId>> taker_of_form(const Services& services, const Commitment& form) {
  const auto kept = services.forms.find_operation(form);
  if (!kept && kept.error().code != Errc::not_found) return kept.error();
  const auto member = kept ? member_of_key(services.state(), kept->taken_by) : std::nullopt;
  return member ? std::optional(member->member.id) : std::nullopt;
}

Result<bool> has_key_officer(const Services& services, MemberId registrar) {
  const TimeMs now =
      std::max(services.clock(), services.chain.header(services.chain.height())->timestamp);
  for (std::set<MemberId> seen; seen.insert(registrar).second;) {
    const auto member = member_by_id(services.state(), services.self, registrar);
    if (member && member->is_valid_at(now) && member->has(ledger::Role::data_officer)) return true;
    TRY(const auto successor, services.store.get(kKeySuccessors, registrar));
    registrar = successor.value_or(registrar);
  }
  return false;
}

}  // namespace baolian::node
