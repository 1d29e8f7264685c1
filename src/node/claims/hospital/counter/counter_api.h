/// The routes of a hospital's counter and of its stays (docs/spec/counter.md).
#pragma once

#include "contracts/adjudication/payout.h"
#include "node/claims/hospital/counter/preview.h"
#include "node/claims/hospital/counter/split.h"
#include "node/claims/hospital/inbox/inbox_api.h"
#include "node/runtime/api/typed_route.h"
#include "node/runtime/senders/senders_api.h"
#include "node/runtime/tasks/tasks_api.h"

namespace baolian::node::v1 {

inline constexpr std::uint64_t kSplitWaitMs = 2'000;
inline constexpr std::uint64_t kSplitWaitMaxMs = 30'000;

struct ReportedSplit {
  Split split = {};
  bool repeated = false;
  bool corrected = false;
  std::string message = {};
  std::vector<BillFault> warnings = {};
  std::optional<std::string> patient_name = {};

  FIELDS(ReportedSplit){
      INLINE_FIELDS(split),
      OMITTED_FIELD(patient_name, "as on the bill; not after a reversal, whose answer is stored"),
      FIELD(repeated, "the same was reported before"),
      FIELD(corrected, "it replaced an earlier bill"),
      FIELD(message, kAnyLength, "a note for the clerk; may be empty"),
      FIELD(warnings, kAnyLength, "of the risk rules, whose ids are the codes"),
  };
};

RECORD(NamedPreview,
    (Inline<Preview>, preview, ""),
    (std::string, patient_name, "as on the bill; may be empty"),
    (bool, visit, "the bill is of an ordinary visit"));

RECORD(StayClaim,
    (ClaimId, claim, "its id"),
    (std::string, insurer_name, "as on the chain"),
    (std::string, state, "of the claim"),
    (Omitted<std::uint64_t>, payable_fen, "the payout that stands"));

struct Stay {
  static constexpr std::string_view kSchema = "Stay";
  std::optional<Split> split = {};
  EncounterId id = {};
  std::string number = {};
  bool reversed = false;
  TimeMs reported_ms = {};
  TimeMs lapses_ms = {};
  std::string outcome = {};
  std::string waits_for = {};
  std::vector<std::string> withdrawn_from = {};
  std::vector<StayClaim> claims = {};
  bool erased = false;
  std::optional<std::string> sent_to = {};
  std::optional<std::string> patient_name = {};
  std::optional<std::string> sheet_code = {};
  std::optional<std::string> receipt_tag = {};
  std::optional<std::int64_t> paid_back_fen = {};

  FIELDS(Stay){
      INLINE_FIELDS(split),
      FIELD(id, "of the stay"),
      FIELD(number, kAnyLength, "of the stay, as written"),
      FIELD(reversed, "the newest version has no invoice"),
      FIELD(reported_ms, "time of the report"),
      FIELD(lapses_ms, "no claim can be filed after it"),
      FIELD_AS(OneOf<"filed|invited|unfiled">, outcome,
               "invited: it has no claim, and a consent is missing"),
      FIELD_AS(OneOf<"nothing|consent|policy|insurer">, waits_for, "what holds up a claim"),
      FIELD(withdrawn_from, kAnyLength, "names of the insurers whose claim was withdrawn"),
      FIELD(claims, kAnyLength, "of the stay"),
      FIELD(erased, "its bill was erased; the amounts stay"),
      OMITTED_FIELD(sent_to, "name of the region that settles it; its claims are on that chain"),
      OMITTED_FIELD(patient_name, "as on the bill, if the access is recorded; may be empty"),
      OMITTED_FIELD(sheet_code, "with a breakdown: the verification code of its settlement sheet"),
      OMITTED_FIELD(receipt_tag, "with one stay's breakdown: changes with the amount collected"),
      OMITTED_FIELD(paid_back_fen, "refunds and corrections since the amount collected last rose"),
  };
};

RECORD(UnclassifiedItem,
    (std::uint64_t, item, "its place in the bill, from 0"),
    (std::string, name, "as in the bill"),
    (std::uint64_t, amount_fen, "of the item"));

/// What a cashier needs of a bill: no diagnoses, and only the items that lack something.
struct BillSummary {
  static constexpr std::string_view kSchema = "BillSummary";
  std::string number = {};
  std::string person = {};
  std::string admitted = {};
  std::string discharged = {};
  contracts::BillKind kind = {};
  bool interim = false;
  bool reversed = false;
  std::uint64_t total_fen = 0;
  std::uint64_t basic_pool_fen = 0;
  std::uint64_t serious_illness_fen = 0;
  std::uint64_t aid_fen = 0;
  bool has_payment_split = false;
  std::uint64_t items = 0;
  std::vector<UnclassifiedItem> items_without_class = {};
  std::vector<std::string> problems = {};
  std::string patient_name = {};

