// What an error says to the user: what happened, and what to do.

import { defineWords, language } from '../core/language';
import type { Problem } from '../core/problem';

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
  bad_passphrase: ['口令不正确。请检查大小写和输入法后重新输入。', 'The passphrase is wrong. Check Caps Lock and type it again.'],
  bad_login_file: [
    '这不是登录文件，或文件已损坏。请向管理员重新领取。',
    'This is not a login file, or it is damaged. Ask your administrator for a new one.',
  ],
  login_is_profile: [
    '这是命令行的配置文件。请先用 baolian member login-file 生成登录文件。',
    'This is a profile for the command line. Make a login file from it with baolian member login-file.',
  ],
  login_of_other_chain: [
    '该登录文件属于另一条链。请核对网址，不要在此输入口令。',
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

/** The node's messages are English. These are the Chinese sentences for its codes; the first match counts. */
const OF_NODE: [codes: RegExp, text: string][] = [
  [/^(bad_argument|bad_hex|bad_number|bad_utf8)$/, '填写的内容有误。请核对后重新提交。'],
  [/^(bad_json|truncated|trailing_bytes|not_canonical|content_malformed)$/, '文件或数据的格式有误。请按下方指出的位置更正。'],
  [/^bad_amount$/, '金额有误。请核对数额、小数位和币种。'],
  [/^(limit_exceeded|fhir_too_large|proposal_too_large)$/, '内容超出上限。请缩短内容或分批办理。'],
  [/^fhir_/, '出院数据不符合要求。请按下方指出的位置更正。'],
  [
    /^(not_found|(claim|consent|record|product|proposal|member|decision)_unknown)$/,
    '未找到相应记录。请核对；如刚刚办理，请稍后再试。',
  ],
  [/_exists$/, '该记录已存在，无需重复办理。请刷新查看。'],
  [
    /^(not_authorized|role_not_allowed|institution_kind_not_allowed|\w+_role)$/,
    '您无权办理此项业务。请交由有权限的人员办理，或联系安全管理员。',
  ],
  [/^busy$/, '节点繁忙，本次未办理。请稍后重试。'],
  [/^timed_out$/, '等待答复超时。请重试。'],
  [/^not_certified$/, '网络暂时无法确认，结果未知。请稍后重试。'],
  [/^(connect_failed|tls_failed|closed)$/, '无法连接对方机构的节点。请稍后重试。'],
  [/^disk_full$/, '节点磁盘空间不足，本次未办理。请联系系统管理员。'],
  [/^(internal|io_failed|inconsistent_state|\w+_corrupt)$/, '节点出现故障。请将以下信息告知系统管理员。'],
  [/^pruned$/, '该时段的数据已归档。请缩短查询期间，或请系统管理员调取归档。'],
  [/^(unsupported|unknown_version|\w+_reserved)$/, '当前版本不支持此项业务。请联系系统管理员。'],
  [/^wrong_chain$/, '该数据属于另一条链。请核对文件。'],
  [/^(request_conflict|decision_number_wrong|stale_\w+)$/, '数据已有变动。请重新打开，核对后再办理。'],
  [/^(cosignature|transaction)_expired$/, '签字已过期。请重新签字。'],
  [/^(bad_signature|cosignature_invalid)$/, '签名无效。请重新登录后再签字。'],
  [/^(cosignature_duplicate|persons_needed|second_approver_missing)$/, '还需另一位工作人员签字。请其用本人账号登录办理。'],
  [/^(sender|cosigner|originator)_(unknown|not_valid)$/, '签字人的账号未登记或已失效。请联系安全管理员。'],
  [/^(sender_institution_suspended|institution_leaving)$/, '机构已暂停或正在退出，不能办理此项业务。请联系管理员。'],
  [/^(claim_state|outcome_not_allowed)$/, '该理赔的当前状态不允许此操作。请重新打开，查看最新进度。'],
  [/^(decision_already_paid|payable_already_decided)$/, '该理赔已核定或已赔付。请查看最新进度。'],
  [/^(countersignature_missing|uncountersigned_too_early|invoice_frozen)$/, '正在等待医院会签。请稍后重试。'],
  [/^consent_revoked$/, '该授权已撤销。如有需要，请本人重新授权。'],
  [/^(consent|person)_not_attested$/, '尚未经见证确认。请本人到医保局或医院窗口办理。'],
  [/^(consent_not_in_period|consent_excepted|\w+_not_consented)$/, '超出了授权的范围或期限。请本人重新授权。'],
  [/^(basis|purpose)_not_allowed$/, '所选依据不允许此次访问。请核对依据和用途。'],
  [/^person_key_/, '这部手机的密钥不可用。请到窗口重新登记。'],
  [/^cover_/, '保障期间不符合规定。请核对起止日期。'],
  [/^product_/, '产品或其版本不符合要求。请核对版本号和有效期。'],
  [/^already_voted$/, '本机构已表决，不能更改。'],
  [/^proposal_(closed|expired)$/, '该提案已结束或已过期。如有需要，请重新提案。'],
  [/^no_vote$/, '本机构没有验证节点，不参与表决。'],
  [/^key_taken$/, '该密钥已被使用。请重新生成密钥。'],
  [/^last_security_admin$/, '机构至少要有一名安全管理员。请先登记另一名。'],
  [/^administrator_roles$/, '系统、安全、审计管理员不得兼任。请分别登记。'],
];
const OTHER_OF_NODE = '节点未受理此请求。请核对后重试，或将以下信息告知管理员。';

const sentence = (text: string) =>
  text.replace(/^[a-z]+ /, (word) => word.charAt(0).toUpperCase() + word.slice(1)).replace(/[^.?]$/, '$&.');

export function describeProblem({ code, message, whatToDo }: Problem): { text: string; detail: string } {
  if (code === 'input') return { text: message, detail: '' };
  if (ofConsole[code]) return { text: ofConsole[code], detail: message };
  if (language.value === 'en') return { text: sentence(message || code), detail: sentence(whatToDo) };
  const text = OF_NODE.find(([codes]) => codes.test(code))?.[1] ?? OTHER_OF_NODE;
  return { text, detail: `${message} (${code}). ${sentence(whatToDo)}`.trim() };
}
