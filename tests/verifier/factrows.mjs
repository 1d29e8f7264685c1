// Section 18: which facts an applied operation of each kind gives, row by row as in the document.
//
// A row is a function of a context c = {content, first, filed, alarms, attestor, person, approver, countersigner, time, code, protocol} that gives a
// list of facts: none if its condition does not hold. c.first.NAME is the first event of that name whose body decodes, or undefined; c.filed are the
// claims of all events `filed`, c.alarms the alarms of all events of a sweep; c.attestor and c.person say whether a cosignature of that capacity is
// there, c.approver and c.countersigner are the keys of the first such cosigners. c.time and c.code give the forms TIME and CODE of the file's texts.
// Rows that belong to a line of a batch also get its number i.

import { ZERO_HASH } from './crypto.mjs';
import { RECORDS_EXPORT } from './exportrows.mjs';
import { POLICY_ROWS } from './policyrows.mjs';
import { DATE, ENCOUNTER, INSTITUTION, MONTH, POLICY, RECORD, SET, SUBJECT, agreed, always, attested, bySender, enforced, stated } from './rows.mjs';

// ---- parts that several kinds share

const byReader = (c) => INSTITUTION(c.content.originator.institution);

const isMember = (c) => c.content.originator.signed_by === 'member';
const isInstitution = (c) => c.content.originator.signed_by === 'institution';

const WHO_READS = [
  enforced('record', (c) => RECORD(c.content.record)),
  enforced('reader', (c) => c.content.originator.institution),
  enforced('member', (c) => c.content.originator.member, isMember),
  stated('member', (c) => c.content.originator.member, byReader, isInstitution),
  enforced('mode', (c) => c.content.mode, isMember),
  stated('mode', (c) => c.content.mode, byReader, isInstitution),
  stated('purpose', (c) => c.content.purpose, byReader),
  stated('trigger', (c) => c.content.trigger, byReader),
  stated('asked_by', (c) => c.content.asked_by, byReader, (c) => c.texts >= 4 && Boolean(c.content.asked_by)),
];

const employee = (c) => c.content.employee;
const EMPLOYEE = [
  enforced('employee', (c) => employee(c).member, (c) => employee(c)?.signed_by === 'member'),
  stated('employee', (c) => employee(c).member, (c) => INSTITUTION(employee(c).institution), (c) => employee(c)?.signed_by === 'institution'),
];

// From protocol version 3 on, validators do not know whether two care pseudonyms are of one person.
const listed = (name, value, when = always) => (c) => (c.protocol >= 3 ? stated(name, value, bySender, when) : enforced(name, value, when))(c);
const isUncheckable = (c) => (c.protocol >= 3 && c.content.basis.kind === 'consent') || c.content.basis.kind === 'break_glass';
const grantedBasis = (name, value) => (c) => (isUncheckable(c) ? stated(name, value, byReader, granted) : enforced(name, value, granted))(c);

const CONSENTED = (terms) => [
  attested('purposes', (c) => SET(terms(c).purposes)),
  attested('classes', (c) => SET(terms(c).classes)),
  attested('level_ceiling', (c) => terms(c).level_ceiling),
];

const listedRecords = (c) => c.content.disclosure.records.map(RECORD);

const FILED_LINES = {
  count: (c) => c.filed.length,
  rows: [
    enforced('claim_filed', (c, i) => c.filed[i].claim),
    enforced('policy', (c, i) => c.filed[i].policy),
    enforced('insurer', (c, i) => c.filed[i].insurer),
  ],
};

// ---- consent.*

const terms = (c) => c.content.terms;

const CONSENT_GIVE = {
  needs: ['consent_given'],
  rows: [
    enforced('consent', (c) => terms(c).id),
    enforced('subject', (c) => SUBJECT(terms(c).subject)),
    enforced('grantee', (c) => terms(c).grantee),
    attested('giver', (c) => terms(c).giver),
    ...CONSENTED(terms),
    attested('holds_from', (c) => (terms(c).from === 0n ? 'when_given' : c.time(terms(c).from))),
    attested('holds_to', (c) => c.time(terms(c).to)),
    attested('automatic_reading', (c) => terms(c).automatic),
    attested('encounter', (c) => terms(c).encounter, (c) => terms(c).encounter !== null),
    attested('exceptions', (c) => terms(c).exceptions.length, (c) => terms(c).exceptions.length > 0),
    enforced('attestation', (c) => c.first.consent_given.attestation),
    enforced('attested_by', (c) => c.first.consent_given.attested_by, (c) => c.first.consent_given.attested_by !== ZERO_HASH),
  ],
};

const CONSENT_CONFIRM = {
  needs: ['consents_confirmed'],
  rows: [
    enforced('attestation', (c) => c.first.consents_confirmed.attestation),
    enforced('attested_by', (c) => c.first.consents_confirmed.attested_by, (c) => c.first.consents_confirmed.attested_by !== ZERO_HASH),
  ],
  lines: {
    count: (c) => c.content.consents.length,
    rows: [
      enforced('consent', (c, i) => c.content.consents[i].id),
      enforced('terms_hash', (c, i) => c.content.consents[i].hash),
    ],
  },
};

