import { isRaffle, isRehearsal } from '@floodgate/contracts';
import { Database, Job, numbers, texts, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { SaleStore, type SaleCopy } from '../../stock/sale/sale.store.js';
import { OrderAnnouncer } from '../order/order-announcer.js';
import { orderColumns, type OrderRow } from '../order/order-row.js';
import { Deadlines } from './deadlines.js';

const batchMax = 256;
const hourMs = 3_600_000;
/** The reminder comes when a quarter of the window is left, but no earlier than this before the deadline. */
const leadMaxMs = 3 * hourMs;
/** A parked order gets its deadline when an operator replays it. */
const parkedCheckMs = 60_000;

/** `windowMs` leaves out the time that outages have added. */
type Win = OrderRow & { windowMs: number | null };

/** Reminds each winner once before a long payment window ends. It goes by the current deadline, so the reminder moves along with it. */
@Injectable()
export class RemindWinnersJob {
  constructor(
    private readonly database: Database,
    private readonly sales: SaleStore,
    private readonly deadlines: Deadlines,
    private readonly announcer: OrderAnnouncer,
  ) {}

  @Job({ name: 'payment-reminders', everyMs: 5_000 })
  async run(stopping: AbortSignal): Promise<void> {
    for (let more = true; more && !stopping.aborted;) {
      const due = await this.database.query<{ saleId: string; rid: string }>({
        name: 'payment-reminders-due',
        text: `SELECT sale_id AS "saleId", rid FROM payment_reminder WHERE check_at <= statement_timestamp()
          ORDER BY check_at LIMIT ${batchMax}`,
        values: [],
      });
      for (const [saleId, ofSale] of Map.groupBy(due, (one) => one.saleId)) {
        const rids = ofSale.map(({ rid }) => rid).toSorted();
        await this.deadlines.credit(rids);
        await this.database.transaction((tx) => this.check(tx, saleId, rids));
      }
      more = due.length === batchMax;
    }
  }

  /** Deleting a row and sending its reminder are one commit, so neither a crash nor a second instance repeats it. */
  private async check(tx: Transaction, saleId: string, rids: readonly string[]): Promise<void> {
    const orders = await tx.query<Win>(
      `SELECT ${orderColumns},
         extract(epoch FROM o.pay_by - o.created_at - coalesce(o.outage_time, '0'))::float8 * 1000 AS "windowMs"
       FROM unnest($2::text[]) AS due (rid), LATERAL (SELECT * FROM orders WHERE sale_id = $1 AND rid = due.rid FOR SHARE) AS o`,
      [saleId, texts(rids)],
    );
    const taken = await tx.query<{ rid: string }>(
      'DELETE FROM payment_reminder WHERE sale_id = $1 AND rid = ANY ($2) AND check_at <= statement_timestamp() RETURNING rid',
      [saleId, texts(rids)],
    );
    const sale = await this.sales.read(tx, saleId);
    if (!sale || sale.state === 'WITHDRAWN' || isRehearsal(saleId)) return;
    const isTaken = new Set(taken.map(({ rid }) => rid));
    const owed = orders.flatMap((order) => {
      const atMs = isTaken.has(order.rid) ? reminderTimeMs(order, sale) : null;
      return atMs === null ? [] : { order, atMs };
    });
    const later = owed.filter(({ atMs }) => atMs > sale.readAtMs);
    if (later.length > 0)
      await tx.query(
        `INSERT INTO payment_reminder (sale_id, rid, check_at)
         SELECT $1, rid, to_timestamp(at_ms / 1000) FROM unnest($2::text[], $3::float8[]) AS later (rid, at_ms)`,
        [saleId, texts(later.map(({ order }) => order.rid)), numbers(later.map(({ atMs }) => atMs))],
      );
    const due = owed.filter(({ atMs }) => atMs <= sale.readAtMs).map(({ order }) => order);
    await this.announcer.paymentDue(tx, sale, due);
  }
}

/** Null if the order gets no reminder. */
function reminderTimeMs({ state, payBy, windowMs }: Win, sale: SaleCopy): number | null {
  if (state === 'STUCK') return sale.readAtMs + parkedCheckMs;
  if (state !== 'PENDING' || payBy!.getTime() <= sale.readAtMs || !isLong(windowMs!, sale)) return null;
  return payBy!.getTime() - Math.min(Math.ceil(windowMs! / 4), leadMaxMs);
}

/** A window is long if it was meant for a buyer who has left the page. */
const isLong = (windowMs: number, sale: SaleCopy): boolean =>
  windowMs >= hourMs || isRaffle(sale) || (sale.winnersWindowSeconds !== null && windowMs > sale.paymentWindowMs);
