import { mapAtOnce } from '@floodgate/platform/load';
import { codeOf, type Responded } from '@floodgate/scenario/buyers/http-client.js';
import { Caller } from '@floodgate/scenario/caller.js';
import { shopKeyOf, waitForOpening } from '@floodgate/scenario/make-sale.js';
import { cumulate } from '@floodgate/scenario/plan/random.js';
import { visitorsHaveFinished, type Records } from '@floodgate/scenario/verdict/records.js';
import { bookDifferences, nothing, type Kept } from '@floodgate/scenario/verdict/shop-books.js';
import { ChaosSale, patienceMs } from './chaos-sale.js';
import type { Terms } from './terms.js';

/** The calls that a shop's server makes for one order number. Each resolves to whether it succeeded. */
interface Calls {
  place(): Promise<boolean>;
  confirm(): Promise<boolean>;
  release(): Promise<boolean>;
  refund(what: 'one unit' | 'the rest'): Promise<boolean>;
  /** Waits until the time to pay is about to end. */
  dawdle(): Promise<void>;
}

/** Plays one order. Resolves to the number of units that its customer keeps, or to a contradiction between the answers. */
type Story = (calls: Calls) => Promise<number | string>;

const quantity = 2;
const readsAtOnce = 16;

const bought: Story = async (calls) => ((await calls.place()) && (await calls.confirm()) ? quantity : 0);

const refunded =
  (...refunds: Parameters<Calls['refund']>[0][]): Story =>
  async (calls) => {
    if ((await bought(calls)) === 0) return 0;
    for (const what of refunds) if (!(await calls.refund(what))) return `the refund of ${what} was refused`;
    return refunds.includes('the rest') ? 0 : quantity - 1;
  };

const stories: Readonly<Record<string, Story>> = {
  confirmed: bought,
  'partly refunded': refunded('one unit'),
  refunded: refunded('the rest'),
  'refunded in two steps': refunded('one unit', 'the rest'),
  async 'confirmed at the deadline'(calls) {
    if (!(await calls.place())) return 0;
    await calls.dawdle();
    return (await calls.confirm()) ? quantity : 0;
  },
  async 'released, and confirmed too late'(calls) {
    if (!(await calls.place())) return 0;
    if (!(await calls.release())) return 'the release was refused';
    return (await calls.confirm()) ? 'it was confirmed after its release' : 0;
  },
  async 'released before it is placed'(calls) {
    if (!(await calls.release())) return 'the release was refused';
    return (await calls.place()) ? 'it was placed after its release' : 0;
  },
  async 'released while it is placed'(calls) {
    const [, isReleased] = await Promise.all([calls.place(), calls.release()]);
    if (!isReleased) return 'the release was refused';
    return (await calls.place()) ? 'it was placed after its release' : 0;
  },
  async 'released while it is confirmed'(calls) {
    if (!(await calls.place())) return 0;
    const [isSold, isReleased] = await Promise.all([calls.confirm(), calls.release()]);
    if (isSold === isReleased) return `it was ${isSold ? 'both sold and' : 'neither sold nor'} released`;
    return isSold ? quantity : 0;
  },
};

/** A sale whose orders come from a shop's own order system. The shop keeps books, from nothing but the answers that it gets. */
export class ShopSale extends ChaosSale<Terms> {
  private readonly books = new Map<string, Kept>();
  private readonly contradictions: string[] = [];
  private shop!: Caller;
  private isOpen = true;

  async start(): Promise<void> {
    await this.create('first-come', { payment: 'shop' });
    this.shop = new Caller(this.stage, { token: await shopKeyOf(this.sale) }, patienceMs);
    await waitForOpening(this.stage, this.sale);
    this.running.push(this.load());
  }

  async close(): Promise<void> {
    this.isOpen = false;
    await this.settled();
    // A call whose answer was lost may have left an order that has yet to expire.
    await visitorsHaveFinished(this.stage, this.sale);
  }

  /** Where the shop's answers contradict each other or our records. Its books count only if every call was answered. */
  async differences({ orders, audit }: Records): Promise<string[]> {
    if (!orders || !audit || this.doubts.length > 0) return this.contradictions;
    const read = ({ id }: { id: string }) => this.sale.merchant.call('getStaffOrder', { path: { id } });
    const documents = await mapAtOnce(orders, readsAtOnce, read);
    const sold = audit.items.reduce((sum, item) => sum + item.sold, 0);
    return [...this.contradictions, ...bookDifferences(this.books, documents, sold)];
  }

  private async load(): Promise<void> {
    for (let nth = 0; this.isOpen && !this.stage.pauses.stopped; nth++) {
      this.running.push(this.serve(nth).catch(this.doubt));
      await this.stage.pauses.sleep(1_000 / this.terms.perSecond);
    }
  }

  private async serve(nth: number): Promise<void> {
    const { name, items } = this.terms;
    const number = `${name}-${nth}`;
    const item = this.chance.choose(`item|${number}`, cumulate(items.map(({ weight }) => weight)));
    const all = Object.entries(stories);
    const [title, story] = all[nth % all.length]!;
    const result = await story(this.callsFor(number, nth, this.sale.items[item]!.skuId));
    if (typeof result === 'string') this.contradictions.push(`${number} (${title}): ${result}`);
    this.books.set(
      number,
      typeof result === 'string' ? nothing : { units: result, amount: result * items[item]!.price },
    );
  }

  private callsFor(orderNumber: string, nth: number, skuId: string): Calls {
    const { shop, stage, sale } = this;
    const path = { orderNumber };
    const customer = { id: `customer-${nth}`, ip: `198.18.0.${nth % 256}` };
    const order = { saleId: sale.id, customer, items: [{ skuId, quantity }] };
    const send = (call: string, request: () => Promise<Responded>) => this.send(`${call} ${orderNumber}`, request);
    return {
      place: () => send('place', () => shop.request('placeShopOrder', { path, body: order })),
      confirm: () => send('confirm', () => shop.request('confirmShopOrder', { path, body: {} })),
      release: () => send('release', () => shop.request('releaseShopOrder', { path })),
      refund(what) {
        const part = what === 'one unit' && { refundId: 'one-unit', items: [{ skuId, quantity: 1 }] };
        return send('refund', () => shop.request('refundShopOrder', { path, body: { ...part, units: 'sell' } }));
      },
      dawdle: () =>
        stage.pauses.sleep(sale.paymentWindowMs + this.chance.between(`late|${orderNumber}`, [-500, 1_500])),
    };
  }

  /** Sends some calls twice at once, as two servers of one shop may do. Resolves to whether either succeeded. */
  private async send(call: string, request: () => Promise<Responded>): Promise<boolean> {
    const isRepeated = this.chance.happens(`again|${call}`, this.terms.keyAgainShare);
    const responses = await Promise.all(isRepeated ? [request(), request()] : [request()]);
    for (const response of responses.filter(({ status }) => status !== 200 && status !== 409))
      this.contradictions.push(`${call} was answered ${response.status} ${codeOf(response)}`);
    return responses.some(({ status }) => status === 200);
  }
}
