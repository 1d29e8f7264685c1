/// How all parts of a node get from a person's number to pseudonyms, with or without evaluators.
///
///   TRY(const Person person, services.pseudonyms.find(number, {.audience = kCare}));
///   TRY(const SubjectId subject, person.visit(day));
///
/// A function that returns a Result may wait for the evaluators, so the event loop calls
/// only the others. It returns Errc::timed_out while two evaluators cannot or will not answer.
#pragma once

#include <deque>
#include <functional>
#include <set>
#include <span>

#include "node/persons/pseudonyms/secret_cache.h"

namespace baolian::node {

/// Which secrets of a person a task needs. Keys that this institution may not use are left out.
struct PersonScope {
  std::optional<InstitutionId> audience{};  ///< nullopt: care and all insurers
  std::uint32_t first_day = 0;
  std::uint32_t last_day = UINT32_MAX;
  bool is_own = false;  ///< a patient or customer, whose secrets this node stores

  /// A policy begins at most a year after its enrolment, and lasts at most a year.
  static constexpr std::uint32_t kDaysUntilCover = 366;
  static PersonScope of_stay(std::uint32_t admitted, std::uint32_t discharged) {
    return {std::nullopt, admitted - std::min(admitted, 2 * kDaysUntilCover), discharged, true};
  }
};

/// Threads: safe for concurrent use.
class Pseudonyms {
 public:
  /// Adds blindings and answers to its argument, and returns CheckedAnswers::secrets().
  using Ask = std::function<Result<std::vector<NumberSecret>>(Evaluation&)>;
  /// Does not use `services` before the first call.
  Pseudonyms(const Services& services, Ask ask)
      : services_(services), ask_(std::move(ask)), cache_(services) {}

  std::shared_ptr<const KeyCalendar> calendar() const;
  /// The same, but waits a moment for the first keys of a new network.
  Result<std::shared_ptr<const KeyCalendar>> ready_calendar() const;
  std::uint32_t today() const;
  /// Whether today's pseudonyms come from the evaluators.
  bool are_evaluated() const;
  /// Whether this institution gets today's pseudonyms of an audience; and tags.
  bool can_derive(const InstitutionId& audience) const;
  bool can_tag() const;

  /// Returns also Errc::bad_argument for a number that is empty or too long.
  Result<Person> find(std::string_view number, const PersonScope& scope = {});
  /// The same within the share of `cause`; see secrets_for().
  Result<Person> find_for(const InstitutionId& cause, std::string_view number,
                          const PersonScope& scope);
  /// With all secrets for care. It may use the 1 % of a day's questions that a hospital keeps.
  Result<Person> find_in_emergency(std::string_view number);
  /// Asks for many persons at once. find() then needs no question for some minutes.
  Result<void> prefetch(std::vector<std::string> numbers, const PersonScope& scope);
  /// With the secrets that this node has. It asks later for missing ones of own persons.
  Person known(std::string_view number, const PersonScope& scope);
  /// The same with all secrets, whichever these are.
  Person known(std::string_view number) const;
  Result<bool> is_of(std::string_view number, const contracts::SubjectId& subject);
  /// The pseudonyms under which the chain may have policies or consents of the person.
  Subjects with_consents(const Person& person) const;

  /// Stands for a person in this node's own rows: the pseudonym under the old key until the chain
  /// has evaluators, then a hash under a key of this node.
  Result<contracts::SubjectId> local(const InstitutionId& audience, std::string_view number) const;
  /// Both of these.
  Subjects all_local(const InstitutionId& audience, std::string_view number) const;
  /// Notes whose a pseudonym is, if the chain has evaluators or emergency access. Durable when it
  /// returns, or else with the next commit of the local store.
  void remember(const contracts::SubjectId& subject, std::string_view number,
                bool is_synced = true) const;
  std::optional<std::string> remembered(const contracts::SubjectId& subject) const;
  /// Whether the pseudonym is a local or a remembered one of this person.
  bool is_noted_for(std::string_view number, const contracts::SubjectId& subject) const;

  /// The secrets of each number under at least these keys. Stores them for `keep_ms`.
  Result<std::vector<SecretsByKey>> secrets(std::span<const std::string> numbers,
                                            const std::vector<KeyName>& keys,
                                            std::uint64_t keep_ms = 0);
  /// The same for one number that the institution `cause` wants; zeros stand for background work.
  /// Each other cause gets a quarter of the day's limit, and all together three quarters, so that
  /// own members are still served. The node counts and asks although it has the secrets. Otherwise
  /// it would show whom it knows, or that two requests are about one person.
  Result<SecretsByKey> secrets_for(const InstitutionId& cause, const std::string& number,
                                   const std::vector<KeyName>& keys, std::uint64_t keep_ms = 0);
  /// Answers that show an attestor the pseudonyms of these persons. Uses recent ones again.
  Result<std::vector<Evaluation>> evaluations(const std::set<std::string>& numbers,
                                              const std::set<KeyName>& keys);
  /// The secrets, by number, in answers that another institution got. Returns: Errc::bad_argument.
  Result<std::map<std::string, SecretsByKey>> check(const std::vector<Evaluation>& shown) const;
  /// Requires: a normalized number.
  Person person_of(std::string number, SecretsByKey secrets) const;

  /// Asks for what known() lacked, and forgets old secrets. Call it each second, on one thread.
  void work();

 private:
  Result<void> count_question(const InstitutionId& cause);
  std::vector<KeyName> keys_of(const KeyCalendar& calendar, const PersonScope& scope) const;
  std::uint64_t keep_ms(const PersonScope& scope) const;
  using Take = std::function<void(Evaluation, const std::vector<NumberSecret>&)>;
  Result<void> ask(const std::vector<std::string>& numbers, const std::vector<KeyName>& keys,
                   const Take& take, bool is_emergency = false);

  const Services& services_;
  const Ask ask_;
  SecretCache cache_;
  std::uint64_t aged_at_ms_ = 0;  // work() only
  mutable Mutex mutex_;
  mutable std::shared_ptr<const KeyCalendar> calendar_ GUARDED_BY(mutex_);
  mutable Height calendar_height_ GUARDED_BY(mutex_);
  std::uint32_t caused_day_ GUARDED_BY(mutex_) = 0;
  std::map<InstitutionId, std::uint64_t> caused_ GUARDED_BY(mutex_);
  std::map<std::string, PersonScope> lacking_ GUARDED_BY(mutex_);
  std::deque<std::pair<Hash, std::vector<Evaluation>>> recent_ GUARDED_BY(mutex_);
};

/// Whether a present agent of the evaluator signed the answer.
bool is_signed(const Services& services, const BlindQuestion& question, const SignedAnswer& answer);

}  // namespace baolian::node
