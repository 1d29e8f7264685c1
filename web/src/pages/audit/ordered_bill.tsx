// The bill and the papers that came under an order.

import { amount, badInput, type Client, downloadRecord, listed, money, shortId, useWrite } from '../../core';
import { Facts, Panel, Table, WriteButton, WriteState } from '../../ui';
import { chainWord } from './access_words';
import { claimWords, classWords } from './claim_words';
import type { Opened } from './decisions';
import { words } from './words';

async function savePaper(client: Client, id: string) {
  const { content_base64: content, code } = await client.post('/v1/records/{id}/read', {
    path: { id },
    body: { purpose: 'HLEGAL' },
  });
  if (content === undefined) throw badInput(claimWords.notOpened(chainWord('reason', code)));
  downloadRecord(`paper-${shortId(id)}`, content);
}

export function OrderedBill({ bill, papers }: Required<Pick<Opened, 'bill' | 'papers'>>) {
  const write = useWrite();
  return (
    <Panel title={claimWords.bill} aside={money(bill.total_fen)}>
      <div class="padded">
        <Facts
          rows={[
            [words.number, bill.person],
            [
              claimWords.stay,
              <>
                {bill.encounter} · {words.period(bill.admitted, bill.discharged)} {bill.department}
              </>,
            ],
            [claimWords.diagnoses, listed(bill.diagnoses)],
            [claimWords.invoice, listed(bill.invoices.map((one) => one.number))],
            [claimWords.basicInsurance, money(bill.basic_insurance_fen)],
          ]}
        />
      </div>
      <Table
        rows={bill.items}
        rowKey={(row) => bill.items.indexOf(row)}
        empty={claimWords.noItems}
        columns={[
          {
            title: claimWords.item,
            class: 'audit-long',
            cell: (row) => (
              <>
                {row.name} <span class="small soft">{row.code}</span>
              </>
            ),
          },
          { title: claimWords.itemClass, cell: (row) => classWords[row.class as keyof typeof classWords] ?? '–' },
          {
            title: claimWords.amount,
            class: 'num',
            cell: ({ amount_fen: fen, returned }) => (fen === null ? '–' : amount(returned ? -fen : fen)),
          },
        ]}
      />
      {papers.length > 0 && (
        <div class="row padded">
          {papers.map((id, place) => (
            <WriteButton key={id} class="" write={write} onClick={() => write.run((client) => savePaper(client, id))}>
              {claimWords.savePaper(place + 1)}
            </WriteButton>
          ))}
        </div>
      )}
      <WriteState write={write} />
    </Panel>
  );
}
