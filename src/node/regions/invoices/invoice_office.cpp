#include "node/regions/invoices/invoice_office.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <chrono>
#include <functional>

#include "claims/claim_rows.h"
#include "claims/relayed_numbers.h"
#include "core/normalized_text.h"
#include "crypto/hash.h"
#include "node/claims/common/reported_numbers.h"
#include "node/claims/hospital/discharges/prepared_report.h"
#include "node/claims/hospital/discharges/stay_persons.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/regions/invoices/invoice_files.h"
#include "node/regions/office/office_stays.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/log_action.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/mesh/known_formats.h"
#include "node/runtime/monitoring/monitor.h"
#include "node/runtime/store/restores.h"
#include "node/runtime/tasks/staff_tasks.h"

namespace baolian::node::invoices {
namespace {

/// A sender that is still there sends the parts again.
constexpr std::uint64_t kIncompleteKeptMs = 30 * kSubmissionDayMs;

/// It stays when a clerk corrects the invoice's number. No region has this code.
std::string submission_stay_number(const Hash& id) {
  return claims::relayed_stay_number("000000", Salt::from(crypto::digest(id.view()).view()));
}

UnfiledEncounter stay_of_submission(const Submission& row) {
  return {{}, row.status.stay, row.person, row.admitted_day, row.discharged_day, {}, {}, {}};
}

std::vector<Obstacle> obstacles_of(const Services& services, const PublicContents& contents,
                                   const Submission& row) {
  const ledger::StateReader& state = services.state();
  const UnfiledEncounter stay = stay_of_submission(row);
  const auto filed = claims::claims_of_stay(state, stay.encounter);
  std::vector<Obstacle> out;
  for (const CoveringPolicy& one : covering_policies(services, stay)) {
    const auto is_its_claim = [&](const claims::ClaimOfStay& claim) {
      return claim.claim.policy == one.id && !contracts::is_over(claim.claim.phase);
    };
    if (one.has_consent || std::ranges::any_of(filed, is_its_claim)) continue;
    const auto product =
        contracts::find_product(state, one.policy.product, one.policy.product_version);
    // After a withdrawal, only a consent for this stay files the claim again.
    const bool is_per_stay =
        (product && product->authorization == contracts::ClaimAuthorization::per_claim) ||
        has_confirmed_consent(services, one.id, /*for_all_stays=*/true);
    out.push_back({is_per_stay ? Lack::stay_consent : Lack::consent, one.policy.insurer(), one.id});
  }
  for (const PolicyId& id : pending_policies(services, stay)) {
    if (const auto policy = contracts::find_policy(state, id))
      out.push_back({Lack::premium, policy->insurer(), id});
  }
  // No claim waits under a policy that pays no ordinary visits.
  std::erase_if(out, [&](const Obstacle& one) {
    const auto policy = contracts::find_policy(state, one.policy);
    return policy && services.store.has(kOrdinaryVisits, stay.encounter) &&
           VisitCovers{services, contents, {}}.of_policy(*policy) == false;
  });
  out.resize(std::min<std::size_t>(out.size(), kObstaclesMax));
  return out;
}

/// Those that cover a day of the bill, or would if their premium were paid.
std::vector<contracts::PolicyState> policies_of_submission(const Services& services,
                                                           const Submission& row) {
  const UnfiledEncounter stay = stay_of_submission(row);
  std::vector<contracts::PolicyState> out;
  for (const CoveringPolicy& one : covering_policies(services, stay)) out.push_back(one.policy);
  for (const PolicyId& id : pending_policies(services, stay)) {
    if (const auto policy = contracts::find_policy(services.state(), id)) out.push_back(*policy);
  }
  return out;
}

/// Without a claim, the person would get neither a decision nor a notice.
Result<void> check_has_cover(const VisitCovers& visits,
                             const std::vector<contracts::PolicyState>& policies,
                             const contracts::ClaimPayload& bill) {
  const auto may_pay = [&](const contracts::PolicyState& one) {
    return bill.kind() != contracts::BillKind::outpatient || visits.of_policy(one) != false;
  };
  if (std::ranges::any_of(policies, may_pay)) return ok();
  return api::bad_body(policies.empty() ? "no policy of this person covers the days of this bill; "
                                          "check them, or return the submission"
                                        : "no policy of this person pays ordinary visits; check "
                                          "the kind of the bill, or return the submission");
}

/// Only the insurers of these policies and the authorities read the bill.
Result<void> check_readers_have_format_4(const Services& services,
                                         const std::vector<contracts::PolicyState>& policies) {
  if (writes_format_4(services)) return ok();
  std::set<std::string> readers;
  for (const ledger::Institution& one : services.members().institutions()) {
    const auto is_its = [&](const auto& policy) { return policy.insurer() == one.id; };
    if (is_authority(services, one.id) || std::ranges::any_of(policies, is_its))
      readers.insert(one.name);
  }
  std::vector<std::string> names = institutions_without_format_4(services);
  std::erase_if(names, [&](const std::string& name) { return !readers.contains(name); });
  if (names.empty()) return ok();
  return fail(
      Errc::rejected,
      fmt::format(
          "a handed-in invoice needs format 4, which these institutions have not announced: {}. "
          "Each of their nodes must run release 0.5 or later, and connect once",
          fmt::join(names, ", ")));
}

Error reported_invoice_error() {
  return refuse(
      Errc::rejected, contracts::Code::invoice_already_reported,
      "an invoice of this bill is reported already, so it cannot be paid again. Check its "
      "code and number, or return the submission");
}

/// The chain refuses only the office's own invoices, and so settles a race of two clerks. An
/// invoice that the stay has already stays correctable.
/// Requires: a TagScope with the divisions of its invoices.
Result<void> check_invoices_are_free(const Services& services, const contracts::ClaimPayload& bill,
                                     const EncounterId& own) {
  const ledger::StateReader& state = services.state();
  std::set<std::pair<std::string, std::string>> seen;
  for (const contracts::Invoice& invoice : bill.invoices) {
    std::set<EncounterId> holders;
    std::vector<InvoiceTag> tags;
    for (const auto& [code, number] : divisions_of(invoice)) {
      if (!seen.emplace(code, number).second) return reported_invoice_error();
      tags.append_range(reported_invoices(services, code, number));
    }
    for (const InvoiceTag& tag : tags) {
      for (const auto& one : contracts::invoices_of_tag(state, tag)) {
        const auto stay = contracts::find_encounter(state, one.invoice.encounter);
        if (stay && std::ranges::contains(stay->invoices, tag))
          holders.insert(one.invoice.encounter);
      }
    }
    if (!holders.empty() && !holders.contains(own)) return reported_invoice_error();
  }
  return ok();
}

/// A clerk who has not seen a colleague's bill must not replace it.
Result<void> check_seen_version(const std::optional<contracts::EncounterState>& reported,
                                std::uint64_t seen) {
  const std::uint64_t version = reported ? reported->payload.version : 0;
  if (seen == version) return ok();
  return fail(Errc::request_conflict,
              "the accepted bill of this invoice has version " + std::to_string(version) +
                  "; nothing was done. To correct or reverse it, look at it, and give that number "
                  "with --bill-version");
}

Result<void> report_handed_in(const ApiCall& call, const fhir::Discharge& discharge) {
  TRY(const DischargeOutcome outcome, call.node.discharges.relay(discharge, 0, {}));
  if (outcome.outcome != "rejected" && !outcome.encounter.is_zero()) return ok();
  if (outcome.code == contracts::code_name(contracts::Code::invoice_already_reported))
    return reported_invoice_error();
  return refusal_from_text(Errc::rejected, outcome.code + ": " + outcome.message);
}

/// After a restore, the chain may have the bill of a submission that waits, or that comes again.
Result<void> find_lost_stay(const Services& services, Submission& row, Changes& changes) {
  if (row.status.state != SubmissionState::waiting || !row.status.stay.is_zero()) return ok();
  TRY(const TimeMs restored_at, last_restore(services.store));
  if (restored_at == TimeMs{}) return ok();
  const std::string number = submission_stay_number(row.status.id);
  TagScope tags(services);
  tags.add_stay(services.self, number);
  TRY(tags.ask(/*is_own=*/true));
  row.status.stay = regions::id_of_number(services, number);
  changes.put(kHandedInStays, row.status.stay, Mark());
  put_submission(services, row, changes);
  return ok();
}

Result<void> keep_lost_stay(const Services& services, Submission& row) {
  Changes changes;
  TRY(find_lost_stay(services, row, changes));
  if (changes.size() > 0) services.store.commit(std::move(changes));
  return ok();
}

template <typename Reply>
Served<Reply> served_if_done(Result<Reply> reply) {
  return reply ? Served<Reply>(*std::move(reply)) : Served<Reply>();
}

}  // namespace

struct InvoiceOffice::Opened {
  KeyLocks<Hash>::Locked locked;
  Submission row;
};

InvoiceOffice::InvoiceOffice(const Services& services, const PublicContents& contents)
    : services_(services),
      contents_(contents),
      submissions_(services.reconciler, {.name = "handed_in_invoices"},
                   std::bind_front(scan_submissions, std::cref(services)),
                   std::bind_front(&InvoiceOffice::reconcile, this)) {
  services.peers.serve(kSubmissionCall,
                       [this](const InstitutionId& from, const InvoiceSubmission& part) {
                         return served_if_done(take_part(from, part));
                       });
  services.peers.serve(kInvoicesCall,
                       [this](const InstitutionId& from, const InvoicesQuestion& question) {
                         return served_if_done(answer(from, question));
                       });
  const auto find = [this](const Hash& id) -> Result<std::optional<StaffTask>> {
    TRY(const auto row, services_.store.get(kSubmissions, id));
    if (!row || status_of(*row).state != SubmissionState::waiting)
      return std::optional<StaffTask>();
    const std::string sender = institution_name(services_.state(), row->status.sender);
    return std::optional(
        StaffTask{.kind = "invoice_waits",
                  .subject = id,
                  .label = id.hex().substr(0, 8),
                  .facts = {{.name = "handed_in", .text = sender, .at_ms = row->status.sent_at}},
                  .choices = {}});
  };
  services.tasks.add({.name = "invoice_waits",
                      .summary = "An invoice was handed in. Check it, and accept or return it with "
                                 "`invoice accept` or `invoice return`.",
                      .roles = {Role::data_officer},
                      .subjects = subjects_in(services.store, kWaitingSubmissions),
                      .find = find,
                      .ends_with_answer = false});
}

SubmissionStatus InvoiceOffice::status_of(const Submission& row) const {
  SubmissionStatus out = row.status;
  const auto reported = contracts::find_encounter(services_.state(), out.stay);
  if (reported) {
    out.state = reported->invoices.empty() ? SubmissionState::reversed : SubmissionState::accepted;
    out.decided_at = std::max(out.decided_at, reported->reported_at);
  } else {
    out.stay = {};
  }
  if (!is_sent_back(out.state)) out.reason.clear();
  if (out.state == SubmissionState::accepted)
    out.obstacles = obstacles_of(services_, contents_, row);
  return out;
}

/// An insurer does not learn of the person's other insurers.
SubmissionStatus InvoiceOffice::status_for(const InstitutionId& asker,
                                           const Submission& row) const {
  SubmissionStatus out = status_of(row);
  if (is_authority(services_, asker)) return out;
  std::erase_if(out.obstacles, [&](const Obstacle& one) { return one.insurer != asker; });
  return out;
}

Result<InvoiceTaken> InvoiceOffice::take_part(const InstitutionId& from,
                                              const InvoiceSubmission& part) {
  const auto locked = locks_.lock({part.id});
  TRY(const auto stored, services_.store.get(kSubmissions, part.id));
  Submission row = stored.value_or(Submission{.status = {part.id, from, services_.clock()},
                                              .person = vault::normalize_person_id(part.person),
                                              .office = services_.self});
  if (row.status.sender != from || part.parts > kSubmissionPartsMax || part.index >= part.parts) {
    return fail(Errc::bad_message, "this is no part of a submission of that sender");
  }
  TRY(const bool has_room, has_room_for(services_, from));
  if (has_room && row.status.state == SubmissionState::sending && part.index == row.parts) {
    Changes changes;
    changes.put(kSubmissionParts, {part.id, SubmissionPart{row.parts++}},
                std::string(as_text(part.bytes)));
    if (row.parts == part.parts) {
      row.status.state = SubmissionState::waiting;
      TRY(find_lost_stay(services_, row, changes));
    }
    put_submission(services_, row, changes);
    services_.store.commit(std::move(changes));
    submissions_.enqueue(part.id);
  }
  return InvoiceTaken{.parts = row.parts, .status = status_for(from, row)};
}

Result<InvoicesAnswer> InvoiceOffice::answer(const InstitutionId& from,
                                             const InvoicesQuestion& question) {
  InvoicesAnswer out;
  for (const Hash& id : question.ids) {
    // A question does not wait for a clerk's report.
    const auto locked = locks_.lock(question.erases ? std::set{id} : std::set<Hash>());
    TRY(auto row, services_.store.get(kSubmissions, id));
    if (!row || row->status.sender != from) continue;
    if (question.erases && row->status.state != SubmissionState::erased &&
        status_of(*row).stay.is_zero()) {
      Changes changes;
      erase_submission(services_, *row, changes);
      services_.store.commit(std::move(changes));
    }
    out.statuses.push_back(status_for(from, *row));
  }
  if (question.person.empty() || !is_authority(services_, from)) return out;
  TRY(const auto others, submissions_of(services_, question.person));
  for (const Submission& row : others) {
    if (row.status.sender != from && out.statuses.size() < std::size_t{2} * kStatusesMax)
      out.statuses.push_back(status_of(row));
  }
  return out;
}

Result<InvoiceOffice::Opened> InvoiceOffice::open(const ApiCall& call, const std::string& digits) {
  TRY(call.node.monitor.accept_work());
  TRY(call.node.monitor.expect_blocks());
  TRY(const Submission found, find_submission(services_, digits));
  TRY(auto locked, locks_.lock({found.status.id}, std::chrono::seconds(10),
                               "another request decides on this invoice"));
  // A report without an outcome may be of this submission, or have its invoice.
  if (services_.submitter.has_unanswered()) TRY(services_.submitter.wait_for_unanswered());
  TRY(Submission row, find_submission(services_, found.status.id.hex()));
  if (row.status.state == SubmissionState::erased) {
    return fail(Errc::not_found, "the scans of this invoice are erased");
  }
  if (row.status.state == SubmissionState::sending) {
    return fail(Errc::busy, "the scans of this invoice have not all arrived");
  }
  // The row may be from a backup, and the decision newer.
  TRY(keep_lost_stay(services_, row));
  return Opened{std::move(locked), std::move(row)};
}

Result<Submission> InvoiceOffice::accept(const ApiCall& call, const v1::AcceptInvoice::In& in) {
  if (normalized(in.checked).empty()) {
    return api::bad_body("state how the invoice was checked at the finance authority");
  }
  TRY(Opened opened, open(call, in.invoice));
  Submission& row = opened.row;
  if (is_sent_back(status_of(row).state)) {
    return fail(Errc::request_conflict, "this invoice was returned; the person hands it in again");
  }
  TRY(TypedBill typed, read_typed_bill(services_, row.person, in.bill));
  TRY(const SubmittedFiles files, read_files(services_, row));
  fhir::Discharge discharge = handed_in_discharge(std::move(typed), files, in.checked);
  contracts::ClaimPayload& bill = discharge.payload;
  bill.encounter_number = submission_stay_number(row.status.id);
  TagScope tags(services_);
  for (const contracts::Invoice& invoice : bill.invoices) {
    for (const auto& [code, number] : divisions_of(invoice)) tags.add_invoice(code, number);
  }
  TRY(ask_for_stays(services_, {discharge}, tags));
  row.status.stay = regions::id_of_number(services_, bill.encounter_number);
  row.admitted_day = bill.admitted_day;
  row.discharged_day = bill.discharged_day;

  const auto earlier = call.node.discharges.reported().report_of(row.status.stay);
  if (!earlier || !is_repetition(*earlier, bill)) {
    TRY(check_seen_version(earlier ? std::optional(earlier->state) : std::nullopt,
                           in.bill_version));
  }
  TRY(check_invoices_are_free(services_, bill, row.status.stay));
  const auto policies = policies_of_submission(services_, row);
  if (!earlier) TRY(check_has_cover({services_, contents_, {}}, policies, bill));
  TRY(check_readers_have_format_4(services_, policies));
  TRY(api::log_action(services_, call.member, "invoice accept", row.person, in.checked));
  row.status.decided_at = services_.clock();
  Changes changes;
  changes.put(kHandedInStays, row.status.stay, Mark());
  changes.put(kSubmissionParts, {row.status.id, kClerksBill}, std::string(in.bill));
  put_submission(services_, row, changes);
  services_.store.commit(std::move(changes));
  const Result<void> reported = report_handed_in(call, discharge);
  submissions_.enqueue(row.status.id);
  TRY(reported);
  return std::move(row);
}

Result<Submission> InvoiceOffice::send_back(const ApiCall& call, const v1::ReturnInvoice::In& in) {
  if (normalized(in.reason).empty()) return api::bad_body("tell the person why it is returned");
  TRY(Opened opened, open(call, in.invoice));
  Submission& row = opened.row;
  if (is_sent_back(status_of(row).state)) return std::move(row);
  const auto reported = contracts::find_encounter(services_.state(), row.status.stay);
  TRY(check_seen_version(reported, in.bill_version));
  TRY(api::log_action(services_, call.member, "invoice return", row.person, ""));
  row.status.reason = in.reason;
  row.status.decided_at = services_.clock();
  if (!reported) row.status.state = SubmissionState::returned;
  keep_submission(services_, row);
  if (!reported) return std::move(row);

  TRY(const auto file, services_.store.get(kSubmissionParts, {row.status.id, kClerksBill}));
  if (!file) {
    return fail(Errc::not_found,
                "the typed bill was lost with a disk; accept it again, and then return it");
  }
  TRY(const TypedBill typed, read_typed_bill(services_, row.person, *file));
  fhir::Discharge reversal =
      reversal_of(typed.discharge.payload, typed.discharge.payload.person.value);
  reversal.has_bill = reversal.is_reversed = true;
  reversal.payload.encounter_number = submission_stay_number(row.status.id);
  reversal.payload.context = {
      .is_ordinary_visit = typed.discharge.payload.kind() == contracts::BillKind::outpatient,
      .is_handed_in = true};
  TRY(report_handed_in(call, reversal));
  return std::move(row);
}

Result<Next> InvoiceOffice::reconcile(const Hash& id) {
  const auto locked = locks_.lock({id});
  TRY(auto row, services_.store.get(kSubmissions, id));
  if (!row) return Next::done();
  TRY(keep_lost_stay(services_, *row));
  SubmissionStatus& status = row->status;
  if (const SubmissionStatus now = status_of(*row); now.state != status.state) {
    status.state = now.state;
    status.decided_at = now.decided_at;
    keep_submission(services_, *row);
  }
  if (status.state == SubmissionState::sending &&
      status.sent_at + kIncompleteKeptMs < services_.clock()) {
    Changes changes;
    erase_submission(services_, *row, changes);
    changes.erase(kSubmissions, id);
    changes.erase(kUndecidedParts, {status.sender, id});
    services_.store.commit(std::move(changes));
    return Next::done();
  }
  const bool is_left = is_undecided(status.state) || expire_submission(services_, *row);
  return is_left ? Next::within(kSubmissionDayMs) : Next::done();
}

}  // namespace baolian::node::invoices
