#include <array>

#include "contracts/membership/membership.h"
#include "core/clock.h"
#include "ledger/files/state_chunk.h"
#include "ledger/json.h"
#include "node/claims/hospital/discharges/discharge_reporter.h"
#include "node/consortium/administration/status_api.h"
#include "node/persons/pseudonyms/key_warnings.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/base/version.h"
#include "node/runtime/mesh/known_formats.h"
#include "node/runtime/monitoring/monitor.h"
#include "node/runtime/scheduling/reconciler.h"
#include "node/runtime/store/restores.h"
#include "replica/replica.h"

namespace baolian::node {

namespace {

/// Public name of the institution whose node has this key; null if no institution has it.
std::optional<std::string> home_of(const Services& services, const PublicKey& key) {
  const auto home = services.members().home_of(key);
  if (home == nullptr) return std::nullopt;
  return institution_name(services.state(), home->id);
}

/// State of the consensus: fields common to all kinds (view, is_primary) and those of the epoch's
/// kind.
v1::ConsensusStatus consensus_of(const Services& services, const consensus::Status& status) {
  const crypto::EpochRecord epoch =
      services.chain.epoch(status.epoch).value_or(services.members().epoch());
  const bool is_raft = epoch.consensus_kind == crypto::ConsensusKind::raft;
  const crypto::Quorum quorum{epoch.validators.size()};
  std::optional<std::string> leader;  // unknown to observers and during a view change
  if (status.active && status.leader.has_value() && *status.leader < epoch.validators.size()) {
    leader = home_of(services, epoch.validators[*status.leader]);
  }
  return {.consensus = std::string(enum_name(epoch.consensus_kind)),
          .view = status.view.value,
          .term = is_raft ? std::optional(status.view.value) : std::nullopt,
          .leader = std::move(leader),
          .is_primary = status.is_leader,
          .validators = epoch.validators.size(),
          .quorum = quorum.quorum(epoch.consensus_kind),
          .crashed_max = quorum.crashed_max(epoch.consensus_kind),
          .lying_max = quorum.lying_max(epoch.consensus_kind),
          .trust = crypto::trust_words(epoch)};
}

/// CPU time of execution since the start, by stage, in microseconds.
v1::Map<std::uint64_t> executor_us_of(const ledger::StageTimes& times) {
  v1::Map<std::uint64_t> out;
  for (std::size_t i = 0; i < ledger::kStageCount; ++i) {
    const auto stage = static_cast<ledger::Stage>(i);
    out[std::string(enum_name(stage))] = times.spent_ns(stage) / 1'000;
  }
  return out;
}

/// Rare branches that the consensus has taken since the start, with their counts; they show, for
/// example, why views were left.
v1::Map<std::uint64_t> rare_branches_of(const consensus::ProbeCounts& probes) {
  v1::Map<std::uint64_t> out;
  for (std::size_t i = 0; i < static_cast<std::size_t>(consensus::CoverageCounter::kCount); ++i) {
    const auto probe = static_cast<consensus::CoverageCounter>(i);
    if (probes[probe] > 0) out[std::string(enum_name(probe))] = probes[probe];
  }
  return out;
}

/// The snapshot being fetched; null if there is none.
std::optional<v1::TransferStatus> transfer_of(const SnapshotProgress& transfer) {
  if (transfer.height.value == 0) return std::nullopt;
  return v1::TransferStatus{.height = transfer.height,
                            .chunks = transfer.chunks,
                            .chunks_total = ledger::kChunkCount,
                            .fetched_bytes = transfer.bytes,
                            .snapshot_bytes = transfer.bytes_total,
                            .sources = transfer.sources};
}

std::optional<std::string> unless_empty(std::string_view text) {
  return text.empty() ? std::nullopt : std::optional(std::string(text));
}

std::vector<v1::PeerStatus> peers_of(const NodeFacts& facts) {
  std::vector<v1::PeerStatus> out;
  for (const PeerFacts& peer : facts.peers) {
    out.push_back({.name = peer.name,
                   .connected = peer.is_connected,
                   .answers = peer.is_reachable(),
                   .validator = peer.votes,
                   .needed_as = unless_empty(peer.needed_as()),
                   .no_vote_because = no_vote_because(facts, peer),
                   .address = peer.address,
                   .route = std::string(enum_name(peer.route)),
                   .relay = unless_empty(peer.relay),
                   .height = peer.height,
                   .clock_difference_ms = peer.clock_ms,
                   .version = unless_empty(peer.version),
                   .problem = peer.problem});
  }
  return out;
}

std::vector<v1::ShownController> controllers_of(const Reconciler& reconciler) {
  std::vector<v1::ShownController> out;
  for (const ControllerStatus& one : reconciler.status()) {
    out.push_back({.name = one.name,
                   .waiting = one.waiting,
                   .since_ms = one.since,
                   .waits_for = one.waits_for,
                   .errors = one.errors,
                   .last_error = one.last_error,
                   .last_error_ms = one.last_error_at});
  }
  return out;
}

/// The machine on which the node runs, and whether the node is ready.
v1::MachineStatus machine_of(const NodeFacts& facts) {
  constexpr std::array<const char*, 3> kLevels = {"enough", "low", "full"};
  const Health health = judge(facts);
  return {.ready = health.is_ready,
          .reason = std::string(health.reason),
          .message = health.message,
          .what_to_do = std::string(health.what_to_do),
          .version = std::string(version_number()),
          .commit = std::string(commit_id()),
          .time_ms = wall_clock(),
          .clock_error_ms = own_clock_error_ms(facts),
          .validators_reachable = reachable_validators(facts),
          .validators_voting = voting_validators(facts),
          .reserve = reserve(facts),
          .has_leader = knows_leader(facts),
          .evaluators = facts.evaluators.places,
          .evaluators_answering = facts.evaluators.answering,
          .evaluators_missing = facts.evaluators.missing,
          .no_vote_because = no_vote_because(facts),
          .blocks_behind = heights_behind(facts),
          .disk = {.state = kLevels.at(static_cast<std::size_t>(facts.disk.level)),
                   .path = facts.disk.path,
                   .free_bytes = facts.disk.space.free_bytes,
                   .size_bytes = facts.disk.space.size_bytes,
                   .free_files = facts.disk.space.free_files,
                   .size_files = facts.disk.space.size_files},
          .certificate_expires_ms =
              facts.certificate ? std::optional(facts.certificate->last) : std::nullopt};
}

/// Returns a text, because an error can quote bytes of another node or an outside program that are
/// not UTF-8.
Result<std::string> show_status(const ApiCall& call, const v1::NoInputs&) {
  const Replica::Status replica = call.node.replica.status();
  const NodeFacts facts = call.node.monitor.facts();
  const consensus::Status& status = replica.consensus;
  const auto header = call.services.chain.header(call.services.chain.height());
  std::vector<std::string> warnings;
  if (!call.services.pseudonyms.are_evaluated()) {
    warnings.emplace_back(
        "subject ids are of scheme 0: anyone who has a key file can derive pseudonyms of that "
        "audience");
  }
  if (facts.is_stopped) warnings.emplace_back("this node has stopped voting; see its log");
  warnings.append_range(call.services.submitter.warnings());
  warnings.append_range(old_key_warnings(call.services));
  warnings.append_range(call.node.monitor.approaching());
  v1::ShowStatus::Out out{
      .name = call.services.config.name,
      .institution = call.services.self,
      .institution_name = institution_name(call.services.state(), call.services.self),
      .chain_id = call.services.chain.chain_id(),
      .height = call.services.chain.height(),
      .certified_height = call.services.chain.certified_height(),
      .durable_height = call.services.chain.durable_height(),
      .stable_height = status.certified,
      .first_block = call.services.chain.first_block(),
      .active = status.active,
      .role = facts.is_validator ? "validator" : "observer",
      .stopped = facts.is_stopped,
      .state_root = header->state_root,
      .header_hash = ledger::header_hash(*header),
      .peers = peers_of(facts),
      .shared_relays = facts.shared_relays,
      .base_height = call.services.chain.base(),
      .snapshot_transfer = transfer_of(replica.transfer),
      .pending_stays = call.node.discharges.pending_count(),
      .log_syncs = replica.log_syncs,
      .executor_us = executor_us_of(call.services.chain.stage_times()),
      .consensus_events = rare_branches_of(replica.coverage_counters),
      .pushes_refused = replica.figures.pushes_refused,
      .controllers = controllers_of(call.services.reconciler),
      .warnings = std::move(warnings),
      .consensus = consensus_of(call.services, status),
      .machine = machine_of(facts)};
  const auto own = contracts::find_institution(call.services.state(), call.services.self);
  const bool has_bills = own && (own->is(ledger::InstitutionKind::hospital) ||
                                 own->is(ledger::InstitutionKind::pharmacy));
  out.without_format_4 = institutions_without_format_4(call.services);
  out.lacks_provider_codes = has_bills && call.services.config.provider_codes.empty();
  const auto restore = open_restore(call.services.store);
  out.recovering = !restore || restore->has_value();
  return api::answer_json(out).dump(-1, ' ', false, api::json::error_handler_t::replace);
}

Result<v1::ShowHeader::Out> show_header(const ApiCall& call, const v1::ShowHeader::In& in) {
  const Height height{in.height};
  const auto found = call.services.chain.header(height);
  if (!found) return fail(Errc::not_found, "this height is not executed here yet");
  return v1::ShowHeader::Out{height,
                             ledger::header_hash(*found),
                             found->state_root,
                             found->operations_root,
                             found->timestamp,
                             height <= call.services.chain.certified_height()};
}

/// Validators that signed two contradictory messages. The response includes bodies and signatures,
/// so that anyone with the genesis can verify them.
Result<v1::ListContradictions::Out> list_contradictions(const ApiCall& call, const v1::NoInputs&) {
  v1::ListContradictions::Out out;
  for (const consensus::Equivocation& one : call.node.replica.status().evidence) {
    const auto epoch =
        call.services.chain.epoch(one.epoch).value_or(call.services.members().epoch());
    const auto& keys = epoch.validators;
    const bool is_known = one.signer < keys.size();
    out.contradictions.push_back({.validator = one.signer,
                                  .key = is_known ? keys[one.signer].hex() : "",
                                  .signed_as = std::string(enum_name(one.type)),
                                  .epoch = one.epoch,
                                  .first = {to_hex(one.first_body), one.first_signature},
                                  .second = {to_hex(one.second_body), one.second_signature}});
  }
  return out;
}

Result<v1::ShowCheckpoint::Out> show_checkpoint(const ApiCall& call, const v1::NoInputs&) {
  const Height height = call.services.chain.certified_height();
  const auto found = call.services.chain.header(height);
  const auto certificate = call.services.chain.certificate(height);
  if (!found || !certificate) return fail(Errc::not_certified, "no block is certified here yet");
  return v1::ShowCheckpoint::Out{.header = ledger::to_json_form(*found),
                                 .certificate = ledger::to_json_form(*certificate)};
}

}  // namespace

std::vector<ApiRoute> status_routes() {
  return {
      v1::route<v1::ShowStatus>(show_status),
      v1::route<v1::ShowHeader>(show_header),
      v1::route<v1::ShowCheckpoint>(show_checkpoint),
      v1::route<v1::ListContradictions>(list_contradictions),
  };
}

}  // namespace baolian::node
