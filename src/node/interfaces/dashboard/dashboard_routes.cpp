// Answers from the running totals and the published sums. It reads no claim.
#include <algorithm>
#include <functional>
#include <set>
#include <utility>

#include "contracts/calendar.h"
#include "contracts/products/figures.h"
#include "node/audit/ask.h"
#include "node/claims/accounts/account_routes.h"
#include "node/interfaces/dashboard/dashboard_api.h"
#include "node/interfaces/dashboard/tally.h"
#include "node/interfaces/dashboard/totals.h"

namespace baolian::node::dashboard {
namespace {

constexpr std::uint32_t kUsualMonths = 12;
constexpr std::uint32_t kShownMonthsMax = 36;

/// What a row covers.
struct Selection {
  std::uint32_t first = 0;
  std::uint32_t last = 0;
  std::optional<InstitutionId> hospital{};
  std::optional<InstitutionId> insurer{};
};

struct Sources {
  std::uint32_t today = 0;
  std::uint64_t counted_before = 0;  ///< month
  std::uint64_t read_from = 0;       ///< the first month that lacks no block
  std::vector<LocalStore::Row<Cell, Counts>> cells;
  std::optional<CountedPolicies> policies;
  std::vector<std::pair<InstitutionId, contracts::ProductPayouts>> payouts;
};

bool selects(const std::optional<InstitutionId>& wanted, const InstitutionId& id) {
  return !wanted || *wanted == id;
}

Result<Selection> read_selection(const Services& services, const v1::Dashboard::In& in,
                                 std::uint32_t present) {
  Selection out{0, present, in.hospital, in.insurer};
  if ((in.from && !read_month(*in.from)) || (in.to && !read_month(*in.to))) {
    return fail(Errc::bad_argument, "'from' and 'to' must be months such as 2027-03");
  }
  if (in.to) out.last = std::min<std::uint32_t>(*read_month(*in.to), present);
  const auto founded =
      static_cast<std::uint32_t>(month_at(services, services.genesis.created).value);
  out.first = std::clamp(founded, out.last - std::min(out.last, kUsualMonths - 1), out.last);
  if (in.from) out.first = *read_month(*in.from);
  if (out.first > out.last)
    return fail(Errc::bad_argument, "'from' must not be after 'to' or in the future");
  if (out.last - out.first >= kShownMonthsMax)
    return fail(Errc::bad_argument, "'from' and 'to' can span at most 36 months");
  // A bureau reports the stays that other regions send to it.
  if (in.hospital && !reports_stays(services, *in.hospital) &&
      !is_authority(services, *in.hospital)) {
    return fail(Errc::bad_argument, "'hospital' names no hospital or pharmacy");
  }
  if (in.insurer && !insures(services, *in.insurer))
    return fail(Errc::bad_argument, "'insurer' names no insurer");
  if (is_authority(services) || in.hospital == services.self) return out;
  auto& own = insures(services, services.self) ? out.insurer : out.hospital;
  if (!selects(own, services.self)) {
    return fail(Errc::not_authorized,
                "only a bureau or a regulator sees the figures of other institutions");
  }
  own = services.self;
  return out;
}

void read_payouts(const ledger::StateReader& state, Sources& out) {
  Bytes prefix = contracts::keys::product_payouts({});
  prefix.resize(prefix.size() - ProductId::kSize);
  ProductId last;
  std::optional<contracts::ProductState> product;
  ledger::for_each_row(state, prefix, [&](const ledger::KeyValue& row) {
    const auto id = ProductId::from(BytesView(row.key).subspan(prefix.size(), ProductId::kSize));
    if (std::exchange(last, id) != id || !product) product = contracts::find_product(state, id, 1);
    const auto month = decode<contracts::ProductPayouts>(row.value);
    if (product && month) out.payouts.emplace_back(product->insurer, *month);
  });
}

v1::DashboardPayouts sum_payouts(const Sources& sources, const Selection& of) {
  v1::DashboardPayouts out;
  for (const auto& [insurer, one] : sources.payouts) {
    if (!selects(of.insurer, insurer) || one.month > of.last) continue;
    if (one.month < of.first) {
      if (one.opened_with >= of.first && one.opened_with <= of.last) out.with_earlier_months = true;
    } else if (one.opened_with == 0) {
      out.has_unpublished = true;
    } else if (one.opened_with > of.last) {
      out.in_later_sum = true;
    } else if (one.opened_with == one.month) {
      out.published_fen = out.published_fen.value_or(0) + one.amount;
    }
  }
  return out;
}

std::optional<std::uint64_t> sum_policies(const Sources& sources, const Selection& of) {
  if (!sources.policies) return std::nullopt;
  const std::uint32_t day = std::min(sources.today, contracts::first_day_of_month(of.last + 1) - 1);
  std::int64_t sum = 0;
  for (const CoverChange& one : sources.policies->changes) {
    if (one.day <= day && selects(of.insurer, one.insurer)) sum += one.policies;
  }
  return static_cast<std::uint64_t>(sum);
}

v1::DashboardRow sum_row(const Sources& sources, const Selection& of, std::string name) {
  v1::DashboardRow out{.name = std::move(name)};
  if (!of.hospital) {
    out.insured = sum_policies(sources, of);
    out.payouts = sum_payouts(sources, of);
  }
  if (of.first >= sources.counted_before) return out;
  Counts sum;
  out.claims_by_month.resize(of.last - of.first + 1);
  for (const auto& [cell, counts] : sources.cells) {
    const std::uint64_t month = cell.first.value;
    const auto& [hospital, insurer] = cell.second;
    if (month < of.first || month > of.last || !selects(of.hospital, hospital) ||
        !selects(of.insurer, insurer))
      continue;
    add_counts(sum, counts);
    // The cell without an insurer has these stays too.
    if (!of.insurer && !insurer.is_zero()) sum.stays -= counts.stays;
    out.claims_by_month[month - of.first] += counts.claims;
  }
  if (of.last >= sources.counted_before) out.claims_by_month.clear();
  out.stays = sum.stays;
  out.claims = sum.claims;
  out.at_counter = sum.at_counter;
  out.paid = sum.paid;
  out.overdue = sum.overdue;
  if (sum.paid > 0) out.mean_payment_ms = sum.payment_ms / sum.paid;
  if (of.first < sources.read_from) return out;
  out.automatic = sum.automatic;
  if (!of.hospital || !of.insurer) out.refused = sum.refused;
  return out;
}

int attention_rank(const v1::DashboardRow& row) {
  if (row.overdue > 0U) return 0;
  if (row.refused > 0U) return 1;
  return row.stays > 0U || row.claims > 0U || row.insured > 0U ? 2 : 3;
}

void add_institutions(const Services& services, const Sources& sources, const Selection& of,
                      v1::Dashboard::Out& out) {
  std::set<InstitutionId> reporters;
  for (const auto& row : sources.cells) reporters.insert(row.key.second.first);
  for (const InstitutionId& id : all_institutions(services.state())) {
    const std::string name = institution_name(services.state(), id);
    if (selects(of.hospital, id) && (reporters.contains(id) || reports_stays(services, id))) {
      out.hospitals.push_back(sum_row(sources, {of.first, of.last, id, of.insurer}, name));
      out.hospitals.back().institution = id;
    }
    if (selects(of.insurer, id) && insures(services, id)) {
      out.insurers.push_back(sum_row(sources, {of.first, of.last, of.hospital, id}, name));
      out.insurers.back().institution = id;
    }
  }
  for (auto* rows : {&out.hospitals, &out.insurers}) {
    std::ranges::sort(*rows, {}, [](const v1::DashboardRow& row) {
      return std::pair(attention_rank(row), std::string_view(row.name));
    });
  }
}

Result<v1::Dashboard::Out> show_dashboard(const Totals& totals, const ApiCall& call,
                                          const v1::Dashboard::In& in) {
  const Services& services = call.services;
  const Height newest = services.chain.certified_height();
  totals.wait_for(newest);
  // Before the totals, so that they are at least as new as the answer says.
  TRY(const auto stored, services.store.get(kPosition, Height{}));
  const Position at = stored.value_or(Position{.scans = true});
  Sources sources;
  sources.today = contracts::civil_day(std::max(services.clock(), at.time),
                                       services.genesis.utc_offset_minutes);
  TRY(const Selection of, read_selection(services, in, contracts::civil_month(sources.today)));
  v1::Dashboard::Out out;
  out.counting = at.scans || (at.height == Height{} && at.height < newest);
  if (!out.counting) {
    if (at.height < newest) out.counted_until_ms = at.time;
    sources.counted_before =
        at.height < newest ? month_at(services, at.time).value + 1 : UINT64_MAX;
  }
  if (!at.unread.empty()) sources.read_from = month_at(services, at.unread.back().until).value + 1;
  if (of.first < sources.read_from) {
    out.unread_until =
        contracts::civil_month_text(static_cast<std::uint32_t>(sources.read_from - 1));
  }
  if (!of.hospital) {
    read_payouts(services.state(), sources);
    TRY(sources.policies, services.store.get(kCountedPolicies, Height{}));
    if (sources.policies && sources.policies->height < at.policies_changed) {
      if (sources.policies->changes.empty()) {
        sources.policies.reset();
      } else {
        out.insured_until_ms = sources.policies->time;
      }
    }
    if (!sources.policies) out.counting = true;
  }
  out.complete =
      !out.counting && !out.counted_until_ms && !out.insured_until_ms && !out.unread_until;
  for (std::uint32_t month = of.first; month <= of.last; ++month) {
    TRY(const auto cells, services.store.scan_of(kTotals, Month{month}));
    sources.cells.insert(sources.cells.end(), cells.begin(), cells.end());
    out.months.push_back(sum_row(sources, {month, month, of.hospital, of.insurer},
                                 contracts::civil_month_text(month)));
  }
  out.from = out.months.front().name;
  out.to = out.months.back().name;
  out.currency = services.genesis.currency;
  if (of.hospital) out.hospital_name = institution_name(services.state(), *of.hospital);
  if (of.insurer) out.insurer_name = institution_name(services.state(), *of.insurer);
  out.total = sum_row(sources, of, out.from + "/" + out.to);
  add_institutions(services, sources, of, out);
  return out;
}

}  // namespace

std::vector<ApiRoute> dashboard_routes(const Totals& totals) {
  return {v1::route<v1::Dashboard>(std::bind_front(show_dashboard, std::cref(totals)))};
}

}  // namespace baolian::node::dashboard
