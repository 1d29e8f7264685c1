/// Decisions, execution in order, certificates by EXEC, and the end of an epoch (N4-N7, E3).
#include <string>

#include "consensus/replica/replica_engine.h"

namespace baolian::consensus {

// ------------------------------------------------------------------ decisions (N4)

void ReplicaEngine::decide(Slot& slot, const Hash& digest,
                           std::optional<crypto::VoteCertificate> certificate) {
  if (slot.is_decided() && slot.decision->digest != digest) {
    return stop(Stop::Kind::halt, "height " + std::to_string(slot.height.value) +
                                      " is decided with two digests: more than F validators are "
                                      "faulty");
  }
  note_seen(slot.height);
  if (!slot.is_decided()) slot.decision = Decision{digest, std::nullopt, Decision::State::known};
  if (!slot.decision->certificate.has_value()) slot.decision->certificate = std::move(certificate);
  const Content* content = slot.content(digest);
  if (content != nullptr && content->complete) log_decision(slot);
}

/// Writes the record of a decision when its batch and bodies are complete: BLOCK for a fetched
/// block, otherwise the record of the protocol.
void ReplicaEngine::log_decision(Slot& slot) {
  ASSERT(slot.is_decided());
  if (slot.decision->state != Decision::State::known) return;
  Content& content = *slot.content(slot.decision->digest);
  ASSERT(content.complete);
  const Height height = slot.height;
  if (slot.synced.has_value()) {
    const SyncedBlock& block = *slot.synced;
    auto certified = std::make_shared<CertifiedHeader>();
    certified->certificate = block.certificate;
    certified->header = block.later_headers.empty() ? block.header : block.later_headers.back();
    if (block.later_headers.empty()) slot.execution.certificate = certified;
    stage(RecordType::block,
          encode_block(block.header, block.certificate, content.batch, content.bodies,
                       block.later_headers),
          height, [this, height, certified] { on_decision_durable(height, certified); });
    content.logged = true;
    slot.decision->state = Decision::State::logged;
  } else {
    slot.decision->state = log_votes(slot, content);
  }
  deliver();
}

/// The record of a decision is durable: EXEC may be sent, and the certificate of a fetched block
/// counts.
void ReplicaEngine::on_decision_durable(Height height, const SharedCertificate& certificate) {
  Slot* slot = slots_.find(height);
  if (slot != nullptr && slot->is_decided_at_least(Decision::State::logged)) {
    slot->decision->state = Decision::State::durable;
  }
  if (certificate != nullptr) advance_certified(certificate);
  slot = slots_.find(height);  // advance_certified() may have removed the slot
  if (slot != nullptr && !run_.stopped) send_exec(*slot);
  deliver();
}

// ------------------------------------------------------------------ execution (N5, N6)

/// Hands decided heights to execution, strictly in order and each once. Consensus and catching up
/// share this queue (N5).
void ReplicaEngine::deliver() {
  while (!run_.stopped && at_.delivered < at_.executed + keep_ahead()) {
    Slot* slot = slots_.find(at_.delivered.next());
    if (slot == nullptr || !slot->is_decided_at_least(executable_from())) return;
    const Content* content = slot->content(slot->decision->digest);
    ASSERT(content != nullptr && content->complete);
    at_.delivered = slot->height;
    Commit commit{slot->height, content->digest, content->batch, content->bodies, std::nullopt};
    if (slot->execution.certificate != nullptr) {
      commit.certificate = slot->execution.certificate->certificate;
    }
    out_.effects->push_back(std::move(commit));
  }
}

CheckResult ReplicaEngine::on_applied(AppliedInput& input) {
  if (input.height <= at_.executed) return CheckResult::reject(RejectReason::duplicate);
  if (input.height != at_.executed.next() || input.height > at_.delivered) {
    return CheckResult::reject(RejectReason::not_wanted);
  }
  Slot& slot = slots_.at_or_new(input.height);
  // After a restart the log may contain an EXEC for this height. Executing the height again must
  // give the same header.
  if (slot.execution.header_hash.has_value() && slot.execution.header_hash != input.header_hash) {
    stop(Stop::Kind::diverged, "height " + std::to_string(input.height.value) +
                                   " was executed again with another header than the signed one");
    return CheckResult::reject(RejectReason::stopped);
  }
  at_.executed = input.height;
  at_.executed_hash = input.header_hash;
  at_.change_known = std::max(at_.change_known, input.height);
  if (input.next_epoch.has_value()) {
    // The block of an emergency plan is the last one of its epoch.
    ASSERT(input.next_epoch->first_height == input.height + config_.epoch.log_window + 1 ||
           input.next_epoch->first_height == input.height.next());
    ending_.next = std::move(input.next_epoch);
    const Height last{ending_.next->first_height.value - 1};
    ending_.last_height = std::min(last, ending_.last_height.value_or(last));
  }
  on_executed();
  slot.execution.header_hash = input.header_hash;
  slot.execution.header = std::move(input.header);
  if (!agrees_with_certificate(slot)) return CheckResult::reject(RejectReason::stopped);
  if (newest_certificate_ != nullptr && slot.height == at_.certified) {
    // The certificate may have arrived when this height was too far ahead to have a slot, or with a
    // block that is not durable yet.
    if (slot.execution.certificate == nullptr) slot.execution.certificate = newest_certificate_;
    slot.execution.certificate_durable = true;
    if (newest_certificate_->header.empty()) {
      auto complete = std::make_shared<CertifiedHeader>(*newest_certificate_);
      complete->header = slot.execution.header;
      newest_certificate_ = std::move(complete);
    }
  }
  send_exec(slot);
  announce(slot);
  prune();
  deliver();
  return CheckResult::accept();
}

/// N6: writes EXEC_SENT and then sends EXEC, only above h and only after the decision's record. A
/// fetched block needs no EXEC once its record is durable.
void ReplicaEngine::send_exec(Slot& slot) {
  if (!is_validator()) return;
  if (slot.height <= at_.certified || slot.height > high_mark()) return;
  if (!slot.execution.header_hash.has_value() || slot.execution.exec.bytes != nullptr) return;
  if (slot.height > at_.executed) return;
  if (!slot.is_decided_at_least(slot.synced ? Decision::State::durable : Decision::State::logged))
    return;
  const crypto::ExecVote vote{slot.height, *slot.execution.header_hash};
  slot.execution.exec = sign_message(MessageKind::exec, crypto::ObjectType::exec, encode(vote));
  ExecSent record;
  record.vote = vote;
  record.message = *slot.execution.exec.bytes;
  stage(RecordType::exec_sent, encode(record), slot.height, [this, vote, view = at_.view] {
    Slot* sent = slots_.find(vote.height);
    if (sent == nullptr || sent->execution.exec.bytes == nullptr) return;
    count_own(sent->execution.exec, sent->execs, vote.header_hash, view, vote.height);
    check_exec_certificate(*sent);
  });
  out_.sends.push_back(Send{std::nullopt, MessageClass::vote, slot.execution.exec.bytes});
}

// ------------------------------------------------------------------ certificates (N6, N7)

CheckResult ReplicaEngine::judge_exec(const crypto::ExecVote& vote) const {
  if (!is_validator()) return CheckResult::reject(RejectReason::not_wanted);
  if (vote.height <= at_.certified || vote.height > high_mark()) {
    return CheckResult::reject(RejectReason::outside_window);
  }
  return CheckResult::accept();
}

bool ReplicaEngine::wants_exec(const Envelope& envelope) const {
  const Result<crypto::ExecVote> vote = decode<crypto::ExecVote>(envelope.body);
  if (!vote.has_value()) return true;  // on_exec() bans the sender if the signature is valid
  if (!judge_exec(*vote).accepted) return false;
  const Slot* slot = slots_.find(vote->height);
  return slot == nullptr || slot->execs.needs(envelope.sender, vote->header_hash, quorum_);
}

CheckResult ReplicaEngine::on_exec(const Verified& message) {
  const Envelope& envelope = message.envelope();
  const Result<crypto::ExecVote> decoded = decode<crypto::ExecVote>(envelope.body);
  if (!decoded.has_value()) return malformed(message.from(), decoded.error());
  const CheckResult wanted = judge_exec(*decoded);
  if (!wanted.accepted) return wanted;
  Slot& slot = slots_.at_or_new(decoded->height);
  const CheckResult stored = store_vote(slot.execs, envelope, crypto::ObjectType::exec,
                                        decoded->header_hash, encode(*decoded));
  if (stored.accepted) check_exec_certificate(slot);
  return stored;
}

void ReplicaEngine::check_exec_certificate(Slot& slot) {
  if (slot.execution.certificate != nullptr) return;
  const std::size_t needed = seeded_bug(Bug::exec_certificate_weak) ? weak_quorum() : quorum_;
  const std::optional<Hash> hash = slot.execs.digest_with(needed);
  if (!hash.has_value()) return;
  auto certified = std::make_shared<CertifiedHeader>();
  certified->certificate.epoch = config_.epoch.epoch;
  certified->certificate.vote = {slot.height, *hash};
  certified->certificate.signatures = slot.execs.certificate(*hash, needed);
  if (slot.height <= at_.executed) certified->header = slot.execution.header;
  slot.execution.certified_hash = *hash;
  slot.execution.certificate = certified;
  if (!agrees_with_certificate(slot)) return;
  take_certificate(std::move(certified));
}

/// Writes EXECCERT for a valid certificate. h moves when the record is durable.
void ReplicaEngine::take_certificate(SharedCertificate certificate) {
  const Height height = certificate->certificate.vote.height;
  at_.certifying = std::max(at_.certifying, height);
  note_seen(height);
  const ExecCert record{certificate->header, certificate->certificate};
  if (seeded_bug(Bug::h_before_durable)) advance_certified(certificate);
  stage(RecordType::exec_cert, encode(record), height,
        [this, certificate = std::move(certificate)] { advance_certified(certificate); });
}

/// N7: stops the replica if its own header differs from the certified one.
bool ReplicaEngine::agrees_with_certificate(const Slot& slot) {
  const Execution& execution = slot.execution;
  const bool known = execution.header_hash.has_value() && slot.height <= at_.executed;
  if (!known) return true;
  bool agrees = true;
  if (execution.certified_hash.has_value())
    agrees = execution.certified_hash == execution.header_hash;
  if (newest_certificate_ != nullptr &&
      newest_certificate_->certificate.vote.height == slot.height) {
    agrees = agrees && newest_certificate_->certificate.vote.header_hash == *execution.header_hash;
  }
  if (!agrees) {
    stop(Stop::Kind::diverged, "the header of height " + std::to_string(slot.height.value) +
                                   " differs from the one that a quorum signed");
  }
  return agrees;
}

/// A certificate is durable: h and the window move, and clients get their acknowledgement.
void ReplicaEngine::advance_certified(const SharedCertificate& certificate) {
  const Height height = certificate->certificate.vote.height;
  const bool is_near = height > low_mark() && height <= at_.executed + keep_ahead();
  if (Slot* slot = is_near ? &slots_.at_or_new(height) : slots_.find(height)) {
    slot->execution.certified_hash = certificate->certificate.vote.header_hash;
    if (slot->execution.certificate == nullptr) slot->execution.certificate = certificate;
    slot->execution.certificate_durable = true;
    if (!agrees_with_certificate(*slot)) return;
    announce(*slot);
  } else if (height <= at_.executed) {
    // The height was executed before its BLOCK record was durable. Its slot is gone, but the store
    // still needs the certificate.
    out_.effects->push_back(Certified{certificate->certificate});
  }
  if (height <= at_.certified) return;
  const Height from = at_.certified;
  at_.certified = height;
  if (!certificate->header.empty()) note_certified_header(certificate->header);
  newest_certificate_ = certificate;
  note_seen(height);
  if (height > at_.executed) probes_.hit(CoverageCounter::certified_above_executed);
  on_certified(from);
  prune();
}

/// Emits Certified once, when the height is executed and its certificate is durable.
void ReplicaEngine::announce(Slot& slot) {
  Execution& execution = slot.execution;
  if (slot.height > at_.executed || execution.announced) return;
  if (execution.certificate == nullptr || !execution.certificate_durable) return;
  execution.announced = true;
  out_.effects->push_back(Certified{execution.certificate->certificate});
}

// ------------------------------------------------------------------ the end of an epoch (E3)

/// A certified header tells whether a change of validators is pending.
void ReplicaEngine::note_certified_header(BytesView header) {
  const Result<HeaderFacts> facts = read_header_(header);
  if (!facts.has_value()) return;
  at_.change_known = std::max(at_.change_known, facts->height);
  // An emergency plan can end the epoch earlier than older headers say (E1).
  const Height last = facts->epoch_last_height;
  if (last.value != 0) ending_.last_height = std::min(last, ending_.last_height.value_or(last));
}

/// The window moved up from `from`. Sends EXEC for heights that were executed while they were above
/// it.
void ReplicaEngine::window_moved(Height from) {
  for (auto& [height, slot] : slots_) {
    if (height > from && height <= high_mark()) send_exec(slot);
  }
  on_window_moved(from);
}

/// Emits EpochEnded when this replica has executed and certified the last height of the epoch.
void ReplicaEngine::end_epoch_if_due() {
  if (ending_.announced || !ending_.next.has_value()) return;
  const Height last = *ending_.last_height;
  if (at_.executed < last || at_.certified < last) return;
  ASSERT(at_.executed == last && at_.certified == last && newest_certificate_ != nullptr);
  ending_.announced = true;
  probes_.hit(CoverageCounter::epoch_ended);
  out_.effects->push_back(EpochEnded{
      EpochStart{*ending_.next, newest_certificate_->header, newest_certificate_->certificate}});
}

}  // namespace baolian::consensus
