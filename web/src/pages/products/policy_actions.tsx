// What an insurer does to a policy after its enrolment.

import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import {
  api,
  type Client,
  currency,
  forget,
  hasRole,
  normalized,
  type PostAnswer,
  parseAmount,
  randomHex,
  shortId,
  today,
  useKept,
  useLoad,
  useWrite,
} from '../../core';
import { Checkbox, Dialog, Loaded, Notice, Select, TextField, WriteButton, WriteState } from '../../ui';
import { nameOf, type Terms, termsOf } from './data';
import { designWords } from './design_words';
import { carriedOut, saveForOfficer } from './policy_approval';
import { endWords, policyWords as words } from './policy_words';
import { words as termWords } from './words';

type Policy = {
  policy: string;
  state: string;
  product: string;
  product_version: number;
  from: string;
  to: string;
  premium_source?: string;
  consent?: string;
};
type Props = { policy: Policy };

const keptFor = ({ policy }: Policy, form: string) => `policy/${policy}/${form}/`;

export const mayChange = () => hasRole('data_officer');

/** A form that writes once. Its task returns what the page then says. */
function Change({
  label,
  kept,
  isReady = true,
  task,
  children,
}: {
  label: string;
  /** Names what is typed into the form. */
  kept?: string;
  isReady?: boolean;
  task: (client: Client) => Promise<() => string>;
  children: ComponentChildren;
}) {
  const [outcome, setOutcome] = useState<{ text: () => string }>();
  const write = useWrite();
  const change = async (client: Client) => {
    setOutcome({ text: await task(client) });
    if (kept) forget(kept);
  };
  if (outcome) return <Notice tone="ok">{outcome.text()}</Notice>;
  return (
    <fieldset class="stack" disabled={write.busy}>
      {children}
      <WriteButton write={write} disabled={!isReady} onClick={() => write.run(change)}>
        {label}
      </WriteButton>
      <WriteState write={write} />
    </fieldset>
  );
}

function Received({ policy: { policy, from } }: Props) {
  const task = async (client: Client) => {
    carriedOut(await client.post('/v1/policies/received', { body: { lines: [{ policy }] } }));
    return () => words.premiumRecorded;
  };
  return (
    <Change label={words.recordPremium} task={task}>
      <p>{from < today() ? words.coverFromTomorrow : words.coverFrom(from)}</p>
    </Change>
  );
}

type Reason = keyof typeof endWords;

function reasonsFor({ state, premium_source, consent }: Policy): Reason[] {
  if (state === 'pending') return ['unpaid', 'request', 'death'];
  const reasons: (Reason | false)[] = [
    premium_source === 'policyholder' && 'left',
    'request',
    'death',
    consent !== 'confirmed' && 'no_consent',
    'alive',
  ];
  return reasons.filter((one) => one !== false);
}

function endedText(answer: PostAnswer<'/v1/policies/end'>) {
  const { for_officer, unchanged, claims_after_end: claims = [], remaining_policies: others = [] } = answer;
  if (for_officer) return saveForOfficer(for_officer);
  if (unchanged) return () => words.endedBefore;
  return () =>
    words.ended +
    (claims.length ? words.claimsAfterEnd(claims.map(shortId).join(', ')) : '') +
    (others.length ? words.remaining(others.map(shortId).join(', ')) : '');
}

/** A search by person does not tell who pays. The policy is opened only if the terms leave it in doubt, since that is recorded. */
async function withPremiumSource(policy: Policy) {
  const terms = await termsOf(policy.product, policy.product_version);
  const isOfGroup = isGroupProduct(terms);
  const isInDoubt = !policy.premium_source && !isOfGroup && (terms?.values.premium_sources.includes('policyholder') ?? true);
  const { premium_source } = isInDoubt ? await api.get('/v1/policies/{id}', { path: { id: policy.policy } }) : policy;
  return { isOfGroup, policy: { ...policy, premium_source: isOfGroup ? 'policyholder' : premium_source } };
}

