import { formatMoney, pay, refusalText, type Client, type Order, type Refusal } from '@floodgate/client';
import type { JSX } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { openProvider, paymentRequest } from '../checkout/open-provider.js';
import { payingLabel, PaymentWait } from '../checkout/payment-wait.js';
import { ProviderLink } from '../checkout/provider-link.js';
import { payAfterRecipient, useHeldPress } from '../recipient/before-paying.js';
import { useWords } from '../texts/words.js';

interface Props {
  order: Order;
  client: Client;
  /** It is not known yet whether the order lacks an address. */
  isWaiting: boolean;
  onChanged: () => void;
}

/** Leads from an order to the payment provider with one press. */
export function PayButton({ order, client, isWaiting, onChanged }: Props): JSX.Element {
  const words = useWords();
  const { t, language } = words;
  const [isBusy, setBusy] = useState(false);
  const [refusal, setRefusal] = useState<Refusal | null>(null);
  const [blockedUrl, setBlockedUrl] = useState<string | null>(null);
  const [waitMs, setWaitMs] = useState<number>();
  const shown = useMemo(() => new AbortController(), []);
  useEffect(() => () => shown.abort(), [shown]);
  // A wait extends the order's deadline.
  useEffect(() => void (waitMs && onChanged()), [!waitMs]);
  useHeldPress(order.id, isWaiting);
  const start = async (): Promise<void> => {
    setBusy(true);
    setRefusal(null);
    const payment = await pay(client, order.id, paymentRequest(order.id, client.url, language), {
      onWait: setWaitMs,
      signal: shown.signal,
    });
    setWaitMs(undefined);
    setBusy(false);
    setRefusal(payment.ok ? null : payment);
    if (payment.ok) openProvider(payment.value.redirectUrl, language, setBlockedUrl);
    else onChanged();
  };
  return (
    <>
      <button
        class="primary pay"
        aria-disabled={isBusy}
        onClick={() => isBusy || payAfterRecipient(order.id, () => void start())}
      >
        {isBusy
          ? payingLabel(waitMs, words)
          : (order.terms ? t.orderAndPay : t.pay)(formatMoney(order.amount, language))}
      </button>
      <PaymentWait waitMs={waitMs} />
      {blockedUrl && <ProviderLink url={blockedUrl} />}
      {refusal && (
        <p class="fault" role="alert">
          {refusalText(refusal, language)}
        </p>
      )}
    </>
  );
}
