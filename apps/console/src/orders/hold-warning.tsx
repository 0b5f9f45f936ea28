import { formatMoney } from '@floodgate/client';
import type { JSX } from 'preact';
import { addressOf } from '../frame/place.js';
import { useLanguage } from '../parts/values.js';
import { holdKindOf, keptAfterReversal } from './chargebacks.js';
import { useHoldTexts } from './hold-texts.js';
import { standingOf, type Order } from './order.js';

/** Says why an order is stuck or on hold, if it is. */
export function HoldWarning({ order, withAdvice }: { order: Order; withAdvice?: boolean }): JSX.Element | null {
  const t = useHoldTexts();
  if (standingOf(order) === 'stuck') return <p class="hold-warning">{t.stuck.warning}</p>;
  if (!order.hold) return null;
  const { warning, advice } = t[holdKindOf(order.hold, order)];
  const reviews = addressOf('orders', ['reviews'], { saleId: order.saleId, order: order.id });
  return (
    <p class="hold-warning">
      {warning} {withAdvice && (order.hold === 'household' ? <a href={reviews}>{advice}</a> : advice)}
    </p>
  );
}

/** Says that the merchant has money for an order that has ended, because the bank reversed its chargeback. */
export function ReversalNotice({ order }: { order: Order }): JSX.Element | null {
  const { reversed } = useHoldTexts();
  const language = useLanguage();
  const kept = keptAfterReversal(order);
  return kept && <p class="notice reversal">{reversed.notice(formatMoney(kept, language))}</p>;
}
