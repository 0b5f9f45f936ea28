import { formatCount } from '@floodgate/client';
import type { JSX } from 'preact';
import { useQuery } from '../parts/use-query.js';
import { useFrameTexts } from './frame-texts.js';
import { addressOf } from './place.js';

/** While a sale is open: its name and what is left, as a link to its workspace. */
export function OpenSale(): JSX.Element | null {
  const t = useFrameTexts();
  const query = { brief: true, state: 'OPEN', limit: 20 } as const;
  const { value: open } = useQuery('listAdminSales', { query }, { everyMs: 30_000 });
  const sale = open?.items[0];
  const { value: stock } = useQuery('getSaleStock', sale && { path: { saleId: sale.id } }, { everyMs: 10_000 });
  if (!sale) return null;
  const left = stock?.items.reduce((sum, { remaining }) => sum + remaining, 0);
  return (
    <a class="open-now" href={addressOf('sales', [sale.id])}>
      <b dir="auto">{sale.title}</b>
      <span>{left === undefined ? t.isOpen : t.left(formatCount(left))}</span>
      {open.items.length > 1 && <span>{t.others(open.items.length - 1)}</span>}
    </a>
  );
}
