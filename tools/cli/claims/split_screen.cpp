#include "cli/claims/split_screen.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdlib>
#include <map>
#include <set>
#include <vector>

#include "cli/runtime/output.h"
#include "contracts/adjudication/explain_words.h"
#include "formats/fhir/money.h"
#include "formats/input/table.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

bool is_given(const json& object, const char* name) {
  return object.contains(name) && !object[name].is_null();
}

/// Other reasons explain an amount that is final.
bool is_in_doubt(const json& payer) { return is_given(payer, "doubt"); }

class SplitScreen {
 public:
  SplitScreen(const json& split, std::string language)
      : split_(split), language_(std::move(language)) {}

  std::string text() const {
    const std::int64_t total = signed_number_at(split_, "total");
    const std::int64_t funds = signed_number_at(split_, "public");
    std::string out = heading() + "\n" + name_line() + person_and_days();
    out += is_total_known()
               ? say({"费用总额 {}    医保基金支付 {}    个人负担金额 {}\n",
                      "bill {}    public funds {}    patient's share before insurance {}\n"},
                     {amount(total), amount(funds), amount(total - funds)})
               : say({"费用总额及医保基金支付金额不详\n", "bill and public funds: not known\n"});
    input::Table table({{""}, {""}, {"", input::Align::right}, {""}});
    for (const json& payer : split_["payers"]) {
      table.add_row(
          {text_at(payer, "insurer_name"), product_name_of(payer, language_),
           is_given(payer, "pays_fen") ? amount(signed_number_at(payer, "pays_fen")) : "-",
           remarks(payer)});
    }
    table.add_row(patient_row());
    const std::string rows = table.text();
    out += rows.substr(rows.find('\n') + 1);  // the columns need no headings
    if (!region_note().empty()) out += region_note() + "\n";
    if (split_.value("consent_missing", false)) {
      out += say({"另有保单尚未授权；患者授权后将自动提交理赔申请\n",
                  "consent missing: a further policy gets its claim once the person consents\n"});
    }
    out += withdrawn_claims();
    if (split_.value("draft_waits", false)) {
      out += say({"本次就诊另有一份不同的账单待结算，金额尚未确定。请先结算或移除该账单。\n",
                  "not final: a different draft of this stay waits; settle or discard it\n"});
    }
    if (split_.value("file_refused", false)) {
      out +=
          say({"另有一份文件未能上报，可能是本次就诊的新账单，金额尚未确定。请与收费系统核对。\n",
               "not final: another file is not reported, and may be a newer bill of this stay; see "
               "'baolian stay rejected'\n"});
    } else if (split_.value("may_be_older", false)) {
      out += say({"尚未核实本账单是否完整、是否为最新版本。请与收费系统核对。\n",
                  "warning: this bill may be old or incomplete; see 'baolian stay rejected'\n"});
    }
    if (split_.value("equal_ranks", false)) {
      out +=
          say({"两份保单的赔付顺位和起保日相同，先后由保单编号决定；顺序不同，赔款合计可能不同。"
               "请告知保险公司。\n",
               "equal ranks: policy ids decide which of two policies pays first, and the other "
               "order can give another total; tell the insurers\n"});
    }
    if (split_.value("premium_pending", false)) {
      out +=
          say({"另有保单保费未到账；扣费成功后将自动提交理赔申请\n",
               "premium pending: a further policy gets its claim once its premium is debited\n"});
    }
    if (!is_share_known()) return out;
    if (split_.value("receipt_missing", false)) {
      return out +
             say({"窗口尚未登记患者的实付金额，登记后方可退款\n",
                  "the amount collected is missing: nothing is paid back until it is recorded\n"}) +
             total_at_counter();
    }
    if (split_.value("refund_unconfirmed", false)) {
      return out + say({"医院信息系统已撤销结算，收费处可能已经退款。请先核对并登记患者的实付总额（"
                        "扣除已退款）\n",
                        "the hospital's system has cancelled a settlement, and its cashier may "
                        "have paid the refund. Pay nothing back until the patient's total, less "
                        "refunds, is recorded\n"});
    }
    return out + surplus() + correction() + cash() + bank_reason() + deposit() + without_entry();
  }

