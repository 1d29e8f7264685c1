#include "contracts/adjudication/explain.h"

#include <algorithm>

#include "contracts/adjudication/conditions/conditions.h"
#include "contracts/adjudication/conditions/explain_conditions.h"
#include "contracts/adjudication/explain_words.h"
#include "contracts/adjudication/rules.h"
#include "contracts/adjudication/shortfall.h"
#include "contracts/adjudication/terms.h"
#include "contracts/calendar.h"
#include "contracts/claims/price_limit.h"
#include "core/decimal.h"
#include "core/text.h"

namespace baolian::contracts {
namespace {

constexpr std::size_t kReasonsShown = 20;

/// Writes the explanation of one decision.
/// Ownership: refers to payload and decision. Lives for one call.
class Explanation {
 public:
  Explanation(const Product& product, const ClaimPayload& payload, const Decision& decision,
              Language language, std::string_view person_said, std::uint64_t paid_before)
      : product_(product_of_decision(product, decision)),
        payload_(payload),
        decision_(decision),
        language_(language),
        person_said_(person_said),
        paid_before_(paid_before),
        parts_(pre_existing_parts(decision)),
        facts_(facts_of(decision)) {}

  std::string text() {
    line({"产品：{}", "Product: {}"}, {name(product_.name)});
    for (const ProductClass& one : product_.policies.classes) {
      if (one.id == class_of(decision_)) line({"参保类别：{}", "Class: {}"}, {name(one.name)});
    }
    line(period_words(),
         {civil_date_text(payload_.admitted_day), civil_date_text(payload_.discharged_day)});
    line({"结论：{}", "Outcome: {}"}, {outcome_text(decision_.outcome, language_)});
    summary();
    reasons();
    if (!person_said_.empty()) {
      line({"工作人员的说明：{}", "The person who decided says: {}"}, {std::string(person_said_)});
    }
    next_step();
    computation();
    return std::move(out_);
  }

 private:
  bool is_decided() const { return decision_.outcome == Outcome::payable; }
  std::string pick(const Words& words) const {
    return std::string(language_ == Language::zh ? words.zh : words.en);
  }
  void line(const Words& words, std::initializer_list<std::string> values) {
    out_ += filled(pick(words), values);
    out_ += '\n';
  }
  std::string money(std::uint64_t minor) const { return money_text(product_, minor, language_); }
  /// With an overpayment or a set-off, the claim pays another amount than its lines.
  std::string paid_text(const DecisionLine& one) const {
    return filled(
        pick(decision_.engine >= 5 || decision_.kept() > 0 ? Words{"应赔 {}", "{} is due"}
                                                           : Words{"实付 {}", "{} is paid"}),
        {money(one.paid)});
  }
  std::string name(const BothLanguages& both) const {
    return language_ == Language::zh ? both.zh : both.en;
  }
  std::string number_of(std::size_t invoice) const {
    return invoice < payload_.invoices.size() ? payload_.invoices[invoice].number : "-";
  }

  /// The part of the bill that basic insurance did not pay.
  std::uint64_t left_by_basic_insurance() const {
    std::uint64_t out = 0;
    for (const Invoice& invoice : payload_.invoices) {
      const auto balance = initial_balance(invoice);
      out += std::min(balance ? *balance : invoice.total.value_or(0), decision_.billed);
    }
    return std::min(out, decision_.billed);
  }

  Words period_words() const {
    switch (payload_.kind()) {
      case BillKind::outpatient:
        return {"普通门急诊：{} 至 {}", "Outpatient or emergency visit: {} to {}"};
      case BillKind::special_outpatient:
        return {"特病门诊：{} 至 {}", "Special outpatient visit: {} to {}"};
      case BillKind::pharmacy_sale:
        return {"药店购药：{}", "Pharmacy sale: {}"};
      case BillKind::therapy_course:
        return {"疗程：{} 至 {}", "Course of therapy: {} to {}"};
      case BillKind::inpatient_discharge:
        break;
    }
    return payload_.details.is_interim
               ? Words{"住院（中途结算）：{} 至 {}", "Stay (interim bill): {} to {}"}
               : Words{"住院：{} 至 {}", "Stay: {} to {}"};
  }

