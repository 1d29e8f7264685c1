#include "node/audit/escrow_exchange.h"

#include <algorithm>

#include "crypto/random.h"
#include "ledger/members.h"
#include "node/runtime/founding/institution_card.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/posted_openings.h"

namespace baolian::node {

bool reads_escrows(const ledger::Members& members, const InstitutionId& institution) {
  const auto found = members.institution(institution);
  const auto is_reader = [](const auto& one) { return has_role(one, ledger::Role::escrow_reader); };
  // Any institution can give its members this role.
  return found != nullptr && is_regulator(*found) && std::ranges::any_of(found->members, is_reader);
}

Result<Bytes> EscrowExchange::fetch(const contracts::ClaimState& claim, const Commitment& decision,
                                    const Hash& escrow) {
  if (auto kept = find_escrow(services_.store, decision, escrow)) return kept;
  for (const InstitutionId& party : {claim.insurer(), claim.reporter}) {
    if (party == services_.self) continue;
    const EscrowRequest request{{}, crypto::random_id<RequestId>(), decision};
    asking_.expect(request.request, party);
    services_.send(party, encode(request));
    auto reply = asking_.wait(request.request, kAskTimeoutMs);
    if (reply && escrow_hash(reply->escrow) == escrow) return std::move(reply->escrow);
  }
  return fail(Errc::timed_out,
              "neither the insurer's nor the hospital's node gave the escrow that the chain names; "
              "ask again when one of them is connected");
}

void EscrowExchange::on_request(const InstitutionId& from, BytesView message) const {
  const auto request = decode<EscrowRequest>(message);
  if (!request || !reads_escrows(services_.members(), from)) return;
  auto kept = services_.openings.find(request->decision);
  const EscrowReply reply{{}, request->request, kept ? std::move(kept->escrow) : Bytes{}};
  services_.send(from, encode(reply));
}

void EscrowExchange::on_reply(const InstitutionId& from, BytesView message) {
  auto reply = decode<EscrowReply>(message);
  if (reply) asking_.answer(from, *std::move(reply));
}

}  // namespace baolian::node
