// Work on a claim besides deciding it.

import { useState } from 'preact/hooks';
import { api, badInput, downloadRecord, hasRole, link, readBase64, refreshCounts, shortId, useKept, useWrite } from '../../core';
import { FileButton, kindWords, Notice, Panel, storedReason, TextArea, WriteButton, WriteState } from '../../ui';
import { checkText, claimWords } from '../audit/claim_words';
import { journalWords } from '../journal/words';
import { Button } from './claim_list';
import { words } from './claim_words';
import { HandOver } from './letters';
import { ListPolicy } from './manual_review';
import { type Claim, checkedReason, type Look } from './model';

const PAPER_MIB_MAX = 16;
const PURPOSE = { purpose: 'HPAYMT' };

export function Papers({ look }: { look: Look }) {
  const write = useWrite();
  const read = (id: string, number: number) =>
    write.run(async (client) => {
      const { content_base64 } = await client.post('/v1/records/{id}/read', { path: { id }, body: PURPOSE });
      if (content_base64 === undefined) throw badInput(words.accessRefused);
      downloadRecord(`${shortId(look.claim)}-${number}`, content_base64);
    });
  return (
    <>
      <div class="row">
        {look.papers.map((id, index) => (
          <WriteButton key={id} class="" write={write} onClick={() => read(id, index + 1)}>
            {words.paper(index + 1)}
          </WriteButton>
        ))}
      </div>
      <WriteState write={write} />
    </>
  );
}

export function Correction({ look }: { look: Look }) {
  const [state, setState] = useState(look.correction);
  const [reason, setReason] = useKept(`correction/${look.claim}/reason`, '');
  const write = useWrite();
  const close = (same_person: boolean) =>
    write.run(async (client) => {
      await client.post('/v1/claims/{id}/close-case', {
        path: { id: look.claim },
        body: { reason: checkedReason(reason), same_person },
      });
      setReason('');
      setState(same_person ? 'same_person' : 'letters_held');
      refreshCounts();
    });
  return (
    <Panel title={kindWords.bill_corrected} padded>
      {state === 'open' ? (
        <>
          <p>{words.correctionAdvice}</p>
          <TextArea label={words.correctionResult} rows={2} value={reason} onChange={setReason} />
          <div class="row desk-buttons">
            <WriteButton write={write} onClick={() => close(true)}>
              {words.samePerson}
            </WriteButton>
            <WriteButton write={write} class="" onClick={() => close(false)}>
              {words.otherPerson}
            </WriteButton>
          </div>
          <WriteState write={write} />
        </>
      ) : (
        <Notice>
          {state === 'same_person' ? words.closedSame : words.closedHeld}{' '}
          <Button class="small" onClick={() => setState('open')}>
            {words.changeAnswer}
          </Button>
        </Notice>
      )}
    </Panel>
  );
}

/** What moves a claim on that waits for its bill or for a paper. */
export function WaitingActions({ claim: { claim: id, state }, reopen }: { claim: Claim; reopen: () => void }) {
  const write = useWrite();
  const upload = useWrite();
  const path = { id };
  const advance = () =>
    write.run(async (client) => {
      if (state === 'filed') {
        const { outcome } = await client.post('/v1/records/{id}/request', { path, body: PURPOSE });
        if (outcome === 'denied') throw badInput(words.accessRefused);
      } else {
        await client.post('/v1/claims/{id}/to-person', { path });
      }
      refreshCounts();
      reopen();
    });
  const add = (file: File) =>
    upload.run(async (client) =>
      client.post('/v1/claims/{id}/supplement', { path, body: { content_base64: await readBase64(file, PAPER_MIB_MAX) } }),
    );
  return (
    <>
      {state === 'opened' && <Notice>{words.programWaits}</Notice>}
      {state === 'filed' && <Notice>{words.noBillYet}</Notice>}
      {['filed', 'opened', 'waiting_paper'].includes(state) && (
        <div class="row">
          {hasRole('claims_adjuster') && (
            <WriteButton write={write} onClick={advance}>
              {state === 'filed' ? words.requestBill : words.takeOver}
            </WriteButton>
          )}
          {state === 'waiting_paper' && hasRole('claims_adjuster', 'data_officer') && (
            <FileButton label={words.addPaper} onFile={add} />
          )}
        </div>
      )}
      <WriteState write={write} />
      <WriteState write={upload} done={words.paperAdded} />
    </>
  );
}

export function OtherActions({ claim, policyNote }: { claim: Claim; policyNote?: string }) {
  const check = useWrite();
  const [note, setNote] = useState(policyNote);
  const isDecided = ['decided', 'paid', 'closed'].includes(claim.state);
  const recompute = () =>
    check.run(async () => {
      const { holds, decisions } = await api.post('/v1/claims/{id}/recompute', { path: { id: claim.claim } });
      if (decisions.length === 0) throw badInput(words.nothingToRecompute);
      const failed = decisions.flatMap(({ checks }) => checks).filter((one) => !one.holds);
      const texts = new Set(failed.map(({ what }) => claimWords.check(false, checkText(what))));
      if (!holds) throw badInput([words.holdsNot, ...texts].join(' '));
    });
  return (
    <>
      {note && <Notice>{words.listed(storedReason(note))}</Notice>}
      <div class="panel padded row desk-other no-print">
        <h2 class="grow">{words.otherActions}</h2>
        {(isDecided || claim.state === 'waiting_paper') && <HandOver claim={claim.claim} label={words.letter} />}
        {isDecided && hasRole('claims_adjuster', 'compliance', 'auditor') && (
          <WriteButton write={check} class="small" onClick={recompute}>
            {words.recompute}
          </WriteButton>
        )}
        {isDecided && hasRole('claims_adjuster') && (
          <a class="button small" href={link('journal', { claim: claim.claim })}>
            {journalWords.title}
          </a>
        )}
        {!note && hasRole('claims_adjuster', 'compliance') && <ListPolicy policy={claim.policy} onListed={setNote} />}
      </div>
      <WriteState write={check} done={words.holds} />
    </>
  );
}
