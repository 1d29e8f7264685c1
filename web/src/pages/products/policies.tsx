import { useState } from 'preact/hooks';
import {
  api,
  type GetAnswer,
  hasRole,
  link,
  listed,
  money,
  normalized,
  type PostAnswer,
  type Problem,
  useKept,
  useLoad,
  useWrite,
  wordFor,
} from '../../core';
import {
  Facts,
  Form,
  factWords,
  Head,
  Height,
  Id,
  Loaded,
  Notice,
  Panel,
  SearchField,
  TextField,
  WriteButton,
  WriteState,
} from '../../ui';
import { FoundClaims } from '../desk/claim_list';
import { correctionWords } from '../desk/correction_words';
import { listWords } from '../desk/list_words';
import { Recompute } from '../desk/overpayments';
import { AddNumber } from './add_number';
import { GRANTED_BIT, LIABILITY_BIT, mayWrite, nameOf, PRE_EXISTING_BIT } from './data';
import { consentAdvice, consentWords, isFinal, sumTitle, enrolWords as words } from './enrol_words';
import { mayChange, PolicyActions } from './policy_actions';
import { SendChanges } from './policy_approval';
import { PolicyList, PolicyState, PolicyTable } from './policy_list';
import { words as termWords } from './words';

type Policy = PostAnswer<'/v1/policies/query'>['policies'][number];

function totalRows({ year, paid_fen: paid, unpaid_fen: unpaid }: GetAnswer<'/v1/policies/{id}'>, limit?: number) {
  if (!year)
    return [
      [words.paid, paid != null && <b>{money(paid)}</b>],
      [factWords.unpaid, Boolean(unpaid) && money(unpaid ?? 0)],
    ] as const;
  const used = year.limit_used_fen;
  return [
    [correctionWords.yearPolicies, year.policies.length > 1 && year.policies.length],
    [words.relatives, year.family?.length],
    [correctionWords.granted, money(year.granted_fen)],
    [correctionWords.paid, <b>{money(year.paid_fen)}</b>],
    [factWords.unpaid, year.unpaid_fen > 0 && money(year.unpaid_fen)],
    [correctionWords.setOff, year.set_off_fen > 0 && money(year.set_off_fen)],
    [correctionWords.overpaid, year.overpayment_fen > 0 && <b class="warn">{money(year.overpayment_fen)}</b>],
    [words.limitLeft, limit != null && used != null && money(Math.max(limit - used, 0))],
  ] as const;
}

function Sums({ policy }: { policy: Policy }) {
  const loaded = useLoad(async () => {
    const { terms } = await api.get('/v1/products/{id}', {
      path: { id: policy.product },
      query: { version: policy.product_version },
    });
    return { values: terms?.values, sums: await api.get('/v1/policies/{id}', { path: { id: policy.policy } }) };
  }, []);
  const titleOf = (id: number) => {
    const isPayout = id & LIABILITY_BIT;
    const meant =
      loaded.data?.values?.liabilities.filter(
        (one) => (isPayout ? one.id + LIABILITY_BIT : one.group + (id & (GRANTED_BIT | PRE_EXISTING_BIT))) === id,
      ) ?? [];
    return sumTitle(id, listed(meant.map(({ name }) => nameOf(name))));
  };
  return (
    <Loaded of={loaded}>
      {({ values, sums }) =>
        sums.outcome === 'denied' ? (
          <Notice tone="bad">{words.sumsRefused(sums.code ?? '')}</Notice>
        ) : (
          <>
            <Facts
              rows={[
                ...totalRows(sums, values?.total_limit),
                ...(sums.accumulators ?? []).map(({ id, amount_fen }) => [titleOf(id), money(amount_fen)] as const),
              ]}
            />
            {sums.access_height != null && (
              <p class="small soft">
                <Height of={sums.access_height}>{words.recordedIn(sums.access_height)}</Height>
              </p>
            )}
          </>
        )
      }
    </Loaded>
  );
}

function Confirm({ policy, person, onAnswer }: { policy: string; person: string; onAnswer: (state: string) => void }) {
  const [code, setCode] = useState('');
  const write = useWrite();
  const ask = () =>
    write.run(async (client) => {
      const codes = normalized(code) ? [{ person: { value: person }, code: normalized(code) }] : [];
      const { lines } = await client.post('/v1/policies/confirm', { body: { policies: [policy], codes } });
      onAnswer(lines[0]?.state ?? 'not_answered');
    });
  return (
    <>
      <Form class="fields" onSubmit={ask}>
        <TextField label={words.code} value={code} onChange={setCode} />
        <WriteButton write={write}>{words.askAgain}</WriteButton>
      </Form>
      {write.state === 'done' ? <Notice tone="warn">{words.stillOpen}</Notice> : <WriteState write={write} />}
    </>
  );
}

