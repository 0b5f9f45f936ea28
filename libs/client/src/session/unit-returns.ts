import type { Result } from '../http/refusal.js';
import type { ReservationItem } from '../types.js';
import type { SaleView } from './sale-view.js';

/** Called numbers have 20 s to ask for a unit that returns. A page that waits for one polls the stock at least this often. */
export const returnLookMaxMs = 13_000;

/** Whether an item has run out, and units of it may still return or come in a wave. */
export const mayComeBack = (result: Result<unknown>): boolean =>
  !result.ok && result.code === 'SOLD_OUT' && result.remaining === 0 && (result.mayReturn || !!result.nextUnitsAt);

/** Whether another attempt has a point: the items are back, or it will say that nothing comes any more. */
export const isWaitOver = ({ sale, phase, place }: SaleView, items: readonly ReservationItem[]): boolean =>
  phase === 'ended' ||
  place?.state === 'over' ||
  items.every(({ itemId }) => sale?.items.some(({ id, remaining }) => id === itemId && remaining > 0));
