// The counter's choice of the region in which the patient is insured.

import { useContext, useState } from 'preact/hooks';
import { asProblem, badInput, config, type Problem, route } from '../../core';
import { ErrorNote, Form, Select, TextField } from '../../ui';
import type { Split } from '../counter/split';
import { FormAction, formNumber, type Home, Visit } from '../counter/visit';
import { words } from '../counter/words';
import { useDirectory } from './directory';
import { regionWords } from './words';

function useHomeOptions() {
  const directory = useDirectory();
  const { regions = [], own_entry } = directory.data ?? {};
  const homes = own_entry ? [] : regions.filter((one) => one.office && one.chain_id !== config.chain_id);
  return { directory, options: homes.map(({ code, name }) => [code, `${code} ${name}`] as const) };
}

/** A form is one person's. It also serves for this person's next file, until the counter is cleared. */
export function useHome(person = '') {
  const { homes } = useContext(Visit);
  const [home, setHome] = useState(homes.get(person));
  const [typed, setTyped] = useState(home ?? { region: (person && route.value.query.get('region')) || '', form: '' });
  const keep = (fields: Home, confirmed?: Home) => {
    homes.set(person, confirmed);
    setHome(confirmed);
    setTyped(fields);
  };
  return {
    home,
    typed,
    /** A region is selected, but not asked yet. The page must not show or settle this region's amounts in its place. */
    isPending: typed.region !== '' && !home,
    change: (part: Partial<Home>) => keep({ ...typed, ...part }),
    confirm: () => keep(typed, { ...typed, form: formNumber(typed.form) }),
  };
}

export type HomeChoice = ReturnType<typeof useHome>;

/** `isReported`: the node knows the stay, and with it the region. */
export function InsuredIn({ choice, isReported }: { choice: HomeChoice; isReported?: boolean }) {
  const { directory, options } = useHomeOptions();
  const [error, setError] = useState<Problem>();
  const { typed, change, isPending } = choice;
  const ask = () => {
    try {
      choice.confirm();
      setError(undefined);
      // Enter then does the next step, and does not ask again.
      (document.activeElement as HTMLElement | null)?.blur();
    } catch (refused) {
      setError(asProblem(refused));
    }
  };
  if (directory.error) return <ErrorNote error={directory.error} retry={directory.reload} />;
  if (options.length === 0 && !typed.region) return null;
  return (
    <Form class="stack no-print" onSubmit={ask}>
      <div class="fields counter-home">
        <Select
          label={regionWords.insuredIn}
          value={typed.region}
          onChange={(region) => change({ region })}
          options={[['', isReported ? regionWords.asBefore : regionWords.here], ...options]}
        />
        {typed.region && <TextField label={words.form} value={typed.form} onChange={(form) => change({ form })} />}
        {isPending && (
          <button type="submit" class="button main">
            {regionWords.ask}
          </button>
        )}
      </div>
      {isPending && (error ? <ErrorNote error={error} /> : <p class="small soft">{regionWords.formAdvice}</p>)}
    </Form>
  );
}

export const maySend = ({ region, payers, reversed }: Split) =>
  region?.state === 'rejected' || (payers.length === 0 && !reversed && (!region || region.state === 'not_sent'));

export function SendStay({ split, onDone }: { split: Split; onDone: () => void }) {
  const { options } = useHomeOptions();
  const [region, setRegion] = useState(split.region?.code ?? '');
  if (options.length === 0) return null;
  return (
    <FormAction
      label={regionWords.send}
      confirm={regionWords.confirmSend}
      act={async (client, form) => {
        if (!region) throw badInput(regionWords.regionMissing);
        await client.post('/v1/stays/{id}/send', { path: { id: split.stay }, body: { region, form } });
        onDone();
      }}
    >
      <p>
        {regionWords.formAdvice} {regionWords.sendEffect}
      </p>
      <Select
        label={regionWords.insuredIn}
        value={region}
        onChange={setRegion}
        options={[['', regionWords.select], ...options]}
      />
    </FormAction>
  );
}
