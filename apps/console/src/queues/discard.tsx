import type { Result } from '@floodgate/client';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Confirm } from '../parts/confirm.js';
import { Input } from '../parts/field.js';
import { useLanguage } from '../parts/values.js';
import { useSectionTexts } from '../sections/sections-texts.js';
import { effectText, holdsOrders } from './message-effects.js';
import { useQueueTexts } from './queues-texts.js';

interface Props {
  queue: string;
  letters: number;
  orders: number;
  onDiscard: (reason: string) => Promise<Result<unknown>>;
}

/** Asks why messages are discarded. */
export function Discard({ queue, letters, orders, onDiscard }: Props): JSX.Element {
  const t = useQueueTexts();
  const language = useLanguage();
  const [reason, setReason] = useState('');
  return (
    <Confirm title={t.discardTitle(letters)} action={t.discardAction} isDangerous onConfirm={() => onDiscard(reason)}>
      <p>
        <b>{effectText(queue, 'discard', language)}</b>
      </p>
      <p>
        {orders > 0 && (holdsOrders(queue) ? t.ordersOnHold(orders) : t.ordersStay(orders))} {t.isFinal}
      </p>
      <Input label={useSectionTexts().reason} value={reason} required maxLength={500} onText={setReason} />
    </Confirm>
  );
}
