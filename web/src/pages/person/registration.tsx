import { useState } from 'preact/hooks';
import { badInput, config, recall, remember, useWrite } from '../../core';
import { Dialog, Form, Notice, TextField, WriteButton, WriteState } from '../../ui';
import { my, ownKey, registerKeys } from './own_key';
import { QrCode } from './parts';
import { PortalLink, ReturnToPortal } from './portal';
import { words } from './words';

const PASSPHRASE_MIN = 8;

const kept = () => recall<{ keystore: string; wasRegistered?: boolean } | null>('phone', null);

function forget(then: () => void) {
  remember('phone', null);
  then();
}

function StartAgain({ onForgotten }: { onForgotten: () => void }) {
  const [isAsked, setAsked] = useState(false);
  return (
    <>
      <button type="button" class="button" onClick={() => setAsked(true)}>
        {words.startAgain}
      </button>
      {isAsked && (
        <Dialog title={words.startAgain} onClose={() => setAsked(false)}>
          <p>{words.startAgainEffect}</p>
          <button type="button" class="button danger" onClick={() => forget(onForgotten)}>
            {words.deleteKey}
          </button>
        </Dialog>
      )}
    </>
  );
}

export function Unlock({ isFromPortal, onOpen }: { isFromPortal: boolean; onOpen: (publicKey: string) => void }) {
  const [passphrase, setPassphrase] = useState('');
  const [repeated, setRepeated] = useState('');
  const work = useWrite(my);
  const stored = kept();
  const open = async () => {
    if (stored) return onOpen((await ownKey.open(stored.keystore, passphrase)).publicKey);
    if ([...passphrase].length < PASSPHRASE_MIN) throw badInput(words.tooShort);
    if (passphrase !== repeated) throw badInput(words.differs);
    const { publicKey, keystore } = await ownKey.create(passphrase);
    if (!remember('phone', { keystore })) throw badInput(words.noStorage);
    // Otherwise a browser may delete the key when it needs space.
    void navigator.storage?.persist?.();
    onOpen(publicKey);
  };
  return (
    <Form onSubmit={() => work.run(open)}>
      <h1>{stored ? words.enterPassphrase : words.welcome}</h1>
      {!stored && <p class="soft">{isFromPortal ? words.howToBeginAtPortal : words.howToBegin(config.institution_name)}</p>}
      <TextField type="password" label={words.passphrase} value={passphrase} onChange={setPassphrase} focus />
      {!stored && <TextField type="password" label={words.repeat} value={repeated} onChange={setRepeated} />}
      <WriteState write={work} />
      <button type="submit" class="button main" disabled={work.busy}>
        {stored ? words.open : words.next}
      </button>
      {stored && <StartAgain onForgotten={work.reset} />}
    </Form>
  );
}

export function NotRegistered({ publicKey, state, onForgotten }: { publicKey: string; state: string; onForgotten: () => void }) {
  if (state && !kept()?.wasRegistered) return <ReturnToPortal publicKey={publicKey} state={state} />;
  return (
    <>
      {kept()?.wasRegistered ? (
        <>
          <h1>{words.removed}</h1>
          <Notice tone="warn">{words.removedAdvice}</Notice>
        </>
      ) : (
        <>
          <h1>{words.showCode}</h1>
          <p class="soft">{words.showCodeAdvice(config.institution_name)}</p>
          <div class="my-card">
            <QrCode text={publicKey} label={words.code} />
            <code class="mono soft">{publicKey.replace(/.{6}/g, '$& ')}</code>
          </div>
          <PortalLink label={words.registerAtPortal} />
        </>
      )}
      <StartAgain onForgotten={onForgotten} />
    </>
  );
}

export function ConfirmPerson({ person, onDone, onForgotten }: { person: string; onDone: () => void; onForgotten: () => void }) {
  const write = useWrite(my);
  const register = () =>
    write.run(async (client) => {
      await registerKeys(client);
      remember('phone', { ...kept(), wasRegistered: true });
      onDone();
    });
  return (
    <>
      <h1>{words.isItYou}</h1>
      <p class="my-card strong">{person}</p>
      <WriteState write={write} />
      <WriteButton write={write} onClick={register}>
        {words.register}
      </WriteButton>
      <button type="button" class="button" disabled={write.busy} onClick={() => forget(onForgotten)}>
        {words.notMe}
      </button>
      <p class="soft">{words.notMeEffect}</p>
    </>
  );
}
