/// The script of a claim simulation: which persons each insurer covers, which bills arrive, and
/// which party misbehaves on which bill.
#pragma once

#include <array>
#include <optional>
#include <set>
#include <string_view>
#include <vector>

#include "contracts/claims/payload.h"
#include "contracts/claims/state.h"
#include "contracts/policies/operations.h"
#include "core/codec.h"
#include "sim/claims/claim_books.h"
#include "sim/claims/claim_world.h"

namespace baolian::sim {

/// How a party behaves on one bill.
enum class ClaimStrategy : std::uint8_t {
  honest = 0,
  wrong_accumulator = 1,     ///< insurer: "before" is not the current value
  false_opening = 2,         ///< insurer: shows the hospital a payout that does not open P
  changed_payout = 3,        ///< insurer: submits another P than the one that was signed
  contended_invoice = 4,     ///< both insurers decide on the same balance at the same time
  contended_policy = 5,      ///< one insurer decides two bills on the same total at the same time
  replayed_signature = 6,    ///< insurer: reuses an old countersignature, on new and on old content
  lost_answer = 7,           ///< the signature is lost, requested again, and then arrives late
  skipped_number = 8,        ///< insurer: uses a decision number that is not the next one
  paid_twice = 9,            ///< insurer: pays one decision twice at the same time
  paid_early = 10,           ///< insurer: pays before there is a decision
  silent_hospital = 11,      ///< hospital: does not answer one insurer for a day
  overdue_request = 12,      ///< insurer: never requests the payload
  overdue_release = 13,      ///< hospital: never releases it
  overdue_decision = 14,     ///< insurer: never decides
  overdue_payment = 15,      ///< insurer: never pays
  overdue_explanation = 16,  ///< insurer: never explains
  invented_consent = 17,     ///< insurer: enrols a person who did not consent
};
inline constexpr std::size_t kClaimStrategies = 18;
constexpr std::array<std::string_view, kClaimStrategies> enum_names(ClaimStrategy) {
  return {"honest",
          "wrong_accumulator",
          "false_opening",
          "changed_payout",
          "contended_invoice",
          "contended_policy",
          "replayed_signature",
          "lost_answer",
          "skipped_number",
          "paid_twice",
          "paid_early",
          "silent_hospital",
          "overdue_request",
          "overdue_release",
          "overdue_decision",
          "overdue_payment",
          "overdue_explanation",
          "invented_consent"};
}

struct InsuredPerson {
  struct Cover {
    contracts::SubjectId subject;
    Commitment evidence;
    bool agreed = true;  ///< the bureau knows that the person consented
    ConsentId consent() const {
      return contracts::enrolment_consent(contracts::policy_id(subject, evidence));
    }
  };
  contracts::SubjectId care;
  std::array<std::optional<Cover>, kInsurersMax> covers;  ///< by insurer
  /// Claims with signed decisions that wait for each other, by insurer (contended_policy).
  std::array<std::set<ClaimId>, kInsurers> signed_claims;
};

struct Bill {
  std::size_t person = 0;
  ClaimStrategy strategy{ClaimStrategy::honest};
  std::size_t culprit = 0;  ///< insurer on whose claim the strategy is played
  std::uint64_t report_after_ms = 0;
  contracts::ClaimPayload payload;
  contracts::ClaimsReport report;
  EncounterId encounter;         ///< its id on the chain
  std::vector<InvoiceTag> tags;  ///< of the invoices, in the payload's order

  // Progress of the strategy.
  std::set<ClaimId> signed_claims;  ///< with signed, waiting decisions (contended_invoice)
  bool alone = false;               ///< decided without the hospital
  bool probed = false;              ///< the other insurer was refused because the invoice is frozen
  bool freed = false;               ///< countersigned late

  bool plays(ClaimStrategy wanted, std::size_t insurer) const {
    return strategy == wanted && (culprit == insurer || wanted == ClaimStrategy::contended_invoice);
  }
};

struct ClaimScript {
  std::vector<InsuredPerson> persons;
  std::vector<Bill> bills;

  Bill* find(const EncounterId& encounter);
  /// Number of insurers that may have a claim for this bill.
  std::size_t agreed_claims(const Bill& bill) const;
};

/// A bill without invoices.
contracts::ClaimPayload draw_empty_payload(const ClaimWorld& world, Prng& prng);
/// Adds the openings to a payload, and makes its report with new ids and tags.
Bill make_bill(const ClaimWorld& world, const InsuredPerson& person,
               contracts::ClaimPayload payload, Prng& prng);

/// Draws a script. With `only`, one bill of every person follows that strategy; otherwise each
/// person's strategy is drawn. Stores the openings of the initial balances in `hospital`.
ClaimScript draw_script(const ClaimWorld& world, std::size_t persons,
                        std::optional<ClaimStrategy> only, CommitmentOpenings& hospital, Prng prng);

/// The expected final phase of this insurer's claim for a bill.
contracts::ClaimPhase expected_end(const Bill& bill, std::size_t insurer);

}  // namespace baolian::sim
