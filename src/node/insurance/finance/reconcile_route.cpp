#include "contracts/calendar.h"
#include "core/normalized_text.h"
#include "node/claims/accounts/account_agent.h"
#include "node/insurance/finance/month_end.h"
#include "node/insurance/finance/statement.h"
#include "node/insurance/pricing/product_upload.h"
#include "node/records/access/record_access.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/monitoring/monitor.h"

namespace baolian::node::finance {
namespace {

constexpr std::size_t kDifferencesMax = 5'000;

v1::Booking booking_of(const JournalEntry& entry) {
  return {entry.at, paid_out(entry), contracts::id_cast<ClaimId>(entry.subject)};
}

Result<std::vector<Booked>> journal_of_month(const Services& services, std::uint32_t month) {
  std::vector<Booked> out;
  TRY(for_each_booking(services, month, [&](TimeMs at, const JournalKey& key) -> Result<void> {
    TRY(const auto entry, services.store.get(kJournal, key));
    // A backup can have the same id at another time.
    if (entry && entry->at == at && !entry->receipt)
      out.push_back({entry->reference, booking_of(*entry)});
    return ok();
  }));
  return out;
}

/// Those that were settled in the month or next to it: a hospital confirms a transfer days later.
Result<std::vector<Booked>> settled_accounts(AccountAgent& accounts, const Services& services,
                                             std::uint32_t month) {
  std::vector<Booked> out;
  for (const contracts::AccountState& row : accounts_of(services.state(), services.self)) {
    const std::uint64_t settled = month_at(services, row.settled_at).value;
    if (row.account.insurer != services.self || row.settled_at == TimeMs{} || settled + 1 < month ||
        settled > month + 1)
      continue;
    TRY(const OpenedAccount opened, accounts.sums().open(row.account));
    if (opened.sum && opened.sum->amount == 0) continue;
    out.push_back({accounts.exchange().reference_of(row).value_or(""),
                   {.at_ms = row.settled_at,
                    .amount_fen = opened.sum ? std::optional(opened.sum->amount) : std::nullopt,
                    .hospital_name = institution_name(services.state(), row.account.reporter),
                    .account_month = contracts::civil_month_text(row.account.month)}});
  }
  return out;
}

Result<void> record_accesses(const ApiCall& call, std::vector<v1::BankDifference>& differences) {
  std::set<ClaimId> ids;
  for (const v1::BankDifference& difference : differences) {
    for (const v1::Booking& one : difference.bookings) {
      if (one.claim) ids.insert(*one.claim);
    }
  }
  if (ids.empty()) return ok();
  TRY(const ClaimView view, call.services.access.view_claims(call.member, {ids.begin(), ids.end()},
                                                             "differences to a bank statement"));
  for (v1::BankDifference& difference : differences) {
    for (v1::Booking& one : difference.bookings) {
      if (one.claim && !view.shows(*one.claim)) difference.books_fen = one.amount_fen = {};
    }
  }
  return ok();
}

}  // namespace

Result<v1::FinanceReconcile::Out> reconcile_upload(AccountAgent& accounts, const ApiCall& call,
                                                   const v1::FinanceReconcile::In& in) {
  const Services& services = call.services;
  TRY(const std::uint32_t month, past_month(services, in.month));
  TRY(const Bytes file, pricing::uploaded_bytes(in.statement.file_base64));
  TRY(const Statement statement,
      read_statement(as_text(file), in.statement.name.value_or("statement"),
                     {in.table.columns, in.table.rows, in.table.sheet, in.table.encoding}, month,
                     services.genesis.utc_offset_minutes,
                     {services.genesis.currency, services.genesis.minor_digits}));
  TRY(call.node.monitor.expect_blocks());
  TRY(services.access.record_question(call.member, "finance reconcile", in.month));
  TRY(std::vector<Booked> books, journal_of_month(services, month));
  TRY(const std::vector<Booked> settled, settled_accounts(accounts, services, month));
  std::map<std::string, std::vector<v1::Booking>> of_other_months;
  for (const Booked& one : settled) {
    if (month_at(services, one.booking.at_ms).value == month) {
      books.push_back(one);
    } else {
      of_other_months[normalized(one.reference)].push_back(one.booking);
    }
  }
  const auto elsewhere = [&](const std::string& reference) -> Result<std::vector<v1::Booking>> {
    if (of_other_months.contains(reference)) return of_other_months.at(reference);
    TRY(const std::vector<JournalEntry> entries, entries_with(services.store, reference));
    std::vector<v1::Booking> found;
    found.reserve(entries.size());
    for (const JournalEntry& one : entries) found.push_back(booking_of(one));
    return found;
  };
  TRY(v1::FinanceReconcile::Out out, reconcile(statement.lines, books, elsewhere));
  if (out.differences.size() > kDifferencesMax) out.differences.resize(kDifferencesMax);
  TRY(record_accesses(call, out.differences));
  out.currency = services.genesis.currency;
  out.notes = statement.notes;
  return out;
}

}  // namespace baolian::node::finance
