import {
  api,
  config,
  count,
  dayTime,
  download,
  type GetAnswer,
  inLanguage,
  now,
  shortId,
  timeOfDay,
  today,
  useLoad,
  usePages,
  wordFor,
} from '../../core';
import { ranked } from '../../core/order';
import { FirstRows, Head, Height, Loaded, NodeText, Notice, nodeText, Panel, Table } from '../../ui';
import { BackupNow } from './backup';
import { Said, said, useRefresh } from './parts';
import { routeWords, subjectWords, words } from './words';

const MIB = 1 << 20;

type Finding = GetAnswer<'/v1/findings'>['findings'][number];

const contradicted = ({ validator, key }: GetAnswer<'/v1/contradictions'>['contradictions'][number]): Finding => {
  const found = words.contradicted(validator, shortId(key));
  return { subject: 'contradiction', found: { zh: found, en: found }, advice: { zh: words.informAll, en: words.informAll } };
};

async function examine() {
  const [{ findings }, status, { contradictions }] = await Promise.all([
    api.get('/v1/findings'),
    api.get('/v1/status'),
    api.get('/v1/contradictions'),
  ]);
  return { time_ms: now(), findings, status, contradictions };
}

const brief = (sentence: Finding['found']) => inLanguage([nodeText(sentence.zh).replace(/。$/, ''), said(sentence)]);

function Verdict({ findings }: { findings: Finding[] }) {
  const problems = findings.filter(({ advice }) => advice.en);
  const [first] = problems;
  return (
    <Notice tone={first ? 'warn' : 'ok'}>
      <p class="verdict">{first ? words.problems(problems.length) : words.allWell}</p>
      {first && <p>{words.foundAndAdvice(brief(first.found), brief(first.advice))}</p>}
    </Notice>
  );
}

const Findings = ({ findings }: { findings: Finding[] }) => (
  <ul class="findings">
    {findings.map(({ subject, found, advice }) => (
      <li>
        <b>{wordFor(subjectWords, subject)}</b>
        <span class={`state ${advice.en ? 'warn' : 'soft'}`}>{advice.en ? words.problem : words.well}</span>
        <div>
          <p>
            <Said of={found} />
          </p>
          {advice.en && (
            <p class="warn">
              <Said of={advice} />
            </p>
          )}
        </div>
      </li>
    ))}
  </ul>
);

type Peer = GetAnswer<'/v1/status'>['peers'][number];

const isMissed = (peer: Peer) => (!peer.answers || Boolean(peer.no_vote_because)) && peer.needed_as !== null;
const urgency = (peer: Peer) => (isMissed(peer) ? Number(!peer.validator) : peer.needed_as ? 2 : 3 + Number(peer.answers));

const PeerTable = ({ peers }: Pick<GetAnswer<'/v1/status'>, 'peers'>) => (
  <Table
    rows={peers}
    rowKey={(peer) => `${peer.name} ${peer.address}`}
    empty={words.noPeers}
    columns={[
      { title: words.institution, cell: (peer) => peer.name },
      { title: words.duty, class: 'nowrap', cell: (peer) => words[peer.needed_as ?? 'observer'] },
      {
        title: words.state,
        cell: (peer) => (
          <span class={`chip ${isMissed(peer) ? 'bad' : peer.answers ? 'ok' : ''}`}>
            {peer.answers ? (isMissed(peer) ? words.notVoting : words.answers) : words.silent}
          </span>
        ),
      },
      { title: words.link, cell: ({ route, relay }) => (relay === null ? routeWords[route] : words.relayedBy(relay)) },
      { title: words.block, class: 'num', cell: ({ height }) => <Height of={height} /> },
    ]}
  />
);

function Peers({ peers }: { peers: Peer[] }) {
  const missed = peers.filter(isMissed).length;
  return (
    <Panel title={subjectWords.peers} aside={words.peerCounts(peers.length, peers.filter((peer) => peer.answers).length, missed)}>
      <FirstRows of={ranked(peers, (peer) => peer.name, urgency)} atLeast={missed}>
        {(rows) => <PeerTable peers={rows} />}
      </FirstRows>
    </Panel>
  );
}

const BackgroundWork = ({ controllers }: Pick<GetAnswer<'/v1/status'>, 'controllers'>) => (
  <Table
    rows={controllers.filter((one) => one.waiting > 0 || one.errors > 0)}
    rowKey={(one) => one.name}
    empty={words.noBackgroundWork}
    columns={[
      { title: words.controller, cell: (one) => one.name },
      { title: words.itemsWaiting, class: 'num', cell: (one) => count(one.waiting) },
      {
        title: words.waitingSince,
        cell: (one) =>
          one.since_ms ? (
            <>
              {dayTime(one.since_ms)} <NodeText of={one.waits_for} />
            </>
          ) : (
            '–'
          ),
      },
      {
        title: words.lastError,
        cell: (one) =>
          one.last_error_ms ? (
            <>
              {dayTime(one.last_error_ms)} <NodeText of={one.last_error} />
            </>
          ) : (
            '–'
          ),
      },
    ]}
  />
);

export function NodeState() {
  const node = useLoad(examine, []);
  const backups = usePages(async ({ after, limit }) => {
    const page = await api.get('/v1/backups', { query: { limit, after: after ? Number(after) : undefined } });
    return { rows: page.backups, next: page.next?.toString() };
  }, []);
  useRefresh(node.reload);
  useRefresh(backups.reload);
  const save = () => download(`baolian-report-${today()}.json`, JSON.stringify({ ...node.data, backups: backups.data }, null, 1));
  return (
    <div class="administration stack">
      <Head title={words.node} note={node.data && words.examined(config.chain_name, timeOfDay(node.data.time_ms))}>
        <button type="button" class="button" disabled={!node.data} onClick={save}>
          {words.saveReport}
        </button>
      </Head>
      <Loaded of={node}>
        {({ findings, status, contradictions }) => (
          <>
            <Verdict findings={[...contradictions.map(contradicted), ...findings]} />
            <div class="beside">
              <Panel title={words.checks}>
                <Findings findings={[...contradictions.map(contradicted), ...findings]} />
              </Panel>
              <div class="stack">
                <Peers peers={status.peers} />
                <Panel title={words.backups}>
                  <BackupNow onMade={backups.reload} />
                  <Table
                    rows={backups}
                    rowKey={(row) => row.time_ms}
                    empty={words.noBackups}
                    columns={[
                      { title: words.made, cell: (row) => dayTime(row.time_ms) },
                      { title: words.size, class: 'num', cell: (row) => `${Math.max(0.1, row.size_bytes / MIB).toFixed(1)} MiB` },
                      {
                        title: words.check,
                        cell: ({ checked_ms, damaged }) =>
                          checked_ms ? (
                            <span class={damaged ? 'bad' : 'ok'}>
                              {damaged ? words.damaged : words.whole} · {dayTime(checked_ms)}
                            </span>
                          ) : (
                            words.unchecked
                          ),
                      },
                    ]}
                  />
                </Panel>
              </div>
            </div>
            <Panel title={words.backgroundWork}>
              <BackgroundWork controllers={status.controllers} />
            </Panel>
            <p class="small soft">{words.aboutReport}</p>
          </>
        )}
      </Loaded>
    </div>
  );
}
