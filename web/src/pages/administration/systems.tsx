// Tokens with which other systems of the institution call the node.

import { useState } from 'preact/hooks';
import {
  api,
  badInput,
  count,
  DAY_MS,
  day,
  dayTime,
  download,
  type GetAnswer,
  hasRole,
  listed,
  normalized,
  now,
  type PostBody,
  randomHex,
  today,
  useLoad,
  usePages,
  useWrite,
} from '../../core';
import {
  Checkbox,
  Dialog,
  Empty,
  Form,
  Head,
  Id,
  Loaded,
  Notice,
  Panel,
  Select,
  Table,
  TextField,
  WriteButton,
  WriteState,
} from '../../ui';
import { type Member, nameOf } from './members';
import { aboutJobWords, type Job, jobFormWords, jobName, jobsHere, jobsOfToken, routesOfJob } from './token_jobs';
import { tokenWords, words } from './words';

const DAYS_MAX = 364;

type Token = GetAnswer<'/v1/tokens'>['tokens'][number];
type Choices = Awaited<ReturnType<typeof readChoices>>;

async function readChoices() {
  const [{ members }, { routes }] = await Promise.all([api.get('/v1/members'), api.get('/v1/routes')]);
  return {
    members,
    programs: members.filter((one) => one.kind === 'system' && one.valid && !one.program),
    routes: routes.filter((one) => one.allows_token).map((one) => ({ ...one, name: `${one.method} ${one.path}` })),
  };
}

type Issued = { token: string; replacesLost?: boolean };

/** The node shows a token once, and its id is that of the request. So a token whose answer was lost ends, and a new one follows. */
function issueToken(body: PostBody<'/v1/tokens'>): Promise<Issued> {
  const id = randomHex(16);
  const findOutcome = async () => {
    const ended = await api
      .post('/v1/tokens/{id}/end', { path: { id } })
      .catch((error) => (error.status === 404 ? undefined : Promise.reject(error)));
    return ended && { ...(await issueToken(body)), replacesLost: true };
  };
  return api.post('/v1/tokens', { body: { ...body, request_id: id }, findOutcome });
}

function TokenForm({ programs, routes, onIssued }: Choices & { onIssued: (issued: Issued) => void }) {
  const lastDay = day(now() + DAYS_MAX * DAY_MS);
  const [entry, setEntry] = useState({ member: programs[0]?.member ?? '', name: '', networks: '', to: lastDay });
  const [ticked, setTicked] = useState<Record<string, boolean>>({});
  const write = useWrite();
  const field = (name: keyof typeof entry) => ({
    value: entry[name],
    onChange: (value: string) => setEntry((old) => ({ ...old, [name]: value })),
  });
  const roles: string[] = programs.find((one) => one.member === entry.member)?.roles ?? [];
  const routesOf = (job: Job) => routesOfJob(job, routes, roles);
  const issue = () =>
    write.run(async () => {
      const chosen = [...new Set(jobsHere().flatMap((job) => (ticked[job] ? routesOf(job) : [])))];
      if (!chosen.length) throw badInput(jobFormWords.chooseOne);
      const networks = normalized(entry.networks)
        .split(/[\s,;、]+/)
        .filter(Boolean);
      onIssued(await issueToken({ ...entry, networks, routes: chosen }));
    });
  if (!programs.length) return <Empty>{tokenWords.noPrograms}</Empty>;
  return (
    <Form onSubmit={issue}>
      <div class="fields">
        <Select label={words.program} {...field('member')} options={programs.map((one) => [one.member, nameOf(one)])} />
        <TextField label={tokenWords.purpose} required {...field('name')} />
        <TextField label={words.validTo} type="date" required min={today()} max={lastDay} {...field('to')} />
      </div>
      <TextField label={tokenWords.networks} hint={tokenWords.aboutNetworks} required {...field('networks')} />
      <fieldset class="stack">
        <legend>{jobFormWords.jobs}</legend>
        {jobsHere().map((job) =>
          routesOf(job).length > 0 ? (
            <Checkbox
              key={job}
              label={
                <>
                  <b>{jobName(job)}</b> <span class="soft">{aboutJobWords[job]}</span>
                </>
              }
              value={ticked[job] ?? false}
              onChange={(value) => {
                write.reset();
                setTicked((old) => ({ ...old, [job]: value }));
              }}
            />
          ) : (
            <p key={job} class="soft">
              <b>{jobName(job)}</b> {jobFormWords.lacksRole}
            </p>
          ),
        )}
        <p class="small soft">
          {jobFormWords.others} <code>baolian token new</code>
        </p>
      </fieldset>
      <WriteButton write={write}>{tokenWords.issue}</WriteButton>
      <WriteState write={write} />
    </Form>
  );
}

