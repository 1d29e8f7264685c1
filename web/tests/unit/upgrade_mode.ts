import assert from 'node:assert/strict';
import { test } from 'node:test';
import { language, loadConfig, outdatedVersion, probe, readiness, sender, Writer } from '../../src/core';
import { describeProblem } from '../../src/ui/problem_words';

const REFUSAL = {
  code: 'upgrade_required',
  message:
    'This network has protocol version 3, and this release needs version 4 for this function. Nothing was done. ' +
    'A security administrator continues with `baolian gov upgrade`.',
  what_to_do: '',
};

/** A node that refuses all business. Returns the targets of the refused requests. */
function nodeWith(protocol_version: number, reason: string): string[] {
  const refused: string[] = [];
  const fetch = async (target: string) => {
    if (target === '/console/config.json') return Response.json({ protocol_version });
    if (target === '/readyz') return Response.json({ reason }, { status: reason === 'ok' ? 200 : 503 });
    refused.push(target);
    return Response.json(REFUSAL, { status: 503, headers: { 'Retry-After': '60' } });
  };
  Object.assign(globalThis, { fetch, location: { origin: 'http://node.invalid' } });
  return refused;
}

test('the banner follows the votes without a reload, and leaves the buttons on', async () => {
  nodeWith(2, 'upgrade_required');
  await loadConfig();
  for (const [version, reason, expected] of [
    [2, 'upgrade_required', [2, 'ok']],
    [3, 'upgrade_required', [3, 'ok']],
    [3, 'no_quorum', [3, 'no_quorum']],
    [3, 'behind', [undefined, 'behind']],
    [4, 'ok', [undefined, 'ok']],
  ] as const) {
    nodeWith(version, reason);
    await probe();
    assert.deepEqual([outdatedVersion.value, readiness.value], expected);
  }
});

test('a write that needs the upgrade is sent once, and its refusal names no command in either language', async () => {
  const refused = nodeWith(3, 'upgrade_required');
  const writer = new Writer(sender(), 0);
  await writer.run((client) => client.send({ method: 'POST', target: '/v1/consents', body: {} }));
  assert.deepEqual(refused, ['/v1/consents']);
  const { error } = writer.value;
  assert.ok(error);
  language.set('zh');
  assert.match(describeProblem(error).text, /本次未办理。网络的协议版本为 3，此功能需要版本 4。请安全管理员发起升级/);
  language.set('en');
  assert.deepEqual(describeProblem(error), { text: REFUSAL.message.replace(/ A security.*/, ''), detail: '' });
});
