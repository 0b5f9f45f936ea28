import type { ItemQuantity } from '@floodgate/contracts';
import { ServeKeptUnitsJob } from '../../../apps/order/src/purchase/place-order/serve-kept-units.job.js';
import { WaitlistStore } from '../../../apps/order/src/purchase/waitlist/waitlist.store.js';
import { StockRecorder } from '../../../apps/order/src/stock/stock-change/stock-recorder.js';
import type { PurchaseFixture } from '../../../apps/order/src/support/purchase-fixture.js';
import { QueueModel, type ModelOrder } from './queue-model.js';

/** Quantities by the index of the item. */
export type Cart = readonly number[];

export const itemCount = 3;
const quota = 4;

/**
 * A sold-out sale with a waitlist, in Postgres and in the reference model. Each method applies one event to both.
 *
 * The waitlist hands out units only at the moment they become free, whereas the model also combines them with older ones.
 * So direct buyers here take every leftover at once, and nobody enters during a pause.
 */
export class ModelledSale {
  readonly model = new QueueModel();
  private readonly waitlist = new WaitlistStore();
  /** The number in the line of each person, as the gateway would supply it. */
  private readonly numbers = new Map<string, number>();
  private readonly blocked = new Set<string>();
  private isPaused = false;
  private restocks = 0;

  private constructor(
    private readonly fixture: PurchaseFixture,
    private readonly saleId: string,
  ) {}

  /** @param drawn the entries in their order of arrival, each with the number that it drew */
  static async open(fixture: PurchaseFixture, drawn: readonly { number: number; cart: Cart }[]): Promise<ModelledSale> {
    const items = Array.from({ length: itemCount }, () => ({ quota }));
    const sale = new ModelledSale(fixture, await fixture.sale({ items, more: { returns: 'list' } }));
    sale.model.change({ isSelling: true, mayBuy: ({ person }) => !sale.blocked.has(person) });
    sale.model.addUnits(sale.itemsOf(items.map(() => quota)));
    await sale.settle();
    for (const { cart, number } of drawn) await sale.enter(cart, number);
    sale.model.draw((person) => BigInt(sale.numbers.get(person)!));
    return sale;
  }

  async enter(cart: Cart, number = Math.max(0, ...this.numbers.values()) + 1): Promise<void> {
    this.numbers.set(`buyer-${number}`, number);
    await this.put(`buyer-${number}`, cart);
  }

  async changeEntry(choice: number, cart: Cart): Promise<void> {
    const person = pick(this.waiting(), choice);
    if (person) await this.put(person, cart);
  }

  async leave(choice: number): Promise<void> {
    const person = pick(this.waiting(), choice);
    if (!person) return;
    this.model.leave(person);
    await this.waitlist.withdraw(this.fixture.database, this.saleId, person);
  }

  async block(choice: number): Promise<void> {
    const person = pick(this.waiting(), choice);
    if (!person) return;
    this.blocked.add(person);
    await this.waitlist.withdrawAll(this.fixture.database, [person]);
  }

  async restock(cart: Cart): Promise<void> {
    const { fixture, saleId } = this;
    this.model.addUnits(this.itemsOf(cart));
    for (const { itemId, quantity } of this.itemsOf(cart)) {
      const rid = `${saleId}.restock-${++this.restocks}`;
      const change = { saleId, rid, lane: 0, itemId, delta: quantity, accountId: 'operator', reason: 'restock' };
      await fixture.tx((tx) => fixture.get(StockRecorder).add(tx, change, 1));
    }
  }

  async endOrder(choice: number, how: 'expired' | 'refunded'): Promise<void> {
    const { fixture, saleId } = this;
    const open = (await this.orders()).filter(({ state }) => state === 'PENDING');
    const order = pick(open, choice);
    if (!order) return;
    this.model.addUnits(order.items);
    if (how === 'refunded') {
      await fixture.pay(saleId, order.rid);
      await fixture.tx((tx) => fixture.purchaseService.ending.begin(tx, saleId, [order.rid], 'refunded-by-staff'));
    }
    await fixture.close(saleId, [order.rid]);
  }

  async setPaused(isPaused: boolean): Promise<void> {
    this.isPaused = isPaused;
    this.model.change({ isSelling: !isPaused });
    const state = isPaused ? 'PAUSED' : 'ARMED';
    await this.fixture.database.query('UPDATE sale SET state = $2 WHERE sale_id = $1', [this.saleId, state]);
  }

  /** Runs the background job, and sells what no entry can use to a direct buyer. */
  async settle(): Promise<void> {
    const { fixture, saleId, model } = this;
    await fixture.get(ServeKeptUnitsJob).run(new AbortController().signal);
    const items = this.itemsOf(this.itemIds().map((itemId) => model.freeUnits(itemId)));
    const accountId = `direct-${model.orders.length}`;
    if (items.length > 0 && model.buyDirectly(accountId, { items }) === 'ordered')
      await fixture.place(saleId, [fixture.reservation(saleId, { accountId, items })]);
  }

  /** The orders that got units in Postgres, sorted by person. A refused order has no payment deadline. */
  orders(): Promise<(ModelOrder & { rid: string; state: string })[]> {
    return this.fixture.database.query(
      `SELECT account_id AS person, items, rid, state FROM orders WHERE sale_id = $1 AND pay_by IS NOT NULL
       ORDER BY account_id COLLATE "C"`,
      [this.saleId],
    );
  }

  private async put(accountId: string, cart: Cart): Promise<void> {
    if (this.isPaused) return;
    const items = this.itemsOf(cart);
    this.model.enter(accountId, { items });
    const rank = { lineNumber: this.numbers.get(accountId)!, isBehindAll: false };
    await this.waitlist.add(this.fixture.database, this.saleId, { accountId, ipHash: '', items }, rank);
  }

  private waiting(): string[] {
    return [...new Set(this.itemIds().flatMap((itemId) => this.model.waitingFor(itemId))).difference(this.blocked)];
  }

  private itemIds(): string[] {
    return Array.from({ length: itemCount }, (_, index) => `${this.saleId}-${index + 1}`);
  }

  private itemsOf(cart: Cart): ItemQuantity[] {
    return this.itemIds().flatMap((itemId, index) => (cart[index] ? [{ itemId, quantity: cart[index] }] : []));
  }
}

const pick = <T>(list: readonly T[], choice: number): T | undefined => list[choice % list.length];
