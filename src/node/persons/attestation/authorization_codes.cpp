#include "node/persons/attestation/authorization_codes.h"

#include <array>

#include "core/assert.h"
#include "crypto/hash.h"
#include "crypto/random.h"
#include "node/persons/attestation/code_uses.h"
#include "node/runtime/store/tables.h"
#include "vault/subject_keys.h"

namespace baolian::node {
namespace {

/// How long after its last day a used code is accepted for the same thing.
constexpr std::uint64_t kAgainMs = 24ULL * 3600 * 1000;

constexpr std::string_view kSymbols = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";  // no I, L, O, U
constexpr std::size_t kCodeLength = 16;
constexpr std::size_t kGroup = 4;
constexpr std::uint32_t kSymbolBits = 5;

/// Product in the field of 32 elements, modulo x^5 + x^2 + 1.
std::uint32_t field_product(std::uint32_t a, std::uint32_t b) {
  std::uint32_t out = 0;
  for (; b != 0; b >>= 1U) {
    if ((b & 1U) != 0) out ^= a;
    a <<= 1U;
    if ((a & 32U) != 0) a ^= 0b100101U;
  }
  return out;
}

/// Each position has its own weight, so that every single wrong character and every swap of two
/// characters changes the sum.
std::uint32_t check_value(const std::array<std::uint32_t, kCodeLength>& values) {
  std::uint32_t sum = 0;
  std::uint32_t weight = 1;
  for (std::size_t i = 0; i + 1 < kCodeLength; ++i) {
    weight = field_product(weight, 2);
    sum ^= field_product(weight, values[i]);
  }
  return sum;
}

}  // namespace

std::string new_code(std::uint32_t attestor) {
  ASSERT(attestor < CodeText::kAttestorsMax);
  std::array<std::uint8_t, kCodeLength> random{};
  crypto::fill_random(random);
  std::array<std::uint32_t, kCodeLength> values{};
  for (std::size_t i = 0; i < kCodeLength; ++i) values[i] = random[i] & 31U;
  values[0] = attestor >> kSymbolBits;
  values[1] = attestor & 31U;
  values.back() = check_value(values);
  std::string out;
  for (std::size_t i = 0; i < kCodeLength; ++i) {
    if (i > 0 && i % kGroup == 0) out.push_back('-');
    out.push_back(kSymbols[values[i]]);
  }
  crypto::wipe(random);
  return out;
}

Result<CodeText> read_code(std::string_view typed) {
  CodeText out;
  std::array<std::uint32_t, kCodeLength> values{};
  for (char c : vault::normalize_person_id(typed)) {
    if (c == 'O') c = '0';
    if (c == 'I' || c == 'L') c = '1';
    const std::size_t value = kSymbols.find(c);
    if (value == std::string_view::npos) {
      return fail(Errc::bad_argument, "the code holds a character that no code has");
    }
    if (out.symbols.size() < kCodeLength) {
      values[out.symbols.size()] = static_cast<std::uint32_t>(value);
    }
    out.symbols.push_back(c);
  }
  if (out.symbols.size() != kCodeLength) {
    return fail(Errc::bad_argument, "a code has 16 letters and digits, this one has " +
                                        std::to_string(out.symbols.size()));
  }
  if (check_value(values) != values.back()) {
    return fail(Errc::bad_argument, "the code has a typing error: its characters do not fit");
  }
  out.attestor = (values[0] << kSymbolBits) | values[1];
  return out;
}

AuthorizationCodes::AuthorizationCodes(const LocalStore& store, const vault::StorageKeys& key)
    : store_(store), key_(key.hash_key(vault::HashKey::authorization_codes)) {}

Hash AuthorizationCodes::key_of(std::string_view what, BytesView bytes) const {
  return crypto::hmac(key_.view(), {as_bytes(what), as_bytes("/"), bytes});
}

std::string AuthorizationCodes::give_out(std::uint32_t attestor,
                                         const Authorization& authorization) const {
  std::string code = new_code(attestor);
  const auto text = read_code(code);
  ASSERT(text.has_value());
  store_.put(kCodes, key_of("code", as_bytes(text->symbols)), authorization);
  return code;
}

Result<Authorization> AuthorizationCodes::read(const CodeText& code) const {
  const Hash key = key_of("code", as_bytes(code.symbols));
  TRY(auto found, store_.get(kCodes, key));
  if (!found) return fail(Errc::not_found, "no such code");
  TRY(const auto used_for, store_.get(kUsedCodes, key));
  if (used_for) found->used_for = *used_for;
  return *found;
}

bool AuthorizationCodes::is_blocked(const Hash& whose, TimeMs now) const {
  const auto counted = or_throw(store_.get(kWrongCodes, whose));
  if (!counted || now >= counted->last_at + kBlockedMs) return false;
  return counted->count == UINT32_MAX;
}

void AuthorizationCodes::count_wrong(const Hash& whose, std::uint32_t most, TimeMs now) const {
  WrongCodes counted = or_throw(store_.get(kWrongCodes, whose)).value_or(WrongCodes());
  if (now >= counted.last_at + kBlockedMs) counted.count = 0;
  ++counted.count;
  if (counted.count >= most) counted.count = UINT32_MAX;  // blocked
  counted.last_at = now;
  store_.put(kWrongCodes, whose, counted);
}

AuthorizationCodes::Found AuthorizationCodes::find(const Shown& shown, TimeMs now) const {
  const std::lock_guard lock(mutex_);
  // Count per person and institution, so that one insurer's wrong codes do not block the person at
  // another insurer.
  Bytes pair = encode(shown.subject);
  append(pair, shown.asked_by.view());
  const Hash of_person = key_of("person", pair);
  const Hash of_asking = key_of("institution", shown.asked_by.view());
  if (is_blocked(of_person, now) || is_blocked(of_asking, now)) {
    return {AttestationState::codes_blocked, {}};
  }
  auto found = read(shown.code);
  AttestationState state = AttestationState::confirmed;
  const bool is_used = found && !found->used_for.is_zero();
  if (is_used && found->used_for != shown.used_for) state = AttestationState::code_used;
  // The same request may come again because its answer was lost.
  if (found && now > found->expires_at + (is_used ? kAgainMs : 0))
    state = AttestationState::code_expired;
  // A code that is of no use any more must not tell which pseudonyms are its person's.
  const auto is_person = [&] {
    return shown.is_person &&
           (state != AttestationState::confirmed || shown.is_person(found->subject));
  };
  // Treat a code for another person or institution like one that does not exist.
  if (found && found->scope.grantee == shown.grantee &&
      (found->subject == shown.subject || is_person())) {
    return {state, *std::move(found)};
  }
  count_wrong(of_person, kWrongOfPersonMax, now);
  count_wrong(of_asking, kWrongOfInstitutionMax, now);
  return {AttestationState::code_wrong, {}};
}

Result<void> AuthorizationCodes::use(const CodeText& code, const Hash& used_for) const {
  const std::lock_guard lock(mutex_);
  TRY(const Authorization authorization, read(code));
  if (authorization.used_for == used_for) return ok();
  if (!authorization.used_for.is_zero()) {
    return fail(Errc::already_exists, "this code was used for something else");
  }
  const Hash key = key_of("code", as_bytes(code.symbols));
  Changes changes;
  changes.put(kUsedCodes, key, used_for);
  changes.put(kCodesByUse, used_for, key);
  store_.commit(std::move(changes));
  return ok();
}

}  // namespace baolian::node
