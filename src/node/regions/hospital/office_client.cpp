#include "node/regions/hospital/office_client.h"

#include <algorithm>
#include <chrono>

#include "contracts/facts.h"
#include "contracts/operations.h"
#include "crypto/random.h"
#include "ledger/evidence/evidence.h"
#include "ledger/genesis_json.h"
#include "net/https_client.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/mesh/known_formats.h"
#include "node/runtime/monitoring/monitor.h"
#include "node/runtime/submit/submitter.h"

namespace baolian::node::regions {
namespace {

constexpr std::uint32_t kClerkPatienceMs = 5'000;
constexpr std::uint32_t kNodePatienceMs = 10'000;
/// For an exchange that no clerk waits for: a large bill on a slow line must arrive too.
constexpr std::uint32_t kBackgroundExchangeMs = 60'000;
/// What the office needs besides its wait for the insurers.
constexpr std::uint32_t kOfficeWorkMs = 3'000;
constexpr std::uint64_t kEvidenceReuseMs = kEvidenceLifeMs - 3'600'000;
constexpr std::size_t kIdleConnectionsMax = 16;
constexpr std::size_t kKeptRequestBytesMax = 32 << 20;
/// Fixed, because an office can run an older program than the hospital.
constexpr std::uint16_t kExportEvidenceVersion = 4;

std::size_t request_size(const Request& request) {
  return request.message.size() + request.evidence.size();
}

Error not_sent(const Error& cause) {
  return fail(Errc::busy, "the message was not sent: " + cause.context);
}

std::uint32_t patience_for(const Message& message, bool has_clerk) {
  const bool is_urgent =
      has_clerk && message.kind != MessageKind::print && message.kind != MessageKind::account;
  // In whole seconds, so that messages can share a connection.
  const std::uint32_t wait_ms = (message.wait_ms + 999) / 1000 * 1000;
  return std::max(is_urgent ? kClerkPatienceMs : kNodePatienceMs, wait_ms + kOfficeWorkMs);
}

}  // namespace

Result<OfficeClient::Recorded> OfficeClient::record(const ChainId& home, const Message& message,
                                                    Request request,
                                                    const std::optional<MemberId>& clerk) const {
  if (const auto ready = monitor_.expect_blocks(); !ready) return not_sent(ready.error());
  const auto gateway = member_of_key(services_.state(), services_.gateway_key().public_key());
  if (!gateway) return fail(Errc::busy, "the gateway's key is no member of the chain");
  contracts::RecordsExport content;
  content.employee = {services_.self, clerk.value_or(gateway->member.id),
                      clerk ? contracts::SignedBy::institution : contracts::SignedBy::member};
  content.home = home;
  content.message = request.commitment();
  if (message.stay) {
    content.stay = contracts::ExportedStay{*message.stay};
    if (message.kind == MessageKind::bill) content.stay->bill_version = message.bill_version;
  }
  const auto outcomes = services_.submitter.submit_and_wait(
      services_.gateway_key(),
      {contracts::make_operation(content, crypto::random_id<RequestId>())});
  if (!outcomes) return not_sent(outcomes.error());
  const OperationOutcome& outcome = outcomes->front();
  if (outcome.receipt.status != ledger::ReceiptStatus::applied)
    return not_sent(receipt_error(outcome.receipt));
  const ledger::Chain& chain = services_.chain;
  const auto draft = ledger::draft_operation_evidence(
      chain, outcome.height, outcome.leaf, contracts::fact_reader(), kExportEvidenceVersion);
  if (!draft) return not_sent(draft.error());
  services_.submitter.wait_until(
      [&] { return chain.certified_height() >= draft->at(); },
      std::chrono::steady_clock::now() + std::chrono::milliseconds(kClerkPatienceMs));
  auto evidence = ledger::finish_evidence(chain, *draft);
  if (!evidence) return not_sent(evidence.error());
  request.evidence = *std::move(evidence);
  return Recorded{std::move(request), outcome.block_time};
}

OfficeClient::Connection OfficeClient::take_connection(const net::HttpsClientConfig& config) {
  // Short, because a firewall may forget an idle connection without telling either end.
  const auto oldest = std::chrono::steady_clock::now() - std::chrono::seconds(15);
  const MutexLock hold(mutex_);
  std::erase_if(idle_, [&](const Connection& one) { return one.idle_since < oldest; });
  const auto found = std::ranges::find_if(idle_, [&](const Connection& one) {
    return one.config.host == config.host && one.config.port == config.port &&
           one.config.certificate_fingerprint == config.certificate_fingerprint &&
           one.config.request_timeout_ms == config.request_timeout_ms;
  });
  if (found == idle_.end()) return {config, net::HttpsClient(config)};
  Connection out = std::move(*found);
  idle_.erase(found);
  return out;
}

Result<OfficeReply> OfficeClient::post(const Region& home, const Request& request,
                                       std::uint32_t timeout_ms, bool has_clerk) {
  const auto deadline = std::chrono::steady_clock::now() +
                        std::chrono::milliseconds(
                            has_clerk ? timeout_ms : std::max(timeout_ms, kBackgroundExchangeMs));
  const OfficeAddress office = home.office.value_or(OfficeAddress{});
  TRY(const HostPort address, parse_host_port(office.address));
  Connection connection = take_connection({.host = address.host,
                                           .port = address.port,
                                           .certificate_fingerprint = office.fingerprint,
                                           .connect_timeout_ms = kClerkPatienceMs,
                                           .request_timeout_ms = timeout_ms,
                                           .response_bytes_max = kAnswerBytesMax});
  TRY(net::HttpResponse response,
      connection.client.request("POST", kMessagesPath,
                                request_body(request, ledger::genesis_to_json(services_.genesis)),
                                {{"Content-Type", "application/json"}}, deadline));
  TRY(Answer answer, read_response(response, home, request.commitment()));
  // Each release that sends the header reads format 4.
  const bool announces = net::find_header(response.headers, kBillFormatHeader).has_value();
  if (response.status == 200) keep_reads_format_4(services_, office.key, announces);
  connection.idle_since = std::chrono::steady_clock::now();
  const MutexLock hold(mutex_);
  if (idle_.size() < kIdleConnectionsMax) idle_.push_back(std::move(connection));
  return OfficeReply{std::move(answer), std::move(response.body)};
}

bool OfficeClient::takes_format_4(const ChainId& home) const {
  const Result<Region> region = directory_.home(home);
  return region && region->office && reads_format_4(services_, region->office->key);
}

std::optional<OfficeClient::Recorded> OfficeClient::take_kept(const RequestKey& key,
                                                              const Request& request) {
  const MutexLock hold(mutex_);
  auto found = kept_.extract(key);
  if (!found) return std::nullopt;
  Recorded& kept = found.mapped();
  kept_bytes_ -= request_size(kept.request);
  if (kept.request.message != request.message || kept.at + kEvidenceReuseMs < services_.clock())
    return std::nullopt;
  return std::move(kept);
}

void OfficeClient::keep(const RequestKey& key, Recorded recorded) {
  const MutexLock hold(mutex_);
  const std::size_t size = request_size(recorded.request);
  if (kept_bytes_ + size > kKeptRequestBytesMax) {
    kept_.clear();
    kept_bytes_ = 0;
  }
  if (kept_.emplace(key, std::move(recorded)).second) kept_bytes_ += size;
}

// NOLINTNEXTLINE(misc-no-recursion): the second call finds no kept request
Result<OfficeReply> OfficeClient::send(const ChainId& home, const Message& message,
                                       const std::optional<MemberId>& clerk) {
  const Result<Region> region = directory_.home(home);
  if (!region) return not_sent(region.error());
  const Result<Request> request = make_request(message);
  if (!request) return fail(Errc::rejected, request.error().context);
  // A receipt needs a new block each time, because the office orders receipts by their blocks.
  const bool is_repeatable = message.kind == MessageKind::bill || message.kind == MessageKind::show;
  const RequestKey key(message.stay.value_or(EncounterId{}), message.kind);
  std::optional<Recorded> kept = take_kept(key, *request);
  const bool was_kept = kept.has_value();
  TRY(Recorded recorded,
      kept ? Result<Recorded>(*std::move(kept)) : record(home, message, *request, clerk));
  auto reply =
      post(*region, recorded.request, patience_for(message, clerk.has_value()), clerk.has_value());
  if (!reply) {
    if (is_repeatable) keep(key, std::move(recorded));
    return fail(Errc::busy, "the office of " + region->name +
                                " gave no valid answer: " + reply.error().context);
  }
  const Answer& answer = reply->answer;
  if (!answer.refusal) {
    if (message.kind == MessageKind::show) keep(key, std::move(recorded));
    return reply;
  }
  const Repetition repetition = repetition_of(*answer.refusal);
  // The office limits how often one operation is used, and a screen can ask faster.
  const bool is_overused =
      clerk && message.kind == MessageKind::show && answer.refusal == Refusal::busy;
  if (was_kept && (repetition == Repetition::new_operation || is_overused))
    return send(home, message, clerk);
  if (repetition == Repetition::same_request && is_repeatable) keep(key, std::move(recorded));
  if (answer.refusal == Refusal::rejected) return refusal_from_text(Errc::rejected, answer.reason);
  return fail(Errc::busy, "the office of " + region->name + " answers " +
                              std::string(enum_name(*answer.refusal)) + ": " + answer.reason);
}

}  // namespace baolian::node::regions
