import { shopCheckoutUrl, type Sale } from '@floodgate/client';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { payAfterRecipient } from '../recipient/before-paying.js';
import { useWords } from '../texts/words.js';
import { openProvider } from './open-provider.js';
import { ProviderLink } from './provider-link.js';
import { useProviderTexts } from './provider-texts.js';

/** Stands in for the Pay button if the shop takes the payment. It leads to the shop's checkout, or else says where to pay. */
export function ShopCheckout({ sale, orderId }: { sale: Pick<Sale, 'id' | 'shop'>; orderId: string }): JSX.Element {
  const { t, language } = useWords();
  const { inShop } = useProviderTexts();
  const [blockedUrl, setBlockedUrl] = useState<string | null>(null);
  const url = shopCheckoutUrl(sale, orderId);
  if (!url) return <p class="notice">{inShop}</p>;
  const open = (): void => openProvider(url, language, setBlockedUrl);
  return (
    <>
      <button class="primary pay" onClick={() => payAfterRecipient(orderId, open)}>
        {t.checkout}
      </button>
      {blockedUrl && <ProviderLink url={blockedUrl} />}
    </>
  );
}
