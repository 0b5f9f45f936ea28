import type { ProductDemand } from './demand.js';
import type { Scenario } from './scenario-file.js';

/** An item of the sale. `weight` is its demand in the data. `price` is in minor units. */
export interface OfferedItem {
  sku: string;
  title: string;
  price: number;
  quota: number;
  perAccount: number;
  weight: number;
  /** Only for a size of a product. `title` is then the product's. */
  variant?: { size: string; picture: string };
}

type Rule<Name> = Extract<Scenario['stock'], { rule: Name }>;

/** Makes the items of the sale by the scenario's rule. */
export function offerItems(rule: Scenario['stock'], products: readonly ProductDemand[]): OfferedItem[] {
  switch (rule.rule) {
    case 'share-of-demand':
      return products.map((product) => shareOfDemand(rule, product));
    case 'spread-units':
      return spreadUnits(rule, products);
    case 'most-wanted':
      return mostWanted(rule, products);
    case 'sizes':
      return sizes(rule);
  }
}

function shareOfDemand(rule: Rule<'share-of-demand'>, product: ProductDemand): OfferedItem {
  // The largest order must fit into the quota; otherwise every such order would be refused.
  const quota = Math.min(
    product.demand,
    Math.max(product.largestLine, Math.ceil(roundOff(rule.share * product.demand))),
  );
  const perAccount = Math.min(product.largestCustomer, rule.perAccountMax);
  return { sku: product.sku, title: product.title, price: product.price, quota, perAccount, weight: product.demand };
}

function spreadUnits(rule: Rule<'spread-units'>, products: readonly ProductDemand[]): OfferedItem[] {
  const byDemand = products.toSorted((a, b) => b.demand - a.demand || (a.sku < b.sku ? -1 : 1));
  if (rule.units < rule.items) throw new Error('every item needs a unit');
  const items = Array.from({ length: rule.items }, (_, index) => {
    const product = byDemand[index % byDemand.length]!;
    const variant = Math.floor(index / byDemand.length);
    const sku = variant === 0 ? product.sku : `${product.sku}-v${variant + 1}`;
    const title = variant === 0 ? product.title : `${product.title} (variant ${variant + 1})`;
    return {
      sku,
      title,
      price: product.price,
      quota: 1,
      perAccount: rule.perAccount,
      weight: product.demand / (variant + 1),
    };
  });
  distribute(rule.units - rule.items, items, rule.popularityPower);
  return items;
}

function mostWanted(rule: Rule<'most-wanted'>, products: readonly ProductDemand[]): OfferedItem[] {
  return products
    .toSorted((a, b) => b.demand - a.demand || (a.sku < b.sku ? -1 : 1))
    .slice(0, rule.items)
    .map((product) => ({
      sku: product.sku,
      title: product.title,
      price: product.price,
      quota: rule.unitsEach,
      perAccount: rule.perAccount,
      weight: product.demand,
    }));
}

function sizes({ product: title, picture, price, unitsBySize }: Rule<'sizes'>): OfferedItem[] {
  return Object.entries(unitsBySize).map(([size, quota], at) => ({
    sku: `SIZE-${at + 1}`,
    title,
    variant: { size, picture },
    price,
    quota,
    perAccount: 1,
    weight: quota,
  }));
}

/** Adds `units` to the quotas in proportion to weight^power. Left-over units go to the largest remainders. */
function distribute(units: number, items: OfferedItem[], power: number): void {
  const weights = items.map((item) => item.weight ** power);
  const sum = weights.reduce((all, weight) => all + weight, 0);
  const shares = weights.map((weight, index) => ({ index, exact: (units * weight) / sum }));
  for (const share of shares) items[share.index]!.quota += Math.floor(share.exact);
  const left = units - shares.reduce((all, share) => all + Math.floor(share.exact), 0);
  const byRemainder = shares.toSorted((a, b) => (b.exact % 1) - (a.exact % 1) || a.index - b.index);
  for (const share of byRemainder.slice(0, left)) items[share.index]!.quota += 1;
}

/** 0.6 × 5 is 3.0000000000000004 in floating point, and would be rounded up to 4. */
const roundOff = (value: number): number => Math.round(value * 1e6) / 1e6;
