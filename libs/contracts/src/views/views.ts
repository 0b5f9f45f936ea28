// The bodies of HTTP answers, as the services make them. A view is a schema of the OpenAPI document, and adds only what the document
// leaves open so that later releases may change it. Times are RFC 3339 with milliseconds, money is in minor units.
import type { Schema } from './schema.js';

export * from './live-views.js';
export * from './money-views.js';
export * from './operator-views.js';
export * from './order-views.js';
export * from './payment-views.js';
export * from './reconciliation-views.js';
export * from './record-views.js';
export * from './sale-views.js';
export * from './shop-system-views.js';
export * from './staff-views.js';
export type { Schema };

export type Money = Schema<'Money'>;

export interface Page<T> {
  items: T[];
  nextCursor: string | null;
}
