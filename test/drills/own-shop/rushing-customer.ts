import { eventually } from '../../support/eventually.js';
import type { OwnShop, ShopOrder } from './own-shop.js';

/** In these states, the shop still owes Floodgate a call. */
const undecided = ['placing', 'confirming', 'cancelling'];
export const patiently = { timeoutMs: 120_000 };

/** What customers do with an order, in turn. Most give their units back, so that stock keeps moving until the end. */
const habits = [
  ...['keeps', 'returns one of two', 'returns', 'returns', 'pays while cancelling'],
  ...['cancels', 'cancels', 'cancels', 'cancels while ordering', 'cancels while ordering'],
] as const;
type Habit = (typeof habits)[number];

/** A customer with one order. Her requests alternate between the shop's servers, and she repeats each until it is decided. */
export class RushingCustomer {
  private readonly route: string;
  private cookie = '';
  private requests: number;

  constructor(
    private readonly shops: readonly OwnShop[],
    private readonly nth: number,
    private readonly habit: Habit = habits[nth % habits.length]!,
  ) {
    this.route = `/orders/order-${nth}`;
    this.requests = Math.floor(nth / habits.length);
  }

  /** @returns whether units are now reserved for her */
  async order(sku: string): Promise<boolean> {
    const login = await eventually(() => this.send('POST', '/login', { name: `customer-${this.nth}` }), patiently);
    this.cookie = login.cookie!;
    const place = () => this.ask('PUT', '', { sku, quantity: this.habit === 'returns one of two' ? 2 : 1 });
    // The shop knows the order a moment before Floodgate does, so its release can arrive first.
    if (this.habit === 'cancels while ordering') await Promise.all([place(), this.ask('POST', '/cancel')]);
    else return (await this.sometimesTwice(place)).some(({ state }) => state === 'reserved');
    return false;
  }

  /** Pays for her reserved units, or gives them up. */
  async finish(): Promise<void> {
    const cancel = () => this.ask('POST', '/cancel');
    const pay = () => this.ask('POST', '/payment');
    if (this.habit === 'cancels') await this.sometimesTwice(cancel);
    else if (this.habit === 'pays while cancelling') await Promise.all([pay(), cancel()]);
    else {
      const [paid] = await this.sometimesTwice(pay);
      if (paid!.state === 'sold' && this.habit !== 'keeps')
        await this.sometimesTwice(() => this.ask('PUT', '/refunds/return-1', { quantity: 1 }));
    }
  }

  /** Every third customer double-clicks, which makes both servers call Floodgate at once. */
  private sometimesTwice(request: () => Promise<ShopOrder>): Promise<ShopOrder[]> {
    return Promise.all(this.nth % 3 === 0 ? [request(), request()] : [request()]);
  }

  private ask(method: string, action: string, body: object = {}): Promise<ShopOrder> {
    return eventually(async () => {
      const order: ShopOrder = JSON.parse((await this.send(method, this.route + action, body)).text);
      if (undecided.includes(order.state)) throw new Error(`${order.number} is still ${order.state}`);
      return order;
    }, patiently);
  }

  private async send(
    method: string,
    route: string,
    body: object,
  ): Promise<{ text: string; cookie?: string | undefined }> {
    const { url } = this.shops[this.requests++ % this.shops.length]!;
    const address = `198.18.${this.nth >> 8}.${this.nth & 255}`;
    const headers = { cookie: this.cookie, 'content-type': 'application/json', 'x-forwarded-for': address };
    const response = await fetch(url + route, { method, headers, body: JSON.stringify(body) });
    const text = await response.text();
    if (!response.ok) throw new Error(`${method} ${route}: ${response.status} ${text}`);
    return { text, cookie: response.headers.get('set-cookie')?.split(';')[0] };
  }
}
