#include "node/persons/pseudonyms/evaluation.h"

#include "contracts/calendar.h"
#include "crypto/random.h"
#include "node/persons/pseudonyms/cover_keys.h"
#include "node/persons/pseudonyms/key_parts.h"
#include "node/persons/pseudonyms/person.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

using Days = std::vector<std::uint32_t>;
using contracts::kFoundingKeys;

const InstitutionId kInsurer{{9}};

KeyCalendar calendar_of(const Days& first_days) {
  KeyCalendar out;
  out.has_old_keys = first_days.front() != kFoundingKeys;
  out.founding_day = 20'000;
  out.evaluators.places = {{{1}}, {{2}}, {{3}}};
  for (const std::uint32_t day : first_days) {
    out.rows.push_back({{}, day, out.evaluators.places, {{}, {}, {}}, 0b111, 0, false});
  }
  return out;
}

struct ThreeEvaluators {
  std::array<crypto::Scalar, 3> parts{crypto::new_blinding(), crypto::new_blinding(),
                                      crypto::new_blinding()};
  KeyCalendar calendar = calendar_of({kFoundingKeys});
  Evaluation asked{
      {"999999198001010018", "999999198504040046"},
      {},
      {{KeyUse::person, kCare, kFoundingKeys}, {KeyUse::person, kInsurer, kFoundingKeys}},
      {}};
  BlindQuestion question;

  ThreeEvaluators() {
    for (std::size_t i = 0; i < 3; ++i)
      calendar.rows[0].checks[i] = *crypto::oprf::public_key(parts[i]);
    blind();
  }
  void blind() {
    asked.blindings = {crypto::new_blinding(), crypto::new_blinding()};
    question = asked.question().value();
  }
  /// Without proofs: the share.
  SignedAnswer answer(unsigned place, bool with_proofs) const {
    HeldParts held;
    for (const unsigned part : {place, (place + 1) % 3})
      held[static_cast<std::uint8_t>(part)][kFoundingKeys] = parts[part];
    SignedAnswer out;
    out.evaluator = calendar.evaluators.places[place];
    out.parts = evaluate(calendar, out.evaluator, held, question, with_proofs ? 0b111 : 0).value();
    return out;
  }
  Result<std::vector<NumberSecret>> secrets(const std::vector<SignedAnswer>& answers) const {
    CheckedAnswers checked(calendar, question);
    for (const SignedAnswer& one : answers) checked.add(one);
    return checked.secrets(asked);
  }
  std::vector<NumberSecret> right() const {
    return secrets({answer(0, false), answer(1, false), answer(2, false)}).value();
  }
};

TEST_CASE("each pair of evaluators gives the same secrets, and one alone gives none",
          "[pseudonyms]") {
  ThreeEvaluators all;
  const auto right = all.right();
  CHECK(std::set(right.begin(), right.end()).size() == 4);
  for (unsigned place = 0; place < 3; ++place) {
    const auto before = all.question.points;
    all.blind();
    CHECK(all.question.points[0] != before[0]);
    const unsigned next = (place + 1) % 3;
    CHECK(all.secrets({all.answer(place, true), all.answer(next, true)}).value() == right);
    CHECK_FALSE(all.secrets({all.answer(place, false), all.answer(next, false)}));
    CHECK_FALSE(all.secrets({all.answer(place, true), all.answer(place, true)}));
  }
}

TEST_CASE("one wrong point of any evaluator is noticed, and only that evaluator is named",
          "[pseudonyms]") {
  const ThreeEvaluators all;
  for (unsigned lie = 0; lie < 6; ++lie) {
    const unsigned liar = lie / 2;
    CheckedAnswers checked(all.calendar, all.question);
    for (const bool with_proofs : {false, true}) {
      for (unsigned place = 0; place < 3; ++place) {
        SignedAnswer answer = all.answer(place, with_proofs);
        if (place == liar)
          answer.parts[lie % answer.parts.size()].points.back() = all.question.points[0];
        checked.add(answer);
      }
      CHECK((checked.open_parts() == 0) == with_proofs);
    }
    CHECK(checked.secrets(all.asked).value() == all.right());
    for (const SignedAnswer& one : checked.answers()) {
      CHECK(checked.is_wrong(one) == (one.evaluator == all.calendar.evaluators.places[liar]));
    }
  }
}

TEST_CASE("an evaluator cannot choose a part that makes the keys unusable", "[pseudonyms]") {
  namespace oprf = crypto::oprf;
  ThreeEvaluators all;
  const Bytes info = public_input(all.asked.keys[0], all.calendar.rows[0]);
  all.parts[1] = crypto::subtract(crypto::Scalar{}, oprf::tweak_of(info));
  REQUIRE_FALSE(oprf::evaluate(all.parts[1], info, all.question.points));
  all.calendar.rows[0].checks[1] = *oprf::public_key(all.parts[1]);
  CHECK(all.right().size() == 4);
}

