import { randomUUID } from 'node:crypto';
import { expect } from '@jest/globals';
import { expectStatus, type Api, type Buyer } from '../../support/api.js';
import { eventually } from '../../support/eventually.js';
import { pendingReview } from '../../support/operations/household-review.js';
import { uploadPicture } from '../../support/samples/picture-upload.js';

interface Sale {
  id: string;
  items: { id: string; skuId: string }[];
}

const unique = (name: string): string => `${name}-${randomUUID().slice(0, 8)}`;
export const inHours = (hours: number): string => new Date(Date.now() + hours * 3_600_000).toISOString();

/** One merchant's sales, orders and connections. Their private texts contain a mark, so a test finds them in any answer. */
export class Belongings {
  /** An email address, which buyers must never see. */
  readonly merchantId = `${unique('owner')}@private.example`;
  readonly mark = unique('private');
  readonly recipientMark = unique('recipient');
  readonly recipient = { name: this.recipientMark, lines: ['1 Mill Lane'], city: 'Leeds', country: 'GB' };
  /** Of the webhook, of the partner and of the shop's own order. */
  readonly name = unique('link');
  readonly code = `${this.mark}-sold`;
  readonly buyer: Buyer;
  /** Open, with goods and a voucher. A change of it waits for approval. */
  sale!: Sale;
  /** Has two vouchers. */
  draft!: Sale;
  /** Open, with a group of entrants. */
  raffleId!: string;
  /** Open, with an unpaid order whose number is {@link name}. */
  firstCome!: Sale;
  activityId!: string;
  exportId!: string;
  keyId!: string;
  exclusionId!: string;
  pictureName!: string;
  review!: { id: string; saleId: string; version: string };
  orders!: Record<'paid' | 'voucher' | 'toCancel' | 'toPay', string>;

  /** @param serverUrl of the merchant's server, which gets the webhook's events */
  constructor(
    readonly api: Api,
    readonly serverUrl: string,
  ) {
    this.buyer = api.buyer(`${this.recipientMark}@shop.example`);
  }

  /** What no stranger may find in a response, unless the request itself names it. */
  get secrets(): string[] {
    const { mark, recipientMark, draft, activityId, exportId, keyId, name, orders } = this;
    return [mark, recipientMark, draft.id, activityId, exportId, keyId, name, ...Object.values(orders)];
  }

  async create(): Promise<void> {
    await this.request(200, 'PUT', '/shop', { name: 'Shop', termsUrl: 'https://shop.example/terms' });
    await this.openSale();
    await this.order();
    await this.withdraw();
    const price = { amount: 200, currency: 'GBP' };
    const [goods, voucher] = this.sale.items;
    await this.request(200, 'PATCH', `/sales/${this.sale.id}`, { items: [{ ...goods, price }, voucher] });
    const exclusion = { accountIds: [`${this.recipientMark}@reseller.example`], reason: this.mark };
    this.exclusionId = (await this.request(200, 'POST', `/sales/${this.sale.id}/exclusions`, exclusion)).id;
    this.draft = await this.newDraft();
    await this.approveRaffle();
    const saleIds = [(await this.newDraft()).id];
    this.activityId = (await this.request(201, 'POST', '/activities', { title: this.mark, saleIds })).id;
    await Promise.all([this.saveWebhook(), this.savePartner(), this.uploadPicture()]);
    this.keyId = (await this.request(201, 'POST', '/keys', { name: this.mark, rights: ['ship'] })).id;
    this.exportId = (await this.request(202, 'POST', '/order-exports', { format: 'csv' })).id;
    await eventually(async () =>
      expect(await this.request(200, 'GET', `/order-exports/${this.exportId}`)).toMatchObject({
        state: 'DONE',
        orders: 2,
      }),
    );
    await this.placeShopOrder();
    this.review = await pendingReview(this.api, this.merchantId);
  }

  /** Everything that a request can change, as the merchant reads it. */
  async read(): Promise<unknown[]> {
    const paths = [
      `/sales/${this.sale.id}`,
      `/sales/${this.draft.id}`,
      `/activities/${this.activityId}`,
      ...[this.sale, this.draft].map(({ id, items }) => `/sales/${id}/items/${items[1]!.id}/code-pool`),
      ...Object.values(this.orders).map((id) => `/orders/${id}`),
      `/shop-orders/${this.name}`,
      '/household-reviews',
      '/order-exports',
      '/exclusions',
      '/partners',
      '/keys',
      '/pictures',
    ];
    const sales = await this.request(200, 'GET', '/sales?brief=true');
    const webhooks = await this.request(200, 'GET', '/webhooks');
    return [
      sales.items.map(({ id }: Sale) => id),
      // The other fields of a webhook follow its deliveries.
      webhooks.items.map(({ name, url }: { name: string; url: string }) => [name, url]),
      ...(await Promise.all(paths.map((path) => this.request(200, 'GET', path)))),
    ];
  }

  saleInput(): Record<string, unknown> {
    const changes = { merchantId: this.merchantId, title: this.mark, opensAt: inHours(2), closesAt: inHours(3) };
    return this.api.saleInput([{ kind: 'voucher' }, { kind: 'voucher' }], changes);
  }

  shopOrderInput(): Record<string, unknown> {
    const { id: saleId, items } = this.firstCome;
    return { saleId, customer: { id: this.mark, ip: '192.0.2.1' }, items: [{ skuId: items[0]!.skuId, quantity: 1 }] };
  }

