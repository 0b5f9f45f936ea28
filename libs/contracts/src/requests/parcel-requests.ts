import { z } from 'zod';
import type * as View from '../views/views.js';
import { actor, listOf, rid } from './fields.js';
import { toFulfilment, toOrder } from './row.js';

/** The most orders in one request about parcels. */
export const parcelsMax = 200;

/** What staff do with a parcel. `undo` takes the last step back. */
export const parcelSteps = ['packed', 'shipped', 'delivered', 'undo'] as const;
export type ParcelStep = (typeof parcelSteps)[number];

export const parcelRequests = {
  /**
   * A parcel of each of these orders leaves, or none of their parcels is on its way after all. Repeated, it changes nothing. `parcels`: the
   * number of the parcel that leaves, by order; absent: 1. `refused`: the orders of which no parcel may leave, with the order's state, or
   * WITHDRAWN, HANDED_OVER or NOTHING_OWED; null: there is no such order. With `respectsWithdrawals`, also BUYER_WITHDREW.
   */
  'note-shipments': toOrder({
    rids: listOf(rid, parcelsMax),
    isShipped: z.boolean(),
    parcels: z.record(z.string(), z.int().min(1)).optional(),
    respectsWithdrawals: z.boolean().optional(),
  }).response<{
    refused: { rid: string; state: string | null }[];
  }>(),
  /**
   * Does one step for several parcels, and returns the results in the same sequence. A refused parcel does not keep the others.
   * `isPreview`: changes nothing. `parcel`: its number in the order. `isFurther`: an unknown tracking number belongs to another parcel.
   * `needsAddress`: refuses orders whose address is missing, instead of warning about them. `needsNumber`: no parcel leaves without a
   * tracking number. Orders that are on hold or whose buyers have withdrawn are refused, unless `despiteHold` is set.
   * `despiteWithdrawal` lifts only the refusal for a withdrawal.
   */
  'move-parcels': toFulfilment({
    actor,
    step: z.enum(parcelSteps),
    isPreview: z.boolean().optional(),
    needsAddress: z.boolean().optional(),
    needsNumber: z.boolean().optional(),
    despiteHold: z.boolean().optional(),
    despiteWithdrawal: z.boolean().optional(),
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
  /**
   * The paid orders that each text names, as a shop's reference or as the order's number: at most two for each, among
   * those of the actor.
   */
  'find-named-orders': toFulfilment({ actor, names: listOf(z.string().min(1).max(400), parcelsMax) }).response<{
    rids: string[][];
  }>(),
  /** For the buyers of these orders. The gateway has checked who asks. */
  'get-parcels': toFulfilment({ rids: listOf(rid, parcelsMax) }).response<{
    parcels: Record<string, View.ParcelView[]>;
  }>(),
};