  FIELDS(BillSummary){
      FIELD(number, kAnyLength, "of the stay, as written"),
      FIELD(person, kAnyLength, "the patient's number"),
      FIELD(admitted, kAnyLength, "civil date"),
      FIELD(discharged, kAnyLength, "civil date"),
      FIELD(kind, "of the bill"),
      FIELD(interim, "the stay goes on"),
      FIELD(reversed, "it has no invoice"),
      FIELD(total_fen, "of all invoices"),
      FIELD(basic_pool_fen, "paid by the pool of the basic insurance"),
      FIELD(serious_illness_fen, "paid by the serious illness insurance"),
      FIELD(aid_fen, "paid by medical aid and other funds"),
      FIELD(has_payment_split, "every invoice says who paid what"),
      FIELD(items, "their number"),
      FIELD(items_without_class, kAnyLength, "those without a class of the catalogue"),
      FIELD(problems, kAnyLength, "of the bill, in words"),
      FIELD(patient_name, kAnyLength, "as on the bill; may be empty"),
  };
};

struct RegionInput {
  std::string region = {};
  std::string form = {};

  bool is_given() const { return !region.empty() || !form.empty(); }

  FIELDS(RegionInput){
      INPUT(region, "code of the region in which the patient is insured, if that is another one"),
      INPUT(form, "with `region`: number of the form that allows the hospital to send the bill",
            .max = 128),
  };
};

struct AskCover {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/counter/cover",
      /// Policies come in the order of payers. `state` is `ready`, `consent_missing`,
      /// `person_decides` (manual review), `insurer_offline` or `premium_pending`. Without
      /// `number` it is `consent_for_one_stay` if this hospital took only such a consent.
      .summary = "The policies of a person, and whether each can pay at the counter.",
      .roles = {Role::data_officer},
      .retry = Retry::runs_again,
      .allows_token = true,
  };
  RECORD(In,
      (PersonInput, person, "the patient", .is_required = true),
      (std::optional<std::string>, day, "such as 2026-11-22; default: today"),
      (std::string, number, "of the stay, if it has one"),
      (Inline<RegionInput>, home, ""));
  using Out = Cover;
};

struct PreviewBill {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/counter/preview",
      /// The file has one stay. In `faults`, `invoice` and `item` count from 0. `notes` can have
      /// `reverses_other_person`, and with a region `not_sent`.
      .summary = "Who would pay what of a bill. Nothing is reported.",
      .roles = {Role::data_officer},
      .retry = Retry::runs_again,
      .takes_file = true,
      .allows_token = true,
  };
  struct In {
    bool base_cost_item = false;
    RegionInput home = {};
    std::string draft_id = {};
    std::optional<std::uint64_t> bill_version = {};
    std::string encoding = {};
    std::string sender = {};

    FIELDS(In){
        INPUT(base_cost_item, "adds an item for the part of the total that no item explains"),
        INLINE_FIELDS(home),
        INPUT(draft_id, "takes this draft in place of a file; the body is then {}"),
        BILL_VERSION_INPUT,
        SENDER_INPUTS,
    };
  };
  using Out = NamedPreview;
};