  async newDraft(): Promise<Sale> {
    const draft: Sale = await this.request(201, 'POST', '/sales', this.saleInput());
    await this.addCode(draft, unique(this.mark));
    return draft;
  }

  async saveWebhook(): Promise<void> {
    await this.request(200, 'PUT', `/webhooks/${this.name}`, { url: this.serverUrl, types: ['item.back'] });
  }

  async savePartner(): Promise<void> {
    await this.request(200, 'PUT', `/partners/${this.name}`, { skuIds: [this.mark] });
  }

  async uploadPicture(): Promise<void> {
    this.pictureName = (await uploadPicture(this.api, this.merchantId)).slice('/pictures/'.length);
  }

  private async openSale(): Promise<void> {
    const changes = { merchantId: this.merchantId, recipient: 'address' };
    const input = this.api.saleInput([{}, { kind: 'voucher', quota: 1 }], changes);
    this.sale = await this.request(201, 'POST', '/sales', input);
    const path = `/sales/${this.sale.id}`;
    await this.addCode(this.sale, this.code);
    await this.request(200, 'POST', `${path}/submit`);
    expectStatus(200, await this.api.admin('approver', 'POST', `${path}/approve`));
    await eventually(async () => expect((await this.request(200, 'GET', path)).state).toBe('OPEN'));
  }

  private async approveRaffle(): Promise<void> {
    const times = { opensAt: inHours(-1), entriesCloseAt: inHours(3), closesAt: inHours(4) };
    const input = this.api.saleInput([{}], { merchantId: this.merchantId, mode: 'lottery', ...times });
    const { id, items }: Sale = await this.request(201, 'POST', '/sales', input);
    this.raffleId = id;
    await this.request(200, 'POST', `/sales/${this.raffleId}/submit`);
    expectStatus(200, await this.api.admin('approver', 'POST', `/sales/${this.raffleId}/approve`));
    // Until the raffle has begun, a draw gets 404 like that of a stranger.
    const draw = () =>
      this.api.admin('operator', 'POST', `/sales/${this.raffleId}/raffle/draw`, { reason: 'Too early' });
    await eventually(async () => expectStatus(409, await draw()));
    for (let number = 0; number < 5; number++) {
      const token = this.api.as(`${this.recipientMark}-${number}@${this.mark}.example`, 'buyer');
      const entry = { token, body: { itemId: items[0]!.id } };
      await eventually(async () =>
        expectStatus(200, await this.api.call('PUT', `/v1/sales/${id}/raffle/entry`, entry)),
      );
    }
  }

  private async order(): Promise<void> {
    const { buyer, sale } = this;
    const reserve = async (item: number): Promise<string> => {
      const items = [{ itemId: sale.items[item]!.id, quantity: 1 }];
      const { reservationId: id } = expectStatus(202, await buyer.reserve(sale.id, items));
      await buyer.until(id, ['ORDERED']);
      const { token } = buyer;
      expectStatus(200, await this.api.call('PUT', `/v1/orders/${id}/recipient`, { token, body: this.recipient }));
      return id;
    };
    this.orders = {
      paid: await reserve(0),
      voucher: await reserve(1),
      toCancel: await reserve(0),
      toPay: await reserve(0),
    };
    for (const id of [this.orders.paid, this.orders.voucher]) {
      const { redirectUrl } = expectStatus(201, await buyer.startPayment(id));
      await buyer.settle(redirectUrl, { outcome: 'capture' });
    }
    await eventually(async () => {
      const { items } = await this.request(200, 'GET', '/orders');
      expect(items.map(({ state }: { state: string }) => state).toSorted()).toEqual(['FULFILLED', 'PAID']);
    });
  }

  private async placeShopOrder(): Promise<void> {
    const input = this.api.saleInput([{}], { merchantId: this.merchantId, firstCome: true });
    this.firstCome = await this.request(201, 'POST', '/sales', input);
    await this.request(200, 'POST', `/sales/${this.firstCome.id}/submit`);
    expectStatus(200, await this.api.admin('approver', 'POST', `/sales/${this.firstCome.id}/approve`));
    await eventually(() => this.request(200, 'PUT', `/shop-orders/${this.name}`, this.shopOrderInput()));
  }

  private async withdraw(): Promise<void> {
    const body = { items: [{ itemId: this.sale.items[0]!.id, quantity: 1 }], reason: this.recipientMark };
    const options = { token: this.buyer.token, key: randomUUID(), body };
    expectStatus(200, await this.api.call('POST', `/v1/orders/${this.orders.paid}/buyer-withdrawals`, options));
  }

  private async addCode({ id, items }: Sale, code: string): Promise<void> {
    await this.request(200, 'POST', `/sales/${id}/items/${items[1]!.id}/codes`, `code\n${code}\n`);
  }

  /** A request of the merchant. A text is sent as CSV. */
  private async request(status: number, method: string, path: string, body?: unknown): Promise<any> {
    const token = this.api.as(this.merchantId, 'merchant');
    const headers: Record<string, string> = typeof body === 'string' ? { 'content-type': 'text/csv' } : {};
    return expectStatus(status, await this.api.call(method, `/v1/admin${path}`, { token, body, headers }));
  }
}
