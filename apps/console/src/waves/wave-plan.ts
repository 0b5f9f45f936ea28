import type { Schemas } from '@floodgate/client';
import { isoOf, localTime } from '../parts/local-time.js';
import { countIn } from '../parts/typed.js';

type Sale = Pick<Schemas['Sale'], 'opensAt' | 'closesAt' | 'items'>;
type Item = Schemas['SaleItem'];

/** A wave as people type it. The last one gets the rest, so the waves always have all units. */
export interface WaveRow {
  at: string;
  share: string;
}

export interface WavePlan {
  /** Null: all products, and shares are percentages. Otherwise they are units. */
  skuId: string | null;
  /** Empty: everything is released at the opening. */
  rows: readonly WaveRow[];
}

export interface RowErrors {
  at: 'missing' | 'early' | 'late' | 'close' | null;
  share: 'no-number' | 'too-many' | null;
}

export const wavesMax = 100;
/** The API's least distance between two waves, and from the last one to the closing. */
const apartMs = 10_000;

const itemOf = ({ items }: Sale, skuId: string | null): Item | undefined => items.find((item) => item.skuId === skuId);
/** What the shares add up to. */
export const totalOf = (sale: Sale, skuId: string | null): number => itemOf(sale, skuId)?.quota ?? 100;
const sumOf = (rows: readonly WaveRow[]): number =>
  rows.reduce((sum, { share }) => sum + (countIn(share, Infinity) ?? 0), 0);
export const restOf = (sale: Sale, { skuId, rows }: WavePlan): number =>
  totalOf(sale, skuId) - sumOf(rows.slice(0, -1));

/** The field has no milliseconds, so it cannot name every opening exactly. */
const timeOf = ({ opensAt }: Sale, local: string): string => (local === localTime(opensAt) ? opensAt : isoOf(local));

/** The present waves, or two halves as a suggestion. For all products, the largest one with waves is the model. */
export function planOf(sale: Sale, skuId: string | null): WavePlan {
  const model = itemOf(sale, skuId) ?? sale.items.filter(({ waves }) => waves).sort((a, b) => b.quota - a.quota)[0];
  const total = totalOf(sale, skuId);
  const shareOf = (units: number): string => String(Math.max(1, Math.round((units * total) / (model?.quota || 1))));
  if (model?.waves)
    return { skuId, rows: model.waves.map(({ at, units }) => ({ at: localTime(at), share: shareOf(units) })) };
  const first = { skuId, rows: [{ at: localTime(sale.opensAt), share: '' }] };
  return total > 1 ? withWave(sale, first) : first;
}

/** Adds a wave half-way to the closing, with half of the rest. */
export function withWave(sale: Sale, plan: WavePlan): WavePlan {
  const last = plan.rows.at(-1);
  if (!last) return { ...plan, rows: [{ at: localTime(sale.opensAt), share: '' }] };
  const middleMs = (Date.parse(last.at || sale.opensAt) + Date.parse(sale.closesAt)) / 2;
  const at = localTime(new Date(middleMs - (middleMs % 60_000)).toISOString());
  const share = String(Math.max(1, Math.ceil(restOf(sale, plan) / 2)));
  return { ...plan, rows: [...plan.rows.slice(0, -1), { ...last, share }, { at, share: '' }] };
}

export function planErrors(sale: Sale, { skuId, rows }: WavePlan): RowErrors[] {
  const times = rows.map(({ at }) => (Number.isNaN(Date.parse(at)) ? NaN : Date.parse(timeOf(sale, at))));
  const timeError = (atMs: number, beforeMs = NaN): RowErrors['at'] => {
    if (Number.isNaN(atMs)) return 'missing';
    if (atMs < Date.parse(sale.opensAt)) return 'early';
    if (atMs > Date.parse(sale.closesAt) - apartMs) return 'late';
    return atMs < beforeMs + apartMs ? 'close' : null;
  };
  const shareError = (share: string, index: number): RowErrors['share'] => {
    if (index === rows.length - 1) return null;
    if (countIn(share, Infinity) === null) return 'no-number';
    return sumOf(rows.slice(0, index + 1)) >= totalOf(sale, skuId) ? 'too-many' : null;
  };
  return rows.map(({ share }, index) => ({
    at: timeError(times[index]!, times[index - 1]),
    share: shareError(share, index),
  }));
}

/** All items of the sale, for the API. Earlier waves get the odd units. @param plan has no errors */
export function itemsWith(sale: Sale, { skuId, rows }: WavePlan): Schemas['SaleItemInput'][] {
  const total = totalOf(sale, skuId);
  return sale.items.map(({ id: _id, stockVersion: _version, ...item }) => {
    if (skuId !== null && item.skuId !== skuId) return item;
    const released = (count: number): number =>
      count === rows.length ? item.quota : Math.ceil((item.quota * sumOf(rows.slice(0, count))) / total);
    const waves = rows
      .map(({ at }, index) => ({ at: timeOf(sale, at), units: released(index + 1) - released(index) }))
      .filter(({ units }) => units > 0);
    return { ...item, waves: waves.some(({ at }) => at !== sale.opensAt) ? waves : null };
  });
}

export interface Release {
  at: string;
  units: number;
  titles: string[];
}

/** When the units of all products are released. */
export function releasesOf({ opensAt, items }: Sale): Release[] {
  const releases = new Map<number, Release>();
  for (const { title, quota, waves = [{ at: opensAt, units: quota }] } of items)
    for (const { at, units } of waves) {
      const release = releases.get(Date.parse(at)) ?? { at, units: 0, titles: [] };
      release.units += units;
      release.titles.push(title);
      releases.set(Date.parse(at), release);
    }
  return [...releases].sort(([a], [b]) => a - b).map(([, release]) => release);
}
