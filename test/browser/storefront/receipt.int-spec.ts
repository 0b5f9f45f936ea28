import type { Schemas } from '@floodgate/client';
import { moneyView, orderMoneyOf, taxOf } from '@floodgate/contracts';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Page } from 'playwright-core';
import { eventually } from '../../support/eventually.js';
import { takePicture } from '../../support/browser/picture.js';
import { gatewayUrl, layoutErrors, looks, SceneTabs, type FakeGateway } from '../scene-tabs.js';
import { fake, shopUrl } from './fake.js';
import { reservation, scene, type Scene } from './scenes.js';

const gbp = (amount: number) => ({ amount, currency: 'GBP' });
const orderId = 'S1.Kq7w2M';
const paidAt = '2026-11-27T10:00:03.120Z';
const star = {
  itemId: 'S1-1',
  skuId: 'L-1',
  title: 'Glass star T-light holder',
  quantity: 1,
  price: gbp(1_999),
  taxRate: 20,
};
const mugs = { itemId: 'S1-2', skuId: 'L-2', title: 'Stoneware mug <b>', quantity: 2, price: gbp(1_250), taxRate: 5 };
const fee = { itemId: 'shipping', quantity: 1, price: gbp(495), taxRate: 20 };
const oneMug = [{ itemId: mugs.itemId, quantity: 1 }];

const receipt: Schemas['Receipt'] = {
  orderId,
  paidAt,
  reference: null,
  saleId: 'S1',
  saleTitle: 'Winter lights',
  items: [star, mugs],
  shipping: fee.price,
  amount: gbp(4_994),
  paid: gbp(4_994),
  kept: gbp(3_744),
  seller: {
    name: 'Hearth & Home',
    legalName: 'Hearth and Home Ltd',
    address: ['12 Candle Row', 'Leeds LS1 4AP', 'United Kingdom'],
    taxNumber: 'GB 123 4567 89',
  },
  refunds: [{ amount: mugs.price, items: oneMug, madeAt: '2026-11-30T12:00:00.000Z' }],
  chargeTaxRates: [{ kind: 'shipping', rate: fee.taxRate }],
  tax: taxOf({
    lines: [star, mugs, fee].map((line) => ({
      ...line,
      price: line.price.amount,
      rate: line.taxRate,
      ...(line === mugs && { country: 'IE' }),
    })),
    taken: 4_994,
    surplus: 0,
    refunds: [{ amount: 1_250, lines: oneMug }],
  }),
};

function orderOf(more: Partial<Schemas['Order']> = {}): Schemas['Order'] {
  const { items, amount } = receipt;
  return {
    id: orderId,
    reservationId: orderId,
    saleId: 'S1',
    items,
    amount,
    shipping: fee.price,
    state: 'PAID',
    reason: null,
    payBy: null,
    createdAt: paidAt,
    updatedAt: paidAt,
    ...more,
  };
}

/** A sale whose first three items have the rates 20, 5 and 0, and a paid order in it. */
function paidScene(): Scene {
  const items = receipt.items.map(({ itemId, quantity }) => ({ itemId, quantity }));
  const made = scene(
    {},
    { reservations: [reservation('PAID', { items, amount: receipt.amount })], orders: [orderOf()] },
  );
  for (const [at, taxRate] of [20, 5, 0].entries()) made.sale.items[at]!.taxRate = taxRate;
  made.sale.shipping = { fee: fee.price, freeFrom: null, countries: null, taxRate: fee.taxRate };
  made.sale.shop = { name: 'Hearth & Home', legalName: 'A later company' };
  return made;
}

const shopPage = `<!doctype html><html lang="en"><title>Shop</title><h1>Our winter sale</h1>
<script type="module" src="${gatewayUrl}/floodgate-sale.js"></script>
<floodgate-sale sale="S1" token-url="${gatewayUrl}/v1/dev"></floodgate-sale>`;

function gatewayOf(made: Scene, json = receipt): FakeGateway {
  const { stored, answer } = fake(made, shopPage);
  const headers = { 'access-control-allow-origin': '*' };
  return {
    stored,
    answer: (route) => (route.request().url().endsWith('/receipt') ? route.fulfill({ headers, json }) : answer(route)),
  };
}

