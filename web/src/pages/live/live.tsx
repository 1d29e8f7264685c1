import { useEffect } from 'preact/hooks';
import {
  api,
  type FeedEvent,
  type GetAnswer,
  readiness,
  shortId,
  timeOfDay,
  useLoad,
  useReloadOn,
  useStore,
  wordFor,
} from '../../core';
import { ranked } from '../../core/order';
import { Empty, FirstRows, Head, Height, Linked, Loaded, Panel, rolesText } from '../../ui';
import { basisWords } from '../../verify/basis_words';
import { chainWord } from '../audit/access_words';
import { Stays } from './stays';
import { eventWords, words } from './words';

const ACCESSES = 8;
/** For what causes no event: the state of the nodes, midnight, and counting after a start. */
const REFRESH_MS = 3000;

function Access({ event }: { event: FeedEvent }) {
  const { purpose, basis, basis_id: id, code, roles = [] } = event;
  const who = event.read_by === 'program' ? words.program : rolesText(roles);
  const why = code ? chainWord('reason', code) : basis && `${wordFor(basisWords, basis)} ${shortId(id ?? '')}`;
  return (
    <li>
      <time class="soft">{timeOfDay(event.time_ms)}</time>
      <span>
        <b>{event.reader_name}</b> <span class="soft">{who}</span>
      </span>
      <span class={`small strong ${code || basis === 'break_glass' ? 'bad' : 'ok'}`}>{wordFor(eventWords, event.type)}</span>
      {purpose && (
        <p class="small soft">
          {chainWord('purpose', purpose)} · <Linked text={why ?? ''} ids={[id]} />
        </p>
      )}
    </li>
  );
}

function Accesses({ overview }: { overview: GetAnswer<'/v1/overview'> }) {
  const newest = overview.recent_accesses.slice(-ACCESSES).reverse();
  return (
    <Panel title={words.accesses} aside={words.accessCounts(overview.accesses, overview.denied)}>
      {newest.length === 0 && <Empty>{words.noAccesses}</Empty>}
      <ol class="live-accesses">
        {newest.map((event) => (
          <Access key={event.id} event={event} />
        ))}
      </ol>
      <p class="small soft live-foot">
        {words.nothingPersonal}{' '}
        <a class="nowrap" href="/verify" target="_blank" rel="noopener">
          {words.verify}
        </a>
      </p>
    </Panel>
  );
}

/** A name may say the role already. */
function roleOf({ name, validator }: { name: string; validator: boolean }) {
  const role = validator ? words.validator : words.observer;
  return name.includes(role) ? '' : `${role} · `;
}

function Nodes({ status }: { status: GetAnswer<'/v1/status'> }) {
  const answers = useStore(readiness) !== 'offline';
  const own = { name: status.institution_name, address: '', validator: status.role === 'validator', answers };
  const nodes = ranked(
    [...status.peers, own],
    (node) => node.name,
    (node) => (node.validator ? 0 : 2) + Number(node.answers),
  );
  const trust =
    status.consensus === 'raft'
      ? words.raft(status.validators, status.crashed_max)
      : words.pbft(status.validators, status.lying_max);
  return (
    <section class="panel live-nodes">
      <div>
        <h2>{words.institutions(new Set(nodes.map((node) => node.name)).size)}</h2>
        <p class="small soft">{words.answering(nodes.filter((node) => node.answers).length, nodes.length)}</p>
        <p class="small soft">{trust}</p>
        <p class="small soft">
          <Height of={status.certified_height}>{words.certified(status.certified_height)}</Height>
        </p>
      </div>
      <FirstRows of={nodes} atLeast={status.validators}>
        {(shown) => (
          <ul>
            {shown.map((node) => (
              <li key={`${node.name} ${node.address}`} class={node.answers ? 'state' : 'state bad'}>
                <div>
                  {node.name}
                  <p class="small soft">
                    {roleOf(node)}
                    {node.answers ? words.online : words.silent}
                  </p>
                </div>
              </li>
            ))}
          </ul>
        )}
      </FirstRows>
    </section>
  );
}

export function Live() {
  const load = useLoad(() => Promise.all([api.get('/v1/overview'), api.get('/v1/status')]), []);
  useReloadOn(['stay.', 'claim.', 'record.'], load.reload);
  useEffect(() => {
    const timer = setInterval(() => !document.hidden && readiness.value !== 'offline' && load.reload(), REFRESH_MS);
    return () => clearInterval(timer);
  }, []);
  return (
    <>
      <Head title={words.title} note={words.note} />
      <Loaded of={load}>
        {([overview, status]) => (
          <div class="live">
            <Stays overview={overview} />
            <Accesses overview={overview} />
            <Nodes status={status} />
          </div>
        )}
      </Loaded>
    </>
  );
}
