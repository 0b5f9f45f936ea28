import { orderNumber, type Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { AreaPlace } from '../frame/place.js';
import { Confirm } from '../parts/confirm.js';
import { Input, Select } from '../parts/field.js';
import { Time } from '../parts/values.js';
import { ListSection } from '../sections/list-section.js';
import { useSectionTexts } from '../sections/sections-texts.js';
import { useQueueTexts } from './queues-texts.js';

type Stuck = Schemas['StuckSaga'];

/** Orders that wait for money or units. Those that wait for a decision about their message are in the list of messages. */
export function StuckOrders({ place }: { place: AreaPlace }): JSX.Element {
  const t = useQueueTexts();
  return (
    <ListSection
      title={t.stuck}
      operation="listSagas"
      query={{ limit: 100 }}
      place={place}
      everyMs={10_000}
      keep={({ kind }) => kind !== 'parked'}
      empty={t.noStuck}
      idOf={({ orderId, paymentId, refundId }) => `${orderId} ${refundId ?? paymentId ?? ''}`}
      columns={[
        {
          title: t.order,
          show: ({ orderId }) => (
            <span class="order-no" title={orderId}>
              {orderNumber(orderId)}
            </span>
          ),
        },
        { title: t.waits, show: ({ kind }) => t.kinds[kind] },
        { title: t.since, show: ({ since }) => <Time iso={since} /> },
        { title: t.attempts, show: ({ attempts }) => attempts, isNumber: true },
        { title: t.lastError, show: ({ lastError }) => lastError && <span class="quoted">{lastError}</span> },
        {
          title: t.next,
          show: (order) =>
            order.nextAttemptAt ? <Time iso={order.nextAttemptAt} withSeconds /> : <SettleRefund order={order} />,
        },
      ]}
    />
  );
}

const ways = ['provider', 'staff'] as const;

/** The platform does not repeat a refund that the buyer's bank sent back. Staff decide how the buyer gets the money. */
function SettleRefund({ order }: { order: Stuck }): JSX.Element | null {
  const t = useQueueTexts();
  const { reason: reasonLabel } = useSectionTexts();
  const [by, setBy] = useState<(typeof ways)[number]>('provider');
  const [reason, setReason] = useState('');
  const id = order.refundId ?? order.paymentId;
  if (order.kind !== 'refunding' || !id) return null;
  return (
    <Confirm
      title={t.settleTitle}
      action={t.settle}
      onConfirm={(run) => run('settleRefund', { path: { id }, body: { by, reason } })}
    >
      <p>{t.settleEffect}</p>
      <Select label={t.settleBy} options={ways.map((way) => [way, t.settleWays[way]])} value={by} onChoose={setBy} />
      <Input label={reasonLabel} value={reason} required maxLength={1_000} onText={setReason} />
    </Confirm>
  );
}
