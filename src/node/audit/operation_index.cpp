#include "node/audit/operation_index.h"

#include <fmt/format.h>

#include <algorithm>

#include "contracts/claims/encounter_id.h"
#include "contracts/events.h"
#include "contracts/operations.h"
#include "core/clock.h"
#include "node/audit/access_rows.h"
#include "node/audit/operation_search.h"
#include "node/records/access/record_index.h"

namespace baolian::node {
namespace {

constexpr std::uint64_t kIndexedHeightsAtOnce = 16;
constexpr std::uint64_t kFirstIndexTurnMs = 1'000;
constexpr std::uint64_t kIndexTurnMs = 10;
constexpr std::uint64_t kUnindexedPauseMs = 1'000;

bool has_refusal(const ledger::OperationRow& row) {
  return std::ranges::contains(row.events, std::to_underlying(contracts::Denied::kKind),
                               &ledger::EventMark::kind);
}

}  // namespace

bool is_report_of_bill(std::uint16_t operation_kind) {
  return operation_kind == std::to_underlying(contracts::ClaimsReport::kKind) ||
         operation_kind == std::to_underlying(contracts::ClaimsAmend::kKind);
}

std::optional<ReportedInvoices> invoices_in(const ledger::StateReader& state,
                                            const ledger::OperationLeaf& leaf) {
  // Each operation of the chain comes here, so its kind is read before the rest.
  std::uint16_t kind = 0;
  if (!Decoder(leaf.operation).integer(kind) || !is_report_of_bill(kind)) return std::nullopt;
  const auto operation = decode<ledger::Operation>(leaf.operation);
  const auto sender = member_of_key(state, leaf.sender);
  if (!operation || !sender) return std::nullopt;
  const InstitutionId& reporter = sender->institution;
  if (const auto report = contracts::content_of<contracts::ClaimsReport>(*operation)) {
    return ReportedInvoices{reporter, contracts::encounter_id(reporter, report->encounter),
                            report->invoices};
  }
  const auto amend = contracts::content_of<contracts::ClaimsAmend>(*operation);
  if (!amend) return std::nullopt;
  return ReportedInvoices{reporter, amend->encounter, amend->invoices, true};
}

OperationIndex::OperationIndex(const Services& services)
    : services_(services),
      older_blocks_(services.reconciler,
                    {.name = "operation_index", .concurrency = kEventLoop, .in_upgrade_mode = true},
                    [this] { return read_older_blocks(kIndexTurnMs); }) {}

void OperationIndex::rebuild(Height last) const {
  services_.store.put(kUnindexedBlocks, Height{}, last);
  (void)read_older_blocks(kFirstIndexTurnMs);  // the task reports an error
}

void OperationIndex::add(const OperationKey& place, const ledger::OperationLeaf& leaf,
                         const ledger::Receipt& receipt) const {
  Changes changes;
  for (const ledger::Event& event : receipt.events) {
    const auto denied = contracts::event_as<contracts::Denied>(event);
    if (!denied) continue;
    // No record has the id of zeros. That key holds the operations that could not be read.
    if (!denied->record.record.is_zero())
      changes.put(kRefusalsOfRecords, {denied->record.record, place}, {});
    index_refused_record(services_, denied->record.record, changes);
  }
  if (const auto report = invoices_in(services_.state(), leaf)) {
    for (const contracts::InvoiceLine& line : report->lines) {
      if (line.tag.is_zero()) continue;
      changes.put(kReportsOfInvoices, {line.tag, place}, {});
      changes.put(kInvoicesOfHospitals, {report->reporter, {report->stay, line.tag}}, {});
    }
  }
  if (changes.size() > 0) services_.store.commit_later(std::move(changes));
}

void OperationIndex::read_blocks(Height first, Height last) const {
  const ledger::Chain& chain = services_.chain;
  auto places = find_operations(chain, first, last, [](const ledger::OperationRow& row) {
    return has_refusal(row) || is_report_of_bill(row.kind);
  });
  std::ranges::sort(places, {}, &ledger::LogEntry::height);
  Changes unread;
  ledger::SharedLeaves leaves;
  Height loaded;
  for (const ledger::LogEntry& one : places) {
    if (std::exchange(loaded, one.height) != one.height) leaves = chain.shared_leaves(one.height);
    const OperationKey place{one.height, LeafNumber{one.operation}};
    if (leaves && one.operation < leaves->size()) {
      const ledger::OperationLeaf& leaf = (*leaves)[one.operation];
      if (const auto receipt = decode<ledger::Receipt>(leaf.receipt)) add(place, leaf, *receipt);
    } else if (const auto row = chain.operations_of({{0, one}}).front(); row && has_refusal(*row)) {
      unread.put(kRefusalsOfRecords, {RecordId{}, place}, {});
    } else {
      unread.put(kReportsOfInvoices, {InvoiceTag{}, place}, {});
    }
  }
  unread.put(kUnindexedBlocks, Height{}, Height{first.value - 1});
  services_.store.commit_later(std::move(unread));
}

Result<Next> OperationIndex::read_older_blocks(std::uint64_t limit_ms) const {
  const Stopwatch watch;
  const std::uint64_t base = services_.chain.base().value;
  TRY(const auto stored, services_.store.get(kUnindexedBlocks, Height{}));
  std::uint64_t last = stored.value_or(Height{}).value;
  if (last > services_.chain.height().value) return Next::within(kUnindexedPauseMs);
  while (last > base && watch.ms() < limit_ms) {
    const std::uint64_t before = last - std::min(last - base, kIndexedHeightsAtOnce);
    read_blocks(Height{before + 1}, Height{std::exchange(last, before)});
  }
  if (last <= base) return Next::done();
  Next out = Next::retry("older blocks are being indexed", TimeMs{});
  out.items = last - base;
  return out;
}

Result<void> check_operation_index(const Services& services) {
  TRY(const auto last, services.store.get(kUnindexedBlocks, Height{}));
  const Height base = services.chain.base();
  if (!last || *last <= base) return ok();
  return fail(Errc::busy,
              fmt::format("this node is still building its indexes: {} of {} blocks are "
                          "left. Try again later",
                          last->value - base.value, services.chain.height().value));
}

Result<std::vector<ledger::LogEntry>> refusals_of(const Services& services,
                                                  const std::vector<RecordId>& records,
                                                  const audit::Window& window) {
  TRY(check_operation_index(services));
  const ledger::Chain& chain = services.chain;
  const OperationKey before{Height{height_at(chain, window.from).value - 1},
                            LeafNumber{UINT64_MAX}};
  std::vector<ledger::LogEntry> out;
  const auto add_those_of = [&](const RecordId& record) {
    const std::size_t end = out.size() + kAccessEntriesMax;
    return services.store.find_key(
        kRefusalsOfRecords, std::pair(record, before), [&](const auto& key) {
          if (key.first != record) return true;
          const auto& [height, leaf] = key.second;
          const auto header = chain.header(height);
          if (!header || header->timestamp >= window.to) return true;
          out.push_back({header->timestamp, height, static_cast<std::uint32_t>(leaf.value), 0, {}});
          return out.size() == end;
        });
  };
  TRY(add_those_of(RecordId{}));
  for (const RecordId& record : records) TRY(add_those_of(record));
  std::ranges::sort(out, {}, [](const auto& one) { return std::pair(one.height, one.operation); });
  return out;
}

std::uint64_t missing_refusals(const Services& services) {
  std::uint64_t out = 0;
  for (const ledger::LogId& log : audit::all_denial_logs(services.state()))
    out += services.chain.first_log_index(log);
  return out;
}

}  // namespace baolian::node
