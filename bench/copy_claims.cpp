/// For the benchmarks: gives a stopped insurer's node many claims by copying the rows of those that
/// it has, each with new ids and a policy. The blocks have no operations, so the chain cannot be
/// audited.
/// Usage: baolian_copy_claims NODE.toml CLAIMS [FURTHER_POLICIES]
#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <fstream>

#include "contracts/calendar.h"
#include "contracts/claims/claims.h"
#include "contracts/execute.h"
#include "contracts/products/figures.h"
#include "contracts/records/state.h"
#include "core/file.h"
#include "crypto/pedersen.h"
#include "ledger/storage/write_behind.h"
#include "node/claims/insurer/payments/bank_journal.h"
#include "node/claims/insurer/payments/payment_outbox.h"
#include "node/runtime/base/decision_id.h"
#include "node/runtime/base/genesis_file.h"
#include "node/runtime/base/services.h"
#include "node/runtime/store/posted_openings.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/tables/dashboard_tables.h"

namespace {

using namespace baolian;
using contracts::id_cast;
namespace keys = contracts::keys;

constexpr std::uint64_t kBlockClaims = 50'000;
/// The node can add blocks only while its log lacks fewer than a window of them.
constexpr std::uint64_t kBlockPolicies = 250'000;
constexpr std::uint64_t kOneCaseIn = 100;

/// A claim, the ids that belong to it alone, and the rows whose keys have one of them.
struct Original {
  ClaimId id;
  contracts::ClaimState claim;
  std::vector<Hash> ids;
  std::vector<ledger::KeyValue> rows;
  Commitment decision;  ///< zeros for the claim in review
  Bytes kept;           ///< its KeptDecision
};

const std::uint8_t* find(BytesView bytes, const Hash& id) {
  return static_cast<const std::uint8_t*>(
      ::memmem(bytes.data(), bytes.size(), id.bytes.data(), Hash::kSize));
}

template <typename Id>
Id copy_of(const Id& id, std::uint64_t number) {
  return id_cast<Id>(crypto::digest({id.view(), encode(number)}));
}

Original read_original(const ledger::StateReader& state, const node::LocalStore& local,
                       const ClaimId& id) {
  Original out{id, *contracts::find_claim(state, id), {}, {}, {}, {}};
  const contracts::ClaimState& claim = out.claim;
  const auto stay =
      *ledger::read_as<contracts::EncounterState>(state, keys::encounter(claim.encounter));
  const auto holder =
      *ledger::read_as<contracts::HolderState>(state, keys::holder(claim.payload, claim.insurer()));
  out.ids = {id_cast<Hash>(id),
             id_cast<Hash>(claim.encounter),
             id_cast<Hash>(claim.payload.record),
             id_cast<Hash>(claim.policy),
             id_cast<Hash>(claim.subject.value),
             id_cast<Hash>(stay.care_subject->value),
             id_cast<Hash>(stay.invoices.front()),
             id_cast<Hash>(holder.grant)};
  if (const auto decision = contracts::find_decision(state, id, 1)) {
    out.decision = decision->decision;
    out.kept = node::find_posted(local, state, id, 1)->stored();
    out.ids.push_back(id_cast<Hash>(out.decision));
  }
  ledger::for_each_row(state, {}, [&](ledger::KeyValue row) {
    if (std::ranges::none_of(out.ids, [&](const Hash& one) { return find(row.key, one); })) return;
    // Only the chain may write the heads of logs. These rows have their size.
    if (as_text(row.key).starts_with(ledger::kLogStatePrefix)) row.key[0] = 'L';
    out.rows.push_back(std::move(row));
  });
  return out;
}

Bytes with_new_ids(Bytes bytes, const Original& original, std::uint64_t number) {
  for (const Hash& id : original.ids) {
    while (const std::uint8_t* at = find(bytes, id)) {
      std::ranges::copy(copy_of(id, number).bytes, bytes.begin() + (at - bytes.data()));
    }
  }
  return bytes;
}

void add_state(const Original& original, std::uint64_t number, ledger::ExecutedBlock& block) {
  for (const ledger::KeyValue& row : original.rows) {
    block.writes[with_new_ids(row.key, original, number)] =
        with_new_ids(row.value, original, number);
  }
}

/// The copies share the original's amounts and their openings. Their files are empty.
void add_local(const Original& original, std::uint64_t number, node::PaymentOrder order,
               const std::string& data, const node::LocalStore& local, node::Changes& changes) {
  order.claim = copy_of(original.id, number);
  changes.put(node::kPersons, id_cast<Hash>(order.claim), "999999000000000002");
  const std::string record = copy_of(original.claim.payload.record, number).hex();
  for (const char* ending : {".1.key", ".1.sealed"}) {
    std::ofstream(data + "/vault/records/" + record + ending);
  }
  if (original.claim.phase == contracts::ClaimPhase::in_review) return;
  const auto kept = *node::KeptDecision::from_stored(with_new_ids(original.kept, original, number));
  const Hash content = crypto::digest(kept.file.content);
  changes.put(node::kDecisions, content, kept);
  changes.put(node::kDecisionsByCommitment, {copy_of(original.decision, number), content}, {});
  const Hash decision = order.instruction.decision = node::decision_id(order.claim, 1);
  order.answer->reference += "-" + std::to_string(number);
  node::book(local, node::payment_entry(order, node::JournalAccount::test_bank, order.ordered_at),
             changes);
  order.ordered_at.value -= number + 1;
  changes.put(node::kPostedPayments, decision, order);
  changes.put(node::kPaymentsByTime, {node::newest_first(order.ordered_at), decision}, {});
}

ledger::ExecutedBlock next_block(const ledger::Chain& chain) {
  ledger::ExecutedBlock out;
  out.height = chain.height().next();
  out.timestamp = chain.header(chain.height())->timestamp;
  return out;
}

/// The node is the only validator.
void certify(ledger::Chain& chain, const ledger::Header& header, const crypto::Signer& signer) {
  crypto::ExecCertificate certificate{header.epoch, {header.height, header_hash(header)}, {}};
  certificate.signatures.push_back(
      {0, signer.sign_object(crypto::ObjectType::exec, chain.chain_id(), header.epoch,
                             crypto::digest(encode(certificate.vote)))});
  chain.put_certificate(certificate);
}

void copy_policies(Original original, std::uint64_t first, std::uint64_t count,
                   ledger::Chain& chain, const crypto::Signer& signer) {
  std::erase_if(original.rows, [](const ledger::KeyValue& row) {
    return !as_text(row.key).starts_with("policy/") &&
           !as_text(row.key).starts_with("subject_policy/");
  });
  for (std::uint64_t number = 0; number < count;) {
    ledger::ExecutedBlock block = next_block(chain);
    for (const std::uint64_t end = std::min(count, number + kBlockPolicies); number < end; ++number)
      add_state(original, first + number, block);
    certify(chain, chain.append(std::move(block)), signer);
    chain.flush();
  }
}

Result<void> copy_claims(const std::string& config_file, std::uint64_t count,
                         std::uint64_t policies) {
  TRY(const node::Config config, node::load_config(config_file));
  TRY(Bytes passphrase, files::read_file(config.passphrase_file));
  passphrase.pop_back();
  TRY(const auto keystore,
      crypto::Keystore::load(config.keystore_file, crypto::Secret::copy_of(passphrase)));
  TRY(const auto own, node::NodeKeys::load(keystore));
  TRY(const auto genesis, node::load_genesis(config.genesis_file));
  const std::string& data = config.data_directory;
  TRY(auto store, ledger::open_rocksdb_store(data + "/store"));
  TRY(const auto chain,
      ledger::Chain::open(std::make_unique<ledger::WriteBehindStore>(std::move(store)), genesis,
                          contracts::genesis_writes(genesis)));
  TRY(const auto local, node::LocalStore::open(data + "/local", own.storage()));
  TRY(const auto payments, local->scan(node::kPostedPayments, std::nullopt, 1));
  std::vector<Original> originals;  // the case first
  ledger::for_each_row(chain->state(), keys::claims(), [&](const ledger::KeyValue& row) {
    originals.push_back(read_original(chain->state(), *local, keys::last_id<ClaimId>(row.key)));
  });
  if (originals.size() != 2 || payments.empty()) {
    return fail(Errc::bad_argument, "the node needs one paid claim and one in review");
  }
  if (originals[0].id == payments[0].value.claim) std::swap(originals[0], originals[1]);
  const contracts::ClaimState& paid = originals[1].claim;
  const std::uint32_t day = contracts::civil_day(paid.filed_at, genesis.utc_offset_minutes);
  const Bytes payouts_key =
      keys::product_payouts(paid.product, static_cast<std::uint16_t>(contracts::civil_month(day)));
  auto payouts = *ledger::read_as<contracts::ProductPayouts>(chain->state(), payouts_key);
  const GroupElement one_payout = payouts.sum;
  for (std::uint64_t number = 0; number < count;) {
    ledger::ExecutedBlock block = next_block(*chain);
    node::Changes changes;
    for (const std::uint64_t end = std::min(count, number + kBlockClaims); number < end; ++number) {
      const Original& original = originals[number % kOneCaseIn == 0 ? 0 : 1];
      add_state(original, number, block);
      add_local(original, number, payments[0].value, data, *local, changes);
      if (!original.decision.is_zero()) payouts.sum = *crypto::add(payouts.sum, one_payout);
    }
    block.writes[payouts_key] = encode(payouts);
    local->commit(std::move(changes));
    certify(*chain, chain->append(std::move(block)), own.consensus());
    chain->flush();
    std::fprintf(stderr, "%llu claims, %zu rows each\n", static_cast<unsigned long long>(number),
                 originals[1].rows.size());
  }
  copy_policies(originals[1], count, policies, *chain, own.consensus());
  // The node builds its indexes at the next start, as after an upgrade.
  TRY(const auto marks, local->keys(node::kIndexedUpTo, std::nullopt, 10));
  for (const Height version : marks) local->erase(node::kIndexedUpTo, version);
  local->erase(node::dashboard::kPosition, Height{});
  return ok();
}

}  // namespace

int main(int argc, char** argv) {
  const auto number = [&](int at) { return at < argc ? std::strtoull(argv[at], nullptr, 10) : 0; };
  const auto done = argc >= 3 ? copy_claims(argv[1], number(2), number(3))
                              : Result<void>(fail(Errc::bad_argument, "usage: NODE.toml CLAIMS"));
  if (!done) std::fprintf(stderr, "%s\n", done.error().context.c_str());
  return done ? 0 : 1;
}
