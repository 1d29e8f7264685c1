#include "node/audit/person/inquiry_desk.h"

#include <algorithm>

#include "contracts/operations.h"
#include "crypto/oprf.h"
#include "formats/access_log/log_time.h"
#include "node/audit/person_accesses.h"
#include "node/claims/common/claim_index.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/records/reports/kept_logs.h"
#include "node/runtime/tables/person_groups.h"

namespace baolian::node {
namespace {

/// The chain says until when a log is complete, but a late or corrected line is reported later.
Result<bool> has_late_accesses(const Services& services, const InquiryScope& scope) {
  TRY(const auto systems, services.store.scan(kLogSystems, std::nullopt, LocalStore::kAllRows));
  for (const auto& [id, system] : systems) {
    const auto first = part_key(
        id, TimeMs{scope.from.value - std::min(scope.from.value, access_log::kHourMs - 1)});
    TRY(const auto queued, services.store.keys(kQueuedLogParts, first, 1));
    if (!queued.empty() && queued.front().first == id &&
        hour_of(queued.front()) < std::min(scope.to, system.reported.complete_until)) {
      return true;
    }
  }
  return false;
}

/// One question of a phone serves for ten minutes.
constexpr std::uint64_t kInquiryMs = 900'000;

bool is_recorded_inquiry(const ledger::Chain& chain, const InstitutionId& from,
                         const InquiryScope& scope) {
  const auto leaves = chain.shared_leaves(scope.height);
  const auto header = chain.header(scope.height);
  if (!leaves || !header || scope.leaf >= leaves->size()) return false;
  const auto operation = decode<ledger::Operation>((*leaves)[scope.leaf].operation);
  const auto receipt = decode<ledger::Receipt>((*leaves)[scope.leaf].receipt);
  if (!operation || !receipt || receipt->status != ledger::ReceiptStatus::applied) return false;
  const auto asked = contracts::content_of<contracts::RecordsList>(*operation);
  return asked && asked->originator.institution == from &&
         scope.to <= header->timestamp + kInquiryMs;
}

/// The asking node searches its own bills itself.
bool states_bills_to(const Services& services, const InstitutionId& asker) {
  return asker != services.self && services.pseudonyms.can_derive(kCare);
}

}  // namespace

bool is_active_authority(const Services& services, const InstitutionId& id) {
  return is_authority(services, id) && active_institution(services, id);
}

template <typename Request, typename Reply>
void InquiryDesk::serve(const Call<Request, Reply>& call) {
  services_.peers.serve(call,
                        [this](const InstitutionId& from, const Request& request) -> Served<Reply> {
                          if (request.scope.height > services_.chain.certified_height())
                            return request.scope.height;
                          if (!is_recorded_inquiry(services_.chain, from, request.scope) ||
                              !index_.wait_for_records(std::chrono::seconds(3))) {
                            return Reply{};
                          }
                          Result<Reply> reply = this->answer(from, request);
                          return reply ? *std::move(reply) : Reply{};
                        });
}

InquiryDesk::InquiryDesk(const Services& services, const ClaimIndex& index)
    : services_(services), index_(index) {
  serve(kPersonListCall);
  serve(kPersonAnswerCall);
}

Result<PersonListReply> InquiryDesk::answer(const InstitutionId& from,
                                            const PersonListRequest& request) {
  PersonListReply out{.is_answered = true};
  std::set<std::string> persons;
  if (states_bills_to(services_, from)) {
    TRY(persons, persons_with_stated_bills(services_, request.group));
    TRY(out.bills, stated_bills(services_, {}, {}));
  }
  TRY(const auto asked, questions_.find(request.group, request.scope.from, request.scope.to));
  out.has_lost_questions = asked.has_lost;
  out.log_gaps.has_unlinked_looks = asked.has_unlinked_looks;
  TRY(out.log_gaps.has_late_accesses, has_late_accesses(services_, request.scope));
  for (const auto& one : asked.by_person) persons.insert(one.first);
  if (persons.size() > PersonListReply::kPersonsMax) return PersonListReply{};
  // An evaluation divides by its key, and a blinding multiplies.
  const std::vector key = {crypto::new_blinding()};
  TRY(const auto inverse, crypto::oprf::invert(key));
  TRY(const auto evaluated, crypto::oprf::evaluate_sums(key, 1, {&request.blinded, 1}));
  out.evaluated = evaluated.front();
  for (const std::string& number : persons) {
    TRY(out.persons.emplace_back(), crypto::oprf::blind(as_bytes(number), inverse.front()));
  }
  std::ranges::sort(out.persons);
  return out;
}

Result<PersonAnswerReply> InquiryDesk::answer(const InstitutionId& from,
                                              const PersonAnswerRequest& request) {
  PersonAnswerReply out{.is_answered = true};
  const std::uint16_t group = group_of_person(request.number);
  if (states_bills_to(services_, from)) {
    TRY(const auto persons, persons_with_stated_bills(services_, group));
    RecordsOfVisits records;
    if (persons.contains(request.number)) {
      TRY(const Person person,
          services_.pseudonyms.find_for(from, request.number, {.audience = kCare}));
      TRY(records, records_of_visits(services_, person));
    }
    TRY(out.bills, stated_bills(services_, records, request.number));
  }
  TRY(auto asked, questions_.find(group, request.scope.from, request.scope.to));
  out.questions = std::move(asked.by_person[request.number]);
  out.has_more = out.questions.size() > PersonAnswerReply::kQuestionsMax;
  if (out.has_more) out.questions.resize(PersonAnswerReply::kQuestionsMax);
  return out;
}

}  // namespace baolian::node
