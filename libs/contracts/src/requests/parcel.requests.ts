import { z } from 'zod';
import type * as View from '../views.js';
import { actor, listOf, rid } from './fields.js';
import { toFulfilment, toOrder } from './row.js';

/** The most orders in one request about parcels. */
export const parcelsMax = 200;

/** What staff do with a parcel. `undo` takes the last step back. */
export const parcelSteps = ['packed', 'shipped', 'delivered', 'undo'] as const;
export type ParcelStep = (typeof parcelSteps)[number];

export const parcelRequests = {
  /**
   * The goods of these orders are on their way, or they are not after all. `refused`: the orders whose money goes back, with the state; null:
   * there is no such order.
   */
  'note-shipments': toOrder({ rids: listOf(rid, parcelsMax), isShipped: z.boolean() }).answer<{
    refused: { rid: string; state: string | null }[];
  }>(),
  /**
   * Does one step for several parcels, and returns the results in the same sequence. A refused parcel does not keep the others.
   * `isPreview`: changes nothing. `parcel`: its number in the order. `isFurther`: an unknown tracking number belongs to another parcel.
   */
  'move-parcels': toFulfilment({
    actor,
    step: z.enum(parcelSteps),
    isPreview: z.boolean().optional(),
    parcels: listOf(
      z.object({
        rid,
        parcel: z.int().min(1).nullish(),
        carrier: z.string().nullish(),
        trackingNumber: z.string().nullish(),
        isFurther: z.boolean().optional(),
      }),
      parcelsMax,
    ),
  }).outcome<{ results: View.MovedParcelView[] }>(),
  /** For the buyers of these orders. The gateway has checked who asks. */
  'get-parcels': toFulfilment({ rids: listOf(rid, parcelsMax) }).answer<{
    parcels: Record<string, View.ParcelView[]>;
  }>(),
};
