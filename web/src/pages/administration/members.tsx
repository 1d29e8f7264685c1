import { useState } from 'preact/hooks';
import {
  api,
  badInput,
  config,
  day,
  fits,
  type GetAnswer,
  hasRole,
  memberKey,
  readTextFile,
  session,
  shortId,
  useLoad,
  useWrite,
} from '../../core';
import {
  Checkbox,
  Dialog,
  ErrorNote,
  Facts,
  FileButton,
  Form,
  Head,
  Id,
  Loaded,
  Notice,
  Panel,
  rolesText,
  SearchField,
  Table,
  TextField,
  WriteButton,
  WriteState,
} from '../../ui';
import { OutletDialog, readOutlet } from './outlet';
import { forbids, ObjectionNote } from './parts';
import { useSigning } from './transaction';
import { words } from './words';

/** 128 bytes of Chinese. */
const NAME_LENGTH_MAX = 42;

export type Member = GetAnswer<'/v1/members'>['members'][number];
type Request = Awaited<ReturnType<typeof readRequest>>;
type Done = 'enrolled' | 'admitted' | 'rotated' | 'suspended' | 'named';
type Ends = { onClose: () => void; onDone: (what: Done) => void };

const endText = (ms: number) => (day(ms).startsWith('9999') ? words.noEnd : day(ms));
export const nameOf = (member: Member) =>
  member.name || member.software || `${rolesText(member.roles.slice(0, 1))} ${shortId(member.member)}`;

async function readRequest(picked: File, file: string) {
  const request = await memberKey.sign('readMemberRequest', file);
  if (!request) throw badInput(words.noRequest(picked.name));
  if (request.institution !== config.institution) throw badInput(words.otherInstitution);
  const { member } = request;
  const known = (await api.get('/v1/members')).members.find((one) => one.member === member.id);
  // A request for new keys has no roles.
  if (known && (member.roles.length || known.key === member.signing_key)) throw badInput(words.requestDone);
  if (!member.roles.length && !known?.valid) throw badInput(words.noValidMember);
  return { ...member, file, known, name: picked.name.replace(/(\.request)?( ?\(\d+\))?\.\w+$/, '') };
}

async function readPicked(picked: File) {
  const file = await readTextFile(picked, 1);
  const outlet = await readOutlet(file);
  return outlet ? { outlet } : { request: await readRequest(picked, file) };
}

function RequestDialog({ request, onClose, onDone }: Ends & { request: Request }) {
  const { id, file, roles, known } = request;
  const [name, setName] = useState(request.name.slice(0, NAME_LENGTH_MAX));
  const [stolen, setStolen] = useState(false);
  const { write, sign } = useSigning();
  const enrol = () =>
    sign({ act: 'enrol', id, file, roles }, async () => {
      if (name.trim())
        await api
          .post('/v1/members/{id}/name', { path: { id }, body: { name: name.trim() } })
          .catch(() => Promise.reject(badInput(words.nameNotKept)));
      onDone('enrolled');
    });
  const rotate = () => sign({ act: 'rotate', id, file, stolen }, () => onDone('rotated'));
  return (
    <Dialog title={known ? words.newKeysOf(nameOf(known)) : words.newMember} onClose={onClose}>
      <Facts
        rows={[
          [words.kind, (known ?? request).software || words.person],
          [words.roles, <b>{rolesText((known ?? request).roles)}</b>],
          [words.validTo, endText(known?.valid_to_ms ?? Number(request.valid_to))],
          [words.keyBegins, <span class="mono">{request.signing_key.slice(0, 24).replace(/.{4}/g, '$& ')}</span>],
        ]}
      />
      <p class="small soft">{words.compareKey}</p>
      {known ? (
        <Checkbox label={words.stolen} value={stolen} onChange={setStolen} />
      ) : (
        <TextField label={words.name} hint={words.aboutName} maxLength={NAME_LENGTH_MAX} value={name} onChange={setName} />
      )}
      <WriteButton write={write} onClick={known ? rotate : enrol}>
        {known ? words.signRotate : words.signEnrol}
      </WriteButton>
      <WriteState write={write} />
    </Dialog>
  );
}

