#include "node/persons/pseudonyms/evaluator_client.h"

#include <spdlog/spdlog.h>

#include <experimental/scope>
#include <utility>

#include "contracts/parameters.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/runtime/api/served_member.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/tables/emergency_tables.h"
#include "node/runtime/tables/phone_tables.h"

namespace baolian::node {
namespace {

/// How long the last evaluator may take after the others. Proofs cost more than a short wait.
constexpr auto kLastWithin = std::chrono::milliseconds(200);
constexpr auto kMoreEachProduct = std::chrono::milliseconds(3);
/// For each other question of this node, which may be ahead in the evaluator's queue. Proofs would
/// make a busy evaluator later still.
constexpr auto kMoreEachQuestion = std::chrono::milliseconds(40);
constexpr auto kConnectWithin = std::chrono::seconds(2);
constexpr auto kDoubtFor = std::chrono::seconds(10);

std::string refusal_words(EvaluatorRefusal refusal) {
  switch (refusal) {
    case EvaluatorRefusal::not_allowed:
      return "does not give this institution these pseudonyms";
    case EvaluatorRefusal::over_limit:
      return "says that this institution has reached today's limit of questions (parameters "
             "pseudonyms_a_day and pseudonyms_ahead)";
    case EvaluatorRefusal::lacks_keys:
      return "lacks its key parts";
    case EvaluatorRefusal::none:
      break;
  }
  return "gives an answer that does not hold";
}

bool is_about_patients(const BlindQuestion& question, const InstitutionId& asker) {
  return std::ranges::any_of(question.keys, [&](const KeyName& key) {
    return key.use == KeyUse::person && key.audience != asker;
  });
}

void put_persons_asked(const LocalStore& store, std::uint32_t day, std::uint64_t count) {
  Changes changes;
  changes.put(kPersonsAsked, CivilDay{day}, PersonsAsked{count});
  store.commit_later(std::move(changes));
}

}  // namespace

struct EvaluatorClient::Attempt {
  const BlindQuestion& question;
  CheckedAnswers checked;
  std::set<InstitutionId> asked;
  std::set<InstitutionId> answered{};
  std::map<InstitutionId, EvaluatorRefusal> refusals{};
};

Result<std::vector<NumberSecret>> EvaluatorClient::ask(Evaluation& asked) {
  const auto calendar = services_.pseudonyms.calendar();
  asked.blindings.resize(asked.numbers.size());
  std::ranges::generate(asked.blindings, crypto::new_blinding);
  TRY(const BlindQuestion question, asked.question());
  Attempt attempt{question, {*calendar, question}, reachable(*calendar)};
  // An evaluator counts each question, also one that nobody else answers.
  const auto suffice = [&](const std::set<InstitutionId>& some) {
    return std::ranges::count_if(calendar->evaluators.places,
                                 [&](const auto& one) { return some.contains(one); }) >= 2;
  };
  if (!suffice(attempt.asked)) {
    attempt.answered = attempt.asked;
    return failure(*calendar, attempt);
  }
  const bool is_counted = touches_reserve(question);
  const std::uint32_t day = services_.pseudonyms.today();
  if (ServedMember::is(services_.config.phone_portal_member)) {
    TRY(count_for_portal(question.points.size(), day));
  }
  if (is_counted) TRY(count(attempt, day, asked.is_emergency));
  exchange(attempt, doubtful_parts(*calendar, attempt.asked));
  if (is_counted && attempt.answered.empty()) TRY(uncount(attempt, day));
  if (attempt.checked.open_parts() != 0 && suffice(attempt.answered)) {
    for (const InstitutionId& one : attempt.asked) {
      if (!attempt.answered.contains(one)) doubt(one);
    }
    exchange(attempt, attempt.checked.open_parts());
  }
  note_wrong(attempt);
  if (attempt.checked.open_parts() != 0) return failure(*calendar, attempt);
  asked.answers = attempt.checked.answers();
  // An attestor gets them in a message of limited size.
  std::erase_if(asked.answers,
                [&](const auto& one) { return !attempt.checked.is_well_formed(one); });
  return attempt.checked.secrets(asked);
}

bool EvaluatorClient::touches_reserve(const BlindQuestion& question) const {
  const auto own = contracts::find_institution(services_.state(), services_.self);
  return own && own->is(ledger::InstitutionKind::hospital) &&
         is_about_patients(question, services_.self);
}

/// The evaluators cannot tell an emergency, so the hospital's own node keeps the reserve for it.
Result<void> EvaluatorClient::count(const Attempt& attempt, std::uint32_t day, bool is_emergency) {
  const std::uint64_t limit =
      contracts::parameter(services_.epoch(), contracts::ParameterId::pseudonyms_a_day);
  const MutexLock lock(mutex_);
  TRY(const auto before, services_.store.get(kPersonsAsked, CivilDay{day}));
  const std::uint64_t after =
      before.value_or(PersonsAsked{}).value + attempt.question.points.size();
  const std::uint64_t reserve = limit / 100;
  if (is_emergency || reserve == 0 || after <= limit - reserve) {
    put_persons_asked(services_.store, day, after);
    return ok();
  }
  if (attempt.question.points.size() == 1) {
    for (const InstitutionId& one : attempt.asked) limits_[one] = {day, services_.epoch().epoch};
  }
  return fail(Errc::timed_out,
              "this institution has reached today's limit of questions for pseudonyms (parameter "
              "pseudonyms_a_day); the last 1 % is kept for emergencies");
}

Result<void> EvaluatorClient::uncount(const Attempt& attempt, std::uint32_t day) {
  const MutexLock lock(mutex_);
  TRY(const auto counted, services_.store.get(kPersonsAsked, CivilDay{day}));
  if (counted)
    put_persons_asked(services_.store, day, counted->value - attempt.question.points.size());
  return ok();
}

/// The other half is for counters and auditors.
Result<void> EvaluatorClient::count_for_portal(std::size_t persons, std::uint32_t day) {
  const std::uint64_t share =
      contracts::parameter(services_.epoch(), contracts::ParameterId::pseudonyms_a_day) / 2;
  const MutexLock lock(mutex_);
  TRY(const auto before, services_.store.get(kPortalQuestions, CivilDay{day}));
  const std::uint64_t after = before.value_or(PortalQuestions{}).value + persons;
  if (after > share) {
    return fail(Errc::busy,
                "the portal has used its half of pseudonyms_a_day; try again tomorrow, or ask at "
                "a counter");
  }
  Changes changes;
  changes.put(kPortalQuestions, CivilDay{day}, PortalQuestions{after});
  services_.store.commit_later(std::move(changes));
  return ok();
}

/// A node that has just started waits a moment for its connections.
std::set<InstitutionId> EvaluatorClient::reachable(const KeyCalendar& calendar) {
  const auto places_among = [&](const std::set<InstitutionId>& connected) {
    std::vector<InstitutionId> out = calendar.evaluators.places;
    std::erase_if(
        out, [&](const auto& one) { return one != services_.self && !connected.contains(one); });
    return out;
  };
  const auto places = places_among(services_.peers.wait_connected(
      [&](const auto& some) { return places_among(some).size() >= 2; },
      Steady::now() + kConnectWithin));
  return {places.begin(), places.end()};
}

std::uint8_t EvaluatorClient::doubtful_parts(const KeyCalendar& calendar,
                                             const std::set<InstitutionId>& asked) {
  unsigned out = 0;
  const MutexLock lock(mutex_);
  for (const InstitutionId& one : calendar.evaluators.places) {
    if (asked.contains(one) && doubted_[one] < Steady::now()) continue;
    for (unsigned part = 0; part < contracts::kEvaluators; ++part) {
      if (calendar.holds(one, part)) out |= 1U << part;
    }
  }
  return static_cast<std::uint8_t>(out);
}

void EvaluatorClient::exchange(Attempt& attempt, std::uint8_t proved) {
  const EvaluateRequest request{{}, {}, services_.chain.height(), attempt.question, proved};
  const bool is_first = attempt.answered.empty();
  const auto more = kMoreEachProduct * static_cast<std::int64_t>(attempt.question.products());
  std::set<InstitutionId> others = attempt.asked;
  // The own evaluator answers on this thread, so that other institutions cannot delay it.
  bool asks_own = others.erase(services_.self) > 0;
  auto replies = services_.peers.call_each(
      kEvaluateCall, others, request,
      kEvaluateCall.timeout_ms + static_cast<std::uint64_t>(2 * more.count()));
  ++open_questions_;
  const std::experimental::scope_exit closed([this] { --open_questions_; });
  auto deadline = Steady::time_point::max();
  while (attempt.checked.open_parts() != 0) {
    std::optional<Reply> next = std::exchange(asks_own, false)
                                    ? Reply(services_.self, own_.answer(services_.self, request))
                                    : replies.next(deadline);
    if (!next) break;
    note_limit(attempt.question, *next);
    auto& [from, reply] = *next;
    if (reply.refusal != EvaluatorRefusal::none || reply.answer.evaluator != from ||
        !is_signed(services_, attempt.question, reply.answer)) {
      attempt.refusals[from] = reply.refusal;
      continue;
    }
    attempt.checked.add(std::move(reply.answer));
    attempt.answered.insert(from);
    if (is_first && attempt.answered.size() == 2)
      deadline = Steady::now() + kLastWithin + more + kMoreEachQuestion * (open_questions_ - 1);
  }
}

void EvaluatorClient::doubt(const InstitutionId& evaluator) {
  const MutexLock lock(mutex_);
  doubted_[evaluator] = Steady::now() + kDoubtFor;
}

/// The refusal of a long list, or of what has a limit of its own, stops no discharge.
void EvaluatorClient::note_limit(const BlindQuestion& question, const Reply& reply) {
  if (!is_about_patients(question, services_.self)) return;
  const std::pair now{services_.pseudonyms.today(), services_.epoch().epoch};
  const EvaluatorRefusal refusal = reply.second.refusal;
  const MutexLock lock(mutex_);
  if (refusal == EvaluatorRefusal::over_limit && question.points.size() == 1) {
    limits_[reply.first] = now;
  }
  if (refusal == EvaluatorRefusal::none) limits_.erase(reply.first);
}

std::set<InstitutionId> EvaluatorClient::at_limit() {
  const std::pair now{services_.pseudonyms.today(), services_.epoch().epoch};
  std::set<InstitutionId> out;
  const MutexLock lock(mutex_);
  for (const auto& [evaluator, refused] : limits_) {
    if (refused == now) out.insert(evaluator);
  }
  return out;
}

/// Keeps the first wrong answer of each evaluator and day.
void EvaluatorClient::note_wrong(const Attempt& attempt) {
  for (const SignedAnswer& answer : attempt.checked.answers()) {
    if (!attempt.checked.is_wrong(answer)) continue;
    doubt(answer.evaluator);
    const std::pair key{CivilDay{services_.pseudonyms.today()}, answer.evaluator};
    if (services_.store.has(kWrongAnswers, key)) continue;
    services_.store.put(kWrongAnswers, key,
                        {{}, services_.clock(), attempt.question, attempt.checked.answers()});
    spdlog::error("the key holder {} gave a wrong answer",
                  institution_name(services_.state(), answer.evaluator));
  }
}

Error EvaluatorClient::failure(const KeyCalendar& calendar, const Attempt& attempt) const {
  std::map<InstitutionId, std::string> causes;
  for (const InstitutionId& one : calendar.evaluators.places) {
    if (!attempt.answered.contains(one)) causes[one] = "does not answer";
  }
  for (const auto& [one, refusal] : attempt.refusals) causes[one] = refusal_words(refusal);
  for (const SignedAnswer& answer : attempt.checked.answers()) {
    if (attempt.checked.is_wrong(answer)) causes[answer.evaluator] = "gives wrong answers";
  }
  std::string text = "pseudonyms need two of the three key holders";
  for (const auto& [one, cause] : causes) {
    text += "; " + institution_name(services_.state(), one) + " " + cause;
  }
  return fail(Errc::timed_out, std::move(text));
}

}  // namespace baolian::node
