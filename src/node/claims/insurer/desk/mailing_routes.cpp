#include <set>

#include "crypto/random.h"
#include "node/claims/common/claim_index.h"
#include "node/claims/insurer/desk/desk_routes.h"
#include "node/persons/consents/consent_request.h"
#include "node/persons/correspondence/corrected_cases.h"
#include "node/persons/correspondence/letter_counter.h"
#include "node/persons/correspondence/notice_channel.h"
#include "node/records/access/record_access.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/base/decision_id.h"
#include "node/runtime/scheduling/thread_pool.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

using api::json;
using LetterKey = std::pair<TimeMs, Hash>;

/// Each letter waits for two blocks on a thread of its own, so that all share these blocks.
constexpr std::size_t kLettersAtOnce = 50;

/// A cursor is the time and the decision, as "MS.ID".
Result<std::optional<LetterKey>> read_letter_cursor(const ApiCall& call) {
  const auto found = call.http.query.find("after");
  if (found == call.http.query.end()) return std::optional<LetterKey>();
  const std::size_t dot = found->second.find('.');
  const auto time = api::parse_number(found->second.substr(0, dot));
  if (!time || dot == std::string::npos)
    return api::bad_body("'after' must be the 'next' of the page before");
  TRY(const Hash decision, api::id_from<Hash>(found->second.substr(dot + 1), "'after'"));
  return std::optional(LetterKey(TimeMs{*time}, decision));
}

json mailing_row(const Services& services, const Letter& letter) {
  return {{"claim", letter.claim.hex()},
          {"decision", letter.number},
          {"person", masked_recipient(letter.person)},
          {"about", letter.asks_for_papers ? "papers" : "decision"},
          {"held", are_letters_held(services, letter.claim)},
          {"due_ms", letter.due == TimeMs{} ? json() : json(letter.due.value)}};
}

Result<std::string> letters_of_claim(const LetterStore& letters, const ApiCall& call) {
  TRY(const ClaimId id, api::id_from<ClaimId>(call.http.query.at("claim"), "'claim'"));
  const auto claim = contracts::find_claim(call.services.state(), id);
  json out = {{"letters", json::array()}, {"next", nullptr}};
  for (std::uint16_t number = 1; claim && number < claim->next_decision; ++number) {
    const Hash decision = decision_id(id, number);
    const auto letter = letters.find(decision);
    if (!letter && letter.error().code == Errc::not_found) continue;
    if (!letter) return letter.error();
    json row = mailing_row(call.services, *letter);
    if (letter->handover && letters.is_given(decision))
      row["printed_ms"] = letter->handover->at.value;
    out["letters"].push_back(std::move(row));
  }
  return out.dump();
}

Result<std::string> list_mailings(const LetterStore& letters, const ApiCall& call) {
  if (call.http.query.contains("claim")) return letters_of_claim(letters, call);
  TRY(const std::size_t limit, api::query_limit(call.http));
  TRY(const std::uint64_t printed, api::query_number(call.http, "printed", 0));
  TRY(const std::optional<LetterKey> after, read_letter_cursor(call));
  TRY(call.node.index.wait());
  std::vector<LetterKey> keys;
  TRY(call.services.store.find_key(
      printed == 1 ? kPrintedLetters : kLettersByDue, after, [&](const LetterKey& key) {
        if (printed == 1 ? letters.is_given(key.second) : letters.is_waiting(key.second))
          keys.push_back(key);
        return keys.size() == limit;
      }));
  json out = {{"letters", json::array()}, {"next", nullptr}};
  if (keys.size() == limit)
    out["next"] = std::to_string(keys.back().first.value) + "." + keys.back().second.hex();
  for (const auto& [time, decision] : keys) {
    const auto letter = letters.find(decision);
    if (!letter && letter.error().code == Errc::not_found) continue;
    if (!letter) return letter.error();
    json row = mailing_row(call.services, *letter);
    if (printed == 1) row["printed_ms"] = newest_first(time).value;
    out["letters"].push_back(std::move(row));
  }
  return out.dump();
}

