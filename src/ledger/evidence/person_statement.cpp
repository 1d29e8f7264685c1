#include "ledger/evidence/person_statement.h"

#include <algorithm>

#include "crypto/hash.h"
#include "ledger/evidence/evidence_facts.h"
#include "ledger/evidence/evidence_texts.h"
#include "ledger/members.h"

namespace baolian::ledger {
namespace {

struct Signing {
  const Institution* institution = nullptr;
  const Member* member = nullptr;
};

Signing find_signer(const Genesis& genesis, const PublicKey& key) {
  for (const Institution& institution : first_members(genesis).institutions()) {
    for (const Member& member : institution.members) {
      if (member.signing_key == key) return {&institution, &member};
    }
  }
  return {};
}

template <typename T>
bool has_one(const std::vector<T>& values, T value) {
  return std::ranges::contains(values, value);
}

bool may_state(const Signing& signing, TimeMs at) {
  if (signing.member == nullptr) return false;
  const Member& member = *signing.member;
  return has_one(signing.institution->kinds, InstitutionKind::medical_insurance) &&
         (has_one(member.roles, Role::attestor) || has_one(member.roles, Role::gateway)) &&
         member.valid_from <= at && at < member.valid_to;
}

Commitment commitment_to(const PersonNumber& number) {
  return crypto::commit(crypto::domain::kSubject, number.salt, as_bytes(number.number));
}

/// The signed bytes: those of any signed object, with the object type of person statements.
crypto::SignedBytes signed_link(const PersonLink& link, const ChainId& chain) {
  constexpr std::size_t kTypeAt = 8;
  auto out = crypto::signed_bytes(crypto::ObjectType::transaction, chain, Epoch{},
                                  crypto::digest(encode(link)));
  out[kTypeAt] = static_cast<std::uint8_t>(kPersonStatementObject);
  return out;
}

}  // namespace

PersonStatement state_person(const ChainId& chain, const InstitutionId& audience,
                             const Pseudonym& pseudonym, std::string number, TimeMs now,
                             const crypto::Signer& signer, const Salt& salt) {
  PersonStatement out;
  out.number = PersonNumber{.number = std::move(number), .salt = salt};
  out.link.audience = audience;
  out.link.pseudonym = pseudonym;
  out.link.person = commitment_to(*out.number);
  out.link.made_at = now;
  out.link.signer = signer.public_key();
  out.signature = signer.sign(signed_link(out.link, chain));
  return out;
}

Result<InstitutionId> check_person_statement(const PersonStatement& statement, const LogId& log,
                                             const Genesis& genesis, const ChainId& chain,
                                             const crypto::Verifier& verifier) {
  const PersonLink& link = statement.link;
  const Hash id = crypto::digest(
      {as_bytes(crypto::domain::kSubjectLog), link.audience.view(), link.pseudonym.view()});
  if (!is_of_subject(log.kind) || log.id != id) {
    return invalid_evidence("the statement is about another person than the list");
  }
  const Signing signing = find_signer(genesis, link.signer);
  if (!may_state(signing, link.made_at)) {
    return invalid_evidence("the statement is not signed by a member of a bureau who may make it");
  }
  if (!verifier.verify(link.signer, signed_link(link, chain), statement.signature)) {
    return invalid_evidence("the signature of the statement on the person is not valid");
  }
  if (statement.number) {
    if (!is_one_line(statement.number->number)) {
      return invalid_evidence("the number of the person has control characters");
    }
    if (commitment_to(*statement.number) != link.person) {
      return invalid_evidence("the number of the person is not the one that was signed");
    }
  }
  return signing.institution->id;
}

}  // namespace baolian::ledger