function Suspension({ member, onDone }: { member: Member } & Pick<Ends, 'onDone'>) {
  const id = member.member;
  const check = useLoad(() => api.get('/v1/members/{id}/suspension', { path: { id } }), []);
  const [isMeant, setMeant] = useState(false);
  const [isConfirmed, setConfirmed] = useState(false);
  const { write, sign } = useSigning();
  return (
    <Loaded of={check}>
      {({ objection }) => (
        <>
          <ObjectionNote of={objection} value={isConfirmed} onChange={setConfirmed} />
          {!forbids(objection, isConfirmed) && (
            <>
              <Checkbox label={words.aboutSuspension} value={isMeant} onChange={setMeant} />
              <WriteButton
                write={write}
                class="danger"
                disabled={!isMeant}
                onClick={() => sign({ act: 'suspend', id }, () => onDone('suspended'))}
              >
                {words.signSuspend}
              </WriteButton>
            </>
          )}
          <WriteState write={write} />
        </>
      )}
    </Loaded>
  );
}

function MemberDialog({ member, onClose, onDone }: Ends & { member: Member }) {
  const [name, setName] = useState(member.name);
  const write = useWrite();
  const save = () =>
    write.run(async (client) => {
      await client.post('/v1/members/{id}/name', { path: { id: member.member }, body: { name: name.trim() } });
      onDone('named');
    });
  return (
    <Dialog title={nameOf(member)} onClose={onClose}>
      <Facts
        rows={[
          [words.roles, rolesText(member.roles)],
          [words.validTo, endText(member.valid_to_ms)],
        ]}
      />
      <Form class="fields" onSubmit={save}>
        <TextField label={words.name} required maxLength={NAME_LENGTH_MAX} value={name} onChange={setName} />
        <WriteButton write={write} class="">
          {words.save}
        </WriteButton>
      </Form>
      <WriteState write={write} />
      {member.valid && <Suspension member={member} onDone={onDone} />}
    </Dialog>
  );
}

const rank = (member: Member) => `${Number(!member.valid)}${member.kind}${nameOf(member)}`;
const kindOf = (member: Member) => (member.program ? words.nodeProgram : member.kind === 'person' ? words.person : words.program);

export function Members() {
  const members = useLoad(() => api.get('/v1/members'), []);
  const [search, setSearch] = useState('');
  const [file, setFile] = useState<File | null>(null);
  const [opened, setOpened] = useState<Member | null>(null);
  const [done, setDone] = useState<Done | null>(null);
  const request = useLoad(file && (() => readPicked(file)), [file]);
  const mayChange = hasRole('security_admin');
  const end = (what: Done | null) => {
    setFile(null);
    setOpened(null);
    setDone(what);
    members.reload();
  };
  const data = members.data?.members
    .filter((one) => fits(search, nameOf(one), rolesText(one.roles), one.member))
    .sort((a, b) => rank(a).localeCompare(rank(b), 'zh'));
  return (
    <div class="administration stack">
      <Head title={words.members}>
        <SearchField label={words.searchMembers} onSearch={setSearch} />
        {mayChange && <FileButton class="main" label={words.openRequest} onFile={setFile} />}
      </Head>
      <ErrorNote error={request.error} />
      {done && !file && <Notice tone="ok">{words[done]}</Notice>}
      <Panel>
        <Table
          rows={{ ...members, data }}
          rowKey={(one) => one.member}
          empty={words.nothingFound}
          onOpen={mayChange ? setOpened : undefined}
          columns={[
            {
              title: words.name,
              cell: (one) => (
                <>
                  {one.name || one.software || <span class="soft">{words.unnamed}</span>}{' '}
                  {one.member === session.value?.member && <span class="chip accent">{words.you}</span>}
                </>
              ),
            },
            { title: words.roles, cell: (one) => rolesText(one.roles) },
            { title: words.kind, cell: kindOf },
            { title: words.id, cell: (one) => <Id of={one.member} /> },
            { title: words.validTo, class: 'nowrap', cell: (one) => endText(one.valid_to_ms) },
            {
              title: words.state,
              cell: ({ valid }) => <span class={`chip ${valid ? 'ok' : ''}`}>{valid ? words.valid : words.notValid}</span>,
            },
          ]}
        />
      </Panel>
      {mayChange && <p class="small soft">{words.aboutRequests}</p>}
      {request.data?.request && <RequestDialog request={request.data.request} onClose={() => end(null)} onDone={end} />}
      {request.data?.outlet && (
        <OutletDialog outlet={request.data.outlet} onClose={() => end(null)} onDone={() => end('admitted')} />
      )}
      {opened && <MemberDialog member={opened} onClose={() => end(null)} onDone={end} />}
    </div>
  );
}
