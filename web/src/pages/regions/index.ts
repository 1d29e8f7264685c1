import type { Page } from '../../core';
import { Directory } from './directory';
import { regionWords } from './words';

export const regionPages: Page[] = [
  {
    path: 'regions',
    guide: 'guides/regions',
    title: () => regionWords.directory,
    component: Directory,
    group: 'network',
    kinds: ['hospital', 'pharmacy', 'medical_insurance'],
  },
];
