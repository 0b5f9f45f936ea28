import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { addressOf } from '../frame/place.js';
import { OrderMails } from '../mails/mail-list.js';
import { HoldWarning } from '../orders/hold-warning.js';
import { CancelOrder } from '../orders/order-panel.js';
import type { Order } from '../orders/order.js';
import '../orders/orders.css';
import { RefundDialog } from '../orders/refund-dialog.js';
import { StandingChip } from '../orders/standing.js';
import { itemsText } from '../orders/timeline-texts.js';
import { Timeline } from '../orders/timeline.js';
import { ErrorMessage } from '../parts/error-message.js';
import { useQuery } from '../parts/use-query.js';
import { Time, useLanguage } from '../parts/values.js';
import { letterOnOrder, type Reader } from './reply/letters.js';
import type { NeedsRecipient } from './reply/order-reply.js';
import { ReplyBox } from './reply/reply-box.js';
import { useSupportTexts } from './support-texts.js';

interface Props {
  id: string;
  reader: Reader;
  isFirst: boolean;
  hasKey: boolean;
}

/** One order, with what can be done and what to answer. The newest is open. */
export function OrderCard({ id, reader, isFirst, hasKey }: Props): JSX.Element {
  const t = useSupportTexts();
  const language = useLanguage();
  const [isOpen, setOpen] = useState(isFirst);
  const [isRefunding, setRefunding] = useState(false);
  const { value: order, error, reload } = useQuery('getStaffOrder', { path: { id } });
  const needsRecipient = useNeedsRecipient(order);
  const isPaid = order !== null && order.paidAt !== null && order.state !== 'RELEASED' && !order.refunding;
  return (
    <section class="card case">
      <ErrorMessage error={error} onRetry={reload} />
      {order && (
        <>
          <div class="head">
            <h3>
              <button class="link" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
                <span dir="auto">{itemsText(order, language)}</span>
              </button>
            </h3>
            <StandingChip order={order} />
          </div>
          <p>
            <span dir="auto">{order.sale.title}</span> · <Time iso={order.reservedAt} />
          </p>
          {isOpen && <HoldWarning order={order} />}
          {isOpen && (
            <div class="told">
              <div>
                <Timeline order={order} />
                <div class="row">
                  {isPaid && order.money.left.amount > 0 && (
                    <button onClick={() => setRefunding(true)}>{t.refund}</button>
                  )}
                  {order.state === 'ORDERED' && !order.closing && <CancelOrder order={order} />}
                  <a class="button" href={addressOf('orders', [id])}>
                    {t.open}
                  </a>
                </div>
              </div>
              {needsRecipient !== 'loading' && (
                <ReplyBox
                  write={(chosen) => letterOnOrder(order, { ...reader, language: chosen }, needsRecipient)}
                  reader={reader}
                  hasKey={hasKey}
                />
              )}
            </div>
          )}
          {isOpen && <OrderMails id={id} heading="h4" maySend />}
          {isRefunding && <RefundDialog order={order} onClose={() => setRefunding(false)} />}
        </>
      )}
    </section>
  );
}

/** Only the list of the sale's orders knows whether a paid order waits for its recipient. */
function useNeedsRecipient(order: Order | null): NeedsRecipient | 'loading' {
  const mayLack = (order?.state === 'PAID' || order?.state === 'FULFILLED') && order.recipient === null;
  const query = mayLack && ({ saleId: order.saleId, recipient: 'missing', search: order.id } as const);
  const { value, error } = useQuery('listSoldOrders', query && { query });
  if (!mayLack) return false;
  if (error) return null;
  return value ? value.items.length > 0 : 'loading';
}
