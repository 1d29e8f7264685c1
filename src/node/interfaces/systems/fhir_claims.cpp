// ClaimResponse and ExplanationOfBenefit: one resource for a claim, with all decisions that stand.
#include <algorithm>
#include <map>

#include "contracts/adjudication/explain.h"
#include "contracts/calendar.h"
#include "contracts/claims/claims.h"
#include "node/claims/common/case_file.h"
#include "node/claims/insurer/desk/search.h"
#include "node/claims/insurer/payments/bank_journal.h"
#include "node/claims/insurer/payments/payment_outbox.h"
#include "node/interfaces/systems/fhir_api.h"
#include "node/interfaces/systems/fhir_routes.h"
#include "node/persons/correspondence/claimant_index.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/base/decision_id.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/posted_openings.h"

namespace baolian::node::r4 {
namespace {

using claims::ClaimOfStay;
using contracts::ClaimPhase;

/// The payable decisions of a claim that stand. Before protocol version 3 a later one adds to the
/// earlier ones; since then it replaces them.
struct Settlement {
  std::vector<KeptDecision> kept;
  bool is_known = true;  ///< this node can open all of them
  std::uint64_t payable = 0;
  std::uint64_t kept_part = 0;
  std::optional<std::uint64_t> granted;
  std::int64_t paid = 0;         ///< by bank and through accounts, less what came back
  bool is_for_hospital = false;  ///< the last money that moved
  bool is_outdated = false;      ///< the bill was corrected or the claim reopened since
  bool is_returned = false;      ///< a transfer came back, and is still owed
  TimeMs decided_at;
  TimeMs paid_at;
  std::string reference;  ///< of the last payment
};

Settlement settlement_of(const ApiCall& call, const ClaimOfStay& one) {
  Settlement out;
  const auto payout = contracts::find_payout(call.services.state(), one.id);
  out.is_returned =
      or_throw(unpaid_after_all(call.services, one.id, one.claim)) == PaymentState::returned;
  std::int64_t unpaid = 0;
  for (std::uint16_t number = 1; number < one.claim.next_decision; ++number) {
    const auto decision = contracts::find_decision(call.services.state(), one.id, number);
    if (!decision) continue;
    out.decided_at = decision->decided_at;
    out.is_outdated =
        decision->payload_version != one.claim.payload.version || (payout && payout->is_outdated);
    auto kept = find_posted(call.services.store, call.services.state(), one.id, number);
    const auto amounts = call.services.openings.amounts(call.services.state(), one.id, number);
    if (!kept || !amounts) {
      out.is_known = false;
      continue;
    }
    if (decision->settled) out.kept.clear();
    out.kept.push_back(*std::move(kept));
    out.payable = amounts->payout + (decision->settled ? 0 : out.payable);
    out.kept_part = amounts->kept;
    out.granted = amounts->granted;
    std::int64_t moved = amounts->difference;
    TimeMs paid_at = decision->paid_at;
    if (one.claim.insurer() == call.services.self && amounts->payee == PayeeKind::person) {
      moved = or_throw(moved_by_bank(call.services.store, one.id, number));
      paid_at = std::max(paid_at, or_throw(paid_time(call.services, one.id, number, paid_at)));
    } else if (paid_at == TimeMs{} || (amounts->payee == PayeeKind::person && moved < 0)) {
      // Lowering an unpaid order moves no money.
      const std::int64_t rest = unpaid + moved;
      unpaid = std::max<std::int64_t>(rest, 0);
      moved = rest - unpaid;
    }
    if (paid_at == TimeMs{} || moved == 0) continue;
    out.paid += moved;
    // A repayment or its cancellation changes only the sum.
    if (amounts->granted && amounts->payee == PayeeKind::person && amounts->by_bank() == 0)
      continue;
    out.is_for_hospital = amounts->payee == PayeeKind::institution;
    out.paid_at = std::max(out.paid_at, paid_at);
    const auto order = call.node.payments.find(decision_id(one.id, number));
    if (order && order->answer && !order->is_known_unpaid())
      out.reference = order->answer->reference;
  }
  return out;
}

json adjudication(const char* category, json amount) {
  return {{"category", coded(hl7_system("adjudication"), category)}, {"amount", std::move(amount)}};
}

const char* processing_outcome(ClaimPhase phase) {
  if (phase == ClaimPhase::filed || phase == ClaimPhase::opened) return "queued";
  const bool waits = phase == ClaimPhase::waiting_paper || phase == ClaimPhase::in_review;
  return waits ? "partial" : "complete";
}

/// The chain calls a claim paid also if its payout is 0, which other systems would misread.
std::string disposition(ClaimPhase phase, const Settlement& settled) {
  const bool is_decided =
      phase == ClaimPhase::decided || phase == ClaimPhase::paid || phase == ClaimPhase::closed;
  if (is_decided && settled.is_known && settled.payable == 0) {
    return settled.granted.value_or(0) > 0 ? "set_off" : "nothing_payable";
  }
  return std::string(enum_name(settled.is_returned ? ClaimPhase::decided : phase));
}

/// The elements that both resources have.
json claim_resource(const Services& services, const char* type, const ClaimOfStay& one,
                    const Settlement& settled) {
  const contracts::ClaimState& claim = one.claim;
  const auto stay = contracts::find_encounter(services.state(), claim.encounter);
  const bool is_sale = stay && stay->kind == contracts::ReportKind::pharmacy_sale;
  json out = {{"resourceType", type},
              {"id", one.id.hex()},
              {"identifier", json::array({identifier("claim", one.id.hex())})},
              {"status", contracts::is_over(claim.phase) ? "cancelled" : "active"},
              {"type", coded(hl7_system("claim-type"), is_sale ? "pharmacy" : "institutional")},
              {"use", "claim"},
              {"created", instant(services, std::max(claim.filed_at, settled.decided_at))},
              {"insurer", organization(services, claim.insurer())},
              {"outcome", processing_outcome(claim.phase)},
              {"disposition", disposition(claim.phase, settled)}};
  out["insurance"].push_back(
      {{"focal", true}, {"coverage", reference("Coverage", "policy", claim.policy.hex())}});
  if (stay && stay->invoices.empty()) {
    out["adjudication"].push_back({{"category", coded(own_system("adjudication"), "reversed")}});
  }
  if (!settled.is_known) {
    out["processNote"].push_back({{"text", "This node cannot open the amounts of a decision."}});
    return out;
  }
  if (settled.decided_at == TimeMs{}) return out;
  out["total"].push_back(adjudication("benefit", money(services, settled.payable)));
  const auto add_total = [&](const char* category, std::uint64_t amount) {
    out["total"].push_back({{"category", coded(own_system("adjudication"), category)},
                            {"amount", money(services, amount)}});
  };
  if (settled.kept_part > 0) add_total("kept", settled.kept_part);
  if (const auto granted = settled.granted) {
    add_total("granted", *granted);
    if (*granted > settled.payable) add_total("set_off", *granted - settled.payable);
  }
  if (settled.paid <= 0) return out;
  const auto paid = static_cast<std::uint64_t>(settled.paid);
  const char* const extent = paid == settled.payable ? "complete" : "partial";
  out["payment"] = {{"type", coded(hl7_system("ex-paymenttype"), extent)},
                    {"date", instant(services, settled.paid_at).substr(0, 10)},
                    {"amount", money(services, paid)}};
  if (!settled.reference.empty()) out["payment"]["identifier"]["value"] = settled.reference;
  return out;
}

json claim_response(const ApiCall& call, const ClaimOfStay& one) {
  const Services& services = call.services;
  const contracts::ClaimState& claim = one.claim;
  const Settlement settled = settlement_of(call, one);
  json out = claim_resource(services, "ClaimResponse", one, settled);
  if (settled.is_for_hospital) out["payeeType"] = coded(hl7_system("payeetype"), "provider");
  const ClaimantIndex claimants(services.store);
  auto person = claimants.find(one.id);
  if (!person) person = claimants.find(claim.payload.record);  // of a bill that was corrected
  if (!person) person = claimants.find(claim.encounter);
  out["patient"] = person ? patient(services, *person) : patient(claim.subject);
  out["requestor"] = organization(services, claim.reporter);
  out["request"] = reference("Claim", "claim", one.id.hex());
  out["insurance"][0]["sequence"] = 1;
  return out;
}

json bill_item(const Services& services, const contracts::ClaimPayload& bill, std::size_t index) {
  const contracts::Item& item = bill.items[index];
  const bool is_credit = std::ranges::count(bill.additions.credits, index) > 0;
  json out = {{"sequence", index + 1}, {"productOrService", coded(item.system, item.code)}};
  out["productOrService"]["text"] = item.name.empty() && item.code.empty() ? "unknown" : item.name;
  out["encounter"].push_back(reference("Encounter", "stay-number", bill.encounter_number));
  if (item.catalogue_class != contracts::CatalogueClass::unknown) {
    out["category"] = coded(own_system("catalogue-class"), enum_name(item.catalogue_class));
  }
  if (item.day) out["servicedDate"] = contracts::civil_date_text(*item.day);
  if (item.quantity_millionths) {
    out["quantity"]["value"] =
        static_cast<double>(*item.quantity_millionths) / (is_credit ? -1e6 : 1e6);
  }
  if (item.amount) out["net"] = money(services, *item.amount, is_credit);
  return out;
}

/// The product pays by liability, not by item.
void add_liabilities(const Services& services, const CaseFile& file, const Settlement& settled,
                     json& out) {
  std::map<std::uint16_t, std::uint64_t> paid;
  for (const KeptDecision& kept : settled.kept) {
    const auto decision = decode<contracts::Decision>(kept.file.decision);
    if (!decision) continue;
    for (const contracts::DecisionLine& line : decision->lines) paid[line.liability] += line.paid;
    if (!decision->replacement) continue;
    for (const auto& part : decision->replacement->kept) paid[part.liability] += part.amount;
  }
  for (const contracts::Liability& liability : file.product.liabilities) {
    if (!paid.contains(liability.id)) continue;
    json part = adjudication("benefit", money(services, paid[liability.id]));
    part["reason"] = coded(own_system("liability"), std::to_string(liability.id));
    part["reason"]["text"] = liability.name.zh;
    out["adjudication"].push_back(std::move(part));
  }
}

void add_reasons(const Services& services, const CaseFile& file, const KeptDecision& kept,
                 json& out) {
  for (const auto& [language, text] :
       {std::pair("zh", kept.explanation_zh), std::pair("en", kept.explanation_en)}) {
    if (text.empty()) continue;
    out["processNote"].push_back(
        {{"type", "print"}, {"text", text}, {"language", coded("urn:ietf:bcp:47", language)}});
  }
  const auto decision = decode<contracts::Decision>(kept.file.decision);
  if (!decision) return;
  out["total"].push_back(adjudication("submitted", money(services, decision->billed)));
  for (const contracts::DecisionReason& reason : decision->reasons) {
    json one = {{"category", coded(own_system("adjudication"), "reason")},
                {"reason", coded(own_system("reason"), enum_name(reason.code))}};
    one["reason"]["text"] = contracts::reason_text(reason.code, contracts::Language::zh);
    using enum contracts::ReasonCode;
    const bool is_of_item = reason.code == item_refused || reason.code == class_unknown ||
                            reason.code == item_without_amount || reason.code == return_unclear ||
                            reason.code == item_not_listed;
    const bool has_item = is_of_item && reason.detail < file.payload.items.size();
    (has_item ? out["item"][reason.detail] : out)["adjudication"].push_back(std::move(one));
  }
}

/// The newest decision on this bill: one that asks for a paper or a person, else a payable one.
std::optional<KeptDecision> last_decision(const Services& services, const CaseFile& file,
                                          const Settlement& settled) {
  const auto posted = decisions_of(services.chain, file.id);
  if (posted && !posted->empty() && posted->back().content.outcome != contracts::Outcome::payable &&
      posted->back().content.payload_version == file.claim.payload.version) {
    if (auto kept = find_posted(services.store, posted->back().content)) return *kept;
  }
  return settled.kept.empty() || settled.is_outdated ? std::nullopt
                                                     : std::optional(settled.kept.back());
}

json explanation_of_benefit(const ApiCall& call, const CaseFile& file) {
  const Services& services = call.services;
  const contracts::ClaimPayload& bill = file.payload;
  const ClaimOfStay one{file.id, file.claim};
  const Settlement settled = settlement_of(call, one);
  json out = claim_resource(services, "ExplanationOfBenefit", one, settled);
  out["patient"] = patient(services, vault::normalize_person_id(bill.person.value));
  out["provider"] = organization(services, file.claim.reporter);
  if (settled.is_for_hospital) out["payee"]["type"] = coded(hl7_system("payeetype"), "provider");
  out["claim"] = reference("Claim", "claim", file.id.hex());
  out["billablePeriod"] = {{"start", contracts::civil_date_text(bill.admitted_day)},
                           {"end", contracts::civil_date_text(bill.discharged_day)}};
  json& diagnoses = out["diagnosis"];
  for (const contracts::Diagnosis& diagnosis : bill.diagnoses) {
    if (diagnosis.code.empty()) continue;
    diagnoses.push_back({{"sequence", diagnoses.size() + 1},
                         {"diagnosisCodeableConcept", coded(diagnosis.system, diagnosis.code)}});
  }
  for (std::size_t i = 0; i < bill.items.size(); ++i) {
    out["item"].push_back(bill_item(services, bill, i));
  }
  if (settled.is_known) add_liabilities(services, file, settled, out);
  if (const auto last = last_decision(services, file, settled)) {
    add_reasons(services, file, *last, out);
  }
  return out;
}

std::string next_page(const ApiCall& call, const FoundClaims& found) {
  return found.next ? call.http.path + "?after=" + found.next->hex() : "";
}

Result<std::string> search_responses(const ApiCall& call, const v1::FhirClaimSearch& in) {
  const Services& services = call.services;
  if (!api::is_own_kind(services, ledger::InstitutionKind::insurer) &&
      !api::is_own_kind(services, ledger::InstitutionKind::hospital) &&
      !api::is_own_kind(services, ledger::InstitutionKind::pharmacy)) {
    return fail(Errc::not_authorized, "only a claim's insurer and hospital have its payouts");
  }
  TRY(FoundClaims found, search_claims(call, in.terms, in.after.value_or(ClaimId{})));
  std::erase_if(found.claims, [&](const ClaimOfStay& one) {
    return one.claim.insurer() != services.self && one.claim.reporter != services.self;
  });
  TRY(const ClaimView view, view_payouts(call, found.claims, "ClaimResponse"));
  SearchSet out;
  for (const ClaimOfStay& one : found.claims) {
    if (view.shows(one.id)) out.add(claim_response(call, one));
  }
  for (const auto& [id, code] : view.denied) {
    out.warn("suppressed", "claim " + id.hex() + ": " + std::string(contracts::code_name(code)));
  }
  return std::move(out).text(next_page(call, found));
}

Result<std::string> search_explanations(const ApiCall& call, const v1::FhirClaimSearch& in) {
  if (!api::is_own_kind(call.services, ledger::InstitutionKind::insurer)) {
    return fail(
        Errc::not_authorized,
        "only the insurer has the reasons of a decision; a hospital asks for ClaimResponse");
  }
  TRY(const FoundClaims found, search_claims(call, in.terms, in.after.value_or(ClaimId{})));
  SearchSet out;
  for (const ClaimOfStay& one : found.claims) {
    if (one.claim.insurer() != call.services.self) continue;
    const auto file = open_case(call.services, call.node.contents, one.id, &call.member);
    if (file) {
      out.add(explanation_of_benefit(call, *file));
      continue;
    }
    const Errc code = file.error().code;
    const bool is_refused = code == Errc::rejected || code == Errc::not_authorized;
    if (!is_refused && code != Errc::not_found) return file.error();
    out.warn(is_refused ? "suppressed" : "incomplete",
             "claim " + one.id.hex() + ": " + file.error().context);
  }
  return std::move(out).text(next_page(call, found));
}

}  // namespace
}  // namespace baolian::node::r4

namespace baolian::node {

std::vector<ApiRoute> fhir_claim_routes() {
  return {v1::route<v1::SearchClaimResponses>(r4::search_responses),
          v1::route<v1::SearchExplanations>(r4::search_explanations)};
}

}  // namespace baolian::node
