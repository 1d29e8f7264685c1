/// Who pays what of a stay's bill, as the hospital's node knows it now.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "claims/patient_account.h"
#include "node/claims/common/public_contents.h"
#include "node/claims/hospital/discharges/claim_filer.h"
#include "node/runtime/api/api_answer.h"

namespace baolian::node {

enum class PayerState : std::uint8_t {
  agreed = 1,  ///< has decided on the newest bill
  no_answer,
  waits_for_earlier,  ///< payer
  needs_paper,
  person_decides,
};
constexpr auto enum_names(PayerState) {
  return std::to_array<std::string_view>(
      {"", "agreed", "no_answer", "waits_for_earlier", "needs_paper", "person_decides"});
}

/// Why the amount of a payer that has agreed can still change. Only offices of release 0.4 name the
/// first and the last.
enum class PayerDoubt : std::uint8_t { may_have_died = 1, falls_again, facts_differ, bill_lost };
constexpr auto enum_names(PayerDoubt) {
  return std::to_array<std::string_view>(
      {"", "may_have_died", "falls_again", "facts_differ", "bill_lost"});
}

struct SplitPayer {
  ClaimId claim;
  PolicyId policy;
  std::string insurer_name;
  std::string product_name;
  std::string product_name_en;
  PayerState state{PayerState::no_answer};
  std::optional<std::uint64_t> pays_fen;
  std::int64_t to_hospital_fen = 0;
  std::int64_t by_bank_fen = 0;
  std::int64_t difference_fen = 0;
  std::uint64_t kept_fen = 0;
  std::uint64_t benefit_fen = 0;
  std::optional<std::uint64_t> previewed_fen;
  std::optional<std::string> reason;
  std::optional<std::string> reason_zh;
  std::optional<std::uint64_t> granted_fen{};
  std::optional<std::uint64_t> set_off_fen{};
  std::optional<std::uint64_t> untransferred_fen{};
  std::optional<PayerDoubt> doubt{};

  FIELDS(SplitPayer){
      FIELD(claim, "its claim"),
      FIELD(policy, "its policy"),
      FIELD(insurer_name, at_most(1024), "as on the chain"),
      FIELD(product_name, at_most(1024), "in Chinese"),
      FIELD(product_name_en, at_most(1024), "in English"),
      FIELD(state, "on the newest bill"),
      FIELD(pays_fen, "the payout that stands, also if it is for an earlier version; none yet"),
      FIELD(to_hospital_fen, "the part of it that goes through the monthly account"),
      FIELD(by_bank_fen, "the part that goes to the patient by bank"),
      FIELD(difference_fen, "what changed with the newest version of a corrected bill"),
      FIELD(kept_fen, "the part that is no longer due"),
      FIELD(benefit_fen, "the part that is a fixed benefit"),
      FIELD(previewed_fen, "what the preview named for this bill, if that was another amount"),
      FIELD(reason, at_most(4096), "why it has not decided"),
      FIELD(reason_zh, at_most(4096), "the same in Chinese"),
      FIELD(granted_fen, "what the terms give"),
      FIELD(set_off_fen, "the part of it that is withheld for an overpayment on other stays"),
      OMITTED_FIELD(
          untransferred_fen,
          "after an overpayment or charge: the part of by_bank_fen not confirmed as paid"),
  };
  // Regions store and exchange the fields above; see read_doubts().
  ANSWER_FIELDS{
      OMITTED_FIELD(doubt, "why the amount is not final; `reason` then says it in words"),
  };
};

enum class RegionState : std::uint8_t { answered = 1, waiting, rejected, not_sent };
constexpr auto enum_names(RegionState) {
  return std::to_array<std::string_view>({"", "answered", "waiting", "rejected", "not_sent"});
}

/// The region in which the patient is insured, if that is another one.
struct SplitRegion {
  static constexpr std::uint32_t kSignedBytesMax = 1 << 20;
  std::string code{};
  std::string name{};
  RegionState state{RegionState::waiting};
  std::string note{};
  std::string note_zh{};
  std::string failure{};
  TimeMs answered_ms{};
  std::string signed_answer{};

  FIELDS(SplitRegion){
      FIELD(code, at_most(128), "six digits"),
      FIELD(name, at_most(128), "as in the directory"),
      FIELD(state, "waiting, rejected: no amount is final; not_sent: the split is this region's"),
      FIELD(note, at_most(4096), "what the clerk must know; may be empty"),
      FIELD(note_zh, at_most(4096), "the same in Chinese"),
      FIELD(failure, at_most(4096), "why the last message failed; empty if it did not"),
      FIELD(answered_ms, "time of the office's last answer; 0: none"),
      FIELD(signed_answer, at_most(kSignedBytesMax), "the office's last split, as it came"),
  };
};

/// Offices send it and hospitals store it (exported_stays.h), so its fields are a format.
struct Split {
  EncounterId stay;
  std::string number;
  std::string person;
  std::string admitted;
  std::string discharged;
  contracts::ReportKind kind{contracts::ReportKind::inpatient_discharge};
  std::uint32_t bill_version = 1;
  bool interim = false;
  bool reversed = false;
  bool at_counter = false;
  bool complete = false;
  bool consent_missing = false;
  bool premium_pending = false;
  std::string currency;
  std::uint64_t total = 0;
  std::uint64_t public_funds = 0;
  std::vector<SplitPayer> payers;
  std::uint64_t patient_pays_fen = 0;
  std::int64_t paid_fen = 0;
  bool paid_is_assumed = false;
  bool receipt_missing = false;
  bool refund_unconfirmed = false;
  bool share_is_unknown = false;
  std::int64_t due_now_fen = 0;
  std::optional<std::uint64_t> patient_gets_back_fen;
  std::optional<std::uint64_t> patient_pays_more_fen;
  std::optional<std::uint64_t> certain_fen;
  std::optional<std::uint64_t> patient_pays_at_most_fen{};
  std::optional<SplitRegion> region{};
  std::optional<bool> draft_waits{};
  std::optional<bool> file_refused{};
  std::optional<bool> may_be_older{};
  std::optional<bool> equal_ranks{};
  std::optional<bool> two_persons{};
  std::optional<std::int64_t> wrong_person_paid_fen{};
  std::optional<bool> visit{};

