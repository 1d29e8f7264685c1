import { useState } from 'preact/hooks';
import { day, type GetAnswer, inLanguage, shortId, useWrite } from '../../core';
import { common, Dialog, Empty, Loaded, WriteButton, WriteState } from '../../ui';
import { unbroken } from '../counter/shares';
import { PolicyState } from '../products/policy_list';
import { useCurrent } from './current';
import { my, sendConsent } from './own_key';
import { scopeText } from './parts';
import { PortalLink } from './portal';
import { words } from './words';

type Policy = GetAnswer<'/v1/my/policies'>['policies'][number];
type Asked = { policy: Policy; offer: NonNullable<Policy['offer']>; all: Policy[] };

const named = (zh: string, en: string) => inLanguage([zh, en || zh]);
const productOf = (one: Policy) => named(one.product_name, one.product_name_en) || shortId(one.product);

export function ConsentDialog({ policy, offer, all, onClose }: Asked & { onClose: () => void }) {
  const write = useWrite(my);
  const sign = () => write.run((client) => sendConsent(client, policy.policy, offer).then(onClose));
  return (
    <Dialog title={words.consentQuestion(policy.insurer_name)} onClose={onClose}>
      <p>{words.consentText(policy.insurer_name, scopeText(offer), day(offer.to_ms - 1))}</p>
      {offer.encounter && <p class="strong">{words.onlyThisBill}</p>}
      <p class="soft small">{words.insurerLearns}</p>
      <b>{words.servedPolicies}</b>
      {all
        .filter((one) => offer.policies.includes(one.policy))
        .map((one) => (
          <p key={one.policy}>
            {productOf(one)} · {words.coverDays(one.from, one.to)}{' '}
            {one.consent_per_stay && !offer.encounter && words.consentPerStay}
          </p>
        ))}
      {offer.allows_debit && <p class="warn">{words.allowsDebit}</p>}
      <WriteState write={write} />
      <div class="my-pair">
        <button type="button" class="button" onClick={(event) => event.currentTarget.closest('dialog')?.close()}>
          {write.busy ? common.close : common.cancel}
        </button>
        <WriteButton write={write} class="main" onClick={sign}>
          {words.signConsent}
        </WriteButton>
      </div>
    </Dialog>
  );
}

function PolicyCard({ policy, all, onAsk }: { policy: Policy; all: Policy[]; onAsk: (asked: Asked) => void }) {
  const { offer } = policy;
  const consent = policy.has_consent ? words.hasConsent : words.noConsent;
  return (
    <section class="my-card">
      <div class="my-line">
        <b>{productOf(policy)}</b>
        <PolicyState of={policy} />
      </div>
      <p>{[policy.insurer_name, named(policy.class_name, policy.class_name_en)].filter(Boolean).join(' · ')}</p>
      {policy.from <= policy.to && <p class="soft small">{words.coverDays(policy.from, policy.to)}</p>}
      {policy.liabilities.map((one) => (
        <p class="small">
          {words.liability(named(one.name, one.name_en), unbroken(one.limit_fen))}
          {one.deductible_fen ? words.deductible(unbroken(one.deductible_fen)) : ''}
        </p>
      ))}
      <p class={offer ? 'warn' : 'soft'}>{policy.consent_per_stay ? words.consentPerStay : consent}</p>
      {offer && (
        <button type="button" class="button main" onClick={() => onAsk({ policy, offer, all })}>
          {words.consent}
        </button>
      )}
    </section>
  );
}

export function Policies({ revision }: { revision: number }) {
  const load = useCurrent(() => my.get('/v1/my/policies'), revision);
  // A copy, so that the text does not change while the person reads it.
  const [asked, setAsked] = useState<Asked | null>(null);
  const close = () => {
    setAsked(null);
    load.reload();
  };
  return (
    <>
      <h1>{words.aboutPolicies}</h1>
      <Loaded of={load}>
        {({ policies }) =>
          policies.length === 0 ? (
            <Empty>{words.noPolicies}</Empty>
          ) : (
            <div class="stack">
              {policies.map((one) => (
                <PolicyCard key={one.policy} policy={one} all={policies} onAsk={setAsked} />
              ))}
            </div>
          )
        }
      </Loaded>
      <PortalLink />
      {asked && <ConsentDialog {...asked} onClose={close} />}
    </>
  );
}
