import type { Client } from '../client.js';
import { entryToken, untilOpening } from '../entry/entry-token.js';
import { getReservation } from '../orders.js';
import { perClient } from '../per-client.js';
import type { Refusal, RefusalCode, Result } from '../http/refusal.js';
import { isUncertain, pause, retry } from '../http/retry.js';
import { isSoldOutInLine, lineWatch, mustWait, untilCalled } from '../waiting-line/waiting-line-watch.js';
import type { Accepted, ReservationItem } from '../types.js';
import { attemptFor, attemptName, isSame, readAttempt, writeAttempt, type Attempt } from './attempt.js';
import { acceptTotal, type TotalOptions, type WithTotal } from './total.js';

/**
 * Before the gateway refuses with one of these codes, it looks for an earlier reservation with the same key. So these refusals prove that
 * no earlier request with the key holds units.
 */
const proofs: ReadonlySet<RefusalCode> = new Set<RefusalCode>([
  'SALE_NOT_OPEN',
  'SALE_PAUSED',
  'SALE_ENDED',
  'ENTRY_TOKEN_INVALID',
  'BUYER_BLOCKED',
  'NOT_ELIGIBLE',
  'ITEM_NOT_FOUND',
  'LIMIT_REACHED',
  'SOLD_OUT',
]);
/** After so many refused tokens, the cause must be another one than an expired token. */
const tokensMax = 3;
/** The pause before another try if the gateway does not know yet that the number is called, but the page does. */
const callAgainMs = 1_000;
/** The client may be this much behind the platform's clock. A program that pays and reserves again at once must get a new order. */
const clockErrorMs = 1_000;

/** The result if the waiting is ended before the buyer has a number. */
export const notWanted: Result<Accepted> = {
  ok: false,
  code: 'RATE_LIMITED',
  detail: "The account's number is not called yet.",
  status: 0,
  scope: 'sale',
  counter: 0,
};

const noLogin: Refusal = { ok: false, code: 'UNAUTHENTICATED', detail: 'The buyer is not logged in.', status: 0 };

export interface ReserveOptions extends TotalOptions {
  /** Ends the waiting for the buyer's turn. The result is then `RATE_LIMITED`. */
  signal?: AbortSignal;
  /** Called when the buyer's turn has not come yet. `reserve` continues by itself when it has. */
  onWait?: () => void;
}

const pressesOf = perClient(() => new Map<string, Press>());

interface Press {
  result: Promise<Result<Accepted>>;
  signal: AbortSignal | undefined;
}

/**
 * Reserves the items: all or none. However often and in however many tabs the buyer clicks, even after a reload or a
 * lost response, there is one reservation of these items. A new one is possible after a refusal, when the order is
 * over, or with other quantities. In a sale with a waiting line, it waits for the buyer's turn, however long that
 * takes.
 */
export async function reserve(
  client: Client,
  saleId: string,
  items: readonly ReservationItem[],
  options: ReserveOptions = {},
): Promise<Result<Accepted>> {
  const withTotal = acceptTotal(client, saleId, items, options);
  const pressedAtMs = client.clock.isKnown ? client.clock.now() : Infinity;
  const account = await client.account();
  if (account === null) return noLogin;
  const name = attemptName(account, saleId, items);
  const presses = pressesOf(client);
  const earlier = presses.get(name);
  if (earlier && !earlier.signal?.aborted) return earlier.result;
  const target = { saleId, account, withTotal, pressedAtMs, atPress: readAttempt(client, name) };
  // A click in another tab waits here for the result of this one, and then finds the result in the storage.
  const result = client.tabs.alone(name, () => reserveOnce(client, target, items, options)) as Press['result'];
  const press = { result, signal: options.signal };
  presses.set(name, press);
  return result.finally(() => presses.get(name) === press && presses.delete(name));
}

/** The sale, the account that has pressed the button, and the total that it has accepted. */
interface Target {
  saleId: string;
  account: string;
  withTotal: WithTotal;
  /** By the platform's clock. Infinity if the client does not know that clock. */
  pressedAtMs: number;
  /** The stored attempt at that time. While this tab is frozen, another one may pay for its order and drop it. */
  atPress: Attempt | null;
}

