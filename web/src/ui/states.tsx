// Empty, loading, failed, and the states of a write.

import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { type Load, type Problem, readiness, useStore, type Write, wordFor } from '../core';
import { NodeText, Original } from './node_text';
import { describeProblem } from './problem_words';
import { StoppedRequest } from './task';
import { common, readinessWords } from './words';

const SLOW_MS = 5000;

export const Empty = ({ children }: { children: ComponentChildren }) => <p class="empty">{children}</p>;

export function Notice({ tone = 'accent', children }: { tone?: 'accent' | 'ok' | 'warn' | 'bad'; children: ComponentChildren }) {
  return (
    <div class={`notice ${tone}`} role={tone === 'bad' ? 'alert' : 'status'}>
      {children}
    </div>
  );
}

/** Appears after five seconds. */
function WhySlow() {
  const reason = useStore(readiness);
  const [isSlow, setSlow] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setSlow(true), SLOW_MS);
    return () => clearTimeout(timer);
  }, []);
  return isSlow ? <p class="soft small">{reason === 'ok' ? common.slow : wordFor(readinessWords, reason)}</p> : null;
}

export function Loading() {
  return (
    <div class="loading" role="status" aria-label={common.loading}>
      <i />
      <i />
      <i />
      <WhySlow />
    </div>
  );
}

export function ErrorNote({ error, retry }: { error?: Problem | null; retry?: () => void }) {
  if (!error) return null;
  const { text, detail, original } = describeProblem(error);
  return (
    <Notice tone="bad">
      <div class="row">
        <div class="grow">
          <p class="strong">
            <NodeText of={text} code={error.code} />
          </p>
          {detail && <p class="small soft">{detail}</p>}
          <Original text={original} />
        </div>
        {retry && (
          <button type="button" class="button small" onClick={() => retry()}>
            {common.tryAgain}
          </button>
        )}
      </div>
    </Notice>
  );
}

/** Grey rows, the error, or the content. Content that could not be reloaded stays below the error. */
export function Loaded<T>({ of, children }: { of: Load<T>; children: (data: T) => ComponentChildren }) {
  return (
    <>
      <ErrorNote error={of.error} retry={of.reload} />
      {of.data === undefined ? of.loading && <Loading /> : children(of.data)}
    </>
  );
}

type WriteButtonProps = {
  write: Write;
  /** Without it, the button submits its form. A button that signs has it, so that Enter in a field never signs. */
  onClick?: () => void;
  disabled?: boolean;
  class?: string;
  children: ComponentChildren;
};

/** Off while the write runs and while the node cannot write. */
export function WriteButton({ write, onClick, disabled, class: look = 'main', children }: WriteButtonProps) {
  const reason = useStore(readiness);
  const isReady = canWrite(reason);
  return (
    <button
      type={onClick ? 'button' : 'submit'}
      class={`button ${look}`}
      disabled={disabled || write.busy || !isReady}
      aria-busy={write.busy}
      title={isReady ? undefined : wordFor(readinessWords, reason)}
      // A fast write can be over before the second click of a double click.
      onClick={(event) => (event.detail > 1 ? event.preventDefault() : onClick?.())}
    >
      {children}
    </button>
  );
}

/** Without pseudonyms a node still writes what names no person. With a full disk it still withdraws rights. */
export const canWrite = (reason: string) => ['ok', 'no_keys', 'no_evaluators', 'disk_full'].includes(reason);

/** `sent` says which of several candidates the request has, if the node stops it. */
export function WriteState({ write, done, sent }: { write: Write; done?: ComponentChildren; sent?: string }) {
  const { state, error, answer } = write;
  if (error?.task && answer) return <StoppedRequest problem={error} task={error.task} sent={sent} onAnswer={answer} />;
  if (state === 'sending') return <WhySlow />;
  if (state === 'open')
    return (
      <Notice tone="warn">
        <b>{common.open}</b> {common.openAdvice}
      </Notice>
    );
  if (state === 'done' && done) return <Notice tone="ok">{done}</Notice>;
  // A request that was refused for its content would be refused again.
  const mayPass = error && (error.status >= 429 || error.code === 'offline');
  return <ErrorNote error={error} retry={mayPass ? write.retry : undefined} />;
}
