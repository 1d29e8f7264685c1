/// Who registered and removed the keys of a person, and who answers for them now.
#pragma once

#include "contracts/consent/operations.h"
#include "contracts/state.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

/// A person's key in the state.
struct RegisteredKey {
  contracts::SubjectId subject;
  contracts::PersonKeyState state;
};
/// The common prefix of all state keys for persons' keys, before audience and pseudonym.
Bytes person_keys_prefix();
std::optional<RegisteredKey> registered_key(const ledger::KeyValue& row);
/// Reads the keys of all persons, because the state has no index by key. Returns: Errc::not_found.
Result<RegisteredKey> find_key(const ledger::StateReader& state, const PublicKey& key);

struct KeyChange {
  ledger::LogEntry entry;
  contracts::ConsentRegisterKey content;
  InstitutionId attested_by;
};
/// In order. Lacks what is in blocks that this node does not have.
std::vector<KeyChange> key_changes(const ledger::Chain& chain, const contracts::SubjectId& subject);

/// The member of this institution who recorded the form; nullopt if this node lacks the form, or if
/// the form names no member. Returns: errors of the local store.
Result<std::optional<MemberId>> taker_of_form(const Services& services, const Commitment& form);

/// Whether this member is a data officer now, or such an officer has taken over the member's keys.
/// The node cannot tell a person's key from one that the member made and kept.
/// Returns: errors of the local store.
Result<bool> has_key_officer(const Services& services, MemberId registrar);

}  // namespace baolian::node
