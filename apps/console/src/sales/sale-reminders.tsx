import { formatCount } from '@floodgate/client';
import { textsOf } from '@floodgate/pages';
import type { JSX } from 'preact';
import { useQuery } from '../parts/use-query.js';
import { Facts, type FactRow } from '../parts/facts.js';
import { ErrorMessage } from '../parts/error-message.js';

const useTexts = textsOf({
  en: {
    title: 'Reminders',
    hint: 'Buyers who signed up for a reminder, by email or from your shop.',
    waiting: 'To be sent',
    sent: 'Sent',
    dropped: 'Not sent (too late or sale cancelled)',
    failed: 'Undeliverable',
    stopped: 'Unsubscribed',
  },
  'zh-CN': {
    title: '开售提醒',
    hint: '订阅了开售提醒的买家，通过邮件或由店铺自行通知。',
    waiting: '待发送',
    sent: '已发送',
    dropped: '未发送（已过时或活动已取消）',
    failed: '无法送达',
    stopped: '已退订',
  },
});

const everyMs = 30_000;

/** How many buyers wait for a reminder, and what became of the others. */
export function SaleReminders({ saleId, isUpcoming }: { saleId: string; isUpcoming: boolean }): JSX.Element | null {
  const t = useTexts();
  const input = { path: { id: saleId } };
  const { value: counts, error, reload } = useQuery('getSaleReminders', input, isUpcoming ? { everyMs } : {});
  if (!counts) return isUpcoming ? <ErrorMessage error={error} onRetry={reload} /> : null;
  const rows = (['waiting', 'sent', 'dropped', 'failed', 'stopped'] as const)
    .filter((name) => counts[name] > 0 || (name === 'waiting' && isUpcoming && counts.available))
    .map((name): FactRow => [t[name], formatCount(counts[name])]);
  if (rows.length === 0) return null;
  return (
    <section class="card sale-part">
      <h2>{t.title}</h2>
      <p class="terms">{t.hint}</p>
      <Facts rows={rows} />
    </section>
  );
}
