import type { Page } from '../../core';
import { atCounter, FindPerson } from './counter';
import { Discharge, dischargeTitle } from './discharge';
import { Inbox, inboxWords } from './inbox';
import { UnprovenKeys } from './keys';
import { settleWords } from './settle_words';
import { Stays, staysTitle } from './stays';
import { taskWords, words } from './words';
import './counter.css';

const forClerks: Partial<Page> = {
  group: 'work',
  isDaily: true,
  roles: ['clinician', 'data_officer'],
  kinds: ['hospital', 'pharmacy'],
};

export const counterPages: Page[] = [
  {
    ...forClerks,
    path: 'counter',
    guide: 'guides/counter',
    title: () => words.counter,
    component: atCounter(FindPerson),
    kinds: ['hospital', 'pharmacy', 'medical_insurance'],
  },
  {
    // In no menu: the counter with this task selected, for a bookmark at the admission desk.
    kinds: forClerks.kinds,
    path: 'cover',
    guide: 'guides/counter',
    title: () => settleWords.cover,
    component: atCounter(FindPerson),
    roles: ['data_officer'],
  },
  { ...forClerks, path: 'discharge', guide: 'guides/counter', title: dischargeTitle, component: atCounter(Discharge) },
  { ...forClerks, path: 'stays', guide: 'guides/counter', title: staysTitle, component: atCounter(Stays) },
  { ...forClerks, isDaily: false, path: 'inbox', guide: 'guides/counter', title: () => inboxWords.title, component: Inbox },
  {
    path: 'erasure',
    guide: 'guides/erasure',
    title: () => taskWords.erasure,
    component: atCounter(FindPerson),
    group: 'checks',
    roles: ['data_officer'],
    kinds: ['insurer'],
  },
  {
    path: 'person-keys',
    guide: 'guides/counter',
    title: () => words.unprovenKeys,
    component: UnprovenKeys,
    group: 'checks',
    roles: ['data_officer', 'attestor'],
    kinds: ['hospital', 'medical_insurance'],
  },
];
