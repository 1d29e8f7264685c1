// A product in words, with its curve and a sample bill.

import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { amount, currency, language, listed, money, type PostAnswer, useLoad } from '../../core';
import { Facts, FileButton, Loaded, NodeText, Notice, Panel } from '../../ui';
import { caseText, conditionWords, rangesText, sublimitText, whenText } from './condition_words';
import { Curve, groupOf, LiabilityName, markOf } from './curve';
import { agesText, checkProduct, type Group, type ListFile, nameOf, percent, plain, type Terms } from './data';
import type { Design } from './design';
import { words } from './words';

function Tiers({ group, mark }: { group: Group; mark: string }) {
  const row = (name: string, end: number | undefined, ratio: number) => (
    <tr>
      <td>{name}</td>
      <td class={end === undefined ? 'num soft' : 'num'}>{end === undefined ? words.noEnd : plain(end)}</td>
      <td class={ratio ? 'num strong' : 'num soft'}>{ratio ? percent(ratio) : words.nothing}</td>
    </tr>
  );
  return (
    <table>
      <thead>
        <tr>
          <th>{words[group.scope](mark)}</th>
          <th class="num">{words.upTo(currency())}</th>
          <th class="num">{words.pays}</th>
        </tr>
      </thead>
      <tbody>
        {row(words.deductible, group.tiers[0]?.above, 0)}
        {group.tiers.map((tier, at) => row(words.tier(at + 1), group.tiers[at + 1]?.above, tier.ratio))}
      </tbody>
    </table>
  );
}

const Clauses = ({ title, texts }: { title: string; texts?: string[] }) =>
  texts?.length ? (
    <div class="inset clauses">
      <p class="small soft">{title}</p>
      <ol>
        {texts.map((text) => (
          <li>{text}</li>
        ))}
      </ol>
    </div>
  ) : null;

