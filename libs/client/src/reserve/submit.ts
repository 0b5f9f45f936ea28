import type { Client } from '../client.js';
import { entry, untilOpening } from '../entry/entry-token.js';
import { getReservation } from '../orders.js';
import { perClient } from '../per-client.js';
import { noLogin, notWanted, type Refusal, type RefusalCode, type Result } from '../http/refusal.js';
import { isUncertain, pause, retry } from '../http/retry.js';
import type { MyEntry } from '../queue/my-entry.js';
import { isPending, lacksQueue } from '../queue/queue-entry.js';
import type { Accepted, QueueEntry, ReservationItem } from '../types.js';
import { attemptFor, attemptName, isSame, readAttempt, writeAttempt, type Attempt } from './attempt.js';
import { acceptTotal, shownTotal, type TotalOptions, type WithTotal } from './total.js';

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
/** How often a direct attempt is repeated in a line. Units are set aside for three seconds after a number is called. */
const callAgainMs = 2_000;
/** The client may be this much behind the platform's clock. A program that pays and reserves again at once must get a new order. */
const clockErrorMs = 1_000;

export interface ReserveOptions extends TotalOptions {
  /** Leaves the queue. The result is then `RATE_LIMITED`, unless the buyer already has the order. */
  signal?: AbortSignal;
  /** Called when the buyer's turn has not come yet. `reserve` continues by itself when it has. */
  onWait?: () => void;
  /** In a queue, orders the available items even if others are sold out. Default: all or nothing. */
  allowPartial?: boolean;
  /** Stays in the queue when an item sells out or the entry is skipped, instead of leaving it with a refusal. */
  waitsForReturns?: boolean;
}

interface SubmitOptions extends ReserveOptions {
  mine: MyEntry;
  /** Whether to join the queue even if the sale has none yet. */
  joins?: boolean;
  /** For callers that do not follow the entry: looks for an earlier one before joining. */
  readsFirst?: boolean;
}

/** Null: the request is in the queue. */
type Submitted = Result<Accepted> | null;

const pressesOf = perClient(() => new Map<string, Press>());

interface Press {
  result: Promise<Submitted>;
  signal: AbortSignal | undefined;
}

/** Hands a request to the platform once, either as a direct reservation or as a queue entry. */
export async function submit(
  client: Client,
  saleId: string,
  items: readonly ReservationItem[],
  { maxTotal = shownTotal(client, saleId, items), ...others }: SubmitOptions,
): Promise<Submitted> {
  const options = { ...others, maxTotal };
  const withTotal = acceptTotal(client, saleId, items, options);
  const pressedAtMs = client.clock.isKnown ? client.clock.now() : Infinity;
  const account = await client.account();
  if (account === null) return noLogin;
  const name = attemptName(account, saleId, items);
  const presses = pressesOf(client);
  const earlier = presses.get(name);
  if (earlier && !earlier.signal?.aborted) return earlier.result;
  options.mine.setAccount(account);
  const entryAtPress = options.mine.entry;
  const target = { saleId, account, withTotal, pressedAtMs, atPress: readAttempt(client, name), entryAtPress };
  // A click in another tab waits here for the result of this one, and then finds the result in the storage.
  const result = client.tabs.alone(name, () => reserveOnce(client, target, items, options));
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
  entryAtPress: QueueEntry | null | undefined;
  /** Set once a gateway turns out to be too old for queue entries. */
  isQueueMissing?: boolean;
}

async function reserveOnce(
  client: Client,
  target: Target,
  items: readonly ReservationItem[],
  options: SubmitOptions,
): Promise<Submitted> {
  const name = attemptName(target.account, target.saleId, items);
  const { pressedAtMs, atPress } = target;
  const stored = readAttempt(client, name) ?? (atPress?.accepted ? atPress : null);
  if (stored?.accepted) {
    const over = await isOver(client, stored.accepted.reservationId, pressedAtMs + clockErrorMs);
    if (!over.ok) return over;
    // With other quantities, the buyer wants more. With the same ones, it may be an impatient second press.
    if (!over.value && isSame(stored.requested[0], items)) return { ok: true, value: stored.accepted };
  }
  // An earlier attempt without a response may hold units. A request with the same key returns them, and never reserves twice.
  const pending = stored?.accepted ? null : stored;
  const joins = options.joins || options.mine.hasQueue;
  if (joins && !pending) {
    const refusal = await join(client, target, items, options);
    if (!refusal || !lacksQueue(refusal) || isPending(options.mine.entry)) return refusal;
    target.isQueueMissing = true;
  }
  const attempt = attemptFor(pending, items);
  writeAttempt(client, name, attempt);
  const { result, mayHold } = await sendInTurn(client, target, attempt, pending !== null, options);
  if (!result.ok) {
    if (!mayHold) client.storage.removeItem(name);
    const belongsInQueue = !mayHold && !target.isQueueMissing && (joins || isCrowded(result));
    return belongsInQueue ? reserveOnce(client, target, items, { ...options, joins: true }) : result;
  }
  writeAttempt(client, name, { ...attempt, accepted: result.value });
  if (!pending) return result;
  const over = await isOver(client, result.value.reservationId, pressedAtMs);
  // The earlier attempt had succeeded, and its order is over. So this click asks for a new order.
  return over.ok && over.value ? reserveOnce(client, target, items, options) : result;
}

