#include "node/persons/correspondence/letter_text.h"

#include "contracts/adjudication/explain_words.h"
#include "contracts/calendar.h"
#include "contracts/state.h"
#include "node/persons/correspondence/notice_channel.h"

namespace baolian::node {
namespace {

using contracts::filled;
using contracts::Language;
using contracts::Words;

std::string filled_in(Language language, const Words& words,
                      std::initializer_list<std::string> values) {
  return filled(language == Language::zh ? words.zh : words.en, values);
}

/// For example "15 天". Spans below a day occur only in test networks.
std::string span_text(std::uint64_t ms, Language language) {
  constexpr std::uint64_t kMinute = 60'000;
  constexpr std::uint64_t kHour = 60 * kMinute;
  constexpr std::uint64_t kDay = 24 * kHour;
  const auto text = [&](const Words& words, std::uint64_t count) {
    return filled_in(language, words, {std::to_string(count)});
  };
  if (ms >= kDay) return text({"{} 天", "{} days"}, ms / kDay);
  if (ms >= kHour) return text({"{} 小时", "{} hours"}, ms / kHour);
  return text({"{} 分钟", "{} minutes"}, (ms + kMinute - 1) / kMinute);
}

Words money_words(MoneyWay way) {
  if (way == MoneyWay::bank) {
    return {"本次应付的赔款将转入您的银行账户。",
            "What this decision adds goes to your bank account."};
  }
  if (way == MoneyWay::heir) {
    return {
        "据本公司所知，被保险人已身故，本次应付的赔款将转入继承人的银行账户。"
        "尚未登记继承人或情况不实的，请与本公司联系。",
        "We were told that the insured person has died, so what this decision adds goes to the "
        "heir's bank account. Contact us if no heir is named yet, or if we are mistaken."};
  }
  if (way == MoneyWay::counter) {
    return {
        "赔款由医院或药店在结算时从您应付的费用中直接抵扣，不再转入您的银行账户。"
        "各项赔款合计超过应付费用的，超出部分由其在窗口支付给您，金额见结算单。",
        "The hospital or pharmacy deducts the payout from what you pay at its counter. It does "
        "not go to your bank account. If all payouts together are more than you owe, the "
        "counter pays you the rest; its printout names the amount."};
  }
  return {
      "本次差额由保险公司与医院或药店结算，不经过您的银行账户；由其据此向您退款或补收费用。"
      "已离院或离店且尚有款项未结清的，请携带本通知到其结算窗口领取应退款项或补交费用。",
      "The difference is settled with the hospital or pharmacy, which pays or charges you "
      "accordingly. It does not go through your bank account. If you have left already and "
      "an amount is still open, take this letter to its counter and collect or pay it there."};
}

Words conclusion_words(Conclusion conclusion) {
  if (conclusion == Conclusion::pays) return {"予以赔付", "we pay, as stated below"};
  if (conclusion == Conclusion::pays_less)
    return {"予以赔付，赔款比此前减少", "we pay, but less than before"};
  if (conclusion == Conclusion::pays_no_more)
    return {"本次不追加赔付", "this decision adds no payment"};
  if (conclusion == Conclusion::set_off)
    return {"应赔金额全部抵扣此前多付的赔款，本次不再付款",
            "all that is granted is set off against an earlier overpayment"};
  return {"本次不予赔付", "this decision pays nothing"};
}

std::string_view outcome_label(Language language) {
  return language == Language::zh ? "\n结论：" : "\nOutcome: ";
}

/// Replaces the line before the outcome, which has the days of the real patient's stay.
std::string for_wrong_person(std::string text, Language language) {
  const std::size_t end = text.find(outcome_label(language));
  const Words words{"医院误将他人的账单登记在您的证件号码下，现已更正。",
                    "The hospital had reported another patient's bill under your ID number."};
  // A decision about money has no outcome, and leaves these days out itself.
  if (end == std::string::npos) return filled_in(language, words, {}) + '\n' + text;
  const std::size_t begin = text.rfind('\n', end - 1) + 1;
  return text.replace(begin, end - begin, filled_in(language, words, {}));
}

/// The engine's text only says that the claim is decided.
std::string with_conclusion(std::string text, Conclusion conclusion, Language language) {
  const std::string_view label = outcome_label(language);
  const std::size_t at = text.find(label);
  if (conclusion == Conclusion::open || at == std::string::npos) return text;
  const std::size_t begin = at + label.size();
  text.replace(begin, text.find('\n', begin) - begin,
               filled_in(language, conclusion_words(conclusion), {}));
  return text;
}

/// Each letter repeats these, because it can replace one that the person never got.
std::string repayment_lines(const LetterFacts& facts, Language language) {
  std::string out;
  const auto line = [&](const Words& words, std::initializer_list<std::string> values) {
    out += filled_in(language, words, values) + '\n';
  };
  if (facts.cancelled) {
    line(
        {"本案误登记的退款累计 {} 已冲正，此前通知中的相关内容不再有效。"
         "如与您的转账不符，请持银行凭证联系保险公司。",
         "In all, {} had been booked as repaid by mistake. What earlier letters said about that "
         "money no longer holds. If your transfers differ, show the insurer your bank's receipts."},
        {*facts.cancelled});
  }
  if (!facts.is_wrong_person) return out;
  if (facts.left_with_hospital) {
    line({"多付款中有 {} "
          "是此前留在医院、准备退给您的款项。您未领取的部分由保险公司向医院收回，无需您支付；已多领"
          "的部分请退回。",
          "{} of the overpayment was left with the hospital for you. Do not pay it unless you have "
          "collected it: the insurer takes it back from the hospital."},
         {*facts.left_with_hospital});
  }
  if (facts.refund) {
    line({"您此前就该账单退给保险公司的 {} "
          "由医院退还。尚未领取的，请持本通知和有效证件到其结算窗口领取。",
          "The hospital refunds {} that you had repaid to the insurer for this bill. Unless you "
          "have collected it, take this letter and your identity card to its counter."},
         {*facts.refund});
  }
  line({"如您曾就该账单在医院交款或领款，请持本通知和收据到其结算窗口办理退款或交回。未曾领取的款项"
        "无需退回。",
        "If you paid or collected money at the hospital for this bill, take this letter and your "
        "receipt to its counter to undo that. You owe nothing that you have not received."},
       {});
  return out;
}

}  // namespace

Conclusion conclusion_of(const contracts::Decision& decision) {
  if (decision.outcome != contracts::Outcome::payable) return Conclusion::open;
  if (decision.payable == 0)
    return decision.engine >= 5 && decision.set_off() > 0 ? Conclusion::set_off
                                                          : Conclusion::pays_nothing;
  const std::uint64_t before = decision.replacement ? decision.replacement->paid_before : 0;
  if (decision.cancels_repayment()) return Conclusion::pays_no_more;
  if (decision.payable > before) return Conclusion::pays;
  return decision.payable == before || decision.granted() == 0 ? Conclusion::pays_no_more
                                                               : Conclusion::pays_less;
}

MoneyWay way_of_money(const contracts::Decision& decision, contracts::PayeeKind payee,
                      const contracts::SettlementFacts& facts, std::uint32_t bill_version) {
  const std::uint64_t before = decision.replacement ? decision.replacement->paid_before : 0;
  if (decision.payable == before || decision.cancels_repayment()) return MoneyWay::none;
  if (payee == contracts::PayeeKind::person) {
    return decision.payable > before ? MoneyWay::bank : MoneyWay::none;
  }
  const bool is_at_counter = facts.standing ? !facts.available : bill_version == 1;
  return is_at_counter && decision.payable > 0 ? MoneyWay::counter : MoneyWay::hospital;
}

std::vector<std::uint16_t> decisions_before(const ledger::StateReader& state, const ClaimId& claim,
                                            std::uint16_t number) {
  std::vector<std::uint16_t> out;
  for (std::uint16_t n = 1; n < number; ++n) {
    if (contracts::find_decision(state, claim, n)) out.push_back(n);
  }
  return out;
}

std::string letter_text(const LetterFacts& facts, std::string_view explanation, Language language) {
  std::string out;
  const auto line = [&](const Words& words, std::initializer_list<std::string> values) {
    out += filled_in(language, words, values) + '\n';
  };
  line(facts.paper_day ? Words{"{} 补充材料通知书", "{}: papers that your claim needs"}
                       : Words{"{} 理赔决定通知书", "{}: decision on your claim"},
       {facts.insurer});
  const std::string person = masked_recipient(facts.person);
  if (facts.name.empty()) {
    line({"致：{}", "To: {}"}, {person});
  } else {
    line({"致：{}（证件号码 {}）", "To: {} (ID number {})"}, {facts.name, person});
  }
  const std::string number = facts.claim.hex().substr(0, 12);
  line({"日期：{}", "Date: {}"}, {facts.time.value_or(contracts::civil_date_text(facts.day))});
  line({"理赔编号：{}", "Claim number: {}"}, {number});
  if (facts.earlier_decisions > 0) {
    line({"这是本次理赔的第 {} 份决定；与此前的通知不一致之处，以本通知为准。",
          "This is decision {} on this claim. Where it differs from earlier letters, it replaces "
          "them."},
         {std::to_string(facts.earlier_decisions + 1)});
  }
  out += '\n';
  const std::string text = with_conclusion(std::string(explanation), facts.conclusion, language);
  out += facts.is_wrong_person ? for_wrong_person(text, language) : text;
  out += '\n';
  if (facts.money && facts.money != MoneyWay::none) line(money_words(*facts.money), {});
  out += repayment_lines(facts, language);
  if (facts.paper_day) {
    line({"请在 {} 之前把材料交到{}。", "Bring the papers before {} to {}."},
         {contracts::civil_date_text(*facts.paper_day), facts.counters.papers.text(language)});
  } else if (!facts.counters.requests.empty()) {
    line({"如果不同意本决定：请携带本信和有效证件到{}，要求由工作人员复核。您随时可以提出，"
          "没有截止日期。保险公司的两名工作人员须在 {} 内作出决定。",
          "If you do not agree: take this letter and your identity card to {} and ask for a review "
          "by people. You can ask at any time; there is no last day. Two members of the insurer's "
          "staff then decide within {}."},
         {facts.counters.requests.text(language), span_text(facts.review_ms, language)});
  }
  if (facts.money) {
    line({"复核可以追加赔付。如账单有更正，保险公司将重新决定并另行通知。",
          "A review can raise the payout. If the bill is corrected, the claim "
          "is decided again and you get a new letter."},
         {});
  }
  line({"如有疑问，请联系{}。", "If you have questions, ask {}."}, {facts.insurer});
  if (!facts.telephone.empty()) line({"服务电话：{}", "Telephone: {}"}, {facts.telephone});
  if (facts.decision) {
    line({"核验码：{}（可向保险公司查询核验）",
          "Verification code: {} (the insurer looks it up for you)"},
         {number + '-' + facts.decision->hex().substr(0, 8)});
  }
  return out;
}

}  // namespace baolian::node
