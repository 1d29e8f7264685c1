// On the phone: a person sends an invoice, and sees what it waits for.

import { useState } from 'preact/hooks';
import { type Client, dayTime, link, useLoad, useWrite } from '../../core';
import { Loaded, Notice, WriteButton, WriteState } from '../../ui';
import { useRefresh } from '../administration/parts';
import { useCurrent } from '../person/current';
import { my } from '../person/own_key';
import { ConsentDialog } from '../person/policies';
import { INVOICES_RELOAD_MS, InvoiceState } from './rows';
import { dataOf, type Scan, ScanPicker } from './scans';
import { words } from './words';

type Wanted = { policy: string; encounter?: string };

function Consent({ policy: id, encounter, onClose }: Wanted & { onClose: () => void }) {
  const load = useLoad(() => my.get('/v1/my/policies', { query: { encounter } }), []);
  return (
    <Loaded of={load}>
      {({ policies }) => {
        const policy = policies.find((one) => one.policy === id);
        return policy?.offer ? (
          <ConsentDialog policy={policy} offer={policy.offer} all={policies} onClose={onClose} />
        ) : (
          <Notice tone="warn">{words.consentAtCounter}</Notice>
        );
      }}
    </Loaded>
  );
}

export function OwnInvoices({ revision }: { revision: number }) {
  const load = useCurrent(() => my.get('/v1/my/invoices'), revision);
  useRefresh(load.reload, INVOICES_RELOAD_MS);
  const [scans, setScans] = useState<Scan[]>([]);
  const [result, setResult] = useState<'wasSent' | 'wasSentBefore'>();
  const [wanted, setWanted] = useState<Wanted>();
  const write = useWrite(my);
  const send = async (client: Client) => {
    setResult(undefined);
    setResult((await client.post('/v1/my/invoices', { body: { scans: dataOf(scans) } })).repeated ? 'wasSentBefore' : 'wasSent');
    setScans([]);
    load.reload();
  };
  const closeConsent = () => {
    setWanted(undefined);
    load.reload();
  };
  return (
    <div class="invoices stack">
      <h1>{words.sendOwn}</h1>
      <section class="my-card">
        <p class="soft">{words.aboutOwn}</p>
        <ScanPicker value={scans} onChange={setScans} />
        <WriteState write={write} />
        {result && scans.length === 0 && <Notice tone="ok">{words[write.wasOpen ? 'wasSent' : result]}</Notice>}
        <WriteButton write={write} class="main" onClick={() => write.run(send)}>
          {words.send}
        </WriteButton>
      </section>
      {load.data?.current === false && <Notice tone="warn">{words.notCurrent}</Notice>}
      <Loaded of={load}>
        {({ invoices }) =>
          invoices.map((row) => (
            <section key={row.invoice} class="my-card">
              <p class="soft small">
                {row.sender_name} · {dayTime(row.sent_ms)}
              </p>
              <InvoiceState
                of={row}
                wayOn={(_, { what, policy }) => (
                  <button
                    type="button"
                    class="button main"
                    onClick={() => setWanted({ policy, encounter: what === 'stay_consent' ? row.encounter : undefined })}
                  >
                    {words.consentNow}
                  </button>
                )}
              />
              {row.claims.map((claim) => (
                <a key={claim} class="button" href={link(`my/claims/${claim}`)}>
                  {words.toClaim}
                </a>
              ))}
            </section>
          ))
        }
      </Loaded>
      {wanted && <Consent key={wanted.policy} {...wanted} onClose={closeConsent} />}
    </div>
  );
}
