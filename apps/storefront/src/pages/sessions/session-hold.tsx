import type { PurchaseState, PurchaseView } from '@floodgate/client';
import { tabStorage } from '@floodgate/pages';
import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';

/** How long a page stays once its buyer has finished, so that they can read the outcome. */
const readingMs = 15_000;

/** The states in which a buyer has an order or a request that still needs them, or can still succeed. */
const unfinished = new Set<PurchaseState['name']>([
  'will-reserve',
  'login-needed',
  'price-changed',
  'reserving',
  'to-pay',
  'confirming',
  'returned',
  'login-expired',
]);

/** One per session on the page. */
const holds = new Set<{ saleId: string; isHeld: () => boolean }>();

/** Whether the page may take its buyer away from this session. Not before the session has loaded. */
export function mayLeave(saleId: string): boolean {
  const own = [...holds].filter((hold) => hold.saleId === saleId);
  return own.length > 0 && !own.some((hold) => hold.isHeld());
}

const storageKey = (activityId: string): string => `floodgate session ${activityId}`;

/** The session in which this tab had something unfinished before it was reloaded, or left for a login or payment. */
export const unfinishedSession = (activityId: string): string | null => tabStorage.getItem(storageKey(activityId));

interface Props {
  activityId: string;
  saleId: string;
  view: PurchaseView;
  state: PurchaseState;
}

/** Keeps the page on its session while the buyer has an unpaid order, an entry that can still win, or a form in progress. */
export function SessionHold({ activityId, saleId, view, state }: Props): JSX.Element {
  const anchor = useRef<HTMLSpanElement>(null);
  const busyAtMs = useRef(-Infinity);
  const isUnfinished = unfinished.has(state.name) || !!state.entry || !!view.busy;
  // A page that isn't up to date can't know whether its buyer has just won.
  const isUnsure = !!view.outdated || state.account === undefined;
  useLayoutEffect(() => {
    const root = anchor.current!.getRootNode() as ShadowRoot;
    const isHeld = (): boolean => {
      if (isUnfinished || hasFormInProgress(root)) busyAtMs.current = performance.now();
      return isUnsure || performance.now() - busyAtMs.current < readingMs;
    };
    const hold = { saleId, isHeld };
    holds.add(hold);
    if (isUnfinished) tabStorage.setItem(storageKey(activityId), saleId);
    else if (!isUnsure && unfinishedSession(activityId) === saleId) tabStorage.removeItem(storageKey(activityId));
    return () => {
      if (isUnfinished) busyAtMs.current = performance.now();
      holds.delete(hold);
    };
  }, [isUnfinished, isUnsure]);
  // A buyer who is back from the payment provider may find the order already confirmed.
  useLayoutEffect(() => {
    if ('reservation' in state) busyAtMs.current = performance.now();
  }, [state.name]);
  return <span ref={anchor} hidden />;
}

/** An order's address form counts even while it is empty, because the order can't ship without it. */
const hasFormInProgress = (root: ShadowRoot): boolean =>
  !!root.querySelector('dialog[open], form:focus-within, .recipient form') ||
  [...root.querySelectorAll<HTMLInputElement>('form :is(input, textarea):read-write')].some(
    ({ value }) => value !== '',
  );