  /// Only sums of the year remember what was paid. Any other kept part only uses up limits.
  bool is_set_off(const KeptAmount& kept) const {
    const Liability* const liability = product_.find_liability(kept.liability);
    if (liability == nullptr) return false;
    if (liability->terms.benefit) return liability->terms.benefit->per == BenefitUnit::year;
    const DeductibleGroup* const group = product_.find_group(liability->group);
    return group != nullptr && group->scope == DeductibleScope::policy_year;
  }

  void difference(const Replacement& change) {
    if (change.returned > 0) {
      line({"多赔付的款项中，{} 已由您退回或已从应付款中扣除。",
            "Of the overpayment, {} was paid back or taken off the payment to you."},
           {money(change.returned)});
    } else if (change.is_corrected) {
      line(payload_.invoices.empty()
               ? Words{"医院已冲销该账单。", "The hospital has reversed the bill."}
               : Words{"医院更正了账单。", "The hospital has corrected the bill."},
           {});
    }
    const std::uint64_t now = decision_.payable;
    const std::uint64_t before = change.paid_before;
    if (now == before) {
      line({"本案赔付合计 {}，与此前相同。", "This claim pays {} in all, as before."},
           {money(now)});
      if (now > 0) {
        line({"本次不另行付款。此前的赔款仍按原方式支付：已在医院或药店结算，或转入您的银行账户。",
              "Nothing more is paid. The earlier payout goes the way it did: it is settled with "
              "the hospital or pharmacy, or goes to your bank account."},
             {});
      }
    } else {
      line(now > before ? Words{"本案赔付合计 {}，此前为 {}，增加 {}。",
                                "This claim pays {} in all instead of {}: {} more."}
                        : Words{"本案赔付合计 {}，此前为 {}，减少 {}。",
                                "This claim pays {} in all instead of {}: {} less."},
           {money(now), money(before), money(std::max(now, before) - std::min(now, before))});
    }
    std::uint64_t set_off = 0;
    for (const KeptAmount& one : change.kept) set_off += is_set_off(one) ? one.amount : 0;
    if (decision_.kept() > set_off) {
      line({"其中 {} 按最新账单已不应赔付，但未予扣回。该金额占用本保单年度的赔付限额，"
            "但不从此后的账单中抵扣。",
            "{} of it is no longer due and was not taken back. It counts towards the limits of "
            "this policy year, but is not set off against later bills."},
           {money(decision_.kept() - set_off)});
    }
    if (set_off > 0) {
      line({"其中 {} 按最新账单已不应赔付，但未予扣回。该金额计入本保单年度已赔付金额，"
            "此后同一保障的账单相应少赔。",
            "{} of it is no longer due and was not taken back. It counts as paid in this policy "
            "year, so later bills of the same cover pay less."},
           {money(set_off)});
    }
    if (decision_.kept() == 0) return;
    line({"本年度其他账单已因此少赔的，少赔部分与该金额相抵，您无需退回；"
          "如有剩余，保险公司可能请您退回。",
          "If another bill of the year has already paid less for this reason, it takes that much "
          "over, and you owe nothing for it. The insurer may ask you to pay back any rest."},
         {});
  }

  void above_price_limits() {
    std::uint64_t charged = 0;
    std::uint64_t returned = 0;
    for (std::size_t i = 0; i < payload_.items.size(); ++i) {
      const Item& item = payload_.items[i];
      if (item.catalogue_class != CatalogueClass::c || !item.name.ends_with(kAbovePriceLimit)) {
        continue;
      }
      std::uint64_t& sum = payload_.additions.is_credit(i) ? returned : charged;
      sum = add_limited(sum, item.amount.value_or(0));
    }
    if (charged <= returned) return;
    line({"账单中有 {} 超出医保限价（超限价自费），按目录外费用处理。",
          "{} of the bill is above the price limits of basic insurance, and so outside the "
          "catalogue."},
         {money(charged - returned)});
  }

