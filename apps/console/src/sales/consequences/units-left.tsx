import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useFreshQuery } from '../../parts/use-query.js';
import { useConsequenceTexts } from './consequences-texts.js';
import { Counting } from './counting.js';

export const totalOf = ({ items }: Schemas['SaleUnits'], figure: 'planned' | 'sold' | 'held' | 'left'): number =>
  items.reduce((sum, item) => sum + item[figure], 0);

/** The units that remain if the sale stops selling now. */
export function UnitsLeft({ saleId }: { saleId: string }): JSX.Element {
  const t = useConsequenceTexts();
  const { value, ...query } = useFreshQuery('getSaleUnits', { path: { id: saleId } });
  if (!value) return <Counting {...query} />;
  return (
    <p class="units-left">
      <b>{t.left(totalOf(value, 'left'))}</b> {t.taken(totalOf(value, 'sold'), totalOf(value, 'held'))}
    </p>
  );
}

/** The units that an item has left, before and after `delta` are added. */
export function UnitsAfter({ saleId, itemId, delta }: { saleId: string; itemId: string; delta: number }): JSX.Element {
  const t = useConsequenceTexts();
  const { value, ...query } = useFreshQuery('getSaleUnits', { path: { id: saleId } });
  const item = value?.items.find((one) => one.itemId === itemId);
  return item ? <p class="units-left">{t.leftAfter(item.left, item.left + delta)}</p> : <Counting {...query} />;
}