function PolicyCard({ policy, person, onChanged }: { policy: Policy; person: string; onChanged: () => void }) {
  const [consent, setConsent] = useState(policy.consent);
  const [showsSums, setShowsSums] = useState(false);
  return (
    <Panel title={nameOf(policy.product_name)} aside={<PolicyState of={policy} />} padded>
      <Facts
        rows={[
          [words.policy, <Id of={policy.policy} />],
          [
            termWords.terms,
            <a href={link(`products/${policy.product}`, { version: policy.product_version })}>
              {termWords.versionNumber(policy.product_version)}
            </a>,
          ],
          [words.cover, `${policy.from} – ${policy.to}`],
          [words.consent, <span class={consent === 'confirmed' ? 'ok' : 'warn'}>{wordFor(consentWords, consent)}</span>],
          [words.manualReview, policy.manual_review && words.allClaims],
        ]}
      />
      {consent !== 'confirmed' && isFinal(consent) && <p class="small soft">{consentAdvice(consent)}</p>}
      {mayWrite() && !isFinal(consent) && <Confirm policy={policy.policy} person={person} onAnswer={setConsent} />}
      {showsSums && <Sums policy={policy} />}
      <div class="row">
        {!showsSums && (
          <button type="button" class="button" onClick={() => setShowsSums(true)}>
            {words.showSums}
          </button>
        )}
        {hasRole('claims_adjuster', 'compliance') && (
          <a class="button" href={link('manual-review', { policy: policy.policy })}>
            {words.manualReview}
          </a>
        )}
        <Recompute policy={policy.policy} />
        <PolicyActions policy={policy} onChanged={onChanged} />
      </div>
    </Panel>
  );
}

/** Null if the text is no person's number. The node refuses it before it records a question. */
const policiesOf = (person: { value: string }) =>
  api
    .post('/v1/policies/query', { body: { person } })
    .catch((error: Problem) => (error.status === 400 ? null : Promise.reject(error)));

/** The policies whose id is this one, or begins with these eight digits. */
async function policiesNumbered(digits: string) {
  const { ids } = await api.get('/v1/ids', { query: { kinds: 'policy', digits } });
  return Promise.all(ids.map((id) => api.get('/v1/policies/{id}', { path: { id } })));
}

function NumberedPolicies({ text, round }: { text: string; round: number }) {
  // The number goes into an address, so it must not have the length of an ID number.
  const isNumber = /^([0-9a-f]{8}|[0-9a-f]{64})$/i.test(text);
  const rows = useLoad(isNumber ? () => policiesNumbered(text.toLowerCase()) : null, [text, round]);
  if (!isNumber || rows.data?.length === 0) return null;
  return (
    <Panel title={words.policy}>
      <PolicyTable rows={rows} />
    </Panel>
  );
}

export function Policies() {
  const [person, setPerson] = useKept('search/policies', { value: '' });
  const [round, setRound] = useState(0);
  const found = useLoad(person.value ? () => policiesOf(person) : null, [person, round]);
  const height = found.data?.access_height;
  return (
    <div class="products stack">
      <Head
        title={words.policies}
        note={found.data && (height ? <Height of={height}>{words.recordedIn(height)}</Height> : words.recordedHere)}
      >
        {mayWrite() && Boolean(found.data?.policies.length) && <AddNumber person={person.value} />}
        <SearchField label={listWords.search} value={person.value} onSearch={(value) => setPerson({ value })} />
      </Head>
      {mayChange() && <SendChanges onChanged={() => setRound((before) => before + 1)} />}
      {!person.value && <PolicyList round={round} />}
      <Loaded of={found}>
        {(answer) =>
          answer?.policies.length ? (
            <div class="policies">
              {answer.policies.map((policy) => (
                <PolicyCard key={policy.policy} policy={policy} person={person.value} onChanged={found.reload} />
              ))}
            </div>
          ) : (
            <>
              <NumberedPolicies text={person.value} round={round} />
              <Panel>
                <FoundClaims text={person.value} empty={answer ? words.noPolicies : undefined} />
              </Panel>
            </>
          )
        }
      </Loaded>
    </div>
  );
}
