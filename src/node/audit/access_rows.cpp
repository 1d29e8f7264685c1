#include "node/audit/access_rows.h"

#include <algorithm>
#include <map>
#include <set>

#include "contracts/calendar.h"
#include "contracts/codes.h"
#include "contracts/events.h"
#include "contracts/operations.h"
#include "contracts/parameters.h"
#include "ledger/evidence/evidence_facts.h"
#include "node/audit/ask.h"
#include "node/persons/correspondence/letter_outbox.h"
#include "node/runtime/base/outlet_member.h"
#include "node/runtime/base/services.h"

namespace baolian::node {
namespace {

using contracts::event_as;

/// Maximum time between the first and the last step of a request.
std::uint64_t request_span_ms(const ledger::Chain& chain) {
  const crypto::EpochRecord& epoch = chain.epoch_at(chain.height().next());
  using contracts::ParameterId;
  return std::max(contracts::parameter(epoch, ParameterId::grant_automatic_ms),
                  contracts::parameter(epoch, ParameterId::grant_person_ms)) +
         contracts::parameter(epoch, ParameterId::release_end_ms);
}

AccessRow row_at(const ledger::LogEntry& entry, const contracts::RecordRef& record) {
  AccessRow row;
  row.time = entry.time;
  row.height = entry.height;
  row.leaf = entry.operation;
  row.record = record;
  return row;
}

/// `request`: the content of a reading or a request, or the state of a grant.
void take_request(AccessRow& row, const auto& request) {
  row.originator = request.originator;
  row.purpose = request.purpose;
  row.basis = request.basis;
  row.mode = request.mode;
}

/// The chain has no trigger for letters, but their request ids follow from public facts.
InstitutionId place_of_letter(const ledger::StateReader& state, const AccessRow& row,
                              const RequestId& request) {
  constexpr std::uint64_t kClockMarginMs = 1'800'000;  // the id has the hour of the insurer's clock
  const auto id = contracts::id_cast<ClaimId>(row.basis.id);
  const auto claim = contracts::find_claim(state, id);
  if (!claim) return {};
  for (const InstitutionId& place : all_institutions(state)) {
    for (std::uint16_t number = 0; number < claim->next_decision; ++number) {
      for (const TimeMs time :
           {TimeMs{row.time.value - kClockMarginMs}, row.time + kClockMarginMs}) {
        const RequestId first = letter_request_id(place, id, number, time);
        if (std::equal(first.view().begin(), first.view().end() - 1, request.view().begin()))
          return place;
      }
    }
  }
  return {};
}

class AccessCollector {
 public:
  AccessCollector(const ledger::Chain& chain, TimeMs from, TimeMs to)
      : chain_(chain), from_(from), to_(to) {}

  void add(const ledger::LogEntry& entry) {
    if (!seen_.insert({entry.height, entry.operation}).second) return;
    if (entry.height != height_) load(entry.height);
    if (entry.operation >= leaves_.size()) {
      if (is_in_window(entry)) ++unreadable_;
      return;
    }
    const auto operation = decode<ledger::Operation>(leaves_[entry.operation].operation);
    const auto receipt = decode<ledger::Receipt>(leaves_[entry.operation].receipt);
    if (!operation || !receipt) return;
    for (const ledger::Event& event : receipt->events) take(entry, *operation, event);
  }

  AccessList finish() {
    AccessList out;
    out.unreadable = unreadable_;
    out.erasures = std::move(erasures_);
    std::ranges::sort(out.erasures, {},
                      [](const ErasureEntry& one) { return std::pair(one.height, one.leaf); });
    for (Found& one : rows_) {
      if (one.is_in_window) out.rows.push_back(std::move(one.row));
    }
    std::stable_sort(out.rows.begin(), out.rows.end(), [](const AccessRow& a, const AccessRow& b) {
      return std::tie(a.time, a.height, a.leaf) < std::tie(b.time, b.height, b.leaf);
    });
    return out;
  }

 private:
  struct Found {
    AccessRow row;
    bool is_in_window = false;
  };

  void load(Height height) {
    auto leaves = chain_.read_leaves(height);
    leaves_ = leaves ? *std::move(leaves) : std::vector<ledger::OperationLeaf>{};
    height_ = height;
  }

  bool is_in_window(const ledger::LogEntry& entry) const {
    return from_ <= entry.time && entry.time < to_;
  }

