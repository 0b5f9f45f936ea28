import { VirtualBuyer } from '@floodgate/platform/load';
import { codeOf, type HttpResult } from './http-client.js';
import { isRefusal, isUncertain, outcomeOf, type Attempt, type Exchange } from './history.js';
import type { Admission } from './admission.js';
import { pauseBefore } from './persist.js';
import type { Press } from '../plan/attempt-rules.js';
import type { StagedSale, Stage } from '../stage.js';

/** How long a buyer retries after temporary refusals. */
const patienceMs = 25_000;
/** How long a buyer retries an attempt that may have reserved units. Longer, because the final check needs its result. */
const uncertainPatienceMs = 75_000;
const renewalsMax = 3;

/**
 * Sends one attempt, retries it with the same key until it is accepted or refused, and records every response in the history.
 * @param meantAtMs when the attempt was due, epoch; latency counts from here, so that delays before sending are included
 * @param onAccepted called for each 202 of the key
 */
export async function press(
  scene: { stage: Stage; sale: StagedSale; entry: Admission },
  what: Press,
  meantAtMs: number,
  onAccepted: (attempt: Attempt, rid: string) => void,
): Promise<void> {
  const { stage, sale, entry } = scene;
  const attempt = stage.attemptOf(what, sale);
  const profile = { saleId: sale.id, items: attempt.items, ...stage.as(what.buyer) };
  const buyer = new VirtualBuyer((call) => stage.rush.call(call), profile);
  let entryToken = await entry.tokenOf(what.buyer);
  let renewals = 0;
  for (let tries = 1; !stage.pauses.stopped; tries++) {
    // Another attempt of the same buyer may have fetched a token meanwhile.
    entryToken ??= await entry.tokenOf(what.buyer);
    stage.tally.attempts++;
    const response = await buyer.reserve(entryToken ?? 'none', what.key);
    const exchange = toExchange(response);
    if (entryToken === null) exchange.tokenless = true;
    attempt.exchanges.push(exchange);
    if (exchange.word === 'ACCEPTED') {
      stage.tally.recordLatency(Date.now() - meantAtMs);
      onAccepted(attempt, exchange.rid ?? '');
      return;
    }
    if (exchange.word === 'ENTRY_TOKEN_INVALID' && renewals++ < renewalsMax) {
      entryToken = await entry.renew(what.buyer, entryToken ?? '');
      continue;
    }
    if (isRefusal(exchange)) {
      stage.tally.recordLatency(Date.now() - meantAtMs);
      if (attempt.exchanges.filter(isRefusal).length === 1) stage.tally.refuse(exchange.word);
      return;
    }
    if (isUncertain(exchange)) stage.tally.unknown++;
    const pauseMs = pauseBefore(response, tries);
    const untilMs = meantAtMs + (outcomeOf(attempt).word === 'unknown' ? uncertainPatienceMs : patienceMs);
    if (Date.now() + pauseMs > untilMs) return;
    await stage.pauses.sleep(pauseMs);
  }
}

export function toExchange(response: HttpResult): Exchange {
  const at = { sentAtMs: response.sentAtMs, answeredAtMs: Date.now() };
  if (response.kind === 'lost') return { ...at, word: 'LOST', reached: response.reached };
  const { body } = response;
  const exchange: Exchange = { ...at, word: response.status === 202 ? 'ACCEPTED' : codeOf(response) };
  if (typeof body.reservationId === 'string') exchange.rid = body.reservationId;
  if (exchange.word === 'ACCEPTED' && typeof body.number === 'number') exchange.number = body.number;
  if (response.replayed) exchange.replayed = true;
  if (exchange.word === 'SOLD_OUT' && typeof body.itemId === 'string') exchange.itemId = body.itemId;
  if (exchange.word === 'SOLD_OUT' && typeof body.remaining === 'number') exchange.remaining = body.remaining;
  if (body.unpaidReservations === true) exchange.unpaid = true;
  return exchange;
}
