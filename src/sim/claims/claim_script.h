/// The persons and bills of a claim simulation.
#pragma once

#include <array>
#include <optional>
#include <vector>

#include "contracts/claims/payload.h"
#include "contracts/claims/state.h"
#include "contracts/policies/operations.h"
#include "sim/claims/claim_books.h"
#include "sim/claims/claim_world.h"

namespace baolian::sim {

struct InsuredPerson {
  struct Cover {
    contracts::SubjectId subject;
    Commitment evidence;
    ConsentId consent() const {
      return contracts::enrolment_consent(contracts::policy_id(subject, evidence));
    }
  };
  contracts::SubjectId care;
  std::array<std::optional<Cover>, kInsurersMax> covers;  ///< by insurer
};

struct Bill {
  std::size_t person = 0;
  contracts::ClaimPayload payload;
  contracts::ClaimsReport report;
  EncounterId encounter;         ///< its id on the chain
  std::vector<InvoiceTag> tags;  ///< of the invoices, in the payload's order
};

struct ClaimScript {
  std::vector<InsuredPerson> persons;

  /// Whether one of the persons has given it.
  bool has_consent(const ConsentId& consent) const;
  /// Number of insurers that get a claim for this bill.
  std::size_t claims_of(const Bill& bill) const;
};

/// A bill without invoices.
contracts::ClaimPayload draw_empty_payload(const ClaimWorld& world, Prng& prng);
/// Adds the openings to a payload, and makes its report with new ids and tags.
Bill make_bill(const ClaimWorld& world, const InsuredPerson& person,
               contracts::ClaimPayload payload, Prng& prng);

}  // namespace baolian::sim
