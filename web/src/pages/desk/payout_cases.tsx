// The tasks of a claim that no decision ends.

import { api, hasRole, useLoad } from '../../core';
import { Loaded, TaskOfId } from '../../ui';
import { type Case, WITH_OWN_FORM } from './cases';
import { correctionWords } from './correction_words';
import { Recompute } from './overpayments';

const PayoutCase = ({ of }: { of: Case }) => (
  <TaskOfId
    id={of.task}
    advice={of.recompute && !of.held_by ? correctionWords.recomputeAdvice : undefined}
    needsNote
    onlyShows={!hasRole('claims_adjuster')}
  >
    {() => of.recompute && <Recompute policy={of.policy} />}
  </TaskOfId>
);

export function PayoutCases({ claim }: { claim: string }) {
  const cases = useLoad(async () => (await api.get('/v1/cases', { query: { claim } })).cases, [claim]);
  if (cases.loading) return null;
  return (
    <Loaded of={cases}>
      {(all) => all.filter((one) => !WITH_OWN_FORM.includes(one.case)).map((one) => <PayoutCase key={one.task} of={one} />)}
    </Loaded>
  );
}
