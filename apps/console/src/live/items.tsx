import { isRaffle } from '@floodgate/client';
import type { SaleOverview } from '@floodgate/contracts/overview';
import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import { OverviewTable, type Row } from '../overview/overview-table.js';
import { byUrgency, soldOutIn, type LiveItem, type LiveSale } from './live-sale.js';
import { useLiveTexts } from './live-texts.js';

/** Up to this many items keep the merchant's order. */
const unsortedMax = 15;
/** The rows change their places only this often, so that people can read them. */
const sortedForMs = 5_000;

/** Items in the sequence of {@link byUrgency}. A short list keeps the merchant's sequence. */
export function useUrgentItems({ items, atMs }: LiveSale, shortMax: number): LiveItem[] {
  const sorted = useRef<{ atMs: number; ids: string[] }>({ atMs: -Infinity, ids: [] });
  if (items.length <= shortMax) return [...items];
  if (atMs - sorted.current.atMs >= sortedForMs || sorted.current.ids.length !== items.length)
    sorted.current = { atMs, ids: byUrgency(items, atMs) };
  const byId = new Map(items.map((item) => [item.id, item]));
  return sorted.current.ids.flatMap((id) => byId.get(id) ?? []);
}

/** A direct sale's stock comes from the stream, which is fresher. So does everything while the overview is unavailable. */
export function rowsOf(items: readonly LiveItem[], { line }: LiveSale, overview: SaleOverview | null): Row[] {
  const known = new Map((overview?.items ?? line?.items)?.map((item) => [item.itemId, item]));
  return items.map(({ id, title, left, unpaid }) => ({
    itemId: id,
    title,
    ...known.get(id),
    left,
    awaitingPayment: unpaid,
  }));
}

/** The table of a sale that has no queue entries. */
export function Items({ sale, overview }: { sale: LiveSale; overview: SaleOverview | null }): JSX.Element {
  const t = useLiveTexts();
  const items = useUrgentItems(sale, unsortedMax);
  const byId = new Map(items.map((item) => [item.id, item]));
  const show = (id: string) => byId.has(id) && <SoldOutIn item={byId.get(id)!} nowMs={sale.atMs} />;
  const stock = { left: sale.units.left, awaitingPayment: sale.units.unpaid };
  return (
    <OverviewTable
      overview={overview && { ...overview, total: { ...overview.total, ...stock } }}
      rows={rowsOf(items, sale, overview)}
      more={[!isRaffle(sale) && { title: t.soldOutIn, show }]}
    />
  );
}

export function SoldOutIn({ item, nowMs }: { item: LiveItem; nowMs: number }): JSX.Element | null {
  const t = useLiveTexts();
  if (item.left === 0) return <span class="chip">{t.soldOut}</span>;
  const seconds = soldOutIn(item, nowMs);
  return seconds === null ? null : <span class={seconds < 60 ? 'live-soon' : undefined}>{t.about(seconds)}</span>;
}
