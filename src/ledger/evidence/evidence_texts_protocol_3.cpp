#include <array>

#include "ledger/evidence/evidence_texts.h"

namespace baolian::ledger {
namespace {

// Evidence files contain these rows, so they never change.
constexpr std::array kProtocol3Templates = {
    TextTemplate{76, "limits: subject_id_scheme 1",
                 "The pseudonyms of this chain are made by three evaluators (scheme 1). One alone "
                 "cannot derive them; any two together can. An institution that may ask them finds "
                 "the pseudonyms of a person whose number it knows.",
                 "本链假名由三家假名计算方共同生成（方案 "
                 "1）：任何一家均无法单独推导，任意两家联合则可以。有权向其查询的机构，可凭已知的证"
                 "件号码得到该人的假名。"},
    TextTemplate{
        77, "limits: log_window of a person, protocol version 3",
        "Once a chain has evaluators, each visit has a pseudonym of its own. This list is about "
        "one pseudonym. The chain does not prove which other lists belong to the same person. "
        "Accesses that hospitals report from their own systems are not in this list.",
        "启用假名计算方后，每次就诊各用一个假名。本列表仅涉及其中一个假名，还有哪些列表属于同一人，"
        "链上不予证明。医院从自有系统上报的访问不在本列表之内。"},
    TextTemplate{
        78, "limits: a fact report_number",
        "Reported accesses are what the institution stated and signed. The chain proves neither "
        "that they took place nor that none is missing.",
        "上报的访问记录系该机构所作并签名的陈述。访问是否确实发生、有无遗漏，链上均不予证明。"},
    TextTemplate{
        139, "words: logs reads_of_subject and denials_of_subject, protocol version 3",
        "Complete: only for one pseudonym, NOT for the person. Each visit has lists of its own, "
        "and this file does not say how many there are: ask the medical-insurance bureau for all. "
        "Also left out are accesses in hospitals' own systems, accesses to bills without a claim, "
        "and staff of an authority who opened letters or decisions.",
        "是否完整：仅就一个假名而言完整，并非此人的全部记录。每次就诊各有列表，本文件不说明共有几份"
        "，请向医保经办机构索取全部列表。医院自有系统中的访问、对未立案账单的访问，以及医保或监管人"
        "员查阅通知书、理赔决定的记录，也不在其中。"},
    TextTemplate{140, "words: log consents_of_subject, protocol version 3",
                 "Complete: only for one pseudonym, NOT for the person. Consents of other days, "
                 "years or insurers are in other lists, and this file does not say how many there "
                 "are: ask the medical-insurance bureau for all.",
                 "是否完整：仅就一个假名而言完整，并非此人的全部授权。其他日期、年度或保险公司的授"
                 "权另有列表，本文件不说明共有几份，请向医保经办机构索取全部列表。"},
};

constexpr std::array kProtocol3Names = {
    NameText{"operation=records.report", "accesses in an own system reported",
             "上报自有系统的访问记录"},
    NameText{"operation=membership.pseudonym_keys",
             "parts of pseudonym keys confirmed or destroyed", "确认或销毁假名密钥分片"},
    NameText{"overdue=access_report", "report of accesses", "上报访问记录"},
    NameText{"employee", "employee who acted for the person", "经办人"},
    NameText{"doubled_invoice", "invoice that was reported before", "重复上报的票据"},
    NameText{"other_reporter", "reported before by", "先行上报的机构"},
    NameText{"system", "system", "系统"},
    NameText{"report_number", "number of the report", "上报序号"},
    NameText{"rows", "rows", "记录条数"},
    NameText{"access_day", "day of the accesses", "访问日期"},
    NameText{"complete_until", "log complete until", "日志完整截至"},
    NameText{"lines_missing", "lines missing", "缺失行数"},
    NameText{"unassigned", "accesses without a person", "未对应到人的访问数"},
    NameText{"log_hash", "hash of the log", "日志哈希值"},
    NameText{"system_ended", "the system has ended", "系统已停用"},
    NameText{"system_ended=yes", "yes", "是"},
    NameText{"reported_person", "pseudonym of the person", "个人假名"},
    NameText{"reported_reader", "reader", "访问者"},
    NameText{"first_access", "first access", "首次访问时间"},
    NameText{"access_kind", "kind of access", "访问类型"},
    NameText{"access_kind=opened", "opened", "查看"},
    NameText{"access_kind=listed", "listed", "查询"},
    NameText{"access_kind=copied", "copied", "打印或导出"},
    NameText{"access_kind=changed", "changed", "修改"},
    NameText{"accesses", "accesses", "访问次数"},
    NameText{"operation=claims.amend", "next version of a bill reported", "上报账单的新版本"},
    NameText{"operation=accounts.settle", "monthly account settled", "月度往来账已结清"},
    NameText{"overdue=account_settle", "settlement of a monthly account", "结清月度往来账"},
    NameText{"overdue=hospital_countersign", "the reporter countersigns a new payout",
             "报案机构会签变更后的赔付"},
    NameText{"bureau", "key of the bureau that countersigned", "会签的医保经办机构公钥"},
    NameText{"public_settlement", "commitment to what public funds paid", "医保结算承诺值"},
    NameText{"by=sender and the bureau", "sender and the bureau", "发送方与医保经办机构"},
    NameText{"payee", "the difference goes to", "差额收款方"},
    NameText{"payee=person", "the insured person, by bank", "被保险人（银行转账）"},
    NameText{"payee=institution", "the reporter, by the monthly account",
             "报案机构（计入月度往来账）"},
    NameText{"kept", "commitment to the kept part", "未扣回金额承诺值"},
    NameText{"replaces", "replaces decision", "取代的决定编号"},
    NameText{"earlier_decisions", "earlier payable decisions for this visit",
             "本次就诊此前的赔付决定数"},
    NameText{"account_month", "month of the account", "往来账月份"},
    NameText{"account_sum", "commitment to the sum of the account", "往来账合计承诺值"},
    NameText{"confirmed_by", "receipt of the money confirmed by", "确认到账的机构"},
    NameText{"operation=product.report", "public figures of a product reported",
             "上报产品公开统计数据"},
    NameText{"operation=policies.premium", "premiums recorded", "登记保费收退情况"},
    NameText{"operation=policies.end", "policies ended", "保单终止"},
    NameText{"operation=policies.set_balances", "opening balances set", "录入期初余额"},
    NameText{"sharer", "insurer that shares the product", "共保公司"},
    NameText{"share", "its share in parts per million", "共保份额（百万分比）"},
    NameText{"list_kind", "kind of the list", "清单类型"},
    NameText{"list_kind=institutions", "institutions", "机构清单"},
    NameText{"list_kind=items", "drugs and other items", "药品及项目清单"},
    NameText{"list_kind=diagnoses", "diagnoses", "诊断清单"},
    NameText{"list_hash", "hash of the list", "清单哈希值"},
    NameText{"premium_source=policyholder", "the policyholder", "投保单位"},
    NameText{"premium", "premium", "保费"},
    NameText{"premium=debited", "debited from a personal account", "已从个人账户扣缴"},
    NameText{"premium=returned", "returned to the personal account", "已退回个人账户"},
    NameText{"premium=received", "paid in another way", "已通过其他方式缴纳"},
    NameText{"attestor_key", "key of the attestor who signed", "签名的见证方公钥"},
    NameText{"last_day", "new last day of cover (before the first day: never began)",
             "变更后的承保末日（早于承保首日即自始未生效）"},
    NameText{"end_reason", "commitment to the reason of the end", "终止原因承诺值"},
    NameText{"opening_total", "commitment to what was paid before", "期初已赔付金额承诺值"},
    NameText{"benefit", "commitment to fixed benefits", "定额给付承诺值"},
    NameText{"paid_on", "day on which the cover was paid", "缴费日期"},
    NameText{"persons_insured", "persons", "参保人数"},
    NameText{"payouts_from", "first month of the sum", "统计起始月份"},
    NameText{"payouts_until", "last month of the sum", "统计截止月份"},
    NameText{"payouts_sum", "payouts of the months that are opened now, in minor units",
             "本次公开各月的赔付合计（分）"},
};

}  // namespace

std::span<const TextTemplate> protocol_3_templates() { return kProtocol3Templates; }
std::span<const NameText> protocol_3_names() { return kProtocol3Names; }

}  // namespace baolian::ledger
