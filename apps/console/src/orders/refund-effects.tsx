import { textsOf } from '@floodgate/pages';
import type { JSX } from 'preact';
import type { Order } from './order.js';
import { refundedUnits, type RefundChoice, type UnitStanding } from './refund-plan.js';

const useEffectTexts = textsOf<Record<UnitStanding, string>>({
  en: {
    'to-ship': 'won’t be shipped',
    'to-collect': 'won’t be handed over',
    delivered: 'already shipped or picked up, so arrange any return with the buyer',
    unused: 'can no longer be redeemed',
    redeemed: 'already redeemed',
    dropped: 'already removed from the order',
  },
  'zh-CN': {
    'to-ship': '不再发货',
    'to-collect': '不再交付',
    delivered: '已寄出或已取走，如需退货请与买家联系',
    unused: '将无法兑换',
    redeemed: '已兑换',
    dropped: '已从订单中移除',
  },
});

/** What the refund means for each of the chosen units. */
export function RefundEffects({ order, choice }: { order: Order; choice: RefundChoice }): JSX.Element {
  const t = useEffectTexts();
  return (
    <ul class="refund-effects">
      {refundedUnits(order, choice).map(({ title, quantity, standing }, at) => (
        <li key={at} data-standing={standing}>
          {quantity} × <bdi>{title}</bdi> · {t[standing]}
        </li>
      ))}
    </ul>
  );
}
