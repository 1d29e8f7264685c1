import type { ComponentChildren } from 'preact';
import { useRef, useState } from 'preact/hooks';
import {
  api,
  badInput,
  config,
  dayTime,
  fits,
  type GetAnswer,
  hasRole,
  link,
  type PageProps,
  refreshCounts,
  shortId,
  useLoad,
  useReloadOn,
  wordFor,
} from '../../core';
import { Dialog, Empty, Head, Id, LinkList, Loaded, Notice, Panel, SearchField, WriteButton, WriteState } from '../../ui';
import { replacementOf, settingsOf, settingTexts } from './parameters';
import { Changes, forbids, ObjectionNote, Said, said, useRefresh } from './parts';
import { NewProposal } from './propose';
import { useSigning } from './transaction';
import { outcomeWords, proposeWords, signVoteWords, voteWords, words } from './words';

type Governance = GetAnswer<'/v1/governance'>;
type Proposal = Governance['proposals'][number];
type InWords = GetAnswer<'/v1/governance/{id}'>;
type Vote = keyof typeof voteWords;

const isOpen = (proposal: Proposal) => proposal.outcome === 'open';
const ownName = ({ institutions }: Governance) => institutions.find((one) => one.institution === config.institution)?.name ?? '';

/** While an insurer leaves, the node reads all its policies for this answer. So it is asked seldom. */
const GOVERNANCE_MS = 30_000;
let newest: { answer: Promise<Governance>; askedMs: number } | undefined;

function readGovernance() {
  newest = { answer: api.get('/v1/governance'), askedMs: Date.now() };
  return newest.answer;
}

export async function countOpenVotes() {
  const network = await (newest && Date.now() - newest.askedMs < GOVERNANCE_MS ? newest.answer : readGovernance());
  const own = ownName(network);
  const waits = (one: Proposal) => isOpen(one) && ![...one.approvals, ...one.rejections].includes(own);
  return (network.voters.includes(own) && network.proposals.filter(waits).length) || '';
}

const OutcomeChip = ({ of }: { of: Proposal }) => (
  <span class={`chip ${isOpen(of) ? 'accent' : of.outcome === 'applied' ? 'ok' : ''}`}>{wordFor(outcomeWords, of.outcome)}</span>
);

function Voters({ proposal, network }: { proposal: Proposal; network: Governance }) {
  const { approvals, rejections } = proposal;
  const waiting = network.voters.filter((name) => isOpen(proposal) && ![...approvals, ...rejections].includes(name));
  const rows = (names: string[], tone: string, text: string) =>
    names.map((name) => (
      <li>
        {name}
        <span class={`chip ${tone}`}>{text}</span>
      </li>
    ));
  return (
    <Panel
      title={words.whoVoted}
      aside={isOpen(proposal) && words.needed(approvals.length, network.approvals_needed, dayTime(proposal.expires_ms))}
    >
      <ul class="voters">
        {rows(approvals, 'ok', words.votedFor)}
        {rows(rejections, 'bad', words.votedAgainst)}
        {rows(waiting, '', words.notVoted)}
      </ul>
    </Panel>
  );
}

function Ballot({
  proposal,
  told,
  terms,
  isVoter,
  onSigned,
}: {
  proposal: Proposal;
  told: InWords;
  terms: ComponentChildren;
  isVoter: boolean;
  onSigned: () => void;
}) {
  const [vote, setVote] = useState<Vote | null>(null);
  const [isConfirmed, setConfirmed] = useState(false);
  const { write, sign } = useSigning();
  const mayVote = isVoter && !told.has_voted;
  const close = () => {
    setVote(null);
    write.reset();
  };
  const finish = () => {
    close();
    onSigned();
  };
  const isForbidden = (choice: Vote) => choice === 'approve' && forbids(told.objection, isConfirmed);
  // Another administrator may have voted, or a validator may have failed, since the page was loaded.
  const checkAgain = async () => {
    if (vote !== 'approve') return;
    const { objection } = await api.get('/v1/governance/{id}', { path: { id: proposal.proposal } });
    if (objection && forbids(objection, isConfirmed)) throw badInput(said(objection.why));
  };
  const offer = (choice: Vote) => (
    <WriteButton write={write} class="" disabled={isForbidden(choice)} onClick={() => setVote(choice)}>
      {voteWords[choice]}
    </WriteButton>
  );
  if (!hasRole('security_admin')) return <p class="soft">{words.securityVotes}</p>;
  return (
    <>
      {mayVote && <ObjectionNote of={told.objection} value={isConfirmed} onChange={setConfirmed} />}
      <div class="row">
        {mayVote ? [offer('approve'), offer('reject')] : <p class="grow strong">{isVoter ? words.hasVoted : words.hasNoVote}</p>}
        {proposal.by === config.institution && offer('withdraw')}
      </div>
      {vote && (
        <Dialog title={voteWords[vote]} onClose={close}>
          {terms}
          <p class="soft">{words.voteIsFinal}</p>
          <WriteButton
            write={write}
            disabled={isForbidden(vote)}
            onClick={() => sign({ act: vote, id: proposal.proposal }, finish, checkAgain)}
          >
            {signVoteWords[vote]}
          </WriteButton>
          <WriteState write={write} />
        </Dialog>
      )}
    </>
  );
}

