#include "node/claims/insurer/duplicates/bill_doubts.h"

#include <fmt/format.h>

#include <algorithm>

#include "claims/self_pay.h"
#include "claims/uncompared_diagnosis.h"
#include "contracts/adjudication/conditions/conditions.h"
#include "contracts/adjudication/conditions/explain_conditions.h"
#include "contracts/adjudication/explain.h"
#include "contracts/adjudication/rules.h"
#include "node/claims/common/claim_questions.h"

namespace baolian::node {
namespace {

BillDoubt doubt_about(const SimilarBill& other) {
  if (!other.claim) {
    return {"stays_overlap",
            fmt::format("被保险人另有一次住院与本次住院重叠 {} 天，本公司没有该次住院的账单",
                        other.common_days),
            fmt::format("another stay of the person has {} days in common with this one; this "
                        "insurer does not have its bill",
                        other.common_days)};
  }
  const std::string claim = other.claim->hex().substr(0, 8);
  return {"probable_duplicate",
          fmt::format("本账单可能与该被保险人的理赔 {} 重复或时间重叠，请核对两份账单", claim),
          fmt::format("this bill may repeat or overlap that of the person's claim {}; compare the "
                      "two bills",
                      claim)};
}

BillDoubt doubt_with_amount(BillDoubt doubt, const contracts::Product& product,
                            std::uint64_t amount) {
  doubt.text_zh += contracts::money_text(product, amount, contracts::Language::zh);
  doubt.text_en += contracts::money_text(product, amount, contracts::Language::en);
  return doubt;
}

std::vector<BillDoubt> dropped_entries(const contracts::DecisionInput& input,
                                       const EarlierRuling& earlier) {
  std::vector<BillDoubt> out;
  const contracts::AssembledBill bill = contracts::assemble(input);
  const auto add_item = [&](std::size_t item, const auto& entered, const std::string& zh,
                            const std::string& en) {
    const auto place = item < earlier.places.size() ? earlier.places[item] : std::nullopt;
    if (!place) {
      out.push_back({"earlier_ruling",
                     fmt::format("更正前账单中序号为 {} 的项目{}，请在新账单中核对", item + 1, zh),
                     fmt::format("item {} of the earlier bill {}; check it on the corrected bill",
                                 item + 1, en)});
    } else if (std::ranges::none_of(entered, [&](const auto& one) { return one.item == *place; })) {
      const std::string& code = bill.items.at(*place).item->code;
      out.push_back(
          {"earlier_ruling",
           fmt::format("序号为 {} 的项目（{}）{}，如需维持请重新录入", *place + 1, code, zh),
           fmt::format("item {} ({}) {}; to keep that, enter it again", *place + 1, code, en)});
    }
  };
  const contracts::RulingEntries& now = input.ruling->entries;
  for (const auto& one : earlier.ruling.entries.refused_items) {
    add_item(one.item, now.refused_items, "此前已拒付（" + one.reason + "）",
             "was refused (" + one.reason + ")");
  }
  for (const auto& one : earlier.ruling.entries.item_classes) {
    const std::string name(enum_name(one.catalogue_class));
    add_item(one.item, now.item_classes, "此前已人工认定医保类别", "was given class " + name);
  }
  for (const contracts::FactValue& one : earlier.ruling.entries.facts) {
    if (contracts::find_fact(now.facts, one.fact) ||
        std::ranges::contains(contracts::known_facts(input), one))
      continue;
    const auto text = [&](contracts::Language language) {
      return contracts::facts_text(input.product, {one}, {one}, language);
    };
    out.push_back({"earlier_ruling",
                   "此前已人工认定“" + text(contracts::Language::zh) + "”，如需维持请重新录入",
                   "an adjuster entered that " + text(contracts::Language::en) +
                       "; to keep that, enter it again"});
  }
  for (const auto& one : earlier.ruling.entries.expenses) {
    if (contracts::entered_expense(input, one.liability)) continue;
    out.push_back(doubt_with_amount(
        {"earlier_ruling", fmt::format("第 {} 项责任尚未录入认定费用，此前认定为 ", one.liability),
         fmt::format("no expense is entered for coverage {}; the earlier ruling had ",
                     one.liability)},
        input.product, one.amount));
  }
  return out;
}

void add_expenses(const contracts::Product& product,
                  const std::vector<contracts::RecognizedExpense>& expenses, BillDoubt& doubt) {
  using contracts::Language;
  const char* zh = "。按此计算时请录入认定费用：";
  const char* en = ". For that, enter the expense ";
  for (const auto& one : expenses) {
    doubt.text_zh += fmt::format("{}第 {} 项责任 {}", std::exchange(zh, "，"), one.liability,
                                 contracts::money_text(product, one.amount, Language::zh));
    doubt.text_en +=
        fmt::format("{}{} for coverage {}", std::exchange(en, " and "),
                    contracts::money_text(product, one.amount, Language::en), one.liability);
  }
}

/// The amount under another ruling, if it or the sums of the policy year differ.
std::optional<std::uint64_t> other_result(contracts::DecisionInput input,
                                          const contracts::Ruling& ruling) {
  if (ruling == input.ruling) return std::nullopt;
  const contracts::Decision entered = contracts::decide(input);
  input.ruling = ruling;
  if (!contracts::check_ruling(input)) return std::nullopt;
  const contracts::Decision other = contracts::decide(input);
  if (other.outcome != contracts::Outcome::payable) return std::nullopt;
  const std::uint64_t amount = amount_to_approve(other);
  if (amount == amount_to_approve(entered) && other.after == entered.after) return std::nullopt;
  return amount;
}

/// Engines 4 and 5 deduct a return from the days on which it is dated, whatever a ruling enters.
std::optional<BillDoubt> capped_by_return(contracts::DecisionInput input,
                                          const contracts::Ruling& ruling) {
  input.ruling = ruling;
  if (input.engine < 4 || ruling.entries.expenses.empty() || !contracts::check_ruling(input))
    return std::nullopt;
  const auto expense_in = [&](std::uint16_t engine) {
    input.engine = engine;
    std::uint64_t out = 0;
    for (const auto& one : contracts::expense_lines(contracts::decide(input))) out += one.amount;
    return out;
  };
  const std::uint64_t counted = expense_in(std::max(input.engine, contracts::kReplayingEngine));
  const std::uint64_t whole = expense_in(contracts::kEngineVersionMax);
  if (whole <= counted) return std::nullopt;
  return doubt_with_amount(
      {"return_of_other_days",
       "有退费的日期在本保单的保障期内，对应的收费却不在。无论录入多少费用，本次核定都会扣除这笔退"
       "费，"
       "另一张保单可能再扣一次。请医院更正账单，把退费日期改为收费日期。少计的费用为 ",
       "a return is dated within this cover, but its charge is not. This decision deducts it "
       "whatever is entered, and another policy may deduct it again. Ask the hospital for a "
       "corrected bill that dates the return like its charge. The expense is too low by "},
      input.product, whole - counted);
}

/// The engine takes an amount that the bill lacks as zero. Entered expenses replace the bill.
std::optional<BillDoubt> missing_amount(const contracts::DecisionInput& input,
                                        const std::vector<contracts::DecisionReason>& doubts) {
  using enum contracts::ReasonCode;
  using contracts::Language;
  const auto missing = std::ranges::find_if(doubts, [](const contracts::DecisionReason& one) {
    return one.code == invoice_without_total || one.code == payment_parts_mismatch ||
           one.code == items_total_mismatch || one.code == item_without_amount ||
           one.code == payment_split_missing;
  });
  if (missing == doubts.end()) return std::nullopt;
  const auto is_entered = [&](const contracts::DecisionLine& line) {
    return line.invoice == contracts::kNoInvoice ||
           contracts::entered_expense(input, line.liability);
  };
  if (!input.ruling->entries.expenses.empty() &&
      std::ranges::all_of(contracts::decide(input).lines, is_entered))
    return std::nullopt;
  const auto cause = [&](Language language) {
    return contracts::reason_text(input.product, input.payload, *missing, language);
  };
  return BillDoubt{"amount_not_entered",
                   cause(Language::zh) + "。缺少的金额按零计算，请录入认定费用，或请医院更正账单",
                   cause(Language::en) +
                       ". What is missing counts as zero; enter the expense, or ask the hospital "
                       "for a corrected bill"};
}

std::optional<BillDoubt> self_pay_doubt(const contracts::DecisionInput& input,
                                        const contracts::Decision& as_sent) {
  using contracts::Language;
  const auto as_class_c = claims::decision_with_self_pay(input, as_sent);
  if (!as_class_c || as_class_c->outcome != contracts::Outcome::payable) return std::nullopt;
  const auto text = [&](std::uint64_t amount, Language language) {
    return contracts::money_text(input.product, amount, language);
  };
  BillDoubt out{
      "self_pay_part",
      fmt::format("有非丙类项目注明了自费金额。按账单所列类别赔付 {}，自费金额按丙类计算则"
                  "赔付 {}",
                  text(amount_to_approve(as_sent), Language::zh),
                  text(amount_to_approve(*as_class_c), Language::zh)),
      fmt::format("an item that is not of class C has a self-pay part. By its class the "
                  "claim pays {}; with that part as class C it pays {}",
                  text(amount_to_approve(as_sent), Language::en),
                  text(amount_to_approve(*as_class_c), Language::en))};
  if (amount_to_approve(as_sent) == amount_to_approve(*as_class_c)) {
    out.text_zh += "，但保单年度的累计金额不同";
    out.text_en += ", but the sums of the policy year differ";
  }
  add_expenses(input.product, claims::expenses_to_enter(as_sent, *as_class_c), out);
  return out;
}

/// Offers expenses only if they give the other payout. None lifts a waiting period, for example.
std::optional<BillDoubt> diagnosis_doubt(const contracts::DecisionInput& input,
                                         const contracts::Decision& as_sent) {
  using contracts::Language;
  const auto found = claims::uncompared_diagnosis(input, as_sent);
  if (!found) return std::nullopt;
  const contracts::Diagnosis& diagnosis = input.payload.diagnoses[found->place];
  const std::uint64_t if_named = amount_to_approve(found->if_named);
  const auto money = [&](std::uint64_t amount, Language language) {
    return contracts::money_text(input.product, amount, language);
  };
  BillDoubt out{
      "diagnosis_not_comparable",
      fmt::format(
          "诊断编码 {}（{}）无法与条款所列疾病比较，可请医院改用条款的编码体系，或请医保部门发布"
          "编码对照表。不属于所列疾病时赔付 {}，属于时赔付 {}",
          diagnosis.code, diagnosis.system, money(amount_to_approve(as_sent), Language::zh),
          money(if_named, Language::zh)),
      fmt::format("the diagnosis {} ({}) cannot be compared with the diseases that the terms name; "
                  "a corrected bill or a code map settles it. If it is none of them, the claim "
                  "pays {}; if it is one, {}",
                  diagnosis.code, diagnosis.system, money(amount_to_approve(as_sent), Language::en),
                  money(if_named, Language::en))};
  if (found->if_named.outcome != contracts::Outcome::payable) return out;
  contracts::Ruling ruling = *input.ruling;
  ruling.entries.expenses = claims::expenses_to_enter(as_sent, found->if_named);
  if (other_result(input, ruling) == if_named)
    add_expenses(input.product, ruling.entries.expenses, out);
  return out;
}

}  // namespace

BillDoubt death_doubt() {
  return {"possible_death", "登记或账单显示被保险人可能在出院日前已身故",
          "the insured person may have died before the discharge: a record or a bill says so"};
}

BillDoubt withdrawn_death_doubt() {
  return {"death_withdrawn", "身故登记已撤销或更正，被保险人出院时在世。请勿再以身故为由拒赔或减赔",
          "the record of a death was corrected, so the person was alive at the "
          "discharge; do not decline or lower the claim for that death"};
}

std::vector<BillDoubt> ruling_doubts(const contracts::DecisionInput& input,
                                     const std::optional<EarlierRuling>& earlier) {
  using contracts::ReviewDecision;
  std::vector<BillDoubt> out;
  const contracts::SettlementFacts& facts = input.settlement;
  if (input.payload.invoices.empty()) return out;
  const bool is_review = facts.grant && facts.grant->cause.kind == contracts::CauseKind::review;
  if (input.ruling->verdict == ReviewDecision::decline && !is_review && facts.standing &&
      facts.standing->granted() > 0) {
    out.push_back(doubt_with_amount({"earlier_ruling", "拒赔将撤销此前核定的全部赔款 ",
                                     "declining takes back the whole earlier grant of "},
                                    input.product, facts.standing->granted()));
  }
  if (input.ruling->verdict != ReviewDecision::accept) return out;
  if (earlier) out = dropped_entries(input, *earlier);
  if (earlier && earlier->ruling.verdict == ReviewDecision::decline) {
    const std::string& reason = earlier->ruling.reason;
    out.push_back({"earlier_ruling", "本理赔此前已拒赔（" + reason + "）",
                   "the claim was declined (" + reason + ")"});
  }
  for (const auto& one : contracts::expenses_if_all_refuse(input)) {
    out.push_back(doubt_with_amount(
        {"refusal_after_payer",
         fmt::format("在先赔付方的赔款已先从拒付项目中扣除。如对方也未赔付这些项目，请为第 {} "
                     "项责任录入认定费用 ",
                     one.liability),
         fmt::format("an earlier payer's grant is deducted from the refused items first. If that "
                     "payer refused them too, enter for coverage {} the expense ",
                     one.liability)},
        input.product, one.amount));
  }
  return out;
}

std::vector<BillDoubt> duplicate_doubts(const Comparison& comparison) {
  std::vector<BillDoubt> out;
  out.reserve(comparison.similar.size());
  for (const SimilarBill& other : comparison.similar) out.push_back(doubt_about(other));
  if (out.empty() && comparison.was_duplicate) {
    out.push_back({"duplicate_gone",
                   "本账单曾与另一份账单重复或时间重叠，该账单现已冲正、更正或撤回",
                   "this bill repeated or overlapped another one, which has since been reversed, "
                   "corrected or withdrawn"});
  }
  return out;
}

std::vector<BillDoubt> reading_doubts(const contracts::DecisionInput& input) {
  const contracts::Decision as_sent = contracts::decide(input);
  std::vector<BillDoubt> out;
  if (auto doubt = self_pay_doubt(input, as_sent)) out.push_back(*std::move(doubt));
  if (auto doubt = diagnosis_doubt(input, as_sent)) out.push_back(*std::move(doubt));
  return out;
}

std::vector<BillDoubt> missing_entry_doubts(const contracts::DecisionInput& input) {
  std::vector<BillDoubt> out;
  if (input.ruling->verdict != contracts::ReviewDecision::accept) return out;
  const contracts::Ruling with_returns = desk::with_answers(input, *input.ruling, {}, {});
  if (const auto other = other_result(input, with_returns)) {
    out.push_back(doubt_with_amount(
        {"return_not_counted", "有退费尚未冲减对应的收费项目，冲减后应赔 ",
         "a returned item is not deducted from its charge. After that deduction the claim pays "},
        input.product, *other));
    add_expenses(input.product, with_returns.entries.expenses, out.back());
  }
  if (auto doubt = capped_by_return(input, with_returns)) out.push_back(*std::move(doubt));
  const std::vector<contracts::DecisionReason> doubts = desk::all_doubts(input);
  if (auto doubt = missing_amount(input, doubts)) out.push_back(*std::move(doubt));
  desk::Question classes{desk::Topic::item_class};
  for (const contracts::DecisionReason& one : doubts) {
    if (one.code == contracts::ReasonCode::class_unknown)
      classes.items.push_back(static_cast<std::uint16_t>(one.detail));
  }
  for (const desk::Choice answer : {desk::Choice::c, desk::Choice::a}) {
    if (classes.items.empty()) break;
    const auto ruling = desk::with_answers(input, *input.ruling, {classes}, {answer});
    if (const auto other = other_result(input, ruling)) {
      out.push_back(doubt_with_amount(
          {"class_not_entered", "有项目尚未认定医保类别，认定后应赔金额可能为 ",
           "an item still lacks its catalogue class. With a class the claim can pay "},
          input.product, *other));
      break;
    }
  }
  return out;
}

}  // namespace baolian::node
