import { moneyText, type ActivityView, type SaleView } from '@floodgate/contracts';
import type { Call } from '../command/command.js';
import { table } from '../output/table.js';

/** As {@link leftoversLines}, for one sale. */
export async function leftoversLinesOf(gateway: Call['gateway'], sale: SaleView): Promise<string[]> {
  if (!sale.leftoversFrom || !sale.activityId) return [];
  const { sessions } = await gateway.call('getActivity', { path: { id: sale.activityId } });
  return leftoversLines(sessions.filter(({ saleId }) => saleId === sale.id));
}

/** The leftovers that these sessions can get, with both prices. Empty if they take none. */
export function leftoversLines(sessions: ActivityView['sessions']): string[] {
  const rows = sessions.flatMap(({ saleId, leftovers }) => leftovers?.items.map((item) => ({ saleId, ...item })) ?? []);
  if (rows.length === 0) return [];
  const lines = table(
    [
      { head: 'session', cell: (row) => row.saleId },
      { head: 'sku', cell: (row) => row.skuId },
      { head: 'leftovers up to', cell: (row) => row.unitsMax },
      { head: 'earlier price', cell: (row) => moneyText(row.earlierPrice) },
      { head: 'sold at', cell: (row) => moneyText(row.price) },
    ],
    rows,
  );
  return ['', ...lines];
}
