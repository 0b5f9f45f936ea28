import { nextLineLookMs } from '../../../../libs/client/src/waiting-line/pace.js';
import { placeOf, type PlaceState } from '../../../../libs/client/src/waiting-line/place.js';
import type { Plan } from './plan.js';
import type { Response, SimulatedPlatform } from './simulated-platform.js';
import type { VirtualTime } from './virtual-time.js';

/** A person in the line, and what happened to that person. */
export interface Buyer {
  accountId: string;
  kind: 'gone' | 'leaves' | 'stays' | 'bot';
  itemId: string;
  quantity: number;
  /** The time of one response. */
  latencyMs: number;
  token: () => string;
  /** 0 until the buyer has joined, and the draw is over. */
  number: number;
  joinedAtMs: number;
  /** The numbers that the person's other mail addresses have got. */
  otherNumbers: number[];
  /** When the first request after the call reached a gateway. */
  askedAtMs: number;
  /** When a buyer who leaves was told that the item is sold out. */
  leftAtMs: number;
  /** Each time at which the buyer was told that too few units are left. */
  refusedAtMs: number[];
  /** The reservations that Postgres refused for their price, and when. */
  repriced: Map<string, number>;
  hasLostPlace: boolean;
}

/** The longest pause between two polls of a page that waits for a unit to return. */
const stockPollMaxMs = 13_000;

/** Buyers whose pages poll as the real client does, and bots that ask every 100 ms. */
export class Crowd {
  readonly buyers: Buyer[];
  private keys = 0;

  constructor(
    private readonly plan: Plan,
    private readonly platform: SimulatedPlatform,
    private readonly time: VirtualTime,
    private readonly random: () => number,
  ) {
    this.buyers = Array.from({ length: plan.buyers + plan.bots }, (_, at) => this.newBuyer(at));
  }

  /** Lets the early buyers join the draw. Bots join with three mail addresses of one mailbox. @returns the function that starts all */
  async join(): Promise<() => void> {
    const isLate = this.buyers.map((_, at) => at > 0 && this.random() < this.plan.late);
    const others = await Promise.all(this.buyers.map(async (buyer, at) => (isLate[at] ? null : this.enter(buyer))));
    return () => {
      for (const [at, buyer] of this.buyers.entries())
        if (buyer.kind !== 'gone' || isLate[at]) void this.visit(buyer, others[at]!);
    };
  }

  private newBuyer(at: number): Buyer {
    const { plan, random } = this;
    let choice = random() * plan.sizes.reduce((sum, { demand }) => sum + demand, 0);
    const size = plan.sizes.findIndex(({ demand }) => (choice -= demand) <= 0);
    const kind = at >= plan.buyers ? 'bot' : random() < plan.gone ? 'gone' : random() < 0.4 ? 'leaves' : 'stays';
    return {
      accountId: `buyer${at}@shop.example`,
      kind,
      itemId: `size-${size}`,
      quantity: 1 + Math.floor(random() ** 3 * plan.limit),
      latencyMs: kind === 'bot' ? 20 : 50 + 2_450 * random() ** 2,
      token: () => '',
      number: 0,
      joinedAtMs: Infinity,
      otherNumbers: [],
      askedAtMs: Infinity,
      leftAtMs: Infinity,
      refusedAtMs: [],
      repriced: new Map(),
      hasLostPlace: false,
    };
  }

  /** @returns the tokens of the person's other addresses */
  private async enter(buyer: Buyer): Promise<(() => string)[]> {
    const tags = buyer.kind === 'bot' ? ['+a', '+b'] : [];
    const [own, ...others] = await Promise.all(
      ['', ...tags].map((tag) => this.platform.join(buyer.accountId.replace('@', `${tag}@`))),
    );
    buyer.token = own!.token;
    buyer.joinedAtMs = this.time.now();
    return others.map(({ token }) => token);
  }

  private async visit(buyer: Buyer, joined: (() => string)[] | null): Promise<void> {
    const { platform, time } = this;
    await time.until(platform.opensAtMs + (joined ? 0 : this.random() * 40_000));
    const others = joined ?? (await this.enter(buyer));
    if (buyer.kind === 'gone') return;
    buyer.number = platform.numberIn(buyer.token());
    buyer.otherNumbers = others.map((token) => platform.numberIn(token()));
    if (buyer.kind === 'bot') return this.press(buyer);
    await this.untilCalled(buyer);
    await this.buy(buyer);
  }

  private async untilCalled({ number, latencyMs }: Buyer): Promise<void> {
    for (let state: PlaceState | undefined; ;) {
      await this.time.sleep(latencyMs / 2);
      const { line } = this.platform;
      await this.time.sleep(latencyMs / 2);
      if (number <= line.counter) return;
      const place = placeOf(line, number, state);
      state = place.state;
      await this.time.sleep(nextLineLookMs(place, line, this.time.now())!);
    }
  }

  private async buy(buyer: Buyer): Promise<void> {
    const { plan, platform, time, random } = this;
    for (let rid = this.newKey(); ;) {
      const response = await this.request(buyer, rid);
      if (response === 'sold-out') buyer.refusedAtMs.push(time.now());
      if (response === 'reserved' && random() < plan.repriced) {
        buyer.repriced.set(rid, time.now());
        await platform.reprice(rid, buyer);
        rid = this.newKey();
        await time.sleep(5_000);
      } else if (response === 'reserved') {
        if (random() >= plan.unpaid) return;
        await time.sleep(plan.paymentWindowMs);
        return platform.lanes.release(rid);
      } else if (response === 'ENTRY_TOKEN_INVALID') {
        buyer.hasLostPlace = true;
        return;
      } else if (response === 'sold-out' && buyer.kind === 'leaves') {
        buyer.leftAtMs = time.now();
        return;
      } else if (response === 'sold-out') {
        do await time.sleep(stockPollMaxMs * (0.5 + random() / 2));
        while (platform.stock.get(buyer.itemId)! < buyer.quantity);
        await time.sleep(buyer.latencyMs / 2);
      } else await time.sleep(response === 'paused' ? 10_000 : 1_000 + buyer.latencyMs);
    }
  }

  /** A bot does not wait for its responses. It cancels what it gets, and tries again, with a new number if it needs one. */
  private async press(bot: Buyer): Promise<void> {
    const once = async (): Promise<void> => {
      const rid = this.newKey();
      const response = await this.request(bot, rid);
      if (response === 'ENTRY_TOKEN_INVALID') bot.token = (await this.platform.join(bot.accountId)).token;
      if (response !== 'reserved') return;
      await this.time.sleep(50 + this.random() ** 2 * 30_000);
      this.platform.lanes.release(rid);
    };
    for (;;) {
      void once();
      await this.time.sleep(100);
    }
  }

  private async request(buyer: Buyer, rid: string): Promise<Response> {
    await this.time.sleep(buyer.latencyMs / 2);
    if (buyer.kind !== 'bot') buyer.askedAtMs = Math.min(buyer.askedAtMs, this.time.now());
    const gateway = Math.floor(this.random() * this.plan.gateways);
    const response = await this.platform.reserve({ ...buyer, token: buyer.token(), rid }, gateway);
    if (response !== 'reserved') await this.time.sleep(buyer.latencyMs / 2);
    return response;
  }

  private newKey(): string {
    return `r${++this.keys}`;
  }
}
