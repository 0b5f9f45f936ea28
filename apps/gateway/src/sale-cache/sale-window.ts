import {
  refuse,
  saleStateAt,
  type Refusal,
  type SaleDocument,
  type SaleState,
  type StoredSaleState,
} from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import type { LaneSnapshot } from './lane-snapshot.js';

/** The sale's state by promotion or Redis, whichever has the newer version. */
function newestState(document: SaleDocument, lanes: readonly LaneSnapshot[]): StoredSaleState {
  let { version, state }: { version: number; state: StoredSaleState } = document;
  for (const lane of lanes) {
    if (lane.version > version) ({ version, state } = lane);
  }
  return state;
}

/** The sale's state as the public API shows it. */
export const publicState = (document: SaleDocument, lanes: readonly LaneSnapshot[], nowMs: number): SaleState =>
  saleStateAt({ ...document, state: newestState(document, lanes) }, nowMs);

/**
 * The refusal for a sale that is not open now, or null. A sale that should be open but is not armed, or whose lanes do
 * not sell, is UNAVAILABLE, not ended.
 */
export function refusalIfClosed(document: SaleDocument, lanes: readonly LaneSnapshot[], nowMs: number): Refusal | null {
  const state = newestState(document, lanes);
  if (hasEnded(document, state, nowMs)) return ended();
  if (state === 'PAUSED') return refuse('SALE_PAUSED', 'sale-paused');
  if (nowMs < document.opensAtMs) return notOpen(document);
  if (lanes.length === 0 || lanes.some((lane) => !lane.selling)) return refuse('UNAVAILABLE', 'sale-cannot-sell');
  return null;
}

/**
 * The refusal before the opening and after the end, or null. It is for raffles, whose entries need neither Redis nor a
 * sale without a pause.
 */
export function refusalOutsideWindow(
  document: SaleDocument,
  lanes: readonly LaneSnapshot[],
  nowMs: number,
): Refusal | null {
  if (hasEnded(document, newestState(document, lanes), nowMs)) return ended();
  return nowMs < document.opensAtMs ? notOpen(document) : null;
}

const hasEnded = ({ closesAtMs }: SaleDocument, state: StoredSaleState, nowMs: number): boolean =>
  state === 'WITHDRAWN' || state === 'ENDED' || nowMs >= closesAtMs;

const notOpen = ({ opensAtMs }: SaleDocument): Refusal =>
  refuse('SALE_NOT_OPEN', 'sale-not-open', { opensAt: isoTime(opensAtMs) });

export const ended = (): Refusal => refuse('SALE_ENDED', 'sale-ended');
