import {
  isRehearsal,
  type EventType,
  type MessageBody,
  type SaleDocument,
  type SaleMode,
  type StoredSaleState,
} from '@floodgate/contracts';
import { Database, texts, type DeliveryOf } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';

/** A sale that has not ended, or of whose end its merchant was not told. */
export interface LiveSale {
  saleId: string;
  mode: SaleMode;
  lanes: number;
  version: number;
  state: StoredSaleState;
  opensAtMs: number;
  closesAtMs: number;
  toldVersion: number;
  toldState: string;
  soldOut: string[];
  isSellingEndDue: boolean;
}

/** What merchants were told of their sales. Messages may come twice and in any order. */
@Injectable()
export class SaleUpdateStore {
  constructor(private readonly database: Database) {}

  async follow(all: DeliveryOf<'fulfilment.follow-orders'>[]): Promise<void> {
    for (const { name, body } of all) {
      if (isRehearsal(body.saleId)) continue;
      if (name === 'sale.approved') await this.note(body);
      else if (name === 'sale.changed') await this.noteChange(body);
      else if (name === 'sale.purged') await this.forget(body.saleId);
      else if (name === 'refund.wanted') await this.publishOrders(name, body);
      else if (name === 'order.changed') {
        const orders = body.orders.filter(({ byBuyerWithdrawal }) => byBuyerWithdrawal);
        if (orders.length > 0) await this.publishOrders('order.buyer-withdrew', { ...body, orders });
      }
    }
  }

  /** Stores an approved sale. @param toldState the state that is no news; empty: each is */
  async note(sale: SaleDocument, toldState = ''): Promise<void> {
    const { saleId, merchantId, lanes, version, state, opensAtMs, closesAtMs } = sale;
    await this.database.query('INSERT INTO merchant (merchant_id) VALUES ($1) ON CONFLICT DO NOTHING', [merchantId]);
    await this.database.query(
      `INSERT INTO sale_news AS s (sale_id, merchant_no, lanes, version, state, opens_at, closes_at, told_version, told_state, mode)
       SELECT $1, merchant_no, $3, $4, $5, to_timestamp($6::float8 / 1000), to_timestamp($7::float8 / 1000),
         CASE WHEN $8 = '' THEN 0 ELSE $4 END, $8, $9
       FROM merchant WHERE merchant_id = $2
       ON CONFLICT (sale_id) DO UPDATE SET merchant_no = excluded.merchant_no, lanes = excluded.lanes, mode = excluded.mode,
         version = greatest(s.version, excluded.version),
           state = CASE WHEN s.version < excluded.version THEN excluded.state ELSE s.state END,
         opens_at = CASE WHEN s.version < excluded.version THEN excluded.opens_at ELSE coalesce(s.opens_at, excluded.opens_at) END,
         closes_at = CASE WHEN s.version < excluded.version THEN excluded.closes_at ELSE coalesce(s.closes_at, excluded.closes_at) END`,
      [saleId, merchantId, lanes, version, state, opensAtMs, closesAtMs, toldState, sale.mode],
    );
  }

  private async noteChange({ saleId, version, state, ...times }: MessageBody<'sale.changed'>): Promise<void> {
    await this.database.query(
      `INSERT INTO sale_news AS s (sale_id, version, state, opens_at, closes_at)
       VALUES ($1, $2, $3, to_timestamp($4::float8 / 1000), to_timestamp($5::float8 / 1000))
       ON CONFLICT (sale_id) DO UPDATE SET version = $2, state = $3, opens_at = coalesce(excluded.opens_at, s.opens_at),
         closes_at = coalesce(excluded.closes_at, s.closes_at) WHERE s.version < $2`,
      [saleId, version, state, times.opensAtMs ?? null, times.closesAtMs ?? null],
    );
  }

  private async publishOrders(type: EventType, { saleId, orders }: MessageBody<'order.changed'>): Promise<void> {
    await this.database.query(
      `INSERT INTO new_event (merchant_no, type, subject) SELECT merchant_no, $3, unnest($2::text[]) FROM sold_sale WHERE sale_id = $1`,
      [saleId, texts(orders.map(({ rid }) => rid)), type],
    );
  }

