import { formatMoney, type SaleItem } from '@floodgate/client';
import type { JSX } from 'preact';
import { useWords } from '../../texts/words.js';
import { InclTax } from '../incl-tax.js';
import { discountOf } from './products.js';

/** If so few units are left, their number is highlighted. */
const fewUnits = 5;
/** Below this share of the units, the bar changes from green to amber. */
const lowShare = 0.5;

/** The price, the higher list price, and the discount. */
export function Price({ item }: { item: SaleItem }): JSX.Element {
  const { t, language } = useWords();
  const { price, listPrice } = item;
  const discount = discountOf(item);
  return (
    <p class="price">
      <strong>{price.amount === 0 ? t.free : formatMoney(price, language)}</strong>
      {listPrice && listPrice.amount > price.amount && (
        <s aria-label={t.insteadOf(formatMoney(listPrice, language))}>{formatMoney(listPrice, language)}</s>
      )}
      {discount > 0 && <b class="discount">{t.discount(discount)}</b>}
      {price.amount > 0 && <InclTax items={[item]} />}
    </p>
  );
}

/** What is left, as a number and a bar. It has a row in every state, so that the options do not move under the buyer's finger. */
export function Stock({ item }: { item: SaleItem | undefined }): JSX.Element {
  const { t } = useWords();
  const { remaining = 0, quota = 0, unpaid = 0 } = item ?? {};
  const share = remaining / Math.max(1, quota, remaining);
  const isFew = remaining > 0 && remaining <= fewUnits;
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
