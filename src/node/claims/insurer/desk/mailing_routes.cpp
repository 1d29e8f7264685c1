#include <set>

#include "core/decimal.h"
#include "crypto/random.h"
#include "node/claims/common/claim_index.h"
#include "node/claims/insurer/desk/desk_routes.h"
#include "node/claims/insurer/desk/letters_api.h"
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

using LetterKey = std::pair<TimeMs, Hash>;

/// Each letter waits for two blocks on a thread of its own, so that all share these blocks.
constexpr std::size_t kLettersAtOnce = 50;

/// A cursor is the time and the decision, as "MS.ID".
Result<std::optional<LetterKey>> read_letter_cursor(const std::optional<std::string>& after) {
  if (!after) return std::optional<LetterKey>();
  const std::size_t dot = after->find('.');
  const auto time = parse_number(after->substr(0, dot));
  if (!time || dot == std::string::npos)
    return api::bad_body("'after' must be the 'next' of the page before");
  TRY(const Hash decision, api::id_from<Hash>(after->substr(dot + 1), "'after'"));
  return std::optional(LetterKey(TimeMs{*time}, decision));
}

v1::ListedLetter listed_letter(const Services& services, const Letter& letter) {
  return {.claim = letter.claim,
          .decision = letter.number,
          .person = masked_recipient(letter.person),
          .about = letter.asks_for_papers ? "papers" : "decision",
          .held = are_letters_held(services, letter.claim),
          .due_ms = letter.due == TimeMs{} ? std::nullopt : std::optional(letter.due)};
}

Result<v1::ListMailings::Out> letters_of_claim(const LetterStore& letters, const ApiCall& call,
                                               const ClaimId& id) {
  const auto claim = contracts::find_claim(call.services.state(), id);
  v1::ListMailings::Out out;
  for (std::uint16_t number = 1; claim && number < claim->next_decision; ++number) {
    const Hash decision = decision_id(id, number);
    const auto letter = letters.find(decision);
    if (!letter && letter.error().code == Errc::not_found) continue;
    if (!letter) return letter.error();
    out.letters.push_back({listed_letter(call.services, *letter)});
    if (letter->handover && letters.is_given(decision))
      out.letters.back().printed_ms = letter->handover->at;
  }
  return out;
}

Result<v1::ListMailings::Out> list_mailings(const LetterStore& letters, const ApiCall& call,
                                            const v1::ListMailings::In& in) {
  if (in.claim) return letters_of_claim(letters, call, *in.claim);
  const auto limit = std::min<std::size_t>(in.limit.value_or(api::kPageMax), api::kPageMax);
  TRY(const std::optional<LetterKey> after, read_letter_cursor(in.after));
  TRY(call.node.index.wait());
  std::vector<LetterKey> keys;
  TRY(call.services.store.find_key(
      in.printed ? kPrintedLetters : kLettersByDue, after, [&](const LetterKey& key) {
        if (in.printed ? letters.is_given(key.second) : letters.is_waiting(key.second))
          keys.push_back(key);
        return keys.size() == limit;
      }));
  v1::ListMailings::Out out;
  if (keys.size() == limit)
    out.next = std::to_string(keys.back().first.value) + "." + keys.back().second.hex();
  for (const auto& [time, decision] : keys) {
    const auto letter = letters.find(decision);
    if (!letter && letter.error().code == Errc::not_found) continue;
    if (!letter) return letter.error();
    out.letters.push_back({listed_letter(call.services, *letter)});
    if (in.printed) out.letters.back().printed_ms = newest_first(time);
  }
  return out;
}

Result<std::vector<LetterVisit>> read_mailing(const ApiCall& call, const v1::MailLetters::In& in) {
  LetterVisit visit;
  TRY(visit.language, api::one_of<contracts::Language>(in.language.value_or("zh"), "language"));
  TRY(visit.form, api::form_reference(in.form));
  visit.member = call.member;
  if (in.letters.empty() || in.letters.size() > kLettersAtOnce)
    return api::bad_body("'letters' must name 1 to 50 letters");
  std::vector<LetterVisit> out;
  std::set<Hash> decisions;
  for (const v1::MailLetters::Asked& one : in.letters) {
    if (!one.claim) return api::bad_body("'claim' must be a text");
    visit.claim = *one.claim;
    TRY(const std::uint64_t number, v1::number_or(one.decision, "decision", 0, 1, UINT16_MAX));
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
Result<v1::MailLetters::Mailed> mail_letter(const LetterStore& letters, LetterCounter& counter,
                                            const ApiCall& call, LetterVisit visit) {
  const api::StaffAction action{call, "letter deliver", visit.claim.hex()};
  visit.log = [&] { return action.log(api::logged_form(visit.form)); };
  visit.record = [&] { return call.services.access.record_letter(call.member, visit.claim); };
  TRY(const LetterAnswer given, action.step(counter.hand_over(visit)));
  TRY(const Letter kept, letters.find(decision_id(visit.claim, visit.number)));
  return v1::MailLetters::Mailed{.claim = visit.claim,
                                 .decision = visit.number,
                                 .recipient = kept.person,
                                 .letter = given.text,
                                 .height = given.height};
}

Result<v1::MailLetters::Out> mail_letters(const LetterStore& letters, LetterCounter& counter,
                                          const ApiCall& call, const v1::MailLetters::In& in) {
  TRY(const std::vector<LetterVisit> visits, read_mailing(call, in));
  // Listed first: if the answer is lost or the printer fails, the clerk finds the letters again.
  const TimeMs now = call.services.clock();
  Changes listed;
  for (const LetterVisit& one : visits) {
    const Hash decision = decision_id(one.claim, one.number);
    if (letters.is_given(decision) || are_letters_held(call.services, one.claim)) continue;
    listed.put(kPrintedLetters, {newest_first(now), decision}, Mark());
  }
  if (listed.size() > 0) call.services.store.commit(std::move(listed));
  std::vector<Result<v1::MailLetters::Mailed>> results(visits.size(), v1::MailLetters::Mailed());
  in_parallel(visits.size(),
              [&](std::size_t i) { results[i] = mail_letter(letters, counter, call, visits[i]); });
  v1::MailLetters::Out out;
  for (std::size_t i = 0; i < visits.size(); ++i) {
    if (results[i]) {
      out.letters.push_back(*std::move(results[i]));
    } else {
      out.failed.push_back({visits[i].claim, visits[i].number, results[i].error().context});
    }
  }
  return out;
}

}  // namespace

std::vector<ApiRoute> mailing_routes(const LetterStore& letters, LetterCounter& counter) {
  return {
      v1::route<v1::ListMailings>(std::bind_front(list_mailings, std::cref(letters))),
      v1::route<v1::MailLetters>(
          std::bind_front(mail_letters, std::cref(letters), std::ref(counter))),
  };
}

}  // namespace baolian::node
