// The deductible and the tiers of one group.

import { currency, plainAmount } from '../../core';
import { Checkbox } from '../../ui';
import { type Design, type FileGroup, type FileTier, fenOf, type TierTable } from './design';
import { AMOUNT, bind, Cell, Entry, optional, RANGES, RATIO, useEditing } from './design_cell';
import { fitCases } from './design_structure';
import { designWords } from './design_words';
import { words } from './words';

const TIERS_MAX = 16;

const groupIn = (design: Design, id: number) => design.groups.find((one) => one.id === id) as FileGroup;

/** The first tiers of both tables move with it. */
function setDeductible(group: FileGroup, amount: string) {
  group.amount = amount;
  for (const first of [group.tiers?.[0], group.pre_existing_tiers?.[0]]) if (first) first.above = amount;
}

function addTier(tiers: FileTier[]) {
  const { above, ratio } = tiers.at(-1) as FileTier;
  tiers.push({ above: plainAmount(2 * (fenOf(above) || 500_000)), ratio });
}

function Tiers({ id, table, title }: { id: number; table: TierTable; title: string }) {
  const editing = useEditing();
  const tiersIn = (design: Design) => groupIn(design, id)[table] ?? [];
  const tiers = tiersIn(editing.design);
  const named = (label: string) => (table === 'tiers' ? label : designWords.ofPreExisting(label));
  const field = (at: number, member: keyof FileTier) =>
    bind(editing, `groups/${id}/${table}/${at}/${member}`, (design: Design) => tiersIn(design)[at] as FileTier, member);
  const button = (label: string, change: (tiers: FileTier[]) => unknown) => (
    <button
      type="button"
      class="button small plain"
      aria-label={named(label)}
      onClick={() =>
        editing.edit((design) => {
          change(tiersIn(design));
          fitCases(groupIn(design, id));
        })
      }
    >
      {label}
    </button>
  );
  return (
    <div>
      <table>
        <thead>
          <tr>
            <th>{title}</th>
            <th class="num cell">{words.upTo(currency())}</th>
            <th class="num cell">{words.pays}</th>
          </tr>
        </thead>
        <tbody>
          {table === 'tiers' && (
            <tr>
              <td>{words.deductible}</td>
              <Cell
                label={words.deductible}
                kind={AMOUNT}
                {...field(0, 'above')}
                onChange={(amount) => editing.edit((design) => setDeductible(groupIn(design, id), amount))}
              />
              <td class="num soft">{words.nothing}</td>
            </tr>
          )}
          {tiers.map((_, at) => (
            <tr>
              <td>{words.tier(at + 1)}</td>
              {at + 1 < tiers.length ? (
                <Cell label={named(designWords.tierEnd(at + 1))} kind={AMOUNT} {...field(at + 1, 'above')} />
              ) : (
                <td class="num soft">{words.noEnd}</td>
              )}
              <Cell label={named(designWords.tierRatio(at + 1))} kind={RATIO} {...field(at, 'ratio')} />
            </tr>
          ))}
        </tbody>
      </table>
      <div class="row below">
        {tiers.length < TIERS_MAX && button(designWords.addTier, addTier)}
        {tiers.length > 1 && button(designWords.removeTier, (all) => all.pop())}
      </div>
    </div>
  );
}

export function GroupForm({ id, mark }: { id: number; mark: string }) {
  const editing = useEditing();
  const group = groupIn(editing.design, id);
  const hasOwnTiers = Boolean(group.pre_existing_tiers?.length);
  const setOwnTiers = (isOn: boolean) =>
    editing.edit((design) => {
      groupIn(design, id).pre_existing_tiers = isOn ? structuredClone(group.tiers) : undefined;
      fitCases(groupIn(design, id));
      if (!design.groups.some((one) => one.pre_existing_tiers)) design.pre_existing = undefined;
    });
  return (
    <>
      <Tiers id={id} table="tiers" title={words[group.scope](mark)} />
      <div>
        <div class="inset stack">
          <Checkbox label={designWords.ownTiers} value={hasOwnTiers} onChange={setOwnTiers} />
          {hasOwnTiers && (
            <Entry
              label={designWords.diseases}
              kind={optional(RANGES)}
              placeholder="C00-C97, N18"
              {...bind(editing, 'pre_existing', (design: Design) => design, 'pre_existing')}
            />
          )}
        </div>
        {hasOwnTiers && <Tiers id={id} table="pre_existing_tiers" title={words.preExisting} />}
      </div>
    </>
  );
}
