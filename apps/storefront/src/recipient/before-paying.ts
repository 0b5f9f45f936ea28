import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';

type Check = (pay: () => void) => void;

/** A payment waits this long for each step of its address. What was not stored is sent when the buyer comes back from paying. */
export const addressWaitMsMax = 2_000;

/** By order. Each check gets the buyer's press on "Pay", and calls `pay` when it has asked for what is missing. */
const checks = new Map<string, Check>();

/** Pays as soon as the order has its recipient. */
export function payAfterRecipient(orderId: string, pay: () => void): void {
  const askFirst = checks.get(orderId);
  return askFirst ? askFirst(pay) : pay();
}

/** @param check null: the order can be paid at once */
export function useCheckBeforePaying(orderId: string | null, check: Check | null): void {
  useLayoutEffect(() => {
    if (orderId === null || check === null) return undefined;
    checks.set(orderId, check);
    return () => void (checks.get(orderId) === check && checks.delete(orderId));
  });
}

/**
 * A quick buyer presses "Pay" before the page knows whether the sale needs an address. That press waits.
 * @param hasWarning the press is dropped, because the buyer should read a warning that wasn't there yet
 */
export function useHeldPress(orderId: string, isLoading: boolean, hasWarning = false): void {
  const held = useRef<(() => void) | null>(null);
  const release = (next: Check): void => {
    const pay = held.current;
    held.current = null;
    if (pay) next(pay);
  };
  const hold: Check = (pay) => {
    held.current = pay;
    setTimeout(() => release((late) => late()), addressWaitMsMax);
  };
  useCheckBeforePaying(orderId, isLoading ? hold : null);
  useEffect(() => void (isLoading || release((pay) => hasWarning || payAfterRecipient(orderId, pay))), [isLoading]);
}

/** The orders whose cards are shown. A page with two elements has an order twice. */
const shown: string[] = [];
const pressesBeforeCard = new Map<string, () => void>();

/** A payment that continues after a login can be earlier than the order's card, which asks for the address. */
export function payWhenShown(orderId: string, pay: () => void): void {
  if (shown.includes(orderId)) payAfterRecipient(orderId, pay);
  else pressesBeforeCard.set(orderId, pay);
}

export function useShownOrder(orderId: string): void {
  useEffect(() => {
    shown.push(orderId);
    const pay = pressesBeforeCard.get(orderId);
    pressesBeforeCard.delete(orderId);
    if (pay) payAfterRecipient(orderId, pay);
    return () => void shown.splice(shown.indexOf(orderId), 1);
  }, [orderId]);
}
