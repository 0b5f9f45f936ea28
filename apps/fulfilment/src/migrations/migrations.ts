import { Outbox1770000046000 } from './1770000046000-outbox.migration.js';
import { SoldOrder1770000046100 } from './1770000046100-sold-order.migration.js';
import { Recipient1770000046200 } from './1770000046200-recipient.migration.js';
import { Parcel1770000046300 } from './1770000046300-parcel.migration.js';
import { SeveralParcels1770000046310 } from './1770000046310-several-parcels.migration.js';
import { OrderExport1770000046400 } from './1770000046400-order-export.migration.js';
import { Opening1770000046410 } from './1770000046410-opening.migration.js';
import { Event1770000046500 } from './1770000046500-event.migration.js';
import { Webhook1770000046600 } from './1770000046600-webhook.migration.js';
import { Lines1771000058500 } from './1771000058500-lines.migration.js';
import { ErasedOrder1772000059302 } from './1772000059302-erased-order.migration.js';
import { ShortNumber1772000059400 } from './1772000059400-short-number.migration.js';
import { TrackingKey1772000059410 } from './1772000059410-tracking-key.migration.js';
import { Rehash1772000059420 } from './1772000059420-rehash.migration.js';
import { AddressReminder1773000065700 } from './1773000065700-address-reminder.migration.js';
import { RaffleNews1779000079202 } from './1779000079202-raffle-news.migration.js';

/**
 * In the order in which they run. Each part has its own numbers: `sold-orders` 17700000461xx, `recipient` 462xx, `parcel` 463xx,
 * `export` 464xx, `events` 465xx, `webhooks` 466xx. Never change the SQL of a released migration.
 */
export const migrations = [
  Outbox1770000046000,
  SoldOrder1770000046100,
  Recipient1770000046200,
  Parcel1770000046300,
  SeveralParcels1770000046310,
  OrderExport1770000046400,
  Opening1770000046410,
  Event1770000046500,
  Webhook1770000046600,
  Lines1771000058500,
  ErasedOrder1772000059302,
  ShortNumber1772000059400,
  TrackingKey1772000059410,
  Rehash1772000059420,
  AddressReminder1773000065700,
  RaffleNews1779000079202,
];
