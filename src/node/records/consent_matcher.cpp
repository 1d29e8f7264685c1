#include "node/records/consent_matcher.h"

#include "contracts/consent/consent.h"
#include "core/clock.h"
#include "crypto/random.h"
#include "node/base/attested_consents.h"
#include "node/pseudonyms/pseudonyms.h"
#include "node/store/tables.h"

namespace baolian::node {
namespace {

constexpr std::uint64_t kSamePersonMs = 8'000;

bool serves_patients(const Services& services, const InstitutionId& id) {
  const auto one = services.members().institution(id);
  return one && may_ask(*one, {KeyUse::person, kCare, contracts::kFoundingKeys});
}

Salt name_of_visit(const Services& services, const contracts::SubjectId& visit) {
  return services.keys.keyed_hash("consents of visit", encode(visit));
}

PersonScope care_until_today(const Services& services) {
  return {.audience = kCare, .last_day = services.pseudonyms.today()};
}

}  // namespace

void ConsentMatcher::stop() {
  {
    const MutexLock lock(mutex_);
    stopping_ = true;
  }
  comparing_.close();
}

Subjects ConsentMatcher::known(const contracts::SubjectId& visit) const {
  if (!services_.rules().has_evaluators) return {visit};
  const auto row = services_.store.find(kConsentsOfVisits, name_of_visit(services_, visit));
  Subjects out = row ? row->subjects : Subjects();
  if (std::ranges::count(out, visit) == 0) out.insert(out.begin(), visit);
  return out;
}

std::vector<SamePersonReply> ConsentMatcher::ask_each(const std::set<InstitutionId>& some,
                                                      const RecordId& record,
                                                      const InstitutionId& grantee) {
  const std::set<InstitutionId> connected = connected_();
  std::vector<SamePersonReply> out;
  std::vector<RequestId> sent;
  for (const InstitutionId& one : some) {
    const SamePersonRequest request{
        {}, crypto::random_id<RequestId>(), services_.chain.certified_height(), record, grantee};
    if (one == services_.self) {
      out.push_back(answer(one, request));
    } else if (connected.contains(one)) {
      asking_.expect(request.request, one);
      services_.send(one, encode(request));
      sent.push_back(request.request);
    }
  }
  const Stopwatch watch;
  for (const RequestId& request : sent) {
    auto reply = asking_.wait(request, kSamePersonMs - std::min(kSamePersonMs, watch.ms()));
    if (reply) out.push_back(*std::move(reply));
  }
  return out;
}

Result<void> ConsentMatcher::ask(const RecordId& id, const contracts::RecordState& record) {
  if (!record.subject || !services_.pseudonyms.are_evaluated()) return ok();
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
  ConsentSubjects all;
  for (const SamePersonReply& reply : replies) {
    const Subjects& found = reply.found.subjects;
    const std::size_t share = std::min(found.size(), ConsentSubjects::kMax / replies.size());
    std::ranges::copy(std::span(found).last(share), std::back_inserter(all.subjects));
  }
  if (!all.subjects.empty()) {
    services_.store.put(kConsentsOfVisits, name_of_visit(services_, *record.subject), all);
  }
  if (replies.size() == asked.size() &&
      std::ranges::all_of(replies, &SamePersonReply::is_complete)) {
    return ok();
  }
  return fail(Errc::timed_out,
              "the custodian, an attestor or the evaluators do not answer, so a consent of this "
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
  const auto person = services_.pseudonyms.find_for(from, *number, care_until_today(services_));
  out.knows_person = true;
  out.is_complete = person.has_value();
  Subjects& found = out.found.subjects;
  for (const contracts::SubjectId& subject :
       services_.pseudonyms.with_consents(person ? *person : services_.pseudonyms.known(*number))) {
    bool has_consent = false;
    services_.consents.for_each(subject, [&](const contracts::ConsentState& consent) {
      has_consent = has_consent || consent.terms.grantee == request.grantee;
    });
    if (has_consent && subject.is_care()) found.push_back(subject);
    if (found.size() > ConsentSubjects::kMax) found.erase(found.begin());
  }
  return out;
}

std::optional<bool> ConsentMatcher::compare(const RecordId& record,
                                            const contracts::SubjectId& visit,
                                            const contracts::ConsentState& consent) {
  {
    const MutexLock lock(mutex_);
    if (stopping_) return std::nullopt;
  }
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
  comparing_.post([this, key, reader = grant.reader, visit = *record->subject, consent] {
    const std::optional<bool> verdict = compare(key.first, visit, *consent);
    const MutexLock later(mutex_);
    verdicts_[reader][key] = verdict;
    if (!verdict) verdicts_[reader].erase(key);
  });
  return std::nullopt;
}

std::optional<Height> ConsentMatcher::on_request(const InstitutionId& from, BytesView message) {
  const auto request = decode<SamePersonRequest>(message);
  if (!request) return std::nullopt;
  if (request->height > services_.chain.certified_height()) return request->height;
  services_.send(from, encode(answer(from, *request)));
  return std::nullopt;
}

void ConsentMatcher::on_reply(const InstitutionId& from, BytesView message) {
  if (auto reply = decode<SamePersonReply>(message)) asking_.answer(from, *std::move(reply));
}

}  // namespace baolian::node
