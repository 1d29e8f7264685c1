#include "node/claims/accounts/journal_routes.h"

#include <set>

#include "node/claims/accounts/journal_api.h"
#include "node/claims/hospital/counter/looks.h"
#include "node/runtime/tasks/staff_task.h"

namespace baolian::node {
namespace {

using JournalPlace = std::pair<TimeMs, JournalKey>;

Result<JournalPlace> journal_place_of(const std::string& text) {
  const Result<Bytes> bytes = from_hex(text);
  if (!bytes || bytes->size() != sizeof(std::uint64_t) + 2 * Hash::kSize)
    return api::bad_body("'after' must be the `next` of an answer");
  BytesView view = *bytes;
  return take_key<JournalPlace>(view);
}

bool is_in_journal_period(const v1::ListJournal::In& in, TimeMs at) {
  return in.from_ms <= at.value && at.value < in.to_ms.value_or(UINT64_MAX);
}

Result<std::vector<JournalEntry>> asked_entries(const LocalStore& store,
                                                const v1::ListJournal::In& in,
                                                std::optional<std::string>& next) {
  if (in.stay && in.claim) return api::bad_body("give either 'stay' or 'claim'");
  if (in.stay) return journal_of(store, as_subject(*in.stay));
  if (in.claim) return journal_of(store, as_subject(*in.claim));
  std::optional<JournalPlace> after = JournalPlace(TimeMs{in.from_ms}, JournalKey());
  if (!in.after.empty()) {
    TRY(after, journal_place_of(in.after));
  }
  TRY(std::vector<JournalPlace> places, store.keys(kJournalByTime, after, in.limit + 1));
  std::erase_if(places,
                [&](const JournalPlace& one) { return !is_in_journal_period(in, one.first); });
  if (places.size() > in.limit) {
    places.pop_back();
    Bytes last;
    append_key(last, places.back());
    next = to_hex(last);
  }
  std::vector<JournalEntry> out;
  for (const auto& [at, key] : places) {
    TRY(auto entry, store.get(kJournal, key));
    // A backup can have the same id at another time.
    if (entry && entry->at == at) out.push_back(*std::move(entry));
  }
  return out;
}

Result<v1::JournalRow> journal_row(const Services& services, const JournalEntry& entry) {
  v1::JournalRow out{entry.id, entry.at, entry.debit, entry.credit, entry.amount, entry.reference};
  if (!entry.member.is_zero()) {
    out.member = entry.member;
    TRY(out.member_name, services.store.get(kMemberNames, entry.member));
  }
  if (!entry.reverses.is_zero()) out.reverses = entry.reverses;
  if (!entry.receipt) {
    out.claim = contracts::id_cast<ClaimId>(entry.subject);
    out.decision = entry.decision;
    return out;
  }
  const auto stay = contracts::id_cast<EncounterId>(entry.subject);
  out.stay = stay;
  out.total_fen = entry.receipt->total;
  if (const auto reported = contracts::find_encounter(services.state(), stay))
    out.number = stay_number(services, stay, reported->record_list);
  return out;
}

Result<v1::ListJournal::Out> list_journal(Counter& counter, const ApiCall& call,
                                          const v1::ListJournal::In& in) {
  const Services& services = call.services;
  if (in.stay) TRY(Roles{Role::data_officer}.require(call.member));
  if (in.claim) TRY(Roles{Role::claims_adjuster}.require(call.member));
  v1::ListJournal::Out out{.currency = services.genesis.currency};
  TRY(const std::vector<JournalEntry> entries, asked_entries(services.store, in, out.next));
  std::set<EncounterId> stays;
  std::set<ClaimId> claim_ids;
  for (const JournalEntry& entry : entries) {
    if (!call.member.has(entry.receipt ? Role::data_officer : Role::claims_adjuster)) continue;
    if (!is_in_journal_period(in, entry.at)) continue;
    TRY(const v1::JournalRow row, journal_row(services, entry));
    // Money can come with a report that the chain has not taken yet.
    if (row.stay && row.number) stays.insert(*row.stay);
    if (row.claim) claim_ids.insert(*row.claim);
    out.entries.push_back(row);
  }
  TRY(record_looks(counter, call, {stays.begin(), stays.end()}));
  if (claim_ids.empty()) return out;
  TRY(const ClaimView view,
      services.access.view_claims(call.member, {claim_ids.begin(), claim_ids.end()},
                                  "amounts of the journal"));
  for (v1::JournalRow& row : out.entries) {
    if (row.claim && !view.shows(*row.claim)) row.amount_fen.reset();
  }
  return out;
}

}  // namespace

std::vector<ApiRoute> journal_routes(Counter& counter) {
  return {v1::route<v1::ListJournal>(std::bind_front(list_journal, std::ref(counter)))};
}

}  // namespace baolian::node
