#include "node/persons/pseudonyms/pseudonym_agent.h"

#include <spdlog/spdlog.h>

#include "core/clock.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

using Institutions = std::set<InstitutionId>;

constexpr std::size_t kKeyMessagesAtOnce = 2;
constexpr std::uint64_t kKeysWithinMs = 10'000;
constexpr std::uint32_t kJuly = 6;
constexpr std::uint32_t kWarnedDays = 7;

Institutions late_evaluators(const KeyCalendar& calendar, std::uint32_t today) {
  Institutions out;
  for (const std::uint32_t keys : owed_keys(calendar, today, kJuly)) {
    const auto* row = calendar.row(keys);
    for (unsigned place = 0; place < contracts::kEvaluators; ++place) {
      const bool is_done = row != nullptr && (row->confirmed >> place & 1) != 0;
      if (!is_done) out.insert(calendar.evaluators.places[place]);
    }
  }
  return out;
}

Institutions wrong_evaluators(const Services& services, const Institutions& evaluators) {
  Institutions out;
  const std::pair since{CivilDay{services.pseudonyms.today() - kWarnedDays}, InstitutionId()};
  (void)services.store.find_key(kWrongAnswers, since, [&](const auto& key) {
    if (evaluators.contains(key.second)) out.insert(key.second);
    return false;
  });
  return out;
}

Institutions refused_today(const Services& services) {
  Institutions out;
  const auto rows = services.store.scan_of(kQuestionCounts, {services.pseudonyms.today()});
  if (!rows) return out;
  for (const auto& [key, counts] : *rows) {
    if (counts.refused > 0) out.insert(key.second);
  }
  return out;
}

}  // namespace

PseudonymAgent::PseudonymAgent(const Services& services, Reconciler& reconciler, Peers& peers,
                               SetProblem set_problem)
    : services_(services),
      set_problem_(std::move(set_problem)),
      evaluator_(services),
      client_(services, evaluator_),
      pseudonyms_(services, std::bind_front(&EvaluatorClient::ask, &client_)),
      parts_(services),
      keys_(reconciler,
            {.name = "pseudonym_keys", .from = StartPhase::recovered, .in_upgrade_mode = true},
            [this] { return reconcile(); }) {
  peers.serve(kEvaluateCall, std::bind_front(&PseudonymAgent::answer, this));
  peers.listen<KeyPartRequest>(any_institution, std::bind_front(&KeyParts::on_request, &parts_),
                               kKeyMessagesAtOnce);
  peers.listen<KeyPartReply>(any_institution, std::bind_front(&KeyParts::on_reply, &parts_),
                             kKeyMessagesAtOnce);
}

Served<EvaluateReply> PseudonymAgent::answer(const InstitutionId& from,
                                             const EvaluateRequest& request, bool is_last) {
  // Nobody waits for a late answer, and it would count against the limit.
  if (is_last) return {};
  const bool is_behind = request.height > services_.chain.height();
  EvaluateReply reply = evaluator_.answer(from, request);
  if (reply.refusal == EvaluatorRefusal::lacks_keys && is_behind) return request.height;
  return reply;
}

Next PseudonymAgent::reconcile() {
  const std::size_t before = std::exchange(lacking_parts_, parts_.work());
  if (before > 0 && lacking_parts_ == 0) spdlog::info("this key holder has all its key parts");
  const bool is_open =
      lacking_parts_ > 0 || !owed_keys(*pseudonyms_.calendar(), pseudonyms_.today()).empty();
  if (!is_open || !settled_at_ms_) settled_at_ms_ = steady_ms();
  const bool is_stuck = steady_ms() > *settled_at_ms_ + kKeysWithinMs;
  report_problems(lacking_parts_, is_stuck);
  pseudonyms_.work();
  if (!is_open) return Next::within(1'000);
  return Next::retry(lacking_parts_ > 0 ? "this key holder lacks key parts"
                                        : "the key holders have not published all keys",
                     services_.clock() + (is_stuck ? 1'000U : 100U));
}

void PseudonymAgent::report_problems(std::size_t lacking_parts, bool is_stuck) const {
  const auto calendar = pseudonyms_.calendar();
  const auto& places = calendar->evaluators.places;
  const Institutions evaluators(places.begin(), places.end());
  const auto warn = [&](const char* subject, bool holds, std::string text) {
    set_problem_(subject, holds ? std::optional(std::move(text)) : std::nullopt);
  };
  const auto name = [&](const char* subject, const Institutions& some, std::string text) {
    for (const InstitutionId& one : some) {
      text += (one == *some.begin() ? ": " : ", ") + institution_name(services_.state(), one);
    }
    warn(subject, !some.empty(), std::move(text));
  };
  warn("no key holders", places.empty(),
       "the network has no key holders, so it still uses the old pseudonym keys and reports no "
       "accesses: `baolian gov upgrade`, or on version 4 `gov propose --evaluators A,B,C`");
  warn("few key holders", evaluators.size() < places.size(),
       "one institution has several key holder places and can name all persons: use this "
       "network for trials only");
  warn("key parts", is_stuck && lacking_parts > 0,
       "this key holder lacks key parts and answers no question about them. It gets them when both "
       "other key holders run. If they do, restore its newest backup with `baolian restore "
       "--missing`");
  name("pseudonym keys",
       is_stuck ? late_evaluators(*calendar, pseudonyms_.today()) : Institutions(),
       "new pseudonym keys are overdue. All three key holders must run, or a vote must replace "
       "one. A key holder also waits while the next one withholds its part. Check values are "
       "missing from");
  name("wrong answers", wrong_evaluators(services_, evaluators),
       "a key holder gave wrong answers, which this node did not use. `baolian audit pseudonyms` "
       "has the evidence for a vote against");
  name("refused questions", refused_today(services_),
       "this key holder refused questions for pseudonyms today (`baolian audit pseudonyms`). "
       "Somebody may be trying numbers at");
}

std::map<InstitutionId, std::string_view> PseudonymAgent::unable_evaluators() {
  std::map<InstitutionId, std::string_view> out;
  for (const InstitutionId& one : client_.at_limit()) {
    out[one] = "this institution has reached today's limit of questions, pseudonyms_a_day";
  }
  for (const InstitutionId& one : parts_.lacking_evaluators()) out[one] = "lacks key parts";
  return out;
}

}  // namespace baolian::node
