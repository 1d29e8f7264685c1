#include "vault/record_store.h"

#include <unistd.h>

#include <algorithm>
#include <deque>
#include <filesystem>
#include <set>

#include "contracts/events.h"
#include "core/decimal.h"
#include "core/file.h"
#include "core/staged_files.h"
#include "crypto/hash.h"
#include "crypto/sealed_box.h"

namespace baolian::vault {
namespace {

constexpr std::size_t kKeyNumberBytes = 2;

/// The chain emits these events only for an access that it allows. A denial has a different event.
bool allows(const ledger::Receipt& receipt, const contracts::RecordRef& record,
            const InstitutionId& reader) {
  if (const auto read = contracts::find_event<contracts::RecordWasRead>(receipt)) {
    return read->record == record && read->reader == reader;
  }
  const auto received = contracts::find_event<contracts::Received>(receipt);
  return received && received->result == contracts::ReceiveResult::ok &&
         received->record == record && received->reader == reader;
}

Result<void> check_access(const contracts::RecordRef& record, const RecordedAccess& access) {
  TRY(check_certified(access.operation, access.trust));
  const auto receipt = decode<ledger::Receipt>(access.operation.leaf.receipt);
  if (!receipt) return not_proved("the certified operation has no receipt");
  if (receipt->status != ledger::ReceiptStatus::applied) {
    return not_proved("the chain rejected the access");
  }
  if (!allows(*receipt, record, access.reader)) {
    return not_proved("the certified operation allows this institution no access to this record");
  }
  return ok();
}

/// The two files of each of some records.
class NewRecords {
 public:
  explicit NewRecords(const StorageKeys& keys) : keys_(keys) {}

  /// `stem`: the path of its files up to the version. The record must outlive stage().
  void add(const std::string& stem, const SealedRecord& one) {
    key_files_.push_back(keys_.encrypt(StorageKeys::Form::key_file, associated_data(one.record),
                                       one.wrap_content.view()));
    files_.push_back({stem + ".key", key_files_.back()});
    files_.push_back({stem + ".sealed", one.ciphertext, /*is_last=*/true});
  }
  void stage() { staged_.emplace(files_); }

  /// The ciphertext comes last: a record exists if its ciphertext exists. A key without ciphertext
  /// is left from a crash and may be removed. Requires: the store's lock, so that it is not the key
  /// of another writer.
  Result<void> create() {
    for (const auto& file : files_) {
      if (file.is_last) continue;
      const auto lock = keys_.lock_file(file.path);
      TRY(files::remove_file(file.path));
    }
    return staged_->create();
  }