  void summary() {
    const std::uint64_t left = left_by_basic_insurance();
    if (left < decision_.billed) {
      line({"账单合计 {}，其中基本医保等已支付 {}。",
            "The bill is {}; basic insurance has paid {} of it."},
           {money(decision_.billed), money(decision_.billed - left)});
    } else {
      line({"账单合计 {}。", "The bill is {}."}, {money(decision_.billed)});
    }
    above_price_limits();
    if (!is_decided()) {
      line({"目前尚未决定赔付金额。", "No payout is decided yet."}, {});
      return;
    }
    const auto balance = balance_before(decision_);
    if (balance && left > *balance + paid_before_) {
      line(decision_.engine < 5 ? Words{"其他保险已赔付 {}。", "Other policies have paid {}."}
                                : Words{"先于本保单赔付的保险承担 {}。",
                                        "Policies that pay before this one cover {}."},
           {money(left - *balance - paid_before_)});
    }
    if (decision_.engine >= 5 && (decision_.replacement || paid_before_ == 0)) {
      out_ += money_lines(product_, decision_, language_);
    } else if (decision_.replacement) {
      difference(*decision_.replacement);
    } else if (paid_before_ == 0) {
      line({"本次赔付 {}。", "This decision pays {}."}, {money(decision_.payable)});
    } else {
      line({"此前已赔付 {}，本次增加 {}。", "{} was paid before; this decision adds {}."},
           {money(paid_before_), money(decision_.payable)});
    }
    const std::uint64_t benefit = decision_.benefit();
    if (benefit > 0) {
      line({"赔付金额含定额给付 {}，该部分不影响其他保险的赔付。",
            "The payout includes a fixed benefit of {}, which other insurers do not deduct."},
           {money(benefit)});
    }
    if (decision_.engine >= 5) {
      if (!balance || *balance + benefit <= decision_.granted()) return;
      return line({"账单费用中有 {} 不由本保单承担。",
                   "This policy does not bear {} of the bill's expenses."},
                  {money(*balance + benefit - decision_.granted())});
    }
    const std::uint64_t for_no_expense = benefit + decision_.kept();
    if (balance && *balance + for_no_expense > decision_.payable) {
      line(for_no_expense > 0
               ? Words{"账单费用中还有 {} 没有赔付。", "{} of the bill's expenses is not paid."}
               : Words{"其余 {} 没有赔付。", "The remaining {} is not paid."},
           {money(*balance + for_no_expense - decision_.payable)});
    }
  }

  void reason(const std::string& text) { line({"  - {}。", "  - {}."}, {text}); }

  void reasons() {
    const std::vector<Shortfall> left =
        is_decided() ? shortfalls(product_, decision_) : std::vector<Shortfall>{};
    const std::vector<std::string> of_benefits = first_days_only();
    if (decision_.reasons.empty() && left.empty() && of_benefits.empty()) return;
    line({"原因：", "Reasons:"}, {});
    for (std::size_t i = 0; i < std::min(kReasonsShown, decision_.reasons.size()); ++i) {
      // The letters of released engines keep their bytes.
      if (decision_.engine < 5 && decision_.reasons[i].code == ReasonCode::ruling_outdated) {
        reason(
            pick({"医院更正了经人工核定的内容，须重新人工审核",
                  "the hospital has corrected what a person decided on; a person decides again"}));
        continue;
      }
      const bool is_confirmed =
          paid_before_ > 0 || (decision_.replacement && !decision_.lines.empty());
      if (is_confirmed && decision_.reasons[i].code == ReasonCode::declined_by_person) {
        if (traced_money(decision_, "granted_before").value_or(decision_.granted()) !=
            decision_.granted()) {
          reason(decision_.lines.empty()
                     ? reason_text(product_, payload_, decision_.reasons[i], language_, true)
                     : std::string(pick({"经工作人员复核，原认定费用不变",
                                         "the insurer's staff has reviewed the claim; the "
                                         "recognized expense stands"})));
          continue;
        }
        reason(pick({"经工作人员复核，维持原决定",
                     "the insurer's staff has reviewed the claim; the earlier decision stands"}));
        continue;
      }
      reason(reason_text(product_, payload_, decision_.reasons[i], language_, is_decided()) +
             cover_text(decision_.reasons[i].code));
    }
    if (decision_.reasons.size() > kReasonsShown) {
      reason(filled(pick({"以及另外 {} 项", "and {} more"}),
                    {std::to_string(decision_.reasons.size() - kReasonsShown)}));
    }
    for (Shortfall one : left) {
      if (one.kind == ShortfallKind::not_covered) one.amount -= days_without_cover(one.amount);
      if (one.amount == 0) continue;
      reason(shortfall_text(one));
      if (one.kind == ShortfallKind::not_covered) unmet_conditions();
    }
    for (const std::string& text : of_benefits) reason(text);
  }

