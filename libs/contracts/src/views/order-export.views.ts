import type { DeliveryState, SoldState } from '../sold-order.js';

/** A file with orders, and how far it is. */
export interface OrderExportView {
  id: string;
  format: 'csv' | 'xlsx';
  /** `FAILED`: `problem` says why. `EXPIRED`: the file was deleted, but later exports can still begin where this one ended. */
  state: 'WAITING' | 'DONE' | 'FAILED' | 'EXPIRED';
  filters: {
    saleId?: string;
    state?: SoldState;
    /** The filter was `state: ORDERED`, which released programs do not know as a value of `state`. */
    waiting?: true;
    delivery?: DeliveryState;
    itemId?: string;
    paidFrom?: string;
    paidUntil?: string;
    recipient?: 'missing';
  };
  /** The earlier export whose orders are left out unless they have changed. */
  since: string | null;
  /** The orders in the file now, and when it is complete. */
  orders: number;
  ordersExpected: number;
  /** Rows below the header. */
  rows: number;
  problem: string | null;
  createdAt: string;
  finishedAt: string | null;
  /** When the file is deleted. */
  expiresAt: string | null;
}
