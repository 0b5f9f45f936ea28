import { randomBytes, randomInt, randomUUID } from 'node:crypto';
import { expect } from '@jest/globals';
import type pg from 'pg';
import { expectStatus, type Api, type ApiResponse, type Buyer } from '../api.js';
import { addDeadLetter } from '../operations/dead-letter-operations.js';
import { eventually } from '../eventually.js';
import { openRaffle } from '../operations/raffle-operations.js';

interface Sale {
  id: string;
  items: { id: string }[];
}

/** A person who uses every feature, under two spellings of one account. Each text about the person has a mark. */
export class MarkedPerson {
  readonly mark = `mark${randomBytes(8).toString('hex')}`;
  readonly phone = `30${randomInt(1e8, 1e9)}`;
  readonly accountId = `ann-${this.mark}@shop.example`;
  readonly otherSpelling = `Ann-${this.mark}@Shop.example`;
  readonly merchantId = `m-${randomUUID()}`;
  readonly recipient = {
    name: `Ann ${this.mark}`,
    phone: `+49${this.phone}`,
    lines: [`${this.mark} Street 1`],
    city: 'Dresden',
    country: 'DE',
  };
  /** Another buyer, whose data must stay. */
  readonly neighbour: Buyer;
  readonly orders = {
    shipped: '',
    collected: '',
    voucher: '',
    won: '',
    cancelled: '',
    refunded: '',
    ofNeighbour: '',
  };
  sale!: Sale;
  exportId = '';

  constructor(
    private readonly api: Api,
    private readonly sql: pg.Client,
  ) {
    // The beginning of this account is the same, up to the mark.
    this.neighbour = api.buyer(`ANN-mark-${randomUUID()}@shop.example`);
  }

  asMerchant(method: string, path: string, body?: unknown): Promise<ApiResponse> {
    const headers: Record<string, string> = typeof body === 'string' ? { 'content-type': 'text/csv' } : {};
    const token = this.api.as(this.merchantId, 'merchant');
    return this.api.call(method, `/v1/admin${path}`, { token, key: randomUUID(), body, headers });
  }

  async openSale(): Promise<void> {
    const { api, merchantId, otherSpelling, neighbour } = this;
    const input = api.saleInput([{ perAccount: 6 }, { kind: 'voucher', quota: 1 }, { quota: 1 }], {
      merchantId,
      recipient: 'address',
      limits: { perAccount: 9 },
      audience: { accounts: [otherSpelling, neighbour.accountId] },
    });
    const { id, items } = (this.sale = expectStatus(201, await this.asMerchant('POST', '/sales', input)));
    const codes = `code\n${randomUUID()}\n${randomUUID()}\n`;
    expectStatus(200, await this.asMerchant('POST', `/sales/${id}/items/${items[1]!.id}/codes`, codes));
    expectStatus(200, await this.asMerchant('POST', `/sales/${id}/submit`));
    expectStatus(200, await api.admin('approver', 'POST', `/sales/${id}/approve`));
    await eventually(async () => expect((await this.asMerchant('GET', `/sales/${id}`)).body.state).toBe('OPEN'), {
      timeoutMs: 60_000,
    });
  }

  /** Enters a raffle that is still open at the erasure. */
  async enterRaffle(): Promise<void> {
    const { id, items } = await openRaffle(this.api);
    const request = { token: this.api.as(this.otherSpelling, 'buyer'), body: { itemId: items[0]!.id } };
    expectStatus(200, await this.api.call('PUT', `/v1/sales/${id}/raffle/entry`, request));
  }

  /** Buys goods and a voucher, and pays at a provider and at the shop. Staff cancel one order, and a queue entry wins another. */
  async buy(): Promise<void> {
    const { api, mark, orders, sale, neighbour } = this;
    const small = api.buyer(this.accountId);
    const capital = api.buyer(this.otherSpelling);
    orders.shipped = await this.order(small, 0, 2);
    orders.collected = await this.order(capital, 0, 2);
    orders.voucher = await this.order(capital, 1);
    orders.cancelled = await this.order(small, 0);
    orders.refunded = await this.order(small, 0);
    orders.ofNeighbour = await this.order(neighbour, 0, 1, 'neighbour');
    await Promise.all([small.pay(orders.shipped), small.pay(orders.refunded), neighbour.pay(orders.ofNeighbour)]);
    for (const id of [orders.collected, orders.voucher]) {
      const report = { state: 'captured', reference: `paid-${mark}` };
      expectStatus(200, await this.asMerchant('POST', `/orders/${id}/money`, report));
    }
    const why = { reason: `${mark} called` };
    expectStatus(202, await api.admin('operator', 'POST', `/orders/${orders.cancelled}/cancel`, why));

    const taken = await this.order(neighbour, 2, 1, 'neighbour');
    const entryPath = `/v1/sales/${sale.id}/queue-entry`;
    const request = { items: [{ itemId: sale.items[2]!.id, quantity: 1 }] };
    await eventually(async () =>
      expectStatus(200, await api.call('PUT', entryPath, { token: capital.token, body: request })),
    );
    expectStatus(202, await neighbour.cancel(taken));
    orders.won = await eventually(async () => {
      const entry = expectStatus(200, await api.call('GET', entryPath, { token: capital.token }));
      if (entry.state !== 'ORDERED') throw new Error(`the entry is ${entry.state}`);
      return entry.reservationId as string;
    });
    const address = { token: capital.token, body: this.recipient };
    expectStatus(200, await api.call('PUT', `/v1/orders/${orders.won}/recipient`, address));
    await capital.pay(orders.won);
    await capital.until(orders.voucher, ['FULFILLED']);
    expectStatus(200, await api.call('PUT', '/v1/me/messages', { token: capital.token, body: { language: 'zh-CN' } }));
  }