async function reserveOnce(
  client: Client,
  target: Target,
  items: readonly ReservationItem[],
  options: ReserveOptions,
): Promise<Result<Accepted>> {
  const name = attemptName(target.account, target.saleId, items);
  const { pressedAtMs, atPress } = target;
  const stored = readAttempt(client, name) ?? (atPress?.accepted ? atPress : null);
  if (stored?.accepted) {
    const over = await isOver(client, stored.accepted, pressedAtMs + clockErrorMs);
    if (!over.ok) return over;
    // With other quantities, the buyer wants more. With the same ones, it may be an impatient second press.
    if (!over.value && isSame(stored.requested[0], items)) return { ok: true, value: stored.accepted };
  }
  // An earlier attempt without a response may hold units. A request with the same key returns them, and never reserves twice.
  const pending = stored?.accepted ? null : stored;
  const attempt = attemptFor(pending, items);
  writeAttempt(client, name, attempt);
  const { result, mayHold } = await sendInTurn(client, target, attempt, pending !== null, options);
  if (!result.ok) {
    if (!mayHold) client.storage.removeItem(name);
    return result;
  }
  writeAttempt(client, name, { ...attempt, accepted: result.value });
  if (!pending) return result;
  const over = await isOver(client, result.value, pressedAtMs);
  // The earlier attempt had succeeded, and its order is over. So this click asks for a new order.
  return over.ok && over.value ? reserveOnce(client, target, items, options) : result;
}

/** Sends the attempt, and again with the same key when the buyer's number is called. */
async function sendInTurn(
  client: Client,
  target: Target,
  attempt: Attempt,
  mayHold: boolean,
  { signal, onWait }: ReserveOptions,
): ReturnType<typeof send> {
  const { saleId } = target;
  if (await mustWait(client, saleId, mayHold)) {
    onWait?.();
    await untilCalled(client, saleId, signal);
    if (signal?.aborted) return { result: notWanted, mayHold };
  }
  for (;;) {
    const sent = await send(client, target, attempt, mayHold);
    if (sent.result.ok || signal?.aborted) return sent;
    // A returned unit may be gone when the called buyer's request arrives. The number is called again with the next one.
    const isGone = sent.result.code === 'SOLD_OUT' && sent.result.mayReturn && (await isSoldOutInLine(client, saleId));
    if (!isGone && !isEarly(sent.result)) return sent;
    mayHold = sent.mayHold;
    onWait?.();
    await pause(callAgainMs, signal);
    await untilCalled(client, saleId, signal);
    if (signal?.aborted) return { result: notWanted, mayHold };
    // No unit can return any more, so another attempt would be refused too.
    if (sent.result.code === 'SOLD_OUT' && lineWatch(client, saleId).place?.state === 'over')
      return { result: { ...sent.result, mayReturn: false }, mayHold };
  }
}

/** The account is in the waiting line, and its number is not called yet. */
const isEarly = (refusal: Refusal): boolean => refusal.code === 'RATE_LIMITED' && refusal.counter !== undefined;

/**
 * Sends the attempt until there is a definite answer.
 * @param mayHold whether units may already be reserved with the key. The result has the same member, for the state afterwards.
 */
async function send(
  client: Client,
  { saleId, account, withTotal }: Target,
  attempt: Attempt,
  mayHold: boolean,
): Promise<{ result: Result<Accepted>; mayHold: boolean }> {
  const { requested } = attempt;
  let next = 0;
  let tokens = 1;
  let used = '';
  let refused: string | undefined;
  const request = async (): Promise<Result<Accepted>> => {
    const token = await entryToken(client, saleId, refused);
    if (!token.ok) return token;
    // Somebody else may have logged in during the wait.
    if ((await client.account()) !== account) return noLogin;
    used = token.value;
    // While this tab was frozen, another one may have begun a new attempt for these items.
    attempt.key = readAttempt(client, attemptName(account, saleId, requested[0]!))?.key ?? attempt.key;
    const body = { entryToken: used, items: requested[next] };
    const response = await withTotal((maxTotal) =>
      client.request<Accepted>(`/v1/sales/${saleId}/reservations`, {
        method: 'POST',
        key: attempt.key,
        body: { ...body, maxTotal },
      }),
    );
    if (!response.ok && isUncertain(response)) mayHold = true;
    if (!response.ok && proofs.has(response.code)) mayHold = false;
    return response;
  };
  const result = await retry(client, request, {
    waitFor: (refusal) => {
      if (refusal.code === 'ENTRY_TOKEN_INVALID') {
        refused = used;
        return tokens++ < tokensMax ? 0 : null;
      }
      // Units are already reserved with this key, for an earlier request. Sending that request again returns the reservation.
      if (refusal.code === 'IDEMPOTENCY_KEY_REUSED') return ++next < requested.length ? 0 : null;
      return isEarly(refusal) ? null : untilOpening(client, refusal);
    },
  });
  return { result, mayHold };
}

/** An order that was paid only after the press is not over for that press, or a double tap in a frozen tab would order twice. */
async function isOver(client: Client, { reservationId }: Accepted, pressedAtMs: number): Promise<Result<boolean>> {
  const response = await retry(client, () => getReservation(client, reservationId));
  if (response.ok) {
    const { terminal, state, updatedAt } = response.value;
    const isPaidSince = state !== 'RELEASED' && Date.parse(updatedAt) > pressedAtMs;
    return { ok: true, value: terminal && !isPaidSince };
  }
  return response.code === 'NOT_FOUND' ? { ok: true, value: true } : response;
}
