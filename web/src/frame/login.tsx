import { useState } from 'preact/hooks';
import { asProblem, config, link, lockReason, readTextFile, signIn } from '../core';
import { checkIsForThisNode, keepLogin, keptLogins, type LoginFile, parseLoginFile, removeLogin } from '../core/login_file';
import { describeProblem, ErrorNote, FileButton, Form, Notice, rolesText, Select, TextField } from '../ui';
import { allPages, isForMember } from './menu';
import { NewAccount } from './new_account';
import { words } from './words';

type Attempt = { busy: boolean; attempt: (task: () => Promise<void>) => void };

function FileLogin({ busy, attempt }: Attempt) {
  // The first one is selected.
  const [logins, setLogins] = useState(keptLogins);
  const [passphrase, setPassphrase] = useState('');
  const [login] = logins;
  const select = (chosen?: LoginFile) =>
    chosen && setLogins([chosen, ...logins.filter(({ member }) => member !== chosen.member)]);
  const read = (file: File) =>
    attempt(async () => {
      const chosen = parseLoginFile(await readTextFile(file, 1));
      checkIsForThisNode(chosen);
      select(chosen);
    });
  if (!login) {
    return (
      <>
        <FileButton class="drop-here" label={words.selectFile} onFile={read} />
        <p class="small soft">
          {words.firstTime} <code class="mono nowrap">baolian member login-file</code>
        </p>
      </>
    );
  }
  const submit = () =>
    attempt(async () => {
      setPassphrase('');
      await signIn(login, passphrase);
      keepLogin(login);
    });
  const remove = () =>
    attempt(async () => {
      removeLogin(login);
      setLogins(logins.slice(1));
    });
  const options = logins.map(({ member, name }) => [member, name] as const).sort((a, b) => a[1].localeCompare(b[1]));
  return (
    <Form onSubmit={submit}>
      <Select
        label={words.account}
        value={login.member}
        options={options}
        onChange={(id) => select(logins.find(({ member }) => member === id))}
      />
      <TextField label={words.passphrase} type="password" required focus value={passphrase} onChange={setPassphrase} />
      <button type="submit" class="button main" disabled={busy}>
        {busy ? words.signingIn : words.signIn}
      </button>
      <div class="row">
        <FileButton class="small plain" label={words.otherFile} onFile={read} />
        <button type="button" class="button small plain" onClick={remove}>
          {words.remove}
        </button>
      </div>
    </Form>
  );
}

function DemoLogins({ busy, attempt }: Attempt) {
  return (
    <div class="panel stack">
      <p>{words.demoLogins}</p>
      {config.demo?.logins.map(({ name, roles, login, passphrase }) => (
        <div key={name} class="row">
          <button type="button" class="button small" disabled={busy} onClick={() => attempt(() => signIn(login, passphrase))}>
            {name}
          </button>
          <span class="small soft">{rolesText(roles)}</span>
        </div>
      ))}
    </div>
  );
}

export function Login() {
  const [error, setError] = useState(lockReason.value);
  const [busy, setBusy] = useState(false);
  const attempt = async (task: () => Promise<void>) => {
    setBusy(true);
    setError(null);
    await task().catch((thrown) => setError(asProblem(thrown)));
    setBusy(false);
  };
  return (
    <main class="login stack">
      {config.demo && <DemoLogins busy={busy} attempt={attempt} />}
      <div class="panel stack">
        <div>
          <h1>{words.signIn}</h1>
          <p class="soft">
            {config.institution_name} · {config.chain_name}
          </p>
        </div>
        {error?.code === 'idle' ? <Notice>{describeProblem(error).text}</Notice> : <ErrorNote error={error} />}
        <FileLogin busy={busy} attempt={attempt} />
        <NewAccount />
      </div>
      <p class="small soft">{words.staysHere(config.lock_minutes)}</p>
      <div class="row small">
        <a href="/verify">{words.verify}</a>
        {allPages
          .filter((page) => page.layout === 'alone' && isForMember(page))
          .map((page) => (
            <a key={page.path} href={link(page.path)}>
              {page.title()}
            </a>
          ))}
      </div>
    </main>
  );
}
