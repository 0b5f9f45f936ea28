import type { SaleSession, SaleView } from '@floodgate/client';
import { tabStorage } from '@floodgate/pages';
import { useLayoutEffect } from 'preact/hooks';

/** When the page looks again, counted from its start. */
const looksMs = [1_000, 3_000, 8_000, 20_000];

/**
 * Finds a reservation that was being made while the page reloaded. The platform lists it only once it has become an order, which can be
 * later than the new page's first look.
 */
export function useLostResponse(saleId: string, session: SaleSession, { busy, reservations, toPay }: SaleView): void {
  const key = `floodgate reserving ${saleId}`;
  const isReserving = busy === 'reserving' || reservations.some(({ state }) => state === 'QUEUED');
  useLayoutEffect(() => {
    if (!tabStorage.getItem(key) || toPay) return undefined;
    const timers = looksMs.map((ms) => setTimeout(() => void session.refresh(), ms));
    timers.push(setTimeout(() => tabStorage.removeItem(key), looksMs.at(-1)));
    return () => {
      timers.forEach(clearTimeout);
      tabStorage.removeItem(key);
    };
  }, [session, toPay !== null]);
  useLayoutEffect(() => {
    if (!isReserving) return undefined;
    tabStorage.setItem(key, 'yes');
    return () => tabStorage.removeItem(key);
  }, [isReserving]);
}
