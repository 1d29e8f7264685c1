// Who accessed a record, and to whom it was refused.

import { useState } from 'preact/hooks';
import { api, go, normalized, shortId, useLoad } from '../../core';
import { Head, Loaded, TextField } from '../../ui';
import { AccessAnswer } from './access_answer';
import { accessWords } from './access_words';
import { ClaimPicker } from './claim_search';
import { accessSummary } from './findings';
import { ALL_DAYS, AskButton, DayFields, type Days, periodOf, Question, type WithTabs } from './parts';
import { words } from './words';

async function askNode(id: string, days: Days) {
  const query = periodOf(days);
  const reads = await api.get('/v1/audit/records/{id}', { path: { id }, query });
  const denials = await api.get('/v1/audit/denials', { query: { ...query, record: reads.record } });
  const ends = [reads.more_from_ms, denials.more_from_ms].filter((ms) => ms !== null);
  return {
    ...reads,
    accesses: [...reads.accesses, ...denials.accesses].sort((a, b) => a.time_ms - b.time_ms),
    left_out: [...reads.left_out, ...denials.left_out],
    missing: reads.missing + denials.missing,
    unreadable: reads.unreadable + denials.unreadable,
    more_from_ms: ends.length > 0 ? Math.min(...ends) : null,
    // The lists of refusals are about other records too, so they are not handed out with this one.
    not_in_evidence: denials.accesses.length,
  };
}

export function AskRecord({ tabs, id }: WithTabs & { id: string }) {
  const [typed, setTyped] = useState(shortId(id));
  const [days, setDays] = useState(ALL_DAYS);
  const [asked, setAsked] = useState({ id, days });
  const load = useLoad(asked.id ? () => askNode(asked.id, asked.days) : null, [asked]);
  return (
    <>
      <Question tabs={tabs} onAsk={() => setAsked({ id: typed === shortId(id) ? id : normalized(typed).toLowerCase(), days })}>
        <TextField label={words.recordId} required minLength={8} value={typed} onChange={setTyped} />
        <DayFields value={days} onChange={setDays} />
        <AskButton />
      </Question>
      {!load.data && <Head title={words.recordQuestion} note={words.findRecord} />}
      {!asked.id && <ClaimPicker onPick={({ record }) => go('audit', { record })} />}
      <Loaded of={load}>
        {(answer) => (
          <AccessAnswer title={accessSummary(answer)} about={`${accessWords.record} ${shortId(answer.record)}`} answer={answer} />
        )}
      </Loaded>
    </>
  );
}
