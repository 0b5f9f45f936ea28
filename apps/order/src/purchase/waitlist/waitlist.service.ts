import { randomBytes } from 'node:crypto';
import type { ItemQuantity, Reservation } from '@floodgate/contracts';
import { Injectable } from '@nestjs/common';
import { keepForWaitlist, releaseKept } from '../../stock/ledger/kept-units.js';
import { freeUnits } from '../../stock/ledger/lane-stock.js';
import { isBurned } from '../order/order-transitions.js';
import { freedAtEnd } from '../order/refunded-units.js';
import { AccountUsageStore } from '../steps/account-usage.store.js';
import { CheckInventory } from '../steps/check-inventory.js';
import { grantUnits, limitsOf } from '../steps/hold-stock.js';
import { agreementAt, type AgreedReservation } from '../steps/order-offer.js';
import type { Purchase, PurchaseWork, SagaWork } from '../steps/purchase.js';
import { UnpaidStore } from '../unpaid/unpaid.store.js';
import { WaitlistStore, type WaitlistEntry } from './waitlist.store.js';

/** Waitlist entries that are read at once. Most closings return a few units. */
const entriesAtOnce = 100;
/** For this long after its closing time, a sale gives units that come back to the waitlist. */
export const servedAfterEndMs = 86_400_000;

/** Whether units that come back are for the waitlist now. A sale that an operator has stopped gives nothing. */
export const servesWaitlist = ({ sale, nowMs }: Pick<PurchaseWork, 'sale' | 'nowMs'>): boolean =>
  sale.returns === 'list' &&
  (sale.state === 'APPROVED' || sale.state === 'ARMED') &&
  nowMs < sale.closesAtMs + servedAfterEndMs;

/** Whether units that come back must be kept for the waitlist, until the pause is over. */
export const keepsForWaitlist = ({ sale }: Pick<PurchaseWork, 'sale'>): boolean =>
  sale.returns === 'list' && sale.state === 'PAUSED';

/** Units that Redis does not offer yet. */
interface FreedUnits {
  units: ReadonlyMap<string, number>;
  /** Redis gives no number to the order of a waitlist entry, so it gets one that Redis has given before. */
  numberOf: (itemId: string) => number;
  wereKept: boolean;
}

/** Chooses the waitlist entries that get units which have become free. A sale with a list has one lane. */
@Injectable()
export class WaitlistService {
  constructor(
    private readonly waitlist: WaitlistStore,
    private readonly usage: AccountUsageStore,
    private readonly inventory: CheckInventory,
    private readonly unpaid: UnpaidStore,
  ) {}

  /** Gives the units of these closed orders to the next waitlist entries that fit, and returns their reservations. */
  async serve(work: PurchaseWork, lane: number, closed: readonly Purchase[]): Promise<Reservation[]> {
    const numberOf = (wanted: string): number =>
      closed.find(({ order }) => order.items.some(({ itemId }) => itemId === wanted))!.order.number;
    return this.give(work, lane, { units: returnedUnits(closed), numberOf, wereKept: false });
  }

  /** Keeps the units of these closed orders for the waitlist. */
  async keep(work: SagaWork, closed: readonly Purchase[]): Promise<void> {
    await work.sync.add([], await keepForWaitlist(work.tx, work.sale.saleId, returnedUnits(closed)));
  }

  /** Frees the kept units of these items, and then does the same as {@link serve}. */
  async serveKept(work: SagaWork, itemIds: readonly string[]): Promise<Reservation[]> {
    const { tx, sale, stock } = work;
    const kept = await releaseKept(tx, sale.saleId, itemIds);
    const allotments = kept.map(({ units: _, ...allotment }) => allotment);
    await work.sync.add([], allotments);
    if (!servesWaitlist(work)) return [];
    const number = await this.waitlist.givenNumber(tx, sale.saleId);
    const free = kept.map(({ itemId, units }) => [itemId, Math.min(units, freeUnits(stock.get(0, itemId)))] as const);
    return this.give(work, 0, { units: new Map(free), numberOf: () => number, wereKept: true });
  }

