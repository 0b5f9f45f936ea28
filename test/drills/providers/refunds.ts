import { randomUUID } from 'node:crypto';
import path from 'node:path';
import { beforeAll, expect, it } from '@jest/globals';
import type { CrashPoint } from '@floodgate/platform';
import { Crashes } from '../../../tools/chaos/src/crashes.js';
import { Chance } from '../../../tools/scenario/src/plan/random.js';
import { Api, expectStatus, nextPoll } from '../../support/api.js';
import { floodgate } from '../../support/cli.js';
import { eventually } from '../../support/eventually.js';
import { Dashboards, realProviders, type ProviderName } from '../../support/payments/dashboards.js';
import { Checkouts } from '../../support/payments/checkouts.js';
import type { StripeAccount } from '../../support/payments/stripe-account.js';
import type { Platform } from '../../support/platform.js';

/** The environment variables change these two values. The number of refunds is for each provider. */
const refunds = Number(process.env['DRILL_REFUNDS'] ?? 50);
const seed = Number(process.env['DRILL_SEED'] ?? 20_261_223);
/** The order service dies once at each of these points, for each provider. They lie between a refund's request and its record. */
const providerPoints: readonly CrashPoint[] = [
  'refund.before-provider',
  'refund.after-provider',
  'refund.after-commit',
  'notice.before-commit',
  'notice.after-commit',
];
/** These come later, and are the same for all providers. So only the sandbox's refunds meet them. */
const laterPoints: readonly CrashPoint[] = [
  'saga.after-undo',
  'outbox.before-publish',
  'outbox.after-publish',
  'outbox.after-commit',
];
const pointsOf: Partial<Record<ProviderName, readonly CrashPoint[]>> = {
  sandbox: [...providerPoints, ...laterPoints],
  // It answers that a refund is under way, and finishes it with a webhook.
  'wechat-pay': providerPoints.filter((point) => !point.startsWith('refund.after-')),
};
const patiently = { timeoutMs: 120_000 };
const price = 250;
const units = 3;
const orders = 24;
const yuan = (amount: number) => ({ amount, currency: 'CNY' });

/** A sale whose orders are all paid at one provider. */
interface PaidSale {
  provider: ProviderName;
  id: string;
  itemId: string;
  /** What was returned of each order, by the responses to the requests. */
  returned: Map<string, number>;
}

