#include "node/claims/insurer/desk/search.h"

#include <algorithm>
#include <map>
#include <set>

#include "contracts/claims/encounter_id.h"
#include "contracts/state_keys.h"
#include "core/normalized_text.h"
#include "crypto/random.h"
#include "formats/fhir/money.h"
#include "formats/fhir/person_number.h"
#include "node/claims/common/claim_index.h"
#include "node/claims/common/reported_numbers.h"
#include "node/claims/common/search_ids.h"
#include "node/claims/common/tag_scope.h"
#include "node/claims/insurer/desk/claims_api.h"
#include "node/claims/insurer/payments/decision_json.h"
#include "node/persons/correspondence/corrected_cases.h"
#include "node/persons/pseudonyms/added_numbers.h"
#include "node/persons/pseudonyms/person_policies.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/records/access/record_index.h"
#include "node/records/access/search_words.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"

namespace baolian::node {
namespace {

using contracts::id_cast;
using ClaimSet = std::set<ClaimId>;

constexpr Roles kSearchRoles = {Role::claims_adjuster, Role::clinician, Role::data_officer,
                                Role::compliance, Role::auditor};
/// Those to whom view_payouts() shows a payout, at an insurer and at a hospital.
constexpr Roles kInsurerPayoutRoles = {Role::claims_adjuster, Role::compliance, Role::auditor,
                                       Role::gateway};
constexpr Roles kReporterPayoutRoles = {Role::claims_adjuster, Role::data_officer, Role::compliance,
                                        Role::gateway};
constexpr std::size_t kSearchTextMax = 128;  // of an entry of the staff log

/// Empty or 0: not searched by.
struct SearchTerms {
  std::string claim;
  std::string policy;
  std::string person;
  std::string stay;
  std::uint64_t amount = 0;
  bool is_one_text = false;  ///< the terms are readings of one text, so any of them may hold
};

Result<std::string> search_text(const std::optional<std::string>& typed, const std::string& name) {
  if (!typed) return std::string();
  std::string out = normalized(*typed);
  if (!out.empty() && out.size() <= kSearchTextMax) return out;
  return api::bad_body("'" + name + "' must have 1 to 128 bytes");
}

Result<std::string> search_digits(const std::optional<std::string>& typed,
                                  const std::string& name) {
  TRY(std::string text, search_text(typed, name));
  if (text.empty()) return text;
  if (auto digits = id_digits(text)) return *std::move(digits);
  return api::bad_body("'" + name + "' must be an id, or at least its first 8 digits");
}

/// Reads an amount as pages and letters print it; 0 if the text is none.
std::uint64_t typed_amount(std::string text, const std::string& currency) {
  for (const std::string_view sign : {currency.c_str(), "¥", "￥", "元", ",", " "}) {
    for (auto at = text.find(sign); at != std::string::npos; at = text.find(sign)) {
      text.erase(at, sign.size());
    }
  }
  if (text.find_first_not_of("0123456789.") != std::string::npos) return 0;
  const auto amount = fhir::parse_amount(text, fhir::currency_minor_digits(currency));
  return amount ? *amount : 0;
}

/// The number of the decision whose commitment begins so; 0 if there is none.
std::uint16_t decision_of_code(const Services& services, const ClaimId& id,
                               const contracts::ClaimState& claim, const std::string& digits) {
  for (std::uint16_t number = 1; number < claim.next_decision; ++number) {
    const auto one = contracts::find_decision(services.state(), id, number);
    if (one && one->decision.hex().starts_with(digits)) return number;
  }
  // Only the blocks have requests for papers.
  const auto posted = decisions_of(services.chain, id);
  if (!posted) return 0;
  for (const PostedDecision& one : *posted) {
    if (one.content.decision.hex().starts_with(digits)) return one.content.number;
  }
  return 0;
}

bool is_standing_letter(const Services& services, const ClaimId& id,
                        const contracts::ClaimState& claim, std::uint16_t number) {
  using contracts::ClaimPhase;
  if (claim.phase == ClaimPhase::void_ || claim.phase == ClaimPhase::withdrawn ||
      are_letters_held(services, id))
    return false;
  if (!contracts::find_decision(services.state(), id, number))
    return claim.phase == ClaimPhase::waiting_paper && number + 1 == claim.next_decision;
  for (std::uint16_t later = claim.next_decision; --later > number;) {
    if (contracts::find_decision(services.state(), id, later)) return false;
  }
  return !is_outdated(services.state(), id, number);
}

/// Users take a match as proof of the letter, so the code of a replaced letter is an error.
Result<std::optional<ClaimId>> claim_of_letter(const Services& services, const std::string& text) {
  const auto code = document_code(text);
  if (!code) return std::optional<ClaimId>();
  for (const Hash& found : ids_beginning_with(services, IdKind::claim, code->id)) {
    const auto id = id_cast<ClaimId>(found);
    const auto claim = contracts::find_claim(services.state(), id);
    if (!claim || !may_see(services, *claim)) continue;
    const std::uint16_t number = decision_of_code(services, id, *claim, code->check);
    if (number == 0) continue;
    if (is_standing_letter(services, id, *claim, number)) return std::optional(id);
    return fail(Errc::request_conflict,
                "NOT VERIFIED: the claim has changed since this letter. Search for the 12 digits "
                "before the hyphen");
  }
  return std::optional<ClaimId>();
}

Result<SearchTerms> readings_of_text(const ApiCall& call, const std::string& text) {
  const Services& services = call.services;
  SearchTerms out;
  out.is_one_text = true;
  TRY(const auto claim, claim_of_letter(services, text));
  if (claim) {
    out.claim = claim->hex();
    return out;
  }
  if (const auto digits = id_digits(text)) {
    out.claim = out.policy = *digits;
    // A search for an id needs no entry, and so no quorum.
    const bool is_id = !ids_beginning_with(services, IdKind::claim, *digits).empty() ||
                       !ids_beginning_with(services, IdKind::policy, *digits).empty();
    if (is_id || !kSearchRoles.allow(call.member)) return out;
  }
  const auto person = fhir::read_person_number(text, services.genesis.person_id_systems);
  if (person) out.person = person->number;
  out.stay = text;
  out.amount = typed_amount(text, services.genesis.currency);
  return out;
}

Result<SearchTerms> read_search_terms(const ApiCall& call, const v1::SearchInput& in) {
  SearchTerms out;
  TRY(out.claim, search_digits(in.claim, "claim"));
  TRY(out.policy, search_digits(in.policy, "policy"));
  TRY(out.stay, search_text(in.stay, "stay"));
  TRY(out.amount, v1::number_or(in.amount_fen, "amount_fen", 0, 0, contracts::kAmountMax));
  if (in.person) {
    TRY(out.person, v1::known_number_of(call.services, in.person));
    if (out.person.empty() || out.person.size() > kSearchTextMax) {
      return api::bad_body("the person's number must have 1 to 128 bytes");
    }
  }
  TRY(const std::string text, search_text(in.text, "text"));
  const bool has_terms =
      out.amount > 0 || !(out.claim + out.policy + out.stay + out.person).empty();
  if (has_terms == !text.empty()) {
    return api::bad_body("search either by text, or by person, stay, policy, claim or amount");
  }
  if (has_terms) return out;
  return readings_of_text(call, text);
}

Result<Height> record_search(const ApiCall& call, const SearchTerms& terms) {
  if (terms.person.empty() && terms.stay.empty() && terms.amount == 0) return Height{};
  TRY(kSearchRoles.require(call.member));
  // The chain would refuse each hit to other roles, and "no claim" would be a wrong answer.
  if (terms.amount > 0 && !terms.is_one_text) {
    const bool is_insurer = api::is_own_kind(call.services, ledger::InstitutionKind::insurer);
    const Roles& roles = is_insurer ? kInsurerPayoutRoles : kReporterPayoutRoles;
    TRY(roles.require(call.member));
  }
  const bool may_be_name = terms.is_one_text && !terms.stay.empty() &&
                           terms.stay.find_first_of("0123456789") == std::string::npos;
  const std::string about = !terms.person.empty() ? terms.person
                            : may_be_name         ? "a text"
                            : !terms.stay.empty() ? terms.stay
                                                  : "a payout";
  return call.services.access.record_question(call.member, "claim search", about);
}

Result<ClaimSet> found_by_policies(const Services& services, const std::vector<Hash>& policies) {
  ClaimSet out;
  for (const Hash& policy : policies) {
    TRY(const auto filed, claims_under_policy(services, id_cast<PolicyId>(policy)));
    out.insert(filed.begin(), filed.end());
  }
  return out;
}

/// Pseudonyms are keyed hashes, so the chain itself is the index.
Result<ClaimSet> found_by_person(const Services& services, const std::string& number) {
  std::vector<Hash> policies;
  TRY(const Person person, services.pseudonyms.find(number));
  Subjects subjects = person.lasting();
  subjects.append_range(subjects_of_insured(services, number));
  for (const auto& one : policies_under(services.state(), subjects))
    policies.push_back(id_cast<Hash>(one.first));
  TRY(ClaimSet out, found_by_policies(services, policies));
  // A node may have the key for patients without that of each insurer.
  TRY(const RecordsOfVisits found, records_of_visits(services, person));
  for (const RecordId& record : found.records) {
    for (const ClaimId& id : claims_of_record(services, record)) {
      // Only the bill tells whose claim it is: anybody can bring a paper for it.
      const auto claim = contracts::find_claim(services.state(), id);
      if (claim && claim->payload.record == record) out.insert(id);
    }
  }
  return out;
}

/// The id of the first stay with a number follows from that number. Further ones are in the index,
/// as are all of an insurer, which lacks the key.
Result<ClaimSet> found_by_stay(const Services& services, const std::string& number) {
  TRY(const std::vector<Hash> indexed, stays_with_number(services, number));
  std::set<EncounterId> stays;
  for (const Hash& id : indexed) stays.insert(id_cast<EncounterId>(id));
  if (services.pseudonyms.can_tag()) {
    const std::vector<InstitutionId> all = all_institutions(services.state());
    TagScope tags(services);
    for (const InstitutionId& one : all) tags.add_stay(one, number);
    TRY(tags.ask());
    for (const InstitutionId& one : all) {
      for (const EncounterTag& tag : stay_tags_at(services, one, number)) {
        stays.insert(contracts::encounter_id(one, tag));
      }
    }
    if (const auto tag = reported_stay(services, number)) {
      stays.insert(contracts::encounter_id(services.self, *tag));
    }
  }
  ClaimSet out;
  for (const EncounterId& stay : stays) {
    for (const auto& [id, claim] : claims::claims_of_stay(services.state(), stay)) {
      out.insert(id);
      for (const ClaimId& earlier : claims_of_record(services, claim.payload.record)) {
        out.insert(earlier);
      }
    }
  }
  return out;
}

Result<ClaimSet> found_by_payout(const Services& services, std::uint64_t amount) {
  TRY(const std::vector<Hash> indexed, claims_with_payout(services, amount));
  ClaimSet out;
  for (const Hash& one : indexed) {
    const auto id = id_cast<ClaimId>(one);
    const auto claim = contracts::find_claim(services.state(), id);
    if (claim && std::ranges::count(known_payouts(services, id, *claim), amount) > 0)
      out.insert(id);
  }
  return out;
}

struct SearchHits {
  ClaimSet all;
  ClaimSet by_payout;
  std::vector<std::string> searched_by;
};

Result<SearchHits> find_hits(const Services& services, const SearchTerms& terms) {
  SearchHits out;
  const auto add = [&](const char* name, Result<ClaimSet> found) -> Result<void> {
    if (!found) return found.error();
    if (terms.is_one_text || out.searched_by.empty()) {
      out.all.merge(*found);
    } else {
      std::erase_if(out.all, [&](const ClaimId& id) { return !found->contains(id); });
    }
    out.searched_by.emplace_back(name);
    return ok();
  };
  if (!terms.claim.empty()) {
    ClaimSet named;
    for (const Hash& id : ids_beginning_with(services, IdKind::claim, terms.claim)) {
      named.insert(id_cast<ClaimId>(id));
    }
    TRY(add("claim", named));
  }
  if (!terms.policy.empty()) {
    const auto policies = ids_beginning_with(services, IdKind::policy, terms.policy);
    TRY(add("policy", found_by_policies(services, policies)));
  }
  if (!terms.person.empty()) TRY(add("person", found_by_person(services, terms.person)));
  if (!terms.stay.empty()) TRY(add("stay", found_by_stay(services, terms.stay)));
  if (terms.amount > 0) {
    TRY(out.by_payout, found_by_payout(services, terms.amount));
    TRY(add("amount", out.by_payout));
  }
  return out;
}

/// Refuses a term that this node cannot know: "no claim" would be a wrong answer.
Result<void> check_searchable(const Services& services, SearchTerms& terms) {
  const bool is_party = api::is_own_kind(services, ledger::InstitutionKind::insurer) ||
                        api::is_own_kind(services, ledger::InstitutionKind::hospital) ||
                        api::is_own_kind(services, ledger::InstitutionKind::pharmacy);
  std::string unknown;
  if (!is_party && std::exchange(terms.amount, 0) > 0) unknown = "payouts";
  if (!is_party && !services.pseudonyms.can_tag() && !std::exchange(terms.stay, {}).empty()) {
    unknown = "numbers of stays";
  }
  const bool knows_persons = services.pseudonyms.are_evaluated()
                                 ? is_party || services.pseudonyms.can_derive(kCare)
                                 : !services.subjects.audiences().empty();
  if (!knows_persons && !std::exchange(terms.person, {}).empty()) {
    unknown = "numbers of persons";
  }
  const bool has_other_reading =
      terms.is_one_text && !(terms.claim + terms.stay + terms.person).empty();
  if (unknown.empty() || has_other_reading) return ok();
  return fail(Errc::not_authorized,
              "this node knows no " + unknown + "; search at the insurer or the hospital");
}

/// A row that was found by its payout shows that payout.
Result<void> record_payouts(const ApiCall& call, const ClaimSet& by_payout, FoundClaims& page) {
  auto revealed = page.claims;
  std::erase_if(revealed, [&](const auto& one) { return !by_payout.contains(one.id); });
  if (revealed.empty()) return ok();
  TRY(const ClaimView view, view_payouts(call, revealed, "claims with a payout"));
  page.recorded = view.height;
  std::erase_if(page.claims, [&](const auto& one) { return !view.shows(one.id); });
  return ok();
}

/// A mistyped number must not look like a person without claims.
Result<void> check_typed_number(const Services& services, const v1::SearchInput& in) {
  if (in.person) TRY(v1::number_of(services, *in.person));
  const std::string text = normalized(in.text.value_or(""));
  const auto person = fhir::read_person_number(text, services.genesis.person_id_systems);
  const auto digits = std::ranges::count_if(text, [](char c) { return c >= '0' && c <= '9'; });
  // A resident number has 15 or 18 characters; a slip adds, drops or replaces one.
  if (person || digits < 14 || text.size() > 19 || std::ssize(text) > digits + 2) return ok();
  return api::bad_body("nothing was found, and this is no valid ID number: " +
                       person.error().context);
}

Result<FoundClaims> search_page(const ApiCall& call, const v1::SearchInput& in,
                                const ClaimId& after) {
  const Services& services = call.services;
  TRY(const std::size_t limit, v1::number_or(in.limit, "limit", 0, 1, api::kPageMax));
  contracts::ClaimPhase phase = kAnyPhase;
  if (in.state) {
    TRY(phase, api::one_of<contracts::ClaimPhase>(*in.state, "state"));
  }
  const auto last = contracts::find_claim(services.state(), after);
  if (!last && !after.is_zero()) return api::bad_body("'after' names no claim");
  TRY(call.node.index.wait());
  TRY(SearchTerms terms, read_search_terms(call, in));
  TRY(check_searchable(services, terms));
  FoundClaims out;
  TRY(out.recorded, record_search(call, terms));
  TRY(const SearchHits hits, find_hits(services, terms));
  if (hits.all.empty()) TRY(check_typed_number(services, in));
  out.searched_by = hits.searched_by;
  std::vector<claims::ClaimOfStay> rest;
  for (const ClaimId& id : hits.all) {
    auto claim = contracts::find_claim(services.state(), id);
    if (!claim || !may_see(services, *claim)) continue;
    if (last && std::pair(claim->filed_at, id) >= std::pair(last->filed_at, after)) continue;
    if (phase == kAnyPhase || phase == claim->phase) rest.push_back({id, *std::move(claim)});
  }
  std::ranges::sort(rest, {},
                    [](const auto& one) { return std::pair(one.claim.filed_at, one.id); });
  // `next` must not name a claim whose payout was refused, so a page without rows goes on.
  while (out.claims.empty() && !rest.empty()) {
    for (; out.claims.size() < limit && !rest.empty(); rest.pop_back()) {
      out.claims.push_back(std::move(rest.back()));
    }
    TRY(record_payouts(call, hits.by_payout, out));
  }
  if (!rest.empty()) out.next = out.claims.back().id;
  return out;
}

Result<v1::SearchClaims::Out> answer_search(const ApiCall& call, const v1::SearchClaims::In& in) {
  TRY(const ClaimId after, v1::id_or_zeros<ClaimId>(in.after, "after"));
  TRY(const FoundClaims found, search_page(call, in.terms, after));
  v1::SearchClaims::Out out{.next = found.next, .searched_by = found.searched_by};
  for (const auto& [id, claim] : found.claims) {
    out.claims.push_back(claim_answer(call.services, id, claim));
  }
  if (found.recorded != Height{}) out.access_height = found.recorded;
  return out;
}

/// A claim is a legal basis only for the purpose of payment, which the roles of a hospital's
/// officers do not serve. They read the hospital's own bill, for its operations.
ledger::Operation own_bill_reading(const ApiCall& call, const contracts::ClaimState& claim) {
  const contracts::MemberState& member = call.member;
  const bool is_officer = member.has(Role::data_officer) || member.has(Role::compliance);
  const bool is_program = member.member.kind == ledger::MemberKind::system;
  contracts::RecordsRead reading;
  reading.record = claim.payload;
  reading.purpose = is_officer ? contracts::Purpose::hoperat : contracts::Purpose::hpaymt;
  reading.basis = {contracts::BasisKind::care, id_cast<Hash>(claim.encounter)};
  reading.vault = call.services.vault_member;
  reading.originator = {call.services.self, member.member.id, contracts::SignedBy::institution};
  reading.mode = is_program ? contracts::ReadMode::automatic : contracts::ReadMode::human;
  return contracts::make_operation(reading, crypto::random_id<RequestId>());
}

}  // namespace

Result<ClaimView> view_payouts(const ApiCall& call, const std::vector<claims::ClaimOfStay>& found,
                               std::string_view question) {
  const Services& services = call.services;
  std::vector<ClaimId> insured;
  std::vector<ClaimId> reported;
  std::map<ClaimId, contracts::RecordRef> erased;
  std::vector<ledger::Operation> readings;
  for (const auto& [id, claim] : found) {
    const bool is_insurer = claim.insurer() == services.self;
    // Only its claim opens an erased bill. The chain may not see the role, so check it here.
    if (!is_insurer && kReporterPayoutRoles.allow(call.member) &&
        contracts::is_erased(services.state(), claim.payload.record)) {
      erased.emplace(id, claim.payload);
      continue;
    }
    (is_insurer ? insured : reported).push_back(id);
    if (!is_insurer) readings.push_back(own_bill_reading(call, claim));
  }
  ClaimView out;
  if (!insured.empty()) {
    TRY(out, services.access.view_claims(call.member, insured, question));
  }
  if (!erased.empty()) {
    TRY(ClaimView view, services.access.view_payouts(call.member, erased));
    out.denied.merge(view.denied);
    out.height = view.height;
  }
  if (readings.empty()) return out;
  TRY(const auto outcomes,
      services.submitter.submit_and_wait(services.gateway_key(), std::move(readings)));
  for (std::size_t i = 0; i < outcomes.size(); ++i) {
    const ledger::Receipt& receipt = outcomes[i].receipt;
    if (receipt.status != ledger::ReceiptStatus::applied) return receipt_error(receipt);
    const auto denied = contracts::find_event<contracts::Denied>(receipt);
    if (denied) out.denied.emplace(reported[i], denied->code);
    out.height = outcomes[i].height;
  }
  return out;
}

Result<FoundClaims> search_claims(const ApiCall& call, const v1::SearchInput& in,
                                  const ClaimId& after) {
  return search_page(call, in, after);
}

std::vector<ApiRoute> search_routes() {
  return joined({{v1::route<v1::SearchClaims>(answer_search)}, id_routes()});
}

}  // namespace baolian::node
