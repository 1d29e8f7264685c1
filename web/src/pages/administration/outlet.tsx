// A clearing centre's security administrator admits a clinic or pharmacy without a node.

import { api, badInput, config, memberKey, session } from '../../core';
import { Dialog, Facts, WriteButton, WriteState } from '../../ui';
import type { OutletCard } from '../../worker/outlet';
import { useSigning } from './transaction';
import { words } from './words';

type Outlet = OutletCard & { file: string };

/** Null if the text is no outlet's card. */
export async function readOutlet(file: string): Promise<Outlet | null> {
  const card = await memberKey.sign('readOutletCard', file);
  if (!card) return null;
  if (config.invoices !== 'office') throw badInput(words.noClearingCentre);
  const { members } = await api.get('/v1/members');
  if (members.some((one) => one.member === card.id)) throw badInput(words.requestDone);
  if (members.some((one) => one.valid && one.software.startsWith(`outlet ${card.code} `))) throw badInput(words.outletCodeTaken);
  return { ...card, file };
}

export function OutletDialog({ outlet, onClose, onDone }: { outlet: Outlet; onClose: () => void; onDone: () => void }) {
  const { id, file } = outlet;
  const { write, sign } = useSigning();
  const admit = () =>
    sign({ act: 'outlet', id, file, responsible: session.value?.member ?? '' }, async () => {
      await api
        .post('/v1/members/{id}/name', { path: { id }, body: { name: outlet.software.slice('outlet '.length) } })
        .catch(() => Promise.reject(badInput(words.nameNotKept)));
      onDone();
    });
  return (
    <Dialog title={words.newOutlet} onClose={onClose}>
      <Facts
        rows={[
          [words.name, outlet.name],
          [words.outletCode, <b>{outlet.code}</b>],
          [words.keyBegins, <span class="mono">{outlet.key.slice(0, 24).replace(/.{4}/g, '$& ')}</span>],
        ]}
      />
      <p class="small soft">{words.checkOutlet}</p>
      <WriteButton write={write} onClick={admit}>
        {words.signOutlet}
      </WriteButton>
      <WriteState write={write} />
    </Dialog>
  );
}
