// What an error says to the user: what happened, and what to do.

import { defineWords, inLanguage, language, wordFor } from '../core/language';
import { Problem } from '../core/problem';
import { CLAIM_REFUSALS } from './chinese/claim_refusals';
import { FILE_REFUSALS } from './chinese/file_refusals';
import { OTHER_REFUSALS } from './chinese/other_refusals';
import { hasEnglishSentence, type Phrase, patternOf, valuesIn } from './chinese/phrases';
import { messageOf } from './messages';
import { kindWords, todoWords } from './task_words';
import { withoutCommands } from './without_commands';

const ofConsole: Record<string, string> = defineWords({
  offline: ['无法连接节点。请检查网络后重试。', 'The node cannot be reached. Check the network and try again.'],
  locked: ['已锁定。请重新登录。', 'The console is locked. Sign in again.'],
  idle: ['长时间未操作，已自动锁定。', 'Locked, because the console was not used for a while.'],
  page_failed: [
    '页面出错。请刷新；如仍出错，请将以下信息告知管理员。',
    'The page failed. Reload it. If it fails again, tell your administrator.',
  ],
  worker_failed: [
    '签名组件未能加载。请检查网络并刷新页面。',
    'The part that signs did not load. Check the network and reload the page.',
  ],
  not_as_selected: [
    '节点生成的内容与您的选择不符，未予签字。请重新打开核对；如仍不符，请联系管理员。',
    'Not signed: what the node prepared differs from your selection. Open it again. If it still differs, tell your administrator.',
  ],
  bad_passphrase: ['密码不正确。请检查大小写和输入法后重新输入。', 'The passphrase is wrong. Check Caps Lock and type it again.'],
  bad_login_file: [
    '这不是登录文件，或文件已损坏。请向管理员重新领取。',
    'This is not a login file, or it is damaged. Ask your administrator for a new one.',
  ],
  login_is_profile: [
    '这是命令行的配置文件。请按登录页的说明，先用它生成登录文件。',
    'This is a profile for the command line. Make a login file from it, as the sign-in page says.',
  ],
  login_of_other_chain: [
    '该登录文件属于另一条链。请核对网址，不要在此输入密码。',
    'This login file belongs to another chain. Check the address, and do not type your passphrase here.',
  ],
  login_of_other_institution: [
    '该登录文件属于其他机构。请打开该机构的网址登录。',
    "This login file belongs to another institution. Open that institution's address.",
  ],
  login_of_other_node: [
    '该登录文件属于另一个节点，或节点已更换密钥。请联系管理员。',
    "This login file is for another node, or the node's keys have changed. Ask your administrator.",
  ],
  login_refused: [
    '该账号尚未登记、已到期或已停用，或密钥已更换。请联系安全管理员。',
    'This member is not enrolled, has expired, is suspended or has new keys. Ask your security administrator.',
  ],
  file_too_large: ['文件过大。请确认是否选错了文件。', 'The file is too large. Check that it is the right one.'],
  file_unreadable: ['无法读取该文件。请重新选择。', 'The file cannot be read. Select it again.'],
  file_empty: ['文件是空的。请重新选择。', 'The file is empty. Select another one.'],
  file_not_text: [
    '无法按文本读取该文件。请另存为 UTF-8 文本后重试。',
    'The file cannot be read as text. Save it as UTF-8 and try again.',
  ],
});

const words = defineWords({
  unknownCode: ['节点未受理此请求，原因见下方。', 'The node did not accept the request.'],
});

const NO_ID_NUMBER = 'This is no valid ID number.';

/**
 * Ordinary mistakes, by a part of the node's message; the first match counts. English stands here only where the message
 * speaks of the API or the command line.
 */
