export type { Page } from 'playwright-core';
export * from './browser';
export * from './check';
export * from './network';

export const stories: { name: string; play: () => Promise<void>; losesAnswers?: boolean }[] = [];

/** Stories run one after the other on one network. Afterwards their pages are closed and stopped nodes are started. */
export function story(name: string, play: () => Promise<void>) {
  stories.push({ name, play });
}

/** In such a story, the browser does not get the answer to the first successful write of each route. */
export function lossyStory(name: string, play: () => Promise<void>) {
  stories.push({ name, play, losesAnswers: true });
}
