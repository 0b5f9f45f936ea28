import type { ParcelStep } from '@floodgate/contracts';

/** A parcel as it is stored. `before` is the row before the last step, and `{}` if there was none. */
export interface Parcel {
  state: 'packed' | 'shipped' | 'delivered';
  carrier: string | null;
  trackingNumber: string | null;
  packedAt: string | null;
  shippedAt: string | null;
  deliveredAt: string | null;
  /** When the buyer is told of the last step. Null: never, or already done. */
  tellAt: string | null;
  before: Parcel | Record<string, never> | null;
}

/** The parcels of an order, by number. The first one has the number 1. */
export type Parcels = ReadonlyMap<number, Parcel>;

export interface ParcelRequest {
  step: ParcelStep;
  carrier?: string | null | undefined;
  trackingNumber?: string | null | undefined;
  /** The number of the parcel in its order. Without it, `meantBy` finds the parcel. */
  parcel?: number | null | undefined;
  /** An unknown tracking number is not a correction: it belongs to a further parcel. */
  isFurther?: boolean | undefined;
}
