#include "node/claims/insurer/risk/flag_sentences.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>

#include "contracts/claims/payers.h"
#include "node/claims/insurer/desk/desk_answers.h"
#include "node/claims/insurer/risk/risk_facts.h"
#include "node/records/access/record_access.h"
#include "node/risk/flags.h"
#include "node/risk/published_rules.h"
#include "node/runtime/tables/bill_risk.h"
#include "risk/bill_sentences.h"

namespace baolian::node {
namespace {

bool has_words_of_bill(const Flag& flag) { return risk::needs_only_bill(flag.bill->finding.kind); }

Result<contracts::ClaimPayload> open_flagged_bill(const Services& services, const ClaimId& claim,
                                                  const Flag& flag,
                                                  const contracts::MemberState& member) {
  TRY(const auto plain, services.access.open_claim(claim, {flag.bill->record}, &member));
  return contracts::decode_bill(plain.front().view());
}

/// `bill`: null if the flag's version is not open.
Result<FlagSentence> words_of_flag(const Services& services, const Flag& flag,
                                   const contracts::ClaimPayload* bill) {
  if (flag.bill->finding.kind == risk::Kind::overlap && flag.bill->other_claim) {
    return FlagSentence{
        fmt::format("该医院已冲正同一人日期重叠的另一张账单，该账单曾被规则 {} 拦截。", flag.rule),
        fmt::format("The hospital reversed a bill of this person with overlapping days, which rule "
                    "{} had stopped.",
                    flag.rule)};
  }
  if (bill == nullptr && has_words_of_bill(flag)) {
    const std::uint32_t version = flag.bill->record.version;
    if (!services.records.contains(flag.bill->record)) {
      return FlagSentence{"本节点已不再保存触发该规则的账单。",
                          "This node no longer has the bill that the rule flagged."};
    }
    return FlagSentence{fmt::format("第 {} 版账单触发了规则 {}。", version, flag.rule),
                        fmt::format("Rule {} flagged version {} of the bill.", flag.rule, version)};
  }
  TRY(const auto rules, services.risk_rules.version(flag.rules_version));
  TRY(const auto kept, services.store.get(kScreenedBills, flag.bill->stay));
  const bool is_kept = kept && kept->bill_version == flag.bill->record.version;
  const auto outline = is_kept ? kept->as_bill() : contracts::ClaimPayload();
  const auto in = [&](contracts::Language language) {
    return risk::bill_sentence(rules->rules, flag.bill->finding, bill != nullptr ? *bill : outline,
                               language);
  };
  return FlagSentence{in(contracts::Language::zh), in(contracts::Language::en)};
}

void add_lasting_doubt(const Flag& flag, FlagSentence& words) {
  if (flag.state == FlagState::unfounded || flag.bill->record.version >= flag.bill->last_version ||
      !has_words_of_bill(flag) || (flag.state == FlagState::confirmed && !flag.closed_by)) {
    return;
  }
  words.zh += "更正后的账单未能排除该疑点。";
  words.en += " The corrected bill does not remove the doubt.";
  if (!flag.is_stop || flag.bill->finding.kind >= risk::Kind::name) return;
  words.zh += "账单须通过该规则、存疑项目减去存疑金额且其他项目不增加，否则由理赔员决定。";
  words.en +=
      " An adjuster decides unless the bill passes the rule, the doubted items fall by the part in "
      "doubt, and no other item rises.";
}

/// The claim that got the flag may have been withdrawn, and its right to the bill with it.
ClaimId claim_to_open(const Services& services, const FlaggedBill& bill) {
  ClaimId out = bill.claim;
  for (const auto& one : contracts::claims_of_stay(services.state(), bill.stay)) {
    if (one.claim.insurer() != services.self || contracts::is_over(one.claim.phase)) continue;
    out = one.id;
    if (out == bill.claim) break;
  }
  return out;
}

}  // namespace

Result<FlagSentence> bill_flag_sentence(const Services& services, const Flag& flag,
                                        const contracts::MemberState& member) {
  const ClaimId claim = claim_to_open(services, *flag.bill);
  if (!services.records.contains(flag.bill->record)) {
    TRY(FlagSentence out, words_of_flag(services, flag, nullptr));
    TRY(out.access_height, services.access.record_question(member, "risk show", flag.id.hex()));
    return out;
  }
  TRY(const contracts::ClaimPayload bill, open_flagged_bill(services, claim, flag, member));
  TRY(FlagSentence out, words_of_flag(services, flag, &bill));
  add_lasting_doubt(flag, out);
  out.access_height = services.access.access_height(claim, member.member.id);
  return out;
}

Result<std::vector<v1::ClaimFlag>> flags_of_claim(const Services& services, const ClaimId& id,
                                                  const contracts::ClaimState& claim,
                                                  const contracts::MemberState& member,
                                                  const contracts::ClaimPayload* bill) {
  TRY(std::vector<Flag> flags, services.flags.of_stay(claim.encounter));
  std::ranges::stable_sort(flags, {}, [](const Flag& one) {
    return std::pair(one.state != FlagState::open, !one.is_stop);
  });
  std::map<contracts::RecordRef, Result<contracts::ClaimPayload>> opened;
  std::vector<v1::ClaimFlag> out;
  for (const Flag& flag : flags) {
    const contracts::RecordRef& record = flag.bill->record;
    const contracts::ClaimPayload* flagged = record == claim.payload ? bill : nullptr;
    if (bill == nullptr && has_words_of_bill(flag)) {
      if (!opened.contains(record))
        opened.emplace(record, open_flagged_bill(services, id, flag, member));
      if (const auto& one = opened.at(record)) flagged = &*one;
    }
    TRY(FlagSentence words, words_of_flag(services, flag, flagged));
    add_lasting_doubt(flag, words);
    out.push_back({.flag = flag.id,
                   .rule = flag.rule,
                   .act = flag.is_stop ? "stop" : "mark",
                   .state = std::string(enum_name(flag.state)),
                   .bill_version = record.version,
                   .in_doubt_fen = flag.bill->finding.in_doubt,
                   .at_risk_fen = flag.bill->at_risk,
                   .other_claim = flag.bill->other_claim,
                   .text_zh = std::move(words.zh),
                   .text_en = std::move(words.en)});
  }
  return out;
}

}  // namespace baolian::node
