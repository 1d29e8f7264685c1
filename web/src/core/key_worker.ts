import type { NewMember } from '../worker/new_member';
import type * as signers from '../worker/signers';
import type { Task } from '../worker/worker';
import { type Config, config } from './config';
import { Problem } from './problem';

declare const WORKER_URLS: Record<Config['suite'], string>;

type Signers = typeof signers;
type Reply = { id: number; result?: unknown; problem?: { code: string; message: string } };

const thisNode = () => ({ chain_id: config.chain_id, institution: config.institution, fingerprint: config.fingerprint });

/** One key in a worker of its own. Closing ends the worker, and its memory with it. */
export class KeyWorker {
  #worker: Worker | undefined;
  #lastId = 0;
  readonly #waiting = new Map<number, (reply: Reply) => void>();

  /** `entry`: the key's name in its keystore. */
  constructor(readonly entry: string) {}

  open(keystore: string, passphrase: string): Promise<{ publicKey: string }> {
    this.#start();
    return this.#ask({ task: 'open', node: thisNode(), keystore, passphrase, entry: this.entry });
  }

  /** Makes a new key and keeps it open. */
  create(passphrase: string): Promise<{ publicKey: string; keystore: string }> {
    this.#start();
    return this.#ask({ task: 'create', node: thisNode(), passphrase, entry: this.entry });
  }

  /** Makes the keys of an employee, who opens them after the enrolment. */
  newMember(roles: string[], passphrase: string): Promise<NewMember> {
    this.#start();
    return this.#ask<NewMember>({ task: 'newMember', node: thisNode(), roles, passphrase }).finally(() => this.close());
  }

  sign<S extends keyof Signers>(signer: S, input: Parameters<Signers[S]>[1]): Promise<Awaited<ReturnType<Signers[S]>>> {
    return this.#ask({ task: 'sign', signer, input });
  }

  close(code = 'locked') {
    this.#worker?.terminate();
    this.#worker = undefined;
    for (const [id, settle] of this.#waiting) settle({ id, problem: { code, message: '' } });
  }

  #start() {
    this.close();
    this.#worker = new Worker(WORKER_URLS[config.suite], { type: 'module' });
    this.#worker.onmessage = ({ data }: MessageEvent<Reply>) => this.#waiting.get(data.id)?.(data);
    this.#worker.onerror = () => this.close('worker_failed');
  }

  #ask<T>(task: Task): Promise<T> {
    return new Promise((resolve, reject) => {
      if (!this.#worker) return reject(new Problem('locked'));
      const id = ++this.#lastId;
      this.#waiting.set(id, ({ result, problem }) => {
        this.#waiting.delete(id);
        if (problem) reject(new Problem(problem.code, problem.message));
        else resolve(result as T);
      });
      this.#worker.postMessage({ ...task, id });
    });
  }
}

/** The key of the member who is signed in. */
export const memberKey = new KeyWorker('member');
