/// The normal case: proposals and votes (N1-N4, N8, N9).
#include <algorithm>

#include "consensus/pbft/engine.h"
#include "core/seeded_bug.h"

namespace baolian::consensus::pbft {
namespace {

/// The first bodies, up to `bytes_max` bytes. They travel with the proposal, because receivers may
/// lack them.
std::vector<SharedBytes> inline_part(const std::vector<SharedBytes>& bodies,
                                     std::size_t bytes_max) {
  std::vector<SharedBytes> out;
  std::size_t size = 0;
  for (const SharedBytes& body : bodies) {
    size += body->size();
    if (size > bytes_max) break;
    out.push_back(body);
  }
  return out;
}

}  // namespace

// ------------------------------------------------------------------ the primary

CheckResult PbftEngine::on_propose(ProposeInput& input) {
  if (!at_.active) return CheckResult::reject(RejectReason::inactive);
  if (!is_primary()) return CheckResult::reject(RejectReason::not_primary);
  if (!can_propose()) return CheckResult::reject(RejectReason::outside_window);
  if (input.transactions.size() > kBatchTransactionsMax ||
      input.transactions.size() != input.bodies.size() ||
      total_size_bytes(input.bodies) > kBatchBodyBytesMax) {
    return CheckResult::reject(RejectReason::bad_content);
  }
  const Height height = std::max({proposed_, at_.certified, at_.delivered, new_view_max_}).next();
  Batch batch;
  batch.epoch = config_.epoch.epoch;
  batch.height = height;
  batch.origin_view = at_.view;
  batch.proposer = config_.self;
  batch.proposed_at = input.proposed_at;
  batch.transactions = std::move(input.transactions);
  auto bytes = std::make_shared<const Bytes>(encode(batch));
  const crypto::Vote vote{at_.view, height, batch_digest(*bytes)};

  Slot& slot = slots_.at_or_new(height);
  // Only the primary proposes in its view, so this slot has no proposal yet.
  ASSERT(!slot.proposal.has_value() && slot.own_prepare.bytes == nullptr);
  proposed_ = height;
  note_seen(height);
  slot.proposed_at = patience_.request_clock();
  Proposal proposal{vote, {}, Proposal::State::waiting_for_bodies};
  proposal.signature =
      config_.signer->sign_object(crypto::ObjectType::pre_prepare, config_.chain_id,
                                  config_.epoch.epoch, crypto::digest(encode(vote)));
  slot.proposal = proposal;
  Content& content = slot.content_or_new(vote.digest);
  add_batch(slot, content, std::move(bytes), std::move(batch.transactions), config_.self);
  content.bodies = std::move(input.bodies);
  content.complete = true;
  // The PRE-PREPARE leaves with the own PREPARE, when PP_ACCEPT is durable. A primary that crashes
  // earlier could otherwise propose another batch for the same view and height.
  Bytes body = encode_pre_prepare(vote, content.batch,
                                  inline_part(content.bodies, config_.inline_body_bytes_max));
  accept(slot, content,
         Send{std::nullopt, MessageClass::proposal,
              make_message(MessageKind::pre_prepare, std::move(body), proposal.signature)});
  return CheckResult::accept();
}

// ------------------------------------------------------------------ N1: accepting a proposal

CheckResult PbftEngine::on_pre_prepare(const Verified& message) {
  const Envelope& envelope = message.envelope();
  if (!is_validator()) return CheckResult::reject(RejectReason::not_wanted);
  Decoder head(BytesView(envelope.body).first(kVoteBytes));
  crypto::Vote vote;
  ASSERT(head.value(vote).has_value());  // read_envelope() checked the size
  const CheckResult wanted = judge_proposal(vote, envelope.sender);
  if (!wanted.accepted) return wanted;
  Slot& slot = slots_.at_or_new(vote.height);
  const CheckResult free = judge_slot(slot, vote, envelope);
  if (!free.accepted) return free;
  Result<PrePrepare> decoded = decode<PrePrepare>(envelope.body);
  if (!decoded.has_value()) return malformed(message.from(), decoded.error());
  Batch batch;
  const CheckResult sound = judge_batch(vote, envelope.sender, decoded->batch, batch);
  if (!sound.accepted) {
    // The proposal is judged once, when it first arrives (B3). Later copies change nothing.
    if (sound.reason == RejectReason::bad_time) {
      slot.refused = vote.digest;  // a stale timestamp does not prove that the primary is faulty
    } else {
      changing_.invalid = SuspectReason::invalid_proposal;
    }
    return sound;
  }
  slot.proposal = Proposal{vote, envelope.signature, Proposal::State::waiting_for_bodies};
  slot.proposed_at = patience_.request_clock();
  changing_.heartbeat_at = patience_.clock();
  note_seen(vote.height);
  Content& content = slot.content_or_new(vote.digest);
  if (content.complete) {
    on_content(slot, vote.digest);
    return CheckResult::accept();
  }
  add_batch(slot, content, std::make_shared<const Bytes>(std::move(decoded->batch)),
            std::move(batch.transactions), message.from());
  if (seeded_bug(Bug::prepare_without_bodies)) {
    const OwnMessage early =
        sign_message(MessageKind::prepare, crypto::ObjectType::prepare, encode(vote));
    send(std::nullopt, MessageClass::vote, early.bytes);
  }
  need_bodies(slot, content, share_all(std::move(decoded->inline_bodies)));
  return CheckResult::accept();
}

/// The checks of a PRE-PREPARE that need only its Vote.
CheckResult PbftEngine::judge_proposal(const crypto::Vote& vote, ValidatorIndex sender) const {
  if (vote.view < at_.view) return CheckResult::reject(RejectReason::stale_view);
  if (vote.view > at_.view) return CheckResult::reject(RejectReason::future_view);
  if (!at_.active) return CheckResult::reject(RejectReason::inactive);
  if ((sender != primary_of(vote.view) && !seeded_bug(Bug::accept_from_anyone)) ||
      sender == config_.self) {
    return CheckResult::reject(RejectReason::not_primary);
  }
  const bool is_above = vote.height > high_mark() && !seeded_bug(Bug::accept_above_window);
  if (vote.height <= at_.certified || is_above || vote.height > high_mark() + kLogWindowMax) {
    return CheckResult::reject(RejectReason::outside_window);
  }
  if (vote.height <= new_view_max_) return CheckResult::reject(RejectReason::not_wanted);
  return CheckResult::accept();
}

/// Checks that this replica can still accept this digest for the height.
CheckResult PbftEngine::judge_slot(Slot& slot, const crypto::Vote& vote, const Envelope& envelope) {
  if (slot.proposal.has_value()) {
    if (slot.proposal->vote.digest == vote.digest)
      return CheckResult::reject(RejectReason::duplicate);
    if (seeded_bug(Bug::accept_second_digest)) {
      slot.own_prepare = {};
      return CheckResult::accept();
    }
    keep_evidence(Equivocation{crypto::ObjectType::pre_prepare, envelope.epoch, envelope.sender,
                               encode(slot.proposal->vote), encode(vote), slot.proposal->signature,
                               envelope.signature});
    changing_.invalid = SuspectReason::invalid_proposal;
    return CheckResult::reject(RejectReason::equivocation);
  }
  // A correct primary signs one proposal per view and height. After a refused one, another could
  // only fill the memory with bodies.
  if (slot.refused.has_value()) return CheckResult::reject(RejectReason::duplicate);
  if (slot.is_decided() && slot.decision->digest != vote.digest) {
    return CheckResult::reject(RejectReason::already_decided);
  }
  // The height was executed before a restart and is missing in the log, so its digest is not known.
  if (!slot.is_decided() && vote.height <= at_.executed) {
    return CheckResult::reject(RejectReason::already_decided);
  }
  return CheckResult::accept();
}

/// Checks digest, content and time of a new batch. The result does not depend on the state or the
/// pool (B2).
CheckResult PbftEngine::judge_batch(const crypto::Vote& vote, ValidatorIndex sender,
                                    BytesView bytes, Batch& batch) const {
  if (batch_digest(bytes) != vote.digest && !seeded_bug(Bug::trust_carried_digest)) {
    return CheckResult::reject(RejectReason::bad_digest);
  }
  Result<Batch> decoded = decode<Batch>(bytes);
  if (!decoded.has_value()) return CheckResult::reject(RejectReason::bad_content);
  batch = *std::move(decoded);
  if (batch.epoch != config_.epoch.epoch || batch.height != vote.height ||
      batch.origin_view != vote.view || batch.proposer != sender) {
    return CheckResult::reject(RejectReason::bad_content);
  }
  const std::uint64_t proposed = batch.proposed_at.value;
  const std::uint64_t wall = run_.wall.value;
  const bool ahead = proposed > wall && proposed - wall > config_.drift_max_ms;
  const bool behind = proposed < wall && wall - proposed > config_.proposal_age_max_ms;
  if ((ahead || behind) && !seeded_bug(Bug::proposer_time_unbounded))
    return CheckResult::reject(RejectReason::bad_time);
  return CheckResult::accept();
}

/// N2: batch and bodies of a proposal are complete, so it can be accepted.
void PbftEngine::on_complete_content(Slot& slot, const Hash& digest) {
  const bool waits = slot.proposal.has_value() && slot.proposal->vote.digest == digest &&
                     slot.proposal->state == Proposal::State::waiting_for_bodies;
  const bool may_vote = at_.active && slot.height > at_.certified && slot.height <= high_mark();
  if (waits && may_vote && slot.proposal->vote.view == at_.view) {
    accept(slot, *slot.content(digest), std::nullopt);
  }
}

/// The bodies of a proposal are invalid on every correct replica, so its primary is faulty.
bool PbftEngine::on_impossible_content(Slot& slot, const Hash& digest) {
  if (!slot.proposal.has_value() || slot.proposal->vote.digest != digest) return true;
  // A quorum prepared the proposals of O, so valid bodies exist.
  if (slot.proposal->signature.is_zero()) return false;
  slot.proposal.reset();
  slot.refused = digest;
  if (at_.active) changing_.invalid = SuspectReason::invalid_proposal;
  return true;
}

// ------------------------------------------------------------------ N2: PREPARE

/// Writes PP_ACCEPT with batch and bodies. When it is durable, PREPARE is sent and counted.
void PbftEngine::accept(Slot& slot, const Content& content, std::optional<Send> pre_prepare) {
  ASSERT(slot.proposal.has_value() && slot.proposal->vote.digest == content.digest);
  ASSERT(slot.own_prepare.bytes == nullptr && content.complete && is_validator());
  ASSERT(slot.height > at_.certified && slot.height <= high_mark());
  const crypto::Vote& vote = slot.proposal->vote;
  slot.own_prepare = sign_message(MessageKind::prepare, crypto::ObjectType::prepare, encode(vote));
  slot.proposal->state = Proposal::State::logging;
  slot.voted_view = at_.view;
  if (seeded_bug(Bug::prepare_before_durable)) {
    if (pre_prepare.has_value()) out_.effects->push_back(*pre_prepare);
    send(std::nullopt, MessageClass::vote, slot.own_prepare.bytes);
  }
  stage(RecordType::pp_accept,
        encode_pp_accept(vote, slot.proposal->signature, *slot.own_prepare.bytes, content.batch,
                         content.bodies),
        slot.height,
        [this, height = slot.height, view = vote.view] { on_accept_durable(height, view); });
  slot.content(content.digest)->logged = true;
  if (pre_prepare.has_value()) out_.sends.push_back(*std::move(pre_prepare));
  out_.sends.push_back(Send{std::nullopt, MessageClass::vote, slot.own_prepare.bytes});
}

void PbftEngine::on_accept_durable(Height height, View view) {
  Slot* slot = slots_.find(height);
  if (slot == nullptr || slot->own_prepare.bytes == nullptr || view != at_.view) return;
  ASSERT(slot->proposal.has_value() && slot->proposal->vote.view == view);
  slot->proposal->state = Proposal::State::durable;
  count_own(slot->own_prepare, slot->prepares[0], slot->proposal->vote.digest, view, height);
  check_prepared(*slot);
}

// ------------------------------------------------------------------ votes

/// The checks of a vote that do not depend on its signer. COMMITs count until the height is
/// executed (N4), PREPAREs only for heights on which this replica may still vote.
CheckResult PbftEngine::judge_vote(MessageKind kind, const crypto::Vote& vote) const {
  if (!is_validator()) return CheckResult::reject(RejectReason::not_wanted);
  if (vote.view < at_.view) return CheckResult::reject(RejectReason::stale_view);
  if (vote.view > at_.view.next()) return CheckResult::reject(RejectReason::future_view);
  const Height low = kind == MessageKind::prepare ? at_.certified : low_mark();
  const bool forgotten = vote.height <= at_.certified && vote.height > at_.executed + keep_ahead();
  if (vote.height <= low || vote.height > high_mark() || forgotten) {
    return CheckResult::reject(RejectReason::outside_window);
  }
  return CheckResult::accept();
}

/// The index of the vote table for this view: 0 for the current view, 1 for the next.
std::size_t PbftEngine::table_of(View view) const {
  return view == at_.view || seeded_bug(Bug::mix_votes_of_views) ? 0 : 1;
}

CheckResult PbftEngine::on_vote(const Verified& message) {
  const Envelope& envelope = message.envelope();
  const Result<crypto::Vote> decoded = decode<crypto::Vote>(envelope.body);
  if (!decoded.has_value()) return malformed(message.from(), decoded.error());
  const crypto::Vote& vote = *decoded;
  const CheckResult wanted = judge_vote(envelope.kind, vote);
  if (!wanted.accepted) return wanted;
  const bool is_prepare = envelope.kind == MessageKind::prepare;
  Slot& slot = slots_.at_or_new(vote.height);
  const std::size_t table = table_of(vote.view);
  VoteTable& votes = is_prepare ? slot.prepares[table] : slot.commits[table];
  const auto type = is_prepare ? crypto::ObjectType::prepare : crypto::ObjectType::commit;
  const CheckResult stored = store_vote(votes, envelope, type, vote.digest, encode(vote));
  if (!stored.accepted) return stored;
  if (is_prepare) {
    check_prepared(slot);
  } else {
    check_committed(slot);
  }
  return stored;
}

// ------------------------------------------------------------------ cheap checks (M2)

bool PbftEngine::wants_message(const Envelope& envelope) const {
  if (envelope.kind == MessageKind::pre_prepare) return wants_pre_prepare(envelope);
  if (envelope.kind == MessageKind::prepare || envelope.kind == MessageKind::commit) {
    return wants_vote(envelope);
  }
  return true;
}

/// A PRE-PREPARE with another digest than the accepted one is wanted, because it proves that the
/// primary contradicts itself (N8).
bool PbftEngine::wants_pre_prepare(const Envelope& envelope) const {
  if (!is_validator()) return false;
  Decoder head(BytesView(envelope.body).first(kVoteBytes));
  crypto::Vote vote;
  ASSERT(head.value(vote).has_value());  // read_envelope() checked the size
  if (!judge_proposal(vote, envelope.sender).accepted) return false;
  const Slot* slot = slots_.find(vote.height);
  return slot == nullptr || !slot->proposal.has_value() ||
         slot->proposal->vote.digest != vote.digest;
}

bool PbftEngine::wants_vote(const Envelope& envelope) const {
  const Result<crypto::Vote> vote = decode<crypto::Vote>(envelope.body);
  if (!vote.has_value()) return true;  // on_vote() bans the sender if the signature is valid
  if (!judge_vote(envelope.kind, *vote).accepted) return false;
  const Slot* slot = slots_.find(vote->height);
  if (slot == nullptr) return true;
  const auto& tables = envelope.kind == MessageKind::prepare ? slot->prepares : slot->commits;
  return tables[table_of(vote->view)].needs(envelope.sender, vote->digest, quorum_);
}

/// N3: writes PREPARED and sends COMMIT when Q validators have sent PREPARE for the accepted digest
/// and the own PP_ACCEPT is durable.
void PbftEngine::check_prepared(Slot& slot) {
  if (!at_.active || !slot.proposal.has_value()) return;
  const Proposal& proposal = *slot.proposal;
  if (proposal.state != Proposal::State::durable || proposal.vote.view != at_.view) return;
  if (slot.own_commit.bytes != nullptr) return;
  if (slot.height <= at_.certified || slot.height > high_mark()) return;
  const std::size_t needed = seeded_bug(Bug::commit_on_weak_prepare) ? weak_quorum() : quorum_;
  if (slot.prepares[0].count(proposal.vote.digest) < needed) return;
  crypto::VoteCertificate certificate;
  certificate.epoch = config_.epoch.epoch;
  certificate.vote = proposal.vote;
  certificate.signatures = slot.prepares[0].certificate(proposal.vote.digest, needed);
  slot.own_commit =
      sign_message(MessageKind::commit, crypto::ObjectType::commit, encode(proposal.vote));
  Prepared record;
  record.certificate = certificate;
  record.commit = *slot.own_commit.bytes;
  if (seeded_bug(Bug::commit_before_durable)) {
    send(std::nullopt, MessageClass::vote, slot.own_commit.bytes);
  }
  if (!slot.prepared.has_value() || !seeded_bug(Bug::keep_first_prepared)) {
    slot.prepared = certificate;
  }
  stage(RecordType::prepared, encode(record), slot.height,
        [this, height = slot.height, view = at_.view] { on_prepared_durable(height, view); });
  out_.sends.push_back(Send{std::nullopt, MessageClass::vote, slot.own_commit.bytes});
  if (seeded_bug(Bug::execute_on_prepared)) {
    const Hash digest = certificate.vote.digest;
    decide(slot, digest, std::move(certificate));
  }
}

void PbftEngine::on_prepared_durable(Height height, View view) {
  Slot* slot = slots_.find(height);
  if (slot == nullptr || slot->own_commit.bytes == nullptr || view != at_.view) return;
  ASSERT(slot->is_prepared_in(view));
  count_own(slot->own_commit, slot->commits[0], slot->prepared->vote.digest, view, height);
  check_committed(*slot);
}

/// N4: decides the height if Q COMMITs have the same view and digest.
void PbftEngine::check_committed(Slot& slot) {
  for (std::size_t table = 0; table < slot.commits.size(); ++table) {
    const std::optional<Hash> digest = slot.commits[table].digest_with(quorum_);
    if (!digest.has_value()) continue;
    if (slot.is_decided() && slot.decision->digest == *digest) continue;
    crypto::VoteCertificate certificate;
    certificate.epoch = config_.epoch.epoch;
    certificate.vote = {at_.view + table, slot.height, *digest};
    certificate.signatures = slot.commits[table].certificate(*digest, quorum_);
    if (!at_.active) probes_.hit(CoverageCounter::commit_in_view_change);
    decide(slot, *digest, std::move(certificate));
    return;
  }
}

/// Writes COMMITTED, with batch and bodies unless the log already has them.
Decision::State PbftEngine::log_votes(Slot& slot, Content& content) {
  ASSERT(slot.decision->certificate.has_value());
  const std::vector<SharedBytes> none;
  stage(RecordType::committed,
        encode_committed(*slot.decision->certificate, content.logged ? nullptr : content.batch,
                         content.logged ? none : content.bodies),
        slot.height, [this, height = slot.height] { on_decision_durable(height, nullptr); });
  content.logged = true;
  return Decision::State::logged;
}

}  // namespace baolian::consensus::pbft
