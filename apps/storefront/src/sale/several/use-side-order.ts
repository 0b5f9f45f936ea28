import { readJson, tabStorage } from '@floodgate/pages';
import { useEffect } from 'preact/hooks';
import { sideOrderKey, type SideOrder } from '../request/entry-options.js';
import { restOfEntry } from '../request/side-purchase.js';
import type { Purchase } from '../request/use-purchase.js';

/** Once a waiting buyer has got another size in a separate order, takes that product out of the entry. The entry keeps its rank. */
export function useSideOrder({ session, view, state }: Purchase): void {
  // Changing the entry would also accept a new price, which is the buyer's decision.
  const isReady = !state.isBusy && state.name !== 'price-changed' && view.entry !== undefined;
  useEffect(() => {
    const side = isReady && readJson<SideOrder>(tabStorage, sideOrderKey(view));
    if (!side || !isOrdered(side, view.reservations)) return;
    tabStorage.removeItem(sideOrderKey(view));
    const { entry, wanted, sale } = view;
    const rest = entry?.state === 'WAITING' && wanted && restOfEntry(wanted, side.items, sale!);
    if (rest && rest.length < wanted.length) void session.buy(rest);
  }, [isReady, view.reservations]);
}

const isOrdered = ({ items, earlier }: SideOrder, reservations: Purchase['view']['reservations']): boolean =>
  reservations.some(
    (one) =>
      one.state !== 'QUEUED' &&
      one.state !== 'RELEASED' &&
      !earlier.includes(one.id) &&
      items.every(({ itemId }) => one.items.some((ordered) => ordered.itemId === itemId)),
  );
