/// Engine 5: the sentences about cause, grant, set-off and overpayment.
#include <algorithm>

#include "contracts/adjudication/explain_words.h"
#include "contracts/adjudication/rules.h"
#include "contracts/calendar.h"

namespace baolian::contracts {
namespace {

/// Engine 5 says that a hospital reports each bill and has a counter, and its letters keep their
/// bytes. Pharmacies and the clearing centre report bills too.
bool names_hospital(const Decision& decision) { return decision.engine < 6; }

Words cause_words(const Decision& decision) {
  switch (decision.cause()) {
    case CauseKind::payer:
      return {"先于本保单赔付的保险作出了新的核定，本案因此重新计算。",
              "An insurer that pays before this one has made a new decision, so this claim was "
              "computed again."};
    case CauseKind::cover:
      return {"您的保障期间有变动，本案因此重新计算。",
              "Your period of cover has changed, so this claim was computed again."};
    case CauseKind::year:
      return {"同一保单年度的账单按出院先后共用免赔额和限额。本案已结合该年度的全部账单重新计算。",
              "The bills of a policy year share deductibles and limits, in the order of discharge. "
              "This claim was computed again, together with all bills of its year."};
    case CauseKind::money:
      return {"本次只调整款项结算，应赔金额与本案上一份决定相同。",
              "This decision only settles money. The grant is that of the previous decision."};
    case CauseKind::review:
      return {"工作人员已复核本案。", "The insurer's staff has reviewed this claim."};
    case CauseKind::bill:
      break;
  }
  // A new version need not differ: a lowered receipt or a restored backup also causes one.
  const bool is_reversed = decision.invoice_payouts.empty();
  if (!names_hospital(decision)) {
    return is_reversed ? Words{"该账单已冲销。", "The bill was reversed."}
                       : Words{"该账单已重新报送，本案按最新账单计算。",
                               "The bill was reported again, and its newest version counts."};
  }
  return is_reversed
             ? Words{"医院已冲销该账单。", "The hospital has reversed the bill."}
             : Words{"医院重新报送了账单，本案按最新账单计算。",
                     "The hospital has reported the bill again, and its newest version counts."};
}

/// Ownership: refers to product and decision. Lives for one call.
class MoneyLines {
 public:
  MoneyLines(const Product& product, const Decision& decision, Language language)
      : product_(product), decision_(decision), language_(language) {}

  void line(const Words& words, std::initializer_list<std::string> values = {}) {
    out_ += filled(language_ == Language::zh ? words.zh : words.en, values) + '\n';
  }

  std::string text() {
    grant();
    if (decision_.replacement) {
      change(*decision_.replacement);
    } else {
      line({"本次赔付 {}。", "This decision pays {}."}, {money(decision_.payable)});
    }
    overpayment();
    return std::move(out_);
  }

 private:
  std::string money(std::uint64_t minor) const { return money_text(product_, minor, language_); }

  void grant() {
    const auto& replaced = decision_.replacement;
    if (replaced && (replaced->is_corrected || decision_.cause() != CauseKind::bill)) {
      line(cause_words(decision_));
      if (decision_.cause() == CauseKind::year && product_.has_family_deductible()) {
        line({"家庭共用的免赔额同样按出院先后扣除。",
              "The family's deductible is also used up in the order of discharge."});
      }
    }
    const std::uint64_t now = decision_.granted();
    const std::uint64_t before = traced_money(decision_, "granted_before").value_or(now);
    line(now == before ? Words{"按保险条款，本案应赔 {}。", "Your policy grants {} for this bill."}
                       : Words{"按保险条款，本案应赔 {}，此前核定为 {}。",
                               "Your policy now grants {} for this bill instead of {}."},
         {money(now), money(before)});
    if (decision_.set_off() == 0) return;
    line({"其中 {} 用于抵扣本保单年度其他账单多付的赔款，不再另行支付。",
          "{} of it is set off: other bills of this policy year were overpaid, so that part is not "
          "paid again."},
         {money(decision_.set_off())});
  }

