/// The policies that would pay for a stay, and whether each can pay at the counter.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "contracts/claims/payers.h"
#include "node/claims/common/public_contents.h"
#include "node/claims/hospital/discharges/claim_filer.h"

namespace baolian::node {

struct Payer {
  CoveringPolicy cover;
  std::string insurer_name;
  contracts::PayerPlace place;
  Hash content;                               ///< zeros: its claims are never decided
  std::optional<contracts::Product> product;  ///< none also while the content is on its way
  contracts::PolicyFacts days;
};

/// In the order of payers. Requires: this node has the person's secrets (Pseudonyms::find()).
std::vector<Payer> find_payers(const Services& services, const PublicContents& contents,
                               const UnfiledEncounter& stay);

enum class CoverState : std::uint8_t {
  ready = 1,
  consent_missing,
  person_decides,
  insurer_offline,
  premium_pending,
  consent_for_one_stay
};
constexpr auto enum_names(CoverState) {
  return std::to_array<std::string_view>({"", "ready", "consent_missing", "person_decides",
                                          "insurer_offline", "premium_pending",
                                          "consent_for_one_stay"});
}

struct CoverRow {
  PolicyId policy;
  InstitutionId insurer;
  std::string insurer_name;
  std::string product_name;
  std::string product_name_en;
  std::string from;
  std::string to;
  CoverState state{CoverState::ready};

  FIELDS(CoverRow){
      FIELD(policy, "its id"),
      FIELD(insurer, "the grantee of a consent"),
      FIELD(insurer_name, at_most(1024), "as on the chain"),
      FIELD(product_name, at_most(1024), "in Chinese"),
      FIELD(product_name_en, at_most(1024), "in English"),
      FIELD(from, at_most(16), "first day of cover"),
      FIELD(to, at_most(16), "last day of cover"),
      FIELD(state, "at the counter"),
  };
};

struct Cover {
  std::vector<CoverRow> policies;

  FIELDS(Cover){FIELD(policies, at_most(1024), "in the order of payers")};
};

/// Requires: as find_payers().
Cover cover_of(const Services& services, const PublicContents& contents,
               const UnfiledEncounter& stay);

}  // namespace baolian::node
