import type { nextStockLookMs, Place, placeOf } from '@floodgate/client';
import { drawnNumber } from '@floodgate/contracts';
import type { OperationResponse } from '@floodgate/contracts/api';
import { bodyOf } from '@floodgate/platform/load';
import type { Page } from './page.js';

/** From the client of 1.1. */
export interface TurnSchedule {
  readonly placeOf: typeof placeOf;
  readonly nextStockLookMs: typeof nextStockLookMs;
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

async function pollStock(page: Page, schedule: TurnSchedule, placeNow: () => Place | null): Promise<void> {
  for (;;) {
    const { items, lookAgainMs } = page.stock;
    const isSoldOut = items.every(({ remaining }) => remaining === 0);
    if (isSoldOut) page.showResult();
    const phase = isSoldOut ? 'sold-out' : isOpen(page) ? 'open' : 'upcoming';
    await page.sleep(schedule.nextStockLookMs({ phase, place: placeNow(), lookAgainMs })!);
    await page.readStock();
  }
}

const isOpen = ({ description }: Page): boolean => Date.now() >= Date.parse(description.opensAt);
