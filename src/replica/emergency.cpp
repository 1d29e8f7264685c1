#include "replica/emergency.h"

#include <algorithm>
#include <set>

#include "consensus/batch.h"
#include "contracts/codes.h"
#include "contracts/membership/governance.h"
#include "contracts/parameters.h"
#include "core/seeded_bug.h"
#include "replica/executor.h"
#include "replica/transaction_pool.h"

namespace baolian::node {
namespace {

constexpr const char* kChanged =
    ". Somebody changed the file; do not use it, and let a survivor repeat 'emergency block'";

Hash report_hash(const SurvivorReport& report) {
  return crypto::hash_in_domain("survivor report", {encode(report)});
}

Error bad_reports(const std::string& why) { return fail(Errc::bad_argument, "reports: " + why); }

Result<void> check_report(const SignedReport& one, const SurvivorReport& first,
                          const crypto::Verifier& verifier) {
  const SurvivorReport& report = one.report;
  if (report.chain_id != first.chain_id || report.epoch != first.epoch) {
    return bad_reports(report.name + " is in another network or epoch than " + first.name);
  }
  if (!crypto::validator_index(report.epoch, report.node)) {
    return bad_reports("the node of " + report.name + " is no validator");
  }
  const bool is_signed =
      verifier.verify_object(report.node, crypto::ObjectType::governance, report.chain_id,
                             report.epoch.epoch, report_hash(report), one.signature);
  if (!is_signed) return fail(Errc::bad_signature, "the report of " + report.name + " was changed");
  return ok();
}

ExecuteRequest request_of(const consensus::SyncBlock& block, const ledger::Header& header) {
  ExecuteRequest out;
  out.height = header.height;
  out.digest = header.batch_digest;
  if (!block.batch.empty()) out.batch = std::make_shared<const Bytes>(block.batch);
  for (const Bytes& body : block.bodies) out.bodies.push_back(std::make_shared<const Bytes>(body));
  return out;
}

Result<consensus::SyncBlock> read_block(const ledger::Chain& chain, Height height) {
  TRY(ledger::StoredBlock stored, chain.read_block(height));
  consensus::SyncBlock out;
  out.header = encode(stored.header);
  out.batch = std::move(stored.batch);
  out.bodies = std::move(stored.transactions);
  return out;
}

/// Returns false if the signer is no validator of the epoch.
bool sign_certificate(crypto::ExecCertificate& certificate, const crypto::EpochRecord& epoch,
                      const ChainId& chain, const crypto::Signer& signer) {
  const auto index = crypto::validator_index(epoch, signer.public_key());
  if (!index) return false;
  const crypto::IndexedSignature own{
      *index, signer.sign_object(crypto::ObjectType::exec, chain, epoch.epoch,
                                 crypto::digest(encode(certificate.vote)))};
  auto& all = certificate.signatures;
  const auto at = std::lower_bound(all.begin(), all.end(), own);
  if (at == all.end() || at->validator != own.validator) all.insert(at, own);
  return true;
}

/// Executes the plan in a batch that no validator proposes (B1).
Result<void> execute_plan(ledger::Chain& chain, const contracts::EmergencyPlan& plan,
                          const ledger::Transaction& transaction, TimeMs now,
                          const crypto::Verifier& verifier) {
  const Bytes body = encode(transaction);
  consensus::Batch batch;
  batch.epoch = plan.epoch;
  batch.height = plan.height;
  batch.proposer = consensus::kObserver;
  batch.proposed_at = now;
  batch.transactions = {ledger::tx_hash(body)};
  const Bytes bytes = encode(batch);
  Executor executor(chain, verifier);
  TRY(executor.execute({plan.height,
                        consensus::batch_digest(bytes),
                        std::make_shared<const Bytes>(bytes),
                        {std::make_shared<const Bytes>(body)}}));
  TRY(const ledger::StoredBlock stored, chain.read_block(plan.height));
  TRY(const ledger::Receipt receipt, decode<ledger::Receipt>(stored.receipts.at(0)));
  if (receipt.status == ledger::ReceiptStatus::applied) return ok();
  const auto code = static_cast<contracts::Code>(receipt.code);
  return fail(Errc::rejected,
              "the chain refuses the plan: " + std::string(contracts::code_name(code)));
}

/// Whether the parts of the file fit together. Its maker may be dishonest.
Result<void> check_parts(const EmergencyBlock& block) {
  if (block.blocks.empty()) return fail(Errc::bad_block, "the file has no block");
  TRY(const ledger::Header header, decode<ledger::Header>(block.blocks.back().header));
  const Epoch epoch = header.epoch;
  const bool fits =
      header.chain_id == block.chain_id && header.parent_hash == block.plan.parent_hash &&
      header.height == block.plan.height && block.plan.epoch == epoch &&
      block.epoch.epoch == epoch && block.certificate.epoch == epoch &&
      header.validators_hash == crypto::validators_hash(block.epoch) &&
      block.certificate.vote == crypto::ExecVote{header.height, ledger::header_hash(header)};
  const auto& ended = block.ended;
  const bool follows =
      !ended ||
      (header.height == block.epoch.first_height && ended->epoch.epoch.value + 1 == epoch.value &&
       ended->certificate.epoch == ended->epoch.epoch &&
       ended->certificate.vote ==
           crypto::ExecVote{Height{header.height.value - 1}, header.parent_hash});
  if (fits && follows) return ok();
  return fail(Errc::bad_block, std::string("the block does not fit its plan") + kChanged);
}

Result<void> check_network(const ledger::Chain& chain, const EmergencyBlock& block) {
  if (block.chain_id != chain.chain_id()) {
    return fail(Errc::wrong_chain, "the block belongs to another network");
  }
  if (chain.epoch(block.epoch.epoch) != block.epoch) {
    return fail(Errc::wrong_epoch, "this node is not in the epoch that the block ends");
  }
  if (block.ended && chain.epoch(block.ended->epoch.epoch) != block.ended->epoch) {
    return fail(Errc::wrong_epoch, "this node does not know the epoch before");
  }
  return check_parts(block);
}

/// What consensus checks before it executes a block. The plan's block has the plan alone.
Result<void> check_content(const EmergencyBlock& file, const ExecuteRequest& block,
                           const crypto::Verifier& verifier) {
  const bool is_plan = block.height == file.plan.height;
  const Error changed =
      fail(Errc::bad_block, "block " + std::to_string(block.height.value) +
                                " of the file has a wrong batch or transaction" + kChanged);
  if (block.batch == nullptr) return is_plan ? Result<void>(changed) : ok();
  const auto batch = decode<consensus::Batch>(*block.batch);
  const bool fits = batch && batch->epoch == file.epoch.epoch && batch->height == block.height &&
                    (is_plan ? batch->proposer == consensus::kObserver && block.bodies.size() == 1
                             : batch->proposer < file.epoch.validators.size());
  if (!fits) return changed;
  std::size_t bytes = 0;
  std::size_t operations = 0;
  std::uint64_t weight = 0;
  for (const SharedBytes& body : block.bodies) {
    const auto checked = check_body(body, file.chain_id, file.epoch, verifier);
    if (!checked || checked->is_too_heavy()) return changed;
    if (is_plan && checked->operation_count() != 1) return changed;
    bytes += body->size();
    operations += checked->operation_count();
    weight += checked->weight();
  }
  const TransactionPool::BatchLimits limits;
  const bool is_too_large =
      bytes > limits.bytes_max || operations > limits.operations_max ||
      weight > contracts::parameter(file.epoch, contracts::ParameterId::block_weight_max);
  return is_too_large ? Result<void>(changed) : ok();
}

Result<void> execute_blocks(const ledger::Chain& chain, Executor& executor,
                            const EmergencyBlock& block, const crypto::Verifier& verifier) {
  for (const consensus::SyncBlock& one : block.blocks) {
    TRY(const ledger::Header header, decode<ledger::Header>(one.header));
    const bool is_new = header.height == chain.height().next();
    if (is_new) {
      const ExecuteRequest request = request_of(one, header);
      TRY(check_content(block, request, verifier));
      TRY(executor.execute(request));
    }
    const auto own = chain.header(header.height);
    if (own && encode(*own) == one.header) continue;
    const std::string height = std::to_string(header.height.value);
    return fail(Errc::bad_block,
                !own ? "this node lacks the blocks before block " + height
                : is_new
                    ? "block " + height + " of the file has another result here" + kChanged
                    : "this node has another block " + height +
                          " than the file. Keep its data, and compare with the other survivors");
  }
  const auto next = chain.epoch(block.epoch.epoch.next());
  if (chain.height() != block.plan.height || !next || next->validators != block.plan.validators ||
      next->first_height != block.plan.height.next()) {
    return fail(Errc::bad_block, "the chain does not end with a block that carries out the plan");
  }
  return ok();
}

}  // namespace

SignedReport sign_report(SurvivorReport report, const crypto::Signer& signer) {
  const Signature signature = signer.sign_object(crypto::ObjectType::governance, report.chain_id,
                                                 report.epoch.epoch, report_hash(report));
  return {std::move(report), signature};
}

Result<PlanFile> make_plan(std::vector<SignedReport> reports, const crypto::Verifier& verifier) {
  if (reports.empty()) return bad_reports("there is none");
  const auto by_node = [](const SignedReport& a, const SignedReport& b) {
    return a.report.node < b.report.node;
  };
  std::sort(reports.begin(), reports.end(), by_node);
  const SurvivorReport* base = &reports.front().report;
  PlanFile out;
  for (const SignedReport& one : reports) {
    TRY(check_report(one, reports.front().report, verifier));
    auto& validators = out.content.plan.validators;
    if (!validators.empty() && validators.back() == one.report.node) {
      return bad_reports("there are two of " + one.report.name);
    }
    validators.push_back(one.report.node);
    const bool is_better = seeded_bug(Bug::emergency_lowest_base)
                               ? one.report.height < base->height
                               : one.report.height > base->height;
    if (is_better) base = &one.report;
  }
  for (const SignedReport& one : reports) {
    if (one.report.height == base->height && one.report.header_hash != base->header_hash) {
      return bad_reports(one.report.name + " and " + base->name + " have different blocks " +
                         std::to_string(base->height.value) + ": compare their logs first");
    }
  }
  const std::size_t needed = contracts::survivors_min(base->epoch);
  if (reports.size() < needed) {
    return bad_reports(
        std::to_string(reports.size()) + " survivors are too few: " + std::to_string(needed) +
        " of " + std::to_string(base->epoch.validators.size()) +
        " validators are needed, because the others may have blocks that these lack");
  }
  out.content.plan.epoch = base->epoch.epoch;
  out.content.plan.height = base->height.next();
  out.content.plan.parent_hash = base->header_hash;
  out.reports = std::move(reports);
  return out;
}

Result<void> check_plan(const PlanFile& file, const crypto::Verifier& verifier) {
  TRY(const PlanFile again, make_plan(file.reports, verifier));
  if (again.content.plan != file.content.plan) {
    return fail(Errc::bad_argument, "the plan does not follow from its reports: it was changed");
  }
  return ok();
}

void add_signature(PlanFile& file, const crypto::Signer& signer) {
  const SurvivorReport& any = file.reports.front().report;
  const contracts::AdministratorSignature own{
      signer.public_key(),
      signer.sign_object(crypto::ObjectType::governance, any.chain_id, any.epoch.epoch,
                         contracts::emergency_plan_hash(file.content.plan))};
  auto& all = file.content.signatures;
  const auto at = std::lower_bound(all.begin(), all.end(), own);
  if (at == all.end() || at->key != own.key) all.insert(at, own);
}

Result<EmergencyBlock> make_emergency_block(ledger::Chain& chain, const PlanFile& plan,
                                            const ledger::Transaction& transaction, TimeMs now,
                                            const crypto::Verifier& verifier) {
  TRY(check_plan(plan, verifier));
  const contracts::EmergencyPlan& wanted = plan.content.plan;
  const Height base = chain.height();
  if (base.next() != wanted.height ||
      ledger::header_hash(*chain.header(base)) != wanted.parent_hash) {
    return fail(Errc::bad_argument, "this node ends with block " + std::to_string(base.value) +
                                        ", and the plan follows block " +
                                        std::to_string(wanted.height.value - 1) +
                                        ": make the block on the survivor that has it");
  }
  TRY(execute_plan(chain, wanted, transaction, now, verifier));
  EmergencyBlock out;
  out.chain_id = chain.chain_id();
  out.epoch = chain.epoch_at(wanted.height);
  out.plan = wanted;
  Height lowest = base;
  for (const SignedReport& one : plan.reports) lowest = std::min(lowest, one.report.height);
  for (Height height = lowest.next(); height <= wanted.height; ++height) {
    TRY(consensus::SyncBlock block, read_block(chain, height));
    out.blocks.push_back(std::move(block));
  }
  out.certificate.epoch = wanted.epoch;
  out.certificate.vote = {wanted.height, ledger::header_hash(*chain.header(wanted.height))};
  const bool is_first = wanted.epoch.value > 0 && wanted.height == out.epoch.first_height;
  if (is_first && !chain.certificate(base)) {
    const auto before = chain.epoch(Epoch{wanted.epoch.value - 1});
    ASSERT(before.has_value());
    out.ended = EndedEpoch{*before, {before->epoch, {base, wanted.parent_hash}, {}}};
  }
  return out;
}

Result<void> sign_emergency_block(EmergencyBlock& block, const crypto::Signer& signer) {
  TRY(check_parts(block));
  const bool ends = sign_certificate(block.certificate, block.epoch, block.chain_id, signer);
  const bool begins = block.ended && sign_certificate(block.ended->certificate, block.ended->epoch,
                                                      block.chain_id, signer);
  if (!ends && !begins) {
    return fail(Errc::bad_argument, "the key in this keystore is no validator's");
  }
  return ok();
}

std::size_t count_signatures(const EmergencyBlock& block, const crypto::Verifier& verifier) {
  const Hash vote = crypto::digest(encode(block.certificate.vote));
  const auto& keys = block.epoch.validators;
  std::set<std::size_t> signers;
  for (const crypto::IndexedSignature& one : block.certificate.signatures) {
    if (one.validator < keys.size() &&
        verifier.verify_object(keys[one.validator], crypto::ObjectType::exec, block.chain_id,
                               block.epoch.epoch, vote, one.signature)) {
      signers.insert(one.validator);
    }
  }
  return signers.size();
}

Result<void> execute_emergency_block(ledger::Chain& chain, const EmergencyBlock& block,
                                     const crypto::Verifier& verifier) {
  TRY(check_network(chain, block));
  Executor executor(chain, verifier);
  return execute_blocks(chain, executor, block, verifier);
}

Result<void> install_emergency_block(ledger::Chain& chain, const EmergencyBlock& block,
                                     const crypto::Verifier& verifier) {
  TRY(check_network(chain, block));
  TRY(crypto::check_certificate(block.certificate, chain.chain_id(), block.epoch, verifier));
  if (block.ended) {
    TRY(crypto::check_certificate(block.ended->certificate, chain.chain_id(), block.ended->epoch,
                                  verifier));
  }
  Executor executor(chain, verifier);
  TRY(execute_blocks(chain, executor, block, verifier));
  if (block.ended) executor.put_certificate(block.ended->certificate);
  executor.put_certificate(block.certificate);
  executor.flush();
  return ok();
}

}  // namespace baolian::node
