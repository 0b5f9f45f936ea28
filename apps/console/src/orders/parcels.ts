import type { Refusal, Schemas } from '@floodgate/client';
import type { BodyOf, QueryOf } from '@floodgate/contracts/api';
import { readJson, tabStorage, writeJson } from '@floodgate/pages';
import { logins } from '../frame/login.js';
import type { Action } from '../parts/action.js';
import { Shared } from '../parts/shared.js';

export type ParcelStep = NonNullable<QueryOf<'moveParcels'>['step']>;
export type ParcelRow = NonNullable<Schemas['ParcelsMoved']['rows']>[number];
export type ParcelInput = BodyOf<'moveParcels'>['parcels'][number];

/** A step that can still be undone. */
export interface Done {
  step: Exclude<ParcelStep, 'undo'>;
  parcels: ParcelInput[];
  atMs: number;
}

/** Until then, buyers are not told, and the step can be undone. */
export const undoMs = 5 * 60_000;
const storedAs = 'floodgate console parcels';
/** The most parcels in one request. */
const atOnce = 1_000;

/** The last step. It survives a reload. */
export const lastDone = new Shared<Done | null>(stored());
lastDone.subscribe((done) => writeJson(tabStorage, storedAs, done));
// A logout clears the tab's storage.
logins.subscribe(() => (lastDone.value = stored()));

function stored(): Done | null {
  const done = readJson<Done>(tabStorage, storedAs);
  return done && Date.now() - done.atMs < undoMs ? done : null;
}

/** Remembers what can be undone: the parcels that have really made the step. */
export function noteDone(step: ParcelStep, rows: readonly ParcelRow[], atMs = Date.now()): void {
  if (step === 'undo') return;
  const parcels = rows
    .filter(({ result }) => result === 'moved')
    .map(({ orderId, trackingNumber }) => ({ orderId, ...(trackingNumber ? { trackingNumber } : {}) }));
  if (parcels.length > 0) lastDone.value = { step, parcels, atMs };
}

/**
 * Moves the parcels of many orders one step on, and holds back orders without an address. Returns the result of each
 * order, also if a later request gets no answer.
 */
export async function moveParcels(
  run: Action['run'],
  step: ParcelStep,
  parcels: readonly ParcelInput[],
  options: Pick<QueryOf<'moveParcels'>, 'despiteHold'> = {},
): Promise<{ rows: ParcelRow[]; failure: Refusal | null }> {
  const rows: ParcelRow[] = [];
  for (let at = 0; at < parcels.length; at += atOnce) {
    const body = { parcels: parcels.slice(at, at + atOnce) };
    const response = await run('moveParcels', { query: { step, rows: true, needsAddress: true, ...options }, body });
    if (!response.ok) return { rows, failure: response };
    rows.push(...(response.value.rows ?? []).map((row) => ({ ...row, line: row.line + at })));
    noteDone(step, rows);
  }
  return { rows, failure: null };
}