  void unmet_conditions() {
    for (const Liability& one : product_.liabilities) {
      if (one.limit == 0 || !one.may_cover(payload_.kind()) ||
          truth_of(one.when, facts_) != Truth::fails)
        continue;
      reason(filled(pick({"责任“{}”不适用，因为{}", "{} does not apply, because {}"}),
                    {name(one.name), facts_text(product_, one.when, facts_, language_)}));
    }
  }

  /// Why the group has other ratios for this bill; empty if it has its own.
  std::string case_text(const DeductibleGroup& group) const {
    if (group.applied_case == 0) return "";
    return facts_text(product_, group.cases[group.applied_case - 1U].when, facts_, language_);
  }

  std::string sublimit_words(const Sublimit& one) const {
    return sublimit_text(product_, one, payload_, facts_, language_);
  }

  /// States the part of an amount without cover that is for days without cover, and returns it.
  std::uint64_t days_without_cover(std::uint64_t amount) {
    std::uint64_t out = 0;
    for (const TraceStep& step : decision_.trace) {
      out += std::min(amount - out, traced(step, "without_cover").value_or(0));
    }
    if (out > 0) {
      reason(filled(pick({"{} 的费用发生在本保单不予保障的日期",
                          "{} is for days that lie outside this policy's cover"}),
                    {money(out)}));
    }
    return out;
  }

  /// Why a daily benefit pays less than the covered days of a stay that began before the cover.
  std::vector<std::string> first_days_only() const {
    std::vector<std::string> out;
    const auto step = std::ranges::find(decision_.trace, 2, &TraceStep::rule);
    if (product_.cover_basis != CoverBasis::item_date || step == decision_.trace.end()) return out;
    const std::uint64_t from = traced(*step, "cover_from_day").value_or(0);
    const std::uint64_t waiting_until = traced(*step, "unbroken_from_day").value_or(from) +
                                        traced(*step, "waiting_days").value_or(0);
    if (payload_.admitted_day >= std::max(from, waiting_until)) return out;
    for (const Liability& one : product_.liabilities) {
      const std::uint64_t days = one.terms.benefit ? one.terms.benefit->days_of_stay : 0;
      if (days == 0 || one.limit == 0 || payload_.admitted_day + days >= payload_.discharged_day) {
        continue;
      }
      out.push_back(
          filled(pick({"责任“{}”只给付入院后的前 {} 天，本保单保障开始前的住院天数也计算在内",
                       "{}: only the first {} days of a stay count, including those before "
                       "this policy's cover"}),
                 {name(one.name), std::to_string(days)}));
    }
    return out;
  }

  /// The days of cover or waiting period that a reason about dates refers to.
  std::string cover_text(ReasonCode code) const {
    const bool is_waiting = code == ReasonCode::in_waiting_period;
    if (code != ReasonCode::outside_cover && !is_waiting) return "";
    for (const TraceStep& step : decision_.trace) {
      if (step.rule != 2) continue;
      if (traced(step, "cover_to_day").value_or(0) < traced(step, "cover_from_day").value_or(0)) {
        return filled(pick({"（该保单自始未生效）", " (the policy never began)"}), {});
      }
      const auto day = [&](std::string_view of) {
        return civil_date_text(static_cast<std::uint32_t>(traced(step, of).value_or(0)));
      };
      const char* const first =
          traced(step, "unbroken_from_day") ? "unbroken_from_day" : "cover_from_day";
      return is_waiting
                 ? filled(pick({"（保障自 {} 开始，等待期 {} 天）",
                                " (cover began on {}, the waiting period is {} days)"}),
                          {day(first), std::to_string(traced(step, "waiting_days").value_or(0))})
                 : filled(pick({"（保障期间 {} 至 {}）", " (you are covered from {} to {})"}),
                          {day("cover_from_day"), day("cover_to_day")});
    }
    return "";
  }

