import { orderNumber } from '@floodgate/client';
import type { JSX } from 'preact';
import type { PageProps } from '../frame/page.js';
import { useQuery } from '../parts/use-query.js';
import { ErrorMessage } from '../parts/error-message.js';
import { List } from '../parts/list.js';
import { Facts } from '../parts/facts.js';
import { useProgress } from '../sections/progress.js';
import { Filters } from '../sections/filters.js';
import { useRecordsTexts } from './records-texts.js';

/** Compares a provider's payments with ours. A long comparison continues in the background, and is then read by its id. */
export function Settlements({ place }: PageProps): JSX.Element {
  const t = useRecordsTexts();
  const { provider = '', day } = place.query;
  const begun = useQuery(
    'compareSettlement',
    provider !== '' && { path: { provider }, query: { day: day || undefined } },
  );
  const running = begun.value?.state === 'running' && { path: { provider, id: begun.value.id }, query: { limit: 100 } };
  const later = useProgress('getSettlement', running, 2_000);
  const found = later.value ?? begun.value;
  const error = begun.error ?? later.error;
  return (
    <>
      <Filters
        rows={[
          {
            name: 'provider',
            label: t.provider,
            choices: ['stripe', 'alipay', 'wechat-pay', 'sandbox'],
            required: true,
          },
          { name: 'day', label: t.day, type: 'date' },
        ]}
        place={place}
      />
      <ErrorMessage error={error} onRetry={begun.reload} />
      {found && !error && (
        <>
          <p class={`result ${found.state}`} role="status">
            {t.settlementStates[found.state]} {found.problem}
          </p>
          <Facts
            rows={[
              [t.there, found.payments.there.toLocaleString()],
              [t.here, found.payments.here.toLocaleString()],
              ...Object.entries(found.counts).map(
                ([kind, count]) => [t.kinds[kind as keyof typeof t.kinds] ?? kind, count.toLocaleString()] as const,
              ),
            ]}
          />

          <List
            title={t.differences}
            rows={found.differences}
            empty={null}
            idOf={({ kind, paymentId, orderId }) => `${kind} ${paymentId} ${orderId}`}
            columns={[
              { title: t.kind, show: ({ kind }) => t.kinds[kind] },
              {
                title: t.order,
                show: ({ orderId }) =>
                  orderId && (
                    <span class="order-no" title={orderId}>
                      {orderNumber(orderId)}
                    </span>
                  ),
              },
              { title: t.payment, show: ({ paymentId }) => paymentId },
              { title: t.ours, show: ({ here }) => here },
              { title: t.theirs, show: ({ there }) => there },
            ]}
          />
        </>
      )}
    </>
  );
}
