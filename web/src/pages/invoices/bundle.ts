// The typed bill as a FHIR Bundle, so that the node reads it like a hospital's (docs/reference/bill-fields.md).

import { amount, badInput, config, normalized, parseAmount } from '../../core';
import { fundWords, type kindWords, type statedWords, words } from './words';

const OWN = 'https://baolian.example/fhir/';
const DEFINED = `${OWN}StructureDefinition/`;
const HL7 = 'http://terminology.hl7.org/CodeSystem/';
const ICD = 'urn:oid:2.16.156.10011.2.3.3.11';
const FORM = `${DEFINED}typed-form`;

export type Fund = keyof typeof fundWords;
type Line = { name: string; code: string; class: string; amount: string };
export type TypedInvoice = { code: string; number: string; total: string; funds: Partial<Record<Fund, string>>; lines: Line[] };
export const emptyLine: Line = { name: '', code: '', class: '', amount: '' };
export const emptyInvoice: TypedInvoice = { code: '', number: '', total: '', funds: {}, lines: [emptyLine] };
export const emptyBill = {
  kind: 'stay' as keyof typeof kindWords,
  hospital: '',
  patient: '',
  from: '',
  to: '',
  diagnoses: '',
  prescription: '',
  prescriber: '',
  prescribedOn: '',
  registration: '',
  disease: '',
  settlement: '',
  facts: {} as Partial<Record<keyof typeof statedWords, string>>,
  invoices: [emptyInvoice],
};
export type TypedBill = typeof emptyBill;

const DOCUMENTS = { HMP: 'hk-macao-permit', TWP: 'taiwan-permit', BIR: 'birth-certificate' };

function systemOf(person: string) {
  if (/^\d/.test(person)) return 'urn:oid:2.16.156.10011.1.3';
  const [, name = 'passport'] = Object.entries(DOCUMENTS).find(([prefix]) => person.startsWith(prefix)) ?? [];
  return `${OWN}NamingSystem/${name}`;
}

function fenOf(typed: string, label: string) {
  const fen = parseAmount(typed);
  if (fen === null) throw badInput(words.badAmount(label));
  return fen;
}

const moneyOf = (fen: number) => ({ value: fen / 10 ** config.minor_digits, currency: config.currency });
const sumOf = (all: number[]) => all.reduce((sum, one) => sum + one, 0);
const coded = (system: string, code: string) => ({ coding: [{ system, code }] });
const reference = (to: string) => ({ reference: to });
const present = <T>(...all: (T | '' | false)[]) => all.filter((one): one is T => Boolean(one));

function paymentOf({ funds }: TypedInvoice, total: number) {
  const parts = (Object.keys(fundWords) as Fund[]).map((url) => [url, fenOf(funds[url] || '0', fundWords[url])] as const);
  const rest = total - sumOf(parts.map(([, fen]) => fen));
  if (rest < 0) throw badInput(words.fundsAbove);
  const extension = [...parts, ['rest', rest] as const].map(([url, fen]) => ({ url, valueMoney: moneyOf(fen) }));
  return { url: `${DEFINED}invoice-payment`, extension };
}