  std::size_t computed_liabilities() const {
    return static_cast<std::size_t>(std::ranges::count_if(
        product_.liabilities,
        [&](const Liability& one) { return !one.terms.benefit && has_line(decision_, one); }));
  }

  std::string shortfall_text(const Shortfall& one) const {
    if (one.kind == ShortfallKind::sublimit) {
      return filled(pick({"{}，因此有 {} 不予赔付", "{}, so {} is not paid"}),
                    {sublimit_words(product_.sublimits[one.sublimit - 1U]), money(one.amount)});
    }
    // An adjuster may have entered a smaller expense for any reason, and has stated it.
    if (one.liability == nullptr && !person_said_.empty()) {
      return filled(pick({"{} 未计入可赔付的费用", "{} was not counted as a covered expense"}),
                    {money(one.amount)});
    }
    // Earlier engines do not trace the amount of the days without cover.
    const auto is_about_days = [](const DecisionReason& why) {
      return why.code == ReasonCode::outside_cover || why.code == ReasonCode::in_waiting_period;
    };
    if (one.liability == nullptr && decision_.engine < 4 &&
        std::ranges::any_of(decision_.reasons, is_about_days)) {
      return filled(pick({"{} 的费用发生在本保单不予保障的日期，或不属于本产品的保障范围",
                          "{} is for days or items that lie outside this policy's cover"}),
                    {money(one.amount)});
    }
    if (one.liability == nullptr) {
      return filled(pick(computed_liabilities() <= 1
                             ? Words{"{} 的费用不属于本产品的保障范围",
                                     "{} is for items that this product does not cover"}
                             : Words{"至少 {} 的费用不属于本产品的保障范围",
                                     "at least {} is for items that this product does not cover"}),
                    {money(one.amount)});
    }
    const std::string of = computed_liabilities() > 1
                               ? filled(pick({"责任“{}”：", "{}: "}), {name(one.liability->name)})
                               : "";
    return of + (is_limit(one.kind) ? limit_text(one)
                                    : terms_text(one, *product_.find_group(one.liability->group)));
  }

  std::string limit_text(const Shortfall& one) const {
    return one.kind == ShortfallKind::liability_limit
               ? filled(pick({"超出本责任的年度限额 {}，超出部分为 {}",
                              "the limit of the year, {}, is reached; {} is above it"}),
                        {money(one.liability->limit), money(one.amount)})
               : filled(pick({"超出本产品的年度总限额 {}，超出部分为 {}",
                              "the product's total limit of the year, {}, is reached; {} is above "
                              "it"}),
                        {money(product_.total_limit), money(one.amount)});
  }

  std::string deductible_left(const DeductibleGroup& group, std::uint64_t expense) const {
    return money(nothing_below(group) - std::min(nothing_below(group), expense));
  }

  std::string terms_text(const Shortfall& one, const DeductibleGroup& group) const {
    const bool yearly = group.scope == DeductibleScope::policy_year;
    const std::string deductible = money(nothing_below(group));
    // The family's expense would tell what the treatment of relatives has cost.
    if (group.scope == DeductibleScope::family && one.kind != ShortfallKind::share) {
      return filled(pick({"{} 计入家庭共用的年免赔额 {}，由您承担；该免赔额尚余 {}",
                          "{} went to the family's deductible of the year, {}; {} of it is left"}),
                    {money(one.amount), deductible, deductible_left(group, one.counted)});
    }
    switch (one.kind) {
      case ShortfallKind::deductible_not_reached:
        return filled(pick(yearly ? Words{"您还未达到年免赔额 {}，已累计 {}",
                                          "you have not reached the deductible of the year, {}; "
                                          "{} has counted so far"}
                                  : Words{"本次费用未达到每次免赔额 {}，可计入的费用为 {}",
                                          "this bill does not reach the deductible of {}; {} of "
                                          "it counts"}),
                      {deductible, money(one.counted)});
      case ShortfallKind::deductible:
        return filled(pick(yearly ? Words{"{} 计入年免赔额 {}，由您承担",
                                          "{} went to the deductible of the year, {}"}
                                  : Words{"{} 计入每次免赔额 {}，由您承担",
                                          "{} went to the deductible of a claim, {}"}),
                      {money(one.amount), deductible});
      case ShortfallKind::share:
        if (group.applied_case > 0) {
          return filled(pick({"因{}，产品按比例赔付（{}），{} 由您承担",
                              "because {}, the product pays a share ({}); {} remains with you"}),
                        {case_text(group), ratios_text(group), money(one.amount)});
        }
        return filled(pick({"产品按比例赔付（{}），{} 由您承担",
                            "the product pays a share ({}); {} remains with you"}),
                      {ratios_text(group), money(one.amount)});
      case ShortfallKind::set_off:
        return filled(pick(set_off_words()), {money(one.amount)});
      case ShortfallKind::liability_limit:
      case ShortfallKind::total_limit:
      case ShortfallKind::not_covered:
      case ShortfallKind::sublimit:
        break;
    }
    return "";
  }

