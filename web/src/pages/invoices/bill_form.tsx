// The form in which a clerk types an invoice.

import { today } from '../../core';
import { Select, TextField } from '../../ui';
import { emptyInvoice, emptyLine, type Fund, type TypedBill, type TypedInvoice } from './bundle';
import { classWords, fundWords, kindWords, statedWords, valueWords, words } from './words';

type Edited<T> = { value: T; onChange: (value: T) => void };

const fieldsOf =
  <T,>({ value, onChange }: Edited<T>) =>
  <K extends keyof T>(name: K): Edited<T[K]> => ({
    value: value[name],
    onChange: (next) => onChange({ ...value, [name]: next }),
  });

const optional = ({ value, onChange }: Edited<string | undefined>) => ({ value: value ?? '', onChange });

/** Each element, with a button that removes it unless it is the only one. */
const elementsOf = <T,>({ value, onChange }: Edited<T[]>) =>
  value.map((one, at) => ({
    value: one,
    onChange: (next: T) => onChange(value.with(at, next)),
    remove: value.length > 1 && (
      <button type="button" class="button small" onClick={() => onChange(value.toSpliced(at, 1))}>
        {words.remove}
      </button>
    ),
  }));

const AddButton = <T,>({ label, to, empty }: { label: string; to: Edited<T[]>; empty: T }) => (
  <button type="button" class="button small" onClick={() => to.onChange([...to.value, empty])}>
    {label}
  </button>
);

function InvoiceFields(invoice: Edited<TypedInvoice>) {
  const field = fieldsOf(invoice);
  const fund = fieldsOf(field('funds'));
  return (
    <>
      <div class="fields">
        <TextField label={words.code} inputMode="numeric" {...field('code')} />
        <TextField label={words.number} inputMode="numeric" required {...field('number')} />
        <TextField label={words.total} inputMode="decimal" required {...field('total')} />
      </div>
      <p class="small soft">{words.digitalHint}</p>
      <div class="fields">
        {(Object.keys(fundWords) as Fund[]).map((name) => (
          <TextField
            key={name}
            label={fundWords[name]}
            inputMode="decimal"
            required={name === 'basic-pool'}
            {...optional(fund(name))}
          />
        ))}
      </div>
      {elementsOf(field('lines')).map((line) => (
        <div class="fields invoices-line">
          <TextField label={words.item} required {...fieldsOf(line)('name')} />
          <TextField label={words.itemCode} {...fieldsOf(line)('code')} />
          <Select
            label={words.itemClass}
            options={[['', words.choose], ...Object.entries(classWords)]}
            {...fieldsOf(line)('class')}
          />
          <TextField label={words.amount} inputMode="decimal" required {...fieldsOf(line)('amount')} />
          {line.remove}
        </div>
      ))}
    </>
  );
}

export function BillForm(bill: Edited<TypedBill>) {
  const field = fieldsOf(bill);
  const { kind, from } = bill.value;
  return (
    <>
      <div class="fields">
        <Select label={words.kind} options={Object.entries(kindWords) as [typeof kind, string][]} {...field('kind')} />
        <TextField label={words.hospital} required {...field('hospital')} />
        <TextField label={words.patient} {...field('patient')} />
      </div>
      <div class="fields">
        <TextField label={kind === 'stay' ? words.from : words.day} type="date" max={today()} required {...field('from')} />
        {kind === 'stay' && <TextField label={words.to} type="date" min={from} max={today()} required {...field('to')} />}
        <TextField label={words.settlement} {...field('settlement')} />
      </div>
      <TextField label={words.diagnoses} hint={words.diagnosesHint} required={kind !== 'sale'} {...field('diagnoses')} />
      {kind === 'special-outpatient' && (
        <div class="fields">
          <TextField label={words.registration} {...field('registration')} />
          <TextField label={words.disease} {...field('disease')} />
        </div>
      )}
      {kind === 'sale' && (
        <div class="fields">
          <TextField label={words.prescription} {...field('prescription')} />
          <TextField label={words.prescriber} {...field('prescriber')} />
          <TextField label={words.prescribedOn} type="date" max={today()} {...field('prescribedOn')} />
        </div>
      )}
      <fieldset class="fields invoices-line">
        <legend>{words.facts}</legend>
        {(Object.keys(statedWords) as (keyof typeof statedWords)[]).map((name) => {
          const values = name === 'hospital_grade' ? (['3', '2', '1', 'none'] as const) : (['yes', 'no'] as const);
          return (
            <Select<string>
              key={name}
              label={statedWords[name]}
              options={[['', words.notStated], ...values.map((one) => [one, valueWords[one]] as const)]}
              {...optional(fieldsOf(field('facts'))(name))}
            />
          );
        })}
      </fieldset>
      {elementsOf(field('invoices')).map((invoice, at) => (
        <fieldset class="stack">
          <legend>{words.invoiceNumber(at + 1)}</legend>
          <InvoiceFields value={invoice.value} onChange={invoice.onChange} />
          <div class="row">
            <AddButton label={words.addLine} to={fieldsOf(invoice)('lines')} empty={emptyLine} />
            <span class="grow" />
            {invoice.remove}
          </div>
        </fieldset>
      ))}
      <div class="row">
        <AddButton label={words.addInvoice} to={field('invoices')} empty={emptyInvoice} />
      </div>
    </>
  );
}
