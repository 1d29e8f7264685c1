#include "contracts/state_keys.h"

#include <initializer_list>

#include "contracts/policies/life.h"

namespace baolian::contracts::keys {
namespace {

Bytes make(std::string_view prefix, std::initializer_list<BytesView> parts) {
  Bytes out = to_bytes(prefix);
  out.push_back('/');
  for (const BytesView part : parts) append(out, part);
  return out;
}

Bytes big_endian(std::uint64_t value, std::size_t size_bytes) {
  Bytes out;
  append_big_endian(out, value, size_bytes);
  return out;
}

}  // namespace

Bytes epoch(Epoch epoch) { return make("epoch", {big_endian(epoch.value, 8)}); }
Bytes rules() { return make("rules", {}); }
Bytes institution(const InstitutionId& id) { return make("institution", {id.view()}); }
Bytes members() { return to_bytes("member"); }
Bytes member(const PublicKey& signing_key) { return make("member", {signing_key.view()}); }
Bytes member_id(const InstitutionId& institution, const MemberId& member) {
  return make("member_id", {institution.view(), member.view()});
}
Bytes nonce(const PublicKey& signing_key) { return make("nonce", {signing_key.view()}); }
Bytes journal(const InstitutionId& institution, const MemberId& vault) {
  return make("journal", {institution.view(), vault.view()});
}

Bytes governance() { return make("governance", {}); }
Bytes nodes() { return make("node", {}); }
Bytes node(const PublicKey& consensus_key) { return make("node", {consensus_key.view()}); }
Bytes institutions() { return make("institution", {}); }
Bytes institution_standing(const InstitutionId& id) {
  return make("institution_standing", {id.view()});
}
Bytes subject_key(const InstitutionId& audience) { return make("subject_key", {audience.view()}); }
Bytes proposals() { return make("proposal", {}); }
Bytes proposal(const ProposalId& id) { return make("proposal", {id.view()}); }
Bytes proposal_part(const ProposalId& id, std::uint8_t number) {
  return make("proposal_part", {id.view(), big_endian(number, 1)});
}
Bytes proposals_of(const InstitutionId& institution) {
  return make("proposals_of", {institution.view()});
}
Bytes evaluators() { return make("evaluators", {}); }
Bytes evaluator_place(const InstitutionId& institution, std::uint8_t place) {
  return make("evaluator_place", {institution.view(), big_endian(place, 1)});
}
Bytes pseudonym_keys() { return make("pseudonym_keys", {}); }
Bytes pseudonym_keys(std::uint32_t first_day) {
  return make("pseudonym_keys", {big_endian(first_day, 4)});
}
Bytes members_enrolled(const InstitutionId& institution) {
  return make("members_enrolled", {institution.view()});
}
Bytes member_ids(const InstitutionId& institution) {
  return make("member_id", {institution.view()});
}

Bytes consent(const ConsentId& id) { return make("consent", {id.view()}); }
Bytes subject_consents(const SubjectId& subject) {
  return make("subject_consent", {subject.audience.view(), subject.value.view()});
}
Bytes subject_consent(const SubjectId& subject, const ConsentId& consent) {
  return make("subject_consent", {subject.audience.view(), subject.value.view(), consent.view()});
}
Bytes consent_claims(const ConsentId& consent) { return make("consent_claim", {consent.view()}); }
Bytes consent_claim(const ConsentId& consent, const ClaimId& claim) {
  return make("consent_claim", {consent.view(), claim.view()});
}

Bytes person_key(const SubjectId& subject) {
  return make("person_key", {subject.audience.view(), subject.value.view()});
}
Bytes person_key_used(const PublicKey& key) { return make("person_key_used", {key.view()}); }

Bytes record(const RecordId& id) { return make("record", {id.view()}); }
Bytes record_version(const RecordRef& record) {
  return make("record_version", {record.record.view(), big_endian(record.version, 4)});
}
Bytes holder(const RecordRef& record, const InstitutionId& institution) {
  return make("holder", {record.record.view(), big_endian(record.version, 4), institution.view()});
}
Bytes holders_of_record(const RecordId& record) { return make("holder", {record.view()}); }
Bytes erasure(const RecordId& record, const InstitutionId& institution) {
  return make("erasure", {record.view(), institution.view()});
}
Bytes grant(const GrantId& id) { return make("grant", {id.view()}); }
Bytes grant_ends() { return make("grant_end", {}); }
Bytes grant_ends_from(TimeMs end) { return make("grant_end", {big_endian(end.value, 8)}); }
Bytes grant_end(TimeMs end, const GrantId& id) {
  return make("grant_end", {big_endian(end.value, 8), id.view()});
}
Bytes access_sources() { return make("access_source", {}); }
Bytes access_sources(const InstitutionId& institution) {
  return make("access_source", {institution.view()});
}
Bytes access_source(const InstitutionId& institution, std::string_view system) {
  return make("access_source", {institution.view(), as_bytes(system)});
}

Bytes products() { return make("product", {}); }
Bytes product(const ProductId& id, std::uint32_t version) {
  return make("product", {id.view(), big_endian(version, 4)});
}
Bytes product_persons(const ProductId& id) { return make("product_persons", {id.view()}); }
Bytes product_persons(const ProductId& id, std::uint32_t version, std::uint32_t day) {
  return make("product_persons", {id.view(), big_endian(version, 4), big_endian(day, 4)});
}
Bytes product_payouts(const ProductId& id) { return make("product_payouts", {id.view()}); }
Bytes product_payouts(const ProductId& id, std::uint16_t month) {
  return make("product_payouts", {id.view(), big_endian(month, 2)});
}
Bytes product_entries(const ProductId& id, std::uint16_t month) {
  return make("product_entry", {id.view(), big_endian(month, 2)});
}
Bytes product_entry(const ProductId& id, std::uint16_t month, const ClaimId& claim,
                    std::uint16_t number, bool is_voided) {
  return make("product_entry", {id.view(), big_endian(month, 2), claim.view(),
                                big_endian(number, 2), big_endian(is_voided ? 1 : 0, 1)});
}
Bytes catalog(const CatalogId& id, std::uint32_t version) {
  return make("catalog", {id.view(), big_endian(version, 4)});
}
Bytes catalog_content(const Hash& content) { return make("catalog_content", {content.view()}); }
Bytes lists_of_day(const InstitutionId& publisher) {
  return make("lists_of_day", {publisher.view()});
}
Bytes policy(const PolicyId& id) { return make("policy", {id.view()}); }
Bytes policy_death(const PolicyId& id) { return make("policy_death", {id.view()}); }
Bytes death_evidence(const PolicyId& id, const Commitment& evidence) {
  return make("death_evidence", {id.view(), evidence.view()});
}
Bytes policy_ends(const PolicyId& id) { return make("policy_end", {id.view()}); }
Bytes policy_end(const PolicyId& id, TimeMs time) {
  return make("policy_end", {id.view(), big_endian(time.value, 8)});
}
Bytes insurer_policies(const InstitutionId& insurer) {
  return make("subject_policy", {insurer.view()});
}
Bytes subject_policies(const SubjectId& subject) {
  return make("subject_policy", {subject.audience.view(), subject.value.view()});
}
Bytes subject_policies_from(const SubjectId& subject, std::uint32_t last_day) {
  return make("subject_policy",
              {subject.audience.view(), subject.value.view(), big_endian(last_day, 4)});
}
Bytes subject_policy(const SubjectId& subject, std::uint32_t last_day, const PolicyId& policy) {
  return make("subject_policy", {subject.audience.view(), subject.value.view(),
                                 big_endian(last_day, 4), policy.view()});
}

Bytes encounter(const EncounterId& tag) { return make("encounter", {tag.view()}); }
Bytes invoice(const InvoiceTag& tag) { return make("invoice", {tag.view()}); }
Bytes invoice(const InvoiceTag& tag, const InstitutionId& reporter) {
  return make("invoice", {tag.view(), reporter.view()});
}
Bytes claims() { return make("claim", {}); }
Bytes claim(const ClaimId& id) { return make("claim", {id.view()}); }
Bytes encounter_claims(const EncounterId& encounter) {
  return make("encounter_claim", {encounter.view()});
}
Bytes encounter_claim(const EncounterId& encounter, const PolicyId& policy) {
  return make("encounter_claim", {encounter.view(), policy.view()});
}
Bytes insurer_claims(const InstitutionId& insurer) {
  return make("insurer_claim", {insurer.view()});
}
Bytes insurer_claim(const InstitutionId& insurer, const ClaimId& claim) {
  return make("insurer_claim", {insurer.view(), claim.view()});
}
Bytes deadlines() { return make("deadline", {}); }
Bytes deadlines_from(TimeMs due) { return make("deadline", {big_endian(due.value, 8)}); }
Bytes deadline(TimeMs due, const ClaimId& claim, DeadlineKind kind) {
  const std::uint8_t kind_byte = static_cast<std::uint8_t>(kind);
  return make("deadline", {big_endian(due.value, 8), claim.view(), BytesView(&kind_byte, 1)});
}

std::optional<Deadline> read_deadline(BytesView key) {
  const std::size_t prefix = deadlines().size();
  constexpr std::size_t kTimeSize = 8;
  if (key.size() != prefix + kTimeSize + ClaimId::kSize + 1) return std::nullopt;
  if (!is_enum_value<DeadlineKind>(key.back())) return std::nullopt;
  return Deadline{TimeMs{read_big_endian(key.subspan(prefix, kTimeSize))},
                  ClaimId::from(key.subspan(prefix + kTimeSize, ClaimId::kSize)),
                  static_cast<DeadlineKind>(key.back())};
}

Bytes decision(const ClaimId& claim, std::uint16_t number) {
  return make("decision", {claim.view(), big_endian(number, 2)});
}
Bytes question(const ClaimId& claim) { return make("question", {claim.view()}); }
Bytes missing_delivery(const ClaimId& claim) { return make("missing_delivery", {claim.view()}); }
Bytes unopened(const ClaimId& claim, std::uint16_t number) {
  return make("unopened", {claim.view(), big_endian(number, 2)});
}
Bytes payout(const ClaimId& claim) { return make("payout", {claim.view()}); }
Bytes accounts() { return make("account", {}); }
Bytes account(const AccountId& id) {
  return make("account", {id.insurer.view(), id.reporter.view(), big_endian(id.month, 2)});
}
Bytes account_entries(const AccountId& id) {
  return make("account_entry", {id.insurer.view(), id.reporter.view(), big_endian(id.month, 2)});
}
Bytes account_entry(const AccountId& id, const ClaimId& claim, std::uint16_t number) {
  Bytes out = account_entries(id);
  append(out, claim.view());
  append_big_endian(out, number, 2);
  return out;
}
Bytes policy_total(const PolicyId& policy) { return make("policy_total", {policy.view()}); }
Bytes accumulators(const PolicyId& policy) { return make("accumulator", {policy.view()}); }
Bytes accumulator(const PolicyId& policy, std::uint16_t id) {
  return make("accumulator", {policy.view(), big_endian(id, 2)});
}

}  // namespace baolian::contracts::keys