export const CAUSES: Phrase[] = [
  [
    'this draft was replaced, reported or discarded',
    '该账单已被更新、上报或移除，此次未办理。请返回列表重新选择；如列表中没有，请查看就诊记录。',
    'Nothing was done: this bill was replaced, reported or discarded. Pick another from the waiting bills, or look under Stays.',
  ],
  [
    'this file was replaced by a newer bill, or discarded',
    '该账单已被新账单取代或已作废，未予上报。确需改回的，请在就诊页面选择“替换账单”。',
    "This bill is superseded or discarded. To go back to it, use “Replace the bill” on the stay's page.",
  ],
  [
    "The stay's bill has version",
    '本次未办理。账单已有新版本，请刷新并核对后再办理。',
    'Nothing was done: the stay has another version of its bill by now. Open the stay again.',
  ],
  ['nothing was done: the bill has just changed', '本次未办理。账单刚刚有变动，请核对后再办理。'],
  ['the bill is stored, and waits', '账单已收到，暂未上报。原因见待办或收件记录。'],
  ['its stay has another version of unknown order', '本次就诊另有一份账单，无法确定先后。请在待办中选定。'],
  ['this NDJSON export has no end mark', '文件没有结束标记，可能不完整。请在待办中核对。'],
  ['a receipt, refund or bill version is for one stay', '文件含有多次就诊。登记收退款或替换账单时，请逐次上报。'],
  [
    'This changes the parts of both persons',
    '本次未办理。两人的金额同时有变动，请逐人登记；领款应填负数。',
    'Nothing was done: this changes the amounts of both persons. Change one at a time. Collected money is negative.',
  ],
  ['This total is not what is due', '本次未办理。该金额与应收应退不符，且可能已过时。请核对收费记录。'],
  ['this receipt is recorded already', '这笔收款已由同事登记，请勿重复收款。'],
  ['the task has ended, so nothing was done', '该待办已结束，本次未办理。'],
  ['the task has the answer', '该待办已由同事作出另一项处理，本次未办理。'],
  [
    'the money has not left yet',
    '款项尚未付出，不能直接办结。请扣除后付款，或等待医院更正账单，或选择“办结，暂停的付款照付”。',
    'The money has not left yet. Lower the payment, wait for a corrected bill, or close the case and pay it in full.',
  ],
  ['the transfer with this reference has come back', '该凭证号的汇款已被退回。请填写新的凭证号。'],
  ['this decision has no payment with this reference', '未找到该凭证号的付款。请刷新后核对。'],
  ['this payment is not posted yet', '这笔付款尚未登记上链。请稍后重试。'],
  ['a bill states the death of that payee', '账单显示该收款人已身故。请另行指定；账单有误的，请先撤销该身故记录。'],
  ['an officer has recorded the death of that payee', '该收款人已登记身故。请另行指定。'],
  ['the day of death is not possible', '身故日期有误。请核对。'],
  ['another line gives this person another day', '名单中此人有两个不同的身故日期。'],
  [
    'it has no day of death',
    '此行没有身故日期。请补填，或指定日期所在的列（如 to=C）。',
    'It has no day of death. Add one, or choose its column, as in to=C.',
  ],
  [
    "Decide the claim with 'claim review'. If the person died",
    '请审核该理赔。被保险人在出院前身故的，请先以身故为由终止保单。',
    'Decide the claim. If the person died before the discharge, first end the policy for that reason.',
  ],
  [
    'The stay ended after the death',
    '出院日在身故之后。请以身故为由终止保单，或维持赔付决定。',
    'The stay ended after the death. End the policy for that reason, or let the grant stand.',
  ],
  [
    'A bank order would go to the dead person',
    '赔款的收款人已身故。请在保单页面指定继承人为收款人。',
    "A bank order would go to the dead person. Name the heir as payee on the policy's page.",
  ],
  ['there is no such sender', '该来源的设置已被删除。请重新选择。', 'This sender was removed. Select another.'],
  [
    'use= and ignore= of --rows cannot be saved',
    '按行号所作的设置只适用于本文件，不能保存。',
    'Choices that name lines hold for this file only, and cannot be saved.',
  ],
  [
    "'heading' must have the cells of a heading",
    '名单没有表头，不能保存列和行的设置。',
    'Choices are saved for a heading, and this list has none.',
  ],
  [
    '--encoding',
    '无法确定文件的编码，或文件与所选编码不符。请指定编码（如 GB18030），或另存为 UTF-8。',
    'The encoding of the file is unknown, or is not the chosen one. Choose it, such as GB18030, or save the file as UTF-8.',
  ],
  ['your roles on the chain do not allow this', '当前账号的角色不能办理此项业务。请交由有权限的人员办理。'],
  ['nothing was reported: no policy in', '参保地没有保障本次就诊的保单，账单未上报。请核对参保地和证件号码，或改按本地结算。'],
  ['the claim has changed since this letter', '核验未通过：该通知书出具后，理赔已有变动。请用核验码的前 12 位查询最新结果。'],
  ["the patient's name is corrected", '患者姓名已更正。'],
  ['name is changed here, but an insurer is away', '本机构已更正患者姓名，但有保险公司不在线。请稍后重新发送该账单。'],
  ['name stays as a later file has it', '患者姓名未改动：该姓名已由较新的账单更正。'],
  ['this draft is reported already', '该账单已上报。请在就诊记录中查看。'],
  ['the stay of this draft was erased', '本次就诊的账单已依申请删除，不能再结算。'],
  ['no draft has this id', '该账单已过期或不存在。请从收费系统重新发送。'],
  ['this draft serves only for a preview', '该账单仅供预结算。请从收费系统发送正式账单。'],
  ['no policy there covers the stay', '参保地没有保障本次就诊的保单，账单未发送。'],
  [
    ' gave no valid answer: ',
    '参保地暂未答复。仍可办理结算：患者先行垫付，赔款随后到账。',
    'The home region does not answer. You can still settle: the patient pays first, and gets the payouts later.',
  ],
  ['The stay was sent to another region', '本次就诊已发往另一地区，不能撤回。其他地区的保单需凭纸质材料申请理赔。'],
  ['the stay has a claim in this region', '本次就诊已在本地理赔，参保地的保单需凭纸质材料申请理赔。'],
  ['must give the reason, as one line', '请填写紧急事由。', 'Enter the reason.'],
  ['the bill in this record names another', '该账单上的证件号码与患者不符，不予显示。'],
  ['the report was reversed or corrected', '该资料已冲红或更正，可能不属于该患者。'],
  ['granted, but the record has not arrived', '对方机构尚未发来资料。'],

  [
    'the person is under 18',
    '被保险人未满 18 岁，须由监护人授权。请填写监护人证件号码。',
    "The person is under 18. Enter the guardian's ID number.",
  ],
  [
    "'guardian' is the number of a person under 18",
    '监护人须年满 18 岁。请核对监护人证件号码。',
    'A guardian must be 18 or older. Check the number.',
  ],
  [
    "'guardian' is the person's own number",
    '监护人不能是被保险人本人。请填写监护人的证件号码。',
    "The guardian's ID number is the person's own.",
  ],
  ["'guardian': ", '监护人证件号码有误。请对照证件更正。', "The guardian's ID number is not valid. Compare it with the card."],
  [
    'is an adult and consents alone',
    '被保险人已成年，应自行签署。请清空监护人证件号码。',
    "An adult consents alone. Empty the guardian's field.",
  ],
  ['is the last day and lies in the past', '有效期不能早于今天。请修改日期。', 'The last day is in the past.'],
  [
    'The consent would never hold',
    '有效期已过，或早于起始日。请修改日期。',
    'The last day is in the past or before the first day.',
  ],
  ["'agreed_on' is yet to come", '签署日期不能晚于今天。', 'The day of signing is in the future.'],
  [
    'has no evidence that this person agreed',
    '见证机构没有被保险人授权的凭据，或医保部门的名单已过期、需重新导入。请被保险人提供一次性授权码，或到医保局、医院窗口签字。',
  ],
  ['the person agreed to less', '用途、资料范围、密级或期限超出了被保险人授权的范围。'],
  ['the person revoked a consent for this institution after', '被保险人此后撤回过对该机构的授权，须重新签署。'],
  ['is the one that would read', '本机构不能为自己见证。请被保险人到医保局或其他医院领取授权码。'],

  [
    'nothing was found, and this is no valid ID number',
    '未找到记录，且这不是有效的身份证号码。请核对。',
    'Nothing was found, and this is no valid ID number.',
  ],
  ['a resident number has 18 characters', '身份证号码应为 18 位。', NO_ID_NUMBER],
  ['a resident number has 17 digits and then', '身份证号码应为 17 位数字加一位数字或 X，请留意字母 O 与数字 0。', NO_ID_NUMBER],
  ["the number's last character does not fit", '身份证号码的校验位不符。', NO_ID_NUMBER],
  ['the birth date in the number is no date', '身份证号码中的出生日期无效。', NO_ID_NUMBER],
  ['the number is masked', '证件号码含有星号，须提供完整号码。'],
  ["this text is no person's number", '这不是有效的证件号码。', NO_ID_NUMBER],

  ['the portal has used its half of', '门户今日的办理额度已用完。请明天再试，或到窗口办理。'],
  ['this code was used before; the person', '该授权码已使用过。请被保险人重新领取。'],
  ['this code is older than the consent', '该授权码早于这份授权。请被保险人重新领取。'],
  [
    'this counter sees no consent of this person',
    '未撤回任何授权：本窗口查不到此人对该机构的授权。请核对证件号码，或到医保局窗口办理。',
  ],
  ['this code was used for something else', '该授权码已用于其他业务。请被保险人重新领取。'],
  ['this code is past its last day', '该授权码已过期。请被保险人重新领取。'],
  ['this code was never given out', '该授权码与此人、该机构或该用途不符。请核对授权码和证件号码。'],
  ['too many wrong codes', '授权码输错次数过多。请一小时后再试。'],
  ['a code has 16 letters and digits', '授权码应为 16 位字母和数字。请核对。'],
  ['the code has a typing error', '授权码输入有误。请逐位核对。'],
  ['a character that no code has', '授权码含有无效字符。请逐位核对。'],

  ['under 18 cannot register a phone', '未满 18 岁不能登记手机。请监护人在窗口代为办理。'],
  [
    'this code was scanned for another person',
    '此登记码刚才扫到了另一人名下，本次未登记。请被保险人在手机上点“不是我”，重设密码后扫描新的登记码。',
    'This code was scanned for another person. Ask the person to press "Not me" on the phone, then scan its new code.',
  ],
  ['let the phone start again', '此登记码已使用过。请被保险人在手机上点“重新设置”，再扫描新的登记码。'],
  ['may send 60 requests a minute', '操作过于频繁。请稍后再试。'],
  ['so no letter was given', '保险公司的系统暂无应答，通知书未能调出。请稍后重试。'],
  ['this stay was corrected to another person', '这次住院已更正到另一人名下，通知书不能领取。'],
  ['the hospital corrected this stay, perhaps', '医院更正过这次住院，患者可能有变。保险公司核实后才能领取通知书。'],

  ['the expenses entered are more than the whole bill', '录入的费用超过了账单总额。请核对金额。'],
  [
    'the expenses entered include items',
    '录入的费用与其他责任的费用合计超过账单总额。请调低金额、剔除相关项目，或一并录入其他责任的费用。',
  ],
  ['has changed since the decision was signed', '签字后，账单、保障、票据余额或累计金额已有变动。请重新打开，核对后再签字。'],
  ['a returned item cannot be refused', '退费项目不能单独剔除，否则会多赔。请连同对应的收费项目一并剔除，或都保留。'],
  ['another verdict was signed since', '此后已有人签署了另一项结论。请重新打开查看。'],
  ['the claim was decided meanwhile', '该理赔刚刚已被核定。请重新打开查看。'],
  ['you enrolled this person', '此人的参保由您经办，须回避。请交由其他理赔员审核。'],
  ['a review that the person requested ends with', '复核须作出赔付或不予赔付的结论。如需材料，请去函或电话索取。'],
  ['the premium of this policy is paid', '该保单的保费已缴，不能按未缴费撤销。'],
  ['this policy waits for its premium; end it', '该保单尚未缴费。请选择原因“未缴保费”。'],
  ['the person has given a consent', '被保险人已签授权书，不能按此原因撤销。'],
  ['the person has 30 days from the enrolment', '参保未满 30 天，被保险人仍可签授权书。'],
  ['no policyholder pays for this policy', '该保单不是单位或学校缴费，须由被保险人申请终止。'],
  ['provenance: the source of these values is missing', '产品文件中有数值未注明出处。请在 provenance 中补齐所列各项。'],
  ['provenance: the product has no value', 'provenance 中列出了产品没有的数值。请删除或更正所列一项。'],

  [
    "the line's last day is not that of --to",
    '终止日期与本次导入的保障止期不一致，请分开导入。',
    'The line has another last day than this import. Import it separately.',
  ],
  ["the list has no person's number", '名单中没有证件号码。请确认是否选错了文件。'],
  ["the line lacks the insured person's number", '此行未填写被保险人的证件号码。'],
  ['the line has more cells than the heading', '此行的列数多于表头，可能已错位。'],
  ['a spreadsheet rounded the number', '号码末几位已被表格软件舍去。请将该列设为文本后重新录入。'],
  ['this insurer has no such policy', '本公司没有对应的保单。'],
  ['the amount is not the premium of', '实缴金额与保费不符。'],
  ['has no policy in the period that the list names', '此人在名单所写的期间内没有保单。请核对名单的标题和年度。'],
  [
    'a recorded death has ended this policy',
    '该保单已因登记身故而终止，本次终止未予登记。如被保险人健在，请先撤销身故登记，再重新办理。',
  ],
  ['the person has several such policies', '此人有多份符合条件的保单。请指定产品，或在“保单查询”中逐份办理。'],
  ['an earlier line names this policy', '与前面的行重复。'],
  ['the policy has ended; enrol again', '保单已终止，请重新参保。'],
  ['the bureau has debited this premium', '保费已从医保个人账户扣缴，请退还本笔款项。'],
  ['no day of cover is left', '保障期已满。'],

  ['the file is empty', '文件是空的。请重新导出。'],
  ['the file is damaged', '文件已损坏。请重新导出。'],
  ['the file is no FHIR Bundle', '这不是 FHIR Bundle 文件。如按资源类型分别导出，请一次选中全部文件。'],
  ['neither JSON nor XML', '文件不是 JSON 或 XML 格式。请选择医院系统导出的出院文件。'],
  ['the file is no JSON', '这不是 FHIR 出院文件，也不是医保接口交易报文。请确认是否选错了文件。'],
  ['no 2304 (settlement)', '报文中没有这次住院的正式结算（2304）。请结算后导出全部报文。'],
  ['the file has several Bundles', '一个文件里有多个 Bundle。请分别导出。'],
  ["one page of a server's answer", '文件只是查询结果中的一页。请导出完整数据。'],
  ['the file has this stay in two versions', '文件里有这次住院的两个版本。请只导出正确的一份。'],
  ['the stay has no invoice', '这次住院没有有效票据。请结算后重新导出。'],
  ['the period ends before it begins', '截止日期早于起始日期。请修改日期。', 'The period ends before it begins.'],
  ['the stay ends before it begins', '出院时间早于入院时间。请更正后重新导出。'],
  ['the subject leads to no Patient', '文件里没有这次住院的患者信息。'],
  ['a time is not of the form', '时间格式有误，应如 2026-03-05T10:00:00+08:00。'],
  ['an amount is no plain decimal number', '金额格式有误，应如 123.45。'],
  ['more digits after the point than its currency', '金额的小数位过多，系统不会自动四舍五入。请更正后重新导出。'],
  ['an amount is negative', '总额和支付金额不能为负数，退费请列在费用明细中。'],
];

