// Entries for single items and liabilities, for what the questions do not offer.

import { useState } from 'preact/hooks';
import { amount, currency, parseAmount, wordFor } from '../../core';
import { Dialog, Form, Notice, Select, Table, TextField } from '../../ui';
import { type Item, itemAmount, itemsOf } from './bill';
import { billFactsText, factOptions } from './bill_facts';
import { classWords, words } from './claim_words';
import { listWords } from './list_words';
import { type Entries, type Look, nameOf, type Selection } from './model';

/** Typed texts by the number of an item or a liability. */
export type TypedEntries = Record<keyof Entries, Map<number, string>> & { facts: string[] };

export const typedOf = (entries: Selection): TypedEntries => ({
  facts: entries.facts ?? [],
  item_classes: new Map(entries.item_classes.map((one) => [one.item, one.class])),
  refused_items: new Map(entries.refused_items.map((one) => [one.item, one.reason])),
  expenses: new Map(entries.expenses.map((one) => [one.liability, amount(one.amount_fen)])),
});

const textsOf = ({ typed, onType }: Props, name: keyof Entries) => ({
  get: (number: number) => typed[name].get(number) ?? '',
  set: (number: number, text: string) => onType({ ...typed, [name]: new Map(typed[name]).set(number, text) }),
  filled: [...typed[name]].filter(([, text]) => text.trim()),
});
type Texts = ReturnType<typeof textsOf>;

function ItemEntries({ look, classes, refusals }: { look: Look; classes: Texts; refusals: Texts }) {
  const [wanted, setWanted] = useState('');
  const items = itemsOf(look).filter((item) => `${item.name} ${item.code}`.toLowerCase().includes(wanted.trim().toLowerCase()));
  const classOf = ({ index, name, class: stated }: Item) => (
    <select
      aria-label={`${words.itemClass}: ${name}`}
      value={classes.get(index)}
      onChange={(event) => classes.set(index, event.currentTarget.value)}
    >
      <option value="">
        {wordFor(classWords, stated)} · {words.unchanged}
      </option>
      {(['A', 'B', 'C'] as const).map((one) => (
        <option key={one} value={one}>
          {classWords[one]}
        </option>
      ))}
    </select>
  );
  const refusalOf = ({ index, name }: Item) => (
    <input
      aria-label={`${words.refusalReason}: ${name}`}
      autocomplete="off"
      maxLength={170}
      value={refusals.get(index)}
      onInput={(event) => refusals.set(index, event.currentTarget.value)}
    />
  );
  return (
    <>
      {look.bill.items.length > 8 && <TextField label={words.findItem} value={wanted} onChange={setWanted} />}
      <Table
        rows={items}
        rowKey={(item) => item.index}
        empty={words.noItem}
        columns={[
          {
            title: words.item,
            cell: (item) => (
              <>
                {item.index + 1} · {item.name} <span class="soft mono">{item.code}</span>
              </>
            ),
          },
          { title: listWords.amountIn(currency()), class: 'num', cell: itemAmount },
          { title: words.itemClass, cell: classOf },
          {
            title: words.refusalReason,
            cell: (item) => (item.returned ? <span class="soft">{words.isReturn}</span> : refusalOf(item)),
          },
        ]}
      />
    </>
  );
}

/** For a fact that the bill states wrongly. */
function StatedFact({ stated, typed, onType }: Props & { stated: string }) {
  const [name = ''] = stated.split('=');
  const others = typed.facts.filter((one) => !one.startsWith(`${name}=`));
  return (
    <Select
      label={words.insteadOf(billFactsText([stated]))}
      value={typed.facts.find((one) => !others.includes(one)) ?? stated}
      onChange={(fact) => onType({ ...typed, facts: fact === stated ? others : [...others, fact] })}
      options={factOptions(name)}
    />
  );
}

type Props = {
  look: Look;
  typed: TypedEntries;
  onType: (typed: TypedEntries) => void;
  onEnter: (entries: Entries & { facts: string[] }) => void;
  onClose: () => void;
};

export function More(props: Props) {
  const { look, onEnter, onClose } = props;
  const classes = textsOf(props, 'item_classes');
  const refusals = textsOf(props, 'refused_items');
  const expenses = textsOf(props, 'expenses');
  const wrong = expenses.filled.filter(([, text]) => parseAmount(text) === null).map(([liability]) => liability);
  const isAboveBill = expenses.filled.reduce((sum, [, text]) => sum + (parseAmount(text) ?? 0), 0) > look.bill.total_fen;
  const enter = () => {
    onEnter({
      facts: props.typed.facts,
      item_classes: classes.filled.map(([item, text]) => ({ item, class: text })),
      refused_items: refusals.filled.map(([item, reason]) => ({ item, reason })),
      expenses: expenses.filled.map(([liability, text]) => ({ liability, amount_fen: parseAmount(text) ?? 0 })),
    });
    onClose();
  };
  return (
    <Dialog title={words.moreTitle} onClose={onClose} wide>
      <Form onSubmit={enter}>
        <p>{words.expenseAdvice}</p>
        <div class="fields desk-expenses">
          {look.product.liabilities.map((one) => (
            <TextField
              key={one.liability}
              label={nameOf(one)}
              inputMode="decimal"
              value={expenses.get(one.liability)}
              onChange={(text) => expenses.set(one.liability, text)}
              error={wrong.includes(one.liability) && words.badAmount}
            />
          ))}
          {look.bill.facts?.map((one) => (
            <StatedFact key={one} {...props} stated={one} />
          ))}
        </div>
        {isAboveBill && <Notice tone="bad">{words.aboveBill}</Notice>}
        <ItemEntries look={look} classes={classes} refusals={refusals} />
        <div class="desk-apply">
          <button type="submit" class="button main" disabled={wrong.length > 0 || isAboveBill}>
            {words.compute}
          </button>
        </div>
      </Form>
    </Dialog>
  );
}
