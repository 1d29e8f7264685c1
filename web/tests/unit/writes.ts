import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { type Call, type Client, delivering, isWrite, Problem, type StaffTask, sender, Writer } from '../../src/core';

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

/** Sends past any Writer, to a node with these answers. */
async function sendBare(call: Omit<Call, 'method'>, ...answers: (Problem | object)[]) {
  const ids: unknown[] = [];
  const send = delivering(async ({ body }) => {
    ids.push((body as { request_id?: string }).request_id);
    const answer = answers.shift();
    if (answer instanceof Problem) throw answer;
    return JSON.stringify(answer);
  }, 0);
  const result = await send({ method: 'POST', body: {}, ...call }).then(JSON.parse, ({ code }: Problem) => code);
  return [result, ids.map((id) => id && ids.indexOf(id))];
}
const lost = new Problem('offline');

test('a write is repeated also without a Writer, and a question is not', async () => {
  assert.deepEqual(await sendBare({ target: '/v1/phones' }, lost, { height: 7 }), [{ height: 7 }, [0, 0]]);
  assert.deepEqual(await sendBare({ target: '/v1/phones/query' }, lost), ['offline', [undefined]]);
  const checks = ['', '&send=1'].map((more) =>
    isWrite({ method: 'POST', target: `/v1/accesses/his/check?unreadable_file=1${more}` }),
  );
  assert.deepEqual(checks, [false, true]);
});

test('the sender of every client gives a write its request id', async (context) => {
  const fetched = context.mock.method(globalThis, 'fetch', async () => new Response('{}'));
  Object.assign(globalThis, { location: { origin: 'http://node' } });
  context.after(() => Reflect.deleteProperty(globalThis, 'location'));
  await sender()({ method: 'POST', target: '/v1/phones', body: {} });
  assert.match(String(fetched.mock.calls[0]?.arguments[1]?.body), /"request_id":"[0-9a-f]{32}"/);
});

test('a refusal after a lost answer holds only if the state lacks the outcome', async () => {
  const [target, gone] = ['/v1/claims/aa/decision', new Problem('not_found', '', '', 404)];
  const found = async () => ({ outcome: 'decided' });
  assert.deepEqual(await sendBare({ target, findOutcome: found }, lost, gone), [{ outcome: 'decided' }, [0, 0]]);
  assert.deepEqual(await sendBare({ target, findOutcome: found }, gone), ['not_found', [0]]);
  assert.deepEqual(await sendBare({ target, findOutcome: async () => undefined }, lost, gone), ['not_found', [0, 0]]);
});

test('a record whose content was lost is opened again, unless the access was denied', async () => {
  const [target, content, denied] = ['/v1/records/aa/read', { content_base64: 'AA==' }, { repeated: true, outcome: 'denied' }];
  assert.deepEqual(await sendBare({ target }, lost, { repeated: true, outcome: 'read' }, content), [content, [0, 0, 2]]);
  assert.deepEqual(await sendBare({ target }, lost, denied), [denied, [0, 0]]);
});

test('no route that sends a transaction counts as a question', () => {
  const { paths, components } = JSON.parse(readFileSync('docs/openapi.json', 'utf8'));
  const sending = Object.keys(paths).filter((path) => {
    const schema = paths[path].post?.responses[200]?.content?.['application/json']?.schema;
    return (schema?.$ref ? components.schemas[schema.$ref.split('/').at(-1)] : schema)?.properties?.tx_id;
  });
  assert.ok(sending.length > 20);
  assert.deepEqual(
    sending.filter((target) => !isWrite({ method: 'POST', target })),
    [],
  );
});

test('no page has its own way to the node', () => {
  const filesIn = (folder: string): string[] =>
    readdirSync(folder, { withFileTypes: true }).flatMap((one) =>
      one.isDirectory() ? filesIn(`${folder}/${one.name}`) : `${folder}/${one.name}`,
    );
  const sending = ['frame', 'pages', 'ui']
    .flatMap((one) => filesIn(`web/src/${one}`))
    .filter((file) => /\b(fetch|exchange)\(|isDelivered/.test(readFileSync(file, 'utf8')));
  // That one is the Send of a Writer.
  assert.deepEqual(sending, ['web/src/pages/administration/transaction.ts']);
});