  private async forget(saleId: string): Promise<void> {
    await this.database.query('DELETE FROM sale_news WHERE sale_id = $1', [saleId]);
  }

  async isEmpty(): Promise<boolean> {
    return (await this.database.query('SELECT FROM sale_news LIMIT 1')).length === 0;
  }

  live(): Promise<LiveSale[]> {
    return this.database.query<LiveSale>({
      name: 'sale-news-live',
      text: `SELECT sale_id AS "saleId", mode, lanes, version, state, (extract(epoch FROM opens_at) * 1000)::float8 AS "opensAtMs",
          (extract(epoch FROM closes_at) * 1000)::float8 AS "closesAtMs", told_version AS "toldVersion",
            told_state AS "toldState", sold_out AS "soldOut", is_selling_end_due AS "isSellingEndDue"
        FROM sale_news WHERE (told_version < version OR told_state NOT IN ('ENDED', 'WITHDRAWN') OR is_selling_end_due) AND merchant_no IS NOT NULL`,
      values: [],
    });
  }

  /** Writes an event, unless another instance has written it. */
  async publishChange(
    { saleId, version, toldVersion, toldState }: LiveSale,
    state: string,
    type: EventType,
  ): Promise<void> {
    await this.database.query(
      `WITH told AS (
         UPDATE sale_news SET told_version = $2, told_state = $3 WHERE sale_id = $1 AND told_version = $4
           AND told_state = $5 RETURNING merchant_no
       ) INSERT INTO new_event (merchant_no, type, subject) SELECT merchant_no, $6, $1 FROM told`,
      [saleId, version, state, toldVersion, toldState, type],
    );
  }

  async noteSellingEnd({ saleId, atMs }: MessageBody<'sale.selling-ended'>): Promise<void> {
    if (isRehearsal(saleId)) return;
    await this.database.query(
      `INSERT INTO sale_news AS s (sale_id, version, state, selling_ended_at_ms, is_selling_end_due) VALUES ($1, 0, 'APPROVED', $2, true)
       ON CONFLICT (sale_id) DO UPDATE SET selling_ended_at_ms = $2, is_selling_end_due = true WHERE coalesce(s.selling_ended_at_ms, 0) < $2`,
      [saleId, atMs],
    );
  }

  /** Writes the event that a sale can no longer sell, once. */
  async publishSellingEnd(saleId: string): Promise<void> {
    await this.database.query(
      `WITH told AS (UPDATE sale_news SET is_selling_end_due = false WHERE sale_id = $1 AND is_selling_end_due RETURNING merchant_no)
       INSERT INTO new_event (merchant_no, type, subject) SELECT merchant_no, 'sale.selling-ended', $1 FROM told`,
      [saleId],
    );
  }

  /** Writes the event of a raffle's draw, once. */
  async publishDraw(saleId: string): Promise<void> {
    await this.database.query(
      `WITH told AS (
         UPDATE sale_news SET told_draw = true WHERE sale_id = $1 AND NOT told_draw AND merchant_no IS NOT NULL RETURNING merchant_no
       ) INSERT INTO new_event (merchant_no, type, subject) SELECT merchant_no, 'sale.drawn', $1 FROM told`,
      [saleId],
    );
  }

  /** Writes an event for each item that was sold out or came back since the last reading. Ignores older readings. */
  async publishStock(saleId: string, soldOut: readonly string[], readAtMs: number): Promise<void> {
    await this.database.query(
      `WITH before AS (SELECT merchant_no, sold_out FROM sale_news WHERE sale_id = $1 AND read_at_ms < $3 FOR UPDATE),
         changed AS (UPDATE sale_news s SET sold_out = $2::text[], read_at_ms = $3 FROM before WHERE s.sale_id = $1)
       INSERT INTO new_event (merchant_no, type, subject)
       SELECT merchant_no, 'item.sold-out', id
       FROM before, LATERAL (SELECT unnest($2::text[]) EXCEPT SELECT unnest(sold_out) ORDER BY 1) AS n (id)
       UNION ALL SELECT merchant_no, 'item.back', id
       FROM before, LATERAL (SELECT unnest(sold_out) EXCEPT SELECT unnest($2::text[]) ORDER BY 1) AS n (id)`,
      [saleId, texts(soldOut), readAtMs],
    );
  }
}
