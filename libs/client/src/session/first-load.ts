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
  if (refusal.code !== 'NO_ANSWER' || tries < blockedTriesMin || !(await isBlocked(client)))
    return { refusal, againMs };
  const { origin } = location;
  const detail = `The gateway ${client.url} can be reached, but this page cannot read its answers. Add ${origin} to the gateway's CORS_ORIGINS.`;
  console.error(`Floodgate: ${detail}`);
  return { refusal: { ...refusal, detail, blockedOrigin: origin }, againMs: null };
}

/** To a script, a blocked origin looks like a failed network. But the gateway gives the element's script to every origin. */
async function isBlocked(client: Client): Promise<boolean> {
  if (typeof location === 'undefined' || new URL(client.url, location.href).origin === location.origin) return false;
  const script = await client.request('/floodgate-sale.js', { method: 'HEAD', anonymous: true });
  return !script.ok && script.status === 200 && !(await client.request('/v1/time', { anonymous: true })).ok;
}
