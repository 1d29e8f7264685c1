import type { Page } from '../../core';
import { atCounter, FindPerson } from './counter';
import { Discharge } from './discharge';
import { UnprovenKeys } from './keys';
import { Stays } from './stays';
import { words } from './words';
import './counter.css';

const forClerks: Partial<Page> = { group: 'work', roles: ['clinician', 'data_officer'], kinds: ['hospital'] };

export const counterPages: Page[] = [
  {
    ...forClerks,
    path: 'counter',
    title: () => words.counter,
    component: atCounter(FindPerson),
    kinds: ['hospital', 'medical_insurance'],
  },
  { ...forClerks, path: 'discharge', title: () => words.discharge, component: atCounter(Discharge) },
  { ...forClerks, path: 'stays', title: () => words.stays, component: atCounter(Stays) },
  {
    path: 'person-keys',
    title: () => words.unprovenKeys,
    component: UnprovenKeys,
    group: 'checks',
    roles: ['data_officer', 'attestor'],
    kinds: ['hospital', 'medical_insurance'],
  },
];
