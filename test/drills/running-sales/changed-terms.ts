import { expect } from '@jest/globals';
import path from 'node:path';
import { createClient, reserve } from '@floodgate/client';
import { allTerms, namesOf, sampleInputs, type TermName } from '@floodgate/contracts';
import { Chance } from '../../../tools/scenario/src/plan/random.js';
import { Api, expectStatus, type Buyer } from '../../support/api.js';
import { floodgate } from '../../support/cli.js';
import { eventually } from '../../support/eventually.js';
import type { Platform } from '../../support/platform.js';

const seed = 45;
const buyersAtOnce = 3;
/** More units than the buyers can buy during the test. */
const quota = 5_000;
const minuteMs = 60_000;
const address = { name: 'Ada Byron', lines: ['1 Mill Lane'], city: 'Leeds', postalCode: 'LS1 4AP', country: 'GB' };
const patiently = { timeoutMs: 60_000 };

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
  waitlistEndsAtMs: (sale, below) => ({
    waitlistEndsAt: new Date(Date.parse(sale.closesAt) + (60 + below(60)) * minuteMs).toISOString(),
  }),
  paymentWindowSeconds: (_, below) => ({ paymentWindowSeconds: 600 + below(600) }),
  winnersWindowSeconds: (_, below) => ({ winnersWindowSeconds: 1_800 + below(1_800) }),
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

/** An order, with the amount that its buyer saw. */
interface Bought {
  id: string;
  amount: number;
}

/** Changes each term of an open sale while buyers buy, and lets an auditor verify its export. */
export async function expectChangedTerms(platform: Platform): Promise<void> {
  expect(fields.filter((field) => !changes[field] && sampleInputs(allTerms[field]).length === 0)).toEqual([]);
  const api = new Api(platform.run);
  // An open sale can change its winners' window, but not add one.
  const { id: saleId, items } = await api.armedSale([{ quota }, { quota }], { winnersWindowSeconds: 3_600 });
  const bought: Bought[] = [];
  const done = new AbortController();
  let started = 0;
  const buyInTurn = async (): Promise<void> => {
    for (let nth = started++; !done.signal.aborted; nth = started++)
      bought.push(await buy(api, saleId, items[nth % 2]!.id, nth % 5 !== 0));
  };
  const changeAll = async (): Promise<void> => {
    const chance = new Chance(seed);
    let draws = 0;
    const below: Below = (end) => chance.between(String(draws++), [0, end - 1]);
    for (const field of fields) {
      await change(api, saleId, field, below);
      const before = bought.length;
      await eventually(() => expect(bought.length).toBeGreaterThan(before), patiently);
    }
  };
  await Promise.all([changeAll().finally(() => done.abort()), ...Array.from({ length: buyersAtOnce }, buyInTurn)]);

  await eventually(async () => expect(await api.audit(saleId)).toMatchObject({ verdict: 'clean' }), patiently);
  const amounts = await amountsOf(api, saleId);
  expect(bought.filter(({ id, amount }) => amounts.get(id) !== amount)).toEqual([]);
  const dir = path.join(platform.stateDir, 'export');
  expect(await floodgate(platform.run, ['sale', 'export', saleId, '--out', dir])).toMatchObject({ exit: 0 });
  expect(await floodgate(platform.run, ['sale', 'verify', dir], { apart: true })).toMatchObject({
    exit: 0,
    out: expect.stringMatching(/version \d+: \d+ orders?, version[^]*\nverified\n/),
  });
}

/** Buys a unit as a page does. */
async function buy(api: Api, saleId: string, itemId: string, pays: boolean): Promise<Bought> {
  const buyer = api.buyer();
  const client = createClient({ url: api.run.gatewayUrl, token: () => buyer.token, patienceMs: patiently.timeoutMs });
  const accepted = await reserve(client, saleId, [{ itemId, quantity: 1 }]);
  if (!accepted.ok) throw new Error(`${accepted.code}: ${accepted.detail}`);
  const id = accepted.value.reservationId;
  const { amount } = await buyer.until(id, ['ORDERED'], patiently.timeoutMs);
  if (pays) await pay(api, buyer, id);
  return { id, amount: amount.amount };
}

/** One of the changes makes the sale ask for an address, which the buyer must then give before paying. */
async function pay(api: Api, buyer: Buyer, id: string): Promise<void> {
  let payment = await buyer.startPayment(id);
  if (payment.body.reason === 'address-needed-to-pay') {
    expectStatus(200, await api.call('PUT', `/v1/orders/${id}/recipient`, { token: buyer.token, body: address }));
    payment = await buyer.startPayment(id);
  }
  expect(await buyer.settle(expectStatus(201, payment).redirectUrl, { outcome: 'capture' })).toBe(202);
  await buyer.until(id, ['PAID']);
}

/** Changes one field, with the consent of a second person if it needs it. */
async function change(api: Api, saleId: string, field: TermName, below: Below): Promise<void> {
  const sale = expectStatus(200, await api.admin('merchant', 'GET', `/sales/${saleId}`));
  const samples = sampleInputs(allTerms[field]).filter((sample) => sample !== sale[field]);
  const patch = changes[field]?.(sale, below) ?? { [field]: samples[below(samples.length)] };
  const { proposal } = expectStatus(200, await api.admin('merchant', 'PATCH', `/sales/${saleId}`, patch));
  if (!proposal) return;
  const { proposedAt } = proposal;
  expectStatus(200, await api.admin('approver', 'POST', `/sales/${saleId}/proposal/approve`, { proposedAt }));
}

/** The amount of each order, as the merchant sees it. */
async function amountsOf(api: Api, saleId: string): Promise<Map<string, number>> {
  const amounts = new Map<string, number>();
  for (let cursor: string | null = ''; cursor !== null;) {
    const query: string = `limit=100${cursor && `&cursor=${cursor}`}`;
    const page = expectStatus(200, await api.admin('merchant', 'GET', `/sales/${saleId}/orders?${query}`));
    for (const { id, amount } of page.items) amounts.set(id, amount.amount);
    cursor = page.nextCursor;
  }
  return amounts;
}
