/// The part of verify_node() for data other than chain, log and vault. kSealedBooks has each
/// encrypted directory with the purpose that is bound to its files. Those of the local store exist
/// only until a node of this program has started.
#include <algorithm>
#include <array>
#include <filesystem>
#include <optional>

#include "core/file.h"
#include "crypto/hash.h"
#include "node/claims/common/public_contents.h"
#include "node/consortium/maintenance/verify_parts.h"
#include "node/runtime/base/decision_file.h"
#include "node/runtime/mesh/peer_incarnations.h"
#include "node/runtime/store/consent_forms.h"
#include "node/runtime/store/table_list.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/submit/outbox_record.h"

namespace baolian::node {
namespace {

using ledger::AuditReport;
using ledger::Damage;

constexpr const char* kNotDecrypted = "it was changed, or is of another node's key";

struct SealedBook {
  std::string_view directory;
  std::string_view purpose;
};
constexpr std::array<SealedBook, 20> kSealedBooks = {{{"authorizations", "authorizations"},
                                                      {"consents", "consent-forms"},
                                                      {"deposits", "deposits"},
                                                      {"enrolled", "enrolled"},
                                                      {"key-evidence", "key-evidence"},
                                                      {"letters", "letters"},
                                                      {"notice-outbox", "notice-outbox"},
                                                      {"notice-receipts", "notice-receipts"},
                                                      {"openings", "openings"},
                                                      {"payments", "payments"},
                                                      {"pending", "pending"},
                                                      {"pending-decisions", "pending-decisions"},
                                                      {"pending-filed", "filed"},
                                                      {"questions", "questions"},
                                                      {"recipients", "recipients"},
                                                      {"reported", "reported"},
                                                      {"staff-log", "staff-log"},
                                                      {"staff-reviews", "staff-reviews"},
                                                      {"unsent-discharges", "unsent-discharges"},
                                                      {"wrong-codes", "wrong-codes"}}};

bool is_directory(const std::string& path) {
  std::error_code error;
  return std::filesystem::is_directory(path, error);
}

void found(AuditReport& report, std::string place, std::string what) {
  report.found(Damage::book, std::nullopt, std::move(place), std::move(what));
}

/// Notes a decision by its commitment on the chain.
void note_decision(BytesView plain, LocalData& out) {
  const auto kept = KeptDecision::from_stored(plain);
  if (!kept) return;
  const auto content = decode<contracts::ClaimsDecide>(kept->file.content);
  if (!content) return;
  // Only what a decision adds for the person has a payment order.
  std::uint64_t payout = 0;
  std::uint64_t before = 0;
  for (const BalanceOpening& line : kept->file.payouts) payout += line.amount;
  if (const auto& own = kept->file.settlement) {
    payout += own->kept.amount + own->benefit.amount;
    before = own->replaced_lines.amount + own->replaced_kept.amount;
    if (own->facts.cancels_repayment()) before = payout;
  }
  out.decisions[content->decision] =
      payout > before &&
      (!content->settlement || content->settlement->payee == contracts::PayeeKind::person);
}

void note_forms(BytesView plain, LocalData& out) {
  const auto kept = KeptForms::from_stored(plain);
  if (!kept) return;
  for (const KeptForm& form : kept->forms) out.forms.insert(commitment_of(form));
}

void check_sealed(const std::string& data, const SealedBook& book, const vault::StorageKeys* key,
                  LocalData& opened, AuditReport& report) {
  const std::string directory(book.directory);
  const std::string path = data + "/" + directory;
  if (!is_directory(path)) return;
  const auto names = files::names_in(path, ".sealed");
  if (!names) return found(report, directory + "/", names.error().context);
  for (const std::string& name : *names) {
    const std::string file = directory + "/" + name + ".sealed";
    const auto bytes = files::read_file(data + "/" + file);
    if (!bytes) {
      found(report, file, bytes.error().context);
    } else if (key != nullptr) {
      const std::string bound = std::string(book.purpose) + "/" + name;
      const auto plain =
          key->decrypt(vault::StorageKeys::Form::sealed_file, as_bytes(bound), *bytes);
      if (!plain) {
        found(report, file, kNotDecrypted);
      } else if (name.starts_with("decision-")) {
        note_decision(plain->view(), opened);
      } else if (book.directory == "consents") {
        note_forms(plain->view(), opened);
      }
    }
    report.advance();
  }
}

std::string table_name(const Bytes& row_key) {
  for (const TableInfo& table : all_tables()) {
    if (table.number == table_of(row_key)) return std::string(table.name);
  }
  return "table " + std::to_string(table_of(row_key));
}

/// Reads each row of the local store, so that RocksDB checks all blocks in use.
void check_local(const std::string& data, ledger::RowStore::Access access,
                 const vault::StorageKeys* key, LocalData& opened, AuditReport& report) {
  const std::string path = data + "/local";
  if (!is_directory(path)) return;  // of an earlier program
  auto store = ledger::RowStore::open(path, access);
  for (int attempt = 1; !store && attempt < kOpenAttempts; ++attempt) {
    store = ledger::RowStore::open(path, access);
  }
  if (!store) return found(report, "local/", store.error().context);
  opened.local = *std::move(store);
  const auto read = for_each_page(*opened.local, {}, [&](const auto& rows) {
    for (const ledger::KeyValue& row : rows) {
      report.advance();
      if (key == nullptr) continue;
      const auto plain = decrypt_row(*key, row.key, row.value);
      if (!plain) {
        found(report, "local/ " + table_name(row.key) + " " + to_hex(without_table(row.key)),
              kNotDecrypted);
      } else if (table_of(row.key) == kDecisions.number) {
        note_decision(plain->view(), opened);
      } else if (table_of(row.key) == kForms.number) {
        note_forms(plain->view(), opened);
      }
    }
    return ok();
  });
  if (!read) found(report, "local/", read.error().context);
}

void check_contents(const std::string& data, AuditReport& report) {
  if (!is_directory(data + "/contents")) return;
  const auto names = files::names_in(data + "/contents", ".content");
  if (!names) return found(report, "contents/", names.error().context);
  for (const std::string& name : *names) {
    const std::string file = "contents/" + name + ".content";
    const auto hash = Hash::from_hex_text(name);
    const auto bytes = files::read_file(data + "/" + file);
    if (!hash || !bytes || public_hash(*bytes) != *hash) {
      found(report, file, bytes ? "it does not match the hash in its name" : bytes.error().context);
    }
    report.advance();
  }
}

void check_outbox(const std::string& data, AuditReport& report) {
  const auto file = files::read_file(data + "/outbox.log");
  if (!file && file.error().code == Errc::not_found) return;
  if (!file) return found(report, "outbox.log", file.error().context);
  const OutboxExtent extent = read_outbox(*file, [&](std::size_t offset, const auto& record) {
    if (!record) {
      found(report, "outbox.log at byte " + std::to_string(offset), "the record does not decode");
    }
    report.advance();
  });
  if (extent.whole_bytes == file->size()) return;
  const std::string place = "outbox.log at byte " + std::to_string(extent.whole_bytes);
  if (extent.is_damaged) {
    found(report, place, "the record there is damaged, whole ones follow");
  } else {
    report.remark(place + " ends with an unfinished write: a crash leaves that");
  }
}

void check_peers(const std::string& data, AuditReport& report) {
  const auto memory = PeerIncarnations::open(data + "/peers.bin");
  if (!memory) return found(report, "peers.bin", memory.error().context);
  report.advance();
}

}  // namespace

LocalData verify_local_data(const std::string& data_directory, const vault::StorageKeys* key,
                            AuditReport& report, ledger::RowStore::Access access) {
  report.begin("other files", 0);
  LocalData out;
  out.were_opened = key != nullptr;
  for (const SealedBook& book : kSealedBooks) check_sealed(data_directory, book, key, out, report);
  check_local(data_directory, access, key, out, report);
  check_contents(data_directory, report);
  check_outbox(data_directory, report);
  check_peers(data_directory, report);
  return out;
}

}  // namespace baolian::node