  std::string points() const {
    std::vector<std::string> all;
    if (split_.value("at_counter", false)) all.emplace_back("at the counter");
    if (awaits_office()) all.push_back(region_note());
    for (const json& payer : split_["payers"]) {
      if (payer["state"] != "agreed" || is_in_doubt(payer))
        all.push_back(text_at(payer, "insurer_name") + ": " + state(payer));
    }
    if (split_.value("draft_waits", false)) all.emplace_back("another bill waits");
    if (split_.value("file_refused", false)) all.emplace_back("another file is not reported");
    if (split_.value("may_be_older", false))
      all.emplace_back("check that the bill is whole and the newest");
    if (split_.value("consent_missing", false)) all.emplace_back("consent missing");
    const bool is_unconfirmed = split_.value("refund_unconfirmed", false);
    if (is_unconfirmed) all.emplace_back("refund not confirmed");
    const std::int64_t due = is_unconfirmed ? 0 : signed_number_at(split_, "due_now_fen");
    const bool lacks_receipt = split_.value("receipt_missing", false);
    if (lacks_receipt) all.emplace_back("payment not recorded");
    if (split_.value("two_persons", false)) {
      all.emplace_back("settle with two persons");
    } else if (due > 0) {
      all.push_back("the patient owes " + amount(due));
    } else if (due < 0 && !lacks_receipt) {
      all.push_back("the hospital owes the patient " + amount(-due));
    }
    return fmt::format("{}", fmt::join(all, "; "));
  }

 private:
  std::string withdrawn_claims() const {
    std::string out;
    for (const std::string& name : split_.value("withdrawn_from", std::set<std::string>())) {
      const auto is_payer = [&](const json& one) { return one["insurer_name"] == name; };
      if (std::ranges::any_of(split_["payers"], is_payer)) continue;
      out += text_at(json{{"name", name}}, "name") +
             say({"：理赔申请已撤回。患者如需重新申请，须就本次就诊单独授权\n",
                  ": the claim was withdrawn. To file it again, the patient consents for this stay "
                  "(consent give --encounter)\n"});
    }
    return out;
  }

  std::string say(const contracts::Words& words,
                  std::initializer_list<std::string> values = {}) const {
    return contracts::filled(language_ == "zh" ? words.zh : words.en, values);
  }

  std::string amount(std::int64_t minor) const {
    const unsigned digits = fhir::currency_minor_digits(exact_text_at(split_, "currency"));
    return (minor < 0 ? "-" : "") +
           fhir::format_money(static_cast<std::uint64_t>(std::abs(minor)), digits, "");
  }

  bool awaits_office() const {
    return is_given(split_, "region") &&
           (split_["region"]["state"] == "waiting" || split_["region"]["state"] == "rejected");
  }

  std::string region_note() const {
    if (!is_given(split_, "region") || exact_text_at(split_["region"], "note").empty()) return "";
    return text_at(split_["region"], language_ == "zh" ? "note_zh" : "note");
  }

  /// Whether insurers of another region pay the patient, so that the share is not the cash.
  bool home_pays_by_bank() const {
    if (!is_given(split_, "region") || split_["region"]["state"] == "not_sent") return false;
    for (const json& payer : split_["payers"]) {
      if (signed_number_at(payer, "by_bank_fen") > 0) return true;
    }
    return deducts_nothing();
  }

  /// The office counts the patient as having left. At the counter, an answer has no other note.
  bool deducts_nothing() const {
    return split_.value("at_counter", false) && !region_note().empty() &&
           split_["region"]["state"] == "answered";
  }

  bool row_shows_cash() const {
    return home_pays_by_bank() && split_.value("at_counter", false) &&
           signed_number_at(split_, "due_now_fen") >= 0;
  }

  std::vector<std::string> patient_row() const {
    const std::string pays = say({"患者自付", "the patient pays"});
    if (!is_share_known()) return {pays, "", "-", say({"不详", "not known"})};
    if (row_shows_cash()) {
      return {say({"患者现应交", "the patient now pays"}), "",
              amount(signed_number_at(split_, "due_now_fen")),
              deducts_nothing() ? "" : patient_remark()};
    }
    const std::int64_t share = signed_number_at(split_, "patient_pays_fen");
    if (!home_pays_by_bank()) return {pays, "", amount(share), patient_remark()};
    std::int64_t rest = signed_number_at(split_, "total") - signed_number_at(split_, "public");
    std::int64_t overpaid = 0;
    for (const json& payer : split_["payers"]) {
      rest -= signed_number_at(payer, "pays_fen");
      overpaid += signed_number_at(payer, "kept_fen");
    }
    return {say({"患者最终负担", "the patient's share in the end"}), "",
            amount(std::clamp(rest + overpaid, share, share + overpaid)), patient_remark()};
  }

  bool can_rise() const { return is_given(split_, "patient_pays_at_most_fen"); }

  bool is_share_known() const { return !split_.value("share_is_unknown", false); }