  /// A claim that is decided again counts as the last of its year. Bills that came after it were
  /// rightly paid at the ratios that it had opened for them.
  Words set_off_words() const {
    if (!decision_.replacement) {
      return {"{} 已在本年度其他账单中多赔，本次抵扣",
              "{} was paid too much for other bills of the year and is set off"};
    }
    return {
        "扣除 {}：本年度其他账单的赔付高于不计本账单时的应赔金额"
        "（例如免赔额或较低比例的部分已由本账单承担）",
        "{} is deducted because the other bills of the year got more than they would without this "
        "one, for example because this bill bore the deductible or a lower tier"};
  }

  /// The tiers of the group that this bill's expense was paid by.
  std::string ratios_text(const DeductibleGroup& group) const {
    const bool is_lower =
        !group.pre_existing_tiers.empty() && std::ranges::any_of(parts_, &PreExistingPart::growth);
    return tiers_text(is_lower ? group.pre_existing_tiers : group.tiers);
  }

  std::string tiers_text(const std::vector<Tier>& tiers) const {
    std::string out;
    for (const Tier& tier : tiers) {
      if (!out.empty()) out += pick({"，", "; "});
      const std::string percent = decimal_text(tier.ratio, 4, Zeros::trimmed);
      out += filled(pick({"{} 以上部分 {}%", "above {}, {}%"}), {money(tier.above), percent});
    }
    return out;
  }

  void next_step() {
    if (decision_.outcome == Outcome::needs_paper) {
      line({"请补充上述材料；材料送达后继续审核。",
            "Bring what is missing; the review goes on when it has arrived."},
           {});
    } else if (decision_.outcome == Outcome::needs_person) {
      line({"将由保险公司工作人员审核，程序不会自行拒赔。",
            "A member of the insurer's staff decides; no program refuses your claim."},
           {});
    } else if (decision_.engine >= 5) {
      line(kReviewWords, {});
    } else if (decision_.withheld != Withheld::none) {
      line({"本决定已生效。您仍有权要求保险公司的工作人员复核；复核不会减少已决定的赔付。",
            "This decision is final. You still have the right to a review by the insurer's staff; "
            "a review takes nothing back."},
           {});
      if (decision_.engine < 4 && (decision_.payable != 0 || decision_.before != decision_.after)) {
        line({"本次费用已计入年度累计，复核不能追加赔付；如认为少赔，请直接联系保险公司。",
              "This bill has counted for the policy year, so a review cannot add to the payout. If "
              "you think that it is too low, contact the insurer."},
             {});
      }
    }
  }

