// The bodies of HTTP answers, as the services make them. A view is a schema of the OpenAPI document, and adds only what the document
// leaves open so that later releases may change it. Times are RFC 3339 with milliseconds, money is in minor units.
import type { Schema } from './views/schema.js';

export * from './views/live-views.js';
export * from './views/money-views.js';
export * from './views/operator-views.js';
export * from './views/order-views.js';
export * from './views/payment-views.js';
export * from './views/reconciliation-views.js';
export * from './views/record-views.js';
export * from './views/sale-views.js';
export * from './views/shop-system-views.js';
export * from './views/staff-views.js';
export type { Schema };

export type Money = Schema<'Money'>;

export interface Page<T> {
  items: T[];
  nextCursor: string | null;
}
