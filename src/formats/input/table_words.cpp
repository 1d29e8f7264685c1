#include "formats/input/table_words.h"

#include <algorithm>

namespace baolian::input {
namespace {

/// Words of two characters and more: one alone is also part of names and places.
bool says_undone(std::string_view text) {
  return has_any(
      text,
      {"失败",    "不同意",    "未同意",   "不通过", "未通过",  "不成功",   "未成功",   "不参加",
       "未参加",  "不授权",    "未授权",   "未支付", "待支付",  "未付",     "未扣",     "未到账",
       "未签",    "不愿",      "撤回",     "撤销",   "拒绝",    "驳回",     "作废",     "取消",
       "删除",    "无效",      "冲正",     "冲销",   "红冲",    "退费",     "退款",     "退票",
       "退回",    "欠费",      "余额不足", "FAILED", "REFUSED", "REJECTED", "DECLINED", "WITHDRAWN",
       "REVOKED", "CANCELLED", "CANCELED", "REFUND", "UNPAID",  "DELETED"});
}

bool says_done(std::string_view text) {
  for (const std::string_view subject :
       {"交易", "扣款", "扣费", "代扣", "支付", "缴费", "处理", "审核", "核保", "校验", "结算",
        "授权", "参保", "投保", "本人", "正常", "已"}) {
    if (text.starts_with(subject) && text != subject) text.remove_prefix(subject.size());
  }
  return is_any(text,
                {"成功",   "正常",  "有效",   "生效",     "同意",      "同意授权",   "通过",
                 "完成",   "确认",  "授权",   "签",       "签字",      "签署",       "支付",
                 "付",     "付款",  "缴",     "缴费",     "缴纳",      "扣",         "扣款",
                 "扣费",   "到账",  "入账",   "结算",     "审核",      "出院",       "参加",
                 "参保",   "启用",  "OK",     "SUCCESS",  "SUCCEEDED", "SUCCESSFUL", "PAID",
                 "ACTIVE", "VALID", "AGREED", "APPROVED", "CONFIRMED", "COMPLETED",  "SETTLED"});
}

}  // namespace

bool has_any(std::string_view text, Words words) {
  return std::ranges::any_of(words, [&](std::string_view word) { return text.contains(word); });
}

bool is_any(std::string_view text, Words words) { return std::ranges::count(words, text) > 0; }

bool ends_with_any(std::string_view text, Words words) {
  return std::ranges::any_of(words, [&](std::string_view word) { return text.ends_with(word); });
}

bool starts_with_any(std::string_view text, Words words) {
  return std::ranges::any_of(words, [&](std::string_view word) { return text.starts_with(word); });
}

Asks asked_by(std::string_view heading) {
  // "状态(成功/失败)" lists its answers.
  heading = heading.substr(0, heading.find('(', 1));
  if (says_undone(heading) || has_any(heading, {"REFD", "是否不", "是否未", "是否停", "是否退出"}))
    return Asks::whether_not;
  if (ends_with_any(heading, {"姓名", "名称", "地址", "住址", "诊断", "日期", "时间", "编号",
                              "NAME", "ADDRESS"})) {
    return Asks::attribute;
  }
  if (has_any(heading, {"同意", "是否授权", "是否参", "有效标", "AGREE", "CONSENT"}))
    return Asks::whether;
  if (has_any(heading,
              {"婚",   "党",   "团员", "住校", "住宿", "寄宿", "走读", "独生", "留守",
               "户籍", "户主", "本地", "本市", "异地", "贫困", "低保", "残疾", "民族",
               "健康", "吸烟", "退休", "在编", "手术", "治疗", "首次", "性别", "MARITAL"})) {
    return Asks::attribute;
  }
  if (has_any(heading, {"是否", "与否", "成功", "SUCCESS", "VALI_FLAG"}) ||
      heading.ends_with('?') ||
      is_any(heading,
             {"授权", "参保", "参加", "有效", "确认", "已缴费", "已支付", "VALID", "ACTIVE"})) {
    return has_any(heading, {"金额", "笔数"}) ? Asks::anything : Asks::whether;
  }
  const bool is_state =
      has_any(heading, {"状态", "结果", "标志", "标记", "意见", "意愿", "返回码", "响应码",
                        "缴费情况", "扣款情况", "授权情况", "STATUS", "RESULT", "OUTCOME", "FLAG"});
  return is_state ? Asks::state : Asks::anything;
}

bool names_status(std::string_view heading) { return asked_by(heading) >= Asks::state; }

bool is_yes(std::string_view text) {
  return is_any(text, {"是", "√", "✓", "✔", "☑", "Y", "YES", "TRUE"});
}

bool is_no(std::string_view text) {
  return is_any(text, {"否", "×", "✗", "✘", "☐", "□", "N", "NO", "FALSE"});
}

Fit fit_of_cell(Asks asks, std::string_view text) {
  if (text.empty() || asks == Asks::attribute) return Fit::neutral;
  if (asks == Asks::whether_not) {
    const bool is_nothing =
        text.find_first_not_of("0.-/") == std::string_view::npos ||
        is_any(text, {"无", "正常", "NULL", "未退费", "未退款", "未作废", "未撤销"});
    return is_nothing || is_no(text) ? Fit::agrees : Fit::contrary;
  }
  if (is_no(text) || says_undone(text)) return Fit::contrary;
  if (asks == Asks::anything) return Fit::neutral;
  // As a state, 1 is success for one program and failure for another.
  const bool agrees = is_yes(text) || says_done(text) || (asks == Asks::whether && text == "1");
  return agrees ? Fit::agrees : Fit::unknown;
}

Fit fit_of_title(std::string_view title) {
  if (says_undone(title) || says_example(title)) return Fit::contrary;
  return has_any(title, {"成功", "已同意", "已缴费"}) ? Fit::agrees : Fit::neutral;
}

bool has_form_of_title(std::string_view text) {
  constexpr std::size_t kNumeralBytes = 6;
  return text.find("、") <= kNumeralBytes || starts_with_any(text, {"(", "【", "以下", "下列"}) ||
         ends_with_any(text, {"名单", "人员", "清单", "明细", ":"});
}

bool names_group(std::string_view title) {
  if (title.ends_with(')')) title = title.substr(0, title.rfind('('));
  return ends_with_any(
      title, {"班", "年级", "组", "村", "区", "镇",   "乡",   "县", "街道", "部", "科", "室",
              "处", "车间", "厂", "店", "队", "公司", "中心", "院", "校",   "页", "月", "季度"});
}

bool is_instruction(std::string_view text) {
  return starts_with_any(text, {"注:", "注意", "备注", "说明", "填表说明", "填写说明", "NOTE"}) &&
         !has_any(text, {"以下人", "下列人", "以下为", "本表为", "均为", "均已"});
}

bool says_example(std::string_view text) {
  return is_any(text, {"示例", "样例", "范例", "举例", "例如", "例子", "示例行", "示例数据",
                       "填写示例", "EXAMPLE", "SAMPLE"}) ||
         starts_with_any(
             text, {"例:", "示例:", "样例:", "例如:", "(示例)", "此行为示例", "本行为示例"}) ||
         ends_with_any(text, {"(示例)", "(样例)", "(例)"});
}

bool names_party(std::string_view heading) {
  return has_any(heading,
                 {"投保人", "被保", "监护", "家长", "父", "母", "配偶", "联系人", "户主", "受益",
                  "缴费", "付款人", "HOLDER", "INSURED", "GUARDIAN", "PARENT", "PAYER"});
}

bool names_other_unit(std::string_view heading) {
  return has_any(heading,
                 {"万元", "千元", "百元", "亿元", "(万)", "(千)", "(分)", "[分]", "(角)", ":分)",
                  "美元", "港元", "港币", "欧元", "(FEN)", "(CENTS)", "THOUSAND"}) ||
         ends_with_any(heading, {":分", "/分", "_分", ":万", "/万", "_FEN"});
}

}  // namespace baolian::input
