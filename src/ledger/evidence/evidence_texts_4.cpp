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
};

}  // namespace

std::span<const TextTemplate> text_templates_4() { return kTemplates4; }
std::span<const NameText> name_texts_4() { return kNames4; }

}  // namespace baolian::ledger
