// The classes of a design, with the persons that a simulation expects in each.

import { count, currency } from '../../core';
import { agesText, nameOf, plain } from './data';
import { classesOf, type Design, type FileClass, type FileLiability, fenOf, usualClasses } from './design';
import { AMOUNT, bind, Cell, COUNT, Entry, optional, rowLook, TEXT, useEditing } from './design_cell';
import { designWords } from './design_words';
import { words } from './words';

const CLASSES_MAX = 32;

/** By the id of a class. A text is an entry that cannot be read. */
export type Insured = Record<number, number | string | undefined>;

/** A product without classes gets them with the first change. */
function classIn(design: Design, id: number, isCopy: boolean) {
  if (isCopy) design.classes ??= usualClasses();
  return classesOf(design).find((one) => one.id === id) as FileClass;
}

function useClass(id: number) {
  const editing = useEditing();
  const find = (design: Design) => classIn(design, id, design !== editing.design);
  return {
    editing,
    find,
    field: <K extends keyof FileClass>(member: K) => bind(editing, `classes/${id}/${member}`, find, member),
  };
}

/** The list with this amount for the group or liability, or without one. */
function withAmount<K extends string>(list: Amounts<K> = [], key: K, id: number, amount?: string) {
  const all = [...list.filter((one) => one[key] !== id), ...(amount ? [{ [key]: id, amount }] : [])] as Amounts<K>;
  return all.length ? all.sort((a, b) => a[key] - b[key]) : undefined;
}
type Amounts<K extends string> = (Record<K, number> & { amount: string })[];

function ClassDetails({ id, liability }: { id: number; liability: FileLiability }) {
  const { editing, find, field } = useClass(id);
  const { deductibles, limits } = find(editing.design);
  const name = (part: 'zh' | 'en') => bind(editing, `classes/${id}/name/${part}`, (design: Design) => find(design).name, part);
  return (
    <div class="pairs">
      <Entry label={designWords.classZh} kind={TEXT} {...name('zh')} />
      <Entry label={designWords.classEn} kind={TEXT} {...name('en')} />
      <Entry label={designWords.ageFrom} kind={optional(COUNT)} {...field('age_from')} />
      <Entry label={designWords.ageTo} kind={optional(COUNT)} placeholder={words.noEnd} {...field('age_to')} />
      {liability.group > 0 && (
        <Entry
          label={designWords.ownDeductible}
          kind={optional(AMOUNT)}
          placeholder={designWords.asAbove}
          value={deductibles?.find((one) => one.group === liability.group)?.amount}
          error={editing.faults.get(`classes/${id}/deductibles/${liability.group}`)}
          onChange={(amount) => field('deductibles').onChange(withAmount(deductibles, 'group', liability.group, amount))}
        />
      )}
      <Entry
        label={designWords.ownLimit}
        kind={optional(AMOUNT)}
        placeholder={designWords.asAbove}
        value={limits?.find((one) => one.liability === liability.id)?.amount}
        error={editing.faults.get(`classes/${id}/limits/${liability.id}`)}
        onChange={(amount) => field('limits').onChange(withAmount(limits, 'liability', liability.id, amount))}
      />
    </div>
  );
}

type Props = {
  chosen: FileClass;
  onSelect: (id: number) => void;
  liability: FileLiability;
  insured: Insured;
  onInsured: (insured: Insured) => void;
};

function ClassRow({ of, chosen, onSelect, insured, onInsured }: Props & { of: FileClass }) {
  const { editing, field } = useClass(of.id);
  return (
    <tr class={rowLook(editing, of.id === chosen.id, `classes/${of.id}/`)}>
      <td>
        <button type="button" aria-pressed={of.id === chosen.id} onClick={() => onSelect(of.id)}>
          {nameOf(of.name)}{' '}
          <span class="soft nowrap">{agesText(Number(of.age_from) || 0, typeof of.age_to === 'number' ? of.age_to : 255)}</span>
        </button>
      </td>
      <Cell
        label={designWords.personsOf(nameOf(of.name))}
        kind={optional(COUNT)}
        value={insured[of.id]}
        error={typeof insured[of.id] === 'string' ? designWords.badCount : undefined}
        onChange={(persons) => onInsured({ ...insured, [of.id]: persons })}
      />
      <Cell label={designWords.premiumOf(nameOf(of.name))} kind={optional(AMOUNT)} {...field('premium')} />
    </tr>
  );
}

export function ClassesForm(props: Props) {
  const { chosen, onSelect, liability, insured } = props;
  const { design, faults, edit } = useEditing();
  const classes = classesOf(design);
  const sum = (each: (one: FileClass) => number) =>
    classes.reduce((all, one) => all + (Number(insured[one.id]) || 0) * each(one), 0);
  const setClasses = (all: FileClass[]) => edit((copy) => Object.assign(copy, { classes: all }));
  const add = () => {
    const id = Math.max(...classes.map((one) => one.id)) + 1;
    setClasses([...classes, { id, name: { zh: `人群 ${id}`, en: `class ${id}` }, age_from: 0 }]);
    onSelect(id);
  };
  const hasFault = [...faults.keys()].some((path) => path.startsWith(`classes/${chosen.id}/`) && !path.endsWith('premium'));
  return (
    <div>
      <table>
        <thead>
          <tr>
            <th>{words.premiumClass}</th>
            <th class="num cell">{words.persons}</th>
            <th class="num cell">{words.premiumIn(currency())}</th>
          </tr>
        </thead>
        <tbody>
          {classes.map((one) => (
            <ClassRow key={one.id} of={one} {...props} />
          ))}
          <tr>
            <td class="soft">{words.total}</td>
            <td class="num">{count(sum(() => 1))}</td>
            <td class="num strong">{plain(sum((one) => fenOf(one.premium) ?? 0))}</td>
          </tr>
        </tbody>
      </table>
      <details class="inset">
        <summary class={hasFault ? 'bad' : ''}>{designWords.classDetails(nameOf(chosen.name))}</summary>
        <ClassDetails key={`${chosen.id}/${liability.id}`} id={chosen.id} liability={liability} />
        <div class="row links">
          {classes.length < CLASSES_MAX && (
            <button type="button" class="button small plain" onClick={add}>
              {designWords.addClass}
            </button>
          )}
          {classes.length > 1 && (
            <button
              type="button"
              class="button small plain"
              onClick={() => setClasses(classes.filter(({ id }) => id !== chosen.id))}
            >
              {designWords.removeClass}
            </button>
          )}
        </div>
      </details>
    </div>
  );
}
