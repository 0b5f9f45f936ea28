import type { Refusal, ReservationItem, SaleSession, SaleView } from '@floodgate/client';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { Logins } from '../../login/logins.js';
import { noChoice, textOf, withoutProductOf, type Choice } from '../choice.js';
import { beginSteps, type EmitStep } from '../sale-steps.js';
import type { KeptChoice } from './use-choice.js';
import { useLostResponse } from './use-lost-response.js';
import type { ReservationAction } from '../reservation/use-reservation-actions.js';
import { useTurn } from './use-turn.js';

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
  /** Asks for the items at the turn. That replaces a refused press, and a request that waits with another total. */
  ask: (choice: Choice) => void;
}

/** A request outlasts these refusals, because their cause goes away. */
const passing: readonly Refusal['code'][] = [
  'NO_ANSWER',
  'UNEXPECTED_ANSWER',
  'OUTCOME_UNKNOWN',
  'OVERLOADED',
  'UNAVAILABLE',
  'RATE_LIMITED',
  'UNAUTHENTICATED',
  'SALE_PAUSED',
  'SALE_NOT_OPEN',
];

/** Reserves at a press or at the buyer's turn, and keeps the choice in step with the result. */
export function useReserving(
  session: SaleSession,
  view: SaleView,
  kept: KeptChoice,
  options: PurchaseOptions,
): Reserving {
  const { saleId, logins, account, emit } = options;
  const [press, setPress] = useState<Press | null>(null);
  const [newest, setNewest] = useState<string | null>(null);
  const isPressed = useRef(false);
  useLostResponse(saleId, session, view);

  const reserved = (reservationId: string, items: readonly ReservationItem[]): void => {
    kept.write(afterReserving(kept.read(), items, view));
    beginSteps(reservationId);
    setNewest(reservationId);
    emit('reserved', { reservationId });
  };
  const reserve = async ({ of, items, maxTotal }: BuyPress, isByPress = true): Promise<void> => {
    setPress({ of, action: 'buy', items, maxTotal });
    isPressed.current = isByPress;
    const result = await session.reserve(items, { maxTotal, waitsForReturns: true });
    if (result.ok) return reserved(result.value.reservationId, items);
    if (wasReplaced(result)) return;
    if (!isByPress) kept.write(afterRefusal(kept.read(), items, result));
    emit('refused', result);
  };
  const ask = (choice: Choice): void => {
    setPress(null);
    if (choice.maxTotal?.amount !== press?.maxTotal?.amount) session.stopWanting();
    kept.write({ ...choice, isAsked: true });
  };
  useTurn(kept, view, {
    client: logins.client,
    saleId,
    account,
    reserve: (items, maxTotal) => reserve({ of: selection, items, maxTotal }, false),
    onFound: (reservationId, items) => {
      reserved(reservationId, items);
      void session.refresh();
    },
  });

  const isOver = view.phase === 'ended' || view.outdated?.code === 'SALE_NOT_FOUND';
  useEffect(() => void (isOver && kept.write(noChoice)), [isOver, kept.name]);
  useEndOfRefusal(view, () => setPress(null));
  // "Please log in" ends with the login, also with one in another tab.
  useEffect(() => void (account && view.refusal?.code === 'UNAUTHENTICATED' && setPress(null)), [account]);

  // The gateway may know of a line before the page does. Then the session waits, but only the kept choice survives a reload.
  const { items, isAsked } = kept.read();
  const asked = isAsked ? textOf(items) : '';
  useEffect(() => {
    if (view.wanted === null) return;
    if (isPressed.current) kept.write({ items: view.wanted, isAsked: true, maxTotal: press?.maxTotal });
    if (isPressed.current || textOf(view.wanted) !== asked) session.stopWanting();
    isPressed.current = false;
  }, [view.wanted, asked]);
  return { press, setPress, newest, reserve, ask };
}

/** A reserved size also ends the request for another size, so that the buyer does not get both. */
function afterReserving(choice: Choice, reserved: readonly ReservationItem[], { sale }: SaleView): Choice {
  let { items } = choice;
  for (const { itemId } of reserved)
    items =
      choice.isAsked && sale ? withoutProductOf(itemId, items, sale) : items.filter((one) => one.itemId !== itemId);
  return items.length === choice.items.length ? choice : { items };
}

function afterRefusal(choice: Choice, refused: readonly ReservationItem[], refusal: Refusal): Choice {
  const { items, maxTotal } = choice;
  if (passing.includes(refusal.code) || textOf(items) !== textOf(refused)) return choice;
  // Stock and prices change, so a later page compares them again.
  return refusal.code === 'SOLD_OUT' || refusal.code === 'PRICE_CHANGED' ? { items, maxTotal } : { items, refusal };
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

/** Whether the buyer has chosen something else before the number was called. */
const wasReplaced = (refusal: Refusal): boolean => refusal.code === 'RATE_LIMITED' && refusal.counter !== undefined;
