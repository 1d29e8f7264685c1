// Fields with their labels. The browser must not remember what is typed: much of it is personal.

import type { ComponentChildren, InputHTMLAttributes } from 'preact';
import { useId, useLayoutEffect, useState } from 'preact/hooks';
import { normalized } from '../core';
import { common } from './words';

type Labelled = { label: string; hint?: string; error?: string | false };
type Valued<T> = { value: T; onChange: (value: T) => void };
type Control = { id: string; 'aria-describedby'?: string; 'aria-invalid': boolean };
type InputProps = Pick<
  InputHTMLAttributes,
  'placeholder' | 'required' | 'disabled' | 'min' | 'max' | 'minLength' | 'maxLength' | 'inputMode' | 'autocomplete'
>;

export function Field({ label, hint, error, children }: Labelled & { children: (control: Control) => ComponentChildren }) {
  const id = useId();
  const note = error || hint;
  return (
    <div class="field">
      <label for={id}>{label}</label>
      {children({ id, 'aria-describedby': note ? `${id}-note` : undefined, 'aria-invalid': Boolean(error) })}
      {note && (
        <p id={`${id}-note`} class={`small ${error ? 'bad' : 'soft'}`}>
          {note}
        </p>
      )}
    </div>
  );
}

// The attribute autofocus works only once in a document.
const takeFocus = (element: HTMLElement | null) => queueMicrotask(() => element?.focus());

type TextFieldProps = Labelled &
  Valued<string> &
  InputProps & { type?: 'text' | 'password' | 'date' | 'month' | 'number'; focus?: boolean };

export function TextField({ label, hint, error, onChange, focus, type, ...input }: TextFieldProps) {
  return (
    <Field label={label} hint={hint} error={error}>
      {(control) => (
        <input
          autocomplete="off"
          spellcheck={false}
          {...control}
          {...input}
          // Preact's types take one kind of input, and no union of kinds.
          type={type as 'text'}
          ref={focus ? takeFocus : undefined}
          onInput={(event) => onChange(event.currentTarget.value)}
        />
      )}
    </Field>
  );
}

export function TextArea({ label, hint, error, onChange, ...area }: Labelled & Valued<string> & InputProps & { rows?: number }) {
  return (
    <Field label={label} hint={hint} error={error}>
      {(control) => (
        <textarea
          autocomplete="off"
          spellcheck={false}
          {...control}
          {...area}
          onInput={(event) => onChange(event.currentTarget.value)}
        />
      )}
    </Field>
  );
}

type Choices<T> = { options: readonly (readonly [value: T, text: string])[] };

export function Select<T extends string>({ value, onChange, options, ...labelled }: Labelled & Valued<T> & Choices<T>) {
  return (
    <Field {...labelled}>
      {(control) => (
        <select {...control} value={value} onChange={(event) => onChange(event.currentTarget.value as T)}>
          {options.map(([option, text]) => (
            <option key={option} value={option}>
              {text}
            </option>
          ))}
        </select>
      )}
    </Field>
  );
}

export function Checkbox({ label, value, onChange }: { label: ComponentChildren } & Valued<boolean>) {
  return (
    <label class="checkbox">
      <input type="checkbox" checked={value} onChange={(event) => onChange(event.currentTarget.checked)} />
      <span>{label}</span>
    </label>
  );
}

export function Tabs<T extends string>({ value, onChange, options }: Valued<T> & Choices<T>) {
  return (
    <div class="tabs">
      {options.map(([option, text]) => (
        <button key={option} type="button" aria-pressed={option === value} onClick={() => onChange(option)}>
          {text}
        </button>
      ))}
    </div>
  );
}

/** A file can also be dropped on it. */
export function FileButton({
  label,
  onFile,
  onFiles,
  class: look = '',
}: {
  label: string;
  onFile?: (file: File) => void;
  onFiles?: (files: File[]) => void;
  class?: string;
}) {
  const take = (input: HTMLInputElement) => {
    if (input.files?.[0]) {
      onFile?.(input.files[0]);
      onFiles?.(Array.from(input.files));
    }
    // Lets the user select the same file again after correcting it.
    input.value = '';
  };
  return (
    <label class={`button file-button ${look}`}>
      {label}
      <input type="file" multiple={Boolean(onFiles)} onChange={(event) => take(event.currentTarget)} />
    </label>
  );
}

export function Form({
  onSubmit,
  class: look = 'stack',
  children,
}: {
  onSubmit: () => void;
  class?: string;
  children: ComponentChildren;
}) {
  const submit = (event: Event) => {
    event.preventDefault();
    onSubmit();
  };
  return (
    <form class={look} onSubmit={submit}>
      {children}
    </form>
  );
}

/** Searches on Enter only, because a search for a person is recorded. An emptied field searches for ''. */
export function SearchField({
  label,
  value = '',
  onSearch,
}: {
  label: string;
  value?: string;
  onSearch: (text: string) => void;
}) {
  const [typed, setTyped] = useState(value);
  useLayoutEffect(() => setTyped(value), [value]);
  const change = (text: string) => {
    setTyped(text);
    if (text === '') onSearch('');
  };
  return (
    <Form class="search-field" onSubmit={() => onSearch(normalized(typed))}>
      <input
        type="search"
        autocomplete="off"
        aria-label={label}
        aria-keyshortcuts="/"
        placeholder={label}
        title={label}
        value={typed}
        onInput={(event) => change(event.currentTarget.value)}
      />
      <button type="submit" class="button">
        {common.search}
      </button>
    </Form>
  );
}
