// What an insurer settled in a period. Its own staff sees the amounts, so the page asks only after a click.

import { useState } from 'preact/hooks';
import { amount, api, config, isKind, money, useLoad } from '../../core';
import { ErrorNote, Head, Height, Loaded, Panel, Select, Table } from '../../ui';
import { gapWords } from './access_words';
import { useClaimFilter } from './claim_search';
import { TakeEvidence } from './evidence';
import { Gaps } from './gaps';
import { payoutWords } from './list_words';
import {
  AskButton,
  Beside,
  Card,
  ClaimLink,
  DayFields,
  type Days,
  isAuthority,
  periodOf,
  periodText,
  Question,
  readPages,
  timeColumn,
  useInstitutions,
  usualDays,
} from './parts';
import { words } from './words';

type Asked = { insurer: string; days: Days };

async function askNode({ insurer, days }: Asked) {
  const { first, pages, isCut } = await readPages((after?: number) =>
    api.get('/v1/audit/payouts', { query: { insurer, after, ...periodOf(days) } }),
  );
  return {
    ...first,
    isCut,
    entries: pages.flatMap((page) => page.entries).reverse(),
    lists: [{ kind: first.kind, id: first.id }],
  };
}

function Settled({ answer }: { answer: Awaited<ReturnType<typeof askNode>> }) {
  const filter = useClaimFilter();
  const { entries, amounts_shown: hasAmounts } = answer;
  const total = entries.reduce((sum, one) => sum + (one.amount_fen ?? 0), 0);
  const unknown = hasAmounts ? entries.filter((one) => one.amount_fen === undefined).length : 0;
  const side = (
    <>
      <TakeEvidence answer={answer} />
      <Card title={payoutWords.amount}>
        <p class="soft">
          {hasAmounts ? payoutWords.shown(entries.filter((one) => one.nothing_paid).length) : payoutWords.hidden}
        </p>
        <p class="soft">{payoutWords.onlyBank}</p>
      </Card>
    </>
  );
  return (
    <>
      <Head
        title={payoutWords.settled(answer.insurer_name, entries.length, hasAmounts ? money(total) : '')}
        note={periodText(answer)}
      />
      <Beside side={side}>
        <Gaps answer={answer} also={[answer.isCut && gapWords.tooLong, unknown > 0 && payoutWords.unknown(unknown)]} />
        {filter.field}
        <Panel>
          <Table<(typeof entries)[number]>
            rows={entries.filter(filter.keeps)}
            rowKey={(row) => row.index}
            empty={filter.isOn ? words.noMatch : words.noEntry}
            columns={[
              timeColumn(),
              { title: words.claim, cell: (row) => <ClaimLink id={row.claim} /> },
              { title: words.hospital, cell: (row) => row.reporter_name },
              {
                title: payoutWords.decision,
                class: 'num',
                cell: (row) => (row.cancels_repayment ? `${row.decision} · ${payoutWords.cancelsRepayment}` : row.decision),
              },
              { title: words.block, class: 'num', cell: (row) => <Height of={row.height} /> },
              {
                title: payoutWords.amount,
                class: 'num',
                cell: (row) =>
                  row.amount_fen === undefined ? <span class="soft">{payoutWords.sealed}</span> : amount(row.amount_fen),
              },
            ]}
          />
        </Panel>
      </Beside>
    </>
  );
}

export function Payouts() {
  const institutions = useInstitutions();
  const onlyOwn = isKind('insurer') && !isAuthority();
  const insurers =
    institutions.data?.filter((one) => (onlyOwn ? one.institution === config.institution : one.kinds.includes('insurer'))) ?? [];
  const [chosen, setChosen] = useState('');
  const [days, setDays] = useState(usualDays().thisMonth);
  const [asked, setAsked] = useState<Asked>();
  const load = useLoad(asked ? () => askNode(asked) : null, [asked]);
  const insurer = onlyOwn ? config.institution : chosen || (insurers[0]?.institution ?? '');
  return (
    <div class="stack">
      <Question onAsk={() => insurer && !load.loading && setAsked({ insurer, days })}>
        <Select
          label={words.insurer}
          options={insurers.map((one) => [one.institution, one.name])}
          value={insurer}
          onChange={setChosen}
        />
        <DayFields value={days} onChange={setDays} />
        <AskButton />
      </Question>
      <ErrorNote error={institutions.error} retry={institutions.reload} />
      {!load.data && <Head title={payoutWords.question} note={onlyOwn && payoutWords.willRecord} />}
      <Loaded of={load}>{(answer) => <Settled answer={answer} />}</Loaded>
    </div>
  );
}
