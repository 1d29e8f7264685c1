#include "node/regions/office/office.h"

#include <algorithm>
#include <map>
#include <utility>

#include "contracts/facts.h"
#include "core/clock.h"
#include "core/decimal.h"
#include "ledger/evidence/evidence.h"
#include "ledger/genesis_json.h"
#include "node/regions/office/daily_limits.h"
#include "node/regions/office/office_counter.h"
#include "node/regions/office/office_limits.h"
#include "node/regions/office/outlet_routes.h"
#include "node/runtime/api/api_errors.h"
#include "node/runtime/api/open_route.h"
#include "node/runtime/store/restores.h"

namespace baolian::node::regions {
namespace {

static_assert(OfficeLimits::kVerifyingMax + OfficeLimits::kWorkingMax < OpenRoute::kThreads,
              "some threads must stay free to refuse");

/// The directories of all regions name this key, so it must outlast renewals and restores.
std::unique_ptr<crypto::Signer> answer_key_of(const Services& services) {
  Salt seed = services.keys.keyed_hash("office answer key", services.chain.chain_id().view());
  auto out = crypto::make_signer(crypto::Secret::copy_of(seed.view()));
  crypto::wipe(seed.bytes);
  return out;
}

net::HttpResponse office_is_busy() {
  return refusal_response(Refusal::busy, "the office has too many messages of this sender");
}

net::HttpResponse no_office_here() {
  return api::error_response(fail(Errc::not_found, "this node is no office of a region"), {},
                             "ask the bureau to check the address in its directory");
}

/// For the errors of Office::State::verify().
net::HttpResponse unverified_response(const Error& error) {
  const Refusal refusal = error.code == Errc::wrong_chain        ? Refusal::region_unknown
                          : error.code == Errc::evidence_invalid ? Refusal::evidence_invalid
                                                                 : Refusal::rejected;
  return refusal_response(refusal, error.context);
}

Result<void> check_sending_chain(const ledger::Genesis& other, const ledger::Genesis& own) {
  if (ledger::first_members(other).epoch().consensus_kind != crypto::ConsensusKind::pbft) {
    return fail(Errc::wrong_chain, "an office takes messages only from chains that use PBFT");
  }
  if (other.currency != own.currency || other.minor_digits != own.minor_digits ||
      other.utc_offset_minutes != own.utc_offset_minutes) {
    return fail(Errc::wrong_chain, "the two chains differ in their currency or time zone");
  }
  return ok();
}

bool is_all_pbft(const ledger::Evidence& evidence) {
  const auto is_pbft = [](const ledger::Header& header) {
    return header.consensus_kind == crypto::ConsensusKind::pbft;
  };
  return is_pbft(evidence.header) && is_pbft(evidence.certified_header.value_or(evidence.header));
}

std::string proved_name(const ledger::Genesis& genesis, const ledger::Evidence& evidence,
                        const InstitutionId& id) {
  if (const auto founder = ledger::first_members(genesis).institution(id)) return founder->name;
  if (const auto& names = evidence.added.names) {
    const auto found = std::ranges::find(names->institutions, id, &ledger::NamedInstitution::id);
    if (found != names->institutions.end() && ledger::is_one_line(found->name)) return found->name;
  }
  return id.hex().substr(0, 12);
}

}  // namespace

struct Office::State {
  /// A genesis file that came with a valid message. Each chain has one.
  struct KnownGenesis {
    Hash file;
    std::shared_ptr<const ledger::Genesis> genesis;
  };

  State(const DirectoryInForce& in_force, const Previewer& previews, Counter& own_counter,
        const ReportedStays& reported, LetterCounter& letters)
      : services(previews.services),
        directory(in_force),
        counter(previews, own_counter, reported, letters) {}

