// The auditor's page and the verify page name a legal basis alike.
import { defineWords } from '../core/language';

export const basisWords = defineWords({
  consent: ['同意', 'consent'],
  claim: ['理赔', 'claim'],
  care: ['本机构病历', 'own record'],
  legal: ['依法调取', 'legal order'],
  break_glass: ['紧急情况', 'emergency'],
});

/** The texts of evidence files are fixed, and have other Chinese terms for consent, revoking and reading than the screens. */
export const inScreenTerms = (text: string) =>
  text
    .replace('撤销授权', '撤回同意')
    .replace('授权已撤销', '同意已撤回')
    .replace(/(?<!被)授权/g, '同意')
    .replaceAll('调阅', '读取');
