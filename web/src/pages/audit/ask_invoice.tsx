// Whether an invoice was submitted twice.

import { useState } from 'preact/hooks';
import { type Client, normalized, type PostAnswer, type PostBody, useKept, useWrite } from '../../core';
import { Head, Linked, Panel, Select, Table, TextField, WriteButton, WriteState } from '../../ui';
import { accessWords } from './access_words';
import { TakeEvidence } from './evidence';
import { Gaps } from './gaps';
import { Beside, explained, Question, Recorded, timeColumn, useInstitutions, type WithTabs } from './parts';
import { invoiceWords, words } from './words';

type Answer = PostAnswer<'/v1/audit/invoice'>;

/** The node searches its blocks in several calls. Under one request id they are one recorded question. */
async function askNode(client: Client, body: PostBody<'/v1/audit/invoice'>): Promise<Answer> {
  let answer = await client.post('/v1/audit/invoice', { body }).catch(explained('not_found', invoiceWords.unknown));
  while (answer.next !== null) {
    const more = await client.post('/v1/audit/invoice', {
      body: { ...body, after: answer.next, request_id: answer.recorded.request_id },
    });
    for (const list of ['refused', 'refused_before', 'taken_back'] as const) answer[list].push(...more[list]);
    answer = { ...answer, unreadable: answer.unreadable + more.unreadable, searched_to: more.searched_to, next: more.next };
  }
  return answer;
}

function Reports({ number, answer }: { number: string; answer: Answer }) {
  const { refused, others, doubled, stands, taken_back } = answer;
  const rows = [
    ...(stands ? [answer, ...others] : []).map((one) => ({
      time_ms: one.reported_ms,
      name: one.reporter_name,
      outcome: <b class="ok">{invoiceWords.accepted(one.claims)}</b>,
    })),
    ...taken_back.map((one) => ({ time_ms: one.time_ms, name: one.reporter_name, outcome: <b>{invoiceWords.takenBack}</b> })),
    ...[...answer.refused_before, ...refused].map((one) => ({
      time_ms: one.time_ms,
      name: one.reporter_name,
      outcome: (
        <b class="bad">{one.code === 'invoice_already_reported' ? invoiceWords.duplicate : `${words.refused}: ${one.code}`}</b>
      ),
    })),
  ].sort((a, b) => a.time_ms - b.time_ms);
  const lists = (['refused', 'doubled', 'taken_back'] as const).flatMap((kind) =>
    (answer[kind] ?? []).map(({ height, leaf }) => ({ kind, height, leaf })),
  );
  const alone = !stands ? invoiceWords.noneStands : taken_back.length ? invoiceWords.oneStands : invoiceWords.once;
  const title = refused.length ? invoiceWords.again(refused.length) : others.length ? invoiceWords.several : alone;
  return (
    <>
      <Head title={doubled ? invoiceWords.doubled : title} note={number} />
      <Beside
        side={
          <>
            <TakeEvidence answer={{ lists }} says={invoiceWords.proves} />
            <Recorded height={answer.recorded.height} />
          </>
        }
      >
        <Gaps answer={{}} also={[(answer.older_than_snapshot || answer.unreadable > 0) && invoiceWords.older]} />
        {others.length > 0 && !doubled && <p class="notice">{invoiceWords.withoutCode}</p>}
        <Panel>
          <Table<(typeof rows)[number]>
            rows={rows}
            rowKey={(row) => rows.indexOf(row)}
            empty=""
            columns={[
              timeColumn(),
              { title: words.hospital, cell: (row) => row.name },
              { title: accessWords.outcome, cell: (row) => row.outcome },
            ]}
          />
        </Panel>
        <p class="soft">
          <Linked
            text={invoiceWords.searched(answer.searched_from, answer.searched_to)}
            heights={[answer.searched_from, answer.searched_to]}
          />
        </p>
      </Beside>
    </>
  );
}

export function AskInvoice({ tabs }: WithTabs) {
  const hospitals =
    useInstitutions().data?.filter((one) => one.kinds.includes('hospital') || one.kinds.includes('pharmacy')) ?? [];
  const [form, setForm] = useKept('audit/invoice', { issuer: '', code: '', number: '', reason: '' });
  const [shown, setShown] = useState<{ number: string; answer: Answer }>();
  const write = useWrite();
  const bound = (name: keyof typeof form) => ({
    value: form[name],
    onChange: (value: string) => setForm({ ...form, [name]: value }),
  });
  const ask = async (client: Client) => {
    setShown(undefined);
    const number = normalized(form.number);
    setShown({
      number,
      answer: await askNode(client, { number, code: form.issuer || normalized(form.code), reason: form.reason }),
    });
  };
  return (
    <>
      <Question tabs={tabs} onAsk={() => write.run(ask)}>
        <Select
          label={invoiceWords.kind}
          options={[['', invoiceWords.tax], ...hospitals.map((one) => [one.institution, invoiceWords.own(one.name)] as const)]}
          {...bound('issuer')}
        />
        {!form.issuer && <TextField label={invoiceWords.code} {...bound('code')} />}
        <TextField label={invoiceWords.number} required {...bound('number')} />
        <TextField label={words.reason} maxLength={170} {...bound('reason')} />
        <WriteButton write={write}>{words.ask}</WriteButton>
      </Question>
      <WriteState write={write} />
      {shown ? <Reports {...shown} /> : <Head title={invoiceWords.question} note={words.willBeRecorded} />}
    </>
  );
}