  bool is_total_known() const {
    return signed_number_at(split_, "total") > 0 || split_.value("reversed", false);
  }

  std::string heading() const {
    std::string number = text_at(split_, "number");
    if (exact_text_at(split_, "number").empty()) number = say({"不详", "(number not known)"});
    std::string out = split_.value("visit", false) ? say({"门诊号 {}", "visit {}"}, {number})
                                                   : say({"就诊号 {}", "stay {}"}, {number});
    if (!split_.contains("stay"))
      return out + say({"：预结算，仅供参考", ": preview, which binds nobody"});
    if (number_at(split_, "bill_version") > 1) {
      out += say({"，第 {} 版账单", ", version {} of the bill"}, {text_at(split_, "bill_version")});
    }
    if (split_.value("interim", false)) out += say({"，中途结算", ", interim"});
    if (split_.value("reversed", false)) out += say({"，已冲红", ", reversed"});
    if (is_given(split_, "region"))
      out += say({"，参保地：{}", ", insured in {}"}, {text_at(split_["region"], "name")});
    return out;
  }

  std::string name_line() const {
    if (exact_text_at(split_, "patient_name").empty()) return "";
    return say({"姓名：{}\n", "name: {}\n"}, {text_at(split_, "patient_name")});
  }

  std::string person_and_days() const {
    if (exact_text_at(split_, "admitted").empty()) return "";
    return say(
        {"证件号码 {}，{} 至 {}\n", "person {}, {} to {}\n"},
        {text_at(split_, "person"), text_at(split_, "admitted"), text_at(split_, "discharged")});
  }

  std::string state(const json& payer) const {
    static const std::map<std::string, contracts::Words> kStates = {
        {"agreed", {"已核定", "agreed"}},
        {"no_answer", {"尚未答复", "no answer yet"}},
        {"waits_for_earlier", {"等待在先赔付方", "waits for an earlier payer"}},
        {"needs_paper", {"需要补充材料", "asks for supporting documents"}},
        {"person_decides", {"由人工审核", "manual review"}},
        {"consent_missing", {"尚未授权", "consent missing"}}};
    const std::string name = text_at(payer, "state");
    const std::string out = kStates.contains(name) ? say(kStates.at(name)) : name;
    const char* const reason = language_ == "zh" ? "reason_zh" : "reason";
    return is_given(payer, reason) ? say({"{}：{}", "{}: {}"}, {out, text_at(payer, reason)}) : out;
  }

  std::string remarks(const json& payer) const {
    std::string out = state(payer);
    const auto add = [&](bool is_shown, std::int64_t value, const contracts::Words& words) {
      if (is_shown) out += say({"；", "; "}) + say(words, {amount(value)});
    };
    const std::int64_t pays = signed_number_at(payer, "pays_fen");
    const bool has_grant = is_given(payer, "granted_fen");
    add(pays != 0 && payer["state"] != "agreed", pays,
        has_grant || can_rise()
            ? contracts::Words{"{} 为此前核定的金额，可能变动",
                               "{} was decided earlier and can change"}
            : contracts::Words{"{} 为按更正前账单核定的金额", "{} is for the earlier bill"});
    const std::int64_t difference = signed_number_at(payer, "difference_fen");
    add(difference > 0, difference, {"比更正前多 {}", "{} more than before"});
    add(difference < 0, -difference, {"比更正前少 {}", "{} less than before"});
    const std::int64_t by_bank = signed_number_at(payer, "by_bank_fen");
    const bool is_others = split_.value("two_persons", false);
    add(is_others && by_bank > 0, by_bank,
        {"累计向被记错的参保人转账 {}", "{} by bank to the wrongly named person"});
    add(is_others && by_bank < 0, -by_bank, {"已退回保险公司 {}", "{} returned to the insurer"});
    add(!is_others && by_bank > 0, by_bank,
        {has_grant ? "累计应向患者转账 {}" : "其中 {} 转账给患者", "{} by bank to the patient"});
    const std::int64_t untransferred = signed_number_at(payer, "untransferred_fen");
    add(untransferred > 0, untransferred,
        {"其中 {} 尚未确认转出", "{} of it not confirmed as transferred"});
    add(has_grant && by_bank > pays, by_bank - pays,
        {"已向医院扣回 {}", "{} charged to the hospital"});
    add(!is_others && by_bank < 0, -by_bank,
        {"患者已退回保险公司 {}", "the patient returned {} to the insurer"});
    const std::int64_t benefit = signed_number_at(payer, "benefit_fen");
    add(benefit != 0, benefit, {"其中 {} 为定额给付", "{} is a fixed benefit"});
    const std::int64_t kept = signed_number_at(payer, "kept_fen");
    const std::int64_t granted = signed_number_at(payer, "granted_fen");
    const std::int64_t set_off = signed_number_at(payer, "set_off_fen");
    add(has_grant && granted != pays, granted, {"应赔 {}", "{} approved"});
    add(set_off > 0, set_off, {"已抵扣此前多付的 {}", "{} set off against an overpayment"});
    const std::int64_t deductible = std::min(kept, untransferred);
    add(deductible > 0, deductible,
        {"该笔转账多出 {}，向患者收取前请先向保险公司核实",
         "{} of that transfer is not due: ask the insurer before you collect it"});
    add(kept > deductible && has_grant, kept - deductible,
        {"多付 {}，应退回保险公司", "{} overpaid, owed to the insurer"});
    add(kept > deductible && !has_grant, kept - deductible,
        {"其中 {} 为多付未收回", "{} kept, though no longer due"});
    add(is_given(payer, "previewed_fen"), signed_number_at(payer, "previewed_fen"),
        {"预结算为 {}", "the preview said {}"});
    return out;
  }

