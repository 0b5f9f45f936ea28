import { because, type Cause } from '@floodgate/contracts';
import { requestsIn } from './parcel-cell.js';
import type { Parcel, Parcels, ParcelRequest } from './parcel.js';

interface ParcelError {
  error: Cause;
}
/** The parcel after the step (null: none), `unchanged`, or why the step is impossible. */
export type Moved = { parcel: Parcel | null } | 'unchanged' | ParcelError;

/** Until then, the step can be undone. Then the buyer is told. */
export const undoMs = 5 * 60_000;

/** The most parcels of an order. */
const parcelNumberMax = 20;

const ranks = { packed: 1, shipped: 2, delivered: 3 } as const;
const nothing: Parcel = {
  state: 'packed',
  carrier: null,
  trackingNumber: null,
  packedAt: null,
  shippedAt: null,
  deliveredAt: null,
  tellAt: null,
  before: null,
};

/** Does the step with all parcels that a row names, or with none. */
export function moveAll(
  parcels: Parcels,
  row: ParcelRequest,
  nowMs: number,
): { parcels: Parcels } | 'unchanged' | ParcelError {
  let next = parcels;
  for (const request of requestsIn(parcels, row)) {
    const moved = moveMeant(next, request, nowMs);
    if (moved === 'unchanged') continue;
    if ('error' in moved) return moved;
    next = moved.parcels;
  }
  return next === parcels ? 'unchanged' : { parcels: next };
}

/** The parcels that are further than before, as their numbers and their new states. */
export const advanced = (before: Parcels, after: Parcels): [number, Parcel['state']][] =>
  [...after].flatMap(([number, { state }]): [number, Parcel['state']][] => {
    const earlier = before.get(number);
    return !earlier || ranks[earlier.state] < ranks[state] ? [[number, state]] : [];
  });

/** The number of the first parcel that was in the house before, and is not afterwards. */
export const firstLeaving = (before: Parcels, after: Parcels): number | undefined =>
  advanced(before, after).find(
    ([number, state]) => state !== 'packed' && (before.get(number)?.state ?? 'packed') === 'packed',
  )?.[0];

/** The events of a change: one for each parcel that is packed or shipped, and one when the last has arrived. */
export function eventsOf(before: Parcels, after: Parcels): string[] {
  const states = advanced(before, after).map(([, state]) => state);
  const types = states.filter((state) => state !== 'delivered').map((state) => `order.${state}`);
  if (states.includes('delivered') && isDelivered(after)) types.push('order.delivered');
  return types.length > 0 ? types : ['order.changed'];
}

/** Does the step with the parcels that are meant. One that cannot make it does not keep the others. */
function moveMeant(
  parcels: Parcels,
  request: ParcelRequest,
  nowMs: number,
): { parcels: Parcels } | 'unchanged' | ParcelError {
  const meant = meantBy(parcels, request);
  if ('error' in meant) return meant;
  const next = new Map(parcels);
  const errors: ParcelError[] = [];
  let isMoved = false;
  for (const number of meant) {
    const moved = move(parcels.get(number) ?? null, request, nowMs);
    if (moved === 'unchanged') continue;
    if ('error' in moved) {
      errors.push(moved);
      continue;
    }
    isMoved = true;
    if (moved.parcel) next.set(number, moved.parcel);
    else next.delete(number);
  }
  return isMoved ? { parcels: next } : (errors[0] ?? 'unchanged');
}

/** The numbers of the parcels that are meant. The number after the last one is a new parcel. */
function meantBy(
  parcels: Parcels,
  { parcel, trackingNumber, isFurther = false }: ParcelRequest,
): number[] | ParcelError {
  const numbers = [...parcels.keys()].sort((a, b) => a - b);
  const next = (numbers.at(-1) ?? 0) + 1;
  const add = (): number[] | ParcelError =>
    next > parcelNumberMax ? { error: because('too-many-parcels', { max: parcelNumberMax }) } : [next];
  if (parcel) {
    if (parcel === next) return add();
    return parcel < next ? [parcel] : { error: because('parcel-number-skipped', { next, parcel }) };
  }
  if (numbers.length === 0) return [1];
  if (!trackingNumber) return numbers;
  const known = numbers.find((one) => parcels.get(one)!.trackingNumber === trackingNumber);
  if (known !== undefined) return [known];
  const unnamed = numbers.find((one) => parcels.get(one)!.trackingNumber === null);
  if (unnamed !== undefined && (!isFurther || parcels.get(unnamed)!.state === 'packed')) return [unnamed];
  if (isFurther) return add();
  return numbers.length === 1 ? numbers : { error: because('parcel-ambiguous', { count: numbers.length }) };
}

export const isShipped = (parcels: Parcels): boolean => [...parcels.values()].some(({ state }) => state !== 'packed');
export const isDelivered = (parcels: Parcels): boolean =>
  parcels.size > 0 && [...parcels.values()].every(({ state }) => state === 'delivered');

export function move(now: Parcel | null, { step, carrier, trackingNumber }: ParcelRequest, nowMs: number): Moved {
  if (step === 'undo') return undo(now, nowMs);
  const at = new Date(nowMs).toISOString();
  const next = {
    carrier: carrier ?? now?.carrier ?? null,
    trackingNumber: trackingNumber ?? now?.trackingNumber ?? null,
  };
  if (now && ranks[now.state] >= ranks[step]) {
    const isSame = next.carrier === now.carrier && next.trackingNumber === now.trackingNumber;
    if (isSame && (now.state === step || step === 'shipped')) return 'unchanged';
    // A wrong number can be corrected, and the buyer is told the new one.
    if (now.state !== step || step === 'packed')
      return { error: because('parcel-moved-already', { state: now.state }) };
  }
  const { before: _before, ...previous } = now ?? nothing;
  return {
    parcel: {
      ...previous,
      ...next,
      state: step,
      [`${step}At`]: previous[`${step}At`] ?? at,
      tellAt: step === 'packed' ? null : new Date(nowMs + undoMs).toISOString(),
      before: now ? { ...previous, before: null } : {},
    },
  };
}

function undo(now: Parcel | null, nowMs: number): Moved {
  if (!now) return { error: 'nothing-to-undo' };
  if (now.state !== 'packed' && (now.tellAt === null || Date.parse(now.tellAt) <= nowMs))
    return { error: because('undo-too-late', { state: now.state }) };
  return { parcel: now.before && 'state' in now.before ? (now.before as Parcel) : null };
}
