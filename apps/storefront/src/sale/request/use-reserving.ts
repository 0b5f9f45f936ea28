import type { Refusal, ReservationItem, SaleSession, SaleView } from '@floodgate/client';
import { useStoredState } from '@floodgate/pages';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { Logins } from '../../login/logins.js';
import { noChoice, type Choice } from '../choice.js';
import { beginSteps, type EmitStep } from '../sale-steps.js';
import type { KeptChoice } from './use-choice.js';
import { useLostResponse } from './use-lost-response.js';
import type { ReservationAction } from '../reservation/use-reservation-actions.js';

/** Stands for all selected items, where a press names an item's id otherwise. */
export const selection = 'selection';

export interface BuyPress {
  of: string;
  items: readonly ReservationItem[];
  maxTotal: Choice['maxTotal'];
}

/** A press on a button of an item or a reservation, by its id, or of all selected items. */
export type Press = Partial<BuyPress> & { of: string; action: 'buy' | ReservationAction };

export interface PurchaseOptions {
  saleId: string;
  logins: Logins;
  account: string | null | undefined;
  emit: EmitStep;
  isPaidInShop: boolean;
}

interface Reserving {
  press: Press | null;
  setPress: (press: Press | null) => void;
  newest: string | null;
  reserve: (press: BuyPress) => Promise<void>;
}

/** Hands presses to the session, and keeps the selection and the element's events in step with the result. */
export function useReserving(
  session: SaleSession,
  view: SaleView,
  kept: KeptChoice,
  options: PurchaseOptions,
): Reserving {
  const { saleId, account, emit } = options;
  const [press, setPress] = useState<Press | null>(null);
  const [newest, setNewest] = useState<string | null>(null);
  const announced = useRef('');
  // The tab that joined the queue sends the order's events, even after a reload.
  const [hasJoined, setJoined] = useStoredState(`floodgate joined ${saleId}`, false);
  useLostResponse(saleId, session, view);

  const reserved = (reservationId: string): void => {
    setJoined(false);
    if (announced.current === reservationId) return;
    announced.current = reservationId;
    beginSteps(reservationId);
    setNewest(reservationId);
    emit('reserved', { reservationId });
  };
  const reserve = async ({ of, items, maxTotal }: BuyPress): Promise<void> => {
    setPress({ of, action: 'buy', items, maxTotal });
    if (of === selection && !view.wanted) kept.write({ items });
    const result = await session.reserve(items, { maxTotal, waitsForReturns: true, allowPartial: true });
    if (result.ok) {
      kept.write({ items: kept.read().items.filter((one) => !items.some(({ itemId }) => itemId === one.itemId)) });
      reserved(result.value.reservationId);
    } else if (!wasReplaced(result)) emit('refused', result);
  };

  const won = hasJoined && view.entry?.state === 'ORDERED' ? view.entry.reservationId : null;
  useEffect(() => void (won && reserved(won)), [won]);
  useEffect(() => {
    if (!view.wanted) return;
    kept.write(noChoice);
    if (press?.items) setJoined(true);
  }, [!view.wanted, press]);

  // A guest's request joins the queue after the login.
  const isReady = !!account && view.phase !== 'loading' && view.phase !== 'ended';
  useEffect(() => {
    const { items, isAsked, maxTotal } = kept.read();
    if (isReady && isAsked) void reserve({ of: selection, items, maxTotal });
  }, [isReady, kept.read().isAsked]);

  const isOver = view.phase === 'ended' || view.outdated?.code === 'SALE_NOT_FOUND';
  useEffect(() => void (isOver && kept.write(noChoice)), [isOver, kept.name]);
  useEndOfRefusal(view, () => setPress(null));
  // "Please log in" ends with the login, also with one in another tab.
  useEffect(() => void (account && view.refusal?.code === 'UNAUTHENTICATED' && setPress(null)), [account]);
  return { press, setPress, newest: won ?? newest, reserve };
}

/** Calls back when the refused item is back, or the pause is over. The refusal would contradict the page then. */
function useEndOfRefusal({ refusal, sale, phase }: SaleView, onEnd: () => void): void {
  const isTrue =
    refusal?.code === 'SOLD_OUT'
      ? !!sale?.items.some(({ id, soldOut }) => id === refusal.itemId && soldOut)
      : refusal?.code === 'SALE_PAUSED' && phase === 'paused';
  const confirmed = useRef<Refusal | null>(null);
  useEffect(() => {
    if (isTrue) confirmed.current = refusal;
    else if (refusal && refusal === confirmed.current) onEnd();
  }, [isTrue, refusal]);
}

/** Whether the buyer has changed or cancelled the request. */
const wasReplaced = (refusal: Refusal): boolean => refusal.code === 'RATE_LIMITED' && refusal.counter !== undefined;
