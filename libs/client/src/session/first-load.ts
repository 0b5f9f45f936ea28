import type { Client } from '../client.js';
import type { Refusal } from '../http/refusal.js';

/** The pause after the first failure. It doubles with each further one, up to `most`. */
const pauseMs = { first: 2_000, most: 16_000 };
/** A proxy's error page has no CORS headers either, so only repeated failures show that the origin is blocked. */
const blockedTriesMin = 2;

export interface FailedLoad {
  refusal: Refusal;
  /** When to ask again. Null if asking again cannot help. */
  againMs: number | null;
}

/**
 * Finds out why a sale has never loaded.
 * @param tries how often it has failed
 */
export async function failedLoad(client: Client, refusal: Refusal, tries: number): Promise<FailedLoad> {
  if (refusal.status === 404 || refusal.status === 400) return { refusal, againMs: null };
  const againMs = Math.min(pauseMs.most, pauseMs.first * 2 ** (tries - 1));
  if (refusal.code !== 'NO_ANSWER' || tries < blockedTriesMin) return { refusal, againMs };
  // Few pages ever need this check. Without a network, it cannot be loaded either.
  const check = await import('./blocked-origin.js').catch(() => null);
  const blocked = await check?.blockedOrigin(client, refusal);
  return blocked ? { refusal: blocked, againMs: null } : { refusal, againMs };
}
