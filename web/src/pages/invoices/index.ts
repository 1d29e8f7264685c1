import './invoices.css';
import { config, type Page } from '../../core';
import { OfficeInvoices } from './office';
import { EnterInvoice } from './sender';
import { words } from './words';

export const invoicePages: Page[] = [
  {
    path: 'invoices',
    guide: 'guides/invoices',
    title: () => words.invoices,
    component: OfficeInvoices,
    group: 'work',
    isDaily: true,
    roles: ['data_officer'],
    isOffered: () => config.invoices === 'office',
  },
  {
    path: 'enter-invoice',
    guide: 'guides/invoices',
    title: () => words.enter,
    component: EnterInvoice,
    group: 'work',
    roles: ['claims_adjuster', 'data_officer'],
    kinds: ['insurer', 'medical_insurance'],
    isOffered: () => config.invoices === 'sender',
  },
];
