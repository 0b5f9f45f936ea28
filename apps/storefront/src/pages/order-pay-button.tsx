import { formatMoney, pay, refusalText, type Client, type Order, type Refusal } from '@floodgate/client';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { openProvider, paymentRequest } from '../checkout/open-provider.js';
import { ProviderLink } from '../checkout/provider-link.js';
import { payAfterRecipient, useHeldPress } from '../recipient/before-paying.js';
import { useWords } from '../texts/words.js';

interface Props {
  order: Order;
  client: Client;
  /** It is not known yet whether the order lacks an address. */
  isWaiting: boolean;
  onRefused: () => void;
}

/** Leads from an order to the payment provider with one press. */
export function PayButton({ order, client, isWaiting, onRefused }: Props): JSX.Element {
  const { t, language } = useWords();
  const [isBusy, setBusy] = useState(false);
  const [refusal, setRefusal] = useState<Refusal | null>(null);
  const [blockedUrl, setBlockedUrl] = useState<string | null>(null);
  useHeldPress(order.id, isWaiting);
  const start = async (): Promise<void> => {
    setBusy(true);
    const payment = await pay(client, order.id, paymentRequest(order.id, client.url, language));
    setBusy(false);
    setRefusal(payment.ok ? null : payment);
    if (payment.ok) openProvider(payment.value.redirectUrl, language, setBlockedUrl);
    else onRefused();
  };
  return (
    <>
      <button
        class="primary pay"
        aria-disabled={isBusy}
        onClick={() => isBusy || payAfterRecipient(order.id, () => void start())}
      >
        {isBusy ? t.paying : (order.terms ? t.orderAndPay : t.pay)(formatMoney(order.amount, language))}
      </button>
      {blockedUrl && <ProviderLink url={blockedUrl} />}
      {refusal && (
        <p class="fault" role="alert">
          {refusalText(refusal, language)}
        </p>
      )}
    </>
  );
}