struct Settle {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/counter/settle",
      /// The file has one stay, and the node records the access to its bill.
      /// [Errors](../spec/counter.md#faults-of-the-bill) give 409 with `bill_has_faults` and the
      /// list `faults`. After an error, send the same file again. While `receipt_missing` or
      /// `refund_unconfirmed` is true, pay nothing out before `leave` has recorded `paid_fen`.
      /// `total` and `public` are 0 if the node does not know them. If adjusters review a decided
      /// claim, its payer is not `agreed`, but its payout still counts. After a correction,
      /// `patient_gets_back_fen` is at most what the hospital still holds. For a stay of the wrong
      /// patient, it is `paid_fen`.
      .summary =
          "Reports or corrects the bill of a patient at the counter, and answers who pays what.",
      .roles = {Role::data_officer},
      .retry = Retry::runs_again,
      .takes_file = true,
      .is_known_by_content = true,
      .allows_token = true,
  };
  struct In {
    std::uint64_t wait_ms = kSplitWaitMs;
    std::optional<std::uint64_t> refund = {};
    bool confirm_refund = false;
    std::optional<Hash> accept = {};
    bool base_cost_item = false;
    RegionInput home = {};
    std::string draft_id = {};
    std::optional<std::uint64_t> bill_version = {};
    std::string encoding = {};
    std::string sender = {};

    FIELDS(In){
        INPUT(wait_ms, "how long to wait for the insurers; default 2000", .place = Place::query,
              .max = kSplitWaitMaxMs),
        INPUT(refund, "what the hospital pays back in all, minor units"),
        INPUT(confirm_refund, "confirms a refund that lowers the amount collected"),
        ACCEPT_INPUT,
        INPUT(base_cost_item, "adds an item for the part of the total that no item explains"),
        INLINE_FIELDS(home),
        INPUT(draft_id, "takes this draft in place of a file; the body is then {}"),
        BILL_VERSION_INPUT,
        SENDER_INPUTS,
    };
  };
  using Out = ReportedSplit;
};

struct Reverse {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/stays/*/reverse",
      /// Reports a version of the bill without invoices, and records the access.
      /// The answer is the breakdown, as of [settle](#post-v1countersettle).
      .summary = "Reverses the bill of a stay, and answers who gets what back.",
      .roles = {Role::data_officer},
      .retry = Retry::kept_answer,
      .is_known_by_content = true,
      .withdraws_right = true,
      .allows_token = true,
  };
  struct In {
    EncounterId stay = {};
    std::uint64_t wait_ms = kSplitWaitMs;
    std::optional<std::uint64_t> refund_fen = {};
    bool wrong_person = false;
    bool confirm_refund = false;
    std::optional<std::uint64_t> bill_version = {};
    std::optional<Hash> accept = {};

    FIELDS(In){
        INPUT(stay, "id of the stay", .place = Place::path),
        INPUT(wait_ms, "how long to wait for the insurers; default 2000", .place = Place::query,
              .max = kSplitWaitMaxMs),
        INPUT(refund_fen, "what the hospital pays back in all", .max = contracts::kExpenseMax),
        INPUT(wrong_person, "the bill was reported for the wrong person"),
        INPUT(confirm_refund, "confirms a refund that lowers the amount collected"),
        INPUT(bill_version, "that it cancels, by default 1; `request_conflict` for another one"),
        ACCEPT_INPUT,
    };
  };
  using Out = ReportedSplit;
};

struct Leave {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/stays/*/leave",
      /// The total is `paid_fen` less `paid_out_fen`; without both, what `settle` answered. The
      /// node can refuse with `receipt_missing`, and stop with `confirmation_needed`,
      /// `receipt_above_bill` or `refund_differs`.
      .summary = "Checks the patient out, and records the payment or refund.",
      .roles = {Role::data_officer},
      .retry = Retry::kept_answer,
      .is_known_by_content = true,
      .allows_token = true,
  };
  struct In {
    EncounterId stay = {};
    std::optional<std::uint64_t> paid_fen = {};
    std::optional<std::uint64_t> paid_out_fen = {};
    bool above_bill = false;
    bool confirm_refund = false;
    std::optional<Hash> accept = {};
    std::optional<std::string> receipt_tag = {};
    std::optional<std::uint64_t> wrong_person_paid_fen = {};
    std::optional<std::uint64_t> wrong_person_paid_out_fen = {};

    FIELDS(In){
        INPUT(stay, "id of the stay", .place = Place::path),
        INPUT(paid_fen, "what the patient has paid in all, less refunds",
              .max = contracts::kExpenseMax),
        INPUT(paid_out_fen, "what the hospital has paid out above what it took",
              .max = contracts::kExpenseMax),
        INPUT(above_bill, "confirms a payment above the bill"),
        INPUT(confirm_refund, "confirms a refund above what is due for a stay of another region"),
        ACCEPT_INPUT,
        INPUT(receipt_tag,
              "as the clerk saw it; `request_conflict` if the amount collected has changed"),
        INPUT(wrong_person_paid_fen, "the part of the total that a wrongly named person has paid",
              .max = contracts::kExpenseMax),
        INPUT(wrong_person_paid_out_fen, "the part that this person has collected",
              .max = contracts::kExpenseMax),
    };
  };
  RECORD(Out,
      (Inline<Split>, split, ""),
      (Omitted<bool>, unchanged, "true: this payment was recorded before, so no money was booked"));
};

