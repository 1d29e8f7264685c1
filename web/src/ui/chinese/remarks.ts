// Remarks that the node joins into one message. A phrase spans its whole remark, so an unknown one beside it is noticed.
// English stands here only where the remark's advice names a command or a flag.

import type { Phrase } from './phrases';

export const REMARKS: Phrase[] = [
  // A reported or settled stay.
  ['no bureau has confirmed the public settlement', '医保部门未确认本次医保结算。'],
  ['it confirms no settlements', '未开通结算确认。'],
  ['it knows no settlement with this number', '查无此结算单号，请核对。'],
  ['it has confirmed this settlement for another stay, which is not reversed', '该结算已用于另一次就诊，且尚未冲红。'],
  ["the bureau's settlement differs in {}", '与医保部门的结算数据不一致（$1），请核对结算单。'],
  ['its node has not answered in time', '其节点未及时答复。'],
  ['its node is not connected', '其节点未连接。'],
  ['its program has failed', '其业务系统出错。'],
  ['its signature is not valid', '其签名无效。'],
  ['the network has no bureau', '本网络中没有医保部门。'],
  ['this bill goes on to the region in which the patient is insured', '该账单将发往患者的参保地。'],
  [
    'the new stay goes to no other region…--region and --form',
    '新的就诊不会自动发往参保地。如患者在异地参保，请其重新签署授权书后再次结算。',
    'the new stay goes to no other region. If the patient is insured in one, settle again with a new consent form',
  ],
  [
    "WARNING: the refund is {} below the fall of the bill…leave --paid'",
    '注意：退款比账单减少的金额少 $1，差额视为患者从未支付。退款应包含保险公司承担的部分；如患者确已支付，请更正收款金额。',
  ],
  [
    "this institution is also the person's insurer…have a case",
    '本机构同时是患者的承保机构，不能为自己会签。该保单未报案，已转理赔员处理。',
  ],
  [
    'the stay was reported for another person before, and that bill is now reversed',
    '这次就诊曾上报在另一人名下，原账单现已冲红。',
  ],
  [
    "(do not collect twice: 'baolian counter show' says what is to be paid or paid back for it)",
    '请勿重复收费；请打开原就诊，查看应补收或应退还的金额。',
    '(do not collect twice: the page of that stay says what is to be paid or paid back)',
  ],
  [
    "(if 'baolian counter show' lists a refund for it, set that off against the new stay)",
    '原就诊如有应退款项，请在本次结算中抵扣。',
    '(if the page of that stay lists a refund, set that off against the new stay)',
  ],
  [
    "another person's stay has this number on these days…counter reverse {} --wrong-person'",
    '同期另一人的就诊也使用了此住院号。如那次就诊（$1）登记错人，请以此为由将其冲红。',
    "another person's stay ($1) has this number on these days. If it named the wrong person, reverse it for that reason",
  ],
  [
    'a claim of this stay was withdrawn…consents for this stay',
    '本次就诊有理赔申请已撤回；患者就本次就诊单独授权后方可重新申请。',
  ],
  [
    'equal ranks: policy ids decide…so tell the insurers',
    '两份保单的赔付顺位和起保日相同，先后由保单编号决定；顺序不同，赔款合计可能不同。请告知保险公司。',
  ],
  ['no end mark counts all resources', '该 NDJSON 文件缺少结束标记，内容可能不全。请信息科在导出时写入结束标记。'],
  ['the file seems cut off', '文件可能不完整：资源数少于结束标记所载，或末尾的患者没有就诊记录。请重新导出完整文件。'],
  [
    "the chain takes no access that is older than 31 days…access lines' shows them",
    '31 天前的调阅无法再上链记到正确的人名下，已计为缺失；可在本院的原始记录中查看。',
  ],
  [
    'its member is not in `baolian member list`; the reader gets a code',
    '成员列表中没有此人，调阅人以代号显示。',
    'its member is not enrolled; the reader gets a code',
  ],
  ['patient {} is left out: a correction has replaced this number', '患者 $1 的该证件号码此前已被更正，本次未导入。'],
  [
    'some lines came before with another patient…--replace',
    '部分记录此前已按其他患者上传。如原患者有误，请管理员在命令行以替换方式重新上传。',
  ],
  ['another request has replaced this bill meanwhile…the right one', '该账单刚被另一次上报替换，请核对页面上的账单是否正确。'],
  ['the earlier bill of this stay is reversed', '原账单已冲红。'],
  [
    '{} was removed from the network or suspended, so no claim…ask that insurer',
    '$1已退出或被暂停，未向其报案。请告知患者直接联系该公司。',
  ],
  [
    'this node cannot see yet who is insured with {}; if this person is…pseudonym key',
    '暂时无法查询$1的参保情况。如患者已参保，系统取得密钥后会自动报案。',
  ],

  // What a file of discharges has besides its stays.
  ['{} inpatient… encounter…with status {}: not finished', '$1 次住院尚未结束（状态 $2），未读取。'],
  ['{} outpatient… encounter…with status {}: not finished', '$1 次门诊尚未结束（状态 $2），未读取。'],
  ['{} finished encounter…of class {}: no inpatient stay', '$1 次就诊不是住院（类别 $2），未读取。'],
  [
    '{} Condition…of an Encounter that is not in the file…names it',
    '$1 条诊断所属的就诊不在文件中，除就诊或账单引用的以外均未读取。',
  ],
  ['no bill of its stay, since', '未计入账单：'],
  ['its status is not active', '状态不是“有效”。'],
  ['its use is not claim', '不是正式结算。'],
  ['its type has no coding institutional', '类型不是住院账单。'],
  ['no item.encounter leads to an Encounter of the file', '费用明细未关联到文件中的就诊。'],
  ['only a pharmacy reports sales', '购药记录只能由药店上报。'],
  ['its status is neither issued nor balanced', '票据不是已开具或已结清状态。'],
  ['neither the context of its ChargeItems nor its account leads to an inpatient stay', '票据未关联到住院记录。'],
  ['the stay has Claims, which are read', '已改按 Claim 读取。'],
  ['it is a credit note for another bill', '这是另一张账单的红字票据。'],
  ['a credit note cancels it', '已被红字票据冲销。'],
  ['another bill replaces it', '已被另一张账单替换。'],
  ['the record is marked as not active; check…valid record', '患者档案已标为停用，请核对是否为其有效档案。'],
  ['the stay has several settlement…so no bureau confirms its bill', '这次就诊有多笔医保结算，医保部门无法确认其账单。'],
  ['open lines that are not billed yet: {}', '另有 $1 条费用明细尚未结算。'],
  ['rows of diseinfo without a code of ICD-10 are left out: {}', '第 $1 条诊断没有 ICD-10 编码（如中医诊断），未读取。'],
  ['omsgid names no call of the file', '被冲正的交易（omsgid）不在文件中。'],
  ['calls {} are not read: {}', '$2 笔 $1 交易未读取。'],

  // Access logs and lists of patients.
  ['its time is not like 2026-12-21 08:02:11, with the year first', '时间无法识别，应形如 2026-12-21 08:02:11，年份在前。'],
  ['it names no patient; fill in…WORD=ignored', '没有患者。请补填；如该操作不涉及患者，请删除此行。'],
  ['its outcome in column {} is not known…ignore={}', '第 $1 列的操作结果无法识别。请改为“成功”或“失败”，或不读取第 $2 列。'],
  ['its outcome is none of 0 (success), 4, 8 and 12', '操作结果应为 0（成功）、4、8 或 12。'],
  ['it ends before its action', '此行不完整，缺少操作类型。'],
  ['a spreadsheet rounded its log number; export the log again', '日志编号已被表格软件截断，请重新导出。'],
  ['an id in it is no text of at most 256 bytes', '编号含有乱码，或超过 256 字节。'],
  ['it names more than 5,000 patients', '涉及的患者超过 5,000 人。'],
  ['it is longer than 1 MiB', '此条记录超过 1 MiB。'],
  ['it has no EventIdentification', '缺少 EventIdentification。'],
  ['it names a character that does not exist', '含有无效字符。'],
  ['it has several audit messages', '一条记录含有多条审计消息。'],
  ['its XML is damaged, or the length before it is not that in bytes', 'XML 已损坏，或其前的长度不是字节数。'],
  ['it has an AuditEvent of FHIR; send those with a request', '这是 FHIR AuditEvent，请通过接口发送。'],
  ['its header announces an AuditMessage, but none follows', '消息头之后缺少 AuditMessage。'],
  ['it is no AuditEvent of FHIR R4', '不是 FHIR R4 的 AuditEvent。'],
  ['its XML is cut off…connection or file', 'XML 不完整：可能超出发送方的长度上限，或连接中断。'],
  ['it has more than 100,000 JSON values', '此条记录的 JSON 值超过 100,000 个。'],
  ['the line is longer than 1 MiB', '此行超过 1 MiB。'],
  ['a quotation mark opens here and does not close', '此行的引号没有闭合。'],
  ['a quotation mark is missing in this line', '此行缺少一个引号。'],
  ['it has more cells than the heading; put texts in quotation marks', '此行的列数多于表头。含逗号的文字请加引号。'],
  ['it has no patient id', '缺少患者编号。'],
  ['its patient id is longer than 256 bytes', '患者编号超过 256 字节。'],
  ['a spreadsheet rounded its patient id', '患者编号已被表格软件截断。'],
  ['an earlier line has another number for this patient', '该患者在前面的行中是另一个证件号码。'],
  ['no heading names the action…HEADING=action', '没有操作类型列，全部按“查看”计。如有该列，请指定。'],
  ['this is one page of several…is sent', '文件只是多页结果中的一页，请继续上传其余各页。'],
  ['the file has {} of the {} events of a search; all its pages must be sent', '文件只含 $2 条记录中的 $1 条，请上传全部分页。'],
  ['cancelled lines whose visit also has a valid line, and stays: {}', '$1 行已取消，但同一就诊另有有效记录，仍予保留。'],
  ["no column 'to': each visit lasts one day", '没有结束日期列，每次就诊按一天计。'],
  ["no column 'name': surnames are not compared", '没有姓名列，不比对姓氏。'],
  [
    "lines that count as stays that go on: {}. For an outpatient's visit, enter its day in 'to'",
    '$1 行按仍在住院处理。如为门诊，请将就诊日填为结束日期。',
  ],
  [
    "a stay without 'to'…counts only until {} days after 'from'…if it goes on",
    '结束日期为空或晚于今天的住院，只计至入院后 $1 天。请填写出院日期，仍在院的填今天。',
  ],
  [
    'patient ids of {} are unassigned…baolian access issuers',
    '$1 的患者编号尚未对应到人，名单中的相同编号可能是他人。请管理员指定编号来源。',
  ],
  [
    'some ids stay in the list for another person…heading patient',
    '部分编号在其他来源下仍对应另一人。如有误，请按该来源或 patient 列重新上传。',
  ],
  ['its action counts as {}; to change that…or ignored', '该操作按 $1 计。如需更改，请管理员在命令行指定。'],
  ["no line below it is an access to a patient's data", '此后各行均不是对患者资料的调阅。'],
  [
    "lines from the future wait; check the system's clock and time zone",
    '部分记录的时间晚于当前，暂未上报。请检查该系统的时钟和时区。',
  ],
  ['its newest line is older than 36 hours…was not used', '已超过 36 小时没有新记录。请上传日志；如无人使用，只上传表头即可。'],
  ['a line was not taken in the last 24 hours', '过去 24 小时内有记录未被接收：'],
];

/** What a bureau compares. */
export const SETTLEMENT_PARTS: Record<string, string> = {
  person: '患者',
  total: '总费用',
  basic_pool: '统筹支付',
  serious_illness: '大病保险',
  aid: '医疗救助',
  other_funds: '其他基金',
  class_c: '丙类费用',
};