const registeredKey = (c) => c.first.person_key_registered;

const CONSENT_REGISTER_KEY = {
  needs: ['person_key_registered'],
  rows: [
    enforced('subject', (c) => SUBJECT(registeredKey(c).subject)),
    enforced('person_key', (c) => registeredKey(c).key ?? 'none'),
    enforced('attested_by', (c) => registeredKey(c).attested_by),
    stated('key_is_the_persons', () => 'yes', (c) => INSTITUTION(registeredKey(c).attested_by), (c) => registeredKey(c).key !== null),
  ],
};

const withdrawn = (c) => c.first.claims_withdrawn?.claims ?? [];

const CONSENT_REVOKE = {
  needs: ['consent_revoked'],
  rows: [
    enforced('consent', (c) => c.first.consent_revoked.consent),
    enforced('subject', (c) => SUBJECT(c.first.consent_revoked.subject)),
    enforced('grantee', (c) => c.first.consent_revoked.grantee),
    attested('the_person_wants_it', () => 'yes'),
    ...EMPLOYEE,
    enforced('claims_withdrawn', (c) => withdrawn(c).length, (c) => c.first.claims_withdrawn !== undefined),
  ],
  lines: {
    count: (c) => withdrawn(c).length,
    rows: [
      enforced('claim_withdrawn', (c, i) => withdrawn(c)[i].claim),
      enforced('insurer', (c, i) => withdrawn(c)[i].insurer),
    ],
  },
};

// ---- records.*

const byRegistrar = (c) => INSTITUTION(c.first.record_registered.custodian);

const RECORDS_REGISTER = {
  needs: ['record_registered'],
  rows: [
    enforced('record', (c) => RECORD(c.first.record_registered.record)),
    enforced('custodian', (c) => c.first.record_registered.custodian),
    stated('subject', (c) => SUBJECT(c.content.subject), byRegistrar),
    stated('class', (c) => c.content.record_class, byRegistrar),
    stated('level', (c) => c.content.level, byRegistrar),
    stated('commitment', (c) => c.content.commitment, byRegistrar),
  ],
};

const isStatedBasis = (c) => c.content.basis.kind === 'care' || isUncheckable(c);
const byLocalReader = (c) => INSTITUTION(c.first.record_read.reader);

// Texts version 1 know no denied local reading: nothing follows its kind.
const RECORDS_READ = {
  needs: ['record_read'],
  emptyWith: 'denied',
  rows: [
    enforced('reading', () => 'local'),
    ...WHO_READS,
    enforced('custodian', (c) => c.first.record_read.custodian),
    stated(
      'subject', (c) => SUBJECT(c.first.record_read.subject),
      (c) => INSTITUTION(c.first.record_read.custodian), (c) => c.first.record_read.subject !== null,
    ),
    enforced('basis', (c) => c.content.basis.kind, (c) => !isStatedBasis(c)),
    stated('basis', (c) => c.content.basis.kind, byLocalReader, isStatedBasis),
    enforced('basis_id', (c) => c.content.basis.id, (c) => !isStatedBasis(c)),
    stated('basis_id', (c) => c.content.basis.id, byLocalReader, isStatedBasis),
  ],
};

const granted = (c) => c.first.granted !== undefined;
const denied = (c) => !granted(c); // demanded by needsOneOf
const byDenied = (c) => INSTITUTION(c.first.denied.reader);

const WHO_REQUESTS = [
  enforced('reading', (c) => (granted(c) ? 'granted' : 'denied')),
  enforced('grant', (c) => c.first.granted.grant, granted),
  enforced('denied_because', (c) => c.code(c.first.denied.code), denied),
  ...WHO_READS,
  enforced('custodian', (c) => c.first.granted.custodian, granted),
  stated(
    'subject', (c) => SUBJECT(c.first.granted.subject),
    (c) => INSTITUTION(c.first.granted.custodian), (c) => granted(c) && c.first.granted.subject !== null,
  ),
  stated('subject', (c) => SUBJECT(c.first.denied.subject), () => 'custodian', (c) => denied(c) && c.first.denied.subject !== null),
  grantedBasis('basis', (c) => c.content.basis.kind),
  stated('basis', (c) => c.content.basis.kind, byDenied, denied),
  grantedBasis('basis_id', (c) => c.content.basis.id),
  stated('basis_id', (c) => c.content.basis.id, byDenied, denied),
];

const RECORDS_REQUEST = {
  needsOneOf: ['granted', 'denied'],
  rows: [
    ...WHO_REQUESTS,
    enforced('consent', (c) => c.first.granted.consent, granted),
    enforced('attestation', (c) => c.first.granted.attestation, granted),
    enforced('release_until', (c) => c.time(c.first.granted.expires_at), granted),
    stated('via', (c) => c.content.via, (c) => INSTITUTION(c.first.granted.reader), granted),
  ],
};