export const ALL_CAUSES = [...CAUSES, ...CLAIM_REFUSALS, ...OTHER_REFUSALS, ...FILE_REFUSALS];
const PATTERNS = ALL_CAUSES.map(([part, zh, en]) => ({ pattern: patternOf(part), zh, en }));

export function causeOf(message: string): string | undefined {
  for (const { pattern, zh, en } of PATTERNS) {
    const found = message.match(pattern)?.[0];
    if (found) return language.value === 'zh' ? found.replace(pattern, zh) : en;
  }
  return undefined;
}

/** What happened and what to do, for any code. */
export function textOfCode(code: string): string {
  const message = messageOf(code);
  return ofConsole[code] ?? (message ? inLanguage([message.join(''), message.join(' ')]) : words.unknownCode);
}

const sentence = (text: string) =>
  text.replace(/^[a-z]+ /, (word) => word.charAt(0).toUpperCase() + word.slice(1)).replace(/[^.?]$/, '$&.');

type Description = { text: string; detail: string; original?: string };

function describeInChinese({ code, message, whatToDo }: Problem, cause?: string): Description {
  if (code === 'input' && message) {
    // The user has switched the language since the page refused the input.
    const isEnglish = hasEnglishSentence(message) && !/[。，：]/.test(message);
    return isEnglish ? { text: '输入有误，请核对后重新提交。', detail: '', original: message } : { text: message, detail: '' };
  }
  if (ofConsole[code] && !hasEnglishSentence(message)) return { text: ofConsole[code], detail: message };
  const text = ofConsole[code] ?? cause ?? textOfCode(code);
  const values = valuesIn(message, text);
  return {
    text,
    detail: values && `涉及：${values}`,
    original: `${message} (${code}). ${cause ? '' : sentence(whatToDo)}`.trim(),
  };
}

function describeInEnglish({ code, message, whatToDo }: Problem, cause?: string): Description {
  if (code === 'input' && message) return { text: message, detail: '' };
  if (ofConsole[code]) return { text: ofConsole[code], detail: message };
  // The message can name the line or the item. The advice of its code would contradict the cause.
  if (cause) return { text: cause, detail: `${message} (${code})`.trim() };
  return message ? { text: sentence(message), detail: sentence(whatToDo) } : { text: textOfCode(code), detail: `(${code})` };
}

export function describeProblem({ code, message, whatToDo, task }: Problem): Description {
  // The user has seen its facts. Its message speaks of fingerprints.
  if (task) {
    const text = code === 'request_conflict' ? todoWords.factsChanged : todoWords.notAccepted;
    return { text, detail: wordFor(kindWords, task.kind) };
  }
  const describe = language.value === 'zh' ? describeInChinese : describeInEnglish;
  return describe(new Problem(code, withoutCommands(message), withoutCommands(whatToDo)), causeOf(message));
}
