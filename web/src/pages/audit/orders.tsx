// A bill under an order: one person requests it, and a second one approves.

import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import {
  api,
  badInput,
  type Client,
  dayTime,
  download,
  go,
  hasRole,
  link,
  type PageProps,
  type PostAnswer,
  readTextFile,
  shortId,
  useLoad,
  useWrite,
} from '../../core';
import { Dialog, Facts, FileButton, Head, Id, Loaded, Notice, Panel, TextField, WriteButton, WriteState } from '../../ui';
import { chainWord } from './access_words';
import { type Claim, ClaimPicker } from './claim_search';
import { claimWords, orderWords } from './claim_words';
import { approveOrder, type Order, readOrder, signOrder } from './order_file';
import { explained } from './parts';
import { words } from './words';

const getClaim = (id: string) => api.get('/v1/claims/{id}', { path: { id } });

const claimFacts = (claim: Claim): [string, ComponentChildren][] => [
  [
    words.claim,
    <>
      <Id of={claim.claim} /> · {dayTime(claim.filed_ms)}
    </>,
  ],
  [words.hospital, claim.reporter_name],
  [words.insurer, claim.insurer_name],
];

function RequestForm({ claim }: { claim: Claim }) {
  const [reference, setReference] = useState('');
  const [signed, setSigned] = useState<Order>();
  const write = useWrite();
  const sign = async (client: Client) => {
    if (!reference.trim()) throw badInput(orderWords.needsReference);
    const order = await signOrder(client, claim.claim, reference.trim()).catch(explained('already_exists', orderWords.isHere));
    download(`bill-request-${shortId(order.claim)}.json`, `${JSON.stringify(order, null, 1)}\n`, 'application/json');
    setSigned(order);
  };
  return (
    <>
      <Facts rows={claimFacts(claim)} />
      <TextField
        label={orderWords.reference}
        hint={orderWords.visible}
        focus
        disabled={Boolean(signed)}
        value={reference}
        onChange={setReference}
      />
      {!signed && (
        <WriteButton write={write} onClick={() => write.run(sign)}>
          {orderWords.signRequest(claim.reporter_name)}
        </WriteButton>
      )}
      <WriteState write={write} done={signed && orderWords.signed(dayTime(signed.valid_until_ms))} />
      <a href={link('audit', { claim: claim.claim })}>{orderWords.toClaim}</a>
    </>
  );
}

function Approval({ order, claim }: { order: Order; claim: Claim }) {
  const [answer, setAnswer] = useState<PostAnswer<'/v1/audit/orders'>>();
  const write = useWrite();
  return (
    <>
      <Facts
        rows={[[orderWords.reference, order.order], ...claimFacts(claim), [orderWords.until, dayTime(order.valid_until_ms)]]}
      />
      {!answer && (
        <div class="row">
          <WriteButton write={write} onClick={() => write.run(async (client) => setAnswer(await approveOrder(client, order)))}>
            {orderWords.signApproval(order.requests.length)}
          </WriteButton>
        </div>
      )}
      <WriteState write={write} />
      {answer?.requests.map(({ record = '', outcome, code, custodian_name: custodian = '' }) => (
        <Notice key={record} tone={outcome === 'received' ? 'ok' : outcome === 'granted' ? 'warn' : 'bad'}>
          <Id of={record} />{' '}
          {outcome === 'received'
            ? orderWords.received
            : outcome === 'granted'
              ? orderWords.granted(custodian)
              : `${words.refused}: ${chainWord('reason', code)}`}
        </Notice>
      ))}
    </>
  );
}

/** The parties come from the node, not from the file. */
async function readRequest(file: File) {
  const order = readOrder(await readTextFile(file));
  return { order, claim: await getClaim(order.claim) };
}

export function Orders({ route: { query } }: PageProps) {
  const [file, setFile] = useState<File>();
  const request = useLoad(file ? () => readRequest(file) : null, [file]);
  const mayRequest = hasRole('lawful_access');
  const id = mayRequest && query.get('claim');
  const picked = useLoad(id ? () => getClaim(id) : null, [id]);
  return (
    <div class="stack">
      <Head title={orderWords.title} note={orderWords.twoPersons} />
      <Panel title={orderWords.approve} padded>
        <div class="row">
          <FileButton label={orderWords.chooseRequest} onFile={setFile} />
          <span class="soft">{orderWords.fromColleague}</span>
        </div>
        <Loaded of={request}>{(one) => <Approval {...one} />}</Loaded>
      </Panel>
      {mayRequest && <h2>{orderWords.pick}</h2>}
      {mayRequest && <ClaimPicker onPick={({ claim }) => go('orders', { claim })} />}
      {id && (
        <Dialog title={claimWords.requestBill} onClose={() => go('orders')}>
          <Loaded of={picked}>{(claim) => <RequestForm claim={claim} />}</Loaded>
        </Dialog>
      )}
    </div>
  );
}