const byReleaser = (c) => INSTITUTION(c.first.released.custodian);

const RECORDS_RELEASE = {
  needs: ['released'],
  rows: [
    enforced('reading', () => 'released'),
    enforced('grant', (c) => c.first.released.grant),
    enforced('record', (c) => RECORD(c.first.released.record)),
    enforced('reader', (c) => c.first.released.reader),
    enforced('custodian', (c) => c.first.released.custodian),
    enforced('commitment', (c) => c.content.commitment),
    stated('wrap_hash', (c) => c.content.wrap_hash, byReleaser),
    stated('ciphertext_hash', (c) => c.content.ciphertext_hash, byReleaser),
    enforced('receive_until', (c) => c.time(c.first.released.ends_at)),
  ],
};

const bothEnds = (c) => `${INSTITUTION(c.first.received.custodian)} and ${INSTITUTION(c.first.received.reader)}`;
const opened = (c) => c.first.opened !== undefined;

const RECORDS_RECEIVE = {
  needs: ['received'],
  rows: [
    enforced('reading', () => 'received'),
    enforced('grant', (c) => c.first.received.grant),
    enforced('record', (c) => RECORD(c.first.received.record)),
    enforced('reader', (c) => c.first.received.reader),
    enforced('custodian', (c) => c.first.received.custodian),
    agreed('commitment', (c) => c.content.commitment, bothEnds, (c) => c.first.received.result === 'ok'),
    stated(
      'mismatch', (c) => c.content.commitment,
      (c) => INSTITUTION(c.first.received.reader), (c) => c.first.received.result === 'mismatch',
    ),
    enforced('claim_opened', (c) => c.first.opened.claim, opened),
    enforced('insurer', (c) => c.first.opened.insurer, opened),
    enforced('decision_due', (c) => c.time(c.first.opened.due), opened),
  ],
};

// ---- product.register, policies.enrol

const byInsurer = (c) => INSTITUTION(c.content.insurer);

const PRODUCT_REGISTER = {
  rows: [
    enforced('product', (c) => c.content.product),
    enforced('product_version', (c) => c.content.product_version),
    enforced('insurer', (c) => c.content.insurer),
    stated('content_hash', (c) => c.content.content, byInsurer),
    stated('cover_basis', (c) => c.content.cover_basis, byInsurer),
    stated('authorization', (c) => c.content.authorization, byInsurer),
    stated('payer_rank', (c) => c.content.payer_rank, byInsurer),
    stated('premium_sources', (c) => SET(c.content.premium_sources), byInsurer),
    stated('starts_from', (c) => DATE(c.content.from_day), byInsurer),
    stated('starts_to', (c) => DATE(c.content.to_day), byInsurer),
    (c) => (c.content.sharers ?? []).flatMap(({ institution, share }) => [
      ...enforced('sharer', () => institution)(c),
      ...agreed('share', () => share, () => `${byInsurer(c)} and ${INSTITUTION(institution)}`)(c),
    ]),
  ],
};

const enrolLine = (c, i) => c.content.lines[i];

const GIVER = stated('giver', () => 'guardian', bySender, (c, i) => c.content.by_guardian?.includes(i));

const POLICIES_ENROL = {
  needs: ['enrolled'],
  rows: [
    enforced('product', (c) => c.content.product),
    enforced('product_version', (c) => c.content.product_version),
    enforced('insurer', (c) => c.first.enrolled.insurer),
    enforced('lines', (c) => c.first.enrolled.lines),
    enforced('attestation', (c) => c.first.enrolled.attestation),
    enforced('attested_by', (c) => c.first.enrolled.attested_by, (c) => c.first.enrolled.attested_by !== ZERO_HASH),
    ...CONSENTED((c) => c.content),
    attested('automatic_reading', (c) => c.content.automatic),
  ],
  lines: {
    count: (c) => c.content.lines.length,
    rows: [
      enforced('policy', (c, i) => POLICY(enrolLine(c, i))),
      enforced('subject', (c, i) => SUBJECT(enrolLine(c, i).subject)),
      attested('premium_class', (c, i) => enrolLine(c, i).premium_class),
      attested('premium_source', (c, i) => enrolLine(c, i).premium_source),
      attested('cover_from', (c, i) => DATE(enrolLine(c, i).from_day)),
      attested('cover_to', (c, i) => DATE(enrolLine(c, i).to_day)),
      enforced('consent', (c, i) => POLICY(enrolLine(c, i))),
      attested('holds_to', (c, i) => c.time(enrolLine(c, i).consent_to)),
      GIVER,
    ],
  },
};

// ---- claims.*

const disclosed = (c) => c.content.disclosure !== null;
const isConfirmed = (c) => c.countersigner !== null && Boolean(c.content.settlement);

