import type { ReservationItem } from '@floodgate/client';
import { useLayoutEffect } from 'preact/hooks';
import type { Purchase } from '../request/use-purchase.js';

/** Takes items out of the selection once they are requested or reserved. */
export function useEmptiedCart({ session, view, state, newest }: Purchase): void {
  const reserved = view.reservations.find(({ id }) => id === newest);
  useLayoutEffect(() => {
    const isTaken = ({ itemId }: ReservationItem): boolean =>
      !!state.request || !!reserved?.items.some((one) => one.itemId === itemId);
    session.choose(state.selection.filter((one) => !isTaken(one)));
  }, [reserved?.id, !state.request, !view.wanted]);
}
