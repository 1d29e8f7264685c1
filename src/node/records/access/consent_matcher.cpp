#include "node/records/access/consent_matcher.h"

#include "contracts/consent/consent.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/runtime/base/attested_consents.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

bool serves_patients(const Services& services, const InstitutionId& id) {
  const auto one = services.members().institution(id);
  return one && may_ask(*one, {KeyUse::person, kCare, contracts::kFoundingKeys});
}

/// One custodian's word must not count for the records of another.
Salt name_of_visit(const Services& services, const contracts::RecordState& record) {
  Bytes both = encode(*record.subject);
  append(both, record.custodian.view());
  return services.keys.keyed_hash("consents of visit", both);
}

PersonScope care_until_today(const Services& services) {
  return {.audience = kCare, .last_day = services.pseudonyms.today()};
}

}  // namespace

ConsentMatcher::ConsentMatcher(const Services& services)
    : services_(services),
      comparisons_(
          services.reconciler, {.name = "consent_checks", .concurrency = 4},
          [](const auto&) { return KeyPage<Comparison>(); },
          std::bind_front(&ConsentMatcher::reconcile, this)) {
  const auto handler = [this](const InstitutionId& from,
                              const SamePersonRequest& request) -> Served<SamePersonReply> {
    if (request.height > services_.chain.certified_height()) return request.height;
    return answer(from, request);
  };
  services.peers.serve(kSamePersonCall, handler);
}

Subjects ConsentMatcher::linked(const contracts::RecordState& record) const {
  const auto row =
      or_throw(services_.store.get(kConsentsOfVisits, name_of_visit(services_, record)));
  return row ? row->subjects : Subjects{*record.subject};
}

void ConsentMatcher::link(const contracts::RecordState& record,
                          const contracts::SubjectId& subject) const {
  Subjects all = linked(record);
  if (std::ranges::count(all, subject) > 0) return;
  if (all.size() == ConsentSubjects::kMax) all.erase(all.begin() + 1);
  all.push_back(subject);
  services_.store.put(kConsentsOfVisits, name_of_visit(services_, record), {{}, std::move(all)});
}

std::vector<SamePersonReply> ConsentMatcher::ask_each(std::set<InstitutionId> some,
                                                      const RecordId& record,
                                                      const InstitutionId& grantee) {
  const SamePersonRequest request{{}, {}, services_.chain.certified_height(), record, grantee};
  // This node answers on the calling thread, so that other institutions cannot delay it.
  const bool asks_own = some.erase(services_.self) > 0;
  auto replies = services_.peers.call_each(kSamePersonCall, some, request);
  std::vector<SamePersonReply> out;
  if (asks_own) out.push_back(answer(services_.self, request));
  while (auto reply = replies.next()) out.push_back(std::move(reply->second));
  return out;
}

Result<void> ConsentMatcher::ask(const RecordId& id, const contracts::RecordState& record,
                                 Subjects& found) {
  if (!services_.pseudonyms.are_evaluated()) return ok();
  if (!serves_patients(services_, services_.self)) return ok();
  std::set<InstitutionId> asked = {record.custodian};
  std::vector<SamePersonReply> replies = ask_each(asked, id, services_.self);
  const bool is_old = services_.pseudonyms.calendar()->has_old_keys && !replies.empty() &&
                      !replies.front().knows_person;
  if (is_old) {
    for (const ledger::Institution& one : services_.members().institutions()) {
      if (program_of_node(one, {ledger::Role::attestor}) != nullptr) asked.insert(one.id);
    }
    replies = ask_each(asked, id, services_.self);
  }
  for (const SamePersonReply& reply : replies) {
    std::ranges::copy(reply.found.subjects, std::back_inserter(found));
  }
  if (replies.size() == asked.size() &&
      std::ranges::all_of(replies, &SamePersonReply::is_complete)) {
    return ok();
  }
  return fail(Errc::timed_out,
              "the custodian, an attestor or the key holders do not answer, so a consent of this "
              "person may not have been found; try again later");
}

