// An integrator's client: the types that a stock generator makes of docs/openapi.json, and the example's signed requests.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import sodium from 'libsodium-wrappers-sumo';
import createClient from 'openapi-fetch';
import { ask, readKeyFile } from '../../../examples/clients/baolian_client.mjs';
import type { paths } from '../../generated/openapi';
import { fromHex, Key } from '../../src/worker/key';
import { net, setting, story, waitFor } from '../harness';

function connect(profile: string) {
  const file = `${net.root}/${profile}.key`;
  execFileSync('/usr/bin/python3', [
    'examples/clients/baolian_client.py',
    `${setting.directory}/profiles/${profile}.json`,
    '--export',
    file,
  ]);
  const member = readKeyFile(file);
  const fetch = async (request: Request) => {
    const { pathname, search } = new URL(request.url);
    const { status, body } = await ask(member, request.method, pathname + search, await request.text());
    return new Response(body, { status });
  };
  return { member, api: createClient<paths>({ baseUrl: member.api, fetch }) };
}

function answerOf<T>({ data, error }: { data?: T; error?: unknown }): T {
  assert.ok(data, JSON.stringify(error));
  return data;
}

story('a generated client settles a bill, decides its claim and lists the accesses', async () => {
  const person = net.newPerson();
  await net.enrol([person], 'insurer-a', await net.product('insurer-a', { person_above: '10000.00' }));
  const bill = await net.call('interfaces.console_stories.sample_stay', person, [['自费材料', 90000, 'C']]);
  const clerk = connect('hospital-a-registrar').api;
  const split = answerOf(await clerk.POST('/v1/counter/settle', { params: { query: { wait_ms: 20_000 } }, body: bill }));
  assert.equal(split.total, 9_000_000);
  const id = split.payers[0]?.claim;
  assert.ok(id, JSON.stringify(split));

  const { member, api: adjuster } = connect('insurer-a-adjuster');
  const params = { path: { id } };
  const claim = async () => answerOf(await adjuster.GET('/v1/claims/{id}', { params }));
  await waitFor('the claim waits for an adjuster', async () => (await claim()).state === 'in_review');
  const body = { verdict: 'decline', reason: '不在保障范围内' };
  const proposal = answerOf(await adjuster.POST('/v1/claims/{id}/proposal', { params, body }));
  await sodium.ready;
  const key = new Key(fromHex(member.seed), { ...member, institution: await net.institution('insurer-a') });
  const cosign = (content: string) => key.cosign({ kind: proposal.kind, content }, 'second_approver', proposal.due_ms);
  const decision = {
    content_hash: proposal.content_hash,
    cosignature: cosign(proposal.content),
    cosignature_alone: proposal.content_alone && cosign(proposal.content_alone),
  };
  const { outcome } = answerOf(await adjuster.POST('/v1/claims/{id}/decision', { params, body: decision }));
  assert.notEqual(outcome, 'another_person_must_sign');
  await waitFor('the claim is decided', async () => (await claim()).state !== 'in_review');

  const auditor = connect('bureau-auditor').api;
  const record = { path: { id: (await claim()).record } };
  const { accesses } = answerOf(await auditor.GET('/v1/audit/records/{id}', { params: record }));
  assert.ok(accesses.some((one) => one.read_by === 'person' && one.reader === key.node.institution));
});
