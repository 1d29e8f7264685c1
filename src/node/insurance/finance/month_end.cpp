#include "node/insurance/finance/month_end.h"

#include <fmt/format.h>

#include "contracts/calendar.h"
#include "crypto/base64.h"
#include "node/claims/accounts/account_routes.h"
#include "node/claims/accounts/account_sums.h"
#include "node/insurance/finance/closed_months.h"
#include "node/insurance/finance/workbook.h"
#include "node/records/access/record_access.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/monitoring/monitor.h"
#include "node/runtime/store/restores.h"

namespace baolian::node::finance {
namespace {

constexpr auto kAnswerWait = std::chrono::milliseconds(500);
constexpr std::chrono::milliseconds kAbandoned(30'000);
constexpr std::size_t kRegisterPage = 1'000;

Error not_over(std::uint32_t month) {
  return fail(Errc::bad_argument,
              "the month is not over; ask from " +
                  contracts::civil_date_text(contracts::first_day_of_month(month + 1)) + " on");
}

Result<void> check_own_product(const Services& services, const std::optional<ProductId>& id) {
  const auto product = id ? contracts::find_product(services.state(), *id, 1) : std::nullopt;
  if (!id || (product && product->insurer == services.self)) return ok();
  return fail(Errc::not_found, "this insurer leads no such product; only its lead has the claims");
}

Result<v1::MonthEndReport> month_report(const Services& services, const PublicContents& contents,
                                        const std::vector<MonthSums>& months,
                                        const std::optional<ProductId>& only) {
  v1::MonthEndReport out{contracts::civil_month_text(months.back().month),
                         services.genesis.currency, /*is_complete=*/true};
  out.invoices = months.back().invoices;
  std::map<ProductId, std::uint64_t> rows;
  for (const YearPremium& one : months.back().premiums) rows[one.product] = 0;
  for (const ProductCheck& one : months.back().checks) rows[one.product] = one.claims;
  const CoInsurer lead{services.self, institution_name(services.state(), services.self)};
  for (const auto& [id, count] : rows) {
    if (only && id != *only) continue;
    v1::ProductMonth& one = out.products.emplace_back(product_month(months, id));
    one.name.zh = one.name.en = id.hex().substr(0, 12);
    const auto product = contracts::find_product(services.state(), id, 1);
    if (product && !product->content.is_zero()) {
      TRY(const contracts::Product terms, contents.product(product->content));
      TRY(const std::vector<CoInsurer> others, co_insurers(services, contents, id));
      one.name = terms.name;
      one.insurers = insurers_parts(one.sums, lead, others);
    }
    out.claims += count;
    out.is_complete = out.is_complete && one.incomplete_months.empty();
  }
  return out;
}

v1::RegisterRow register_row(const Services& services, const FiledClaim& key,
                             const RegisteredClaim& row) {
  const auto date = [&](TimeMs time) {
    return contracts::civil_date_text(
        contracts::civil_day(time, services.genesis.utc_offset_minutes));
  };
  const Position& at = row.position;
  const bool is_decided = at.decided_at != TimeMs{};
  v1::RegisterAmounts amounts{.billed_fen = at.billed,
                              .granted_fen = at.granted,
                              .paid_in_month_fen = row.paid_in_month,
                              .paid_fen = at.amounts.paid(),
                              .payable_fen = at.amounts.payable,
                              .set_off_fen = at.set_off,
                              .overpaid_fen = at.amounts.overpaid};
  if (at.discharged_day > 0) amounts.discharged_on = contracts::civil_date_text(at.discharged_day);
  if (at.amounts.unknown == 0) amounts.pending_fen = at.amounts.pending;
  return {.claim = key.second,
          .product = at.cell.product,
          .class_ = row.premium_class,
          .kind = row.kind,
          .state = at.waits     ? "waiting"
                   : is_decided ? "decided"
                                : "withdrawn",
          .filed_on = date(key.first),
          .decided_on = is_decided ? std::optional(date(at.decided_at)) : std::nullopt,
          .amounts = std::move(amounts)};
}

/// Moves `after` to the last row, and records the accesses. A row without facts of a bill needs
/// none, and the chain would refuse it for a bill that has not arrived.
Result<std::vector<v1::RegisterRow>> register_page(const Services& services,
                                                   const contracts::MemberState& member,
                                                   std::uint32_t month,
                                                   const std::optional<ProductId>& only,
                                                   FiledClaim& after, std::size_t limit) {
  std::vector<v1::RegisterRow> out;
  std::vector<ClaimId> shown;
  std::map<InstitutionId, std::string> names;
  const auto add = [&](const FiledClaim& key, const RegisteredClaim& row) {
    const Position& at = row.position;
    if (only && at.cell.product != *only) return false;
    after = key;
    std::string& name = names[row.hospital];
    if (name.empty()) name = institution_name(services.state(), row.hospital);
    out.emplace_back(register_row(services, key, row)).hospital_name = name;
    if (at.billed || at.decided_at != TimeMs{} || at.amounts.paid() != 0)
      shown.push_back(key.second);
    return out.size() == limit;
  };
  TRY(find_registered(services.store, month, after, add));
  if (shown.empty()) return out;
  TRY(const ClaimView view, services.access.view_claims(member, shown, "register of a month"));
  for (v1::RegisterRow& one : out) {
    if (!view.shows(one.claim)) one.amounts.reset();
  }
  return out;
}

Result<v1::FinanceRegister::Out> list_register(const ApiCall& call,
                                               const v1::FinanceRegister::In& in) {
  const Services& services = call.services;
  TRY(const std::uint32_t month, past_month(services, in.month));
  TRY(check_own_product(services, in.product));
  if (!services.store.has(kClosedMonths, CivilMonth{month}) &&
      month >= month_at(services, services.genesis.created).value)
    return fail(Errc::not_found, "this month is not closed yet; ask for its report first");
  FiledClaim after;
  if (!in.after.empty()) {
    const Result<Bytes> bytes = from_hex(in.after);
    if (!bytes || bytes->size() != sizeof(std::uint64_t) + ClaimId::kSize)
      return api::bad_body("'after' must be the `next` of an answer");
    BytesView view = *bytes;
    after = take_key<FiledClaim>(view);
  }
  const std::size_t limit = in.limit.value_or(kRegisterPage);
  v1::FinanceRegister::Out out;
  TRY(out.claims, register_page(services, call.member, month, in.product, after, limit));
  if (out.claims.size() < limit) return out;
  Bytes next;
  append_key(next, after);
  out.next = to_hex(next);
  return out;
}

}  // namespace

Result<std::uint32_t> past_month(const Services& services, const std::string& text) {
  if (!api::is_own_kind(services, ledger::InstitutionKind::insurer))
    return fail(Errc::not_authorized, "only an insurer's node has a month end");
  TRY(const std::uint32_t month, read_month(text));
  if (month >= month_at(services, account_time(services)).value) return not_over(month);
  return month;
}

MonthEnd::MonthEnd(const Services& services, const PublicContents& contents,
                   std::function<bool()> has_caught_up)
    : services_(services),
      contents_(contents),
      has_caught_up_(std::move(has_caught_up)),
      reports_(
          services.reconciler, {.name = "finance_reports"},
          [](const auto&) { return KeyPage<std::string>(); },
          std::bind_front(&MonthEnd::work, this)) {}

Result<MonthEnd::Answer> MonthEnd::make(const Job& job, const Step& step) const {
  // On an idle chain, this makes the block after which no other can belong to the month.
  TRY(services_.access.record_question(job.member, "finance report", job.asked.month));
  const auto newest = services_.chain.header(services_.chain.certified_height());
  if (!newest || newest->timestamp < end_of(services_, job.month)) return not_over(job.month);
  TRY(const auto restore, open_restore(services_.store));
  if (restore || !has_caught_up_()) {
    return fail(Errc::busy,
                "the books are not whole while this node catches up or recovers; 'baolian node "
                "status' says what it waits for");
  }
  TRY(const auto months, close_months(services_, contents_, job.month, step));
  TRY(const v1::MonthEndReport report,
      month_report(services_, contents_, months, job.asked.product));
  Answer out{.report = report};
  if (!job.asked.workbook) return out;
  FiledClaim after;
  std::size_t done = 0;
  const auto next = [&]() -> Result<std::vector<v1::RegisterRow>> {
    TRY(step("register", std::min<std::size_t>(done, report.claims), report.claims));
    done += kRegisterPage;
    return register_page(services_, job.member, job.month, job.asked.product, after, kRegisterPage);
  };
  TRY(const std::string workbook, month_workbook(report, job.asked.workbook == "zh", next));
  out.workbook_base64 = crypto::base64_encode(as_bytes(workbook));
  return out;
}

Next MonthEnd::work(const std::string& key) {
  const auto is_abandoned = [](const Job& job) {
    return std::chrono::steady_clock::now() - job.asked_at >= kAbandoned;
  };
  std::shared_ptr<Job> job;
  {
    const MutexLock lock(mutex_);
    const auto found = jobs_.find(key);
    if (found == jobs_.end()) return Next::done();
    job = found->second;
    if (is_abandoned(*job)) jobs_.erase(found);
    if (job->answer || !jobs_.contains(key)) return Next::within(kAbandoned.count());
  }
  Result<Answer> answer =
      make(*job, [&](const char* step, std::size_t done, std::size_t of) -> Result<void> {
        if (done % 100 != 0) return ok();
        const bool stops = services_.reconciler.stopping();
        const MutexLock lock(mutex_);
        job->progress = {step, done, of};
        if (stops || is_abandoned(*job)) return fail(Errc::closed, "the report was interrupted");
        return ok();
      });
  {
    const MutexLock lock(mutex_);
    job->answer.emplace(std::move(answer));
    if (is_abandoned(*job)) jobs_.erase(key);
  }
  finished_.notify();
  return Next::within(kAbandoned.count());
}

Result<MonthEnd::Answer> MonthEnd::ask(const ApiCall& call, const v1::FinanceReport::In& in) {
  TRY(const std::uint32_t month, past_month(services_, in.month));
  TRY(check_own_product(services_, in.product));
  TRY(call.node.monitor.expect_blocks());
  const std::string key =
      fmt::format("{} {} {} {}", call.member.member.id.hex(), month,
                  in.product.value_or(ProductId()).hex(), in.workbook.value_or(""));
  const auto now = std::chrono::steady_clock::now();
  std::shared_ptr<Job> job;
  bool is_new = false;
  {
    const MutexLock lock(mutex_);
    std::shared_ptr<Job>& place = jobs_[key];
    is_new = !place;
    if (is_new) place = std::make_shared<Job>(Job{call.member, in, month});
    job = place;
    job->asked_at = now;
  }
  if (is_new) reports_.enqueue(key);
  const auto has_answer = [&] {
    const MutexLock lock(mutex_);
    return job->answer.has_value();
  };
  finished_.wait_until(has_answer, now + kAnswerWait);
  const MutexLock lock(mutex_);
  if (!job->answer) return Answer{.progress = job->progress};
  // Two requests can wait for one job.
  if (const auto found = jobs_.find(key); found != jobs_.end() && found->second == job)
    jobs_.erase(found);
  return *job->answer;
}

std::vector<ApiRoute> MonthEnd::routes(AccountAgent& accounts) {
  return {v1::route<v1::FinanceReport>(std::bind_front(&MonthEnd::ask, this)),
          v1::route<v1::FinanceRegister>(list_register),
          v1::route<v1::FinanceReconcile>(std::bind_front(reconcile_upload, std::ref(accounts)))};
}

}  // namespace baolian::node::finance
