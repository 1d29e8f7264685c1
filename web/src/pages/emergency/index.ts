import type { Page } from '../../core';
import { AUDIT_ROLES } from '../audit/parts';
import { EmergencyCounts } from './counts';
import { Emergency } from './emergency';
import { PatientRecords } from './records';
import { recordWords, words } from './words';

export const emergencyPages: Page[] = [
  {
    path: 'records',
    guide: 'guides/emergency',
    title: () => recordWords.title,
    component: PatientRecords,
    group: 'work',
    roles: ['clinician'],
    kinds: ['hospital'],
  },
  {
    path: 'emergency',
    guide: 'guides/emergency',
    title: () => words.title,
    component: Emergency,
    group: 'work',
    roles: ['clinician'],
    kinds: ['hospital'],
  },
  {
    path: 'emergencies',
    guide: 'guides/emergency',
    title: () => words.counts,
    component: EmergencyCounts,
    group: 'checks',
    roles: AUDIT_ROLES,
    kinds: ['hospital', 'medical_insurance', 'regulator'],
  },
];