function billRows(reporter) {
  const byReporter = (c) => INSTITUTION(reporter(c));
  return [
    enforced('reporter', reporter),
    stated('report_kind', (c) => c.content.kind, byReporter),
    stated('first_month', (c) => MONTH(c.content.first_month), byReporter),
    stated('last_month', (c) => MONTH(c.content.last_month), byReporter),
    enforced('payload', (c) => RECORD(c.content.payload)),
    stated('payload_commitment', (c) => c.content.payload.commitment, byReporter),
    enforced('invoices', (c) => c.content.invoices.length),
  ];
}

const BILL_FINDINGS = [
  enforced(
    'not_filed', (c) => c.first.not_filed.filings.map((filing) => `${filing.insurer} ${c.code(filing.code)}`),
    (c) => c.first.not_filed !== undefined,
  ),
  (c) => (c.first.invoices_doubled?.invoices ?? []).flatMap(({ tag, other }) => [
    ...enforced('doubled_invoice', () => tag)(c), ...enforced('other_reporter', () => other)(c),
  ]),
  enforced('bureau', (c) => c.countersigner, isConfirmed),
  agreed('public_settlement', (c) => c.content.settlement, () => 'sender and the bureau', isConfirmed),
  stated('care_subject', (c) => SUBJECT(c.content.disclosure.care_subject), bySender, disclosed),
  listed('listed_record', listedRecords, disclosed),
];

const CLAIMS_REPORT = {
  needs: ['reported'],
  rows: [
    enforced('encounter', (c) => ENCOUNTER(c.first.reported.reporter, c.content.encounter)),
    ...billRows((c) => c.first.reported.reporter),
    enforced('claims', (c) => c.first.reported.claims),
    enforced('file_until', (c) => c.time(c.first.reported.lapses_at)),
    ...BILL_FINDINGS,
  ],
  lines: FILED_LINES,
};

const isFiledLine = (c, i) => i < c.filed.length;
const ofAmended = (name) => enforced(name, (c, i) => c.first.encounter_amended.claims[i - c.filed.length][name], (c, i) => !isFiledLine(c, i));

const CLAIMS_AMEND = {
  needs: ['encounter_amended'],
  rows: [
    enforced('encounter', (c) => c.first.encounter_amended.encounter),
    ...billRows((c) => c.first.encounter_amended.reporter),
    ...BILL_FINDINGS,
  ],
  lines: {
    count: (c) => c.filed.length + c.first.encounter_amended.claims.length,
    rows: [...FILED_LINES.rows.map((one) => (c, i) => (isFiledLine(c, i) ? one(c, i) : [])), ofAmended('claim'), ofAmended('insurer')],
  },
};

const CLAIMS_FILE = {
  rows: [
    enforced('encounter', (c) => c.content.encounter),
    enforced('subject', (c) => SUBJECT(c.content.filing.subject)),
    enforced('consent', (c) => c.content.filing.consent),
    stated('care_subject', (c) => SUBJECT(c.content.disclosure.care_subject), bySender),
    listed('listed_record', listedRecords),
  ],
  lines: FILED_LINES,
};

// ---- from the decision to the end of a claim

const decision = (c) => c.first.claim_decided;
const isPayable = (c) => c.content.outcome === 'payable';
const byRegulator = (c) => c.first.regulator_countersigned !== undefined;
// In texts version 1 only the reporter's own countersignature makes facts agreed.
const isCountersigned = (c) => isPayable(c) && c.content.countersigning === 'countersigned' && (c.texts >= 2 || !byRegulator(c));
const byDecider = (c) => INSTITUTION(decision(c).insurer);
const countersigner = (c) => (byRegulator(c) ? c.first.regulator_countersigned.regulator : decision(c).reporter);
const byBoth = (c) => `${INSTITUTION(decision(c).insurer)} and ${INSTITUTION(countersigner(c))}`;
const payouts = (c) => c.content.lines.map((line) => `invoice ${line.invoice ?? ZERO_HASH} payout ${line.payout} balance ${line.balance_before}`);
const yesOrNo = (value) => (value ? 'yes' : 'no');
const notZeros = (id) => id !== ZERO_HASH;

// Agreed where the reporter countersigned, else only stated by the insurer.
function vouched(name, value, when = always) {
  const pair = [
    agreed(name, value, byBoth, (c, i) => isCountersigned(c) && when(c, i)),
    stated(name, value, byDecider, (c, i) => !isCountersigned(c) && when(c, i)),
  ];
  return (c, i) => pair.flatMap((one) => one(c, i));
}

const isSettled = (c) => Boolean(c.content.settlement && decision(c).settled);