/** @param folder the order service's `CRASH_DIR`, which also gets the exports */
export function refundTests(platformOf: () => Platform, stripe: StripeAccount, folder: string): void {
  const chance = new Chance(seed);
  let platform: Platform;
  let api: Api;
  let dashboards: Dashboards;
  let crashes: Crashes;
  let drawn = 0;

  beforeAll(() => {
    platform = platformOf();
    api = new Api(platform.run);
    dashboards = new Dashboards(platform, stripe);
    crashes = new Crashes(folder, (name) => platform.run.services.find((service) => service.name === name)!.pid);
  });

  async function paidSale(provider: ProviderName): Promise<PaidSale> {
    const { id, items } = await api.armedSale([{ quota: orders * units, price: yuan(price) }]);
    const itemId = items[0]!.id;
    const buy = async (): Promise<string> => {
      const buyer = api.buyer();
      const { reservationId } = expectStatus(202, await buyer.reserve(id, [{ itemId, quantity: units }]));
      await buyer.until(reservationId, ['ORDERED']);
      const payment = expectStatus(201, await buyer.startPayment(reservationId, randomUUID(), provider));
      if (provider === 'stripe') stripe.press(payment.redirectUrl, 'capture');
      else await (await new Checkouts(api, chance, null).open(payment))!('capture');
      await buyer.until(reservationId, ['PAID']);
      return reservationId;
    };
    const ids = await Promise.all(Array.from({ length: orders }, buy));
    return { provider, id, itemId, returned: new Map(ids.toSorted().map((order) => [order, 0])) };
  }

  /** Repeats a request with its key until the response is certain. Returns the amount that goes back. */
  async function requestRefund(id: string, request: object): Promise<number> {
    const key = randomUUID();
    const token = api.as('o-test', 'operator');
    const body = { reason: 'drill', ...request };
    for (;;) {
      const response = await api.call('POST', `/v1/admin/orders/${id}/refund`, { token, key, body });
      if (response.status === 202) return response.body.amount.amount;
      if (response.status === 409) return 0;
      expect(response.status).toBe(503);
      await nextPoll();
    }
  }

  async function refundByHand(sale: PaidSale, id: string, amount: number): Promise<number> {
    const { paymentId } = (await dashboards.statement(sale.id)).find(({ orderId }) => orderId === id)!;
    return (await dashboards.refund(sale.provider, paymentId, amount)) ? amount : 0;
  }

  async function refundSome(sale: PaidSale): Promise<void> {
    const label = String(++drawn);
    const id = [...sale.returned.keys()][chance.between(`${label} order`, [0, orders - 1])]!;
    const amount = chance.between(`${label} amount`, [1, price]);
    const requests = [
      () => requestRefund(id, { amount: yuan(amount) }),
      () => requestRefund(id, { amount: yuan(amount) }),
      () => requestRefund(id, { items: [{ itemId: sale.itemId, quantity: 1 }] }),
      () => requestRefund(id, { items: [{ itemId: sale.itemId, quantity: 1 }] }),
      () => requestRefund(id, { units: 'sell' }),
      () => requestRefund(id, { units: 'missing' }),
      () => refundByHand(sale, id, amount),
    ];
    const made = await requests[chance.between(`${label} wish`, [0, requests.length - 1])]!();
    sale.returned.set(id, sale.returned.get(id)! + made);
  }

  async function refundWithCrashes(sale: PaidSale, points: readonly CrashPoint[]): Promise<void> {
    let requested = 0;
    for (const [index, point] of points.entries()) {
      const before = crashes.hits(point);
      await crashes.arm('order', point);
      const until = Math.ceil(((index + 1) * refunds) / points.length);
      // More than planned, if the first ones do not pass the point.
      while (requested < until || crashes.hits(point) === before) {
        if (requested > until + refunds) throw new Error(`no refund at ${sale.provider} passes ${point}`);
        const some = Math.max(1, Math.min(4, until - requested));
        await Promise.all(Array.from({ length: some }, () => refundSome(sale)));
        requested += some;
        if (requested >= until)
          await eventually(() => expect(crashes.hits(point)).toBe(before + 1), { timeoutMs: 3_000 }).catch(() => null);
      }
    }
    process.stderr.write(`drill: seed ${seed}, ${sale.provider}, ${requested} refunds, ${points.length} crashes\n`);
  }

  async function compareRecords(sale: PaidSale): Promise<void> {
    await eventually(async () => {
      const audit = await api.audit(sale.id);
      expect([audit.verdict, audit.findings]).toEqual(['clean', []]);
      const settlement = expectStatus<any>(200, await api.admin('auditor', 'GET', `/settlements/${sale.provider}`));
      expect([settlement.state, settlement.differences]).toEqual(['equal', []]);
    }, patiently);
    const statement = new Map((await dashboards.statement(sale.id)).map((payment) => [payment.orderId, payment]));
    const states = new Set<string>();
    for (const [id, amount] of sale.returned) {
      const order = expectStatus<any>(200, await api.admin('operator', 'GET', `/orders/${id}`));
      const state = amount >= units * price ? 'RELEASED' : 'PAID';
      expect([id, statement.get(id)!.returned, order.state]).toEqual([id, Math.min(amount, units * price), state]);
      expect([id, order.refund?.amount.amount ?? 0]).toEqual([id, statement.get(id)!.returned]);
      states.add(state);
    }
    // The run proves nothing about a state that no order has.
    expect(states).toEqual(new Set(['PAID', 'RELEASED']));
  }

  // One provider after the other, so that each crash meets a refund at the provider that is meant.
  it.each(['sandbox', ...realProviders] as const)(
    `${refunds} refunds at %s: statement, settlement, ledger, stock, audit and export agree (seed ${seed})`,
    async (provider) => {
      const sale = await paidSale(provider);
      await refundWithCrashes(sale, pointsOf[provider] ?? providerPoints);
      await compareRecords(sale);
      const out = path.join(folder, `export-${provider}`);
      for (const args of [`sale export ${sale.id} --out ${out}`, `sale verify ${out}`]) {
        const run = await floodgate(platform.run, args.split(' '), { apart: true });
        expect([args, run.exit, run.err]).toEqual([args, 0, '']);
      }
    },
    600_000,
  );
}
