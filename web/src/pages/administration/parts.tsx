import { useEffect } from 'preact/hooks';
import { language } from '../../core';
import { Checkbox, NodeText, Notice } from '../../ui';
import { words } from './words';

const REFRESH_MS = 5000;

type Sentence = { zh: string; en: string };
type Objection = { why: Sentence; may_confirm: boolean } | null | undefined;

/** A sentence that the node shares with the command line. */
export const said = (sentence: Sentence) =>
  sentence[language.value].trim().replace(/^[a-z](?=[a-z]*[ :;])/, (first) => first.toUpperCase());

/** Its Chinese form can quote the node's log. */
export const Said = ({ of }: { of: Sentence }) => (
  <NodeText of={language.value === 'zh' ? of.en : said(of)} zh={of.zh} forOperator />
);

/** For what changes without an event in the feed. */
export function useRefresh(reload: () => void, everyMs = REFRESH_MS) {
  useEffect(() => {
    const timer = setInterval(() => document.hidden || reload(), everyMs);
    return () => clearInterval(timer);
  }, []);
}

export const forbids = (objection: Objection, isConfirmed: boolean) =>
  Boolean(objection && !(objection.may_confirm && isConfirmed));

export function ObjectionNote({ of, ...box }: { of: Objection; value: boolean; onChange: (isConfirmed: boolean) => void }) {
  if (!of) return null;
  return (
    <Notice tone="bad">
      <p>
        <Said of={of.why} />
      </p>
      {of.may_confirm && <Checkbox label={words.nevertheless} {...box} />}
    </Notice>
  );
}

/** `settings`: its parameters in their units. The node's sentences have the numbers that are signed. */
export const Changes = ({ told, settings = [] }: { told: { changes: Sentence[] }; settings?: string[] }) => (
  <>
    {settings.map((text) => (
      <b>{text}</b>
    ))}
    <ul class={settings.length === told.changes.length ? 'small soft' : 'changes'}>
      {told.changes.map((change) => (
        <li>{said(change)}</li>
      ))}
    </ul>
  </>
);
