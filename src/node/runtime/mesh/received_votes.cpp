#include "node/runtime/mesh/received_votes.h"

#include <algorithm>
#include <tuple>

#include "consensus/engine.h"
#include "consensus/raft/messages.h"
#include "core/file.h"
#include "crypto/certificate.h"

namespace baolian::node {
namespace {

using consensus::MessageKind;

constexpr std::size_t kRefusedMax = 1000;  ///< a service that starts again and again adds one each

struct VotesFile {
  Version<1> version;
  std::vector<ReceivedVote> votes;
  std::vector<RefusedProcess> refused;

  FIELDS(VotesFile){
      FIELD(votes, at_most(UINT32_MAX), "one for each key that ever voted"),
      FIELD(refused, at_most(kRefusedMax), "processes whose votes are ignored, the oldest first"),
  };
};

/// Order in which votes of one validator are sent, as far as the message shows it.
auto order_of(const net::VotePosition& vote) {
  return std::tuple(vote.epoch, vote.height, vote.view);
}

}  // namespace

std::optional<net::VotePosition> vote_position(BytesView message) {
  const auto envelope = decode<consensus::Envelope>(message);
  if (!envelope) return {};
  if (envelope->kind == MessageKind::prepare || envelope->kind == MessageKind::commit) {
    const auto vote = decode<crypto::Vote>(envelope->body);
    if (vote) return net::VotePosition{envelope->epoch, vote->view, vote->height};
  } else if (envelope->kind == MessageKind::exec) {
    const auto vote = decode<crypto::ExecVote>(envelope->body);
    if (vote) return net::VotePosition{envelope->epoch, {}, vote->height};
  } else if (envelope->kind == MessageKind::vote_reply) {
    const auto reply = decode<consensus::raft::VoteReply>(envelope->body);
    const bool is_vote = reply && reply->granted && !reply->pre_vote;
    if (is_vote) return net::VotePosition{envelope->epoch, reply->term, {}};
  }
  return {};
}

bool lacks_vote(const net::VotePosition& before, const net::VotePosition& now) {
  if (now.epoch != before.epoch) return now.epoch < before.epoch;
  return now.view < before.view || now.height < before.height;
}

Result<std::unique_ptr<ReceivedVotes>> ReceivedVotes::open(std::string path) {
  std::unique_ptr<ReceivedVotes> out(new ReceivedVotes(std::move(path)));
  const auto bytes = files::read_file(out->path_);
  if (!bytes && bytes.error().code == Errc::not_found) return out;  // first start
  if (!bytes) return bytes.error();
  TRY(VotesFile file, decode<VotesFile>(*bytes));
  for (ReceivedVote& vote : file.votes) out->votes_.emplace(vote.key, std::move(vote));
  out->refused_.assign(file.refused.begin(), file.refused.end());
  return out;
}

void ReceivedVotes::note(const PublicKey& from, BytesView message) {
  const auto position = vote_position(message);
  if (!position) return;
  const std::lock_guard lock(mutex_);
  ReceivedVote& known = votes_[from];
  known.key = from;
  if (position->epoch < known.newest.epoch) return;
  if (position->epoch > known.newest.epoch) known.newest = {position->epoch, {}, {}};
  known.newest.view = std::max(known.newest.view, position->view);
  known.newest.height = std::max(known.newest.height, position->height);
  is_changed_ = true;
  // Raft's replies have no signature, so they prove nothing.
  const bool is_signed = position->height.value > 0 && message.size() <= kVoteBytesMax;
  const auto proven = vote_position(known.message);
  if (is_signed && (!proven || order_of(*proven) <= order_of(*position))) {
    known.message.assign(message.begin(), message.end());
  }
}

ReceivedVote ReceivedVotes::newest(const PublicKey& of) const {
  const std::lock_guard lock(mutex_);
  const auto known = votes_.find(of);
  return known == votes_.end() ? ReceivedVote{of, {}, {}} : known->second;
}

Result<void> ReceivedVotes::save() {
  const std::lock_guard saving(saving_);
  VotesFile file;
  {
    const std::lock_guard lock(mutex_);
    if (!std::exchange(is_changed_, false)) return ok();
    for (const auto& [key, vote] : votes_) file.votes.push_back(vote);
    file.refused.assign(refused_.begin(), refused_.end());
  }
  auto written = files::replace_file(path_, encode(file));
  if (!written) {
    const std::lock_guard lock(mutex_);
    is_changed_ = true;
  }
  return written;
}

Result<void> ReceivedVotes::refuse(const RefusedProcess& process) {
  {
    const std::lock_guard lock(mutex_);
    if (!std::ranges::contains(refused_, process)) {
      if (refused_.size() == kRefusedMax) refused_.pop_front();
      refused_.push_back(process);
      is_changed_ = true;
    }
  }
  return save();  // also writes a refusal that could not be written before
}

bool ReceivedVotes::is_refused(const RefusedProcess& process) const {
  const std::lock_guard lock(mutex_);
  return std::ranges::contains(refused_, process);
}

}  // namespace baolian::node
