import { api, type Client, dayTime, useLoad, useReloadOn, useWrite } from '../../core';
import { Panel, Table, WriteState } from '../../ui';
import { maySettle } from './stay';
import { words } from './words';

/** Shown only if there are any: nobody else tells the clerk that these files are not reported. */
export function RejectedStays() {
  const rows = useLoad(async () => (await api.get('/v1/rejected-stays', {})).stays, []);
  useReloadOn(['stay.'], rows.reload);
  const write = useWrite();
  const close = (id: string) =>
    write.run(async (client: Client) => {
      await client.post('/v1/rejected-stays/{id}/close', { path: { id } });
      rows.reload();
    });
  if (!rows.data?.length) return null;
  return (
    <Panel title={words.rejectedStays}>
      <p>{words.rejectedAdvice}</p>
      <Table
        rows={rows}
        rowKey={(row) => row.id}
        empty=""
        columns={[
          { title: words.stayNumber, cell: (row) => <b class="mono">{row.number}</b> },
          { title: words.fileArrived, cell: (row) => dayTime(row.arrived_ms) },
          { title: words.rejectionCode, cell: (row) => <span class="mono">{row.code}</span> },
          {
            title: '',
            cell: (row) =>
              maySettle() && (
                <button type="button" class="button plain small" onClick={() => close(row.id)}>
                  {words.needsNoReport}
                </button>
              ),
          },
        ]}
      />
      <WriteState write={write} />
    </Panel>
  );
}
