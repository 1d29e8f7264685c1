// Gets the evidence files of an answer, as `--prove` does.

import { api, Problem, sender, withQuery } from '../../core';
import type { PersonAnswer } from './access_words';

declare const VERIFIER_URL: string;
const VERSION = 4;

export type Files = Record<string, Uint8Array>;
/** A list, or an operation in the place of a list. */
type Proved = { kind: string; id: string } | { kind: string; height: number; leaf: number };
export type Provable = Partial<
  Pick<
    PersonAnswer,
    'from_ms' | 'to_ms' | 'statement' | 'statements' | 'signed' | 'accesses' | 'not_in_evidence' | 'lists_elsewhere'
  >
> & { lists: Proved[] };

const INSTRUCTIONS = `\uFEFF如何验证
1. 向网络中的另一家机构索取创世文件 genesis.json，不要使用证据提供方给的。如有争议，verify.html 也请向该机构索取。
2. 用浏览器打开 verify.html，无需联网。
3. 选择本压缩包中的全部 JSON 文件和 genesis.json。
4. 打电话向第三家机构核对页面显示的链号。

How to verify
1. Get genesis.json from another institution of the network, not from the sender. In a dispute, get verify.html there too.
2. Open verify.html in a browser. It needs no network.
3. Choose all JSON files of this archive, and genesis.json.
4. Compare the chain id on the page with a third institution by telephone.
`;

const utf8 = (text: string) => new TextEncoder().encode(text);

export const loadVerifier = (): Promise<typeof import('../../verify/library')> =>
  import(new URL(VERIFIER_URL, location.href).href).catch(() => Promise.reject(new Problem('offline')));

export const fetchGenesis = async () => utf8(await api.send({ method: 'GET', target: '/v1/audit/genesis' }));

function fetchOne(list: Proved, { from_ms, to_ms, statements }: Provable, namesPerson: boolean) {
  const target = '/v1/audit/evidence';
  if ('height' in list)
    return api.send({ method: 'GET', target: withQuery(target, { height: list.height, leaf: list.leaf, version: VERSION }) });
  const asked = { kind: list.kind, id: list.id, from_ms, to_ms: to_ms ?? undefined, version: VERSION };
  const statement = statements?.find((one) => one.id === list.id);
  if (namesPerson && statement) return api.send({ method: 'POST', target, body: { ...asked, statement: statement.canonical } });
  return api.send({ method: 'GET', target: withQuery(target, asked) });
}

export async function fetchEvidence(answer: Provable, namesPerson: boolean, wrap = (text: string) => text): Promise<Files> {
  const { signed } = answer;
  if (signed) {
    const { id, ...file } = signed;
    const body = { kind: 'answer', id, statement: signed.signature };
    const parts = [await api.send({ method: 'POST', target: '/v1/audit/evidence', body })];
    for (const { query } of signed.statement.parts) {
      parts.push(await api.send({ method: 'GET', target: `/v1/audit/evidence?version=${VERSION}&${query}` }));
    }
    return { 'person.json': utf8(JSON.stringify({ ...file, person: namesPerson ? signed.person : null, parts }, null, 1)) };
  }
  const files: Files = {};
  for (const [place, list] of answer.lists.entries()) {
    files[`${place + 1}-${list.kind}.json`] = utf8(wrap(await fetchOne(list, answer, namesPerson)));
  }
  return files;
}

/** The genesis file is left out on purpose: the recipient must not take it from the sender. `notes`: what the files cover and lack. */
export async function archiveOf(files: Files, notes: string[]) {
  const [{ zipSync }, page] = await Promise.all([loadVerifier(), sender()({ method: 'GET', target: '/verify' })]);
  const readme = [INSTRUCTIONS, ...notes].join('\n').replaceAll('\n', '\r\n');
  return zipSync({ ...files, 'verify.html': utf8(page), 'README.txt': utf8(readme) });
}
