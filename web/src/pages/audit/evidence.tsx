// The card that saves the evidence of an answer.

import { useEffect, useRef, useState } from 'preact/hooks';
import { download, hasRole, language, now, timeOfDay, today, useLoad, useWrite } from '../../core';
import { Checkbox, Dialog, Loaded, WriteState } from '../../ui';
import { archiveOf, type Files, fetchEvidence, fetchGenesis, loadVerifier, type Provable } from './evidence_files';
import { type Gapped, gapTexts } from './gaps';
import { AUDIT_ROLES, Card } from './parts';
import { words } from './words';

export function notInEvidence({ accesses = [], not_in_evidence: refused, lists_elsewhere: elsewhere = [] }: Provable): string[] {
  const ofStaff = accesses.filter((one) => one.height === null).length;
  const forPersons = accesses.filter((one) => one.asked_by_not_in_evidence).length;
  return [
    refused && words.lacksRefused(refused),
    ofStaff && words.lacksStaff(ofStaff),
    forPersons && words.lacksPersons(forPersons),
    ...elsewhere.map(words.lacksBill),
  ].filter((text) => typeof text === 'string');
}

function AsRecipient({ getFiles, onClose }: { getFiles: () => Promise<Files>; onClose: () => void }) {
  const place = useRef<HTMLDivElement>(null);
  const load = useLoad(() => Promise.all([loadVerifier(), getFiles(), fetchGenesis()]), []);
  useEffect(() => {
    if (!load.data || !place.current) return;
    const [{ showReports }, files, genesis] = load.data;
    return showReports(place.current, language.value, files, genesis);
  }, [load.data, language.value]);
  return (
    <Dialog title={words.asRecipient} onClose={onClose} wide>
      <Loaded of={load}>{() => <p class="soft">{words.ownGenesis}</p>}</Loaded>
      <div ref={place} class="audit-preview" />
    </Dialog>
  );
}

/** `open` puts a claim's amounts into its file. */
type Props = { answer: Provable & Gapped & { reported?: object[] }; says?: string; open?: (evidence: string) => string };

export function TakeEvidence({ answer, says = words.provesList, open }: Props) {
  const [reveals, setReveals] = useState(false);
  const [isChecking, setChecking] = useState(false);
  const saving = useWrite();
  useEffect(() => {
    saving.reset();
    setReveals(false);
  }, [JSON.stringify([answer.lists, answer.from_ms, answer.to_ms])]);
  if (!hasRole(...AUDIT_ROLES)) return null;
  if (answer.lists.length === 0 && !answer.signed)
    return (
      <Card title={words.takeEvidence}>
        <p class="soft">{words.nothingToProve}</p>
      </Card>
    );
  const lacks = notInEvidence(
    answer.signed ? { lists: [], accesses: answer.accesses?.filter((one) => one.height !== null) } : answer,
  );
  const corrected = [...(answer.accesses ?? []), ...(answer.reported ?? [])].filter((one) => 'corrected' in one).length;
  if (corrected > 0 && !answer.signed) lacks.push(words.lacksCorrections(corrected));
  const getFiles = () => fetchEvidence(answer, reveals, reveals ? open : undefined);
  const save = async () => {
    const notes = [says, ...[...gapTexts(answer), ...lacks].map(words.notInEvidence)];
    download(
      `evidence-${today()}-${timeOfDay(now()).replaceAll(':', '')}.zip`,
      await archiveOf(await getFiles(), notes),
      'application/zip',
    );
  };
  return (
    <Card title={words.takeEvidence}>
      <p>{says}</p>
      {lacks.map((text) => (
        <p key={text} class="small warn">
          {words.notInEvidence(text)}
        </p>
      ))}
      {(answer.statement || answer.signed?.person || open) && (
        <Checkbox label={open ? words.withAmounts : words.namePerson} value={reveals} onChange={setReveals} />
      )}
      <button type="button" class="button main" aria-busy={saving.busy} onClick={() => saving.run(save)}>
        {words.saveEvidence}
      </button>
      <button type="button" class="button" onClick={() => setChecking(true)}>
        {words.asRecipient}
      </button>
      <WriteState write={saving} done={words.saved(answer.signed ? 1 : answer.lists.length)} />
      {isChecking && <AsRecipient getFiles={getFiles} onClose={() => setChecking(false)} />}
    </Card>
  );
}
