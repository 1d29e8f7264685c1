import {
  config,
  count,
  dayTime,
  health,
  isRecovering,
  link,
  lock,
  NEEDED_VERSION,
  outdatedVersion,
  type Page,
  Problem,
  readiness,
  seenHeight,
  session,
  useIdleLock,
  useStore,
  wordFor,
} from '../core';
import { Brand, canWrite, GuideLink, Height, LanguageSwitch, Original, readinessWords, rolesText } from '../ui';
import { words } from './words';

/** Says what is wrong and what still works. */
export function HealthBar() {
  const reason = useStore(readiness);
  const { freshMs, message } = useStore(health);
  const version = useStore(outdatedVersion);
  const recovers = useStore(isRecovering);
  if (reason === 'ok' && !version && !recovers) return null;
  return (
    <div class="health-bar" role="alert">
      {reason !== 'ok' && (
        <div>
          <b class="warn">{wordFor(readinessWords, reason)}</b>{' '}
          {!canWrite(reason) && (reason === 'offline' ? words.worksOffline : words.worksNotReady)}{' '}
          {freshMs && words.asOf(dayTime(freshMs))}
          <Original text={message} />
        </div>
      )}
      {recovers && (
        <p>
          <b class="warn">{words.recovering}</b> {words.whileRecovering} <a href={link('todo')}>{words.toTasks}</a>
        </p>
      )}
      {version && (
        <p>
          <b class="warn">{words.upgradeRequired(version, NEEDED_VERSION)}</b> {words.worksBeforeUpgrade}{' '}
          <code>baolian gov upgrade</code>
        </p>
      )}
    </div>
  );
}

function BlockState() {
  const isReady = useStore(readiness) === 'ok';
  const height = useStore(seenHeight);
  if (height === undefined) return null;
  return (
    <span class={`state small optional ${isReady ? 'soft' : 'warn'}`}>
      <Height of={height}>{words.block(count(height))}</Height> · {isReady ? words.upToDate : words.notReady}
    </span>
  );
}

function LockButton() {
  const seconds = useIdleLock(() => lock(new Problem('idle')));
  return (
    <button type="button" class="button small" onClick={() => lock()}>
      {words.lock}
      <span class={seconds < 60 ? 'bad' : 'soft optional'} aria-hidden="true">
        {Math.floor(seconds / 60)}:{String(seconds % 60).padStart(2, '0')}
      </span>
    </button>
  );
}

export function TopBar({ page }: { page?: Page }) {
  const member = session.value;
  return (
    <header class="bar">
      {member && (
        <button type="button" class="button small skip-link" onClick={() => document.querySelector('main')?.focus()}>
          {words.skip}
        </button>
      )}
      <Brand />
      <span class="bar-who" title={member?.name}>
        {config.demo && <span class="chip warn">{words.demonstration}</span>} {config.institution_name}
        {member && <span class="soft optional"> · {rolesText(member.roles)}</span>}
      </span>
      {member && <BlockState />}
      {member && <LockButton />}
      <GuideLink guide={page?.guide ?? 'concepts'} />
      <LanguageSwitch />
    </header>
  );
}
