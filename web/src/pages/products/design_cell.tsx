// The fields of a design.

import { createContext } from 'preact';
import { useContext, useId, useState } from 'preact/hooks';
import { count, listed, normalized, parseAmount, plainAmount } from '../../core';
import { Field } from '../../ui';
import { Button } from '../desk/claim_list';
import { percent, plain } from './data';
import { type Design, type Faults, type FileRange, parseCount, parseRatio } from './design';
import { designWords } from './design_words';

/** `edit` gets a copy to change. */
export type Editing = { design: Design; faults: Faults; edit: (change: (design: Design) => unknown) => void };
export const EditingContext = createContext({} as Editing);
export const useEditing = () => useContext(EditingContext);

/** Fields of a liability or class that is not selected are hidden, so its row shows their fault. */
export const rowLook = ({ faults }: Editing, isChosen: boolean, ...prefixes: string[]) =>
  isChosen ? 'chosen' : [...faults.keys()].some((path) => prefixes.some((one) => path.startsWith(one))) ? 'bad strong' : '';

/** Between a value of the file and the text of its field. */
type Kind<T> = { show: (value: T) => string; read: (typed: string) => T; isNumber?: boolean };

export const AMOUNT: Kind<string> = {
  show: (value) => (parseAmount(String(value)) === null ? value : plain(parseAmount(String(value)) ?? 0)),
  read: (typed) => (parseAmount(typed) === null ? typed : plainAmount(parseAmount(typed) ?? 0)),
  isNumber: true,
};
export const RATIO: Kind<string> = {
  show: (value) => (Number(value) >= 0 ? percent(Math.round(Number(value) * 1e6)) : value.replace(/^\?/, '')),
  // The mark keeps ".5" from passing as a ratio of the file.
  read: (typed) => parseRatio(typed) ?? `?${typed}`,
  isNumber: true,
};
export const COUNT: Kind<number | string> = {
  show: (value) => (typeof value === 'number' ? count(value) : value),
  read: (typed) => parseCount(typed) ?? typed,
  isNumber: true,
};
export const TEXT: Kind<string> = { show: (value) => value, read: (typed) => typed };
export const RANGES: Kind<NonNullable<Design['pre_existing']>> = {
  show: (ranges) => listed(ranges.map(({ first = '', last = first }) => (first === last ? first : `${first}-${last}`))),
  read: (typed) =>
    normalized(typed)
      .toUpperCase()
      .split(/\s*[,;、]\s*/)
      .filter(Boolean)
      .map((range) => {
        const [first = '', last = first] = range.split(/\s*[-–~]\s*/);
        return { system: '', first, last };
      }),
};

/** An empty field has no value. */
export const optional = <T,>({ show, read, isNumber }: Kind<T>): Kind<T | undefined> => ({
  show: (value) => (value === undefined ? '' : show(value)),
  read: (typed) => (typed.trim() ? read(typed) : undefined),
  isNumber,
});

type Props<T> = { label: string; kind: Kind<T>; value: T; onChange: (value: T) => void; error?: string; placeholder?: string };

/** The text stays as it is typed until the field is left, or gets another value. */
function useInput<T>({ kind, value, onChange, placeholder }: Props<T>) {
  const [typed, setTyped] = useState<string | null>(null);
  const isCurrent = typed !== null && JSON.stringify(kind.read(typed)) === JSON.stringify(value);
  return {
    autocomplete: 'off',
    inputMode: kind.isNumber ? 'decimal' : undefined,
    placeholder,
    value: isCurrent ? typed : kind.show(value),
    onBlur: () => setTyped(null),
    onInput: ({ currentTarget: { value: text } }: { currentTarget: HTMLInputElement }) => {
      setTyped(text);
      onChange(kind.read(text));
    },
  };
}

/** In a table, whose headings stand for the label. */
export function Cell<T>(props: Props<T>) {
  const id = useId();
  const { label, error } = props;
  return (
    <td class="cell">
      <input {...useInput(props)} aria-label={label} aria-invalid={Boolean(error)} aria-describedby={error && id} />
      {error && (
        <p id={id} class="small bad">
          {error}
        </p>
      )}
    </td>
  );
}

export function Entry<T>(props: Props<T>) {
  const input = useInput(props);
  return (
    <Field label={props.label} error={props.error}>
      {(control) => <input {...input} {...control} />}
    </Field>
  );
}

/** The properties of the field for one member of a part of the design. `find` finds that part, also in a copy. */
export function bind<H, K extends keyof H>(
  { design, faults, edit }: Editing,
  path: string,
  find: (design: Design) => H,
  member: K,
) {
  return {
    value: find(design)[member],
    error: faults.get(path),
    onChange: (value: H[K]) => edit((copy) => Object.assign(find(copy) as object, { [member]: value })),
  };
}

const CODE = { show: (code?: string) => code ?? '', read: (typed: string) => normalized(typed) || undefined };

type RangesProps = { title: string; path: string; value: FileRange[]; onChange: (ranges: FileRange[]) => void };

/** Two fields for each range, because the code of an item can have a hyphen. */
export function Ranges({ title, path, value, onChange }: RangesProps) {
  const { faults } = useEditing();
  const field = (at: number, end: 'first' | 'last') => ({
    kind: CODE,
    value: value[at]?.[end],
    placeholder: value[at]?.[end] === '' ? designWords.openEnd : undefined,
    error: faults.get(`${path}/${at}/${end}`),
    onChange: (code?: string) => onChange(value.map((one, index) => (index === at ? { ...one, [end]: code } : one))),
  });
  return (
    <fieldset>
      <legend>{title}</legend>
      {value.map(({ system }, at) => (
        <div class="pairs code-range">
          <Entry label={system ? designWords.firstCodeOf(system) : designWords.firstCode} {...field(at, 'first')} />
          <Entry label={designWords.lastCode} {...field(at, 'last')} />
          <Button class="small plain" onClick={() => onChange(value.filter((_, index) => index !== at))}>
            {designWords.removeCodes}
          </Button>
        </div>
      ))}
      <Button class="small plain" onClick={() => onChange([...value, { system: '' }])}>
        {designWords.addCodes}
      </Button>
    </fieldset>
  );
}
