/// A wrongly named person may have repaid money at the hospital's counter. Only the hospital knows
/// that, so the insurer asks it before a letter names a debt (docs/spec/payouts.md, The wrong
/// patient). Since protocol version 4.
#pragma once

#include <cstdint>
#include <optional>

#include "node/runtime/base/services.h"
#include "node/runtime/mesh/institution_messages.h"
#include "node/runtime/mesh/peers.h"

namespace baolian::node {

struct DebtQuestion {
  Version<kDebtQuestion> version{};
  RequestId request{};
  Height height{};
  ClaimId claim{};

  FIELDS(DebtQuestion){FIELD(request, "names the answer"),
                       FIELD(height, "at which the chain has the claim's decision"),
                       FIELD(claim, "of the asking insurer")};
};

struct DebtAnswer {
  Version<kDebtAnswer> version{};
  RequestId request{};
  bool is_final = false;

  FIELDS(DebtAnswer){FIELD(request, "of the question"),
                     FIELD(is_final, "no money at the counter can change the overpayment")};
};

inline constexpr Call<DebtQuestion, DebtAnswer> kDebtCall{
    {.callers = any_institution, .timeout_ms = 3'000, .needs_only_connection = true}};

/// The version of the bill that showed the person to be wrong; the hospital may have repeated it
/// since. nullopt: this decision is not about a wrong person.
std::optional<std::uint32_t> reversing_version_of(const Services& services, const ClaimId& claim,
                                                  std::uint16_t number);

/// Passes a decision that names no debt of a wrong person. May wait for the hospital's node.
/// Returns: Errc::request_conflict; Errc::timed_out if that node is away.
Result<void> check_debt_is_final(const Services& services, const ClaimId& id, std::uint16_t number);

}  // namespace baolian::node
