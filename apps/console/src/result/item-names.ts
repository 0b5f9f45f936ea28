import type { Schemas } from '@floodgate/client';

export type Names = ReadonlyMap<string, { name: string; skuId: string }>;

/** The items by id. A variant's name has the options, such as its size, that its title lacks. */
export const namesOf = (items: readonly Schemas['SaleItem'][]): Names =>
  new Map(
    items.map(({ id, title, skuId, options = [] }) => {
      const words = new Set(title.split(/[\s,/()·-]+/));
      const lacking = options.filter(({ value }) => !words.has(value) && !(value.length > 3 && title.includes(value)));
      const name = lacking.length > 0 ? `${title} (${lacking.map(({ value }) => value).join(', ')})` : title;
      return [id, { name, skuId }];
    }),
  );
