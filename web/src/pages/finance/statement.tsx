// Compares a bank's statement with the books.

import { useState } from 'preact/hooks';
import { amount, api, day, link, money, type PostAnswer, readBase64, shortId, useLoad } from '../../core';
import { doubtsIn, FileButton, givenChoices, Loaded, NO_CHOICES, Notice, Panel, Table } from '../../ui';
import { TableNotes, TableReview } from '../products/table_review';
import { differenceWords, meaningWords, words } from './words';

const FILE_MIB_MAX = 20;

type Answer = PostAnswer<'/v1/finance/reconcile'>;

const sum = (fen: number | null) => (fen === null ? '–' : amount(fen));

const Bookings = ({ of }: { of: Answer['differences'][number]['bookings'] }) => (
  <>
    {of.slice(0, 3).map(({ at_ms, claim, account_month = '', hospital_name = '' }) => (
      <div class="finance-booking">
        {day(at_ms)}{' '}
        {claim ? <a href={link(`claims/${claim}`)}>{shortId(claim)}</a> : words.account(account_month, hospital_name)}
      </div>
    ))}
    {of.length > 3 && '…'}
  </>
);

function Differences({ answer }: { answer: Answer }) {
  const { matched, differences, difference_count: all } = answer;
  return (
    <>
      <Notice tone={all ? 'warn' : 'ok'}>
        {all ? words.differs(all, matched) : words.agrees(matched)}{' '}
        {words.totals(money(answer.statement_fen), money(answer.books_fen))}{' '}
        {all > differences.length && words.first(differences.length)}
      </Notice>
      {all > 0 && (
        <Table
          rows={differences.map((one, place) => ({ ...one, place }))}
          rowKey={(row) => row.place}
          empty=""
          columns={[
            { title: words.difference, cell: (row) => <b>{differenceWords[row.kind]}</b> },
            { title: words.reference, cell: (row) => <code>{row.reference || '–'}</code> },
            { title: words.lines, cell: (row) => row.lines.join(', ') },
            { title: words.statement, class: 'num', cell: (row) => sum(row.statement_fen) },
            { title: words.books, class: 'num', cell: (row) => sum(row.books_fen) },
            { title: words.booked, cell: (row) => <Bookings of={row.bookings} /> },
          ]}
        />
      )}
      <TableNotes notes={answer.notes.split('\n').filter(Boolean)} />
    </>
  );
}

export function BankStatement({ month }: { month: string }) {
  const [file, setFile] = useState<File>();
  const [choices, setChoices] = useState(NO_CHOICES);
  const compare = async (chosen: File) => {
    const statement = { name: chosen.name, file_base64: await readBase64(chosen, FILE_MIB_MAX) };
    return api.post('/v1/finance/reconcile', { body: { month, statement, ...givenChoices(choices) } });
  };
  const answer = useLoad(file ? () => compare(file) : null, [file, choices]);
  const choose = (chosen: File) => {
    setChoices(NO_CHOICES);
    setFile(chosen);
  };
  return (
    <Panel title={words.bank} aside={<FileButton label={words.choose} onFile={choose} class="small" />} padded>
      <div class="stack">
        <p class="soft">{file ? <code>{file.name}</code> : words.bankAdvice}</p>
        {file && doubtsIn(answer.error?.message).length === 0 && (
          <Loaded of={answer}>{(found) => <Differences answer={found} />}</Loaded>
        )}
        {file && <TableReview value={choices} onChange={setChoices} problem={answer.error} meanings={meaningWords} />}
      </div>
    </Panel>
  );
}
