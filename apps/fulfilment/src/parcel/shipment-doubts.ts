import { Database, Job, RequestClient, texts, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import type { DeliveredOrder } from './parcel.store.js';

const ordersMax = 200;
/** Longer than a request to the order service and the transaction after it take. */
const doubtSeconds = 30;

/**
 * Orders of which this service and the order service may have different opinions: whether they are shipped. A row is
 * stored before the order service hears of a parcel, and deleted together with the change here. If a crash comes
 * between, the job tells the order service what is right. Requests and the job ask the order service only while they
 * hold the lock of the order, so they never contradict each other.
 */
@Injectable()
export class ShipmentDoubts {
  constructor(
    private readonly database: Database,
    private readonly client: RequestClient,
  ) {}

  /** Commits a doubt about each order, before its parcel is announced. */
  note(rids: readonly string[]): Promise<void> {
    return this.add(this.database, rids, doubtSeconds);
  }

  /** @param seconds after which the job looks at these orders */
  async add(place: Database | Transaction, rids: readonly string[], seconds: number): Promise<void> {
    if (rids.length === 0) return;
    await place.query(
      `INSERT INTO shipment_doubt (rid, check_at) SELECT unnest($1::text[]), clock_timestamp() + make_interval(secs => $2) ORDER BY 1
       ON CONFLICT (rid) DO UPDATE SET check_at = excluded.check_at`,
      [texts(rids), seconds],
    );
  }

  /** Whether each of these locked orders has its doubt. The job or another request may have removed one before the lock. */
  async hasAll(tx: Transaction, rids: readonly string[]): Promise<boolean> {
    if (rids.length === 0) return true;
    const found = await tx.query('SELECT FROM shipment_doubt WHERE rid = ANY ($1::text[])', [texts(rids)]);
    return found.length === rids.length;
  }

  /**
   * Tells the order service that parcels of locked orders leave.
   * @param parcels the number of the first parcel that leaves, by order
   * @param respectsWithdrawals whether it also refuses orders whose buyers have withdrawn by now
   * @returns the states of the orders that it refuses
   */
  async announce(
    parcels: ReadonlyMap<string, number>,
    respectsWithdrawals: boolean,
  ): Promise<Map<string, string | null>> {
    if (parcels.size === 0) return new Map();
    const request = { rids: [...parcels.keys()], isShipped: true, parcels: Object.fromEntries(parcels) };
    const { refused } = await this.client.request('note-shipments', { ...request, respectsWithdrawals });
    return new Map(refused.map(({ rid, state }) => [rid, state]));
  }

  /** The states of the orders whose parcels the order service would refuse, for steps that it is not told of. Changes nothing. */
  async foresee(orders: readonly DeliveredOrder[]): Promise<Map<string, string>> {
    const ended = orders.filter(({ state }) => state !== 'PAID' && state !== 'FULFILLED');
    const states = new Map(ended.map(({ rid, state }) => [rid, state]));
    const rids = orders.filter(({ rid, owesGoods }) => !owesGoods && !states.has(rid)).map(({ rid }) => rid);
    if (rids.length === 0) return states;
    const described = await this.client.request('describe-orders', { rids, actor: null });
    for (const { id, handedOverAt, lines } of described.orders) {
      const goods = lines.filter(({ kind }) => kind === 'goods');
      if (handedOverAt) states.set(id, 'HANDED_OVER');
      else if (goods.length > 0 && goods.every(({ ordered, dropped }) => ordered === dropped))
        states.set(id, 'NOTHING_OWED');
    }
    return states;
  }

  /** Those of the orders whose buyers have withdrawn, and wait for a refund or a response. */
  async withBuyerWithdrawal(orders: readonly DeliveredOrder[]): Promise<string[]> {
    if (orders.length === 0) return [];
    const request = { merchantId: null, saleId: null, rids: orders.map(({ rid }) => rid) };
    return (await this.client.request('find-buyer-withdrawals', request)).rids;
  }

  async remove(tx: Transaction, rids: readonly string[]): Promise<void> {
    if (rids.length > 0) await tx.query('DELETE FROM shipment_doubt WHERE rid = ANY ($1::text[])', [texts(rids)]);
  }

  @Job({ name: 'shipment-doubts', everyMs: 2_000, watches: ['shipment_doubt'] })
  async clear(stopping: AbortSignal): Promise<void> {
    for (let cleared = ordersMax; cleared === ordersMax && !stopping.aborted;) cleared = await this.clearSome();
  }

  private clearSome(): Promise<number> {
    return this.database.transaction(async (tx) => {
      // An order that is missing from the list has no row to lock, and no request can move its parcels.
      const due = await tx.query<{ rid: string }>(
        `SELECT d.rid FROM shipment_doubt d LEFT JOIN LATERAL (
           SELECT rid FROM sold_order WHERE rid = d.rid FOR NO KEY UPDATE SKIP LOCKED) AS o ON true
         WHERE d.check_at <= clock_timestamp() AND (o.rid IS NOT NULL OR NOT EXISTS (SELECT FROM sold_order WHERE rid = d.rid))
         LIMIT ${ordersMax}`,
      );
      if (due.length === 0) return 0;
      // A later statement sees the parcels of a request that has committed just before the lock.
      const rows = await tx.query<{ rid: string; isShipped: boolean }>(
        `SELECT d.rid, EXISTS (SELECT FROM parcel p WHERE p.rid = d.rid AND p.parcel->>'state' <> 'packed') AS "isShipped"
         FROM shipment_doubt d WHERE d.rid = ANY ($1::text[]) AND check_at <= clock_timestamp() ORDER BY rid FOR UPDATE SKIP LOCKED`,
        [texts(due.map(({ rid }) => rid))],
      );
      for (const isShipped of [true, false]) {
        const rids = rows.filter((row) => row.isShipped === isShipped).map(({ rid }) => rid);
        if (rids.length > 0) await this.client.request('note-shipments', { rids, isShipped });
      }
      await this.remove(
        tx,
        rows.map(({ rid }) => rid),
      );
      return rows.length;
    });
  }
}
