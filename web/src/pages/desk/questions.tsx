// The doubts as questions, with the payout of each answer.

import type { ComponentChildren } from 'preact';
import { amount, currency, wordFor } from '../../core';
import { NodeText } from '../../ui';
import { billFactsText } from './bill_facts';
import { choiceWords, words } from './claim_words';
import { correctionWords } from './correction_words';
import {
  declineConfirms,
  grantOf,
  type Look,
  liabilityMark,
  liabilityName,
  type Payout,
  type Question,
  type Selection,
} from './model';

export function Lines({ look, lines }: { look: Look; lines: Payout['lines'] }) {
  const isBenefit = (id: number) => look.product.liabilities.some((one) => one.liability === id && one.is_benefit);
  return (
    <>
      {lines.map((one) => (
        <span key={one.liability} class="soft small">
          {isBenefit(one.liability)
            ? words.benefitLine(liabilityMark(look, one.liability), amount(one.paid_fen))
            : words.line(liabilityMark(look, one.liability), amount(one.expense_fen), amount(one.paid_fen))}
        </span>
      ))}
    </>
  );
}

function questionText(look: Look, { what, items, liability }: Question) {
  const first = (items[0] ?? 0) + 1;
  if (what === 'bill') return words.whatAboutBill;
  if (what === 'history') return words.isPreExisting;
  if (what === 'liability' && !items.length) return words.isBenefitDue(liabilityName(look, liability));
  if (what === 'item_class') return items.length > 1 ? words.whichClassAll(items.length) : words.whichClass(first);
  return items.length > 1 ? words.whatAboutItems(items.length, liabilityMark(look, liability)) : words.whatAboutItem(first);
}

function choiceText(look: Look, { what, items, liability }: Question, choice: string) {
  if (choice === 'refuse') return words.refuse(items.length);
  if (what !== 'liability') return wordFor(choiceWords, choice);
  if (!items.length) return choice === 'belongs' ? words.benefitDue : words.benefitNotDue;
  if (choice === 'belongs') return words.belongs(liabilityName(look, liability));
  const [other, ...further] = new Set(items.map((item) => look.bill.items[item]?.liability));
  return words.belongsNot(liabilityMark(look, liability), other && !further.length ? liabilityName(look, other) : '');
}

const FACTS_GROUP = 'facts';

type OptionProps = {
  group: number | string;
  title: string;
  sum: string;
  checked: boolean;
  onSelect: () => void;
  children?: ComponentChildren;
};

function Option({ group, title, sum, checked, onSelect, children }: OptionProps) {
  return (
    <label class="desk-option">
      <input type="radio" name={`question-${group}`} checked={checked} onChange={onSelect} />
      <b>{title}</b>
      <span class="desk-lines">{children}</span>
      <span class="desk-sum">{sum}</span>
    </label>
  );
}

type Props = { look: Look; selection: Selection; select: (selection: Selection) => void };

/** The verdicts that make all questions needless. */
function OtherVerdicts({ look, selection, select, group }: Props & Pick<OptionProps, 'group'>) {
  const option = (verdict: string) => ({
    group,
    checked: selection.verdict === verdict,
    onSelect: () => select({ ...selection, verdict }),
  });
  const confirms = declineConfirms(look);
  // What is left of an earlier payout shows once this is selected.
  const hasPaid = look.decisions.some((one) => grantOf(one) > 0);
  return (
    <>
      {look.verdicts.includes('ask_paper') && (
        <Option {...option('ask_paper')} title={words.askPaper} sum="–">
          <span class="soft small">{words.askPaperNote}</span>
        </Option>
      )}
      <Option {...option('decline')} title={confirms ? words.confirm : words.decline} sum={confirms || hasPaid ? '–' : amount(0)}>
        {confirms && (
          <span class="soft small">{look.verdicts.includes('accept') ? correctionWords.stays : words.confirmNote}</span>
        )}
      </Option>
    </>
  );
}

