import type { Page } from '../../core';
import { Journal } from './journal';
import { journalWords } from './words';

const page = { path: 'journal', title: () => journalWords.title, component: Journal, group: 'checks' } as const;

export const journalPages: Page[] = [
  { ...page, guide: 'guides/counter', roles: ['data_officer'], kinds: ['hospital', 'pharmacy'] },
  { ...page, guide: 'guides/claims', roles: ['claims_adjuster'], kinds: ['insurer'] },
];
