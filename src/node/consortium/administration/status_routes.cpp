#include <array>

#include "contracts/membership/membership.h"
#include "core/clock.h"
#include "ledger/files/state_chunk.h"
#include "ledger/json.h"
#include "node/claims/hospital/discharges/discharge_reporter.h"
#include "node/persons/pseudonyms/key_warnings.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/runtime/api/api_answer.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/base/version.h"
#include "node/runtime/monitoring/monitor.h"
#include "node/runtime/scheduling/reconciler.h"
#include "node/runtime/store/restores.h"
#include "replica/replica.h"

namespace baolian::node {

using api::json;

namespace {

/// Public name of the institution whose node has this key; null if no institution has it.
json home_of(const Services& services, const PublicKey& key) {
  const auto home = services.members().home_of(key);
  return home == nullptr ? json(nullptr) : json(institution_name(services.state(), home->id));
}

/// State of the consensus: fields common to all kinds (view, is_primary) and those of the epoch's
/// kind.
json consensus_of(const Services& services, const consensus::Status& status) {
  const crypto::EpochRecord epoch =
      services.chain.epoch(status.epoch).value_or(services.members().epoch());
  const bool is_raft = epoch.consensus_kind == crypto::ConsensusKind::raft;
  const crypto::Quorum quorum{epoch.validators.size()};
  json leader = nullptr;  // unknown to observers and during a view change
  if (status.active && status.leader.has_value() && *status.leader < epoch.validators.size()) {
    leader = home_of(services, epoch.validators[*status.leader]);
  }
  return {{"consensus", std::string(enum_name(epoch.consensus_kind))},
          {"view", status.view.value},
          {"term", is_raft ? json(status.view.value) : json(nullptr)},
          {"leader", std::move(leader)},
          {"is_primary", status.is_leader},
          {"validators", epoch.validators.size()},
          {"quorum", quorum.quorum(epoch.consensus_kind)},
          {"crashed_max", quorum.crashed_max(epoch.consensus_kind)},
          {"lying_max", quorum.lying_max(epoch.consensus_kind)},
          {"trust", crypto::trust_words(epoch)}};
}

/// CPU time of execution since the start, by stage, in microseconds.
json executor_us_of(const ledger::StageTimes& times) {
  json out = json::object();
  for (std::size_t i = 0; i < ledger::kStageCount; ++i) {
    const auto stage = static_cast<ledger::Stage>(i);
    out[std::string(enum_name(stage))] = times.spent_ns(stage) / 1'000;
  }
  return out;
}

/// Rare branches that the consensus has taken since the start, with their counts; they show, for
/// example, why views were left.
json rare_branches_of(const consensus::ProbeCounts& probes) {
  json out = json::object();
  for (std::size_t i = 0; i < static_cast<std::size_t>(consensus::CoverageCounter::kCount); ++i) {
    const auto probe = static_cast<consensus::CoverageCounter>(i);
    if (probes[probe] > 0) out[std::string(enum_name(probe))] = probes[probe];
  }
  return out;
}

/// The snapshot being fetched; null if there is none.
json transfer_of(const SnapshotProgress& transfer) {
  if (transfer.height.value == 0) return nullptr;
  return {{"height", transfer.height.value},        {"chunks", transfer.chunks},
          {"chunks_total", ledger::kChunkCount},    {"fetched_bytes", transfer.bytes},
          {"snapshot_bytes", transfer.bytes_total}, {"sources", transfer.sources}};
}

/// null if it is not known.
json number_or_null(const auto& value) { return value ? json(*value) : json(nullptr); }

json peers_of(const NodeFacts& facts) {
  json out = json::array();
  for (const PeerFacts& peer : facts.peers) {
    out.push_back({{"name", peer.name},
                   {"connected", peer.is_connected},
                   {"answers", peer.is_reachable()},
                   {"validator", peer.votes},
                   {"needed_as", peer.needed_as().empty() ? json(nullptr) : json(peer.needed_as())},
                   {"no_vote_because", no_vote_because(facts, peer)},
                   {"address", peer.address},
                   {"height", peer.height ? json(peer.height->value) : json(nullptr)},
                   {"clock_difference_ms", number_or_null(peer.clock_ms)},
                   {"version", peer.version.empty() ? json(nullptr) : json(peer.version)},
                   {"problem", peer.problem}});
  }
  return out;
}

json controllers_of(const Reconciler& reconciler) {
  json out = json::array();
  for (const ControllerStatus& one : reconciler.status()) {
    out.push_back({{"name", one.name},
                   {"waiting", one.waiting},
                   {"since_ms", api::answer_json(one.since)},
                   {"waits_for", one.waits_for},
                   {"errors", one.errors},
                   {"last_error", one.last_error},
                   {"last_error_ms", api::answer_json(one.last_error_at)}});
  }
  return out;
}

/// The machine on which the node runs, and whether the node is ready.
json machine_of(const NodeFacts& facts) {
  constexpr std::array<const char*, 3> kLevels = {"enough", "low", "full"};
  const Health health = judge(facts);
  return {{"ready", health.is_ready},
          {"reason", health.reason},
          {"message", health.message},
          {"what_to_do", health.what_to_do},
          {"version", version_number()},
          {"commit", commit_id()},
          {"time_ms", wall_clock().value},
          {"clock_error_ms", number_or_null(own_clock_error_ms(facts))},
          {"validators_reachable", reachable_validators(facts)},
          {"validators_voting", voting_validators(facts)},
          {"reserve", reserve(facts)},
          {"has_leader", knows_leader(facts)},
          {"evaluators", facts.evaluators.places},
          {"evaluators_answering", facts.evaluators.answering},
          {"evaluators_missing", facts.evaluators.missing},
          {"no_vote_because", no_vote_because(facts)},
          {"blocks_behind", heights_behind(facts)},
          {"disk",
           {{"state", kLevels.at(static_cast<std::size_t>(facts.disk.level))},
            {"path", facts.disk.path},
            {"free_bytes", facts.disk.space.free_bytes},
            {"size_bytes", facts.disk.space.size_bytes},
            {"free_files", facts.disk.space.free_files},
            {"size_files", facts.disk.space.size_files}}},
          {"certificate_expires_ms",
           facts.certificate ? json(facts.certificate->last.value) : json(nullptr)}};
}

Result<std::string> show_status(const ApiCall& call) {
  const Replica::Status replica = call.node.replica.status();
  const NodeFacts facts = call.node.monitor.facts();
  const consensus::Status& status = replica.consensus;
  const auto header = call.services.chain.header(call.services.chain.height());
  json warnings = json::array();
  if (!call.services.pseudonyms.are_evaluated()) {
    warnings.push_back(
        "subject ids are of scheme 0: anyone who has a key file can derive pseudonyms of that "
        "audience");
  }
  if (facts.is_stopped) warnings.push_back("this node has stopped voting; see its log");
  const auto warn = [&](const std::vector<std::string>& texts) {
    for (const std::string& text : texts) warnings.push_back(text);
  };
  warn(call.services.submitter.warnings());
  warn(old_key_warnings(call.services));
  warn(call.node.monitor.approaching());
  json out = {{"name", call.services.config.name},
              {"institution", call.services.self.hex()},
              {"institution_name", institution_name(call.services.state(), call.services.self)},
              {"chain_id", call.services.chain.chain_id().hex()},
              {"height", call.services.chain.height().value},
              {"certified_height", call.services.chain.certified_height().value},
              {"durable_height", call.services.chain.durable_height().value},
              {"stable_height", status.certified.value},
              {"first_block", call.services.chain.first_block().value},
              {"active", status.active},
              {"role", facts.is_validator ? "validator" : "observer"},
              {"stopped", facts.is_stopped},
              {"state_root", header->state_root.hex()},
              {"header_hash", ledger::header_hash(*header).hex()},
              {"peers", peers_of(facts)},
              {"base_height", call.services.chain.base().value},
              {"snapshot_transfer", transfer_of(replica.transfer)},
              {"pending_stays", call.node.discharges.pending_count()},
              {"log_syncs", replica.log_syncs},
              {"executor_us", executor_us_of(call.services.chain.stage_times())},
              {"consensus_events", rare_branches_of(replica.coverage_counters)},
              {"pushes_refused", replica.figures.pushes_refused},
              {"controllers", controllers_of(call.services.reconciler)},
              {"warnings", warnings}};
  out.update(consensus_of(call.services, status));
  out.update(machine_of(facts));
  const auto own = contracts::find_institution(call.services.state(), call.services.self);
  const bool has_bills = own && (own->is(ledger::InstitutionKind::hospital) ||
                                 own->is(ledger::InstitutionKind::pharmacy));
  out["lacks_provider_codes"] = has_bills && call.services.config.provider_codes.empty();
  const auto restore = open_restore(call.services.store);
  out["recovering"] = !restore || restore->has_value();
  // An error can quote another node or an outside program.
  return out.dump(-1, ' ', false, json::error_handler_t::replace);
}

struct HeaderAnswer {
  Height height;
  Hash header_hash;
  Hash state_root;
  Hash operations_root;
  TimeMs timestamp_ms;
  bool certified = false;