const CLAIMS_DECIDE = {
  needs: ['claim_decided'],
  rows: [
    enforced('claim', (c) => c.content.claim),
    enforced('decision_number', (c) => c.content.number),
    enforced('insurer', (c) => decision(c).insurer),
    vouched('claim_outcome', (c) => c.content.outcome),
    enforced('payload_version', (c) => c.content.payload_version),
    enforced('product_version', (c) => c.content.product_version),
    enforced('code_map', (c) => c.content.map, (c) => notZeros(c.content.map)),
    stated('rule_set', (c) => c.content.rule_set, byDecider),
    stated('engine', (c) => c.content.engine, byDecider),
    enforced('persons_signed', (c) => decision(c).persons, (c) => decision(c).persons !== 0),
    vouched('decision_commitment', (c) => c.content.decision),
    enforced('countersigning', (c) => c.content.countersigning, isPayable),
    enforced('regulator', (c) => c.first.regulator_countersigned.regulator, (c) => c.texts >= 2 && isPayable(c) && byRegulator(c)),
    enforced('flag_on', (c) => c.first.flag_raised.raised_on, (c) => c.texts >= 2 && isPayable(c) && c.first.flag_raised !== undefined),
    vouched('withheld', (c) => c.content.withheld, isPayable),
    vouched('payout', payouts, isPayable),
    enforced('sums_moved', (c) => c.content.lines.length, isPayable),
    enforced('total_before', (c) => c.content.total_before, isPayable),
    enforced('accumulators', (c) => c.content.accumulators.length, isPayable),
    vouched('escrow_hash', (c) => c.content.escrow, isPayable),
    vouched('payee', (c) => c.content.settlement.payee, isSettled),
    vouched('kept', (c) => c.content.settlement.kept, isSettled),
    vouched('benefit', (c) => c.content.settlement.benefit, (c) => isSettled(c) && notZeros(c.content.settlement.benefit)),
    enforced('replaces', (c) => decision(c).settled.replaces, (c) => isSettled(c) && decision(c).settled.replaces !== 0),
    enforced('earlier_decisions', (c) => c.content.settlement.sequence, isSettled),
    enforced('next_due', (c) => c.time(decision(c).due), (c) => !isSettled(c) || c.content.settlement.payee === 'person'),
  ],
};

const CLAIMS_SUPPLEMENT = {
  needs: ['claim_supplemented'],
  rows: [
    enforced('claim', (c) => c.content.claim),
    enforced('insurer', (c) => c.first.claim_supplemented.insurer),
    enforced('brought_by', (c) => c.first.claim_supplemented.brought_by),
    listed('record', (c) => c.content.records.map(RECORD)),
    enforced('next_due', (c) => c.time(c.first.claim_supplemented.due)),
  ],
};

const byPayer = (c) => INSTITUTION(c.first.claim_paid.insurer);

const CLAIMS_PAY = {
  needs: ['claim_paid'],
  rows: [
    enforced('claim', (c) => c.content.claim),
    enforced('decision_number', (c) => c.content.number),
    enforced('insurer', (c) => c.first.claim_paid.insurer),
    stated('payee_kind', (c) => c.content.payee_kind, byPayer),
    stated('payment_reference', (c) => c.content.reference, byPayer),
    enforced('claim_closed', (c) => yesOrNo(c.first.claim_paid.closed)),
  ],
};

const CLAIMS_WITHDRAW = {
  needs: ['claim_withdrawn'],
  rows: [
    enforced('claim', (c) => c.first.claim_withdrawn.claim),
    enforced('insurer', (c) => c.first.claim_withdrawn.insurer),
    enforced('attested_by', (c) => c.first.claim_withdrawn.attested_by, (c) => notZeros(c.first.claim_withdrawn.attested_by)),
    ...EMPLOYEE,
  ],
};

const CLAIMS_REQUEST_REVIEW = {
  needs: ['review_requested'],
  rows: [
    enforced('claim', (c) => c.first.review_requested.claim),
    enforced('insurer', (c) => c.first.review_requested.insurer),
    enforced('attested_by', (c) => c.first.review_requested.attested_by, (c) => notZeros(c.first.review_requested.attested_by)),
    enforced('next_due', (c) => c.time(c.first.review_requested.due)),
    ...EMPLOYEE,
  ],
};

const CLAIMS_LATE_COUNTERSIGN = {
  needs: ['late_countersigned'],
  rows: [
    enforced('claim', (c) => c.first.late_countersigned.claim),
    enforced('decision_number', (c) => c.first.late_countersigned.number),
    enforced('reporter', (c) => c.first.late_countersigned.reporter),
  ],
};

const CLAIMS_EXPLAINED = {
  needs: ['claim_explained'],
  rows: [
    enforced('claim', (c) => c.content.claim),
    enforced('decision_number', (c) => c.content.number),
    enforced('insurer', (c) => c.first.claim_explained.insurer),
    stated('explanation', (c) => c.content.explanation, (c) => INSTITUTION(c.first.claim_explained.insurer)),
    enforced('claim_closed', (c) => yesOrNo(c.first.claim_explained.closed)),
  ],
};

const isList = (c) => 'kind' in c.content;
const byPublisher = (c) => INSTITUTION(c.first.catalog_published.publisher);

