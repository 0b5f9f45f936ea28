import { because, fieldError } from '@floodgate/contracts';
import type { Fault } from '../http/input-error.js';

interface Priced {
  price?: { currency?: unknown } | null;
  listPrice?: { currency?: unknown } | null;
}

/** A sale has one currency: all prices must use that of the first item. */
export function oneCurrency(body: { items?: unknown } | null): Fault[] {
  if (!Array.isArray(body?.items)) return [];
  const items = body.items as (Priced | null)[];
  const currency = items.find((item) => typeof item?.price?.currency === 'string')?.price?.currency;
  return items.flatMap((item, index) =>
    (['price', 'listPrice'] as const)
      .filter((field) => typeof item?.[field]?.currency === 'string' && item[field].currency !== currency)
      .map((field) =>
        fieldError(`/items/${index}/${field}/currency`, because('currency-differs', { currency: String(currency) })),
      ),
  );
}
