/// Genesis: the parameters and members on which all nodes and verifiers agree before block 0.
/// chain_id = H(canonical genesis). People read and write it as JSON (genesis_json.h).
#pragma once

#include <string>
#include <vector>

#include "core/codec.h"
#include "core/ids.h"
#include "crypto/suite.h"
#include "crypto/validator_set.h"

namespace baolian::ledger {

enum class InstitutionKind : std::uint8_t {
  hospital = 1,
  insurer = 2,
  pharmacy = 3,
  medical_insurance = 4,
  regulator = 5,
  operator_ = 6,
};
constexpr auto enum_names(InstitutionKind) {
  return std::array<std::string_view, 7>{
      "", "hospital", "insurer", "pharmacy", "medical_insurance", "regulator", "operator"};
}

enum class MemberKind : std::uint8_t { person = 0, system = 1 };
constexpr auto enum_names(MemberKind) {
  return std::array<std::string_view, 2>{"person", "system"};
}

enum class Role : std::uint8_t {
  system_admin = 1,
  security_admin = 2,
  audit_admin = 3,
  clinician = 4,
  claims_adjuster = 5,
  compliance = 6,
  gateway = 7,
  auditor = 8,
  data_officer = 9,
  lawful_access = 10,
  agent = 11,
  attestor = 12,
  vault = 13,
  escrow_reader = 14,
};
constexpr auto enum_names(Role) {
  return std::array<std::string_view, 15>{
      "",          "system_admin",    "security_admin", "audit_admin",
      "clinician", "claims_adjuster", "compliance",     "gateway",
      "auditor",   "data_officer",    "lawful_access",  "agent",
      "attestor",  "vault",           "escrow_reader"};
}

struct Member {
  MemberId id;
  MemberKind kind{};
  PublicKey signing_key;
  EncryptionKey encryption_key;
  std::vector<Role> roles;
  TimeMs valid_from;
  TimeMs valid_to;
  std::string software;  ///< systems: name and version; persons: empty
  MemberId responsible;  ///< systems: the person in charge; persons: zeros

  FIELDS(Member){
      FIELD(id, "random; says nothing about the person"),
      FIELD(kind, "person or system"),
      FIELD(signing_key, "of the suite"),
      FIELD(encryption_key, "of the suite"),
      FIELD(roles, set_of(16), "what the member may do"),
      FIELD(valid_from, "first block time, ms"),
      FIELD(valid_to, "block time from which it no longer holds, ms"),
      FIELD(software, at_most(64), "systems: name and version"),
      FIELD(responsible, "systems: the person who answers for it"),
  };
};
bool has_role(const Member& member, Role role);

struct Node {
  PublicKey consensus_key;
  Hash tls_pin;         ///< SHA-256 of the TLS certificate's SubjectPublicKeyInfo
  std::string address;  ///< host:port of the peer mesh
  bool votes = false;   ///< validator or observer

  FIELDS(Node){
      FIELD(consensus_key, "identifies the node"),
      FIELD(tls_pin, "SHA-256 of the certificate's SubjectPublicKeyInfo"),
      FIELD(address, at_most(255), "host:port of the peer mesh"),
      FIELD(votes, "validator (1) or observer (0)"),
  };
};

struct Institution {
  InstitutionId id;
  std::string name;
  std::vector<InstitutionKind> kinds;
  std::string region;  ///< GB/T 2260 code or name
  std::vector<Member> members;
  std::vector<Node> nodes;

  FIELDS(Institution){
      FIELD(id, "random"),
      FIELD(name, between(1, 128), "public name"),
      FIELD(kinds, Limits{.max = 6, .min = 1, .ascending = true}, "what it is"),
      FIELD(region, at_most(32), "administrative region"),
      FIELD(members, at_most(1000), "persons and systems"),
      FIELD(nodes, at_most(16), "its nodes"),
  };
};

/// Check value of one keyed-tag key: H("keycheck" || audience or name || key). A node whose key
/// does not match refuses to start.
struct KeyCheck {
  InstitutionId audience;  ///< zeros = care
  Hash check;

  friend auto operator<=>(const KeyCheck&, const KeyCheck&) = default;
  FIELDS(KeyCheck){
      FIELD(audience, "institution id; zeros = care"),
      FIELD(check, "H(\"keycheck\" || audience || key)"),
  };
};

struct Genesis {
  Version<1> version;
  std::string name;
  TimeMs created;
  std::int16_t utc_offset_minutes = 480;  ///< fixed offset for civil dates; 480 is +08:00
  std::string currency = "CNY";           ///< ISO 4217
  std::uint8_t minor_digits = 2;
  std::uint8_t hash_algorithm = 1;
  std::uint8_t signature_algorithm = 1;
  crypto::EpochRecord epoch;           ///< epoch 0, with all parameters
  std::uint8_t subject_id_scheme = 0;  ///< 0 = HMAC with key files, 1 = evaluators
  std::vector<KeyCheck> subject_key_checks;
  Hash invoice_tag_check;
  Hash day_tag_check;
  std::vector<std::string> person_id_systems;
  std::vector<InstitutionKind> attestor_kinds;
  std::string second_generator;  ///< H is hashed from it (crypto::domain::kPedersenH)
  std::vector<Institution> institutions;
  std::vector<InstitutionId> evaluators{};  ///< scheme 1: one for each of the three places

  FIELDS(Genesis){
      FIELD(name, between(1, 128), "name of the chain"),
      FIELD(created, "timestamp of block 0, ms"),
      FIELD(utc_offset_minutes, "civil zone of the chain, a fixed offset"),
      FIELD(currency, between(3, 3), "ISO 4217 code"),
      FIELD(minor_digits, "digits after the decimal point"),
      FIELD(hash_algorithm, "1 = SHA-256, 2 = SM3"),
      FIELD(signature_algorithm, "1 = Ed25519, 3 = SM2"),
      FIELD(epoch, "EPOCH record of epoch 0"),
      FIELD(subject_id_scheme, "0 = HMAC with key files, 1 = evaluators"),
      FIELD(subject_key_checks, set_of(1000), "one per audience"),
      FIELD(invoice_tag_check, "check value of the invoice-tag key"),
      FIELD(day_tag_check, "check value of the day-tag key"),
      FIELD(person_id_systems, list_of_bytes(16, 256),
            "FHIR identifier systems that name a person"),
      FIELD(attestor_kinds, set_of(6), "institutions whose attestors count"),
      FIELD(second_generator, between(1, 128), "constant of the Pedersen H"),
      FIELD(institutions, between(1, 1000), "members, roles, keys, nodes"),
  };
  ADDED_FIELD(evaluators, between(3, 3), "the evaluator of pseudonyms in each place");
};

/// nullopt if its two algorithms are of no suite.
std::optional<crypto::Suite> suite_of(const Genesis& genesis);
/// Sets the two algorithms of a new genesis.
void set_selected_suite(Genesis& genesis);
ChainId chain_id_of(const Genesis& genesis);
/// Checks the rules of docs/spec/formats.md, section 4 ("A genesis is valid if"). Toy keys of the
/// simulator are accepted too. Returns: Errc::genesis_invalid, which says what to correct.
Result<void> check_genesis(const Genesis& genesis);
/// Checks an institution alone with the same rules: texts, ids, keys, members and nodes. Returns:
/// Errc::genesis_invalid.
Result<void> check_institution(const Institution& institution, std::uint8_t signature_algorithm);

}  // namespace baolian::ledger
