import { formatMoney, type Sale, type SaleItem } from '@floodgate/client';
import type { JSX } from 'preact';
import { useWords } from '../../texts/words.js';
import { discountOf } from './products.js';

/** If so few units are left, their number is highlighted. */
const fewUnits = 5;
/** Below this share of the units, the bar changes from green to amber. */
const lowShare = 0.5;
/** The bar of a few units is at most a quarter full, however few there were at first. */
const fewUnitsScale = 4 * fewUnits;

interface Props {
  item: SaleItem;
  sale: Sale;
  /** Whether other variants cost more. */
  isLowest: boolean;
}

/** The price, the discount, the higher list price with what the shop calls it, and what the price includes. */
export function Price({ item, sale: { shop, shipping }, isLowest }: Props): JSX.Element {
  const { t, language } = useWords();
  const { price, listPrice, taxRate } = item;
  const discount = discountOf(item);
  const amount = price.amount === 0 ? t.free : formatMoney(price, language);
  const labels: Partial<Record<string, string>> = t.listPrices;
  const hasFee =
    item.kind === 'goods' && !!shipping?.fee.amount && price.amount < (shipping.freeFrom?.amount ?? Infinity);
  const notes = [price.amount > 0 && taxRate && t.inclTax, hasFee && t.plusShipping].filter(Boolean);
  return (
    <>
      <p class="price">
        <strong>{isLowest ? t.fromPrice(amount) : amount}</strong>
        {discount > 0 && <b class="discount">{t.discount(discount)}</b>}
        {listPrice && listPrice.amount > price.amount && (
          <span>
            {labels[shop?.listPriceLabel ?? ''] ?? labels['list-price']} <s>{formatMoney(listPrice, language)}</s>
          </span>
        )}
      </p>
      {notes[0] && <small class="tax">{notes.join(' · ')}</small>}
    </>
  );
}

/** What is left, as a number and a bar. It has a row in every state, so that the options do not move under the buyer's finger. */
export function Stock({ item }: { item: SaleItem | undefined }): JSX.Element {
  const { t } = useWords();
  const { remaining = 0, quota = 0, unpaid = 0 } = item ?? {};
  const isFew = remaining > 0 && remaining <= fewUnits;
  const share = remaining / Math.max(isFew ? fewUnitsScale : 1, quota, remaining);
  function text(): string {
    if (!item) return t.unavailable;
    if (remaining === 0) return unpaid > 0 ? t.unpaid(unpaid) : t.soldOut;
    return isFew ? t.fewLeft(remaining) : t.left(remaining);
  }
  return (
    <p class={`stock ${isFew ? 'few' : share < lowShare ? 'low' : ''}`}>
      <span class="bar" aria-hidden="true">
        <span style={{ width: `${Math.ceil(100 * share)}%` }} />
      </span>
      {text()}
    </p>
  );
}
