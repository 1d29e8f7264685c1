import './flags.css';
import { api, type Page } from '../../core';
import { Flags } from './flags';
import { words } from './words';

async function countOpen() {
  const { flags, next } = await api.get('/v1/risk/flags', { query: { state: 'open', limit: 99 } });
  return next ? '99+' : flags.length;
}

export const flagPages: Page[] = [
  {
    path: 'flags',
    guide: 'guides/risk',
    title: () => words.title,
    component: Flags,
    group: 'checks',
    roles: ['claims_adjuster', 'compliance'],
    count: countOpen,
  },
];
