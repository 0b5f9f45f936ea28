import type { Place, placeOf } from '@floodgate/client';
import { drawnNumber } from '@floodgate/contracts';
import type { OperationResponse } from '@floodgate/contracts/api';
import { bodyOf } from '@floodgate/platform/load';
import type { Page } from './page.js';
import { isOpen, pollStock, type StockSchedule } from './poll-stock.js';

/** From the client of 1.1. */
export interface TurnSchedule extends StockSchedule {
  readonly placeOf: typeof placeOf;
  nextLineLookMs(place: Place, line: OperationResponse<'getSaleLine'>, nowMs: number): number | null;
}

/** The page of 1.1 polls the stock and the line, and reserves when its number is called. @returns the reservation's ID, if any */
export async function waitForTurn(page: Page, schedule: TurnSchedule): Promise<string | null> {
  const { buyer } = page;
  const { token, line: joined } = bodyOf('createEntryToken', await buyer.takeEntryToken({ join: true }));
  if (!joined) throw new Error('the entry token has no place in the line');
  let { number } = joined;
  let place: Place | null = null;
  void pollStock(page, schedule, () => place);
  for (;;) {
    const line = bodyOf('getSaleLine', await buyer.look('line'));
    if (line.draw) number ??= drawnNumber(line.draw.key, joined.pseudonym, line.draw.joined);
    page.showRank(number);
    // The page trusts its clock over a cached response from before the opening.
    const current = line.state === 'drawn' && isOpen(page) ? { ...line, state: 'calling' as const } : line;
    place = schedule.placeOf(current, number, place?.state);
    if (place.state === 'called') break;
    if (place.state === 'sold-out' || place.state === 'over') page.showResult();
    const pauseMs = schedule.nextLineLookMs(place, current, Date.now());
    if (pauseMs === null) return null;
    await page.sleep(pauseMs);
  }
  const { status, body } = await buyer.reserve(token);
  page.showResult();
  return status === 202 ? String(body['reservationId']) : null;
}
