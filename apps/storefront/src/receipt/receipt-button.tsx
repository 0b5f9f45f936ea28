import { getReceipt, refusalText, type Client, type Order, type Refusal, type Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { useWords } from '../texts/words.js';
import { showReceipt } from './receipt-dialog.js';
import { useReceiptTexts } from './receipt-texts.js';

interface Props {
  orderId: string;
  order: Pick<Order, 'state'> & { lines?: readonly Partial<Schemas['OrderLine']>[] | undefined };
  client: Client;
}

/** Opens the receipt of an order that was paid. */
export function ReceiptButton({ orderId, order, client }: Props): JSX.Element | null {
  const t = useReceiptTexts();
  const { language } = useWords();
  const [receipt, setReceipt] = useState<Schemas['Receipt'] | null>(null);
  const [refusal, setRefusal] = useState<Refusal | null>(null);
  useEffect(
    () => (receipt ? showReceipt({ receipt }, language, () => setReceipt(null)) : undefined),
    [receipt, language],
  );
  const open = async (): Promise<void> => {
    const response = await getReceipt(client, orderId);
    setReceipt(response.ok ? response.value : null);
    setRefusal(response.ok ? null : response);
  };
  if (!wasPaid(order)) return null;
  return (
    <>
      <button class="receipt" onClick={() => void open()}>
        {t.show}
      </button>
      {refusal && (
        <p class="fault" role="alert">
          {refusalText(refusal, language)}
        </p>
      )}
    </>
  );
}

/** Money that came too late is refunded too. But only in an order that was paid, all units have left or are dropped at its end. */
const wasPaid = ({ state, lines }: Props['order']): boolean =>
  state !== 'RELEASED' || !!lines?.every(({ ordered, out = 0, dropped = 0 }) => out + dropped === ordered);
