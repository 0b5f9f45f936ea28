import type { Client } from '../client.js';
import type { Refusal, Result } from '../http/refusal.js';
import { isUncertain } from '../http/retry.js';
import { cancel } from '../orders.js';
import type { Accepted, ReservationItem } from '../types.js';
import { attemptName, readAttempt } from './attempt.js';
import { reserve } from './reserve.js';
import type { ReserveOptions } from './submit.js';
import { shownTotal, type TotalOptions } from './total.js';

/** What a basket wants from one sale. */
export interface Wanted extends TotalOptions {
  saleId: string;
  items: readonly ReservationItem[];
}

type BasketOptions = Omit<ReserveOptions, 'maxTotal'>;

/** The reservations, or the refusal with the sale that refused. */
export type AllReserved = { ok: true; value: (Accepted & { saleId: string })[] } | (Refusal & { saleId: string });

/** Stored before each request, so that a page that was reloaded goes on with it. */
interface Progress {
  /** The attempts of this basket. The buyer had none of these reservations before. */
  own: string[];
  /** Reservations that still have to be cancelled. */
  returning: string[];
}

/**
 * Reserves in several sales, one after the other. If one refuses, the reservations that this call has made are cancelled. Without an
 * answer they stay: call it again with the same items. They also stay after `PRICE_CHANGED`, so that the buyer can accept the new total
 * and loses nothing. The sales stay independent, so for a moment a buyer may have one item and not the other. The first item is held only
 * until its own `payBy`.
 */
export async function reserveAll(
  client: Client,
  wanted: readonly Wanted[],
  options: BasketOptions = {},
): Promise<AllReserved> {
  // A later sale is asked only after the wait for an earlier one, and its price may change meanwhile.
  const accepted = wanted.map(({ saleId, items, maxTotal = shownTotal(client, saleId, items) }) => ({
    saleId,
    items,
    maxTotal,
  }));
  const account = (await client.account()) ?? '';
  const name = `floodgate all ${account}`;
  return client.tabs.alone(name, () =>
    reserveEach(client, { account, name }, accepted, options),
  ) as Promise<AllReserved>;
}

async function reserveEach(
  client: Client,
  { account, name }: { account: string; name: string },
  wanted: readonly Wanted[],
  options: BasketOptions,
): Promise<AllReserved> {
  const progress = readSnapshot(client, name);
  const save = (): void => client.storage.setItem(name, JSON.stringify(progress));
  // An earlier call was interrupted while it gave everything back.
  await giveBack(client, progress, save);
  const made: (Accepted & { saleId: string; attempt: string })[] = [];
  // Always in the same order, so that two buyers with the same basket do not take the last units from each other.
  // React Native has no `toSorted`.
  for (const { saleId, items, maxTotal } of [...wanted].sort((a, b) => (a.saleId < b.saleId ? -1 : 1))) {
    const attempt = attemptName(account, saleId, items);
    if (!readAttempt(client, attempt)?.accepted && !progress.own.includes(attempt)) progress.own.push(attempt);
    save();
    const result: Result<Accepted> = await reserve(client, saleId, items, { ...options, maxTotal });
    if (result.ok) {
      made.push({ ...result.value, saleId, attempt });
      continue;
    }
    if (isUncertain(result) || result.mayStillOrder || result.code === 'PRICE_CHANGED') return { ...result, saleId };
    progress.returning = made.filter((one) => progress.own.includes(one.attempt)).map((one) => one.reservationId);
    progress.own = [];
    await giveBack(client, progress, save);
    return { ...result, saleId };
  }
  client.storage.removeItem(name);
  return { ok: true, value: made.map(({ attempt: _, ...accepted }) => accepted) };
}

/** Cancels what is to be given back. What cannot be cancelled now is tried again by the next call, or ends at its `payBy`. */
async function giveBack(client: Client, progress: Progress, save: () => void): Promise<void> {
  for (const id of [...progress.returning]) {
    save();
    const cancelled = await cancel(client, id);
    if (!cancelled.ok && isUncertain(cancelled)) continue;
    progress.returning = progress.returning.filter((one) => one !== id);
  }
  save();
}

function readSnapshot({ storage }: Client, name: string): Progress {
  try {
    const { own, returning } = JSON.parse(storage.getItem(name) ?? '{}') as Partial<Progress>;
    return { own: Array.isArray(own) ? own : [], returning: Array.isArray(returning) ? returning : [] };
  } catch {
    return { own: [], returning: [] }; // Something else wrote there.
  }
}