function End({ policy }: Props) {
  return <Loaded of={useLoad(() => withPremiumSource(policy), [])}>{(known) => <EndForm {...known} />}</Loaded>;
}

/** If a policyholder pays for everyone, no officer approves that a person has left. */
const isGroupProduct = (terms?: Terms | null) => terms?.values.premium_sources.join() === 'policyholder';

function EndForm({ policy, isOfGroup }: Props & { isOfGroup: boolean }) {
  const reasons = reasonsFor(policy);
  const kept = keptFor(policy, `end/${reasons.join()}`);
  const [reason, setReason] = useKept(`${kept}reason`, reasons[0] as Reason);
  const [lastDay, setLastDay] = useKept(`${kept}day`, today());
  const [form, setForm] = useKept(`${kept}form`, '');
  const [code, setCode] = useKept(`${kept}code`, '');
  const isAlive = reason === 'alive';
  const hasDay = !isAlive && reason !== 'unpaid' && reason !== 'no_consent';
  const byCode = reason === 'request' && normalized(code) !== '';
  const byOfficer = isAlive || reason === 'death' || (reason === 'request' && !byCode) || (reason === 'left' && !isOfGroup);
  const task = async (client: Client) => {
    const evidence = byOfficer
      ? { form: form.trim(), officer_signs: reason !== 'death' || undefined }
      : { code: byCode ? normalized(code) : undefined };
    const body = { reason, last_day: hasDay ? lastDay : undefined, lines: [{ policy: policy.policy }], ...evidence };
    const answer = carriedOut(await client.post('/v1/policies/end', { body }));
    return isAlive && !answer.for_officer ? () => words.noDeath : endedText(answer);
  };
  const neverBegan = !hasDay || lastDay < policy.from;
  const ends = neverBegan ? words.cancelPolicy : words.endOn(lastDay);
  return (
    <Change
      label={byOfficer ? words.saveForBureau : ends}
      kept={kept}
      isReady={Boolean((!hasDay || lastDay) && (!byOfficer || form.trim()))}
      task={task}
    >
      <Select label={words.why} value={reason} onChange={setReason} options={reasons.map((one) => [one, endWords[one]])} />
      {hasDay && (
        <TextField
          label={reason === 'death' ? words.dayOfDeath : words.lastDay}
          type="date"
          {...(reason === 'death' ? { max: today() } : { min: today(), max: policy.to })}
          value={lastDay}
          onChange={setLastDay}
        />
      )}
      {reason === 'request' && <TextField label={words.endCode} hint={words.aboutEndCode} value={code} onChange={setCode} />}
      {byOfficer && <TextField label={reason === 'death' ? words.certificate : words.form} value={form} onChange={setForm} />}
      <p class="small soft">{isAlive ? words.aboutAlive : neverBegan ? words.aboutCancelling : words.aboutEnding}</p>
    </Change>
  );
}

function Payee({ policy }: Props) {
  const kept = keptFor(policy, 'payee');
  const [person, setPerson] = useKept(`${kept}person`, '');
  const [form, setForm] = useKept(`${kept}form`, '');
  const task = async (client: Client) => {
    const body = { person: { value: normalized(person) }, form: form.trim() || undefined };
    const { state, payee } = await client.post('/v1/policies/{id}/payee', { path: { id: policy.policy }, body });
    return () => (state === 'set' ? words.payeeSet : words.payeeProposed)(payee);
  };
  return (
    <Change label={words.setPayee} kept={kept} isReady={person.trim() !== ''} task={task}>
      <TextField label={words.payeeNumber} value={person} onChange={setPerson} />
      {hasRole('data_officer') && <TextField label={words.form} hint={words.formOfFirst} value={form} onChange={setForm} />}
      <p class="small soft">{words.aboutPayee}</p>
    </Change>
  );
}