function NewToken({ onClose }: { onClose: () => void }) {
  const choices = useLoad(readChoices, []);
  const [issued, setIssued] = useState<Issued>();
  return (
    <Dialog title={tokenWords.newToken} onClose={onClose} wide>
      {issued ? (
        <>
          <Notice tone="warn">{tokenWords.shownOnce}</Notice>
          {issued.replacesLost && <Notice>{tokenWords.replacesLost}</Notice>}
          <p class="token mono">{issued.token}</p>
          <button type="button" class="button" onClick={() => download('baolian-token.txt', `${issued.token}\n`)}>
            {tokenWords.saveToken}
          </button>
        </>
      ) : (
        <Loaded of={choices}>{(all) => <TokenForm {...all} onIssued={setIssued} />}</Loaded>
      )}
    </Dialog>
  );
}

function EndToken({ token, onClose }: { token: Token; onClose: () => void }) {
  const write = useWrite();
  const end = () => write.run((client) => client.post('/v1/tokens/{id}/end', { path: { id: token.id } }).then(onClose));
  return (
    <Dialog title={token.name} onClose={onClose}>
      <p>{tokenWords.aboutEnding}</p>
      {/* No WriteButton: a stolen token must end also while the network has no quorum. */}
      <button type="button" class="button danger" disabled={write.busy} onClick={end}>
        {tokenWords.endNow}
      </button>
      <WriteState write={write} />
    </Dialog>
  );
}

function Holder({ token, members }: { token: Token; members?: Member[] }) {
  const member = members?.find((one) => one.member === token.member);
  return (
    <>
      <b>{token.name}</b>
      <p class="small soft">{member ? nameOf(member) : <Id of={token.member} />}</p>
    </>
  );
}

function Rights({ token, choices }: { token: Token; choices?: Choices }) {
  const roles = choices?.members.find((one) => one.member === token.member)?.roles ?? [];
  const { jobs, others } = jobsOfToken(token.routes, choices?.routes ?? [], roles);
  return (
    <>
      <p>{listed(jobs.map(jobName))}</p>
      {others.map((route) => (
        <p class="mono">{route}</p>
      ))}
    </>
  );
}

export function Systems() {
  const choices = useLoad(readChoices, []);
  const members = choices.data?.members;
  const tokens = usePages(async (query) => {
    const page = await api.get('/v1/tokens', { query });
    return { rows: page.tokens, next: page.next };
  }, []);
  const [opened, setOpened] = useState<Token | 'new' | null>(null);
  const mayChange = hasRole('security_admin');
  const close = () => {
    setOpened(null);
    tokens.reload();
  };
  const endButton = (token: Token) => (
    <button type="button" class="button small" onClick={() => setOpened(token)}>
      {tokenWords.end}
    </button>
  );
  return (
    <div class="administration stack">
      <Head title={tokenWords.systems} note={tokenWords.about}>
        {mayChange && (
          <button type="button" class="button main" onClick={() => setOpened('new')}>
            {tokenWords.newToken}
          </button>
        )}
      </Head>
      <Panel>
        <Table
          rows={tokens}
          rowKey={(token) => token.id}
          empty={tokenWords.none}
          columns={[
            { title: tokenWords.purpose, cell: (token) => <Holder token={token} members={members} /> },
            { title: jobFormWords.jobs, cell: (token) => !choices.loading && <Rights token={token} choices={choices.data} /> },
            { title: tokenWords.networks, cell: (token) => listed(token.networks) },
            { title: words.validTo, class: 'nowrap', cell: (token) => token.to },
            { title: tokenWords.lastUsed, cell: ({ last_used_ms: ms }) => (ms ? dayTime(ms) : tokenWords.never) },
            { title: tokenWords.refused, class: 'num', cell: (token) => count(token.refused) },
            {
              title: words.state,
              cell: ({ state }) => <span class={`chip ${state === 'valid' ? 'ok' : ''}`}>{tokenWords[state]}</span>,
            },
            { title: '', class: 'num', cell: (token) => mayChange && token.state === 'valid' && endButton(token) },
          ]}
        />
      </Panel>
      {opened === 'new' ? <NewToken onClose={close} /> : opened && <EndToken token={opened} onClose={close} />}
    </div>
  );
}
