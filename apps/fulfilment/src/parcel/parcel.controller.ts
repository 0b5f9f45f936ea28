import {
  accept,
  maySeeSale,
  respectsWithdrawals,
  saleOfReservation,
  type ResponseOf,
  type RequestOf,
  type MovedParcelView,
} from '@floodgate/contracts';
import { Answers, Database, Outbox, RequestClient, type Transaction } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { adminAct } from '../audit-log/admin-act.js';
import { findHolds } from '../common/find-holds.js';
import { Households } from '../recipient/household/households.js';
import { RecipientStore } from '../recipient/recipient.store.js';
import { moveOrders, type Concerns, type MovedOrders } from './move-orders.js';
import type { Parcels } from './parcel.js';
import { isShipped } from './parcel-steps.js';
import { ParcelStore, type DeliveredOrder } from './parcel.store.js';
import { ShipmentDoubts } from './shipment-doubts.js';

/** Another attempt is needed only if a different request undoes a parcel of the same order at that moment. */
const attemptsMax = 5;

/** Merchants pack and ship orders. */
@Controller()
export class ParcelController {
  constructor(
    private readonly database: Database,
    private readonly parcels: ParcelStore,
    private readonly recipients: RecipientStore,
    private readonly households: Households,
    private readonly doubts: ShipmentDoubts,
    private readonly outbox: Outbox,
    private readonly client: RequestClient,
  ) {}

  @Answers('get-parcels')
  async get({ rids }: RequestOf<'get-parcels'>): Promise<ResponseOf<'get-parcels'>> {
    return { parcels: Object.fromEntries(await this.parcels.parcelsOf(rids)) };
  }

  @Answers('move-parcels')
  async move(request: RequestOf<'move-parcels'>): Promise<ResponseOf<'move-parcels'>> {
    for (let attempt = 1; attempt <= attemptsMax; attempt++) {
      const found = await this.parcels.read([...new Set(request.parcels.map(({ rid }) => rid))]);
      const own = found.filter((order) => maySeeSale(request.actor, order));
      const { sending } = moveOrders(request, own);
      const withdrawn = await this.doubts.withBuyerWithdrawal(sending);
      const concerns = { withdrawn, holds: await findHolds(this.client, { rids: sending.map(({ rid }) => rid) }) };
      if (request.isPreview)
        return accept({ results: moveOrders(request, own, await this.doubts.foresee(sending), concerns).results });
      const wanted = moveOrders(request, own, new Map(), concerns);
      const rids = own.map(({ rid }) => rid);
      await this.doubts.note(firstShipped(own, wanted));
      const results = await this.database.transaction((tx) => this.moveLocked(tx, request, rids, concerns));
      if (results) return accept({ results });
    }
    throw new Error('other requests keep changing the parcels of these orders');
  }

  /** Null: nothing has happened, because a crash now would leave the order service with a parcel that never left. */
  private async moveLocked(
    tx: Transaction,
    request: RequestOf<'move-parcels'>,
    rids: readonly string[],
    concerns: Concerns,
  ): Promise<MovedParcelView[] | null> {
    await this.households.lockPaid(tx, rids);
    const orders = await this.parcels.lock(tx, rids);
    const wanted = moveOrders(request, orders, new Map(), concerns);
    if (!(await this.doubts.hasAll(tx, firstShipped(orders, wanted)))) return null;
    const withheld =
      request.step === 'packed'
        ? await this.doubts.foresee(wanted.sending)
        : await this.doubts.announce(wanted.leaving, respectsWithdrawals(request));
    const { results, changed, leaving } = moveOrders(request, orders, withheld, concerns);
    await this.doubts.remove(tx, [...leaving.keys()]);
    if (changed.size > 0) await this.store(tx, request, orders, changed);
    return results;
  }

  private async store(
    tx: Transaction,
    { actor, step }: RequestOf<'move-parcels'>,
    orders: readonly DeliveredOrder[],
    changed: ReadonlyMap<string, Parcels>,
  ): Promise<void> {
    await this.parcels.put(tx, orders, changed);
    const shipped = [...changed].filter(([, parcels]) => isShipped(parcels)).map(([rid]) => rid);
    const undone = orders
      .filter(({ rid, parcels }) => isShipped(parcels) && !isShipped(changed.get(rid) ?? parcels))
      .map(({ rid }) => rid);
    await this.doubts.add(tx, undone, 0);
    await this.recipients.followShipments(tx, [...shipped, ...undone]);
    // The audit log gets an entry about one order, or about several of a sale.
    const acts = [...Map.groupBy(changed.keys(), saleOfReservation)].map(([saleId, rids]) =>
      adminAct(actor, 'move-parcels', rids.length === 1 ? rids[0]! : saleId!, {
        after: { step, orders: rids.length },
      }),
    );
    await this.outbox.add(tx, 'admin.acted', acts);
  }
}

/** The orders whose first parcel leaves. A further one changes nothing in the order service. */
const firstShipped = (orders: readonly DeliveredOrder[], { leaving }: MovedOrders): string[] =>
  orders.filter(({ rid, parcels }) => leaving.has(rid) && !isShipped(parcels)).map(({ rid }) => rid);
