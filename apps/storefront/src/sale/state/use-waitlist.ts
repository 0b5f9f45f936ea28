import {
  getWish,
  makeWish,
  removeWish,
  type Client,
  type Money,
  type Refusal,
  type ReservationItem,
  type SaleView,
  type Wish,
} from '@floodgate/client';
import { useEffect, useState } from 'preact/hooks';
import { textOf } from '../choice.js';
import type { Presses } from '../request/use-purchase.js';

/** Units come back when somebody's time to pay is over, which takes minutes. */
const lookMs = 20_000;

/** The buyer's waitlist entry for units that come back. */
export interface WaitlistState {
  /** Null if the buyer has none, or if it got its units. */
  waiting: Wish | null;
  /** The waitlist entry has disappeared while this page followed it. */
  wasRemoved: boolean;
  /** The item that the buyer is wishing for at the moment. */
  busyWith: string | null;
  refusal: { itemId: string; why: Refusal } | null;
  /** @param maxTotal by default what the page shows now */
  wish: (itemId: string, maxTotal?: Money) => void;
  remove: () => void;
}

interface Props {
  client: Client;
  saleId: string;
  view: SaleView;
  purchase: Presses;
  /** Called with the reservation that the waitlist entry got. */
  onServed: (reservationId: string) => void;
}

/** Follows the buyer's waitlist entry while the page is shown. Null in a sale without a waitlist. */
export function useWaitlist({ client, saleId, view, purchase, onServed }: Props): WaitlistState | null {
  const hasWaitlist = view.sale?.returns === 'list';
  const mayHaveEntry = hasWaitlist && purchase.isLoggedIn;
  const [found, setFound] = useState<Wish | null>(null);
  const [wasRemoved, setWasRemoved] = useState(false);
  const [busyWith, setBusyWith] = useState<string | null>(null);
  const [refusal, setRefusal] = useState<WaitlistState['refusal']>(null);
  const waiting = found?.state === 'WAITING' ? found : null;

  const look = async (): Promise<void> => {
    if (waiting && document.hidden) return;
    const response = await getWish(client, saleId);
    if (!response.ok) return;
    setFound(response.value);
    if (waiting && !response.value) setWasRemoved(true);
    if (waiting && response.value?.reservationId) onServed(response.value.reservationId);
  };
  useEffect(() => {
    setFound(null);
    setWasRemoved(false);
    if (mayHaveEntry) void look();
  }, [saleId, mayHaveEntry]);
  useEffect(() => {
    if (!waiting) return;
    const timer = setInterval(() => void look(), lookMs * (1 + Math.random() / 2));
    const shown = (): void => void look();
    document.addEventListener('visibilitychange', shown);
    return () => {
      clearInterval(timer);
      document.removeEventListener('visibilitychange', shown);
    };
  }, [waiting !== null]);

  const joinWaitlist = async (items: readonly ReservationItem[], maxTotal?: Money | null): Promise<Refusal | null> => {
    const { itemId } = items[0]!;
    setBusyWith(itemId);
    setRefusal(null);
    setWasRemoved(false);
    const response = await makeWish(client, saleId, items, { maxTotal });
    setBusyWith(null);
    if (response.ok) setFound(response.value);
    else setRefusal({ itemId, why: response });
    return response.ok ? null : response;
  };
  useAskedItems(view, purchase, joinWaitlist);
  const remove = async (): Promise<void> => {
    const response = await removeWish(client, saleId);
    if (response.ok) setFound(null);
    else setRefusal({ itemId: waiting?.items[0]?.itemId ?? '', why: response });
  };
  if (!hasWaitlist) return null;
  return {
    waiting,
    wasRemoved,
    busyWith,
    refusal,
    wish: (itemId, maxTotal) => void (busyWith === null && joinWaitlist([{ itemId, quantity: 1 }], maxTotal)),
    remove: () => void remove(),
  };
}

/** Units that come back go to the waitlist. So a buyer who has asked the page for an item that has run out is put on it. */
function useAskedItems(
  { sale, phase }: SaleView,
  purchase: Presses,
  join: (items: readonly ReservationItem[], maxTotal?: Money | null) => Promise<Refusal | null>,
): void {
  const { chosen, isAsked, isLoggedIn, maxTotal } = purchase;
  const isGone =
    sale?.returns === 'list' &&
    chosen.some(({ itemId }) => sale?.items.some(({ id, soldOut }) => id === itemId && soldOut));
  const asked = isAsked && isLoggedIn && isGone && (phase === 'open' || phase === 'sold-out') ? textOf(chosen) : '';
  const [tries, setTries] = useState(0);
  useEffect(() => {
    if (!asked) return undefined;
    let isCurrent = true;
    void join(chosen, maxTotal).then((refusal) => {
      if (!isCurrent || refusal?.code === 'NOT_SOLD_OUT') return;
      // The client has tried for half a minute. After a final refusal, the page shows why.
      if (refusal?.code === 'NO_ANSWER') setTries(tries + 1);
      else purchase.clear();
    });
    return () => void (isCurrent = false);
  }, [asked, tries]);
}
