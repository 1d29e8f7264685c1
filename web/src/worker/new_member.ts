// The keys of a new employee, and the request that `baolian member new` would write.

import sodium from 'libsodium-wrappers-sumo';
import { Role } from '../../../tests/verifier/schemas.mjs';
import { Key, type NodeIdentity, toHex } from './key';
import { sealKeystore } from './keystore';
import { suite } from './suite';

export const NO_END_MS = Date.UTC(9999, 11, 31, 23, 59, 59);

export type NewMember = { member: string; publicKey: string; request: string; keystore: string };

export function newMember(node: NodeIdentity, roles: string[], passphrase: string): NewMember {
  const signing = sodium.randombytes_buf(32);
  const encryption = sodium.randombytes_buf(32);
  const member = {
    id: toHex(sodium.randombytes_buf(32)),
    kind: 'person',
    signing_key: new Key(signing, node).publicKey,
    encryption_key: suite.encryptionKey(encryption),
    roles: [...roles].sort(Role.compare),
    valid_from: '0',
    valid_to: String(NO_END_MS),
    software: '',
    responsible: '00'.repeat(32),
  };
  const entries = [
    { name: 'encryption', secret: toHex(encryption) },
    { name: 'member', secret: toHex(signing) },
  ];
  return {
    member: member.id,
    publicKey: member.signing_key,
    request: `${JSON.stringify({ version: 1, institution: node.institution, member }, null, 1)}\n`,
    keystore: toHex(sealKeystore(entries, passphrase)),
  };
}
