#include "node/claims/insurer/desk/letter_routes.h"

#include "crypto/random.h"
#include "node/claims/common/public_contents.h"
#include "node/persons/consents/consent_request.h"
#include "node/persons/correspondence/corrected_cases.h"
#include "node/records/access/record_access.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {

v1::LetterState letter_state(const Services& services, const ClaimId& id,
                             const contracts::ClaimState& claim) {
  v1::LetterState out{.claim = id,
                      .insurer_name = institution_name(services.state(), claim.insurer()),
                      .state = claim.phase,
                      .reviews = claim.reviews,
                      .letter = "none"};
  for (std::uint16_t n = 1; n < claim.next_decision; ++n) {
    const auto decision = contracts::find_decision(services.state(), id, n);
    if (!decision || is_outdated(services.state(), id, n)) continue;
    const bool waits = decision->owes_explanation();
    out.letter = waits ? "waits" : "given";
    if (decision->explain_due == TimeMs{}) out.letter = "on_request";
    if (!waits) continue;
    out.due_ms = decision->explain_due;
    break;
  }
  if (claim.phase == contracts::ClaimPhase::waiting_paper) out.letter = "asks_for_papers";
  return out;
}

std::vector<ApiRoute> LetterRoutes::routes() {
  return {
      v1::route<v1::ListLetters>(std::bind_front(&LetterRoutes::list, this)),
      v1::route<v1::FindLetters>(std::bind_front(&LetterRoutes::find, this)),
      v1::route<v1::DeliverLetter>(std::bind_front(&LetterRoutes::deliver, this)),
  };
}

Result<v1::ListLetters::Out> LetterRoutes::list(const ApiCall&,
                                                const v1::ListLetters::In& in) const {
  if (!api::is_own_kind(services_, ledger::InstitutionKind::insurer)) {
    return fail(Errc::bad_argument,
                "insurers write letters; ask for those of the person in front of you by his "
                "number");
  }
  const auto limit = std::min<std::size_t>(in.limit.value_or(api::kPageMax), api::kPageMax);
  TRY(const auto page, letters_.letters().waiting(in.after.value_or(Hash()), limit));
  v1::ListLetters::Out out;
  for (const auto& letter : page) {
    out.letters.push_back(
        {.claim = letter.claim,
         .decision = letter.number,
         .person = letter.person,
         .about = letter.asks_for_papers ? "papers" : "decision",
         .held = are_letters_held(services_, letter.claim),
         .due_ms = letter.due == TimeMs{} ? std::nullopt : std::optional(letter.due)});
  }
  if (page.size() == limit) out.next = page.back().decision;
  return out;
}

Result<v1::FindLetters::Out> LetterRoutes::find(const ApiCall& call,
                                                const v1::FindLetters::In& in) const {
  TRY(const std::string person, v1::number_of(services_, in.person));
  TRY(const Height recorded, services_.access.record_question(call.member, "letter list", person));
  TRY(const std::vector<ClaimId> claims, claims_of_person(services_, letters_, person));
  const bool serves_everyone =
      api::is_own_kind(services_, ledger::InstitutionKind::medical_insurance);
  v1::FindLetters::Out out;
  for (const ClaimId& id : claims) {
    const auto claim = contracts::find_claim(services_.state(), id);
    const bool may_ask = claim && (serves_everyone || claim->reporter == services_.self ||
                                   claim->insurer() == services_.self);
    if (!may_ask) continue;
    const auto terms =
        contracts::find_product(services_.state(), claim->product, claim->product_version);
    const auto product = call.node.contents.product(terms ? terms->content : Hash{});
    out.letters.push_back({.state = letter_state(services_, id, *claim),
                           .reporter_name = institution_name(services_.state(), claim->reporter),
                           .filed_ms = claim->filed_at,
                           .product_name = product ? product->name.zh : "",
                           .product_name_en = product ? product->name.en : ""});
  }
  if (recorded.value > 0) out.access_height = recorded;
  return out;
}

Result<v1::DeliverLetter::Out> LetterRoutes::deliver(const ApiCall& call,
                                                     const v1::DeliverLetter::In& in) const {
  LetterVisit visit;
  TRY(const RequestId request, api::request_id(call, call.body));
  visit.claim = in.claim;
  visit.number = static_cast<std::uint16_t>(in.decision.value_or(0));
  const std::string language = in.language.value_or("zh");
  const auto known = enum_from_name<contracts::Language>(language);
  if (!known) return api::bad_body("'language' must be zh or en");
  visit.language = *known;
  visit.form = in.form.value_or("");
  visit.member = call.member;
  // A retry gets the same letter, not the next one. It is another access, so it needs another id.
  const std::pair key(visit.claim, request);
  TRY(const auto earlier, services_.store.get(kLettersOfRequests, key));
  visit.request = earlier ? crypto::random_id<RequestId>() : request;
  if (earlier) {
    visit.number = earlier->number;
  } else if (call.body.contains("request_id")) {
    visit.chosen = [&](std::uint16_t one) { services_.store.put(kLettersOfRequests, key, {one}); };
  }
  const api::StaffAction action{call, "letter deliver", visit.claim.hex()};
  visit.log = [&] { return action.log(api::logged_form(visit.form)); };
  visit.record = [&] { return services_.access.record_letter(call.member, visit.claim); };
  TRY(const LetterAnswer letter, action.step(counter_.hand_over(visit)));
  return v1::DeliverLetter::Out{.claim = visit.claim,
                                .decision = letter.number,
                                .language = language,
                                .letter = letter.text,
                                .more = letter.more,
                                .height = letter.height,
                                .repeated = earlier.has_value(),
                                .request_id = request};
}

}  // namespace baolian::node