function Candidates({ look, selection, select, index, children }: Props & { index: number; children: ComponentChildren }) {
  const { code = '', candidates = [] } = look.ambiguous_diagnoses?.[index] ?? {};
  const chosen = selection.diagnoses ?? [];
  const others = chosen.filter((text) => !candidates.some((one) => one.choice === text));
  return (
    <fieldset aria-label={words.whichDiagnosis(code)}>
      <div class="title">
        <h2>{words.whichDiagnosis(code)}</h2>
        <span class="soft small">{words.payoutIn(currency())}</span>
      </div>
      {candidates.map(({ choice, payout, ...one }) => (
        <Option
          key={choice}
          group={-1 - index}
          title={`${one.code} ${one.name}`}
          sum={payout ? amount(grantOf(payout)) : '–'}
          checked={selection.verdict === 'accept' && chosen.includes(choice)}
          // Another diagnosis can have other questions.
          onSelect={() => select({ ...selection, verdict: 'accept', answers: [], diagnoses: [...others, choice] })}
        >
          {one.excluded && <span class="small">{choice.endsWith(':pay') ? words.paysExcluded : words.excludedCandidate}</span>}
          {one.has_questions && <span class="small">{words.furtherQuestions}</span>}
          {payout ? (
            <Lines look={look} lines={payout.lines} />
          ) : (
            <span class="soft small">
              <NodeText of={one.obstacle} />
            </span>
          )}
        </Option>
      ))}
      {children}
    </fieldset>
  );
}

/** The ways to enter the facts that the terms need and the bill lacks. */
function FactChoices({ look, selection, select, children }: Props & { children: ComponentChildren }) {
  return (
    <fieldset aria-label={words.whichFacts}>
      <div class="title">
        <h2>{words.whichFacts}</h2>
        <span class="soft small">{words.payoutIn(currency())}</span>
      </div>
      {look.fact_choices?.map(({ facts, payout, obstacle, has_questions }) => (
        <Option
          key={facts.join()}
          group={FACTS_GROUP}
          title={billFactsText(facts)}
          sum={payout ? amount(grantOf(payout)) : '–'}
          checked={selection.verdict === 'accept' && facts.every((one) => selection.facts?.includes(one))}
          // Other facts can have other questions.
          onSelect={() => select({ ...selection, verdict: 'accept', answers: [], facts })}
        >
          {has_questions && <span class="small">{words.furtherQuestions}</span>}
          {payout ? <Lines look={look} lines={payout.lines} /> : <NodeText of={obstacle} />}
        </Option>
      ))}
      {children}
    </fieldset>
  );
}

export function Questions(props: Props) {
  const { look, selection, select } = props;
  const all: Question[] = look.questions.length ? look.questions : [{ what: 'bill', items: [], liability: 0, choices: [] }];
  const ambiguous = look.ambiguous_diagnoses ?? [];
  // Choosing a diagnosis or a fact accepts the bill.
  const questions = all.filter(({ what }) => what !== 'bill' || !(ambiguous.length || look.fact_choices));
  const answer = (index: number, choice: string) =>
    select({
      ...selection,
      verdict: 'accept',
      answers: questions.map((_, at) => (at === index ? choice : (selection.answers[at] ?? 'open'))),
    });
  return (
    <>
      {look.fact_choices && (
        <FactChoices {...props}>
          {!questions.length && !ambiguous.length && <OtherVerdicts {...props} group={FACTS_GROUP} />}
        </FactChoices>
      )}
      {ambiguous.map((_, index) => (
        <Candidates {...props} index={index}>
          {!questions.length && index === ambiguous.length - 1 && <OtherVerdicts {...props} group={-1 - index} />}
        </Candidates>
      ))}
      {questions.map((question, index) => (
        <fieldset aria-label={questionText(look, question)}>
          <div class="title">
            <h2>{questionText(look, question)}</h2>
            <span class="soft small">{words.payoutIn(currency())}</span>
          </div>
          {question.choices.map(({ choice, lines, ...payout }) => (
            <Option
              key={choice}
              group={index}
              title={choiceText(look, question, choice)}
              sum={amount(grantOf(payout))}
              checked={selection.verdict === 'accept' && selection.answers[index] === choice}
              onSelect={() => answer(index, choice)}
            >
              <Lines look={look} lines={lines} />
            </Option>
          ))}
          {index === questions.length - 1 && <OtherVerdicts {...props} group={index} />}
        </fieldset>
      ))}
    </>
  );
}
