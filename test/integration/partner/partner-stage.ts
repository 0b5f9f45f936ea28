import { expect } from '@jest/globals';
import { randomBytes, randomUUID } from 'node:crypto';
import {
  itemId,
  problems,
  type Actor,
  type RequestOf,
  type RequestName,
  type SaleDocument,
} from '@floodgate/contracts';
import type { Database } from '@floodgate/platform';
import { CallbackReceiver, callOf, eventually } from '@floodgate/platform/testing';
import { OutsideMoneyStore } from '../../../apps/order/src/payment/money-records/outside-money.store.js';
import { OutsideProvider } from '../../../apps/order/src/payment/provider/outside-provider.js';
import { signatureOf, type SignedCall } from '../../../tools/scenario/src/partner/partner-client.js';
import { TwoServices } from '../reconcile/two-services.js';

export interface Caller {
  name: string;
  secret: string;
}

export const merchant = { accountId: 'm-1', roles: ['merchant'] };
export const providers = (database: Database) => [new OutsideProvider(new OutsideMoneyStore(database))];
const patience = { timeoutMs: 30_000 };

export type PartnerChanges = Partial<RequestOf<'savePartner'>['body']> & { actor?: Actor; name?: string };

/** The real order and seckill services, with methods for what merchants and their partners do. */
export class PartnerStage {
  readonly receiver = new CallbackReceiver();
  private callbackUrl = '';

  private constructor(readonly services: TwoServices) {}

  static async start(): Promise<PartnerStage> {
    const stage = new PartnerStage(await TwoServices.start(providers));
    stage.callbackUrl = await stage.receiver.start();
    return stage;
  }

  async stop(): Promise<void> {
    await this.services.stop();
    await this.receiver.stop();
  }

  /** Returns the value of the response, or the status and the members of its problem document. */
  async request<N extends RequestName>(name: N, body: RequestOf<N>): Promise<any> {
    const response: any = await this.services.order.service.client.request(name, body, patience);
    const { ok, value, code, extra } = response;
    return ok ? value : { status: problems[code as keyof typeof problems].status, code, ...extra };
  }

  sql(text: string, ...values: unknown[]): Promise<any[]> {
    return this.services.order.database.query(text, values);
  }

  /** An open sale of one voucher, which costs 250. */
  async sale({ quota = 10, codes = 20, skuId = `sku-${randomUUID()}`, ...changes }: SaleChanges = {}) {
    const saleId = randomBytes(5).toString('hex');
    const item = {
      itemId: itemId(saleId, 1),
      skuId,
      title: 'Dinner',
      imageUrl: null,
      listPrice: null,
      perAccount: null,
    };
    const items = [{ ...item, kind: 'voucher' as const, price: 250, quota }];
    const imported = Array.from({ length: codes }, (_, nth) => `V-${saleId}-${nth}`);
    await this.services.order.service.client.request('import-codes', {
      importId: randomUUID(),
      chunk: 0,
      actor: merchant,
      saleId,
      itemId: item.itemId,
      codes: imported,
    });
    return { ...(await this.services.sale({ saleId, items, ...changes })), skuId };
  }

  save({ actor = merchant, name = `p-${randomUUID().slice(0, 8)}`, ...changes }: PartnerChanges): Promise<any> {
    return this.request(
      'savePartner',
      callOf({
        actor,
        path: { name },
        body: { skuIds: ['x'], callbackUrl: this.callbackUrl, ...changes },
      }),
    );
  }

  /** A new sale and a partner that may sell its voucher. It replaces the partners of earlier tests. */
  async selling(changes: SaleChanges = {}) {
    const sale = await this.sale(changes);
    await this.sql('UPDATE partner SET key_id = NULL, sealed = NULL');
    const partner: Caller = await this.save({ skuIds: [sale.skuId] });
    const order = (quantity = 1, more: object = {}) =>
      new PartnerOrder(this, partner, { skuId: sale.skuId, quantity, ...more });
    return { sale, partner, order };
  }

  /** @param path below the partner's orders */
  signed({ name, secret }: Caller, method: SignedCall['method'], path: string, body: object): SignedCall {
    const call = { method, path: `/v1/partners/${name}/orders/${path}`, body: JSON.stringify(body) };
    return { ...call, signature: signatureOf(secret, call) };
  }

  /** Passes a request on, as the gateway does. */
  send({ method, path, body, signature }: SignedCall): Promise<any> {
    const [name = '', , orderId = '', call = 'pre-order'] = path.split('/').slice(3);
    const route = orderId === 'query' ? { call: 'query', orderId: null } : { call, orderId };
    const sent = {
      method,
      url: path,
      headers: { 'x-signature': signature },
      body: Buffer.from(body).toString('base64'),
    };
    return this.request('partner-call', { name, ...route, ...sent });
  }

  redeem(...codes: string[]): Promise<any> {
    return this.request('redeem-at-till', { actor: merchant, codes });
  }

  /** Runs `work` while the vouchers of a pre-order cannot be paid. */
  whileLocked<T>(id: string, work: () => Promise<T>): Promise<T> {
    return this.services.order.database.transaction(async (tx) => {
      await tx.query(
        'SELECT FROM orders o, partner_order p WHERE p.order_id = $1 AND o.rid = ANY(p.rids) FOR UPDATE OF o',
        [id],
      );
      return work();
    });
  }
}

type SaleChanges = Partial<SaleDocument> & { quota?: number; codes?: number; skuId?: string };

/** An order of a partner. Its calls are repeated while the platform says that it is not finished. */
export class PartnerOrder {
  readonly id = randomUUID();

  constructor(
    private readonly stage: PartnerStage,
    private readonly partner: Caller,
    private readonly wanted: object,
  ) {}

  preOrder(): Promise<any> {
    return this.settled('PUT', this.id, this.wanted);
  }

  issue(changes: object = {}): Promise<any> {
    return this.settled('POST', `${this.id}/issue`, { ...this.wanted, ...changes });
  }

  issueOnce(): Promise<any> {
    return this.stage.send(this.stage.signed(this.partner, 'POST', `${this.id}/issue`, this.wanted));
  }

  refund(body: object = {}): Promise<any> {
    return this.settled('POST', `${this.id}/refund`, body);
  }

  async rids(): Promise<string[]> {
    return (await this.stage.sql('SELECT rids FROM partner_order WHERE order_id = $1', this.id))[0].rids;
  }

  /** The states of our orders, each with the money that the partner has not returned. */
  async rows(): Promise<string[]> {
    const rows = await this.stage.sql(
      `SELECT o.state || ' ' || coalesce(m.amount - m.returned, 0) AS row FROM orders o
       LEFT JOIN outside_money m ON m.order_id = o.rid WHERE o.rid = ANY($1) ORDER BY 1`,
      await this.rids(),
    );
    return rows.map(({ row }) => row);
  }

  callbacks(): any[] {
    return this.stage.receiver.bodies<any>().filter(({ id }) => id === this.id);
  }

  private settled(method: SignedCall['method'], path: string, body: object): Promise<any> {
    return eventually(async () => {
      const response = await this.stage.send(this.stage.signed(this.partner, method, path, body));
      expect(['RESERVING', 'ISSUING']).not.toContain(response.state);
      return response;
    });
  }
}

export const codesOf = ({ vouchers }: any): string[] => vouchers.map(({ code }: any) => code);
export const statesOf = ({ vouchers }: any): string[] => vouchers.map(({ state }: any) => state);
