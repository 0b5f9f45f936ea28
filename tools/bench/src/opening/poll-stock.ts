import type { nextStockLookMs, Place } from '@floodgate/client';
import type { Page } from './page.js';

export interface StockSchedule {
  readonly nextStockLookMs: typeof nextStockLookMs;
}

/** Polls at the client's pace for as long as the page is open. */
export async function pollStock(page: Page, schedule: StockSchedule, placeNow: () => Place | null): Promise<void> {
  for (;;) {
    const { items, lookAgainMs, queue } = page.stock;
    const isSoldOut = items.every(({ remaining }) => remaining === 0);
    if (isSoldOut) page.showResult();
    const phase = isSoldOut ? 'sold-out' : isOpen(page) ? 'open' : 'upcoming';
    await page.sleep(
      schedule.nextStockLookMs({ phase, place: placeNow(), lookAgainMs, hasQueue: !!queue, isAtLimit: page.hasPaid })!,
    );
    await page.readStock();
  }
}

export const isOpen = ({ description }: Page): boolean => Date.now() >= Date.parse(description.opensAt);
