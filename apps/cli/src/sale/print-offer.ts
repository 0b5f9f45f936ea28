import { moneyText, type SaleView } from '@floodgate/contracts';
import type { Call } from '../command/command.js';
import { plainText } from '../output/plain-text.js';
import { table } from '../output/table.js';
import { leftoversLinesOf } from './leftovers-text.js';

/** Shows an approver what is about to become public. */
export async function printOffer({ gateway, screen }: Pick<Call, 'gateway' | 'screen'>, sale: SaleView): Promise<void> {
  const { id, version, title, opensAt, closesAt, items } = sale;
  const rows = table(
    [
      { head: 'sku', cell: (item) => item.skuId },
      { head: 'title', cell: (item) => item.title, widthMax: 40 },
      { head: 'price', cell: (item) => moneyText(item.price) },
      { head: 'quota', cell: (item) => item.quota },
    ],
    items,
  );
  const heading = `${id}, version ${version}: ${plainText(title)}, from ${opensAt} until ${closesAt}`;
  screen.print(`${[heading, ...rows, ...(await leftoversLinesOf(gateway, sale))].join('\n')}\n`);
}
