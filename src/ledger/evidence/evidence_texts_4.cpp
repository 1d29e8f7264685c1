#include <array>

#include "ledger/evidence/evidence_texts.h"

namespace baolian::ledger {
namespace {

// Texts version 4. Once published, neither a character nor the order may change. Rows that are
// missing here are those of the earlier versions.
constexpr std::array kTemplates4 = {
    TextTemplate{75, "limits: log_window of claim, claims_of_insurer, payouts_of_insurer",
                 "The chain keeps amounts sealed. Where this file shows no amount, a payout of "
                 "0.00 looks like any other.",
                 "链上金额均已密封。本文件未列出金额的，0.00 元的赔付与其他赔付看不出区别。"},
    TextTemplate{79, "limits: a fact erasure",
                 "An erasure closes all versions of a record, except to claims and legal orders. "
                 "That the person asked for it, and that a copy was destroyed or must be kept, is "
                 "what the institutions stated and signed. The chain does not prove it.",
                 "病历删除后，其全部版本除理赔和依法调取外均不得调阅。删除系本人申请、副本已销毁或"
                 "须继续保存，均为有关机构所作并签名的陈述，链上不予证明。"},
    TextTemplate{80, "limits: a fact home",
                 "The chain knows a message for another region only by its commitment. It does not "
                 "prove that the patient agreed, that the message arrived, or who read it there.",
                 "发往其他地区的报文，链上仅登记其承诺值。患者是否同意、报文是否送达、在当地由谁调"
                 "阅，链上均不予证明。"},
    TextTemplate{109, "words: log_window with a fact erasure",
                 "Proved: {log}, {rows} in all; erasures and their receipts, {erasures} in all.",
                 "证明内容：{log}，共 {rows} 项；删除及其回执，共 {erasures} 项。"},
    TextTemplate{143, "words: logs of claims and reports",
                 "Not proved: whether what was reported is true, and any amount that this file "
                 "does not show.",
                 "未证明事项：所上报内容是否属实，以及本文件未列出的金额。"},
};

constexpr std::array kNames4 = {
    NameText{"basis=care", "own record", "本机构病历"},
    NameText{"registration", "stay or visit", "就诊"},
    NameText{"registration=not_checked", "registration not checked", "就诊登记未经核验"},
    NameText{"registration=none", "no registration named", "未注明就诊登记"},
    NameText{"list_kind=file", "public file", "公开文件"},
    NameText{"asked_by", "member for whom the program read", "要求程序调阅的人员"},
    NameText{"adjuster", "adjuster who decided", "作出决定的理赔人员"},
    NameText{"acting_program", "program that sent the request", "提交请求的程序"},
    NameText{"acting_member", "person or program that sent the request", "提交请求的人员或程序"},
    NameText{"countersigning=by_the_insurer", "countersigned only by the insurer itself",
             "仅由承保机构自行会签"},
    NameText{"claim_outcome=payable", "decided; the chain keeps the amount sealed",
             "已作决定，链上金额已密封"},
    NameText{"attestation=person_key", "a key registered for the person", "以本人名义登记的密钥"},
    NameText{"person_key", "key registered for the person", "以本人名义登记的密钥"},
    NameText{"by=person key", "a key registered for the person", "以本人名义登记的密钥"},
    NameText{"by=unknown signers", "signers whose institutions this file does not show",
             "本文件未载明所属机构的签名方"},
    NameText{"attestation=emergency", "no consent: the reader stated an emergency",
             "未经授权，调阅机构自述为紧急救治"},
    NameText{"operation=records.erase", "record erased", "删除病历"},
    NameText{"operation=records.erase_receipt", "receipt of an erasure", "删除回执"},
    NameText{"erasure", "erasure", "删除情况"},
    NameText{"erasure=erased", "all versions closed", "全部版本已停止使用"},
    NameText{"erasure=destroyed", "copy destroyed", "所存资料已销毁"},
    NameText{"erasure=kept", "copy must be kept", "所存资料须继续保存"},
    NameText{"erased_by", "erased by", "办理删除的机构"},
    NameText{"erasure_form", "commitment to the signed form", "删除申请表承诺值"},
    NameText{"holder", "institution that answers", "出具回执的机构"},
    NameText{"kept_until", "kept until", "保存至"},
    NameText{"reason=record_erased", "the record was erased", "病历已删除"},
    NameText{"reason=record_in_use", "the bill can still be corrected", "账单仍在可更正期限内"},
    NameText{"reason=record_without_person", "the bill has no claim and names no person",
             "账单未立案，未关联到个人"},
    NameText{"reason=emergency_reason_missing", "no reason for the emergency was given",
             "未说明紧急调阅理由"},
    NameText{"reason=not_for_emergencies", "no emergency opens this record",
             "该病历不在紧急调阅范围内"},
    NameText{"reason=institution_kind_not_allowed", "this kind of institution may not do it",
             "此类机构无此权限"},
    NameText{"operation=records.export", "message to another region", "发送跨区域报文"},
    NameText{"reading=exported", "sent to another region", "已发往其他地区"},
    NameText{"reading=message", "message to another region; no reported bill named",
             "已向其他地区发送报文，未注明已上报的账单"},
    NameText{"home", "chain of the region that gets the message", "接收地区的链标识"},
    NameText{"message_commitment", "commitment to the message", "报文承诺值"},
    NameText{"reason=stay_exported", "the stay is settled in another region",
             "本次就诊已转其他地区结算"},
    NameText{"reason=stay_has_claims", "the stay has a claim on this chain",
             "本次就诊已在本地立案"},
    NameText{"reason=stay_not_exported", "no bill of the stay was sent to another region",
             "本次就诊的账单尚未发往其他地区"},
    NameText{"reason=home_wrong", "no other region is named", "未指明其他地区"},
};

}  // namespace

std::span<const TextTemplate> text_templates_4() { return kTemplates4; }
std::span<const NameText> name_texts_4() { return kNames4; }

}  // namespace baolian::ledger