SamePersonReply ConsentMatcher::answer(const InstitutionId& from,
                                       const SamePersonRequest& request) const {
  SamePersonReply out{{}, request.request, false, true, {}};
  const auto record = contracts::find_record(services_.state(), request.record);
  if (!record || !record->subject || !serves_patients(services_, from)) return out;
  if (from != request.grantee && from != record->custodian) return out;
  const auto number = services_.pseudonyms.remembered(*record->subject);
  if (!number) return out;
  // Anybody can register a record under a visit's pseudonym, and would learn the other visits.
  const auto old = services_.subjects.subject(kCare, *number);
  if (record->custodian != services_.self && !(old && *old == *record->subject)) return out;
  Person person = services_.pseudonyms.known(*number, care_until_today(services_));
  // Another custodian can have registered its record under the old pseudonym of any number.
  if (!person.is_complete || record->custodian != services_.self) {
    auto whole = services_.pseudonyms.find_for(from, *number, care_until_today(services_));
    if (!whole && record->custodian != services_.self)
      return {{}, request.request, true, false, {}};
    if (whole) person = *std::move(whole);
  }
  out.knows_person = true;
  out.is_complete = person.is_complete;
  Subjects& found = out.found.subjects;
  const TimeMs now = services_.chain.header(services_.chain.height())->timestamp;
  for (const contracts::SubjectId& subject : services_.pseudonyms.with_consents(person)) {
    bool has_consent = false;
    // An ended consent gives no right to learn which records are the person's.
    services_.consents.for_each(subject, [&](const contracts::ConsentState& consent) {
      has_consent |= consent.terms.grantee == request.grantee && is_effective(consent, now) &&
                     std::ranges::count(consent.terms.classes, record->record_class) > 0;
    });
    if (has_consent && subject.is_care()) found.push_back(subject);
    if (found.size() > ConsentSubjects::kMax) found.erase(found.begin());
  }
  return out;
}

std::optional<bool> ConsentMatcher::compare(const RecordId& record,
                                            const contracts::SubjectId& visit,
                                            const contracts::ConsentState& consent) {
  const contracts::ConsentTerms& terms = consent.terms;
  if (const auto number = services_.pseudonyms.remembered(visit)) {
    const auto person =
        services_.pseudonyms.find_for(terms.grantee, *number, care_until_today(services_));
    return person ? std::optional(person->has(terms.subject)) : std::nullopt;
  }
  if (!services_.pseudonyms.calendar()->has_old_keys || consent.attested_by.is_zero()) return false;
  const auto replies = ask_each({consent.attested_by}, record, terms.grantee);
  if (replies.empty()) return std::nullopt;
  if (std::ranges::count(replies.front().found.subjects, terms.subject) > 0) return true;
  return replies.front().is_complete ? std::optional(false) : std::nullopt;
}

std::optional<bool> ConsentMatcher::is_same_person(const contracts::GrantState& grant) {
  constexpr std::size_t kVerdictsMax = 1'000;
  constexpr std::ptrdiff_t kComparedAtOnce = 2;
  if (grant.basis.kind != contracts::BasisKind::consent) return true;
  const std::pair key{grant.record.record, contracts::id_cast<ConsentId>(grant.basis.id)};
  const auto record = contracts::find_record(services_.state(), key.first);
  const auto consent = contracts::find_consent(services_.state(), key.second);
  if (!record || !record->subject || !consent) return false;
  if (consent->terms.subject == record->subject) return true;
  if (const auto number = services_.pseudonyms.remembered(*record->subject)) {
    const Person person = services_.pseudonyms.known(*number, care_until_today(services_));
    if (person.has(consent->terms.subject)) return true;
    if (person.is_complete) return false;
  }
  const MutexLock lock(mutex_);
  auto& verdicts = verdicts_[grant.reader];
  if (const auto found = verdicts.find(key); found != verdicts.end()) return found->second;
  const auto is_open = [](const auto& one) { return !one.second.has_value(); };
  if (std::ranges::count_if(verdicts, is_open) >= kComparedAtOnce) return std::nullopt;
  if (verdicts.size() >= kVerdictsMax) std::erase_if(verdicts, std::not_fn(is_open));
  verdicts[key] = std::nullopt;
  comparisons_.enqueue({grant.reader, key});
  return std::nullopt;
}

Next ConsentMatcher::reconcile(const Comparison& comparison) {
  const auto& [reader, key] = comparison;
  const auto record = contracts::find_record(services_.state(), key.first);
  const auto consent = contracts::find_consent(services_.state(), key.second);
  std::optional<bool> verdict;
  if (record && record->subject && consent)
    verdict = compare(key.first, *record->subject, *consent);
  const MutexLock lock(mutex_);
  verdicts_[reader][key] = verdict;
  if (!verdict) verdicts_[reader].erase(key);
  return Next::done();
}

}  // namespace baolian::node
