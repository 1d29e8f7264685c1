#include <array>

#include "ledger/evidence/evidence_texts.h"

namespace baolian::ledger {
namespace {

// Texts version 3. Once published, neither a character nor the order may change. Rows that are
// missing here are those of versions 2 and 1.
constexpr std::array kTemplates3 = {
    TextTemplate{
        135, "words: logs reads_of_subject and denials_of_subject, but for 136",
        "Complete: yes, with two exceptions. An access to a bill is in this list only if a claim "
        "had been filed for it in this person's name: the institution that reported the bill knows "
        "the others. Staff of the medical-insurance bureau or of the regulator who handed out a "
        "letter or read a decision are in a list of that institution. Apart from that, no entry is "
        "missing, added, moved or changed.",
        "是否完整：除以下两类外，是。对账单的访问，仅在该账单已以本人名义立案之后才列入本列表，其余"
        "由上报该账单的机构掌握；医保经办机构或监管机构的工作人员送达通知书、查阅理赔决定"
        "的，列入该机构自己的名单。除此之外，没有缺失、增加、移动或更改任何条目。"},
    TextTemplate{
        136,
        "words: logs reads_of_subject and denials_of_subject, frontier.count 0, person "
        "null",
        "Complete: yes, except for bills for which no claim had been filed in this person's "
        "name: the institution that reported them knows who accessed them. A mistyped id gives the "
        "same answer: compare the id with the one that you mean.",
        "是否完整：除未以本人名义立案的账单外，是；对此类账单的访问由上报机构掌握。编号输错时结果"
        "相同：请将编号与您所指的编号比对。"},
    TextTemplate{137, "words: log reads_of_record, frontier.count above 0",
                 "Complete: yes, with one exception. Staff of the medical-insurance bureau or "
                 "of the regulator who handed out a letter or read a decision about this record "
                 "are in a list of that institution. Apart from that, no entry is missing, "
                 "added, moved or changed.",
                 "是否完整：除以下一类外，是。医保经办机构或监管机构的工作人员送达与本病历有关的通"
                 "知书、查阅有关理赔决定的，列入该机构自己的名单。除此之外，没有缺失、增加、移动或"
                 "更改任何条目。"},
    TextTemplate{138, "words: log reads_at_institution, but for 132",
                 "Complete: yes, with two exceptions. If another institution opens a copy that it "
                 "has received, that access is in the list of that institution and in the list of "
                 "the record. Staff of the medical-insurance bureau or of the regulator who handed "
                 "out a letter or read a decision are in a list of that institution. Apart from "
                 "that, no entry is missing, added, moved or changed.",
                 "是否完整：除以下两类外，是。其他机构调阅其已收到的副本的，列入该机构和该病历各自"
                 "的列表；医保经办机构或监管机构的工作人员送达通知书、查阅理赔决定的，列入该机构自"
                 "己的名单。除此之外，没有缺失、增加、移动或更改任何条目。"},
};

constexpr std::array kNames3 = {
    NameText{"log=consents_of_subject", "consents of a person, for care or to one insurer",
             "个人授权（用于诊疗，或对一家保险公司）"},
    NameText{"log=payouts_of_insurer", "settled decisions of an insurer",
             "一家保险公司已结算的理赔决定"},
    NameText{"operation=claims.pay", "decision settled", "理赔决定已结算"},
    NameText{"operation=claims.amend_discharge",
             "correction reported; after a decision it changes nothing",
             "上报更正（已作出理赔决定的，更正不生效）"},
    NameText{"claim_outcome=payable", "decided; the amount is sealed", "已作决定，金额已密封"},
};

}  // namespace

std::span<const TextTemplate> text_templates_3() { return kTemplates3; }
std::span<const NameText> name_texts_3() { return kNames3; }

}  // namespace baolian::ledger
