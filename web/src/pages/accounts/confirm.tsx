// The confirmation that a month's money has arrived.

import type { ComponentChildren } from 'preact';
import {
  badInput,
  type Client,
  config,
  forget,
  memberKey,
  normalized,
  notAfter,
  parseAmount,
  today,
  useKept,
  useWrite,
} from '../../core';
import { Form, TextField, WriteButton, WriteState } from '../../ui';
import { monthAfter } from '../desk/month_end';
import { words } from './words';

const MONTHS_OFFERED = 60;

/** The newest first. */
export const months = () => Array.from({ length: MONTHS_OFFERED }, (_, back) => monthAfter(today().slice(0, 7), -back));
export const monthOptions = () => months().map((one) => [one, one] as const);

/** `receiver`: only for an officer who signs in its place. */
type Props = { payer: string; receiver?: string; month: string; side?: string; onDone: () => void; children?: ComponentChildren };

export function Confirm({ payer, receiver, month, side, onDone, children }: Props) {
  // An officer's dialog selects the account, which must not empty the other fields.
  const kept = `account/${receiver === undefined ? `${payer}/${month}/${side}` : 'officer'}/`;
  const [reference, setReference] = useKept(`${kept}reference`, '');
  const [typed, setTyped] = useKept(`${kept}amount`, '');
  const write = useWrite();
  const confirm = async (client: Client) => {
    const amount_fen = parseAmount(typed);
    if (!payer || receiver === '') throw badInput(words.sidesMissing);
    if (amount_fen === null) throw badInput(words.badAmount);
    if (!normalized(reference)) throw badInput(words.referenceMissing);
    const body = { reference: normalized(reference), amount_fen, with: receiver, side, employee_signs: true };
    const prepared = await client.post('/v1/accounts/{institution}/{month}/confirm', {
      path: { institution: payer, month },
      body,
    });
    const { to_sign: operation, nonce, request_id } = prepared;
    if (operation && nonce) {
      const sides = [payer, receiver ?? config.institution];
      const own = await memberKey.sign('accountConfirmation', { operation, sides, month, nonce, notAfterMs: notAfter() });
      const { kind, content, cosignatures } = operation;
      await client.post('/v1/operations', { body: { request_id, kind, content, cosignatures: [...cosignatures, own] } });
    }
    forget(kept);
    onDone();
  };
  return (
    <Form onSubmit={() => {}}>
      {children}
      <div class="fields">
        <TextField label={words.arrived} inputMode="decimal" value={typed} onChange={setTyped} />
        <TextField label={words.reference} value={reference} onChange={setReference} />
      </div>
      <p class="small soft">{words.isFinal}</p>
      <WriteState write={write} />
      <WriteButton write={write} onClick={() => write.run(confirm)}>
        {words.sign}
      </WriteButton>
    </Form>
  );
}
