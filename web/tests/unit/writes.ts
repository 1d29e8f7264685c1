import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Client, Problem, Writer } from '../../src/core';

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
