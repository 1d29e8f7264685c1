#include "vault/subject_keys.h"

#include <algorithm>
#include <optional>
#include <set>

#include "core/normalized_text.h"
#include "crypto/hash.h"
#include "crypto/random.h"

namespace baolian::vault {
namespace {

constexpr std::string_view kSubjectEntry = "subject/";
constexpr std::string_view kJoinedEntry = "joined/";
constexpr std::size_t kKeyBytes = 32;
constexpr std::uint32_t kDaysEachEnd = 32;

// Chinese input methods produce full-width digits, letters and spaces: the same number in other
// bytes.
constexpr std::string_view kIdeographicSpace = "\xE3\x80\x80";  // U+3000
constexpr std::string_view kNoBreakSpace = "\xC2\xA0";          // U+00A0

bool is_separator(char c) { return c == ' ' || c == '-' || c == '.' || (c >= '\t' && c <= '\r'); }

Error wrong_key(std::string_view name) {
  return fail(Errc::config_invalid, "the key '" + std::string(name) +
                                        "' is not the one that genesis has a check value of; get "
                                        "the chain's key file again");
}

Bytes u32_bytes(std::uint32_t value) {
  Bytes out;
  Encoder(out).integer(value);
  return out;
}

Result<void> check_tag_key(std::string_view name, const crypto::Secret& key, const Hash& check) {
  if (key.size() == kKeyBytes && key_check(as_bytes(name), key) == check) return ok();
  return wrong_key("tag/" + std::string(name));
}

/// The audience of an entry "subject/ID" or "joined/ID".
std::optional<InstitutionId> audience_of(std::string_view entry) {
  const std::string_view prefix = entry.starts_with(kJoinedEntry) ? kJoinedEntry : kSubjectEntry;
  if (!entry.starts_with(prefix)) return std::nullopt;
  const auto audience = InstitutionId::from_hex_text(entry.substr(prefix.size()));
  return audience ? std::optional(*audience) : std::nullopt;
}

/// The genesis cannot have the check value of an insurer that joined later. Its key was compared
/// with the insurer's card before it came into the keystore.
bool is_right_key(const crypto::Keystore::Entry& entry, const InstitutionId& audience,
                  const ledger::Genesis& genesis) {
  const auto check =
      std::find_if(genesis.subject_key_checks.begin(), genesis.subject_key_checks.end(),
                   [&](const auto& c) { return c.audience == audience; });
  const bool is_known = check != genesis.subject_key_checks.end();
  if (entry.secret.size() != kKeyBytes) return false;
  if (entry.name.starts_with(kJoinedEntry)) return !is_known;
  return is_known && check->check == key_check(audience.view(), entry.secret);
}

template <typename Tag>
Tag tag(const crypto::Secret& key, std::initializer_list<BytesView> parts) {
  return Tag::from(crypto::hmac(key.view(), parts).view());
}

}  // namespace

Hash key_check(BytesView name, const crypto::Secret& key) {
  return crypto::hash_in_domain(crypto::domain::kKeyCheck, {name, key.view()});
}

std::string normalize_person_id(std::string_view id) {
  std::string out;
  while (!id.empty()) {
    char c = id.front();
    std::size_t length = 1;
    if (id.starts_with(kIdeographicSpace) || id.starts_with(kNoBreakSpace)) {
      length = id.starts_with(kIdeographicSpace) ? kIdeographicSpace.size() : kNoBreakSpace.size();
      c = ' ';
    } else if (const char narrow = narrow_form(id); narrow != '\0') {
      length = kFullWidthBytes;
      c = narrow;
    }
    id.remove_prefix(length);
    if (is_separator(c)) continue;
    out.push_back(c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c);
  }
  return out;
}

Result<SubjectKeys> SubjectKeys::load(const crypto::Keystore& keystore,
                                      const ledger::Genesis& genesis) {
  SubjectKeys out;
  out.are_wanted_ = genesis.subject_id_scheme == 0 && keystore.find(kForgottenEntry) == nullptr;
  if (genesis.subject_id_scheme != 0) return out;
  for (const auto& entry : keystore.entries()) {
    const bool is_subject_key =
        entry.name.starts_with(kSubjectEntry) || entry.name.starts_with(kJoinedEntry);
    if (!is_subject_key) continue;
    const auto audience = audience_of(entry.name);
    if (!audience || !is_right_key(entry, *audience, genesis)) return wrong_key(entry.name);
    out.subject_.emplace(*audience, entry.secret.clone());
  }
  if (const auto* key = keystore.find("tag/invoice")) {
    TRY(check_tag_key("invoice", *key, genesis.invoice_tag_check));
    out.invoice_tag_ = key->clone();
  }
  if (const auto* key = keystore.find("tag/day")) {
    TRY(check_tag_key("day", *key, genesis.day_tag_check));
    out.day_tag_ = key->clone();
  }
  return out;
}

bool SubjectKeys::holds(std::string_view entry) const {
  if (entry == "tag/invoice") return !invoice_tag_.empty();
  if (entry == "tag/day") return !day_tag_.empty();
  const auto audience = audience_of(entry);
  return audience && can_derive(*audience);
}

std::vector<InstitutionId> SubjectKeys::audiences() const {
  std::vector<InstitutionId> out;
  for (const auto& [audience, key] : subject_) out.push_back(audience);
  return out;
}

Result<contracts::SubjectId> SubjectKeys::subject(const InstitutionId& audience,
                                                  std::string_view person_id) const {
  const std::string normalized = normalize_person_id(person_id);
  if (normalized.empty()) return fail(Errc::bad_argument, "the person id is empty");
  const auto key = subject_.find(audience);
  if (key == subject_.end()) {
    return fail(Errc::not_authorized,
                "this node has no key for persons of that audience; `baolian node status` "
                "lists the keys that it still waits for");
  }
  return contracts::SubjectId{
      audience, tag<Pseudonym>(key->second, {as_bytes("subject"), as_bytes(normalized)})};
}

std::vector<contracts::SubjectId> SubjectKeys::subjects_of(std::string_view person_id) const {
  std::vector<contracts::SubjectId> out;
  for (const InstitutionId& audience : audiences()) {
    if (const auto one = subject(audience, person_id)) out.push_back(*one);
  }
  return out;
}

EncounterTag SubjectKeys::encounter_tag(const InstitutionId& institution,
                                        std::string_view number) const {
  ASSERT(can_tag());
  return tag<EncounterTag>(invoice_tag_,
                           {as_bytes("encounter"), institution.view(), as_bytes(number)});
}

InvoiceTag SubjectKeys::invoice_tag(std::string_view code, std::string_view number) const {
  ASSERT(can_tag());
  const Bytes length = u32_bytes(static_cast<std::uint32_t>(code.size()));
  return tag<InvoiceTag>(invoice_tag_,
                         {as_bytes("invoice"), length, as_bytes(code), as_bytes(number)});
}

DayTag SubjectKeys::day_tag(std::string_view person_id, std::uint32_t day) const {
  ASSERT(can_tag());
  const std::string normalized = normalize_person_id(person_id);
  return tag<DayTag>(day_tag_, {as_bytes("day"), as_bytes(normalized), u32_bytes(day)});
}

std::set<std::uint32_t> tagged_days(std::uint32_t first_day, std::uint32_t last_day) {
  ASSERT(first_day <= last_day);
  std::set<std::uint32_t> days;
  for (std::uint32_t i = 0; i < kDaysEachEnd && i <= last_day - first_day; ++i) {
    days.insert(first_day + i);
    days.insert(last_day - i);
  }
  return days;
}

std::vector<DayTag> padded(std::set<DayTag> tags) {
  std::size_t size = 4;
  while (size < tags.size()) size *= 2;
  while (tags.size() < size) tags.insert(crypto::random_id<DayTag>());
  return {tags.begin(), tags.end()};
}

}  // namespace baolian::vault
