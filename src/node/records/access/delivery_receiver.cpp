#include "node/records/access/delivery_receiver.h"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <chrono>
#include <ranges>
#include <utility>

#include "contracts/operations.h"
#include "core/clock.h"
#include "node/persons/correspondence/patient_names.h"
#include "node/records/access/claim_records.h"
#include "node/runtime/base/disk_space.h"
#include "node/runtime/mesh/institution_messages.h"
#include "node/runtime/mesh/peers.h"
#include "node/runtime/submit/idempotent_submission.h"

namespace baolian::node {
namespace {

constexpr std::uint64_t kWarnAgainMs = 3'600'000;
/// Of one sender. Further early parts are dropped, and sent again after half a second.
constexpr std::size_t kEarlyPartsMax = 16;
constexpr std::size_t kEarlyBytesMax = 64 * 1024;
/// More records, or a larger one, are stored at once.
constexpr std::size_t kArrivedMax = 32;
constexpr std::size_t kArrivedBytesMax = 256 * 1024;

}  // namespace

DeliveryReceiver::DeliveryReceiver(const Services& services, vault::ReleaseGate& gate,
                                   std::string vault_directory)
    : services_(services),
      gate_(gate),
      vault_directory_(std::move(vault_directory)),
      incoming_([&services](const InstitutionId& from, const PartsWanted& wanted) {
        services.send(from, encode(wanted));
      }),
      task_(services.reconciler,
            {.name = "incoming_records", .concurrency = kEventLoop, .from = StartPhase::recovered},
            [this] { return reconcile(); }),
      storing_(services.reconciler,
               {.name = "arrived_records",
                .concurrency = kEventLoop,
                .from = StartPhase::started,
                .in_upgrade_mode = true},
               [this] { return store_arrived(); }) {
  services.peers.listen<DeliveryPart>(any_institution,
                                      std::bind_front(&DeliveryReceiver::on_part, this));
  services.peers.listen<NameOfBill>(
      any_institution, [&services](const InstitutionId& from, const NameOfBill& message) {
        receive_patient_name(services, from, message);
      });
}

/// Whether this institution expects a delivery under this grant from this sender: the custodian, or
/// the keeper of a deposited bill.
bool DeliveryReceiver::is_expected(const GrantId& grant, const InstitutionId& from) const {
  const auto state = contracts::find_grant(services_.state(), grant);
  const bool is_open =
      state && state->reader == services_.self && state->phase == contracts::GrantPhase::released;
  if (!is_open || state->custodian == from) return is_open;
  if (state->basis.kind != contracts::BasisKind::claim) return false;
  const auto missing = ledger::read_as<contracts::MissingDelivery>(
      services_.state(),
      contracts::keys::missing_delivery(contracts::id_cast<ClaimId>(state->basis.id)));
  return missing && missing->grant == grant && missing->keeper == from;
}

/// The custodian sends as soon as it has the block of its release, which may not be here yet.
bool DeliveryReceiver::is_early(const GrantId& grant, const InstitutionId& from) const {
  const auto state = contracts::find_grant(services_.state(), grant);
  return state && state->reader == services_.self && state->custodian == from &&
         state->phase == contracts::GrantPhase::granted;
}

/// A record for which there is no room is dropped. Its custodian sends it again.
bool DeliveryReceiver::has_room(const InstitutionId& from) {
  const auto disk = disk_space(vault_directory_);
  const std::uint64_t now = steady_ms();
  if (!disk || shares_.has_room(from, now, disk->free_bytes)) return true;
  if (warned_at_ms_ == 0 || now >= warned_at_ms_ + kWarnAgainMs) {
    warned_at_ms_ = now;
    spdlog::warn(
        "the records of {} took a quarter of the free disk space within a day; more are "
        "accepted the next day. If they are needed at once, enlarge the disk and restart",
        institution_name(services_.state(), from));
  }
  return false;
}

/// Checks a delivery when its last part arrives.
void DeliveryReceiver::on_part(const InstitutionId& from, DeliveryPart part) {
  task_.wake_at(services_.clock() + kDeliveryStepMs);
  const GrantId grant = part.grant;
  if (is_early(grant, from)) {
    std::vector<DeliveryPart>& parts = early_[from];
    if (parts.size() < kEarlyPartsMax && part.bytes.size() <= kEarlyBytesMax)
      parts.push_back(std::move(part));
    return;
  }
  if (accepted_.contains(grant)) return confirm(accepted_.at(grant));
  if (arrived_.contains(grant)) return;
  std::optional<Bytes> whole;
  {
    const std::lock_guard lock(mutex_);
    if (finished_.contains(grant)) return;
    // A grant that is not executed here yet is unknown. Its delivery is sent again.
    if (!incoming_.contains(from, grant) && !(is_expected(grant, from) && has_room(from))) return;
    whole = incoming_.add(from, std::move(part), steady_ms());
  }
  if (whole) accept(from, grant, *whole);
}

/// Those that are still early come back into the list, until their grant ends.
void DeliveryReceiver::take_early_parts() {
  for (auto& [from, parts] : std::exchange(early_, {})) {
    for (DeliveryPart& part : parts) on_part(from, std::move(part));
  }
}

void DeliveryReceiver::on_released(const contracts::Released& event) {
  if (event.reader == services_.self && early_.contains(event.custodian)) take_early_parts();
}

Next DeliveryReceiver::reconcile() {
  take_early_parts();
  const std::lock_guard lock(mutex_);
  incoming_.work(steady_ms());
  if (early_.empty() && incoming_.empty()) return Next::done();
  return Next::retry("a record has not arrived completely", services_.clock() + kDeliveryStepMs);
}

IncomingDeliveries::Progress DeliveryReceiver::progress(const GrantId& grant) const {
  const std::lock_guard lock(mutex_);
  return incoming_.progress(grant);
}

/// Whether the chain has a newer encryption key for this vault: the node was not restarted since
/// `baolian member renew-programs`. Then the record is not wrong, and its delivery comes again.
bool DeliveryReceiver::lacks_new_key() const {
  const auto vault = member_by_id(services_.state(), services_.self, services_.vault_member);
  return vault &&
         vault->member.encryption_key != services_.keys.vault_encryption().present.public_key;
}

void DeliveryReceiver::accept(const InstitutionId& from, const GrantId& grant, const Bytes& bytes) {
  const auto view = grant_view(services_.state(), grant);
  if (!view || view->grant.reader != services_.self ||
      view->grant.phase != contracts::GrantPhase::released) {
    return;  // ended, already received, or not executed yet; it is sent again
  }
  auto delivery = decode<vault::Delivery>(bytes);
  if (!delivery) return;
  auto accepted = gate_.accept(*std::move(delivery), view->facts, services_.trust());
  if (!accepted && accepted.error().code == Errc::cannot_open && lacks_new_key()) {
    spdlog::warn("a record cannot be opened before this node is restarted with its new keys");
    return;
  }
  contracts::RecordsReceive content;
  content.grant = grant;
  content.vault = services_.vault_member;
  if (accepted) {
    shares_.add(from, bytes.size());
    content.commitment = view->facts.commitment;
    content.result = contracts::ReceiveResult::ok;
    arrived_.try_emplace(grant, *std::move(accepted), content);
    if (arrived_.size() < kArrivedMax && bytes.size() < kArrivedBytesMax) return storing_.wake();
    store_arrived();
  } else if (accepted.error().code == Errc::bad_commitment ||
             accepted.error().code == Errc::cannot_open ||
             accepted.error().code == Errc::wrong_record_version) {
    content.result = contracts::ReceiveResult::mismatch;
    confirm(content);
  }  // any other is an error of this node or of the proof, not of the record
}

/// After an error the custodians send their records again.
Next DeliveryReceiver::store_arrived() {
  std::vector<vault::SealedRecord> records;
  std::vector<contracts::RecordsReceive> receipts;
  for (auto& [record, receipt] : std::views::values(arrived_)) {
    // An erasure may have ended the grant meanwhile.
    const auto grant = contracts::find_grant(services_.state(), receipt.grant);
    if (!grant || grant->phase != contracts::GrantPhase::released) continue;
    records.push_back(std::move(record));
    receipts.push_back(receipt);
  }
  arrived_.clear();
  if (const auto stored = services_.records.put_received(records); !stored) {
    spdlog::error("received records cannot be stored: {}", stored.error().context);
    return Next::done();
  }
  for (const contracts::RecordsReceive& one : receipts) confirm(one);
  return Next::done();
}

/// No retry here: the custodian sends the delivery, or its first part, again until it is confirmed.
void DeliveryReceiver::confirm(contracts::RecordsReceive content) {
  const GrantId& grant = content.grant;
  if (accepted_.size() >= kFinishedMax) accepted_.clear();
  accepted_[grant] = content;
  IdempotentSubmission step{"receive", contracts::id_cast<Hash>(grant)};
  if (content.result == contracts::ReceiveResult::ok) {
    step.followed_by = reading_with_receipt(services_, grant);
  }
  submit_once(services_, step, content);
}

void DeliveryReceiver::on_received(const contracts::Received& event) {
  if (event.reader != services_.self) return;
  accepted_.erase(event.grant);
  const std::lock_guard lock(mutex_);
  if (finished_.size() >= kFinishedMax) finished_.clear();
  finished_[event.grant] = event.result;
  receipts_.notify();
}

bool DeliveryReceiver::wait_received(const GrantId& grant, std::uint64_t timeout_ms) {
  std::optional<contracts::ReceiveResult> result;
  const auto has_receipt = [&] {
    const std::lock_guard lock(mutex_);
    if (const auto found = finished_.find(grant); found != finished_.end()) result = found->second;
    return result.has_value();
  };
  receipts_.wait_until(has_receipt,
                       std::chrono::steady_clock::now() + std::chrono::milliseconds(timeout_ms));
  return result == contracts::ReceiveResult::ok;
}

}  // namespace baolian::node
