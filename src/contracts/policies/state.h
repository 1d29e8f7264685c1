/// The state of products and policies.
#pragma once

#include "contracts/consent/state.h"
#include "contracts/policies/operations.h"
#include "contracts/products/operations.h"

namespace baolian::contracts {

/// A registered version of a product.
struct ProductState {
  Version<1> version;
  InstitutionId insurer;
  Hash content;
  CoverBasis cover_basis{CoverBasis::discharge};
  ClaimAuthorization authorization{ClaimAuthorization::standing};
  std::uint16_t payer_rank = 0;
  std::vector<PremiumSource> premium_sources;
  std::uint32_t from_day = 0;
  std::uint32_t to_day = 0;
  TimeMs registered_at;
  std::vector<Sharer> sharers{};

  FIELDS(ProductState){
      FIELD(insurer, "whose it is"),
      FIELD(content, "hash of the content; zeros = none"),
      FIELD(cover_basis, "which date must be covered"),
      FIELD(authorization, "consent per claim or standing"),
      FIELD(payer_rank, "order among payers"),
      FIELD(premium_sources, Limits{.max = 4, .min = 1, .ascending = true},
            "how premiums may be paid"),
      FIELD(from_day, "first civil day of a cover's start"),
      FIELD(to_day, "last civil day of a cover's start"),
      FIELD(registered_at, "block time, ms"),
  };
  ADDED_FIELD(sharers, set_of(kSharersMax), "the insurer bears the rest");
};

/// A policy that ended early stays active, because stays on its days still get claims.
enum class PolicyPhase : std::uint8_t {
  active = 1,
  // Since protocol version 3:
  lapsed = 2,      ///< it never began
  refunded = 3,    ///< it never began, and the bureau has returned the premium
  pending = 4,     ///< it waits for its premium
  refund_due = 5,  ///< it never began, and the bureau has still to return the premium
};
constexpr auto enum_names(PolicyPhase) {
  return std::array<std::string_view, 6>{"",         "active",  "lapsed",
                                         "refunded", "pending", "refund_due"};
}

/// What protocol version 3 adds to a policy.
struct PolicyLife {
  bool is_by_guardian = false;
  std::optional<InstitutionId> debited_by{};
  TimeMs ended_at{};

  FIELDS(PolicyLife){
      FIELD(is_by_guardian, "a guardian gave the consent"),
      FIELD(debited_by, "the bureau that took the premium from an account"),
      FIELD(ended_at, "block time of policies.end, ms; 0 = not ended early"),
  };
};

/// What an end of a policy, or its correction, overwrote. Since protocol version 4.
struct PolicyEndState {
  Version<1> version;
  TimeMs ended_at;
  std::uint32_t earlier_last_day = 0;
  PolicyPhase earlier_phase{PolicyPhase::active};
  TimeMs earlier_end;

  FIELDS(PolicyEndState){
      FIELD(ended_at, "block time of this end, ms"),
      FIELD(earlier_last_day, "last day of cover before it"),
      FIELD(earlier_phase, "state of the policy before it"),
      FIELD(earlier_end, "block time of the end before it, ms; 0 = none"),
  };
};

/// What an officer has last confirmed about the life of a policy's person.
struct PolicyDeathState {
  Version<1> version;
  std::uint32_t died_on = 0;
  TimeMs recorded_at;
  std::optional<PolicyEndState> end{};

  FIELDS(PolicyDeathState){
      FIELD(died_on, "civil day; 0 = the person is alive"),
      FIELD(recorded_at, "block time, ms"),
      FIELD(end, "the first end by a death, while the policy lacks days that it took"),
  };
};

/// The terms of a consent that came with a policy, without those that the policy already contains.
struct EnrolmentConsent {
  std::vector<Purpose> purposes;
  std::vector<RecordClass> classes;
  Level level_ceiling{Level::one};
  AutomaticReading automatic{AutomaticReading::refused};
  std::uint16_t text_version = 0;
  TimeMs to;
  Commitment evidence;
  Attestation attestation{Attestation::grantee_attested};
  InstitutionId attested_by;  ///< zeros for grantee_attested
  TimeMs attested_at;         ///< when it took effect; 0 = without effect
  TimeMs revoked_at;          ///< 0 = not revoked

  FIELDS(EnrolmentConsent){
      FIELD(purposes, Limits{.max = 8, .min = 1, .ascending = true}, "for what"),
      FIELD(classes, Limits{.max = 5, .min = 1, .ascending = true}, "which classes of records"),
      FIELD(level_ceiling, "highest level included"),
      FIELD(automatic, "whether programs may read by themselves"),
      FIELD(text_version, "consent text that the person saw"),
      FIELD(to, "block time from which it no longer holds, ms"),
      FIELD(evidence, "salted commitment to the evidence"),
      FIELD(attestation, "how it is attested"),
      FIELD(attested_by, "attesting institution or zeros"),
      FIELD(attested_at, "block time, ms; 0 = without effect"),
      FIELD(revoked_at, "block time, ms; 0 = stands"),
  };
};

/// A policy and the consent that came with it. They share one row, because most policies are never
/// changed again.
struct PolicyState {
  Version<1> version;
  SubjectId subject;  ///< its audience is the insurer
  ProductId product;
  std::uint32_t product_version = 0;
  std::uint8_t premium_class = 0;
  PremiumSource premium_source{PremiumSource::cash};
  std::uint32_t from_day = 0;
  std::uint32_t to_day = 0;
  EnrolmentConsent consent;
  TimeMs enrolled_at;
  PolicyPhase phase{PolicyPhase::active};
  PolicyLife life{};

  /// Whether it covers its days, or will once the premium is paid.
  bool holds_its_days() const {
    return phase == PolicyPhase::active || phase == PolicyPhase::pending;
  }
  /// The day before the first one if it never began.
  std::uint32_t last_covered_day() const { return holds_its_days() ? to_day : from_day - 1; }
  const InstitutionId& insurer() const { return subject.audience; }
  FIELDS(PolicyState){
      FIELD(subject, "the insured; the audience is the insurer"),
      FIELD(product, "product"),
      FIELD(product_version, "its version"),
      FIELD(premium_class, "class of the product"),
      FIELD(premium_source, "how the premium is paid"),
      FIELD(from_day, "first civil day of cover"),
      FIELD(to_day, "last civil day of cover"),
      FIELD(consent, "the consent that came with it, under its id"),
      FIELD(enrolled_at, "block time, ms"),
      FIELD(phase, "whether it stands"),
  };
  ADDED_FIELD(life, "guardian, debit and end");
};

/// The consent that came with a policy, in the form of a consent given by consent.give.
ConsentState consent_of(const PolicyId& id, const PolicyState& policy);

}  // namespace baolian::contracts