  bool is_exported() const { return region && region->state != RegionState::not_sent; }

  /// Whether the counter still has to look at the stay.
  bool is_open() const {
    return at_counter || !complete || receipt_missing || refund_unconfirmed || due_now_fen != 0 ||
           wrong_person_paid_fen.value_or(paid_fen) != paid_fen || may_be_older.has_value();
  }

  FIELDS(Split){
      FIELD(stay, "id of the encounter"),
      FIELD(number, at_most(128), "of the stay, as written"),
      FIELD(person, at_most(128), "the end of the person's number; empty if not known"),
      FIELD(admitted, at_most(16), "civil date; empty if not known"),
      FIELD(discharged, at_most(16), "the same"),
      FIELD(kind, "of the bill"),
      FIELD(bill_version, "from 1"),
      FIELD(interim, "the stay goes on"),
      FIELD(reversed, "the newest version has no invoice"),
      FIELD(at_counter, "the patient has not left"),
      FIELD(complete, "all insurers with a claim have decided on the newest bill"),
      FIELD(consent_missing, "a further policy gets its claim once the patient consents"),
      FIELD(premium_pending, "a further policy gets its claim once its premium is debited"),
      FIELD(currency, at_most(8), "ISO 4217"),
      FIELD(total, "of the bill, minor units"),
      field("public", &Split::public_funds, "paid by public funds, minor units"),
      FIELD(payers, at_most(256), "in the order of payers"),
      FIELD(patient_pays_fen, "the open amount less all payouts"),
      FIELD(paid_fen, "by the patient to the hospital so far, as the journal has it"),
      FIELD(paid_is_assumed, "the journal has no entry, so paid_fen and due_now_fen are 0"),
      FIELD(receipt_missing, "nothing is paid back until the patient's payment is recorded"),
      FIELD(refund_unconfirmed, "the hospital's own cashier may have paid the refund already"),
      FIELD(share_is_unknown,
            "the bill was lost or an office lacks it, so the patient's amounts mean nothing"),
      FIELD(due_now_fen, "what the patient still pays the hospital; negative: gets from it"),
      FIELD(patient_gets_back_fen, "because of the correction, as the payouts stand"),
      FIELD(patient_pays_more_fen, "the same"),
      FIELD(certain_fen, "of what the patient gets back, the part that no insurer can claim"),
      FIELD(patient_pays_at_most_fen, "if payouts of open claims can fall"),
      OMITTED_FIELD(region, "if the patient is insured in another region"),
      OMITTED_FIELD(draft_waits, "true if a different bill waits; the split is then not complete"),
      OMITTED_FIELD(two_persons, "true if a wrongly named person may have money in this stay too"),
      OMITTED_FIELD(wrong_person_paid_fen, "then that person's part of paid_fen, if it is known"),
  };
  // Regions store and exchange the fields above.
  ANSWER_FIELDS{
      OMITTED_FIELD(file_refused, "true if a file that may be newer is not reported; not complete"),
      OMITTED_FIELD(may_be_older, "true until a clerk has checked that this bill is the newest"),
      OMITTED_FIELD(equal_ranks, "true if policy ids order two payers, which can change the share"),
      OMITTED_FIELD(visit, "true for an ordinary visit, whose `kind` is special_outpatient"),
  };
};

/// For a split that an office has sent. Its format has no field for a doubt, so offices of all
/// releases write one of four fixed sentences as the reason.
void read_doubts(Split& of_office);

/// Sets what the patient has paid and what is due, by the journal. Returns the account behind that,
/// which `money` outlives. Requires: `stay` and `share_is_unknown` are set.
Result<claims::PatientAccount> add_receipt(const Services& services, const claims::StayMoney& money,
                                           Split& split);

/// All members outlive this object.
struct SplitReader {
  const Services& services;
  const PublicContents& contents;
  const UnfiledEncounters& unfiled;
  const ClaimFiler& filer;

  /// Returns: the errors of read_stay_money().
  Result<Split> read(const EncounterId& stay) const;
  /// Takes finished stays off the counter's list, unless they have opened again meanwhile.
  void unlist(const std::vector<EncounterId>& stays) const;
};

/// Whether only their policy ids order two payers of the stay.
bool has_equal_ranks(const ledger::StateReader& state, const EncounterId& stay);

/// Whether programs are still at work on the stay. A payer that waits for papers or a person holds
/// up all after it.
/// Each waiting clerk asks after each block, so `awaited` keeps the claim to look at first.
bool is_being_decided(const ledger::StateReader& state, const EncounterId& stay, ClaimId& awaited);

}  // namespace baolian::node