  void take(const ledger::LogEntry& entry, const ledger::Operation& operation,
            const ledger::Event& event) {
    if (const auto denied = event_as<contracts::Denied>(event)) {
      AccessRow& row = add_row(entry, operation, AccessOutcome::denied, denied->record);
      row.code = denied->code;
      row.originator.institution = denied->reader;
      name_person(row, operation);
    } else if (const auto read = event_as<contracts::RecordWasRead>(event)) {
      AccessRow& row = add_row(entry, operation, AccessOutcome::read, read->record);
      row.custodian = read->custodian;
      name_person(row, operation);
    } else if (const auto granted = event_as<contracts::Granted>(event)) {
      AccessRow& row = add_row(entry, operation, AccessOutcome::granted, granted->record);
      row.custodian = granted->custodian;
      row.grant = granted->grant;
      by_grant_[granted->grant] = rows_.size() - 1;
    } else if (const auto released = event_as<contracts::Released>(event)) {
      step(entry, *released, AccessOutcome::released).released = entry.time;
    } else if (const auto received = event_as<contracts::Received>(event)) {
      const bool is_ok = received->result == contracts::ReceiveResult::ok;
      AccessRow& row =
          step(entry, *received, is_ok ? AccessOutcome::received : AccessOutcome::mismatched);
      if (is_ok) row.delivered = entry.time;
    } else if (const auto exported = event_as<contracts::RecordExported>(event)) {
      take_export(entry, operation, *exported);
    } else if (is_in_window(entry)) {
      take_erasure(entry, operation, event);
    }
  }

  /// A message without a version of a bill is no access to a record.
  void take_export(const ledger::LogEntry& entry, const ledger::Operation& operation,
                   const contracts::RecordExported& event) {
    const auto content = contracts::content_of<contracts::RecordsExport>(operation);
    if (!content || !event.record) return;
    AccessRow& row = add_row(entry, operation, AccessOutcome::exported, *event.record);
    row.originator = content->employee;
    row.purpose = contracts::Purpose::hpaymt;
    row.basis.kind = contracts::BasisKind::care;
    row.custodian = event.exporter;
    row.home = event.home;
    const auto member = member_by_id(chain_.state(), event.exporter, content->employee.member);
    if (member && member->member.kind == ledger::MemberKind::system) {
      row.mode = contracts::ReadMode::automatic;
    }
  }

  void take_erasure(const ledger::LogEntry& entry, const ledger::Operation& operation,
                    const ledger::Event& event) {
    if (const auto erased = event_as<contracts::RecordErased>(event)) {
      const auto content = contracts::content_of<contracts::RecordsErase>(operation);
      if (!content) return;
      erasures_.push_back({entry.time, entry.height, entry.operation, content->record,
                           erased->erased_by, content->employee.member});
    } else if (const auto answer = event_as<contracts::ErasureAnswered>(event)) {
      const auto content = contracts::content_of<contracts::RecordsEraseReceipt>(operation);
      if (!content) return;
      erasures_.push_back({entry.time, entry.height, entry.operation, content->record.record,
                           answer->holder, std::nullopt, content->kept_until});
    }
  }

  void name_person(AccessRow& row, const ledger::Operation& operation) const {
    const auto reading = contracts::content_of<contracts::RecordsRead>(operation);
    if (!reading || row.mode != contracts::ReadMode::automatic) return;
    if (reading->asked_by) {
      row.asked_by = *reading->asked_by;
      row.is_asker_provable = true;
      return;
    }
    // The program signs what it reads for a question. The gateway's questions are not meant.
    if (reading->originator.signed_by == contracts::SignedBy::member) name_asker(row);
    row.for_unnamed =
        row.asked_by.is_zero() && (reading->trigger == contracts::Trigger::audit ||
                                   reading->trigger == contracts::Trigger::person_action);
    if (!row.for_unnamed) return;
    row.letter_for = place_of_letter(chain_.state(), row, operation.request_id);
    row.for_unnamed = row.letter_for.is_zero();
  }

  /// The person for whom a program read a bill. The person's question directly precedes the
  /// program's accesses in the same transaction (RecordAccess).
  void name_asker(AccessRow& row) const {
    const TxHash& transaction = leaves_[row.leaf].tx_hash;
    RequestId next;
    for (std::uint32_t i = row.leaf + 1; i-- > 0 && leaves_[i].tx_hash == transaction;) {
      const auto operation = decode<ledger::Operation>(leaves_[i].operation);
      if (!operation) break;
      const auto question = contracts::content_of<contracts::RecordsList>(*operation);
      if (question) {
        row.is_asker_provable = ledger::is_tied_to_question(leaves_[row.leaf], leaves_[i]);
        // Where ids tie the readings to their question, a reading without the tie is another's.
        const bool has_ties = next == ledger::reading_request_id(operation->request_id, 1);
        if (row.is_asker_provable || !has_ties) row.asked_by = question->originator.member;
        return;
      }
      next = operation->request_id;
      const auto access = contracts::content_of<contracts::RecordsRead>(*operation);
      if (!access || access->trigger != contracts::Trigger::audit) break;
    }
  }

