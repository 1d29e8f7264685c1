// The auditor's page and the verify page name a legal basis alike.
import { defineWords } from '../core/language';

export const basisWords = defineWords({
  consent: ['授权', 'consent'],
  claim: ['理赔', 'claim'],
  care: ['本院患者', 'own patient'],
  legal: ['依法调取', 'legal order'],
  break_glass: ['紧急情况', 'emergency'],
});
