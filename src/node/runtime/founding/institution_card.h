/// The public card of an institution: all that others need to found a network with it, or to accept
/// it into a running one. The institution makes its keys itself and gives away only this card.
///
/// File: the JSON form of InstitutionCard, in any layout. A card is signed by a person with the
/// role security_admin and by each node of the institution, so that a changed card is noticed. It
/// does not prove who made it: compare its fingerprint by telephone.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/codec.h"
#include "core/ids.h"
#include "core/result.h"
#include "crypto/signing.h"
#include "ledger/genesis.h"

namespace baolian::node {

struct CardSignature {
  PublicKey key;
  Signature signature;

  FIELDS(CardSignature){
      FIELD(key, "of a security administrator or a node"),
      FIELD(signature, "over the card's hash"),
  };
};

struct InstitutionCard {
  Version<1> version;
  TimeMs created;
  std::string short_name;           ///< 1..32 of [a-z0-9-]: names files and the node
  ledger::Institution institution;  ///< as in the genesis: members, roles, public keys, nodes
  std::string api_address;          ///< host:port
  /// Check values of the pseudonym keys that this institution created: its own one, if it is an
  /// insurer; care (zeros), invoice and day, if it founded a network of version 1 or 2.
  std::vector<ledger::KeyCheck> subject_key_checks;
  std::optional<Hash> invoice_tag_check;
  std::optional<Hash> day_tag_check;
  std::vector<CardSignature> signatures;

  FIELDS(InstitutionCard){
      FIELD(created, "time of the card, ms"),
      FIELD(short_name, between(1, 32), "a-z, 0-9 and -"),
      FIELD(institution, "as in the genesis"),
      FIELD(api_address, at_most(255), "host:port of the API"),
      FIELD(subject_key_checks, set_of(2), "of the subject keys that it created; zeros = care"),
      FIELD(invoice_tag_check, "if it created that key"),
      FIELD(day_tag_check, "if it created that key"),
      FIELD(signatures, at_most(32), "of a security administrator and of each node"),
  };
};

inline constexpr std::size_t kCardBytesMax = 4 * 1024 * 1024;

/// Hash of the canonical card without its signatures. This is what is signed and compared.
Hash card_hash(const InstitutionCard& card);

/// Signs a card with the keys of `signers`, which replace its signatures, and checks the result.
/// Returns: the errors of check_card().
Result<InstitutionCard> make_card(InstitutionCard card,
                                  const std::vector<const crypto::Signer*>& signers);

/// Checks signatures, names, addresses, keys, and that the institution has the members that its
/// node and its kinds need. Returns: Errc::bad_signature if the card was changed after it was
/// signed; Errc::bad_argument, which says what to correct.
Result<void> check_card(const InstitutionCard& card);

/// Reads a card of at most kCardBytesMax and applies check_card(). Returns also: Errc::bad_json and
/// the other errors of ledger::from_json_form, with the place; Errc::limit_exceeded. Selects the
/// suite of its keys, and returns the error of crypto::select_suite(), which names `source`.
Result<InstitutionCard> read_card(std::string_view json, std::string_view source = "the card");
/// The text of a card's file. Requires: check_card() found no error.
std::string card_to_json(const InstitutionCard& card);

/// The first 160 bits of a hash as 8 groups of 4 characters, for people who compare two files by
/// telephone. No two of the characters look alike (no 0, 1, I, O).
std::string spoken_fingerprint(const Hash& hash);

/// Checks an address at which others reach a node: a name or an IP address, and a port. Returns:
/// Errc::bad_argument.
Result<void> check_node_address(std::string_view address);

/// Whether the text is 1 to 32 of a-z, 0-9 and -.
bool is_short_name(std::string_view text);
bool has_kind(const ledger::Institution& institution, ledger::InstitutionKind kind);

}  // namespace baolian::node
