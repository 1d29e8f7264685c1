// The auditor's page and the verify page name a legal basis alike.
import { defineWords } from '../core/language';

export const basisWords = defineWords({
  consent: ['授权', 'consent'],
  claim: ['理赔', 'claim'],
  care: ['本机构病历', 'own record'],
  legal: ['依法调取', 'legal order'],
  break_glass: ['紧急情况', 'emergency'],
  form: ['患者同意书（自述）', 'signed form (stated)'],
});

/** The texts of evidence files are fixed, and have another Chinese term for revoking than the screens. */
export const inScreenTerms = (text: string) => text.replace('撤销授权', '撤回授权').replace('授权已撤销', '授权已撤回');
