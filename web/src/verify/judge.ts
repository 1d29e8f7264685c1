// Verifies one file, with the verdicts and sentences of `baolian verify`.
import type { GivenFile } from './files';
import { sha256 } from './node_crypto';
import {
  type AnswerFile,
  canonicalFile,
  checkOpened,
  makeFacts,
  makeLimits,
  makeWords,
  type OpenedDecision,
  readEvidence,
  readOpened,
  type Sentence,
  type State,
  type Texts,
  type Verification,
  verifyAnswer,
  verifyEvidence,
} from './verifier.mjs';
import { words } from './words';

/** Older files are told in the newest texts, which name more exceptions to "complete". */
export const NEWEST_TEXTS = 4;
const SUMMARY_LINES = 5;

export interface Verified {
  verdict: 'holds';
  state: State;
  summary: Sentence[];
  certificate: Sentence[];
  limits: (Texts & { text?: number })[];
  opened: OpenedDecision[];
  sealed: number[];
  isResaved: boolean;
  hash: string;
}
interface Refusal {
  verdict: 'changed' | 'other_genesis' | 'newer_version' | 'no_evidence' | 'incomplete' | 'unchecked';
  detail: string;
}
export type Judgement = Verified | Refusal;

function limitsOf(state: State): Texts[] {
  const kind = state.evidence.question.log?.kind ?? '';
  const limits: Texts[] = makeLimits(state);
  if (kind.startsWith('denials_') && state.genesis.epoch.protocol_version < 2) limits.push(words.oldDenials);
  if (kind === 'alarms') limits.push(words.lateDeadlines);
  return limits;
}

function told(result: Verification, file: GivenFile, isResaved: boolean): Verified {
  const evidence = { person: null, ...result.state.evidence, texts: NEWEST_TEXTS };
  const state = { ...result.state, evidence };
  makeFacts(state);
  const sentences = makeWords(state);
  return {
    verdict: 'holds',
    state,
    summary: sentences.slice(0, SUMMARY_LINES),
    certificate: sentences.slice(SUMMARY_LINES),
    limits: limitsOf(state),
    opened: result.opened ?? [],
    sealed: result.sealed ?? [],
    isResaved,
    hash: sha256(file.bytes),
  };
}

function unreadable(text: string, detail: string): Refusal {
  if (/version.* is not known/.test(detail)) return { verdict: 'newer_version', detail };
  const isCut = /^\{\s*"(blocks|certificate|decisions)":/.test(text) && detail.startsWith(`JSON at character ${text.length}:`);
  if (isCut) return { verdict: 'incomplete', detail };
  return { verdict: text.includes('baolian-evidence') ? 'changed' : 'no_evidence', detail };
}

function refusal({ checks, state: { evidence, chainId } }: Verification): Refusal {
  const failed = checks.at(-1);
  const detail = `${failed?.name}: ${failed?.problem}`;
  if (failed?.internal) return { verdict: 'unchecked', detail };
  const isOfOtherChain = evidence.chain_id !== chainId && evidence.chain_id === evidence.header.chain_id;
  return { verdict: isOfOtherChain ? 'other_genesis' : 'changed', detail };
}

/** The values decide: an editor may have saved the file with other spaces or in another encoding. */
export function judge(file: GivenFile, genesis: GivenFile): Judgement {
  try {
    const claim = readOpened(file.text);
    const { type, evidence } = readEvidence(claim?.evidence ?? Buffer.from(file.text));
    const canonical = canonicalFile(type, evidence);
    const proved = verifyEvidence(canonical, Buffer.from(genesis.text));
    const result = claim && proved.ok ? checkOpened(claim, proved) : proved;
    if (!result.ok) return refusal(result);
    return told(result, file, Buffer.compare(canonical, claim?.evidence ?? file.bytes) !== 0);
  } catch (error) {
    return unreadable(file.text, (error as Error).message);
  }
}

const OF_PART: Record<number, Texts> = {
  139: {
    en: "Complete: for one visit. The signed statement above counts the visits and names what the whole file lacks. This part leaves out hospitals' own systems, accesses to bills without a claim, and staff of an authority.",
    zh: '是否完整：就一次就诊而言完整。就诊次数及整份文件未列入的内容见上方签名声明。本部分不含院内系统中的调阅、对未立案账单的调阅及医保或监管人员的查阅。',
  },
  140: {
    en: 'Complete: for one pseudonym. The signed statement above names what the whole file lacks.',
    zh: '是否完整：就一个假名而言完整。整份文件未列入的内容见上方签名声明。',
  },
};
const OF_NAMED_PART: Record<number, Texts> = {
  ...OF_PART,
  70: { en: "That this list is the person's rests on the signed statement above.", zh: '本列表属于此人，以上方的签名声明为据。' },
  114: { en: 'About: the person whom the signed statement above names.', zh: '涉及对象：上方签名声明所指明的个人。' },
};

/** The sentences of a list assume that it is a file by itself. This changes only what is shown. */
function wordedAsPart(part: Verified, { person }: AnswerFile): Verified {
  const reword = <T extends { text?: number }>(line: T): T => {
    const texts = (person ? OF_NAMED_PART : OF_PART)[line.text ?? 0];
    return texts ? { ...line, ...texts, text: 0 } : line;
  };
  return { ...part, summary: part.summary.map(reword), limits: part.limits.map(reword) };
}

export interface Stated {
  file: AnswerFile;
  authority: string;
  parts: Verified[];
}

/** A file with several parts holds or fails as a whole. `result` is that of its recorded question. */
export function judgeAnswer(file: GivenFile, genesis: GivenFile): { result: Judgement; stated?: Stated } {
  const answer = verifyAnswer(file.text, Buffer.from(genesis.text));
  const [question, ...parts] = answer.parts;
  if (answer.ok && question) {
    const stated = {
      file: answer.file,
      authority: answer.authority,
      parts: parts.map((one) => wordedAsPart(told(one, file, false), answer.file)),
    };
    return { result: told(question, file, false), stated };
  }
  if (question && !question.ok && question.state.chainId) return { result: refusal(question) };
  const failed = answer.checks.at(-1);
  return { result: { verdict: failed?.internal ? 'unchecked' : 'changed', detail: failed?.problem ?? '' } };
}
