import type { ItemQuantity } from '@floodgate/contracts';

export interface QueueRequest {
  items: readonly ItemQuantity[];
  /** Whether the buyer accepts the available items without the others. A quantity is never split. */
  acceptsPart?: boolean;
  /** The items that such a part must include. */
  essential?: readonly string[];
  maxTotal?: number;
}

export interface ModelOrder {
  person: string;
  items: readonly ItemQuantity[];
}

/** An order from its creation until it is paid, or gives its units back. */
export interface TrackedOrder extends ModelOrder {
  state: 'unpaid' | 'paid' | 'ended';
  readonly window: 'checkout' | 'winners';
  payByMs: number;
  /** The entry that won it. A direct order has none. */
  entry?: QueueRequest;
}

/** Why an entry has no order. `ineligible` stands for any check of `mayBuy`. */
export type Obstacle =
  | 'sold-out'
  | 'not-enough-units'
  | 'price-changed'
  | 'part-costs-more'
  | 'ineligible'
  | 'excluded'
  | 'request-changed';

interface Entry extends QueueRequest {
  readonly enteredAtMs: number;
  /** Each item that went to somebody behind this entry, and why. */
  readonly missed: { itemId: string; obstacle: Obstacle }[];
  hasLostTurn: boolean;
}

/** A sale's times, on a clock that starts at 0. */
export interface Schedule {
  checkoutWindowMs: number;
  winnersWindowMs: number | null;
  closesAtMs: number;
}

const waitedAfterMs = 60_000;
const servedAfterCloseMs = 3 * 86_400_000;

/** What the merchant and staff can change while people wait. */
export interface Conditions {
  /** False before the opening, during a pause, and once the sale or its waitlist has been ended. */
  isSelling: boolean;
  totalOf: (items: readonly ItemQuantity[]) => number;
  /** The checks of a direct reservation: audience, block list, purchase limits and hoarding. */
  mayBuy: (order: ModelOrder) => boolean;
  /** An excluded entry keeps its rank, but doesn't count as waiting. */
  isExcluded: (person: string) => boolean;
  /** An extra never uses up a rank by itself, unless the buyer has asked for nothing else. */
  isExtra: (itemId: string) => boolean;
  /** Nobody gets the free units of a pulled item. */
  isPulled: (itemId: string) => boolean;
}

/**
 * The reference model of a sale's queue: sort the entries, allocate, and follow each unit until it is paid for. Tests
 * apply the same events to it and to the real system, and compare the orders. It knows nothing about open pages,
 * because they must not change who wins.
 */
export class QueueModel {
  /** Every order in the sequence of its creation, including those that were cancelled later. */
  readonly orders: TrackedOrder[] = [];
  nowMs = 0;
  /** The waiting entries by person, best rank first. A map keeps a key's position when its value is replaced. */
  private entries = new Map<string, Entry>();
  private readonly free = new Map<string, number>();
  private conditions: Conditions = {
    isSelling: false,
    totalOf: () => 0,
    mayBuy: () => true,
    isExcluded: () => false,
    isExtra: () => false,
    isPulled: () => false,
  };
  private hasOpened = false;
  private readonly schedule: Schedule;

  constructor(schedule: Partial<Schedule> = {}) {
    this.schedule = { checkoutWindowMs: Infinity, winnersWindowMs: null, closesAtMs: Infinity, ...schedule };
  }

  /** Joins at the back of the queue, or changes the request of a waiting entry, which keeps its rank. */
  enter(person: string, request: QueueRequest): void {
    const before = this.entries.get(person);
    const { enteredAtMs = this.hasOpened ? this.nowMs : -Infinity, missed = [], hasLostTurn = false } = before ?? {};
    this.entries.set(person, { ...request, enteredAtMs, missed, hasLostTurn });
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
    this.hasOpened ||= this.conditions.isSelling;
    this.allocate();
  }

  /** The opening stock, a wave or a restock. */
  addUnits(items: readonly ItemQuantity[]): void {
    for (const { itemId, quantity } of items) this.free.set(itemId, this.freeUnits(itemId) + quantity);
    this.allocate();
  }

  /** Entries are served after every event, so whatever is free now is of no use to them. */
  buyDirectly(person: string, request: QueueRequest): 'ordered' | 'refused' {
    if (this.nowMs >= this.schedule.closesAtMs || !this.tryOrder(person, request, this.nowMs)) return 'refused';
    this.allocate();
    return 'ordered';
  }

  pay(order: TrackedOrder): 'paid' | 'too-late' {
    if (order.state === 'ended') return 'too-late';
    order.state = 'paid';
    return 'paid';
  }

  /** The order expires, or is declined or refunded. */
  end(order: TrackedOrder): void {
    order.state = 'ended';
    this.addUnits(order.items);
  }

  /** Each order expires at its own deadline, and the next winner's time starts then. */
  passTime(ms: number): void {
    const untilMs = this.nowMs + ms;
    for (let [due] = this.unpaid; due && due.payByMs <= untilMs; [due] = this.unpaid) {
      this.nowMs = due.payByMs;
      this.end(due);
    }
    this.nowMs = untilMs;
  }

  /** Time in which nobody can pay. */
  passOutage(ms: number): void {
    for (const order of this.unpaid) order.payByMs += ms;
    this.nowMs += ms;
  }

  /** Earliest deadline first. */
  get unpaid(): TrackedOrder[] {
    return this.orders.filter(({ state }) => state === 'unpaid').sort((one, other) => one.payByMs - other.payByMs);
  }

  freeUnits(itemId: string): number {
    return this.free.get(itemId) ?? 0;
  }