struct ListStays {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/stays",
      /// The newest stay comes first, back to the oldest stored block. `state=waiting` lists, in no
      /// order, the stays for which a claim can still be filed. `state=open` needs a data officer,
      /// and records an access to each bill.
      .summary = "The stays that this hospital reported.",
      .roles = {Role::clinician, Role::data_officer},
      .retry = Retry::runs_again,
      .allows_token = true,
  };
  struct In {
    std::optional<std::string> state = {};
    std::uint64_t limit = 1000;
    std::optional<std::string> after = {};

    FIELDS(In){
        INPUT(state, "waiting: for a claim; open: with tasks at the counter"),
        INPUT(limit, "rows of a page, at most 1000", .is_positive = true),
        INPUT(after, "`next` of the page before"),
    };
  };
  RECORD(Out,
      (std::vector<Stay>, stays, "one page"),
      (std::optional<std::string>, next, "for `after`; null on the last page"),
      (Omitted<bool>, has_unread_files,
       "with `open`: true if further stays may be open; see /v1/rejected-stays"));
};

struct FindStays {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/stays/query",
      /// Several stays can have one `number`. Those that named the wrong patient are left out if
      /// there is another stay, unless `all` is true. Each stay found by `name` or `code`
      /// is a recorded access.
      .summary = "Finds stays by person, name, number or the code of a settlement sheet.",
      .roles = {Role::clinician, Role::data_officer},
      .retry = Retry::runs_again,
  };
  RECORD(In,
      (std::optional<PersonInput>, person, "the patient; or give `number`"),
      (std::optional<std::string>, number, "of a stay"),
      (bool, all, "also stays that were reported for a wrong person"),
      (std::optional<std::string>, name, "the patient's whole name, as on the bill"),
      (std::optional<std::string>, code,
       "the verification code of a settlement sheet; for a data officer"));
  RECORD(Out,
      (std::vector<Stay>, stays, "the newest first"),
      (std::nullptr_t, next, "there is only one page"),
      (Omitted<bool>, code_holds, "with `code`: it is that of the breakdown as it stands now"));
};

struct ShowStay {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/stays/*",
      /// `{id}` can also be a bill or claim. A data officer also gets the breakdown, unless
      /// `amounts=0`; that access is recorded once in 15 minutes.
      .summary = "One stay with the states of its claims; for a data officer, who pays what.",
      .roles = {Role::clinician, Role::data_officer},
      .retry = Retry::runs_again,
      .allows_token = true,
  };
  struct In {
    EncounterId stay = {};
    bool amounts = true;

    FIELDS(In){
        INPUT(stay, "id of the stay, of its bill or of one of its claims", .place = Place::path),
        INPUT(amounts, "0 leaves out who pays what, and records no access"),
    };
  };
  using Out = Stay;
};

struct ShowPayers {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/stays/*/payers",
      .summary = "Who bears the bill of a stay.",
      .roles = {Role::clinician, Role::data_officer},
      .retry = Retry::runs_again,
      .records_access = true,
  };
  RECORD(In,
      (EncounterId, stay, "id of the stay, of its bill or of one of its claims",
       .place = Place::path));
  RECORD(Out,
      (Inline<Stay>, stay, ""),
      (BillSummary, bill, "its newest version"),
      (std::string, currency, "ISO 4217"),
      (bool, corrected_too_late, "a correction came too late for the decisions"),
      (Height, access_height, "the block that records this access"));
};

}  // namespace baolian::node::v1
