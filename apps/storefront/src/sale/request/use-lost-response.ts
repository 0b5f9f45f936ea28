import type { SaleSession, SaleView } from '@floodgate/client';
import { deviceStorage } from '@floodgate/pages';
import { useLayoutEffect } from 'preact/hooks';

/** When the page looks again, counted from the moment at which it is shown. */
const looksMs = [1_000, 3_000, 6_000, 10_000, 14_000, 20_000];

const prefix = 'floodgate reserving ';

/** The sales in which this browser has sent a request that has not become an order yet. */
export const salesBeingReserved = (): string[] =>
  deviceStorage.keys().flatMap((key) => (key.startsWith(prefix) ? key.slice(prefix.length) : []));

/**
 * Finds a reservation that was being made while the page reloaded, or while its tab was frozen behind this one. The platform lists it only
 * once it has become an order, which can be later than this page's first look.
 */
export function useLostResponse(saleId: string, session: SaleSession, { busy, reservations, toPay }: SaleView): void {
  const key = prefix + saleId;
  const isReserving = busy === 'reserving' || reservations.some(({ state }) => state === 'QUEUED');
  useLayoutEffect(() => {
    const forget = (): void => deviceStorage.removeItem(key);
    if (isReserving) {
      deviceStorage.setItem(key, 'yes');
      return forget;
    }
    if (toPay) return forget();
    let timers: ReturnType<typeof setTimeout>[] = [];
    const search = (): void => {
      timers.forEach(clearTimeout);
      if (document.hidden || !deviceStorage.getItem(key)) return;
      timers = [
        ...looksMs.map((ms) => setTimeout(() => void session.refresh(), ms)),
        setTimeout(forget, looksMs.at(-1)),
      ];
    };
    search();
    document.addEventListener('visibilitychange', search);
    return () => {
      timers.forEach(clearTimeout);
      document.removeEventListener('visibilitychange', search);
    };
  }, [session, isReserving, toPay !== null]);
}