  hasEntry(person: string): boolean {
    return this.entries.has(person);
  }

  /** Who waits for an item, best rank first. Its length is the demand, and an index the number of people ahead. */
  waitingFor(itemId: string): string[] {
    return [...this.entries]
      .filter(
        ([person, { items }]) => !this.conditions.isExcluded(person) && items.some((item) => item.itemId === itemId),
      )
      .map(([person]) => person);
  }

  /** The people whose entry has no order and asks for the item, or for any if none is given. Includes excluded ones. */
  unservedFor(itemId?: string): string[] {
    return [...this.entries]
      .filter(([, { items }]) => itemId === undefined || items.some((item) => item.itemId === itemId))
      .map(([person]) => person);
  }

  /** Why a waiting entry has not won: it is sold out only if better ranks took what it needs. */
  explain(person: string): Obstacle | null {
    const entry = this.entries.get(person)!;
    const obstacle = this.obstacleOf(person, entry);
    if (obstacle !== 'not-enough-units') return obstacle;
    const short = entry.items.filter((item) => !this.availableOf(entry).includes(item));
    const missed = entry.missed.filter(({ itemId }) => short.some((item) => item.itemId === itemId));
    const reached = entry.items.filter(
      ({ itemId }) => this.freeUnits(itemId) > 0 || missed.some((one) => one.itemId === itemId),
    );
    return this.isEnough(reached, entry) ? (missed.at(-1)?.obstacle ?? obstacle) : 'sold-out';
  }

  /** Whether the entry was skipped as ineligible while there were units for it, whoever got them afterwards. */
  hasLostTurn(person: string): boolean {
    return this.entries.get(person)!.hasLostTurn;
  }

  /** Whether a buyer would take these of the requested items. */
  isEnough(part: readonly ItemQuantity[], { items, acceptsPart, essential = [] }: QueueRequest): boolean {
    if (!acceptsPart) return part.length === items.length;
    const areExtras = (cart: readonly ItemQuantity[]) => cart.every(({ itemId }) => this.conditions.isExtra(itemId));
    if (areExtras(part) && !areExtras(items)) return false;
    return part.length > 0 && essential.every((itemId) => part.some((item) => item.itemId === itemId));
  }

  /**
   * An entry that cannot be served keeps its rank and blocks nobody. The search restarts after each order, because a cart
   * that was over a limit may qualify once one of its items has sold out.
   */
  private allocate(): void {
    const { closesAtMs, winnersWindowMs } = this.schedule;
    if (this.nowMs >= closesAtMs + (winnersWindowMs === null ? 0 : servedAfterCloseMs)) return;
    for (;;) {
      const winner = this.entries.entries().find(([person, entry]) => this.tryOrder(person, entry, entry.enteredAtMs));
      if (!winner) return;
      this.orders.at(-1)!.entry = winner[1];
      this.entries.delete(winner[0]);
    }
  }

  private tryOrder(person: string, request: QueueRequest, enteredAtMs: number): boolean {
    if (!this.conditions.isSelling) return false;
    const obstacle = this.obstacleOf(person, request);
    const entry = this.entries.get(person);
    if (obstacle === 'ineligible' && entry === request) entry.hasLostTurn = true;
    if (obstacle) return false;
    const items = this.availableOf(request);
    this.passOver(person, request, items);
    for (const { itemId, quantity } of items) this.free.set(itemId, this.freeUnits(itemId) - quantity);
    this.orders.push({ person, items, state: 'unpaid', ...this.deadlineOf(person, enteredAtMs) });
    return true;
  }

  private availableOf({ items }: QueueRequest): ItemQuantity[] {
    return items.filter(
      ({ itemId, quantity }) => !this.conditions.isPulled(itemId) && quantity <= this.freeUnits(itemId),
    );
  }

  private obstacleOf(person: string, request: QueueRequest): Obstacle | null {
    const { totalOf, mayBuy, isExcluded } = this.conditions;
    const { maxTotal = Infinity } = request;
    const items = this.availableOf(request);
    if (isExcluded(person)) return 'excluded';
    if (totalOf(request.items) > maxTotal) return 'price-changed';
    if (!this.isEnough(items, request)) return 'not-enough-units';
    if (!mayBuy({ person, items })) return 'ineligible';
    return totalOf(items) > maxTotal ? 'part-costs-more' : null;
  }

  /** Notes why each entry ahead of the winner didn't get these items. A direct buyer is behind all entries. */
  private passOver(winner: string, request: QueueRequest, items: readonly ItemQuantity[]): void {
    const isRanked = this.entries.get(winner) === request;
    for (const [person, entry] of this.entries) {
      if (isRanked && person === winner) return;
      for (const { itemId } of items) {
        const isWanted = entry.items.some((item) => item.itemId === itemId);
        entry.missed.push({ itemId, obstacle: isWanted ? this.obstacleOf(person, entry)! : 'request-changed' });
      }
    }
  }

  private deadlineOf(person: string, enteredAtMs: number): Pick<TrackedOrder, 'window' | 'payByMs'> {
    const { checkoutWindowMs, winnersWindowMs } = this.schedule;
    const hasWaited = this.nowMs - enteredAtMs >= waitedAfterMs;
    const hadItBefore = this.orders.some((order) => order.person === person && order.window === 'winners');
    return winnersWindowMs !== null && hasWaited && !hadItBefore
      ? { window: 'winners', payByMs: this.nowMs + winnersWindowMs }
      : { window: 'checkout', payByMs: this.nowMs + checkoutWindowMs };
  }
}
