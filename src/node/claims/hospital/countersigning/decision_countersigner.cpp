#include "node/claims/hospital/countersigning/decision_countersigner.h"

#include <spdlog/spdlog.h>

#include <algorithm>

#include "claims/claim_rows.h"
#include "claims/decision_sums.h"
#include "contracts/claims/amounts.h"
#include "contracts/claims/claims.h"
#include "contracts/operations.h"
#include "contracts/parameters.h"
#include "core/clock.h"
#include "core/seeded_bug.h"
#include "crypto/hash.h"
#include "crypto/pedersen.h"
#include "crypto/sealed_box.h"
#include "node/claims/common/standing_decisions.h"
#include "node/claims/common/term_facts.h"
#include "node/claims/hospital/inbox/bill_tasks.h"
#include "node/claims/years/grant_checks.h"
#include "node/runtime/base/decision_id.h"
#include "node/runtime/base/disk_space.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/posted_openings.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/tasks/staff_tasks.h"
#include "replica/chain_clock.h"

namespace baolian::node {
namespace {

using contracts::ClaimsDecide;
using contracts::Countersigning;

constexpr std::uint64_t kCosignatureLifeMs = 5 * 60 * 1000;
/// Decisions of one insurer that were countersigned within that time.
constexpr std::size_t kSignedBytesMax = 256U << 20U;
/// The size of an escrow times the earlier decisions on its version of the bill.
constexpr std::uint64_t kRepeatedEscrowBytesMax = 8U << 20U;

/// A request to countersign, of either version.
struct OpenedRequest : CountersignBody {
  SettlementFile stated{};  ///< as the hospital keeps it
  bool facts_may_differ = false;
};

Result<OpenedRequest> open_request(const Services& services, const CountersignRequest& request) {
  TRY(const crypto::Secret opened,
      crypto::open_sealed(services.keys.vault_encryption(), request.sealed));
  std::optional<CountersignGrant> grant;
  if (!opened.view().empty() &&
      opened.view().front() >= decltype(CountersignGrant::version)::kValue) {
    TRY(grant, decode<CountersignGrant>(opened.view()));
  }
  TRY(CountersignBody body,
      decode<CountersignBody>(grant ? BytesView(grant->body) : opened.view()));
  SettlementFile stated{.kept = body.kept(), .benefit = body.benefit()};
  if (grant) {
    stated.overpayment = grant->overpayment;
    stated.facts.grant.emplace().cause = grant->cause;
  }
  return OpenedRequest{std::move(body), std::move(stated), grant && grant->facts_may_differ};
}

bool states_same(const SettlementFile& a, const SettlementFile& b) {
  const auto cause = [](const SettlementFile& one) {
    return one.facts.grant ? std::optional(one.facts.grant->cause) : std::nullopt;
  };
  return a.kept == b.kept && a.benefit == b.benefit && a.overpayment == b.overpayment &&
         cause(a) == cause(b);
}

/// Whether this is the regulator's node to which escrows are sealed.
bool reads_escrows(const Services& services) {
  return escrow_institution_of(services.members()) == services.self;
}

Result<DecisionFile> read_escrow(const Services& services, BytesView escrow) {
  TRY(const crypto::Secret opened, crypto::open_sealed(services.keys.vault_encryption(), escrow));
  return decode_decision_file(opened.view());
}

/// Whether a decision of the claim below this number stands without a countersignature, on an
/// invoice of `content`.
bool has_unsigned(const ledger::StateReader& state, const ClaimId& claim, std::uint16_t below,
                  const ClaimsDecide& content) {
  for (std::uint16_t number = 1; number < below; ++number) {
    const auto one = contracts::find_decision(state, claim, number);
    if (!one || one->countersigning == Countersigning::countersigned) continue;
    for (const contracts::PayoutLine& line : content.lines) {
      if (std::ranges::count(one->invoices, *line.invoice) > 0) return true;
    }
  }
  return false;
}

/// Whether the hospital was asked about this decision and its time to answer has passed.
bool is_silent(const Services& services, const ClaimId& claim, std::uint16_t number) {
  const auto asked = claims::question_time(services.state(), claim, number);
  const std::uint64_t silence = contracts::parameter(
      services.members().epoch(), contracts::ParameterId::countersign_silence_ms);
  return asked && services.clock() >= *asked + silence;
}

Result<contracts::ClaimState> claim_to_sign(const Services& services, const InstitutionId& from,
                                            const ClaimsDecide& content) {
  const auto claim = contracts::find_claim(services.state(), content.claim);
  const bool is_ours = claim && (claim->reporter == services.self || reads_escrows(services));
  if (!is_ours || claim->insurer() != from) {
    return fail(Errc::not_authorized, "the claim is not one of ours for that insurer");
  }
  if (content.outcome != contracts::Outcome::payable) {
    return fail(Errc::bad_argument, "only payable decisions are countersigned");
  }
  // The openings of a decision on the chain may arrive after a correction.
  if (content.payload_version != claim->payload.version && content.number >= claim->next_decision) {
    return refuse(Errc::bad_argument, contracts::Code::stale_payload,
                  "there is a newer version of the bill");
  }
  return *claim;
}

InstitutionId reporter_of(const ledger::StateReader& state, const ClaimsDecide& content) {
  const auto claim = contracts::find_claim(state, content.claim);
  return claim ? claim->reporter : InstitutionId{};
}

std::optional<BalanceOpening> open_balance_before(const Services& services,
                                                  const claims::ClaimOfStay& claim,
                                                  const InvoiceTag& tag) {
  const InstitutionId& reporter = claim.claim.reporter;
  const auto invoice = contracts::find_invoice(services.state(), tag, reporter);
  if (!invoice) return std::nullopt;
  auto out = services.openings.sum(invoice->balance);
  if (!out) out = open_balance(services, tag, reporter, invoice->balance);
  for (const claims::ClaimOfStay& later : claims::later_payers(services.state(), claim)) {
    if (out) out = without_own_payout(services, later, tag, *out);
  }
  return out ? without_own_payout(services, claim, tag, *out) : std::nullopt;
}

/// Checks a payout, and opens the balance that it leaves.
Result<BalanceOpening> check_line(const Services& services, const claims::ClaimOfStay& claim,
                                  const contracts::PayoutLine& line, const BalanceOpening& payout) {
  if (!line.invoice) return fail(Errc::bad_argument, "a line names no invoice");
  auto before = services.openings.sum(line.balance_before);
  if (!before) before = open_balance_before(services, claim, *line.invoice);
  if (!before || !claims::opens(line.balance_before, *before)) {
    return refuse(Errc::bad_argument, contracts::Code::stale_balance,
                  "that balance is not known here");
  }
  TRY(const GroupElement committed, crypto::pedersen_commit(payout.amount, payout.blinding));
  if (committed != line.payout) {
    return fail(Errc::bad_commitment, "a payout does not match its opening");
  }
  if (payout.amount > before->amount && !seeded_bug(Bug::countersign_line_unbounded)) {
    return fail(Errc::bad_amount, "a payout is above what remains of its invoice");
  }
  const crypto::Scalar blinding = crypto::subtract(before->blinding, payout.blinding);
  // Such a balance would hide nothing.
  if (blinding.is_zero())
    return fail(Errc::bad_commitment, "a payout has the blinding factor of its balance");
  return BalanceOpening{before->amount - payout.amount, blinding};
}

Result<void> check_other_parts(const ClaimsDecide& content, const OpenedRequest& body,
                               bool needs_grant) {
  if (!content.settlement) return ok();
  const bool has_grant = body.stated.facts.grant.has_value();
  if (needs_grant && !has_grant) {
    return fail(Errc::bad_argument, "the decision is for another protocol version");
  }
  const auto opens_kept = has_grant ? claims::opens_signed : claims::opens;
  if (!opens_kept(content.settlement->kept, body.kept())) {
    return fail(Errc::bad_commitment, "the kept part does not match its opening");
  }
  if (!claims::opens(content.settlement->benefit, body.benefit())) {
    return fail(Errc::bad_commitment, "the benefit does not match its opening");
  }
  return ok();
}

/// Used by the hospital, which knows the balances of its invoices before the decision.
Result<DecisionFile> open_by_balances(const Services& services, const contracts::ClaimState& claim,
                                      const ClaimsDecide& content, const OpenedRequest& body) {
  DecisionFile out;
  out.content = body.content;
  out.payouts = body.payouts;
  if (content.settlement) out.settlement = body.stated;
  // A regulator has checked such a decision, and later ones may have changed the balances.
  const auto decided = contracts::find_decision(services.state(), content.claim, content.number);
  if (content.settlement && decided && decided->countersigning == Countersigning::countersigned) {
    const auto opens = [](const auto& line, const auto& one) {
      return claims::opens(line.payout, one);
    };
    if (std::ranges::equal(content.lines, body.payouts, opens)) return out;
  }
  for (std::size_t i = 0; i < content.lines.size(); ++i) {
    TRY(const BalanceOpening after,
        check_line(services, {content.claim, claim}, content.lines[i], body.payouts[i]));
    out.balances.push_back(after);
  }
  return out;
}

/// Used by a regulator, which reads everything from the escrow. Checks each balance after the
/// decision against the one on the chain minus the payout. Openings cannot be negative, so no
/// invoice is overpaid.
Result<DecisionFile> open_from_escrow(const Services& services, const ClaimsDecide& content,
                                      const OpenedRequest& body) {
  TRY(DecisionFile file, read_escrow(services, body.escrow));
  ClaimsDecide before = content;
  before.escrow = Hash{};  // the escrow was sealed before its hash was known
  const bool is_whole =
      file.content == encode(before) && file.payouts == body.payouts &&
      file.balances.size() == content.lines.size() &&
      (!content.settlement || (file.settlement && states_same(*file.settlement, body.stated)));
  if (!is_whole) return fail(Errc::bad_argument, "the escrow holds another decision");
  for (std::size_t i = 0; i < content.lines.size(); ++i) {
    const auto& line = content.lines[i];
    TRY(const GroupElement payout,
        crypto::pedersen_commit(file.payouts[i].amount, file.payouts[i].blinding));
    TRY(const GroupElement after,
        crypto::pedersen_commit(file.balances[i].amount, file.balances[i].blinding));
    if (payout != line.payout || !claims::leaves(line, after)) {
      return fail(Errc::bad_commitment, "the escrow does not open the payouts and balances");
    }
  }
  file.content = body.content;
  // Not checked here, and only the insurer needs them.
  file.total.reset();
  file.accumulators.clear();
  return file;
}

Result<claims::StayPayout> proposed_payout(const ClaimsDecide& content, const DecisionFile& file) {
  if (file.settlement->facts.grant) return granted_payout(content, file);
  claims::StayPayout out{content.claim, content.payload_version, content.settlement->payee};
  out.payout = out.kept = file.settlement->kept.amount;
  out.benefit = file.settlement->benefit.amount;
  out.payout += std::min(out.benefit, contracts::kAmountMax - out.payout);
  for (const BalanceOpening& one : file.payouts) {
    out.payout += std::min(one.amount, contracts::kAmountMax - out.payout);
  }
  return out;
}

/// A regulator does not know the hospital's money. So it signs only payouts to the person, and a
/// replacement only if it pays at least as much for the same bill.
Result<void> check_in_place_of_hospital(const Services& services, const ClaimsDecide& content,
                                        const DecisionFile& file) {
  TRY(const claims::StayPayout proposed, proposed_payout(content, file));
  if (proposed.granted && may_regulator_sign(services.state(), proposed, *file.settlement))
    return ok();
  return fail(Errc::not_authorized, "only the hospital can countersign this payout");
}

/// A lower payout is right whichever bill stands. The code task_open tells the insurer not to ask
/// on the chain, where a regulator would sign in the hospital's place.
Result<void> check_bill_undoubted(const Services& services, const contracts::ClaimState& claim,
                                  const ClaimsDecide& content, const DecisionFile& file) {
  if (claim.reporter != services.self || !content.settlement) return ok();
  TRY(const bool is_held,
      services.tasks.holds(Held::countersignature, as_subject(claim.encounter)));
  TRY(const bool is_replaced, has_newer_bill(services, claim.encounter));
  if (!is_held && !is_replaced) return ok();
  TRY(const claims::StayPayout proposed, proposed_payout(content, file));
  TRY(const claims::StayMoney money, read_stay_money(services, claim.encounter));
  const claims::StayPayout* const standing = money.standing(content.claim);
  if (proposed.payout <= (standing != nullptr ? standing->payout : 0)) return ok();
  if (!is_held) return fail(Errc::busy, "the hospital is about to report a newer bill");
  return refuse(ApiCode::task_open, "the hospital's staff are checking whether this bill is right");
}

/// For a decision that is on the chain. No commitment binds its cause and overpayment, so the first
/// statement stays.
Result<void> check_late_grant(const Services& services, const contracts::DecisionState& decided,
                              const ClaimsDecide& content, const DecisionFile& file) {
  if (!decided.settled || !file.settlement) return ok();
  const auto known = find_posted(services.store, services.state(), content.claim, content.number);
  if (known && known->file.content == file.content && known->file.settlement &&
      !states_same(*known->file.settlement, *file.settlement)) {
    return fail(Errc::bad_argument, "the decision was stated otherwise before");
  }
  TRY(const claims::StayPayout payout, proposed_payout(content, file));
  if (decided.settled->replaces == 0 && payout.payout > payout.grant()) {
    return fail(Errc::bad_amount, "more is paid than is granted");
  }
  return ok();
}

Result<void> check_order_of_payers(const Services& services, const ClaimsDecide& content) {
  constexpr std::uint64_t kClocksDifferMs = 60'000;
  const auto rows = claims::read_claim(services.state(), services.epoch(), content.claim);
  if (!rows || rows->earlier_payer_until <= services.clock() + kClocksDifferMs) return ok();
  return fail(Errc::busy, "an earlier payer of this stay is undecided and still has time");
}

/// Whether the chain would take this decision now.
Result<void> check_awaited(const Services& services, const contracts::ClaimState& claim,
                           const ClaimsDecide& content) {
  if (content.countersigning == Countersigning::uncountersigned) {
    return fail(Errc::bad_argument, "the decision is not on the chain yet");
  }
  for (const auto& line : content.lines) {
    const auto invoice = contracts::find_invoice(services.state(), *line.invoice, claim.reporter);
    if (invoice && invoice->encounter != claim.encounter) {
      return refuse(Errc::not_authorized, contracts::Code::invoice_not_in_claim,
                    "an invoice belongs to another stay");
    }
    const auto balance =
        claims::balance_before(services.state(), {content.claim, claim}, *line.invoice);
    if (!invoice || balance != line.balance_before ||
        (invoice->frozen && invoice->frozen->claim != content.claim)) {
      return refuse(Errc::bad_argument, contracts::Code::stale_balance,
                    "the invoice's balance has changed");
    }
  }
  if (claim.reporter != services.self && !is_silent(services, content.claim, content.number)) {
    return fail(Errc::not_authorized, "the reporter still has time to countersign");
  }
  if (!contracts::takes_decision(services.state(), content.claim, claim) ||
      content.number != claim.next_decision) {
    return refuse(Errc::bad_argument, contracts::Code::claim_state,
                  "the claim does not wait for this decision");
  }
  if (!claims::builds_on_stay(services.state(), claim, content)) {
    return refuse(Errc::bad_argument, contracts::Code::stale_sequence,
                  "another claim of the stay was decided");
  }
  if (content.settlement) TRY(check_order_of_payers(services, content));
  // Each draft has a new commitment. Its openings are found by it.
  const auto known = services.openings.find(content.decision);
  if (known && known->file.content != encode(content)) {
    return fail(Errc::bad_argument, "another decision has this commitment");
  }
  return ok();
}

/// Each step of a stay reads all its decisions, so very many large ones would hold up other stays.
Result<void> check_escrow_size(const Services& services, const ClaimsDecide& content,
                               std::size_t bytes) {
  // An earlier payer has opened the claim again, so the insurer has no choice.
  const auto payout = contracts::find_payout(services.state(), content.claim);
  if (payout && payout->is_outdated) return ok();
  std::uint64_t earlier = 0;
  for (std::uint16_t number = 1; number < content.number; ++number) {
    const auto one = contracts::find_decision(services.state(), content.claim, number);
    if (one && one->payload_version == content.payload_version) ++earlier;
  }
  if (!content.settlement || earlier * bytes <= kRepeatedEscrowBytesMax) return ok();
  return fail(Errc::bad_argument,
              "this version of the bill has too many large decisions; the hospital's next version "
              "allows more");
}

/// Whether this is the decision that the chain has. A node that lacks its block can tell only for
/// the last decision on each invoice.
bool is_as_posted(const Services& services, const contracts::DecisionState& decided,
                  const ClaimsDecide& content) {
  if (const auto posted = decisions_of(services.chain, content.claim)) {
    return std::ranges::any_of(
        *posted, [&](const auto& one) { return encode(one.content) == encode(content); });
  }
  const auto payout = contracts::find_payout(services.state(), content.claim);
  const bool has_same_amounts =
      payout ? payout->number == content.number && has_amounts_of(content, *payout)
             : !content.settlement;
  if (!has_same_amounts) return false;
  const auto led_to_balance = [&](const contracts::PayoutLine& line, const InvoiceTag& tag) {
    const auto invoice =
        contracts::find_invoice(services.state(), tag, reporter_of(services.state(), content));
    return line.invoice == tag && invoice && claims::leaves(line, invoice->balance);
  };
  return content.escrow == decided.escrow &&
         std::ranges::equal(content.lines, decided.invoices, led_to_balance);
}

/// Whether any decision of the claim has this commitment. An insurer can post it under another
/// number than that of its draft.
bool has_commitment(const ledger::StateReader& state, const ClaimId& id,
                    const Commitment& commitment) {
  const auto claim = contracts::find_claim(state, id);
  for (std::uint16_t number = 1; claim && number < claim->next_decision; ++number) {
    const auto decided = contracts::find_decision(state, id, number);
    if (decided && decided->decision == commitment) return true;
  }
  return false;
}

/// The current balance from the escrow of the decision that led to it. Only a regulator's node can
/// open that. The next insurer would wait for ever for a hospital that left or lost its openings.
std::optional<BalanceOpening> balance_from_escrow(const Services& services,
                                                  const contracts::InvoiceState& invoice,
                                                  const InvoiceTag& tag, const FetchEscrow& fetch) {
  std::optional<BalanceOpening> out;
  const auto look = [&](const contracts::ClaimState& claim, const ClaimsDecide& content) {
    const auto decided = contracts::find_decision(services.state(), content.claim, content.number);
    // The payouts of such a decision are unchecked, and a negative one raises the balance.
    if (decided && decided->countersigning == Countersigning::uncountersigned) return;
    for (std::size_t i = 0; i < content.lines.size(); ++i) {
      const contracts::PayoutLine& line = content.lines[i];
      if (line.invoice != tag || !claims::leaves(line, invoice.balance)) continue;
      const auto escrow = fetch(claim, content.decision, content.escrow);
      if (!escrow) continue;
      const auto file = read_escrow(services, *escrow);
      if (!file || i >= file->balances.size()) continue;
      if (claims::opens(invoice.balance, file->balances[i])) out = file->balances[i];
    }
  };
  for (const auto& [id, claim] : claims::claims_of_stay(services.state(), invoice.encounter)) {
    const auto posted = decisions_of(services.chain, id);
    if (!posted) continue;
    for (const PostedDecision& one : *posted) look(claim, one.content);
    if (out) break;
  }
  return out;
}

/// The openings of an encounter's balances. The hospital has all, unless a decision without
/// countersignature changed one. A regulator has those for which it countersigned, and reads the
/// others from escrows. They are those before `own`, which tell nothing about later payers.
Result<SumOpenings> known_balances(const Services& services, const claims::ClaimOfStay& own,
                                   const contracts::EncounterState& encounter,
                                   const FetchEscrow& fetch) {
  SumOpenings out;
  for (const InvoiceTag& tag : encounter.invoices) {
    auto invoice = contracts::find_invoice(services.state(), tag, encounter.reporter);
    // With an uncountersigned decision, an insurer can make another stay's commitment the balance.
    if (invoice && invoice->frozen) invoice.reset();
    const auto before = invoice ? claims::balance_before(services.state(), own, tag) : std::nullopt;
    if (before) invoice->balance = *before;
    auto opening = invoice ? services.openings.sum(invoice->balance) : std::nullopt;
    if (invoice && !opening) {
      opening = before ? open_balance_before(services, own, tag)
                       : open_balance(services, tag, encounter.reporter, invoice->balance);
      // A block may have arrived between the readings.
      if (opening && !claims::opens(invoice->balance, *opening)) opening.reset();
    }
    if (invoice && !opening && reads_escrows(services)) {
      opening = balance_from_escrow(services, *invoice, tag, fetch);
      // The insurer asks again after some seconds, and the answer is then here.
      if (opening) services.openings.keep(SumOpenings{{}, {{invoice->balance, *opening}}});
    }
    if (opening) {
      out.sums.push_back({invoice->balance, *opening});
    } else if (encounter.reporter == services.self) {
      return fail(Errc::not_found, "the openings of a balance are not here");
    }
  }
  if (out.sums.empty() && !encounter.invoices.empty())
    return fail(Errc::not_found, "no balance of the claim is known here");
  return out;
}

/// A regulator reads from the escrow what it has not countersigned.
void add_earlier_payouts(const Services& services, const claims::ClaimOfStay& own,
                         const FetchEscrow& fetch, SumOpenings& out) {
  for (const claims::ClaimOfStay& payer : claims::earlier_payers(services.state(), own)) {
    const auto payout = claims::current_payout(services.state(), payer);
    if (!payout) continue;
    const auto decided = contracts::find_decision(services.state(), payer.id, payout->number);
    if (decided && decided->countersigning == Countersigning::uncountersigned) continue;
    auto lines = open_payout(services, payer.id, *payout);
    if (!lines && decided && reads_escrows(services)) {
      const auto escrow = fetch(payer.claim, decided->decision, decided->escrow);
      const auto file = escrow ? read_escrow(services, *escrow) : escrow.error();
      if (file) lines = file->payouts;
    }
    SumOpenings found;
    for (std::size_t i = 0; lines && i < std::min(lines->size(), payout->lines.size()); ++i) {
      const GroupElement& sum = payout->lines[i].payout;
      if (!claims::opens(sum, (*lines)[i]) || out.sums.size() == SumOpenings::kSumsMax) continue;
      out.sums.push_back({sum, (*lines)[i]});
      if (!services.openings.sum(sum) && reads_escrows(services))
        found.sums.push_back(out.sums.back());
    }
    if (!found.sums.empty()) services.openings.keep(found);  // the insurer may have to ask again
  }
}

Result<Bytes> seal_balances(const Services& services, StayLedger& stays, const InstitutionId& from,
                            const ClaimId& claim, const FetchEscrow& fetch) {
  const auto state = contracts::find_claim(services.state(), claim);
  const bool may_ask = state && (state->reporter == services.self || reads_escrows(services)) &&
                       state->insurer() == from &&
                       contracts::takes_decision(services.state(), claim, *state);
  if (!may_ask) return fail(Errc::not_authorized, "the claim is not open for that insurer");
  const auto encounter = contracts::find_encounter(services.state(), state->encounter);
  if (!encounter) return fail(Errc::not_found, "the encounter is not on the chain");
  TRY(SumOpenings out, known_balances(services, {claim, *state}, *encounter, fetch));
  add_earlier_payouts(services, {claim, *state}, fetch, out);
  const auto vault = vault_key_of(services.members(), from);
  if (!vault) return fail(Errc::not_found, "that insurer has no vault");
  if (state->reporter != services.self) return crypto::seal(*vault, encode(out));
  TRY(claims::PayoutTerms terms, stays.terms(state->encounter, claim));
  // More than its own payout would tell the insurer about those of others.
  const auto own = contracts::find_payout(services.state(), claim);
  const auto amounts =
      own ? services.openings.amounts(services.state(), claim, own->number) : std::nullopt;
  terms.available = std::min(terms.available, amounts ? amounts->payout : 0);
  return crypto::seal(
      *vault,
      encode(StayOpenings{
          {}, std::move(out), terms, {terms.rise_goes_to_hospital, terms.is_wrong_person}}));
}

}  // namespace

Result<void> check_balances_hold(const ledger::Chain& chain, const EncounterId& stay,
                                 const ClaimsDecide& content) {
  const auto standing = [&](std::uint16_t number) {
    return contracts::find_decision(chain.state(), content.claim, number);
  };
  const auto own = standing(content.number);
  if (own && own->countersigning == Countersigning::countersigned) return ok();
  // The freeze of an invoice ends with the last such decision, even if an earlier one stands. So a
  // new decision looks at all claims of the stay.
  const auto has_unsigned_other = [&](const claims::ClaimOfStay& other) {
    return has_unsigned(chain.state(), other.id, other.claim.next_decision, content);
  };
  if (has_unsigned(chain.state(), content.claim, content.number, content) ||
      (!own &&
       std::ranges::any_of(claims::claims_of_stay(chain.state(), stay), has_unsigned_other))) {
    return refuse(Errc::bad_argument, contracts::Code::stale_balance,
                  "an earlier decision on this invoice is not countersigned yet");
  }
  if (!own) return ok();
  std::vector<contracts::PayoutLine> paid = content.lines;
  if (const auto posted = decisions_of(chain, content.claim)) {
    for (const PostedDecision& one : *posted) {
      if (one.content.number <= content.number || !standing(one.content.number)) continue;
      paid.insert(paid.end(), one.content.lines.begin(), one.content.lines.end());
    }
  }
  for (const contracts::PayoutLine& line : content.lines) {
    Result<GroupElement> remains = line.balance_before;
    for (const contracts::PayoutLine& one : paid) {
      if (remains && one.invoice == line.invoice) remains = crypto::subtract(*remains, one.payout);
    }
    const auto invoice =
        contracts::find_invoice(chain.state(), *line.invoice, reporter_of(chain.state(), content));
    if (remains && invoice && *remains == invoice->balance) continue;
    return refuse(Errc::bad_argument, contracts::Code::stale_balance,
                  "the decision rests on an earlier one that is void");
  }
  return ok();
}

/// What was countersigned before a restart may still reach the chain.
DecisionCountersigner::DecisionCountersigner(const Services& services, OnChecked on_checked,
                                             const PublicContents* contents, FetchEscrow fetch)
    : services_(services),
      on_checked_(std::move(on_checked)),
      contents_(contents),
      fetch_(std::move(fetch)) {
  services.peers.serve(kCountersignCall,
                       std::bind_front(&DecisionCountersigner::countersign, this));
  if (fetch_)
    services.peers.serve(kBalanceCall,
                         std::bind_front(&DecisionCountersigner::answer_balances, this));
  const auto kept = services.store.scan(kCountersigned, std::nullopt, SIZE_MAX);
  if (!kept) {
    spdlog::error("local/ {}: {}", kCountersigned.name, kept.error().context);
    return;
  }
  for (const auto& row : *kept) {
    signed_bytes_[row.value.insurer] += row.value.bytes;
    signed_.emplace(row.key, row.value);
    ++signatures_[{row.value.decision, row.value.claim}];
  }
}

Served<CountersignReply> DecisionCountersigner::countersign(const InstitutionId& from,
                                                            const CountersignRequest& request) {
  if (request.height > services_.chain.certified_height()) return request.height;
  CountersignReply reply;
  auto cosignature = judge(from, request);
  if (cosignature) {
    reply.cosignature = *cosignature;
  } else {
    reply.reason = reason_text(cosignature.error());
    spdlog::info("countersignature refused: {} (asked by {})", reply.reason,
                 institution_name(services_.state(), from));
  }
  return reply;
}

Result<ledger::Cosignature> DecisionCountersigner::judge(const InstitutionId& from,
                                                         const CountersignRequest& request) {
  TRY(const OpenedRequest body, open_request(services_, request));
  TRY(const ClaimsDecide content, decode<ClaimsDecide>(body.content));
  TRY(const contracts::ClaimState claim, claim_to_sign(services_, from, content));
  const bool has_lines =
      (!content.lines.empty() || content.settlement) &&
      body.payouts.size() == content.lines.size() &&
      std::ranges::all_of(content.lines, [](const auto& line) { return line.invoice.has_value(); });
  if (!has_lines) return fail(Errc::bad_argument, "the payouts opened are not those of the lines");
  if (escrow_hash(body.escrow) != content.escrow) {
    return fail(Errc::bad_argument, "the escrow is not the one that the decision names");
  }
  const auto decided = contracts::find_decision(services_.state(), content.claim, content.number);
  const bool is_on_chain = decided && decided->decision == content.decision;
  const bool needs_grant = !is_on_chain || must_state_grant(services_, content, *decided);
  TRY(check_other_parts(content, body, needs_grant));
  if (!is_on_chain) {
    TRY(check_awaited(services_, claim, content));
    TRY(check_escrow_size(services_, content, body.escrow.size()));
  } else if (!is_as_posted(services_, *decided, content)) {
    return fail(Errc::bad_argument, "the decision on the chain is another one");
  }

  TRY(check_balances_hold(services_.chain, claim.encounter, content));
  // A regulator's signature on the chain is final, and the hospital needs the openings then.
  const bool is_final = is_on_chain && decided->countersigning == Countersigning::countersigned;
  if (content.settlement && !content.settlement->benefit.is_zero() && !is_final) {
    if (contents_ == nullptr) return fail(Errc::not_found, "the product is not known here");
    TRY(check_benefit(services_, *contents_, claim, content, body.benefit().amount));
  }

  // From here on the answer tells whether a payout exceeds a balance. So the checks above must have
  // shown that the insurer may know these balances.
  KeptDecision kept;
  kept.escrow = body.escrow;
  TRY(kept.file, claim.reporter == services_.self
                     ? open_by_balances(services_, claim, content, body)
                     : open_from_escrow(services_, content, body));
  if (!is_on_chain) TRY(check_bill_undoubted(services_, claim, content, kept.file));
  TRY(take_room(from, body.escrow.size()));
  if (body.facts_may_differ && content.payload_version == claim.payload.version)
    list_other_facts(services_, claim.encounter, content.decision);
  if (is_on_chain) {
    TRY(check_late_grant(services_, *decided, content, kept.file));
    Changes changes;
    put_posted(services_.store, changes, kept);  // later decisions on these invoices need them
    changes.put(kCheckedDecisions, decision_id(content.claim, content.number), Mark());
    services_.store.commit(std::move(changes));
    if (on_checked_) on_checked_(content.claim);
    return fail(Errc::already_exists, std::string(kOpeningsKept));
  }
  TRY(const TimeMs not_after, admit(claim, content, kept.file));
  const std::size_t bytes = body.escrow.size() + body.content.size();
  TRY(keep({not_after, crypto::digest(body.content)},
           {{}, from, content.claim, content.number, content.decision, bytes}, kept));
  return ledger::cosign(contracts::make_operation(content, RequestId{}),
                        ledger::Capacity::countersigner, from, Nonce{}, not_after,
                        services_.chain.chain_id(), services_.agent_key());
}

Result<void> DecisionCountersigner::take_room(const InstitutionId& insurer, std::size_t bytes) {
  const auto disk = disk_space(services_.config.data_directory);
  const std::lock_guard lock(mutex_);
  if (disk && !shares_.has_room(insurer, steady_ms(), disk->free_bytes)) {
    return fail(Errc::busy,
                "the decisions of that insurer took a quarter of the free disk space within a day; "
                "more are accepted the next day");
  }
  shares_.add(insurer, bytes);
  return ok();
}

/// Checks payee and amount. Returns the end of the signature.
Result<TimeMs> DecisionCountersigner::admit(const contracts::ClaimState& claim,
                                            const ClaimsDecide& content, const DecisionFile& file) {
  const TimeMs now = expiry_base(services_.chain, services_.clock());
  bool is_brief = false;
  if (content.settlement && claim.reporter == services_.self) {
    TRY(const claims::StayPayout payout, proposed_payout(content, file));
    const auto& grant = file.settlement->facts.grant;
    std::optional cause = grant ? grant->cause : contracts::DecisionCause{};
    if (contents_ != nullptr && is_cause_in_family(services_, *contents_, claim, *cause))
      cause.reset();
    TRY(is_brief, stays_.admit(claim.encounter, payout, content.number, now, cause));
  } else if (content.settlement) {
    TRY(check_in_place_of_hospital(services_, content, file));
  }
  return now + (is_brief ? StayLedger::kCounterSignatureMs : kCosignatureLifeMs);
}

Result<void> DecisionCountersigner::keep(const SignedKey& key,
                                         const CountersignedDecision& signed_now,
                                         const KeptDecision& decision) {
  Changes changes;
  changes.put(kCountersigned, key, signed_now);
  put_openings(changes, decision);
  {
    const std::lock_guard lock(mutex_);
    forget_unused();
    // check_awaited() does not see a draft that is signed at the same moment.
    const auto is_other_draft = [&](const auto& one) {
      return one.second.decision == signed_now.decision && one.first.second != key.second;
    };
    if (signatures_.contains({signed_now.decision, signed_now.claim}) &&
        std::ranges::any_of(signed_, is_other_draft)) {
      return fail(Errc::bad_argument, "another decision has this commitment");
    }
    std::size_t& used = signed_bytes_[signed_now.insurer];
    if (used + signed_now.bytes > kSignedBytesMax) {
      return fail(Errc::busy, "too many decisions of that insurer wait for the chain");
    }
    if (signed_.emplace(key, signed_now).second) {
      used += signed_now.bytes;
      ++signatures_[{signed_now.decision, signed_now.claim}];
    }
    changes.add(std::exchange(ended_, {}));
  }
  services_.store.commit(std::move(changes));
  return ok();
}

/// An insurer can have any number of decisions countersigned and send none of them.
void DecisionCountersigner::forget_unused() {
  const TimeMs now = services_.chain.header(services_.chain.height())->timestamp;
  while (!signed_.empty() && signed_.begin()->first.first < now) {
    const auto [key, old] = *signed_.begin();
    signed_.erase(signed_.begin());
    ended_.erase(kCountersigned, key);
    signed_bytes_[old.insurer] -= old.bytes;
    if (--signatures_[{old.decision, old.claim}] > 0) continue;  // it was signed again
    signatures_.erase({old.decision, old.claim});
    if (has_commitment(services_.state(), old.claim, old.decision)) continue;
    services_.openings.forget(old.decision, old.claim);
  }
}

Served<BalanceReply> DecisionCountersigner::answer_balances(const InstitutionId& from,
                                                            const BalanceRequest& request) {
  if (request.height > services_.chain.certified_height()) return request.height;
  BalanceReply reply;
  auto sealed = seal_balances(services_, stays_, from, request.claim, fetch_);
  if (sealed) {
    reply.sealed = std::move(*sealed);
  } else {
    reply.reason = reason_text(sealed.error());
  }
  return reply;
}

}  // namespace baolian::node
