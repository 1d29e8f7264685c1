import type { Page } from '../../core';
import { AUDIT_ROLES } from '../audit/parts';
import { Accounts, countToConfirm } from './accounts';
import { Supervision } from './supervision';
import { words } from './words';

export const monthlyPages: Page[] = [
  {
    path: 'accounts',
    guide: 'guides/counter',
    title: () => words.title,
    component: Accounts,
    group: 'work',
    isDaily: true,
    roles: ['claims_adjuster', 'compliance', 'data_officer'],
    kinds: ['insurer', 'hospital', 'pharmacy'],
    count: countToConfirm,
  },
  {
    path: 'counters',
    guide: 'guides/audit',
    title: () => words.audit,
    component: Supervision,
    group: 'checks',
    roles: AUDIT_ROLES,
    kinds: ['medical_insurance', 'regulator'],
  },
];
