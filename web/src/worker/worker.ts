// The worker that holds one key. Pages reach it through core/key_worker.ts and never see the key.

import sodium from 'libsodium-wrappers-sumo';
import { asProblem, Problem } from '../core/problem';
import { fromHex, Key, type NodeIdentity, toHex } from './key';
import { openKeystore, sealKeystore } from './keystore';
import { newMember } from './new_member';
import * as signers from './signers';

export type Task =
  | { task: 'newMember'; node: NodeIdentity; roles: string[]; passphrase: string }
  | { task: 'open'; node: NodeIdentity; keystore: string; passphrase: string; entry: string }
  | { task: 'create'; node: NodeIdentity; passphrase: string; entry: string }
  | { task: 'sign'; signer: keyof typeof signers; input: unknown };

let key: Key | undefined;

function perform(task: Task): unknown {
  if (task.task === 'newMember') return newMember(task.node, task.roles, task.passphrase);
  if (task.task === 'sign') {
    if (!key) throw new Problem('locked');
    return { ...signers }[task.signer](key, task.input as never);
  }
  if (task.task === 'create') {
    const seed = sodium.randombytes_buf(32);
    key = new Key(seed, task.node);
    return {
      publicKey: key.publicKey,
      keystore: toHex(sealKeystore({ name: task.entry, secret: toHex(seed) }, task.passphrase)),
    };
  }
  const entry = openKeystore(fromHex(task.keystore), task.passphrase).find(({ name }) => name === task.entry);
  if (!entry) throw new Problem('bad_login_file');
  key = new Key(fromHex(entry.secret), task.node);
  return { publicKey: key.publicKey };
}

addEventListener('message', async ({ data }: MessageEvent<Task & { id: number }>) => {
  try {
    await sodium.ready;
    postMessage({ id: data.id, result: await perform(data) });
  } catch (error) {
    const { code, message } = asProblem(error);
    postMessage({ id: data.id, problem: { code, message } });
  }
});
