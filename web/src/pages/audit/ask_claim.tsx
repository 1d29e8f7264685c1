// The history of a claim. A regulator can open its decisions, and the bill that came under an order.

import { useState } from 'preact/hooks';
import { api, type Client, dayTime, go, hasRole, isKind, link, shortId, useLoad, useWrite, wordFor } from '../../core';
import { claimStateWords, Head, Height, Linked, Loaded, Panel, Table, TextField, WriteButton, WriteState } from '../../ui';
import { chainWord } from './access_words';
import { ClaimPicker } from './claim_search';
import { claimWords } from './claim_words';
import { Decisions, type Opened, openedClaimText } from './decisions';
import { TakeEvidence } from './evidence';
import { Gaps } from './gaps';
import { OrderedBill } from './ordered_bill';
import { Beside, Card, explained, Recorded, timeColumn, type WithTabs } from './parts';
import { words } from './words';

const TIMELINE_MAX = 1000;
export const ORDER_ROLES = ['lawful_access', 'auditor', 'compliance'];

async function loadHistory(id: string) {
  const claim = await api.get('/v1/claims/{id}', { path: { id } });
  return { claim, timeline: await api.get('/v1/claims/{id}/timeline', { path: { id: claim.claim } }) };
}

function OpenDecisions({ id, opened, onOpened }: { id: string; opened?: Opened; onOpened: (opened: Opened) => void }) {
  const [reason, setReason] = useState('');
  const write = useWrite();
  const open = async (client: Client) =>
    onOpened(await client.post('/v1/audit/claims/{id}/escrow', { path: { id }, body: { reason, openings: true } }));
  const recompute = async (client: Client) =>
    onOpened({
      ...opened,
      ...(await client
        .post('/v1/audit/claims/{id}/recompute', { path: { id }, body: { openings: true } })
        .catch(explained('not_found', claimWords.notArrived))),
    });
  if (opened && (opened.bill || !hasRole('lawful_access'))) return null;
  return (
    <Panel padded>
      <p class="soft">{opened ? claimWords.billNeedsOrder : claimWords.sealed}</p>
      <div class="fields no-print">
        {!opened && <TextField label={words.reason} maxLength={170} value={reason} onChange={setReason} />}
        <WriteButton write={write} onClick={() => write.run(opened ? recompute : open)}>
          {opened ? claimWords.recompute : claimWords.open}
        </WriteButton>
        {opened && (
          <a class="button" href={link('orders', { claim: id })}>
            {claimWords.requestBill}
          </a>
        )}
      </div>
      <WriteState write={write} />
    </Panel>
  );
}

function History({ claim, timeline }: Awaited<ReturnType<typeof loadHistory>>) {
  const [opened, setOpened] = useState<Opened>();
  const { entries } = timeline;
  const open = opened?.decisions.some((one) => one.opening) ? (evidence: string) => openedClaimText(opened, evidence) : undefined;
  const side = (
    <>
      <TakeEvidence answer={{ lists: [{ kind: 'claim', id: claim.claim }] }} says={claimWords.proves} open={open} />
      <Recorded height={opened?.recorded?.height} />
      <Card title={claimWords.bill}>
        <a href={link('audit', { record: claim.record })}>{claimWords.whoReadBill}</a>
      </Card>
    </>
  );
  return (
    <>
      <Head
        title={
          <Linked text={claimWords.headline(shortId(claim.claim), wordFor(claimStateWords, claim.state))} ids={[claim.claim]} />
        }
        note={`${claim.reporter_name} → ${claim.insurer_name} · ${dayTime(claim.filed_ms)}`}
      />
      <Beside side={side}>
        <Gaps answer={timeline} also={[entries.length >= TIMELINE_MAX && claimWords.longHistory]} />
        {opened && <Decisions opened={opened} />}
        {isKind('regulator') && hasRole(...ORDER_ROLES) && (
          <OpenDecisions id={claim.claim} opened={opened} onOpened={setOpened} />
        )}
        {opened?.bill && <OrderedBill bill={opened.bill} papers={opened.papers} />}
        <Panel title={claimWords.history}>
          <Table<(typeof entries)[number]>
            rows={entries}
            rowKey={(row) => entries.indexOf(row)}
            empty={words.noEntry}
            columns={[
              timeColumn(),
              { title: words.institution, cell: (row) => row.institution_name },
              {
                title: words.step,
                cell: (row) => (
                  <>
                    {chainWord('operation', row.operation)} {row.event.includes('denied') && <b class="bad">{words.refused}</b>}
                  </>
                ),
              },
              { title: words.block, class: 'num', cell: (row) => <Height of={row.height} /> },
            ]}
          />
        </Panel>
      </Beside>
    </>
  );
}

export function AskClaim({ tabs, id }: WithTabs & { id: string }) {
  const load = useLoad(id ? () => loadHistory(id) : null, [id]);
  return (
    <>
      <section class="panel audit-question no-print">{tabs}</section>
      {!load.data && <Head title={claimWords.question} />}
      {!id && <ClaimPicker onPick={({ claim }) => go('audit', { claim })} />}
      <Loaded of={load}>{(history) => <History {...history} />}</Loaded>
    </>
  );
}
