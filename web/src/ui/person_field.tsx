// A person's number with a selector of its document. The value has the prefix that commands take.

import type { ComponentProps } from 'preact';
import { useState } from 'preact/hooks';
import { defineWords } from '../core';
import { Select, TextField } from './fields';

const words = defineWords({
  kind: ['证件类型', 'Kind of ID'],
  resident: ['居民身份证、居住证', 'ID card, residence permit'],
  HMP: ['港澳居民来往内地通行证', 'Hong Kong or Macao permit'],
  TWP: ['台湾居民来往大陆通行证', 'Taiwan permit'],
  BIR: ['出生医学证明', 'Birth certificate'],
  passport: ['护照', 'Passport'],
  country: ['国家代码', 'Country code'],
});

const KINDS = ['resident', 'HMP', 'TWP', 'BIR', 'passport'] as const;
type Document = { kind: (typeof KINDS)[number]; country: string };

const prefixOf = ({ kind, country }: Document) => (kind === 'resident' ? '' : kind === 'passport' ? country : kind);

/** Two or three fields, for an element of class `fields`. */
export function PersonField({ value, onChange, ...field }: ComponentProps<typeof TextField>) {
  const [document, setDocument] = useState<Document>({ kind: 'resident', country: '' });
  const prefix = prefixOf(document);
  const bare = value.startsWith(prefix) ? value.slice(prefix.length) : value;
  const change = (next: Document, text: string) => {
    setDocument(next);
    onChange(text && prefixOf(next) + text);
  };
  return (
    <>
      <Select
        label={words.kind}
        value={document.kind}
        onChange={(kind) => change({ ...document, kind }, bare)}
        options={KINDS.map((kind) => [kind, words[kind]] as const)}
      />
      {document.kind === 'passport' && (
        <TextField
          label={words.country}
          placeholder="USA"
          required
          minLength={3}
          maxLength={3}
          value={document.country}
          onChange={(country) => change({ ...document, country: country.toUpperCase() }, bare)}
        />
      )}
      <TextField {...field} value={bare} onChange={(text) => change(document, text)} />
    </>
  );
}
