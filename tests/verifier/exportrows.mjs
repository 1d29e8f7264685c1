// Section 20, "Exports": the facts of records.export.

import { INSTITUTION, RECORD, SUBJECT, enforced, stated } from './rows.mjs';

const event = (c) => c.first.record_exported;
const has = (name) => (c) => event(c)[name] !== null;
const byExporter = (c) => INSTITUTION(event(c).exporter);
const signedBy = (who) => (c) => c.content.employee.signed_by === who;

export const RECORDS_EXPORT = {
  needs: ['record_exported'],
  rows: [
    enforced('reading', (c) => (event(c).record === null ? 'message' : 'exported')),
    enforced('record', (c) => RECORD(event(c).record), has('record')),
    enforced('reader', (c) => event(c).exporter),
    enforced('member', (c) => c.content.employee.member, signedBy('member')),
    stated('member', (c) => c.content.employee.member, (c) => INSTITUTION(c.content.employee.institution), signedBy('institution')),
    stated('subject', (c) => SUBJECT(event(c).subject), byExporter, has('subject')),
    enforced('encounter', (c) => event(c).encounter, has('encounter')),
    enforced('home', (c) => event(c).home),
    stated('message_commitment', (c) => c.content.message, byExporter),
  ],
};
