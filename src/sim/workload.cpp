#include "sim/workload.h"

#include "contracts/operations.h"
#include "sim/draw.h"

namespace baolian::sim {

namespace {

/// Interval at which a client checks its transactions.
constexpr std::uint64_t kLookMs = 100;
constexpr std::uint64_t kDrainResendMs = 500;

}  // namespace

Workload::Workload(Stage& stage, const Options& options, Prng prng)
    : stage_(stage), options_(options), prng_(prng) {
  for (const Sender& sender : stage.world.senders) clients_.emplace_back().sender = sender;
}

void Workload::start() {
  for (std::size_t i = 0; i < clients_.size(); ++i) {
    clients_[i].submit_at = Tick{prng_.below(options_.pause_ms_max + 1)};
    stage_.events.after(prng_.below(kLookMs), [this, i] { step(i); });
  }
}

void Workload::drain(std::function<bool(const SimNode&)> stays) {
  stays_ = std::move(stays);
  for (Client& client : clients_) {
    for (auto& [id, open] : client.open) {
      open.resend_at = stage_.events.now();
      open.is_old = true;
      ++old_left_;
    }
  }
}

void Workload::step(std::size_t index) {
  Client& client = clients_[index];
  for (auto at = client.open.begin(); at != client.open.end();) {
    if (stage_.checker.is_settled(at->first)) {
      ++settled_;
      if (at->second.is_old) --old_left_;
      at = client.open.erase(at);
      continue;
    }
    if (at->second.resend_at <= stage_.events.now() && !is_held(at->second)) send(at->second);
    ++at;
  }
  const bool is_working = !stays_ || (options_.goes_on && old_left_ > 0);
  if (is_working && client.submit_at <= stage_.events.now() &&
      client.open.size() < options_.outstanding_max) {
    client.submit_at = stage_.events.now() + prng_.below(options_.pause_ms_max + 1);
    submit_new(client);
  }
  stage_.events.after(kLookMs, [this, index] { step(index); });
}

/// Registers a record of the client's institution, or reads one that was registered earlier.
ledger::Operation Workload::make_operation(Client& client) {
  const auto request_id = draw_id<RequestId>(prng_);
  if (client.records.empty() || prng_.chance_percent(40)) {
    contracts::RecordsRegister content;
    content.record = {draw_id<RecordId>(prng_), 1};
    content.subject.value = draw_id<Pseudonym>(prng_);
    content.commitment = draw_id<Commitment>(prng_);
    content.vault = client.sender.vault;
    client.records.push_back(content.record.record);
    return contracts::make_operation(content, request_id);
  }
  contracts::RecordsRead content;
  content.record = {client.records[prng_.below(client.records.size())], 1};
  content.basis = {contracts::BasisKind::care, draw_id<Hash>(prng_)};
  content.originator = {client.sender.institution, client.sender.member,
                        contracts::SignedBy::institution};
  content.vault = client.sender.vault;
  return contracts::make_operation(content, request_id);
}

void Workload::submit_new(Client& client) {
  std::vector<ledger::Operation> operations(prng_.between(1, options_.operations_max));
  for (ledger::Operation& operation : operations) operation = make_operation(client);
  const auto transaction = stage_.world.sign(*client.sender.signer, Nonce{client.next_nonce++},
                                             stage_.events.wall() + 590'000, std::move(operations));
  const TxId id = ledger::tx_id(transaction.body);
  auto bytes = std::make_shared<const Bytes>(encode(transaction));
  stage_.checker.on_submitted(id);
  ++submitted_;
  send(client.open.emplace(id, Open{std::move(bytes), {}}).first->second);
}

void Workload::send(Open& open) {
  open.resend_at = stage_.events.now() + (stays_ ? kDrainResendMs : options_.resend_ms);
  const SimNode* node = stage_.submit(open.bytes, prng_, "a valid transaction");
  const bool keeps = node != nullptr && stays_ && stage_.checker.is_correct(node->id()) &&
                     stage_.world.is_validator(node->id()) && stays_(*node);
  open.holder = keeps ? node : nullptr;
  if (keeps) open.holder_run = node->run();
}

bool Workload::is_held(const Open& open) {
  return open.holder != nullptr && open.holder->run() == open.holder_run;
}

}  // namespace baolian::sim
