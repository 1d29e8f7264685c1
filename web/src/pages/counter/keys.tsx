// Keys of persons for which this node has no evidence that the person wanted them.

import { useState } from 'preact/hooks';
import { api, config, dayTime, hasRole, usePages } from '../../core';
import { Checkbox, Head, Id, Linked, Panel, Table } from '../../ui';
import { FormAction } from './visit';
import { words } from './words';

export function UnprovenKeys() {
  const [ofAll, setOfAll] = useState(false);
  const keys = usePages(
    async ({ after }) => {
      const page = await api.get('/v1/person-keys', { query: { all: ofAll ? 1 : 0, after } });
      return { rows: page.keys, next: page.next };
    },
    [ofAll],
  );
  return (
    <div class="stack">
      <Head title={words.unprovenKeys} note={words.aboutUnproven}>
        <Checkbox label={words.keysOfAll} value={ofAll} onChange={setOfAll} />
      </Head>
      <Panel>
        <Table
          rows={keys}
          rowKey={(row) => row.key + row.audience}
          empty={words.noUnproven}
          columns={[
            { title: words.key, cell: (row) => <Id of={row.key} plain /> },
            { title: words.registeredAt, cell: (row) => dayTime(row.registered_ms) },
            { title: words.vouchedBy, cell: (row) => row.attested_by_name },
            { title: words.keyFor, cell: (row) => (row.audience === 'care' ? words.forCare : row.audience_name) },
            {
              title: words.takeOver,
              cell: ({ stopped }) =>
                stopped && (
                  <>
                    <Linked text={words.stoppedBy(stopped.member_name ?? stopped.member.slice(0, 8))} ids={[stopped.member]} />{' '}
                    {hasRole('data_officer') && (
                      <FormAction
                        label={words.takeOver}
                        confirm={words.confirmTakeOver}
                        needsNoForm
                        act={(client) =>
                          client.post('/v1/person-keys/take-over', { body: { member: stopped.member } }).then(keys.reload)
                        }
                      >
                        <p>{words.takeOverEffect}</p>
                      </FormAction>
                    )}
                  </>
                ),
            },
            {
              title: '',
              class: 'num',
              cell: ({ key, attested_by }) => (
                <FormAction
                  label={words.removeKey}
                  confirm={words.confirmRemoveKey}
                  needsNoForm={attested_by === config.institution}
                  act={(client, form) =>
                    client
                      .post('/v1/person-keys/{key}/remove', { path: { key }, body: { form: form || undefined } })
                      .then(keys.reload)
                  }
                >
                  <p>{words.removeKeyEffect}</p>
                </FormAction>
              ),
            },
          ]}
        />
      </Panel>
    </div>
  );
}
