import type { ComponentChildren } from 'preact';
import { useId, useLayoutEffect, useRef } from 'preact/hooks';
import { Notice } from './states';
import { common } from './words';
import './dialog.css';

type Titled = { title: ComponentChildren; children?: ComponentChildren };

/** The heading of a page. Its children, such as buttons, stand on the right. */
export function Head({ title, note, children }: Titled & { note?: ComponentChildren }) {
  return (
    <div class="head">
      <h1>{title}</h1>
      <span class="soft grow">{note}</span>
      {children}
    </div>
  );
}

export function Panel({ title, aside, padded, children }: Partial<Titled> & { aside?: ComponentChildren; padded?: boolean }) {
  return (
    <section class="panel">
      {title && (
        <div class="title">
          <h2>{title}</h2>
          {aside && <div class="small soft">{aside}</div>}
        </div>
      )}
      {padded ? <div class="padded stack">{children}</div> : children}
    </section>
  );
}

/** Names with their values. A row without a value is left out. */
export const Facts = ({ rows }: { rows: (readonly [name: string, value: ComponentChildren])[] }) => (
  <dl class="named-values">
    {rows
      .filter(([, value]) => value)
      .map(([name, value]) => (
        <div>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
  </dl>
);

/**
 * Open while it is rendered. Esc closes it, and the focus returns to where it was. A write that is sent cannot be taken back:
 * closed meanwhile, the dialog only moves to the edge of the screen, where it shows the wait and then the outcome.
 */
export function Dialog({ title, onClose, wide, children }: Titled & { onClose: () => void; wide?: boolean }) {
  const ref = useRef<HTMLDialogElement>(null);
  const id = useId();
  useLayoutEffect(() => {
    const dialog = ref.current;
    dialog?.showModal();
    dialog?.querySelector<HTMLElement>('input, select, textarea')?.focus();
    return () => dialog?.close();
  }, []);
  const isWriting = () => ref.current?.querySelector('[aria-busy="true"]');
  const onClosed = () => (isWriting() ? ref.current?.show() : ref.current && onClose());
  return (
    <dialog ref={ref} class={wide ? 'panel wide' : 'panel'} aria-labelledby={id} onClose={onClosed}>
      <div class="title">
        <h2 id={id}>{title}</h2>
        <button type="button" class="button small" onClick={() => (isWriting() ? ref.current?.close() : onClose())}>
          {common.close}
        </button>
      </div>
      <div class="padded stack">{children}</div>
      <div class="dialog-waits">
        <Notice tone="warn">{common.stillRuns}</Notice>
      </div>
    </dialog>
  );
}
