import type { Schema } from './schema.js';

/**
 * The orders of a sale. Each reservation that Postgres has decided counts as `reserved`. Of these, `ordered` could be paid, and each is now
 * `open`, `paid` or `released`. `amount`: the price of the paid orders, in minor units.
 */
export interface OrderCounts {
  reserved: number;
  ordered: number;
  open: number;
  paid: number;
  released: number;
  amount: number;
}

/**
 * Whether a sale sells, waits for something, stands still although it should sell, or is over; then the reason. `null`: it sells as it
 * should.
 */
export type SaleCondition =
  | { is: 'selling'; why: null | 'late-orders' | 'crowded' | 'quiet' }
  | { is: 'waiting'; why: 'opening' | 'paused' | 'line-stopped' | 'sold-out' }
  | { is: 'still'; why: 'not-armed' | 'switched-off' | 'no-news' | 'redis' | 'postgres' | 'line' | 'refused' }
  | { is: 'over'; why: 'ended' | 'withdrawn' | 'sold-out' };

/**
 * A running sale at one time, as the gateway knows it. Only the first event of a stream has all items, later ones those
 * that have changed.
 */
export interface LiveSaleView extends Schema<'LiveSale'> {
  condition: SaleCondition;
}

export type SaleSecond = Schema<'SaleSecond'>;
/** `unpaid`: units of orders that are not paid yet, and may come back. */
export type LiveItemView = Schema<'LiveItem'>;
/** All waiting lines, with the pace that they share. */
export type SaleQueuesView = Schema<'Lines'>;
export type QueueStatusView = Schema<'LineStatus'>;
export type QueueStatusState = QueueStatusView['state'];
