import { because, fieldError, unitsOfWaves, type Cause, type SaleItemView } from '@floodgate/contracts';
import type { InputError, SaleInput, StoredInput } from './draft/sale-input-schema.js';

type WaveView = NonNullable<SaleItemView['waves']>[number];

/**
 * The least time between two waves, and between the last one and the closing. Buyers of a sold-out sale look at the
 * stock every few seconds, and each wave should reach them before the next one.
 */
const apartMs = 10_000;

/** A time that moves together with the opening. */
export const movedTime = (time: string, byMs: number): string => new Date(Date.parse(time) + byMs).toISOString();

/** The items, with waves that have moved together with the opening. */
export function moveWaves(items: SaleInput['items'], byMs: number): SaleInput['items'] {
  const moved = ({ at, units }: WaveView): WaveView => ({ at: movedTime(at, byMs), units });
  return items.map((item) => (item.waves ? { ...item, waves: item.waves.map(moved) } : item));
}

/**
 * Checks the waves of all items, and that each item has a quota.
 * @param stored the sale before this change. After its approval, staff may have changed a quota, which then is no longer the
 * sum of the waves
 */
export function waveErrors({ items = [], opensAt, closesAt }: Partial<SaleInput>, stored?: StoredInput): InputError[] {
  const before = new Map(stored?.items.map((item) => [item.skuId, item]));
  return items.flatMap((item, index) => {
    const path = `/items/${index}`;
    if (!item.waves?.length) return item.quota === undefined ? [fieldError(`${path}/quota`, 'quota-needed')] : [];
    const sum = unitsOfWaves(item.waves);
    const known = before.get(item.skuId);
    const isStored = known !== undefined && known.quota === item.quota && unitsText(known) === unitsText(item);
    const isWrong = item.quota !== undefined && item.quota !== sum && !isStored && !stored?.hasFixedUnits;
    return [
      ...(isWrong
        ? [fieldError(`${path}/quota`, because('waves-sum-differs', { quota: item.quota!, skuId: item.skuId, sum }))]
        : []),
      ...item.waves.flatMap(({ at }, wave) => {
        const error = timeError(
          { wave: wave + 1, skuId: item.skuId, atMs: Date.parse(at) },
          { opensAt, closesAt },
          item.waves?.[wave - 1]?.at,
        );
        return error ? [fieldError(`${path}/waves/${wave}/at`, error)] : [];
      }),
    ];
  });
}

const unitsText = ({ waves }: SaleInput['items'][number]): string => String(waves?.map(({ units }) => units));

function timeError(
  { wave, skuId, atMs }: { wave: number; skuId: string; atMs: number },
  { opensAt, closesAt }: Partial<SaleInput>,
  before?: string,
): Cause | null {
  const seconds = apartMs / 1_000;
  if (opensAt && atMs < Date.parse(opensAt)) return because('wave-before-opening', { wave, skuId, opensAt });
  if (closesAt && atMs > Date.parse(closesAt) - apartMs)
    return because('wave-too-late', { wave, skuId, seconds, closesAt });
  return before && atMs < Date.parse(before) + apartMs
    ? because('waves-too-close', { wave, skuId, seconds, before })
    : null;
}
