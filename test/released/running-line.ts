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

/** A queue that is drawn before an update and runs during it. It has both entries and the entry tokens of 1.0 and 1.1 clients. */
export class RunningLine {
  private readonly places: Place[] = [];
  private readonly entries: { buyer: Buyer; rank: number }[] = [];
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
    await line.addEntry();
    return line;
  }

  /** Checks that the line moves, that all keep their numbers and ranks, and that newcomers join at the back. */
  async expectKept(): Promise<void> {
    await this.expectMoves();
    for (const { buyer, number } of this.places)
      expect([buyer.accountId, (await join(buyer, this.sale.id)).line.number]).toEqual([buyer.accountId, number]);
    const buyer = this.api.buyer();
    const { token, line } = await join(buyer, this.sale.id);
    expect(line.number).toBeGreaterThan(Math.max(others + accounts.length, ...this.places.map(({ number }) => number)));
    this.places.push({ buyer, entryToken: token, number: line.number });
    for (const entry of this.entries) expect((await this.send(entry.buyer, 'GET')).rank).toBe(entry.rank);
    expect(await this.addEntry()).toBeGreaterThan(line.number);
  }

  /** Each entry token still stands for its number, and everyone gets a unit in turn. @returns how many have got one */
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
    for (const { buyer } of this.entries)
      await eventually(async () => expect((await this.send(buyer, 'GET')).state).toBe('ORDERED'), patiently);
    return accepted.length + this.entries.length;
  }

  close(): Promise<void> {
    return this.sale.crowd.close();
  }

  /** @returns its rank */
  private async addEntry(): Promise<number> {
    const buyer = this.api.buyer();
    const { rank } = await this.send(buyer, 'PUT', { items: [{ itemId: this.sale.itemIds[0]!, quantity: 1 }] });
    this.entries.push({ buyer, rank });
    return rank;
  }

  private send({ token }: Buyer, method: string, body?: object): Promise<{ rank: number; state: string }> {
    const path = `/v1/sales/${this.sale.id}/queue-entry`;
    return eventually(async () => expectStatus(200, await this.api.call(method, path, { token, body })));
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
