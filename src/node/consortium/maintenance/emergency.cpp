#include "node/consortium/maintenance/emergency.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "contracts/execute.h"
#include "contracts/membership/governance.h"
#include "contracts/membership/membership.h"
#include "contracts/operations.h"
#include "contracts/parameters.h"
#include "core/clock.h"
#include "core/file.h"
#include "crypto/random.h"
#include "ledger/storage/write_behind.h"
#include "node/consortium/maintenance/stopped_node.h"
#include "node/runtime/base/genesis_file.h"
#include "node/runtime/base/node_keys.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/base/services.h"
#include "node/runtime/submit/outbox.h"
#include "replica/log/vote_files.h"
#include "replica/replica.h"

namespace baolian::node {
namespace {

using ledger::Chain;

constexpr std::uint64_t kTransactionLifeMs = 5ULL * 60'000;
constexpr std::uint64_t kAheadMaxMs = 2ULL * 60'000;

Result<std::shared_ptr<crypto::Signer>> key_of(const std::string& keystore_file,
                                               const crypto::Secret& passphrase,
                                               std::string_view name) {
  TRY(const crypto::Keystore keystore, crypto::Keystore::load(keystore_file, passphrase));
  TRY(const crypto::Secret* seed, keystore.require(name));
  return std::shared_ptr<crypto::Signer>(crypto::make_signer(*seed));
}

/// Rows stay in memory until the chain is flushed.
Result<std::unique_ptr<Chain>> open_chain(const Config& config) {
  TRY(const ledger::Genesis genesis, load_genesis(config.genesis_file));
  TRY(auto store, ledger::open_rocksdb_store(config.data_directory + "/store"));
  return Chain::open(std::make_unique<ledger::WriteBehindStore>(std::move(store)), genesis,
                     contracts::genesis_writes(genesis));
}

PlanApprovals approvals_on(const Chain& chain, const PlanFile& plan, TimeMs now) {
  const crypto::EpochRecord& epoch = chain.epoch_at(chain.height().next());
  std::set<InstitutionId> voters;
  for (const PublicKey& key : epoch.validators) {
    const auto node =
        ledger::read_as<contracts::NodeState>(chain.state(), contracts::keys::node(key));
    if (node && contracts::may_act(contracts::standing_of(chain.state(), node->institution))) {
      voters.insert(node->institution);
    }
  }
  PlanApprovals out;
  std::set<InstitutionId> signers;
  for (const contracts::AdministratorSignature& one : plan.content.signatures) {
    const auto member = member_of_key(chain.state(), one.key);
    if (member && member->has(ledger::Role::security_admin) && member->is_valid_at(now) &&
        voters.contains(member->institution)) {
      signers.insert(member->institution);
    } else {
      out.ignored.push_back(one.key);
    }
  }
  out.institutions = signers.size();
  while (out.needed < voters.size() && !contracts::is_enough(epoch, out.needed, voters.size())) {
    ++out.needed;
  }
  return out;
}

/// The chain refuses a plan if one signature does not count, such as that of an institution without
/// a validator. The others may suffice.
contracts::MembershipEmergency with_counting_signatures(const Chain& chain, const PlanFile& plan,
                                                        TimeMs now) {
  const std::vector<PublicKey> ignored = approvals_on(chain, plan, now).ignored;
  contracts::MembershipEmergency out = plan.content;
  std::erase_if(out.signatures, [&](const contracts::AdministratorSignature& one) {
    return std::ranges::count(ignored, one.key) > 0;
  });
  return out;
}

Result<ledger::Transaction> courier_transaction(const Config& config, const crypto::Signer& signer,
                                                const Chain& chain, const PlanFile& plan,
                                                TimeMs now) {
  const PublicKey sender = signer.public_key();
  TRY(const auto outbox, Outbox::open(config.data_directory + "/outbox.log"));
  const auto window =
      ledger::read_as<contracts::NonceWindow>(chain.state(), contracts::keys::nonce(sender));
  ledger::TransactionBody body;
  body.chain_id = chain.chain_id();
  body.sender = sender;
  body.nonce = std::max(window ? window->highest.next() : Nonce{1}, outbox->next_nonce(sender));
  body.expires_at = now + contracts::transaction_life_ms(chain.epoch_at(chain.height().next()),
                                                         kTransactionLifeMs);
  body.operations = {contracts::make_operation(with_counting_signatures(chain, plan, now),
                                               crypto::random_id<RequestId>())};
  return ledger::sign_transaction(std::move(body), signer);
}

/// Stores what a key signs in an epoch. Returns: Errc::already_exists if that was something else.
Result<void> sign_once(const std::string& path, Epoch epoch, const Hash& hash,
                       const std::string& what) {
  const std::string of_epoch = "\n" + std::to_string(epoch.value) + " ";
  const auto known = files::read_file(path);
  if (!known && known.error().code != Errc::not_found) return known.error();
  const std::string lines = known ? std::string(as_text(*known)) : "";
  if (("\n" + lines).find(of_epoch + hash.hex()) != std::string::npos) return ok();
  if (("\n" + lines).find(of_epoch) != std::string::npos) {
    return fail(Errc::already_exists,
                "this key has signed another emergency " + what + " of this epoch (" + path +
                    "): with a second one the chain could split. Go on with "
                    "the first one; if it is lost, see docs/spec/recovery.md");
  }
  return files::replace_file(path, to_bytes(lines + of_epoch.substr(1) + hash.hex() + "\n"));
}

/// Block time never goes back, and no validator checks these blocks as it does a proposal. The
/// chain's time may be ahead already; only this node's own blocks prove that.
Result<void> check_block_time(const EmergencyBlock& block, const Chain& chain) {
  TRY(const ledger::Header header, decode<ledger::Header>(block.blocks.back().header));
  const TimeMs now = wall_clock();
  const TimeMs newest = chain.header(chain.height())->timestamp;
  if (header.timestamp <= std::max(now, newest) + kAheadMaxMs) return ok();
  return fail(Errc::bad_block,
              "the block's time is " + std::to_string((header.timestamp.value - now.value) / 1000) +
                  " s ahead of this machine's clock, and the chain's time cannot go back. "
                  "Correct the wrong clock; if it is that of the block's maker, a new block is "
                  "needed");
}

/// A survivor executes the block. A key without a chain relies on the survivors, of whom one is
/// honest.
Result<void> check_block_content(const EmergencyBlock& block, const Config& config,
                                 const PublicKey& key) {
  const auto& survivors = block.plan.validators;
  if (!config.data_directory.empty() && std::ranges::contains(survivors, key)) {
    const AsOwner as_owner(config.data_directory);
    TRY(const auto chain, open_chain(config));
    TRY(check_block_time(block, *chain));
    return execute_emergency_block(*chain, block, crypto::verifier());
  }
  const std::size_t needed = contracts::survivors_min(block.epoch);
  if (count_signatures(block, crypto::verifier()) >= needed) return ok();
  return fail(Errc::bad_argument,
              std::to_string(needed) +
                  " survivors must sign first, with --config: only they can check the block");
}

/// The node would send its new key's report again after the plan, and so end the vote of the old
/// key with which it runs.
Result<void> check_no_new_key_reports(const Config& config, const Chain& chain) {
  TRY(const auto outbox, Outbox::open(config.data_directory + "/outbox.log"));
  const TimeMs now = wall_clock();
  for (const OutboxRecord& open : outbox->take_unresolved()) {
    if (open.expires_at < now || chain.find_transaction(open.tx_id)) continue;
    TRY(const auto transaction, decode<ledger::Transaction>(open.transaction));
    for (const ledger::Operation& operation : transaction.body.operations) {
      if (!contracts::content_of<contracts::MembershipNodeSynced>(operation)) continue;
      return fail(Errc::busy,
                  "this node has reported that its new key can vote, and that report must expire "
                  "first. Repeat this command in " +
                      std::to_string((open.expires_at.value - now.value) / 1000 + 1) + " s");
    }
  }
  return ok();
}

}  // namespace

Result<void> check_plan_possible(const crypto::EpochRecord& epoch,
                                 const std::optional<crypto::EpochRecord>& next) {
  const std::size_t count = epoch.validators.size();
  const std::size_t quorum = crypto::Quorum{count}.quorum(epoch.consensus_kind);
  const std::size_t left = contracts::survivors_min(epoch);
  if (left >= quorum) {
    return fail(Errc::bad_argument,
                "no emergency plan can help this network: a plan needs " + std::to_string(left) +
                    " of " + std::to_string(count) +
                    " validators, and with that many the network works without it. Bring a lost "
                    "machine or its disk back. This node keeps its vote");
  }
  if (next && !contracts::Rules{epoch.protocol_version}.emergency_replaces_epoch) {
    return fail(Errc::bad_argument,
                "a change of validators, parameters or rules is pending: it begins with block " +
                    std::to_string(next->first_height.value) +
                    ". The chain accepts no emergency plan before that. Bring a lost machine or "
                    "its disk back. This node keeps its vote");
  }
  return ok();
}

Result<SignedReport> report_survivor(const Config& config, const crypto::Secret& passphrase) {
  TRY(const auto signer, key_of(config.keystore_file, passphrase, key_name::kConsensus));
  const AsOwner as_owner(config.data_directory);
  TRY(const auto replica, execute_log(config, signer));
  if (!replica->is_validator()) {
    const auto node = ledger::read_as<contracts::NodeState>(
        replica->chain().state(), contracts::keys::node(signer->public_key()));
    if (node && node->replaces) {
      const std::string& file = config.keystore_file;
      return fail(
          Errc::bad_argument,
          "this node's new key does not vote yet, so the plan needs its old one. Rename " + file +
              " to " + file + ".next, copy " + file + ".old to " + file +
              ", and repeat this command. When "
              "lost validators are back, 'baolian gov renew-node' installs the new key again");
    }
    return fail(Errc::bad_argument, "this node is no validator: it needs no report");
  }
  if (replica->silent_because() == kLostVotes) {
    return fail(Errc::bad_argument, std::string(kLostVotes));
  }
  const Chain& chain = replica->chain();
  const crypto::EpochRecord epoch = chain.epoch_at(chain.height().next());
  TRY(check_plan_possible(epoch, chain.epoch(epoch.epoch.next())));
  SurvivorReport report;
  report.chain_id = chain.chain_id();
  report.epoch = epoch;
  report.node = signer->public_key();
  report.name = institution_name(chain.state(), config.institution);
  report.height = chain.height();
  report.header_hash = ledger::header_hash(*chain.header(chain.height()));
  TRY(end_votes(config.data_directory, report.node, report.epoch.epoch));
  return sign_report(std::move(report), *signer);
}

Result<void> bind_to_plan(const std::string& keystore_file, const contracts::EmergencyPlan& plan) {
  return sign_once(keystore_file + ".plan", plan.epoch, contracts::emergency_plan_hash(plan),
                   "plan");
}

Result<PlanApprovals> count_approvals(const Config& config, const PlanFile& plan) {
  const AsOwner as_owner(config.data_directory);
  TRY(const auto chain, open_chain(config));
  return approvals_on(*chain, plan,
                      std::max(wall_clock(), chain->header(chain->height())->timestamp));
}

Result<EmergencyBlock> make_emergency_block_on_disk(const Config& config,
                                                    const crypto::Secret& passphrase,
                                                    const PlanFile& plan) {
  TRY(const auto courier, key_of(config.keystore_file, passphrase, key_name::kAgent));
  EmergencyBlock out;
  {
    const AsOwner as_owner(config.data_directory);
    TRY(const auto chain, open_chain(config));
    const TimeMs now = std::max(wall_clock(), chain->header(chain->height())->timestamp);
    if (const PlanApprovals found = approvals_on(*chain, plan, now);
        found.institutions < found.needed) {
      return refuse(
          Errc::rejected, contracts::Code::plan_invalid,
          fmt::format("{} voting institutions have approved the plan, {} are "
                      "needed; {} signatures are not those of their security administrators",
                      found.institutions, found.needed, found.ignored.size()));
    }
    TRY(const ledger::Transaction transaction,
        courier_transaction(config, *courier, *chain, plan, now));
    TRY(out, make_emergency_block(*chain, plan, transaction, now, crypto::verifier()));
  }
  TRY(sign_emergency_block_on_disk(out, config, passphrase));
  return out;
}

Result<void> sign_emergency_block_on_disk(EmergencyBlock& block, const Config& config,
                                          const crypto::Secret& passphrase) {
  TRY(const auto signer, key_of(config.keystore_file, passphrase, key_name::kConsensus));
  EmergencyBlock signed_block = block;
  TRY(sign_emergency_block(signed_block, *signer));
  TRY(check_block_content(block, config, signer->public_key()));
  // Stored before anybody sees the signature. Each block of one plan has another time and hash.
  TRY(bind_to_plan(config.keystore_file, block.plan));
  const std::string signed_blocks = config.keystore_file + ".block.plan";
  if (block.ended) {
    TRY(sign_once(signed_blocks, block.ended->epoch.epoch, block.plan.parent_hash, "block"));
  }
  TRY(sign_once(signed_blocks, block.epoch.epoch, block.certificate.vote.header_hash, "block"));
  block = std::move(signed_block);
  return ok();
}

Result<Height> install_emergency_block_on_disk(const Config& config, const EmergencyBlock& block) {
  const AsOwner as_owner(config.data_directory);
  TRY(const auto chain, open_chain(config));
  TRY(check_no_new_key_reports(config, *chain));
  TRY(install_emergency_block(*chain, block, crypto::verifier()));
  return chain->height();
}

}  // namespace baolian::node
