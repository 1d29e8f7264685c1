import type { ComponentType } from 'preact';
import type { Guide } from './guide';
import type { Route } from './router';
import { Store } from './store';

/** The groups of the menu, in its order. */
export const GROUPS = ['work', 'products', 'checks', 'evidence', 'administration', 'network'] as const;

export type PageProps = { route: Route };

export type Page = {
  /** The first part of the address: #/PATH/... */
  path: string;
  /** What the link "Help" opens. */
  guide: Guide;
  title: () => string;
  component: ComponentType<PageProps>;
  /** Without a group the page has no entry in the menu. */
  group?: (typeof GROUPS)[number];
  /** A clerk's menu has these pages, and the others under "More". */
  isDaily?: boolean;
  /** The member needs one of these roles, and the institution one of these kinds. Default: any. */
  roles?: string[];
  kinds?: string[];
  /** For a function that the node's options turn on. */
  isOffered?: () => boolean;
  /** `flush`: no padding. `alone`: no frame and no member's login; the page brings its own <main>. */
  layout?: 'flush' | 'alone';
  /** The number in the menu. It is asked again after events of the feed, so it must not record an access. */
  count?: () => Promise<number | string>;
};

export const countsChanged = new Store(0);
/** For changes that cause no event in the feed. */
export const refreshCounts = () => countsChanged.set(countsChanged.value + 1);
