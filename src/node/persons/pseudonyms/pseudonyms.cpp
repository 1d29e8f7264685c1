#include "node/persons/pseudonyms/pseudonyms.h"

#include <algorithm>
#include <chrono>

#include "contracts/calendar.h"
#include "contracts/parameters.h"
#include "core/clock.h"
#include "crypto/hash.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/submit/submitter.h"

namespace baolian::node {
namespace {

using contracts::SubjectId;

constexpr std::size_t kNumberBytesMax = 128;

bool is_number(const std::string& number) {
  return !number.empty() && number.size() <= kNumberBytesMax;
}

Error no_number() { return fail(Errc::bad_argument, "the person id is empty or too long"); }

bool has_all_keys(const SecretsByKey& secrets, const std::vector<KeyName>& keys) {
  return std::ranges::all_of(keys, [&](const KeyName& key) { return secrets.contains(key); });
}

TimeMs block_time(const Services& services) {
  return services.chain.header(services.chain.height())->timestamp;
}

bool may_ask(const Services& services, const KeyName& key) {
  const auto own = services.members().institution(services.self);
  return own && may_ask(*own, key);
}

/// How long an attestor accepts an answer after its signer's key ended. Otherwise an evaluator
/// could spoil the proofs of others by changing its key. One forged answer alone proves nothing.
constexpr std::uint64_t kEndedKeyMs = 7 * 24 * 3'600'000ULL;

bool is_signed_within(const Services& services, const BlindQuestion& question,
                      const SignedAnswer& answer, std::uint64_t after_end_ms) {
  const auto signer = member_of_key(services.state(), answer.signer);
  if (!signer || signer->institution != answer.evaluator) return false;
  const TimeMs now = std::max(block_time(services), services.clock());
  const TimeMs end = signer->member.valid_to;
  const bool has_just_ended = end <= now && now.value - end.value < after_end_ms;
  return signer->has(ledger::Role::agent) && (signer->is_valid_at(now) || has_just_ended) &&
         crypto::verifier().verify(
             answer.signer, answer.message(services.chain.chain_id(), question), answer.signature);
}

}  // namespace

bool is_signed(const Services& services, const BlindQuestion& question,
               const SignedAnswer& answer) {
  return is_signed_within(services, question, answer, 0);
}

std::shared_ptr<const KeyCalendar> Pseudonyms::calendar() const {
  const Height height = services_.chain.height();
  const MutexLock lock(mutex_);
  if (calendar_ && calendar_height_ >= height) return calendar_;
  const ledger::Genesis& genesis = services_.genesis;
  KeyCalendar read;
  read.has_old_keys = genesis.subject_id_scheme == 0;
  read.founding_day = contracts::civil_day(genesis.created, genesis.utc_offset_minutes);
  if (const auto evaluators = contracts::find_evaluators(services_.state())) {
    read.evaluators = *evaluators;
    read.rows = contracts::stored_pseudonym_keys(services_.state());
  }
  calendar_height_ = height;
  return calendar_ = std::make_shared<const KeyCalendar>(std::move(read));
}

Result<std::shared_ptr<const KeyCalendar>> Pseudonyms::ready_calendar() const {
  std::shared_ptr<const KeyCalendar> out;
  const auto is_ready = [&] {
    out = calendar();
    const auto* tags = out->row(contracts::kTagKeys);
    return out->has_old_keys || (tags != nullptr && tags->is_complete() && out->of_day(0));
  };
  const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(10);
  if (is_ready() || services_.submitter.wait_until(is_ready, end)) return out;
  return fail(Errc::timed_out,
              "the key holders have not made the first pseudonym keys yet. All three must run once "
              "at the same time; `baolian node status` names who is missing");
}

std::uint32_t Pseudonyms::today() const {
  return contracts::civil_day(services_.clock(), services_.genesis.utc_offset_minutes);
}

bool Pseudonyms::are_evaluated() const {
  const auto keys = calendar();
  return !keys->has_old_keys || keys->of_day(today());
}

bool Pseudonyms::can_derive(const InstitutionId& audience) const {
  return are_evaluated() ? may_ask(services_, {KeyUse::person, audience, today()})
                         : services_.subjects.can_derive(audience);
}

bool Pseudonyms::can_tag() const {
  return are_evaluated() ? may_ask(services_, kTagKey) : services_.subjects.can_tag();
}

std::vector<KeyName> Pseudonyms::keys_of(const KeyCalendar& calendar,
                                         const PersonScope& scope) const {
  std::vector<KeyName> out;
  const std::vector<std::uint32_t> days = calendar.between(scope.first_day, scope.last_day);
  if (days.empty()) return out;
  std::vector<InstitutionId> audiences = {scope.audience.value_or(kCare)};
  if (!scope.audience) {
    // The state also has insurers that have left.
    ledger::for_each_row(services_.state(), contracts::keys::institutions(), [&](const auto& row) {
      const auto one = decode<contracts::InstitutionState>(row.value);
      if (one && one->is(ledger::InstitutionKind::insurer)) {
        audiences.push_back(contracts::keys::last_id<InstitutionId>(row.key));
      }
    });
  }
  for (const InstitutionId& audience : audiences) {
    if (!may_ask(services_, {KeyUse::person, audience, days.front()})) continue;
    for (const std::uint32_t day : days) out.push_back({KeyUse::person, audience, day});
  }
  return out;
}

Person Pseudonyms::person_of(std::string number, SecretsByKey secrets) const {
  std::erase_if(secrets, [](const auto& one) { return one.first.use != KeyUse::person; });
  return {std::move(number), std::move(secrets), true, calendar(), &services_.subjects, today()};
}

/// The node keeps a secret as long as a claim for a stay of this person can be filed.
std::uint64_t Pseudonyms::keep_ms(const PersonScope& scope) const {
  if (!scope.is_own) return 0;
  const std::uint64_t cover_days =
      scope.audience == services_.self ? 2 * PersonScope::kDaysUntilCover : 0;
  return contracts::parameter(services_.epoch(), contracts::ParameterId::filing_lapse_ms) +
         cover_days * kLapseDayMs;
}

Result<Person> Pseudonyms::find(std::string_view number, const PersonScope& scope) {
  return find_for(services_.self, number, scope);
}

Result<Person> Pseudonyms::find_for(const InstitutionId& cause, std::string_view number,
                                    const PersonScope& scope) {
  const std::string normalized = vault::normalize_person_id(number);
  if (!is_number(normalized)) return no_number();
  TRY(const auto keys, ready_calendar());
  Person out = person_of(normalized, {});
  out.calendar = keys;  // a newer one may name keys that were not asked for
  if (!keys->has_evaluators()) return out;
  const std::vector<KeyName> wanted = keys_of(*keys, scope);
  auto found = secrets_for(cause, normalized, wanted, keep_ms(scope));
  out.is_complete = found.has_value();
  out.secrets = (found ? person_of(normalized, std::move(*found)) : known(number)).secrets;
  if (out.is_complete) return out;
  // An insurer has the secrets of all policies of a customer, because it enrolled them.
  const auto is_own = [&](const KeyName& key) { return key.audience == services_.self; };
  if (cause != services_.self || scope.is_own || out.secrets.empty() ||
      !std::ranges::all_of(wanted, is_own)) {
    return found.error();
  }
  return out;
}

Result<Person> Pseudonyms::find_in_emergency(std::string_view number) {
  const PersonScope scope{.audience = kCare, .last_day = today()};
  TRY(const auto keys, ready_calendar());
  if (const Person had = known(number, scope); !had.is_complete && is_number(had.number)) {
    TRY(ask(
        {had.number}, keys_of(*keys, scope), [](const auto&, const auto&) {}, true));
  }
  return find(number, scope);
}

Result<void> Pseudonyms::count_question(const InstitutionId& cause) {
  const std::uint64_t share =
      contracts::parameter(services_.epoch(), contracts::ParameterId::pseudonyms_a_day) / 4;
  const MutexLock lock(mutex_);
  if (const std::uint32_t day = today(); std::exchange(caused_day_, day) != day) caused_.clear();
  std::uint64_t of_all = 0;
  for (const auto& [institution, count] : caused_) of_all += count;
  if (caused_[cause] >= share || of_all >= 3 * share) {
    return fail(Errc::timed_out,
                "other institutions caused too many questions for pseudonyms at this node today; "
                "try again tomorrow");
  }
  ++caused_[cause];
  return ok();
}

Result<SecretsByKey> Pseudonyms::secrets_for(const InstitutionId& cause, const std::string& number,
                                             const std::vector<KeyName>& keys,
                                             std::uint64_t keep_ms) {
  if (cause != services_.self) {
    TRY(count_question(cause));
    if (const auto asked = ask({number}, keys, [](const auto&, const auto&) {}); !asked) {
      const MutexLock lock(mutex_);
      if (caused_[cause] > 0) --caused_[cause];
      return asked.error();
    }
  }
  TRY(auto found, secrets({&number, 1}, keys, keep_ms));
  return std::move(found.front());
}

Result<void> Pseudonyms::prefetch(std::vector<std::string> numbers, const PersonScope& scope) {
  TRY(const auto keys, ready_calendar());
  if (!keys->has_evaluators()) return ok();
  for (std::string& number : numbers) number = vault::normalize_person_id(number);
  std::erase_if(numbers, std::not_fn(is_number));
  TRY(secrets(numbers, keys_of(*keys, scope), keep_ms(scope)));
  return ok();
}

Person Pseudonyms::known(std::string_view number) const {
  const std::string normalized = vault::normalize_person_id(number);
  return person_of(normalized,
                   calendar()->has_evaluators() ? cache_.find(normalized) : SecretsByKey());
}

Person Pseudonyms::known(std::string_view number, const PersonScope& scope) {
  constexpr std::size_t kLackingMax = 100;
  Person out = known(number);
  out.is_complete = has_all_keys(out.secrets, keys_of(*out.calendar, scope));
  if (out.is_complete || !scope.is_own) return out;
  const MutexLock lock(mutex_);
  if (lacking_.size() < kLackingMax) lacking_.emplace(out.number, scope);
  return out;
}

Result<bool> Pseudonyms::is_of(std::string_view number, const SubjectId& subject) {
  if (known(number).has(subject)) return true;
  TRY(const Person person, find(number, {.audience = subject.audience}));
  if (person.has(subject)) return true;
  if (!person.is_complete) {
    return fail(Errc::timed_out, "the key holders do not answer; try again later");
  }
  TRY(person.lasting(subject.audience, today()));  // without a key, "no" would be a guess
  return false;
}

Subjects Pseudonyms::with_consents(const Person& person) const {
  Subjects out = person.lasting();
  for (const SubjectId& visit : person.possible_visits()) {
    const ledger::LogId log{ledger::LogKind::consents_of_subject, contracts::subject_log_id(visit)};
    if (services_.chain.log_frontier(log).count > 0 && std::ranges::count(out, visit) == 0) {
      out.push_back(visit);
    }
  }
  std::ranges::stable_sort(out, {}, &SubjectId::audience);
  return out;
}

Result<SubjectId> Pseudonyms::local(const InstitutionId& audience, std::string_view number) const {
  if (!calendar()->has_evaluators()) return services_.subjects.subject(audience, number);
  Bytes both = to_bytes(audience.view());
  const std::string normalized = vault::normalize_person_id(number);
  if (!is_number(normalized)) return no_number();
  append(both, as_bytes(normalized));
  return SubjectId{audience, Pseudonym::from(services_.keys.keyed_hash("person", both).view())};
}

Subjects Pseudonyms::all_local(const InstitutionId& audience, std::string_view number) const {
  Subjects out;
  if (const auto old = services_.subjects.subject(audience, number)) out.push_back(*old);
  if (!calendar()->has_evaluators()) return out;
  if (const auto own = local(audience, number)) out.push_back(*own);
  return out;
}

void Pseudonyms::remember(const SubjectId& subject, std::string_view number, bool is_synced) const {
  if (remembered(subject)) return;
  Changes changes;
  changes.put(kPersonsOfPseudonyms, services_.keys.keyed_hash("pseudonym", encode(subject)),
              vault::normalize_person_id(number));
  if (is_synced) return services_.store.commit(std::move(changes));
  services_.store.commit_later(std::move(changes));
}

std::optional<std::string> Pseudonyms::remembered(const SubjectId& subject) const {
  return or_throw(services_.store.get(kPersonsOfPseudonyms,
                                      services_.keys.keyed_hash("pseudonym", encode(subject))));
}

bool Pseudonyms::is_noted_for(std::string_view number, const SubjectId& subject) const {
  return std::ranges::count(all_local(subject.audience, number), subject) > 0 ||
         remembered(subject) == vault::normalize_person_id(number);
}

/// Splits what exceeds the limits of one question.
Result<void> Pseudonyms::ask(const std::vector<std::string>& numbers,
                             const std::vector<KeyName>& keys, const Take& take,
                             bool is_emergency) {
  const auto slice = [](const auto& all, std::size_t first, std::size_t most) {
    const auto part = std::span(all).subspan(first, std::min(most, all.size() - first));
    return std::vector(part.begin(), part.end());
  };
  for (std::size_t key = 0; key < keys.size(); key += BlindQuestion::kProductsMax) {
    const std::vector<KeyName> some = slice(keys, key, BlindQuestion::kProductsMax);
    const std::size_t step =
        std::min<std::size_t>(BlindQuestion::kPointsMax, BlindQuestion::kProductsMax / some.size());
    for (std::size_t first = 0; first < numbers.size(); first += step) {
      Evaluation asked{slice(numbers, first, step), {}, some, {}, is_emergency};
      TRY(const std::vector<NumberSecret> found, ask_(asked));
      cache_.add(asked, found);
      take(std::move(asked), found);
    }
  }
  return ok();
}

Result<std::vector<SecretsByKey>> Pseudonyms::secrets(std::span<const std::string> numbers,
                                                      const std::vector<KeyName>& keys,
                                                      std::uint64_t keep_ms) {
  std::map<std::string, SecretsByKey> found;
  std::vector<std::string> unknown;
  std::set<KeyName> missing;
  for (const std::string& number : numbers) {
    if (found.contains(number)) continue;
    const SecretsByKey& known = found[number] = cache_.find(number);
    const auto lacks = [&](const KeyName& key) { return !known.contains(key); };
    if (std::ranges::any_of(keys, lacks)) unknown.push_back(number);
    std::ranges::copy_if(keys, std::inserter(missing, missing.end()), lacks);
  }
  const auto take = std::bind_front(add_secrets, std::ref(found));
  const Result<void> asked = ask(unknown, {missing.begin(), missing.end()}, take);
  std::vector<SecretsByKey> out;
  for (const std::string& number : numbers) {
    out.push_back(found[number]);
    if (keep_ms == 0) continue;
    // Also after a failure: a list that exceeds a day's limit goes on tomorrow.
    SecretsByKey kept = out.back();
    std::erase_if(kept, [&](const auto& one) { return std::ranges::count(keys, one.first) == 0; });
    cache_.keep(number, kept, services_.clock() + keep_ms);
  }
  if (!asked) return asked.error();
  return out;
}

Result<std::vector<Evaluation>> Pseudonyms::evaluations(const std::set<std::string>& numbers,
                                                        const std::set<KeyName>& keys) {
  constexpr std::size_t kRecentMax = 32;  // more than the API's threads for writes
  if (keys.empty()) return std::vector<Evaluation>();
  if (!std::ranges::all_of(numbers, is_number)) return no_number();
  crypto::Digest hash;
  hash.update(encode(calendar()->evaluators));
  for (const KeyName& key : keys) hash.update(encode(key));
  for (const std::string& number : numbers) hash.update(as_bytes(number)).update(as_bytes("\n"));
  const Hash name = hash.finish();
  {
    const MutexLock lock(mutex_);
    for (const auto& [of, answers] : recent_) {
      if (of == name) return answers;
    }
  }
  std::vector<Evaluation> out;
  TRY(ask({numbers.begin(), numbers.end()}, {keys.begin(), keys.end()},
          [&](Evaluation asked, const auto&) { out.push_back(std::move(asked)); }));
  const MutexLock lock(mutex_);
  if (recent_.size() == kRecentMax) recent_.pop_front();
  recent_.emplace_back(name, out);
  return out;
}

Result<std::map<std::string, SecretsByKey>> Pseudonyms::check(
    const std::vector<Evaluation>& shown) const {
  const auto keys = calendar();
  std::map<std::string, SecretsByKey> out;
  for (const Evaluation& one : shown) {
    TRY(const BlindQuestion question, one.question());
    CheckedAnswers checked(*keys, question);
    for (const SignedAnswer& answer : one.answers) {
      if (is_signed_within(services_, question, answer, kEndedKeyMs)) checked.add(answer);
    }
    TRY(const std::vector<NumberSecret> found, checked.secrets(one));
    add_secrets(out, one, found);
  }
  return out;
}

void Pseudonyms::work() {
  constexpr std::uint64_t kInMemoryMs = 600'000;
  const bool is_old = steady_ms() > aged_at_ms_ + kInMemoryMs;
  std::map<std::string, PersonScope> lacking;
  {
    const MutexLock lock(mutex_);
    lacking.swap(lacking_);
    if (is_old) recent_.clear();
  }
  if (is_old) {
    cache_.age();
    aged_at_ms_ = steady_ms();
  }
  cache_.sweep(block_time(services_));  // this machine's clock may be years ahead
  for (const auto& [number, scope] : lacking) {
    if (has_all_keys(cache_.find(number), keys_of(*calendar(), scope))) continue;
    if (!find_for({}, number, scope)) return;
  }
}

}  // namespace baolian::node
