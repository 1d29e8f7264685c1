import type { GetAnswer } from './api';

/** Facts that a person must see, with their fingerprint. */
export type StaffTask = GetAnswer<'/v1/tasks/{id}'>;

/** An error with a code: of the node (docs/reference/errors.md) or of the console (ui/problem_words.ts). */
export class Problem extends Error {
  constructor(
    readonly code: string,
    message = '',
    readonly whatToDo = '',
    /** Of HTTP; 0 if the node did not answer. */
    readonly status = 0,
    /** Of a request that stopped for a person. */
    readonly task?: StaffTask,
  ) {
    super(message);
  }
}

/** A fault in the user's input, with a message in the user's language. */
export const badInput = (message: string) => new Problem('input', message);

export function asProblem(error: unknown): Problem {
  if (error instanceof Problem) return error;
  console.error(error);
  return new Problem('page_failed', error instanceof Error ? error.message : String(error));
}