const CATALOG_PUBLISH = {
  needs: ['catalog_published'],
  rows: [
    enforced('catalog', (c) => c.content.catalog),
    enforced('catalog_version', (c) => c.content.catalog_version),
    enforced('publisher', (c) => c.first.catalog_published.publisher),
    stated('map_hash', (c) => c.content.content, byPublisher, (c) => !isList(c)),
    enforced('list_kind', (c) => c.content.kind, isList),
    stated('list_hash', (c) => c.content.content, byPublisher, isList),
  ],
};

const accountRows = (account, when) => [
  enforced('insurer', (c, i) => account(c, i).insurer, when),
  enforced('reporter', (c, i) => account(c, i).reporter, when),
  enforced('account_month', (c, i) => MONTH(account(c, i).month), when),
];
const settled = (c) => c.first.account_settled;

const ACCOUNTS_SETTLE = {
  needs: ['account_settled'],
  rows: [
    ...accountRows((c) => c.content.account),
    enforced('account_sum', (c) => c.content.sum),
    enforced('confirmed_by', (c) => settled(c).confirmed_by),
    enforced('countersigned_by', (c) => settled(c).payer),
    agreed('payment_reference', (c) => c.content.reference, (c) => `${INSTITUTION(settled(c).confirmed_by)} and ${INSTITUTION(settled(c).payer)}`),
    ...EMPLOYEE,
  ],
};

const isAccount = (c, i) => 'account' in c.alarms[i];

const SYSTEM_SWEEP = {
  rows: [enforced('swept_to', (c) => c.time(c.content.up_to))],
  lines: {
    count: (c) => c.alarms.length,
    rows: [
      enforced('claim', (c, i) => c.alarms[i].claim, (c, i) => 'claim' in c.alarms[i]),
      enforced('system', (c, i) => c.alarms[i].system, (c, i) => 'system' in c.alarms[i]),
      ...accountRows((c, i) => c.alarms[i].account, isAccount),
      enforced('overdue', (c, i) => c.alarms[i].kind ?? (isAccount(c, i) ? 'account_settle' : 'access_report')),
      enforced('was_due', (c, i) => c.time(c.alarms[i].due)),
      enforced('debtor', (c, i) => c.alarms[i].debtor ?? c.alarms[i].institution, (c, i) => !isAccount(c, i) && notZeros(c.alarms[i].debtor)),
      enforced('next_step', () => 'insurer_review', (c, i) => c.texts >= 2 && c.protocol >= 2 && c.alarms[i].kind === 'person_paper'),
    ],
  },
};

// needs: events without which a file is refused; lines: rows of each line of a batch, after all rows of the whole operation.
export const FACT_ROWS = new Map([
  ['consent.give', CONSENT_GIVE],
  ['consent.confirm', CONSENT_CONFIRM],
  ['consent.revoke', CONSENT_REVOKE],
  ['consent.register_key', CONSENT_REGISTER_KEY],
  ['records.register', RECORDS_REGISTER],
  ['records.read', RECORDS_READ],
  ['records.request', RECORDS_REQUEST],
  ['records.release', RECORDS_RELEASE],
  ['records.receive', RECORDS_RECEIVE],
  ['product.register', PRODUCT_REGISTER],
  ['policies.enrol', POLICIES_ENROL],
  ['claims.report', CLAIMS_REPORT],
  ['claims.file', CLAIMS_FILE],
  ['catalog.publish', CATALOG_PUBLISH],
  ['claims.decide', CLAIMS_DECIDE],
  ['claims.supplement', CLAIMS_SUPPLEMENT],
  ['claims.pay', CLAIMS_PAY],
  ['claims.withdraw', CLAIMS_WITHDRAW],
  ['claims.request_review', CLAIMS_REQUEST_REVIEW],
  ['claims.late_countersign', CLAIMS_LATE_COUNTERSIGN],
  ['claims.explained', CLAIMS_EXPLAINED],
  ['system.sweep', SYSTEM_SWEEP],
]);

// ---- texts version 2: kinds that differ from version 1 by more than a condition, or are new

const localDenied = (c) => c.first.denied !== undefined;
const localRead = (c) => !localDenied(c);
const isListed = (c) => localRead(c) && c.first.record_read.subject !== null;

const RECORDS_READ_2 = {
  needsAnyOf: ['record_read', 'denied'],
  rows: [
    enforced('reading', (c) => (localDenied(c) ? 'denied' : 'local')),
    enforced('denied_because', (c) => c.code(c.first.denied.code), localDenied),
    ...WHO_READS,
    enforced('custodian', (c) => c.first.record_read.custodian, localRead),
    stated('subject', (c) => SUBJECT(c.first.record_read.subject), (c) => INSTITUTION(c.first.record_read.custodian), isListed),
    stated('subject', (c) => SUBJECT(c.first.denied.subject), () => 'custodian', (c) => localDenied(c) && c.first.denied.subject !== null),
    ...['kind', 'id'].flatMap((field) => {
      const name = field === 'kind' ? 'basis' : 'basis_id';
      const value = (c) => c.content.basis[field];
      return [
        enforced(name, value, (c) => localRead(c) && !isStatedBasis(c)),
        stated(name, value, byLocalReader, (c) => localRead(c) && isStatedBasis(c)),
        stated(name, value, byDenied, localDenied),
      ];
    }),
  ],
};

