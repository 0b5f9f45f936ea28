import { buyerChecksOf, isRaffleSql, isRehearsalSql, laneOf, deriveRid } from '@floodgate/contracts';
import { Batcher, Database } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import type { Partner } from '../account/partner.store.js';
import type { OrderCall } from '../dialect/dialect.js';
import type { VoucherPlace } from './partner-order.js';
import { SaleAudiences } from './sale-audiences.js';

interface Wanted {
  merchantId: string;
  skuId: string;
}

interface Offer extends Wanted {
  saleId: string;
  itemId: string;
  lanes: number;
  ridSecret: string;
  /** Null if the copy of the sale doesn't say. */
  hasAudience: boolean | null;
  /** All sessions of the activity, if it allows each buyer one of them. */
  sessions: { saleId: string; ridSecret: string }[] | null;
}

/** `accounts`: the buyer's account in each session, if the sale's activity allows each buyer one session. */
export interface Placed {
  place: VoucherPlace;
  rids: string[];
  accounts: string[];
}

const nowMs = 'extract(epoch FROM clock_timestamp()) * 1000';
/** How far sale `s` is from being open. */
const distanceMsSql = `greatest(0, s.opens_at_ms - ${nowMs}, ${nowMs} - least(s.closes_at_ms, s.ended_at_ms))`;
/** No other offer ranks before these, and an index finds them without reading the SKU's past sales. */
const isOpenSql = `NOT i.is_totalled AND s.state <> 'WITHDRAWN' AND i.passed_on = 0 AND ${distanceMsSql} = 0`;

const bestOfferSql = (condition: string): string => `
  SELECT s.sale_id AS "saleId", i.item_id AS "itemId", s.lanes, s.rid_secret AS "ridSecret", s.has_audience AS "hasAudience",
    (SELECT json_agg(json_build_object('saleId', e.sale_id, 'ridSecret', e.rid_secret) ORDER BY e.sale_id) FROM sale e
      WHERE e.activity_id = s.activity_id AND s.one_session_per_buyer) AS sessions
  FROM sale_item i JOIN sale s USING (sale_id)
  WHERE i.sku_id = w."skuId" AND s.merchant_id = w."merchantId" AND i.kind = 'voucher' AND i.price > 0
    AND NOT ${isRaffleSql('s.entries_close_at_ms')} AND s.armed AND s.archived_at IS NULL
    AND NOT ${isRehearsalSql('s.sale_id')} AND s.has_audience IS NOT TRUE AND ${condition}
  ORDER BY s.state = 'WITHDRAWN', i.passed_on > 0,
    ${distanceMsSql}, s.state = 'PAUSED',
    i.price, i.item_id LIMIT 1`;

/** Finds the sale in which a partner's order is sold. */
@Injectable()
export class OfferStore {
  private readonly finder = new Batcher<Wanted, Offer | null>((wanted) => this.findAll(wanted), {
    sizeMax: 512,
    batchesInFlightMax: 1,
    paceMs: () => 10,
  });

  constructor(
    private readonly database: Database,
    private readonly audiences: SaleAudiences,
  ) {}

  /** The ids of the reservations follow from the partner's order. Null: the partner may not sell this SKU, or no sale has it. */
  async placeOf(
    { name, merchantId, skuIds }: Partner,
    { orderId, skuId, quantity, buyer }: OrderCall,
  ): Promise<Placed | null> {
    const offer = skuIds.includes(skuId) ? await this.find({ merchantId, skuId }) : null;
    if (!offer) return null;
    const { saleId, itemId, lanes, sessions } = offer;
    type Secret = Pick<Offer, 'saleId' | 'ridSecret'>;
    // No buyer can make these ids, because an idempotency key has no line break.
    const idOf = (sale: Secret, what: string): string =>
      deriveRid(sale.saleId, sale.ridSecret, name, `\npartner\n${what}`);
    // The partner's name for the buyer is not stored, only this pseudonym. It is another one in each sale, and has one spelling.
    const accountIn = (sale: Secret): string =>
      `partner:${name}:${idOf(sale, buyer === null ? `order\n${orderId}` : `buyer\n${buyer}`).slice(-22)}`;
    const accountId = accountIn(offer);
    // `findAll` has checked the audience.
    const exclusiveSales = buyerChecksOf('partner', 'admission', {
      audience: [],
      'one-session': sessions ?? [],
    }).flat();
    return {
      place: { saleId, itemId, accountId, lane: laneOf({ lanes }, accountId) },
      rids: Array.from({ length: quantity }, (_, number) => idOf(offer, `voucher\n${orderId}\n${number}`)),
      accounts: buyer === null ? [] : exclusiveSales.map(accountIn),
    };
  }

  private async find(wanted: Wanted): Promise<Offer | null> {
    for (;;) {
      const offer = await this.finder.request(wanted);
      if (offer?.hasAudience !== null) return offer;
      await this.audiences.learn(offer.saleId);
    }
  }

  /**
   * Takes an open sale, otherwise the one that is nearest in time; of several the cheapest. A session that has passed on its units comes
   * after the others. Free vouchers would need no payment. The vouchers of a raffle are only for its winners, and those of a
   * sale with an audience only for its members.
   */
  private async findAll(wanted: readonly Wanted[]): Promise<(Offer | null)[]> {
    const textOf = ({ merchantId, skuId }: Wanted): string => `${merchantId}\n${skuId}`;
    const rows = await this.database.query<Offer>({
      name: 'partner-offers',
      text: `SELECT w.*, o.* FROM json_to_recordset($1) AS w ("merchantId" text, "skuId" text), LATERAL (
          (${bestOfferSql(isOpenSql)}) UNION ALL (${bestOfferSql('true')}) LIMIT 1) AS o`,
      values: [JSON.stringify([...new Map(wanted.map((one) => [textOf(one), one])).values()])],
    });
    const found = new Map(rows.map((row) => [textOf(row), row]));
    return wanted.map((one) => found.get(textOf(one)) ?? null);
  }
}
