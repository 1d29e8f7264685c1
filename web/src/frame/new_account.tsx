// A new employee makes a login file and a request for the security administrator. Nothing is sent to the node.

import { useState } from 'preact/hooks';
import { badInput, config, defineWords, download, KeyWorker, useWrite } from '../core';
import { Checkbox, Dialog, Form, rolesText, TextField, WriteButton, WriteState } from '../ui';
import type { NewMember } from '../worker/new_member';

const ROLES = [
  'data_officer',
  'clinician',
  'claims_adjuster',
  'compliance',
  'auditor',
  'lawful_access',
  'system_admin',
  'security_admin',
  'audit_admin',
];

const words = defineWords({
  title: ['申请账号', 'New employee'],
  name: ['姓名', 'Your name'],
  roles: ['申请的角色', 'Your roles'],
  passphrase: ['设置密码', 'Choose a passphrase'],
  again: ['确认密码', 'Repeat the passphrase'],
  rule: ['密码至少 8 位，限英文字母、数字和符号。', 'Use at least 8 ASCII characters.'],
  differ: ['两次输入的密码不一致。', 'The two passphrases differ.'],
  incomplete: ['请填写姓名，并至少选择一个角色。', 'Enter your name and select at least one role.'],
  oneAdministrator: ['系统、安全、审计管理员不得兼任。', 'Select at most one role of an administrator.'],
  make: ['生成申请', 'Make the request'],
  keep: [
    '1. 登录文件由本人保管。文件丢失或忘记密码，须重新申请。',
    '1. Keep the login file for yourself. If you lose it or the passphrase, you need a new account.',
  ],
  saveLogin: ['保存登录文件', 'Save the login file'],
  hand: [
    '2. 将申请文件交给安全管理员，并核对下方的公钥开头。登记后即可登录。',
    '2. Give the request to your security administrator, and compare the digits below. You can sign in after the enrolment.',
  ],
  saveRequest: ['保存申请文件', 'Save the request'],
});

type Account = NewMember & { name: string };

function Files({ name, member, keystore, request, publicKey }: Account) {
  // Nobody should be enrolled with a key that was never saved.
  const [isSaved, setSaved] = useState(false);
  const save = () => {
    const { chain_id, institution, institution_name, fingerprint } = config;
    download(
      `${name}.login.json`,
      JSON.stringify({ baolian_login: 1, name, chain_id, institution, institution_name, member, fingerprint, keystore }, null, 1),
    );
    setSaved(true);
  };
  return (
    <>
      <p>{words.keep}</p>
      <button type="button" class="button" onClick={save}>
        {words.saveLogin}
      </button>
      <p>{words.hand}</p>
      <p class="mono">{publicKey.slice(0, 24).replace(/.{4}/g, '$& ')}</p>
      <button type="button" class="button" disabled={!isSaved} onClick={() => download(`${name}.request.json`, request)}>
        {words.saveRequest}
      </button>
    </>
  );
}

function Application() {
  const [name, setName] = useState('');
  const [roles, setRoles] = useState<string[]>([]);
  const [passphrase, setPassphrase] = useState('');
  const [again, setAgain] = useState('');
  const [account, setAccount] = useState<Account | null>(null);
  const write = useWrite();
  const make = () =>
    write.run(async () => {
      if (!name.trim() || !roles.length) throw badInput(words.incomplete);
      if (roles.filter((role) => role.endsWith('_admin')).length > 1) throw badInput(words.oneAdministrator);
      if (!/^[ -~]{8,}$/.test(passphrase)) throw badInput(words.rule);
      if (passphrase !== again) throw badInput(words.differ);
      setAccount({ ...(await new KeyWorker('member').newMember(roles, passphrase)), name: name.trim() });
    });
  if (account) return <Files {...account} />;
  return (
    <Form onSubmit={make}>
      <TextField label={words.name} required maxLength={42} value={name} onChange={setName} />
      <b>{words.roles}</b>
      <div class="row">
        {ROLES.map((role) => (
          <Checkbox
            key={role}
            label={rolesText([role])}
            value={roles.includes(role)}
            onChange={(has) => setRoles(has ? [...roles, role] : roles.filter((other) => other !== role))}
          />
        ))}
      </div>
      <TextField
        label={words.passphrase}
        hint={words.rule}
        type="password"
        required
        value={passphrase}
        onChange={setPassphrase}
      />
      <TextField label={words.again} type="password" required value={again} onChange={setAgain} />
      <WriteButton write={write}>{words.make}</WriteButton>
      <WriteState write={write} />
    </Form>
  );
}

export function NewAccount() {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" class="button small plain" onClick={() => setOpen(true)}>
        {words.title}
      </button>
      {isOpen && (
        <Dialog title={words.title} onClose={() => setOpen(false)}>
          <Application />
        </Dialog>
      )}
    </>
  );
}
