/// The part of verify_node() for the vault: compares every sealed record with its commitment on the
/// chain.
#include <algorithm>
#include <filesystem>

#include "contracts/records/state.h"
#include "contracts/state_keys.h"
#include "core/file.h"
#include "node/consortium/maintenance/verify_parts.h"
#include "vault/envelope.h"
#include "vault/record_store.h"

namespace baolian::node {
namespace {

using contracts::RecordRef;
using ledger::AuditReport;
using ledger::AuditStore;
using ledger::Damage;

constexpr std::size_t kKeyNumberBytes = 2;  // before the stream in a key file (record_store.h)

class VaultCheck {
 public:
  VaultCheck(const std::string& directory, const AuditStore* chain, const vault::StorageKeys* key,
             AuditReport& report)
      : directory_(directory), chain_(chain), key_(key), report_(report) {}

  void run() {
    const auto sealed = names("records", ".sealed");
    const auto keys = names("records", ".key");
    const auto wraps = names("outgoing", ".wrap");
    if (!sealed || !keys || !wraps) {
      report_.begin("sealed records", 0);
      report_.found(Damage::record, std::nullopt, "vault/", "its directories cannot be listed");
      return;
    }
    report_.begin("sealed records", sealed->size() + wraps->size());
    for (const std::string& name : *sealed) {
      const bool has_key = std::binary_search(keys->begin(), keys->end(), name);
      check_record(name, has_key);
      report_.advance();
    }
    for (const std::string& name : *wraps) {
      check_wrap(name);
      report_.advance();
    }
    if (unregistered_ > 0) {
      report_.remark(std::to_string(unregistered_) +
                     " sealed records have no commitment on this chain yet: they open, and nothing "
                     "says that they are the right ones");
    }
  }

 private:
  /// A missing folder is an empty one: verify_required() knows which files must be there.
  Result<std::vector<std::string>> names(const std::string& folder, std::string_view ending) const {
    std::error_code error;
    const std::string path = directory_ + "/" + folder;
    if (!std::filesystem::exists(path, error)) return std::vector<std::string>{};
    return files::names_in(path, ending);
  }

  void found(const std::string& file, std::string what) {
    // A running node may have destroyed the record since the folder was listed.
    if (vault::is_destroyed_at(directory_ + "/" + file.substr(0, file.rfind('.')))) return;
    report_.found(Damage::record, std::nullopt, "vault/" + file, std::move(what));
  }

  void check_record(const std::string& name, bool has_key) {
    const std::string file = "records/" + name + ".sealed";
    const auto record = vault::record_of_file(name);
    if (!record) return found(file, "no record has this name");
    if (!has_key) return found(file, "its key file is missing: it cannot be opened");
    const auto ciphertext = files::read_file(directory_ + "/" + file);
    if (!ciphertext) return found(file, ciphertext.error().context);
    const std::string key_place = "records/" + name + ".key";
    const auto key_file = files::read_file(directory_ + "/" + key_place);
    if (!key_file) return found(key_place, key_file.error().context);
    if (key_file->size() <= kKeyNumberBytes) return found(key_place, "it is cut short");
    if (key_ == nullptr) return;
    const auto wrap = key_->decrypt(vault::StorageKeys::Form::key_file,
                                    vault::associated_data(*record), *key_file);
    if (!wrap) return found(key_place, "it was changed, or is of another node's key");
    const auto registered =
        state_value<contracts::RecordVersion>(chain_, contracts::keys::record_version(*record));
    if (!registered && chain_ != nullptr) ++unregistered_;
    const auto own = own_commitment(*record, *ciphertext, wrap->view());
    if (!own) return found(key_place, own.error().context);
    const auto checked = vault::check_record(*record, registered ? registered->commitment : *own,
                                             *ciphertext, wrap->view());
    if (!checked) found(file, checked.error().context);
  }

  /// The commitment computed from the wrap's own content.
  static Result<Commitment> own_commitment(const RecordRef& record, const Bytes& ciphertext,
                                           BytesView wrap) {
    vault::WrapContent content;
    Decoder decoder(wrap);
    auto decoded = decoder.value(content);
    const Commitment made = vault::record_commitment(record, content.salt, content.plaintext_hash,
                                                     crypto::digest(ciphertext));
    crypto::wipe(content.data_key.bytes);
    crypto::wipe(content.salt.bytes);
    crypto::wipe(content.plaintext_hash.bytes);
    if (!decoded) return std::move(decoded).error();
    return made;
  }

  void check_wrap(const std::string& name) {
    const std::string file = "outgoing/" + name + ".wrap";
    const auto id = GrantId::from_hex_text(name);
    if (!id) return found(file, "no grant has this name");
    const auto bytes = files::read_file(directory_ + "/" + file);
    if (!bytes) return found(file, bytes.error().context);
    const auto grant = state_value<contracts::GrantState>(chain_, contracts::keys::grant(*id));
    const bool is_released = grant && !grant->wrap_hash.is_zero();
    if (is_released && vault::delivery_hash(*bytes) != grant->wrap_hash) {
      found(file, "it is not the wrap that the release on the chain names");
    }
  }

  const std::string& directory_;
  const AuditStore* chain_;
  const vault::StorageKeys* key_;
  AuditReport& report_;
  std::uint64_t unregistered_ = 0;
};

}  // namespace

void verify_vault(const std::string& directory, const AuditStore* chain,
                  const vault::StorageKeys* key, AuditReport& report) {
  std::error_code error;
  if (!std::filesystem::is_directory(directory, error)) return;  // never used
  VaultCheck(directory, chain, key, report).run();
}

}  // namespace baolian::node
