// A browser may break a line after the hyphen of a date. A hyphen that forbids it would spoil copying and searching.
// The same holds for the space between a sum and its currency.

import { type ComponentChildren, options, type VNode } from 'preact';

const DATE = /(?<![\w-])((?:\d{4}-)?\d\d-\d\d)(?![\w-])/;
const MONEY = /(\b[A-Z]{3} −?[\d,]+\.\d+|[−+]?[\d,]+\.\d+ (?:元|[A-Z]{3}\b))/;
const HOLDS_TEXT = /^(p|div|span|b|td|dd|li|h1|h2)$/;

function unbroken(child: ComponentChildren): ComponentChildren {
  if (Array.isArray(child)) return child.map(unbroken);
  if (typeof child !== 'string' || !(DATE.test(child) || MONEY.test(child))) return child;
  const withDates = (text: string) => text.split(DATE).map((part, at) => (at % 2 ? <time class="nowrap">{part}</time> : part));
  return <data>{child.split(MONEY).map((part, at) => (at % 2 ? <data class="whole">{part}</data> : withDates(part)))}</data>;
}

/** From then on, every date and every sum in a text stays on one line. */
export function keepDatesWhole() {
  const before = options.vnode;
  options.vnode = (node: VNode) => {
    if (typeof node.type === 'string' && HOLDS_TEXT.test(node.type)) node.props.children = unbroken(node.props.children);
    before?.(node);
  };
}
