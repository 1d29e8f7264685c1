#include "node/audit/person/inquiry.h"

#include <algorithm>
#include <utility>

#include "contracts/membership/network.h"
#include "crypto/oprf.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/records/access/corrected_reports.h"
#include "node/records/access/record_index.h"
#include "node/runtime/tables/person_groups.h"

namespace baolian::node {
namespace {

/// One without a node counts if its members have ever read or asked.
std::set<InstitutionId> institutions_to_ask(const Services& services) {
  std::set<InstitutionId> out = {services.self};
  for (const auto& one : contracts::read_nodes(services.genesis, services.state()))
    out.insert(one.institution);
  for (const InstitutionId& id : all_institutions(services.state())) {
    const auto log = audit::log_of(ledger::LogKind::reads_by_institution, id);
    if (services.chain.log_frontier(log).count > 0) out.insert(id);
  }
  return out;
}

/// An institution cannot say whose the records of others are.
void keep_own_statements(const Services& services, const InstitutionId& from, StatedBills& bills) {
  const auto is_foreign = [&](const RecordId& id) {
    const auto record = contracts::find_record(services.state(), id);
    if (!record || record->custodian == from) return !record;
    return std::ranges::none_of(claims_of_record(services, id), [&](const ClaimId& of) {
      const auto claim = contracts::find_claim(services.state(), of);
      return claim && claim->reporter == from;
    });
  };
  for (auto* list : {&bills.own, &bills.misfiled, &bills.in_doubt, &bills.moved})
    std::erase_if(*list, is_foreign);
}

/// The chain's subject of a record holds, unless the chain shows a correction or reversal.
/// A statement against it neither hides nor adds an access. It becomes a gap.
void doubt_contradictions(const Services& services, const std::string& number, StatedBills& bills) {
  const auto is_of_person = [&](const contracts::SubjectId& subject) {
    const auto person = services.pseudonyms.find(number);
    return person && std::ranges::count(person->possible_visits(), subject) > 0;
  };
  for (auto* list : {&bills.own, &bills.misfiled}) {
    for (const RecordId& id : std::exchange(*list, {})) {
      const auto record = contracts::find_record(services.state(), id);
      const auto subject = record ? record->subject : std::nullopt;
      const bool may_hold = !subject || is_of_reversed_stay(services, id) ||
                            may_be_of_other_person(services, id, subject, InstitutionId{}) ||
                            (list == &bills.own && is_of_person(*subject));
      (may_hold ? *list : bills.in_doubt).push_back(id);
    }
  }
}

v1::ShownQuestion asked_question_row(const Services& services, const InstitutionId& at,
                                     const AskedQuestion& one) {
  v1::ShownQuestion out{.time_ms = one.at,
                        .institution = at,
                        .institution_name = institution_name(services.state(), at),
                        .member = one.member,
                        .topic = std::string(enum_name(one.topic)),
                        .leaf = one.leaf};
  if (const auto member = member_by_id(services.state(), at, one.member)) {
    for (const Role role : member->member.roles) out.roles.emplace_back(enum_name(role));
  }
  if (one.height != Height{}) out.height = one.height;
  if (at == services.self) out.member_name = or_throw(services.store.get(kMemberNames, one.member));
  return out;
}

}  // namespace

Result<Inquiry> ask_all_institutions(const Services& services, const std::string& number,
                                     const OperationOutcome* question,
                                     const audit::Window& window) {
  Inquiry out;
  out.asked = institutions_to_ask(services);
  if (question == nullptr) return out;
  const std::string person = vault::normalize_person_id(number);
  const InquiryScope scope{question->height, question->leaf, window.from, window.to};
  const std::vector blinding = {crypto::new_blinding()};
  TRY(const GroupElement blinded, crypto::oprf::blind(as_bytes(person), blinding.front()));
  auto lists = services.peers.call_each(
      kPersonListCall, out.asked,
      {.scope = scope, .group = group_of_person(person), .blinded = blinded});
  std::set<InstitutionId> concerned;
  while (const auto one = lists.next()) {
    const auto& [from, reply] = *one;
    const auto own = crypto::oprf::evaluate_sums(blinding, 1, {&reply.evaluated, 1});
    if (!reply.is_answered || !own) continue;
    if (reply.has_lost_questions) out.stated_gaps.emplace(from, "questions_lost");
    if (reply.log_gaps.has_late_accesses) out.stated_gaps.emplace(from, "late_accesses");
    if (reply.log_gaps.has_unlinked_looks) out.stated_gaps.emplace(from, "looks_at_log_lines");
    if (std::ranges::count(reply.persons, own->front()) > 0) {
      concerned.insert(from);
    } else {
      out.answers[from].bills = {.is_whole = reply.bills.is_whole,
                                 .in_doubt = reply.bills.in_doubt};
    }
  }
  auto answers =
      services.peers.call_each(kPersonAnswerCall, concerned, {.scope = scope, .number = person});
  while (auto one = answers.next()) {
    if (one->second.is_answered) out.answers.insert(*std::move(one));
  }
  for (auto& [from, reply] : out.answers) {
    keep_own_statements(services, from, reply.bills);
    doubt_contradictions(services, number, reply.bills);
  }
  return out;
}

bool Inquiry::states(std::vector<RecordId> StatedBills::*list, const RecordId& record) const {
  return std::ranges::any_of(answers, [&](const auto& one) {
    return std::ranges::count(one.second.bills.*list, record) > 0;
  });
}

bool Inquiry::knows_person() const {
  // An auditor may type the same wrong number twice.
  const auto is_of_work = [](const AskedQuestion& one) {
    return one.topic != QuestionTopic::audit;
  };
  return std::ranges::any_of(answers, [&](const auto& one) {
    const PersonAnswerReply& reply = one.second;
    return !reply.bills.own.empty() || !reply.bills.misfiled.empty() ||
           std::ranges::any_of(reply.questions, is_of_work);
  });
}

std::optional<v1::InquiryAnswer> Inquiry::answer(const Services& services,
                                                 std::vector<v1::LeftOutRow>& left_out) const {
  if (asked.empty()) return std::nullopt;
  v1::InquiryAnswer out{.institutions = {.asked = asked.size(), .answered = answers.size()}};
  for (const InstitutionId& id : asked) {
    const auto lacks = [&](const char* what) {
      left_out.push_back(audit::left_out_row(services, what, id));
    };
    const auto found = answers.find(id);
    if (found == answers.end()) {
      lacks("no_answer");
      continue;
    }
    const PersonAnswerReply& reply = found->second;
    for (auto [gap, end] = stated_gaps.equal_range(id); gap != end; ++gap) lacks(gap->second);
    if (reply.has_more) lacks("questions_cut");
    if (!reply.bills.in_doubt.empty()) {
      lacks("reversed_bills");
      left_out.back().records = reply.bills.in_doubt;
    }
    for (const AskedQuestion& one : reply.questions)
      out.questions.push_back(asked_question_row(services, id, one));
  }
  std::ranges::stable_sort(out.questions, {}, &v1::ShownQuestion::time_ms);
  return out;
}

}  // namespace baolian::node
