import { orderNumber } from '@floodgate/client';
import type { JSX } from 'preact';
import { usePickupTexts } from './pickup-texts.js';
import { QrCode } from './qr-code.js';

/** What the buyer shows when collecting an order: its id as a QR code, and its number. */
export function PickupCard({ orderId }: { orderId: string }): JSX.Element {
  const t = usePickupTexts();
  return (
    <div class="to-show">
      <p>{t.show}</p>
      <QrCode text={orderId} label={t.code} />
      <code>{orderNumber(orderId)}</code>
    </div>
  );
}
