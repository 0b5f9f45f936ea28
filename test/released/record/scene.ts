import { randomUUID } from 'node:crypto';

import type { Pool } from 'pg';

import type { MailServer } from '../../../apps/notification/src/support/mail-server.js';
import { Api, expectStatus, type Buyer, type ItemInput } from '../../support/api.js';
import { eventually } from '../../support/eventually.js';
import { Sandbox } from '../../support/payments/sandbox.js';
import type { StripeAccount } from '../../support/payments/stripe-account.js';
import type { Names, Recording } from '../released-data.js';
import type { Listener } from './listener.js';

/** A time in the far future, so that recorded work never becomes due. */
export const never = '2099-01-01T00:00:00.000Z';

export const skuOf = (title: string): string => title.toLowerCase().replaceAll(/\W+/g, '-');

export interface Ordered {
  buyer: Buyer;
  id: string;
}

/** Helpers for the seeds. They use the API, and SQL for states that need time or a fault. */
export class Scene {
  readonly names: Names = { sales: {}, orders: {}, partnerSecrets: {} };
  readonly exports: Recording['exports'] = {};
  readonly sandbox: Sandbox;

  constructor(
    readonly api: Api,
    readonly sql: Pool,
    readonly listener: Listener,
    readonly mail: MailServer,
    readonly stripe: StripeAccount,
    readonly sandboxKey: string,
    readonly sandboxUrl: string,
  ) {
    this.sandbox = new Sandbox(sandboxUrl, sandboxKey);
  }

  /** Gives an order the name by which tests find it. */
  name(name: string, order: Ordered): Ordered {
    const [saleId = ''] = order.id.split('.');
    this.names.orders[name] = { saleId, orderId: order.id, accountId: order.buyer.accountId };
    return order;
  }

  /** Creates an armed sale that stays open, unless `changes` differ. */
  async sale(title: string, items: Partial<ItemInput>[], changes: Record<string, unknown> = {}): Promise<string> {
    const named = items.map((item, at) => ({
      skuId: `${skuOf(title)}-${at + 1}`,
      ...item,
    }));
    return (await this.api.armedSale(named, { title, closesAt: never, ...changes })).id;
  }

  async reserve(saleId: string, name: string, { item = 1, quantity = 1 } = {}): Promise<Ordered> {
    const buyer = this.api.buyer(name);
    // A request gets 503 while its units move between lanes.
    const response = await buyer.reserveUntilDecided(saleId, [{ itemId: `${saleId}-${item}`, quantity }]);
    return { buyer, id: expectStatus(202, response).reservationId };
  }

  async order(saleId: string, name: string, which: { item?: number; quantity?: number } = {}): Promise<Ordered> {
    const ordered = await this.reserve(saleId, name, which);
    await ordered.buyer.until(ordered.id, ['ORDERED']);
    return ordered;
  }

  /** Opens a payment and decides on the provider's page. */
  async settle({ buyer, id }: Ordered, outcome: 'capture' | 'decline'): Promise<void> {
    const { redirectUrl } = expectStatus(201, await buyer.startPayment(id));
    if ((await buyer.settle(redirectUrl, { outcome })) !== 202) throw new Error(`the provider refused to ${outcome}`);
  }

  async buy(saleId: string, name: string, which: { item?: number; quantity?: number } = {}): Promise<Ordered> {
    const ordered = await this.order(saleId, name, which);
    await this.settle(ordered, 'capture');
    await ordered.buyer.until(ordered.id, ['PAID', 'FULFILLED']);
    return ordered;
  }

  async act(role: string, method: string, path: string, body?: unknown, status = 200): Promise<any> {
    return expectStatus(status, await this.api.admin(role, method, path, body));
  }

  /** An operator's request that needs an idempotency key. */
  async actOnce(path: string, body: unknown, status = 200): Promise<any> {
    const token = this.api.as('o-test', 'operator');
    return expectStatus(status, await this.api.call('POST', `/v1/admin${path}`, { token, key: randomUUID(), body }));
  }

  /** Ends the payment window of these orders now. */
  async endTimeToPay(...orders: Ordered[]): Promise<void> {
    await this.sql.query('UPDATE orders.orders SET pay_by = clock_timestamp() WHERE rid = ANY($1)', [
      orders.map(({ id }) => id),
    ]);
  }

  /** Waits until a query finds something. */
  async untilFound(query: string, values: unknown[] = []): Promise<any> {
    return eventually(
      async () => {
        const { rows } = await this.sql.query(query, values);
        if (rows.length === 0) throw new Error(`nothing found by ${query} with ${JSON.stringify(values)}`);
        return rows[0];
      },
      { timeoutMs: 60_000 },
    );
  }

  /** Creates an order that Postgres refuses, and waits for its dead letter. */
  async park(saleId: string, name: string): Promise<Ordered & { letterId: string }> {
    const parked = await this.poison(saleId, name);
    await this.cure();
    return parked;
  }

  /** The same, but Postgres refuses the order until `cure` is called. */
  async poison(saleId: string, name: string): Promise<Ordered & { letterId: string }> {
    await this.refusePoisoned();
    const ordered = await this.reserve(saleId, `poison-${name}`);
    const found = 'SELECT id FROM orders.dead_letter WHERE $1 = ANY(reservation_ids)';
    const { id: letterId } = await this.untilFound(found, [ordered.id]);
    await this.untilFound(`SELECT FROM orders.orders WHERE rid = $1 AND state = 'STUCK'`, [ordered.id]);
    return { ...ordered, letterId };
  }

  /** Makes Postgres refuse the orders of accounts that begin with `poison`, until `cure` is called. */
  async refusePoisoned(): Promise<void> {
    await this.sql.query(poisonSql);
  }

  async cure(): Promise<void> {
    await this.sql.query('DROP FUNCTION public.refuse_poison() CASCADE');
  }
}

const poisonSql = `
  CREATE OR REPLACE FUNCTION public.refuse_poison() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN RAISE EXCEPTION 'poisoned account'; END $$;
  CREATE TRIGGER refuse_poison BEFORE INSERT OR UPDATE ON orders.orders FOR EACH ROW
    WHEN (NEW.account_id LIKE 'poison%' AND NEW.state = 'PENDING') EXECUTE FUNCTION public.refuse_poison()`;
