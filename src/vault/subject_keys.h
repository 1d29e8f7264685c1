/// Keyed pseudonyms and tags, scheme 0: HMAC. Only institutions that may derive them get the
/// key files. An 18-digit id can be found by enumeration, so it is never hashed without a key.
///
/// | value | key | input |
/// |---|---|---|
/// | SubjectId(audience) | subject key of that audience | "subject" || normalized person id |
/// | encounter tag | invoice-tag key | "encounter" || institution || encounter number |
/// | invoice tag | invoice-tag key | "invoice" || u32 length of code || code || number |
/// | day tag | day-tag key | "day" || normalized person id || u32 civil day |
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "contracts/types.h"
#include "core/ids.h"
#include "core/result.h"
#include "crypto/keystore.h"
#include "crypto/secret.h"
#include "ledger/genesis.h"

namespace baolian::vault {

/// The check value of a tag key in the genesis: H("keycheck" || name || key).
Hash key_check(BytesView name, const crypto::Secret& key);

/// Normalizes a person id for all pseudonyms: removes spaces and separators ('-', '.'), converts
/// full-width forms (U+FF01..U+FF5E) to ASCII and letters to upper case. The identifier system is
/// not included, because a person has the same number in all systems of one chain.
std::string normalize_person_id(std::string_view id);

/// The days from first to last, both included; of a stay longer than 64 days, only the first and
/// last 32. Requires: first_day <= last_day.
std::set<std::uint32_t> tagged_days(std::uint32_t first_day, std::uint32_t last_day);
/// Ascending, and filled with random tags to 4, 8, 16, 32 or 64, which hides the length of a stay.
std::vector<DayTag> padded(std::set<DayTag> tags);

/// An entry of the keystore which says that `keys forget-old` removed these keys.
inline constexpr std::string_view kForgottenEntry = "forgotten/pseudonyms";

/// The keys of this node. Immutable after load; thread-safe. A node of a new network may lack keys
/// that other institutions have not passed on yet (node/runtime/founding/pseudonym_keys.h).
class SubjectKeys {
 public:
  /// Takes the keys from the keystore ("subject/<audience>", "tag/invoice", "tag/day") and checks
  /// each against the genesis. With a wrong key, pseudonyms would never match and no error would
  /// appear. A missing key is no error.
  /// Returns: Errc::config_invalid for a key that does not match its check value.
  static Result<SubjectKeys> load(const crypto::Keystore& keystore, const ledger::Genesis& genesis);

  bool can_derive(const InstitutionId& audience) const { return subject_.contains(audience); }
  bool can_tag() const { return !invoice_tag_.empty() && !day_tag_.empty(); }
  /// False if the chain never had such keys, or if this institution gave them up.
  bool are_wanted() const { return are_wanted_; }
  /// Whether the keystore had this entry, for example "tag/day".
  bool holds(std::string_view entry) const;
  /// All audiences whose pseudonyms this node can derive, ascending; zeros = care.
  std::vector<InstitutionId> audiences() const;

  /// Returns: Errc::not_authorized if this node has no key for that audience; Errc::bad_argument
  /// for an empty id.
  Result<contracts::SubjectId> subject(const InstitutionId& audience,
                                       std::string_view person_id) const;
  /// The person's pseudonym for each of audiences(); none for an empty id.
  std::vector<contracts::SubjectId> subjects_of(std::string_view person_id) const;
  /// Requires: can_tag().
  EncounterTag encounter_tag(const InstitutionId& institution, std::string_view number) const;
  InvoiceTag invoice_tag(std::string_view code, std::string_view number) const;
  DayTag day_tag(std::string_view person_id, std::uint32_t day) const;

 private:
  std::map<InstitutionId, crypto::Secret> subject_;
  crypto::Secret invoice_tag_;
  crypto::Secret day_tag_;
  bool are_wanted_ = true;
};

}  // namespace baolian::vault
