import { formatMoney } from '@floodgate/client';
import type { JSX } from 'preact';
import { may } from '../frame/may.js';
import type { Me } from '../frame/page.js';
import { addressOf } from '../frame/place.js';
import { Amount, useLanguage } from '../parts/values.js';
import { failedRefunds, type Order } from './order.js';
import { useRefundTexts } from './refunds-texts.js';

/** For lists: the price of an order, and what was refunded of it. */
export function OrderAmount({ order: { amount, money } }: { order: Order }): JSX.Element {
  const t = useRefundTexts();
  const language = useLanguage();
  return (
    <>
      <Amount value={amount} />
      {money.refunded.amount > 0 && (
        <small class="refunded-part">{t.ofAmount(formatMoney(money.refunded, language))}</small>
      )}
    </>
  );
}

/** The rows below the total of an order that has refunds. */
export function RefundRows({ order: { money } }: { order: Order }): JSX.Element | null {
  const t = useRefundTexts();
  // Also a returned surplus has a row, so that the rows add up.
  const returned = money.returned.amount + money.waiting.amount;
  if (returned === 0) return null;
  const rows = [
    [t.refunded, { ...money.returned, amount: -returned }],
    [t.kept, money.left],
  ] as const;
  return (
    <>
      {rows.map(([name, value]) => (
        <tr key={name}>
          <td />
          <td>{name}</td>
          <td class="number">
            <Amount value={value} />
          </td>
        </tr>
      ))}
    </>
  );
}

export function FailedRefunds({ order, me }: { order: Order; me: Me }): JSX.Element[] {
  const t = useRefundTexts();
  const language = useLanguage();
  return failedRefunds(order).map(({ id, amount }) => (
    <div key={id} class="notice fault failed-refund">
      <p>{t.failedHint(formatMoney(amount, language))}</p>
      {may(me, 'settleRefund') && (
        <a class="button" href={addressOf('queues')}>
          {t.settle}
        </a>
      )}
    </div>
  ));
}
