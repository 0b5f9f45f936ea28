import { BusyError, sqlState, type Transaction } from '@floodgate/platform';

const lockNotAvailable = '55P03';
/** A lane is also blocked before any wait has timed out, if so many transactions wait for it and none has got it for this time. */
const crowded = { waiters: 3, forMs: 500 };
/** Transactions that only try could always lose against other instances, which wait. So after this time one of them waits again. */
const waitAgainAfterMs = 10_000;

interface Waits {
  waiters: number;
  /** When a transaction of this process last got the lock, or when the first began to wait. */
  movedAtMs: number;
  /** Null: no wait has timed out since then. */
  timedOutAtMs: number | null;
}

/** The lanes for which transactions of this process wait, or have waited in vain. */
const lanes = new Map<string, Waits>();
let isWaitingAgain = false;
/** The lanes that each transaction has locked, so that it needs no second statement for them. */
const lockedBy = new WeakMap<Transaction, Set<string>>();

/**
 * Takes the lane's advisory lock until the transaction ends. A transaction that waits occupies a connection, so webhooks, requests and jobs
 * of one blocked lane could use up the pool of all sales. Therefore this is a circuit breaker: while a lane is blocked, transactions
 * take its lock only if it is free. No other code may lock a lane.
 * @throws BusyError
 */
export async function lockLane(tx: Transaction, saleId: string, lane: number): Promise<void> {
  const name = `${saleId}/${lane}`;
  if (lockedBy.get(tx)?.has(name)) return;
  const waits = lanes.getOrInsert(name, { waiters: 0, movedAtMs: performance.now(), timedOutAtMs: null });
  const way = wayTo(waits);
  let isLocked = false;
  waits.waiters += Number(way !== 'try');
  if (way === 'wait-again') isWaitingAgain = true;
  try {
    isLocked = await (way === 'try' ? tryLock(tx, saleId, lane) : waitForLock(tx, saleId, lane));
    if (isLocked) Object.assign(waits, { movedAtMs: performance.now(), timedOutAtMs: null });
    else if (way !== 'try') waits.timedOutAtMs = performance.now();
  } finally {
    waits.waiters -= Number(way !== 'try');
    if (way === 'wait-again') isWaitingAgain = false;
    if (waits.waiters === 0 && waits.timedOutAtMs === null && lanes.get(name) === waits) lanes.delete(name);
  }
  if (!isLocked) throw new BusyError(`lane ${lane} of sale ${saleId} is locked`);
  lockedBy.set(tx, (lockedBy.get(tx) ?? new Set<string>()).add(name));
}

/** The lanes for which a wait has just timed out, as `sale/lane`. */
export const blockedLanes = (): string[] =>
  [...lanes].flatMap(([name, { timedOutAtMs }]) =>
    timedOutAtMs !== null && performance.now() - timedOutAtMs < waitAgainAfterMs ? [name] : [],
  );

export const isLockError = (error: unknown): boolean => sqlState(error) === lockNotAvailable;

/** Returns null if a lane is locked. A job then goes on with the next sale, and tries this one again in its next run. */
export async function unlessLocked<T>(work: Promise<T>): Promise<T | null> {
  try {
    return await work;
  } catch (error) {
    if (isLockError(error)) return null;
    throw error;
  }
}

function wayTo({ waiters, movedAtMs, timedOutAtMs }: Waits): 'wait' | 'try' | 'wait-again' {
  const nowMs = performance.now();
  if (timedOutAtMs !== null) return isWaitingAgain || nowMs - timedOutAtMs < waitAgainAfterMs ? 'try' : 'wait-again';
  return waiters >= crowded.waiters && nowMs - movedAtMs >= crowded.forMs ? 'try' : 'wait';
}

async function waitForLock(tx: Transaction, saleId: string, lane: number): Promise<boolean> {
  const text = 'SELECT pg_advisory_xact_lock(hashtextextended($1, $2))';
  return (await unlessLocked(tx.query({ name: 'lock-lane', text, values: [saleId, lane] }))) !== null;
}

async function tryLock(tx: Transaction, saleId: string, lane: number): Promise<boolean> {
  const [row] = await tx.query<{ isLocked: boolean }>({
    name: 'try-lock-lane',
    text: 'SELECT pg_try_advisory_xact_lock(hashtextextended($1, $2)) AS "isLocked"',
    values: [saleId, lane],
  });
  return row!.isLocked;
}
