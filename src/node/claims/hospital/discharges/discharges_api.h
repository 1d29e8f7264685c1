/// The routes with which a hospital checks and reports the stays of a file.
#pragma once

#include "node/claims/hospital/counter/counter_api.h"

namespace baolian::node::v1 {

// bill_file_of() reads them.
RECORD(BillFileInput,
    (bool, base_cost_item, "adds an item for the part of the total that no item explains"),
    (std::string, encoding, "of a text without a byte-order mark, such as GB18030"),
    (std::string, sender, "whose saved options apply; default: the user's"),
    (std::string, draft_id, "takes this draft in place of a file; the body is then {}"),
    (std::optional<std::uint64_t>, bill_version, "the reported version that it replaces"));

RECORD(UnreadStay,
    (std::string, encounter, "its number; empty if it cannot be read"),
    (std::string, error, "a code"),
    (std::string, message, "what is wrong"));

RECORD(RestOfBillFile,
    (std::vector<UnreadStay>, skipped, "stays that cannot be reported"),
    (std::vector<std::string>, passed_over, "notes, mostly about resources that were ignored"));

RECORD(DischargeClaim,
    (ClaimId, claim, "its id"),
    (InstitutionId, insurer, "who decides it"),
    (std::string, insurer_name, "as on the chain"));

RECORD(DischargeStages,
    (std::uint64_t, sealed, "until all bills were sealed"),
    (std::uint64_t, certified, "until the report was certified"));

RECORD(ReportedDischarge,
    (std::string, encounter, "number of the stay"),
    (std::string, outcome, 
     "filed, invited (no consent), unfiled (not insured), not_covered (a visit) or rejected"),
    (std::string, code, "of a rejection"),
    (std::string, message, "what the outcome means; may be empty"),
    (std::vector<BillFault>, faults,
     "for which it was rejected, or in spite of which it was sent"),
    (std::vector<BillFault>, warnings, "of the risk rules, whose ids are the codes"),
    (bool, repeated, "the same was reported before"),
    (bool, corrected, "it replaced an earlier bill"),
    (bool, reversed, "the bill has no invoice"),
    (RecordId, record, "id of the bill"),
    (std::vector<DischargeClaim>, claims, "of the stay"),
    (std::vector<std::string>, problems, "of the bill, in words"),
    (Height, height, "of the report's block"),
    (std::uint32_t, leaf, "its place in the block"),
    (TimeMs, started_ms, "when the request arrived"),
    (DischargeStages, stages_ms, "time since the request"),
    (std::uint32_t, bill_version, "of the reported bill; 0: none"),
    (Omitted<ShownTask>, task, "that the rejection has opened"),
    (Omitted<Hash>, fingerprint, "of that task, for `accept`"),
    (Omitted<std::int64_t>, paid_fen, "with `paid`: the total that the node has now"),
    (Omitted<std::uint64_t>, refund_fen, "with `refund`: the amount that the node has now"));
using NamedDischarge = Named<"Discharge", ReportedDischarge>;

struct ReportDischarges {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/discharges",
      /// [Connect a system](../integrate/start.md#report-a-discharge-with-a-token) explains each
      /// `outcome`. Only a data officer can state `paid` and `refund`. A stay that was reported
      /// with the same content gets its first result, with `repeated`. `passed_over` names
      /// resources that are neither stay nor bill. A bill that moves a stay to the right patient
      /// waits until the wrong patient's insurers have decided again.
      .summary =
          "Reports the stays of a file (FHIR, or calls of the national interface) and "
          "files their claims.",
      .roles = {Role::clinician, Role::data_officer},
      .retry = Retry::runs_again,
      .takes_file = true,
      .is_known_by_content = true,
      .allows_token = true,
  };
  RECORD(In,
      (Inline<BillFileInput>, file, ""),
      (std::optional<std::uint64_t>, paid, "in fen: what the patient has paid in all"),
      (std::optional<std::uint64_t>, refund, "in fen: what goes back to patient and insurers"),
      (bool, above_bill, "confirms a payment above the bill"),
      (bool, confirm_refund, "confirms a refund that lowers the amount collected"),
      (std::optional<Hash>, accept, "the `fingerprint` of one rejected stay, or of the error"));
  RECORD(Out,
      (std::vector<NamedDischarge>, discharges, "what came of each stay"),
      (Inline<RestOfBillFile>, rest, ""));
};

struct CheckDischarges {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/discharges/check",
      /// Stores no bill. `draft=1` reads the file as a preview does. `report` is `new`,
      /// `repeated`, `correction` or `too_late`. `aid_fen` includes other funds. `faults` lacks
      /// those that only a bureau can find. `bill_version` is that of the reported bill, or 0.
      .summary = "Checks the stays of a file without reporting them.",
      .roles = {Role::clinician, Role::data_officer},
      .retry = Retry::runs_again,
      .takes_file = true,
      .allows_token = true,
  };
  RECORD(In,
      (Inline<BillFileInput>, file, ""),
      (bool, draft, "reads the file as a preview does"));
  RECORD(Bill,
      (Inline<BillSummary>, summary, ""),
      (std::uint32_t, bill_version, "of the reported bill; 0: none"),
      (OneOf<"new|repeated|correction|too_late">, report, "what a report of it would be"),
      (std::vector<BillFault>, faults, "without those that only a bureau can find"),
      (std::vector<BillFault>, notes, "always empty"),
      (std::vector<BillFault>, warnings, "of the risk rules, whose ids are the codes"));
  RECORD(Out,
      (std::vector<Bill>, bills, "in the order of the file"),
      (Inline<RestOfBillFile>, rest, ""));
};

}  // namespace baolian::node::v1