  bool is_bill_in_doubt() const {
    return !split_.value("complete", true) &&
           (split_.value("draft_waits", false) || split_.value("file_refused", false) ||
            split_.value("may_be_older", false));
  }

  std::string patient_remark() const {
    if (can_rise()) {
      return say({"尚未确定，最多可能增至 {}", "not final yet; it can rise to {}"},
                 {amount(signed_number_at(split_, "patient_pays_at_most_fen"))});
    }
    if (split_.value("complete", true)) return "";
    if (awaits_office() || is_bill_in_doubt()) return say({"尚未确定", "not final yet"});
    if (!split_.contains("stay")) return say({"可能更少", "or less"});
    for (const json& payer : split_["payers"]) {
      if (is_given(payer, "granted_fen") && (payer["state"] != "agreed" || is_in_doubt(payer)))
        return say({"尚未确定", "not final yet"});
    }
    if (split_.value("at_counter", false))
      return say({"等待答复后可能更少", "or less, if you wait"});
    if (number_at(split_, "bill_version") > 1 || split_.value("receipt_missing", false))
      return say({"尚未确定", "not final yet"});
    return say(
        {"其余保险公司核定后转账给患者", "insurers that decide later pay the patient by bank"});
  }

  /// Of a preview. A split says it with the cash that is due.
  std::string surplus() const {
    std::int64_t rest = signed_number_at(split_, "public") - signed_number_at(split_, "total");
    for (const json& payer : split_["payers"]) rest += signed_number_at(payer, "pays_fen");
    if (split_.contains("stay") || rest <= 0) return "";
    return say({"赔款超过个人负担金额，医院应支付给患者 {}\n",
                "the payouts exceed the patient's share before insurance: the hospital pays the "
                "patient {}\n"},
               {amount(rest)});
  }

  std::string deposit() const {
    if (!can_rise() || !split_.value("at_counter", false) || deducts_nothing()) return "";
    return say(
        {"保险公司尚须重新核定。请等待答复，或先收取押金、核定后退还余额；少付的部分日后须退还保险"
         "公司\n",
         "an insurer must decide again: wait, or take a deposit and pay back the rest later. A "
         "patient who pays less than the final share owes the insurer the difference\n"});
  }

  /// Why the hospital takes more than the patient's share.
  std::string bank_reason() const {
    std::int64_t by_bank = 0;
    bool has_grant = false;
    for (const json& payer : split_["payers"]) {
      by_bank += signed_number_at(payer, "by_bank_fen");
      has_grant = has_grant || is_given(payer, "granted_fen");
    }
    if (!has_grant || deducts_nothing() || by_bank <= 0 ||
        signed_number_at(split_, "due_now_fen") <= 0 || split_.value("two_persons", false))
      return "";
    return say({"保险公司转账给患者的 {} 不在窗口抵扣，因此应交医院的总额可能高于自付金额\n",
                "the counter does not deduct the {} that insurers pay the patient by bank, so it "
                "can take more than the patient's share\n"},
               {amount(by_bank)});
  }

  /// Without a receipt, the patient's share would be the only amount on the screen.
  std::string total_at_counter() const {
    std::int64_t due = signed_number_at(split_, "total") - signed_number_at(split_, "public");
    std::int64_t by_bank = 0;
    for (const json& payer : split_["payers"]) {
      due -= signed_number_at(payer, "to_hospital_fen");
      by_bank += signed_number_at(payer, "by_bank_fen");
    }
    if (by_bank <= 0 || due <= 0 || !is_total_known() || !split_.value("complete", false))
      return "";
    return say({"转账给患者的赔款不在窗口抵扣，应交医院共计 {}\n",
                "payouts by bank are not deducted, so the hospital takes {} in all\n"},
               {amount(due)});
  }

