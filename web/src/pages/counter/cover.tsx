// Which insurers will pay at the counter.

import { useState } from 'preact/hooks';
import { api, dayRange, type Load, link, type PostAnswer, useLoad, wordFor } from '../../core';
import { Dialog, Loaded, Panel, Table } from '../../ui';
import { regionWords } from '../regions/words';
import { NewConsent } from './consents';
import { payerWords, settleWords } from './settle_words';
import { adviceFor, productOf } from './split';
import { type ForPerson, type Home, useFocusOnMain } from './visit';
import { words } from './words';

type Found = PostAnswer<'/v1/counter/cover'>;
type Policy = Found['policies'][number];
type Props = ForPerson & { name?: string; of: Load<Found>; home?: Home };

function Policies({ person, name, of, home }: Props) {
  const [signing, setSigning] = useState<Policy>();
  const onGiven = () => {
    setSigning(undefined);
    of.reload();
  };
  const remedy = (row: Policy) => {
    const isForOneStay = row.state === 'consent_for_one_stay';
    const advice = adviceFor(row.state) && <span class="soft">{adviceFor(row.state)}</span>;
    if (row.state !== 'consent_missing' && !isForOneStay) return advice;
    if (home) return <span class="soft">{regionWords.consentAtHome}</span>;
    return (
      <div class="row">
        {isForOneStay && advice}
        <button type="button" class={`button small ${isForOneStay ? '' : 'main'}`} onClick={() => setSigning(row)}>
          {settleWords.takeConsent}
        </button>
      </div>
    );
  };
  const refresh = (
    <button type="button" class="button small" onClick={of.reload}>
      {words.refresh}
    </button>
  );
  return (
    <>
      <Panel title={settleWords.policies} aside={refresh}>
        <Loaded of={of}>
          {({ policies }) => (
            <Table
              rows={policies}
              rowKey={(row) => row.policy}
              empty={settleWords.noPolicy}
              columns={[
                { title: words.insurer, class: 'nowrap', cell: (row) => <b>{row.insurer_name}</b> },
                { title: settleWords.product, cell: productOf },
                { title: words.period, cell: (row) => dayRange(row.from, row.to) },
                {
                  title: settleWords.atCounter,
                  cell: ({ state }) => (
                    <span class={`chip ${state === 'ready' || state === 'consent_for_one_stay' ? 'ok' : 'warn'}`}>
                      {wordFor(payerWords, state)}
                    </span>
                  ),
                },
                { title: words.remark, cell: remedy },
              ]}
            />
          )}
        </Loaded>
      </Panel>
      {signing && (
        <Dialog title={words.newConsent} onClose={() => setSigning(undefined)}>
          <NewConsent person={person} name={name} insurer={signing.insurer} onGiven={onGiven} />
        </Dialog>
      )}
    </>
  );
}

export function Cover({ person, of, home }: Props) {
  useFocusOnMain(of.data);
  const lacksConsent = !home && of.data?.policies.some(({ state }) => state === 'consent_missing');
  return (
    <>
      <Policies person={person} of={of} home={home} />
      {of.data && (
        <div>
          <a class={`button ${lacksConsent ? '' : 'main'}`} href={link('discharge', { region: home?.region })}>
            {settleWords.toBill}
          </a>
        </div>
      )}
    </>
  );
}

export const askCover = (person: ForPerson['person'], home?: Home) =>
  api.post('/v1/counter/cover', { body: { person, ...home } });

/** Takes a consent without leaving the bill. */
export function CoverButton({ person, name, onClose }: ForPerson & { name?: string; onClose?: () => void }) {
  const [isOpen, setOpen] = useState(false);
  const cover = useLoad(isOpen ? () => askCover(person) : null, []);
  const close = () => {
    setOpen(false);
    onClose?.();
  };
  return (
    <>
      <button type="button" class="button small" onClick={() => setOpen(true)}>
        {settleWords.cover}
      </button>
      {isOpen && (
        <Dialog title={settleWords.cover} onClose={close} wide>
          <Policies person={person} of={cover} name={name} />
        </Dialog>
      )}
    </>
  );
}