  AccessRow& add_row(const ledger::LogEntry& entry, const ledger::Operation& operation,
                     AccessOutcome outcome, const contracts::RecordRef& record) {
    AccessRow row = row_at(entry, record);
    row.outcome = outcome;
    if (const auto read = contracts::content_of<contracts::RecordsRead>(operation)) {
      take_request(row, *read);
    } else if (const auto request = contracts::content_of<contracts::RecordsRequest>(operation)) {
      take_request(row, *request);
    }
    rows_.push_back({std::move(row), is_in_window(entry)});
    return rows_.back().row;
  }

  /// Adds a later step of a request. If the block of the request is gone, the requester comes from
  /// the state.
  template <typename Event>
  AccessRow& step(const ledger::LogEntry& entry, const Event& event, AccessOutcome outcome) {
    auto place = by_grant_.find(event.grant);
    if (place == by_grant_.end()) {
      AccessRow row = row_at(entry, event.record);
      row.originator.institution = event.reader;
      row.custodian = event.custodian;
      row.grant = event.grant;
      if (const auto state = contracts::find_grant(chain_.state(), event.grant)) {
        row.time = state->granted_at;
        take_request(row, *state);
      }
      rows_.push_back({std::move(row), false});
      place = by_grant_.emplace(event.grant, rows_.size() - 1).first;
    }
    Found& found = rows_[place->second];
    found.is_in_window = found.is_in_window || is_in_window(entry);
    found.row.outcome = std::max(found.row.outcome, outcome);
    return found.row;
  }

