#include "node/records/access/bill_deposits.h"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <filesystem>

#include "contracts/membership/membership.h"
#include "contracts/operations.h"
#include "crypto/hash.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/mesh/peers.h"
#include "node/runtime/submit/idempotent_submission.h"
#include "node/runtime/submit/readiness.h"
#include "replica/chain_clock.h"
#include "vault/envelope.h"

namespace baolian::node {
namespace {

namespace keys = contracts::keys;

constexpr std::uint64_t kLookForMissingMs = 10'000;
/// After a part of an unknown grant.
constexpr std::uint64_t kLookAgainMs = 1'000;
constexpr std::uint64_t kDepositSignatureMs = 60 * 60'000;
/// Disk space for the bills of one hospital.
constexpr std::uintmax_t kKeptBytesMax = std::uintmax_t{1} << 30;

contracts::RecordsDeposit deposit_of(const GrantId& id, const ClaimId& claim,
                                     const contracts::GrantState& grant) {
  contracts::RecordsDeposit out;
  out.grant = id;
  out.claim = claim;
  out.wrap_hash = grant.wrap_hash;
  out.ciphertext_hash = grant.ciphertext_hash;
  return out;
}

}  // namespace

BillDeposits::BillDeposits(const Services& services, RecordSender& release, std::string directory,
                           vault::SealedDirectory files)
    : services_(services),
      release_(release),
      directory_(std::move(directory)),
      files_(std::move(files)),
      sending_({services.send,
                [&services](const InstitutionId& to) {
                  return services.readiness.since(to).has_value();
                }}),
      incoming_([&services](const InstitutionId& from, const PartsWanted& wanted) {
        services.send(from, encode(wanted));
      }),
      task_(services.reconciler, {.name = "bill_deposits", .concurrency = kEventLoop},
            [this] { return reconcile(); }) {
  Peers& peers = services.peers;
  peers.listen<DepositPart>(any_institution, std::bind_front(&BillDeposits::on_part, this));
  peers.listen<DepositAnswer>(any_institution, std::bind_front(&BillDeposits::on_answer, this));
  // The message does not say whether it is about a deposit or a direct delivery.
  peers.listen<PartsWanted>(any_institution, [this](const auto& from, const PartsWanted& wanted) {
    release_.on_parts_wanted(from, wanted);
    sending_.on_wanted(from, wanted, steady_ms());
  });
}

Result<std::unique_ptr<BillDeposits>> BillDeposits::open(const Services& services,
                                                         RecordSender& release,
                                                         const std::string& directory) {
  TRY(vault::SealedDirectory files,
      vault::SealedDirectory::open(directory, "deposits", services.keys.storage()));
  return std::unique_ptr<BillDeposits>(
      new BillDeposits(services, release, directory, std::move(files)));
}

/// Reads all missing deliveries. They are few: each is removed once the insurer has the bill.
void BillDeposits::look_at_chain(TimeMs now) {
  looked_at_ = now;
  missing_.clear();
  const Bytes prefix = to_bytes("missing_delivery/");
  ledger::for_each_row(services_.state(), prefix, [&](const ledger::KeyValue& row) {
    const auto state = decode<contracts::MissingDelivery>(row.value);
    if (!state) return;
    const auto grant = contracts::find_grant(services_.state(), state->grant);
    if (grant && grant->phase == contracts::GrantPhase::released) {
      missing_.emplace(state->grant,
                       Missing{keys::last_id<ClaimId>(row.key), *grant, state->keeper});
    }
  });
  for (auto at = receivers_.begin(); at != receivers_.end();) {
    const bool is_over = !missing_.contains(at->first);
    if (is_over) sending_.remove(at->first);
    at = is_over ? receivers_.erase(at) : std::next(at);
  }
  for (const auto& [id, missing] : missing_) begin(id, missing);
  if (const auto names = files_.names()) {
    for (const std::string& name : *names) {
      const auto id = GrantId::from_hex_text(name);
      if (!id || !missing_.contains(*id)) (void)files_.erase(name);
    }
  }
}

std::optional<InstitutionId> BillDeposits::choose_keeper(const contracts::GrantState& grant) const {
  for (const auto& institution : services_.members().institutions()) {
    const bool may_keep =
        std::any_of(institution.kinds.begin(), institution.kinds.end(), [](auto kind) {
          return kind == ledger::InstitutionKind::medical_insurance ||
                 kind == ledger::InstitutionKind::regulator;
        });
    const bool is_party = institution.id == grant.custodian || institution.id == grant.reader;
    const bool can_act =
        contracts::may_act(contracts::standing_of(services_.state(), institution.id)) &&
        services_.readiness.since(institution.id);
    if (may_keep && !is_party && can_act) return institution.id;
  }
  return std::nullopt;
}

/// Starts what this node must do: as custodian the deposit, as keeper the delivery.
void BillDeposits::begin(const GrantId& id, const Missing& missing) {
  const bool is_keeper = missing.keeper == services_.self;
  const bool is_custodian =
      missing.keeper == InstitutionId{} && missing.grant.custodian == services_.self;
  if (!is_keeper && !is_custodian) {
    if (receivers_.erase(id) > 0) sending_.remove(id);  // already deposited
    return;
  }
  if (receivers_.contains(id)) return;
  OutgoingDeliveries::Outgoing what;
  if (is_custodian) {
    const auto keeper = choose_keeper(missing.grant);
    if (!keeper) return;
    what.to = *keeper;
    what.load = [this, id] { return release_.delivery_of(id); };
    what.encode = [claim = missing.claim](DeliveryPart part) {
      return encode(
          DepositPart{{}, claim, part.grant, part.index, part.count, std::move(part.bytes)});
    };
  } else {
    what.to = missing.grant.reader;
    what.load = [this, id]() -> std::optional<Bytes> {
      const auto kept = files_.get(id.hex());
      if (!kept) spdlog::error("a deposited bill is not here: restore deposits/");
      return kept ? std::optional(to_bytes(kept->view())) : std::nullopt;
    };
    what.encode = [](const DeliveryPart& part) { return encode(part); };
  }
  receivers_.emplace(id, what.to);
  sending_.add(id, std::move(what), steady_ms());
}

Next BillDeposits::reconcile() {
  const TimeMs now = services_.clock();
  if (now < looked_at_ || now >= looked_at_ + kLookForMissingMs) look_at_chain(now);
  sending_.work(steady_ms());
  incoming_.work(steady_ms());
  if (receivers_.empty() && incoming_.empty()) return Next::at(looked_at_ + kLookForMissingMs);
  return Next::retry("a bill is on its way through a keeper", now + kDeliveryStepMs);
}

ledger::Cosignature BillDeposits::sign(const GrantId& id, const Missing& missing) const {
  const ledger::Operation operation =
      contracts::make_operation(deposit_of(id, missing.claim, missing.grant), RequestId{});
  return ledger::cosign(operation, ledger::Capacity::countersigner, missing.grant.custodian,
                        Nonce{},
                        expiry_base(services_.chain, services_.clock()) + kDepositSignatureMs,
                        services_.chain.chain_id(), services_.agent_key());
}

std::uintmax_t BillDeposits::kept_bytes(const InstitutionId& custodian) const {
  std::uintmax_t out = 0;
  for (const auto& [id, missing] : missing_) {
    if (missing.grant.custodian != custodian) continue;
    std::error_code error;
    const auto size = std::filesystem::file_size(directory_ + "/" + id.hex() + ".sealed", error);
    if (!error) out += size;
  }
  return out;
}

/// Stores the delivery durably before it signs the deposit.
Result<ledger::Cosignature> BillDeposits::accept(const GrantId& id, const Missing& missing,
                                                 BytesView bytes) {
  TRY(const vault::Delivery delivery, decode<vault::Delivery>(bytes));
  const bool is_released = vault::delivery_hash(delivery.sealed_wrap) == missing.grant.wrap_hash &&
                           crypto::digest(delivery.ciphertext) == missing.grant.ciphertext_hash;
  if (!is_released) return fail(Errc::bad_commitment, "these are not the bytes that were released");
  if (kept_bytes(missing.grant.custodian) + bytes.size() > kKeptBytesMax) {
    return fail(Errc::busy, "this node keeps 1 GiB of that hospital's bills already");
  }
  TRY(files_.put(id.hex(), bytes));
  return sign(id, missing);
}

void BillDeposits::answer(const GrantId& id, const Missing& missing,
                          const Result<ledger::Cosignature>& cosignature) const {
  DepositAnswer out;
  out.claim = missing.claim;
  out.grant = id;
  if (cosignature) {
    out.cosignature = *cosignature;
  } else {
    out.reason = reason_text(cosignature.error());
  }
  services_.send(missing.grant.custodian, encode(out));
}

void BillDeposits::on_part(const InstitutionId& from, DepositPart part) {
  const TimeMs now = services_.clock();
  task_.wake_at(now + kDeliveryStepMs);
  if (!missing_.contains(part.grant) && now >= looked_at_ + kLookAgainMs) look_at_chain(now);
  const auto missing = missing_.find(part.grant);
  const bool is_owed = missing != missing_.end() && missing->second.keeper == InstitutionId{} &&
                       missing->second.grant.custodian == from &&
                       missing->second.claim == part.claim;
  if (!is_owed) return;  // or not executed yet; the part is sent again
  if (files_.get(part.grant.hex())) {
    // Already stored. The custodian stopped before it got the answer.
    if (part.index == 0) answer(part.grant, missing->second, sign(part.grant, missing->second));
    return;
  }
  const auto whole = incoming_.add(
      from, {{}, part.grant, part.index, part.count, std::move(part.bytes)}, steady_ms());
  if (!whole) return;
  answer(part.grant, missing->second, accept(part.grant, missing->second, *whole));
}

void BillDeposits::on_answer(const InstitutionId& from, const DepositAnswer& reply) {
  const auto receiver = receivers_.find(reply.grant);
  const auto missing = missing_.find(reply.grant);
  const bool is_awaited = receiver != receivers_.end() && receiver->second == from &&
                          missing != missing_.end() && missing->second.claim == reply.claim;
  if (!is_awaited) return;
  if (!reply.cosignature) {
    spdlog::warn("a bill was not taken for keeping: {}", reply.reason);
    return;
  }
  const auto content = deposit_of(reply.grant, reply.claim, missing->second.grant);
  ledger::Operation signed_one = contracts::make_operation(content, RequestId{});
  // An invalid signature would make the whole transaction invalid.
  if (!ledger::check_cosignature(signed_one, *reply.cosignature, services_.self,
                                 services_.chain.chain_id(), crypto::verifier())) {
    return;
  }
  // No retry here: the keeper answers again when the custodian sends the parts again.
  signed_one.cosignatures = {*reply.cosignature};
  submit_once(services_, {"deposit", contracts::id_cast<Hash>(reply.grant)}, std::move(signed_one));
}

}  // namespace baolian::node
