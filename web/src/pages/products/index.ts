import type { Page } from '../../core';
import { CodeMaps } from './code_maps';
import { codeWords } from './code_words';
import { enrolWords } from './enrol_words';
import { Enrolment } from './enrolment';
import { Figures } from './figures';
import { ListImport } from './list_import';
import { Approvals } from './past_cover';
import { listWords } from './person_list_words';
import { AgreedLists, ReceivedPremiums } from './person_lists';
import { Policies } from './policies';
import { Products } from './products';
import { words } from './words';
import './products.css';
import './design.css';

const group = 'products';
const insurer = { roles: ['claims_adjuster', 'data_officer', 'compliance'], kinds: ['insurer'] };
const bureau = { roles: ['attestor'], kinds: ['medical_insurance'] };

export const coverPages: Page[] = [
  { path: 'products', guide: 'guides/products', title: () => words.products, component: Products, group, ...insurer },
  { path: 'enrolment', guide: 'guides/policies', title: () => enrolWords.enrolment, component: Enrolment, group, ...insurer },
  {
    path: 'import',
    guide: 'guides/policies',
    title: () => words.importList,
    component: ListImport,
    group,
    ...insurer,
    roles: ['claims_adjuster', 'data_officer'],
  },
  {
    path: 'premiums',
    guide: 'guides/policies',
    title: () => listWords.received,
    component: ReceivedPremiums,
    group,
    ...insurer,
    roles: ['data_officer'],
  },
  { path: 'policies', guide: 'guides/policies', title: () => enrolWords.policies, component: Policies, group, ...insurer },
  { path: 'past-cover', guide: 'guides/policies', title: () => enrolWords.approvals, component: Approvals, group, ...bureau },
  { path: 'agreed', guide: 'guides/policies', title: () => listWords.agreed, component: AgreedLists, group, ...bureau },
  {
    path: 'figures',
    guide: 'guides/products',
    title: () => words.figures,
    component: Figures,
    group: 'checks',
    kinds: ['insurer', 'medical_insurance', 'regulator'],
    roles: [...insurer.roles, 'attestor', 'auditor'],
  },
  {
    path: 'code-maps',
    guide: 'guides/products',
    title: () => codeWords.title,
    component: CodeMaps,
    group: 'checks',
    roles: insurer.roles,
  },
];