  void computation() {
    if (decision_.lines.empty()) return;
    line({"计算过程：", "How it was computed:"}, {});
    for (std::size_t i = 0; i < parts_.size(); ++i) payout_line(decision_.lines[i], parts_[i]);
    for (const TraceStep& step : decision_.trace) {
      const auto id = static_cast<std::uint32_t>(traced(step, "without_diagnosis").value_or(0));
      if (const Liability* const found = product_.find_liability(id)) {
        line({"  责任“{}”仅适用于约定的疾病或伤害，本次诊断不在其中。",
              "  {}: it applies only to certain diagnoses, and the bill has none of them."},
             {name(found->name)});
      }
    }
    sublimit_lines();
    if (decision_.engine >= 5) {
      return line({"  本保单年度在先的账单应赔 {}，连同本案共 {}，总限额 {}。",
                   "  Granted in this policy year: {} for earlier bills, {} with this one; the "
                   "total limit is {}."},
                  {money(decision_.before.total_paid), money(decision_.after.total_paid),
                   money(product_.total_limit)});
    }
    if (decision_.kept() > 0) {
      line({"  另有此前已赔付、未予扣回的 {}。",
            "  In addition, {} of the earlier payout stays paid."},
           {money(decision_.kept())});
    }
    line(decision_.replacement
             ? Words{"  本保单年度其他理赔已赔付 {}，连同本案共 {}，总限额 {}。",
                     "  Paid in this policy year: {} for other claims, {} with this one; the total "
                     "limit is {}."}
             : Words{"  本保单年度已赔付由 {} 增至 {}，总限额 {}。",
                     "  Paid in this policy year: {} before, {} now; the total limit is {}."},
         {money(decision_.before.total_paid), money(decision_.after.total_paid),
          money(product_.total_limit)});
  }

  /// Those that cut the bill, and those of payouts and bills that it counted for.
  void sublimit_lines() {
    const std::vector<SublimitCut> cuts = sublimit_cuts(decision_);
    std::uint16_t number = 0;
    for (const Sublimit& one : product_.sublimits) {
      const auto cut = std::ranges::find(cuts, ++number, &SublimitCut::sublimit);
      const bool has_counted = one.applies && one.measure != SublimitMeasure::expense &&
                               std::ranges::any_of(decision_.lines, [&](const DecisionLine& of) {
                                 return one.limits(of.liability) && of.by_tiers > 0;
                               });
      if (cut == cuts.end() && !has_counted) continue;
      std::string text = sublimit_words(one);
      if (const std::uint64_t used = decision_.before.value(sublimit_accumulator(number))) {
        text +=
            one.measure == SublimitMeasure::bills
                ? filled(pick({"；此前已赔付 {} 次", "; paid before: {}"}), {std::to_string(used)})
                : filled(pick({"；此前已赔付 {}", "; paid before: {}"}), {money(used)});
      }
      if (cut != cuts.end())
        text += filled(pick({"；扣减 {}", "; this cuts {}"}), {money(cut->amount)});
      line({"  分项限额：{}。", "  Sublimit: {}."}, {text});
    }
  }

  void group_lines(const DecisionLine& one, const DeductibleGroup& group) {
    if (group.scope == DeductibleScope::family) {
      line({"    家庭共用的年免赔额 {}，此前尚余 {}；赔付比例：{}。",
            "    The family's deductible of the year is {}, of which {} was left; paid: {}."},
           {money(nothing_below(group)), deductible_left(group, one.expense_before),
            tiers_text(group.tiers)});
    } else {
      line(group.scope == DeductibleScope::policy_year
               ? Words{"    本保单年度累计费用由 {} 增至 {}；年免赔额 {}；赔付比例：{}。",
                       "    The expense of the policy year grows from {} to {}; deductible of "
                       "the year {}; paid: {}."}
               : Words{"    本次理赔累计费用由 {} 增至 {}；每次免赔额 {}；赔付比例：{}。",
                       "    The expense of this claim grows from {} to {}; deductible of a claim "
                       "{}; paid: {}."},
           {money(one.expense_before), money(one.expense_after), money(group.amount),
            tiers_text(group.tiers)});
    }
    if (group.applied_case > 0) {
      line({"    适用上述标准，是因为{}。", "    These terms apply because {}."},
           {case_text(group)});
    }
  }

