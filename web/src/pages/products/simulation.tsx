// What the designs would have paid for past bills. The node computes it and stores nothing.

import { useState } from 'preact/hooks';
import {
  amount,
  api,
  count,
  csvText,
  currency,
  download,
  inLanguage,
  normalized,
  type PostAnswer,
  readBase64,
  signed,
  useLoad,
} from '../../core';
import {
  Facts,
  FileButton,
  Form,
  givenChoices,
  Loaded,
  NO_CHOICES,
  NodeText,
  Notice,
  nodeText,
  Panel,
  Tabs,
  TextField,
} from '../../ui';
import { markOf } from './curve';
import { type ListFile, nameOf, plain, productBytes, rounded, tenthPercent } from './data';
import { type FileClass, LETTERS, parseRatio } from './design';
import type { Insured } from './design_classes';
import { designWords } from './design_words';
import { isWarning, translated, Warnings } from './simulation_warnings';
import { billColumnWords, simulationWords as words } from './simulation_words';
import { inChinese, TableNotes, TableReview } from './table_review';

type Answer = PostAnswer<'/v1/products/simulate'>;
type Result = Answer['designs'][number];

const lookOf = (at: number) => (at ? 'b' : 'a');

function Summary({ result, at, goal }: { result: Result; at: number; goal: number }) {
  const { payout_ratio_ppm: ratio, paid_fen: paid, persons_paid: persons } = result;
  return (
    <div class={lookOf(at)}>
      <h3>
        <b>{designWords.design(LETTERS[at] ?? '')}</b> · {ratio == null ? words.payouts : words.payoutRatio}
      </h3>
      <p class="figure">{ratio == null ? rounded(paid) : tenthPercent(ratio)}</p>
      {ratio != null && (
        <div class="goal">
          <i style={{ width: `${Math.min(100, ratio / 10_000)}%` }} />
          {goal > 0 && goal <= 1 && <span style={{ left: `${100 * goal}%` }} />}
        </div>
      )}
      <Facts
        rows={[
          [words.payouts, ratio != null && rounded(paid)],
          [words.personsPaid, count(persons)],
          [words.perPerson, persons > 0 && rounded(paid / persons)],
          [words.ifDeclined, result.paid_if_declined_fen !== paid && rounded(result.paid_if_declined_fen)],
          [words.adjusterBills, result.adjuster_bills > 0 && count(result.adjuster_bills)],
          [words.waitingBills, result.waiting_bills > 0 && count(result.waiting_bills)],
          [words.uninsuredBills, result.uninsured_bills > 0 && count(result.uninsured_bills)],
        ]}
      />
    </div>
  );
}

const SPLITS = {
  bySize: ({ by_size }: Result) =>
    by_size.map((row) => ({ ...row, name: words.size(plain(row.above_fen), row.up_to_fen == null ? '' : plain(row.up_to_fen)) })),
  byAge: ({ by_age }: Result) => by_age.map((row) => ({ ...row, name: row.group === 'unknown' ? words.unknownAge : row.group })),
  byLiability: ({ by_liability }: Result) =>
    by_liability.map((row) => ({ ...row, name: markOf(nameOf(row.name)) || nameOf(row.name) })),
};

function Bars({ designs }: { designs: Result[] }) {
  const [split, setSplit] = useState<keyof typeof SPLITS>('bySize');
  const rows = designs.map((one) => SPLITS[split](one) as { name: string; persons_paid: number }[]);
  const most = Math.max(1, ...rows.flat().map((row) => row.persons_paid));
  const names = [...new Set(rows.flat().map((row) => row.name))];
  return (
    <div>
      <h3>{words.personsPaid}</h3>
      <Tabs
        value={split}
        onChange={setSplit}
        options={(['bySize', 'byAge', 'byLiability'] as const).map((one) => [one, words[one]])}
      />
      <div class="bars">
        {names.map((name) =>
          rows.map((all, at) => {
            const persons = all.find((row) => row.name === name)?.persons_paid ?? 0;
            return (
              <p class={lookOf(at)}>
                <span>{at ? <span class="unseen">{name}</span> : name}</span>
                <b>{designs.length > 1 && LETTERS[at]}</b>
                <i style={{ width: `${(100 * persons) / most}%` }} />
                <span class="num">{count(persons)}</span>
              </p>
            );
          }),
        )}
      </div>
    </div>
  );
}

/** One column for each design. What limits the figures goes with them. */
function resultTable({ designs, ...answer }: Answer) {
  const line = (name: string, cell: (one: Result, at: number) => string | number) => [name, ...designs.map(cell)];
  const sum = (fen: number) => amount(fen).replaceAll(',', '');
  const splits = (['bySize', 'byAge', 'byLiability'] as const).flatMap((split) => {
    const rowsOf = (one: Result) => SPLITS[split](one) as { name: string; persons_paid: number }[];
    return [...new Set(designs.flatMap(rowsOf).map((row) => row.name))].map((name) =>
      line(
        `${words.personsPaid} · ${words[split]} · ${name}`,
        (one) => rowsOf(one).find((row) => row.name === name)?.persons_paid ?? 0,
      ),
    );
  });
  return [
    line('', (_, at) => designWords.design(LETTERS[at] ?? '')),
    line(words.payouts, (one) => sum(one.paid_fen)),
    line(words.ifDeclined, (one) => sum(one.paid_if_declined_fen)),
    line(words.payoutRatio, (one) => (one.payout_ratio_ppm == null ? '' : tenthPercent(one.payout_ratio_ppm))),
    line(words.personsPaid, (one) => one.persons_paid),
    line(words.adjusterBills, (one) => one.adjuster_bills),
    line(words.waitingBills, (one) => one.waiting_bills),
    line(words.uninsuredBills, (one) => one.uninsured_bills),
    ...splits,
    line(`${words.growth} (%)`, () => answer.growth_ppm / 10_000),
    [words.basis(answer.bills, answer.weight_ppm / 1e6, currency())],
    ...(answer.unreadable_count ? [[words.unreadable(answer.unreadable_count)]] : []),
    ...answer.notes.map((note) => [nodeText(isWarning(note) ? translated(note) : inLanguage([inChinese(note), note]))]),
  ];
}

