/// The network of the claim simulation: a hospital, two insurers and a bureau with one validator
/// each, a third insurer that observes, and the agreements that exist before the first block.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "contracts/adjudication/decision.h"
#include "contracts/adjudication/product.h"
#include "core/prng.h"
#include "sim/draw.h"
#include "sim/world.h"

namespace baolian::sim {

inline constexpr std::size_t kInsurers = 2;
inline constexpr std::size_t kInsurersMax = 3;

/// An institution with the keys by which the simulation acts for it.
struct Seat {
  InstitutionId institution;
  MemberId agent_member;
  std::shared_ptr<const crypto::Signer> agent;     ///< roles gateway and agent
  std::shared_ptr<const crypto::Signer> attestor;  ///< used for the bureau only
  MemberId vault;
  MemberId employee_member;
  std::shared_ptr<const crypto::Signer> employee;
};

struct Insurance {
  Seat seat;
  ProductId product_id;
  contracts::Product product;
};

struct ClaimWorld {
  World world;
  Seat hospital;
  std::vector<Insurance> insurers;
  Seat bureau;
  std::uint32_t today = 0;  ///< civil day on which the simulation begins

  /// Index into `insurers`; nullopt for another institution.
  std::optional<std::size_t> insurer_index(const InstitutionId& institution) const {
    for (std::size_t i = 0; i < insurers.size(); ++i) {
      if (insurers[i].seat.institution == institution) return i;
    }
    return std::nullopt;
  }
  /// What the engine needs for a bill of this insurer, except for the balances of the invoices.
  contracts::DecisionInput decision_input(std::size_t insurer, const contracts::Accumulators& kept,
                                          const contracts::ClaimPayload& bill) const {
    return {insurers[insurer].product,  cover(), kept, bill, {}, {}, nullptr, {},
            contracts::kReplayingEngine};
  }
  contracts::PolicyFacts cover() const { return {today - 30, today + 334}; }
};

/// Makes a world that depends only on its arguments. The generator of operations begins with
/// version 1, in which the observer is a regulator.
ClaimWorld make_claim_world(std::uint64_t seed, TimeMs begins, std::uint16_t protocol_version);

}  // namespace baolian::sim