  FIELDS(HeaderAnswer){
      FIELD(height, "of the block"),
      FIELD(header_hash, "hash of its header"),
      FIELD(state_root, "root of the state after it"),
      FIELD(operations_root, "root of its operations"),
      FIELD(timestamp_ms, "block time"),
      FIELD(certified, "whether a quorum has confirmed its results"),
  };
};

Result<HeaderAnswer> show_header(const ApiCall& call) {
  const auto number = api::parse_number(call.path[2]);
  if (!number) return api::bad_body("the height must be a number");
  const Height height{*number};
  const auto found = call.services.chain.header(height);
  if (!found) return fail(Errc::not_found, "this height is not executed here yet");
  return HeaderAnswer{height,
                      ledger::header_hash(*found),
                      found->state_root,
                      found->operations_root,
                      found->timestamp,
                      height <= call.services.chain.certified_height()};
}

/// Validators that signed two contradictory messages. The response includes bodies and signatures,
/// so that anyone with the genesis can verify them.
Result<std::string> list_contradictions(const ApiCall& call) {
  json out = json::array();
  for (const consensus::Equivocation& one : call.node.replica.status().evidence) {
    const auto epoch =
        call.services.chain.epoch(one.epoch).value_or(call.services.members().epoch());
    const auto& keys = epoch.validators;
    const bool is_known = one.signer < keys.size();
    out.push_back(
        {{"validator", one.signer},
         {"key", is_known ? keys[one.signer].hex() : ""},
         {"signed_as", std::string(enum_name(one.type))},
         {"epoch", one.epoch.value},
         {"first", {{"body", to_hex(one.first_body)}, {"signature", one.first_signature.hex()}}},
         {"second",
          {{"body", to_hex(one.second_body)}, {"signature", one.second_signature.hex()}}}});
  }
  return json{{"contradictions", out}}.dump();
}

Result<std::string> show_checkpoint(const ApiCall& call) {
  const Height height = call.services.chain.certified_height();
  const auto found = call.services.chain.header(height);
  const auto certificate = call.services.chain.certificate(height);
  if (!found || !certificate) return fail(Errc::not_certified, "no block is certified here yet");
  return json{{"header", ledger::to_json_form(*found)},
              {"certificate", ledger::to_json_form(*certificate)}}
      .dump();
}

}  // namespace

std::vector<ApiRoute> status_routes() {
  return {
      {.method = "GET",
       .path = "/v1/status",
       .summary = "The state of this node.",
       .roles = kAnyMember,
       .retry = Retry::runs_again,
       .names_its_height = true,
       .allows_token = true,
       .in_upgrade_mode = true,
       .answer =
           "name institution institution_name chain_id height:int certified_height:int "
           "durable_height:int stable_height:int first_block:int active:bool "
           "role:'validator'|'observer' stopped:bool state_root header_hash peers:[Peer={name "
           "connected:bool answers:bool validator:bool no_vote_because address height:int|null "
           "clock_difference_ms:int|null version:text|null problem "
           "needed_as:'validator'|'evaluator'|'authority'|'partner'|null}] base_height:int "
           "snapshot_transfer:{height:int chunks:int chunks_total:int fetched_bytes:int "
           "snapshot_bytes:int sources:int}|null pending_stays:int log_syncs:int "
           "executor_us:{*:int} consensus_events:{*:int} pushes_refused:int warnings:[text] "
           "consensus view:int term:int|null leader:text|null is_primary:bool validators:int "
           "quorum:int crashed_max:int lying_max:int trust ...Readiness version commit time_ms:int "
           "clock_error_ms:int|null validators_reachable:int validators_voting:int reserve:int "
           "has_leader:bool no_vote_because blocks_behind:int disk:{state:'enough'|'low'|'full' "
           "path free_bytes:int size_bytes:int free_files:int size_files:int} "
           "lacks_provider_codes:bool recovering:bool "
           "certificate_expires_ms:int|null evaluators:int evaluators_answering:int "
           "evaluators_missing controllers:[{name waiting:int since_ms:int|null waits_for "
           "errors:int last_error last_error_ms:int|null}]",
       .handler = show_status},
      {.method = "GET",
       .path = "/v1/headers/*",
       .summary = "The header of a block.",
       .roles = kAnyMember,
       .retry = Retry::runs_again,
       .names_its_height = true,
       .in_upgrade_mode = true,
       .answer = api::members_of<HeaderAnswer>(),
       .handler = api::answer(show_header)},
      {.method = "GET",
       .path = "/v1/checkpoint",
       .summary = "The newest certified header with its certificate.",
       .roles = kAnyMember,
       .retry = Retry::runs_again,
       .names_its_height = true,
       .allows_token = true,
       .in_upgrade_mode = true,
       .answer = "header:object certificate:object",
       .handler = show_checkpoint},
      {.method = "GET",
       .path = "/v1/contradictions",
       .summary = "Validators that signed conflicting messages.",
       .roles = kAnyMember,
       .retry = Retry::runs_again,
       .in_upgrade_mode = true,
       .answer = "contradictions:[{validator:int key signed_as epoch:int first:{body signature} "
                 "second:{body signature}}]",
       .handler = list_contradictions},
  };
}

}  // namespace baolian::node
