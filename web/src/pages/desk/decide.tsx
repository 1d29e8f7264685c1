// The first and the second signature on a decision.

import { useRef, useState } from 'preact/hooks';
import {
  api,
  badInput,
  type Client,
  dayTime,
  inLanguage,
  money,
  session,
  signed,
  useFeed,
  useKept,
  useLoad,
  useWrite,
} from '../../core';
import { Dialog, ErrorNote, Loaded, Notice, Panel, TextArea, WriteButton, WriteState } from '../../ui';
import { Button } from './claim_list';
import { signedWords, words } from './claim_words';
import { correctionWords } from './correction_words';
import { Verdict } from './decisions';
import {
  checkedReason,
  declineConfirms,
  grantOf,
  keptFor,
  type Look,
  NOTHING_SELECTED,
  type Payout,
  replaces,
  type Signable,
  signDecision,
} from './model';
import { More, type TypedEntries, typedOf } from './more';
import { Questions } from './questions';

/** They can arise between two signatures, so each signer confirms them. */
const LATE_DOUBTS = ['possible_death', 'facts_elsewhere'];

/** Stops a signature once for each new set of doubts with these codes. */
function confirmDoubts(
  doubts: { code: string; text_zh: string; text_en: string }[],
  codes: string[],
  shown: { current: string },
) {
  const text = doubts
    .filter((one) => codes.includes(one.code))
    .map((one) => inLanguage([`${one.text_zh}。`, `${one.text_en}. `]))
    .join('');
  if (!text || text === shown.current) return;
  shown.current = text;
  throw badInput(words.signInSpiteOf(text));
}

export type OnSigned = (signed: { outcome: string; payout: Payout }) => void;

/** Has the node compute each selection. All requests name the first one's access, so that they are one look. */
export function useTrial(opened: Look) {
  // Answers and entries refer to the questions and items of one state of the claim.
  const kept = `${keptFor(opened.claim)}${opened.state}/${opened.bill.bill_version}/${opened.decisions.length}/`;
  const [selection, select] = useKept(`${kept}selection`, NOTHING_SELECTED);
  const present = useLoad(() => api.get('/v1/claims/{id}', { path: { id: opened.claim } }), []);
  useFeed((events) => events.some((event) => event.claim === opened.claim) && present.reload());
  const { state, bill_version } = present.data ?? { ...opened, ...opened.bill };
  const isOvertaken = state !== opened.state || bill_version > opened.bill.bill_version;
  const access = useRef(opened.access_height);
  const ask = async (reason?: string) => {
    const answer = await api.post('/v1/claims/{id}/options', {
      path: { id: opened.claim },
      body: { ...selection, reason, access: access.current },
    });
    access.current = answer.access_height;
    return answer;
  };
  const load = useLoad(selection === NOTHING_SELECTED ? null : ask, [selection]);
  const newest = useRef(opened);
  newest.current = load.data ?? newest.current;
  return { look: newest.current, selection, select, load, ask, access, kept, isOvertaken };
}
type Trial = ReturnType<typeof useTrial>;

function signText(look: Look, payout?: Payout) {
  if (!payout) return words.sign;
  if (grantOf(payout) !== payout.payable_fen) return correctionWords.signGrant(money(grantOf(payout)), money(payout.payable_fen));
  if (replaces(payout) && payout.outcome === 'payable' && (payout.ruling?.verdict === 'accept' || !declineConfirms(look)))
    return correctionWords.signWhole(money(payout.payable_fen), signed(payout.difference_fen));
  if (payout.ruling?.verdict === 'accept') return words.signPay(money(payout.payable_fen));
  if (payout.ruling?.verdict === 'ask_paper') return words.signPaper;
  return declineConfirms(look) ? words.signConfirm : words.signDecline;
}

function LetterPreview({ ask }: { ask?: () => Promise<Signable | undefined> }) {
  const [isOpen, setOpen] = useState(false);
  const letter = useLoad(isOpen && ask ? ask : null, []);
  return (
    <>
      <Button disabled={!ask} onClick={() => setOpen(true)}>
        {words.preview}
      </Button>
      {isOpen && (
        <Dialog title={words.preview} onClose={() => setOpen(false)} wide>
          <Loaded of={letter}>{(one) => one && <p class="desk-letter">{inLanguage([one.letter_zh, one.letter_en])}</p>}</Loaded>
        </Dialog>
      )}
    </>
  );
}

function SignNote({ look: { selected, review_requested, person_above_fen } }: { look: Look }) {
  if (!selected) return <p class="small soft">{words.answerAll}</p>;
  return (
    <>
      {selected.ruling?.verdict === 'accept' && grantOf(selected) === 0 && <Notice tone="warn">{words.paysNothing}</Notice>}
      {selected.persons_needed > 1 && (
        <p class="small soft">{review_requested ? words.twoReview : words.twoAbove(money(person_above_fen ?? 0))}</p>
      )}
    </>
  );
}

const ofColleagues = (look: Look) => look.proposals.filter((one) => one.signed_by.some((id) => id !== session.value?.member));

/** A verdict that needs one signature takes effect over whatever is signed already. */
function Overruled({ look, selected }: { look: Look; selected?: Signable }) {
  if (selected?.persons_needed !== 1) return null;
  return (
    <>
      {ofColleagues(look).map(({ payable_fen: fen }) => (
        <Notice tone="warn">
          <b>{fen ? words.colleaguePays(money(fen)) : words.colleagueDiffers}</b>
          {selected.outcome === 'payable' ? words.replacesFinally : words.replacesByPaper}
        </Notice>
      ))}
    </>
  );
}

