import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Call, type Client, Problem, type StaffTask, Writer } from '../../src/core';

/** A writer whose node first answers with these errors. */
function failing(...problems: Problem[]) {
  const ids: string[] = [];
  const writer = new Writer(async ({ body }) => {
    ids.push((body as { request_id: string }).request_id);
    if (problems.length) throw problems.shift();
    return '{}';
  }, 0);
  return { writer, sent: () => ids.map((id) => ids.indexOf(id)) };
}

const post = (form: string) => (client: Client) => client.send({ method: 'POST', target: '/v1/consents', body: { form } });
const unavailable = (code: string, message = '') => new Problem(code, message, '', 503);

test('an open write is repeated with its id until the outcome is known', async () => {
  const { writer, sent } = failing(unavailable('not_certified'), new Problem('offline'), unavailable('busy'));
  const states = new Set<string>();
  writer.subscribe(() => states.add(writer.value.state));
  await writer.run(post('a'));
  assert.deepEqual(sent(), [0, 0, 0, 0]);
  assert.deepEqual([...states], ['sending', 'open', 'done']);
});

test('a double click writes once, and a later click is a new request', async () => {
  const { writer, sent } = failing();
  await Promise.all([writer.run(post('a')), writer.run(post('a'))]);
  await writer.run(post('a'));
  assert.deepEqual(sent(), [0, 1]);
});

test('another try keeps the id, unless the request has changed or can never execute', async () => {
  const { writer, sent } = failing(
    unavailable('busy'),
    unavailable('timed_out', 'the transaction expired'),
    unavailable('disk_full'),
  );
  await writer.run(post('a'));
  await writer.run();
  await writer.run();
  await writer.run(post('b'));
  assert.deepEqual(sent(), [0, 0, 2, 3]);
});

test('locking ends an open write', async () => {
  const { writer } = failing(new Problem('offline'), new Problem('locked'));
  await writer.run(post('a'));
  assert.equal(writer.value.error?.code, 'locked');
});

/** A node that stops a request once for each of these fingerprints, and a user who gives these answers. */
async function stopping(fingerprints: string[], answers: boolean[], body: object) {
  const calls: Call[] = [];
  const writer = new Writer(async (call) => {
    calls.push(call);
    const fingerprint = fingerprints.shift();
    if (fingerprint) throw new Problem('confirmation_needed', '', '', 422, { fingerprint } as StaffTask);
    return '{}';
  }, 0);
  writer.subscribe(() => writer.value.answer?.(answers.shift() ?? assert.fail('an unexpected question')));
  await writer.run((client) => client.send({ method: 'POST', target: '/v1/x?a=1', body }));
  return { calls, bodies: calls.map((one) => one.body as Record<string, string>), state: writer.value.state };
}

test('a stopped request is repeated with the fingerprint that the user saw last, and with a new id', async () => {
  const { bodies, state } = await stopping(['f1', 'f2'], [true, true], { form: 'a' });
  assert.deepEqual(
    bodies.map(({ form, accept }) => `${form} ${accept}`),
    ['a undefined', 'a f1', 'a f2'],
  );
  assert.equal(new Set(bodies.map((one) => one.request_id)).size, 3);
  assert.equal(state, 'done');
});

test('a file takes the fingerprint in its address', async () => {
  const { calls } = await stopping(['f1', 'f2'], [true, true], new Uint8Array(1));
  assert.equal(calls.at(-1)?.target, '/v1/x?a=1&accept=f2');
});

test('nothing is repeated that the user declines, or for which the page sent its own fingerprint', async () => {
  for (const { calls, state } of [await stopping(['f1'], [false], {}), await stopping(['f2'], [], { accept: 'f1' })])
    assert.deepEqual([calls.length, state], [1, 'failed']);
});
