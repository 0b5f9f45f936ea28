import { parseMailbox, personKey, type View } from '@floodgate/contracts';
import { Database, texts } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { excludedAmong } from '../../purchase/gate/excluded-sql.js';
import { readOrderLines } from '../../purchase/order/order-lines.store.js';
import type { OrderRow } from '../../purchase/order/order-row.js';
import { findRaffleEntries } from '../../raffle/raffle-entries-sql.js';
import { OrderListStore } from '../../purchase/view/order-list.store.js';
import { itemOf } from '../../stock/offer/read-offers.js';
import { ReportStore } from '../report/report.store.js';
import { DrawRecordStore } from '../../queue/draw/draw-record.store.js';
import { orderTimeline, type PaymentFacts } from './order-timeline.js';

/** The columns of a refund; `amount` is null if there is none. */
interface Refund {
  amount: number | null;
  reason: string;
  refundState: 'WAITING' | 'DONE';
  isPart: boolean;
  askedAt: Date;
  madeAt: Date;
  failedAt: Date | null;
  settledBy: string | null;
  isChargeback: boolean;
  reinstated: number;
}

/** Reads what happened to a person, in words. */
@Injectable()
export class TimelineStore {
  constructor(
    private readonly database: Database,
    private readonly lists: OrderListStore,
    private readonly reports: ReportStore,
    private readonly draws: DrawRecordStore,
  ) {}

  /** What happened to these orders, one after the other. */
  async ofOrders(orders: readonly OrderRow[]): Promise<View.TimelineEvent[]> {
    if (orders.length === 0) return [];
    const [offers, payments, lines] = await Promise.all([
      this.lists.offers(orders),
      this.payments(orders),
      readOrderLines(this.database, orders),
    ]);
    return orders.flatMap((order) => {
      const titleOf = (itemId: string): string => itemOf(offers.get(order.rid)!, itemId).title;
      return orderTimeline(order, titleOf, payments.get(order.rid) ?? [], lines.get(order.rid)!.declared);
    });
  }

  /**
   * The person's place in the waiting line or in the raffle of a sale, if it had one. The line stores only pseudonyms,
   * so it is searched for the likely spellings.
   * @param otherAccounts the spellings that have orders
   */
  async inLine(
    saleId: string,
    accountId: string,
    otherAccounts: readonly string[] = [],
  ): Promise<View.TimelineEvent[]> {
    const plain = parseMailbox(accountId) ? [accountId.toLowerCase(), personKey(accountId)] : [];
    for (const spelling of new Set([accountId, ...otherAccounts, ...plain])) {
      const place = await this.draws.explain(this.database, saleId, spelling);
      if (!place) continue;
      if (place.rank) return [this.inQueue(saleId, place.rank, place.draw ? 'the draw' : 'the time of joining')];
      const had = (number: number, reason: string): View.TimelineEvent => {
        const text = `had number ${number} in the waiting line, by ${reason}`;
        return { at: null, saleId, orderId: null, text, about: { kind: 'line', number } };
      };
      if (place.drawnNumber) return [had(place.drawnNumber, 'the draw'), had(place.number, 'joining again')];
      return [had(place.number, place.draw ? 'the draw' : 'the time of joining')];
    }
    return this.inRaffle(saleId, accountId);
  }

  async exclusion(saleId: string, accountId: string): Promise<View.TimelineEvent[]> {
    if ((await excludedAmong(this.database, saleId, [accountId])).length === 0) return [];
    return [{ at: null, saleId, orderId: null, text: 'is excluded from this sale by the merchant', isExcluded: true }];
  }

  /** How far the waiting line came for each item. */
  async lastPlaces(saleId: string): Promise<View.TimelineEvent[]> {
    return (await this.draws.lastPlaces(this.database, saleId)).map((lastPlace) => {
      const { title, number, rank } = lastPlace;
      const text = rank
        ? `the last rank in the queue that got ${title} was ${rank}`
        : `the highest number in the waiting line that reserved ${title} was ${number}`;
      return { at: null, saleId, orderId: null, text, lastPlace };
    });
  }

