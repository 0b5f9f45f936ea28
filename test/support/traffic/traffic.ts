import { expect } from '@jest/globals';
import { randomUUID } from 'node:crypto';
import { solveChallenge } from '../../../tools/scenario/src/buyers/solve-challenge.js';
import { Buyer, expectStatus, nextPoll, type Api, type ApiResponse } from '../api.js';
import { eventually } from '../eventually.js';

/** Buyers who buy all the time, one after the other. If a gateway does not answer, they use the next one. */
export class Traffic {
  /** The errors of buyers who were refused. */
  readonly refused: string[] = [];
  readonly paid = new Map<string, number>();
  issue: (accountId: string) => Promise<string> = async () => '';
  private running = false;
  private turn = 0;
  /** The number of finished buyers of each walker, which plays one buyer after another. */
  private readonly done: number[] = [];
  private readonly walkers: Promise<void>[] = [];

  constructor(
    private readonly apis: readonly Api[],
    private readonly sales: readonly { saleId: string; itemId: string }[],
  ) {}

  get saleIds(): string[] {
    return this.sales.map(({ saleId }) => saleId);
  }

  start(): void {
    this.running = true;
    for (let n = 0; n < 2 * this.sales.length; n++) {
      this.done.push(0);
      this.walkers.push(this.walk(n));
    }
  }

  async stop(): Promise<void> {
    this.running = false;
    await Promise.all(this.walkers);
  }

  /** Waits until all current buyers and at least one later buyer per walker have finished. Throws if a buyer was refused. */
  async expectTurnOver(): Promise<void> {
    const goals = this.done.map((done) => done + 2);
    await eventually(
      () => {
        expect(this.refused).toEqual([]);
        goals.forEach((goal, number) => expect(this.done[number]).toBeGreaterThanOrEqual(goal));
      },
      { timeoutMs: 90_000 },
    );
  }

  private async walk(number: number): Promise<void> {
    const sale = this.sales[number % this.sales.length]!;
    for (; this.running; await nextPoll()) {
      try {
        // Every second buyer pays. The other orders stay unpaid.
        await this.buy(sale, this.done[number]! % 2 === 0);
      } catch (error) {
        this.refused.push((error as Error).message);
      }
      this.done[number]!++;
    }
  }

  private async buy({ saleId, itemId }: { saleId: string; itemId: string }, pays: boolean): Promise<void> {
    const accountId = `buyer-${randomUUID()}`;
    const token = await this.issue(accountId);
    const { token: entryToken } = await this.enter(saleId, token);
    const { reservationId: id } = await this.send(202, 'POST', `/v1/sales/${saleId}/reservations`, {
      token,
      key: 'k',
      body: { entryToken, items: [{ itemId, quantity: 1 }] },
    });
    if (!pays) return;
    await this.reach(id, token, ['ORDERED']);
    const { redirectUrl } = await this.send(201, 'POST', `/v1/orders/${id}/payments`, {
      token,
      key: 'k',
      body: { provider: 'sandbox' },
    });
    // Repeats the request if the provider is restarting.
    await this.retry(
      async () =>
        (await new Buyer(this.apis[0]!, accountId).settle(redirectUrl, { outcome: 'capture' }).catch(() => 0)) === 202,
    );
    await this.reach(id, token, ['PAID', 'FULFILLED']);
    this.paid.set(saleId, (this.paid.get(saleId) ?? 0) + 1);
  }

  private async enter(saleId: string, token: string): Promise<{ token: string }> {
    if (saleId === this.saleIds[0]) return this.send(200, 'POST', `/v1/sales/${saleId}/entry-token`, { token });
    for (;;) {
      const { puzzle } = await this.send(200, 'POST', `/v1/sales/${saleId}/challenge`, { token });
      const { answer, tries } = await this.request('POST', `/v1/sales/${saleId}/entry-token`, {
        token,
        body: { solution: await solveChallenge(puzzle) },
      });
      // If a response was lost, its solution is used up, and a new puzzle is needed. With a response, a refusal is an error.
      if (tries === 1 || answer.status !== 403) return expectStatus(200, answer);
    }
  }

  private async reach(id: string, token: string, states: string[]): Promise<void> {
    await this.retry(async () => {
      const { state } = await this.send(200, 'GET', `/v1/reservations/${id}`, { token });
      if (state === 'RELEASED') throw new Error(`${id} was released`);
      return states.includes(state);
    });
  }

  private async send(status: number, method: string, path: string, options: object): Promise<any> {
    const { answer } = await this.request(method, path, options);
    // If the response to the first request was lost, the payment exists already, and the status is 200.
    return expectStatus(status === 201 && answer.status === 200 ? 200 : status, answer);
  }

  private async request(
    method: string,
    path: string,
    options: object,
  ): Promise<{ answer: ApiResponse; tries: number }> {
    let found: ApiResponse | null = null;
    let tries = 0;
    await this.retry(async () => {
      const api = this.apis[this.turn++ % this.apis.length]!;
      tries++;
      // If this gateway stops or is down, the next attempt uses the other one.
      found = await api.call(method, path, options).catch(() => null);
      return found !== null && found.status !== 503;
    });
    return { answer: found!, tries };
  }

  private async retry(act: () => Promise<boolean>): Promise<void> {
    const deadline = Date.now() + 60_000;
    while (!(await act())) {
      if (Date.now() > deadline) throw new Error('no answer within a minute');
      await nextPoll();
    }
  }
}
