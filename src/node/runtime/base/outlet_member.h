/// An outlet is a clinic or pharmacy without a node. On the chain it is a member of a clearing
/// centre (docs/spec/regions.md, Outlets).
#pragma once

#include <string>
#include <string_view>

#include "contracts/state.h"
#include "core/codec.h"

namespace baolian::node {

/// What an outlet gives to the clearing centre. It has no secret.
struct OutletCard {
  Version<1> version = {};
  std::string code = {};
  std::string name = {};
  PublicKey key = {};

  FIELDS(OutletCard){
      FIELD(code, at_most(64), "in the national insurance system"),
      FIELD(name, at_most(1024), "of the clinic or pharmacy"),
      FIELD(key, "that signs its requests"),
  };
};

/// Returns: Errc::bad_argument for its code or name.
Result<void> check_outlet_card(const OutletCard& card);

MemberId outlet_member_id(const PublicKey& key);

/// Discards the member's secret keys, because a gateway can sign for the whole clearing centre.
ledger::Member outlet_member(const OutletCard& card, const MemberId& responsible);

/// Of a member with this `software`: "CODE NAME" and "CODE". Empty if it is no outlet.
std::string_view outlet_title(std::string_view software);
std::string_view outlet_code(std::string_view software);

/// A system of the institution that signs operations itself and may keep records of its own.
bool is_gateway_of(const contracts::MemberState& member, const InstitutionId& institution);

}  // namespace baolian::node
