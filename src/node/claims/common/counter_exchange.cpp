#include "node/claims/common/counter_exchange.h"

#include "crypto/sealed_box.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/submit/readiness.h"

namespace baolian::node {
namespace {

template <typename Content>
Result<Content> unsealed(const Services& services, BytesView sealed) {
  TRY(const crypto::Secret plain, crypto::open_sealed(services.keys.vault_encryption(), sealed));
  if constexpr (std::same_as<Content, PreviewQuestion3>) {
    if (const auto older = decode<PreviewQuestion>(plain.view())) return Content{{}, *older};
  }
  return decode<Content>(plain.view());
}

template <typename Answer, typename Request, typename Reply>
Result<Answer> call_sealed(const Services& services, const Call<Request, Reply>& call,
                           const InstitutionId& to, BytesView question, Height height,
                           std::optional<std::uint64_t> timeout_ms = {}) {
  if (!services.readiness.since(to) ||
      (to != services.self && !services.peers.connected().contains(to))) {
    return fail(Errc::busy, "its node is not connected");
  }
  TRY(Bytes sealed, seal_to_vault(services, to, question));
  const auto reply = services.peers.call(call, to, {{}, {}, height, std::move(sealed)}, timeout_ms);
  if (!reply) return fail(Errc::timed_out, "its node has not answered in time");
  if (reply->sealed.empty()) return refusal_from_text(Errc::rejected, reply->reason);
  return unsealed<Answer>(services, reply->sealed);
}

template <typename Question, typename Request, typename Reply, typename Handler>
void serve_sealed(const Services& services, const Call<Request, Reply>& call,
                  const Handler& handler) {
  services.peers.serve(
      call,
      [&services, handler](const InstitutionId& from, const Request& request) -> Served<Reply> {
        if (services.chain.certified_height() < request.height) return request.height;
        const auto sealed = [&]() -> Result<Bytes> {
          TRY(const Question question, unsealed<Question>(services, request.sealed));
          TRY(const auto answered, handler(from, question, request.height));
          return seal_to_vault(services, from, encode(answered));
        }();
        return sealed ? Reply{{}, {}, *sealed, ""} : Reply{{}, {}, {}, reason_text(sealed.error())};
      });
}

}  // namespace

bool has_counter(const Services& services, const InstitutionId& id) {
  const auto institution = contracts::find_institution(services.state(), id);
  return institution && active_institution(services, id) &&
         (institution->is(ledger::InstitutionKind::hospital) ||
          institution->is(ledger::InstitutionKind::pharmacy));
}

CounterExchange::CounterExchange(const Services& services, Answers answers)
    : services_(services), answers_(std::move(answers)) {
  serve_sealed<PreviewQuestion3>(services, kPreviewCall, answers_.preview);
  serve_sealed<ReasonsQuestion>(services, kReasonsCall,
                                [this](const auto& from, const auto& question, Height) {
                                  return answers_.reasons(from, question);
                                });
  serve_sealed<SettlementQuestion>(services, kSettlementCall,
                                   [this](const auto& from, const auto& question, Height) {
                                     return answers_.settlement(from, question);
                                   });
}

Result<PreviewAnswer> CounterExchange::ask(const InstitutionId& insurer,
                                           const PreviewQuestion3& question, Height recorded) {
  const bool has_more = !question.facts.empty() || question.order;
  return call_sealed<PreviewAnswer>(services_, kPreviewCall, insurer,
                                    has_more ? encode(question) : encode(question.question),
                                    recorded);
}

Result<ReasonsAnswer> CounterExchange::ask(const InstitutionId& insurer,
                                           const ReasonsQuestion& question, std::uint64_t wait_ms) {
  return call_sealed<ReasonsAnswer>(services_, kReasonsCall, insurer, encode(question),
                                    services_.chain.height(), wait_ms);
}

Result<SettlementAnswer> CounterExchange::ask(const InstitutionId& bureau,
                                              const SettlementQuestion& question) {
  return call_sealed<SettlementAnswer>(services_, kSettlementCall, bureau, encode(question), {});
}

}  // namespace baolian::node