function BalanceForm({ policy, terms }: Props & { terms: Terms }) {
  const kept = keptFor(policy, 'balances');
  const [typed, setTyped] = useKept<Record<string, string>>(kept, {});
  const fenOf = (key: string) => (typed[key]?.trim() ? parseAmount(typed[key]) : 0);
  const field = (key: string) => ({
    value: typed[key] ?? '',
    onChange: (text: string) => setTyped({ ...typed, [key]: text }),
    error: fenOf(key) === null && designWords.badAmount,
  });
  const hasOwnTiers = (id: number) =>
    terms.classes.some((one) => one.pre_existing_curves.some((curve) => curve.liability === id));
  const sums = terms.values.liabilities
    .map(({ id }) => ({
      liability: id,
      expense_fen: fenOf(`${id}e`) ?? 0,
      pre_existing_fen: fenOf(`${id}x`) || undefined,
      paid_fen: fenOf(`${id}p`) ?? 0,
    }))
    .filter((one) => one.expense_fen || one.paid_fen);
  const task = async (client: Client) => {
    const { for_officer } = carriedOut(
      await client.post('/v1/policies/balances', { body: { lines: [{ policy: policy.policy, sums }] } }),
    );
    return for_officer ? saveForOfficer(for_officer) : () => words.balancesExist;
  };
  return (
    <Change
      label={words.saveForBureau}
      kept={kept}
      isReady={sums.length > 0 && Object.keys(typed).every((key) => fenOf(key) !== null)}
      task={task}
    >
      <p class="small soft">{words.aboutBalances(currency())}</p>
      {terms.values.liabilities.map(({ id, name }) => (
        <fieldset>
          <legend class="strong">{nameOf(name)}</legend>
          <div class="fields">
            <TextField label={words.expenseSoFar} inputMode="decimal" {...field(`${id}e`)} />
            {hasOwnTiers(id) && <TextField label={words.preExistingSoFar} inputMode="decimal" {...field(`${id}x`)} />}
            <TextField label={words.paidSoFar} inputMode="decimal" {...field(`${id}p`)} />
          </div>
        </fieldset>
      ))}
    </Change>
  );
}

function Balances({ policy }: Props) {
  const terms = useLoad(() => termsOf(policy.product, policy.product_version), []);
  return (
    <Loaded of={terms}>{(data) => (data ? <BalanceForm policy={policy} terms={data} /> : termWords.aboutWithoutTerms)}</Loaded>
  );
}

function ClassForm({ policy, terms }: Props & { terms: Terms }) {
  const hasEnded = policy.state === 'ended';
  const firstDay = new Date(Date.parse(hasEnded ? policy.to : today()) + 86_400_000).toISOString().slice(0, 10);
  const kept = keptFor(policy, 'class');
  const [chosen, setChosen] = useKept(`${kept}class`, '');
  const [from, setFrom] = useKept(`${kept}from`, firstDay);
  const [code, setCode] = useKept(`${kept}code`, '');
  const [form, setForm] = useKept(`${kept}form`, '');
  const [consentCode, setConsentCode] = useKept(`${kept}consent`, '');
  const [hasNoCode, setNoCode] = useKept(`${kept}noCode`, false);
  const needsEvidence = !hasEnded && !isGroupProduct(terms);
  const byOfficer = needsEvidence && !normalized(code);
  const task = async (client: Client) => {
    const evidence = byOfficer ? { form: form.trim() } : { code: normalized(code), consent_code: normalized(consentCode) };
    const body = { policy: policy.policy, class: chosen, from, without_consent_code: hasNoCode, ...evidence };
    const answer = await client.post('/v1/policies/change-class', { body });
    if (answer.for_officer) return saveForOfficer(answer.for_officer);
    return () =>
      (answer.has_consent ? words.classChanged : words.classNeedsConsent)(shortId(answer.policy ?? '')) +
      (answer.has_other_number ? words.addNumberAgain : '');
  };
  const hasEvidence = byOfficer ? form.trim() && hasNoCode : consentCode.trim() || hasNoCode;
  return (
    <Change
      label={byOfficer ? words.saveForBureau : words.changeClass}
      kept={kept}
      isReady={Boolean(chosen && from && hasEvidence)}
      task={task}
    >
      <Select
        label={termWords.premiumClass}
        value={chosen}
        onChange={setChosen}
        options={[['', '—'], ...terms.classes.map(({ id, name }) => [String(id), nameOf(name)] as const)]}
      />
      <TextField label={words.classFrom} type="date" min={firstDay} value={from} onChange={setFrom} />
      {needsEvidence && <TextField label={words.endCode} hint={words.aboutEndCode} value={code} onChange={setCode} />}
      {byOfficer && <TextField label={words.form} value={form} onChange={setForm} />}
      {!byOfficer && <TextField label={words.consentCode} value={consentCode} onChange={setConsentCode} />}
      <Checkbox label={words.withoutConsentCode} value={hasNoCode} onChange={setNoCode} />
      <p class="small soft">{words.aboutClass}</p>
    </Change>
  );
}

