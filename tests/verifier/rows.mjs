// Section 18: the forms of values, and the rows of facts as factrows.mjs describes them.

import { civilDate, civilMonth } from './civil.mjs';
import { encode, hexToBytes, u16 } from './codec.mjs';
import { ZERO_HASH, digest } from './crypto.mjs';
import { SubjectId } from './operations.mjs';

// ---- forms of values

const CLAIMS_REPORT_KIND = 401;

export const SUBJECT = (id) => `${id.audience === ZERO_HASH ? 'care' : id.audience}/${id.value}`;
// The id of an encounter, which the receipt must have made of reporter and tag.
export const ENCOUNTER = (reporter, tag) => digest('id', encode(u16, CLAIMS_REPORT_KIND), hexToBytes(reporter), hexToBytes(tag));
export const POLICY = (line) => digest('policy', encode(SubjectId, line.subject), hexToBytes(line.evidence));
export const RECORD = (ref) => `${ref.record} version ${ref.version}`;
export const SET = (names) => names.join(' ');
export const INSTITUTION = (id) => `institution ${id}`;
export const DATE = civilDate;
export const MONTH = civilMonth;

// ---- rows. `value` may give a list, for "one fact each"; `when` is the condition.

export const always = () => true;

function row(name, value, label, by, when) {
  return (c, i) => {
    if (!when(c, i)) return [];
    return [value(c, i)].flat().map((one) => ({ name, value: String(one), label, by: by(c, i) }));
  };
}

export const enforced = (name, value, when = always) => row(name, value, 'enforced', () => '', when);
export const stated = (name, value, by, when = always) => row(name, value, 'stated', by, when);
export const agreed = (name, value, by, when = always) => row(name, value, 'agreed', by, when);
export const bySender = () => 'sender';

// Agreed between the sender and the person, else an attestor, if one cosigned; else only stated by the sender.
export function attested(name, value, when = always) {
  const pair = [
    agreed(name, value, () => 'sender and the person', (c, i) => c.person && when(c, i)),
    agreed(name, value, () => 'sender and attestor', (c, i) => !c.person && c.attestor && when(c, i)),
    stated(name, value, bySender, (c, i) => !c.person && !c.attestor && when(c, i)),
  ];
  return (c, i) => pair.flatMap((one) => one(c, i));
}