/** Puts the entry. It asks for a second order only if the first one existed at the press, and this is no repetition of it. */
async function join(
  client: Client,
  { entryAtPress, pressedAtMs }: Target,
  items: readonly ReservationItem[],
  { mine, readsFirst, signal, maxTotal, allowPartial }: SubmitOptions,
): Promise<Refusal | null> {
  mine.expectQueue();
  if (readsFirst) await mine.read();
  const previous = readsFirst ? mine.entry : entryAtPress;
  let after = (previous?.state === 'ORDERED' && previous.reservationId) || undefined;
  if (after && isSame(previous?.items, items)) {
    const over = await isOver(client, after, pressedAtMs + clockErrorMs);
    if (!over.ok) return over;
    if (!over.value) after = undefined;
  }
  const response = await mine.put(items, { maxTotal, allowPartial, after }, signal);
  return response.ok ? null : response;
}

/** Repeats an attempt that meets a line but cannot join the queue: it may already hold units, or the gateway is too old. */
async function sendInTurn(
  client: Client,
  target: Target,
  attempt: Attempt,
  mayHold: boolean,
  { signal, onWait }: ReserveOptions,
): ReturnType<typeof send> {
  for (;;) {
    const sent = await send(client, target, attempt, mayHold);
    mayHold = sent.mayHold;
    if (sent.result.ok || !isEarly(sent.result) || !(mayHold || target.isQueueMissing)) return sent;
    onWait?.();
    await pause(Math.max(callAgainMs, (sent.result.retryAfterMs ?? 0) / 2), signal);
    if (signal?.aborted) return { result: notWanted, mayHold };
  }
}

const isCrowded = (refusal: Refusal): boolean => refusal.code === 'OVERLOADED' || isEarly(refusal);

/** The account is in the waiting line, and its number is not called yet. */
const isEarly = (refusal: Refusal): boolean => refusal.code === 'RATE_LIMITED' && refusal.counter !== undefined;

/**
 * Sends the attempt until there is a definite answer.
 * @param mayHold whether units may already be reserved with the key. The result has the same member, for the state afterwards.
 */
async function send(
  client: Client,
  { saleId, account, withTotal, isQueueMissing }: Target,
  attempt: Attempt,
  mayHold: boolean,
): Promise<{ result: Result<Accepted>; mayHold: boolean }> {
  const { requested } = attempt;
  let next = 0;
  let tokens = 1;
  let used = '';
  let refused: string | undefined;
  const request = async (): Promise<Result<Accepted>> => {
    const token = await entry(client, saleId, false, refused);
    if (!token.ok) return token;
    // Somebody else may have logged in during the wait.
    if ((await client.account()) !== account) return noLogin;
    used = token.value.token;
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
      const stops = mayHold || isQueueMissing ? isEarly : isCrowded;
      return stops(refusal) ? null : untilOpening(client, refusal);
    },
  });
  return { result, mayHold };
}

/** An order that was paid only after the press is not over for that press, or a double tap in a frozen tab would order twice. */
async function isOver(client: Client, reservationId: string, pressedAtMs: number): Promise<Result<boolean>> {
  const response = await retry(client, () => getReservation(client, reservationId));
  if (response.ok) {
    const { terminal, state, updatedAt } = response.value;
    const isPaidSince = state !== 'RELEASED' && Date.parse(updatedAt) > pressedAtMs;
    return { ok: true, value: terminal && !isPaidSince };
  }
  return response.code === 'NOT_FOUND' ? { ok: true, value: true } : response;
}
