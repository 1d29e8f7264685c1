// The network of five nodes that tests/e2e/interfaces/console_stories.py keeps for the stories of this process.

import { readFileSync } from 'node:fs';
import { Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { setTimeout } from 'node:timers/promises';

// biome-ignore lint/suspicious/noExplicitAny: answers of commands have no declared types
export type Json = any;
type Setting = {
  chromium: string;
  build: string;
  root: string;
  directory: string;
  consoles: Record<string, string>;
  socket: number;
};
/** Name, amount in yuan, class in the catalogue, code. */
type Item = [string, number, string | null, string?];

export const PATIENCE_MS = 30_000;
export const setting: Setting = JSON.parse(process.env.BAOLIAN_SETTING ?? '');

const socket = new Socket({ fd: setting.socket });
const answers = createInterface({ input: socket })[Symbol.asyncIterator]();
let lastNumber = 0;

/** A method of Network in tests/e2e/support/network.py, or `folder.module.function` of tests/e2e, which gets the network first. */
async function call(name: string, ...values: unknown[]): Promise<Json> {
  socket.write(`${JSON.stringify([name, values])}\n`);
  const answer = await answers.next();
  if (answer.done) throw new Error(`the network ended during ${name}`);
  const { result, error } = JSON.parse(answer.value);
  if (error) throw new Error(error);
  return result;
}

export const net = {
  call,
  /** A folder for the stories' files. */
  root: setting.root,
  genesis: `${setting.directory}/genesis.json`,
  /** The console's address, for the name of a node or of a profile. */
  url: (name: string) => Object.entries(setting.consoles).find(([node]) => name.startsWith(node))?.[1] ?? '',
  passphrase: (profile: string) => readFileSync(`${setting.directory}/profiles/${profile}.passphrase`, 'utf8').trim(),
  cli: (profile: string, ...words: (string | number)[]) => call('cli', profile, ...words),
  get: (profile: string, target: string) => call('interfaces.console_stories.get', profile, target),
  post: (profile: string, target: string, body: object): Promise<[status: number, answer: Json]> =>
    call('post', profile, target, body),
  institution: (node: string): Promise<string> => call('institution', node),
  kill: (...nodes: string[]) => call('kill', ...nodes),
  startStopped: () => call('interfaces.console_stories.start_stopped'),

  /** A valid number of an adult whom no other story knows. */
  newPerson(): string {
    const digits = `99999919790312${String(++lastNumber).padStart(3, '0')}`;
    return digits + '10X98765432'[[...digits].reduce((sum, digit) => ((sum + Number(digit)) * 2) % 11, 0)];
  },

  /** The id of the demonstration's product with these changes. It is published once. */
  product(insurer = 'insurer-a', changes: object = {}): Promise<string> {
    const key = JSON.stringify([insurer, changes]);
    const product = products.get(key) ?? call('interfaces.console_stories.publish_example', insurer, changes);
    products.set(key, product);
    return product;
  },

  /** Returns the ids of the policies. */
  async enrol(persons: string[], insurer = 'insurer-a', product?: string): Promise<string[]> {
    return call('enrol', persons, insurer, product ?? (await net.product(insurer)));
  },

  /** Returns the stay's part of the answer of `baolian discharge`. */
  reportStay: (person: string, items: Item[], { hospital = 'hospital-a', diagnosis = null as Json } = {}) =>
    call('interfaces.console_stories.report_stay', hospital, 7000 + ++lastNumber, person, items, diagnosis),
};

/** The bundle as a billing system exports it now: the time of its Claim makes it follow the earlier exports. */
export function updatedNow(bundle: Json): Json {
  for (const { resource } of bundle.entry)
    if (resource.resourceType === 'Claim') resource.meta = { ...resource.meta, lastUpdated: new Date().toISOString() };
  return bundle;
}

const products = new Map<string, Promise<string>>();

/** The first true value of `probe`. */
export async function waitFor<T>(what: string, probe: () => T | Promise<T>): Promise<NonNullable<T>> {
  for (const deadline = Date.now() + PATIENCE_MS; Date.now() < deadline; await setTimeout(100)) {
    const value = await probe();
    if (value) return value;
  }
  throw new Error(`${what}: not within ${PATIENCE_MS / 1000} s`);
}
