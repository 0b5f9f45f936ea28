import { setTimeout as wait } from 'node:timers/promises';
import type { View } from '@floodgate/contracts';
import { Chance } from '../plan/random.js';
import { isSignedBy, type PartnerClient, type SignedCall } from './partner-client.js';

/** The share of orders, or of calls, with each kind of trouble. */
export const troubled = {
  /** Orders without a pre-order. */
  skips: 0.3,
  /** Orders whose pre-order comes after the issue, or whose refund is reported before it is requested. */
  swaps: 0.1,
  /** Calls that are sent twice at the same time. */
  repeats: 0.05,
  /** Answers and callbacks that get lost. */
  loses: 0.03,
  /** Orders that are cancelled, while their other calls are under way. */
  cancels: 0.02,
  /** Orders of which one voucher is refunded. */
  refunds: 0.03,
  /** Orders that wait for the callback after ISSUING, instead of asking again. */
  listens: 0.5,
};
export type Trouble = Record<keyof typeof troubled, number>;

export interface Wanted {
  id: string;
  skuId: string;
  quantity: number;
}

/** What the partner believes: the vouchers that its buyer has got, and those whose money it has returned. */
export interface PartnerRecord extends Wanted {
  codes: string[];
  refunded: string[];
  /** Why the buyer has got no vouchers, and all money back. */
  failure: string | null;
}

const againMs = 300;

/** A sales platform that skips, repeats, swaps and loses calls. Like Douyin, it sells whatever the response to its pre-order is. */
export class FakePartner {
  readonly book = new Map<string, PartnerRecord>();
  /** How often each kind of trouble has happened. */
  readonly happened = new Map<keyof Trouble, number>();
  private readonly chance = new Chance(1);
  private readonly results = new Map<string, View.PartnerOrderView>();
  private calls = 0;

  constructor(
    private readonly client: PartnerClient,
    private readonly trouble: Trouble,
    private readonly signal: AbortSignal,
  ) {}

  /** Resolves when the order is in the book. Throws if the platform refuses a call or contradicts itself, and after the signal. */
  async sell(wanted: Wanted): Promise<void> {
    const { id, ...body } = wanted;
    const preOrder = async () => this.happens('skips', id) || this.send('PUT', id, body);
    const issue = () => this.send('POST', `${id}/issue`, body);
    if (this.happens('cancels', id)) {
      await Promise.all([preOrder(), issue(), this.insist('POST', `${id}/refund`, { made: true })]);
      this.book.set(id, { ...wanted, codes: [], refunded: [], failure: 'CANCELLED' });
      return;
    }
    const isSwapped = this.happens('swaps', id);
    if (!isSwapped) await preOrder();
    const [result] = await Promise.all([this.issue(id, body), isSwapped && preOrder()]);
    const codes = result.vouchers.map(({ code }) => code!);
    const refunded = codes.length > 0 && this.happens('refunds', id) ? codes.slice(0, 1) : [];
    for (const made of refunded.length === 0 ? [] : [isSwapped, !isSwapped])
      await this.insist('POST', `${id}/refund`, { codes: refunded, made });
    this.book.set(id, { ...wanted, codes, refunded, failure: result.reason });
  }

  /** Takes a callback. Returns the HTTP status of the response, or that there is none. */
  hear(callback: SignedCall): number | 'nothing' {
    if (!isSignedBy(this.client.secret, callback)) return 401;
    if (this.happens('loses', `call ${this.calls++}`)) return 'nothing';
    const order = JSON.parse(callback.body) as View.PartnerOrderView;
    this.results.set(order.id, order);
    return 204;
  }

  private async issue(id: string, body: object): Promise<View.PartnerOrderView> {
    let order = await this.insist('POST', `${id}/issue`, body);
    const listens = order.state === 'ISSUING' && this.happens('listens', id);
    while (order.state === 'ISSUING') {
      await wait(againMs, null, { signal: this.signal });
      order = listens ? (this.results.get(id) ?? order) : await this.insist('POST', `${id}/issue`, body);
    }
    return order;
  }

  /** Repeats a call until it is answered. */
  private async insist(method: SignedCall['method'], path: string, body: object): Promise<View.PartnerOrderView> {
    for (;;) {
      const order = await this.send(method, path, body);
      if (order) return order;
      await wait(againMs, null, { signal: this.signal });
    }
  }

  /** Null: no response has arrived, or the platform is unavailable. */
  private async send(method: SignedCall['method'], path: string, body: object): Promise<View.PartnerOrderView | null> {
    const label = `call ${this.calls++}`;
    const times = this.happens('repeats', label) ? 2 : 1;
    const responses = await Promise.all(Array.from({ length: times }, () => this.client.call(method, path, body)));
    const refused = responses.find(({ status }) => ![0, 200, 503].includes(status));
    if (refused) throw new Error(`${method} ${path} was answered ${refused.status}: ${JSON.stringify(refused.body)}`);
    const orders = responses.flatMap((response) =>
      response.status === 200 ? [response.body as View.PartnerOrderView] : [],
    );
    const codes = orders
      .filter(({ state }) => state === 'ISSUED')
      .map((one) => one.vouchers.map(({ code }) => code).join());
    if (new Set(codes).size > 1) throw new Error(`${method} ${path} was answered with different codes`);
    return this.happens('loses', label) ? null : (orders[0] ?? null);
  }

  private happens(kind: keyof Trouble, label: string): boolean {
    const happens = this.chance.happens(`${kind} ${label}`, this.trouble[kind]);
    if (happens) this.happened.set(kind, (this.happened.get(kind) ?? 0) + 1);
    return happens;
  }
}
