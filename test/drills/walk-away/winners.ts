import { randomUUID } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';
import { expect } from '@jest/globals';
import PostalMime from 'postal-mime';
import type { MailServer } from '../../../apps/notification/src/support/mail-server.js';
import { expectStatus, type Api, type ApiResponse } from '../../support/api.js';
import { eventually } from '../../support/eventually.js';
import type { Fan } from './drop.js';

export const throughOutages = { timeoutMs: 400_000 };
const address = { name: 'Erika Beispiel', lines: ['Musterweg 1'], postalCode: '10115', city: 'Berlin', country: 'DE' };

/** What fans do once they have an order. */
export class Winners {
  /** How many are trying to pay right now. */
  paying = 0;
  /** How often a checkout expired at the provider while its buyer was trying to pay. */
  expiredCheckouts = 0;
  /** Called when a winner has reached the provider's page, just before she pays. */
  onCheckout = (): void => {};
  /** The tokens from the emails' buttons, by recipient and order. */
  private readonly links = new Map<string, string>();

  constructor(
    private readonly api: Api,
    mail: MailServer,
  ) {
    mail.onMail = ({ to, text }) => void this.readEmail(to[0]!, text);
  }

  get emailCount(): number {
    return this.links.size;
  }

  /** @param hasExpired whether the order has run out of time */
  async react(fan: Fan, orderId: string, hasExpired: () => boolean): Promise<void> {
    if (fan.pays === 'never') return;
    const token = fan.isWatching ? this.api.as(fan.account, 'buyer') : await this.awaitLink(fan, orderId);
    if (fan.pays === 'too-late') {
      await eventually(() => expect(hasExpired()).toBe(true), throughOutages);
      expectStatus(409, await this.startPayment(orderId, token));
      return;
    }
    await pause(fan.reactionMs);
    this.paying++;
    await this.giveAddress(fan, orderId, token);
    let payment = await this.checkOut(orderId, token);
    // An outage extends the order, but not its checkout at the provider, so she goes back and clicks Pay again.
    if (payment.status === 409 && payment.body.state === 'expired') {
      this.expiredCheckouts++;
      payment = await this.checkOut(orderId, token);
    }
    expectStatus(202, payment);
    this.paying--;
  }

  private async giveAddress(fan: Fan, orderId: string, token: string): Promise<void> {
    const path = `/v1/orders/${orderId}/recipient`;
    let response = await this.keepTrying('PUT', path, { token, body: address });
    // A link saves only once, so its retry is refused if an outage lost the first response. The page then goes on to the payment.
    if (!fan.isWatching && response.body.reason === 'recipient-needs-login')
      response = await this.keepTrying('GET', path, { token: this.api.as(fan.account, 'buyer') });
    expect(expectStatus(200, response).recipient).toEqual(address);
  }

  private async checkOut(orderId: string, token: string): Promise<ApiResponse> {
    const { redirectUrl } = expectStatus(201, await this.startPayment(orderId, token));
    this.onCheckout();
    return this.keepTrying('POST', redirectUrl, { body: { outcome: 'capture' } });
  }

  private async readEmail(to: string, raw: string): Promise<void> {
    const { text = '' } = await PostalMime.parse(raw);
    const [, orderId, token] = /#\/orders\?id=([\w.-]+)&key=([\w.-]+)/.exec(text) ?? [];
    if (token) this.links.set(`${to} ${orderId}`, token);
  }

  private async awaitLink({ account }: Fan, orderId: string): Promise<string> {
    const name = `${account} ${orderId}`;
    await eventually(() => {
      if (!this.links.has(name)) throw new Error(`${account} got no email with a link to their order`);
    }, throughOutages);
    return this.links.get(name)!;
  }

  private startPayment(orderId: string, token: string): Promise<ApiResponse> {
    return this.keepTrying('POST', `/v1/orders/${orderId}/payments`, {
      token,
      key: randomUUID(),
      body: { provider: 'sandbox' },
    });
  }

  private keepTrying(...request: Parameters<Api['call']>): Promise<ApiResponse> {
    return eventually(async () => {
      const response = await this.api.call(...request);
      if (response.status >= 500 || [408, 429].includes(response.status))
        throw new Error(JSON.stringify(response.body));
      return response;
    }, throughOutages);
  }
}
