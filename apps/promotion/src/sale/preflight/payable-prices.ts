import {
  because,
  chargeName,
  chargesOf,
  priceOf,
  type AmountRange,
  type Cost,
  type ProviderAmounts,
  type Why,
} from '@floodgate/contracts';
import type { Sale, SaleItem } from '../sale.js';
import { named } from './item-names.js';

/** The amounts that each payment provider accepts in the sale's currency. Null while the order service does not answer. */
type Amounts = readonly ProviderAmounts[] | null;

/** What an order of one unit costs, in minor units. */
const priceOfOne = (sale: Sale, { kind, price }: SaleItem) =>
  priceOf(sale, [{ kind, price: price.amount, quantity: 1 }]);
const costOf = (sale: Sale, item: SaleItem): number => priceOfOne(sale, item).amount;

/** Whether the provider accepts an order of the item. One that costs nothing needs no payment. */
function takes({ min, max, step }: ProviderAmounts, sale: Sale, item: SaleItem): boolean {
  const cost = costOf(sale, item);
  return cost === 0 || (cost >= min && cost <= max && cost % step === 0 && item.price.amount % step === 0);
}

function costFigures(sale: Sale, item: SaleItem): Cost {
  const price = priceOfOne(sale, item);
  const names = chargesOf(price).flatMap(({ kind, amount }) => (amount > 0 ? [chargeName(kind)] : []));
  return { cost: { ...item.price, amount: price.amount }, charges: names };
}

/** At a pickup or in its own checkout, the shop takes the money itself. */
export const isPaidOnline = ({ collectByMs, payment }: Sale): boolean => collectByMs === null && payment !== 'shop';

/** Names the items whose price no provider accepts. Null if there are none. */
export function unpayable(sale: Sale, amounts: Amounts): Why | null {
  if (amounts === null || !isPaidOnline(sale)) return null;
  const refused = sale.items.filter(
    (item) => costOf(sale, item) > 0 && !amounts.some((range) => takes(range, sale, item)),
  );
  const items = named(sale, refused, (item) => costFigures(sale, item));
  return items && because('prices-unpayable', { ...items, ranges: amounts.map((range) => rangeOf(range, sale)) });
}

/** Names the items whose price only some providers accept. Null if there are none. */
export function partlyPayable(sale: Sale, amounts: Amounts): Why | null {
  const providers = (isPaidOnline(sale) ? (amounts ?? []) : []).flatMap((range) => {
    const refused = sale.items.filter((item) => !takes(range, sale, item));
    const items = named(sale, refused, (item) => costFigures(sale, item));
    return items ? [{ ...items, range: rangeOf(range, sale) }] : [];
  });
  return providers.length > 0 ? because('prices-partly-payable', { providers }) : null;
}

function rangeOf({ provider, min, max, step }: ProviderAmounts, { items }: Sale): AmountRange {
  const money = (amount: number) => ({ amount, currency: items[0]!.price.currency });
  return { provider, min: money(min), max: money(max), step: money(step) };
}
