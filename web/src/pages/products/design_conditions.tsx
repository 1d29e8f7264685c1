// The conditions of a design, the cases of a group, and the sublimits.

import { plainAmount } from '../../core';
import { Checkbox, Select } from '../../ui';
import { Button } from '../desk/claim_list';
import { conditionWords, factNames, factsIn, periodWords, valuesOfFact } from './condition_words';
import { nameOf } from './data';
import {
  type Design,
  type FileCase,
  type FileGroup,
  type FileSublimit,
  MEASURES,
  measureOf,
  RATIOS_OF,
  type When,
} from './design';
import { AMOUNT, bind, COUNT, Entry, optional, RATIO, Ranges, useEditing } from './design_cell';
import { fitCases } from './design_structure';
import { designWords } from './design_words';

const ENTRIES_MAX = 32;
const PERIODS = {
  payout: ['bill', 'day', 'month', 'year'],
  bills: ['day', 'month', 'year'],
  expense: ['bill', 'bed_day'],
} as const;

/** A file leaves an empty list out. */
const unlessEmpty = <T,>(list: T[]) => (list.length ? list : undefined);
const toggled = <T,>(list: T[], value: T, isOn: boolean) => [...list.filter((one) => one !== value), ...(isOn ? [value] : [])];

type WhenProps = { value?: When; error?: string; onChange: (when?: When) => void };

/** A fact goes with its last value. */
export function WhenFields({ value: when = {}, error, onChange }: WhenProps) {
  const { design } = useEditing();
  const set = (fact: keyof When, values: (string | number)[]) => {
    const rest = Object.entries({ ...when, [fact]: values }).filter(([, listed]) => listed.length);
    onChange(rest.length ? Object.fromEntries(rest) : undefined);
  };
  const row = (fact: keyof When) => {
    const [chosen, names] = [when[fact] ?? [], new Map(valuesOfFact(design, fact))];
    // A class may have been removed.
    return [...new Set([...names.keys(), ...chosen])].map((one) => (
      <Checkbox
        label={names.get(one) ?? String(one)}
        value={chosen.includes(one)}
        onChange={(isOn) => set(fact, toggled(chosen, one, isOn))}
      />
    ));
  };
  const unused = (Object.keys(factNames) as (keyof When)[]).filter((fact) => !when[fact]);
  return (
    <div class="conditions">
      {factsIn(when).map((fact) => (
        <fieldset key={fact}>
          <legend>{factNames[fact]}</legend>
          {row(fact)}
        </fieldset>
      ))}
      <Select<keyof When | ''>
        key={unused.length}
        label={conditionWords.addFact}
        value=""
        onChange={(fact) => fact && set(fact, [valuesOfFact(design, fact)[0]?.[0] ?? 0])}
        options={[['', conditionWords.selectFact], ...unused.map((fact) => [fact, factNames[fact]] as const)]}
      />
      {error && <p class="small bad">{error}</p>}
    </div>
  );
}

function CaseFields({ group, at }: { group: FileGroup; at: number }) {
  const editing = useEditing();
  const path = `groups/${group.id}/cases/${at}`;
  const find = (design: Design) => design.groups[group.id - 1]?.cases?.[at] as FileCase;
  const ratios = (['tiers', 'pre_existing_tiers'] as const).flatMap((table) => {
    const ratiosIn = (design: Design) => find(design)[RATIOS_OF[table]] ?? [];
    return ratiosIn(editing.design).map((ratio, tier) => {
      const label = designWords.tierRatio(tier + 1);
      return (
        <Entry
          label={table === 'tiers' ? label : designWords.ofPreExisting(label)}
          kind={RATIO}
          {...bind(editing, `${path}/${table}/${tier}`, ratiosIn, tier)}
          value={ratio}
        />
      );
    });
  });
  return (
    <>
      <WhenFields {...bind(editing, `${path}/when`, find, 'when')} />
      <div class="pairs">
        {ratios}
        <Entry
          label={conditionWords.caseDeductibleField}
          kind={optional(AMOUNT)}
          placeholder={designWords.asAbove}
          {...bind(editing, `${path}/deductible`, find, 'deductible')}
        />
      </div>
    </>
  );
}