function claimOf(bill: TypedBill, invoice: TypedInvoice, index: number) {
  const isSale = bill.kind === 'sale';
  const total = fenOf(invoice.total, words.total);
  const amounts = invoice.lines.map((line) => fenOf(line.amount, line.name));
  if (sumOf(amounts) !== total) throw badInput(words.linesDiffer(amount(sumOf(amounts))));
  if (invoice.lines.some((line) => !line.class)) throw badInput(words.classMissing);
  const facts = Object.entries(bill.facts).flatMap(([url, valueCode]) => present(valueCode && { url, valueCode }));
  const identifiers = { 'invoice-code': invoice.code, 'invoice-number': invoice.number, 'sale-number': isSale ? 'sale' : '' };
  return {
    resourceType: 'Claim',
    id: `invoice-${index + 1}`,
    extension: present<object>(
      paymentOf(invoice, total),
      facts.length > 0 && { url: `${DEFINED}bill-facts`, extension: facts },
      bill.settlement && { url: `${DEFINED}settlement-number`, valueString: normalized(bill.settlement) },
    ),
    identifier: Object.entries(identifiers).flatMap(([name, value]) =>
      present(value && { system: `${OWN}NamingSystem/${name}`, value: normalized(value) }),
    ),
    status: 'active',
    type: coded(`${HL7}claim-type`, isSale ? 'pharmacy' : 'institutional'),
    use: 'claim',
    patient: reference('Patient/patient'),
    provider: reference('Organization/provider'),
    billablePeriod: periodOf(bill),
    prescription: isSale && bill.prescription ? reference('MedicationRequest/prescription') : undefined,
    diagnosis: present(...normalized(bill.diagnoses).split(/[\s,;、]+/)).map((code, at) => ({
      sequence: at + 1,
      diagnosisCodeableConcept: coded(ICD, code),
      type: at === 0 ? [coded(`${HL7}ex-diagnosistype`, 'principal')] : undefined,
    })),
    item: invoice.lines.map((line, at) => ({
      sequence: at + 1,
      extension: [{ url: `${DEFINED}catalogue-class`, valueCode: line.class }],
      productOrService: { text: line.name, coding: line.code ? [{ code: normalized(line.code) }] : undefined },
      servicedDate: bill.kind === 'stay' ? undefined : bill.from,
      net: moneyOf(amounts[at] ?? 0),
      encounter: isSale ? undefined : [reference('Encounter/stay')],
    })),
    total: moneyOf(total),
  };
}

const periodOf = ({ kind, from, to }: TypedBill) => ({ start: from, end: kind === 'stay' ? to : from });

function encounterOf(bill: TypedBill) {
  const registration = Object.entries({ number: bill.registration, code: bill.disease }).flatMap(([url, value]) =>
    present(value && { url, [url === 'code' ? 'valueCode' : 'valueString']: normalized(value) }),
  );
  return {
    resourceType: 'Encounter',
    id: 'stay',
    extension: present<object>(
      bill.kind !== 'stay' && { url: `${DEFINED}report-kind`, valueCode: bill.kind },
      bill.kind === 'special-outpatient' &&
        registration.length > 0 && { url: `${DEFINED}special-disease`, extension: registration },
    ),
    status: 'finished',
    class: { system: `${HL7}v3-ActCode`, code: bill.kind === 'stay' ? 'IMP' : 'AMB' },
    subject: reference('Patient/patient'),
    period: periodOf(bill),
  };
}

export function bundleOf(bill: TypedBill, person: string): string {
  const resources = present<object>(
    {
      resourceType: 'Patient',
      id: 'patient',
      identifier: [{ system: systemOf(person), value: person }],
      name: bill.patient ? [{ text: bill.patient }] : undefined,
    },
    // The form stands beside its result, so that a correction begins with what was typed.
    {
      resourceType: 'Organization',
      id: 'provider',
      name: bill.hospital,
      extension: [{ url: FORM, valueString: JSON.stringify(bill) }],
    },
    bill.kind !== 'sale' && encounterOf(bill),
    bill.kind === 'sale' &&
      bill.prescription && {
        resourceType: 'MedicationRequest',
        id: 'prescription',
        identifier: [
          { value: normalized(bill.prescription), assigner: bill.prescriber ? { display: bill.prescriber } : undefined },
        ],
        status: 'active',
        intent: 'order',
        subject: reference('Patient/patient'),
        authoredOn: bill.prescribedOn || undefined,
      },
    ...bill.invoices.map((invoice, index) => claimOf(bill, invoice, index)),
  );
  return JSON.stringify(
    { resourceType: 'Bundle', type: 'collection', entry: resources.map((resource) => ({ resource })) },
    null,
    1,
  );
}

/** The form that gives exactly this file; null for any other file. */
export function formOf(file: string, person: string): TypedBill | null {
  try {
    const form: TypedBill = { ...emptyBill, ...JSON.parse(JSON.parse(file).entry[1].resource.extension[0].valueString) };
    return bundleOf(form, person) === file ? form : null;
  } catch {
    return null;
  }
}
