import type { JSX } from 'preact';
import { may } from '../frame/may.js';
import type { Me } from '../frame/page.js';
import { addressOf } from '../frame/place.js';
import type { Sale } from '../sales/terms/form-field.js';
import { useDefaultsTexts } from './defaults-texts.js';

/** Leads to the shop's defaults, filled in from this sale. Nothing changes until the merchant saves them. */
export function DefaultsLink({ sale, me }: { sale: Sale; me: Me }): JSX.Element | null {
  const t = useDefaultsTexts();
  if (!may(me, 'saveSaleDefaults') || sale.merchantId !== me.merchantId) return null;
  return (
    <p>
      <a href={addressOf('shop', ['defaults'], { from: sale.id })}>{t.useAsDefaults}</a>
    </p>
  );
}