  std::string without_entry() const {
    if (!split_.value("paid_is_assumed", false)) return "";
    return say({"本次就诊尚未登记收款\n",
                "no payment is recorded; 'baolian counter leave --paid' records one\n"}) +
           total_at_counter();
  }

  /// Left out once it differs from the cash that is due, because a part of it has changed hands.
  std::string correction() const {
    // The patient may then owe more than either sentence says.
    if (is_bill_in_doubt() || (can_rise() && signed_number_at(split_, "certain_fen") == 0))
      return "";
    const std::int64_t due = signed_number_at(split_, "patient_pays_more_fen") -
                             signed_number_at(split_, "patient_gets_back_fen");
    if (split_.value("complete", true) && due != signed_number_at(split_, "due_now_fen")) return "";
    if (is_given(split_, "patient_pays_more_fen")) {
      return say({"因账单更正，患者应补交 {}", "after the correction the patient pays {} more"},
                 {amount(signed_number_at(split_, "patient_pays_more_fen"))}) +
             (split_.value("complete", true) ? "\n"
                                             : say({"，保险公司核定后可能减少\n",
                                                    ", or less once all insurers have decided\n"}));
    }
    if (signed_number_at(split_, "patient_gets_back_fen") == 0) return "";
    // The whole refund includes the insurers' money, and can be more than the patient ever paid.
    if (!split_.value("complete", true)) {
      return say({"因账单更正，现可退还患者 {}，保险公司核定后可能增加\n",
                  "after the correction the patient gets back {}, or more once all insurers have "
                  "decided\n"},
                 {amount(signed_number_at(split_, "certain_fen"))});
    }
    return say({"因账单更正，应退还患者 {}，其中已确定 {}\n",
                "after the correction the patient gets back {}, of which {} is certain\n"},
               {amount(signed_number_at(split_, "patient_gets_back_fen")),
                amount(signed_number_at(split_, "certain_fen"))});
  }

  /// While the patient is at the counter, the last row says it.
  std::string cash() const {
    const std::int64_t due = signed_number_at(split_, "due_now_fen");
    if (!split_.contains("stay") || split_.value("paid_is_assumed", false) ||
        (row_shows_cash() && signed_number_at(split_, "paid_fen") == 0) ||
        (split_.value("at_counter", false) &&
         due == signed_number_at(split_, "patient_pays_fen"))) {
      return "";
    }
    std::string paid = amount(signed_number_at(split_, "paid_fen"));
    if (split_.value("two_persons", false)) {
      return say({"两人合计已付 {}，其中被记错的参保人：{}\n",
                  "paid {} by both persons; the wrongly named person's part: {}\n"},
                 {paid, is_given(split_, "wrong_person_paid_fen")
                            ? amount(signed_number_at(split_, "wrong_person_paid_fen"))
                            : say({"不详", "not known"})});
    }
    if (is_given(split_, "paid_back_fen")) {
      paid += say({"（已退款或调减 {}）", " (after {} paid back or corrected)"},
                  {amount(signed_number_at(split_, "paid_back_fen"))});
    }
    if (due == 0 && awaits_office()) return say({"患者已付 {}\n", "paid {}\n"}, {paid});
    if (due == 0) return say({"患者已付 {}，已结清\n", "paid {}; nothing is due now\n"}, {paid});
    if (due > 0) {
      return say({"患者已付 {}，现应补交 {}\n", "paid {}; the patient now pays {}\n"},
                 {paid, amount(due)});
    }
    if (split_.value("at_counter", false)) {
      return say({"赔款超过个人负担金额，现应支付给患者 {}\n",
                  "the payouts exceed the patient's share before insurance: the hospital now pays "
                  "the patient {}\n"},
                 {amount(-due)});
    }
    return say({"患者已付 {}，现应退还 {}\n", "paid {}; the hospital now pays back {}\n"},
               {paid, amount(-due)});
  }

  const json& split_;
  const std::string language_;
};

}  // namespace

std::string split_text(const json& split, const std::string& language) {
  return SplitScreen(split, language).text();
}

std::string open_points(const json& split) { return SplitScreen(split, "en").points(); }

std::string product_name_of(const json& payer, const std::string& language) {
  return text_at(payer, language == "zh" ? "product_name" : "product_name_en");
}

}  // namespace baolian::cli
