import { randomUUID } from 'node:crypto';
import type { Pool } from 'pg';
import { cumulate, type Chance } from '../../../tools/scenario/src/plan/random.js';
import { expectStatus, type Api, type Buyer } from '../api.js';
import { patience, persist, type Checkouts, type PaymentPage } from './checkouts.js';

/** A sale with one item. */
export interface TroubledSale {
  id: string;
  items: { id: string }[];
}

/** What buyers do with their orders, each with its share. `pay-everywhere`: pays all payments of the order at the same time. */
const fates = {
  pay: 0.4,
  'pay-everywhere': 0.1,
  decline: 0.1,
  'decline-then-pay': 0.05,
  cancel: 0.1,
  'open-and-leave': 0.1,
  late: 0.1,
  leave: 0.05,
} as const;
type Fate = keyof typeof fates;
const fateNames = Object.keys(fates) as Fate[];
const shares = cumulate(Object.values(fates));

/** Providers refuse some payments at random. More refusals in a row than this mean that they refuse all. */
const refusalsMax = 50;

/** Buyers of orders whose providers misbehave. Some change the provider, once or several times. */
export class TroubledBuyers {
  /** How often a buyer started another payment at another provider. */
  switches = 0;

  constructor(
    private readonly api: Api,
    private readonly postgres: Pool,
    private readonly chance: Chance,
    private readonly providers: readonly string[],
    private readonly checkouts: Checkouts,
  ) {}

  /** Plays one buyer. Resolves after the buyer's last request. The order may change later. */
  async buy(sale: TroubledSale, index: number): Promise<void> {
    const fate = fateNames[this.chance.choose(`fate|${index}`, shares)]!;
    const buyer = this.api.buyer();
    const entryToken = await buyer.entryToken(sale.id);
    const key = randomUUID();
    const items = [{ itemId: sale.items[0]!.id, quantity: 1 }];
    const { reservationId: id } = expectStatus(
      202,
      await persist(() => buyer.reserve(sale.id, items, { key, entryToken })),
    );
    if (fate === 'leave') return;
    await buyer.until(id, ['ORDERED', 'PAID', 'RELEASED'], patience.timeoutMs);
    const pages = await this.openPayments(buyer, id, index);
    if (pages.length > 0) await this.settle(fate, buyer, id, pages);
  }

  /** Starts a payment, and changes the provider up to twice. Returns the payment pages, oldest first; none if the order has ended. */
  private async openPayments(buyer: Buyer, id: string, index: number): Promise<PaymentPage[]> {
    const { providers } = this;
    const pages: PaymentPage[] = [];
    let at = this.chance.between(`provider|${index}`, [0, providers.length - 1]);
    const changes = this.chance.happens(`switch|${index}`, 0.4) ? this.chance.between(`switches|${index}`, [1, 2]) : 0;
    for (let refusals = 0; pages.length <= changes; at = (at + 1) % providers.length) {
      const payKey = randomUUID();
      const started = await persist(() => buyer.startPayment(id, payKey, providers[at]));
      if (started.status === 409) return pages; // The order was paid or closed before the provider answered.
      if (started.status === 400 && refusals++ < refusalsMax) continue;
      if (started.status !== 201 && started.status !== 200)
        throw new Error(`a payment was answered ${started.status}: ${JSON.stringify(started.body)}`);
      const page = await this.checkouts.open(started.body);
      if (page && pages.length > 0) this.switches++;
      if (page) pages.push(page);
      else if (refusals++ >= refusalsMax) throw new Error(`no provider opens a page for ${id}`);
    }
    return pages;
  }

  private async settle(fate: Fate, buyer: Buyer, id: string, pages: readonly PaymentPage[]): Promise<void> {
    const last = pages.at(-1)!;
    switch (fate) {
      case 'pay':
        return last('capture');
      case 'pay-everywhere':
        await Promise.all(pages.map((page) => page('capture')));
        return;
      case 'decline':
        return last('decline');
      case 'decline-then-pay': {
        await last('decline');
        const again = await persist(() => buyer.startPayment(id));
        if (again.status === 200 || again.status === 201) await (await this.checkouts.open(again.body))?.('capture');
        return;
      }
      case 'cancel': {
        const key = randomUUID();
        const { status } = await persist(() => buyer.cancel(id, key));
        if (status !== 202 && status !== 409) throw new Error(`a cancel was answered ${status}`);
        return;
      }
      case 'late':
        // The time to pay ends before the payment expires, so the provider closes the payment, but sometimes captures it later.
        // The order may have been closed meanwhile, for example because a payment was declined.
        await this.postgres.query(
          `UPDATE orders.orders SET pay_by = clock_timestamp() WHERE rid = $1 AND state = 'PENDING'`,
          [id],
        );
        return;
      case 'open-and-leave':
      case 'leave':
        return;
      default:
        return fate satisfies never;
    }
  }
}