TEST_CASE("answers of strangers and of other sizes settle nothing", "[pseudonyms]") {
  const ThreeEvaluators all;
  std::vector<SignedAnswer> bad(4, all.answer(1, true));
  bad[0].evaluator = kInsurer;
  bad[1].parts[1].part = 200;
  bad[2].parts[1].points.pop_back();
  bad[3].parts[1].proofs.pop_back();
  for (const SignedAnswer& one : bad) CHECK_FALSE(all.secrets({all.answer(0, true), one}));
  bad.assign(6, all.answer(2, false));
  bad[0].evaluator = all.calendar.evaluators.places[1];
  bad[1].parts[0].part = 6;
  bad[2].parts[0].points.pop_back();
  bad[3].parts[0].proofs.resize(3);
  bad[4].parts.emplace_back();
  bad[5].parts.clear();
  for (const SignedAnswer& one : bad) {
    CHECK_FALSE(all.secrets({all.answer(0, false), all.answer(1, false), one}));
    CHECK(CheckedAnswers(all.calendar, all.question).is_wrong(one));
  }
}

TEST_CASE("who may ask for which secrets", "[pseudonyms]") {
  using Kind = ledger::InstitutionKind;
  const auto rights = [](std::vector<Kind> kinds) {
    ledger::Institution asker;
    asker.id = {{7}};
    asker.kinds = std::move(kinds);
    std::string out;
    if (may_ask(asker, {KeyUse::person, kCare, 1})) out += "care ";
    if (may_ask(asker, {KeyUse::person, kInsurer, 1})) out += "insurers ";
    if (may_ask(asker, kTagKey)) out += "tags ";
    if (may_ask(asker, {KeyUse::access, {{1}}, 1})) out += "accesses ";
    CHECK(may_ask(asker, {KeyUse::person, asker.id, 1}));
    CHECK_FALSE(may_ask(asker, {KeyUse::person, asker.id, contracts::kTagKeys}));
    CHECK_FALSE(may_ask(asker, {KeyUse::tags, kCare, 1}));
    return out;
  };
  CHECK(rights({Kind::insurer}).empty());
  CHECK(rights({Kind::operator_}).empty());
  CHECK(rights({Kind::insurer, Kind::pharmacy}) == "care tags ");
  CHECK(rights({Kind::hospital}) == "care insurers tags ");
  CHECK(rights({Kind::pharmacy}) == "care insurers tags ");
  CHECK(rights({Kind::regulator}) == "care insurers tags accesses ");
}

TEST_CASE("keys that a vote retired are searched, and not used", "[pseudonyms]") {
  KeyCalendar calendar = calendar_of({20'100, 20'400, 20'454, 20'819, 21'184});
  calendar.rows[2].is_retired = true;
  calendar.rows[4].confirmed = 0b011;
  CHECK_FALSE(calendar.of_day(20'099));
  CHECK(calendar.of_day(20'500) == 20'400U);
  CHECK(calendar.of_day(30'000) == 20'819U);
  CHECK(calendar.between(0, 20'099).empty());
  CHECK(calendar.between(20'500, 20'600) == Days{20'400, 20'454});
  CHECK(calendar.around(20'819, 20'800) == Days{20'400, 20'454, 20'819});
  CHECK(calendar.around(20'100, 20'200) == Days{20'100});
  calendar.rows[2].has_revocation = true;
  CHECK(calendar.around(20'100, 20'200) == Days{20'100, 20'400, 20'454});
  CHECK(owed_keys(calendar, 20'819 + 150).empty());  // 31 May 2027
  CHECK(owed_keys(calendar, 20'819 + 151) == Days{21'184});
}

TEST_CASE("a policy is found only under keys of the year before its first day", "[pseudonyms]") {
  const vault::SubjectKeys no_keys;
  const Days years{kFoundingKeys, 20'089, 20'454, 20'819, 21'184};
  Person person{"1", {}, true, std::make_shared<KeyCalendar>(calendar_of(years)), &no_keys, 21'000};
  for (const std::uint32_t keys : years) {
    person.secrets[{KeyUse::person, kInsurer, keys}] = crypto::random_id<NumberSecret>();
  }
  const auto is_found = [&](std::uint32_t keys) {
    return is_found_at_stays(person, person.lasting(kInsurer, keys).value(), 21'001);
  };
  CHECK(is_found(20'819));
  CHECK(is_found(20'454));
  CHECK_FALSE(is_found(20'089));
  CHECK_FALSE(is_found(21'184));
  CHECK_FALSE(is_found_at_stays(person, {kInsurer, {}}, 21'001));
}

TEST_CASE("visits differ, and a list finds each of them", "[pseudonyms]") {
  const vault::SubjectKeys no_keys;
  Person person{"1",      {},
                true,     std::make_shared<KeyCalendar>(calendar_of({kFoundingKeys, 20'089})),
                &no_keys, 20'100};
  for (const std::uint32_t keys : {kFoundingKeys, 20'089U}) {
    person.secrets[{KeyUse::person, kCare, keys}] = crypto::random_id<NumberSecret>();
  }
  const Subjects possible = person.possible_visits();
  std::set<contracts::SubjectId> seen;
  for (const std::uint32_t day : {0U, 700U, 19'487U, 20'000U, 20'088U, 20'089U, 20'131U}) {
    const auto visit = person.visit(day).value();
    CHECK(seen.insert(visit).second);
    CHECK(std::ranges::count(possible, visit) == 1);
    CHECK(person.keys_of(visit) == person.calendar->of_day(day));
  }
  CHECK(person.visit(20'132).error().code == Errc::bad_argument);
  CHECK(person.lasting(kInsurer, 20'100).error().code == Errc::not_authorized);
  std::vector<DayTag> common;
  std::ranges::set_intersection(*person.day_tags(20'085, 20'090), *person.day_tags(20'089, 20'095),
                                std::back_inserter(common));
  CHECK(common.size() == 2);
}

}  // namespace
}  // namespace baolian::node
