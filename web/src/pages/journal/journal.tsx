// The node's double-entry journal: of all money, of one stay, or of one claim.

import {
  amount,
  api,
  csvText,
  currency,
  dayTime,
  download,
  type GetAnswer,
  go,
  link,
  type PageProps,
  plainAmount,
  session,
  shortId,
  today,
  usePages,
  useWrite,
  wordFor,
} from '../../core';
import { Head, Panel, Table, WriteButton, WriteState } from '../../ui';
import { allRows } from '../desk/model';
import { accountWords, journalWords as words } from './words';

type Entry = GetAnswer<'/v1/journal'>['entries'][number];

const nameOf = ({ member, member_name }: Entry) => member_name || (member === session.value?.member && session.value?.name);

const columnsOf = (sum: (fen: number) => string, id: (whole: string) => string) => [
  { title: words.time, cell: (row: Entry) => dayTime(row.at_ms) },
  { title: words.subject, cell: (row: Entry) => row.number || id(row.claim ?? row.stay ?? '') },
  { title: words.debit, cell: (row: Entry) => wordFor(accountWords, row.debit) },
  { title: words.credit, cell: (row: Entry) => wordFor(accountWords, row.credit) },
  {
    title: words.amount(currency()),
    class: 'num strong',
    cell: (row: Entry) => (row.amount_fen === undefined ? '–' : sum(row.amount_fen)),
  },
  { title: words.reference, cell: (row: Entry) => row.reference },
  { title: words.member, cell: (row: Entry) => nameOf(row) || (row.member ? id(row.member) : words.node) },
  { title: words.remark, cell: (row: Entry) => (row.reverses ? words.reversal : '') },
];

export function Journal({ route }: PageProps) {
  const [stay, claim] = ['stay', 'claim'].map((name) => route.query.get(name) ?? undefined);
  const read = (page: { after?: string; limit: number }) => api.get('/v1/journal', { query: { stay, claim, ...page } });
  const entries = usePages(
    async (page) => {
      const answer = await read(page);
      return { rows: answer.entries, next: answer.next };
    },
    [stay, claim],
  );
  const saving = useWrite();
  const save = async () => {
    const all = await allRows<Entry>((after) => read({ after, limit: 1000 }).then((page) => [page.entries, page.next]));
    const columns = columnsOf(plainAmount, String);
    const rows = [columns.map(({ title }) => title), ...all.map((row) => columns.map(({ cell }) => cell(row)))];
    download(`journal-${today()}.csv`, csvText(rows), 'text/csv');
  };
  return (
    <div class="stack">
      <Head title={words.title} note={words.note}>
        {(stay || claim) && (
          <a class="button" href={link('journal')}>
            {words.whole}
          </a>
        )}
        <WriteButton write={saving} class="" onClick={() => saving.run(save)}>
          {words.save}
        </WriteButton>
      </Head>
      <WriteState write={saving} />
      <Panel>
        <Table
          rows={entries}
          rowKey={(row) => `${row.claim ?? row.stay}${row.id}`}
          empty={words.none}
          onOpen={(row) => go(row.claim ? `todo/${row.claim}` : `stays/${row.stay}`)}
          columns={columnsOf(amount, shortId)}
        />
      </Panel>
    </div>
  );
}
