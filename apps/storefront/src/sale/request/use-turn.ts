import { listMyReservations, type Client, type ReservationItem, type SaleView } from '@floodgate/client';
import { useEffect, useState } from 'preact/hooks';
import { laterIn, textOf, type Choice } from '../choice.js';
import type { KeptChoice } from './use-choice.js';

/** The pause before a request that has failed for a passing reason is sent again. Up to as much is added at random. */
const againMs = 2_000;

interface Options {
  client: Client;
  saleId: string;
  account: string | null | undefined;
  reserve: (items: readonly ReservationItem[], maxTotal: Choice['maxTotal']) => Promise<void>;
  /** Called if a page has reserved the items, and was closed before it got the response. */
  onFound: (reservationId: string, items: readonly ReservationItem[]) => void;
}

/** Reserves at the buyer's turn what the buyer has asked for. One tab does it, once. Until then it sends no request. */
export function useTurn(kept: KeptChoice, view: SaleView, options: Options): void {
  const { client, saleId, account, reserve, onFound } = options;
  const isTurn = (view.phase === 'open' || view.phase === 'sold-out') && laterIn(view) === null;
  const choice = kept.read();
  const asked = account && isTurn && choice.isAsked ? textOf(choice.items) : '';

  const reserveAsked = async (): Promise<void> => {
    const { sentAtMs } = kept.read();
    const mine = sentAtMs === undefined ? null : await listMyReservations(client, saleId);
    const isSameAccount = (await client.account()) === account;
    // Another tab may have reserved the items meanwhile, or the buyer has taken them back.
    const { items, isAsked, maxTotal } = kept.read();
    if (!isAsked || !isSameAccount) return;
    const isMade = (one: { items: readonly ReservationItem[]; updatedAt: string }): boolean =>
      textOf(one.items) === textOf(items) && Date.parse(one.updatedAt) >= (sentAtMs ?? 0);
    const made = mine?.ok ? mine.value.items.find(isMade) : undefined;
    if (made) return onFound(made.id, items);
    // Nothing can be bought any more, and the buyer's state says so.
    if (view.place?.state === 'over') return kept.write({ items });
    kept.write({ items, isAsked, maxTotal, sentAtMs: sentAtMs ?? client.clock.now() });
    await reserve(items, maxTotal);
  };
  const [tries, setTries] = useState(0);
  useEffect(() => {
    if (!asked) return undefined;
    const left = new AbortController();
    // Only a reservation, a final refusal or the buyer ends a request.
    const again = (): void => void (left.signal.aborted || setTries(tries + 1));
    void client.tabs
      .alone(kept.name, reserveAsked, left.signal)
      .then(() => setTimeout(again, againMs * (1 + Math.random())));
    return () => left.abort();
  }, [asked, choice.maxTotal?.amount, kept.name, tries]);
}
