import { Pool } from 'pg';
import { Chance } from '../../../tools/scenario/src/plan/random.js';
import { Api, expectStatus } from '../api.js';
import { eventually } from '../eventually.js';
import { secretsOf, type Platform } from '../platform.js';
import { Sandbox } from './sandbox.js';
import { Checkouts } from './checkouts.js';
import { TroubledBuyers, type TroubledSale } from './troubled-buyers.js';

/** Every misbehaviour of the sandbox provider, except `down`, which is switched on for a short time. */
const misbehaviour = {
  loseReply: 0.05,
  refuse: 0.05,
  failClose: 0.1,
  failRefunds: 2,
  decline: 0.08,
  captureAfterClose: 0.8,
  captureAfterCloseMs: 400,
  earlyCallback: 0.05,
  dropCallback: 0.12,
  delayCallback: 0.2,
  delayCallbackMs: 4_000,
  repeatCallback: 0.1,
  repeatTimes: 20,
  concurrentCallback: 0.5,
  reorderCallback: 0.1,
  reorderCallbackMs: 3_000,
  wrongAmount: 0.08,
  unknownType: 0.08,
  staleTimestamp: 0.08,
  forgedSignature: 0.08,
};
const buyersAtOnce = 24;
/** Each provider is down for this long. */
const downMs = 2_500;

export interface Troubles {
  orders: number;
  seed: number;
  /** The time to pay an order, in seconds. */
  paymentWindowSeconds: number;
  providers: readonly string[];
  /** The fake for Stripe, if it is one of them. */
  stripe?: unknown;
}

/** Numbers of events in a run. If one of them is 0, the run proves nothing about this event. */
export interface Seen {
  orders: number;
  paid: number;
  captured: number;
  refunded: number;
  late: number;
  switches: number;
}

interface OrderOfSale {
  id: string;
  state: string;
  replaces?: string;
}

/** Plays buyers who use payment providers that misbehave in every way, and checks all payments afterwards. */
export class TroubledMoney {
  private readonly api: Api;
  private readonly postgres: Pool;
  private readonly checkouts: Checkouts;

  private constructor(
    platform: Platform,
    private readonly sandboxes: readonly Sandbox[],
    private readonly troubles: Troubles,
    /** The number of payments before the run. */
    private readonly earlier: number,
  ) {
    this.api = new Api(platform.run);
    this.postgres = new Pool({ connectionString: platform.run.postgres.url, max: 4 });
    this.checkouts = new Checkouts(this.api, new Chance(troubles.seed), troubles.stripe);
  }

  /**
   * Makes both sandbox providers of the platform misbehave, and so the wallets that the first one fakes. The caller
   * must stop the platform.
   */
  static async on(platform: Platform, troubles: Troubles): Promise<TroubledMoney> {
    const { sandboxPayment, secondSandboxPayment } = platform.run;
    const { sandboxApiKey } = secretsOf(platform);
    const sandboxes = [sandboxPayment.url, secondSandboxPayment!.url].map((url) => new Sandbox(url, sandboxApiKey));
    const earlier = await eventually(() => settledPayments(new Api(platform.run), troubles.providers));
    for (const [which, sandbox] of sandboxes.entries())
      await sandbox.misbehave({ ...misbehaviour, seed: troubles.seed + which });
    return new TroubledMoney(platform, sandboxes, troubles, earlier);
  }

  async stop(): Promise<void> {
    await this.postgres.end();
  }

  /** Plays two sales until all payments are settled. Throws unless each captured payment pays one order or was refunded once. */
  async play(settleWithinMs: number): Promise<Seen> {
    const { orders: quota, seed, paymentWindowSeconds, providers } = this.troubles;
    // Alipay and WeChat Pay take only yuan.
    const items = [{ quota, price: { amount: 2_500, currency: 'CNY' } }];
    const changes = { paymentWindowSeconds, closesAt: new Date(Date.now() + 3_600_000).toISOString() };
    const sales = [
      await this.api.armedSale(items, { ...changes, latePayment: 'refund', afterDecline: 'retry' }),
      await this.api.armedSale(items, { ...changes, latePayment: 'reacquire', afterDecline: 'release' }),
    ];
    const buyers = new TroubledBuyers(this.api, this.postgres, new Chance(seed), providers, this.checkouts);
    await this.buyAll(buyers, sales);
    const moved = await eventually(() => this.settled(sales), { timeoutMs: settleWithinMs });
    for (const sandbox of this.sandboxes) await sandbox.misbehave({});
    const used = await this.postgres.query(
      `SELECT DISTINCT provider FROM orders.payment WHERE pays AND sale_id = ANY($1)`,
      [sales.map(({ id }) => id)],
    );
    if (used.rows.length < providers.length) throw new Error(`orders were paid only at ${JSON.stringify(used.rows)}`);
    const seen: Seen = { orders: 0, paid: 0, captured: 0, refunded: 0, late: 0, switches: buyers.switches };
    for (const sale of sales) await this.checkMoney(sale, seen);
    if (seen.captured + seen.refunded !== moved)
      throw new Error(`the settlements have ${moved} payments, the books ${seen.captured + seen.refunded}`);
    return seen;
  }

