import type { Page } from '../../core';
import { enrolWords } from './enrol_words';
import { Enrolment } from './enrolment';
import { PastCover } from './past_cover';
import { Policies } from './policies';
import { Products } from './products';
import { words } from './words';
import './products.css';

const group = 'products';
const insurer = { roles: ['claims_adjuster', 'data_officer', 'compliance'], kinds: ['insurer'] };
const bureau = { roles: ['attestor'], kinds: ['medical_insurance'] };

export const coverPages: Page[] = [
  { path: 'products', title: () => words.products, component: Products, group, ...insurer },
  { path: 'enrolment', title: () => enrolWords.enrolment, component: Enrolment, group, ...insurer },
  { path: 'policies', title: () => enrolWords.policies, component: Policies, group, ...insurer },
  { path: 'past-cover', title: () => enrolWords.pastCover, component: PastCover, group, ...bureau },
];
