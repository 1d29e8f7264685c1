// Signed requests with Node.js 26. It needs no library; see docs/integrate/start.md.
import { createHash, createPrivateKey, randomBytes, sign } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, realpathSync } from 'node:fs';
import { request } from 'node:https';
import { text as readText } from 'node:stream/consumers';
import { connect } from 'node:tls';
import { fileURLToPath } from 'node:url';

const PKCS8_OF_ED25519 = '302e020100300506032b657004220420';
const bytes = (hex) => Buffer.from(hex, 'hex');
const sha256 = (data) => createHash('sha256').update(data).digest();
const text = (value) => Buffer.concat([little(4, Buffer.byteLength(value)), Buffer.from(value)]);

function little(size, number) {
  const out = Buffer.alloc(8);
  out.writeBigUInt64LE(BigInt(number));
  return out.subarray(0, size);
}

export const readKeyFile = (file) => Object.fromEntries(readFileSync(file, 'utf8').trim().split(/\s+/).map((line) => line.split('=')));

export function authorization(member, method, target, body, time, nonce) {
  const key = createPrivateKey({ key: bytes(PKCS8_OF_ED25519 + member.seed), format: 'der', type: 'pkcs8' });
  const described = Buffer.concat([text(method), text(target), sha256(body), little(8, time), nonce, bytes(member.fingerprint)]);
  const signed = Buffer.concat([Buffer.from('baolian1'), Buffer.from([12]), bytes(member.chain_id), Buffer.alloc(8), sha256(described)]);
  return `Baolian key=${member.key}, time=${time}, nonce=${nonce.toString('hex')}, signature=${sign(null, signed, key).toString('hex')}`;
}

export async function ask(member, method, target, body = '') {
  const { hostname, port } = new URL(member.api);
  // No authority signed the certificate. Its fingerprint is checked before anything is sent.
  const socket = connect({ host: hostname.replace(/[[\]]/g, ''), port: Number(port || 443), rejectUnauthorized: false });
  socket.setTimeout(70_000, () => socket.destroy(new Error('the node does not answer')));
  try {
    await once(socket, 'secureConnect');
    if (!sha256(socket.getPeerCertificate().raw).equals(bytes(member.fingerprint))) throw new Error('this is not the node of the profile');
    const headers = { Authorization: authorization(member, method, target, body, Date.now(), randomBytes(16)) };
    const [answer] = await once(request(member.api, { method, path: target, headers, createConnection: () => socket }).end(body), 'response');
    return { status: answer.statusCode, body: await readText(answer) };
  } finally {
    socket.destroy();
  }
}

if (process.argv[1] && realpathSync(process.argv[1]) === fileURLToPath(import.meta.url)) {
  const [keyFile, method, target, bodyFile] = process.argv.slice(2);
  if (!target) {
    console.error('usage: node baolian_client.mjs KEY_FILE METHOD TARGET [BODY_FILE]');
    process.exit(2);
  }
  const answer = await ask(readKeyFile(keyFile), method, target, bodyFile && readFileSync(bodyFile));
  console.log(answer.body);
  process.exitCode = answer.status === 200 ? 0 : 1;
}
