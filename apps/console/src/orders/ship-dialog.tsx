import type { Refusal } from '@floodgate/client';
import { useStoredState } from '@floodgate/pages';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Dialog } from '../parts/confirm.js';
import { Input } from '../parts/field.js';
import { Form, Submit, type Entered } from '../parts/form.js';
import { useOrdersTexts } from './orders-texts.js';

interface Props {
  title: string;
  /** Only one parcel has a tracking number. */
  withNumber?: boolean;
  /** Why the order must not leave. Staff can then only record a parcel that has already left. */
  warning?: JSX.Element | undefined;
  /** Resolves to the failure, if there is one. The dialog then stays open with what was typed. */
  onShip: (parcel: { carrier?: string; trackingNumber?: string }, hasLeft: boolean) => Promise<Refusal | null>;
  onClose: () => void;
}

/** Asks for the carrier, which stays the same for the next parcels. */
export function ShipDialog({ title, withNumber = false, warning, onShip, onClose }: Props): JSX.Element {
  const t = useOrdersTexts();
  const [carrier, setCarrier] = useStoredState('floodgate console carrier', '');
  const [isBusy, setBusy] = useState(false);
  const [error, setError] = useState<Refusal | null>(null);
  const ship = async ({ text }: Entered): Promise<void> => {
    if (isBusy) return;
    const by = text('carrier').trim();
    const trackingNumber = text('number').trim();
    setCarrier(by);
    const parcel = { ...(by && { carrier: by }), ...(trackingNumber && { trackingNumber }) };
    setBusy(true);
    const failure = await onShip(parcel, text('hasLeft') !== '');
    setBusy(false);
    setError(failure);
    if (!failure) onClose();
  };
  return (
    <Dialog title={title} onClose={onClose}>
      <Form class="consequence" onSend={ship}>
        {warning}
        {warning && (
          <label class="order-option">
            <input type="checkbox" name="hasLeft" required /> {t.hasLeft}
          </label>
        )}
        <p>{t.shipHint}</p>
        {withNumber && <Input label={t.trackingNumber} name="number" maxLength={100} autocomplete="off" />}
        <Input label={t.carrier} name="carrier" defaultValue={carrier} maxLength={100} />
        <Submit action={t.ship} other={[t.close, onClose]} isBusy={isBusy} error={error} />
      </Form>
    </Dialog>
  );
}
