#include "sim/claims/claim_world.h"

#include <algorithm>
#include <string>

#include "contracts/calendar.h"

namespace baolian::sim {
namespace {

using contracts::Product;
using ledger::InstitutionKind;
using ledger::MemberKind;
using ledger::Role;

Seat add_seat(Prng& prng, World& world, const std::string& name, InstitutionKind kind, bool votes) {
  ledger::Institution out;
  out.id = draw_id<InstitutionId>(prng);
  out.name = name;
  out.kinds = {kind};
  Seat seat;
  seat.institution = out.id;
  seat.agent = crypto::make_toy_signer(prng.next());
  seat.attestor = crypto::make_toy_signer(prng.next());
  seat.employee = crypto::make_toy_signer(prng.next());
  const auto vault = crypto::make_toy_signer(prng.next());
  out.members = {
      make_member(prng, MemberKind::person, {Role::claims_adjuster}, {}, *seat.employee)};
  seat.employee_member = out.members[0].id;
  const auto add_system = [&](std::vector<Role> roles, const crypto::Signer& signer) {
    out.members.push_back(
        make_member(prng, MemberKind::system, std::move(roles), out.members[0].id, signer));
    return out.members.back().id;
  };
  seat.agent_member = add_system({Role::gateway, Role::agent}, *seat.agent);
  seat.vault = add_system({Role::vault}, *vault);
  add_system({Role::agent, Role::attestor}, *seat.attestor);
  add_institution(prng, world, std::move(out), votes);
  return seat;
}

/// One group and one liability, with limits and tiers that a few bills can reach.
Product make_product(const std::string& name, std::uint64_t deductible, std::uint32_t first_ratio,
                     std::uint64_t limit, std::uint32_t today) {
  Product out;
  out.name = {name, name};
  out.currency = "CNY";
  out.premium_sources = {contracts::PremiumSource::cash};
  out.from_day = today - 100;
  out.to_day = today + 300;
  out.total_limit = limit;
  out.groups = {{1,
                 deductible,
                 contracts::DeductibleScope::policy_year,
                 {{deductible, first_ratio}, {deductible + 150'000, 733'333}}}};
  contracts::Liability liability;
  liability.id = 1;
  liability.name = {name, name};
  liability.group = 1;
  liability.limit = limit;
  out.liabilities = {liability};
  const auto checked = contracts::check_product(out);
  ASSERT(checked.has_value());
  return out;
}

/// Products that cover different items, in a drawn order of payers. Ranks may be equal.
void divide_cover(Prng& prng, ClaimWorld& world) {
  world.insurers[0].product.liabilities[0].base = contracts::ExpenseBase::outside_catalogue;
  world.insurers[1].product.liabilities[0].base = contracts::ExpenseBase::inside_catalogue;
  world.insurers[2].product = make_product("product Z", 1'000, 1'000'000, 150'000, world.today);
  for (Insurance& one : world.insurers) {
    one.product.payer_rank = static_cast<std::uint16_t>(10 * prng.between(1, 3));
  }
}

}  // namespace

ClaimWorld make_claim_world(std::uint64_t seed, TimeMs begins, std::uint16_t protocol_version) {
  const bool settles = contracts::Rules{protocol_version}.has_settlement;
  Prng prng(seed);
  ClaimWorld out;
  World& world = out.world;
  world =
      begin_world("claim simulation " + std::to_string(seed), InstitutionKind::medical_insurance);
  world.genesis.epoch.protocol_version = protocol_version;
  out.insurers.resize(settles ? kInsurersMax : kInsurers);
  out.hospital = add_seat(prng, world, "Hospital A", InstitutionKind::hospital, true);
  out.insurers[0].seat = add_seat(prng, world, "Insurer X", InstitutionKind::insurer, true);
  out.insurers[1].seat = add_seat(prng, world, "Insurer Y", InstitutionKind::insurer, true);
  out.bureau = add_seat(prng, world, "Bureau", InstitutionKind::medical_insurance, true);
  if (settles) {
    out.insurers[2].seat = add_seat(prng, world, "Insurer Z", InstitutionKind::insurer, false);
  } else {
    add_seat(prng, world, "Auditor", InstitutionKind::regulator, false);
  }
  for (Insurance& one : out.insurers) one.product_id = draw_id<ProductId>(prng);
  auto& checks = world.genesis.subject_key_checks;
  checks = {{InstitutionId{}, draw_id<Hash>(prng)}};
  for (const Insurance& one : out.insurers) {
    checks.push_back({one.seat.institution, draw_id<Hash>(prng)});
  }
  std::sort(checks.begin(), checks.end());
  finish_world(prng, world, /*has_administrators=*/protocol_version >= 2);
  out.today = contracts::civil_day(begins, out.world.genesis.utc_offset_minutes);
  out.insurers[0].product = make_product("product X", 60'000, 600'000, 260'000, out.today);
  out.insurers[1].product = make_product("product Y", 20'000, 333'333, 180'000, out.today);
  if (settles) divide_cover(prng, out);
  return out;
}

}  // namespace baolian::sim
