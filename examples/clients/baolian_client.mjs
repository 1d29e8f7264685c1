// Signed requests and signed connections with Node.js 26. It needs no library; see docs/integrate/start.md.
import { createHash, createPrivateKey, randomBytes, sign } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, realpathSync } from 'node:fs';
import { Agent, request } from 'node:https';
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

function signature(member, method, target, hash, time, nonce) {
  const key = createPrivateKey({ key: bytes(PKCS8_OF_ED25519 + member.seed), format: 'der', type: 'pkcs8' });
  const described = Buffer.concat([text(method), text(target), hash, little(8, time), nonce, bytes(member.fingerprint)]);
  const signed = Buffer.concat([Buffer.from('baolian1'), Buffer.from([12]), bytes(member.chain_id), Buffer.alloc(8), sha256(described)]);
  return sign(null, signed, key).toString('hex');
}

export const authorization = (member, method, target, body, time, nonce) =>
  `Baolian key=${member.key}, time=${time}, nonce=${nonce.toString('hex')}, signature=${signature(member, method, target, sha256(body), time, nonce)}`;

export const connectionAuthorization = (member, binding) =>
  `Baolian-Connection key=${member.key}, signature=${signature(member, 'CONNECTION', '', binding, 0, Buffer.alloc(16))}`;

/**
 * One connection for many requests, one after the other. Once the node has closed it, open another.
 * For a proxy or a public address, `tls.ca` names the authority of its certificate.
 */
export async function open(member, tls = {}) {
  const { hostname, port } = new URL(member.api);
  // No authority signed the node's own certificate. Its fingerprint is checked before anything is sent.
  const socket = connect({ host: hostname.replace(/[[\]]/g, ''), port: Number(port || 443), rejectUnauthorized: Boolean(tls.ca), ...tls });
  await once(socket, 'secureConnect', { signal: AbortSignal.timeout(70_000) });
  if (!tls.ca && !sha256(socket.getPeerCertificate().raw).equals(bytes(member.fingerprint))) {
    socket.destroy();
    throw new Error('this is not the node of the profile');
  }
  const agent = Object.assign(new Agent({ keepAlive: true, maxSockets: 1 }), { createConnection: () => socket });
  const header = connectionAuthorization(member, socket.exportKeyingMaterial(32, 'EXPORTER-Channel-Binding'));
  async function exchange(method, target, body = '', Authorization = header) {
    if (socket.destroyed) throw new Error('the connection is closed');
    const options = { method, path: target, headers: { Authorization }, agent, signal: AbortSignal.timeout(70_000) };
    const [answer] = await once(request(member.api, options).end(body), 'response');
    const answerBody = await readText(answer);
    if (answer.headers.connection === 'close') socket.destroy();
    return { status: answer.statusCode, body: answerBody };
  }
  let previous = Promise.resolve();
  function send(...asked) {
    const answer = previous.then(() => exchange(...asked));
    previous = Promise.allSettled([answer]).then(() => {});
    return answer;
  }
  return { header, send, [Symbol.dispose]: () => socket.destroy() };
}

/** A single request with a signature of its own, which also passes a proxy. */
export async function ask(member, method, target, body = '', tls = {}) {
  using connection = await open(member, tls);
  return await connection.send(method, target, body, authorization(member, method, target, body, Date.now(), randomBytes(16)));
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
