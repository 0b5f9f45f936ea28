import type { JSX } from 'preact';
import { chargedBack, hasEndedInChargeback, holdKindOf, keptAfterReversal } from './chargebacks.js';
import { failedRefunds, openWithdrawals, standingOf, type Order } from './order.js';
import { useHoldTexts } from './hold-texts.js';
import { useOrdersTexts } from './orders-texts.js';
import { useRefundTexts } from './refunds-texts.js';
import { useBuyerWithdrawalTexts } from './buyer-withdrawal-texts.js';

/** The state of an order as a coloured word. A hold takes its place. */
export function StandingChip({ order }: { order: Order }): JSX.Element {
  const t = useOrdersTexts();
  const holds = useHoldTexts();
  if (order.hold) return <span class="chip bad">{holds[holdKindOf(order.hold, order)].name}</span>;
  if (keptAfterReversal(order)) return <span class="chip released">{holds.reversed.name}</span>;
  if (hasEndedInChargeback(order) && chargedBack(order) > 0)
    return <span class="chip refunded">{holds.lost.name}</span>;
  const standing = standingOf(order);
  const hasExpired = standing === 'released' && order.reason === 'payment-timeout';
  return <span class={`chip ${standing}`}>{t.standings[hasExpired ? 'expired' : standing]}</span>;
}

/** For lists: the state, and a warning if the buyer has withdrawn or a refund has failed. */
export function StandingChips({ order }: { order: Order }): JSX.Element {
  const { failed } = useRefundTexts();
  const { withdrew } = useBuyerWithdrawalTexts();
  return (
    <span class="standings">
      <StandingChip order={order} />
      {openWithdrawals(order).length > 0 && <span class="chip withdrew">{withdrew}</span>}
      {failedRefunds(order).length > 0 && <span class="chip bad">{failed}</span>}
    </span>
  );
}
