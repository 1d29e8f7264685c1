// A browser may break a line after the hyphen of a date. A hyphen that forbids it would spoil copying and searching.

import { type ComponentChildren, options, type VNode } from 'preact';

const DATE = /(?<![\w-])((?:\d{4}-)?\d\d-\d\d)(?![\w-])/;
const HOLDS_TEXT = /^(p|div|span|b|td|dd|li|h1|h2)$/;

function unbroken(child: ComponentChildren): ComponentChildren {
  if (Array.isArray(child)) return child.map(unbroken);
  if (typeof child !== 'string' || !DATE.test(child)) return child;
  return <span>{child.split(DATE).map((part, at) => (at % 2 ? <time class="nowrap">{part}</time> : part))}</span>;
}

/** From then on, every date in a text stays on one line. */
export function keepDatesWhole() {
  const before = options.vnode;
  options.vnode = (node: VNode) => {
    if (typeof node.type === 'string' && HOLDS_TEXT.test(node.type)) node.props.children = unbroken(node.props.children);
    before?.(node);
  };
}