function OneProposal({ proposal, network, reload }: { proposal: Proposal; network: Governance; reload: () => void }) {
  const inWords = useLoad(() => api.get('/v1/governance/{id}', { path: { id: proposal.proposal } }), []);
  useRefresh(inWords.reload, GOVERNANCE_MS);
  const newer = replacementOf(network, proposal);
  const termsOf = (told: InWords) => (
    <>
      <Changes told={told} settings={settingTexts(network, settingsOf(proposal), isOpen(proposal))} />
      {newer && <Notice tone="warn">{proposeWords.replacedBy(shortId(newer.proposal))}</Notice>}
    </>
  );
  const onSigned = () => {
    inWords.reload();
    reload();
    refreshCounts();
  };
  return (
    <div class="stack">
      <Panel
        title={
          <>
            {words.proposal} <Id of={proposal.proposal} />
          </>
        }
        aside={<OutcomeChip of={proposal} />}
        padded
      >
        <Loaded of={inWords}>
          {(told) => (
            <>
              {termsOf(told)}
              <p class="soft">{words.proposedBy(proposal.by_name, proposal.reason || '–')}</p>
              {isOpen(proposal) && (
                <>
                  <p>{said(told.tolerates)}</p>
                  {told.warnings.map((warning) => (
                    <Notice tone="warn">
                      <Said of={warning} />
                    </Notice>
                  ))}
                  <Ballot
                    proposal={proposal}
                    told={told}
                    terms={termsOf(told)}
                    isVoter={network.voters.includes(ownName(network))}
                    onSigned={onSigned}
                  />
                </>
              )}
            </>
          )}
        </Loaded>
      </Panel>
      <Voters proposal={proposal} network={network} />
    </div>
  );
}

export function Votes({ route }: PageProps) {
  const governance = useLoad(readGovernance, []);
  const [search, setSearch] = useState('');
  const [step, setStep] = useState<'writing' | 'proposed' | null>(null);
  useReloadOn(['proposal.'], governance.reload);
  useRefresh(governance.reload, GOVERNANCE_MS);
  const proposals = (governance.data?.proposals ?? [])
    .filter((one) => fits(search, one.reason, one.by_name, one.proposal))
    .sort((a, b) => Number(isOpen(b)) - Number(isOpen(a)) || b.proposed_ms - a.proposed_ms);
  // A proposal that arrives must not take the place of the one that is being read.
  const shownId = useRef<string | undefined>(undefined);
  const shown = proposals.find((one) => one.proposal === (route.parts[0] ?? shownId.current)) ?? proposals[0];
  shownId.current = shown?.proposal;
  const onProposed = () => {
    setStep('proposed');
    governance.reload();
  };
  return (
    <div class="administration stack">
      <Head title={words.votes}>
        <SearchField label={words.searchProposals} onSearch={setSearch} />
        {hasRole('security_admin') && (
          <button type="button" class="button main" onClick={() => setStep('writing')}>
            {proposeWords.title}
          </button>
        )}
      </Head>
      {step === 'proposed' && <Notice tone="ok">{proposeWords.done}</Notice>}
      {step === 'writing' && governance.data && (
        <NewProposal network={governance.data} onClose={() => setStep(null)} onDone={onProposed} />
      )}
      <Loaded of={governance}>
        {(network) =>
          shown ? (
            <div class="beside list-first">
              <Panel>
                <LinkList
                  rows={proposals}
                  rowKey={(one) => one.proposal}
                  empty=""
                  href={(one) => link(`votes/${one.proposal}`)}
                  isCurrent={(one) => one === shown}
                >
                  {(one) => (
                    <>
                      <span class="row">
                        <b class="grow">{one.reason || words.proposal}</b>
                        {replacementOf(network, one) && <span class="chip warn">{proposeWords.replaced}</span>}
                        <OutcomeChip of={one} />
                      </span>
                      <span class="small soft">
                        {one.by_name} · {dayTime(one.proposed_ms)}
                      </span>
                    </>
                  )}
                </LinkList>
                {network.proposals_left_out > 0 && <p class="padded small soft">{words.older(network.proposals_left_out)}</p>}
              </Panel>
              <OneProposal key={shown.proposal} proposal={shown} network={network} reload={governance.reload} />
            </div>
          ) : (
            <Panel>
              <Empty>{search ? words.nothingFound : words.noProposals}</Empty>
            </Panel>
          )
        }
      </Loaded>
    </div>
  );
}