  private async buyAll(buyers: TroubledBuyers, sales: readonly TroubledSale[]): Promise<void> {
    const { orders } = this.troubles;
    const outages: Promise<void>[] = [];
    const outageAt = new Map<number, () => Promise<void>>([
      [Math.floor(orders / 3), () => this.outage('refuses', 0)],
      [Math.floor((2 * orders) / 3), () => this.outage('hangs', 1)],
    ]);
    let next = 0;
    await Promise.all(
      Array.from({ length: buyersAtOnce }, async () => {
        for (let index = next++; index < orders; index = next++) {
          const outage = outageAt.get(index);
          if (outage) outages.push(outage());
          await buyers.buy(sales[index % sales.length]!, index);
        }
      }),
    );
    await Promise.all(outages);
  }

  private async outage(down: 'refuses' | 'hangs', which: 0 | 1): Promise<void> {
    const seed = this.troubles.seed + which;
    await this.sandboxes[which]!.misbehave({ ...misbehaviour, seed, down });
    const endsAtMs = Date.now() + downMs;
    await eventually(() => {
      if (Date.now() < endsAtMs) throw new Error('still down');
    });
    await this.sandboxes[which]!.misbehave({ ...misbehaviour, seed });
  }

  /**
   * Throws unless the records of all providers equal ours, every audit is clean, and no order is open. Returns the number of
   * captured payments. The providers still misbehave.
   */
  private async settled(sales: readonly TroubledSale[]): Promise<number> {
    const moved = (await settledPayments(this.api, this.troubles.providers)) - this.earlier;
    for (const sale of sales) {
      const audit = await this.api.audit(sale.id);
      if (audit.verdict !== 'clean') throw new Error(`the audit: ${JSON.stringify(audit).slice(0, 2_000)}`);
      const open = (await this.ordersOf(sale)).filter(({ state }) => state === 'ORDERED' || state === 'QUEUED');
      if (open.length > 0) throw new Error(`${open.length} orders are open, the first is ${open[0]!.id}`);
    }
    return moved;
  }

  /** Checks that each paid order has one payment: its own, or that of the order that it replaces. All others must be refunded once. */
  private async checkMoney(sale: TroubledSale, seen: Seen): Promise<void> {
    const orders = await this.ordersOf(sale);
    const statements = await Promise.all(this.sandboxes.map((sandbox) => sandbox.statement(sale.id)));
    const statement = [...statements.flat(), ...this.checkouts.stripeStatement(sale.id)];
    const paid = orders.filter(({ state }) => state === 'PAID');
    const kept = statement.filter(({ state }) => state === 'captured');
    const payers = paid.map((order) => order.replaces ?? order.id).toSorted();
    const kepts = kept.map(({ orderId }) => orderId).toSorted();
    if (JSON.stringify(payers) !== JSON.stringify(kepts))
      throw new Error(`paid orders without their money, or money without an order: ${differences(payers, kepts)}`);
    // Alipay and WeChat Pay allow no dot in ids, and each gets other characters for it.
    for (const { paymentId, state, refundId } of statement)
      if (refundId?.replace(/^refund(\.|_1|\*)/, '') !== (state === 'refunded' ? paymentId : undefined))
        throw new Error(`payment ${paymentId} is ${state}, with the refund ${refundId}`);
    seen.orders += orders.length;
    seen.paid += paid.length;
    seen.captured += kept.length;
    seen.refunded += statement.filter(({ state }) => state === 'refunded').length;
    seen.late += orders.filter(({ replaces }) => replaces !== undefined).length;
  }

  private async ordersOf({ id }: TroubledSale): Promise<OrderOfSale[]> {
    const orders: OrderOfSale[] = [];
    for (let cursor = ''; ;) {
      const page = expectStatus(200, await this.api.admin('merchant', 'GET', `/sales/${id}/orders?limit=100${cursor}`));
      orders.push(...(page.items as OrderOfSale[]));
      if (page.nextCursor === null) return orders;
      cursor = `&cursor=${encodeURIComponent(page.nextCursor)}`;
    }
  }
}

/** Returns the number of captured payments at the providers. Throws if their records differ from ours. */
async function settledPayments(api: Api, providers: readonly string[]): Promise<number> {
  let moved = 0;
  for (const provider of providers) {
    const settlement = expectStatus(200, await api.admin('auditor', 'GET', `/settlements/${provider}`));
    if (settlement.state !== 'equal') throw new Error(`${provider}: ${JSON.stringify(settlement).slice(0, 2_000)}`);
    moved += settlement.payments.there;
  }
  return moved;
}

const differences = (a: readonly string[], b: readonly string[]): string =>
  [...a.filter((id) => !b.includes(id)), ...b.filter((id) => !a.includes(id))].slice(0, 10).join(', ') || 'one twice';
