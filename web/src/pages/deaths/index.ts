import type { Page } from '../../core';
import { Deaths } from './deaths';
import { words } from './words';

export const deathPages: Page[] = [
  {
    path: 'deaths',
    guide: 'guides/policies',
    title: () => words.title,
    component: Deaths,
    group: 'checks',
    roles: ['attestor'],
    kinds: ['medical_insurance'],
  },
];
