// The flags of a claim, on its page.

import { useState } from 'preact/hooks';
import { hasRole, inLanguage, link, money, type PostAnswer, wordFor } from '../../core';
import { Panel } from '../../ui';
import { ActChip, type Chosen, CloseButtons, FlagDialog } from './flag_dialog';
import { ruleName, stateWords, words } from './words';

export function ClaimFlags({ flags, onChange }: { flags: PostAnswer<'/v1/claims/{id}/options'>['flags']; onChange: () => void }) {
  const [chosen, setChosen] = useState<Chosen>();
  if (!flags.length) return null;
  const leave = (isClosed: boolean) => {
    setChosen(undefined);
    if (isClosed) onChange();
  };
  return (
    <Panel title={words.title} padded>
      {flags.map((one) => (
        <div key={one.flag} class={`flags-of-claim ${one.state === 'open' ? '' : 'soft'}`}>
          <p>
            {one.state === 'open' ? <ActChip {...one} /> : <span class="chip">{wordFor(stateWords, one.state)}</span>}{' '}
            {inLanguage([one.text_zh, one.text_en])}
          </p>
          <div class="row">
            <span class="grow">
              {words.atRisk} <b>{money(one.at_risk_fen)}</b> <span class="soft">· {ruleName(one.rule)}</span>
            </span>
            {one.other_claim && <a href={link(`todo/${one.other_claim}`)}>{words.otherClaim}</a>}
            {one.state === 'open' && one.act === 'mark' && hasRole('claims_adjuster') && (
              <CloseButtons flag={one.flag} choose={setChosen} />
            )}
          </div>
        </div>
      ))}
      {chosen && <FlagDialog chosen={chosen} onLeave={leave} />}
    </Panel>
  );
}
