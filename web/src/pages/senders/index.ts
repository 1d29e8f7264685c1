import type { Page } from '../../core';
import { Senders, words } from './senders';

export const senderPages: Page[] = [
  {
    path: 'senders',
    guide: 'guides/policies',
    title: () => words.title,
    component: Senders,
    group: 'checks',
    roles: ['data_officer', 'claims_adjuster', 'attestor'],
  },
];
