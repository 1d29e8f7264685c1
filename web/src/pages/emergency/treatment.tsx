// A bill as a doctor needs it: diagnoses and items, without amounts.

import { api, type PostAnswer, stayDays, useLoad } from '../../core';
import { Notice, Table } from '../../ui';
import { Dotted } from '../desk/bill';
import { words } from './words';

export type Treated = NonNullable<PostAnswer<'/v1/records/{id}/read'>['treatment']>;

const numbered = <T,>(rows: T[]) => rows.map((row, index) => ({ ...row, index }));

/** A bill has only codes. The network's code map names them, but an approximate counterpart would name another disease. */
async function nameOf({ code, system }: Treated['diagnoses'][number]) {
  const { maps } = await api.post('/v1/code-maps/lookup', { body: { code, system } });
  const entry = maps.find((map) => map.has_code && map.source_system === system)?.entries[0];
  return entry?.relation === 'exact' ? entry.targets[0]?.name : undefined;
}

export function Treatment({ of, person }: { of: Treated; person: string }) {
  const names = useLoad(() => Promise.all(of.diagnoses.map(nameOf)), [of]);
  const days = stayDays(of);
  return (
    <div class="stack">
      <Dotted class="soft" of={[person, days, of.department]} />
      <p class="small soft">{words.withoutName}</p>
      {of.lacks_diagnoses && <Notice tone="warn">{words.lacksDiagnoses}</Notice>}
      <Table
        rows={numbered(of.diagnoses)}
        rowKey={(row) => row.index}
        empty={words.noDiagnoses}
        columns={[
          {
            title: words.diagnosis,
            cell: (row) => (
              <>
                <b title={row.system}>{[row.code, ...row.other_codes].join(' / ')}</b>{' '}
                {row.role === 'principal' && <span class="chip">{words.principal}</span>}
              </>
            ),
          },
          {
            title: words.diagnosisName,
            cell: (row) => !names.loading && (names.data?.[row.index] || <span class="soft">{words.noName}</span>),
          },
        ]}
      />
      <Table
        rows={numbered(of.items)}
        rowKey={(row) => row.index}
        empty={words.noItems}
        columns={[
          {
            title: words.item,
            cell: (row) => (
              <>
                <b title={row.code}>{row.name || row.code}</b> {row.returned && <span class="chip warn">{words.returned}</span>}
              </>
            ),
          },
          { title: words.day, cell: (row) => row.day || '–' },
          { title: words.units, class: 'num', cell: (row) => row.quantity || '–' },
        ]}
      />
    </div>
  );
}
