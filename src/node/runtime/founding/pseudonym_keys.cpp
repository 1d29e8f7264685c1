#include "node/runtime/founding/pseudonym_keys.h"

#include <algorithm>
#include <map>
#include <set>

#include "crypto/hash.h"
#include "crypto/sealed_box.h"
#include "ledger/json.h"
#include "ledger/members.h"
#include "node/runtime/base/node_keys.h"

namespace baolian::node {
namespace {

using ledger::InstitutionKind;

constexpr std::string_view kPassedWords = "baolian passed keys 1";
constexpr std::size_t kPassedBytesMax = 1024 * 1024;

/// Whether the secret is this key. The audience, or the name of a tag key, enters the check value.
bool matches(const PseudonymKey& key, const crypto::Secret& secret) {
  const bool is_tag = key.entry == key_name::kInvoiceTag || key.entry == key_name::kDayTag;
  const BytesView name = is_tag ? as_bytes(key.name) : key.insurer.view();
  return secret.size() == 32 && vault::key_check(name, secret) == key.check;
}

Bytes passed_message(const PassedKeys& passed) {
  PassedKeys content = passed;
  content.signature = {};
  Bytes out = to_bytes(kPassedWords);
  append(out, crypto::digest(encode(content)).view());
  return out;
}

/// The keys that the names mean. "all" is limited to what the sender has and the receiver may have.
Result<std::vector<PseudonymKey>> chosen_keys(const std::vector<PseudonymKey>& known,
                                              const InstitutionId& from,
                                              const crypto::Keystore& keystore,
                                              const std::vector<std::string>& names,
                                              const ledger::Institution& to) {
  std::vector<PseudonymKey> out;
  for (const std::string& name : names) {
    const std::size_t before = out.size();
    for (const PseudonymKey& key : known) {
      const bool is_named = name == "all"   ? may_hold(to, key) && keystore.find(key.entry)
                            : name == "own" ? key.insurer == from
                                            : name == key.name || name == key.insurer.hex();
      if (is_named) out.push_back(key);
    }
    if (out.size() > before) continue;
    if (name == "all") return fail(Errc::not_found, "there is no key that this institution needs");
    if (name == "own") {
      return fail(Errc::not_found,
                  "only an insurer has a key of its own; one that joined after the founding adds "
                  "--joined with its own card");
    }
    std::string list;
    for (const PseudonymKey& key : known) list += (list.empty() ? "" : ", ") + key.name;
    return fail(Errc::not_found, "no key is called " + name + "; the keys are " + list);
  }
  return out;
}

Result<void> check_sender(const PassedKeys& passed, const ledger::Institution& from) {
  const bool is_gateway = std::ranges::any_of(from.members, [&](const ledger::Member& member) {
    return member.signing_key == passed.signer && has_role(member, ledger::Role::gateway);
  });
  if (is_gateway &&
      crypto::verifier().verify(passed.signer, passed_message(passed), passed.signature)) {
    return ok();
  }
  return fail(Errc::bad_signature, "the file was not signed by the node of " + from.name +
                                       ", or was changed since; ask for it again");
}

/// The sender seals to the key in the card, which may have been replaced here since.
Result<crypto::Secret> open_passed(const crypto::Keystore& keystore, BytesView box) {
  Result<crypto::Secret> out = fail(Errc::not_found, "the keystore has no vault key");
  for (const auto& entry : keystore.entries()) {
    if (!entry.name.starts_with(key_name::kVaultEncryption)) continue;
    out = crypto::open_sealed(crypto::make_encryption_key_pair(entry.secret), box);
    if (out) return out;
  }
  return out;
}

std::string insurer_key_warning(const std::string& name) {
  return "the pseudonym key of " + name +
         " is missing: claims of persons insured there wait until this node has it. Ask " + name +
         " for `baolian keys pass own --to CARD` with this institution's card, then run "
         "`baolian keys accept FILE` and restart the node";
}

}  // namespace

std::vector<PseudonymKey> pseudonym_keys(const ledger::Genesis& genesis,
                                         const std::vector<InstitutionCard>& joined) {
  const ledger::Members members = ledger::first_members(genesis);
  std::vector<PseudonymKey> out;
  for (const ledger::KeyCheck& one : genesis.subject_key_checks) {
    const auto owner = members.institution(one.audience);
    out.push_back({std::string(key_name::kSubjectPrefix) + one.audience.hex(),
                   owner == nullptr ? "care" : owner->name, one.audience, one.check});
  }
  out.push_back({std::string(key_name::kInvoiceTag), "invoice", {}, genesis.invoice_tag_check});
  out.push_back({std::string(key_name::kDayTag), "day", {}, genesis.day_tag_check});
  for (const InstitutionCard& card : joined) {
    const InstitutionId& id = card.institution.id;
    if (members.institution(id) != nullptr) continue;
    for (const ledger::KeyCheck& one : card.subject_key_checks) {
      if (one.audience != id) continue;
      out.push_back({std::string(kJoinedPrefix) + id.hex(), card.institution.name, id, one.check});
    }
  }
  return out;
}

bool may_hold(const ledger::Institution& institution, const PseudonymKey& key) {
  if (key.insurer == institution.id) return true;
  const bool is_shared = key.insurer.is_zero();
  const bool insures = has_kind(institution, InstitutionKind::insurer);
  return std::any_of(institution.kinds.begin(), institution.kinds.end(), [&](InstitutionKind kind) {
    return kind != InstitutionKind::insurer &&
           (kind != InstitutionKind::pharmacy || is_shared || !insures);
  });
}

std::vector<PseudonymKey> missing_keys(const ledger::Genesis& genesis,
                                       const ledger::Institution& self,
                                       const vault::SubjectKeys& held) {
  std::vector<PseudonymKey> out;
  if (!held.are_wanted()) return out;
  for (PseudonymKey& key : pseudonym_keys(genesis)) {
    if (may_hold(self, key) && !held.holds(key.entry)) out.push_back(std::move(key));
  }
  return out;
}

std::vector<std::string> joined_key_warnings(const ledger::Genesis& genesis,
                                             const ledger::Members& members,
                                             const ledger::Institution& self,
                                             const vault::SubjectKeys& held) {
  const ledger::Members first = ledger::first_members(genesis);
  std::vector<std::string> out;
  for (const ledger::Institution& one : members.institutions()) {
    if (!has_kind(one, InstitutionKind::insurer) || first.institution(one.id) != nullptr) continue;
    const PseudonymKey key{std::string(kJoinedPrefix) + one.id.hex(), one.name, one.id, {}};
    if (may_hold(self, key) && !held.holds(key.entry)) {
      out.push_back(insurer_key_warning(one.name) + ". Both add --joined with the insurer's card");
    }
  }
  return out;
}

std::vector<std::string> missing_key_warnings(const ledger::Genesis& genesis,
                                              const ledger::Institution& self,
                                              const vault::SubjectKeys& held,
                                              const std::set<InstitutionId>& removed) {
  std::vector<std::string> out;
  std::string shared;
  for (const PseudonymKey& key : missing_keys(genesis, self, held)) {
    if (key.insurer.is_zero()) {
      shared += (shared.empty() ? "" : " ") + key.name;
      continue;
    }
    if (!removed.contains(key.insurer)) out.push_back(insurer_key_warning(key.name));
  }
  if (shared.empty()) return out;
  out.push_back("the pseudonym keys " + shared +
                " are missing: this node cannot report stays or find records of a person. Ask an "
                "institution that has them for `baolian keys pass " +
                shared +
                " --to CARD` with this institution's card, then run `baolian keys accept "
                "FILE` and restart the node");
  return out;
}

Result<PassedKeys> pass_keys(const ledger::Genesis& genesis, const InstitutionId& from,
                             const crypto::Keystore& keystore,
                             const std::vector<std::string>& names, const ledger::Institution& to,
                             const std::vector<InstitutionCard>& joined) {
  TRY(const std::vector<PseudonymKey> keys,
      chosen_keys(pseudonym_keys(genesis, joined), from, keystore, names, to));
  const auto receiver = std::ranges::find_if(
      to.members, [](const auto& one) { return has_role(one, ledger::Role::vault); });
  if (receiver == to.members.end()) return fail(Errc::bad_argument, to.name + " has no vault");
  PassedKeys out;
  out.chain_id = ledger::chain_id_of(genesis);
  out.from = from;
  out.to = to.id;
  std::set<std::string> passed;
  for (const PseudonymKey& key : keys) {
    if (!may_hold(to, key)) {
      return fail(Errc::not_authorized,
                  to.name + " may not have the key " + key.name +
                      ": an insurer has its own subject key only, so that it cannot follow the "
                      "customers of others");
    }
    const crypto::Secret* secret = keystore.find(key.entry);
    if (secret == nullptr) {
      return fail(Errc::not_found, "this node does not have the key " + key.name + " itself");
    }
    if (!passed.insert(key.entry).second) continue;
    TRY(Bytes box, crypto::seal(receiver->encryption_key, secret->view()));
    out.keys.push_back({key.entry, std::move(box)});
  }
  // The receiver compares with the card, which has the first key.
  const crypto::Secret* seed = keystore.find(key_name::kFoundingGateway);
  if (seed == nullptr) {
    TRY(seed, keystore.require(key_name::kGateway));
  }
  const auto signer = crypto::make_signer(*seed);
  out.signer = signer->public_key();
  out.signature = signer->sign(passed_message(out));
  return out;
}

Result<std::vector<std::string>> accept_keys(const PassedKeys& passed,
                                             const ledger::Genesis& genesis,
                                             const ledger::Institution& self,
                                             const ledger::Institution& from,
                                             crypto::Keystore& keystore,
                                             const std::vector<InstitutionCard>& joined) {
  if (passed.chain_id != ledger::chain_id_of(genesis)) {
    return fail(Errc::wrong_chain, "these keys are of another network than this node's genesis");
  }
  if (passed.to != self.id) {
    return fail(Errc::not_authorized, "these keys were sealed for another institution");
  }
  if (passed.from != from.id) {
    return fail(Errc::not_authorized, "these keys come from another institution than " + from.name);
  }
  TRY(check_sender(passed, from));
  const std::vector<PseudonymKey> known = pseudonym_keys(genesis, joined);
  std::map<const PseudonymKey*, crypto::Secret> opened;
  for (const PassedKey& one : passed.keys) {
    const auto key = std::ranges::find(known, one.entry, &PseudonymKey::entry);
    if (key == known.end()) {
      return fail(Errc::config_invalid,
                  "the genesis has no check value of the key " + one.entry +
                      "; if the insurer joined later, name its card with --joined");
    }
    if (!may_hold(self, *key)) {
      return fail(Errc::not_authorized, "this institution may not have the key " + key->name);
    }
    TRY(crypto::Secret secret, open_passed(keystore, one.box));
    if (!matches(*key, secret)) {
      return fail(Errc::config_invalid, "the key " + key->name +
                                            " does not match its check value; get it from "
                                            "another institution");
    }
    if (keystore.find(key->entry) == nullptr) opened.emplace(&*key, std::move(secret));
  }
  std::vector<std::string> names;
  for (auto& [key, secret] : opened) {
    TRY(keystore.add(key->entry, std::move(secret)));
    names.push_back(key->name);
  }
  return names;
}

Result<PassedKeys> read_passed_keys(std::string_view json) {
  TRY(const ledger::Json parsed, ledger::parse_json_text(json, {.bytes_max = kPassedBytesMax}));
  return ledger::from_json_form<PassedKeys>(parsed);
}

std::string passed_keys_to_json(const PassedKeys& passed) {
  return ledger::json_text(ledger::to_json_form(passed)) + "\n";
}

}  // namespace baolian::node
