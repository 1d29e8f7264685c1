import { useEffect, useState } from 'preact/hooks';
import { api, badInput, type Client, dayTime, hasRole, link, normalized, useLoad, useWrite } from '../../core';
import { Checkbox, Form, Loaded, Notice, Panel, TextField, WriteButton, WriteState } from '../../ui';
import { QrCode } from '../person/parts';
import { FormAction, type ForPerson, formNumber } from './visit';
import { words } from './words';

const POLL_MS = 1000;

function Progress({ phone, onRegistered }: { phone: string; onRegistered: () => void }) {
  const { data, reload } = useLoad(() => api.get('/v1/phones/{key}', { path: { key: phone } }), []);
  const state = data?.state ?? 'admitted';
  useEffect(() => {
    if (state === 'registered') return onRegistered();
    const timer = setInterval(reload, POLL_MS);
    return () => clearInterval(timer);
  }, [state]);
  return (
    <Notice tone={state === 'unknown' ? 'warn' : 'accent'}>{state === 'unknown' ? words.scanAgain : words.confirmOnPhone}</Notice>
  );
}

function Register({ person, onRegistered }: ForPerson & { onRegistered: () => void }) {
  const [isChecked, setChecked] = useState(false);
  const [form, setForm] = useState('');
  const [code, setCode] = useState('');
  const [admitted, setAdmitted] = useState('');
  const write = useWrite();
  const admit = async (client: Client) => {
    const key = normalized(code).replace(/\s/g, '').toLowerCase();
    if (!isChecked) throw badInput(words.checkCard);
    if (!/^0[134][0-9a-f]{64}$/.test(key)) throw badInput(words.wrongCode);
    await client.post('/v1/phones', { body: { person, key, form: formNumber(form) } });
    setAdmitted(key);
  };
  return (
    <Form onSubmit={() => write.run(admit)}>
      <Checkbox label={words.cardChecked} value={isChecked} onChange={setChecked} />
      <TextField label={words.form} value={form} onChange={setForm} />
      <TextField label={words.phoneCode} hint={words.replacesPhone} value={code} onChange={setCode} />
      <WriteState write={write} />
      {admitted && <Progress key={admitted} phone={admitted} onRegistered={onRegistered} />}
      <div>
        <WriteButton write={write}>{words.registerPhone}</WriteButton>
      </div>
    </Form>
  );
}

export function PhoneTask({ person }: ForPerson) {
  const load = useLoad(() => api.post('/v1/phones/query', { body: { person } }), []);
  const address = `${location.origin}/${link('my')}`;
  return (
    <div class="counter-columns">
      <Panel title={words.registerPhone} padded>
        <Loaded of={load}>
          {({ keys: [first] }) => (
            <>
              <div class="row">
                <p class={`grow ${first ? 'ok strong' : 'soft'}`} role="status">
                  {first ? words.hasPhone(first.attested_by_name, dayTime(first.registered_ms)) : words.noPhone}
                </p>
                {hasRole('data_officer') && (
                  <FormAction
                    label={words.removePhone}
                    confirm={words.confirmRemove}
                    act={(client, form) => client.post('/v1/phones/remove', { body: { person, form } }).then(load.reload)}
                  >
                    <p>{words.removeEffect}</p>
                  </FormAction>
                )}
              </div>
              {hasRole('data_officer') ? (
                <Register key={first?.key} person={person} onRegistered={load.reload} />
              ) : (
                <p class="soft">{words.officerRegisters}</p>
              )}
            </>
          )}
        </Loaded>
      </Panel>
      <Panel title={words.openOnPhone} padded>
        <QrCode text={address} label={address} />
        <p class="mono soft">{address}</p>
        {location.protocol === 'http:' && <p class="small warn">{words.localAddress}</p>}
      </Panel>
    </div>
  );
}
