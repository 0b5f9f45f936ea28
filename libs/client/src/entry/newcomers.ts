import { isShown } from '../browser/wake.js';
import type { Client } from '../client.js';
import { pause } from '../http/retry.js';
import { perClient } from '../per-client.js';
import type { Schemas } from '../types.js';

/** After each of these pauses, a page that has no entry token decides at random whether it asks for one. */
const stepMs = 3_000;
/** The platform's waitlist entry is read again after this time, or after two of its pauses between polls. */
const knownMs = 10_000;

/** How long newcomers should wait on average, by sale, as the platform said last. */
const waitsOf = perClient(() => new Map<string, { meanMs: number; lookAgainMs: number; atMs: number }>());

/** Ends the waiting, by sale. */
const endsOf = perClient(() => new Map<string, AbortController>());

function endOf(client: Client, saleId: string): AbortController {
  const ends = endsOf(client);
  const end = ends.get(saleId) ?? new AbortController();
  ends.set(saleId, end);
  return end;
}

/** For an account that joined on another device: the page asks for its place now, and does not wait like a newcomer. */
export const recallPlace = (client: Client, saleId: string): void => endOf(client, saleId).abort();

/** Notes the waits that a stock names. Older gateways name none. */
export function noteWait(client: Client, saleId: string, stock: Partial<Schemas['SaleStock']>): void {
  const { newcomersWaitMs: meanMs = 0, lookAgainMs = 0 } = stock;
  waitsOf(client).set(saleId, { meanMs, lookAgainMs, atMs: performance.now() });
}

/** The least pause between two polls of a sale's page, as the gateway has named it last. 0 if it has named none. */
export const lookAgainMsOf = (client: Client, saleId: string): number => waitsOf(client).get(saleId)?.lookAgainMs ?? 0;

/**
 * Waits for a random time while many others ask for a number in the waiting line, so that the platform has time for the buyers whose
 * number is called. Does not wait if the page has not read the sale.
 */
export async function untilWanted(client: Client, saleId: string): Promise<void> {
  const { signal } = endOf(client, saleId);
  while (!signal.aborted) {
    const wait = waitsOf(client).get(saleId);
    if (!wait || Math.random() * wait.meanMs < stepMs) return;
    await pause(stepMs * (0.75 + Math.random() / 2), signal);
    // A program without a session does not poll the stock. A hidden page goes on with the wait that it knows.
    const { atMs, lookAgainMs } = waitsOf(client).get(saleId)!;
    if (isShown() && performance.now() - atMs > Math.max(knownMs, 2 * lookAgainMs)) await readWait(client, saleId);
  }
}

async function readWait(client: Client, saleId: string): Promise<void> {
  const path = `/v1/sales/${encodeURIComponent(saleId)}/stock`;
  const stock = await client.request<Schemas['SaleStock']>(path, { anonymous: true });
  if (stock.ok) noteWait(client, saleId, stock.value);
}
