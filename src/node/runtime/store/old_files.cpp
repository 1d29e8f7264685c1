#include "node/runtime/store/old_files.h"

#include <fmt/format.h>
#include <spdlog/spdlog.h>
#include <sys/stat.h>

#include <array>
#include <filesystem>

#include "core/decimal.h"
#include "core/file.h"
#include "formats/fhir/dates.h"
#include "node/runtime/base/decision_id.h"
#include "node/runtime/base/disk_space.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/consent_forms.h"
#include "node/runtime/store/letter.h"
#include "node/runtime/store/payment_order.h"
#include "node/runtime/store/restores.h"
#include "node/runtime/store/store_history.h"
#include "node/runtime/store/stored_bills.h"
#include "node/runtime/store/tables.h"
#include "vault/sealed_directory.h"

namespace baolian::node {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kRowsOfCommit = 1000;
constexpr std::size_t kBytesOfCommit = std::size_t{16} << 20;
constexpr std::uint64_t kKeptForMs = 30ULL * 24 * 3'600'000;
constexpr std::string_view kOldFiles = "/old-files";
/// Earlier programs cannot start while a file has this folder's name. They cannot read the local
/// store, so they would find no payee for any claim.
constexpr std::string_view kGuard = "/openings";
constexpr std::string_view kGuardText =
    "The files of this folder are rows of local/ now. Only the program that moved them, or a "
    "newer\n"
    "one, can use this data directory.\n";

/// The part of a name between `before` and `after`; nullopt if the name is of another kind.
std::optional<std::string_view> between(std::string_view name, std::string_view before,
                                        std::string_view after) {
  if (!name.starts_with(before) || !name.ends_with(after)) return std::nullopt;
  if (name.size() < before.size() + after.size()) return std::nullopt;
  return name.substr(before.size(), name.size() - before.size() - after.size());
}

/// Adds the rows of a file. Returns: Errc::not_found for an unknown name; codec errors.
using AddRows = Result<void> (*)(Changes& rows, std::string_view name, BytesView plain);

/// True if `hex` is an id. Then the file is a row of the table, unchanged.
template <typename Id, typename Value>
bool put_as(Changes& rows, const Table<Id, Value>& table, std::optional<std::string_view> hex,
            BytesView plain) {
  const auto id = Id::from_hex_text(hex.value_or(""));
  if (id) rows.put_plain(row_key(table, *id), to_bytes(plain));
  return id.has_value();
}

Error unknown_name() { return fail(Errc::not_found, "its name is not known"); }

Result<void> known(bool is_known) { return is_known ? ok() : unknown_name(); }

template <typename Number>
Result<Number> decimal(std::string_view digits) {
  if (const auto out = parse_number<Number>(digits)) return *out;
  return unknown_name();
}

Result<void> add_recipient(Changes& rows, std::string_view name, BytesView plain) {
  return known(put_as(rows, kLaterPersons, between(name, "", "-corrected"), plain) ||
               put_as(rows, kReplacedRecords, between(name, "", "-replaced"), plain) ||
               put_as(rows, kPersons, name, plain));
}

/// Programs of release 0.1 kept one hash of a bill.
Result<void> add_reported(Changes& rows, std::string_view name, BytesView plain) {
  if (put_as(rows, kStaysOfBills, between(name, "bill-", ""), plain)) return ok();
  if (plain.size() != Hash::kSize) return known(put_as(rows, kBills, name, plain));
  return known(put_as(rows, kBills, name, encode(BillHashes{{}, Hash::from(plain), {}})));
}

Result<void> add_staff_review(Changes& rows, std::string_view name, BytesView plain) {
  return known(put_as(rows, kHeldPolicies, between(name, "policy-", ""), plain) ||
               put_as(rows, kHeldClaims, between(name, "claim-", ""), plain) ||
               put_as(rows, kClosedCases, between(name, "closed-", ""), plain));
}

/// `order-CLAIM.TIME`: the time has 16 hexadecimal digits.
Result<void> add_question(Changes& rows, std::string_view name, BytesView plain) {
  if (put_as(rows, kAuditQuestions, between(name, "question-", ""), plain)) return ok();
  const auto order = between(name, "order-", "");
  if (!order || !order->contains('.')) return unknown_name();
  TRY(const ClaimId claim, ClaimId::from_hex_text(order->substr(0, order->find('.'))));
  TRY(const Bytes time, from_hex(order->substr(order->find('.') + 1)));
  if (time.size() != sizeof(std::uint64_t)) return unknown_name();
  rows.put_plain(row_key(kBillOrders, {claim, TimeMs{read_big_endian(time)}}), to_bytes(plain));
  return ok();
}

Result<void> add_openings(Changes& rows, std::string_view name, BytesView plain) {
  if (name.starts_with("sums-")) {
    TRY(const SumOpenings sums, decode<SumOpenings>(plain));
    put_openings(rows, sums);
    return ok();
  }
  if (!name.starts_with("decision-")) return unknown_name();
  TRY(const KeptDecision kept, KeptDecision::from_stored(plain));
  TRY(decode<contracts::ClaimsDecide>(kept.file.content));
  put_openings(rows, kept);
  return ok();
}

/// `asked-CLAIM-NUMBER`: the number is decimal.
Result<void> add_pending_decision(Changes& rows, std::string_view name, BytesView plain) {
  if (put_as(rows, kSignedProposals, between(name, "signed-", ""), plain)) return ok();
  const auto asked = between(name, "asked-", "");
  if (!asked || !asked->contains('-')) return unknown_name();
  TRY(const ClaimId claim, ClaimId::from_hex_text(asked->substr(0, asked->find('-'))));
  TRY(const auto number, decimal<std::uint16_t>(asked->substr(asked->find('-') + 1)));
  rows.put_plain(row_key(kAskedReporters, decision_id(claim, number)), to_bytes(plain));
  return ok();
}

Result<void> add_forms(Changes& rows, std::string_view, BytesView plain) {
  TRY(const KeptForms forms, KeptForms::from_stored(plain));
  if (forms.forms.empty()) return fail(Errc::bad_argument, "it has no form");
  put_forms(rows, forms);
  return ok();
}

/// For folders whose files are named by the key of their row.
template <const auto& kTable>
Result<void> add_row(Changes& rows, std::string_view name, BytesView plain) {
  return known(put_as(rows, kTable, name, plain));
}

Result<void> add_payment(Changes& rows, std::string_view name, BytesView plain) {
  TRY(const PaymentOrder order, decode<PaymentOrder>(plain));
  rows.put(kPaymentsByTime, {newest_first(order.ordered_at), order.instruction.decision}, Mark());
  return known(put_as(rows, kPostedPayments, between(name, "", ".posted"), plain) ||
               put_as(rows, kOpenPayments, name, plain));
}

Result<void> add_letter(Changes& rows, std::string_view name, BytesView plain) {
  if (put_as(rows, kGivenLetters, between(name, "", ".given"), plain)) return ok();
  TRY(const Letter letter, decode<Letter>(plain));
  TRY(const Hash decision, Hash::from_hex_text(name));
  rows.put(kWaitingLetters, decision, letter);
  rows.put(kLettersOfClaims, {letter.claim, decision}, Mark());
  return ok();
}

/// `DAY-ENCOUNTER`: the day is decimal.
Result<void> add_filed_stay(Changes& rows, std::string_view name, BytesView plain) {
  const std::size_t dash = name.find('-');
  if (dash == std::string_view::npos) return unknown_name();
  TRY(const auto day, decimal<std::uint32_t>(name.substr(0, dash)));
  TRY(const EncounterId encounter, EncounterId::from_hex_text(name.substr(dash + 1)));
  rows.put_plain(row_key(kFiledStays, {TimeMs{day * kLapseDayMs}, encounter}), to_bytes(plain));
  return ok();
}

struct Folder {
  std::string_view name;
  std::string_view purpose;  ///< bound to its files
  AddRows add_rows;
  /// Without one of these files, the program would pay what its staff must decide, or claims would
  /// wait.
  bool is_needed;
};
constexpr std::array kFolders = {
    Folder{"recipients", "recipients", add_recipient, false},
    Folder{"reported", "reported", add_reported, false},
    Folder{"staff-reviews", "staff-reviews", add_staff_review, true},
    Folder{"questions", "questions", add_question, false},
    Folder{"openings", "openings", add_openings, true},
    Folder{"pending-decisions", "pending-decisions", add_pending_decision, true},
    Folder{"consents", "consent-forms", add_forms, false},
    Folder{"authorizations", "authorizations", add_row<kCodes>, false},
    Folder{"wrong-codes", "wrong-codes", add_row<kWrongCodes>, false},
    Folder{"payments", "payments", add_payment, true},
    Folder{"letters", "letters", add_letter, true},
    Folder{"notice-outbox", "notice-outbox", add_row<kWaitingNotices>, true},
    Folder{"notice-receipts", "notice-receipts", add_row<kNoticeReceipts>, false},
    Folder{"pending", "pending", add_row<kStays>, true},
    Folder{"pending-filed", "filed", add_filed_stay, false}};

/// Table 0: folders whose rows are all here.
Bytes imported_key(const Folder& folder) {
  Bytes out = {0};
  append(out, as_bytes(folder.name));
  return out;
}

class FolderImport {
 public:
  FolderImport(const std::string& data, const LocalStore& store, const vault::StorageKeys& key,
               const Folder& folder)
      : data_(data), store_(store), key_(key), folder_(folder) {}

