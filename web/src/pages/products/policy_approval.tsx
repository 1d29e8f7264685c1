// Ends and opening balances that an officer of the bureau signs. The file is that of `baolian policy approve` and `send`.

import { useState } from 'preact/hooks';
import {
  amount,
  api,
  badInput,
  memberKey,
  money,
  notAfter,
  type PostAnswer,
  Problem,
  shortId,
  useWrite,
  wordFor,
} from '../../core';
import { FileButton, Panel, Table, WriteButton, WriteState } from '../../ui';
import { hasChanges, sendCovers } from './cover_files';
import { hoursOf, LIABILITY_BIT, PRE_EXISTING_BIT, readJson, saveJson, signedName } from './data';
import { enrolWords, sumTitle } from './enrol_words';
import { endWords, policyWords as words } from './policy_words';

type Part = NonNullable<PostAnswer<'/v1/policies/end'>['for_officer']> & { cosignature?: string };
type Line = PostAnswer<'/v1/policies/changes/check'>['lines'][number];

/** The node carries out the lines that it can. For a single line, its refusal is the outcome. */
export function carriedOut<T extends { refused: { reason: string }[] }>(answer: T): T {
  if (answer.refused[0]) throw new Problem('bad_argument', answer.refused[0].reason);
  return answer;
}

export function saveForOfficer(part: Part) {
  saveJson(`policy-${part.kind}-${shortId(part.request_id)}.json`, { parts: [part] });
  return () => words.savedForBureau;
}

async function readChanges(file: File): Promise<{ parts: Part[] }> {
  const changes = await readJson(file);
  const isPart = (part?: Part) => part?.content_base64 && ['end', 'balances'].includes(part.kind);
  if (Array.isArray(changes?.parts) && changes.parts.length > 0 && changes.parts.every(isPart)) return changes;
  throw badInput(enrolWords.noCoverFile(file.name));
}

function nothingSent() {
  const none = (): string[] => [];
  return {
    policies: 0,
    claims: none(),
    others: none(),
    restored: none(),
    unpaid: none(),
    lost: none(),
    enrolled: (): string => '',
  };
}

const daysOf = (one: { policy: string; from: string; to: string }) => `${shortId(one.policy)} (${one.from} – ${one.to})`;

export function SendChanges({ onChanged }: { onChanged: () => void }) {
  const [sent, setSent] = useState(nothingSent);
  const write = useWrite();
  const send = (file: File) =>
    write.run(async (client) => {
      if (!(await hasChanges(file))) {
        setSent({ ...nothingSent(), enrolled: await sendCovers(client, file) });
        return onChanged();
      }
      const { parts } = await readChanges(file);
      if (!parts.every((part) => part.cosignature)) throw badInput(enrolWords.notSigned);
      const all = nothingSent();
      for (const { kind, request_id, content_base64, own_base64, cosignature = '' } of parts) {
        const body = { kind, request_id, content_base64, own_base64, cosignature };
        const answer = carriedOut(await client.post('/v1/policies/changes/send', { body }));
        all.policies += answer.policies.length + answer.unchanged;
        all.claims.push(...(answer.claims_after_end ?? []));
        all.restored.push(...(answer.restored_cover ?? []).map(daysOf));
        all.unpaid.push(...(answer.premiums_returned ?? []).map(shortId));
        all.lost.push(...(answer.lost_cover ?? []).map(daysOf));
        all.others = [...all.others.filter((id) => !answer.policies.includes(id)), ...(answer.remaining_policies ?? [])];
      }
      setSent(all);
      onChanged();
    });
  const claims = sent.claims.length ? words.claimsAfterEnd(sent.claims.map(shortId).join(', ')) : '';
  const others = sent.others.length ? words.remaining(sent.others.map(shortId).join(', ')) : '';
  return (
    <>
      <div class="row no-print">
        <FileButton class="small" label={enrolWords.sendSigned} onFile={send} />
      </div>
      <WriteState write={write} done={sent.enrolled() || words.changed(sent.policies) + claims + others} />
      {sent.restored.length > 0 && <p>{words.restoredCover(sent.restored.join(', '))}</p>}
      {sent.unpaid.length > 0 && <p class="strong">{words.premiumsReturned(sent.unpaid.join(', '))}</p>}
      {sent.lost.length > 0 && <p class="strong">{words.lostCover(sent.lost.join(', '))}</p>}
    </>
  );
}

export async function openChanges(file: File) {
  const changes = await readChanges(file);
  const parts = [];
  for (const part of changes.parts) {
    const { kind, institution, content_base64, forms_base64 } = part;
    const checked = await api.post('/v1/policies/changes/check', { body: { kind, institution, content_base64, forms_base64 } });
    parts.push({ part, checked });
  }
  return { file, changes, parts };
}

function whatChanges({ reason, last_day: lastDay, form, paid_fen: paid, sums = [] }: Line) {
  if (reason) return [wordFor(endWords, reason), lastDay && `${words.lastDay} ${lastDay}`, form].filter(Boolean).join(' · ');
  return (
    <>
      <b>{words.openingPaid(money(paid ?? 0))}</b>
      {sums.map((sum) => (
        <p class="small soft">
          {sumTitle(sum.id, (sum.id & LIABILITY_BIT ? words.liability : words.group)(sum.id % PRE_EXISTING_BIT))} ·{' '}
          {amount(sum.amount_fen)}
        </p>
      ))}
    </>
  );
}

export function ChangesApproval({ file, changes, parts }: Awaited<ReturnType<typeof openChanges>>) {
  const write = useWrite();
  const lifeMs = parts[0]?.checked.signature_ms ?? 0;
  const sign = () =>
    write.run(async (client) => {
      for (const { checked } of parts) {
        const lines = checked.lines.flatMap(({ person, died_on }) => (died_on ? { person: { value: person }, died_on } : []));
        if (lines.length) carriedOut(await client.post('/v1/deaths', { body: { lines, stops_at_change: true } }));
      }
      const signed = parts.map(async ({ part, checked: { lines } }) => ({
        ...part,
        cosignature: await memberKey.sign('policyChanges', { ...part, lines, notAfterMs: notAfter(lifeMs) }),
      }));
      saveJson(signedName(file), { ...changes, parts: await Promise.all(signed) });
    });
  const policies = parts.reduce((sum, { checked }) => sum + checked.lines.length, 0);
  return (
    <>
      {parts.map(({ part, checked }) => (
        <Panel title={checked.institution_name} aside={part.kind === 'end' ? words.end : words.balances}>
          <Table
            rows={checked.lines}
            rowKey={(line) => line.policy}
            empty=""
            columns={[
              { title: enrolWords.personNumber, cell: (line) => line.person },
              { title: enrolWords.cover, cell: (line) => `${line.from} – ${line.to}` },
              { title: words.change, cell: whatChanges },
            ]}
          />
        </Panel>
      ))}
      <div class="row">
        <p class="soft">{words.aboutApproval}</p>
        <span class="grow" />
        <WriteButton write={write} onClick={sign}>
          {words.signChanges(policies)}
        </WriteButton>
      </div>
      <WriteState write={write} done={enrolWords.coverSigned(hoursOf(lifeMs))} />
    </>
  );
}
