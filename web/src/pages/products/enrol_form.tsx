import { useState } from 'preact/hooks';
import {
  badInput,
  type Client,
  DAY_MS,
  download,
  normalized,
  type PostBody,
  Problem,
  shortId,
  today,
  useKept,
  useLoad,
  useWrite,
  wordFor,
} from '../../core';
import { Notice, PersonField, Select, TextField, WriteButton, WriteState } from '../../ui';
import { nameOf, termsOf, type Version } from './data';
import { consentWords, enrolWords as words } from './enrol_words';
import { words as termWords } from './words';

/** As `baolian policy enrol`. */
const CONSENT = { purposes: ['HPAYMT'], classes: ['bill', 'clinical_summary', 'document'], level_max: 3 } satisfies Partial<
  PostBody<'/v1/policies'>
>;

export function endOfYearFrom(from: string) {
  const nextYear = new Date(from).setUTCFullYear(Number(from.slice(0, 4)) + 1);
  return from.length === 10 ? new Date(nextYear - DAY_MS).toISOString().slice(0, 10) : '';
}

export const firstDayOf = (version: Version) => (version.from > today() || version.to < today() ? version.from : today());

function firstEntry(version: Version) {
  const from = firstDayOf(version);
  return {
    person: '',
    code: '',
    from,
    to: endOfYearFrom(from),
    class: '',
    guardian: '',
    payer: '',
    birth: '',
    family: '',
    premium_source: String(version.premium_sources[0]),
  };
}

const filled = (typed: string) => normalized(typed) || undefined;

async function prepare(client: Client, body: PostBody<'/v1/policies/past'>) {
  const file = await client.post('/v1/policies/past', { body });
  download(`past-cover-${shortId(file.request_id)}.json`, JSON.stringify(file, null, 1));
  return 'prepared';
}

async function enrolNow(client: Client, body: PostBody<'/v1/policies'>): Promise<string> {
  const { lines } = await client.post('/v1/policies', { body });
  return lines?.[0]?.state ?? 'not_asked';
}

function explainDouble(error: unknown): never {
  throw error instanceof Problem && error.code === 'already_exists' ? badInput(words.enrolledAlready) : error;
}

function Outcome({ person, state }: { person: string; state: string }) {
  if (state === 'prepared') return <Notice tone="warn">{words.prepared(person)}</Notice>;
  if (state === 'confirmed') return <Notice tone="ok">{words.enrolledWithConsent(person)}</Notice>;
  return <Notice tone="warn">{words.enrolledWithout(person, wordFor(consentWords, state))}</Notice>;
}

/** Only the button enrols: a scanner ends the number with Enter, and a policy cannot be taken back. */
export function EnrolForm({ product, version, onEnrolled }: { product: string; version: Version; onEnrolled: () => void }) {
  const [entry, setEntry] = useKept(`enrol/${product}/${version.version}/entry`, firstEntry(version));
  const [outcome, setOutcome] = useState({ person: '', state: '' });
  const [consentTo, setConsentTo] = useKept(`enrol/${product}/${version.version}/consent`, '');
  const write = useWrite();
  const field = (name: keyof typeof entry) => ({
    value: entry[name],
    onChange: (value: string) => setEntry((old) => ({ ...old, [name]: value })),
  });
  const setFrom = (from: string) =>
    setEntry((old) => ({ ...old, from, to: old.to === endOfYearFrom(old.from) ? endOfYearFrom(from) : old.to }));
  const terms = useLoad(() => termsOf(product, version.version), []);
  const needsPayer = entry.premium_source === 'lineal_account';
  const lacksBirth = /^[a-z]/i.test(normalized(entry.person));
  const hasFamilies = terms.data?.values.groups.some(({ scope }) => scope === 'family');
  const isPast = entry.from !== '' && entry.from < today();
  const enrol = () =>
    write.run(async (client) => {
      const person = normalized(entry.person);
      const line = {
        ...entry,
        person: { value: person },
        code: filled(entry.code),
        birth: lacksBirth ? filled(entry.birth) : undefined,
        class: filled(entry.class),
        guardian: filled(entry.guardian),
        payer: needsPayer ? filled(entry.payer) : undefined,
      };
      const body = {
        ...CONSENT,
        product,
        version: version.version,
        consent_to: consentTo || undefined,
        lines: [line],
      };
      setOutcome({ person, state: await (isPast ? prepare : enrolNow)(client, body).catch(explainDouble) });
      if (!isPast) onEnrolled();
      setEntry((now) =>
        now.person === entry.person ? { ...now, person: '', code: '', guardian: '', payer: '', birth: '', family: '' } : now,
      );
    });
  return (
    <>
      <div class="fields">
        <PersonField label={words.personNumber} {...field('person')} />
      </div>
      {(lacksBirth || hasFamilies) && (
        <div class="fields">
          {lacksBirth && <TextField label={words.birth} type="date" {...field('birth')} />}
          {hasFamilies && <TextField label={words.family} {...field('family')} />}
        </div>
      )}
      <div class="fields">
        <TextField label={words.from} type="date" min={version.from} max={version.to} value={entry.from} onChange={setFrom} />
        <TextField label={words.to} type="date" min={entry.from} {...field('to')} />
      </div>
      <div class="fields">
        <Select
          label={termWords.premiumClass}
          {...field('class')}
          options={[['', words.byAge], ...(terms.data?.classes ?? []).map(({ id, name }) => [String(id), nameOf(name)] as const)]}
        />
        <Select
          label={termWords.premium}
          {...field('premium_source')}
          options={version.premium_sources.map((one) => [one, termWords[one]])}
        />
      </div>
      <div class="fields">
        <TextField label={words.guardian} {...field('guardian')} />
        {needsPayer && <TextField label={words.payer} {...field('payer')} />}
      </div>
      <div class="fields">
        <TextField label={words.code} {...field('code')} />
        <TextField label={words.consentTo} type="date" min={today()} value={consentTo} onChange={setConsentTo} />
      </div>
      <WriteButton write={write} disabled={!(entry.person && entry.from && entry.to)} onClick={enrol}>
        {isPast ? words.prepare : words.enrol}
      </WriteButton>
      {write.state === 'done' ? <Outcome {...outcome} /> : <WriteState write={write} />}
      <p class="small soft">{words.aboutConsent}</p>
    </>
  );
}
