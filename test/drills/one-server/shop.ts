import { randomUUID } from 'node:crypto';

import { createClient, logInWithCode, requestLoginCode } from '@floodgate/client';
import { expect } from '@jest/globals';

import { Api, expectStatus } from '../../support/api.js';
import { eventually } from '../../support/eventually.js';
import { shopHost, type OneServer } from './one-server.js';

export interface Sale {
  readonly id: string;
  readonly items: readonly { id: string }[];
}

export const oneOf = ({ items }: Sale) => [{ itemId: items[0]!.id, quantity: 1 }];

/** What people do at the shop's public address. They have only the tokens of their logins by mail. */
export class Shop extends Api {
  private readonly tokens = new Map<string, string>();

  constructor(private readonly server: OneServer) {
    super({ gatewayUrl: `https://${shopHost}`, jwtSecret: '', fetch: server.fetch });
  }

  override as(email: string): string {
    return this.tokens.get(email)!;
  }

  async logIn(email: string, area?: 'staff'): Promise<void> {
    const { internet, fetch } = this.server;
    const client = createClient({ url: this.run.gatewayUrl, fetch });
    const codes = (): string[] => internet.mailsTo(email).flatMap(({ text }) => /^\d{6,}$/m.exec(text) ?? []);
    const before = codes().length;
    const pending = await requestLoginCode(client, { email }, area);
    if (!pending.ok) throw new Error(pending.detail);
    await eventually(() => expect(codes()).toHaveLength(before + 1));
    const login = await logInWithCode(client, pending.value, codes()[0]!, area);
    if (!login.ok) throw new Error(login.detail);
    this.tokens.set(email, login.value.token);
  }

  /** Calls an operation of staff, which must succeed. */
  async asStaff(email: string, method: string, path: string, body?: object): Promise<any> {
    const response = await this.call(method, `/v1/admin${path}`, { token: this.as(email), body });
    return expectStatus(response.status === 201 ? 201 : 200, response);
  }

  /** Reserves one unit, and tries again while the shop is overloaded. @returns `reserved`, or the code of the refusal */
  reserveInRush(token: string, sale: Sale): Promise<string> {
    const key = randomUUID();
    const attempt = async (): Promise<string> => {
      let response = await this.call('POST', `/v1/sales/${sale.id}/entry-token`, { token });
      const body = { entryToken: response.body.token, items: oneOf(sale) };
      if (response.status === 200)
        response = await this.call('POST', `/v1/sales/${sale.id}/reservations`, { token, key, body });
      expect(response.status).toBeLessThan(500);
      return response.body.code ?? 'reserved';
    };
    return eventually(attempt, { timeoutMs: 120_000 });
  }

  /** Reserves one voucher, pays at Stripe, and waits for the code. @returns the order's id */
  async buy(email: string, sale: Sale): Promise<string> {
    const { stripe, secrets } = this.server.internet;
    const buyer = this.buyer(email);
    const { reservationId } = expectStatus(202, await buyer.reserve(sale.id, oneOf(sale)));
    await buyer.until(reservationId, ['ORDERED']);
    const { paymentId } = expectStatus(201, await buyer.startPayment(reservationId, randomUUID(), 'stripe'));
    const session = stripe.sessionOf(paymentId);
    stripe.pay(session);
    const event = stripe.event('checkout.session.completed', session, { secret: secrets.STRIPE_WEBHOOK_SECRET });
    const webhook = { body: event.body.toString(), headers: event.headers };
    expectStatus(200, await this.call('POST', '/v1/payments/callbacks/stripe', webhook));
    await buyer.until(reservationId, ['FULFILLED']);
    return reservationId;
  }
}
