// Heights and ids lead to the chain explorer, for members who may use it.

import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { count, hasRole, link, shortId } from '../core';

export const AUDIT_ROLES = ['auditor', 'compliance', 'data_officer', 'audit_admin', 'lawful_access'];

/** Here a click already has a meaning, or would lose what was typed. */
const TAKEN = 'a, button, label, summary, form, tr[tabindex="0"]';

function ChainLink({ href, children, ...span }: { href?: string; class?: string; title?: string; children: ComponentChildren }) {
  const ref = useRef<HTMLSpanElement>(null);
  const [isFree, setFree] = useState(false);
  useLayoutEffect(() => setFree(!ref.current?.closest(TAKEN)), []);
  return (
    <span ref={ref} {...span}>
      {href && isFree && hasRole(...AUDIT_ROLES) ? (
        <a class="chain-link" href={href}>
          {children}
        </a>
      ) : (
        children
      )}
    </span>
  );
}

/** `plain`: the explorer cannot find it, or it must stay out of the browser's history, as a person's key. */
export const Id = ({ of, plain, children }: { of: string; plain?: boolean; children?: string }) => (
  <ChainLink class="mono" title={of} href={plain || !/^[0-9a-f]{64}$/.test(of) ? undefined : link('chain', { find: of })}>
    {children ?? shortId(of)}
  </ChainLink>
);

/** A block's height, or a text that names it. */
export const Height = ({ of, children }: { of?: number | null; children?: ComponentChildren }) => (
  <ChainLink href={of == null ? undefined : link(`chain/${of}`)}>{children ?? (of == null ? '–' : count(of))}</ChainLink>
);

type LinkedProps = { text: string; ids?: (string | null | undefined)[]; heights?: (number | bigint)[] };

/** A sentence in which these heights and ids, whole or shortened, are links. */
export function Linked({ text, ids = [], heights = [] }: LinkedProps) {
  // A date, a time or a number with separators is one word.
  const parts = text.split(/(\w+(?:[-:,]\d+)*)/).map((word) => {
    const id = ids.find((one) => one?.startsWith(word) && word.startsWith(shortId(one)));
    if (id) return <Id of={id}>{word}</Id>;
    const height = heights.find((one) => String(one) === word.replace(/,/g, ''));
    return height === undefined ? word : <Height of={Number(height)}>{word}</Height>;
  });
  return <span>{parts}</span>;
}
