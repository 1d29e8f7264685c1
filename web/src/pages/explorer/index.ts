import type { Page } from '../../core';
import { AUDIT_ROLES } from '../../ui';
import { Explorer } from './explorer';
import { words } from './words';
import './explorer.css';

export const networkPages: Page[] = [
  { path: 'chain', guide: 'guides/audit', title: () => words.title, component: Explorer, group: 'network', roles: AUDIT_ROLES },
];
