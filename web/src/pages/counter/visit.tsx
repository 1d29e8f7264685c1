// What all tasks of the counter share.

import { type ComponentChildren, createContext } from 'preact';
import { useContext, useEffect, useState } from 'preact/hooks';
import { badInput, type Client, normalized, useWrite } from '../../core';
import { Dialog, Form, TextField, WriteButton, WriteState } from '../../ui';
import { type taskWords, words } from './words';

export type Task = keyof typeof taskWords;
export type ForPerson = { person: { value: string } };
/** The region in which the person is insured, and the form that allows messages to it. */
export type Home = { region: string; form: string };

/** `serve` shows the tasks for a person; `clear` removes everything about the person from the page. */
export const Visit = createContext({
  serve: (_number: string) => {},
  clear: () => {},
  /** Nobody used the page before it was cleared. */
  wasIdle: false,
  /** The task with which each visit begins. */
  firstTask: 'letters' as Task,
  setFirstTask: (_task: Task) => {},
  homes: new Map<string, Home | undefined>(),
});

/** Begins the name of each kept text that ends with the visit. */
export const OF_VISIT = 'counter/';

/** The next person in the queue can see the screen. */
export const masked = (number: string) =>
  (number.length > 14 ? number.slice(0, 6) : '').padEnd(number.length - 4, '*') + number.slice(-4);

export { hasWrongCheckDigit } from '../../ui';

export const NextPerson = () => (
  <button type="button" class="button small" aria-keyshortcuts="/" onClick={useContext(Visit).clear}>
    {words.nextPerson} <kbd class="optional">/</kbd>
  </button>
);

/** Enter then does the next step. It acts whenever `step` changes to a true value, unless the clerk is typing. */
export function useFocusOnMain(step: unknown) {
  useEffect(() => {
    if (!step || document.activeElement?.matches('input:not([type=file]), select, dialog *')) return;
    const main = document.querySelector<HTMLElement>('.counter .button.main, .counter-drop');
    (main?.querySelector('input') ?? main)?.focus({ preventScroll: true });
  }, [step]);
}

export function formNumber(typed: string): string {
  if (!/\d/.test(normalized(typed))) throw badInput(words.formMissing);
  return normalized(typed);
}

type Props = {
  label: string;
  /** On the button that writes. It names the effect. */
  confirm: string;
  class?: string;
  /** For a correction of the institution's own act. */
  needsNoForm?: boolean;
  /** As for WriteState. */
  sent?: string;
  act: (client: Client, form: string) => Promise<unknown>;
  children: ComponentChildren;
};

function SignedForm({ label, confirm, needsNoForm, sent, act, children, onClose }: Props & { onClose: () => void }) {
  const [form, setForm] = useState('');
  const write = useWrite();
  return (
    <Dialog title={label} onClose={onClose}>
      <Form onSubmit={() => write.run((client) => act(client, needsNoForm ? '' : formNumber(form)).then(onClose))}>
        {children}
        {!needsNoForm && <TextField label={words.form} hint={words.formHint} value={form} onChange={setForm} />}
        <WriteState write={write} sent={sent} />
        <WriteButton write={write}>{confirm}</WriteButton>
      </Form>
    </Dialog>
  );
}

/** A button for what the person asks for on a signed form. */
export function FormAction(props: Props) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" class={`button small ${props.class ?? ''}`} onClick={() => setOpen(true)}>
        {props.label}
      </button>
      {isOpen && <SignedForm {...props} onClose={() => setOpen(false)} />}
    </>
  );
}