  /**
   * Other free units may already be promised to buyers by Redis, so no waitlist entry gets them. Neither does a
   * waitlist entry that would break a limit by now. Open orders do not count for the limit of unpaid reservations here:
   * their buyer may be paying, and has only one waitlist entry.
   */
  private async give(work: PurchaseWork, lane: number, freed: FreedUnits): Promise<Reservation[]> {
    const { tx, sale } = work;
    const left = await this.inventory.existing(work, lane, freed.units);
    const served: WaitlistEntry[] = [];
    const overLimit: WaitlistEntry[] = [];
    const ofHoarders: WaitlistEntry[] = [];
    const ofAddress = new Map<string, number>();
    let after: WaitlistEntry | undefined;
    let newest = 0;
    for (let more = true; more && left.size > 0;) {
      const waitlist = await this.waitlist.next(tx, sale.saleId, { left, after, limit: entriesAtOnce });
      newest ||= waitlist[0]?.newest ?? 0;
      const mayHave = await this.limitsOf(work, lane, waitlist);
      for (const waitlistEntry of waitlist) {
        const got = ofAddress.get(waitlistEntry.ipHash) ?? 0;
        if (!mayHave(waitlistEntry, got)) overLimit.push(waitlistEntry);
        else if (!fits(left, waitlistEntry.items)) continue;
        // This costs a statement, so it is checked only for waitlist entries that would get units.
        else if (await this.unpaid.hasAbandonedTooMany(tx, sale, waitlistEntry.accountId))
          ofHoarders.push(waitlistEntry);
        else {
          take(left, waitlistEntry.items);
          served.push(waitlistEntry);
          ofAddress.set(waitlistEntry.ipHash, got + unitsOf([waitlistEntry]));
        }
      }
      more = waitlist.length === entriesAtOnce;
      after = waitlist.at(-1);
    }
    const skipped = await this.waitlist.skipWhilePaying(tx, sale.saleId, overLimit);
    await this.waitlist.remove(tx, sale.saleId, [
      ...ofHoarders,
      ...overLimit.filter(({ number }) => !skipped.has(number)),
    ]);
    const reservations = served.map((waitlistEntry) =>
      reservationOf(work, waitlistEntry, freed.numberOf(waitlistEntry.items[0]!.itemId)),
    );
    await this.waitlist.noteOrders(tx, sale.saleId, served, reservations, { gotKeptUnits: freed.wereKept, newest });
    return reservations;
  }

  /**
   * Returns a function that says whether a waitlist entry is within the sale's limits. Each person has at most one waitlist entry, but
   * several may have the same address: `ofAddress` is the units that the address gets now.
   */
  private async limitsOf(
    work: PurchaseWork,
    lane: number,
    waitlist: readonly WaitlistEntry[],
  ): Promise<(waitlistEntry: WaitlistEntry, ofAddress: number) => boolean> {
    const { tx, sale } = work;
    const limits = limitsOf(work, lane);
    const used = await this.usage.read(tx, sale.saleId, limits, waitlist);
    const before = sale.perIp === null ? null : await this.waitlist.unitsByAddress(tx, sale.saleId, waitlist);
    return (waitlistEntry, ofAddress) =>
      grantUnits([waitlistEntry], { free: () => Infinity, limits, used })[0]! &&
      (before === null ||
        (before.get(waitlistEntry.ipHash) ?? 0) + ofAddress + unitsOf([waitlistEntry]) <= sale.perIp!);
  }
}

/** The units that these orders gave back, without those that were written off or freed before. */
function returnedUnits(closed: readonly Purchase[]): Map<string, number> {
  const units = new Map<string, number>();
  for (const { order } of closed) {
    if (isBurned(order)) continue;
    for (const { itemId, quantity } of freedAtEnd(order, order.missing ?? []))
      units.set(itemId, (units.get(itemId) ?? 0) + quantity);
  }
  return units;
}

const fits = (left: ReadonlyMap<string, number>, items: readonly ItemQuantity[]): boolean =>
  items.every(({ itemId, quantity }) => (left.get(itemId) ?? 0) >= quantity);

function take(left: Map<string, number>, items: readonly ItemQuantity[]): void {
  for (const { itemId, quantity } of items) {
    const rest = left.get(itemId)! - quantity;
    if (rest > 0) left.set(itemId, rest);
    else left.delete(itemId);
  }
}

function reservationOf({ sale, nowMs }: PurchaseWork, waitlistEntry: WaitlistEntry, number: number): AgreedReservation {
  const { accountId, ipHash, items, maxTotal, madeAt } = waitlistEntry;
  const rid = `${sale.saleId}.${randomBytes(16).toString('base64url')}`;
  return { rid, accountId, ipHash, items, number, reservedAtMs: nowMs, ...agreementAt(madeAt, maxTotal) };
}

const unitsOf = (waitlist: readonly WaitlistEntry[]): number =>
  waitlist.flatMap(({ items }) => items).reduce((sum, { quantity }) => sum + quantity, 0);
