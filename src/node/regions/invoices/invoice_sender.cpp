#include "node/regions/invoices/invoice_sender.h"

#include <algorithm>
#include <functional>

#include "contracts/state_keys.h"
#include "crypto/hash.h"
#include "node/persons/pseudonyms/pseudonyms.h"

namespace baolian::node::invoices {
namespace {

constexpr std::ptrdiff_t kUndecidedOfPersonMax = 30;

/// A tenth of its age, so that a long queue at the office causes few questions.
Next next_question(const Submission& row, TimeMs now) {
  if (!is_undecided(row.status.state)) return Next::within(kSubmissionDayMs);
  const std::uint64_t age = now.value - std::min(now, row.status.sent_at).value;
  return Next::within(std::clamp<std::uint64_t>(age / 10, 2'000, 3'600'000));
}

}  // namespace

bool hands_in_invoices(const Services& services, const InstitutionId& id) {
  using ledger::InstitutionKind;
  const auto one = contracts::find_institution(services.state(), id);
  return one && active_institution(services, id) &&
         (one->is(InstitutionKind::insurer) || one->is(InstitutionKind::medical_insurance));
}

InvoiceSender::InvoiceSender(const Services& services, NotificationOutbox& notices)
    : services_(services),
      notices_(notices),
      submissions_(services.reconciler, {.name = "sent_invoices", .concurrency = 2},
                   std::bind_front(scan_submissions, std::cref(services)),
                   std::bind_front(&InvoiceSender::reconcile, this)) {}

Result<InstitutionId> InvoiceSender::office_for(const std::string& person) const {
  if (!hands_in_invoices(services_, services_.self)) {
    return fail(Errc::not_authorized, "only an insurer or the bureau takes invoices; ask there");
  }
  TRY(const InstitutionId office, named_office(services_));
  TRY(const Person holder, services_.pseudonyms.find(person));
  const auto has_policy = [&](const contracts::SubjectId& subject) {
    const Bytes rows = contracts::keys::subject_policies(subject);
    return !services_.state().scan(rows, rows, 1).empty();
  };
  if (std::ranges::any_of(holder.lasting(), has_policy)) return office;
  return fail(Errc::not_found,
              "this node knows no policy of this person, so it takes no invoice; check the number");
}

Result<InvoiceSender::Submitted> InvoiceSender::submit(const InstitutionId& office,
                                                       const std::string& person,
                                                       const SubmittedFiles& files) {
  const Bytes bytes = encode(files);
  const auto hidden = [&](const Hash& value) {
    return Hash::from(services_.keys.keyed_hash("submission", value.view()).view());
  };
  const auto locked = locks_.lock({crypto::digest(as_bytes(person))});
  Hash id = hidden(crypto::digest({bytes, as_bytes(person)}));
  for (;; id = hidden(id)) {
    TRY(auto earlier, services_.store.get(kSubmissions, id));
    if (!earlier) break;
    std::vector<Submission> rows{*std::move(earlier)};
    // The office may have reversed it since the last question.
    if (rows.front().status.state == SubmissionState::accepted) TRY(refresh(rows));
    if (rows.front().status.state <= SubmissionState::accepted)
      return Submitted{std::move(rows.front()), /*is_repeated=*/true};
  }
  TRY(const auto others, submissions_of(services_, person));
  if (std::ranges::count_if(others, [](const auto& one) {
        return is_undecided(one.status.state);
      }) >= kUndecidedOfPersonMax) {
    return fail(Errc::limit_exceeded,
                "30 invoices of this person wait for the clearing centre; hand in more later");
  }
  Submission row{
      .status = {id, services_.self, services_.clock()}, .person = person, .office = office};
  Changes changes;
  for (std::size_t at = 0; at < bytes.size(); at += kSubmissionPartBytes) {
    changes.put(kSubmissionParts, {id, SubmissionPart{row.parts++}},
                std::string(as_text(bytes).substr(at, kSubmissionPartBytes)));
  }
  put_submission(services_, row, changes);
  services_.store.commit(std::move(changes));
  submissions_.enqueue(id);
  return Submitted{std::move(row)};
}

/// `status`: null if the office does not know the submission, as after a restore.
Result<Submission> InvoiceSender::take_status(const Submission& asked,
                                              const SubmissionStatus* status) {
  const Hash& id = asked.status.id;
  const auto locked = locks_.lock({id});
  TRY(const auto stored, services_.store.get(kSubmissions, id));
  // Another answer may have come meanwhile, and may be the newer one.
  if (!stored || stored->status != asked.status) return stored.value_or(asked);
  if (stored->status.state == SubmissionState::erased) return *stored;
  Submission row = *stored;
  row.office = asked.office;
  if (status != nullptr) {
    row.status = *status;
    row.status.id = id;  // or the office could name another person's row
    row.status.sender = services_.self;
    row.status.sent_at = asked.status.sent_at;
    // The own clock says how long this node keeps the files.
    row.status.decided_at =
        status->state == asked.status.state ? asked.status.decided_at : services_.clock();
  } else if (row.parts > 0 && !is_sent_back(row.status.state)) {
    row.status.state = SubmissionState::sending;
  }
  if (row == *stored) return row;
  if (is_sent_back(row.status.state)) {
    constexpr NoticeKind kKind = NoticeKind::invoice_returned;
    TRY(notices_.post({{},
                       notice_id(kKind, id, 0),
                       kKind,
                       row.person,
                       notice_text(kKind, institution_name(services_.state(), services_.self))}));
  }
  Changes changes;
  row.status.state == SubmissionState::erased ? erase_submission(services_, row, changes)
                                              : put_submission(services_, row, changes);
  services_.store.commit(std::move(changes));
  if (row.status.state == SubmissionState::sending) submissions_.enqueue(id);
  return row;
}

Result<bool> InvoiceSender::refresh(std::vector<Submission>& rows, const std::string& person) {
  const bool asks_for_others = !person.empty() && is_authority(services_);
  std::map<InstitutionId, InvoicesQuestion> questions;
  if (const auto office = named_office(services_); office && asks_for_others)
    questions[*office].person = person;
  for (const Submission& row : rows) {
    std::vector<Hash>& ids = questions[row.office].ids;
    if (ids.size() < kStatusesMax) ids.push_back(row.status.id);
  }
  bool has_answered = true;
  for (const auto& [office, question] : questions) {
    const auto answer = services_.peers.call(kInvoicesCall, office, question);
    has_answered = has_answered && answer;
    if (!answer) continue;
    const std::vector<SubmissionStatus>& all = answer->statuses;
    for (Submission& row : rows) {
      if (!std::ranges::contains(question.ids, row.status.id)) continue;
      const auto found = std::ranges::find(all, row.status.id, &SubmissionStatus::id);
      TRY(row, take_status(row, found != all.end() ? &*found : nullptr));
    }
    for (const SubmissionStatus& one : all) {
      if (one.sender != services_.self) rows.push_back({.status = one, .person = person});
    }
  }
  return has_answered;
}

/// Goes on with the first part that the office lacks. Returns: Errc::timed_out.
Result<Submission> InvoiceSender::send(const Submission& row) {
  for (std::uint32_t index = 0;;) {
    TRY(const auto part,
        services_.store.get(kSubmissionParts, {row.status.id, SubmissionPart{index}}));
    if (!part) return fail(Errc::internal, "a part of a handed-in invoice is missing");
    TRY(const InvoiceTaken taken,
        services_.peers.call(
            kSubmissionCall, row.office,
            {{}, {}, row.status.id, row.person, row.parts, index, to_bytes(*part)}));
    if (taken.status.state != SubmissionState::sending) return take_status(row, &taken.status);
    if (taken.parts <= index) {
      return fail(
          Errc::limit_exceeded,
          "the clearing centre takes more invoices of this institution when it has decided some");
    }
    index = taken.parts;
  }
}

Result<Next> InvoiceSender::reconcile(const Hash& id) {
  std::vector<Submission> rows;
  {
    const auto locked = locks_.lock({id});
    TRY(auto stored, services_.store.get(kSubmissions, id));
    if (!stored || (!is_undecided(stored->status.state) && !expire_submission(services_, *stored)))
      return Next::done();
    rows.push_back(*std::move(stored));
  }
  Submission& row = rows.front();
  bool has_answered = true;
  if (row.status.state == SubmissionState::sending) {
    TRY(row.office, named_office(services_));  // the operator may have corrected the option
    auto sent = send(row);
    if (!sent && sent.error().code != Errc::timed_out) return sent.error();
    has_answered = sent.has_value();
    if (sent) row = *std::move(sent);
  } else if (row.status.state == SubmissionState::erased) {
    has_answered =
        services_.peers.call(kInvoicesCall, row.office, {.ids = {id}, .erases = true}).has_value();
  } else if (row.parts > 0 || row.status.state == SubmissionState::accepted) {
    TRY(has_answered, refresh(rows));
  }
  if (has_answered) return next_question(rows.front(), services_.clock());
  return Next::when_online(row.office, institution_name(services_.state(), row.office) +
                                           " does not answer as a clearing centre");
}

}  // namespace baolian::node::invoices
