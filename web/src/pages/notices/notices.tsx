// Notices that no adapter has delivered. A clerk prints them, and then records the delivery.

import { useState } from 'preact/hooks';
import {
  api,
  dayTime,
  type GetAnswer,
  hasRole,
  type PostBody,
  useInAddress,
  useLoad,
  usePages,
  useWrite,
  wordFor,
} from '../../core';
import {
  common,
  Dialog,
  Empty,
  Form,
  Head,
  Loaded,
  Panel,
  PersonField,
  printOnly,
  Select,
  Table,
  TextField,
  WriteButton,
  WriteState,
} from '../../ui';
import { PrintedBy } from '../counter/documents';
import { kindWords, words } from './words';

const POSTED_AT_ONCE = 100;

type Kind = GetAnswer<'/v1/notices'>['notices'][number]['kind'];
type Chosen = PostBody<'/v1/notices/query'>;

function Delivery({ chosen, onClose }: { chosen: Chosen; onClose: () => void }) {
  const texts = useLoad(() => api.post('/v1/notices/query', { body: chosen }), []);
  const [form, setForm] = useState('');
  const [delivered, setDelivered] = useState(0);
  const write = useWrite();
  const notices = texts.data?.notices ?? [];
  const sheets = (look?: string) =>
    notices.map(({ notice, recipient, text }) => (
      <section key={notice} class={look}>
        <b>{words.to(recipient)}</b>
        <p translate={false}>{text}</p>
        <PrintedBy />
      </section>
    ));
  const record = () =>
    write.run(async (client) => {
      const body = { notices: notices.map((one) => one.notice), form };
      setDelivered((await client.post('/v1/notices/deliver', { body })).delivered);
    });
  return (
    <Dialog title={words.title} onClose={onClose}>
      <Loaded of={texts}>
        {() =>
          notices.length === 0 ? (
            <Empty>{words.none}</Empty>
          ) : (
            <>
              <p>{words.advice}</p>
              <TextField label={words.form} maxLength={40} value={form} onChange={setForm} />
              <div class="row">
                <button type="button" class="button" onClick={() => printOnly(sheets('sheet'))}>
                  {common.print}
                </button>
                <WriteButton write={write} disabled={write.state === 'done'} onClick={record}>
                  {words.record}
                </WriteButton>
              </div>
              <WriteState write={write} done={words.recorded(delivered)} />
              {sheets()}
            </>
          )
        }
      </Loaded>
    </Dialog>
  );
}

export function Notices() {
  const [kind, setKind] = useInAddress<string>('kind', '', Object.keys(kindWords));
  const [person, setPerson] = useState('');
  const [chosen, setChosen] = useState<Chosen>();
  const waiting = usePages(
    async (page) => {
      const answer = await api.get('/v1/notices', { query: { kind: (kind || undefined) as Kind | undefined, ...page } });
      return { rows: answer.notices, next: answer.next };
    },
    [kind],
  );
  const first = (waiting.data ?? []).slice(0, POSTED_AT_ONCE).map((one) => one.notice);
  const mayDeliver = hasRole('data_officer', 'claims_adjuster');
  const close = () => {
    setChosen(undefined);
    setPerson('');
    waiting.reload();
  };
  return (
    <div class="stack">
      <Head title={words.title} />
      {mayDeliver && (
        <Form class="fields" onSubmit={() => setChosen({ person: { value: person } })}>
          <PersonField label={words.person} required value={person} onChange={setPerson} />
          <div class="row">
            <button type="submit" class="button">
              {words.ofPerson}
            </button>
          </div>
        </Form>
      )}
      <div class="fields">
        <Select label={words.kind} value={kind} onChange={setKind} options={[['', common.all], ...Object.entries(kindWords)]} />
        {mayDeliver && first.length > 0 && (
          <div class="row">
            <button type="button" class="button" onClick={() => setChosen({ notices: first })}>
              {words.forPost(first.length)}
            </button>
          </div>
        )}
      </div>
      <Panel>
        <Table
          rows={waiting}
          rowKey={(row) => row.notice}
          empty={words.none}
          onOpen={mayDeliver ? (row) => setChosen({ notices: [row.notice] }) : undefined}
          columns={[
            { title: words.kind, cell: (row) => wordFor(kindWords, row.kind) },
            { title: words.person, cell: (row) => row.person },
            { title: words.since, cell: (row) => dayTime(row.since_ms) },
          ]}
        />
      </Panel>
      {chosen && <Delivery chosen={chosen} onClose={close} />}
    </div>
  );
}
