#include "node/persons/pseudonyms/evaluator_client.h"

#include <spdlog/spdlog.h>

#include "crypto/random.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

constexpr auto kAnswerWithin = std::chrono::seconds(5);
/// How long the last evaluator may take after the others. Proofs cost more than a short wait.
constexpr auto kLastWithin = std::chrono::milliseconds(200);
constexpr auto kMoreEachProduct = std::chrono::milliseconds(3);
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
  exchange(attempt, doubtful_parts(*calendar, attempt.asked));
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

/// A node that has just started waits a moment for its connections.
std::set<InstitutionId> EvaluatorClient::reachable(const KeyCalendar& calendar) {
  for (const auto deadline = Steady::now() + kConnectWithin;;) {
    const std::set<InstitutionId> connected = ports_.connected();
    std::vector<InstitutionId> places = calendar.evaluators.places;
    std::erase_if(
        places, [&](const auto& one) { return one != services_.self && !connected.contains(one); });
    const MutexLock lock(mutex_);
    if (places.size() >= 2 || stopping_ || Steady::now() > deadline) {
      return {places.begin(), places.end()};
    }
    arrived_.wait_until(mutex_, Steady::now() + std::chrono::milliseconds(20));
  }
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
  const EvaluateRequest request{
      {}, crypto::random_id<RequestId>(), services_.chain.height(), attempt.question, proved};
  const bool is_first = attempt.answered.empty();
  {
    const MutexLock lock(mutex_);
    inboxes_[request.request].awaited = attempt.asked;
  }
  for (const InstitutionId& one : attempt.asked) {
    if (one != services_.self) services_.send(one, encode(request));
  }
  if (attempt.asked.contains(services_.self)) {
    on_reply(services_.self, encode(ports_.own_evaluator(request)));
  }
  const auto more = kMoreEachProduct * static_cast<std::int64_t>(attempt.question.products());
  auto deadline = Steady::now() + kAnswerWithin + more;
  while (attempt.checked.open_parts() != 0) {
    auto next = next_reply(request.request, deadline);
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
    if (is_first && attempt.answered.size() == 2) deadline = Steady::now() + kLastWithin + more;
  }
  const MutexLock lock(mutex_);
  inboxes_.erase(request.request);
}

std::optional<EvaluatorClient::Reply> EvaluatorClient::next_reply(const RequestId& request,
                                                                  Steady::time_point deadline) {
  const MutexLock lock(mutex_);
  Inbox& inbox = inboxes_[request];
  while (inbox.replies.empty()) {
    if (inbox.awaited.empty() || stopping_ || Steady::now() >= deadline) return std::nullopt;
    arrived_.wait_until(mutex_, deadline);
  }
  Reply out = std::move(inbox.replies.front());
  inbox.replies.pop_front();
  return out;
}

void EvaluatorClient::on_reply(const InstitutionId& from, BytesView message) {
  auto reply = decode<EvaluateReply>(message);
  if (!reply) return;
  const MutexLock lock(mutex_);
  const auto inbox = inboxes_.find(reply->request);
  if (inbox == inboxes_.end() || inbox->second.awaited.erase(from) == 0) return;
  inbox->second.replies.emplace_back(from, *std::move(reply));
  arrived_.notify_all();
}

void EvaluatorClient::stop() {
  const MutexLock lock(mutex_);
  stopping_ = true;
  arrived_.notify_all();
}

void EvaluatorClient::doubt(const InstitutionId& evaluator) {
  const MutexLock lock(mutex_);
  doubted_[evaluator] = Steady::now() + kDoubtFor;
}

/// The refusal of a long list, or of what has a limit of its own, stops no discharge.
void EvaluatorClient::note_limit(const BlindQuestion& question, const Reply& reply) {
  const bool is_of_patients = std::ranges::any_of(question.keys, [&](const KeyName& key) {
    return key.use == KeyUse::person && key.audience != services_.self;
  });
  if (!is_of_patients) return;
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
    spdlog::error("the evaluator {} gave a wrong answer",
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
  std::string text = "pseudonyms need two of the three evaluators";
  for (const auto& [one, cause] : causes) {
    text += "; " + institution_name(services_.state(), one) + " " + cause;
  }
  return fail(Errc::timed_out, std::move(text));
}

}  // namespace baolian::node
