import { createSecretKey } from 'node:crypto';
import { expect } from '@jest/globals';
import { Agenda } from '../../../libs/platform/src/load/agenda.js';
import { numberOf, Places } from '../../../libs/platform/src/load/places.js';
import { expectStatus, nextPoll, type Api, type ApiResponse } from '../api.js';
import { eventually } from '../eventually.js';

/** One reservation request of a buyer in the line, and its response. The times are from the clock of this process. */
export interface Press {
  readonly number: number;
  readonly gateway: Api;
  readonly sentAtMs: number;
  readonly answeredAtMs: number;
  /** `reserved`, `too-early`, the code of another refusal, or `no-answer`. */
  readonly word: string;
  /** The unique number of the reservation. */
  readonly reservation: number | null;
}

interface Waiting {
  readonly token: string;
  readonly entryToken: string;
  readonly pseudonym: string;
  /** The buyer's number in the line; null before the draw. */
  number: number | null;
}

const joinersAtOnce = 32;
const lookEveryMs = 1_000;
const newcomerEveryMs = 100;
const retryMs = 1_000;
/** Spreads any number of buyers evenly over a second, with the golden ratio. */
const spreadMs = (buyer: number): number => ((buyer * 0.618_033_988_75) % 1) * 1_000;

/**
 * Buyers who join the waiting line of a sale, and reserve when their number is called. The first ones are impatient: they try every
 * second from the opening on. Other buyers join after the opening. All use the gateways in turn, and every response is recorded.
 */
export class WaitingLineCrowd {
  readonly presses: Press[] = [];
  /** The numbers of buyers who joined after the opening; null: the buyer could reserve at once. */
  readonly newcomers: (number | null)[] = [];
  private readonly startedMs = Date.now();
  private readonly buyers: Waiting[] = [];
  /** Buyers whose last request had no response or an unknown outcome. */
  private readonly unsure = new Set<number>();
  private readonly agenda = new Agenda();
  private readonly places: Places;
  private readonly pressing = new Set<Promise<void>>();
  private running: Promise<void> | null = null;
  private stopped = false;
  private turn = 0;

  /** @param gateways the test may add gateways while the crowd buys */
  constructor(
    private readonly gateways: readonly Api[],
    private readonly sale: { id: string; itemId: string },
    private readonly size: { buyers: number; impatient: number },
  ) {
    this.places = new Places(size.buyers);
  }

  /** The number of buyers in the draw. */
  get joined(): number {
    return this.buyers.length;
  }

  /** Lets buyers join until all have joined, or until the draw. */
  async join(): Promise<void> {
    let next = 0;
    const work = async (): Promise<void> => {
      while (next < this.size.buyers) {
        const token = this.gateways[0]!.as(`in-line-${next++}`, 'buyer');
        const { token: entryToken, line } = await eventually(async () =>
          expectStatus(200, await this.enter(this.gateways[0]!, token)),
        );
        if (line?.number !== null) return;
        this.buyers.push({ token, entryToken, ...line });
      }
    };
    await Promise.all(Array.from({ length: joinersAtOnce }, work));
  }

  /** Waits for the draw, and starts the requests at the opening. */
  async start(): Promise<void> {
    const { draw, opensAt } = await eventually(
      async () => {
        const line = expectStatus(200, await this.look(this.gateways[0]!));
        expect(line.draw).not.toBeNull();
        return line;
      },
      { timeoutMs: 120_000 },
    );
    const key = createSecretKey(Buffer.from(draw.key, 'hex'));
    for (const [index, buyer] of this.buyers.entries()) {
      buyer.number = numberOf(key, buyer.pseudonym, draw.joined);
      if (index < this.size.impatient) this.agenda.add(Date.parse(opensAt) - this.startedMs + spreadMs(index), index);
      else this.places.add(index, buyer.number);
    }
    this.running = this.run(Date.parse(opensAt));
  }

  /** Stops all requests. */
  async leave(): Promise<void> {
    this.stopped = true;
    await this.running;
    await Promise.all(this.pressing);
  }

