/// What somebody can do with keystores and disks, and with a program that breaks the rules.
#include <algorithm>
#include <charconv>
#include <fstream>
#include <set>

#include "cli/runtime/signed_operation.h"
#include "contracts/calendar.h"
#include "core/clock.h"
#include "crypto/commitment.h"
#include "crypto/random.h"
#include "ledger/storage/audit_store.h"
#include "load.h"
#include "node/persons/pseudonyms/key_parts.h"
#include "node/persons/pseudonyms/secret_cache.h"
#include "node/runtime/base/genesis_file.h"
#include "node/runtime/store/tables.h"

namespace baolian::e2e {
namespace {

namespace oprf = crypto::oprf;
using nlohmann::json;

struct StolenNode {
  node::Config config;
  ledger::Genesis genesis;
  node::NodeKeys keys;
  vault::SubjectKeys old_keys;
  std::unique_ptr<node::LocalStore> store;
};

Result<StolenNode> open_stolen(const std::string& file) {
  TRY(node::Config config, node::load_config(file));
  TRY(ledger::Genesis genesis, node::load_genesis(config.genesis_file));
  TRY(const crypto::Secret passphrase, cli::read_passphrase_file(config.passphrase_file));
  TRY(const auto keystore, crypto::Keystore::load(config.keystore_file, passphrase));
  TRY(auto keys, node::NodeKeys::load(keystore));
  TRY(auto old_keys, vault::SubjectKeys::load(keystore, genesis));
  TRY(auto store, node::LocalStore::open(config.data_directory + "/local", keys.storage()));
  return StolenNode{config, genesis, std::move(keys), std::move(old_keys), std::move(store)};
}

struct StolenChain {
  node::KeyCalendar calendar;
  std::set<Pseudonym> values;  ///< any 32 bytes in a row
  std::string bytes;
  std::vector<Bytes> state_keys;
};

Result<StolenChain> read_stolen_chain(const StolenNode& from) {
  StolenChain out;
  out.calendar.founding_day =
      contracts::civil_day(from.genesis.created, from.genesis.utc_offset_minutes);
  TRY(const auto opened, ledger::open_rocksdb_for_audit(from.config.data_directory + "/store"));
  for (const auto family : {ledger::Family::state, ledger::Family::blocks}) {
    for (const auto rows = opened.store->rows(family, {}); rows->next().value();) {
      for (BytesView bytes : {rows->key(), rows->value()}) {
        out.bytes += as_text(bytes);
        for (; bytes.size() >= Pseudonym::kSize; bytes = bytes.subspan(1)) {
          out.values.insert(Pseudonym::from(bytes.first(Pseudonym::kSize)));
        }
      }
      if (const BytesView key = rows->key(); family == ledger::Family::state)
        out.state_keys.emplace_back(key.begin(), key.end());
      if (!as_text(rows->key()).starts_with("pseudonym_keys/")) continue;
      TRY(out.calendar.rows.emplace_back(), decode<contracts::PseudonymKeysState>(rows->value()));
    }
  }
  return out;
}

/// With the parts that the thief has. It is the right secret only with all three.
std::optional<node::NumberSecret> computed_secret(const std::vector<StolenNode>& nodes,
                                                  const contracts::PseudonymKeysState& row,
                                                  const node::KeyName& key,
                                                  const std::string& number) {
  const crypto::Scalar one{{1}};
  const std::array point{oprf::blind(as_bytes(number), one).value()};
  const Bytes info = node::public_input(key, row);
  GroupElement sum;
  for (const GroupElement& check : row.checks) {
    std::optional<node::KeyPart> part;
    for (const StolenNode& stolen : nodes) {
      if (!part) part = stolen.store->get(node::kKeyParts, check).value();
    }
    if (part) sum = *crypto::add(sum, oprf::evaluate(part->scalar, info, point)->front());
  }
  const auto output = oprf::finalize(as_bytes(number), info, one, sum);
  if (!output) return std::nullopt;
  return node::NumberSecret::from(output->view().first(node::NumberSecret::kSize));
}

/// How many pseudonyms of this number the chain has, by audience.
json found_pseudonyms(const std::vector<StolenNode>& nodes, const StolenChain& chain,
                      const std::string& number) {
  const ledger::Genesis& genesis = nodes.front().genesis;
  node::Person person{number,
                      {},
                      true,
                      std::make_shared<node::KeyCalendar>(chain.calendar),
                      &nodes.front().old_keys,
                      contracts::civil_day(wall_clock(), genesis.utc_offset_minutes)};
  std::vector<InstitutionId> audiences = {node::kCare};
  for (const auto& institution : genesis.institutions) audiences.push_back(institution.id);
  for (const auto& row : chain.calendar.rows) {
    for (const InstitutionId& audience : audiences) {
      const node::KeyName key{node::KeyUse::person, audience, row.first_day};
      if (const auto secret = computed_secret(nodes, row, key, number))
        person.secrets[key] = *secret;
    }
  }
  for (const StolenNode& stolen : nodes) {
    const auto kept =
        stolen.store->get(node::kSecrets, stolen.keys.keyed_hash("secrets", as_bytes(number)))
            .value();
    for (const auto& one : kept.value_or(node::KeptSecrets()).secrets)
      person.secrets[one.key] = one.secret;
  }
  std::set<contracts::SubjectId> all;
  for (const auto& some : {person.lasting(), person.possible_visits()})
    all.insert(some.begin(), some.end());
  json out = json::object();
  if (chain.bytes.find(number) != std::string::npos) out["as_text"] = true;
  std::uint64_t value = 0;
  const char* const end = number.data() + number.size();
  if (std::from_chars(number.data(), end, value).ptr == end &&
      chain.bytes.find(as_text(encode(value))) != std::string::npos) {
    out["as_number"] = true;
  }
  for (const contracts::SubjectId& subject : all) {
    const std::string audience = subject.is_care() ? "care" : subject.audience.hex();
    if (chain.values.contains(subject.value)) out[audience] = out.value(audience, 0) + 1;
  }
  return out;
}

/// Texts and numbers are equal on all chains, so only bytes that look random count.
json shared_ids(const StolenChain& first, const StolenChain& second) {
  json out = json::object();
  for (const Bytes& key : first.state_keys) {
    for (BytesView rest = key; rest.size() >= Pseudonym::kSize; rest = rest.subspan(1)) {
      const Pseudonym id = Pseudonym::from(rest.first(Pseudonym::kSize));
      if (std::ranges::count_if(id.bytes, [](std::uint8_t one) { return one > 127; }) > 4 &&
          std::ranges::count(id.bytes, 0) < 4 && second.values.contains(id)) {
        out[id.hex()] = to_hex(key);
      }
    }
  }
  return out;
}

}  // namespace

Result<json> force_export(const std::string& profile_file, const std::string& file) {
  cli::Context context;
  context.profile_path = profile_file;
  TRY(const cli::Profile profile, context.profile());
  const json in = json::parse(std::ifstream(file));
  contracts::RecordsExport content;
  content.employee.institution = profile.institution;
  content.employee.member = profile.member;
  content.employee.signed_by = contracts::SignedBy::member;
  TRY(content.home, ChainId::from_hex_text(in.value("home", "")));
  const Salt salt = crypto::new_salt();
  content.message = contracts::commit_export_message(salt, as_bytes(in.value("message", "")));
  if (in.contains("stay")) {
    contracts::ExportedStay stay;
    TRY(stay.encounter, EncounterId::from_hex_text(in.value("stay", "")));
    if (in.contains("version")) stay.bill_version = in.value("version", 0U);
    content.stay = stay;
  }
  TRY(json out, cli::send_signed(context, content));
  out["salt"] = salt.hex();
  return out;
}

Result<json> force_request(const std::string& profile_file, const std::string& record,
                           const std::string& consent) {
  cli::Context context;
  context.profile_path = profile_file;
  TRY(const cli::Profile profile, context.profile());
  TRY(const auto signer, context.signer());
  TRY(const ledger::Genesis genesis, node::load_genesis(profile.genesis_file));
  contracts::RecordsRequest content;
  TRY(content.record.record, RecordId::from_hex_text(record));
  content.record.version = 1;
  content.purpose = contracts::Purpose::treat;
  content.mode = contracts::ReadMode::human;
  content.basis.kind = contracts::BasisKind::consent;
  TRY(content.basis.id, Hash::from_hex_text(consent));
  for (const ledger::Institution& one : genesis.institutions) {
    const auto member =
        std::ranges::find(one.members, signer->public_key(), &ledger::Member::signing_key);
    if (member == one.members.end()) continue;
    content.originator = {one.id, member->id, contracts::SignedBy::member};
    content.recipient = node::program_of_node(one, {ledger::Role::vault})->id;
  }
  return cli::send_signed(context, content);
}

Result<json> use_stolen_nodes(const std::string& task, const std::vector<std::string>& configs) {
  std::vector<StolenNode> nodes;
  for (const std::string& config : configs) {
    TRY(StolenNode one, open_stolen(config));
    nodes.push_back(std::move(one));
  }
  TRY(const StolenChain chain, read_stolen_chain(nodes.front()));
  if (task == "shared") {
    TRY(const StolenChain other, read_stolen_chain(nodes.back()));
    return shared_ids(chain, other);
  }
  const node::LocalStore& store = *nodes.front().store;
  json out = json::object();
  for (const auto& row : chain.calendar.rows) {
    for (const GroupElement& check : row.checks) {
      if (task == "lose") store.erase(node::kKeyParts, check);
      if (task != "spoil" || !store.has(node::kKeyParts, check)) continue;
      store.put(node::kKeyParts, check,
                {{}, crypto::new_blinding(), store.get(node::kKeyParts, check).value()->part});
      break;
    }
  }
  if (const std::size_t sign = task.find('='); task.starts_with("mistake:") && sign != task.npos) {
    const auto key_of = [&](const std::string& number) {
      return nodes.front().keys.keyed_hash("secrets", as_bytes(number));
    };
    const auto other = store.get(node::kSecrets, key_of(task.substr(sign + 1))).value();
    if (!other) return fail(Errc::not_found, "the node does not know the second person");
    const std::size_t first = task.find(':') + 1;
    store.put(node::kSecrets, key_of(task.substr(first, sign - first)), *other);
  }
  if (task.starts_with("garble:") || task.starts_with("erase:")) {
    const Bytes table = {static_cast<std::uint8_t>(std::stoul(task.substr(task.find(':') + 1)))};
    TRY(const auto rows, store.rows().scan({table, {}, {}}, node::LocalStore::kAllRows));
    node::Changes changes;
    for (const ledger::KeyValue& row : rows) {
      task.starts_with("erase:") ? changes.erase_row(row.key) : changes.put_plain(row.key, {0xFF});
    }
    store.commit(std::move(changes));
    out["rows"] = rows.size();
  }
  std::ifstream numbers(task);
  for (std::string number; std::getline(numbers, number);) {
    const json found = found_pseudonyms(nodes, chain, number);
    if (!found.empty()) out[number] = found;
  }
  return out;
}

}  // namespace baolian::e2e
