// The page of an insured person: from a new phone to the tabs.

import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { config, link, type PageProps, type Route, useIdleLock, useLoad } from '../../core';
import { Brand, ErrorNote, GuideLink, LanguageSwitch, Loaded } from '../../ui';
import { OwnInvoices } from '../invoices/phone';
import { words as invoiceWords } from '../invoices/words';
import { Accesses } from './accesses';
import { Claims } from './claims';
import { Consents } from './consents';
import { useCurrent } from './current';
import { OwnNotices } from './notices';
import { my, ownKey, registerPatientOf } from './own_key';
import { Policies } from './policies';
import { portalState } from './portal';
import { ConfirmPerson, NotRegistered, Unlock } from './registration';
import { Reminders } from './reminders';
import { tabWords, titleWords, words } from './words';

/** An access appears within five seconds, and most of the 60 requests of a minute remain for the lists. */
const POLL_MS = 2500;
const INVOICES = 'invoices';
const TABS = ['accesses', 'claims', 'policies', 'consents', 'reminders'] as const;

type ScreenProps = { title?: string; back?: string; tabs?: ComponentChildren; children: ComponentChildren };

function Screen({ title = words.title, back, tabs, children }: ScreenProps) {
  return (
    <div class="my">
      <header class="bar">
        {back ? (
          <a class="my-back" href={back} aria-label={titleWords.claims}>
            ‹
          </a>
        ) : (
          <Brand />
        )}
        <p class="grow">
          <b>{title}</b> {config.demo && <span class="soft small">{words.demonstration}</span>}
        </p>
        <GuideLink guide="guides/patient" />
        <LanguageSwitch />
      </header>
      <main class="stack">{children}</main>
      {tabs}
    </div>
  );
}

type OwnDataProps = { route: Route; revision: number; person: string; onLock: () => void; children: ComponentChildren };

function OwnData({ route, revision, person, onLock, children }: OwnDataProps) {
  const claim = route.parts[1] ?? route.query.get('claim') ?? undefined;
  const tab = TABS.find((one) => one === route.parts[0]) ?? (claim ? 'claims' : 'accesses');
  const reminders = useCurrent(() => my.get('/v1/my/reminders'), revision);
  const notices = useCurrent(() => my.get('/v1/my/notices'), tab === 'reminders');
  const open =
    (reminders.data?.reminders.filter(({ what }) => what !== 'paid').length ?? 0) + (notices.data?.notices.length ?? 0);
  const tabs = (
    <nav class="no-print">
      {TABS.map((one) => (
        <a key={one} href={link(`my/${one}`)} aria-current={one === tab ? 'page' : undefined}>
          {tabWords[one]}
          {one === 'reminders' && open > 0 && <i>{open}</i>}
        </a>
      ))}
    </nav>
  );
  return (
    <Screen
      title={titleWords[tab === 'claims' && claim && claim !== INVOICES ? 'claim' : tab]}
      back={claim && link('my/claims')}
      tabs={tabs}
    >
      {children}
      {tab === 'accesses' && <Accesses revision={revision} person={person} />}
      {tab === 'claims' && claim !== INVOICES && <Claims revision={revision} id={claim} />}
      {tab === 'claims' && claim === INVOICES && <OwnInvoices revision={revision} />}
      {tab === 'claims' && !claim && config.invoices === 'sender' && (
        <a class="button" href={link(`my/claims/${INVOICES}`)}>
          {invoiceWords.sendOwn}
        </a>
      )}
      {tab === 'policies' && <Policies revision={revision} />}
      {tab === 'consents' && <Consents revision={revision} />}
      {tab === 'reminders' && <Reminders of={reminders} />}
      {tab === 'reminders' && <OwnNotices of={notices} />}
      <p class="row soft small">
        <span class="grow">{words.phoneOf(person)}</span>
        <button type="button" class="button small" onClick={onLock}>
          {words.lock}
        </button>
      </p>
    </Screen>
  );
}

function Unlocked({ route, publicKey, onLock }: PageProps & { publicKey: string; onLock: () => void }) {
  useIdleLock(onLock);
  // A refusal is a state of its own, so that the data of a removed key leaves the screen.
  const status = useLoad(
    () => my.get('/v1/my/status').catch((error) => (error.status === 401 ? null : Promise.reject(error))),
    [],
  );
  useEffect(() => {
    const timer = setInterval(() => document.hidden || status.reload(), POLL_MS);
    return () => clearInterval(timer);
  }, []);
  if (status.data?.registered)
    return (
      <OwnData route={route} revision={status.data.revision} person={status.data.person} onLock={onLock}>
        {status.error?.code !== 'offline' && <ErrorNote error={status.error} />}
      </OwnData>
    );
  return (
    <Screen>
      <Loaded of={status}>
        {(found) =>
          found ? (
            <ConfirmPerson person={found.person} onDone={status.reload} onForgotten={onLock} />
          ) : (
            <NotRegistered state={portalState(route)} publicKey={publicKey} onForgotten={onLock} />
          )
        }
      </Loaded>
    </Screen>
  );
}

export function Phone({ route }: PageProps) {
  const [publicKey, setPublicKey] = useState('');
  const [claim] = useState(config.demo && route.query.get('claim'));
  const demonstration = useLoad(claim ? () => registerPatientOf(claim).then(setPublicKey) : null, []);
  useEffect(() => () => ownKey.close(), []);
  const lock = () => {
    ownKey.close();
    setPublicKey('');
  };
  if (publicKey) return <Unlocked route={route} publicKey={publicKey} onLock={lock} />;
  return (
    <Screen>
      {demonstration.loading || demonstration.error ? (
        <Loaded of={demonstration}>{() => null}</Loaded>
      ) : (
        <Unlock isFromPortal={Boolean(portalState(route))} onOpen={setPublicKey} />
      )}
    </Screen>
  );
}
