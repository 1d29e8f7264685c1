/// The routes of invoices that are handed in (docs/spec/regions.md).
#pragma once

#include "node/runtime/api/typed_route.h"

namespace baolian::node::v1 {

inline constexpr Roles kInvoiceRoles = {Role::claims_adjuster, Role::data_officer};

RECORD(InvoiceObstacle,
    (OneOf<"consent|stay_consent|premium">, what, "stay_consent: a consent for this bill alone"),
    (InstitutionId, insurer, "of the policy"),
    (std::string, insurer_name, "its name"),
    (PolicyId, policy, "that has no claim yet"));

RECORD(InvoiceRow,
    (Hash, invoice, "id of the submission"),
    (std::string, person, "the person's number, masked"),
    (std::string, sender_name, "the insurer or bureau that took it"),
    (TimeMs, sent_ms, "when this node got it"),
    (OneOf<"sending|waiting|accepted|returned|reversed|erased">, state,
     "sending: the clearing centre does not have it yet"),
    (std::string, reason, "why it was returned or reversed"),
    (Omitted<EncounterId>, encounter, "the stay as which the clearing centre reported it"),
    (std::uint64_t, bill_version, "of that stay; 0 before it is accepted"),
    (std::vector<ClaimId>, claims, "of that stay; at an insurer, only its own"),
    (std::vector<InvoiceObstacle>, waits_for, "why a policy has no claim"));
using HandedInInvoice = Named<"HandedInInvoice", InvoiceRow>;

RECORD(InvoiceList,
    (std::vector<HandedInInvoice>, invoices, "the newest first"),
    (bool, current, "false: the clearing centre has not answered, so a state may be old"),
    (std::optional<Hash>, next, "`after` of the next page"));

RECORD(SubmittedInvoice,
    (Inline<InvoiceRow>, row, ""),
    (bool, repeated, "these files were handed in before"));

struct SubmitInvoice {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/invoices",
      /// At an insurer or bureau. The node stores the submission, and brings it to the clearing
      /// centre that `invoice_office` names. See the
      /// [rules](../spec/regions.md#invoices-that-are-handed-in).
      .summary = "Hands in the invoices of one bill from outside the network.",
      .roles = kInvoiceRoles,
      .retry = Retry::kept_answer,
      .allows_token = true,
  };
  RECORD(In,
      (PersonInput, person, "who was treated", .is_required = true),
      (std::vector<std::string>, scans, "base64 of up to 20 PDF, JPEG or PNG files, 16 MiB in all",
       .is_required = true),
      (std::string_view, bill, "the text of a FHIR Bundle, if the sender has typed the bill"));
  using Out = SubmittedInvoice;
};

struct ListInvoices {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/invoices",
      .summary = "The invoices that this institution has handed in, or got as the clearing centre.",
      .roles = kInvoiceRoles,
      .retry = Retry::runs_again,
      .allows_token = true,
  };
  RECORD(In,
      (bool, waiting, "only those that wait for the clearing centre's clerk, the oldest first"),
      (std::optional<Hash>, after, "as the page before names it"),
      (std::optional<std::uint64_t>, limit, "of the page; default 50", .is_positive = true,
       .max = 200));
  using Out = InvoiceList;
};

struct FindInvoices {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/invoices/find",
      /// The bureau also gets those that the person handed in at an insurer.
      .summary = "The invoices that one person has handed in.",
      .roles = kInvoiceRoles,
      .retry = Retry::runs_again,
      .records_access = true,
  };
  RECORD(In, (PersonInput, person, "who was treated", .is_required = true));
  using Out = InvoiceList;
};

struct ShowInvoice {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/invoices/*",
      /// Only at the clearing centre, which logs the access. A scan is a stranger's file: show it
      /// only as its `type`.
      .summary = "A handed-in invoice with its scans.",
      .roles = {Role::data_officer},
      .retry = Retry::runs_again,
      .records_access = true,
  };
  RECORD(In, (std::string, invoice, "its id, or the first eight digits", .place = Place::path));
  RECORD(Scan,
      (OneOf<"application/pdf|image/jpeg|image/png">, type, "by its first bytes"),
      (std::string, data, "base64"));
  RECORD(Out,
      (Inline<InvoiceRow>, row, ""),
      (std::string, person_number, "the whole number"),
      (std::vector<Scan>, scans, "empty once they are erased"),
      (std::string, bill, "the FHIR Bundle as it was last typed; may be empty"));
};

struct AcceptInvoice {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/invoices/*/accept",
      /// Only at the clearing centre. `invoice_already_reported` cannot be overridden. With
      /// `bill_version`, the bill corrects the accepted one.
      .summary = "Reports a handed-in invoice to the person's insurers.",
      .roles = {Role::data_officer},
      .retry = Retry::kept_answer,
  };
  RECORD(In,
      (std::string, invoice, "its id, or the first eight digits", .place = Place::path),
      (std::string_view, bill, "the text of a FHIR Bundle in JSON", .is_required = true),
      (std::string, checked, "reference of the check at the finance authority",
       .is_required = true, .max = 192),
      (std::uint64_t, bill_version, "of the accepted bill that this one corrects"));
  using Out = HandedInInvoice;
};

struct ReturnInvoice {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/invoices/*/return",
      /// Only at the clearing centre. The sender's node gives the person a notice. With
      /// `bill_version`, the accepted bill is reversed, and its payouts become overpayments.
      .summary = "Returns a handed-in invoice to the person.",
      .roles = {Role::data_officer},
      .retry = Retry::kept_answer,
  };
  RECORD(In,
      (std::string, invoice, "its id, or the first eight digits", .place = Place::path),
      (std::string, reason, "what the person reads", .is_required = true, .max = 1024),
      (std::uint64_t, bill_version, "of the accepted bill that is reversed"));
  using Out = HandedInInvoice;
};

struct SubmitMyInvoice {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/my/invoices",
      .summary = "Hands in the own invoices of one bill from outside the network.",
      .roles = kPerson,
      .retry = Retry::kept_answer,
  };
  RECORD(In,
      (std::vector<std::string>, scans, "base64 of up to 20 PDF, JPEG or PNG files, 16 MiB in all",
       .is_required = true));
  using Out = SubmittedInvoice;
};

struct MyInvoices {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/my/invoices",
      .summary = "The own invoices that were handed in.",
      .roles = kPerson,
      .retry = Retry::runs_again,
      .records_access = true,
  };
  using In = NoInputs;
  RECORD(Out,
      (Inline<InvoiceList>, list, ""),
      (bool, takes_invoices, "this node has a clearing centre"));
};

}  // namespace baolian::node::v1
