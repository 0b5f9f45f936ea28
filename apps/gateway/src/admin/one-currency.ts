import { because, fieldError, type FieldError } from '@floodgate/contracts';

interface Priced {
  price?: { currency?: unknown } | null;
  listPrice?: { currency?: unknown } | null;
}

/** A sale has one currency: all prices must use that of the first item. */
export function oneCurrency(body: { items?: unknown } | null): FieldError[] {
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