Result<std::vector<LetterVisit>> read_mailing(const ApiCall& call) {
  LetterVisit visit;
  TRY(visit.language,
      api::one_of<contracts::Language>(api::text_or(call.body, "language", "zh"), "language"));
  TRY(visit.form, api::form_reference(call.body));
  visit.member = call.member;
  const json& named = api::list_member(call.body, "letters");
  if (named.empty() || named.size() > kLettersAtOnce)
    return api::bad_body("'letters' must name 1 to 50 letters");
  std::vector<LetterVisit> out;
  std::set<Hash> decisions;
  for (const json& one : named) {
    TRY(visit.claim, api::id_member<ClaimId>(one, "claim"));
    TRY(const std::uint64_t number, api::number_or(one, "decision", 0, 1, UINT16_MAX));
    if (number == 0) return api::bad_body("each letter needs the number of its 'decision'");
    const auto claim = contracts::find_claim(call.services.state(), visit.claim);
    if (!claim || claim->insurer() != call.services.self) {
      return fail(Errc::not_found,
                  "this insurer has no claim " + visit.claim.hex() + "; no letter was sent");
    }
    visit.number = static_cast<std::uint16_t>(number);
    visit.request = crypto::random_id<RequestId>();
    if (decisions.insert(decision_id(visit.claim, visit.number)).second) out.push_back(visit);
  }
  return out;
}

/// The letter, or why it was not handed over.
json mail_letter(const LetterStore& letters, LetterCounter& counter, const ApiCall& call,
                 LetterVisit visit) {
  const api::StaffAction action{call, "letter deliver", visit.claim.hex()};
  visit.log = [&] { return action.log(api::logged_form(visit.form)); };
  visit.record = [&] { return call.services.access.record_letter(call.member, visit.claim); };
  const auto given = action.step(counter.hand_over(visit));
  const auto kept =
      given ? letters.find(decision_id(visit.claim, visit.number)) : Result<Letter>(given.error());
  json out = {{"claim", visit.claim.hex()}, {"decision", visit.number}};
  if (!kept) {
    out["message"] = kept.error().context;
    return out;
  }
  out["recipient"] = kept->person;
  out["letter"] = given->text;
  out["height"] = given->height.value;
  return out;
}

Result<std::string> mail_letters(const LetterStore& letters, LetterCounter& counter,
                                 const ApiCall& call) {
  TRY(const std::vector<LetterVisit> visits, read_mailing(call));
  // Listed first: if the answer is lost or the printer fails, the clerk finds the letters again.
  const TimeMs now = call.services.clock();
  Changes listed;
  for (const LetterVisit& one : visits) {
    const Hash decision = decision_id(one.claim, one.number);
    if (letters.is_given(decision) || are_letters_held(call.services, one.claim)) continue;
    listed.put(kPrintedLetters, {newest_first(now), decision}, Mark());
  }
  if (listed.size() > 0) call.services.store.commit(std::move(listed));
  std::vector<json> results(visits.size());
  in_parallel(visits.size(),
              [&](std::size_t i) { results[i] = mail_letter(letters, counter, call, visits[i]); });
  json out = {{"letters", json::array()}, {"failed", json::array()}};
  for (json& one : results) {
    json& list = out[one.contains("letter") ? "letters" : "failed"];
    list.push_back(std::move(one));
  }
  return out.dump();
}

}  // namespace

std::vector<ApiRoute> mailing_routes(const LetterStore& letters, LetterCounter& counter) {
  return {
      {.method = "GET",
       .path = "/v1/mailings",
       /// Sorted by deadline. `printed=1` lists earlier mailings, the newest first. `claim` lists
       /// all letters of one claim; those given in any way have `printed_ms`.
       .summary = "The letters that are due, by deadline; or those that were printed.",
       .roles = {Role::claims_adjuster, Role::compliance, Role::data_officer},
       .retry = Retry::runs_again,
       .parameters = {{"printed", Field::flag}, {"limit", Field::count}, {"after"}, {"claim"}},
       .answer = "letters:[{...Letter printed_ms?:int}] next:text|null",
       .handler = std::bind_front(list_mailings, std::cref(letters))},
      {.method = "POST",
       .path = "/v1/mailings",
       /// Takes 1 to 50 letters of this insurer. A repeat returns copies.
       .summary = "Records letters as sent and returns them for printing.",
       .roles = {Role::claims_adjuster, Role::data_officer},
       .retry = Retry::runs_again,  // each showing of a letter is recorded
       .members = {required({"letters", Field::objects, {{"claim"}, {"decision", Field::number}}}),
                   {"language"},
                   {"form"}},
       .records_access = true,
       .answer = "letters:[{claim decision:int recipient letter height:int}] failed:[{claim "
                 "decision:int message}]",
       .handler = std::bind_front(mail_letters, std::cref(letters), std::ref(counter))},
  };
}

}  // namespace baolian::node
