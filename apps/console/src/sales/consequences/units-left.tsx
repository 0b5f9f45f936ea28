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
