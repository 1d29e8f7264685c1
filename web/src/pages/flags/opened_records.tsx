// What a doctor opened in an emergency. The records are other hospitals', so only those can list all their readers.

import { day, type GetAnswer, timeOfDay, useLoad } from '../../core';
import { Id, Loaded, Table } from '../../ui';
import { accessWords, outcomeText } from '../audit/access_words';
import { emergenciesBy } from '../audit/employee_accesses';
import { Gaps } from '../audit/gaps';
import { words } from './words';

/** A flag begins with the search, by the node's clock. Accesses have the time of their block. */
const CLOCKS_DIFFER_MS = 60_000;

export function OpenedRecords({ flag }: { flag: GetAnswer<'/v1/risk/flags/{id}'> }) {
  const { member = '', records = [], from_ms: from = 0, to_ms: to = 0 } = flag;
  const ask = () => emergenciesBy({ employee: member, from_ms: from - CLOCKS_DIFFER_MS, to_ms: to + 1 });
  const load = useLoad(records.length > 0 ? ask : null, [flag]);
  if (records.length === 0) return <p>{words.onlySearched}</p>;
  return (
    <Loaded of={load}>
      {(answer) => (
        <>
          <Gaps answer={answer} />
          <Table
            rows={answer.accesses.filter((one) => records.includes(one.record))}
            rowKey={(row) => `${row.height}/${row.leaf}`}
            empty={accessWords.none}
            columns={[
              { title: words.time, cell: (row) => `${day(row.time_ms)} ${timeOfDay(row.time_ms)}` },
              { title: accessWords.record, cell: (row) => <Id of={row.record} plain /> },
              { title: accessWords.custodian, cell: (row) => row.custodian_name },
              { title: accessWords.outcome, cell: outcomeText },
            ]}
          />
        </>
      )}
    </Loaded>
  );
}
