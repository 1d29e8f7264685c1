// Finds claims by person, stay number, policy, claim or amount.

import { useState } from 'preact/hooks';
import { api, badInput, dayTime, type GetAnswer, useLoad, usePages, wordFor } from '../../core';
import { claimStateWords, Id, Loaded, Panel, SearchField, searchClaims, Table } from '../../ui';
import { Filtered } from './parts';
import { words } from './words';

export type Claim = GetAnswer<'/v1/claims'>['claims'][number];

/** Without a search it lists the newest claims. */
export function ClaimPicker({ onPick }: { onPick: (claim: Claim) => void }) {
  const [text, setText] = useState('');
  const claims = usePages<Claim>(
    async (page) => {
      const { claims: rows, next } = text
        ? await searchClaims({ text, ...page })
        : await api.get('/v1/claims', { query: { newest: 1, ...page } });
      return { rows: rows.sort((a, b) => b.filed_ms - a.filed_ms), next };
    },
    [text],
  );
  return (
    <>
      <SearchField label={words.searchClaims} onSearch={setText} />
      <Panel>
        <Table
          rows={claims}
          rowKey={(row) => row.claim}
          empty={text ? words.noMatch : words.noClaims}
          onOpen={onPick}
          columns={[
            { title: words.claim, cell: (row) => <Id of={row.claim} /> },
            { title: words.filed, cell: (row) => dayTime(row.filed_ms) },
            { title: words.hospital, cell: (row) => row.reporter_name },
            { title: words.insurer, cell: (row) => row.insurer_name },
            { title: words.state, cell: (row) => <span class="chip">{wordFor(claimStateWords, row.state)}</span> },
          ]}
        />
      </Panel>
    </>
  );
}

async function findClaims(text: string) {
  const found = new Set<string>();
  let after: string | undefined;
  do {
    const page = await searchClaims({ text, after });
    for (const { claim } of page.claims) found.add(claim);
    after = page.next ?? undefined;
    if (found.size > 5000) throw badInput(words.tooManyClaims);
  } while (after);
  return found;
}

/** A search field that narrows a list to the claims that the node finds. */
export function useClaimFilter() {
  const [text, setText] = useState('');
  const found = useLoad(text ? () => findClaims(text) : null, [text]);
  return {
    field: (
      <>
        <SearchField label={words.searchClaims} value={text} onSearch={setText} />
        <Loaded of={found}>{() => <Filtered by={text} />}</Loaded>
      </>
    ),
    isOn: Boolean(found.data),
    keeps: ({ claim }: { claim?: string | null }) => found.data?.has(claim ?? '') ?? true,
  };
}
