import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { may } from '../frame/may.js';
import type { Me } from '../frame/page.js';
import { Confirm } from '../parts/confirm.js';
import { Time, useLanguage } from '../parts/values.js';
import { openWithdrawals, type Order } from './order.js';
import { SettleDialog } from './settle-dialog.js';
import { unitsText } from './timeline-texts.js';
import { useBuyerWithdrawalTexts } from './buyer-withdrawal-texts.js';

/** The buyer's withdrawals from an order, and what staff can do about the open ones. */
export function BuyerWithdrawals({ order, me }: { order: Order; me: Me }): JSX.Element {
  const t = useBuyerWithdrawalTexts();
  const language = useLanguage();
  const [settling, setSettling] = useState<number | null>(null);
  return (
    <>
      {order.buyerWithdrawals?.map(({ number, state, items, reason, declaredAt, refundedItems }) => (
        <div key={number} class={`notice buyer-withdrawal ${state === 'open' ? 'is-open' : ''}`} role="note">
          <b>{t.titles[state]}</b>
          <p>
            <span dir="auto">{unitsText(order, items, language)}</span> · <Time iso={declaredAt} />
          </p>
          {reason !== null && <p dir="auto">{t.reason(reason)}</p>}
          {state === 'open' && refundedItems && (
            <p dir="auto">{t.refundedBefore(unitsText(order, refundedItems, language))}</p>
          )}
          {state === 'open' && <p>{t.next}</p>}
          {state === 'open' && may(me, 'settleBuyerWithdrawal', order.sale) && (
            <div class="row">
              <button class="primary" onClick={() => setSettling(number)}>
                {t.settle}
              </button>
              <Confirm
                title={t.answerTitle}
                action={t.answer}
                onConfirm={(run) => run('answerBuyerWithdrawal', { path: { id: order.id }, body: { number } })}
                done={t.answered}
              >
                <p>{t.answerHint}</p>
              </Confirm>
            </div>
          )}
        </div>
      ))}
      {settling !== null && <SettleDialog order={order} number={settling} onClose={() => setSettling(null)} />}
    </>
  );
}

/** For people who pack or ship an order whose buyer has withdrawn. */
export function BuyerWithdrawalWarning({ order }: { order: Order }): JSX.Element | null {
  const t = useBuyerWithdrawalTexts();
  const language = useLanguage();
  const items = openWithdrawals(order).flatMap((one) => one.items);
  if (items.length === 0) return null;
  return <p class="withdrawal-warning">{t.doNotShip(unitsText(order, items, language))}</p>;
}
