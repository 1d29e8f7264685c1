// A product in words, with its curve and a sample bill.

import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { amount, currency, hasSettlement, language, listed, money, type PostAnswer, useLoad } from '../../core';
import { Facts, FileButton, Loaded, Notice, Panel } from '../../ui';
import { Curve, LiabilityName, markOf, rangesText } from './curve';
import { checkProduct, type Group, nameOf, percent, plain, type Terms } from './data';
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

function Values({ terms, liability, onSelect }: { terms: Terms; liability: number; onSelect: (id: number) => void }) {
  const { values, person_above_fen: personAbove } = terms;
  const chosen = values.liabilities.find(({ id }) => id === liability);
  const group = values.groups.find(({ id }) => id === chosen?.group);
  const kinds = (chosen && terms.kinds[values.liabilities.indexOf(chosen)]?.reports) ?? [];
  const sharing = values.liabilities.filter((one) => one.group === group?.id && one.id !== liability);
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
      <Facts
        rows={[
          [words.sharedWith, listed(sharing.map(({ name }) => nameOf(name)))],
          [
            words.kinds(markOf(nameOf(chosen?.name))),
            listed(kinds.map((kind) => words[kind])) || (hasSettlement() && words.usualKinds),
          ],
          [words.coveredDate, words[values.cover_basis]],
          [words.waiting, values.waiting_days ? words.days(values.waiting_days) : words.none],
          [words.consent, words[values.authorization]],
          [words.premium, listed(values.premium_sources.map((source) => words[source]))],
          [words.twoAdjusters, personAbove != null && money(personAbove)],
          [words.tolerance, terms.items_tolerance_fen > 0 && money(terms.items_tolerance_fen)],
          [words.publicSettlement, hasSettlement() && words[terms.public_settlement]],
          [words.excluded, rangesText(values.excluded_diagnoses) || words.none],
          [words.order, terms.order_free ? words.orderFree : words.orderMatters],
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

function Trial({ file }: { file: string }) {
  const [bill, setBill] = useState<File | null>(null);
  const tried = useLoad(bill && (() => checkProduct(new File([file], 'product.json'), bill)), [bill, file]);
  return (
    <Panel title={words.trial} aside={<FileButton class="small" label={words.selectBill} onFile={setBill} />}>
      <Loaded of={tried}>
        {({ errors, stays }) => (
          <>
            {errors.map(({ message }) => (
              <Notice tone="bad">
                <b>{words.badBill}</b> {message}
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
  return (
    <div class="sides">
      <div class="side">
        <Panel title={tabs ? undefined : words.terms}>
          {tabs}
          <Values terms={terms} liability={liability} onSelect={setLiability} />
        </Panel>
        {children}
      </div>
      <div class="side">
        <Curve terms={terms} liability={liability} />
        <Trial file={terms.file} />
      </div>
    </div>
  );
}
