// All pages of a list of claims, as one CSV file or as one sum.

import { useEffect, useRef, useState } from 'preact/hooks';
import {
  api,
  csvText,
  currency,
  dayTime,
  download,
  type GetQuery,
  money,
  now,
  plainAmount,
  timeOfDay,
  today,
  useWrite,
  wordFor,
} from '../../core';
import { WriteButton, WriteState } from '../../ui';
import { allProducts, type Product } from '../products/data';
import { productOf } from './claim_list';
import { detailWords, outcomeWords } from './detail_words';
import { DETAILS_MAX, type Details, maySeeDetails, personOf, readDetails, reasonsOf } from './details';
import { listWords } from './list_words';
import { allRows, type Claim, stateOfClaim } from './model';

const heading = (hasDetails: boolean) => [
  ...(['claim', 'state', 'hospital', 'product', 'policy', 'filed', 'deadline'] as const).map((name) => listWords[name]),
  ...(hasDetails ? [detailWords.person, detailWords.outcome, listWords.amountIn(currency()), listWords.reason] : []),
];

const cellsOf = (row: Claim, products: Product[], one?: Details) => [
  row.claim,
  stateOfClaim(row),
  row.reporter_name,
  productOf(row, products) ?? row.product,
  row.policy,
  dayTime(row.filed_ms),
  row.due !== 'none' && row.due_ms ? dayTime(row.due_ms) : '',
  ...(one
    ? [
        personOf(one),
        wordFor(outcomeWords, one.outcome),
        one.payable_fen === undefined ? '' : plainAmount(one.payable_fen),
        reasonsOf(one),
      ]
    : []),
];

export function ClaimExport({ query }: { query: NonNullable<GetQuery<'/v1/claims'>> }) {
  const write = useWrite();
  const [read, setRead] = useState(0);
  const [sum, setSum] = useState<{ fen: number; claims: number; hidden: number; ms: number }>();
  // Leaving the page ends the accesses, and gives no file.
  const isGone = useRef(false);
  useEffect(
    () => () => {
      isGone.current = true;
    },
    [],
  );
  const readAll = async (hasDetails: boolean) => {
    setRead(0);
    const rows = await allRows<{ row: Claim; one?: Details }>(async (after) => {
      const { claims, next } = await api.get('/v1/claims', {
        query: { ...query, after, limit: hasDetails ? DETAILS_MAX : 1000 },
      });
      if (isGone.current) return [[]];
      const details = hasDetails && claims.length ? (await readDetails(claims)).claims : [];
      setRead((before) => before + claims.length);
      return [claims.map((row, at) => ({ row, one: details[at] })).reverse(), next];
    });
    const fen = rows.reduce((all, { one }) => all + (one?.payable_fen ?? 0), 0);
    const hidden = rows.filter(({ one }) => one?.outcome === 'not_shown').length;
    if (hasDetails) setSum({ fen, claims: rows.length - hidden, hidden, ms: now() });
    return rows;
  };
  const save = (hasDetails: boolean) =>
    write.run(async () => {
      const products = await allProducts();
      const lines = (await readAll(hasDetails)).map(({ row, one }) => cellsOf(row, products, one));
      if (!isGone.current) download(`claims-${today()}.csv`, csvText([heading(hasDetails), ...lines]), 'text/csv');
    });
  return (
    <>
      {write.busy && <span class="soft small">{detailWords.read(read)}</span>}
      <WriteButton write={write} class="small" onClick={() => save(false)}>
        {detailWords.save}
      </WriteButton>
      {maySeeDetails() && (
        <>
          <WriteButton write={write} class="small" onClick={() => save(true)}>
            {detailWords.saveDetails}
          </WriteButton>
          <WriteButton write={write} class="small" onClick={() => write.run(() => readAll(true))}>
            {detailWords.addUp}
          </WriteButton>
        </>
      )}
      {sum && (
        <p class="strong" role="status">
          {detailWords.sum(sum.claims, money(sum.fen), timeOfDay(sum.ms))}
          {sum.hidden > 0 && detailWords.notInSum(sum.hidden)}
        </p>
      )}
      {write.error && <WriteState write={write} />}
    </>
  );
}
