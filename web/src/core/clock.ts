// The node's time. The computer's own clock may be wrong.

const DATE_PRECISION_MS = 1000;
const SIGNATURE_LIFE_MS = 5 * 60_000;
const JUST_NOW_MS = 2000;
let offsetMs = 0;
let blockTimeMs = 0;
let behindSeenMs = -Infinity;

export const now = () => Date.now() + offsetMs;

/** When a signature made now should expire. The chain compares it with block time, which can be ahead of all clocks. */
export const notAfter = (lifeMs = SIGNATURE_LIFE_MS) => Math.max(now(), blockTimeMs) + lifeMs;

export function learnTime(headers: Headers) {
  const latestMs = Date.parse(headers.get('Date') ?? '') + DATE_PRECISION_MS;
  if (Math.abs(latestMs - now()) > 2 * DATE_PRECISION_MS) offsetMs = latestMs - Date.now();
  blockTimeMs = Number(headers.get('Baolian-Block-Time') ?? blockTimeMs);
  if (headers.has('Baolian-Behind')) behindSeenMs = performance.now();
}

/** If the node has just said that it may lack blocks: the time of the newest one that it has. */
export const answeredUpTo = () => (performance.now() - behindSeenMs < JUST_NOW_MS ? blockTimeMs : undefined);

export const pause = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));
