import { jest } from '@jest/globals';
import { browserTabs } from '../browser/tabs.js';
import { type Client, openPurchase, safeStore, type PurchaseOptions, type PurchaseSession } from '../index.js';
import { FakeDrop } from './fake-drop.js';
import { problem, scriptedClient, tokenOf, type Sent } from './scripted-client.js';

export const seconds = (count: number): Promise<void> => jest.advanceTimersByTimeAsync(count * 1_000);

/** One device on a shop's own page, and a gateway that can refuse it in many ways. It needs Jest's fake timers. */
export class PurchaseScene {
  readonly drop = new FakeDrop();
  readonly sent: Sent[] = [];
  readonly redirects: string[] = [];
  readonly recipients = new Map<string, unknown>();
  account: string | null = null;
  isTokenExpired = false;
  isOffline = false;
  /** The code with which requests for units are refused. */
  refusal: string | null = null;
  /** Requests whose path ends like this get a 503. */
  outage: string | null = null;
  /** Until then, the payment provider's rate limit is reached. */
  turnToPayAtMs = 0;
  logins = 0;
  purchase!: PurchaseSession;
  private readonly storage = safeStore();

  newClient(): Client {
    const token = (): string | null => this.account && tokenOf(this.account);
    // Without event streams, whose retries come at random times, an order shows after exactly two seconds.
    const tabs = { ...browserTabs(), connected: false };
    return scriptedClient((sent) => this.answer(sent), { token, tabs, storage: this.storage, patienceMs: 0 }).client;
  }

  /** Loads the page, or loads it again. */
  async open(options: PurchaseOptions = {}): Promise<PurchaseSession> {
    this.purchase?.close();
    this.purchase = openPurchase(this.newClient(), 'S1', {
      onLogin: () => this.logins++,
      onRedirect: (url) => void this.redirects.push(url),
      ...options,
    });
    this.purchase.subscribe(() => {});
    await seconds(1);
    return this.purchase;
  }

  async refresh(): Promise<void> {
    await Promise.all([this.purchase.refresh(), seconds(3)]);
  }

  async logIn(account = 'Ann'): Promise<void> {
    [this.account, this.isTokenExpired] = [account, false];
    await this.refresh();
  }

  async act(code = 'SPRING'): Promise<void> {
    await Promise.all([this.purchase.act({ code, recipient: { name: 'Ann' } }), seconds(3)]);
  }

  raisePrice(): void {
    for (const item of this.drop.sale.items) item.price = { ...item.price, amount: item.price.amount + 100 };
  }

  endOrders(state: 'PAID' | 'RELEASED', more: object = {}): void {
    const updatedAt = new Date(Date.now() - 2_000).toISOString();
    for (const order of this.drop.orders.filter(({ terminal }) => !terminal))
      Object.assign(order, { state, terminal: true, version: 9, updatedAt, ...more });
  }

  private answer(sent: Sent): unknown {
    const { method, path, account, body } = sent;
    const [id = '', last] = path.split('/').slice(-2);
    this.sent.push(sent);
    if (this.isOffline) throw new TypeError('fetch failed');
    if (last === this.outage) return problem(503, 'UNAVAILABLE');
    if (account ? this.isTokenExpired : method !== 'GET') return problem(401, 'UNAUTHENTICATED');
    if (body?.items && this.refusal) return problem(403, this.refusal);
    switch (last) {
      case 'payments':
        if (this.drop.sale.recipient === 'address' && !this.recipients.has(id) && this.outage !== 'recipient')
          return problem(409, 'INVALID_TRANSITION', { state: 'ORDERED', reason: 'address-needed-to-pay' });
        if (Date.now() < this.turnToPayAtMs)
          return problem(503, 'UNAVAILABLE', {
            reason: 'too-many-payments',
            retryAfterMs: this.turnToPayAtMs - Date.now(),
          });
        return { redirectUrl: `https://provider.example/${id}` };
      case 'cancel':
        this.endOrders('RELEASED', { reason: 'cancelled-by-buyer' });
        return {};
      case 'recipient':
        if (body) this.recipients.set(id, body);
        return { orderId: id, asked: 'address', mayChange: true, recipient: this.recipients.get(id) ?? null };
      case 'audience':
        if (body.code !== 'SPRING') return problem(403, 'NOT_ELIGIBLE');
        this.refusal = null;
        return { saleId: 'S1' };
      default:
        return this.drop.answer(sent);
    }
  }
}