  const ledger::Chain& chain_;
  TimeMs from_;
  TimeMs to_;
  std::vector<Found> rows_;
  std::vector<ErasureEntry> erasures_;
  std::map<GrantId, std::size_t> by_grant_;
  std::set<std::pair<Height, std::uint32_t>> seen_;
  std::vector<ledger::OperationLeaf> leaves_;
  std::optional<Height> height_;  ///< of leaves_
  std::size_t unreadable_ = 0;
};

std::vector<Role> roles_of_reader(const ledger::StateReader& state, const AccessRow& row,
                                  const MemberId& id) {
  const auto member = member_by_id(state, row.originator.institution, id);
  return member ? member->member.roles : std::vector<Role>();
}

}  // namespace

AccessList accesses_of(const ledger::Chain& chain, const std::vector<ledger::LogId>& logs,
                       TimeMs from, TimeMs to, std::size_t limit,
                       std::span<const ledger::LogEntry> refusals) {
  AccessCollector collector(chain, from, to);
  std::uint64_t missing = 0;
  std::optional<TimeMs> more_from;
  if (refusals.size() >= limit) more_from = refusals[limit - 1].time;
  for (const ledger::LogEntry& one : refusals.first(std::min(limit, refusals.size())))
    collector.add(one);
  for (const ledger::LogId& log : logs) {
    const bool is_denials = log.kind == ledger::LogKind::denials_of_subject ||
                            log.kind == ledger::LogKind::denials_by_institution;
    const std::uint64_t span = is_denials ? 0 : request_span_ms(chain);
    const TimeMs first{from.value - std::min(from.value, span)};
    const TimeMs last{to.value + std::min(UINT64_MAX - to.value, span)};
    const auto entries = chain.log_entries(log, from, last, 0, limit);
    // Requests whose later steps are in the window. Their number must not use up the limit.
    const std::uint64_t begin = entries.empty() ? 0 : entries.front().index;
    const std::uint64_t before = begin - std::min<std::uint64_t>(begin, limit);
    if (begin > 0 && span > 0) {
      for (const auto& one : chain.log_entries(log, first, from, before, limit)) {
        collector.add(one.entry);
      }
    }
    for (const auto& one : entries) collector.add(one.entry);
    missing += chain.first_log_index(log);
    if (entries.size() == limit) {
      const TimeMs end = entries.back().entry.time;
      more_from = more_from ? std::min(*more_from, end) : end;
    }
  }
  AccessList out = collector.finish();
  out.missing = missing;
  if (more_from && *more_from < to) {
    // The next response contains all rows from there on.
    std::erase_if(out.rows, [&](const AccessRow& row) { return row.time >= *more_from; });
    std::erase_if(out.erasures, [&](const ErasureEntry& one) { return one.time >= *more_from; });
    out.more_from = more_from;
  }
  return out;
}

void each_access(const ledger::Chain& chain, const ledger::LogId& log,
                 const std::function<void(const AccessRow&)>& visit, std::size_t limit) {
  for (TimeMs from;;) {
    const AccessList page = accesses_of(chain, {log}, from, TimeMs{UINT64_MAX}, limit);
    for (const AccessRow& row : page.rows) visit(row);
    if (!page.more_from) return;
    if (*page.more_from == from) limit *= 2;  // one moment has more entries than a page
    from = *page.more_from;
  }
}

v1::ShownAccess access_answer(const ledger::StateReader& state, const AccessRow& row) {
  v1::ShownAccess out{.time_ms = row.time,
                      .height = row.height,
                      .leaf = row.leaf,
                      .outcome = std::string(enum_name(row.outcome)),
                      .reader = row.originator.institution,
                      .reader_name = institution_name(state, row.originator.institution),
                      .roles = roles_of_reader(state, row, row.originator.member),
                      .read_by = row.mode == contracts::ReadMode::human ? "person" : "program",
                      .purpose = row.purpose,
                      .basis = std::string(enum_name(row.basis.kind)),
                      .signed_by = std::string(enum_name(row.originator.signed_by)),
                      .record = row.record.record,
                      .version = row.record.version,
                      .grant = row.grant};
  if (!row.originator.member.is_zero()) out.member = row.originator.member;
  if (std::ranges::contains(out.roles, Role::gateway)) {
    const auto member = member_by_id(state, row.originator.institution, row.originator.member);
    const std::string outlet(member ? outlet_title(member->member.software) : "");
    if (!outlet.empty()) out.member_name = outlet;
  }
  if (!row.basis.id.is_zero()) out.basis_id = row.basis.id;
  if (!row.custodian.is_zero()) {
    out.custodian = row.custodian;
    out.custodian_name = institution_name(state, row.custodian);
  }
  if (!row.asked_by.is_zero()) {
    out.asked_by = row.asked_by;
    out.asked_by_roles = roles_of_reader(state, row, row.asked_by);
    if (!row.is_asker_provable) out.asked_by_not_in_evidence = true;
  }
  if (row.outcome == AccessOutcome::exported) {
    out.basis = "form";
    out.home = row.home;
  } else if (row.basis.kind == contracts::BasisKind::care) {
    out.registration = row.basis.id.is_zero() ? "none" : "not_checked";
  }
  if (row.correction == PersonCorrection::to_other_person) out.corrected = "to_other_person";
  if (row.correction == PersonCorrection::from_other_person) out.corrected = "from_other_person";
  if (row.for_unnamed) out.for_unnamed_person = true;
  if (!row.letter_for.is_zero()) out.letter_for_name = institution_name(state, row.letter_for);
  if (row.delivered.value > 0) out.delivered_ms = row.delivered;
  if (row.outcome == AccessOutcome::denied) {
    const auto* why = contracts::find_code(row.code);
    out.code = contracts::code_name(row.code);
    out.why = why == nullptr ? std::string() : std::string(why->sentence);
    if (contracts::Code{row.code} == contracts::Code::consent_of_other_subject &&
        row.basis.id.is_zero()) {
      out.why = "No claim was filed for the bill, so no consent opens it.";
      out.cause = "bill_without_claim";
    }
  }
  return out;
}

std::vector<v1::ShownAccess> accesses_answer(const ledger::StateReader& state,
                                             const AccessList& list) {
  std::vector<v1::ShownAccess> out;
  out.reserve(list.rows.size());
  for (const AccessRow& row : list.rows) out.push_back(access_answer(state, row));
  return out;
}

std::vector<v1::ShownErasure> erasures_answer(const ledger::StateReader& state,
                                              const AccessList& list) {
  std::vector<v1::ShownErasure> out;
  for (const ErasureEntry& one : list.erasures) {
    const char* const answer = one.kept_until ? "kept" : "destroyed";
    v1::ShownErasure row{.time_ms = one.time,
                         .place = {one.height, one.leaf},
                         .step = one.employee ? "erased" : answer,
                         .institution = one.institution,
                         .institution_name = institution_name(state, one.institution),
                         .record = one.record,
                         .member = one.employee};
    if (const auto record = contracts::find_record(state, one.record)) {
      row.class_ = enum_name(record->record_class);
    }
    if (one.kept_until) row.kept_until = contracts::civil_date_text(*one.kept_until);
    out.push_back(std::move(row));
  }
  return out;
}

v1::AccessGaps gaps_of(const AccessList& list) {
  return {.unreadable = list.unreadable, .missing = list.missing, .more_from_ms = list.more_from};
}

}  // namespace baolian::node
