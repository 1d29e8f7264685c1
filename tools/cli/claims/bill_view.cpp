#include "cli/claims/bill_view.h"

#include <algorithm>
#include <array>

#include "claims/relayed_numbers.h"
#include "cli/runtime/output.h"
#include "contracts/adjudication/conditions/conditions.h"
#include "contracts/adjudication/conditions/explain_conditions.h"
#include "core/decimal.h"
#include "crypto/base64.h"
#include "formats/fhir/dates.h"
#include "formats/fhir/money.h"
#include "formats/input/table.h"
#include "ledger/genesis.h"

namespace baolian::cli {
namespace {

using contracts::CatalogueClass;
using contracts::ClaimPayload;
using nlohmann::json;

constexpr unsigned kQuantityDigits = 6;
constexpr const char* kUnknown = "-";

using Amount = std::optional<std::uint64_t>;

/// One of two texts, by the language of the output.
struct Words {
  bool chinese = false;
  std::string operator()(const char* english, const char* zh) const {
    return chinese ? zh : english;
  }
};

struct AmountText {
  const BillMoney& money;
  std::string operator()(const Amount& amount) const {
    return amount ? fhir::format_money(*amount, money.minor_digits, "") : kUnknown;
  }
};

/// "1.5" from 1,500,000 millionths.
std::string quantity_text(const Amount& millionths) {
  return millionths ? grouped_decimal_text(*millionths, kQuantityDigits, Zeros::trimmed) : kUnknown;
}

std::string class_text(CatalogueClass one) {
  return one == CatalogueClass::unknown ? kUnknown : std::string(enum_name(one));
}

std::string text_or_unknown(const std::string& text) { return text.empty() ? kUnknown : text; }

/// A table without the columns that no row fills.
std::string table_text(const std::vector<input::Table::Column>& columns,
                       const std::vector<std::vector<std::string>>& rows) {
  std::vector<std::size_t> kept;
  for (std::size_t i = 0; i < columns.size(); ++i) {
    const bool is_filled =
        std::any_of(rows.begin(), rows.end(), [&](const auto& row) { return row[i] != kUnknown; });
    if (is_filled) kept.push_back(i);
  }
  std::vector<input::Table::Column> shown;
  for (const std::size_t i : kept) shown.push_back(columns[i]);
  input::Table table(shown);
  for (const auto& row : rows) {
    std::vector<std::string> cells;
    for (const std::size_t i : kept) cells.push_back(row[i]);
    table.add_row(std::move(cells));
  }
  return table.text();
}

std::string role_text(contracts::DiagnosisRole role, const Words& say) {
  constexpr auto kChinese =
      std::to_array<const char*>({"未说明", "主要诊断", "入院诊断", "出院诊断", "主诉", "合并症",
                                  "术前诊断", "术后诊断", "结算诊断"});
  static_assert(kChinese.size() == enum_names(contracts::DiagnosisRole{}).size());
  return say(std::string(enum_name(role)).c_str(), kChinese[static_cast<std::size_t>(role)]);
}

/// All codes of an item or a diagnosis: hospitals write their own beside the national one.
std::string codes_text(const std::string& first, const std::vector<contracts::FurtherCode>& further,
                       std::size_t index) {
  std::string out = first;
  for (const auto& one : further) {
    if (one.index == index) out += " / " + one.code;
  }
  return text_or_unknown(out);
}

std::string diagnoses_text(const ClaimPayload& bill, const Words& say) {
  std::vector<std::vector<std::string>> rows;
  for (std::size_t i = 0; i < bill.diagnoses.size(); ++i) {
    const auto& one = bill.diagnoses[i];
    rows.push_back({codes_text(one.code, bill.additions.diagnosis_codes, i),
                    role_text(one.role, say), one.system});
  }
  return table_text(
      {{say("diagnosis", "诊断编码")}, {say("role", "类型")}, {say("code system", "编码体系")}},
      rows);
}

std::string kind_text(contracts::BillKind kind, const Words& say) {
  if (kind == contracts::BillKind::outpatient) return say("ordinary visit", "普通门急诊");
  if (kind == contracts::BillKind::pharmacy_sale) return say("pharmacy sale", "药店购药");
  if (kind == contracts::BillKind::therapy_course) return say("therapy course", "疗程治疗");
  return say("special outpatient visit", "特病门诊");
}

std::string invoices_text(const ClaimPayload& bill, const AmountText& amount, const Words& say) {
  constexpr auto kRight = input::Align::right;
  std::vector<std::vector<std::string>> rows;
  for (std::size_t i = 0; i < bill.invoices.size(); ++i) {
    const auto& one = bill.invoices[i];
    rows.push_back({std::to_string(i + 1), text_or_unknown(one.code), one.number, amount(one.total),
                    amount(one.basic_pool), amount(one.serious_illness), amount(one.aid),
                    amount(one.other_funds), amount(one.account), amount(one.cash),
                    amount(one.rest)});
  }
  return table_text({{say("invoice", "票据")},
                     {say("code", "票据代码")},
                     {say("number", "票据号码")},
                     {say("total", "总额"), kRight},
                     {say("basic insurance", "统筹支付"), kRight},
                     {say("serious illness", "大病支付"), kRight},
                     {say("medical aid", "医疗救助"), kRight},
                     {say("other funds", "其他基金"), kRight},
                     {say("personal account", "个人账户"), kRight},
                     {say("cash", "现金"), kRight},
                     {say("rest", "其余"), kRight}},
                    rows);
}

std::string items_text(const ClaimPayload& bill, const AmountText& amount, const Words& say) {
  constexpr auto kRight = input::Align::right;
  std::vector<std::vector<std::string>> rows;
  for (std::size_t i = 0; i < bill.items.size(); ++i) {
    const auto& one = bill.items[i];
    rows.push_back({std::to_string(i + 1), std::to_string(one.invoice + 1),
                    codes_text(one.code, bill.additions.item_codes, i), text_or_unknown(one.name),
                    class_text(one.catalogue_class), quantity_text(one.quantity_millionths),
                    (bill.additions.is_credit(i) ? "-" : "") + amount(one.amount),
                    amount(one.self_pay), one.day ? fhir::format_civil_day(*one.day) : kUnknown,
                    text_or_unknown(one.prescriber)});
  }
  return table_text({{say("item", "项目")},
                     {say("invoice", "票据")},
                     {say("code", "编码")},
                     {say("name", "名称")},
                     {say("class", "目录类别")},
                     {say("quantity", "数量"), kRight},
                     {say("amount", "金额"), kRight},
                     {say("self-pay", "自费"), kRight},
                     {say("date", "日期")},
                     {say("prescriber", "开单医生")}},
                    rows);
}

void add_amount(json& object, const char* name, const Amount& amount) {
  if (amount) object[name] = *amount;
}

json invoice_json(const contracts::Invoice& invoice) {
  json out = {{"code", invoice.code}, {"number", invoice.number}};
  add_amount(out, "total_fen", invoice.total);
  add_amount(out, "basic_pool_fen", invoice.basic_pool);
  add_amount(out, "serious_illness_fen", invoice.serious_illness);
  add_amount(out, "aid_fen", invoice.aid);
  add_amount(out, "other_funds_fen", invoice.other_funds);
  add_amount(out, "account_fen", invoice.account);
  add_amount(out, "cash_fen", invoice.cash);
  add_amount(out, "rest_fen", invoice.rest);
  return out;
}

json codes_json(const std::vector<contracts::FurtherCode>& further, std::size_t index) {
  json out = json::array();
  for (const auto& one : further) {
    if (one.index == index) out.push_back({{"system", one.system}, {"code", one.code}});
  }
  return out;
}

json item_json(const ClaimPayload& bill, std::size_t index) {
  const contracts::Item& item = bill.items[index];
  json out = {{"invoice", item.invoice},
              {"code", item.code},
              {"system", item.system},
              {"name", item.name},
              {"class", std::string(enum_name(item.catalogue_class))},
              {"prescriber", item.prescriber}};
  add_amount(out, "quantity_millionths", item.quantity_millionths);
  add_amount(out, "amount_fen", item.amount);
  add_amount(out, "self_pay_fen", item.self_pay);
  if (bill.additions.is_credit(index)) out["amount_fen"] = -static_cast<std::int64_t>(*item.amount);
  const json further = codes_json(bill.additions.item_codes, index);
  if (!further.empty()) out["further_codes"] = further;
  if (item.day) out["date"] = fhir::format_civil_day(*item.day);
  return out;
}

json details_json(const ClaimPayload& bill) {
  const contracts::BillDetails& details = bill.details;
  json out = {{"kind", enum_name(bill.kind())}, {"interim", details.is_interim}};
  if (bill.is_handed_in()) out["handed_in"] = true;
  for (const contracts::FactValue& one : bill.context.value_or(contracts::BillContext{}).facts)
    out["facts"].push_back(contracts::fact_entry(one));
  if (const auto& one = details.registration) {
    out["registration"] = {{"number", one->number}, {"code", one->code}};
  }
  if (const auto& one = details.prescription) {
    out["prescription"] = {
        {"hospital", one->hospital},
        {"number", one->number},
        {"day", one->day ? json(fhir::format_civil_day(*one->day)) : json()},
        {"days_of_supply", one->days_of_supply ? json(*one->days_of_supply) : json()}};
  }
  return out;
}

std::string prescription_text(const contracts::Prescription& one, const Words& say) {
  std::string out = one.number;
  if (!one.hospital.empty()) out += ", " + one.hospital;
  if (one.day) out += ", " + fhir::format_civil_day(*one.day);
  if (one.days_of_supply) {
    out += ", " + std::to_string(*one.days_of_supply) + say(" days of supply", " 天用量");
  }
  return out;
}

/// For a bill of another region: the records with which an adjuster can check the office.
std::vector<std::string> relayed_sources(const ClaimPayload& bill) {
  std::vector<std::string> out;
  if (!claims::is_relayed_stay_number(bill.encounter_number)) return out;
  out.reserve(bill.records.size());
  for (const contracts::RecordRef& one : bill.records) out.push_back(one.record.hex());
  return out;
}

/// Empty if a decision on a new bill pays just its grant.
std::string grant_text(const json& decision, const std::string& currency) {
  static const std::map<std::string, std::string> causes = {
      {"payer", "an earlier payer has decided"},
      {"cover", "the cover has changed"},
      {"year", "the policy year was recomputed"},
      {"money", "money was returned or set off"},
      {"repayment_cancelled", "a wrongly booked repayment was cancelled; no money moves"},
      {"review", "adjusters reviewed the claim"}};
  if (!decision.contains("granted_fen")) return "";
  const std::uint64_t granted = number_at(decision, "granted_fen");
  const std::uint64_t paid = number_at(decision, "payable_fen");
  const std::uint64_t overpaid = number_at(decision, "kept_fen");
  std::string out;
  if (const auto cause = causes.find(exact_text_at(decision, "cause")); cause != causes.end()) {
    out = "decided again because " + cause->second + "\n";
  }
  if (granted != paid) {
    out += "approved " + money(granted, currency) + "; paid " + money(paid, currency);
    if (granted > paid)
      out += "; set off " + money(granted - paid, currency) + " that other bills paid too much";
    if (paid > granted + overpaid)
      out += "; not owed because of the year's other bills: " +
             money(paid - granted - overpaid, currency);
    if (overpaid > 0) out += "; overpaid " + money(overpaid, currency);
    out += "\n";
  }
  if (number_at(decision, "year_overpayment_fen") == 0) return out;
  return out + "the policy year is then overpaid by " +
         money_at(decision, "year_overpayment_fen", currency) + "\n";
}

}  // namespace

std::string payout_change_text(const json& decision, const std::string& currency) {
  const bool is_for_hospital = exact_text_at(decision, "payee") == "hospital";
  const std::int64_t difference = signed_number_at(decision, "difference_fen");
  const bool is_plain = number_at(decision, "bill_version") <= 1 && !is_for_hospital &&
                        difference == signed_number_at(decision, "payable_fen");
  if (is_plain || !decision.contains("difference_fen")) return grant_text(decision, currency);
  std::string out = "version " + text_at(decision, "bill_version") + " of the bill; difference " +
                    signed_money(difference, currency);
  if (difference != 0 && exact_text_at(decision, "cause") != "repayment_cancelled") {
    out += is_for_hospital  ? ", settled with the hospital"
           : difference > 0 ? ", to the person by bank"
                            : ", returned by the person or taken off an order";
  }
  if (number_at(decision, "kept_fen") > 0 && !decision.contains("granted_fen"))
    out += "; kept " + money_at(decision, "kept_fen", currency);
  return out + "\n" + grant_text(decision, currency);
}

std::string bill_facts_text(const json& bill) {
  json out = bill.value("facts", json::array());
  if (bill.value("handed_in", false)) out.insert(out.begin(), "handed in");
  out.insert(out.begin(), text_at(bill, "kind"));
  return listed(out);
}

BillMoney bill_money(const Context& context) {
  const auto genesis = context.genesis();
  return genesis ? BillMoney{genesis->currency, genesis->minor_digits} : BillMoney{};
}

std::optional<ClaimPayload> read_bill(BytesView content) {
  auto bill = contracts::decode_bill(content);
  if (!bill) return std::nullopt;
  return std::move(*bill);
}

std::optional<ClaimPayload> bill_in(const json& answer) {
  const auto bytes = crypto::base64_decode(answer.value("bill_base64", ""));
  return bytes ? read_bill(*bytes) : std::nullopt;
}

std::string bill_text(const ClaimPayload& bill, const BillMoney& money,
                      const std::string& language) {
  const Words say{language == "zh"};
  const AmountText amount{money};
  const auto line = [&](const std::string& label, const std::string& text) {
    return label + ": " + input::printable(text) + "\n";
  };
  std::string out = line(say("stay", "住院号"), bill.encounter_number);
  out += line(say("person", "证件号码"), bill.person.value);
  out += line(say("admitted", "入院日期"), fhir::format_civil_day(bill.admitted_day));
  out += line(say("discharged", "出院日期"), fhir::format_civil_day(bill.discharged_day));
  if (!bill.department.empty()) out += line(say("department", "科室"), bill.department);
  for (const std::string& id : relayed_sources(bill))
    out += line(say("source record", "原始报文记录"), id);
  const contracts::BillDetails& details = bill.details;
  if (details.kind != contracts::ReportKind::inpatient_discharge) {
    out += line(say("kind", "类型"), kind_text(bill.kind(), say));
  }
  if (bill.is_handed_in()) out += line(say("invoice handed in", "零星报销票据"), say("yes", "是"));
  for (const contracts::FactValue& one : bill.context.value_or(contracts::BillContext{}).facts) {
    out += line(
        say("stated", "账单载明"),
        contracts::facts_text({}, {one}, {one},
                              say.chinese ? contracts::Language::zh : contracts::Language::en));
  }
  if (details.is_interim) out += line(say("interim bill", "中途结算"), say("yes", "是"));
  if (!details.settlement_number.empty()) {
    out += line(say("settlement number", "结算ID"), details.settlement_number);
  }
  if (const auto& one = details.registration) {
    out += line(say("special disease", "特病备案"), one->code + " " + one->number);
  }
  if (const auto& one = details.prescription) {
    out += line(say("prescription", "处方"), prescription_text(*one, say));
  }
  if (bill.invoices.empty()) out += say("the bill is reversed\n", "账单已冲销\n");
  out += line(say("amounts in", "金额单位"), money.currency);
  if (!bill.diagnoses.empty()) out += "\n" + diagnoses_text(bill, say);
  if (!bill.invoices.empty()) out += "\n" + invoices_text(bill, amount, say);
  if (!bill.items.empty()) out += "\n" + items_text(bill, amount, say);
  if (!bill.problems.empty()) out += "\n";
  for (const auto& problem : bill.problems) {
    out += line(say("does not add up", "数据不一致"), contracts::problem_text(problem));
  }
  return out;
}

json bill_json(const ClaimPayload& bill, const BillMoney& money) {
  json diagnoses = json::array();
  for (std::size_t i = 0; i < bill.diagnoses.size(); ++i) {
    const auto& one = bill.diagnoses[i];
    json diagnosis = {{"code", one.code},
                      {"system", one.system},
                      {"version", one.version},
                      {"role", std::string(enum_name(one.role))}};
    const json further = codes_json(bill.additions.diagnosis_codes, i);
    if (!further.empty()) diagnosis["further_codes"] = further;
    diagnoses.push_back(std::move(diagnosis));
  }
  json invoices = json::array();
  for (const auto& one : bill.invoices) invoices.push_back(invoice_json(one));
  json items = json::array();
  for (std::size_t i = 0; i < bill.items.size(); ++i) items.push_back(item_json(bill, i));
  json problems = json::array();
  for (const auto& one : bill.problems) problems.push_back(contracts::problem_text(one));
  json out = {{"encounter", bill.encounter_number},
              {"person", {{"system", bill.person.system}, {"value", bill.person.value}}},
              {"admitted", fhir::format_civil_day(bill.admitted_day)},
              {"discharged", fhir::format_civil_day(bill.discharged_day)},
              {"department", bill.department},
              {"currency", money.currency},
              {"minor_digits", money.minor_digits},
              {"diagnoses", diagnoses},
              {"invoices", invoices},
              {"items", items},
              {"problems", problems}};
  out.update(details_json(bill));
  if (const auto sources = relayed_sources(bill); !sources.empty()) out["source_records"] = sources;
  return out;
}

void print_claim_flags(const json& answer, const BillMoney& money, const std::string& language) {
  for (json flag : answer.value("flags", json::array())) {
    flag["flag"] = text_at(flag, "flag").substr(0, 12);
    flag["at_risk"] =
        fhir::format_money(number_at(flag, "at_risk_fen"), money.minor_digits, money.currency);
    const bool has_other = flag.contains("other_claim");
    if (language != "zh") {
      print_filled(flag, "flag {flag} ({act}, {state}): {text_en} At risk: {at_risk}\n");
      if (has_other) print_filled(flag, "  the other claim: {other_claim}\n");
      continue;
    }
    const char* result = flag["state"] == "confirmed" ? "属实" : "不属实";
    flag["state"] = flag["state"] == "open" ? "待核查" : result;
    flag["act"] = flag["act"] == "stop" ? "拦截" : "标记";
    print_filled(flag, "疑点 {flag}（{act}，{state}）：{text_zh}风险金额：{at_risk}\n");
    if (has_other) print_filled(flag, "  关联理赔：{other_claim}\n");
  }
}

}  // namespace baolian::cli
