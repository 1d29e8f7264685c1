#include "node/claims/hospital/invoices/submissions.h"

#include <algorithm>
#include <functional>

#include "contracts/membership/membership.h"
#include "contracts/records/records.h"
#include "core/normalized_text.h"
#include "node/claims/common/search_ids.h"
#include "node/runtime/store/deletion_time.h"

namespace baolian::node::invoices {
namespace {

/// Until then, an office that was restored from a backup gets the files again.
constexpr std::uint64_t kSubmittedFilesKeptMs = 30 * kSubmissionDayMs;
constexpr std::uint64_t kSubmissionKeptMs = 730 * kSubmissionDayMs;

Salt submitter_key(const Services& services, const std::string& person) {
  return services.keys.keyed_hash("submissions of person", as_bytes(person));
}

std::pair<TimeMs, Hash> submission_time_key(const SubmissionStatus& status) {
  return {TimeMs{UINT64_MAX - status.sent_at.value}, status.id};
}

void erase_submitted_files(Submission& row, Changes& changes) {
  for (std::uint32_t i = 0; i < row.parts; ++i) {
    changes.erase(kSubmissionParts, {row.status.id, SubmissionPart{i}});
  }
  changes.erase(kSubmissionParts, {row.status.id, kClerksBill});
  row.parts = 0;
}

/// In the order of the keys of an index.
Result<std::vector<Submission>> read_submissions(const Services& services, const auto& keys) {
  std::vector<Submission> out;
  for (const auto& key : keys) {
    TRY(auto row, services.store.get(kSubmissions, key.second));
    if (row) out.push_back(*std::move(row));
  }
  return out;
}

}  // namespace

void put_submission(const Services& services, const Submission& row, Changes& changes) {
  const Hash& id = row.status.id;
  changes.put(kSubmissions, id, row);
  if (row.status.state == SubmissionState::waiting) {
    changes.put(kWaitingSubmissions, id, Mark());
    changes.put(kSubmissionQueue, {row.status.sent_at, id}, Mark());
  } else {
    changes.erase(kSubmissionQueue, {row.status.sent_at, id});
    changes.erase(kWaitingSubmissions, id);
  }
  if (row.status.state == SubmissionState::erased) return;
  if (is_undecided(row.status.state) && row.status.sender != services.self) {
    changes.put(kUndecidedParts, {row.status.sender, id}, row.parts);
  } else {
    changes.erase(kUndecidedParts, {row.status.sender, id});
  }
  changes.put(kSubmissionsByTime, submission_time_key(row.status), Mark());
  changes.put(kSubmissionsOfPersons, {submitter_key(services, row.person), id}, Mark());
}

void keep_submission(const Services& services, const Submission& row) {
  Changes changes;
  put_submission(services, row, changes);
  services.store.commit(std::move(changes));
}

void erase_submission(const Services& services, Submission& row, Changes& changes) {
  const SubmissionStatus& was = row.status;
  erase_submitted_files(row, changes);
  changes.erase(kSubmissionsByTime, submission_time_key(was));
  changes.erase(kSubmissionsOfPersons, {submitter_key(services, row.person), was.id});
  row = {.status = {was.id, was.sender, was.sent_at, SubmissionState::erased, services.clock()},
         .office = row.office};
  put_submission(services, row, changes);
}

Result<bool> has_room_for(const Services& services, const InstitutionId& sender) {
  TRY(const auto rows, services.store.scan_of(kUndecidedParts, sender));
  std::uint64_t parts = 0;
  for (const auto& one : rows) parts += one.value;
  return parts < kUndecidedPartsMax;
}

Result<SubmittedFiles> read_files(const Services& services, const Submission& row) {
  if (row.parts == 0) return fail(Errc::not_found, "the scans of this invoice are erased");
  TRY(const auto parts, services.store.scan_of(kSubmissionParts, row.status.id, row.parts));
  Bytes all;
  for (const auto& one : parts) append(all, as_bytes(one.value));
  return decode<SubmittedFiles>(all);
}

Result<Submission> find_submission(const Services& services, const std::string& digits) {
  const std::string first = id_digits(digits).value_or("");
  auto below = Hash::from_hex_text(first + std::string(2 * Hash::kSize - first.size(), '0'));
  TRY(auto exact, services.store.get(kSubmissions, *below));
  if (exact) return *std::move(exact);
  TRY(auto rows, services.store.scan(kSubmissions, *below, 2));
  std::erase_if(
      rows, [&](const auto& one) { return first.empty() || !one.key.hex().starts_with(first); });
  if (rows.empty()) return fail(Errc::not_found, "no handed-in invoice has this id");
  if (rows.size() > 1)
    return fail(Errc::bad_argument, "several invoices begin so; give more digits");
  return std::move(rows.front().value);
}

Result<std::vector<Submission>> submissions_of(const Services& services,
                                               const std::string& person) {
  TRY(const auto keys,
      services.store.keys_of(kSubmissionsOfPersons, {submitter_key(services, person)}));
  TRY(auto out, read_submissions(services, keys));
  std::ranges::sort(out, {}, [](const auto& one) { return submission_time_key(one.status); });
  return out;
}

Result<std::vector<Submission>> page_of_submissions(const Services& services, bool only_waiting,
                                                    const std::optional<Hash>& after,
                                                    std::size_t limit) {
  std::optional<std::pair<TimeMs, Hash>> last;
  if (after) {
    TRY(const Submission row, find_submission(services, after->hex()));
    last = only_waiting ? std::pair(row.status.sent_at, *after) : submission_time_key(row.status);
  }
  TRY(const auto keys,
      services.store.keys(only_waiting ? kSubmissionQueue : kSubmissionsByTime, last, limit));
  return read_submissions(services, keys);
}

Result<KeyPage<Hash>> scan_submissions(const Services& services, const std::optional<Hash>& after) {
  constexpr std::size_t kAtOnce = 1000;
  KeyPage<Hash> out;
  TRY(out.keys, services.store.keys(kSubmissions, after, kAtOnce));
  if (out.keys.size() == kAtOnce) out.next = out.keys.back();
  return out;
}

bool expire_submission(const Services& services, Submission& row) {
  const SubmissionStatus& status = row.status;
  const TimeMs now = deletion_time(services.chain, services.clock());
  const bool is_old = status.decided_at + kSubmittedFilesKeptMs < now;
  const auto stay = contracts::find_encounter(services.state(), status.stay);
  // The office's clerk needs the scans for a correction.
  const bool needs_files =
      services.config.region_office && status.state == SubmissionState::accepted;
  Changes changes;
  const bool is_deleted = is_old && status.state == SubmissionState::erased;
  if (is_deleted) {
    changes.erase(kSubmissions, status.id);
    changes.erase(kUndecidedParts, {status.sender, status.id});
  } else if (status.decided_at + kSubmissionKeptMs < now ||
             (stay && contracts::is_erased(services.state(), stay->payload.record))) {
    erase_submission(services, row, changes);
  } else if (is_old && !needs_files && row.parts > 0) {
    erase_submitted_files(row, changes);
    put_submission(services, row, changes);
  }
  if (changes.size() > 0) services.store.commit(std::move(changes));
  return !is_deleted;
}

Result<std::uint64_t> forget_submissions(const Services& services, const std::string& person,
                                         Changes& changes) {
  TRY(auto rows, submissions_of(services, person));
  std::erase_if(rows, [&](const Submission& one) {
    return services.config.region_office &&
           contracts::find_encounter(services.state(), one.status.stay);
  });
  for (Submission& one : rows) erase_submission(services, one, changes);
  return rows.size();
}

Result<InstitutionId> named_office(const Services& services) {
  const std::string& name = services.config.invoice_office;
  if (name.empty()) {
    return fail(Errc::config_invalid,
                "this node takes no invoices: its operator has named no clearing centre in the "
                "option invoice_office");
  }
  for (const ledger::Institution& one : services.members().institutions()) {
    if (std::ranges::contains(one.kinds, ledger::InstitutionKind::hospital) &&
        contracts::may_act(contracts::standing_of(services.state(), one.id)) &&
        (same_normalized(name, one.name) || same_normalized(name, one.id.hex()))) {
      return one.id;
    }
  }
  return fail(Errc::config_invalid,
              "this node takes no invoices: the option invoice_office names no active clearing "
              "centre of this network");
}

std::optional<EncounterId> stay_at_office(const Services& services, const std::string& text) {
  const auto id = EncounterId::from_hex_text(text);
  const auto stay = id ? contracts::find_encounter(services.state(), *id) : std::nullopt;
  const auto office = named_office(services);
  return stay && office && stay->reporter == *office ? std::optional(*id) : std::nullopt;
}

}  // namespace baolian::node::invoices
