// One flag with its sentence. Each look is recorded, so the dialog asks only once.

import { useState } from 'preact/hooks';
import {
  api,
  badInput,
  day,
  dayTime,
  forget,
  type GetAnswer,
  inLanguage,
  link,
  listed,
  money,
  refreshCounts,
  shortId,
  timeOfDay,
  useKept,
  useLoad,
  useWrite,
  wordFor,
} from '../../core';
import { Dialog, Facts, Loaded, Notice, storedReason, Table, Tabs, TextArea, WriteButton, WriteState } from '../../ui';
import { OpenedRecords } from './opened_records';
import { actWords, barWords, isUnnamed, ruleName, staffName, stateWords, words } from './words';

type Flag = GetAnswer<'/v1/risk/flags/{id}'>;
export type Result = 'confirmed' | 'unfounded';
export type Chosen = { flag: string; result?: Result };

const RESULTS: Result[] = ['confirmed', 'unfounded'];
const ACCESSES_MAX = 1000;

export function ActChip({ act, topic }: { act: string; topic?: string }) {
  const kind = topic === 'emergency' ? topic : act;
  return <span class={`chip ${kind === 'mark' ? 'warn' : 'bad'}`}>{wordFor(actWords, kind)}</span>;
}

export function CloseButtons({ flag, choose }: { flag: string; choose: (chosen: Chosen) => void }) {
  return (
    <div class="row">
      {RESULTS.map((result) => (
        <button key={result} type="button" class="button small" onClick={() => choose({ flag, result })}>
          {result === 'confirmed' ? words.confirm : stateWords.unfounded}
        </button>
      ))}
    </div>
  );
}

function Closing({ flag, first, onClosed }: { flag: Flag; first?: Result; onClosed: () => void }) {
  const write = useWrite();
  const [result, setResult] = useState<Result | ''>(first ?? '');
  const [reason, setReason] = useKept(`flag/${flag.flag}/reason`, '');
  const close = (chosen: Result) =>
    write.run(async (client) => {
      if (!reason.trim()) throw badInput(words.reasonMissing);
      const body = { result: chosen, reason: reason.trim(), count: flag.count };
      await client.post('/v1/risk/flags/{id}/close', { path: { id: flag.flag }, body });
      forget(`flag/${flag.flag}/`);
      refreshCounts();
      onClosed();
    });
  const told = flag.persons_to_notify ? words.willBeTold(flag.persons_to_notify) : words.nobodyIsTold;
  return (
    <>
      <div class="row">
        <Tabs<Result | ''> value={result} onChange={setResult} options={RESULTS.map((one) => [one, stateWords[one]])} />
      </div>
      {result === 'confirmed' && <Notice tone="warn">{flag.claim ? words.movesNoMoney : told}</Notice>}
      {result && (
        <>
          <TextArea label={words.reason} rows={2} maxLength={340} value={reason} onChange={setReason} />
          <div>
            <WriteButton write={write} onClick={() => close(result)}>
              {words.closeAs(stateWords[result])}
            </WriteButton>
          </div>
        </>
      )}
      <WriteState write={write} />
    </>
  );
}

function Accesses({ rows }: { rows: NonNullable<Flag['accesses']> }) {
  return (
    <details open={rows.length <= 5}>
      <summary>{words.accesses(rows.length)}</summary>
      <Table
        rows={rows.map((row, place) => ({ ...row, place }))}
        rowKey={(row) => row.place}
        empty=""
        columns={[
          { title: words.time, cell: (row) => `${day(row.time_ms)} ${timeOfDay(row.time_ms)}` },
          { title: words.person, cell: (row) => row.person || '–' },
        ]}
      />
      {rows.length === ACCESSES_MAX && <p class="small soft">{words.onlyFirst}</p>}
    </details>
  );
}

const claimLink = (id?: string) => id && <a href={link(`todo/${id}`)}>{shortId(id)}</a>;

function Finding({ flag }: { flag: Flag }) {
  const isEmergency = flag.topic === 'emergency';
  return (
    <>
      <p class="strong">
        <ActChip {...flag} /> {inLanguage([flag.sentence_zh, flag.sentence_en])}
      </p>
      <Facts
        rows={[
          [words.about, flag.hospital_name ?? staffName(flag.member_name, flag.member)],
          [words.claim, claimLink(flag.claim)],
          [words.otherClaim, claimLink(flag.other_claim)],
          [words.atRisk, flag.at_risk_fen !== undefined && money(flag.at_risk_fen)],
          [words.saved, flag.saved_fen && money(flag.saved_fen)],
          [words.statedReason, flag.emergency_reason],
          [words.person, isEmergency && flag.accesses?.[0]?.person],
          [words.began, isEmergency && flag.from_ms && dayTime(flag.from_ms)],
          [words.records, listed(flag.records?.map(shortId) ?? [])],
          [words.rule, !isEmergency && `${ruleName(flag.rule)} · ${words.version(flag.rules_version)}`],
          [words.due, !flag.closed_ms && dayTime(flag.due_ms)],
          [
            stateWords[flag.state],
            flag.closed_ms && `${dayTime(flag.closed_ms)} · ${staffName(flag.closed_by_name, flag.closed_by)}`,
          ],
          [words.reason, storedReason(flag.closing_reason)],
        ]}
      />
      {isUnnamed(flag.member_name, flag.member) && <p class="small soft">{words.whoNames}</p>}
      {isEmergency ? <OpenedRecords flag={flag} /> : flag.accesses?.[0] && <Accesses rows={flag.accesses} />}
    </>
  );
}

export function FlagDialog({ chosen, onLeave }: { chosen: Chosen; onLeave: (isClosed: boolean) => void }) {
  const load = useLoad(() => api.get('/v1/risk/flags/{id}', { path: { id: chosen.flag } }), [chosen.flag]);
  return (
    <Dialog title={`${words.flag} ${shortId(chosen.flag)}`} onClose={() => onLeave(false)}>
      <Loaded of={load}>
        {(flag) => (
          <>
            <Finding flag={flag} />
            {!flag.cannot_close && <Closing flag={flag} first={chosen.result} onClosed={() => onLeave(true)} />}
            {flag.cannot_close && flag.cannot_close !== 'closed' && <Notice>{wordFor(barWords, flag.cannot_close)}</Notice>}
          </>
        )}
      </Loaded>
    </Dialog>
  );
}
