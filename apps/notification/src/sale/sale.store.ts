import {
  laterWaves,
  serviceActor,
  type MessageBody,
  type SaleDocument,
  type SaleView,
  type Wave,
} from '@floodgate/contracts';
import { Database, RequestClient, unlessSilent, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import QuickLRU from 'quick-lru';
import { noteSaleMerchants } from './sale-merchants.js';

/** An item of a sale, as messages name it. */
export interface Goods {
  itemId: string;
  title: string;
  /** Shared by the variants of a product. */
  product?: string | undefined;
  /** How the item is delivered, or where it is collected. */
  deliveryNote?: string | undefined;
  quota: number;
  /** Rises with each change of the quota after the approval; absent before the first. */
  stockVersion?: number | undefined;
  /** How many waves come after the opening, and when they have come. Absent: none. */
  laterWaves?: number | undefined;
  wavesAddedAtMs?: number[] | undefined;
}

/** What messages say about a sale. `goods` is null if an earlier release stored the sale. */
export interface SaleFacts {
  saleId: string;
  title: string;
  goods: Goods[] | null;
  /** Whether buyers pay when they collect the goods. */
  isPickup?: boolean;
}

export interface StoredSale extends SaleFacts {
  closesAtMs: number;
  /** Only in a raffle. */
  entriesCloseAtMs?: number | null;
  /** Whether orders may have other titles than these. */
  isReworded: boolean;
}

/** Where the buyers of a sale pay. */
export interface Checkout {
  /** The shop's `checkoutUrl`. */
  url: string | null;
  /** Nobody can pay through Floodgate. */
  isPaidInShop: boolean;
}

export const saleReader = serviceActor('notification');
const requestTimeoutMs = 2_000;
const factsKeptMs = 10_000;

/** Copies of the sales, for messages about them. Changes may arrive twice and in any order. */
@Injectable()
export class SaleStore {
  private readonly fetched = new QuickLRU<string, SaleFacts>({ maxSize: 1_000, maxAge: factsKeptMs });

  constructor(
    private readonly database: Database,
    private readonly client: RequestClient,
  ) {}

  /** Stores an approved sale. Later changes that are already stored stay. */
  async note(sale: SaleDocument): Promise<void> {
    const { saleId, version, state, title, opensAtMs, closesAtMs, entriesCloseAtMs = null, collectByMs, items } = sale;
    await this.database.transaction(async (tx) => {
      await tx.query(
        'INSERT INTO digest_sale (sale_id, version, state) VALUES ($1, $2, $3) ON CONFLICT (sale_id) DO NOTHING',
        [saleId, version, state],
      );
      await noteSaleMerchants(tx, [sale]);
      const known = await lockGoods(tx, saleId);
      const changed = await tx.query(
        `UPDATE digest_sale SET title = $4, document_version = $2, is_pickup = $7, checkout_url = $9, is_paid_in_shop = $10,
           opens_at = CASE WHEN $2 < version AND opens_at IS NOT NULL THEN opens_at ELSE to_timestamp($5 / 1000.0) END,
           closes_at = CASE WHEN $2 < version AND closes_at IS NOT NULL THEN closes_at ELSE to_timestamp($6 / 1000.0) END,
           entries_close_at = CASE WHEN $2 < version AND entries_close_at IS NOT NULL THEN entries_close_at
             ELSE to_timestamp($8::bigint / 1000.0) END,
           ${movedSql('$2 >= version', '$2', 'to_timestamp($5 / 1000.0)', 'to_timestamp($6 / 1000.0)', '$3')},
           state = CASE WHEN $2 > version THEN $3 ELSE state END, version = greatest(version, $2)
         WHERE sale_id = $1 AND coalesce(document_version, 0) <= $2 RETURNING sale_id`,
        [
          saleId,
          version,
          state,
          title,
          opensAtMs,
          closesAtMs,
          collectByMs !== undefined,
          entriesCloseAtMs,
          sale.shop?.checkoutUrl ?? null,
          sale.payment === 'shop',
        ],
      );
      if (changed.length > 0) await keepGoods(tx, saleId, newest(known ?? [], items.map(goodsOf)));
    });
  }

  /** Stores a newer state of a sale, and its times if the message has them. */
  async noteChange({ saleId, version, state, ...times }: MessageBody<'sale.changed'>): Promise<void> {
    await this.database.query(
      `INSERT INTO digest_sale AS s (sale_id, version, state, opens_at, closes_at, entries_close_at)
       VALUES ($1, $2, $3, to_timestamp($4::bigint / 1000.0), to_timestamp($5::bigint / 1000.0), to_timestamp($6::bigint / 1000.0))
       ON CONFLICT (sale_id) DO UPDATE SET version = $2, state = $3, opens_at = coalesce(excluded.opens_at, s.opens_at),
         entries_close_at = coalesce(excluded.entries_close_at, s.entries_close_at),
         closes_at = coalesce(excluded.closes_at, s.closes_at),
           ${movedSql('true', '$2', 'excluded.opens_at', 'excluded.closes_at', '$3', 's.')}
       WHERE s.version < $2`,
      [saleId, version, state, times.opensAtMs ?? null, times.closesAtMs ?? null, times.entriesCloseAtMs ?? null],
    );
  }

  async noteReworded(saleId: string): Promise<void> {
    await this.database.query('UPDATE digest_sale SET is_reworded = true WHERE sale_id = $1', [saleId]);
  }

  /**
   * Reads the titles and delivery notes again, for messages that have no order's offer. If promotion does not answer,
   * the old ones stay.
   */
  async renewWords(saleId: string): Promise<void> {
    const sale = await this.fetchSale(saleId);
    if (!sale) return;
    const items = new Map(sale.items.map(({ id, title, deliveryNote }) => [id, { title, deliveryNote }]));
    await this.database.transaction(async (tx) => {
      const goods = await lockGoods(tx, saleId);
      if (!goods) return;
      await keepGoods(
        tx,
        saleId,
        goods.map((item) => ({ ...item, ...items.get(item.itemId) })),
      );
      await tx.query('UPDATE digest_sale SET title = $2 WHERE sale_id = $1', [saleId, sale.title]);
    });
  }

  async noteStock({ saleId, items }: MessageBody<'stock.changed'>): Promise<void> {
    await this.find([saleId]);
    await this.database.transaction(async (tx) => {
      const goods = await lockGoods(tx, saleId);
      // The message is tried again.
      if (!goods) throw new Error(`the items of the sale ${saleId} are not known yet`);
      await keepGoods(tx, saleId, newest(items, goods));
    });
  }

  /** The sales, by id. Sales that are not stored are missing. */
  async find(saleIds: readonly string[]): Promise<Map<string, StoredSale>> {
    const rows = await this.database.query<StoredSale>({
      name: 'sale-facts',
      text: `SELECT sale_id AS "saleId", title, goods, is_pickup AS "isPickup", is_reworded AS "isReworded",
          (extract(epoch FROM closes_at) * 1000)::bigint AS "closesAtMs",
            (extract(epoch FROM entries_close_at) * 1000)::bigint AS "entriesCloseAtMs"
        FROM digest_sale WHERE sale_id = ANY($1::text[]) AND title IS NOT NULL`,
      values: [[...new Set(saleIds)]],
    });
    for (const sale of rows) sale.goods ??= await this.fetchGoods(sale.saleId);
    return new Map(rows.map((sale) => [sale.saleId, sale]));
  }

  /** As it was when the sale was armed. */
  async checkoutOf(saleId: string): Promise<Checkout> {
    const [row] = await this.database.query<Checkout>(
      'SELECT checkout_url AS url, is_paid_in_shop AS "isPaidInShop" FROM digest_sale WHERE sale_id = $1',
      [saleId],
    );
    return row ?? { url: null, isPaidInShop: false };
  }

  /** Asks promotion for the titles, because the sale itself arrives only when it is armed. Null while promotion does not answer. */
  async fetchFacts(saleId: string): Promise<SaleFacts | null> {
    const known = this.fetched.get(saleId);
    if (known) return known;
    const sale = await this.fetchSale(saleId);
    if (!sale) return null;
    const goods = sale.items.map(({ id, title, product, quota }) => ({ itemId: id, title, product, quota }));
    const facts = { saleId, title: sale.title, goods };
    this.fetched.set(saleId, facts);
    return facts;
  }

  /** Asks promotion for the items of a sale that an earlier release stored without them. Null while promotion does not answer. */
  private async fetchGoods(saleId: string): Promise<Goods[] | null> {
    const items = await this.fetchItems(saleId);
    if (!items) return null;
    return this.database.transaction(async (tx) => {
      const goods = newest((await lockGoods(tx, saleId)) ?? [], items);
      await keepGoods(tx, saleId, goods);
      return goods;
    });
  }

  private async fetchItems(saleId: string): Promise<Goods[] | null> {
    return (await this.fetchSale(saleId))?.items.map((item) => ({ ...item, itemId: item.id })) ?? null;
  }

  private async fetchSale(saleId: string): Promise<SaleView | null> {
    const request = { actor: saleReader, saleId, nowMs: Date.now() };
    const sale = await unlessSilent(this.client.request('get-sale', request, { timeoutMs: requestTimeoutMs }));
    return sale?.ok ? sale.value : null;
  }
}

async function lockGoods(tx: Transaction, saleId: string): Promise<Goods[] | null> {
  const [row] = await tx.query<{ goods: Goods[] | null }>(
    'SELECT goods FROM digest_sale WHERE sale_id = $1 FOR UPDATE',
    [saleId],
  );
  return row?.goods ?? null;
}

async function keepGoods(tx: Transaction, saleId: string, goods: readonly Goods[]): Promise<void> {
  await tx.query('UPDATE digest_sale SET goods = $2, units = $3, items = $4 WHERE sale_id = $1', [
    saleId,
    JSON.stringify(goods),
    goods.reduce((sum, { quota }) => sum + quota, 0),
    goods.length,
  ]);
}

/** The given items, each with the stock that changed last. */
function newest(
  known: readonly Pick<Goods, 'itemId' | 'quota' | 'stockVersion' | 'wavesAddedAtMs'>[],
  items: readonly Goods[],
): Goods[] {
  const knownById = new Map(known.map((item) => [item.itemId, item]));
  return items.map(({ itemId, title, product, deliveryNote, laterWaves: later, ...item }) => {
    const other = knownById.get(itemId);
    const isOld = (other?.stockVersion ?? 0) > (item.stockVersion ?? 0);
    const { quota, stockVersion, wavesAddedAtMs } = isOld ? other! : item;
    return { itemId, title, product, deliveryNote, laterWaves: later, quota, stockVersion, wavesAddedAtMs };
  });
}

const goodsOf = ({ waves, ...item }: Goods & { waves?: readonly Wave[] | undefined }): Goods => ({
  ...item,
  laterWaves: waves && laterWaves(waves).length,
});

/**
 * Notes which times people know, if a new version has other ones or calls the sale off before its opening. They stay
 * until people were told.
 * @param row the prefix of the row's old values
 */
function movedSql(
  applies: string,
  version: string,
  opensAt: string,
  closesAt: string,
  state: string,
  row = '',
): string {
  const isMoved = `${applies} AND (${opensAt} <> ${row}opens_at OR ${closesAt} <> ${row}closes_at
    OR (${state} = 'WITHDRAWN' AND ${row}state <> 'WITHDRAWN' AND ${row}opens_at > clock_timestamp()))`;
  return `moved_in = CASE WHEN ${isMoved} THEN ${version} ELSE ${row}moved_in END,
    told_opens_at = CASE WHEN ${isMoved} THEN coalesce(${row}told_opens_at, ${row}opens_at) ELSE ${row}told_opens_at END,
    told_closes_at = CASE WHEN ${isMoved} THEN coalesce(${row}told_closes_at, ${row}closes_at) ELSE ${row}told_closes_at END`;
}