  /** Stops all requests, and then repeats those with an unknown outcome until the outcome is known. */
  async stop(): Promise<void> {
    await this.leave();
    await eventually(
      async () => {
        await Promise.all([...this.unsure].map((buyer) => this.press(buyer)));
        expect(this.unsure.size).toBe(0);
      },
      { timeoutMs: 60_000 },
    );
  }

  private async run(opensAtMs: number): Promise<void> {
    let lookAtMs = opensAtMs;
    let newcomerAtMs = opensAtMs;
    for (; !this.stopped; await nextPoll()) {
      const nowMs = Date.now();
      for (const buyer of this.agenda.due(nowMs - this.startedMs)) this.begin(this.press(buyer));
      if (nowMs >= lookAtMs) {
        lookAtMs = nowMs + lookEveryMs;
        this.begin(this.callBuyers());
      }
      if (nowMs >= newcomerAtMs) {
        newcomerAtMs = nowMs + newcomerEveryMs;
        this.begin(this.joinLate());
      }
    }
  }

  private begin(work: Promise<void>): void {
    const done = work.finally(() => this.pressing.delete(done));
    this.pressing.add(done);
  }

  private async callBuyers(): Promise<void> {
    const response = await this.look(this.next()).catch(() => null);
    if (response?.status !== 200) return;
    const nowMs = Date.now() - this.startedMs;
    for (const buyer of this.places.callUpTo(response.body.counter)) this.agenda.add(nowMs + spreadMs(buyer), buyer);
  }

  private async joinLate(): Promise<void> {
    const gateway = this.next();
    const response = await this.enter(gateway, gateway.buyer().token).catch(() => null);
    if (response?.status === 200) this.newcomers.push(response.body.line?.number ?? null);
  }

  private async press(index: number): Promise<void> {
    const { token, entryToken, number } = this.buyers[index]!;
    const gateway = this.next();
    const sentAtMs = Date.now();
    const body = { entryToken, items: [{ itemId: this.sale.itemId, quantity: 1 }] };
    const response = await gateway
      .call('POST', `/v1/sales/${this.sale.id}/reservations`, { token, key: 'once', body })
      .catch(() => null);
    const word = wordOf(response);
    const respondedAtMs = Date.now();
    const reservation = word === 'reserved' ? response!.body.number : null;
    this.presses.push({ number: number!, gateway, sentAtMs, answeredAtMs: respondedAtMs, word, reservation });
    if (word === 'no-answer' || word === 'OUTCOME_UNKNOWN') this.unsure.add(index);
    else this.unsure.delete(index);
    if (word === 'reserved') return;
    const waitMs = index < this.size.impatient ? retryMs : Number(response?.headers.get('retry-after') ?? 1) * 1_000;
    this.agenda.add(respondedAtMs - this.startedMs + waitMs, index);
  }

  private next(): Api {
    return this.gateways[this.turn++ % this.gateways.length]!;
  }

  private look(gateway: Api): Promise<ApiResponse> {
    return gateway.call('GET', `/v1/sales/${this.sale.id}/line`);
  }

  private enter(gateway: Api, token: string): Promise<ApiResponse> {
    return gateway.call('POST', `/v1/sales/${this.sale.id}/entry-token`, { token, body: { join: true } });
  }
}

function wordOf(response: ApiResponse | null): string {
  if (!response) return 'no-answer';
  if (response.status === 202) return 'reserved';
  return response.body.counter === undefined ? response.body.code : 'too-early';
}

/**
 * Returns requests that were refused as too early, although a buyer with a higher number had already reserved.
 * @param lead the allowed difference of the two numbers, because gateways learn the counter at different times
 */
export function overtaken(presses: readonly Press[], lead: number): Press[] {
  const served = presses
    .filter(({ word }) => word === 'reserved')
    .toSorted((a, b) => a.answeredAtMs - b.answeredAtMs)
    .values();
  let next = served.next();
  let highest = 0;
  return presses
    .filter(({ word }) => word === 'too-early')
    .toSorted((a, b) => a.sentAtMs - b.sentAtMs)
    .filter(({ number, sentAtMs }) => {
      for (; !next.done && next.value.answeredAtMs < sentAtMs; next = served.next())
        highest = Math.max(highest, next.value.number);
      return highest > number + lead;
    });
}
