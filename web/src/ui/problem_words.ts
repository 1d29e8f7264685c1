// What an error says to the user: what happened, and what to do.

import { defineWords, inLanguage, language, wordFor } from '../core/language';
import { Problem } from '../core/problem';
import { hasEnglishSentence, valuesIn } from './english';
import { CAUSES, messageOf } from './messages';
import { findCause } from './patterns';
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
    'This user is not enrolled, has expired, is suspended or has new keys. Ask your security administrator.',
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

export const causeOf = (message: string) => findCause(CAUSES, message)?.[language.value];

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
