import type { MessageBody, MessageName, Reservation, SaleDocument } from '@floodgate/contracts';
import {
  Database,
  Fallback,
  Jobs,
  Outbox,
  Publisher,
  RequestClient,
  Shutdown,
  type Transaction,
} from '@floodgate/platform';
import { createDatabase } from '@floodgate/platform/testing';
import { Global, Module, type DynamicModule, type INestApplicationContext, type Type } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { ExclusionModule } from '../exclusion/exclusion.module.js';
import { migrations } from '../migrations/migrations.js';
import type { OrderRow } from '../purchase/order/order-row.js';
import { OrderStore } from '../purchase/order/order.store.js';
import { PurchaseService } from '../purchase/place-order/purchase.service.js';
import { PurchaseSaga } from '../purchase/place-order/purchase.saga.js';
import { PurchaseModule } from '../purchase/purchase.module.js';
import { QueueModule } from '../queue/queue.module.js';
import { RaffleModule } from '../raffle/raffle.module.js';
import { InventoryStore } from '../stock/inventory/inventory.store.js';
import type { LedgerEntry } from '../stock/ledger/ledger-entries.js';
import { lockStock } from '../stock/ledger/lane-stock.js';
import { LedgerStore } from '../stock/ledger/ledger.store.js';
import { SaleStore } from '../stock/sale/sale.store.js';
import { StockModule } from '../stock/stock.module.js';
import { UpgradeModule } from '../upgrade/upgrade.module.js';

interface SaleOptions {
  /**
   * The quota of an item is 10 by default. With `inventory`, an operator counts that many units after the sale was
   * created.
   */
  items?: (Partial<
    Pick<
      SaleDocument['items'][number],
      'skuId' | 'quota' | 'price' | 'perAccount' | 'product' | 'productLimit' | 'extra'
    >
  > & { inventory?: number })[];
  merchantId?: string;
  perAccount?: number | null;
  lanes?: number;
  /** Any other part of the sale. */
  more?: Partial<SaleDocument>;
}

/** The platform without a broker and without jobs. */
@Global()
@Module({})
class QuietPlatform {
  static with(database: Database): DynamicModule {
    const unused = [Fallback, Publisher, RequestClient].map((provide) => ({ provide, useValue: {} }));
    const jobs = { provide: Jobs, useValue: { wake: () => {}, wakeIn: () => {}, run: async () => {} } };
    const providers = [{ provide: Database, useValue: database }, Outbox, Shutdown, jobs, ...unused];
    return { module: QuietPlatform, providers, exports: providers };
  }
}

@Module({})
class FixtureModule {}

/** The modules `stock` and `purchase` on a new database. It copies sales in the same way as the consumer. Messages stay in the outbox. */
export class PurchaseFixture {
  readonly database = this.get(Database);
  readonly purchaseService = this.get(PurchaseService);
  readonly saga = this.get(PurchaseSaga);
  readonly sales = this.get(SaleStore);
  readonly orders = this.get(OrderStore);
  readonly ledger = this.get(LedgerStore);
  readonly inventory = this.get(InventoryStore);
  private serial = 0;

  private constructor(
    private readonly app: INestApplicationContext,
    private readonly dropDatabase: () => Promise<void>,
  ) {}

  static async start(): Promise<PurchaseFixture> {
    const { url, drop } = await createDatabase({ schema: 'orders', migrations });
    const platform = QuietPlatform.with(new Database({ url, schema: 'orders', applicationName: 'test' }));
    const stock = StockModule.with({
      CODE_KEYS: [{ id: 'k1', secret: 'secret' }],
      CODE_FINGERPRINT_KEY: 'fingerprint',
    });
    const purchase = PurchaseModule.with([platform, stock]);
    const queue = QueueModule.with([stock, purchase]);
    const raffle = RaffleModule.with([stock, purchase], {});
    const exclusion = ExclusionModule.with([stock, purchase, queue, raffle]);
    const root = { module: FixtureModule, imports: [exclusion, UpgradeModule.with([stock, queue])] };
    const options = { logger: false, abortOnError: false } as const;
    return new PurchaseFixture(await NestFactory.createApplicationContext(root, options), drop);
  }

  get<T>(provider: Type<T>): T {
    return this.app.get(provider);
  }

  async drop(): Promise<void> {
    await this.database.close();
    await this.dropDatabase();
  }

  tx<T>(work: (tx: Transaction) => Promise<T>): Promise<T> {
    return this.database.transaction(work);
  }