  Result<void> run() {
    const std::string path = data_ + "/" + std::string(folder_.name);
    TRY(check_room(path));
    TRY(const std::optional<Bytes> imported, store_.rows().read(imported_key(folder_)));
    // What an interrupted import left may be older than the files by now.
    if (!imported) TRY(erase_rows());
    TRY(const vault::SealedDirectory files,
        vault::SealedDirectory::open(path, std::string(folder_.purpose), key_));
    TRY(const std::vector<std::string> names, files.names());
    for (const std::string& name : names) TRY(take(files, name, imported.has_value()));
    changes_.put_plain(imported_key(folder_), {});
    store_.commit(std::move(changes_));
    if (!names.empty()) {
      spdlog::info("{} files of {}/ are in the local store now", names.size(), folder_.name);
    }
    return move_away(path);
  }

 private:
  Result<void> check_room(const std::string& path) const {
    std::uint64_t bytes = 0;
    std::error_code error;
    for (const auto& file : fs::directory_iterator(path, error)) bytes += file.file_size(error);
    const auto space = disk_space(data_);
    if (!space || space->free_bytes > bytes) return ok();
    return fail(Errc::io_failed,
                fmt::format("{} must have {} MiB free, so that the files of {}/ can move into the "
                            "local store",
                            data_, (bytes >> 20) + 1, folder_.name));
  }

