#include "node/claims/openings_recovery.h"

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include "contracts/consent/consent.h"
#include "contracts/policies/operations.h"
#include "crypto/random.h"
#include "crypto/sealed_box.h"
#include "fhir/money.h"
#include "node/store/commitment_openings.h"
#include "node/store/consent_forms.h"
#include "node/store/letter.h"
#include "node/store/tables.h"
#include "node/submit/readiness.h"

namespace baolian::node {
namespace {

/// The regulator's node may have to ask two others.
constexpr std::uint64_t kRegulatorMs = 30'000;

/// The decision as it was posted.
Result<contracts::ClaimsDecide> posted_decision(const Services& services, const ClaimId& claim,
                                                std::uint16_t number) {
  TRY(const std::vector<PostedDecision> posted, decisions_of(services.chain, claim));
  for (const PostedDecision& one : posted) {
    if (one.content.number == number) return one.content;
  }
  return fail(Errc::not_found, "the chain has no such decision");
}

/// An insurer could name another one's escrow in a decision of its own.
bool is_about(BytesView escrow, const OpeningsRequest& request) {
  const auto file = decode_decision_file(escrow);
  if (!file) return false;
  const auto content = decode<contracts::ClaimsDecide>(file->content);
  return content && content->claim == request.claim && content->number == request.number;
}

}  // namespace

void OpeningsRecovery::report_missing(std::size_t count) const {
  if (count == 0) {
    spdlog::info("the openings of all decisions are here again");
    return report_(std::nullopt);
  }
  // On older chains the escrow is sealed to a person, whose node cannot open it.
  const bool can_ask = escrow_institution_of(services_.members()).has_value();
  report_(
      fmt::format("local/ lacks {} decisions of this insurer, so further claims of these policies "
                  "wait. {}",
                  count,
                  can_ask ? "The regulator's node is asked to open the hospitals' copies; "
                            "if that takes long, restore local/ from a newer backup"
                          : "Restore local/ from a newer backup"));
}

Result<void> OpeningsRecovery::fetch(const ClaimId& id, std::uint16_t number) {
  const auto claim = contracts::find_claim(services_.state(), id);
  if (!claim) return fail(Errc::not_found, "the claim is not on this chain");
  TRY(const contracts::ClaimsDecide content, posted_decision(services_, id, number));
  if (!services_.openings.payout(content.decision)) TRY(fetch_openings(id, *claim, content));
  const auto state = contracts::find_decision(services_.state(), id, number);
  // Nothing else is left to do for a decision that is paid and explained.
  const bool is_over = state && state->paid_at != TimeMs{} && state->explained_at != TimeMs{};
  return is_over ? ok() : find_person(id, *claim, content);
}

Result<void> OpeningsRecovery::fetch_openings(const ClaimId& id, const contracts::ClaimState& claim,
                                              const contracts::ClaimsDecide& content) {
  const auto regulator = escrow_institution_of(services_.members());
  if (!regulator || !services_.readiness.since(*regulator)) {
    return fail(Errc::timed_out, "no regulator's node can answer");
  }
  const auto request = crypto::random_id<RequestId>();
  asking_.expect(request, *regulator);
  services_.send(*regulator, encode(OpeningsRequest{{}, request, id, content.number}));
  const auto reply = asking_.wait(request, kRegulatorMs);
  if (!reply || reply->sealed.empty()) return fail(Errc::timed_out, "it did not send them");
  TRY(const crypto::Secret plain,
      crypto::open_sealed(services_.keys.vault_encryption(), reply->sealed));
  KeptDecision kept;
  TRY(kept.file, decode_decision_file(plain.view()));
  kept.file.content = encode(content);  // the escrow was sealed before its hash was known
  kept.escrow = reply->escrow;
  for (const Recomputation::Check& check : check_openings(claim.policy, content, kept)) {
    if (!check.holds) return fail(Errc::bad_commitment, "what it sent is wrong: " + check.what);
  }
  // The escrow lacks the text for the person. Without the bill it can only name the amount.
  TRY(const contracts::Decision decided, decode<contracts::Decision>(kept.file.decision));
  const ledger::Genesis& genesis = services_.genesis;
  const std::string amount =
      fhir::format_money(decided.payable, genesis.minor_digits, genesis.currency);
  kept.explanation_zh =
      (decided.replacement ? "本案赔付合计 " : "本次赔付金额为 ") + amount + "。\n";
  kept.explanation_en = "This claim pays " + amount + ".\n";
  if (decided.replacement && decided.replacement->returned > 0) {
    services_.store.put(kMoneyBack, {newest_first(services_.clock()), id}, {content.number});
  }
  services_.openings.keep(kept);
  return ok();
}

/// The bill names the person, and the explanation follows from it. If the bill was lost too, the
/// insurer cannot request it: the chain refuses that for a decided claim. The form of the policy's
/// enrolment names the person as well.
Result<void> OpeningsRecovery::find_person(const ClaimId& id, const contracts::ClaimState& claim,
                                           const contracts::ClaimsDecide& content) {
  if (services_.records.contains(claim.payload)) {
    // A corrected bill that contradicts its report may name another person.
    if (const auto file = open_case(services_, contents_, id); file && file->differences.empty()) {
      claimants_.keep(id, file->payload.person.value);
      return write_explanation(*file, content);
    }
  }
  if (claimants_.find(id)) return ok();
  const auto enrolled =
      contracts::find_consent(services_.state(), contracts::enrolment_consent(claim.policy));
  if (!enrolled) return fail(Errc::not_found, "the policy's enrolment is not on this chain");
  TRY(const KeptForm form, services_.forms.find(enrolled->terms.evidence));
  claimants_.keep(id, vault::normalize_person_id(form.form.person));
  return ok();
}

/// Leaves the text as it is if this program cannot compute the decision.
Result<void> OpeningsRecovery::write_explanation(const CaseFile& file,
                                                 const contracts::ClaimsDecide& content) {
  const auto again = recompute(services_, contents_, file, content);
  if (!again) return ok();
  TRY(KeptDecision kept, services_.openings.find(content.decision));
  kept.explanation_zh = again->explanation_zh;
  kept.explanation_en = again->explanation_en;
  services_.openings.keep(kept);
  return ok();
}

void OpeningsRecovery::on_reply(const InstitutionId& from, BytesView message) {
  auto reply = decode<OpeningsReply>(message);
  if (reply) asking_.answer(from, *std::move(reply));
}

OpeningsReply answer_openings(const Services& services, const InstitutionId& from,
                              const OpeningsRequest& request, const FetchEscrow& fetch) {
  OpeningsReply reply;
  reply.request = request.request;
  const auto claim = contracts::find_claim(services.state(), request.claim);
  const auto decision = contracts::find_decision(services.state(), request.claim, request.number);
  const auto vault = vault_key_of(services.members(), from);
  if (!claim || !decision || !vault || claim->insurer() != from) return reply;
  auto escrow = fetch(*claim, decision->decision, decision->escrow);
  if (!escrow) return reply;
  const auto plain = crypto::open_sealed(services.keys.vault_encryption(), *escrow);
  if (!plain || !is_about(plain->view(), request)) return reply;
  auto sealed = crypto::seal(*vault, plain->view());
  if (!sealed) return reply;
  reply.sealed = *std::move(sealed);
  reply.escrow = *std::move(escrow);
  return reply;
}

}  // namespace baolian::node
