export type { Page } from 'playwright-core';
export * from './browser';
export * from './check';
export * from './network';

export const stories: { name: string; play: () => Promise<void> }[] = [];

/** Stories run one after the other on one network. Afterwards their pages are closed and stopped nodes are started. */
export function story(name: string, play: () => Promise<void>) {
  stories.push({ name, play });
}
