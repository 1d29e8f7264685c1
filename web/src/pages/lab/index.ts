import type { Page } from '../../core';
import { Laboratory } from './laboratory';
import { words } from './words';
import './lab.css';

export const labPages: Page[] = [
  {
    path: 'lab',
    guide: 'guides/laboratory',
    title: () => words.title,
    component: Laboratory,
    group: 'checks',
    roles: ['data_officer', 'claims_adjuster', 'compliance', 'auditor'],
  },
];
