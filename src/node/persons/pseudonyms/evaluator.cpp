#include "node/persons/pseudonyms/evaluator.h"

#include "contracts/calendar.h"
#include "contracts/events.h"
#include "contracts/membership/membership.h"
#include "contracts/parameters.h"
#include "crypto/hash.h"
#include "node/persons/pseudonyms/key_parts.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

bool is_allowed(const Services& services, const InstitutionId& from,
                const BlindQuestion& question) {
  const auto asker = services.members().institution(from);
  const auto is_of_chain = [&](const KeyName& key) {
    return key.audience.is_zero() || contracts::find_institution(services.state(), key.audience);
  };
  const auto& keys = question.keys;
  return asker && contracts::may_act(contracts::standing_of(services.state(), from)) &&
         question.products() <= BlindQuestion::kProductsMax &&
         std::ranges::adjacent_find(keys, std::greater_equal<>()) == keys.end() &&
         std::ranges::all_of(keys, [&](const KeyName& key) {
           return key.use == keys.front().use && may_ask(*asker, key) && is_of_chain(key);
         });
}

/// The count to which a question belongs, and its limit.
std::pair<std::uint64_t*, std::uint64_t> count_of(const Services& services,
                                                  const InstitutionId& from,
                                                  const BlindQuestion& question,
                                                  QuestionCounts& counts) {
  const auto limit = [&](contracts::ParameterId id) {
    return std::min<std::uint64_t>(contracts::parameter(services.epoch(), id), UINT32_MAX);
  };
  const std::uint64_t a_day = limit(contracts::ParameterId::pseudonyms_a_day);
  const KeyUse use = question.keys.front().use;
  if (use == KeyUse::tags) return {&counts.tags, a_day * kTagsForEachPerson};
  if (use == KeyUse::access) return {&counts.accesses, a_day};
  if (std::ranges::any_of(question.keys, [&](const auto& key) { return key.audience != from; })) {
    return {&counts.persons, a_day};
  }
  return {&counts.customers, limit(contracts::ParameterId::pseudonyms_ahead) + counts.enrolled};
}

void put_counts(const Services& services, const std::pair<CivilDay, InstitutionId>& key,
                const QuestionCounts& counts) {
  Changes changes;
  changes.put(kQuestionCounts, key, counts);
  services.store.commit_later(std::move(changes));
}

}  // namespace

EvaluatorRefusal Evaluator::count(const InstitutionId& from, const BlindQuestion& question) {
  constexpr std::size_t kCountedMax = 256;
  const Hash hash = crypto::digest(encode(question));
  const std::pair key{CivilDay{services_.pseudonyms.today()}, from};
  const bool may = is_allowed(services_, from, question);
  const MutexLock lock(mutex_);
  std::deque<Hash>& counted = counted_[from];
  if (may && std::erase(counted, hash) > 0) return EvaluatorRefusal::none;
  // Without the count there is no limit. The asker turns to the other evaluators.
  const auto row = services_.store.get(kQuestionCounts, key);
  if (!row) return EvaluatorRefusal::lacks_keys;
  QuestionCounts counts = row->value_or(QuestionCounts());
  const auto [used, limit] = count_of(services_, from, question, counts);
  const bool is_answered = may && *used + question.points.size() <= limit;
  (is_answered ? *used : counts.refused) += question.points.size();
  put_counts(services_, key, counts);
  if (!is_answered) return may ? EvaluatorRefusal::over_limit : EvaluatorRefusal::not_allowed;
  if (counted.size() == kCountedMax) counted.pop_front();
  counted.push_back(hash);
  return EvaluatorRefusal::none;
}

EvaluateReply Evaluator::answer(const InstitutionId& from, const EvaluateRequest& request) {
  const auto refused = [&](EvaluatorRefusal why) {
    return EvaluateReply{{}, request.request, why, {}};
  };
  const auto calendar = services_.pseudonyms.calendar();
  HeldParts parts;
  for (std::uint8_t part = 0; part < contracts::kEvaluators; ++part) {
    for (const KeyName& key : request.question.keys) {
      if (!calendar->holds(services_.self, part) || parts[part].contains(key.first_day)) continue;
      const auto* row = calendar->row(key.first_day);
      if (row == nullptr || !row->is_complete()) return refused(EvaluatorRefusal::lacks_keys);
      const auto kept = services_.store.get(kKeyParts, row->checks[part]);
      if (!kept || !*kept) return refused(EvaluatorRefusal::lacks_keys);
      parts[part][key.first_day] = (*kept)->scalar;
    }
  }
  if (parts.empty()) return refused(EvaluatorRefusal::lacks_keys);
  EvaluateReply out = refused(count(from, request.question));
  if (out.refusal != EvaluatorRefusal::none) return out;
  auto evaluated = evaluate(*calendar, services_.self, parts, request.question, request.proved);
  if (!evaluated) return refused(EvaluatorRefusal::not_allowed);
  out.answer.parts = *std::move(evaluated);
  out.answer.evaluator = services_.self;
  out.answer.signer = services_.agent_key().public_key();
  out.answer.signature =
      services_.agent_key().sign(out.answer.message(services_.chain.chain_id(), request.question));
  return out;
}

void Evaluator::on_event(const ledger::Event& event, Height height, std::uint32_t leaf) {
  const auto enrolled = contracts::event_as<contracts::Enrolled>(event);
  if (!enrolled) return;
  const auto calendar = services_.pseudonyms.calendar();
  const auto header = services_.chain.header(height);
  if (!header || std::ranges::count(calendar->evaluators.places, services_.self) == 0) return;
  const CivilDay day{contracts::civil_day(header->timestamp, services_.genesis.utc_offset_minutes)};
  const std::pair key{day, enrolled->insurer};
  const MutexLock lock(mutex_);
  const auto row = services_.store.get(kQuestionCounts, key);
  if (!row) return;  // count() answers no question of this day
  QuestionCounts counts = row->value_or(QuestionCounts());
  if (std::pair(height, leaf) <= std::pair(counts.height, counts.leaf)) return;
  counts.enrolled += enrolled->lines;
  counts.height = height;
  counts.leaf = leaf;
  put_counts(services_, key, counts);
}

}  // namespace baolian::node