  std::optional<net::HttpResponse> check_header(net::HttpRequest& request);
  net::HttpResponse answer(const ApiCall& call);
  Result<KnownGenesis> read_genesis(const std::string& file);
  Result<AdmittedMessage> verify(std::string_view body, const Directory& regions);
  Result<std::optional<Answer>> check_age(const AdmittedMessage& sent) const;
  Result<std::optional<Answer>> count(const AdmittedMessage& sent);

  const Services& services;
  const DirectoryInForce& directory;
  OfficeCounter counter;
  OfficeLimits limits;
  DailyLimits daily{services.store};
  const Stopwatch running{};
  const std::unique_ptr<crypto::Signer> key = answer_key_of(services);
  Hash fingerprint;
  Mutex mutex;
  std::map<ChainId, KnownGenesis> known GUARDED_BY(mutex);
};

std::optional<net::HttpResponse> Office::State::check_header(net::HttpRequest& request) {
  if (!services.config.region_office) return no_office_here();
  const auto bytes = parse_number(
      std::string(net::find_header(request.headers, "content-length").value_or("none")));
  if (!bytes || *bytes > kRequestBytesMax ||
      net::find_header(request.headers, "transfer-encoding")) {
    net::HttpResponse out = refusal_response(
        Refusal::rejected, "a request to an office needs a Content-Length of at most 12 MiB");
    out.status = bytes ? 413 : 411;
    return out;
  }
  request.admission = limits.receive(request.remote_address, *bytes, running.ms());
  if (!request.admission) return office_is_busy();
  return std::nullopt;
}

Result<Office::State::KnownGenesis> Office::State::read_genesis(const std::string& file) {
  const Hash hash = crypto::digest(as_bytes(file));
  {
    const MutexLock lock(mutex);
    for (const auto& [chain, one] : known) {
      if (one.file == hash) return one;
    }
  }
  auto genesis = ledger::genesis_from_json(file);
  // That error would name a file of this machine.
  if (!genesis && genesis.error().code == Errc::wrong_chain) {
    return fail(Errc::wrong_chain, other_suite_text());
  }
  if (!genesis) return fail(Errc::bad_argument, "genesis: " + genesis.error().context);
  return KnownGenesis{hash, std::make_shared<const ledger::Genesis>(*std::move(genesis))};
}

Result<AdmittedMessage> Office::State::verify(std::string_view body, const Directory& regions) {
  TRY(RequestBody sent, read_request_body(body));
  TRY(check_sent_file(sent.genesis_file));
  TRY(check_sent_file(sent.request.evidence));
  TRY(const KnownGenesis read, read_genesis(sent.genesis_file));
  const ledger::Genesis& genesis = *read.genesis;
  const Region* const region = regions.find(ledger::chain_id_of(genesis));
  if (region == nullptr) {
    return fail(Errc::wrong_chain, "the directory of the home region lacks this hospital's chain");
  }
  TRY(check_sending_chain(genesis, services.genesis));
  TRY(check_names_export(sent.request.evidence));
  const ledger::Verification checked = ledger::verify_evidence(
      sent.request.evidence, genesis, crypto::verifier(), contracts::fact_reader());
  if (!checked.ok) {
    return ledger::invalid_evidence("the evidence does not verify: " + checked.steps.back().detail);
  }
  if (!is_all_pbft(checked.shown)) return fail(Errc::wrong_chain, "the block is not one of PBFT");
  TRY(ProvedMessage proved, prove_message(sent.request, checked.shown));
  if (proved.operation.home != services.chain.chain_id()) {
    return ledger::invalid_evidence("the export names another region as the home");
  }
  const InstitutionId id = proved.operation.employee.institution;
  Hospital hospital{region->chain_id, id, region->code, proved_name(genesis, checked.shown, id)};
  const MutexLock lock(mutex);
  known[region->chain_id] = read;
  return AdmittedMessage{std::move(proved), std::move(hospital), std::move(sent.request)};
}

Result<std::optional<Answer>> Office::State::check_age(const AdmittedMessage& sent) const {
  const TimeMs now = services.clock();
  if (std::max(now, sent.at).value - std::min(now, sent.at).value > kEvidenceLifeMs) {
    return std::optional(refused(Refusal::evidence_expired,
                                 "the block is more than 24 hours from the office's clock"));
  }
  // The lost rows may have shown that a later message has replaced this one.
  TRY(const TimeMs restored_at, last_restore(services.store));
  if (sent.at >= restored_at) return std::optional<Answer>();
  return std::optional(
      refused(Refusal::evidence_expired, "the office was restored from a backup after this block"));
}

Result<std::optional<Answer>> Office::State::count(const AdmittedMessage& sent) {
  const std::string operation = sent.hospital.chain_id.hex() + sent.leaf.hex();
  return daily.count(services, sent.message.kind, sent.hospital,
                     services.keys.keyed_hash("office operation", as_bytes(operation)), sent.at);
}

net::HttpResponse Office::State::answer(const ApiCall& call) {
  if (!services.config.region_office) return no_office_here();
  // The server checks no header of a request without a body.
  if (!call.http.admission) return refusal_response(Refusal::rejected, "the request has no body");
  const std::string& address = call.http.remote_address;
  HeldPlace place = limits.verify(address);
  if (!place) return office_is_busy();
  const auto regions = directory.get();
  if (!regions) return refusal_response(Refusal::busy, "at the office: " + regions.error().context);
  const auto sent = verify(call.http.body, **regions);
  if (!sent) {
    limits.note_invalid(address, call.http.body.size(), running.ms());
    return unverified_response(sent.error());
  }
  auto refusal = check_age(*sent);
  if (refusal && !*refusal) {
    place = limits.work({address, sent->hospital.region, sent->hospital.id.hex(), sent->leaf.hex()},
                        running.ms());
    if (!place) return office_is_busy();
    refusal = count(*sent);
  }
  if (!refusal) return refusal_response(Refusal::busy, "the office cannot read its store");
  if (const std::optional<Answer>& one = *refusal) {
    return refusal_response(one->refusal.value_or(Refusal::busy), one->reason);
  }
  return signed_response(counter.answer(call, *sent), sent->operation.message,
                         services.chain.chain_id(), *key);
}

Office::Office(const DirectoryInForce& directory, const Previewer& previews, Counter& counter,
               const ReportedStays& reported, LetterCounter& letters)
    : state_(std::make_unique<State>(directory, previews, counter, reported, letters)) {}

Office::~Office() = default;

OpenRoute Office::open(const Hash& fingerprint) {
  state_->fingerprint = fingerprint;
  return {kMessagesPath, std::bind_front(&State::check_header, state_.get()),
          std::bind_front(&State::answer, state_.get()), [&state = *state_](const auto& all) {
            return outlet_routes(all, state.limits, state.daily, state.running);
          }};
}

std::optional<Region> Office::own_entry() const {
  const Services& services = state_->services;
  if (!services.config.region_office) return std::nullopt;
  const auto own = contracts::find_institution(services.state(), services.self);
  Region out{own ? own->region : "", services.genesis.name, services.chain.chain_id()};
  const auto directory = state_->directory.get();
  if (const Region* const listed = directory ? (*directory)->find(out.chain_id) : nullptr) {
    out = *listed;
  }
  out.office =
      OfficeAddress{services.config.api_listen, state_->fingerprint, state_->key->public_key()};
  return out;
}

Result<void> check_office_option(const Services& services) {
  const auto own = contracts::find_institution(services.state(), services.self);
  if (!services.config.region_office || !own ||
      (own->is(ledger::InstitutionKind::hospital) && !own->is(ledger::InstitutionKind::insurer))) {
    return ok();
  }
  return fail(Errc::config_invalid,
              "region_office: an office is an institution of its own, of the kinds "
              "hospital+pharmacy, and no insurer");
}

}  // namespace baolian::node::regions
