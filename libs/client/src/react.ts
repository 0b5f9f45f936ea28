import { useMemo, useSyncExternalStore } from 'react';
import type { Client } from './client.js';
import { openSale, type SaleSession } from './session/sale-session.js';
import type { SaleView } from './session/sale-view.js';

export type UsedSale = SaleView &
  Pick<SaleSession, 'reserve' | 'leaveQueue' | 'enterCode' | 'pay' | 'cancel' | 'refresh'>;

/** A React hook that returns the sale. The component renders again after each change. Requests stop when the component is removed. */
export function useSale(client: Client, saleId: string): UsedSale {
  const session = useMemo(() => openSale(client, saleId), [client, saleId]);
  const view = useSyncExternalStore(
    session.subscribe,
    () => session.view,
    () => session.view,
  );
  const { reserve, leaveQueue, enterCode, pay, cancel, refresh } = session;
  return { ...view, reserve, leaveQueue, enterCode, pay, cancel, refresh };
}