function ChangeClass({ policy }: Props) {
  const terms = useLoad(() => termsOf(policy.product, policy.product_version), []);
  return (
    <Loaded of={terms}>{(data) => (data ? <ClassForm policy={policy} terms={data} /> : termWords.aboutWithoutTerms)}</Loaded>
  );
}

const FORMS = { received: Received, end: End, changeClass: ChangeClass, payee: Payee, balances: Balances };
type Action = keyof typeof FORMS;

function actionsFor({ state, to }: Policy): Action[] {
  if (!mayChange()) return state === 'active' || state === 'ended' ? ['payee'] : [];
  if (state === 'pending') return ['received', 'end'];
  if (state === 'active') return to < today() ? ['end', 'payee'] : ['end', 'changeClass', 'payee', 'balances'];
  // An interrupted change of class leaves an ended policy, and can be completed there.
  return state === 'ended' ? ['end', 'changeClass', 'payee'] : [];
}

/** `onChanged` is called when a dialog closes, so that its outcome stays readable until then. */
export function PolicyActions({ policy, look = '', onChanged }: Props & { look?: string; onChanged: () => void }) {
  const [action, setAction] = useState<Action>();
  const Chosen = action && FORMS[action];
  const close = () => {
    setAction(undefined);
    onChanged();
  };
  return (
    <>
      {actionsFor(policy).map((one) => (
        <button type="button" class={`button ${look}`} onClick={() => setAction(one)}>
          {words[one]}
        </button>
      ))}
      {Chosen && (
        <Dialog title={`${words[action]} · ${shortId(policy.policy)}`} onClose={close}>
          <Chosen policy={policy} />
        </Dialog>
      )}
    </>
  );
}

export function EndUnpaid({ product, onChanged }: { product: string; onChanged: () => void }) {
  const [isOpen, setOpen] = useState(false);
  const task = async (client: Client) => {
    let ended = 0;
    let after: string | null | undefined;
    while (after !== null) {
      const body = { request_id: randomHex(16), reason: 'unpaid' as const, all: true, product: product || undefined, after };
      const page = await client.post('/v1/policies/end', { body });
      ended += page.policies.length;
      after = page.next ?? null;
    }
    onChanged();
    return () => words.cancelled(ended);
  };
  return (
    <>
      <button type="button" class="button" onClick={() => setOpen(true)}>
        {words.endUnpaid}
      </button>
      {isOpen && (
        <Dialog title={words.endUnpaid} onClose={() => setOpen(false)}>
          <Change label={words.cancelThese} task={task}>
            <p>{words.aboutUnpaid}</p>
          </Change>
        </Dialog>
      )}
    </>
  );
}
