import { useState } from 'preact/hooks';
import { badInput, DAY_MS, download, normalized, type PostBody, Problem, shortId, today, useWrite, wordFor } from '../../core';
import { Form, Notice, Select, TextField, WriteButton, WriteState } from '../../ui';
import type { Version } from './data';
import { consentWords, enrolWords as words } from './enrol_words';
import { words as termWords } from './words';

/** As `baolian policy enrol`. */
const CONSENT = { purposes: ['HPAYMT'], classes: ['bill', 'clinical_summary', 'document'], level_max: 3 } satisfies Partial<
  PostBody<'/v1/policies'>
>;

function firstEntry(version: Version) {
  const from = version.from > today() || version.to < today() ? version.from : today();
  const nextYear = new Date(from).setUTCFullYear(Number(from.slice(0, 4)) + 1);
  const to = new Date(nextYear - DAY_MS).toISOString().slice(0, 10);
  return { person: '', code: '', from, to, class: 'adult', premium_source: String(version.premium_sources[0]) };
}

function explainDouble(error: unknown): never {
  throw error instanceof Problem && error.code === 'already_exists' ? badInput(words.enrolledAlready) : error;
}

function Outcome({ person, state }: { person: string; state: string }) {
  if (state === 'prepared') return <Notice tone="warn">{words.prepared(person)}</Notice>;
  if (state === 'confirmed') return <Notice tone="ok">{words.enrolledWithConsent(person)}</Notice>;
  return <Notice tone="warn">{words.enrolledWithout(person, wordFor(consentWords, state))}</Notice>;
}

export function EnrolForm({ product, version, onEnrolled }: { product: string; version: Version; onEnrolled: () => void }) {
  const [entry, setEntry] = useState(() => firstEntry(version));
  const [outcome, setOutcome] = useState({ person: '', state: '' });
  const write = useWrite();
  const field = (name: keyof typeof entry) => ({
    value: entry[name],
    onChange: (value: string) => setEntry((old) => ({ ...old, [name]: value })),
  });
  const isPast = entry.from !== '' && entry.from < today();
  const enrol = () =>
    write.run(async (client) => {
      const person = normalized(entry.person);
      const line = { ...entry, person: { value: person }, code: normalized(entry.code) || undefined };
      const body = { ...CONSENT, product, version: version.version, lines: [line] };
      if (isPast) {
        const file = await client.post('/v1/policies/past', { body }).catch(explainDouble);
        download(`past-cover-${shortId(file.request_id)}.json`, JSON.stringify(file, null, 1));
        setOutcome({ person, state: 'prepared' });
      } else {
        const { lines } = await client.post('/v1/policies', { body }).catch(explainDouble);
        setOutcome({ person, state: lines?.[0]?.state ?? 'not_asked' });
        onEnrolled();
      }
      setEntry((now) => (now.person === entry.person ? { ...now, person: '', code: '' } : now));
    });
  return (
    // A scanner ends the number with Enter, and a policy cannot be taken back. So only the button enrols.
    <Form onSubmit={() => undefined}>
      <TextField label={words.personNumber} {...field('person')} />
      <div class="fields">
        <TextField label={words.from} type="date" min={version.from} max={version.to} {...field('from')} />
        <TextField label={words.to} type="date" min={entry.from} {...field('to')} />
      </div>
      <div class="fields">
        <Select
          label={words.premiumClass}
          {...field('class')}
          options={[
            ['adult', words.adult],
            ['minor', words.minor],
          ]}
        />
        <Select
          label={termWords.premium}
          {...field('premium_source')}
          options={version.premium_sources.map((one) => [one, termWords[one]])}
        />
      </div>
      <TextField label={words.code} hint={words.aboutCode} {...field('code')} />
      <WriteButton write={write} disabled={!(entry.person && entry.from && entry.to)} onClick={enrol}>
        {isPast ? words.prepare : words.enrol}
      </WriteButton>
      {write.state === 'done' ? <Outcome {...outcome} /> : <WriteState write={write} />}
      <p class="small soft">{words.aboutConsent}</p>
    </Form>
  );
}
