import { isShownPicture, type SaleWarning } from '@floodgate/contracts';
import { named } from './preflight/item-names.js';
import type { Sale } from './sale.js';

/** Names the items whose `imageUrl` no browser shows. Released programs may send them, so they are not refused. */
export function pictureWarnings(sale: Sale): SaleWarning[] {
  const hidden = sale.items.filter(({ imageUrl }) => imageUrl !== null && !isShownPicture(imageUrl));
  const detail = named(sale, hidden, 'with a picture that buyers will not see: its address must begin with https://');
  return detail === null ? [] : [{ check: 'pictures', detail }];
}
