import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { createClient, reserve } from '@floodgate/client';
import { allTerms, namesOf, sampleInputs, type TermName } from '@floodgate/contracts';
import { Chance } from '../../tools/scenario/src/plan/random.js';
import { Api, expectStatus, nextPoll } from '../support/api.js';
import { floodgate } from '../support/cli.js';
import { eventually } from '../support/eventually.js';
import { startPlatform, type Platform } from '../support/platform.js';

const seed = 45;
const buyers = 500;
const buyersAtOnce = 16;
const minuteMs = 60_000;
const patiently = { timeoutMs: 60_000 };
const services = ['promotion', 'order', 'seckill', 'gateway', 'fulfilment', 'notification'] as const;

/** A random whole number from 0 to `end - 1`. */
type Below = (end: number) => number;

interface SaleInput {
  closesAt: string;
  items: Record<string, unknown>[];
}
const ofItems =
  (change: (item: Record<string, unknown>, below: Below) => object) => (sale: SaleInput, below: Below) => ({
    items: sale.items.map((item) => ({ ...item, ...change(item, below) })),
  });
const money = (below: Below, least: number) => ({ amount: least + below(300), currency: 'GBP' });
const text = (below: Below): string => `Text ${below(1e6)}`;
const variant = (below: Below) => ({ product: text(below), options: [{ name: 'Size', value: text(below) }] });
const picture = (below: Below): string => `/pictures/${below(1e6)}.webp`;

/** The terms that can change while a sale is open. The audience of a sale for everybody cannot. */
const fields = namesOf(allTerms).filter((name) => allTerms[name].change.OPEN !== 'refused' && name !== 'audience');

/** A random change of a term. Those without a row get one of their sample inputs. */
const changes: Partial<Record<TermName, (sale: SaleInput, below: Below) => object>> = {
  title: (_, below) => ({ title: text(below) }),
  description: (_, below) => ({ description: text(below) }),
  imageUrls: (_, below) => ({ imageUrls: [picture(below)] }),
  sizeGuideUrl: (_, below) => ({ sizeGuideUrl: `https://shop.example/sizes/${below(1_000)}` }),
  closesAtMs: (_, below) => ({ closesAt: new Date(Date.now() + (10 + below(20)) * minuteMs).toISOString() }),
  paymentWindowSeconds: (_, below) => ({ paymentWindowSeconds: 600 + below(600) }),
  'items.title': ofItems((_, below) => ({ title: text(below) })),
  'items.product': ofItems((_, below) => variant(below)),
  'items.options': ofItems((_, below) => variant(below)),
  'items.description': ofItems((_, below) => ({ description: text(below) })),
  'items.imageUrl': ofItems((_, below) => ({ imageUrl: picture(below) })),
  'items.moreImageUrls': ofItems((_, below) => ({ moreImageUrls: [picture(below)] })),
  'items.deliveryNote': ofItems((_, below) => ({ deliveryNote: text(below) })),
  'items.price': ofItems((_, below) => ({ price: money(below, 100) })),
  'items.listPrice': ofItems((_, below) => ({ listPrice: money(below, 500) })),
};

