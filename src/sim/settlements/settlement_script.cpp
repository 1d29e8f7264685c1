#include "sim/settlements/settlement_script.h"

#include <algorithm>

namespace baolian::sim {
namespace {

using contracts::CatalogueClass;
using contracts::ClaimPayload;

class StayAuthor {
 public:
  StayAuthor(const ClaimWorld& world, Prng prng) : world_(world), prng_(prng) {}

  InsuredPerson person() {
    InsuredPerson out;
    const std::size_t certain = prng_.below(world_.insurers.size());
    for (std::size_t i = 0; i < world_.insurers.size(); ++i) {
      if (i != certain && prng_.chance_percent(25)) continue;
      out.covers[i] = {{world_.insurers[i].seat.institution, draw_id<Pseudonym>(prng_)},
                       draw_id<Commitment>(prng_)};
    }
    return out;
  }

  Stay stay(InsuredPerson person) {
    person.care = {{}, draw_id<Pseudonym>(prng_)};  // each visit has its own
    Stay out;
    ClaimPayload payload = draw_empty_payload(world_, prng_);
    for (std::uint64_t i = prng_.between(1, 2); i > 0; --i) add_invoice(payload);
    out.versions.push_back(make_bill(world_, person, std::move(payload), prng_));
    for (std::uint64_t i = prng_.below(4); i > 0; --i) add_version(out, person);
    out.begins_at_counter = prng_.chance_percent(50);
    out.returns_money = prng_.chance_percent(50);
    out.lacks_receipt = !out.begins_at_counter && prng_.chance_percent(30);
    plan_acts(out);
    for (Stay::Conduct& conduct : out.insurers) {
      conduct.lie = static_cast<Lie>(prng_.below(7));
      if (!prng_.chance_percent(30)) continue;
      conduct.silent_from = prng_.below(kMoneyBackRound);
      conduct.silent_until = conduct.silent_from + prng_.between(1, 2);
    }
    return out;
  }

 private:
  void add_invoice(ClaimPayload& payload) {
    const auto index = static_cast<std::uint16_t>(payload.invoices.size());
    contracts::Invoice& invoice = payload.invoices.emplace_back();
    invoice.code = "S";
    invoice.number = draw_id<RequestId>(prng_).hex();
    for (const CatalogueClass one : {CatalogueClass::a, CatalogueClass::c}) {
      contracts::Item& item = payload.items.emplace_back();
      item.invoice = index;
      item.name = "item";
      item.amount = prng_.between(1, 150'000);
      item.catalogue_class = one;
    }
    add_up(payload);
  }

  /// Basic insurance pays two fifths of the items inside the catalogue.
  static void add_up(ClaimPayload& payload) {
    for (contracts::Invoice& invoice : payload.invoices) {
      invoice.total = 0;
      invoice.basic_pool = 0;
    }
    for (const contracts::Item& item : payload.items) {
      contracts::Invoice& invoice = payload.invoices[item.invoice];
      *invoice.total += *item.amount;
      if (item.catalogue_class == CatalogueClass::a) *invoice.basic_pool += *item.amount * 2 / 5;
    }
  }

  void correct(ClaimPayload& payload) {
    const std::uint64_t draw = prng_.below(10);
    if (payload.invoices.empty() || draw == 0) return add_invoice(payload);
    if (draw <= 2) {  // reversed
      payload.invoices.clear();
      payload.items.clear();
      return;
    }
    contracts::Item& item = payload.items[prng_.below(payload.items.size())];
    if (draw == 3) {
      payload.invoices[item.invoice].number = draw_id<RequestId>(prng_).hex();
    } else if (draw == 4) {  // one insurer then pays what another one paid
      const bool is_inside = item.catalogue_class == CatalogueClass::a;
      item.catalogue_class = is_inside ? CatalogueClass::c : CatalogueClass::a;
    } else {
      item.amount =
          draw <= 6 ? *item.amount + prng_.between(1, 90'000) : prng_.between(1, *item.amount);
    }
    add_up(payload);
  }

  void add_version(Stay& stay, const InsuredPerson& person) {
    const Bill& before = stay.versions.back();
    ClaimPayload payload = before.payload;
    payload.openings = {};
    correct(payload);
    Bill next = make_bill(world_, person, std::move(payload), prng_);
    next.encounter = before.encounter;
    next.report.payload.record = before.report.payload.record;
    next.report.payload.version = before.report.payload.version + 1;
    next.report.filings.clear();
    next.report.invoices.clear();
    for (std::size_t i = 0; i < next.tags.size(); ++i) {
      const auto& earlier = before.payload.invoices;
      if (i < earlier.size() && earlier[i].number == next.payload.invoices[i].number) {
        next.tags[i] = before.tags[i];
      }
      next.report.invoices.push_back({next.tags[i], committed(next.payload.openings.balances[i])});
    }
    std::sort(next.report.invoices.begin(), next.report.invoices.end());
    stay.versions.push_back(std::move(next));
  }

  /// Acts of one round follow each other so closely that some insurers have not answered yet.
  void plan_acts(Stay& stay) {
    std::size_t round = prng_.chance_percent(75) ? 0 : 1;
    const std::size_t leaves_after =
        prng_.chance_percent(70) ? 0 : prng_.below(stay.versions.size());
    for (std::size_t i = 0; i < stay.versions.size(); ++i) {
      stay.acts.push_back({false, round, prng_.below(2'500)});
      if (stay.begins_at_counter && i == leaves_after) {
        stay.acts.push_back({true, round, prng_.below(4'000)});
      }
      if (round + 1 < kMoneyBackRound && prng_.chance_percent(60)) ++round;
    }
  }

  const ClaimWorld& world_;
  Prng prng_;
};

}  // namespace

std::uint64_t open_amount(const Bill& bill) {
  std::uint64_t out = 0;
  for (const Opening& balance : bill.payload.openings.balances) out += balance.amount;
  return out;
}

std::vector<Stay> draw_stays(const ClaimWorld& world, std::size_t persons, ClaimScript& script,
                             Prng prng) {
  StayAuthor author(world, prng.fork(1));
  std::vector<Stay> out;
  for (std::size_t i = 0; i < persons; ++i) {
    script.persons.push_back(author.person());
    for (std::uint64_t n = prng.between(2, 4); n > 0; --n) {
      out.push_back(author.stay(script.persons.back()));
      for (Bill& bill : out.back().versions) bill.person = i;
    }
  }
  return out;
}

}  // namespace baolian::sim