  /** Refused attempts leave no record. So this says when the items of the sale were sold out, which explains most of them. */
  async withoutOrder(saleId: string): Promise<View.TimelineEvent[]> {
    const items = await this.database.query<{ itemId: string; title: string }>(
      'SELECT item_id AS "itemId", title FROM sale_item WHERE sale_id = $1',
      [saleId],
    );
    const titles = new Map(items.map(({ itemId, title }) => [itemId, title]));
    const soldOut = (await this.reports.soldOut(saleId)).map(({ itemId, soldOutAt }): View.TimelineEvent => {
      const title = titles.get(itemId) ?? itemId;
      const text = `${title} was ${soldOutAt ? 'sold out for the first time' : 'never sold out'}`;
      const about = { kind: soldOutAt ? ('sold-out' as const) : ('never-sold-out' as const), title };
      return { at: soldOutAt, saleId, orderId: null, text, about };
    });
    const text = 'has no order in this sale. Refused attempts leave no record';
    return [{ at: null, saleId, orderId: null, about: { kind: 'no-order' }, text }, ...soldOut];
  }

  private inQueue(saleId: string, rank: number, rankedBy: string): View.TimelineEvent {
    const text = `had rank ${rank} in the queue, by ${rankedBy}`;
    return { at: null, saleId, orderId: null, text, about: { kind: 'line', number: rank } };
  }

  private async inRaffle(saleId: string, accountId: string): Promise<View.TimelineEvent[]> {
    const [entry] = await findRaffleEntries(this.database, [{ saleId, accountId }]);
    if (!entry) return [];
    const [item] = await this.database.query<{ title: string }>(
      'SELECT title FROM sale_item WHERE sale_id = $1 AND item_id = $2',
      [saleId, entry.itemId],
    );
    const { number, outReason } = entry;
    const raffleEntry = { title: item?.title ?? entry.itemId, number, isOut: outReason !== null };
    const text = [
      `entered the raffle for ${raffleEntry.title}`,
      ...(number === null ? [] : [`drew number ${number}`]),
      ...(outReason === null ? [] : [`the entry is out (${outReason})`]),
    ].join('; ');
    return [{ at: entry.enteredAt.toISOString(), saleId, orderId: null, text, raffleEntry }];
  }

  /** The payments of these orders with their refunds, by order. */
  private async payments(orders: readonly OrderRow[]): Promise<Map<string, PaymentFacts[]>> {
    const rows = await this.database.query<Omit<PaymentFacts, 'refunds'> & Refund & { rid: string; paymentId: string }>(
      `SELECT p.rid, p.payment_id AS "paymentId", p.provider, p.state, p.pays, p.created_at AS "createdAt", p.updated_at AS "updatedAt",
         r.amount::float8 AS amount, r.reason, r.state AS "refundState", r.is_part AS "isPart",
           r.created_at AS "askedAt", r.updated_at AS "madeAt", r.failed_at AS "failedAt", r.settled_by AS "settledBy",
           r.is_chargeback AS "isChargeback", r.reinstated
       FROM unnest($1::text[], $2::text[]) AS w (sale_id, rid)
       JOIN LATERAL (SELECT * FROM payment WHERE sale_id = w.sale_id AND rid = w.rid OFFSET 0) AS p ON true
       LEFT JOIN refund r ON r.payment_id = p.payment_id ORDER BY p.created_at, r.number`,
      [texts(orders.map(({ saleId }) => saleId)), texts(orders.map(({ rid }) => rid))],
    );
    const found = new Map<string, PaymentFacts[]>();
    for (const all of Map.groupBy(rows, ({ paymentId }) => paymentId).values()) {
      const { rid, provider, state, pays, createdAt, updatedAt } = all[0]!;
      const refunds = all.flatMap(({ amount, refundState, askedAt, madeAt, ...refund }) =>
        amount === null ? [] : [{ ...refund, amount, state: refundState, createdAt: askedAt, updatedAt: madeAt }],
      );
      found.set(rid, [...(found.get(rid) ?? []), { provider, state, pays, createdAt, updatedAt, refunds }]);
    }
    return found;
  }
}
