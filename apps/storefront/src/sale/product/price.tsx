import { formatMoney, type Sale, type SaleItem } from '@floodgate/client';
import type { JSX } from 'preact';
import { useWords } from '../../texts/words.js';
import { discountOf } from './products.js';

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
