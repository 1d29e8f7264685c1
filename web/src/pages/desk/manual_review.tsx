import { useState } from 'preact/hooks';
import { api, dayTime, go, type PageProps, useKept, useLoad, usePages, useWrite } from '../../core';
import { Dialog, Form, Id, Loaded, Panel, storedReason, Table, TextField, WriteButton, WriteState } from '../../ui';
import { Button, FoundClaims, ListPage } from './claim_list';
import { listWords } from './list_words';
import { allRows, checkedReason } from './model';

type Listing = { policy: string; onListed: (reason: string) => void };

function ListingDialog({ policy, onListed, onClose }: Listing & { onClose: () => void }) {
  const [reason, setReason] = useKept(`manual-review/${policy}`, '');
  const write = useWrite();
  const list = () =>
    write.run(async (client) => {
      await client.post('/v1/manual-reviews', { body: { policies: [policy], reason: checkedReason(reason) } });
      setReason('');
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
      <Button class="plain small" onClick={() => setOpen(true)}>
        {listWords.listPolicy}
      </Button>
      {isOpen && <ListingDialog {...listing} onClose={() => setOpen(false)} />}
    </>
  );
}

function EndReview({ policy, onEnded }: { policy: string; onEnded: () => void }) {
  const write = useWrite();
  const end = () =>
    write.run((client) => client.post('/v1/manual-reviews', { body: { policies: [policy], end: true } }).then(onEnded));
  return (
    <>
      <WriteButton write={write} class="small" onClick={end}>
        {listWords.unlist}
      </WriteButton>
      <WriteState write={write} />
    </>
  );
}

const listedPolicies = () =>
  allRows(async (after) => {
    const { policies, next } = await api.get('/v1/manual-reviews', { query: { after, limit: 1000 } });
    return [policies, next];
  });

function FoundPolicies({ text, onChange }: { text: string; onChange: () => void }) {
  const listed = useLoad(listedPolicies, []);
  const changed = () => {
    listed.reload();
    onChange();
  };
  const action = ({ policy }: { policy: string }) => {
    const entry = listed.data?.find((one) => one.policy === policy);
    if (!entry) return <ListPolicy policy={policy} onListed={changed} />;
    return (
      <>
        {storedReason(entry.reason)} <EndReview policy={policy} onEnded={changed} />
      </>
    );
  };
  return <Loaded of={listed}>{() => <FoundClaims text={text} action={action} />}</Loaded>;
}

export function ManualReview({ route }: PageProps) {
  const named = route.query.get('policy');
  const policies = usePages(async (query) => {
    const answer = await api.get('/v1/manual-reviews', { query });
    return { rows: answer.policies, next: answer.next };
  }, []);
  return (
    <>
      <ListPage
        title={listWords.manualReview}
        note={listWords.manualNote}
        found={(text) => <FoundPolicies text={text} onChange={policies.reload} />}
      >
        <Panel>
          <Table
            rows={policies}
            rowKey={(row) => row.policy}
            empty={listWords.noManual}
            columns={[
              { title: listWords.policy, cell: (row) => <Id of={row.policy} /> },
              { title: listWords.since, cell: (row) => dayTime(row.since_ms) },
              { title: listWords.reason, cell: (row) => storedReason(row.reason) },
              { title: '', class: 'num', cell: (row) => <EndReview policy={row.policy} onEnded={policies.reload} /> },
            ]}
          />
        </Panel>
      </ListPage>
      {named && <ListingDialog policy={named} onListed={policies.reload} onClose={() => go('manual-review')} />}
    </>
  );
}
