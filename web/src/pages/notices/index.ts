import type { Page } from '../../core';
import { Notices } from './notices';
import { words } from './words';

export const noticePages: Page[] = [
  {
    path: 'notices',
    guide: 'guides/erasure',
    title: () => words.title,
    component: Notices,
    group: 'checks',
    roles: ['data_officer', 'claims_adjuster', 'compliance'],
  },
];
