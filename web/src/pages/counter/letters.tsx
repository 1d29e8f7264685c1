import { useState } from 'preact/hooks';
import { api, config, dayTime, type Load, language, type PostAnswer, useLoad, wordFor } from '../../core';
import { claimStateWords, common, Height, Loaded, Notice, Panel, printOnly, Select, Table } from '../../ui';
import { canReview, canWithdraw, LetterText } from '../person/parts';
import { words as personWords } from '../person/words';
import { LetterSheet } from './documents';
import { TakePaper } from './papers';
import { sendForPerson } from './requests';
import { settleWords } from './settle_words';
import { productOf } from './split';
import { FormAction } from './visit';
import { letterWords, words } from './words';

type Found = PostAnswer<'/v1/letters/query'>;
type Letter = PostAnswer<'/v1/claims/{id}/letter'>;

type Claim = Found['letters'][number];

/** Only the hospital of a stay knows its number, and a void claim may be of a stay that was replaced. */
function StayOf({ claim }: { claim: Claim }) {
  const isHere = claim.reporter_name === config.institution_name && claim.state !== 'void';
  const { data } = useLoad(
    isHere ? () => api.get('/v1/stays/{id}', { path: { id: claim.claim }, query: { amounts: 0 } }) : null,
    [claim.claim],
  );
  return (
    <>
      {[data?.number && `${words.stayNumber} ${data.number}`, claim.reporter_name, dayTime(claim.filed_ms)]
        .filter(Boolean)
        .join(' · ')}
    </>
  );
}

function Actions({ claim, onDone }: { claim: Claim; onDone: (letter?: Letter) => void }) {
  const [written, setWritten] = useState(language.value);
  const path = { id: claim.claim };
  const done = () => onDone();
  const which = (
    <p class="soft">
      {[claim.insurer_name, productOf(claim)].filter(Boolean).join(' · ')} · <StayOf claim={claim} />
    </p>
  );
  return (
    <div class="row">
      {claim.letter !== 'none' && (
        <FormAction
          label={words.handOver}
          confirm={words.confirmHandOver}
          class={claim.letter === 'waits' ? 'main' : ''}
          act={(client, form) => client.post('/v1/claims/{id}/letter', { path, body: { form, language: written } }).then(onDone)}
        >
          {which}
          <Select
            label={words.letterLanguage}
            value={written}
            onChange={setWritten}
            options={[
              ['zh', '中文'],
              ['en', 'English'],
            ]}
          />
        </FormAction>
      )}
      {claim.state === 'waiting_paper' && (
        <TakePaper claim={claim.claim} onDone={done}>
          {which}
        </TakePaper>
      )}
      {canReview(claim) && (
        <FormAction
          label={words.review}
          confirm={words.sendToInsurer}
          act={(client, form) => sendForPerson(client, 'review', claim.claim, form).then(done)}
        >
          {which}
          <p>{personWords.reviewEffect}</p>
        </FormAction>
      )}
      {canWithdraw(claim) && (
        <FormAction
          label={words.withdraw}
          confirm={words.confirmWithdraw(claim.insurer_name)}
          act={(client, form) => sendForPerson(client, 'withdraw', claim.claim, form).then(done)}
        >
          {which}
          <p>{personWords.withdrawEffect}</p>
        </FormAction>
      )}
    </div>
  );
}

export function Letters({ of }: { of: Load<Found> }) {
  const [result, setResult] = useState<{ letter?: Letter }>();
  const onDone = (handed?: Letter) => {
    setResult({ letter: handed });
    of.reload();
  };
  const letter = result?.letter;
  return (
    <>
      {result && (
        <Notice tone="ok">
          {letter ? <Height of={letter.height}>{words.handedOver(letter.height, letter.more)}</Height> : words.done}
        </Notice>
      )}
      <Panel
        title={words.claims}
        aside={
          <button type="button" class="button small" onClick={of.reload}>
            {words.refresh}
          </button>
        }
      >
        <Loaded of={of}>
          {({ letters }) => (
            <Table
              rows={[...letters].sort((a, b) => b.filed_ms - a.filed_ms)}
              rowKey={(row) => row.claim}
              empty={words.noClaims}
              columns={[
                { title: words.insurer, class: 'nowrap', cell: (row) => <b>{row.insurer_name}</b> },
                { title: settleWords.product, cell: productOf },
                { title: words.stayAndFiling, cell: (row) => <StayOf claim={row} /> },
                { title: words.state, class: 'nowrap', cell: (row) => wordFor(claimStateWords, row.state) },
                { title: words.letter, cell: (row) => wordFor(letterWords, row.letter) },
                { title: words.actions, cell: (row) => <Actions claim={row} onDone={onDone} /> },
              ]}
            />
          )}
        </Loaded>
      </Panel>
      {letter && (
        <Panel
          title={words.letter}
          padded
          aside={
            <button type="button" class="button small main" onClick={() => printOnly(<LetterSheet text={letter.letter} />)}>
              {common.print}
            </button>
          }
        >
          <LetterText text={letter.letter} />
        </Panel>
      )}
    </>
  );
}
