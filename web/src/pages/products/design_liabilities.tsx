// What a liability covers, and what the product excludes.

import { Checkbox, Notice, Select } from '../../ui';
import { Button } from '../desk/claim_list';
import { conditionWords } from './condition_words';
import { nameOf } from './data';
import type { Design, FileGroup, FileLiability } from './design';
import { bind, COUNT, Entry, optional, Ranges, TEXT, useEditing } from './design_cell';
import { WhenFields } from './design_conditions';
import { addGroup, addLiability, arrange, takenBy } from './design_structure';
import { designWords } from './design_words';
import { words } from './words';

const GROUPS_MAX = 16;
const LIABILITIES_MAX = 32;
const BASES = ['whole_bill', 'outside_catalogue', 'inside_catalogue'] as const;
const REPORTS = ['inpatient_discharge', 'special_outpatient', 'pharmacy_sale', 'therapy_course', 'outpatient'] as const;

function useLiability({ id }: FileLiability) {
  const editing = useEditing();
  const find = (design: Design) => design.liabilities[id - 1] as FileLiability;
  return { editing, find, field: <K extends keyof FileLiability>(member: K) => bind(editing, '', find, member) };
}

function ExpenseFields({ of }: { of: FileLiability }) {
  const { editing, find, field } = useLiability(of);
  const { groups, liabilities } = editing.design;
  const shared = groups.flatMap(({ id }) => {
    const other = liabilities.find((one) => one.group === id && one.id !== of.id);
    return other ? [[String(id), nameOf(other.name)] as const] : [];
  });
  const choices = of.group ? shared : [...shared, ['0', designWords.noDeductible] as const];
  const share = (id: string) =>
    editing.edit((design) => {
      find(design).group = id ? Number(id) : addGroup(design);
      arrange(design, design.liabilities);
    });
  return (
    <>
      <Select<string>
        label={designWords.base}
        value={of.base ?? ''}
        onChange={field('base').onChange}
        options={BASES.map((one) => [one, words[one]])}
      />
      <Select<string>
        label={words.sharedWith}
        value={choices.find(([id]) => Number(id) === of.group)?.[0] ?? ''}
        onChange={share}
        options={[['', words.none], ...choices]}
      />
      {of.group > 0 && (
        <Select<FileGroup['scope']>
          label={designWords.scope}
          {...bind(editing, '', (design: Design) => design.groups[of.group - 1] as FileGroup, 'scope')}
          options={[
            ['policy_year', designWords.eachYear],
            ['claim', designWords.eachClaim],
            ['family', designWords.eachFamily],
          ]}
        />
      )}
    </>
  );
}

function BenefitFields({ of, benefit }: { of: FileLiability; benefit: NonNullable<FileLiability['benefit']> }) {
  const { editing, field } = useLiability(of);
  const set = field('benefit').onChange;
  return (
    <>
      <Select<'day' | 'year'>
        label={words.benefit}
        value={benefit.per}
        onChange={(per) => set({ per, amount: benefit.amount })}
        options={[
          ['day', designWords.day],
          ['year', designWords.year],
        ]}
      />
      {benefit.per === 'day' && (
        <Entry
          label={designWords.daysOfStay}
          kind={optional(COUNT)}
          placeholder={words.noEnd}
          value={benefit.days_of_stay}
          error={editing.faults.get(`liabilities/${of.id}/days`)}
          onChange={(days) => set({ ...benefit, days_of_stay: days })}
        />
      )}
    </>
  );
}