describe('tax and receipts in the storefront', () => {
  let tabs: SceneTabs;
  beforeAll(async () => {
    tabs = await SceneTabs.start();
  });
  afterAll(() => tabs?.close());

  const textsOf = async (page: Page, selector: string): Promise<string[]> =>
    (await page.getByRole('dialog').locator(selector).allInnerTexts()).map((text) => text.replaceAll(/\s+/g, ' '));

  it('a receipt deducts a chargeback without calling it a refund', async () => {
    const chargebacks = [{ amount: mugs.price, madeAt: '2026-11-30T12:00:00.000Z' }];
    const page = await tabs.open(
      gatewayOf(paidScene(), { ...receipt, refunds: [], chargebacks }),
      '/#/sale/S1',
      looks[0],
    );
    await page.getByRole('button', { name: 'View receipt' }).click();
    await page.getByRole('dialog', { name: 'Receipt' }).waitFor();
    const rows = await textsOf(page, 'tbody tr');
    expect(rows.slice(4, 6)).toEqual([
      'Charged back by your bank on 30 November 2026 −£12.50',
      'Final amount paid £37.44',
    ]);
    expect(rows.join(' ')).not.toMatch(/refund/i);
    expect(await layoutErrors(page, 'receipt-chargeback')).toEqual([]);
  });

  it('prices say that they include tax, and a receipt opens and closes by keyboard', async () => {
    const page = await tabs.open(gatewayOf(paidScene()), '/#/sale/S1', looks[0]);
    const open = page.getByRole('button', { name: 'View receipt' });
    await open.waitFor();
    const taxed = page.locator('li.item', { hasText: 'incl. VAT' }).locator('h2');
    expect(await taxed.allTextContents()).toEqual(['Glass star T-light holder', 'Stoneware mug, forest']);
    expect(await page.locator('.reservation .total').textContent()).toContain('incl. VAT');
    expect(await layoutErrors(page, 'tax-sale')).toEqual([]);

    await open.press('Enter');
    await page.getByRole('dialog', { name: 'Receipt' }).waitFor();
    expect(await textsOf(page, 'address, tbody tr, .note')).toEqual([
      'Hearth & Home Hearth and Home Ltd 12 Candle Row Leeds LS1 4AP United Kingdom Tax number: GB 123 4567 89',
      'Glass star T-light holder 1 × £19.99 · VAT 20% £19.99',
      'Stoneware mug <b> 2 × £12.50 · VAT 5% £25.00',
      'Shipping VAT 20% £4.95',
      'Total £49.94',
      'Refund on 30 November 2026 1 × Stoneware mug <b> −£12.50',
      'Paid after refunds £37.44',
      ...['Paid', '20% £20.78 £4.16 £24.94', '5% · Ireland £23.81 £1.19 £25.00'],
      ...['Refunded', '5% · Ireland £11.91 £0.59 £12.50'],
      ...['Paid after refunds', '20% £20.78 £4.16 £24.94', '5% · Ireland £11.90 £0.60 £12.50'],
      'This receipt is not an invoice. Contact the shop if you need one.',
    ]);
    expect(await layoutErrors(page, 'receipt')).toEqual([]);
    await page.keyboard.press('Escape');
    await eventually(async () => expect(await page.locator('floodgate-receipt').count()).toBe(0));
    expect(await open.and(page.locator(':focus')).count()).toBe(1);
  });

  it.each([
    ['has', mugs.itemId, 1],
    ['has no', 'S1-3', 0],
  ])('the checkout says that an order %s tax', async (_has, itemId, notes) => {
    const reservations = [reservation('ORDERED', { items: [{ itemId, quantity: 1 }] })];
    const page = await tabs.open(gatewayOf({ ...paidScene(), reservations, orders: [] }), '/#/sale/S1', looks[0]);
    await page.locator('.reservation .pay').waitFor();
    expect(await page.locator('.due').getByText('incl. VAT').count()).toBe(notes);
    expect(await layoutErrors(page, `tax-checkout-${notes}`)).toEqual([]);
  });

  it.each([looks[0], looks[1]])("My orders and the receipt show a shop's discount %#", async (look) => {
    const payment = { taken: 4_500, returned: 0, waiting: 0, plainRefunds: 0 };
    const charges = [{ kind: 'shipping', amount: fee.price.amount }];
    const money = moneyView(orderMoneyOf({ price: receipt.amount.amount, charges, payment }), 'GBP');
    const { tax: _tax, ...untaxed } = receipt;
    const discounted = { ...untaxed, money, paid: money.taken, kept: money.kept, refunds: [] };
    const made = { ...paidScene(), orders: [orderOf({ money })] };
    const page = await tabs.open(gatewayOf(made, discounted), '/#/orders', look);
    const rows = page.locator('.lines .fee, .orders .total');
    await rows.nth(3).waitFor();
    const sums = (texts: string[]) => texts.map((text) => /−?£[\d.]+$/.exec(text.trim())?.[0]);
    expect(sums(await rows.allInnerTexts())).toEqual(['£4.95', '£49.94', '−£4.94', '£45.00']);
    expect(await layoutErrors(page, `discount-card-${looks.indexOf(look)}`)).toEqual([]);
    await page.locator('button.receipt').click();
    await page.getByRole('dialog').locator('tbody tr').first().waitFor();
    expect(sums(await textsOf(page, 'tbody tr')).slice(2)).toEqual(['£4.95', '£49.94', '−£4.94', '£45.00']);
    expect(await layoutErrors(page, `discount-receipt-${looks.indexOf(look)}`)).toEqual([]);
  });

  it('a reservation names its item as its order does, although the sale has another title now', async () => {
    const reservations = [reservation('ORDERED', { id: orderId, items: oneMug })];
    const made = { ...paidScene(), reservations, orders: [orderOf({ state: 'ORDERED' })] };
    const page = await tabs.open(gatewayOf(made), '/#/sale/S1', looks[0]);
    await page.locator('.reservation .held').getByText(`1 × ${mugs.title}`).waitFor();
    expect(await layoutErrors(page, 'reservation-offer')).toEqual([]);
  });

  it('My orders has a receipt for each order that was paid, and none for a late payment that went back', async () => {
    const ended = (id: string, dropped: number) =>
      orderOf({
        id,
        state: 'RELEASED',
        reason: 'sale-withdrawn',
        refund: { amount: receipt.amount, madeAt: paidAt, arrivesBy: paidAt },
        lines: [{ itemId: star.itemId, kind: 'goods', ordered: 1, out: 0, owed: 0, dropped }],
      });
    const made = { ...paidScene(), orders: [ended('S1.late', 0), ended('S1.refunded', 1), orderOf()] };
    const page = await tabs.open(gatewayOf(made), '/#/orders', looks[1]);
    const cards = page.locator('.orders > li');
    await cards.last().locator('button.receipt').waitFor();
    const counts = await Promise.all((await cards.all()).map((card) => card.locator('button.receipt').count()));
    expect(counts).toEqual([0, 1, 1]);
    expect(await layoutErrors(page, 'tax-orders')).toEqual([]);
    await cards.last().locator('button.receipt').click();
    await page.getByRole('dialog', { name: '收据' }).waitFor();
    expect(await layoutErrors(page, 'receipt-zh')).toEqual([]);
  });

  it("only the receipt is printed from a shop's own page, and a long one continues on the next sheet", async () => {
    const items = Array.from({ length: 20 }, (_, at) => ({ ...star, itemId: `S1-${at}` }));
    const page = await tabs.open(gatewayOf(paidScene(), { ...receipt, items }), '/', looks[3]);
    await page.goto(shopUrl);
    await page.getByRole('button', { name: 'View receipt' }).click();
    await page.getByRole('dialog').waitFor();
    await page.emulateMedia({ media: 'print' });
    const isShown = (selector: string): Promise<boolean> => page.locator(selector).isVisible();
    expect(await Promise.all(['body > h1', 'dialog .buttons', 'dialog .note'].map(isShown))).toEqual([
      false,
      false,
      true,
    ]);
    const pdf = await page.pdf({ format: 'A4' });
    await takePicture(page, 'receipt-print');
    expect(pdf.toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(2);

    await page.keyboard.press('Escape');
    await eventually(async () => expect(await isShown('body > h1')).toBe(true));
  });
});
