// The bill that is reported for a stay, beside the file that would replace it.

import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { api, badInput, type Client, dayRange, link, money, type PostAnswer, readBytes, useLoad, withQuery } from '../../core';
import { Facts, FileButton, factWords, Head, Loaded, Panel, todoWords } from '../../ui';
import { type Bill, BillNames } from './bill';
import { FILE_MIB_MAX } from './papers';
import { sendFile, WAIT_MS } from './preview';
import { settleWords } from './settle_words';
import type { Split } from './split';
import { maySettle } from './stay';
import { FormAction, NextPerson } from './visit';
import { words } from './words';

/** What a request with this `bill_version` changes. */
export const ReportedBill = ({ split, selected }: { split: Split; selected?: Bill }) => (
  <Facts
    rows={[
      [split.visit ? words.visitNumber : words.stayNumber, [split.number, split.patient_name].filter(Boolean).join(' · ')],
      [factWords.days, split.admitted && dayRange(split.admitted, split.discharged)],
      [`${settleWords.reportedBill} · ${settleWords.version(split.bill_version)}`, <b>{money(split.total)}</b>],
      [settleWords.selectedBill, selected && <b>{money(selected.total_fen)}</b>],
    ]}
  />
);

export const selectedText = (bill?: Bill) => bill && `${settleWords.selectedBill} · ${money(bill.total_fen)}`;

/** The number can also be that of another person's stay. */
async function reportedFor({ number, person }: Bill) {
  const { stays } = await api.post('/v1/stays/query', { body: { person: { value: person } } });
  const stay = stays.find((one) => one.number === number);
  return stay ? ((await api.get('/v1/stays/{id}', { path: { id: stay.id } })) as Split) : null;
}

/** An outdated file has no button that sends it. */
export function Superseded({ bill, next }: { bill: Bill; next: ComponentChildren }) {
  const reported = useLoad(async () => (maySettle() ? reportedFor(bill) : null), []);
  return (
    <>
      <Head title={settleWords.superseded}>
        <NextPerson />
      </Head>
      <BillNames bill={bill} />
      <Panel padded>
        <p>{settleWords.supersededAdvice}</p>
        <Loaded of={reported}>
          {(split) =>
            split ? (
              <ReportedBill split={split} selected={bill} />
            ) : (
              <Facts rows={[[settleWords.selectedBill, money(bill.total_fen)]]} />
            )
          }
        </Loaded>
        <div class="row">
          {next}
          {reported.data && (
            <a class="button" href={link(`stays/${reported.data.stay}`)}>
              {todoWords.toStay}
            </a>
          )}
        </div>
      </Panel>
    </>
  );
}

/** The version must not reach another stay's bill, which nobody has seen. */
async function billOfStay(file: File, { number }: Split) {
  const content = await readBytes(file, FILE_MIB_MAX);
  const { bills, skipped }: PostAnswer<'/v1/discharges/check'> = await sendFile(api, '/v1/discharges/check', content);
  const [bill] = bills;
  if (bill?.number !== number || bills.length + skipped.length > 1) throw badInput(settleWords.notThisStay(number));
  return { content, bill };
}

export function ReplaceBill({ split, onDone }: { split: Split; onDone: () => void }) {
  const [file, setFile] = useState<File>();
  const selected = useLoad(file ? () => billOfStay(file, split) : null, [file]);
  const replace = async (client: Client) => {
    if (!selected.data) throw badInput(settleWords.notThisStay(split.number));
    const query = { bill_version: split.bill_version, wait_ms: WAIT_MS };
    await sendFile(client, withQuery('/v1/counter/settle', query), selected.data.content);
    onDone();
  };
  return (
    <FormAction
      label={settleWords.replace}
      confirm={settleWords.confirmReplace(split.bill_version)}
      needsNoForm
      sent={selectedText(selected.data?.bill)}
      act={replace}
    >
      <p>{settleWords.replaceEffect}</p>
      <ReportedBill split={split} selected={selected.data?.bill} />
      <Loaded of={selected}>{({ bill }) => <BillNames bill={bill} />}</Loaded>
      <FileButton label={settleWords.selectBill} onFile={setFile} />
      <p class="small soft">{settleWords.moneyFollows}</p>
    </FormAction>
  );
}
