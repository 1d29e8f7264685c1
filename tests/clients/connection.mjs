// Answers each line of standard input with the status and body that the node gives. Usage: node connection.mjs KEY_FILE
import { createInterface } from 'node:readline';

import { ask, connectionAuthorization, open, readKeyFile } from '../../examples/clients/baolian_client.mjs';

const member = readKeyFile(process.argv[2]);
using first = await open(member);

async function onAnother(tls, header, ...request) {
  using other = await open(member, tls);
  return await other.send(...request, header);
}

async function afterRefusal(...request) {
  using other = await open(member);
  const queued = [other.send('POST', '/v1/discharges', '{}', first.header), other.send(...request)];
  return await Promise.all(queued).catch((error) => ({ status: 0, body: JSON.stringify(error.message) }));
}

const ways = {
  closed: afterRefusal,
  same: (...request) => first.send(...request),
  forged: (...request) => first.send(...request, connectionAuthorization(member, Buffer.alloc(32))),
  replayed: (...request) => onAnother({}, first.header, ...request),
  old_tls: (...request) => onAnother({ maxVersion: 'TLSv1.2' }, undefined, ...request),
  signed: (...request) => ask(member, ...request),
};
for await (const line of createInterface({ input: process.stdin })) {
  const [way, method, target, body = ''] = JSON.parse(line);
  console.log(JSON.stringify(await ways[way](method, target, body)));
}
