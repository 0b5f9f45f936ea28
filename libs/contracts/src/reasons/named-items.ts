import { moneyText } from '../money/money.js';
import type { Money } from '../views/views.js';

/** An item that a check names. Rows count from 1, as in a spreadsheet. */
export interface NamedItem {
  skuId: string;
  row: number;
}

/** `count` items have an error. A sale may have thousands, so `items` has only the first ones. */
export type NamedItems<Figures = unknown> = { count: number; items: (NamedItem & Figures)[] };

/** An item with fewer codes, or less stock, than units. */
export type Shortage = { has: number; needs: number };
/** What an order of one unit costs, and the names of the charges in it. */
export type Cost = { cost: Money; charges: string[] };
/** The amounts that a payment provider accepts. */
export type AmountRange = { provider: string; min: Money; max: Money; step: Money };

export const sampleItems = <Figures extends object>(figures: Figures): NamedItems<Figures> => ({
  count: 1,
  items: [{ skuId: 'GIFT-10', row: 2, ...figures }],
});

/** Such as `GIFT-10 (row 2: 5 of 20), …`. */
export function itemList<Figures>({ count, items }: NamedItems<Figures>, figures?: (item: Figures) => string): string {
  const shown = items.map((item) => `${item.skuId} (row ${item.row}${figures ? `: ${figures(item)}` : ''})`);
  return `${shown.join(', ')}${count > items.length ? ', …' : ''}`;
}

export const itemSentence = <Figures>(
  named: NamedItems<Figures>,
  error: string,
  figures?: (item: Figures) => string,
): string => `${named.count} ${named.count === 1 ? 'item' : 'items'} ${error}: ${itemList(named, figures)}.`;

export const costText = ({ cost, charges }: Cost): string =>
  charges.length === 0 ? moneyText(cost) : `${moneyText(cost)} with ${charges.join(' and ')}`;

/** For example ` (stripe: 0.30 GBP to 999999.99 GBP)`. */
export function rangesText(ranges: readonly AmountRange[]): string {
  const texts = ranges.map(
    ({ provider, min, max, step }) =>
      `${provider}: ${moneyText(min)} to ${moneyText(max)}${step.amount === 1 ? '' : `, in steps of ${moneyText(step)}`}`,
  );
  return texts.length === 0 ? '' : ` (${texts.join('; ')})`;
}
