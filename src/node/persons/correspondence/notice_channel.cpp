#include "node/persons/correspondence/notice_channel.h"

#include <algorithm>
#include <vector>

#include "core/assert.h"
#include "core/text.h"

namespace baolian::node {
namespace {

constexpr std::size_t kShownCharacters = 4;
constexpr std::size_t kMaskedAtLeast = 8;

struct NoticeWords {
  NoticeKind kind;
  std::string_view text;
};

/// "{}" is replaced by the institution and names such as "{letters}" by places. A part in [] is
/// omitted if one of its places is empty.
constexpr NoticeWords kNoticeWords[] = {
    {NoticeKind::filed,
     "您好：您的保险理赔申请已按您的授权提交，您无需另行递交材料，"
     "审核有结果后会再通知您。"
     "[如果您不同意，请携带有效证件到{requests}撤回授权；"
     "保险公司作出决定之前，也可以在那里撤回申请。]\n"},
    {NoticeKind::released,
     "您好：本次理赔所需的账单已按您的授权提供给您投保的保险公司，"
     "仅用于审核本次申请。"
     "[如果这不符合您的意愿，请携带有效证件到{requests}撤回授权。]\n"},
    {NoticeKind::needs_paper,
     "您好：{}在审核您的理赔申请时，还需要您补充材料。"
     "[需要哪些材料，写在给您的信中，请携带有效证件到{letters}领取。]"
     "[材料请交到{papers}，工作人员会代您提交。]\n"},
    {NoticeKind::decided,
     "您好：{}已对您的理赔申请作出决定。"
     "[决定内容和理由写在给您的信中，请携带有效证件到{letters}领取。]"
     "[如果不认同，您可以到{requests}要求由工作人员进行人工复核，"
     "复核不会减少已经决定给付的部分。]\n"},
    {NoticeKind::decided_in_letter,
     "您好：{}已对您的理赔申请作出决定。"
     "[作出了什么决定、理由是什么，写在给您的信中，请携带有效证件到{letters}领取。]"
     "[如果不认同，您可以到{requests}要求由工作人员进行人工复核。]\n"},
    {NoticeKind::paid,
     "您好：{}已安排支付您的理赔款，款项正在划转途中，到账时间以收款账户的银行为准。"
     "如果一段时间后仍未到账，或对款项有疑问，请联系{}。\n"},
    {NoticeKind::settled,
     "您好：{}已对您的理赔申请作出决定。[本案赔款合计 {amount}。]"
     "本次款项由保险公司与医院或药店直接结算，不经过您的银行账户，请与结算单核对。"
     "如您此前已经付款，请到原结算窗口查询是否有退款待领。"
     "[决定内容和理由写在给您的信中，请携带有效证件到{letters}领取。]"
     "[如果金额不符或不认同，请携带结算单到{requests}反映，也可以要求人工复核。]\n"},
    {NoticeKind::invited,
     "您好：您近期的一笔费用可以申请保险理赔。"
     "[如果您同意保险公司为理赔调阅本次账单，请携带有效证件到{requests}办理授权，"
     "授权后系统会自动为您提交申请。]"
     "授权后，预结算时保险公司会得知您在哪家机构结算、费用有多少；"
     "已赔付的账单如有更正，保险公司有权调阅更正后的账单。是否授权由您决定。\n"},
    {NoticeKind::in_review,
     "您好：您的理赔申请已转由{}的工作人员人工审核，您无需操作，有结果后会通知您。\n"},
    {NoticeKind::enrolled,
     "您好：有保险公司为您登记了参保。"
     "如选择用医保个人账户缴费，保费经账户持有人同意后从该账户扣缴。"
     "[如果您不知情或不同意，请携带有效证件到{requests}"
     "核实；您也可以在那里查询和撤回授权。]"
     "没有您的授权，保险公司不能调阅您的账单。\n"},
    {NoticeKind::revoked,
     "您好：您的一项信息授权已撤回，今后不会再依据该授权提供您的资料。"
     "[如果这不是您本人的要求，请携带有效证件到{requests}核实，也可以在那里重新办理授权。]"
     "\n"},
    {NoticeKind::withdrawn,
     "您好：您的一项理赔申请已撤回，保险公司不再审核该申请。"
     "[如果这不是您本人的要求，请携带有效证件到{requests}核实；"
     "如仍需理赔，请在那里重新办理授权。]\n"},
    {NoticeKind::premium_refused,
     "您好：您在{}的保费未能从医保个人账户扣缴，保单尚未生效。"
     "请在 7 日内联系该公司，改用其他方式缴费。"
     "保障起始日之后缴费的，保障自缴费次日起生效。\n"},
    {NoticeKind::policy_ended,
     "您好：您在{}的一份保单已提前终止，终止前保障期间内的费用仍可申请理赔。"
     "[如果您不知情或不同意，请携带有效证件到{requests}核实。]\n"},
    {NoticeKind::key_registered,
     "您好：已以您的名义登记一部手机（或个人密钥），可用于查询您的资料、办理授权和理赔事项"
     "。"
     "[如非您本人办理，请尽快携带有效证件到{requests}核实并注销。]\n"},
    {NoticeKind::key_removed,
     "您好：以您的名义登记的手机（或个人密钥）已注销，不能继续使用。"
     "[如非您本人办理，请携带有效证件到{requests}核实，也可以在那里重新登记。]\n"},
    {NoticeKind::emergency_access,
     "您好：有医生以紧急救治为由，未经您事先授权调阅了您的资料。"
     "本次调阅已记录在案，并将由医院复核。"
     "[您可以携带有效证件到{requests}查询调阅记录；如有异议，也请在那里提出。]\n"},
    {NoticeKind::erasure,
     "您好：已受理以您的名义提出的资料删除申请，最早于本通知发出两日后执行，执行后无法恢复"
     "。"
     "如非您本人的意愿，请在两日内提出异议。"
     "[请携带有效证件到{requests}办理。]\n"},
    {NoticeKind::improper_access,
     "您好：经核查，有工作人员违规查阅了您的资料，特此告知。"
     "[您可以携带有效证件到{requests}查询调阅记录、了解处理情况。]\n"},
    {NoticeKind::invoice_returned,
     "您好：您通过{}提交的报销票据已被退回。退回原因可在手机端查看，或向该机构查询；"
     "补正后可以重新提交。\n"
     "The invoice that you handed in through {} was returned. Your phone or that institution "
     "shows the reason. You can correct it and hand it in again.\n"},
};
static_assert(std::size(kNoticeWords) + 1 == enum_names(NoticeKind{}).size());

std::string_view words_of(NoticeKind kind) {
  const auto* const found = std::ranges::find(kNoticeWords, kind, &NoticeWords::kind);
  ASSERT(found != std::end(kNoticeWords));
  return found->text;
}

/// The value of a placeholder such as "{letters}".
std::string_view value_of(std::string_view gap, std::string_view institution,
                          const NoticePlaces& places) {
  if (gap == "{letters}") return places.letters;
  if (gap == "{requests}") return places.requests;
  if (gap == "{papers}") return places.papers;
  if (gap == "{amount}") return places.amount;
  return institution;
}

/// Replaces the placeholders of a part. Returns an empty text if one of the values is empty.
std::string fill_part(std::string_view part, std::string_view institution,
                      const NoticePlaces& places) {
  std::string out;
  while (true) {
    const std::size_t begin = part.find('{');
    if (begin == std::string_view::npos) return out.append(part);
    const std::size_t end = part.find('}', begin) + 1;
    const std::string_view value = value_of(part.substr(begin, end - begin), institution, places);
    if (value.empty()) return "";
    out.append(part.substr(0, begin)).append(value);
    part.remove_prefix(end);
  }
}

/// Byte offsets at which the characters of a UTF-8 text begin.
std::vector<std::size_t> character_starts(std::string_view text) {
  std::vector<std::size_t> out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (!is_utf8_continuation(text[i])) out.push_back(i);
  }
  return out;
}

}  // namespace

std::string notice_text(NoticeKind kind, std::string_view institution_name,
                        const NoticePlaces& places) {
  std::string_view rest = words_of(kind);
  std::string out;
  while (!rest.empty()) {
    const bool is_optional = rest.front() == '[';
    const std::size_t end = std::min(rest.size(), rest.find(is_optional ? ']' : '['));
    out += fill_part(rest.substr(is_optional ? 1 : 0, end - (is_optional ? 1 : 0)),
                     institution_name, places);
    rest.remove_prefix(end + (is_optional ? 1 : 0));
  }
  return out;
}

std::string masked_recipient(std::string_view person) {
  const auto starts = character_starts(person);
  std::string out(kMaskedAtLeast, '*');
  if (starts.size() >= kMaskedAtLeast + kShownCharacters) {
    out.append(person.substr(starts[starts.size() - kShownCharacters]));
  }
  return out;
}

}  // namespace baolian::node
