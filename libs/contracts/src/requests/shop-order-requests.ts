import { z } from 'zod';
import { shopOrderNumber } from '../message-parts/message-fields.js';
import type * as View from '../views/views.js';
import { listOf, readsMax } from './fields.js';
import { toOrder } from './row.js';

/** Orders that a shop's server has placed under its own numbers. */
export const shopOrderRequests = {
  /** Returns the orders in the sequence of `wanted`, with null for a number that no order has. */
  'read-shop-orders': toOrder({
    wanted: listOf(z.object({ merchantId: z.string(), orderNumber: shopOrderNumber }), readsMax),
  }).response<{ orders: (View.OrderView | null)[] }>(),
};
