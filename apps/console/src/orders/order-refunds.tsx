import { formatMoney } from '@floodgate/client';
import type { JSX } from 'preact';
import { may } from '../frame/may.js';
import type { Me } from '../frame/page.js';
import { addressOf } from '../frame/place.js';
import { Amount, useLanguage } from '../parts/values.js';
import { chargedBack } from './chargebacks.js';
import { failedRefunds, type Order } from './order.js';
import { useRefundTexts } from './refunds-texts.js';

/** For lists: the price of an order, and what was refunded of it. */
export function OrderAmount({ order }: { order: Order }): JSX.Element {
  const t = useRefundTexts();
  const language = useLanguage();
  const { amount, money } = order;
  const byBank = chargedBack(order);
  const refunded = money.refunded.amount - byBank;
  const text = (minorUnits: number): string => formatMoney({ ...amount, amount: minorUnits }, language);
  return (
    <>
      <Amount value={amount} />
      {refunded > 0 && <small class="refunded-part">{t.ofAmount(text(refunded))}</small>}
      {byBank > 0 && <small class="refunded-part">{t.chargedBackOf(text(byBank))}</small>}
    </>
  );
}

/** The rows below the total of an order that has refunds. */
export function RefundRows({ order }: { order: Order }): JSX.Element | null {
  const t = useRefundTexts();
  const { money } = order;
  // Also a returned surplus has a row, so that the rows add up.
  const returned = money.returned.amount + money.waiting.amount;
  if (returned === 0) return null;
  const byBank = chargedBack(order);
  const deduction = (name: string, amount: number) =>
    amount > 0 ? [[name, { ...money.returned, amount: -amount }] as const] : [];
  const rows = [
    ...deduction(t.refunded, returned - byBank),
    ...deduction(t.chargedBack, byBank),
    [t.kept, money.kept],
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
        <a class="button" href={addressOf('pipeline', [], { show: 'stuck' })}>
          {t.settle}
        </a>
      )}
    </div>
  ));
}