describe('promise: every order is explained, also if the sale changes all the time and services are killed', () => {
  let platform: Platform;
  let api: Api;
  const folder = mkdtempSync(path.join(os.tmpdir(), 'floodgate-changed-'));
  beforeAll(async () => {
    platform = await startPlatform();
    api = new Api(platform.run);
  });
  afterAll(async () => {
    await platform?.stop();
    rmSync(folder, { recursive: true, force: true });
  });

  /** Buys a unit as a page does, and pays it, except for every fifth buyer. @returns the amount that the buyer was told */
  async function buy(saleId: string, itemId: string, pays: boolean): Promise<{ id: string; amount: number }> {
    const buyer = api.buyer();
    const client = createClient({ url: platform.run.gatewayUrl, token: () => buyer.token, patienceMs: 60_000 });
    const accepted = await reserve(client, saleId, [{ itemId, quantity: 1 }]);
    if (!accepted.ok) throw new Error(`${accepted.code}: ${accepted.detail}`);
    const id = accepted.value.reservationId;
    const until = (state: string) =>
      eventually(async () => {
        const { body } = await buyer.reservation(id);
        expect(body.state).toBe(state);
        return body;
      }, patiently);
    const { amount } = (await until('ORDERED')).amount;
    if (!pays) return { id, amount };
    const key = randomUUID();
    const start = async () => expectStatus(201, await buyer.startPayment(id, key));
    const { redirectUrl } = await eventually(start, patiently);
    await eventually(async () => expect(await buyer.settle(redirectUrl, { outcome: 'capture' })).toBe(202), patiently);
    await until('PAID');
    return { id, amount };
  }

  /** Changes one field, with the consent of a second person if it needs it. Fails while a service restarts. */
  async function change(saleId: string, field: TermName, below: Below): Promise<void> {
    const sale = expectStatus(200, await api.admin('merchant', 'GET', `/sales/${saleId}`));
    const samples = sampleInputs(allTerms[field]);
    const patch = changes[field]?.(sale, below) ?? { [field]: samples[below(samples.length)] };
    const { proposal } = expectStatus(200, await api.admin('merchant', 'PATCH', `/sales/${saleId}`, patch));
    if (!proposal) return;
    const { proposedAt } = proposal;
    expectStatus(200, await api.admin('approver', 'POST', `/sales/${saleId}/proposal/approve`, { proposedAt }));
  }

  it(`seed ${seed}: ${buyers} buyers, random changes of every field, each service killed in turn`, async () => {
    expect(fields.filter((field) => !changes[field] && sampleInputs(allTerms[field]).length === 0)).toEqual([]);
    const { id: saleId, items } = await api.armedSale([{ quota: buyers }, { quota: buyers }]);
    const reported: { id: string; amount: number }[] = [];
    const bought = new AbortController();
    let started = 0;
    const buying = Promise.all(
      Array.from({ length: buyersAtOnce }, async () => {
        for (let nth = started++; nth < buyers; nth = started++)
          reported.push(await buy(saleId, items[nth % 2]!.id, nth % 5 !== 0));
      }),
    ).finally(() => bought.abort());
    const changed = new Set<string>();
    const changing = (async () => {
      const chance = new Chance(seed);
      let draws = 0;
      const below: Below = (end) => chance.between(String(draws++), [0, end - 1]);
      for (; !bought.signal.aborted || changed.size < fields.length; await nextPoll()) {
        const left = fields.filter((field) => !changed.has(field));
        const name = (left.length > 0 ? left : fields)[below(left.length || fields.length)]!;
        await change(saleId, name, below).then(
          () => changed.add(name),
          () => undefined,
        );
      }
    })();
    const pidOf = (name: string): number => platform.run.services.find((service) => service.name === name)!.pid;
    for (const name of services) {
      const goal = reported.length + buyers / 10;
      await Promise.race([buying, eventually(() => expect(reported.length).toBeGreaterThanOrEqual(goal), patiently)]);
      const victim = pidOf(name);
      process.kill(victim, 'SIGKILL');
      await eventually(() => expect(pidOf(name)).not.toBe(victim), patiently);
    }
    await Promise.all([buying, changing]);

    await eventually(async () => expect(await api.audit(saleId)).toMatchObject({ verdict: 'clean' }), patiently);
    const orders = new Map<string, number>();
    for (let cursor: string | null = ''; cursor !== null;) {
      const query: string = `limit=100${cursor && `&cursor=${cursor}`}`;
      const page = expectStatus(200, await api.admin('merchant', 'GET', `/sales/${saleId}/orders?${query}`));
      for (const { id, amount } of page.items) orders.set(id, amount.amount);
      cursor = page.nextCursor;
    }
    expect(reported.filter(({ id, amount }) => orders.get(id) !== amount)).toEqual([]);
    const dir = path.join(folder, 'export');
    expect(await floodgate(platform.run, ['sale', 'export', saleId, '--out', dir])).toMatchObject({ exit: 0 });
    const verdict = await floodgate(platform.run, ['sale', 'verify', dir], { apart: true });
    expect(verdict).toMatchObject({
      exit: 0,
      out: expect.stringMatching(/version \d+: \d+ orders, version[^]*\nverified\n/),
    });
  }, 240_000);
});