export function CasesForm({ id }: { id: number }) {
  const { design, faults, edit } = useEditing();
  const group = design.groups[id - 1] as FileGroup;
  const cases = group.cases ?? [];
  const set = (all: FileCase[]) =>
    edit((copy) => fitCases(Object.assign(copy.groups[id - 1] as FileGroup, { cases: unlessEmpty(structuredClone(all)) })));
  const hasFault = [...faults.keys()].some((path) => path.startsWith(`groups/${id}/cases/`));
  return (
    <details class="inset">
      <summary class={hasFault ? 'bad' : ''}>{conditionWords.counted(conditionWords.cases, cases.length)}</summary>
      <p class="small soft">{conditionWords.aboutCases}</p>
      {cases.map((one, at) => (
        <fieldset class="entry">
          <legend>{conditionWords.caseNumber(at + 1)}</legend>
          <CaseFields group={group} at={at} />
          <div class="row links">
            {at > 0 && (
              <Button class="small plain" onClick={() => set(cases.toSpliced(at, 1).toSpliced(at - 1, 0, one))}>
                {designWords.moveUp}
              </Button>
            )}
            <Button class="small plain" onClick={() => set(cases.toSpliced(at, 1))}>
              {conditionWords.removeCase}
            </Button>
          </div>
        </fieldset>
      ))}
      {cases.length < ENTRIES_MAX && (
        <Button class="small plain" onClick={() => set([...cases, { ratios: [] }])}>
          {conditionWords.addCase}
        </Button>
      )}
    </details>
  );
}

function SublimitFields({ of, at }: { of: FileSublimit; at: number }) {
  const editing = useEditing();
  const [path, measure] = [`sublimits/${at}`, measureOf(of)];
  const field = <K extends keyof FileSublimit>(member: K) =>
    bind(editing, `${path}/${member}`, (design: Design) => design.sublimits?.[at] as FileSublimit, member);
  const setMeasure = (other: typeof measure) => {
    const per = PERIODS[other].find((one) => one === of.per) ?? PERIODS[other][0];
    const most = other === 'bills' ? 1 : (of.payout ?? of.expense ?? '');
    editing.edit((design) => design.sublimits?.splice(at, 1, { liabilities: of.liabilities, per, [other]: most, when: of.when }));
  };
  const liabilities = field('liabilities');
  const most = measure === 'bills' ? undefined : field(measure);
  return (
    <>
      <div class="pairs">
        <Select
          label={conditionWords.measure}
          value={measure}
          onChange={setMeasure}
          options={MEASURES.map((one) => [one, conditionWords[one]])}
        />
        <Select<FileSublimit['per']>
          label={conditionWords.period}
          {...field('per')}
          options={PERIODS[measure].map((one) => [one, periodWords[one]])}
        />
        {most ? (
          <Entry label={conditionWords.most} kind={AMOUNT} {...most} value={most.value ?? ''} />
        ) : (
          <Entry label={conditionWords.most} kind={COUNT} {...field('bills')} value={of.bills ?? ''} />
        )}
      </div>
      <fieldset>
        <legend>{conditionWords.ofLiabilities}</legend>
        {editing.design.liabilities
          .filter(({ benefit }) => !benefit)
          .map(({ id, name }) => (
            <Checkbox
              label={nameOf(name)}
              value={of.liabilities.includes(id)}
              onChange={(isOn) => liabilities.onChange(toggled(of.liabilities, id, isOn))}
            />
          ))}
        {liabilities.error && <p class="small bad">{liabilities.error}</p>}
      </fieldset>
      {measure === 'expense' && (
        <Ranges
          title={designWords.onlyItems}
          path={`${path}/items`}
          value={of.items ?? []}
          onChange={(ranges) => field('items').onChange(unlessEmpty(ranges))}
        />
      )}
      <WhenFields {...field('when')} />
    </>
  );
}

/** A new sublimit is for the selected liability, unless that pays a benefit. */
export function SublimitsForm({ liability }: { liability: number }) {
  const { design, faults, edit } = useEditing();
  const sublimits = design.sublimits ?? [];
  const set = (all: FileSublimit[]) => edit((copy) => Object.assign(copy, { sublimits: unlessEmpty(all) }));
  const liabilities = design.liabilities[liability - 1]?.benefit ? [] : [liability];
  const hasFault = [...faults.keys()].some((path) => path.startsWith('sublimits/'));
  return (
    <details class="inset">
      <summary class={hasFault ? 'bad' : ''}>{conditionWords.counted(conditionWords.sublimits, sublimits.length)}</summary>
      <p class="small soft">{conditionWords.aboutSublimits}</p>
      {sublimits.map((one, at) => (
        <fieldset class="entry">
          <legend>{conditionWords.sublimitNumber(at + 1)}</legend>
          <SublimitFields of={one} at={at} />
          <Button class="small plain" onClick={() => set(sublimits.toSpliced(at, 1))}>
            {conditionWords.removeSublimit}
          </Button>
        </fieldset>
      ))}
      {sublimits.length < ENTRIES_MAX && (
        <Button
          class="small plain"
          onClick={() => set([...sublimits, { liabilities, per: 'bill', payout: plainAmount(50_000) }])}
        >
          {conditionWords.addSublimit}
        </Button>
      )}
    </details>
  );
}
