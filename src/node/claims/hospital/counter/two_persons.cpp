#include "node/claims/hospital/counter/two_persons.h"

#include <algorithm>
#include <cstdlib>
#include <string>

#include "claims/available_money.h"
#include "claims/wrong_person.h"
#include "contracts/adjudication/explain_words.h"
#include "formats/fhir/money.h"
#include "node/claims/hospital/counter/exported_stays.h"
#include "node/claims/hospital/countersigning/stay_ledger.h"
#include "node/persons/correspondence/wrong_person_debt.h"
#include "node/runtime/base/refusal.h"

namespace baolian::node {
namespace {

constexpr contracts::Words kOwesInsurer{
    "被记错的参保人尚欠保险公司 {}，与实际患者无关",
    "The wrongly named person, not the patient, owes the insurer {}"};

std::uint64_t claimable_of(const SplitPayer& payer) {
  return payer.state == PayerState::agreed ? payer.kept_fen : payer.pays_fen.value_or(0);
}

/// What insurers may still charge: their credits, and what the named person has paid in.
std::int64_t held_for_insurers(const Split& split) {
  std::int64_t out = 0;
  for (const SplitPayer& one : split.payers) {
    const auto most = static_cast<std::int64_t>(claimable_of(one));
    out += split.wrong_person_paid_fen > 0 ? most
                                           : std::clamp<std::int64_t>(one.to_hospital_fen, 0, most);
  }
  return out;
}

bool have_all_agreed(const Split& split) {
  return std::ranges::all_of(split.payers,
                             [](const SplitPayer& one) { return one.state == PayerState::agreed; });
}

/// Whether an insurer's amounts depend on whose money the receipt has.
bool awaits_parts(const Split& split) {
  return held_for_insurers(split) > 0 ||
         std::ranges::any_of(split.payers, [](const SplitPayer& one) { return one.kept_fen > 0; });
}

/// What the wrongly named person still gets, after paying this much; negative: owes the hospital.
std::int64_t refund_of_wrong_person(const Split& split, std::int64_t paid) {
  const std::int64_t held = paid + credited_in(split);
  return held - std::clamp<std::int64_t>(held, 0, held_for_insurers(split));
}

void advise_clerk(const claims::PatientAccount& account, Split& split) {
  std::string en = "the bill named the wrong person: refund the payment only to whoever paid it";
  std::string zh = "该账单记错了患者，已收款只能退给实际付款人";
  const auto say = [&](const contracts::Words& words, std::int64_t amount) {
    if (amount <= 0) return;
    en += ". " + contracts::filled(words.en, {signed_money(amount, split.currency)});
    zh += "。" + contracts::filled(words.zh, {signed_money(amount, split.currency)});
  };
  const auto other = split.wrong_person_paid_fen;
  const std::int64_t refund = refund_of_wrong_person(split, other.value_or(0));
  const auto share = claims::share_in_mixed_receipt(account);
  std::int64_t debt = 0;
  for (const SplitPayer& one : split.payers) debt += static_cast<std::int64_t>(one.kept_fen);
  const bool is_due = debt > 0 || (split.two_persons ? split.is_open() : split.due_now_fen < 0);
  if (!is_due && !share && refund <= 0) return;
  if (other) {
    say({"还应退给实际患者 {}", "The real patient still gets {}"}, split.paid_fen - *other);
    say({"实际患者应交回 {}", "The real patient returns {}"}, *other - split.paid_fen);
    say({"还应退给被记错的参保人 {}", "The wrongly named person still gets {}"}, refund);
    say({"被记错的参保人应交回 {}", "The wrongly named person returns {}"}, -refund);
    say(kOwesInsurer,
        debt - std::clamp<std::int64_t>(*other + credited_in(split), 0, held_for_insurers(split)));
  } else {
    say({"结算时患者应付 {}", "The patient's share was {} at the settlement"}, share.value_or(0));
    say({"结算时患者应领 {}", "The patient was to get {} at the settlement"}, -share.value_or(0));
    say({"另有 {} 须单独退给向保险公司退款的人，通常是被记错的参保人。如已退出，请核实收款人",
         "A second refund of {} belongs to whoever repaid the insurer, normally the wrongly named "
         "person. If it is paid out already, check who received it"},
        refund);
    if (!split.two_persons) say(kOwesInsurer, debt);
    if (share || split.two_persons) {
      en +=
          ". The wrongly named person may have paid or collected money: check the cash records, "
          "and settle with each person";
      zh += "。被记错的参保人可能交过款或领过款，请核对收退款记录，分别结清";
    }
    if (split.two_persons)
      en += ". Record that person's part with 'counter leave --wrong-person-paid'";
  }
  SplitPayer& payer = split.payers.front();
  payer.reason = payer.reason ? *payer.reason + "; " + en : en;
  payer.reason_zh = payer.reason_zh ? *payer.reason_zh + "；" + zh : zh;
}

/// Names the whole options for the two usual cases, so that no clerk must compute a total.
Error ask_for_part(const Split& split, const std::string& tag) {
  const auto options = [&](std::int64_t total, std::int64_t part) {
    std::string out = "--paid=" + signed_money(total, split.currency) +
                      " --wrong-person-paid=" + signed_money(part, split.currency);
    std::erase(out, ',');
    return out + " --receipt-tag " + tag;
  };
  std::string out =
      "nothing was done. The bill named the wrong person, so this money may be of two persons. "
      "Give the total of both with --paid, and the wrongly named person's part with "
      "--wrong-person-paid; a part is all that was paid less all that was collected, and can be "
      "negative";
  const auto other = split.wrong_person_paid_fen;
  if (!other) {
    return refuse(ApiCode::receipt_missing,
                  out + ". The cash records show who paid or collected what");
  }
  if (split.paid_fen != *other)
    out += ". After settling with the real patient: " + options(*other, *other);
  if (const std::int64_t refund = refund_of_wrong_person(split, *other);
      refund != 0 && split.complete)
    out += ". After settling with the wrongly named person: " +
           options(split.paid_fen - refund, *other - refund);
  return refuse(ApiCode::receipt_missing, out + ". Record only money that has changed hands");
}

bool is_debt_final_here(const Services& services, const InstitutionId& insurer, const ClaimId& id) {
  const auto claim = contracts::find_claim(services.state(), id);
  if (!claim || claim->insurer() != insurer || claim->reporter != services.self) return false;
  const auto money = read_stay_money(services, claim->encounter);
  if (!money) return false;
  const auto account = patient_account(services, claim->encounter, *money);
  return account && claims::is_debt_final(*account, id);
}

}  // namespace

void serve_debt_questions(const Services& services) {
  services.peers.serve(
      kDebtCall,
      [&services](const InstitutionId& from, const DebtQuestion& question) -> Served<DebtAnswer> {
        if (services.chain.height() < question.height) return question.height;
        return DebtAnswer{.is_final = is_debt_final_here(services, from, question.claim)};
      });
}

void add_owners_of_money(const claims::PatientAccount& account, Split& split) {
  if (claims::is_of_two_persons(account)) {
    const auto other = claims::paid_by_wrong_person(account);
    split.two_persons = true;
    split.wrong_person_paid_fen = other;
    split.patient_gets_back_fen.reset();
    if (other && split.paid_fen >= *other)
      split.patient_gets_back_fen = static_cast<std::uint64_t>(split.paid_fen - *other);
    split.certain_fen = split.patient_gets_back_fen;
    // Refunds, an insurer's charge and its letter about a debt wait for the clerk's answer.
    if (!other && (split.due_now_fen != 0 || awaits_parts(split))) split.complete = false;
  }
  if (!split.payers.empty() && have_all_agreed(split)) advise_clerk(account, split);
}

std::string signed_money(std::int64_t amount, const std::string& currency) {
  return (amount < 0 ? "-" : "") + fhir::format_money(static_cast<std::uint64_t>(std::abs(amount)),
                                                      fhir::currency_minor_digits(currency), "");
}

Result<std::optional<std::int64_t>> wrong_persons_part(const Split& before,
                                                       std::optional<std::int64_t> total,
                                                       std::optional<std::int64_t> stated,
                                                       const std::string& tag) {
  if ((stated && total) || (!stated && !before.two_persons)) return stated;
  const auto known = before.wrong_person_paid_fen;
  const bool is_same_total =
      total.value_or(before.paid_fen + before.due_now_fen) == before.paid_fen;
  if (!stated && is_same_total && (total || !before.is_open())) return known;
  // The last refund has only one possible owner, so a script need not know the option.
  const bool has_one_owner = known ? known == before.paid_fen || known == total : total == 0;
  const bool is_final = known ? before.complete : have_all_agreed(before) && !awaits_parts(before);
  if (!stated && is_final && has_one_owner && total == -credited_in(before) &&
      total < before.paid_fen)
    return total;
  return ask_for_part(before, tag);
}

bool settles_one_person(const Split& before, std::int64_t total, std::int64_t part) {
  const auto other = before.wrong_person_paid_fen;
  if (!other) return false;
  const std::int64_t refund = before.complete ? refund_of_wrong_person(before, *other) : 0;
  return (total == *other && part == *other) ||
         (total == before.paid_fen - refund && part == *other - refund);
}

}  // namespace baolian::node
