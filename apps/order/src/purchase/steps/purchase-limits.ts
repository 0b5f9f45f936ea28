import type { ItemQuantity, PersonRule } from '@floodgate/contracts';

/** The most units that one person may have of an item, reserved or paid. Null: no limit. */
export interface ItemLimits {
  perAccount: number | null;
  /** The variants of a product with a limit have the same number. */
  productNo: number | null;
  productLimit: number | null;
}

export interface Limits {
  personRule: PersonRule;
  perSale: number | null;
  ofItem(itemId: string): ItemLimits | undefined;
}

/** The units that a purchase adds to one limit. `counter` names what a person's units are counted under. */
export interface Demand {
  scope: 'sale' | 'product' | 'item';
  counter: string;
  limit: number;
  units: number;
  /** The first item of the purchase that this limit counts. */
  itemId: string;
}

export const saleCounter = '';
export const productCounter = (productNo: number): string => `#${productNo}`;

/** What these items add to each limit that counts them. They have the order in which reserve.lua checks them. */
export function demandsOf(limits: Limits, items: readonly ItemQuantity[]): Demand[] {
  const demands: Demand[] = [];
  for (const { itemId, quantity } of items) {
    const add = (scope: Demand['scope'], counter: string, limit: number): void => {
      const known = demands.find((demand) => demand.counter === counter);
      if (known) known.units += quantity;
      else demands.push({ scope, counter, limit, units: quantity, itemId });
    };
    const item = limits.ofItem(itemId);
    if (limits.perSale !== null) add('sale', saleCounter, limits.perSale);
    if (item?.productLimit) add('product', productCounter(item.productNo!), item.productLimit);
    if (item?.perAccount) add('item', itemId, item.perAccount);
  }
  return demands;
}
