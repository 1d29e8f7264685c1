import { useState } from 'preact/hooks';
import { api, dayTime, go, type PageProps, usePages, useWrite } from '../../core';
import { Dialog, Form, Id, Panel, Table, TextField, WriteButton, WriteState } from '../../ui';
import { Button, ListPage } from './claim_list';
import { listWords } from './list_words';
import { checkedReason } from './model';

type Listing = { policy: string; onListed: (reason: string) => void };

function ListingDialog({ policy, onListed, onClose }: Listing & { onClose: () => void }) {
  const [reason, setReason] = useState('');
  const write = useWrite();
  const list = () =>
    write.run(async (client) => {
      await client.post('/v1/manual-reviews', { body: { policies: [policy], reason: checkedReason(reason) } });
      onClose();
      onListed(reason);
    });
  return (
    <Dialog
      title={
        <>
          {listWords.policy} <Id of={policy} />
        </>
      }
      onClose={onClose}
    >
      <Form onSubmit={list}>
        <TextField label={listWords.reason} value={reason} onChange={setReason} />
        <WriteButton write={write}>{listWords.listPolicy}</WriteButton>
        <WriteState write={write} />
      </Form>
    </Dialog>
  );
}

export function ListPolicy(listing: Listing) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button class="small" onClick={() => setOpen(true)}>
        {listWords.listPolicy}
      </Button>
      {isOpen && <ListingDialog {...listing} onClose={() => setOpen(false)} />}
    </>
  );
}

export function ManualReview({ route }: PageProps) {
  const named = route.query.get('policy');
  const [added, setAdded] = useState(0);
  const write = useWrite();
  const policies = usePages(
    async (query) => {
      const answer = await api.get('/v1/manual-reviews', { query });
      return { rows: answer.policies, next: answer.next };
    },
    [added],
  );
  const end = (policy: string) =>
    write.run(async (client) => {
      await client.post('/v1/manual-reviews', { body: { policies: [policy], end: true } });
      policies.reload();
    });
  return (
    <>
      <ListPage
        key={added}
        title={listWords.manualReview}
        note={listWords.manualNote}
        action={({ policy }) => (
          <Button class="small" onClick={() => go('manual-review', { policy })}>
            {listWords.listPolicy}
          </Button>
        )}
      >
        <WriteState write={write} />
        <Panel>
          <Table
            rows={policies}
            rowKey={(row) => row.policy}
            empty={listWords.noManual}
            columns={[
              { title: listWords.policy, cell: (row) => <Id of={row.policy} /> },
              { title: listWords.since, cell: (row) => dayTime(row.since_ms) },
              { title: listWords.reason, cell: (row) => row.reason },
              {
                title: '',
                class: 'num',
                cell: (row) => (
                  <WriteButton write={write} class="small" onClick={() => end(row.policy)}>
                    {listWords.unlist}
                  </WriteButton>
                ),
              },
            ]}
          />
        </Panel>
      </ListPage>
      {named && <ListingDialog policy={named} onListed={() => setAdded(added + 1)} onClose={() => go('manual-review')} />}
    </>
  );
}
