// Policy years that have paid too much, and the request to decide a year again.

import { useState } from 'preact/hooks';
import { amount, api, badInput, hasRole, link, parseAmount, useKept, usePages, useWrite } from '../../core';
import { Head, Id, Notice, Panel, Table, TextField, WriteButton, WriteState } from '../../ui';
import { words as claimWords } from './claim_words';
import { correctionWords as words } from './correction_words';
import { listWords } from './list_words';

function statedAmount(typed: string) {
  const fen = parseAmount(typed);
  if (fen === null) throw badInput(claimWords.badAmount);
  return fen;
}

export function Recompute({ policy }: { policy: string }) {
  const write = useWrite();
  const [outside, setOutside] = useKept<{ paid: string; collected: string } | undefined>(
    `recompute/${policy}/outside`,
    undefined,
  );
  const [correction, setCorrection] = useKept(`recompute/${policy}/correction`, '');
  const [isHeld, setHeld] = useState(false);
  if (!hasRole('claims_adjuster')) return null;
  const typed = outside ?? (write.error?.message.includes('--paid-outside') ? { paid: '', collected: '' } : undefined);
  const ask = () =>
    write.run(async (client) => {
      setOutside(typed);
      const stated = typed && {
        paid_outside_fen: statedAmount(typed.paid),
        collected_outside_fen: statedAmount(typed.collected),
        ...(correction ? { correction } : {}),
      };
      setHeld((await client.post('/v1/policies/{id}/recompute', { path: { id: policy }, body: { ...stated } })).held);
      setCorrection('');
    });
  return (
    <div>
      {typed && (
        <div class="fields">
          <TextField
            label={words.paidOutside}
            inputMode="decimal"
            value={typed.paid}
            onChange={(paid) => setOutside({ ...typed, paid })}
          />
          <TextField
            label={words.collectedOutside}
            inputMode="decimal"
            value={typed.collected}
            onChange={(collected) => setOutside({ ...typed, collected })}
          />
          {(correction !== '' || write.error?.message.includes('--correction')) && (
            <TextField label={words.outsideCorrection} value={correction} onChange={setCorrection} />
          )}
        </div>
      )}
      <WriteButton write={write} class="" onClick={ask}>
        {words.recompute}
      </WriteButton>
      <WriteState write={write} done={isHeld ? words.staysHeld : words.recomputing} />
    </div>
  );
}

const shown = (fen?: number) => (fen === undefined ? '–' : amount(fen));

export function Overpayments() {
  const [isChecked, setChecked] = useState(true);
  const rows = usePages(async (query) => {
    const answer = await api.get('/v1/overpayments', { query });
    setChecked(answer.payouts_checked);
    return { rows: answer.overpayments, next: answer.next };
  }, []);
  return (
    <div class="stack desk-list">
      <Head title={words.overpayments} note={words.overpaymentsNote} />
      {!isChecked && <Notice>{listWords.stillChecking}</Notice>}
      <Panel>
        <Table
          rows={rows}
          rowKey={(row) => row.claim + row.kind}
          empty={words.noOverpayments}
          columns={[
            { title: words.claim, cell: (row) => <a href={link(`todo/${row.claim}`)}>{row.claim.slice(0, 8)}</a> },
            { title: listWords.policy, cell: (row) => <Id of={row.policy} /> },
            { title: words.reporter, cell: (row) => row.reporter_name },
            { title: words.granted, class: 'num', cell: (row) => shown(row.granted_fen) },
            { title: words.paid, class: 'num', cell: (row) => shown(row.paid_fen) },
            { title: words.overpaid, class: 'num', cell: (row) => <b>{shown(row.overpayment_fen)}</b> },
          ]}
        />
      </Panel>
    </div>
  );
}
