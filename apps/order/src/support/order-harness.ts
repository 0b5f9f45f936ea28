import { randomBytes, randomUUID } from 'node:crypto';
import {
  itemId,
  deriveRid,
  type RequestOf,
  type ReleaseReason,
  type Reservation,
  type SaleDocument,
  type View,
} from '@floodgate/contracts';
import type { PaymentProvider } from '@floodgate/payment-providers';
import { FakeProvider } from '@floodgate/payment-providers/testing';
import { Database, Jobs, setLogLevel, type Transaction } from '@floodgate/platform';
import { eventually, MessagingHarness, startService, type RunningService } from '@floodgate/platform/testing';
import { expect } from '@jest/globals';
import type { Type } from '@nestjs/common';
import { AppModule } from '../app.module.js';
import type { WarehouseConfig } from '../config.js';
import { PaymentProviders } from '../payment/provider/payment-providers.js';
import type { OrderRow } from '../purchase/order/order-row.js';
import { OrderStore } from '../purchase/order/order.store.js';
import { isSold, type OrderState } from '../purchase/order/order-transitions.js';
import { PurchaseService } from '../purchase/place-order/purchase.service.js';
import type { DrawConfig } from '../raffle/proof/draw-settings.js';
import { accepted } from './accepted.js';
import { FakePromotion } from './fake-promotion.js';

export const price = 250;
export const currency = 'GBP';
const codeSecrets = {
  CODE_KEYS: [{ id: 'k1', secret: 'code-secret-of-the-tests' }],
  CODE_FINGERPRINT_KEY: 'code-fingerprint-of-the-tests',
};
const unreachable = 'http://127.0.0.1:9';

/** A reservation of one unit. */
export interface Placed {
  saleId: string;
  rid: string;
  accountId: string;
  reservation: Reservation;
}

/** The counters of a sale with one item. */
export interface Units {
  held: number;
  sold: number;
  free: number;
}

/**
 * The order service on real servers, and short methods for tests. The payment provider is a fake unless `sandbox`
 * is given.
 */
export class OrderHarness {
  private seckill: MessagingHarness | undefined;

  private constructor(
    readonly service: RunningService,
    readonly provider: FakeProvider,
    readonly promotion: FakePromotion,
  ) {}

  /**
   * @param sandbox the real sandbox provider
   * @param beside starts a second instance on the same database, with the same provider; stop it before the first one
   * @param others providers besides `sandbox`
   * @param settings an external warehouse, or a witness
   * @param through changes the database URL, for example to a proxy
   */
  static async start(
    sandbox?: { url: string; apiKey: string; webhookSecret: string; callbackUrl: string },
    beside?: OrderHarness,
    others: (database: Database) => PaymentProvider[] = () => [],
    settings: WarehouseConfig & DrawConfig & { PUBLIC_URL?: string } = {},
    through: (databaseUrl: string) => string = (url) => url,
  ): Promise<OrderHarness> {
    setLogLevel('fatal');
    const provider = beside?.provider ?? new FakeProvider();
    const promotion = beside?.promotion ?? new FakePromotion();
    const service = await startService(
      ({ DATABASE_URL }) =>
        AppModule.with({
          DATABASE_URL: through(DATABASE_URL),
          SANDBOX_URL: sandbox?.url ?? unreachable,
          SANDBOX_API_KEY: sandbox?.apiKey ?? 'key',
          SANDBOX_WEBHOOK_SECRET: [sandbox?.webhookSecret ?? 'secret'],
          CALLBACK_URL: sandbox?.callbackUrl ?? unreachable,
          ...codeSecrets,
          ...settings,
        }),
      (builder) =>
        sandbox
          ? promotion.install(builder)
          : promotion
              .install(builder)
              .overrideProvider(PaymentProviders)
              .useFactory({
                factory: (database: Database) => new PaymentProviders([provider, ...others(database)]),
                inject: [Database],
              }),
      beside?.service.place,
    );
    // Its probes would use up the failures that tests prepare at a provider, and add to the calls that they count.
    await service.get(Jobs).stop('provider-outages');
    return new OrderHarness(service, provider, promotion);
  }

  /** Starts a fake of seckill with these controllers. It stops with the service. */
  async withSeckill(...controllers: Type[]): Promise<this> {
    const { namespace } = this.service.place;
    this.seckill = await (await MessagingHarness.start({ controllers, namespace, service: 'seckill' })).ready();
    return this;
  }

  get database(): Database {
    return this.service.get(Database);
  }
  get purchaseService(): PurchaseService {
    return this.service.get(PurchaseService);
  }
  get orders(): OrderStore {
    return this.service.get(OrderStore);
  }

  /** An approved sale of one item, which the service has copied. */
  async sale(changes: Partial<SaleDocument> = {}, quota = 10): Promise<SaleDocument> {
    const saleId = changes.saleId ?? randomBytes(5).toString('hex');
    const now = Date.now();
    const sale: SaleDocument = {
      saleId,
      version: 3,
      state: 'APPROVED',
      title: 'Test sale',
      merchantId: 'm-1',
      mode: 'race',
      opensAtMs: now - 1_000,
      closesAtMs: now + 600_000,
      paymentWindowMs: 600_000,
      latePayment: 'refund',
      limits: { perAccount: null, perIp: null },
      challenge: 'none',
      currency,
      ridSecret: randomBytes(32).toString('hex'),
      lanes: 1,
      personRule: 'mailbox',
      items: [
        {
          itemId: itemId(saleId, 1),
          skuId: `sku-${saleId}`,
          title: 'Item',
          imageUrl: null,
          kind: 'goods',
          price,
          listPrice: null,
          quota,
          perAccount: null,
        },
      ],
      ...changes,
    };
    await this.service.publisher.publish('sale.approved', sale);
    await eventually(async () =>
      expect(await this.database.query('SELECT FROM sale WHERE sale_id = $1', [saleId])).toHaveLength(1),
    );
    return sale;
  }

