import { expect } from '@jest/globals';
import { mapAtOnce } from '@floodgate/platform/load';
import { drawnSale, patiently, setPace, type DrawnSale } from '../drills/waiting-line/drawn-sale.js';
import { expectStatus, type Api, type ApiResponse, type Buyer } from '../support/api.js';
import { eventually } from '../support/eventually.js';

/** Limits count the first two under another spelling. */
const accounts = ['Ann.Lee+x@gmail.com', 'Bob@Example.com', 'cid@example.com', 'auth0|5f7C'];
/** With this many, the slow line still has uncalled numbers at the end of the update. */
const others = 600;

interface Place {
  readonly buyer: Buyer;
  readonly entryToken: string;
  readonly number: number;
}

/** A waiting line whose draw is before an update, and which calls numbers during the update. */
export class RunningLine {
  private readonly places: Place[] = [];
  private counter = 0;

  private constructor(
    private readonly api: Api,
    private readonly sale: DrawnSale,
  ) {}

  static async start(api: Api): Promise<RunningLine> {
    await setPace(api, 1);
    const buyers = accounts.map((account) => api.buyer(account));
    let early: { token: string }[] = [];
    const sale = await drawnSale(
      [api],
      [99],
      ([itemId]) => Array.from({ length: others }, () => ({ itemId: itemId!, kind: 'gone' })),
      async (saleId) => (early = await Promise.all(buyers.map((buyer) => join(buyer, saleId)))),
    );
    const line = new RunningLine(api, sale);
    await line.expectMoves();
    for (const [at, buyer] of buyers.entries()) {
      const { number } = (await join(buyer, sale.id)).line;
      expect(number).toBeLessThanOrEqual(others + accounts.length);
      line.places.push({ buyer, entryToken: early[at]!.token, number });
    }
    return line;
  }

  /** Checks that the line moves, that all keep their numbers, and that a newcomer gets the next one. */
  async expectKept(): Promise<void> {
    await this.expectMoves();
    for (const { buyer, number } of this.places)
      expect([buyer.accountId, (await join(buyer, this.sale.id)).line.number]).toEqual([buyer.accountId, number]);
    const buyer = this.api.buyer();
    const { token, line } = await join(buyer, this.sale.id);
    expect(line.number).toBeGreaterThan(Math.max(others + accounts.length, ...this.places.map(({ number }) => number)));
    this.places.push({ buyer, entryToken: token, number: line.number });
  }

  /** Checks that a newcomer is asked to try again, instead of getting a number that someone else may have. */
  async expectJoinsPostponed(): Promise<void> {
    await eventually(async () => {
      const request = { token: this.api.buyer().token, body: { join: true } };
      const { status, body } = await this.api.call('POST', `/v1/sales/${this.sale.id}/entry-token`, request);
      expect([status, body.code]).toEqual([503, 'UNAVAILABLE']);
    });
  }

  /** Each entry token still stands for its number, and gets a unit at its turn. @returns how many have got one */
  async sellToAll(): Promise<number> {
    const reserve = ({ buyer, entryToken }: Place): Promise<ApiResponse> =>
      buyer.reserve(this.sale.id, [{ itemId: this.sale.itemIds[0]!, quantity: 1 }], { entryToken, key: 'once' });
    await mapAtOnce(this.places, this.places.length, async (place) => {
      const { status, body } = await reserve(place);
      if (status !== 202) expect(body).toMatchObject({ code: 'RATE_LIMITED', number: place.number });
    });
    await setPace(this.api, 0);
    const accepted = await mapAtOnce(this.places, this.places.length, (place) =>
      eventually(async () => expectStatus(202, await reserve(place)), patiently),
    );
    return accepted.length;
  }

  close(): Promise<void> {
    return this.sale.crowd.close();
  }

  private async expectMoves(): Promise<void> {
    const read = async (): Promise<number> =>
      expectStatus(200, await this.api.call('GET', `/v1/sales/${this.sale.id}/line`)).counter;
    const counter = await eventually(read);
    expect(counter).toBeGreaterThanOrEqual(this.counter);
    await eventually(async () => expect((this.counter = await read())).toBeGreaterThan(counter), patiently);
  }
}

const join = ({ api, token }: Buyer, saleId: string): Promise<any> =>
  eventually(async () =>
    expectStatus(200, await api.call('POST', `/v1/sales/${saleId}/entry-token`, { token, body: { join: true } })),
  );
