import type { DeliveryState } from '../sold-order.js';

/** A parcel of an order. Times are null until the step is done. */
export interface ParcelView {
  /** Counts the parcels of the order, from 1. */
  number: number;
  state: Exclude<DeliveryState, 'open'>;
  carrier: string | null;
  /** The number by which the carrier finds the parcel. */
  trackingNumber: string | null;
  packedAt: string | null;
  shippedAt: string | null;
  deliveredAt: string | null;
}

/** What became of one parcel in a request. `unchanged`: it was there already. */
export type MovedParcelView =
  | { result: 'moved' | 'unchanged'; warning?: string }
  | { result: 'refused'; message: string };
