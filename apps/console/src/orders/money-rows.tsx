import { chargeRows, paymentRows, type MoneyRow } from '@floodgate/client';
import type { ComponentChildren, JSX } from 'preact';
import { useLanguage } from '../parts/values.js';
import type { Order } from './order.js';
import { useOrdersTexts } from './orders-texts.js';

/** The rows between the items of an order and its total. */
export function ChargeRows({ order }: { order: Order }): JSX.Element[] {
  const t = useOrdersTexts();
  // The shipping fee is the only charge that a refund can name.
  const isFeeRefunded = order.refunds.some((refund) => refund.shipping);
  return chargeRows(order, useLanguage()).map((row) => (
    <Row key={row.kind} row={row}>
      {row.kind === 'shipping' && isFeeRefunded && <b class="units">{t.standings.refunded}</b>}
    </Row>
  ));
}

/** The rows below the total, if the buyer has paid another amount. */
export function PaymentRows({ order }: { order: Order }): JSX.Element[] {
  return paymentRows(order, useLanguage()).map((row) => <Row key={row.kind} row={row} />);
}

const Row = ({ row, children }: { row: MoneyRow; children?: ComponentChildren }): JSX.Element => (
  <tr>
    <td />
    <td>
      {row.name} {children}
    </td>
    <td class="number">
      <span class="amount">{row.text}</span>
    </td>
  </tr>
);
