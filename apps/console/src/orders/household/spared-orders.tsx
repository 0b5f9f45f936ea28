import type { Refusal, Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { addressOf } from '../../frame/place.js';
import { useLanguage } from '../../parts/values.js';
import { sparedText } from '../../reasons/spared-order-texts.js';
import { itemsOf, type Order } from '../order.js';
import { useHouseholdTexts } from './household-texts.js';

type Spared = Schemas['SparedOrder'];

/** A settlement that would refund nothing is refused, with the order that stands in its way. */
export const sparedIn = (refusal: Refusal | null): Spared[] =>
  refusal?.reason === 'nothing-to-settle' && refusal.params ? [refusal.params as Spared] : [];

/** The orders that a settlement leaves alone, why, and the way to each. */
export function SparedOrders({ spared, orders }: { spared: readonly Spared[]; orders: readonly Order[] }): JSX.Element {
  const t = useHouseholdTexts();
  const language = useLanguage();
  const redeemedIn = (orderId: string): string[] =>
    orders
      .filter(({ id }) => id === orderId)
      .flatMap(itemsOf)
      .flatMap(({ kind, out, title }) => (kind === 'voucher' && out > 0 ? title : []));
  return (
    <>
      {spared.map((order) => (
        <div key={order.orderId} class="notice warn spared">
          <p>{sparedText(order)[language === 'en' ? 0 : 1]}</p>
          {redeemedIn(order.orderId).map((title) => (
            <p key={title}>{t.redeemed(title)}</p>
          ))}
          <a href={addressOf('orders', [order.orderId])}>{t.openOrder}</a>
        </div>
      ))}
    </>
  );
}
