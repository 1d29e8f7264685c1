#include "node/claims/counter/counter_exchange.h"

#include "contracts/membership/membership.h"
#include "crypto/random.h"
#include "crypto/sealed_box.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/submit/readiness.h"

namespace baolian::node {
namespace {

constexpr std::size_t kCounterThreads = 4;

bool has_counter(const ledger::StateReader& state, const InstitutionId& id) {
  const auto institution = contracts::find_institution(state, id);
  return institution && contracts::may_act(contracts::standing_of(state, id)) &&
         (institution->is(ledger::InstitutionKind::hospital) ||
          institution->is(ledger::InstitutionKind::pharmacy));
}

Result<Bytes> sealed_for(const Services& services, const InstitutionId& to, BytesView plain) {
  const auto vault = vault_key_of(services.members(), to);
  if (!vault) return fail(Errc::not_found, "the institution has no vault");
  return crypto::seal(*vault, plain);
}

template <typename Content>
Result<Content> unsealed(const Services& services, BytesView sealed) {
  TRY(const crypto::Secret plain, crypto::open_sealed(services.keys.vault_encryption(), sealed));
  return decode<Content>(plain.view());
}

}  // namespace

CounterExchange::CounterExchange(const Services& services, Answers answers)
    : services_(services),
      answers_(std::move(answers)),
      requests_([this](const InstitutionId& from, BytesView message, bool) {
        return answer(from, message);
      }) {}

void CounterExchange::start() { requests_.start(kCounterThreads); }

bool CounterExchange::takes(std::uint8_t kind) {
  return kind == kPreviewRequest || kind == kPreviewReply || kind == kReasonsRequest ||
         kind == kReasonsReply || kind == kSettlementRequest || kind == kSettlementReply;
}

template <typename Reply>
void CounterExchange::take_reply(const InstitutionId& from, BytesView message) {
  if (auto reply = decode<Reply>(message)) {
    asking_.answer(from, {reply->request, std::move(reply->sealed), std::move(reply->reason)});
  }
}

void CounterExchange::on_message(const InstitutionId& from, Bytes message) {
  switch (message.front()) {
    case kPreviewReply:
      return take_reply<PreviewReply>(from, message);
    case kReasonsReply:
      return take_reply<ReasonsReply>(from, message);
    case kSettlementReply:
      return take_reply<SettlementReply>(from, message);
    default:
      if (has_counter(services_.state(), from)) requests_.add(from, std::move(message));
  }
}

/// An institution can be of several kinds, and the mesh sends nothing to the own node.
void CounterExchange::send(const InstitutionId& to, Bytes message) {
  if (to == services_.self) return on_message(to, std::move(message));
  services_.send(to, std::move(message));
}

template <typename Request, typename Answer>
Result<Answer> CounterExchange::exchange(const InstitutionId& to, BytesView question, Height height,
                                         std::uint64_t wait_ms) {
  if (!services_.readiness.since(to)) return fail(Errc::busy, "its node is not connected");
  Request request{{}, crypto::random_id<RequestId>(), height, {}};
  TRY(request.sealed, sealed_for(services_, to, question));
  asking_.expect(request.request, to);
  send(to, encode(request));
  const std::optional<Replied> reply = asking_.wait(request.request, wait_ms);
  if (!reply) return fail(Errc::timed_out, "its node has not answered in time");
  if (reply->sealed.empty()) return fail(Errc::rejected, reply->reason);
  return unsealed<Answer>(services_, reply->sealed);
}

Result<PreviewAnswer> CounterExchange::ask(const InstitutionId& insurer,
                                           const PreviewQuestion& question, Height recorded,
                                           std::uint64_t wait_ms) {
  return exchange<PreviewRequest, PreviewAnswer>(insurer, encode(question), recorded, wait_ms);
}

Result<ReasonsAnswer> CounterExchange::ask(const InstitutionId& insurer,
                                           const ReasonsQuestion& question, std::uint64_t wait_ms) {
  return exchange<ReasonsRequest, ReasonsAnswer>(insurer, encode(question),
                                                 services_.chain.height(), wait_ms);
}

Result<SettlementAnswer> CounterExchange::ask(const InstitutionId& bureau,
                                              const SettlementQuestion& question,
                                              std::uint64_t wait_ms) {
  return exchange<SettlementRequest, SettlementAnswer>(bureau, encode(question), {}, wait_ms);
}

template <typename Request, typename Reply, typename Question, typename Handler>
std::optional<Height> CounterExchange::serve(const InstitutionId& from, BytesView message,
                                             const Handler& handler) {
  const auto request = decode<Request>(message);
  if (!request) return std::nullopt;
  if (services_.chain.certified_height() < request->height) return request->height;
  const auto sealed = [&]() -> Result<Bytes> {
    TRY(const Question question, unsealed<Question>(services_, request->sealed));
    TRY(const auto answered, handler(question, request->height));
    return sealed_for(services_, from, encode(answered));
  }();
  send(from, encode(sealed ? Reply{{}, request->request, *sealed, ""}
                           : Reply{{}, request->request, {}, reason_text(sealed.error())}));
  return std::nullopt;
}

std::optional<Height> CounterExchange::answer(const InstitutionId& from, BytesView message) {
  switch (message.front()) {
    case kPreviewRequest:
      return serve<PreviewRequest, PreviewReply, PreviewQuestion>(
          from, message, [&](const PreviewQuestion& question, Height recorded) {
            return answers_.preview(from, question, recorded);
          });
    case kReasonsRequest:
      return serve<ReasonsRequest, ReasonsReply, ReasonsQuestion>(
          from, message, [&](const ReasonsQuestion& question, Height) {
            return answers_.reasons(from, question);
          });
    default:
      return serve<SettlementRequest, SettlementReply, SettlementQuestion>(
          from, message, [&](const SettlementQuestion& question, Height) {
            return answers_.settlement(from, question);
          });
  }
}

}  // namespace baolian::node
