// Each message with bills that the node has stored, and what came of it.

import { api, dayTime, defineWords, type GetAnswer, link, session, usePages, useReloadOn, wordFor } from '../../core';
import { FirstRows, Head, Id, Panel, Table } from '../../ui';

type Message = GetAnswer<'/v1/inbox'>['messages'][number];

export const inboxWords = defineWords({
  title: ['收件记录', 'Inbox'],
  note: ['收到的账单文件及处理结果，最新的在前', 'The files with bills that this node has got, the newest first'],
  none: ['尚未收到账单文件。', 'No file has arrived.'],
  arrived: ['收到时间', 'Arrived'],
  message: ['文件编号', 'Message'],
  sender: ['发送人', 'Sender'],
  route: ['用途', 'Sent for'],
  stays: ['住院号及结果', 'Stays'],
  unreadable: ['无法读取', 'cannot be read'],
});

const routeWords = defineWords({
  discharge: ['出院上报', 'a report'],
  settle: ['窗口结算', 'a settlement'],
  draft: ['待窗口结算', 'the counter'],
  reverse: ['整单冲红', 'a reversal'],
});

const stateWords = defineWords({
  draft: ['待结算', 'waits for a clerk'],
  waiting: ['待上报', 'waiting'],
  reported: ['已上报', 'reported'],
  outdated: ['已被新账单取代', 'outdated'],
  refused: ['未受理', 'refused'],
});

const TONES: Record<string, string> = { reported: 'ok', waiting: 'warn', refused: 'bad' };

const StaysOf = ({ stays }: Pick<Message, 'stays'>) => (
  <FirstRows of={stays} atLeast={0}>
    {(rows) =>
      rows.map(({ number, stay, state }) => (
        <p>
          <b class="mono">{stay && state === 'reported' ? <a href={link(`stays/${stay}`)}>{number}</a> : number}</b>{' '}
          <span class={`chip ${TONES[state] ?? ''}`}>{wordFor(stateWords, state)}</span>
        </p>
      ))
    }
  </FirstRows>
);

function senderOf({ sender }: Message) {
  if (sender === session.value?.member) return session.value.name;
  return /^0+$/.test(sender) ? '–' : <Id of={sender} plain />;
}

export function Inbox() {
  const messages = usePages(async (query) => {
    const answer = await api.get('/v1/inbox', { query });
    return { rows: answer.messages, next: answer.next };
  }, []);
  useReloadOn(['stay.'], messages.reload);
  return (
    <>
      <Head title={inboxWords.title} note={inboxWords.note} />
      <Panel>
        <Table
          rows={messages}
          rowKey={(row) => row.id}
          empty={inboxWords.none}
          columns={[
            { title: inboxWords.arrived, cell: (row) => dayTime(row.arrived_ms) },
            { title: inboxWords.message, cell: (row) => <Id of={row.id} plain /> },
            { title: inboxWords.sender, cell: senderOf },
            { title: inboxWords.route, cell: (row) => wordFor(routeWords, row.route) },
            {
              title: inboxWords.stays,
              cell: (row) => (row.stays.length ? <StaysOf stays={row.stays} /> : inboxWords.unreadable),
            },
          ]}
        />
      </Panel>
    </>
  );
}
