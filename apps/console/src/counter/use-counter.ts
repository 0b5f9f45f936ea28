import type { Refusal, Result } from '@floodgate/client';
import { useRef, useState } from 'preact/hooks';
import { call } from '../frame/api.js';
import { logInAgain } from '../frame/login.js';
import { may } from '../frame/may.js';
import type { Me } from '../frame/page.js';
import { mustStay } from '../orders/order.js';
import { find, verdictOf, type Found } from './find.js';

/** A buyer waits, so a request is given up early, and sent again with the same reference. */
const timeoutMs = 8_000;
const attemptsMax = 3;
const againMs = 700;

export interface Counter {
  found: Found | null;
  /** This counter has just redeemed it, or handed it over. */
  isDone: boolean;
  /** No answer came, so it may be done. */
  isUnsure: boolean;
  isBusy: boolean;
  error: Refusal | null;
}

const idle: Counter = { found: null, isDone: false, isUnsure: false, isBusy: false, error: null };

/** The references of requests without an answer, by code or order. They also count for a new scan, and after a visit to another page. */
const pending = new Map<string, string>();

type Usable = Extract<Found, { is: 'voucher' | 'order' }>;

const isUsable = (found: Found | null): found is Usable => found?.is === 'voucher' || found?.is === 'order';
const nameOf = (found: Usable): string => (found.is === 'voucher' ? found.code : found.order.id);
const isUsed = (found: Usable): boolean =>
  found.is === 'voucher' ? found.voucher.state === 'redeemed' : verdictOf(found.order) === 'collected';
const isDecided = (response: Result<unknown>): boolean =>
  response.ok || response.status === 404 || response.status === 409;

/** Looks a text up, and then uses what it has found. */
export function useCounter(me: Me) {
  const [state, setState] = useState(idle);
  /** Counts the scans, so that a slow answer cannot replace that of a later scan. */
  const turn = useRef(0);
  const isUsing = useRef(false);
  const read = (text: string) => loggedIn(() => find(call, text, ({ sale }) => may(me, 'handOverOrder', sale)));

  const use = async (found: Found | null): Promise<void> => {
    if (!isUsable(found) || isUsing.current) return;
    isUsing.current = true;
    setState((last) => ({ ...last, isBusy: true, error: null }));
    const response = await send(found);
    // Another counter or a refund was first. The page then says which, and when.
    const now = !response.ok && response.status === 409 ? await read(nameOf(found)) : null;
    isUsing.current = false;
    if (response.ok) setState({ ...idle, found, isDone: true });
    else if (now?.ok && JSON.stringify(now.value) !== JSON.stringify(found)) setState({ ...idle, found: now.value });
    else if (response.status === 0 || response.status >= 500) setState({ ...idle, found, isUnsure: true });
    else setState({ ...idle, found: null, error: response });
  };

  const lookUp = async (text: string): Promise<void> => {
    // The person must see the result of the last press.
    if (isUsing.current) return;
    const own = ++turn.current;
    setState({ ...idle, isBusy: true });
    const response = await read(text);
    if (own !== turn.current) return;
    if (!response.ok) return setState({ ...idle, error: response });
    const found = response.value;
    // Only the same request again tells whether this counter has used it. It changes nothing any more.
    if (isUsable(found) && isUsed(found) && pending.has(nameOf(found))) return use(found);
    setState({ ...idle, found });
  };

  const clear = (): void => {
    turn.current++;
    if (!isUsing.current) setState(idle);
  };
  return { ...state, lookUp, use: () => use(state.found), clear };
}

async function send(found: Usable): Promise<Result<unknown>> {
  const name = nameOf(found);
  const reference = pending.get(name) ?? newReference();
  pending.set(name, reference);
  const once = (): Promise<Result<unknown>> =>
    found.is === 'voucher'
      ? call(
          'redeemAtTill',
          { body: { codes: [found.code], reference, despiteWithdrawal: found.voucher.withdrawn } },
          { timeoutMs },
        )
      : call(
          'handOverOrder',
          { path: { id: found.order.id }, body: { reference, despiteHold: mustStay(found.order) } },
          { timeoutMs },
        );
  let response = await loggedIn(once);
  for (let attempt = 1; attempt < attemptsMax && !isDecided(response); attempt++) {
    await new Promise((resolve) => setTimeout(resolve, againMs));
    response = await once();
  }
  if (isDecided(response)) pending.delete(name);
  return response;
}

async function loggedIn<T>(request: () => Promise<Result<T>>): Promise<Result<T>> {
  const response = await request();
  return !response.ok && response.code === 'UNAUTHENTICATED' && (await logInAgain()) ? request() : response;
}

const newReference = (): string =>
  `counter-${Array.from(crypto.getRandomValues(new Uint32Array(2)), (part) => part.toString(36)).join('')}`;