function Results({ answer, goal }: { answer: Answer; goal: number }) {
  const [a, b] = answer.designs;
  const years = a?.policy_years.map(({ from, to }) => `${from} – ${to}`) ?? [];
  return (
    <>
      <div class="result">
        {answer.designs.map((result, at) => (
          <Summary result={result} at={at} goal={goal} />
        ))}
        <Bars designs={answer.designs} />
      </div>
      <Warnings notes={answer.notes} />
      {answer.unreadable_count > 0 && (
        <Notice tone="warn">
          <details>
            <summary>{words.unreadable(answer.unreadable_count)}</summary>
            {answer.unreadable.map(({ place, message }) => (
              <p class="small">
                <NodeText of={`${place}: ${message}`} />
              </p>
            ))}
          </details>
        </Notice>
      )}
      <div class="footnote">
        {a && b && <p class="strong">{words.difference(signed(b.paid_fen - a.paid_fen), b.persons_paid - a.persons_paid)}</p>}
        <p class="small soft">
          {words.basis(answer.bills, answer.weight_ppm / 1e6, currency())}
          {a?.is_moved && words.moved(years.join(', '))}
          {a?.payout_ratio_ppm == null && words.forRatio}
        </p>
        <TableNotes notes={answer.notes.filter((note) => !isWarning(note))} />
      </div>
    </>
  );
}

/** A file is null while its design has a fault. `firstBills` are simulated at once. */
type Props = { files: (string | null)[]; lists: ListFile[]; insured: Insured; classes: FileClass[][]; firstBills?: File };

export function Simulation({ files, lists, insured, classes, firstBills }: Props) {
  const [bills, setBills] = useState(firstBills ?? null);
  const [choices, setChoices] = useState(NO_CHOICES);
  const [typed, setTyped] = useState({ weight: '1', growth: '0%', goal: '80%' });
  const [, minus = '', rise = ''] = /^([-−]?)(.*)$/.exec(normalized(typed.growth) || '0') ?? [];
  const growth = parseRatio(rise);
  const weight = normalized(typed.weight);
  const isWeight = /^\d+(\.\d{1,6})?$/.test(weight) && Number(weight) > 0;
  const persons = Object.entries(insured).filter(
    ([id, n]) => n && classes.every((all) => all.some((one) => one.id === Number(id))),
  );
  const isReady = files.every(Boolean) && isWeight && growth !== null && persons.every(([, n]) => typeof n === 'number');
  const options = {
    weight,
    growth: `${minus && '-'}${growth}`,
    insured: persons.map((pair) => pair.join('=')).join() || undefined,
  };
  const now = { files, options };
  const [asked, ask] = useState<(typeof now & { bills: File }) | null>(bills && isReady ? { ...now, bills } : null);
  const load = useLoad(
    asked &&
      (async () => {
        const products = asked.files.map((text) => productBytes(text ?? '', lists));
        const file = { name: asked.bills.name, file_base64: await readBase64(asked.bills, 16) };
        return api.post('/v1/products/simulate', {
          body: { products, bills: [file], ...asked.options, ...givenChoices(choices) },
        });
      }),
    [asked, choices],
  );
  const run = (file: File | null) => {
    if (file !== bills) setChoices(NO_CHOICES);
    setBills(file);
    if (file && isReady && !load.loading) ask({ ...now, bills: file });
  };
  const isOutdated =
    asked && (asked.bills !== bills || JSON.stringify([asked.files, asked.options]) !== JSON.stringify([files, options]));
  const field = (name: keyof typeof typed) => ({
    value: typed[name],
    onChange: (text: string) => setTyped({ ...typed, [name]: text }),
  });
  return (
    <Panel title={words.simulation} aside={bills?.name}>
      <Form class="fields padded options" onSubmit={() => run(bills)}>
        <TextField label={words.weight} inputMode="decimal" {...field('weight')} error={!isWeight && words.badWeight} />
        <TextField label={words.growth} {...field('growth')} error={growth === null && words.badPercent} />
        <TextField
          label={words.goal}
          inputMode="decimal"
          {...field('goal')}
          error={parseRatio(typed.goal) === null && words.badPercent}
        />
        <FileButton class={bills ? '' : 'main'} label={words.selectBills} onFile={run} />
        <button type="submit" class={bills ? 'button main' : 'button'} disabled={!bills || !isReady || load.loading}>
          {load.loading ? words.running : words.simulate}
        </button>
        {load.data && !isOutdated && (
          <button
            type="button"
            class="button"
            onClick={() => load.data && download('simulation.csv', csvText(resultTable(load.data)), 'text/csv')}
          >
            {words.exportResults}
          </button>
        )}
      </Form>
      {isOutdated && load.data && <Notice tone="warn">{words.outdated}</Notice>}
      <Loaded of={load}>{(answer) => <Results answer={answer} goal={Number(parseRatio(typed.goal))} />}</Loaded>
      {asked && (
        <div class="padded">
          <TableReview value={choices} onChange={setChoices} problem={load.error} meanings={{ ...billColumnWords }} />
        </div>
      )}
      {!load.data && <p class="footnote small soft">{words.aboutBills}</p>}
    </Panel>
  );
}
