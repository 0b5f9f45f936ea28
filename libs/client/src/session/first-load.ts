import { backOffMs } from '../back-off.js';
import { isOtherOrigin } from '../browser/is-browser.js';
import type { Client } from '../client.js';
import type { Refusal } from '../http/refusal.js';
import { getSale } from '../sales.js';

/** The pause after the first failure. It doubles with each further one, up to `most`. */
const pauseMs = { first: 2_000, most: 16_000 };
/** A proxy's error page has no CORS headers either, so only repeated failures show that the origin is blocked. */
const blockedTriesMin = 2;

export interface FailedLoad {
  refusal: Refusal;
  /** When to ask again. Null if asking again cannot help. */
  againMs: number | null;
}

/** Loads a sale for the first time. Every origin may read it, so a page elsewhere also checks that it may use the API. */
export async function firstLoad(client: Client, saleId: string): ReturnType<typeof getSale> {
  const probe = isOtherOrigin(client.url) ? client.request('/v1/time', { anonymous: true }) : null;
  const [sale, time] = await Promise.all([getSale(client, saleId), probe]);
  return sale.ok && time?.ok === false && time.code === 'NO_ANSWER' ? time : sale;
}

/**
 * Finds out why a sale has never loaded.
 * @param tries how often it has failed
 */
export async function failedLoad(client: Client, refusal: Refusal, tries: number): Promise<FailedLoad> {
  // Only the ID can make the request invalid or miss the route. A proxy's own 404, as during a deployment, has none of these codes.
  if (['INVALID_REQUEST', 'NOT_FOUND', 'SALE_NOT_FOUND'].includes(refusal.code))
    return { refusal: { ...refusal, code: 'SALE_NOT_FOUND' }, againMs: null };
  const againMs = backOffMs(tries - 1, pauseMs.first, pauseMs.most);
  if (refusal.code !== 'NO_ANSWER' || tries < blockedTriesMin || !isOtherOrigin(client.url))
    return { refusal, againMs };
  // Few pages ever need this check. Without a network, it cannot be loaded either.
  const check = await import('./blocked-origin.js').catch(() => null);
  const blocked = await check?.blockedOrigin(client, refusal);
  return blocked ? { refusal: blocked, againMs: null } : { refusal, againMs };
}
