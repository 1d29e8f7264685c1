// Who accessed data about a person.

import { useState } from 'preact/hooks';
import { type Client, isKind, normalized, type PostBody, type Problem, useKept, useWrite } from '../../core';
import {
  Head,
  hasWrongCheckDigit,
  idNumberWords,
  Loading,
  Notice,
  notFoundText,
  PersonField,
  TextField,
  WriteButton,
  WriteState,
} from '../../ui';
import { AccessAnswer } from './access_answer';
import type { PersonAnswer } from './access_words';
import { personSummary } from './findings';
import { ALL_DAYS, DayFields, explained, periodOf, Question, type WithTabs } from './parts';
import { words } from './words';

/** The bureau's statement comes with the answer, so that naming the person in evidence needs no second question. */
function askNode(client: Client, body: PostBody<'/v1/audit/person'>) {
  const unknown = notFoundText(body.person?.value ?? '', words.unknownPerson);
  const post = (statement: boolean) =>
    client
      .post('/v1/audit/person', { body: { ...body, statement, all: true } })
      .catch((error: Problem) =>
        error.message.includes('did not answer') ? Promise.reject(error) : explained('not_found', unknown)(error),
      );
  if (!isKind('medical_insurance')) return post(false);
  // A node of the bureau that has no attestor key cannot make the statement.
  return post(true).catch((error: Problem) => (error.code === 'not_authorized' ? post(false) : Promise.reject(error)));
}

export function usePersonQuestion() {
  const [form, setForm] = useKept('audit/person', { number: '', reason: '', days: ALL_DAYS });
  const [shown, setShown] = useState<{ number: string; answer: PersonAnswer }>();
  const write = useWrite();
  const ask = () =>
    write.run(async (client) => {
      setShown(undefined);
      const number = normalized(form.number);
      setShown({
        number,
        answer: await askNode(client, { person: { value: number }, reason: form.reason, ...periodOf(form.days) }),
      });
    });
  return { form, change: (part: Partial<typeof form>) => setForm({ ...form, ...part }), shown, write, ask };
}

export function AskPerson({ tabs, question }: WithTabs & { question: ReturnType<typeof usePersonQuestion> }) {
  const { form, change, shown, write, ask } = question;
  return (
    <>
      <Question tabs={tabs} onAsk={ask}>
        <PersonField label={words.number} required value={form.number} onChange={(number) => change({ number })} />
        <TextField label={words.reason} maxLength={170} value={form.reason} onChange={(reason) => change({ reason })} />
        <DayFields value={form.days} onChange={(days) => change({ days })} />
        <WriteButton write={write}>{words.ask}</WriteButton>
      </Question>
      <WriteState write={write} />
      {/* The node also answers for a mistyped number if somebody has searched for it. */}
      {shown && hasWrongCheckDigit(shown.number) && <Notice tone="warn">{idNumberWords.invalid}</Notice>}
      {shown ? (
        <AccessAnswer title={personSummary(shown.answer)} about={shown.number} answer={shown.answer} />
      ) : (
        <Head title={words.personQuestion} note={words.willBeRecorded} />
      )}
      {write.busy && <Loading />}
    </>
  );
}