  Result<void> erase_rows() const {
    for (const TableNumber table : tables_of_old_folders().at(folder_.name)) {
      const Bytes prefix = table_prefix(table);
      for (;;) {
        TRY(const auto rows, store_.rows().scan({prefix, {}, {}}, kRowsOfCommit));
        if (rows.empty()) break;
        Changes old;
        for (const ledger::KeyValue& row : rows) old.erase_row(row.key);
        store_.commit(std::move(old));
      }
    }
    return ok();
  }

  Result<void> take(const vault::SealedDirectory& files, const std::string& name, bool keeps_rows) {
    const auto plain = files.get(name);
    Changes rows;
    const auto added =
        plain ? folder_.add_rows(rows, name, plain->view()) : Result<void>(plain.error());
    if (!added && folder_.is_needed) {
      return fail(added.error().code,
                  fmt::format("{}/{}.sealed is damaged: restore it from a backup. Without one, "
                              "move it away; docs/spec/node.md says what is lost then ({})",
                              folder_.name, name, added.error().context));
    }
    if (!added) {
      spdlog::error("{}/{}.sealed cannot be used: {}", folder_.name, name, added.error().context);
      return ok();
    }
    if (keeps_rows) rows.only_new(store_.rows());
    changes_.add(std::move(rows));
    bytes_ += plain->size();
    if (changes_.size() >= kRowsOfCommit || bytes_ >= kBytesOfCommit) {
      store_.commit(std::exchange(changes_, {}));
      bytes_ = 0;
    }
    return ok();
  }

  Result<void> move_away(const std::string& path) const {
    const std::string old = data_ + std::string(kOldFiles);
    TRY(files::make_directory(old));
    std::string to = old + "/" + std::string(folder_.name);
    for (int again = 2; fs::exists(to); ++again) {
      to = fmt::format("{}/{}-{}", old, folder_.name, again);
    }
    std::error_code error;
    fs::rename(path, to, error);
    if (error) return fail(Errc::io_failed, "cannot move " + path + ": " + error.message());
    TRY(files::sync_directory(old));
    return files::sync_directory(data_);
  }

  const std::string& data_;
  const LocalStore& store_;
  const vault::StorageKeys& key_;
  const Folder& folder_;
  Changes changes_;
  std::size_t bytes_ = 0;  ///< of the files in changes_
};

}  // namespace

