#include "node/runtime/founding/institution_card.h"

#include <arpa/inet.h>

#include <algorithm>
#include <array>
#include <set>

#include "crypto/hash.h"
#include "crypto/pedersen.h"
#include "ledger/field_limits.h"
#include "ledger/genesis_json.h"
#include "ledger/json.h"
#include "node/runtime/base/config.h"

namespace baolian::node {
namespace {

using ledger::InstitutionKind;
using ledger::MemberKind;
using ledger::Role;

constexpr std::string_view kSignedWords = "baolian institution card 1";

/// Without look-alikes: no 0 and O, no 1 and I.
constexpr std::string_view kSpokenCharacters = "ABCDEFGHJKLMNPQRSTUVWXYZ23456789";

/// A member that the institution's programs or the network need.
struct Need {
  std::optional<InstitutionKind> of;  ///< nullopt: of every institution
  MemberKind kind;
  Role role;
  std::string_view why;
};
constexpr std::array<Need, 8> kNeeds = {{
    {std::nullopt, MemberKind::person, Role::security_admin, "signs the card"},
    {std::nullopt, MemberKind::person, Role::system_admin, "runs the node"},
    {std::nullopt, MemberKind::person, Role::audit_admin, "reads the audit log"},
    {std::nullopt, MemberKind::system, Role::gateway, "signs the node's operations"},
    {std::nullopt, MemberKind::system, Role::agent, "requests and releases records"},
    {std::nullopt, MemberKind::system, Role::vault, "receives keys of records"},
    {InstitutionKind::medical_insurance, MemberKind::system, Role::attestor, "attests consents"},
    {InstitutionKind::regulator, MemberKind::system, Role::escrow_reader, "opens decisions"},
}};

Error bad_card(const InstitutionCard& card, const std::string& what) {
  return fail(Errc::bad_argument, "the card of " + card.institution.name + ": " + what);
}

Bytes card_message(const InstitutionCard& card) {
  Bytes out = to_bytes(kSignedWords);
  append(out, card_hash(card).view());
  return out;
}

Result<void> check_needs(const InstitutionCard& card) {
  for (const Need& need : kNeeds) {
    if (need.of && !has_kind(card.institution, *need.of)) continue;
    const auto fits = [&](const auto& one) {
      return one.kind == need.kind && has_role(one, need.role);
    };
    if (std::ranges::any_of(card.institution.members, fits)) continue;
    return bad_card(card, "it has no " + std::string(enum_name(need.kind)) + " with the role " +
                              std::string(enum_name(need.role)) + ", who " + std::string(need.why));
  }
  return ok();
}

/// An institution creates its own subject key if it is an insurer, and the three shared keys
/// together or none of them.
Result<void> check_key_checks(const InstitutionCard& card) {
  std::set<InstitutionId> audiences;
  for (const ledger::KeyCheck& one : card.subject_key_checks) audiences.insert(one.audience);
  const bool is_insurer = has_kind(card.institution, InstitutionKind::insurer);
  const bool creates_care = audiences.contains(InstitutionId{});
  const std::size_t expected = (is_insurer ? 1U : 0U) + (creates_care ? 1U : 0U);
  if (audiences.contains(card.institution.id) != is_insurer || audiences.size() != expected) {
    return bad_card(card,
                    "an insurer names the check value of its own subject key, and nobody "
                    "names that of another insurer");
  }
  if (card.invoice_tag_check.has_value() != creates_care ||
      card.day_tag_check.has_value() != creates_care) {
    return bad_card(card, "the care, invoice and day keys are created together");
  }
  const bool may_create = has_kind(card.institution, InstitutionKind::hospital) ||
                          has_kind(card.institution, InstitutionKind::medical_insurance);
  if (creates_care && !may_create) {
    return bad_card(card, "only a hospital or a medical_insurance bureau creates the shared keys");
  }
  return ok();
}

/// Applies the rules of a genesis to one that has only this institution.
Result<void> check_institution(const InstitutionCard& card) {
  ledger::Genesis alone;
  ledger::set_selected_suite(alone);
  alone.epoch.protocol_version = crypto::kProtocolVersionReleased;
  alone.name = "card";
  alone.created = card.created;
  alone.second_generator = std::string(crypto::domain::kPedersenH);
  alone.subject_key_checks = {{InstitutionId{}, Hash{}}, {card.institution.id, Hash{}}};
  alone.epoch.first_height = Height{1};
  alone.institutions = {card.institution};
  for (ledger::Node& node : alone.institutions.front().nodes) {
    if (!node.votes && node.address.empty()) node.address = card.api_address;
    node.votes = true;  // a genesis needs a validator
    alone.epoch.validators.push_back(node.consensus_key);
  }
  std::sort(alone.epoch.validators.begin(), alone.epoch.validators.end());
  const auto checked = ledger::check_genesis(alone);
  return checked ? ok() : Result<void>(bad_card(card, checked.error().context));
}

Result<void> check_signatures(const InstitutionCard& card) {
  std::set<PublicKey> nodes;
  std::set<PublicKey> administrators;
  for (const ledger::Node& node : card.institution.nodes) nodes.insert(node.consensus_key);
  for (const ledger::Member& member : card.institution.members) {
    const bool may_sign =
        member.kind == MemberKind::person && has_role(member, Role::security_admin);
    if (may_sign) administrators.insert(member.signing_key);
  }
  const Bytes message = card_message(card);
  std::set<PublicKey> signed_by;
  for (const CardSignature& one : card.signatures) {
    const bool is_own = nodes.contains(one.key) || administrators.contains(one.key);
    if (!is_own || !crypto::verifier().verify(one.key, message, one.signature)) {
      return fail(Errc::bad_signature, "the card of " + card.institution.name +
                                           " was changed after it was signed; ask the "
                                           "institution for it again");
    }
    signed_by.insert(one.key);
  }
  const auto has_signed = [&](const PublicKey& key) { return signed_by.contains(key); };
  if (std::ranges::none_of(administrators, has_signed) || !std::ranges::all_of(nodes, has_signed)) {
    return fail(Errc::bad_signature, "the card of " + card.institution.name +
                                         " needs the signatures of a security administrator and "
                                         "of each of its nodes");
  }
  return ok();
}

}  // namespace

bool has_kind(const ledger::Institution& institution, InstitutionKind kind) {
  return std::ranges::contains(institution.kinds, kind);
}

bool is_short_name(std::string_view text) {
  return !text.empty() && text.size() <= 32 &&
         text.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") == std::string_view::npos;
}

Result<void> check_node_address(std::string_view address) {
  constexpr std::string_view kOfNames =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-._";
  const auto parsed = parse_host_port(address);
  in6_addr ignored{};
  const bool is_host = parsed && (parsed->host.find_first_not_of(kOfNames) == std::string::npos ||
                                  ::inet_pton(AF_INET6, parsed->host.c_str(), &ignored) == 1);
  if (is_host && parsed->port != 0) return ok();
  return fail(Errc::bad_argument, "'" + std::string(address) +
                                      "' is no address of a node: it must be a name or an IP "
                                      "address and a port, such as node.example:7100, "
                                      "192.0.2.11:7100 or [2001:db8::1]:7100");
}

Hash card_hash(const InstitutionCard& card) {
  InstitutionCard content = card;
  content.signatures.clear();
  return crypto::digest(encode(content));
}

Result<void> check_card(const InstitutionCard& card) {
  TRY(ledger::check_field_limits(card));
  TRY(check_signatures(card));
  if (!is_short_name(card.short_name)) {
    return bad_card(card, "its short name is not 1 to 32 of a-z, 0-9 and -");
  }
  if (card.institution.nodes.empty()) return bad_card(card, "it has no node");
  std::vector<std::string> addresses = {card.api_address};
  for (const ledger::Node& node : card.institution.nodes) {
    if (node.votes || !node.address.empty()) addresses.push_back(node.address);
  }
  for (const std::string& address : addresses) {
    if (const auto checked = check_node_address(address); !checked) {
      return bad_card(card, checked.error().context);
    }
  }
  TRY(check_institution(card));
  TRY(check_needs(card));
  return check_key_checks(card);
}

Result<InstitutionCard> make_card(InstitutionCard card,
                                  const std::vector<const crypto::Signer*>& signers) {
  TRY(ledger::check_field_limits(card));
  card.signatures.clear();
  const Bytes message = card_message(card);
  for (const crypto::Signer* signer : signers) {
    card.signatures.push_back({signer->public_key(), signer->sign(message)});
  }
  TRY(check_card(card));
  return card;
}

Result<InstitutionCard> read_card(std::string_view json, std::string_view source) {
  TRY(const ledger::Json parsed, ledger::parse_json_text(json, {.bytes_max = kCardBytesMax}));
  TRY(InstitutionCard card, ledger::from_json_form<InstitutionCard>(parsed));
  for (const CardSignature& one : card.signatures) TRY(crypto::select_suite_of(one.key, source));
  TRY(check_card(card));
  return card;
}

std::string card_to_json(const InstitutionCard& card) {
  return ledger::json_text(ledger::to_json_form(card)) + "\n";
}

std::string spoken_fingerprint(const Hash& hash) {
  constexpr std::size_t kCharacters = 32;
  constexpr std::size_t kGroup = 4;
  constexpr std::size_t kBits = 5;
  std::string out;
  for (std::size_t i = 0; i < kCharacters; ++i) {
    if (i > 0 && i % kGroup == 0) out += ' ';
    std::size_t value = 0;
    for (std::size_t bit = i * kBits; bit < (i + 1) * kBits; ++bit) {
      value = value * 2 + ((hash.bytes[bit / 8] >> (7 - bit % 8)) & 1U);
    }
    out += kSpokenCharacters[value];
  }
  return out;
}

}  // namespace baolian::node
