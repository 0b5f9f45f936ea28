export type * from './views/activity.views.js';
export type * from './views/api-key.views.js';
export type * from './views/channel.views.js';
export type * from './views/event.views.js';
export type * from './views/live.views.js';
export type * from './views/operator.views.js';
export type * from './views/order-document.views.js';
export type * from './views/order-export.views.js';
export type * from './views/order.views.js';
export type * from './views/parcel.views.js';
export type * from './views/partner.views.js';
export type * from './views/payment.views.js';
export type * from './views/queue.views.js';
export type * from './views/recipient.views.js';
export type * from './views/record.views.js';
export type * from './views/rehearsal.views.js';
export type * from './views/sale.views.js';
export type * from './views/waiting-line.views.js';
export type * from './views/webhook.views.js';
export type * from './views/wish.views.js';
export * from './views/settlement.views.js';

/** The bodies of HTTP answers. Times are RFC 3339 with milliseconds, money is in minor units. */
export interface Money {
  amount: number;
  currency: string;
}

export interface Page<T> {
  items: T[];
  nextCursor: string | null;
}
