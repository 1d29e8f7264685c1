// Who vouched for a consent, and the form behind it.

import { useState } from 'preact/hooks';
import { api, dayTime, hasRole, link, listed, shortId, useLoad } from '../../core';
import { Dialog, Facts, Height, Id, Linked, Loaded } from '../../ui';
import { type Basis, basisText } from './access_words';
import { explained } from './parts';
import { consentWords, topicWords, words } from './words';

function KeptForm({ id }: { id: string }) {
  const load = useLoad(
    () => api.get('/v1/consents/{id}/form', { path: { id } }).catch(explained('not_found', consentWords.noForm)),
    [id],
  );
  return (
    <Loaded of={load}>
      {({ form, person, taken_by: clerk, agreed_lists: lists = [], access_height: height }) => (
        <Facts
          rows={[
            [consentWords.form, form],
            [words.number, person],
            [consentWords.clerk, clerk && <Id of={clerk} />],
            [
              consentWords.lists,
              lists.length > 0 && (
                <Linked
                  text={listed(lists.map((one) => `${dayTime(one.taken_ms)} ${shortId(one.taken_by)}`))}
                  ids={lists.map((one) => one.taken_by)}
                />
              ),
            ],
            [consentWords.recordedIn, height && <Height of={height} />],
          ]}
        />
      )}
    </Loaded>
  );
}

export function ConsentDialog({ consent, onClose }: { consent: Basis; onClose: () => void }) {
  const [showsForm, setShowsForm] = useState(false);
  return (
    <Dialog
      title={<Linked text={basisText({ basis: 'consent', basis_id: consent.basis_id })} ids={[consent.basis_id]} />}
      onClose={onClose}
    >
      <Facts
        rows={[
          [consentWords.grantee, consent.institution_name],
          [consentWords.attestor, consent.attested_by_name],
          [words.periodField, words.period(dayTime(consent.from_ms), dayTime(consent.to_ms ?? Infinity))],
          [consentWords.revoked, consent.ended_ms && dayTime(consent.ended_ms)],
        ]}
      />
      <p>
        <a href={link('audit', { acted: consent.basis_id })}>{topicWords.acted}</a>
      </p>
      {showsForm && <KeptForm id={consent.basis_id} />}
      {!showsForm && hasRole('data_officer', 'compliance') && (
        <button type="button" class="button" onClick={() => setShowsForm(true)}>
          {consentWords.showForm}
        </button>
      )}
    </Dialog>
  );
}
