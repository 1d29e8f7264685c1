// Saves a checkpoint, and tells later whether history is still the same.

import { useState } from 'preact/hooks';
import { api, config, dayTime, download, Problem, pause, today, useLoad, useWrite } from '../../core';
import { FileButton, Head, Linked, Loaded, Notice, Panel, WriteState } from '../../ui';
import type { Comparison } from '../../verify/checkpoint';
import { fetchGenesis, loadVerifier } from './evidence_files';
import { checkpointWords, findingWords } from './list_words';
import { Beside, Card } from './parts';

const CATCH_UP_TRIES = 10;

/** Whether this node and those it is connected to could certify blocks, and none is on its way. */
async function standsWithQuorum() {
  const status = await api.get('/v1/status');
  const connected = status.peers.filter((peer) => peer.connected).length + Number(status.role === 'validator');
  return connected >= status.quorum && !status.snapshot_transfer && status.stable_height <= status.certified_height;
}

async function compareText(text: string, genesis: Uint8Array): Promise<Comparison> {
  const { compare } = await loadVerifier();
  // A node that was just started gets time to catch up.
  for (let tries = 1; ; tries += 1) {
    const result = await compare(text, genesis, (height) => api.get('/v1/audit/checkpoint', { query: { height } }));
    if (result.finding !== 'shorter') return result;
    if (tries === CATCH_UP_TRIES) return (await standsWithQuorum()) ? { ...result, finding: 'cut_off' } : result;
    await pause(1000);
  }
}

/** An archive is the same only if all its files are. The newest of them then covers the most. */
async function compareFile(file: File): Promise<Comparison> {
  const [{ readGiven, TooLarge }, genesis] = await Promise.all([loadVerifier(), fetchGenesis()]);
  const given = await readGiven(file).catch((error) =>
    Promise.reject(new Problem(error instanceof TooLarge ? 'file_too_large' : 'file_unreadable', file.name)),
  );
  let newest: Comparison = { finding: 'no_checkpoint' };
  for (const { text } of given) {
    const result = await compareText(text, genesis);
    if (result.finding !== 'same') return result;
    if ((result.saved?.height ?? 0) >= (newest.saved?.height ?? 0)) newest = result;
  }
  return newest;
}

function Result({ finding, saved, newest }: Comparison) {
  const isRewritten = finding === 'other_block' || finding === 'cut_off';
  return (
    <Notice tone={finding === 'same' ? 'ok' : finding === 'shorter' ? 'warn' : 'bad'}>
      <p class="strong">{findingWords[finding]}</p>
      {saved && newest && (
        <p>
          <Linked
            heights={[saved.height, newest.height]}
            text={checkpointWords.blocks(
              saved.height,
              dayTime(Number(saved.timestamp)),
              newest.height,
              dayTime(Number(newest.timestamp)),
            )}
          />
        </p>
      )}
      {isRewritten && <p>{checkpointWords.keepFile}</p>}
    </Notice>
  );
}

async function saveCheckpoint() {
  download(`checkpoint-${today()}.json`, await api.send({ method: 'GET', target: '/v1/checkpoint' }), 'application/json');
}
const saveGenesis = async () => download('genesis.json', await fetchGenesis(), 'application/json');

export function Checkpoints() {
  const [file, setFile] = useState<File>();
  const comparison = useLoad(file ? () => compareFile(file) : null, [file]);
  const checkpoint = useWrite();
  const genesis = useWrite();
  const side = (
    <Card title={checkpointWords.chainId}>
      <p class="mono audit-chain">{config.chain_id.replace(/.{4}/g, '$& ')}</p>
      <p class="soft">{checkpointWords.forRecipients}</p>
      <button type="button" class="button" onClick={() => genesis.run(saveGenesis)}>
        {checkpointWords.saveGenesis}
      </button>
      <a class="button" href="/verify" download="verify.html">
        {checkpointWords.savePage}
      </a>
      <WriteState write={genesis} />
    </Card>
  );
  return (
    <div class="stack">
      <Head title={checkpointWords.question} />
      <Beside side={side}>
        <Panel title={checkpointWords.now} padded>
          <p>{checkpointWords.why}</p>
          <div class="row">
            <button type="button" class="button main" onClick={() => checkpoint.run(saveCheckpoint)}>
              {checkpointWords.save}
            </button>
          </div>
          <WriteState write={checkpoint} done={checkpointWords.saved} />
        </Panel>
        <Panel title={checkpointWords.later} padded>
          <p>{checkpointWords.how}</p>
          <div class="row">
            <FileButton label={checkpointWords.choose} onFile={setFile} />
            <span class="soft audit-long">{file?.name}</span>
          </div>
          <Loaded of={comparison}>{(result) => <Result {...result} />}</Loaded>
        </Panel>
      </Beside>
    </div>
  );
}
