// What the counter prints for a patient to sign or to keep.

import { useState } from 'preact/hooks';
import { config, dayTime, defineWords, now, session, stayDays, useStore } from '../../core';
import { printing, TextField } from '../../ui';
import { LetterText, scopeText } from '../person/parts';
import { words as personWords } from '../person/words';
import { type Bill, numberTitle } from './bill';
import { settleWords } from './settle_words';
import type { Split } from './split';
import { masked } from './visit';
import { words } from './words';

export const documentWords = defineWords({
  name: ['姓名', 'Name'],
  days: ['就诊日期', 'Days of treatment'],
  billVersion: ['账单版本', 'Version of the bill'],
  printedAt: ['打印时间', 'Printed'],
  printedBy: ['打印人', 'Printed by'],
  cashier: ['收费员签字', "Cashier's signature"],
  patient: ['患者或家属签字', 'Signature of patient or relative'],
  seal: ['单位盖章', 'Seal of the institution'],
  code: ['核验码', 'Verification code'],
  codeHolds: [
    '核验码有效。请打开该记录，核对结算单上的姓名和金额。',
    'The code is valid. Open the stay and compare name and amounts with the sheet.',
  ],
  codeFails: [
    '核验未通过：核验码有误，或打印后结算已有变动。请以系统记录为准。',
    'Not verified: the code is wrong, or the settlement has changed since. Open the stay for its amounts.',
  ],
  issuedBy: ['出具单位', 'Handed out by'],
  recipient: ['签收人', 'Received by'],
  noInvoice: [
    '本单不是收费票据。如有疑问，请持本单和身份证件到本机构窗口，凭核验码查询核验。',
    'This sheet is not an invoice. If you have a question, bring it and your identity card to our counter, which verifies it by its code.',
  ],
  nameOnForm: ['姓名（仅用于打印，不保存）', 'Name to print (not stored)'],
  printForm: ['打印授权书供签字', 'Print the form to sign'],
  consent: ['个人医疗信息使用授权书', 'Consent to the use of medical data'],
  grantee: ['被授权机构', 'Recipient'],
  onlyStay: ['仅限住院号', 'Only for the stay'],
  declaration: [
    '本人知悉医疗信息属于敏感个人信息，同意上述机构在所列范围、用途和期限内调阅本人的资料。',
    'I know that medical data is sensitive. I agree that the recipient reads my data within the scope, purpose and period above.',
  ],
  rights: [
    '本人可随时到窗口或通过已登记的手机查询调阅记录、撤回授权。撤回不影响此前已进行的调阅。',
    'At a counter or on my registered phone, I can see the accesses and revoke this consent at any time. Revoking does not undo earlier accesses.',
  ],
  person: ['授权人签字', "Person's signature"],
  guardian: ['监护人签字', "Guardian's signature"],
  witness: ['经办人签字', "Clerk's signature"],
  date: ['日期', 'Date'],
});

/** An empty value is filled in by hand. A row with `undefined` is left out. */
type Row = [name: string, value: string | undefined];

const Heading = ({ title, rows }: { title: string; rows: Row[] }) => (
  <div class="counter-heading">
    <p class="strong">{config.institution_name}</p>
    <h1>{title}</h1>
    <dl>
      {[...rows, [documentWords.printedAt, dayTime(now())], [documentWords.printedBy, session.value?.name]]
        .filter(([, value]) => value !== undefined)
        .map(([name, value]) => (
          <div>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
    </dl>
  </div>
);

/** A node does not know a person's name from the number, so the clerk types it for the paper, or writes it there. */
export function NameOnPaper() {
  const [name, setName] = useState('');
  return (
    <>
      <div class="fields no-print">
        <TextField label={documentWords.nameOnForm} value={name} onChange={setName} />
      </div>
      <p class="strong only-print">
        {documentWords.name} {name.trim() || '_'.repeat(20)}
      </p>
    </>
  );
}

/** On paper only: where, by whom and when it was printed. */
export function PrintedBy() {
  useStore(printing);
  return (
    <p class="small only-print">
      {documentWords.issuedBy} {config.institution_name} · {documentWords.printedBy} {session.value?.name} · {dayTime(now())}
    </p>
  );
}

const Signatures = ({ of }: { of: string[] }) => (
  <div class="counter-signatures">
    {[...of, documentWords.date, documentWords.seal].map((name) => (
      <p>{name}</p>
    ))}
  </div>
);

export const SettlementHeading = ({ split, bill }: { split: Split; bill: Bill }) => (
  <Heading
    title={split.reversed ? settleWords.reversalSlip : settleWords.slip}
    rows={[
      [documentWords.name, bill.patient_name],
      [words.personNumber, masked(bill.person)],
      [numberTitle(bill), bill.number],
      [documentWords.days, stayDays(bill)],
      [documentWords.code, split.sheet_code],
      [documentWords.billVersion, settleWords.version(split.bill_version)],
    ]}
  />
);

export const SettlementFoot = () => (
  <>
    <Signatures of={[documentWords.cashier, documentWords.patient]} />
    <p class="small">{documentWords.noInvoice}</p>
  </>
);

/** The insurer's text stays as it is, because the receipt commits to it. Its first line is the title. */
export function LetterSheet({ text }: { text: string }) {
  const end = text.indexOf('\n') + 1;
  return (
    <div class="sheet">
      <div class="counter-heading">
        <h1 translate={false}>{text.slice(0, end)}</h1>
      </div>
      <LetterText text={text.slice(end)} />
      <PrintedBy />
      <Signatures of={[documentWords.witness, documentWords.recipient]} />
    </div>
  );
}

type ConsentFormProps = {
  person: string;
  name: string;
  terms: { granteeName: string; purposes: string[]; classes: string[]; to: string; guardian?: string };
  stay?: string;
  form: string;
};

export const ConsentForm = ({ person, name, terms, stay, form }: ConsentFormProps) => (
  <div class="sheet stack">
    <Heading
      title={documentWords.consent}
      rows={[
        [documentWords.name, name],
        [words.personNumber, person],
        [words.guardian, terms.guardian],
        [documentWords.grantee, terms.granteeName],
        [words.scope, scopeText(terms)],
        [documentWords.onlyStay, stay],
        [words.lastDay, terms.to],
        [words.form, form],
      ]}
    />
    <p>{documentWords.declaration}</p>
    {terms.purposes.includes('HPAYMT') && <p>{personWords.insurerLearns}</p>}
    <p>{documentWords.rights}</p>
    <Signatures of={[terms.guardian ? documentWords.guardian : documentWords.person, documentWords.witness]} />
  </div>
);
