import { useStoredState } from '@floodgate/pages';
import type { JSX } from 'preact';
import { Dialog } from '../parts/confirm.js';
import { Input } from '../parts/field.js';
import { Form, Submit, type Entered } from '../parts/form.js';
import { useOrdersTexts } from './orders-texts.js';

interface Props {
  title: string;
  /** Only one parcel has a tracking number. */
  withNumber?: boolean;
  warning?: JSX.Element;
  onShip: (parcel: { carrier?: string; trackingNumber?: string }) => void;
  onClose: () => void;
}

/** Asks for the carrier, which stays the same for the next parcels. */
export function ShipDialog({ title, withNumber = false, warning, onShip, onClose }: Props): JSX.Element {
  const t = useOrdersTexts();
  const [carrier, setCarrier] = useStoredState('floodgate console carrier', '');
  const ship = ({ text }: Entered): void => {
    const by = text('carrier').trim();
    const trackingNumber = text('number').trim();
    setCarrier(by);
    onShip({ ...(by && { carrier: by }), ...(trackingNumber && { trackingNumber }) });
    onClose();
  };
  return (
    <Dialog title={title} onClose={onClose}>
      <Form class="consequence" onSend={ship}>
        {warning}
        <p>{t.shipHint}</p>
        {withNumber && <Input label={t.trackingNumber} name="number" maxLength={100} autocomplete="off" />}
        <Input label={t.carrier} name="carrier" defaultValue={carrier} maxLength={100} />
        <Submit action={t.ship} other={[t.close, onClose]} />
      </Form>
    </Dialog>
  );
}
