/// What a sender of invoices asks the office.
#pragma once

#include "node/claims/hospital/invoices/submissions.h"
#include "node/runtime/mesh/institution_messages.h"
#include "node/runtime/mesh/peers.h"

namespace baolian::node::invoices {

inline constexpr std::uint32_t kStatusesMax = 200;

struct InvoiceSubmission {
  Version<kInvoiceSubmission> version{};
  RequestId request{};
  Hash id{};
  std::string person{};
  std::uint32_t parts = 0;
  std::uint32_t index = 0;
  Bytes bytes{};

  FIELDS(InvoiceSubmission){
      FIELD(request, "names the reply"),
      FIELD(id, "of the submission"),
      FIELD(person, between(1, 128), "normalized person id"),
      FIELD(parts, "of the encoded SubmittedFiles"),
      FIELD(index, "of this part, from 0"),
      FIELD(bytes, between(1, kSubmissionPartBytes), "the part"),
  };
};

struct InvoiceTaken {
  Version<kInvoiceTaken> version{};
  RequestId request{};
  std::uint32_t parts = 0;
  SubmissionStatus status{};

  FIELDS(InvoiceTaken){FIELD(request, "as in the request"), FIELD(parts, "that the office has"),
                       FIELD(status, "of the submission")};
};

struct InvoicesQuestion {
  Version<kInvoicesQuestion> version{};
  RequestId request{};
  std::vector<Hash> ids{};
  bool erases = false;
  std::string person{};

  FIELDS(InvoicesQuestion){
      FIELD(request, "names the reply"),
      FIELD(ids, at_most(kStatusesMax), "of the caller's submissions"),
      FIELD(erases, "the person has asked to erase them"),
      FIELD(person, at_most(128), "a bureau also gets what other senders have of this person"),
  };
};

struct InvoicesAnswer {
  Version<kInvoicesAnswer> version{};
  RequestId request{};
  std::vector<SubmissionStatus> statuses{};

  FIELDS(InvoicesAnswer){FIELD(request, "as in the request"),
                         FIELD(statuses, at_most(2 * kStatusesMax), "that the office knows")};
};

/// An active insurer or bureau.
bool hands_in_invoices(const Services& services, const InstitutionId& id);

inline constexpr Call<InvoiceSubmission, InvoiceTaken> kSubmissionCall{
    {.callers = hands_in_invoices, .timeout_ms = 30'000}};
inline constexpr Call<InvoicesQuestion, InvoicesAnswer> kInvoicesCall{
    {.callers = hands_in_invoices, .timeout_ms = 3'000}};

}  // namespace baolian::node::invoices
