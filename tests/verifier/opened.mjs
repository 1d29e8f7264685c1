// Section 11, "Opened claim": evidence of a claim's history, with what opens its decisions.

import { Reader, bytes, decode, fixed, hexToBytes, list, struct, u16, u32, u64, u8 } from './codec.mjs';
import { digest } from './crypto.mjs';
import { parseJson } from './json.mjs';
import { ClaimsDecide, operationKind } from './operations.mjs';
import { Operation, Receipt } from './schemas.mjs';
import { Refused, demand } from './refuse.mjs';

const FORMAT = 'baolian-opened-claim';
const REPLACING = 2;

const AMOUNTS = ['eligible', 'expense_before', 'expense_after', 'by_tiers', 'paid'];
const DecisionLine = struct('DecisionLine', [['liability', u16], ['invoice', u16], ...AMOUNTS.map((name) => [name, u64])]);

// What a decision begins with. The rest of its bytes is bound by the same hash.
const DecisionHead = struct('Decision', [
  ['version', u8],
  ['engine', u16],
  ['rule_set', u16],
  ['outcome', u8],
  ['reasons', list(struct('DecisionReason', [['code', u16], ['detail', u32]]), 0, 1024)],
  ['billed', u64],
  ['payable', u64],
  ['withheld', u8],
  ['lines', list(DecisionLine, 0, 2048)],
]);

// The length of the salt is fixed: otherwise bytes could move between salt and decision under the same hash.
function readDecision(one) {
  demand(one instanceof Map, 'decisions: each is an object');
  return {
    number: u16.fromJson(one.get('number'), 'number'),
    decision: bytes(0, Infinity).fromJson(one.get('decision'), 'decision'),
    salt: fixed(32).fromJson(one.get('salt'), 'salt'),
    hasTexts: ['reason', 'calculation_en', 'calculation_zh'].some((name) => one.get(name)),
  };
}

// {evidence, decisions: [{number, decision, salt, hasTexts}]}, or null for a file of another format.
export function readOpened(text) {
  if (!text.includes(FORMAT)) return null;
  const node = parseJson(text);
  if (!(node instanceof Map) || node.get('format') !== FORMAT) return null;
  demand(node.get('version')?.text === '1', 'this version of opened claims is not known');
  demand(typeof node.get('evidence') === 'string' && Array.isArray(node.get('decisions')), 'evidence or decisions are missing');
  return {
    evidence: Buffer.from(node.get('evidence'), 'utf8'),
    decisions: node.get('decisions').map(readDecision),
  };
}

function decisionsOf(leaves) {
  return leaves.flatMap((leaf) => {
    if (leaf.operation === '' || decode(Receipt, hexToBytes(leaf.receipt)).status !== 'applied') return [];
    const operation = decode(Operation, hexToBytes(leaf.operation));
    return operationKind(operation.kind, 3)?.name === 'claims.decide' ? [decode(ClaimsDecide, hexToBytes(operation.content))] : [];
  });
}

function sentenceOf({ version, number, payable, billed }) {
  const [en, zh] = version === REPLACING ? [' It replaces the earlier payout.', '本决定取代此前的赔付。'] : ['', ''];
  return { text: 0, en: `Decision ${number}: ${payable} of ${billed} fen paid.${en}`, zh: `决定 ${number}：账单 ${billed} 分，赔付 ${payable} 分。${zh}` };
}

// Adds a check and a sentence for each decision to a result of verifyEvidence(), also the values `opened` and the numbers `sealed`.
export function checkOpened({ decisions }, result) {
  const name = 'the opened decisions are those of the chain';
  try {
    const made = decisionsOf(result.state.evidence.proofs.leaves ?? []).filter((one) => one.outcome === 'payable');
    const opened = decisions.map(({ number, decision, salt, hasTexts }, i) => {
      demand(i === 0 || number > decisions[i - 1].number, 'the file repeats a decision');
      const commitment = digest('decision', hexToBytes(salt), hexToBytes(decision));
      demand(made.some((one) => one.number === number && one.decision === commitment), `decision ${number} is another one`);
      const head = DecisionHead.decode(new Reader(hexToBytes(decision)));
      demand(head.version === 1 || head.version === REPLACING, `the version of decision ${number} is not known`);
      return { number, hasTexts, ...head };
    });
    const sealed = made.map((one) => one.number).filter((number) => opened.every((one) => one.number !== number));
    const sentences = [
      ...opened.map(sentenceOf),
      ...sealed.map((number) => ({ text: 0, en: `Decision ${number} is missing in this file.`, zh: `本文件缺少决定 ${number}。` })),
      ...result.sentences,
    ];
    return { ...result, checks: [...result.checks, { name, ok: true, problem: null }], sentences, opened, sealed };
  } catch (error) {
    if (!(error instanceof Refused)) throw error;
    return { ...result, ok: false, checks: [...result.checks, { name, ok: false, problem: error.message }], sentences: [] };
  }
}