  /** Staff deliver all orders but the one from the queue, and write about the person wherever they can. */
  async serve(): Promise<void> {
    const { api, mark, orders } = this;
    const reason = `${mark} complained`;
    const parcels = [
      { orderId: orders.shipped, trackingNumber: `1Z${mark}` },
      { orderId: orders.ofNeighbour, trackingNumber: '1Zneighbour' },
    ];
    await eventually(async () => expect((await this.asMerchant('GET', '/orders')).body.items).toHaveLength(6));
    expect((await this.asMerchant('POST', '/parcels?step=shipped', { parcels })).body).toMatchObject({ added: 2 });
    expect((await this.asMerchant('POST', '/parcels?step=delivered', { parcels })).body).toMatchObject({ added: 2 });
    const receipt = { reference: `till-${mark}` };
    expectStatus(200, await this.asMerchant('POST', `/orders/${orders.collected}/handed-over`, receipt));
    await this.refund(orders.shipped, reason);
    await this.refund(orders.refunded, reason, 250);
    await api.buyer(this.accountId).until(orders.refunded, ['RELEASED']);
    await this.refund(orders.ofNeighbour, 'neighbour complained');

    const { codes } = (
      await api.call('GET', `/v1/orders/${orders.voucher}`, { token: api.buyer(this.otherSpelling).token })
    ).body;
    const reissue = { token: api.as('o-test', 'operator'), key: randomUUID(), body: { codes, reason } };
    const reissued = expectStatus(
      200,
      await api.call('POST', `/v1/admin/orders/${orders.voucher}/codes/reissue`, reissue),
    );
    expectStatus(200, await this.asMerchant('POST', '/codes/redeem', { codes: reissued.codes }));

    const letter = await addDeadLetter(this.sql, `cannot read ${mark}`);
    const body = Buffer.from(JSON.stringify({ orders: [{ rid: orders.shipped, reference: mark }] }));
    await this.sql.query('UPDATE orders.dead_letter SET body = $2 WHERE id = $1', [letter.id, body]);
    expectStatus(200, await api.admin('operator', 'POST', `/dead-letters/${letter.id}/discard`, { reason }));

    // A longer block would delete the entry in the raffle.
    const until = new Date(Date.now() + 60_000).toISOString();
    expectStatus(200, await api.admin('operator', 'PUT', `/block-list/${this.otherSpelling}`, { reason, until }));
    expectStatus(204, await api.admin('operator', 'DELETE', `/block-list/${this.accountId}`));
    this.exportId = await this.exportOrders();
  }

  /** Refunds an amount, and waits until it is back. */
  async refund(id: string, reason: string, amount = 10): Promise<void> {
    const body = { reason, amount: { amount, currency: 'GBP' } };
    expectStatus(202, await this.asMerchant('POST', `/orders/${id}/refund`, body));
    const waiting = `SELECT FROM orders.refund WHERE rid = $1 AND state = 'WAITING'`;
    await eventually(async () => expect((await this.sql.query(waiting, [id])).rowCount).toBe(0));
  }

  async exportOrders(): Promise<string> {
    const { id } = expectStatus(202, await this.asMerchant('POST', '/order-exports', { format: 'csv' }));
    await eventually(async () =>
      expect((await this.asMerchant('GET', `/order-exports/${id}`)).body.state).toBe('DONE'),
    );
    return id;
  }

  private async order(buyer: Buyer, item: number, quantity = 1, mark = this.mark): Promise<string> {
    const { api, sale } = this;
    const { token } = buyer;
    const items = [{ itemId: sale.items[item]!.id, quantity }];
    const { reservationId: id } = expectStatus(202, await buyer.reserve(sale.id, items));
    await buyer.until(id, ['ORDERED']);
    const body = mark === this.mark ? this.recipient : { name: mark, lines: ['1'], city: 'Bonn', country: 'DE' };
    expectStatus(200, await api.call('PUT', `/v1/orders/${id}/recipient`, { token, body }));
    const reference = { reference: `ref-${mark}` };
    expectStatus(200, await api.call('PUT', `/v1/reservations/${id}/reference`, { token, body: reference }));
    return id;
  }
}
