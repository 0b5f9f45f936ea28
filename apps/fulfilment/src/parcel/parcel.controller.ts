import {
  accept,
  maySeeSale,
  saleOfReservation,
  type Answer,
  type Ask,
  type MovedParcelView,
} from '@floodgate/contracts';
import { Answers, Database, Outbox, type Transaction } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { adminAct } from '../audit-log/admin-act.js';
import { RecipientStore } from '../recipient/recipient.store.js';
import { isDelivered, isShipped, moveAll, type Parcels } from './parcel.steps.js';
import { ParcelStore, type DeliveredOrder } from './parcel.store.js';
import { ShipmentDoubts } from './shipment-doubts.js';

const stateTexts: Readonly<Record<string, string>> = {
  REFUNDING: 'is being refunded',
  RELEASED: 'was refunded or cancelled',
  WITHDRAWN: 'belongs to a sale that was withdrawn, so it is being refunded',
  HANDED_OVER: 'was handed over to its buyer',
  NOTHING_OWED: 'has no goods left to ship, because they were refunded',
};
const faultOf = (state: string | null): string => stateTexts[state ?? ''] ?? 'is not paid';

/** Merchants pack and ship orders. */
@Controller()
export class ParcelController {
  constructor(
    private readonly database: Database,
    private readonly parcels: ParcelStore,
    private readonly recipients: RecipientStore,
    private readonly doubts: ShipmentDoubts,
    private readonly outbox: Outbox,
  ) {}

  @Answers('get-parcels')
  async get({ rids }: Ask<'get-parcels'>): Promise<Answer<'get-parcels'>> {
    return { parcels: Object.fromEntries(await this.parcels.parcelsOf(rids)) };
  }

  @Answers('move-parcels')
  async move(ask: Ask<'move-parcels'>): Promise<Answer<'move-parcels'>> {
    const { actor, step, isPreview = false } = ask;
    const before = await this.database.transaction((tx) =>
      this.parcels.lock(tx, [...new Set(ask.parcels.map(({ rid }) => rid))]),
    );
    const own = before.filter((order) => maySeeSale(actor, order));
    const isLeaving = !isPreview && (step === 'shipped' || step === 'delivered');
    const leaving = isLeaving ? own.filter(({ parcels }) => !isShipped(parcels)).map(({ rid }) => rid) : [];
    const withheld = leaving.length > 0 ? await this.doubts.announce(leaving) : [];
    const rids = own.map(({ rid }) => rid);
    const faults = new Map(withheld.map(({ rid, state }) => [rid, faultOf(state)]));
    return this.database.transaction(async (tx) => {
      const orders = await this.parcels.lock(tx, rids);
      const { results, changed } = moveOrders(ask, orders, faults);
      if (!isPreview) await this.store(tx, ask, leaving, orders, changed);
      return accept({ results });
    });
  }

  private async store(
    tx: Transaction,
    { actor, step }: Ask<'move-parcels'>,
    leaving: readonly string[],
    orders: readonly DeliveredOrder[],
    changed: ReadonlyMap<string, Parcels>,
  ): Promise<void> {
    const left = leaving.filter((rid) => changed.has(rid));
    if (!(await this.doubts.remove(tx, left))) throw new Error('the order service may not know these parcels any more');
    if (changed.size === 0) return;
    await this.parcels.put(tx, changed);
    /** The orders that have become so, or are so no longer. */
    const turned = (isSo: (parcels: Parcels) => boolean, now: boolean): string[] =>
      orders.flatMap(({ rid, parcels }) => {
        const next = changed.get(rid);
        return next && isSo(next) === now && isSo(parcels) !== now ? [rid] : [];
      });
    const returned = turned(isShipped, false);
    if (returned.length > 0) await this.doubts.add(tx, returned, 0);
    await this.recipients.deliver(tx, turned(isDelivered, true));
    await this.recipients.deliver(tx, turned(isDelivered, false), false);
    // The audit log gets an entry about one order, or about several of a sale.
    const acts = [...Map.groupBy(changed.keys(), saleOfReservation)].map(([saleId, rids]) =>
      adminAct(actor, 'move-parcels', rids.length === 1 ? rids[0]! : saleId!, { after: { step, orders: rids.length } }),
    );
    await this.outbox.add(tx, 'admin.acted', acts);
  }
}

/** Does the step in memory. `changed`: the new parcels of the orders that have moved. */
function moveOrders(
  { step, isPreview, parcels: wishes }: Ask<'move-parcels'>,
  orders: readonly DeliveredOrder[],
  faults: ReadonlyMap<string, string>,
): { results: MovedParcelView[]; changed: Map<string, Parcels> } {
  const found = new Map(orders.map((order) => [order.rid, order]));
  const changed = new Map<string, Parcels>();
  const nowMs = Date.now();
  const resultOf = (wish: (typeof wishes)[number]): MovedParcelView => {
    const order = found.get(wish.rid);
    if (!order) return { result: 'refused', message: 'is no paid order of yours' };
    const parcels = changed.get(wish.rid) ?? order.parcels;
    // Of orders that are being shipped, the order service has said whether it holds them back.
    const mustBePaid = step === 'packed' || (isPreview && step !== 'undo' && !isShipped(parcels));
    const isPaid = order.state === 'PAID' || order.state === 'FULFILLED';
    const fault = faults.get(wish.rid) ?? (mustBePaid && !isPaid ? faultOf(order.state) : undefined);
    if (fault !== undefined) return { result: 'refused', message: fault };
    const moved = moveAll(parcels, { ...wish, step }, nowMs);
    if (moved === 'unchanged') return { result: 'unchanged' };
    if ('fault' in moved) return { result: 'refused', message: moved.fault };
    changed.set(wish.rid, moved.parcels);
    return { result: 'moved' };
  };
  return { results: wishes.map(resultOf), changed };
}