function LiabilityFields({ of }: { of: FileLiability }) {
  const { editing, find, field } = useLiability(of);
  const at = `liabilities/${of.id}`;
  const name = (part: 'zh' | 'en') => bind(editing, `${at}/name/${part}`, (design: Design) => find(design).name, part);
  const setDecider = (decider: string) =>
    editing.edit((design) => {
      find(design).decider = decider;
      if (decider === 'engine' && !of.benefit && !of.group) find(design).group = addGroup(design);
      arrange(design, design.liabilities);
    });
  const setReport = (kind: string, isOn: boolean) => {
    const kinds = REPORTS.filter((one) => (one === kind ? isOn : of.reports?.includes(one)));
    field('reports').onChange(kinds.length ? kinds : undefined);
  };
  return (
    <div class="stack">
      <div class="pairs">
        <Entry label={designWords.liabilityZh} kind={TEXT} {...name('zh')} />
        <Entry label={designWords.liabilityEn} kind={TEXT} {...name('en')} />
        <Select<string>
          label={designWords.decider}
          value={of.decider}
          onChange={setDecider}
          options={[
            ['engine', designWords.engine],
            ['person', designWords.person],
          ]}
        />
        {of.benefit ? <BenefitFields of={of} benefit={of.benefit} /> : <ExpenseFields of={of} />}
      </div>
      <fieldset>
        <legend>{words.kinds('')}</legend>
        {REPORTS.map((kind) => (
          <Checkbox label={words[kind]} value={Boolean(of.reports?.includes(kind))} onChange={(isOn) => setReport(kind, isOn)} />
        ))}
        {!of.reports && <p class="small soft">{words.usualKinds}</p>}
      </fieldset>
      <fieldset class="entry">
        <legend>{conditionWords.appliesIf}</legend>
        <WhenFields {...field('when')} />
      </fieldset>
      <Ranges title={designWords.onlyItems} path={`${at}/covered`} {...field('covered')} />
      <Ranges title={designWords.exceptItems} path={`${at}/not_covered`} {...field('not_covered')} />
      {typeof of.diagnoses !== 'string' && (
        <Ranges
          title={designWords.onlyDiagnoses}
          path={`${at}/diagnoses`}
          value={of.diagnoses ?? []}
          onChange={(ranges) => field('diagnoses').onChange(ranges.length ? ranges : undefined)}
        />
      )}
      {(of.lists || typeof of.diagnoses === 'string') && <p class="small soft">{designWords.hasLists}</p>}
    </div>
  );
}

export function LiabilityForm({ of, onSelect }: { of: FileLiability; onSelect: (id: number) => void }) {
  const { design, faults, edit } = useEditing();
  const { groups, liabilities } = design;
  const hasRoom = liabilities.length < LIABILITIES_MAX;
  const button = (label: string, selected: number, change: (copy: Design) => void) => (
    <Button
      class="small plain"
      onClick={() => {
        edit(change);
        onSelect(selected);
      }}
    >
      {label}
    </Button>
  );
  const remove = (copy: Design) =>
    arrange(
      copy,
      copy.liabilities.filter(({ id }) => id !== of.id),
    );
  const moveUp = (copy: Design) => {
    const all = [...copy.liabilities];
    all.splice(of.id - 2, 0, ...all.splice(of.id - 1, 1));
    arrange(copy, all);
  };
  const hasFault = [...faults.keys()].some((path) => path.startsWith(`liabilities/${of.id}/`) && !/limit|benefit/.test(path));
  return (
    <div class="inset stack">
      {liabilities.map((one) => {
        const earlier = takenBy(design, one);
        return earlier && <Notice tone="warn">{designWords.taken(nameOf(one.name), nameOf(earlier.name))}</Notice>;
      })}
      <div class="row links">
        {hasRoom &&
          groups.length < GROUPS_MAX &&
          button(designWords.addLiability, liabilities.length + 1, (copy) => addLiability(copy, false))}
        {hasRoom && button(designWords.addBenefit, liabilities.length + 1, (copy) => addLiability(copy, true))}
        {of.id > 1 && button(designWords.moveUp, of.id - 1, moveUp)}
        {liabilities.length > 1 && button(designWords.removeLiability, 1, remove)}
      </div>
      <details>
        <summary class={hasFault ? 'bad' : ''}>{designWords.liabilityDetails}</summary>
        <p class="small soft">{designWords.aboutOrder}</p>
        <LiabilityFields key={of.id} of={of} />
      </details>
    </div>
  );
}

export function ExclusionsForm() {
  const editing = useEditing();
  const path = 'excluded_diagnoses';
  const hasFault = [...editing.faults.keys()].some((one) => one.startsWith(path));
  return (
    <details class="inset">
      <summary class={hasFault ? 'bad' : ''}>{designWords.exclusions(editing.design[path].length)}</summary>
      <Ranges title={designWords.aboutExclusions} path={path} {...bind(editing, path, (design: Design) => design, path)} />
    </details>
  );
}
