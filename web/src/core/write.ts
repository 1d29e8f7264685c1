// Writes that are carried out once, however often they are sent (docs/integrate/api.md, Writes and retries).

import { useMemo } from 'preact/hooks';
import { api, type Client, createClient } from './api';
import { deliver, REPEAT_MS, randomHex } from './delivery';
import type { Call, Send } from './http';
import { asProblem, type Problem } from './problem';
import { Store, useStore } from './store';

/** `open`: sent, not confirmed yet. `stopped`: the request waits until the user gives `answer` to the facts in `error`. */
type State = {
  state: 'idle' | 'sending' | 'open' | 'stopped' | 'done' | 'failed';
  error?: Problem;
  answer?: (isAccepted: boolean) => void;
};
type Task = (client: Client) => Promise<unknown>;
export type Write = State & {
  busy: boolean;
  /** An answer of the last task was lost, so counts of what is new can be those of the repeat. */
  wasOpen: boolean;
  run: (task: Task) => Promise<void>;
  retry: () => void;
  reset: () => void;
};

const needsNewId = ({ status, code, message }: Problem) =>
  status === 409 || (code === 'timed_out' && message.includes('expired'));

function withAccept(call: Call, accept: string): Call {
  if (!(call.body instanceof Uint8Array)) return { ...call, body: { ...call.body, accept } };
  return { ...call, target: `${call.target}${call.target.includes('?') ? '&' : '?'}accept=${accept}` };
}

export class Writer extends Store<State> {
  /** By request, until the task has succeeded. */
  readonly #ids = new Map<string, string>();
  #task: Task | undefined;
  wasOpen = false;

  constructor(
    readonly send: Send,
    readonly repeatMs = REPEAT_MS,
  ) {
    super({ state: 'idle' });
  }

  get busy() {
    return this.value.state === 'sending' || this.value.state === 'open';
  }

  /** Does nothing while a task runs, so that a double click writes once. Without a task it repeats the last one. */
  async run(task = this.#task) {
    if (this.busy || !task) return;
    this.#task = task;
    this.wasOpen = false;
    this.set({ state: 'sending' });
    try {
      await task(createClient((call) => (call.method === 'POST' ? this.#postOrAsk(call) : this.send(call))));
      this.#ids.clear();
      this.set({ state: 'done' });
    } catch (error) {
      this.set({ state: 'failed', error: asProblem(error) });
    }
  }

  /** Repeats exactly the stopped request, and only for the facts that the user has accepted. */
  async #postOrAsk(call: Call): Promise<string> {
    for (let next = call; ;) {
      try {
        return await this.#post(next);
      } catch (error) {
        const problem = asProblem(error);
        // A page that sends a fingerprint shows the facts itself.
        if (!problem.task || (call.body as { accept?: string } | undefined)?.accept) throw problem;
        if (!(await new Promise((answer) => this.set({ state: 'stopped', error: problem, answer })))) throw problem;
        this.set({ state: 'sending' });
        next = withAccept(call, problem.task.fingerprint);
      }
    }
  }

  async #post(call: Call): Promise<string> {
    const request = JSON.stringify([call.target, call.body instanceof Uint8Array || call.body]);
    const id = this.#ids.get(request) ?? randomHex(16);
    this.#ids.set(request, id);
    const onOpen = () => {
      this.wasOpen = true;
      this.set({ state: 'open' });
    };
    return deliver(this.send, call, { id, onOpen, repeatMs: this.repeatMs }).catch((error) => {
      if (needsNewId(error)) this.#ids.delete(request);
      throw error;
    });
  }
}

/** The task gets a client whose POSTs have a request id and are repeated until their outcome is known. */
export function useWrite(client = api): Write {
  const writer = useMemo(() => new Writer(client.send), [client]);
  return {
    ...useStore(writer),
    busy: writer.busy,
    wasOpen: writer.wasOpen,
    run: (task) => writer.run(task),
    retry: () => void writer.run(),
    reset: () => void (writer.busy || writer.set({ state: 'idle' })),
  };
}
