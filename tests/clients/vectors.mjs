// Prints the header of each METHOD TARGET HEX_BODY, with the inputs of docs/reference/request-vectors.md.
import { authorization, connectionAuthorization } from '../../examples/clients/baolian_client.mjs';

const counted = Buffer.from([...Array(96).keys()]);
const hex = (from) => counted.toString('hex', from, from + 32);
const member = { key: '0103a107bff3ce10be1d70dd18e74bc09967e4d6309ba50d5f1ddc8664125531b8', seed: hex(0), chain_id: hex(32), fingerprint: hex(64) };
for (const words = process.argv.slice(2); words.length; ) {
  const [method, target, body] = words.splice(0, 3);
  if (method === 'CONNECTION') console.log(connectionAuthorization(member, Buffer.from(body, 'hex')));
  else console.log(authorization(member, method, target, Buffer.from(body, 'hex'), 1700000000123, counted.subarray(0, 16)));
}
