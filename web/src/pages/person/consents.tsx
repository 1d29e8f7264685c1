import { wordFor } from '../../core';
import { Empty, Loaded, Notice } from '../../ui';
import { canRevoke, consentRows } from './consent_rows';
import { useCurrent } from './current';
import { my } from './own_key';
import { consentText, periodText, revocationEffect } from './parts';
import { RequestButton } from './request';
import { consentStateWords, words } from './words';

export function Consents({ revision }: { revision: number }) {
  const load = useCurrent(() => my.get('/v1/my/consents'), revision);
  return (
    <>
      <h1>{words.whoMaySee}</h1>
      {(load.data?.consents_left_out || load.data?.only_own_part) && <Notice tone="warn">{words.incomplete}</Notice>}
      <Loaded of={load}>
        {({ consents }) =>
          consents.length === 0 ? (
            <Empty>{words.noConsents}</Empty>
          ) : (
            <ul class="my-list">
              {consentRows(consents).map((one) => (
                <li key={one.key}>
                  <div class="my-line">
                    <b>{one.grantee_name}</b>
                    {one.state !== 'effective' && <span class="chip">{wordFor(consentStateWords, one.state)}</span>}
                    {canRevoke(one) && (
                      <RequestButton
                        request="revoke"
                        class="small"
                        ids={one.grants.map(({ consent }) => consent)}
                        question={words.revokeQuestion(one.grantee_name)}
                        about={`${consentText(one)}\n${periodText(one)}`}
                        effect={revocationEffect(one)}
                        onDone={load.reload}
                      />
                    )}
                  </div>
                  <p>{consentText(one)}</p>
                  {canRevoke(one) && one.purpose === 'HPAYMT' && <p class="soft small">{words.insurerLearns}</p>}
                  <p class="soft small">{periodText(one)}</p>
                </li>
              ))}
            </ul>
          )
        }
      </Loaded>
    </>
  );
}
