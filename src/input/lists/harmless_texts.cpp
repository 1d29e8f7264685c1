#include "input/lists/harmless_texts.h"

#include <algorithm>

#include "core/normalized_text.h"
#include "input/table_cells.h"

namespace baolian::input {
namespace {

/// Each word is followed by a space.
constexpr std::string_view kNeutralWords =
    "名单 清单 明细 花名册 名册 列表 一览 汇总 登记 申报 申请 信息 记录 数据 工作表 表 附件 导出 "
    "截至 打印 人员 员工 职工 学生 居民 村民 家属 客户 被保险人 参保人员 参保人 本人 个人 团体 "
    "单位 盖章 公章 保险 医疗 医保 健康 补充 互助 保障 期间 姓名 身份证 公民身份 证件 号码 号 "
    "年度 学年 季度 月份 年 月 日 至 第 批次 批量 批 页 共 人民币 人 金额 元 以上 以下 下列 均 为 "
    "已 的 及 备注 说明 注 一 二 三 四 五 六 七 八 九 十 、 。 【 】 — "
    "学龄 儿童 成人 老人 情况 统计 台账 币种 合计 总计 小计 共计 总 人数 笔数 笔 名 本页 空白 "
    "本表 一式 两份 份 各 留存 留 执 存档 和 保险公司 ¥ TOTAL SUBTOTAL GRAND "
    "LIST OF PERSONS PERSON EMPLOYEES RESIDENT NATIONAL NUMBERS NUMBER ID SHEET ";

std::string_view words_of_action(LineAction::Kind kind) {
  using enum LineAction::Kind;
  switch (kind) {
    case takes_premium:
      return "收缴 保费 保险费 缴费 缴纳 已缴 实缴 实收 收款 收讫 代扣 代收 扣款 扣费 支付 到账 "
             "入账 "
             "交易 成功 正常 结果 流水 回盘 回单 对账单 银行 现金 转账 微信 支付宝 PAID PREMIUM ";
    case ends:
      return "增减员 增减 变动 异动 减员 减少 减保 离职 辞职 辞退 离校 毕业 转学 退学 转出 调出 "
             "迁出 退保 停保 退出 终止 解除 劳动 合同 到期 退休 身故 死亡 去世 主动 原因 LEAVERS ";
    case voids:
      return "扣款失败 代扣失败 交易失败 失败 余额不足 欠费 未缴费 未缴 未支付 未授权 未同意 "
             "不同意 逾期 保费 减员 UNPAID ";
    case sets_sums:
      return "期初 余额 累计 费用 赔付 理赔 OPENING BALANCES ";
    default:
      return "同意 授权书 授权 知情 书 签署 签字 确认 参保 投保 续保 新增 增员 在职 正常 重复 "
             "查询 使用 AGREED ";
  }
}

std::size_t longest_word_at(std::string_view text, std::string_view words) {
  std::size_t out = 0;
  for (std::size_t size = 0; !words.empty(); words.remove_prefix(size + 1)) {
    size = words.find(' ');
    if (text.starts_with(words.substr(0, size))) out = std::max(out, size);
  }
  return out;
}

/// The name of a firm, a place or a product can have any words, and is known by its end.
std::string_view without_proper_name(std::string_view text) {
  std::size_t end = 0;
  for (const std::string_view last :
       {"公司", "集团", "厂",   "学校", "小学", "中学", "大学", "园",   "院",   "银行", "支行",
        "分行", "局",   "中心", "市",   "区",   "县",   "镇",   "乡",   "街道", "村",   "部",
        "科",   "车间", "年级", "班",   "组",   "民保", "惠保", "学保", "宁保"}) {
    const std::size_t at = text.rfind(last);
    if (at == std::string_view::npos ||
        has_any(text.substr(0, at), {"未", "不", "待", "催", "欠", "拒", "已", "调", "转", "续",
                                     "在", "名单", "清单", "人员", "册", ":", ","}))
      continue;
    end = std::max(end, at + last.size());
  }
  return text.substr(end);
}

bool has_only_known_words(std::string_view text, LineAction::Kind kind) {
  while (!text.empty()) {
    text.remove_prefix(std::min(text.size(), text.find_first_not_of("0123456789.,:;-_/()#~")));
    const std::size_t size = std::max(longest_word_at(text, kNeutralWords),
                                      longest_word_at(text, words_of_action(kind)));
    if (size == 0) break;
    text.remove_prefix(size);
  }
  return text.empty();
}

/// Who a person is, where the person belongs, and how a paper is filed.
bool names_particulars(std::string_view title) {
  if (has_any(title, {"保险公司", "保险机构", "承保", "被授权", "授权单位", "错误", "INSURER"}))
    return false;
  return has_any(title,
                 {"姓名",   "名字",  "性别",  "年龄",   "出生", "生日",    "民族",       "国籍",
                  "籍贯",   "户籍",  "婚",    "党",     "学历", "身份证",  "证件",       "电话",
                  "手机",   "联系",  "邮",    "地址",   "住址", "部门",    "科室",       "车间",
                  "班",     "年级",  "岗位",  "职务",   "职位", "职业",    "工种",       "入职",
                  "入学",   "区县",  "街道",  "乡镇",   "社区", "参保地",  "开户",       "户名",
                  "网点",   "NAME",  "PHONE", "MOBILE", "MAIL", "ADDRESS", "DEPARTMENT", "BIRTH",
                  "GENDER", "COUNTY"}) ||
         ends_with_any(title, {"号", "号码", "单位", "单位名称", "学校", "学校名称", "银行", "村",
                               "组", "人关系", "主关系", "NUMBER"}) ||
         is_any(title,
                {"参保人", "被保险人", "投保人",   "监护人", "缴费人", "付款人", "经办人", "填表人",
                 "制表人", "审核人",   "负责人",   "户主",   "家长",   "学生",   "员工",   "公司",
                 "关系",   "人员类别", "人员类型", "版本",   "档次",   "收款人", "收费人", "ID",
                 "NO",     "NO.",      "#",        "SEX",    "AGE",    "PERSON"});
}

bool is_harmless_in_agreement(std::string_view title, std::string_view text,
                              const LineAction& action) {
  if (has_any(title, {"止", "到期", "有效期", "期限", "失效", "UNTIL", "EXPIR", "END"})) {
    const auto day = read_day(text);
    return day ? *day >= action.last_day : is_any(text, {"长期", "永久"});
  }
  return count_digits(text) > 0 &&
         (names_paid_amount(title) ||
          (names_day(title) &&
           (is_any(title, {"日期", "时间", "DATE"}) ||
            starts_with_any(title, {"签", "同意", "授权", "确认", "登记", "提交", "参保", "投保",
                                    "生效", "起保", "缴费", "SIGN", "AGREE", "START"}))));
}

}  // namespace

bool consists_of(std::string_view text, std::string_view words) {
  bool has_word = false;
  while (!text.empty()) {
    const std::size_t word = longest_word_at(text, words);
    const std::size_t size = std::max(word, longest_word_at(text, "( ) - _ / , : 、 已 人员 "));
    if (size == 0) return false;
    has_word = has_word || word > 0;
    text.remove_prefix(size);
  }
  return has_word;
}

bool is_money_source(std::string_view text) {
  return consists_of(text,
                     "现金 微信 支付宝 银行代扣 银行账户 银行卡 银行 银联 网银 云闪付 转账 汇款 "
                     "支票 刷卡 扫码 线上 线下 自费 自缴 自付 个人 单位 公司 集体 统一 对公 代缴 "
                     "工资代扣 单位代扣 支付 缴费 缴纳 非个人账户 POS CASH BANKACCOUNT BANK "
                     "TRANSFER CARD WECHAT ALIPAY POLICYHOLDER EMPLOYER ");
}

bool is_account_source(std::string_view text) {
  return says_account(text) &&
         consists_of(
             text,
             "本人 职工 个人 账户 帐户 个账 医保卡 医保 历年 结余 余额 家庭 共济 直系 近亲属 亲属 "
             "支付 缴费 代扣 扣款 扣费 划扣 OWN PERSONAL LINEAL RELATIVE ACCOUNT ");
}

bool has_more_than_name(std::string_view cell) {
  constexpr std::size_t kCharacter = 3;
  const auto characters = [](std::string_view part) {
    return std::ranges::count_if(part,
                                 [](char c) { return static_cast<unsigned char>(c) >= 0xE3; });
  };
  std::string text = normalized(cell);
  // Empty brackets say nothing, and the others tell namesakes apart.
  if (ends_with_any(text, {"()", "(大)", "(小)", "(男)", "(女)"})) text.resize(text.rfind('('));
  if (text.size() <= kCharacter) return false;
  if (has_any(text, {"(", "[", "【", ":", "×"})) return true;
  const std::string_view rest =
      std::string_view(text).substr(std::min(text.size(), 2 * kCharacter));
  if (has_any(rest, {"未", "已", "暂", "拒", "待", "欠"}) ||
      listed_change(rest) == ListedChange::leaves)
    return true;
  if (has_any(text, {"·", "•", "・", "."})) return false;
  const std::size_t gap =
      std::min({cell.find_first_of(" \n,;-/"), cell.find("，"), cell.find("\u3000"), cell.size()});
  return has_any(rest, {"不"}) || characters(text) > 5 ||
         (characters(cell.substr(0, gap)) > 1 && characters(cell.substr(gap)) > 1);
}

bool names_remark(std::string_view title) {
  return has_any(title, {"备注", "说明", "附注", "摘要", "附言", "REMARK", "NOTE", "COMMENT"});
}

bool is_evidence(std::string_view title, std::string_view text) {
  if (text.empty()) return false;
  if (names_remark(title))
    return fit_of_cell(Asks::whether, text) == Fit::agrees ||
           listed_change(text) == ListedChange::leaves;
  constexpr std::size_t kPhoneDigits = 11;
  if (title.empty()) return longest_run_of_digits(text) < kPhoneDigits;
  return has_any(title, {"收据", "票", "流水", "凭证", "回单", "交易", "订单", "授权书", "收款人",
                         "收费人"}) ||
         !names_particulars(title.substr(0, title.find('(', 1)));
}

bool names_paid_amount(std::string_view title) {
  return has_any(title, {"金额", "保费", "保险费", "实收", "实扣", "实缴", "实付", "应收", "应扣",
                         "应缴", "发生额", "收入", "AMOUNT"}) &&
         !has_any(title, {"余额", "手续", "优惠", "补", "欠", "来源", "方式", "大写", "支出",
                          "借方", "保险金额", "单位", "号"}) &&
         !names_status(title) && !names_day(title);
}

bool names_day_of_payment(std::string_view title) {
  return starts_with_any(title, {"交易", "扣款", "扣费", "代扣", "缴费", "支付", "付款", "收款",
                                 "到账", "入账", "记账", "实缴", "PAYMENT", "TRANSACTION"}) &&
         names_day(title) && !has_any(title, {"止", "限", "期间", "DUE"});
}

bool is_harmless_text(std::string_view text, LineAction::Kind kind) {
  // The field of a form: "填表人:…".
  const std::string_view label = text.substr(0, text.find(':'));
  constexpr std::size_t kLabelBytes = 18;
  if (label != text && label.size() <= kLabelBytes &&
      (names_particulars(label) || names_day(label) ||
       has_any(label, {"盖章", "公章", "人签字", "制表"})))
    return true;
  if (const std::size_t at = text.rfind('(');
      at != text.npos && without_proper_name(text.substr(at)) == ")")
    text = text.substr(0, at);
  return has_only_known_words(text, kind) || has_only_known_words(without_proper_name(text), kind);
}

bool is_harmless_cell(std::string_view title, std::string_view text, const Cells& cells,
                      const LineAction& action) {
  using enum LineAction::Kind;
  title = title.substr(0, title.find('(', 1));
  const bool is_nothing = is_any(text, {"", "-", "/", "无"});
  if (action.kind == consents &&
      ends_with_any(title, {"签名", "签字", "签章", "手印", "SIGNATURE"})) {
    const auto is_same = [&](const std::string& cell) { return normalized(cell) == text; };
    const bool is_name =
        !is_nothing && !has_any(text, {"签"}) && std::ranges::count_if(cells, is_same) > 1;
    return is_name || fit_of_cell(Asks::whether, text) == Fit::agrees;
  }
  if (action.kind == takes_premium && names_day_of_payment(title)) return count_digits(text) > 0;
  if (!is_nothing && ends_with_any(title, {"缴费方式", "支付方式", "付款方式", "收款方式"}))
    return action.kind != takes_premium || is_money_source(text) ||
           is_any(text, {"代扣", "批量代扣"});
  if (is_nothing || names_particulars(title) || longest_run_of_digits(text) >= kLongNumber)
    return true;
  if (is_any(title, {"年度", "年份", "保险年度", "参保年度", "缴费年度", "YEAR"})) {
    // Sums belong to one policy year, which only the node knows.
    const auto end = read_day(std::string(text.substr(0, 4)) + "-12-31");
    return action.kind != sets_sums && end && *end >= action.first_day;
  }
  if (action.kind == consents) {
    if (is_harmless_in_agreement(title, text, action)) return true;
  } else if (names_day(title) && count_digits(text) > 0) {
    return true;  // the caller compares days
  }
  if (action.kind != sets_sums &&
      (names_paid_amount(title) || has_any(title, {"余额", "手续费", "渠道"})))
    return true;
  if (action.kind == ends && title.ends_with("原因") && title != "原因" &&
      has_only_known_words(title, ends))
    return !has_any(text, {"暂", "待", "不减", "不离", "未离", "留任"});
  if (is_any(text, {"√", "✓", "✔", "☑"}))
    return is_any(title, {"", "勾选", "选择"}) || has_only_known_words(title, action.kind);
  // What a number or a day means depends on its heading, which is not known.
  if (count_digits(text) > 0 && !is_any(title, {"备注", "摘要", "附言", "用途"}))
    return text.find_first_not_of("0.") == std::string_view::npos && action.kind == sets_sums;
  return is_any(text, {"CNY", "RMB"}) || has_only_known_words(text, action.kind);
}

}  // namespace baolian::input
