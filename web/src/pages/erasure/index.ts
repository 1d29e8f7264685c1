import type { Page } from '../../core';
import { AUDIT_ROLES } from '../audit/parts';
import { LateErasures } from './late';
import { words } from './words';

export const erasurePages: Page[] = [
  {
    path: 'erasures',
    guide: 'guides/erasure',
    title: () => words.late,
    component: LateErasures,
    group: 'checks',
    roles: AUDIT_ROLES,
  },
];