  /** Creates a sale with stock and returns its id. Items are `<id>-1`, `<id>-2`, …, each of its own SKU unless one is given. */
  async sale({
    items = [{}],
    merchantId = 'merchant',
    perAccount = null,
    lanes = 1,
    more = {},
  }: SaleOptions = {}): Promise<string> {
    const saleId = `S${String(++this.serial).padStart(9, '0')}`;
    const document: SaleDocument = {
      saleId,
      version: 1,
      state: 'APPROVED',
      title: 'Sale',
      merchantId,
      mode: 'race',
      opensAtMs: 0,
      closesAtMs: 4e12,
      paymentWindowMs: 600_000,
      latePayment: 'refund',
      limits: { perAccount, perIp: null },
      challenge: 'none',
      currency: 'GBP',
      ridSecret: 'ab'.repeat(16),
      lanes,
      personRule: 'mailbox',
      items: items.map((item, index) => ({
        itemId: `${saleId}-${index + 1}`,
        skuId: item.skuId ?? `${saleId}-sku-${index + 1}`,
        title: `Item ${index + 1}`,
        imageUrl: null,
        kind: 'goods' as const,
        price: item.price ?? 250,
        listPrice: null,
        quota: item.quota ?? 10,
        perAccount: item.perAccount ?? null,
        product: item.product,
        productLimit: item.productLimit,
        extra: item.extra,
      })),
      ...more,
    };
    await this.tx(async (tx) => {
      await this.sales.copy(tx, document);
      const all = Array.from({ length: lanes }, (_, lane) => lane);
      const stock = await lockStock(
        tx,
        saleId,
        new Map(all.map((lane) => [lane, document.items.map((item) => item.itemId)])),
      );
      const entries = all.flatMap((lane) =>
        document.items.map((item): LedgerEntry => ({
          lane,
          operationId: `arm:${lane}`,
          itemId: item.itemId,
          entry: 'STOCK_IN',
          quantity: Math.floor(item.quota / lanes),
        })),
      );
      await this.ledger.record(
        tx,
        stock,
        entries.filter((entry) => entry.quantity > 0),
        Date.now(),
      );
      await this.inventory.setAside(
        tx,
        document.merchantId,
        document.items.map((item) => item.skuId),
      );
    });
    for (const [index, { inventory }] of items.entries())
      if (inventory !== undefined)
        await this.inventory.count(document.items[index]!.skuId, merchantId, inventory, 'operator');
    return saleId;
  }

  /** Runs `work` in a transaction, and counts the rows of a table that it reads by an index. */
  async rowsRead<T>(table: string, work: (tx: Transaction) => Promise<T>): Promise<{ rows: number; result: T }> {
    return this.tx(async (tx) => {
      const read = async (): Promise<number> => {
        const [row] = await tx.query<{ rows: number }>(
          'SELECT idx_tup_fetch::int AS rows FROM pg_stat_xact_user_tables WHERE relid = $1::regclass',
          [table],
        );
        return row!.rows;
      };
      const before = await read(); // from earlier transactions that Postgres has not added up yet
      const result = await work(tx);
      return { rows: (await read()) - before, result };
    });
  }

  /** A reservation of `quantity` units of the sale's first item, unless `changes` say otherwise. */
  reservation(saleId: string, changes: Partial<Reservation> & { quantity?: number } = {}): Reservation {
    const number = ++this.serial;
    const { quantity = 1, ...rest } = changes;
    return {
      rid: `${saleId}.${String(number).padStart(22, '0')}`,
      accountId: `account-${number}`,
      ipHash: '',
      items: [{ itemId: `${saleId}-1`, quantity }],
      number,
      reservedAtMs: Date.now(),
      ...rest,
    };
  }

  place(saleId: string, reservations: Reservation[], lane = 0): Promise<OrderRow[]> {
    return this.tx((tx) => this.purchaseService.place(tx, saleId, lane, reservations));
  }

  close(
    saleId: string,
    rids: string[],
    reason: NonNullable<OrderRow['reason']> = 'payment-timeout',
  ): Promise<OrderRow[]> {
    return this.tx((tx) => this.purchaseService.closeOrders(tx, saleId, rids, reason));
  }

  async pay(saleId: string, rid: string): Promise<OrderRow | null> {
    return (await this.tx((tx) => this.purchaseService.markPaid(tx, saleId, [rid])))[0] ?? null;
  }

  /** State and reason of each order, such as `PENDING` or `CLOSED order-rejected`; `none` if there is no row. */
  async statesOf(reservations: readonly { rid: string }[]): Promise<string[]> {
    const rows = await Promise.all(reservations.map(({ rid }) => this.orders.find(rid)));
    return rows.map((row) => (row ? [row.state, row.reason].filter(Boolean).join(' ') : 'none'));
  }

  async counters(saleId: string, item = 1): Promise<{ held: number; sold: number; free: number; taken: number }> {
    const [row] = await this.database.query<{ held: number; sold: number; free: number }>(
      `SELECT sum(l.held)::int AS held, sum(l.sold)::int AS sold, sum(l.allotment - l.held - l.sold - l.burned)::int AS free
       FROM lane_item l JOIN sale_item i USING (sale_id, item_id) WHERE i.sale_id = $1 AND i.item_no = $2`,
      [saleId, item],
    );
    const inventory = await this.inventory.find(`${saleId}-sku-${item}`, null);
    if (!inventory.ok) throw new Error(inventory.detail);
    return { ...row!, taken: inventory.value.taken };
  }

  /** The ledger entries of a reservation, oldest first, such as `HOLD 1`. */
  async entries(saleId: string, rid: string): Promise<string[]> {
    const rows = await this.database.query<{ text: string }>(
      `SELECT entry || ' ' || quantity AS text FROM ledger WHERE sale_id = $1 AND operation_id = $2 ORDER BY seq`,
      [saleId, rid],
    );
    return rows.map((row) => row.text);
  }

  /** The messages in the outbox about one sale, oldest first. */
  async messages<N extends MessageName>(name: N, saleId: string): Promise<MessageBody<N>[]> {
    const rows = await this.database.query<{ body: string }>('SELECT body FROM outbox WHERE name = $1 ORDER BY id', [
      name,
    ]);
    return rows
      .map((row) => JSON.parse(row.body) as MessageBody<N> & { saleId: string })
      .filter((body) => body.saleId === saleId);
  }
}
