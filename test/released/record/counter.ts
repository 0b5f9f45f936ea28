import { expectStatus, type ItemInput } from '../../support/api.js';
import { eventually } from '../../support/eventually.js';
import { never, skuOf, type Ordered, type Scene } from './scene.js';

export const patience = { timeoutMs: 60_000 };
export const gbp = (amount: number) => ({ amount, currency: 'GBP' });
export const address = {
  name: 'Erika Beispiel',
  mail: 'erika@shop.example',
  lines: ['Musterweg 1'],
  postalCode: '10115',
  city: 'Berlin',
  country: 'DE',
};

/** Units of an order: a quantity for each item of the sale, in their sequence. */
type Quantities = readonly number[];

/** A named sale, and what buyers and staff do with its orders. Each order has the name of its buyer's account. */
export class Counter {
  private constructor(
    private readonly scene: Scene,
    readonly saleId: string,
    private readonly recipient: object | null,
  ) {}

  /** Creates a draft. Each voucher gets a code for each unit, `NAME-ITEM-NUMBER` in capitals, unless `codeFile` is `none`. */
  static async draft(
    scene: Scene,
    name: string,
    items: Partial<ItemInput>[],
    { codeFile, ...changes }: { codeFile?: 'none' | 'with-pins'; [field: string]: unknown } = {},
  ): Promise<Counter> {
    const offers = items.map((item, at) => ({ skuId: `${skuOf(name)}-${at + 1}`, ...item }));
    const input = scene.api.saleInput(offers, { title: name, closesAt: never, ...changes });
    const sale = await scene.act('merchant', 'POST', '/sales', input, 201);
    for (const [at, { id, kind, quota }] of (sale.items as (ItemInput & { id: string })[]).entries()) {
      if (kind !== 'voucher' || codeFile === 'none') continue;
      const pins = codeFile === 'with-pins';
      const rows = Array.from({ length: quota }, (_, n) => `${name.toUpperCase()}-${at + 1}-${n + 1},${4701 + n}`);
      const body = ['code,pin', ...rows].map((row) => (pins ? row : row.split(',')[0])).join('\n');
      const options = { token: scene.api.as('m-test', 'merchant'), headers: { 'content-type': 'text/csv' }, body };
      const path = `/v1/admin/sales/${sale.id}/items/${id}/codes${pins ? '?pin=pin' : ''}`;
      expectStatus(200, await scene.api.call('POST', path, options));
    }
    scene.names.sales[name] = sale.id;
    const recipients: Record<string, object> = { address, contact: { name: address.name, phone: '+49 30 1234567' } };
    return new Counter(scene, sale.id, recipients[String(changes['recipient'])] ?? null);
  }

  static async open(...draft: Parameters<typeof Counter.draft>): Promise<Counter> {
    return (await Counter.draft(...draft)).approve();
  }

  async approve(): Promise<this> {
    await this.scene.act('merchant', 'POST', `/sales/${this.saleId}/submit`);
    await this.scene.act('approver', 'POST', `/sales/${this.saleId}/approve`);
    return this.untilArmed();
  }

  async untilArmed(): Promise<this> {
    await this.scene.untilFound(`SELECT FROM promotion.sale WHERE id = $1 AND state = 'ARMED'`, [this.saleId]);
    return this;
  }

  items(quantities: Quantities): { itemId: string; quantity: number }[] {
    return quantities.flatMap((quantity, at) => (quantity ? [{ itemId: `${this.saleId}-${at + 1}`, quantity }] : []));
  }

  /** Creates an unpaid order, with a recipient if the sale asks for one. */
  async order(name: string, quantities: Quantities = [1], recipient = this.recipient): Promise<Ordered> {
    const { api } = this.scene;
    const buyer = api.buyer(name);
    // The gateway gets the sale, and Redis gets free units, a moment after Postgres.
    const reserve = async () => expectStatus(202, await buyer.reserve(this.saleId, this.items(quantities)));
    const { reservationId: id } = await eventually(reserve, patience);
    await buyer.until(id, ['ORDERED', 'PAID', 'FULFILLED'], patience.timeoutMs);
    if (recipient) await this.setRecipient({ buyer, id }, recipient);
    return this.scene.name(name, { buyer, id });
  }