const hasConsent = (c) => granted(c) && notZeros(c.first.granted.consent);

const RECORDS_REQUEST_2 = {
  needsOneOf: ['granted', 'denied'],
  rows: [
    ...WHO_REQUESTS,
    enforced('consent', (c) => c.first.granted.consent, hasConsent),
    enforced('attestation', (c) => c.first.granted.attestation, granted),
    enforced('second_approver', (c) => c.approver, (c) => granted(c) && c.approver !== null),
    enforced('release_until', (c) => c.time(c.first.granted.expires_at), granted),
    stated('via', (c) => c.content.via, (c) => INSTITUTION(c.first.granted.reader), granted),
  ],
};

const byQuerier = (c) => INSTITUTION(c.first.list_queried.reader);

const RECORDS_LIST = {
  needs: ['list_queried'],
  rows: [
    enforced('reading', () => 'list'),
    enforced('reader', (c) => c.first.list_queried.reader),
    enforced('member', (c) => c.content.originator.member, isMember),
    stated('member', (c) => c.content.originator.member, byReader, isInstitution),
    stated('purpose', (c) => c.content.purpose, byQuerier),
    stated('query_commitment', (c) => c.content.query, byQuerier),
  ],
};

const RECORDS_DEPOSIT = {
  needs: ['deposited'],
  rows: [
    enforced('of_grant', (c) => c.first.deposited.grant),
    enforced('claim', (c) => c.first.deposited.claim),
    enforced('custodian', (c) => c.first.deposited.custodian),
    enforced('keeper', (c) => c.first.deposited.keeper),
    enforced('insurer', (c) => c.first.deposited.reader),
    enforced('receive_until', (c) => c.time(c.first.deposited.due)),
  ],
};

// Since protocol version 2 a cosignature of an enrolment vouches for the cover, not for the consents.
function consented(name, value) {
  const hasConsents = (c) => c.first.enrolled.attestation !== 'grantee_attested';
  const pair = [attested(name, value, hasConsents), stated(name, value, bySender, (c) => !hasConsents(c))];
  return (c, i) => pair.flatMap((one) => one(c, i));
}

const POLICIES_ENROL_2 = {
  needs: POLICIES_ENROL.needs,
  rows: [
    ...POLICIES_ENROL.rows.slice(0, 6),
    consented('purposes', (c) => SET(c.content.purposes)),
    consented('classes', (c) => SET(c.content.classes)),
    consented('level_ceiling', (c) => c.content.level_ceiling),
    consented('automatic_reading', (c) => c.content.automatic),
  ],
  lines: {
    count: POLICIES_ENROL.lines.count,
    rows: [...POLICIES_ENROL.lines.rows.slice(0, -2), consented('holds_to', (c, i) => c.time(enrolLine(c, i).consent_to)), GIVER],
  },
};

const CLAIMS_LATE_COUNTERSIGN_2 = {
  needs: ['late_countersigned'],
  rows: [
    ...CLAIMS_LATE_COUNTERSIGN.rows.slice(0, 2),
    enforced('countersigned_by', (c) => c.first.late_countersigned.reporter),
  ],
};

const asked = (c) => c.first.reporter_asked;

const CLAIMS_ASK = {
  needs: ['reporter_asked'],
  rows: [
    enforced('claim', (c) => asked(c).claim),
    enforced('decision_number', (c) => asked(c).number),
    enforced('insurer', (c) => asked(c).insurer),
    enforced('reporter', (c) => asked(c).reporter),
    stated('decision_commitment', (c) => c.content.decision, (c) => INSTITUTION(asked(c).insurer)),
    enforced('regulator_from', (c) => c.time(asked(c).regulator_from)),
    enforced('alone_from', (c) => c.time(asked(c).alone_from)),
  ],
};

const missed = (c) => c.first.delivery_missed;

const CLAIMS_NOT_RECEIVED = {
  needs: ['delivery_missed'],
  rows: [
    enforced('claim', (c) => missed(c).claim),
    enforced('of_grant', (c) => missed(c).grant),
    enforced('insurer', (c) => missed(c).insurer),
    enforced('custodian', (c) => missed(c).custodian),
    stated('delivery', () => 'missing', (c) => INSTITUTION(missed(c).insurer)),
    enforced('deposit_until', (c) => c.time(missed(c).due)),
  ],
};

const isVoided = (c) => c.first.decision_voided !== undefined;
const challenge = (c) => c.first.decision_voided ?? c.first.decision_challenged;

