import type { Page } from '../../core';
import { Dashboard } from './dashboard';
import { words } from './words';
import './dashboard.css';

const page = { path: 'dashboard', guide: 'guides/dashboard', component: Dashboard } as const;

export const cityPages: Page[] = [{ ...page, title: () => words.city, group: 'work', kinds: ['medical_insurance', 'regulator'] }];
export const ownDashboardPages: Page[] = [
  { ...page, title: () => words.own, group: 'network', kinds: ['insurer', 'hospital', 'pharmacy'] },
];
