#include "node/interfaces/invoices/invoice_routes.h"

#include <algorithm>

#include "claims/claim_rows.h"
#include "crypto/base64.h"
#include "node/claims/common/claim_index.h"
#include "node/interfaces/phone/person_routes.h"
#include "node/records/access/record_access.h"
#include "node/regions/invoices/invoice_files.h"
#include "node/runtime/api/log_action.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/monitoring/monitor.h"

namespace baolian::node::invoices {

Invoices::Invoices(const Services& services, const PublicContents& contents,
                   NotificationOutbox& notices, Phones& phones)
    : services_(services), phones_(phones) {
  if (services.config.region_office) {
    office_.emplace(services, contents);
  } else {
    sender_.emplace(services, notices);
  }
}

Result<InvoiceOffice*> Invoices::office() {
  if (office_) return &*office_;
  return fail(Errc::not_authorized, "only the clearing centre opens, accepts and returns invoices");
}

v1::InvoiceRow Invoices::row_of(const Submission& row, bool is_for_person) const {
  const ledger::StateReader& state = services_.state();
  const SubmissionStatus status = office_ ? office_->status_of(row) : row.status;
  v1::InvoiceRow out{.invoice = status.id,
                     .person = masked_recipient(row.person),
                     .sender_name = institution_name(state, status.sender),
                     .sent_ms = status.sent_at,
                     .state = std::string(enum_name(status.state)),
                     .reason = status.reason};
  for (const Obstacle& one : status.obstacles) {
    out.waits_for.push_back({std::string(enum_name(one.what)), one.insurer,
                             institution_name(state, one.insurer), one.policy});
  }
  const auto stay = contracts::find_encounter(state, status.stay);
  if (!stay) return out;
  out.encounter = status.stay;
  out.bill_version = stay->payload.version;
  for (const claims::ClaimOfStay& one : claims::payers_of(state, status.stay)) {
    if (is_for_person || may_see(services_, one.claim)) out.claims.push_back(one.id);
  }
  return out;
}

Result<v1::InvoiceList> Invoices::list_of(std::vector<Submission> rows, const std::string& person,
                                          bool is_for_person) {
  v1::InvoiceList out{.current = true};
  if (sender_) {
    TRY(out.current, sender_->refresh(rows, person));
  }
  if (!person.empty()) {
    std::ranges::sort(rows, std::greater(), [](const auto& one) { return one.status.sent_at; });
  }
  for (const Submission& row : rows) out.invoices.push_back(row_of(row, is_for_person));
  return out;
}

Result<v1::SubmittedInvoice> Invoices::submit(const ApiCall& call, const std::string& person,
                                              const std::vector<std::string>& scans,
                                              std::string_view bill, const LogSubmission& log) {
  if (!sender_) {
    return fail(Errc::not_authorized, "only an insurer or the bureau takes invoices; ask there");
  }
  TRY(call.node.monitor.accept_work());
  TRY(const SubmittedFiles files, read_submitted_files(services_, person, scans, bill));
  TRY(log());  // also a refusal shows whether the person is insured
  TRY(const InstitutionId to, sender_->office_for(person));
  TRY(const auto submitted, sender_->submit(to, person, files));
  return v1::SubmittedInvoice{row_of(submitted.row), submitted.is_repeated};
}

Result<v1::InvoiceList> Invoices::list(const ApiCall& call, const v1::ListInvoices::In& in) {
  const std::size_t limit = in.limit.value_or(50);
  TRY(auto rows, page_of_submissions(services_, in.waiting, in.after, limit + 1));
  const bool has_more = rows.size() > limit;
  if (has_more) rows.pop_back();
  std::set<std::string> persons;
  for (const Submission& row : rows) persons.insert(row.person);
  if (!rows.empty()) TRY(api::log_looks(services_, call.member, "invoice list", persons));
  TRY(v1::InvoiceList out, list_of(std::move(rows), ""));
  if (has_more) out.next = out.invoices.back().invoice;
  return out;
}

Result<v1::ShowInvoice::Out> Invoices::show(const ApiCall& call, const v1::ShowInvoice::In& in) {
  TRY(office());
  TRY(const Submission row, find_submission(services_, in.invoice));
  v1::ShowInvoice::Out out{.row = row_of(row), .person_number = row.person};
  if (row.status.state == SubmissionState::erased) return out;
  TRY(call.node.monitor.expect_blocks());
  TRY(services_.access.record_question(call.member, "invoice show", row.person));
  if (row.parts == 0 || row.status.state == SubmissionState::sending) return out;
  TRY(const SubmittedFiles files, read_files(services_, row));
  for (const Bytes& scan : files.scans) {
    // The sender's node has checked this too, but it is another institution's.
    const std::string type(media_type_of(scan));
    if (!type.empty()) out.scans.push_back({type, crypto::base64_encode(scan)});
  }
  TRY(const auto typed, services_.store.get(kSubmissionParts, {row.status.id, kClerksBill}));
  out.bill = typed.value_or(files.bill);
  return out;
}

std::vector<ApiRoute> Invoices::person_routes() {
  const auto send = [this](const ApiCall& call, const PhoneOwner& owner,
                           const v1::SubmitMyInvoice::In& in) {
    return submit(call, owner.number, in.scans, "",
                  [&] { return phones_.log_use(owner, "my invoice", owner.number); });
  };
  const auto own = [this](const ApiCall&, const PhoneOwner& owner,
                          const v1::NoInputs&) -> Result<v1::MyInvoices::Out> {
    TRY(phones_.record_look(owner));
    TRY(auto rows, submissions_of(services_, owner.number));
    TRY(auto found, list_of(std::move(rows), owner.number, /*is_for_person=*/true));
    return v1::MyInvoices::Out{
        std::move(found), hands_in_invoices(services_, services_.self) && named_office(services_)};
  };
  return {owner_route<v1::SubmitMyInvoice>(phones_, send),
          owner_route<v1::MyInvoices>(phones_, own)};
}

std::vector<ApiRoute> Invoices::routes() {
  const auto send = [this](const ApiCall& call,
                           const v1::SubmitInvoice::In& in) -> Result<v1::SubmittedInvoice> {
    TRY(const std::string person, v1::number_of(services_, in.person));
    return submit(call, person, in.scans, in.bill, [&] {
      return api::log_action(services_, call.member, "invoice submit", person, "");
    });
  };
  const auto find = [this](const ApiCall& call,
                           const v1::FindInvoices::In& in) -> Result<v1::InvoiceList> {
    TRY(const std::string person, v1::number_of(services_, in.person));
    TRY(services_.access.record_question(call.member, "invoice find", person));
    TRY(auto rows, submissions_of(services_, person));
    return list_of(std::move(rows), person);
  };
  const auto deciding = [this](auto decide) {
    return [this, decide](const ApiCall& call, const auto& in) -> Result<v1::InvoiceRow> {
      TRY(InvoiceOffice* const own, office());
      TRY(const Submission row, (own->*decide)(call, in));
      return row_of(row);
    };
  };
  return joined({{v1::route<v1::SubmitInvoice>(send),
                  v1::route<v1::ListInvoices>(std::bind_front(&Invoices::list, this)),
                  v1::route<v1::FindInvoices>(find),
                  v1::route<v1::ShowInvoice>(std::bind_front(&Invoices::show, this)),
                  v1::route<v1::AcceptInvoice>(deciding(&InvoiceOffice::accept)),
                  v1::route<v1::ReturnInvoice>(deciding(&InvoiceOffice::send_back))},
                 person_routes()});
}

}  // namespace baolian::node::invoices