  async setRecipient({ buyer, id }: Ordered, body: object): Promise<void> {
    expectStatus(200, await this.scene.api.call('PUT', `/v1/orders/${id}/recipient`, { token: buyer.token, body }));
  }

  /** Creates a paid order that the merchant's list has. */
  async buy(...order: Parameters<Counter['order']>): Promise<Ordered> {
    const ordered = await this.order(...order);
    await this.scene.settle(ordered, 'capture');
    return this.untilListed(ordered);
  }

  async untilListed(order: Ordered): Promise<Ordered> {
    await this.scene.untilFound('SELECT FROM fulfilment.sold_order WHERE rid = $1', [order.id]);
    return order;
  }

  /** Does a step with the order's parcels: one for each tracking number. */
  async parcel(order: Ordered, step: string, ...trackingNumbers: string[]): Promise<Ordered> {
    const parcels = trackingNumbers.map((trackingNumber) => ({ orderId: order.id, carrier: 'DHL', trackingNumber }));
    const body = { parcels: parcels.length > 0 ? parcels : [{ orderId: order.id }] };
    const moved = await this.scene.act('merchant', 'POST', `/parcels?step=${step}`, body);
    if (moved.added === 0 || moved.invalid > 0) throw new Error(`not ${step}: ${JSON.stringify(moved)}`);
    return order;
  }

  /** Ends the five minutes in which a step can be undone, so the buyer is told. */
  async notify({ id }: Ordered): Promise<void> {
    await this.scene.sql.query('UPDATE fulfilment.parcel SET tell_at = now() WHERE rid = $1', [id]);
    await this.scene.untilFound('SELECT FROM fulfilment.parcel WHERE rid = $1 AND tell_at IS NULL', [id]);
  }

  handOver({ id }: Ordered, body: object = {}): Promise<{ orderId: string }> {
    return this.scene.act('merchant', 'POST', `/orders/${id}/handed-over`, { reference: 'pickup', ...body });
  }

  async requestRefund({ id }: Ordered, what: object): Promise<void> {
    await this.scene.actOnce(`/orders/${id}/refund`, { reason: 'the buyer asked', ...what }, 202);
  }

  /** Waits until the provider has returned the money, and until a whole refund has ended the order. */
  async refund(order: Ordered, what: object): Promise<Ordered> {
    await this.requestRefund(order, what);
    const made = `SELECT FROM orders.refund WHERE rid = $1 HAVING bool_and(state <> 'WAITING')`;
    await this.scene.untilFound(made, [order.id]);
    if ('units' in what) await order.buyer.until(order.id, ['RELEASED'], patience.timeoutMs);
    return order;
  }

  async codesOf({ buyer, id }: Ordered): Promise<string[]> {
    await buyer.until(id, ['FULFILLED'], patience.timeoutMs);
    return expectStatus(200, await this.scene.api.call('GET', `/v1/orders/${id}`, { token: buyer.token })).codes;
  }

  /** Redeems the order's first code at a till. */
  async redeem(order: Ordered): Promise<Ordered> {
    const [first = ''] = await this.codesOf(order);
    // The buyer sees the PIN after the code.
    await this.scene.act('merchant', 'POST', '/codes/redeem', { codes: first.split(' ', 1) });
    return order;
  }

  /** Proposes and approves a new price for the item at this index. */
  changePrice(at: number, price: ItemInput['price'], priceRise: 'ask' | 'honour' = 'ask'): Promise<void> {
    return this.changeItem(at, { price }, `?priceRise=${priceRise}`);
  }

  /** Changes the item at this index, and approves the change if it needs a second person. */
  async changeItem(at: number, change: Partial<ItemInput>, query = ''): Promise<void> {
    const sale = `/sales/${this.saleId}`;
    const { items } = await this.scene.act('merchant', 'GET', sale);
    const changed = items.with(at, { ...items[at], ...change });
    const { proposal } = await this.scene.act('merchant', 'PATCH', `${sale}${query}`, { items: changed });
    if (proposal)
      await this.scene.act('approver', 'POST', `${sale}/proposal/approve`, { proposedAt: proposal.proposedAt });
  }

  async close(): Promise<void> {
    await this.scene.act('operator', 'POST', `/sales/${this.saleId}/close`);
    await this.scene.untilFound('SELECT FROM orders.sale WHERE sale_id = $1 AND stock_freed', [this.saleId]);
  }
}
