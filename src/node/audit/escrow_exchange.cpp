#include "node/audit/escrow_exchange.h"

#include <algorithm>

#include "crypto/hash.h"
#include "crypto/sealed_box.h"
#include "ledger/members.h"
#include "node/claims/hospital/countersigning/stay_ledger.h"
#include "node/claims/years/cover_history.h"
#include "node/persons/pseudonyms/proven_numbers.h"
#include "node/runtime/founding/institution_card.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/posted_openings.h"

namespace baolian::node {
namespace {

/// Only for the reader of the escrows, which have these sums too.
Result<Bytes> seal_policy_sums(const Services& services, const PolicyId& policy) {
  const auto reader = escrow_key_of(services.members());
  if (!reader) return fail(Errc::not_found, "this chain has no member of role escrow_reader");
  TRY(const OpenedBalance sums, open_own_sums(services, policy));
  return crypto::seal(*reader, encode(sums));
}

/// One byte for each version of the bill, by its number.
Bytes wrong_person_marks(const Services& services, const contracts::EncounterState& stay) {
  Bytes out(std::size_t{stay.payload.version} + 1);
  for (const claims::BillVersion& one : bill_versions(services, stay)) {
    if (one.is_of_other_person && one.number < out.size()) out[one.number] = 1;
  }
  return out;
}

/// The blinding factor hides the statement from all who cannot open the escrow.
Hash grant_statement_hash(const SettlementFile& file) {
  Bytes plain = encode(BalanceOpening{file.overpayment, file.kept.blinding});
  const Bytes cause = file.facts.grant ? encode(file.facts.grant->cause) : Bytes{};
  plain.insert(plain.end(), cause.begin(), cause.end());
  return crypto::digest(plain);
}

/// One hash for each decision, by its number; zeros where this node has no statement to act on.
Bytes told_statements(const Services& services, const ClaimId& id) {
  const auto claim = contracts::find_claim(services.state(), id);
  if (!claim || claim->reporter != services.self) return {};
  Bytes out;
  for (std::uint16_t number = 0; number < claim->next_decision; ++number) {
    const auto kept = find_posted(services.store, services.state(), id, number);
    if (!kept && kept.error().code != Errc::not_found) return {};
    const Hash one =
        kept && kept->file.settlement ? grant_statement_hash(*kept->file.settlement) : Hash{};
    out.insert(out.end(), one.bytes.begin(), one.bytes.end());
  }
  return out;
}

Bytes answer_escrow_reader(const Services& services, const Commitment& id) {
  const auto stay =
      contracts::find_encounter(services.state(), contracts::id_cast<EncounterId>(id));
  if (stay && stay->reporter == services.self) return wrong_person_marks(services, *stay);
  if (Bytes told = told_statements(services, contracts::id_cast<ClaimId>(id)); !told.empty())
    return told;
  if (auto sums = seal_policy_sums(services, contracts::id_cast<PolicyId>(id)))
    return *std::move(sums);
  const auto reader = escrow_key_of(services.members());
  if (const auto forms = forms_of_added_numbers(services, id); forms && reader) {
    if (auto sealed = crypto::seal(*reader, encode(*forms))) return *std::move(sealed);
  }
  auto kept = services.openings.find(id);
  return kept ? std::move(kept->escrow) : Bytes{};
}

}  // namespace

bool reads_escrows(const ledger::Members& members, const InstitutionId& institution) {
  const auto found = members.institution(institution);
  const auto is_reader = [](const auto& one) { return has_role(one, ledger::Role::escrow_reader); };
  // Any institution can give its members this role.
  return found != nullptr && is_regulator(*found) && std::ranges::any_of(found->members, is_reader);
}

bool active_escrow_reader(const Services& services, const InstitutionId& id) {
  return active_institution(services, id) && reads_escrows(services.members(), id);
}

EscrowExchange::EscrowExchange(const Services& services) : services_(services) {
  services.peers.serve(
      kEscrowCall, [&services](const InstitutionId&, const EscrowRequest& request) {
        return EscrowReply{{}, {}, answer_escrow_reader(services, request.decision)};
      });
}

Result<Bytes> EscrowExchange::fetch(const contracts::ClaimState& claim, const Commitment& decision,
                                    const Hash& escrow) {
  if (auto kept = find_escrow(services_.store, decision, escrow)) return kept;
  for (const InstitutionId& party : {claim.insurer(), claim.reporter}) {
    if (party == services_.self) continue;
    auto reply = services_.peers.call(kEscrowCall, party, {{}, {}, decision});
    if (reply && escrow_hash(reply->escrow) == escrow) return std::move(reply->escrow);
  }
  return fail(Errc::timed_out,
              "neither the insurer's nor the hospital's node gave the escrow that the chain names; "
              "ask again when one of them is connected");
}

Result<OpenedBalance> EscrowExchange::fetch_sums(const InstitutionId& insurer,
                                                 const PolicyId& policy) {
  const auto reply =
      services_.peers.call(kEscrowCall, insurer, {{}, {}, contracts::id_cast<Commitment>(policy)});
  if (!reply || reply->escrow.empty()) {
    return fail(Errc::timed_out,
                "the insurer's node did not give the policy's opening balances; ask again when it "
                "is connected");
  }
  TRY(const auto plain, crypto::open_sealed(services_.keys.vault_encryption(), reply->escrow));
  return decode<OpenedBalance>(plain.view());
}

Result<bool> EscrowExchange::ask_wrong_person(const contracts::ClaimState& claim,
                                              std::uint32_t version) {
  const auto reply = services_.peers.call(
      kEscrowCall, claim.reporter, {{}, {}, contracts::id_cast<Commitment>(claim.encounter)});
  if (!reply || version >= reply->escrow.size()) {
    return fail(Errc::timed_out,
                "the hospital's node did not say whether the stay named the wrong person; ask "
                "again when it is connected");
  }
  return reply->escrow[version] != 0;
}

Bytes EscrowExchange::ask_statements(const ClaimId& id, const InstitutionId& hospital) {
  if (hospital == services_.self) return told_statements(services_, id);
  auto reply =
      services_.peers.call(kEscrowCall, hospital, {{}, {}, contracts::id_cast<Commitment>(id)});
  return reply ? std::move(reply->escrow) : Bytes{};
}

std::optional<bool> is_as_told(BytesView statements, std::uint16_t number,
                               const SettlementFile& sealed) {
  Hash told{};
  const std::size_t size = told.bytes.size();
  if (statements.size() / size <= number) return std::nullopt;
  std::ranges::copy(statements.subspan(number * size, size), told.bytes.begin());
  return told.is_zero() || told == grant_statement_hash(sealed);
}

}  // namespace baolian::node
