import './desk.css';
import { api, type Page } from '../../core';
import { AllClaims } from './all_claims';
import { correctionWords } from './correction_words';
import { Letters } from './letters';
import { listWords } from './list_words';
import { ManualReview } from './manual_review';
import { Overpayments } from './overpayments';
import { Payments } from './payments';

const query = { limit: 100 };
const counted = (rows: unknown[]) => (rows.length < query.limit ? rows.length : '99+');
const kinds = ['insurer'];
const staff = ['claims_adjuster', 'compliance'];

export const deskPages: Page[] = [
  {
    path: 'claims',
    guide: 'guides/claims',
    title: () => listWords.allClaims,
    component: AllClaims,
    group: 'work',
    roles: [...staff, 'data_officer', 'auditor'],
    kinds,
  },
  {
    path: 'letters',
    guide: 'guides/claims',
    title: () => listWords.letters,
    component: Letters,
    group: 'work',
    roles: [...staff, 'data_officer'],
    kinds,
    count: async () => counted((await api.get('/v1/mailings', { query })).letters),
  },
  {
    path: 'payments',
    guide: 'guides/claims',
    title: () => listWords.payments,
    component: Payments,
    group: 'work',
    roles: [...staff, 'auditor'],
    kinds,
  },
  {
    path: 'overpayments',
    guide: 'guides/corrections',
    title: () => correctionWords.overpayments,
    component: Overpayments,
    group: 'work',
    roles: staff,
    kinds,
  },
  {
    path: 'manual-review',
    guide: 'guides/claims',
    title: () => listWords.manualReview,
    component: ManualReview,
    group: 'products',
    roles: staff,
    kinds,
  },
];