  /** A reservation as Redis would make it. Nothing is written yet. */
  reserved(sale: SaleDocument, accountId: string = randomUUID()): Placed {
    const orderId = deriveRid(sale.saleId, sale.ridSecret, accountId, randomUUID());
    const reservation: Reservation = {
      rid: orderId,
      accountId,
      ipHash: '',
      items: [{ itemId: sale.items[0]!.itemId, quantity: 1 }],
      number: 1,
      reservedAtMs: Date.now(),
    };
    return { saleId: sale.saleId, rid: orderId, accountId, reservation };
  }

  /** An order that waits for payment. Creates a new sale unless `sale` is given. */
  async order(sale?: SaleDocument): Promise<Placed> {
    const placed = this.reserved(sale ?? (await this.sale()));
    await this.database.transaction((tx) => this.purchaseService.place(tx, placed.saleId, 0, [placed.reservation]));
    expect(await this.state(placed)).toBe('PENDING');
    return placed;
  }

  /** An order in the given state. Creates a new sale unless `sale` is given. For CLOSING, see {@link startClosing}. */
  async orderIn(
    state: OrderState,
    { sale, reason = 'payment-timeout' }: { sale?: SaleDocument; reason?: ReleaseReason } = {},
  ): Promise<Placed> {
    if (state === 'STUCK') {
      const placed = this.reserved(sale ?? (await this.sale()));
      await this.database.transaction((tx) => this.purchaseService.park(tx, placed.saleId, 0, [placed.reservation]));
      return placed;
    }
    const placed = await this.order(sale);
    const { saleId, rid } = placed;
    await this.database.transaction(async (tx) => {
      if (isSold(state)) await this.purchaseService.markPaid(tx, saleId, [rid]);
      if (state === 'FULFILLED') await this.orders.fulfil(tx, saleId, [rid]);
      if (state === 'REFUNDING') await this.orders.startRefunding(tx, saleId, [rid], 'sale-withdrawn');
      if (state === 'CLOSED') await this.purchaseService.closeOrders(tx, saleId, [rid], reason);
      if (state === 'CLOSING') await this.startClosing(tx, placed);
    });
    expect((await this.row(placed)).state).toBe(state);
    return placed;
  }

  /** The order closes for `payment-timeout`, and the sweeper ignores it for a minute. */
  async startClosing(tx: Transaction, { saleId, rid }: Placed): Promise<void> {
    await this.orders.startClosing(tx, saleId, [rid], 'payment-timeout');
    await tx.query(`UPDATE orders SET next_attempt_at = clock_timestamp() + interval '1 minute' WHERE rid = $1`, [rid]);
  }

  async row({ rid }: Pick<Placed, 'rid'>): Promise<OrderRow> {
    const row = await this.orders.find(rid);
    if (!row) throw new Error(`there is no order ${rid}`);
    return row;
  }

  /** The state, with the reason if there is one. */
  async state(placed: Pick<Placed, 'rid'>): Promise<string> {
    const { state, reason } = await this.row(placed);
    return reason ? `${state} ${reason}` : state;
  }

  async units({ saleId }: Pick<Placed, 'saleId'>): Promise<Units> {
    const [row] = await this.database.query<Units>(
      'SELECT held, sold, allotment - held - sold - burned AS free FROM lane_item WHERE sale_id = $1',
      [saleId],
    );
    return row!;
  }

  /** The ledger entries of an order, oldest first. */
  async entries({ rid }: Pick<Placed, 'rid'>): Promise<string[]> {
    const rows = await this.database.query<{ entry: string }>(
      'SELECT entry FROM ledger WHERE operation_id = $1 ORDER BY seq',
      [rid],
    );
    return rows.map((row) => row.entry);
  }

  startPayment(placed: Pick<Placed, 'rid' | 'accountId'>, changes: Partial<RequestOf<'start-payment'>> = {}) {
    const request = {
      rid: placed.rid,
      accountId: placed.accountId,
      key: randomUUID(),
      provider: 'sandbox',
      returnUrl: null,
    };
    // The gateway has the same time-out.
    return this.service.client.request('start-payment', { ...request, ...changes }, { timeoutMs: 10_000 });
  }

  /** Starts a payment; throws if it is refused. */
  async payment(placed: Placed): Promise<View.PaymentView> {
    return accepted(await this.startPayment(placed)).payment;
  }

  cancel(placed: Pick<Placed, 'rid' | 'accountId'>, changes: Partial<RequestOf<'cancel-order'>> = {}) {
    return this.service.client.request('cancel-order', {
      rid: placed.rid,
      accountId: placed.accountId,
      key: randomUUID(),
      reservation: null,
      ...changes,
    });
  }

  async stop(): Promise<void> {
    await this.seckill?.close();
    await this.service.stop();
  }
}
