// The limits of a design, and its name and days.

import { currency } from '../../core';
import { Checkbox, TextField } from '../../ui';
import { LiabilityName, markOf } from './curve';
import { nameOf } from './data';
import type { Design, FileLiability } from './design';
import { AMOUNT, bind, Cell, COUNT, Entry, optional, rowLook, TEXT, useEditing } from './design_cell';
import { designWords } from './design_words';
import { words } from './words';

/** In the order that the file needs. */
const SOURCES = ['cash', 'own_account', 'lineal_account', 'policyholder'] as const;

const liabilityIn = (id: number) => (design: Design) => design.liabilities.find((one) => one.id === id) as FileLiability;

export function LimitsForm({ chosen, onSelect }: { chosen: number; onSelect: (id: number) => void }) {
  const editing = useEditing();
  const labelOf = ({ name }: FileLiability) => markOf(nameOf(name)) || nameOf(name);
  return (
    <table>
      <thead>
        <tr>
          <th>{words.liability}</th>
          <th class="num cell">{words.limit(currency())}</th>
        </tr>
      </thead>
      <tbody>
        {editing.design.liabilities.map((one) => (
          <tr key={one.id} class={rowLook(editing, one.id === chosen, `liabilities/${one.id}/`, `groups/${one.group}/`)}>
            <td>
              <button type="button" aria-pressed={one.id === chosen} onClick={() => onSelect(one.id)}>
                <LiabilityName of={nameOf(one.name)} />
              </button>
            </td>
            <Cell
              label={designWords.limitOf(labelOf(one))}
              kind={AMOUNT}
              {...bind(editing, `liabilities/${one.id}/limit`, liabilityIn(one.id), 'limit')}
            />
          </tr>
        ))}
        <tr>
          <td class="soft">{words.totalLimit}</td>
          <Cell
            label={words.totalLimit}
            kind={AMOUNT}
            {...bind(editing, 'total_limit', (design: Design) => design, 'total_limit')}
          />
        </tr>
      </tbody>
    </table>
  );
}

export function BenefitForm({ id, per }: { id: number; per: 'day' | 'year' }) {
  const benefitIn = (design: Design) => liabilityIn(id)(design).benefit as { amount: string };
  return (
    <table>
      <thead>
        <tr>
          <th>{words.benefit}</th>
          <th class="num cell">{currency()}</th>
        </tr>
      </thead>
      <tbody>
        <tr>
          <td>{designWords[per]}</td>
          <Cell
            label={designWords[per]}
            kind={AMOUNT}
            {...bind(useEditing(), `liabilities/${id}/benefit`, benefitIn, 'amount')}
          />
        </tr>
      </tbody>
    </table>
  );
}

export function FrameForm() {
  const editing = useEditing();
  const field = <K extends keyof Design>(member: K) => bind(editing, member, (design: Design) => design, member);
  const name = (part: 'zh' | 'en') => bind(editing, `name/${part}`, (design: Design) => design.name, part);
  const sources = field('premium_sources');
  const hasFault = [...editing.faults.keys()].some((path) => /^(name|from|to$|waiting|renewal|premium)/.test(path));
  return (
    <details class="inset">
      <summary class={hasFault ? 'bad' : ''}>{designWords.frame}</summary>
      <div class="pairs">
        <Entry label={designWords.nameZh} kind={TEXT} {...name('zh')} />
        <Entry label={designWords.nameEn} kind={TEXT} {...name('en')} />
        <TextField label={designWords.startsFrom} type="date" {...field('from')} />
        <TextField label={designWords.startsUntil} type="date" {...field('to')} />
        <Entry label={designWords.waitingDays} kind={COUNT} {...field('waiting_days')} />
        <Entry label={designWords.renewalGap} kind={optional(COUNT)} {...field('renewal_gap_days')} />
      </div>
      <fieldset>
        <legend>{words.premium}</legend>
        {SOURCES.map((one) => (
          <Checkbox
            label={words[one]}
            value={sources.value.includes(one)}
            onChange={(isOn) =>
              sources.onChange(SOURCES.filter((other) => (other === one ? isOn : sources.value.includes(other))))
            }
          />
        ))}
        {sources.error && <p class="small bad">{sources.error}</p>}
      </fieldset>
    </details>
  );
}