const CLAIMS_CHALLENGE = {
  needsAnyOf: ['decision_voided', 'decision_challenged'],
  rows: [
    enforced('claim', (c) => challenge(c).claim),
    enforced('decision_number', (c) => challenge(c).number),
    enforced('insurer', (c) => challenge(c).insurer),
    enforced('challenge', (c) => (isVoided(c) ? 'voided' : 'running')),
    enforced('challenger', (c) => c.first.decision_challenged.challenger, (c) => !isVoided(c)),
    enforced('next_due', (c) => c.time(challenge(c).due)),
  ],
};

const amended = (c) => c.first.discharge_amended;

const CLAIMS_AMEND_DISCHARGE = {
  needs: ['discharge_amended'],
  rows: [
    enforced('encounter', (c) => c.content.encounter),
    enforced('reporter', (c) => amended(c).reporter),
    enforced('correction', (c) => (amended(c).taken_back ? 'taken_back' : 'too_late')),
  ],
  lines: {
    count: (c) => amended(c).claims.length,
    rows: [enforced('claim', (c, i) => amended(c).claims[i].claim), enforced('insurer', (c, i) => amended(c).claims[i].insurer)],
  },
};

const reported = (name, value, when) => stated(name, value, (c) => INSTITUTION(c.first.accesses_reported.institution), when);
const ofRow = (name, value) => reported(name, (c, i) => value(c.content.rows[i - 1]), (c, i) => i > 0);
const CLOCK = (minute) => [Math.floor(minute / 60), minute % 60].map((part) => String(part).padStart(2, '0')).join(':');

const RECORDS_REPORT = {
  needs: ['accesses_reported'],
  rows: [
    enforced('reporter', (c) => c.first.accesses_reported.institution),
    enforced('system', (c) => c.content.system),
    enforced('report_number', (c) => c.content.number),
    reported('rows', (c) => c.content.rows.length),
    reported('access_day', (c) => DATE(c.content.day), (c) => c.content.rows.length > 0),
    reported('complete_until', (c) => c.time(c.content.complete_until)),
    reported('lines_missing', (c) => c.content.missing),
    reported('unassigned', (c) => c.content.unassigned),
    reported('log_hash', (c) => c.content.log),
    reported('system_ended', () => 'yes', (c) => c.content.is_ended),
  ],
  lines: {
    count: (c) => c.content.rows.length + 1,
    rows: [
      ofRow('reported_person', (one) => one.person),
      ofRow('reported_reader', (one) => one.reader),
      ofRow('first_access', (one) => CLOCK(one.minute)),
      ofRow('access_kind', (one) => one.kind),
      ofRow('accesses', (one) => one.count),
      ofRow('mode', (one) => one.mode),
    ],
  },
};

const erasedRecord = (event) => [
  enforced('record', (c) => RECORD(c.first[event].record)),
  enforced('custodian', (c) => c.first[event].custodian),
  stated('subject', (c) => SUBJECT(c.first[event].subject), (c) => INSTITUTION(c.first[event].custodian), (c) => c.first[event].subject !== null),
];
const RECORDS_ERASE = {
  needs: ['record_erased'],
  rows: [
    enforced('erasure', () => 'erased'),
    ...erasedRecord('record_erased'),
    enforced('erased_by', (c) => c.first.record_erased.erased_by),
    ...EMPLOYEE,
    stated('erasure_form', (c) => c.content.form, (c) => INSTITUTION(c.first.record_erased.erased_by)),
  ],
};

const byHolder = (c) => INSTITUTION(c.first.erasure_answered.holder);
const RECORDS_ERASE_RECEIPT = {
  needs: ['erasure_answered'],
  rows: [
    stated('erasure', (c) => (c.content.kept_until === null ? 'destroyed' : 'kept'), byHolder),
    ...erasedRecord('erasure_answered'),
    enforced('holder', (c) => c.first.erasure_answered.holder),
    stated('kept_until', (c) => DATE(c.content.kept_until), byHolder, (c) => c.content.kept_until !== null),
  ],
};

const FACT_ROWS_2 = new Map([
  ...POLICY_ROWS,
  ['records.report', RECORDS_REPORT],
  ['claims.amend', CLAIMS_AMEND],
  ['accounts.settle', ACCOUNTS_SETTLE],
  ['claims.amend_discharge', CLAIMS_AMEND_DISCHARGE],
  ['records.read', RECORDS_READ_2],
  ['records.request', RECORDS_REQUEST_2],
  ['records.list', RECORDS_LIST],
  ['records.deposit', RECORDS_DEPOSIT],
  ['records.export', RECORDS_EXPORT],
  ['records.erase', RECORDS_ERASE],
  ['records.erase_receipt', RECORDS_ERASE_RECEIPT],
  ['policies.enrol', POLICIES_ENROL_2],
  ['claims.late_countersign', CLAIMS_LATE_COUNTERSIGN_2],
  ['claims.ask', CLAIMS_ASK],
  ['claims.not_received', CLAIMS_NOT_RECEIVED],
  ['claims.challenge', CLAIMS_CHALLENGE],
]);

export function factRows(name, texts) {
  return (texts >= 2 ? FACT_ROWS_2.get(name) : undefined) ?? FACT_ROWS.get(name);
}