const OldFolders& tables_of_old_folders() {
  static const OldFolders folders = {
      {"recipients", {kPersons.number, kLaterPersons.number, kReplacedRecords.number}},
      {"reported",
       {kBills.number, kStaysOfBills.number, kArrivals.number, kStayTimes.number, kLateBills.number,
        kOtherVersions.number, kStaysOfSigns.number, kCorrectedReports.number,
        kSentInvoices.number}},
      {"staff-reviews",
       {kHeldPolicies.number, kHeldClaims.number, kHeldStays.number, kClosedCases.number,
        kSamePersons.number}},
      {"questions", {kAuditQuestions.number, kBillOrders.number}},
      {"openings",
       {kDecisions.number, kDecisionsByCommitment.number, kSums.number, kAccumulators.number}},
      {"pending-decisions", {kSignedProposals.number, kAskedReporters.number}},
      {"consents", {kForms.number, kFormLines.number}},
      {"authorizations", {kCodes.number, kUsedCodes.number}},
      {"wrong-codes", {kWrongCodes.number}},
      {"payments",
       {kOpenPayments.number, kPostedPayments.number, kRebuiltPayments.number,
        kPaymentsByTime.number}},
      {"letters", {kWaitingLetters.number, kLettersOfClaims.number, kGivenLetters.number}},
      {"notice-outbox", {kWaitingNotices.number}},
      {"notice-receipts", {kNoticeReceipts.number}},
      {"pending", {kStays.number, kStaysOfPersons.number}},
      {"pending-filed", {kFiledStays.number}}};
  return folders;
}

/// The folder's time of change is that of the last folder that was moved into it.
void remove_expired_files(const std::string& data_directory, TimeMs now) {
  const std::string old = data_directory + std::string(kOldFiles);
  struct stat folder {};
  if (::stat(old.c_str(), &folder) != 0) return;
  if (TimeMs{static_cast<std::uint64_t>(folder.st_mtime) * 1000} + kKeptForMs > now) return;
  std::error_code error;
  fs::remove_all(old, error);
}

bool is_store_lost(const std::string& data_directory) {
  std::error_code error;
  return fs::is_regular_file(data_directory + std::string(kGuard), error) &&
         !ledger::RowStore::exists(data_directory + "/local");
}

std::optional<TimeMs> lost_at(const LocalStore& store) {
  const auto losses = or_throw(store.keys(kLosses, std::nullopt, 1));
  if (losses.empty()) return std::nullopt;
  return losses.front();
}

std::optional<std::string> loss_warning(const LocalStore& store) {
  const std::optional<TimeMs> lost = lost_at(store);
  if (!lost) return std::nullopt;
  return fmt::format(
      "the database local/ was made anew or repaired, so this node lacks what the chain does "
      "not have, such as the persons of claims. Stop the node and run `baolian restore BACKUP "
      "--missing` with the newest backup from before {}",
      fhir::format_time(*lost, 0));
}

Result<void> import_old_files(const std::string& data_directory, const LocalStore& store,
                              const vault::StorageKeys& key) {
  for (const Folder& folder : kFolders) {
    if (fs::is_directory(data_directory + "/" + std::string(folder.name))) {
      TRY(FolderImport(data_directory, store, key, folder).run());
    } else if (!store.rows().has(imported_key(folder))) {
      // A folder that comes later is from a backup, and older than the rows.
      Changes none;
      none.put_plain(imported_key(folder), {});
      store.commit(std::move(none));
    }
  }
  const std::string guard = data_directory + std::string(kGuard);
  return fs::exists(guard) ? ok() : files::create_file(guard, as_bytes(kGuardText));
}

Result<std::unique_ptr<LocalStore>> open_local_store(const std::string& data_directory,
                                                     const vault::StorageKeys& key, TimeMs now) {
  const bool is_lost = is_store_lost(data_directory);
  const bool is_new = !ledger::RowStore::exists(data_directory + "/local");
  TRY(std::unique_ptr<LocalStore> store, LocalStore::open(data_directory + "/local", key));
  Changes marks;
  if (is_new) marks.put(kStoreMade, now, Mark());
  if (is_lost) {
    marks.put(kLosses, now, Mark());
    note_restore(marks, {.restored_at = now});
  }
  if (marks.size() > 0) store->commit(std::move(marks));
  TRY(take_note_of_restore(data_directory, *store, now));
  TRY(import_old_files(data_directory, *store, key));
  return store;
}

}  // namespace baolian::node
