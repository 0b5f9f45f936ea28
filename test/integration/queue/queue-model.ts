import type { ItemQuantity } from '@floodgate/contracts';

export interface QueueRequest {
  items: readonly ItemQuantity[];
  /** Whether the buyer accepts the available items without the others. A quantity is never split. */
  acceptsPart?: boolean;
  maxTotal?: number;
}

export interface ModelOrder {
  person: string;
  items: readonly ItemQuantity[];
}

/** What the merchant and staff can change while people wait. */
export interface Conditions {
  /** False before the opening, during a pause and after the end. */
  isSelling: boolean;
  totalOf: (items: readonly ItemQuantity[]) => number;
  /** The checks of a direct reservation: audience, block list, purchase limits and hoarding. */
  mayBuy: (order: ModelOrder) => boolean;
}

/**
 * The reference model of a sale's queue: sort the entries, then allocate. Tests apply the same events to it and to the
 * real system, and compare the orders. It has no notion of time, open pages or outages, because none of them may change
 * who wins.
 */
export class QueueModel {
  /** Every order in the sequence of its creation, including those that were cancelled later. */
  readonly orders: ModelOrder[] = [];
  /** The waiting entries by person, best rank first. A map keeps a key's position when its value is replaced. */
  private entries = new Map<string, QueueRequest>();
  private readonly free = new Map<string, number>();
  private conditions: Conditions = { isSelling: false, totalOf: () => 0, mayBuy: () => true };

  /** Joins at the back of the queue, or changes the request of a waiting entry, which keeps its rank. */
  enter(person: string, request: QueueRequest): void {
    this.entries.set(person, request);
    this.allocate();
  }

  /** Also models an erasure. */
  leave(person: string): 'left' | 'not-waiting' {
    return this.entries.delete(person) ? 'left' : 'not-waiting';
  }

  /** Ranks everyone who has entered so far, lowest ticket first. It happens once, before the opening. */
  draw(ticketOf: (person: string) => bigint): void {
    this.entries = new Map([...this.entries].sort(([one], [other]) => Number(ticketOf(one) - ticketOf(other))));
  }

  change(conditions: Partial<Conditions>): void {
    this.conditions = { ...this.conditions, ...conditions };
    this.allocate();
  }

  /** The opening stock, a wave, a restock, or the units of an expired or refunded order. */
  addUnits(items: readonly ItemQuantity[]): void {
    for (const { itemId, quantity } of items) this.free.set(itemId, this.freeUnits(itemId) + quantity);
    this.allocate();
  }

  /** Entries are served after every event, so whatever is free now is of no use to them. */
  buyDirectly(person: string, request: QueueRequest): 'ordered' | 'refused' {
    if (!this.tryOrder(person, request)) return 'refused';
    this.allocate();
    return 'ordered';
  }

  freeUnits(itemId: string): number {
    return this.free.get(itemId) ?? 0;
  }

  /** Who waits for an item, best rank first. Its length is the demand, and an index the number of people ahead. */
  waitingFor(itemId: string): string[] {
    return [...this.entries]
      .filter(([, { items }]) => items.some((item) => item.itemId === itemId))
      .map(([person]) => person);
  }

  /**
   * An entry that cannot be served keeps its rank and blocks nobody. The search restarts after each order, because a cart
   * that was over a limit may qualify once one of its items has sold out.
   */
  private allocate(): void {
    for (;;) {
      const winner = this.entries.entries().find(([person, request]) => this.tryOrder(person, request));
      if (!winner) return;
      this.entries.delete(winner[0]);
    }
  }

  private tryOrder(person: string, { items: wanted, acceptsPart = false, maxTotal = Infinity }: QueueRequest): boolean {
    const { isSelling, totalOf, mayBuy } = this.conditions;
    const items = wanted.filter(({ itemId, quantity }) => quantity <= this.freeUnits(itemId));
    const isEnough = acceptsPart ? items.length > 0 : items.length === wanted.length;
    const isAccepted = totalOf(wanted) <= maxTotal && totalOf(items) <= maxTotal;
    if (!isSelling || !isEnough || !isAccepted || !mayBuy({ person, items })) return false;
    for (const { itemId, quantity } of items) this.free.set(itemId, this.freeUnits(itemId) - quantity);
    this.orders.push({ person, items });
    return true;
  }
}
