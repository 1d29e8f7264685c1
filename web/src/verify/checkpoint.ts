// Whether a saved checkpoint is still part of the chain. It checks every signature from the genesis
// on, as `baolian audit checkpoint` does, so a false answer of the node cannot give "same".
import { ready } from './node_crypto';
import {
  type Certificate,
  chainIdOf,
  checkCertificate,
  checkHeader,
  checkHistory,
  ExecCertificate,
  type Format,
  followTrail,
  Header,
  headerHash,
  parseJson,
  readGenesis,
  TrailLink,
} from './verifier.mjs';

/** The answer of GET /v1/audit/checkpoint. */
export interface Proof {
  header: unknown;
  certificate: unknown;
  trail: unknown[];
  then?: unknown;
  history: string[];
}
interface Checkpoint {
  header: Header;
  certificate: Certificate;
}
export type Finding =
  'same' | 'other_block' | 'cut_off' | 'shorter' | 'no_checkpoint' | 'other_chain' | 'later_validators' | 'changed' | 'unproved';
export interface Comparison {
  finding: Finding;
  saved?: Header;
  newest?: Header;
}

const read = <T>(format: Format<T>, value: unknown) => format.fromJson(parseJson(JSON.stringify(value)), 'checkpoint');

/** The verifier refuses by exceptions. */
function attempt<T>(step: () => T): T | undefined {
  try {
    return step();
  } catch {
    return undefined;
  }
}

/** Evidence files have a certified header too. */
function readCheckpoint(text: string): Checkpoint {
  const file = JSON.parse(text);
  // The first part records the statement, so it follows all that the others list.
  if (file.format === 'baolian-signed-answer') return readCheckpoint(file.parts[0]);
  if (typeof file.evidence === 'string') return readCheckpoint(file.evidence);
  return { header: read(Header, file.certified_header ?? file.header), certificate: read(ExecCertificate, file.certificate) };
}

function isPart(header: Header, newest: Header, history: string[]) {
  if (header.height === newest.height) return headerHash(header) === headerHash(newest);
  return attempt(() => {
    checkHistory({ header, certified_header: newest, history }, newest.chain_id);
    return true;
  });
}

function place(saved: Header, newest: Header, proof: Proof): Finding {
  if (newest.height < saved.height) return newest.timestamp > saved.timestamp ? 'cut_off' : 'shorter';
  if (isPart(saved, newest, proof.history)) return 'same';
  const other = attempt(() => read(Header, proof.then));
  return other?.height === saved.height && isPart(other, newest, proof.history) ? 'other_block' : 'unproved';
}

/** The chain id in the saved file is the hash of the genesis, so the genesis may come from the node. */
export async function compare(
  text: string,
  genesisFile: Uint8Array,
  ask: (height: number) => Promise<Proof>,
): Promise<Comparison> {
  await ready;
  const genesis = readGenesis(genesisFile);
  const chain = chainIdOf(genesis);
  const certified = ({ header, certificate }: Checkpoint, trail: unknown[]) => {
    const epoch = followTrail(
      genesis,
      chain,
      trail.map((link) => read(TrailLink, link)),
    );
    checkHeader(header, chain, epoch);
    checkCertificate(certificate, header, chain, epoch);
    return header;
  };
  const file = attempt(() => readCheckpoint(text));
  if (!file) return { finding: 'no_checkpoint' };
  if (file.header.chain_id !== chain) return { finding: 'other_chain' };
  const proof = await ask(Number(file.header.height));
  const newest = attempt(() => certified(readCheckpoint(JSON.stringify(proof)), proof.trail));
  if (!newest) return { finding: 'unproved' };
  if (file.header.epoch > proof.trail.length) return { finding: 'later_validators' };
  const saved = attempt(() => certified(file, proof.trail.slice(0, Number(file.header.epoch))));
  return saved ? { finding: place(saved, newest, proof), saved, newest } : { finding: 'changed' };
}