 private:
  const StorageKeys& keys_;
  std::deque<Bytes> key_files_;
  std::vector<files::StagedFiles::File> files_;
  std::optional<files::StagedFiles> staged_;
};

}  // namespace

std::optional<contracts::RecordRef> record_of_file(const std::string& name) {
  constexpr std::size_t kRecordIdDigits = 2 * RecordId::kSize;
  if (name.size() < kRecordIdDigits + 2 || name[kRecordIdDigits] != '.') return std::nullopt;
  const auto id = RecordId::from_hex_text(std::string_view(name).substr(0, kRecordIdDigits));
  const auto version = parse_number<std::uint32_t>(name.substr(kRecordIdDigits + 1));
  if (!id || !version) return std::nullopt;
  return contracts::RecordRef{*id, *version};
}

bool is_destroyed_at(const std::string& stem) {
  return ::access((stem + ".erased").c_str(), F_OK) == 0 &&
         ::access((stem + ".sealed").c_str(), F_OK) != 0;
}

RecordStore::RecordStore(std::string directory, StorageKeys keys)
    : directory_(std::move(directory)),
      keys_(std::move(keys)),
      writing_(std::make_unique<std::mutex>()) {}

Result<RecordStore> RecordStore::open(std::string directory, StorageKeys keys) {
  TRY(files::make_directory(directory));
  TRY(files::make_directory(directory + "/records"));
  TRY(files::make_directory(directory + "/outgoing"));
  TRY(files::sync_directory(directory));
  TRY(files::sweep_temporaries(directory + "/outgoing"));
  return RecordStore(std::move(directory), std::move(keys));
}

std::string RecordStore::path_of(const contracts::RecordRef& record, const char* suffix) const {
  return directory_ + "/records/" + record.record.hex() + "." + std::to_string(record.version) +
         suffix;
}

std::string RecordStore::outgoing_path(const GrantId& grant) const {
  return directory_ + "/outgoing/" + grant.hex() + ".wrap";
}

Result<void> RecordStore::put(std::span<const SealedRecord> records) {
  NewRecords added(keys_);
  for (const SealedRecord& one : records) added.add(path_of(one.record, ""), one);
  added.stage();  // before the lock, so that the syncs of several writers overlap
  const std::lock_guard lock(*writing_);
  for (const SealedRecord& one : records) {
    if (contains(one.record) || is_destroyed(one.record))
      return fail(Errc::already_exists, "vault: this record version is here and stays as it is");
  }
  return added.create();
}

Result<void> RecordStore::put_received(std::span<const SealedRecord> records) {
  NewRecords added(keys_);
  std::set<contracts::RecordRef> seen;
  const std::lock_guard lock(*writing_);
  for (const SealedRecord& one : records) {
    const contracts::RecordRef& record = one.record;
    if (!seen.insert(record).second) continue;
    TRY(files::remove_file(path_of(record, ".erased")));  // a claim or an order brought a new copy
    if (contains(record)) {
      const auto stored = ciphertext(record);
      const auto content = wrap_content(record);
      if (stored && content && crypto::equal_constant_time(*stored, one.ciphertext) &&
          crypto::equal_constant_time(content->view(), one.wrap_content.view())) {
        continue;
      }
      // The caller has checked the new bytes against the commitment, which fixes ciphertext and
      // salt. So the stored ciphertext is damaged and must be replaced.
      TRY(files::remove_file(path_of(record, ".sealed")));
    }
    added.add(path_of(record, ""), one);
  }
  added.stage();
  return added.create();
}

Result<void> RecordStore::destroy(const contracts::RecordRef& record) {
  const std::lock_guard lock(*writing_);
  if (!is_destroyed(record)) TRY(files::replace_file(path_of(record, ".erased"), {}));
  TRY(files::remove_file(path_of(record, ".sealed")));
  // A change of the storage key would otherwise write the key file again.
  const auto key_lock = keys_.lock_file(path_of(record, ".key"));
  return files::remove_file(path_of(record, ".key"));
}

bool RecordStore::is_destroyed(const contracts::RecordRef& record) const {
  return is_destroyed_at(path_of(record, ""));
}

bool RecordStore::contains(const contracts::RecordRef& record) const {
  return ::access(path_of(record, ".sealed").c_str(), F_OK) == 0;
}

std::uint64_t RecordStore::size_of(const contracts::RecordRef& record) const {
  std::error_code error;
  const auto size = std::filesystem::file_size(path_of(record, ".sealed"), error);
  return error ? 0 : size;
}

Result<Bytes> RecordStore::ciphertext(const contracts::RecordRef& record) const {
  return files::read_file(path_of(record, ".sealed"));
}

Result<crypto::Secret> RecordStore::wrap_content(const contracts::RecordRef& record) const {
  TRY(const Bytes file, files::read_file(path_of(record, ".key")));
  if (file.size() < kKeyNumberBytes) {
    return fail(Errc::vault_corrupt, "vault: a key file is cut short");
  }
  return keys_.decrypt(StorageKeys::Form::key_file, associated_data(record), file);
}

Result<void> RecordStore::check(const contracts::RecordRef& record,
                                const Commitment& commitment) const {
  TRY(const Bytes sealed, ciphertext(record));
  TRY(const crypto::Secret content, wrap_content(record));
  return check_record(record, commitment, sealed, content.view());
}

Result<crypto::Secret> RecordStore::open(const contracts::RecordRef& record,
                                         const Commitment& commitment,
                                         const RecordedAccess& access) const {
  TRY(check_access(record, access));
  TRY(const Bytes sealed, ciphertext(record));
  TRY(const crypto::Secret content, wrap_content(record));
  return open_record(PlaintextPermit(), record, commitment, sealed, content.view());
}

Result<RecordStore::SealedWrap> RecordStore::seal_wrap(const contracts::RecordRef& record,
                                                       const Commitment& commitment,
                                                       const EncryptionKey& reader) const {
  TRY(const Bytes sealed, ciphertext(record));
  TRY(const crypto::Secret content, wrap_content(record));
  // Check before sealing: a key may leave only for the record that has a commitment on the chain.
  if (const auto same = check_record(record, commitment, sealed, content.view()); !same) {
    return fail(Errc::wrong_record_version,
                "the record here is not the one that was registered: " + same.error().context);
  }
  TRY(Bytes wrap, crypto::seal(reader, content.view()));
  return SealedWrap{std::move(wrap), crypto::digest(sealed)};
}

Result<Bytes> RecordStore::put_outgoing(const GrantId& grant, BytesView sealed_wrap) {
  auto stored = files::create_file(outgoing_path(grant), sealed_wrap);
  if (!stored && stored.error().code != Errc::already_exists) return std::move(stored).error();
  return files::read_file(outgoing_path(grant));
}

Result<Bytes> RecordStore::outgoing(const GrantId& grant) const {
  return files::read_file(outgoing_path(grant));
}

bool RecordStore::has_outgoing(const GrantId& grant) const {
  std::error_code error;
  return std::filesystem::exists(outgoing_path(grant), error) || error;
}

Result<void> RecordStore::erase_outgoing(const GrantId& grant) {
  std::error_code error;
  std::filesystem::remove(outgoing_path(grant), error);
  if (error) return fail(Errc::io_failed, "vault: cannot remove a wrap: " + error.message());
  return ok();
}

std::vector<GrantId> RecordStore::outgoing_grants() const {
  std::vector<GrantId> out;
  const auto names = files::names_in(directory_ + "/outgoing", ".wrap");
  if (!names) return out;
  for (const std::string& name : *names) {
    if (auto id = GrantId::from_hex_text(name)) out.push_back(*id);
  }
  std::sort(out.begin(), out.end());
  return out;
}

}  // namespace baolian::vault
