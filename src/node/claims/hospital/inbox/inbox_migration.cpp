#include "node/claims/hospital/inbox/inbox_migration.h"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <charconv>
#include <filesystem>

#include "core/normalized_text.h"
#include "formats/fhir/text_encoding.h"
#include "node/claims/hospital/inbox/inbox_store.h"
#include "node/runtime/store/rejected_stays.h"
#include "node/runtime/tables/correction_tables.h"
#include "node/runtime/tables/draft_tables.h"
#include "vault/sealed_directory.h"

namespace baolian::node {

/// What came with a queued file.
struct QueuedStatement {
  Version<1> version;
  std::optional<std::uint64_t> paid{};
  std::optional<std::uint64_t> refund{};
  bool is_above_bill = false;
  TimeMs at{};

  FIELDS(QueuedStatement){
      FIELD(paid, "by the patient in all, less refunds that were handed out, minor units"),
      FIELD(refund, "what the hospital pays back for this correction"),
      FIELD(is_above_bill, "the system confirms a receipt above the bill"),
      FIELD(at, "when the report arrived"),
  };
};
/// By a keyed hash of the file.
inline constexpr Table<Salt, QueuedStatement> kQueuedStatements{210, "unsent_statements",
                                                                TableClass::work};

namespace {

constexpr const char* kQueueDirectory = "unsent-discharges";

/// A name has the time of arrival, "-1" with the base cost item, a hash, and since release 0.4
/// "-from-", a digit and the member.
InboxMessage message_of_queued(std::string_view name) {
  constexpr std::size_t kTimeDigits = 15;
  constexpr std::string_view kSenderMark = "-from-";
  InboxMessage out;
  std::from_chars(name.data(), name.data() + std::min(name.size(), kTimeDigits), out.arrived.value);
  out.options.adds_base_cost = name.size() > kTimeDigits + 1 && name[kTimeDigits + 1] == '1';
  const std::size_t mark = name.find(kSenderMark);
  if (mark == std::string_view::npos || mark + kSenderMark.size() >= name.size()) return out;
  const auto member =
      MemberId::from_hex_text(name.substr(mark + kSenderMark.size() + 1, 2 * MemberId::kSize));
  if (member) out.options.sender = *member;
  return out;
}

/// Those releases took GB18030, and UTF-16 without a mark, if nothing declared them.
std::string as_declared(std::string_view file) {
  if (fhir::to_utf8(file) || file.size() < 2) return std::string(file);
  const auto text = fhir::to_utf8(file, file[1] == '\0'   ? "UTF-16LE"
                                        : file[0] == '\0' ? "UTF-16BE"
                                                          : "GB18030");
  return text ? *text : std::string(file);
}

Result<void> move_queued_files(const Services& services) {
  const std::string path = services.config.data_directory + "/" + kQueueDirectory;
  std::error_code error;
  if (!std::filesystem::is_directory(path, error)) return ok();
  TRY(const auto files,
      vault::SealedDirectory::open(path, kQueueDirectory, services.keys.storage()));
  TRY(const std::vector<std::string> names, files.names());
  for (const std::string& name : names) {
    const auto content = files.get(name);
    if (!content) {
      spdlog::error("the discharges in {}/{}.sealed cannot be read: {}", kQueueDirectory, name,
                    errc_name(content.error().code));
      continue;
    }
    const std::string file = as_declared(as_text(content->view()));
    InboxMessage message = message_of_queued(name);
    const Salt key = services.keys.keyed_hash("unsent statement", content->view());
    TRY(const auto stated, services.store.get(kQueuedStatements, key));
    if (stated) {
      message.options.paid = stated->paid;
      message.options.refund = stated->refund;
      message.options.is_above_bill = stated->is_above_bill;
    }
    const Hash id = message_id(services, file, message.options);
    Changes changes;
    put_message(id, message, file, changes);
    if (!services.store.has(kInboxMessages, id)) services.store.commit(std::move(changes));
    TRY(files.erase(name));
  }
  TRY(const auto stated,
      services.store.keys(kQueuedStatements, std::nullopt, LocalStore::kAllRows));
  for (const Salt& key : stated) services.store.erase(kQueuedStatements, key);
  return ok();
}

Result<void> move_drafts(const Services& services) {
  const LocalStore& store = services.store;
  TRY(const auto drafts, store.scan(kDrafts, std::nullopt, LocalStore::kAllRows));
  for (const auto& [key, draft] : drafts) {
    const DraftId& old_id = key.second;
    TRY(const auto file, store.get(kDraftFiles, old_id));
    TRY(const auto senders,
        store.scan_of(kBillSenders, name_of(services, "", "senders of draft\n" + old_id.hex()), 1));
    Changes changes;
    if (file && !store.has(kEndedDrafts, old_id)) {
      const InboxMessage message{
          .arrived = draft.arrived,
          .options = {.route = BillRoute::draft,
                      .sender = senders.empty() ? MemberId{} : senders.front().key.second,
                      .adds_base_cost = draft.adds_base_cost,
                      .is_estimate = !draft.is_final}};
      Bytes id = encode(message_id(services, *file, message.options));
      std::ranges::copy(old_id.view(), id.begin());  // the draft keeps its id
      put_message(Hash::from(id), message, as_declared(*file), changes);
    }
    changes.erase(kDrafts, key);
    changes.erase(kDraftFiles, old_id);
    store.commit(std::move(changes));
  }
  TRY(const auto ended, store.keys(kEndedDrafts, std::nullopt, LocalStore::kAllRows));
  Changes changes;
  for (const DraftId& id : ended) changes.erase(kEndedDrafts, id);
  if (changes.size() > 0) store.commit(std::move(changes));
  return ok();
}

/// An entry without a stay becomes a task with its own key as the subject.
Result<void> move_rejected_stays(const LocalStore& store) {
  TRY(const auto rejected, store.scan(kRejectedStays, std::nullopt, LocalStore::kAllRows));
  TRY(const auto conflicts, rejected.empty()
                                ? store.scan_of(kBillConflicts, EncounterId{})
                                : store.scan(kBillConflicts, std::nullopt, LocalStore::kAllRows));
  Changes changes;
  for (const auto& row : rejected) {
    const RejectedStay& stay = row.value;
    const auto is_same = [&](const auto& one) {
      return one.value.code == stay.code && same_normalized(one.value.number, stay.number);
    };
    changes.erase(kRejectedStays, row.key);
    if (std::ranges::any_of(conflicts, is_same)) continue;
    changes.put(kBillConflicts, {EncounterId::from(row.key.view()), row.key},
                {.number = stay.number, .code = stay.code, .arrived = stay.arrived});
  }
  for (const auto& [key, row] : conflicts) {
    if (!key.first.is_zero()) continue;
    changes.erase(kBillConflicts, key);
    changes.put(kBillConflicts, {EncounterId::from(key.second.view()), key.second}, row);
  }
  if (changes.size() > 0) store.commit(std::move(changes));
  return ok();
}

}  // namespace

Result<void> move_into_inbox(const Services& services) {
  TRY(move_queued_files(services));
  TRY(move_drafts(services));
  return move_rejected_stays(services.store);
}

}  // namespace baolian::node