  void benefit_line(const DecisionLine& one, const Liability& liability) {
    const Benefit& benefit = *liability.terms.benefit;
    if (benefit.per == BenefitUnit::day && one.eligible % benefit.amount == 0) {
      line(
          {"  责任“{}”：每日 {}，给付 {} 天，计 {}，{}。", "  {}: {} a day times {} gives {}; {}."},
          {name(liability.name), money(benefit.amount),
           std::to_string(one.eligible / benefit.amount), money(one.eligible), paid_text(one)});
    } else {
      line({"  责任“{}”：定额给付 {}，{}。", "  {}: a fixed benefit of {}; {}."},
           {name(liability.name), money(one.eligible), paid_text(one)});
    }
    if (benefit.days_of_stay > 0 &&
        payload_.discharged_day - payload_.admitted_day > benefit.days_of_stay) {
      line({"    每次住院最多给付 {} 天。", "    At most {} days of a stay count."},
           {std::to_string(benefit.days_of_stay)});
    }
    if (one.by_tiers < one.eligible) {
      line({"    每个保单年度只给付一次，本年度已给付 {}。",
            "    It is paid once in a policy year, and {} was paid before."},
           {money(decision_.before.value(liability_accumulator(liability.id)))});
    }
    if (one.paid == one.by_tiers) return;
    const bool is_own =
        decision_.after.value(liability_accumulator(liability.id)) >= liability.limit;
    line({"    {}。", "    It is cut: {}."},
         {limit_text({is_own ? ShortfallKind::liability_limit : ShortfallKind::total_limit,
                      &liability, one.by_tiers - one.paid, 0})});
  }

  void payout_line(const DecisionLine& one, const PreExistingPart& part) {
    const Liability* found = product_.find_liability(one.liability);
    if (found == nullptr) return;
    // A product may have a liability for each kind of bill, grade or drug.
    if (product_.needs_format_4() && one.eligible == 0) return;
    if (found->terms.benefit) return benefit_line(one, *found);
    const DeductibleGroup* group = product_.find_group(found->group);
    if (group == nullptr) {
      line({"  票据 {}，责任“{}”：工作人员认定的费用 {}，{}。",
            "  Invoice {}, {}: the insurer's staff recognized {}; {}."},
           {number_of(one.invoice), name(found->name), money(one.eligible), paid_text(one)});
      return;
    }
    line({"  票据 {}，责任“{}”：属于保障范围的费用 {}，计入 {}。",
          "  Invoice {}, {}: {} of it is covered, {} counts."},
         {number_of(one.invoice), name(found->name), money(one.eligible),
          money(one.expense_after - one.expense_before)});
    group_lines(one, *group);
    if (part.after > 0) {
      line({"    累计费用中有 {} 属于既往症，其赔付比例：{}；免赔额先从其他费用中扣除。",
            "    {} of that expense is for pre-existing diseases; paid of it: {}. The deductible "
            "takes the other expenses first."},
           {money(part.after), tiers_text(group->pre_existing_tiers)});
    }
    if (decision_.engine < 5 &&
        due_by_terms(*group, product_.rounding, one, part) != one.by_tiers) {
      line({"    本账单的赔付按全年累计费用的应赔金额，减去其他账单已核定的赔付计算。",
            "    This bill gets what the whole expense of the year gives, less what the other "
            "bills were granted."},
           {});
    }
    line({"    按比例计算为 {}，{}。", "    That gives {}; {}."},
         {money(one.by_tiers), paid_text(one)});
  }

  const Product product_;
  const ClaimPayload& payload_;
  const Decision& decision_;
  Language language_;
  std::string_view person_said_;
  std::uint64_t paid_before_;
  std::vector<PreExistingPart> parts_;  ///< one for each line
  FactValues facts_;
  std::string out_;
};

}  // namespace

std::string explain(const Product& product, const ClaimPayload& payload, const Decision& decision,
                    Language language, std::string_view person_said, std::uint64_t paid_before) {
  std::string out =
      Explanation(product, payload, decision, language, person_said, paid_before).text();
  if (out.size() <= kExplanationBytesMax) return out;
  const std::string_view rest = language == Language::zh
                                    ? "计算过程过长，以下从略。如需完整内容，请向保险公司索取。\n"
                                    : "The rest of the computation is too long for this text. The "
                                      "insurer can give it to you.\n";
  return (clipped(out, kExplanationBytesMax - rest.size() - 1) + '\n').append(rest);
}

}  // namespace baolian::contracts
