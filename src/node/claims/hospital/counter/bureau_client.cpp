#include "node/claims/hospital/counter/bureau_client.h"

#include <algorithm>

#include "contracts/membership/membership.h"
#include "node/claims/common/bureau_desk.h"
#include "node/runtime/base/refusal.h"
#include "replica/chain_clock.h"

namespace baolian::node {
namespace {

constexpr auto kBureauPause = std::chrono::seconds(20);

bool is_usable(const Services& services, const InstitutionId& bureau,
               const ledger::Operation& operation, const ledger::Cosignature& signature) {
  const TimeMs now = expiry_base(services.chain, services.clock());
  const TimeMs needed_until = now + BureauDesk::kSignatureMs / 2;
  const auto signer = member_of_key(services.state(), signature.key);
  // A replaced key ends with the suspension of its member.
  const auto present = signer ? member_by_id(services.state(), bureau, signer->member.id) : signer;
  return signer && signer->institution == bureau && signer->has(ledger::Role::agent) &&
         signer->is_valid_at(now) && signer->is_valid_at(needed_until) && present &&
         present->is_valid_at(needed_until) &&
         signature.capacity == ledger::Capacity::countersigner && signature.nonce == Nonce{} &&
         signature.not_after >= needed_until &&
         ledger::check_cosignature(operation, signature, services.self, services.chain.chain_id(),
                                   crypto::verifier());
}

}  // namespace

Result<SettlementAnswer> BureauClient::ask_one(const InstitutionId& bureau,
                                               const SettlementQuestion& question) {
  std::unique_lock lock(mutex_);
  if (std::chrono::steady_clock::now() < silent_until_[bureau]) {
    return fail(Errc::timed_out, "its node has not answered in time");
  }
  lock.unlock();
  auto out = exchange_.ask(bureau, question);
  if (!out && out.error().code == Errc::timed_out) {
    lock.lock();
    silent_until_[bureau] = std::chrono::steady_clock::now() + kBureauPause;
  }
  if (!out || !question.operation || !out->differences.empty()) return out;
  if (out->cosignature && is_usable(services_, bureau, *question.operation, *out->cosignature)) {
    return out;
  }
  return fail(Errc::bad_signature, "its signature is not valid");
}

Result<SettlementAnswer> BureauClient::ask_all(const SettlementQuestion& question) {
  std::string reasons;
  const ledger::Members members = services_.members();
  for (const ledger::Institution& one : members.institutions()) {
    if (std::ranges::count(one.kinds, ledger::InstitutionKind::medical_insurance) == 0 ||
        !contracts::may_act(contracts::standing_of(services_.state(), one.id))) {
      continue;
    }
    auto answer = ask_one(one.id, question);
    if (answer) return answer;
    reasons += (reasons.empty() ? "" : "; ") + one.name + ": " + answer.error().context;
  }
  return refusal_from_text(Errc::not_found,
                           reasons.empty() ? "the network has no bureau" : reasons);
}

std::optional<std::vector<BillFault>> BureauClient::compare(const contracts::ClaimPayload& bill) {
  if (bill.details.settlement_number.empty() || bill.invoices.empty()) return std::nullopt;
  const auto answer = ask_all({{}, contracts::public_settlement(bill), {}, std::nullopt});
  if (!answer) return std::nullopt;
  std::vector<BillFault> out;
  for (const SettlementPart part : answer->differences) out.push_back(bureau_fault(part));
  return out;
}

Result<ledger::Cosignature> BureauClient::confirm(const ledger::Operation& operation,
                                                  const contracts::PublicSettlement& settlement,
                                                  const Salt& salt) {
  TRY(const SettlementAnswer answer, ask_all({{}, settlement, salt, operation}));
  if (answer.differences.empty()) return *answer.cosignature;
  std::string names;
  for (const SettlementPart part : answer.differences) {
    names.append(names.empty() ? "" : ", ").append(enum_name(part));
  }
  return fail(Errc::request_conflict, "the bureau's settlement differs in " + names);
}

}  // namespace baolian::node
