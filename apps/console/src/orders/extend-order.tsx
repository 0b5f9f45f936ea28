import { orderNumber } from '@floodgate/client';
import { textsOf } from '@floodgate/pages';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { may } from '../frame/may.js';
import type { Me } from '../frame/page.js';
import { Confirm } from '../parts/confirm.js';
import { Input } from '../parts/field.js';
import { isoOf, localTime } from '../parts/local-time.js';
import { timeText, useLanguage } from '../parts/values.js';
import type { Order } from './order.js';

const minuteMs = 60_000;
const dayMs = 86_400_000;

const useTexts = textsOf({
  en: {
    action: 'Extend deadline',
    title: (number: string) => `Give order ${number} more time?`,
    hint: (time: string) =>
      `This order is due by ${time}. Its items stay reserved until the new deadline, and the buyer is notified. You can’t shorten it again.`,
    payBy: 'New deadline',
    reason: 'Note for the audit log (optional)',
    done: 'Deadline extended',
  },
  'zh-CN': {
    action: '延长付款时间',
    title: (number) => `延长订单 ${number} 的付款时间？`,
    hint: (time) => `此订单需在 ${time} 前付款。延长后，商品将保留至新的截止时间，并通知买家。延长后不能再缩短。`,
    payBy: '新的截止时间',
    reason: '审计日志备注（选填）',
    done: '付款时间已延长',
  },
});

/** Gives the buyer of an unpaid order more time, by default another day. */
export function ExtendOrder({ order, me }: { order: Order; me: Me }): JSX.Element | null {
  const t = useTexts();
  const language = useLanguage();
  const [chosen, setChosen] = useState<string | null>(null);
  const [reason, setReason] = useState('');
  const { id, state, payBy, atPickup, sale } = order;
  if (state !== 'ORDERED' || !payBy || atPickup || !may(me, 'extendOrder', sale)) return null;
  const nextMinuteMs = Math.ceil(Date.parse(payBy) / minuteMs) * minuteMs;
  const local = (ms: number): string => localTime(new Date(ms).toISOString());
  const until = chosen ?? local(nextMinuteMs + dayMs);
  const body = () => ({ payBy: isoOf(until), ...(reason.trim() && { reason: reason.trim() }) });
  return (
    <Confirm
      title={t.title(orderNumber(id))}
      action={t.action}
      onConfirm={(run) => run('extendOrder', { path: { id }, body: body() })}
      done={t.done}
    >
      <p>{t.hint(timeText(payBy, language))}</p>
      <Input
        label={t.payBy}
        type="datetime-local"
        required
        min={local(nextMinuteMs)}
        value={until}
        onText={setChosen}
      />
      <Input label={t.reason} maxLength={500} value={reason} onText={setReason} />
    </Confirm>
  );
}