export function Decide({ trial, onSigned }: { trial: Trial; onSigned: OnSigned }) {
  const { look, selection, select, load } = trial;
  const [reason, setReason] = useKept(`${keptFor(look.claim)}reason`, '');
  const [typedMore, setTypedMore] = useKept<TypedEntries | null>(`${trial.kept}more`, null);
  const [showsMore, setShowsMore] = useState(false);
  const write = useWrite();
  const selected = load.loading || load.error ? undefined : load.data?.selected;
  const entered = selection.item_classes.length + selection.refused_items.length + selection.expenses.length;
  const shownDoubts = useRef('');
  const sign = async (client: Client) => {
    if (!selected?.ruling) return;
    const ruling = { ...selected.ruling, reason: checkedReason(reason) };
    if (selected.persons_needed === 1 && ofColleagues(await trial.ask()).length > ofColleagues(look).length) {
      load.reload();
      throw badInput(words.signedMeanwhile);
    }
    const proposal = await api.post('/v1/claims/{id}/proposal', {
      path: { id: look.claim },
      body: { ...ruling, access: trial.access.current },
    });
    trial.access.current = proposal.access_height;
    if (proposal.payable_fen !== selected.payable_fen || proposal.granted_fen !== selected.granted_fen) {
      load.reload();
      throw badInput(words.sumChanged);
    }
    confirmDoubts(
      proposal.doubts,
      ['earlier_ruling', 'refusal_after_payer', 'class_overridden', 'fact_overridden', ...LATE_DOUBTS],
      shownDoubts,
    );
    onSigned({ outcome: await signDecision(client, look, proposal, selected), payout: { ...selected, ruling } });
  };
  // "Try again" would sign what was selected before the change.
  const changing =
    <T,>(set: (value: T) => void) =>
    (value: T) => {
      write.reset();
      set(value);
    };
  return (
    <fieldset class="panel" disabled={write.busy || trial.isOvertaken}>
      <Questions look={look} selection={selection} select={changing(select)} />
      <div class="padded stack">
        {entered > 0 && <Notice>{words.entered(entered)}</Notice>}
        {typedMore && !showsMore && <Notice tone="warn">{words.notComputed}</Notice>}
        <ErrorNote error={load.error} retry={load.reload} />
        <TextArea
          label={selection.verdict === 'ask_paper' ? words.whichPaper : words.reason}
          rows={2}
          value={reason}
          onChange={changing(setReason)}
        />
        <Overruled look={look} selected={selected} />
        <div class="row desk-buttons">
          <WriteButton write={write} disabled={!selected} onClick={() => write.run(sign)}>
            {signText(look, selected)}
          </WriteButton>
          <LetterPreview ask={selected && (async () => (await trial.ask(reason.trim() || undefined)).selected)} />
          {look.verdicts.includes('accept') && <Button onClick={() => setShowsMore(true)}>{words.more}</Button>}
        </div>
        <WriteState write={write} />
        <SignNote look={look} />
      </div>
      {showsMore && (
        <More
          look={look}
          typed={typedMore ?? typedOf(selection)}
          onType={setTypedMore}
          onEnter={(entries) => {
            setTypedMore(null);
            changing(select)({ ...selection, ...entries });
          }}
          onClose={() => setShowsMore(false)}
        />
      )}
    </fieldset>
  );
}

type Proposal = Look['proposals'][number];

export function proposalWork({ signed_by, persons_needed }: Proposal) {
  if (signed_by.length >= persons_needed) return 'waits_for_hospital';
  return signed_by.includes(session.value?.member ?? '') ? 'waits_for_colleague' : 'second_signature';
}

export function SignedProposal({
  trial,
  proposal,
  onSigned,
  onDiffer,
}: {
  trial: Trial;
  proposal: Proposal;
  onSigned: OnSigned;
  onDiffer: () => void;
}) {
  const { look } = trial;
  const write = useWrite();
  const work = proposalWork(proposal);
  const maySign = look.verdicts.length > 0 && (write.busy || !trial.isOvertaken);
  const shownDoubts = useRef('');
  const sign = async (client: Client) => {
    const body = { content_hash: proposal.content_hash, access: trial.access.current };
    const prepared = await api.post('/v1/claims/{id}/proposal', { path: { id: look.claim }, body });
    confirmDoubts(prepared.doubts, LATE_DOUBTS, shownDoubts);
    onSigned({ outcome: await signDecision(client, look, prepared, proposal), payout: proposal });
  };
  return (
    <Panel
      title={proposal.signed_by.includes(session.value?.member ?? '') ? words.youSigned : words.colleagueSigned}
      aside={[...proposal.signer_names, proposal.signed_ms && dayTime(proposal.signed_ms)].filter(Boolean).join(' · ')}
      padded
    >
      <Verdict look={look} payout={proposal} />
      {work !== 'second_signature' && (
        <Notice>{work === 'waits_for_hospital' ? signedWords.signed : signedWords.another_person_must_sign}</Notice>
      )}
      <div class="row desk-buttons">
        {maySign && work === 'second_signature' && (
          <WriteButton write={write} onClick={() => write.run(sign)}>
            {signText(look, proposal)}
          </WriteButton>
        )}
        <LetterPreview ask={async () => proposal} />
        {maySign && (
          <Button disabled={write.busy} onClick={onDiffer}>
            {words.differently}
          </Button>
        )}
      </div>
      <WriteState write={write} />
    </Panel>
  );
}
