import type { Page } from '../../core';
import { MonthEnd } from './month_end';
import { words } from './words';

export const monthEndPages: Page[] = [
  {
    path: 'month-end',
    guide: 'guides/month-end',
    title: () => words.title,
    component: MonthEnd,
    group: 'work',
    roles: ['claims_adjuster', 'compliance'],
    kinds: ['insurer'],
  },
];
