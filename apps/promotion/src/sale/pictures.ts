import { because, isShownPicture, type SaleWarning } from '@floodgate/contracts';
import { warningOf } from './preflight/check-rows.js';
import { named } from './preflight/item-names.js';
import type { Sale } from './sale.js';

/** Names the items whose `imageUrl` no browser shows. Released programs may send them, so they are not refused. */
export function pictureWarnings(sale: Sale): SaleWarning[] {
  const hidden = sale.items.filter(({ imageUrl }) => imageUrl !== null && !isShownPicture(imageUrl));
  const items = named(sale, hidden);
  return items ? [warningOf('pictures', because('pictures-hidden', items))] : [];
}