function Classes({ terms, chosen, onSelect }: { terms: Terms; chosen: number; onSelect: (id: number) => void }) {
  return (
    <table>
      <thead>
        <tr>
          <th>{words.premiumClass}</th>
          <th class="num">{words.premiumIn(currency())}</th>
        </tr>
      </thead>
      <tbody>
        {terms.classes.map(({ id, name, age_from, age_to, premium_fen }) => (
          <tr class={id === chosen ? 'chosen' : ''}>
            <td>
              <button type="button" aria-pressed={id === chosen} onClick={() => onSelect(id)}>
                {nameOf(name)} <span class="soft nowrap">{agesText(age_from, age_to)}</span>
              </button>
            </td>
            <td class="num">{premium_fen == null ? '–' : amount(premium_fen)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

type ValuesProps = { terms: Terms; liability: number; onSelect: (id: number) => void; children: ComponentChildren };

function Values({ terms, liability, onSelect, children }: ValuesProps) {
  const file: Design = JSON.parse(terms.file);
  const { values, person_above_fen: personAbove } = terms;
  const chosen = values.liabilities.find(({ id }) => id === liability);
  const group = values.groups.find(({ id }) => id === chosen?.group);
  const kinds = (chosen && terms.kinds[values.liabilities.indexOf(chosen)]?.reports) ?? [];
  const sharing = values.liabilities.filter((one) => one.group === group?.id && one.id !== liability);
  const sublimits = file.sublimits?.filter((one) => one.liabilities.includes(liability));
  return (
    <div class="terms">
      <table>
        <thead>
          <tr>
            <th>{words.liability}</th>
            <th class="num">{words.limit(currency())}</th>
          </tr>
        </thead>
        <tbody>
          {values.liabilities.map(({ id, name, limit }) => (
            <tr class={id === liability ? 'chosen' : ''}>
              <td>
                <button type="button" aria-pressed={id === liability} onClick={() => onSelect(id)}>
                  <LiabilityName of={nameOf(name)} />
                </button>
              </td>
              <td class="num">{plain(limit)}</td>
            </tr>
          ))}
          <tr>
            <td class="soft">{words.totalLimit}</td>
            <td class="num strong">{plain(values.total_limit)}</td>
          </tr>
        </tbody>
      </table>
      {group && <Tiers group={group} mark={markOf(nameOf(chosen?.name))} />}
      <Clauses title={conditionWords.cases} texts={groupOf(file, liability)?.cases?.map((one) => caseText(file, one))} />
      <Clauses title={conditionWords.sublimits} texts={sublimits?.map((one) => sublimitText(file, one, liability))} />
      {file.classes && children}
      <Facts
        rows={[
          [conditionWords.appliesIf, whenText(file, file.liabilities[liability - 1]?.when)],
          [words.sharedWith, listed(sharing.map(({ name }) => nameOf(name)))],
          [words.kinds(markOf(nameOf(chosen?.name))), listed(kinds.map((kind) => words[kind])) || words.usualKinds],
          [words.coveredDate, words[values.cover_basis]],
          [words.runOff, file.run_off_days != null && words.days(file.run_off_days)],
          [words.waiting, values.waiting_days ? words.days(values.waiting_days) : words.none],
          [words.renewalGap, file.renewal_gap_days != null && words.days(Number(file.renewal_gap_days))],
          [words.preExisting, rangesText(file.pre_existing ?? [])],
          [words.consent, words[values.authorization]],
          [words.premium, listed(values.premium_sources.map((source) => words[source]))],
          [words.twoAdjusters, personAbove != null && money(personAbove)],
          [words.tolerance, terms.items_tolerance_fen > 0 && money(terms.items_tolerance_fen)],
          [words.publicSettlement, words[terms.public_settlement]],
          [words.excluded, rangesText(values.excluded_diagnoses) || words.none],
        ]}
      />
    </div>
  );
}

function TriedStay({ stay }: { stay: PostAnswer<'/v1/products/check'>['stays'][number] }) {
  const figure = (title: string, fen: number, look = '') => (
    <div class={look}>
      <p class="small soft">{title}</p>
      <p class="figure">{amount(fen)}</p>
      <div class="share">
        <i style={{ width: `${(100 * fen) / (stay.billed_fen || 1)}%` }} />
      </div>
    </div>
  );
  return (
    <>
      <div class="tried">
        {figure(words.billOf(stay.stay, currency()), stay.billed_fen)}
        {stay.outcome === 'payable' ? (
          [figure(words.coveredIn(currency()), stay.covered_fen), figure(words.payoutIn(currency()), stay.payable_fen, 'paid')]
        ) : (
          <p class="warn strong">{words[stay.outcome]}</p>
        )}
      </div>
      <details class="explanation" open={stay.payable_fen === 0}>
        <summary>{words.explanation}</summary>
        <p>{stay[`explanation_${language.value}`].trim()}</p>
      </details>
    </>
  );
}

/** Without a file it tries nothing. */
export function Trial({ file, lists }: { file?: string | null; lists?: ListFile[] }) {
  const [bill, setBill] = useState<File | null>(null);
  const tried = useLoad(bill && file ? () => checkProduct(file, lists, bill) : null, [bill, file]);
  return (
    <Panel title={words.trial} aside={<FileButton class="small" label={words.selectBill} onFile={setBill} />}>
      <Loaded of={tried}>
        {({ errors, stays }) => (
          <>
            {errors.map(({ message }) => (
              <Notice tone="bad">
                <b>{words.badBill}</b> <NodeText of={message} />
              </Notice>
            ))}
            {stays.map((stay) => (
              <TriedStay stay={stay} />
            ))}
          </>
        )}
      </Loaded>
      <p class="footnote small soft">{words.aboutTrial}</p>
    </Panel>
  );
}

/** `tabs` stand above the terms, the children below them. */
export function TermsView({ terms, tabs, children }: { terms: Terms; tabs?: ComponentChildren; children: ComponentChildren }) {
  const [liability, setLiability] = useState(1);
  const [premiumClass, setClass] = useState(terms.classes[0]?.id ?? 0);
  return (
    <div class="sides">
      <div class="side">
        <Panel title={tabs ? undefined : words.terms}>
          {tabs}
          <Values terms={terms} liability={liability} onSelect={setLiability}>
            <Classes terms={terms} chosen={premiumClass} onSelect={setClass} />
          </Values>
        </Panel>
        {children}
      </div>
      <div class="side">
        <Curve designs={[terms]} liability={liability} premiumClass={premiumClass} />
        <Trial file={terms.file} />
      </div>
    </div>
  );
}