  void change(const Replacement& replaced) {
    const std::uint64_t now = decision_.payable;
    const std::uint64_t before = replaced.paid_before;
    if (now == before) {
      return line({"本案实付合计 {}，与此前相同，本次不另行付款。",
                   "This claim pays {} in all, as before. Nothing more is paid."},
                  {money(now)});
    }
    if (const auto cancelled = traced_money(decision_, "cancelled")) {
      return line({"本次冲正误登记的退款 {}，本案实付合计因此为 {}。本次不向您付款。",
                   "This decision cancels {} that were booked as repaid. So this claim has paid "
                   "{} in all. No money is sent to you."},
                  {money(*cancelled), money(now)});
    }
    line(now > before ? Words{"本案实付合计 {}，此前为 {}，增加 {}。",
                              "This claim pays {} in all instead of {}: {} more."}
                      : Words{"本案实付合计 {}，此前为 {}，减少 {}。",
                              "This claim pays {} in all instead of {}: {} less."},
         {money(now), money(before), money(std::max(now, before) - std::min(now, before))});
    if (replaced.returned > 0) {
      line({"减少的部分已由您退回，或已从应付给您的款项中扣除。",
            "You paid the difference back, or it was taken off the payment to you."});
    } else if (const auto restored = traced_money(decision_, "restored")) {
      line({"此前向医院扣回的 {} 不应由医院承担，现退还医院。",
            "The hospital gets back {}, which it had returned to the insurer but did not owe."},
           {money(*restored)});
    }
  }

  void overpayment() {
    const std::uint64_t excess =
        decision_.payable - std::min(decision_.payable, decision_.granted());
    if (excess > 0) {
      line({"本案实付比应赔多 {}。", "That is {} more than is granted."}, {money(excess)});
    }
    const std::uint64_t rise = decision_.paid_rise();
    if (rise > 0) {
      line({"因本保单年度其他账单变动，其中 {} 应归您所有，无需退回。",
            "{} of it is yours, because other bills of this policy year have changed."},
           {money(rise)});
    }
    if (excess > decision_.kept() + rise) {
      line({"其中 {} 已与本保单年度其他账单的赔款相抵，您无需退回。",
            "{} of it is set off against other bills of this policy year; you do not owe that "
            "part."},
           {money(excess - decision_.kept() - rise)});
    }
    if (decision_.year_balance() <= 0) return;
    line(names_hospital(decision_)
             ? Words{"截至本决定作出时，本保单年度共多付 "
                     "{}。该款项将从医院应退给您的款项或本年度此后的赔款中抵扣。",
                     "At the time of this decision, {} was overpaid in this policy year. It is "
                     "taken from "
                     "money that the hospital holds for you, or set off against your next bills of "
                     "the year."}
             : Words{"截至本决定作出时，本保单年度共多付 "
                     "{}。该款项将从应退给您的款项或本年度此后的赔款中抵扣。",
                     "At the time of this decision, {} was overpaid in this policy year. It is "
                     "taken from "
                     "any refund that is due to you, or set off against your next bills of the "
                     "year."},
         {money(static_cast<std::uint64_t>(decision_.year_balance()))});
    line(
        {"此后如有新的决定（包括本年度其他账单的决定），多付金额以最新的通知为准，各通知的金额不累"
         "加。",
         "The letter about a later decision, also on another bill of the year, replaces this "
         "figure. Do not add them up."});
    const bool zh = language_ == Language::zh;
    const char* const counter =
        zh ? "，或到出具多付账单的医院结算窗口交款"
           : ", or pay it at the counter of the hospital whose bill was overpaid";
    line({"如需退回，请先向保险公司确认尚欠金额，再转账给保险公司{}。",
          "To return it, first ask the insurer how much is still open. Then transfer that to the "
          "insurer{}."},
         {names_hospital(decision_) ? counter : ""});
    line({"以上金额包括尚未到账的转账；未到账的部分无需退回。",
          "These figures include bank transfers that have not reached you. Return only money that "
          "you have received."});
  }

  const Product& product_;
  const Decision& decision_;
  Language language_;
  std::string out_;
};

}  // namespace

std::string money_lines(const Product& product, const Decision& decision, Language language) {
  return MoneyLines(product, decision, language).text();
}

std::string explain_money(const Product& product, const GrantFacts& grant, const Decision& decision,
                          Language language) {
  const bool zh = language == Language::zh;
  MoneyLines lines(product, decision, language);
  lines.line({"产品：{}", "Product: {}"}, {zh ? product.name.zh : product.name.en});
  if (!grant.is_wrong_person) {
    lines.line({"就医日期：{} 至 {}", "Treatment: {} to {}"},
               {civil_date_text(grant.admitted_day), civil_date_text(grant.order.discharged_day)});
  }
  lines.line({"账单合计 {}。", "The bill is {}."},
             {money_text(product, decision.billed, language)});
  return lines.text().append(zh ? kReviewWords.zh : kReviewWords.en) + '\n';
}

}  // namespace baolian::contracts
