import type { Client } from 'pg';

import { Admission } from '@floodgate/scenario/buyers/admission.js';
import type { Stage, StagedSale } from '@floodgate/scenario/stage.js';
import type { Platform } from '@floodgate/local-platform/supervisor/platform.js';
import type { RunFile } from '@floodgate/local-platform/supervisor/run-file.js';
import { codeOf, type HttpResult } from '@floodgate/scenario/buyers/http-client.js';
import { signedIn } from '@floodgate/scenario/caller.js';
import { mapAtOnce } from '@floodgate/platform/load';
import { rootsOf, type Roots } from '../process-cpu.js';
import { makeBenchSale, type BenchSale, type BenchTerms } from './bench-sale.js';
import { floodgateShop, rowsOfSale } from './floodgate-shop.js';
import { buyAndPay, grab, paidWithinMs, pollMs } from './one-purchase.js';
import type { Shop } from './shop.js';
import { growthBetween, storedBytes } from './stored-bytes.js';
import {
  addressOf,
  buyersMax,
  grabsInTurn,
  type Grab,
  type Offering,
  type SaleShape,
  type Servers,
  type Subject,
} from './subject.js';

/** These queries use the tables of the order service. */
const delaysOfSale = `SELECT percentile_disc(ARRAY[0.5, 0.99]) WITHIN GROUP (ORDER BY extract(epoch FROM created_at
      - reserved_at) * 1000)::float8[] AS ms FROM orders.orders WHERE sale_id = $1`;
/** What is left to do for a sale of $2 orders: orders to be paid, and ledger entries to be added to its hash chain. */
const unfinishedOfSale = `SELECT (SELECT $2 - count(*) FROM orders.orders WHERE sale_id = $1 AND state = 'PAID')
  + (SELECT sum(entries) FROM orders.lane_item
    WHERE sale_id = $1) - coalesce((SELECT sum(entries) FROM orders.ledger_sealed WHERE sale_id = $1), 0) AS left`;
/** Buyers who pay at the same time. */
const payersMax = 64;
/** More units than a crowd can buy. */
const unlimitedUnits = 1_000_000;
/** Number of buyers who poll. With this many, each stays below the rate limit. */
const pollersMax = 100;
const sellOutWithinMs = 30_000;

/** The whole platform with production settings. */
export class FloodgateSubject implements Subject {
  readonly name = 'floodgate';
  private stage: Stage | null = null;
  private readonly offeredIds = new Set<string>();

  /** @param checkout the folder of its version */
  constructor(
    private readonly platform: Platform,
    private readonly database: Client,
    readonly checkout: string,
  ) {}

  get run(): RunFile {
    return this.platform.run;
  }

  /** The folder with its secrets, data and logs. */
  get stateDir(): string {
    return this.platform.stateDir;
  }

  get origin(): URL {
    return new URL(this.run.gatewayUrl);
  }

  get roots(): Roots {
    return rootsOf(this.run);
  }

  get servers(): Servers {
    const { redis, rabbitmq, postgres } = this.run;
    return {
      redis: { url: redis.url, pid: redis.pid! },
      rabbitmq: { url: rabbitmq.url, pid: rabbitmq.pid! },
      postgres: { url: postgres.url, pid: postgres.pid! },
    };
  }

  /** The process of the sandbox provider, which is not measured. */
  get providerPid(): number {
    return this.run.sandboxPayment.pid;
  }

  offer(units: number, { buyers = buyersMax }: SaleShape = {}): Promise<Offering> {
    return this.offerTo(units, { type: 'first-come' }, (stage, sale) => this.requests(stage, sale, buyers));
  }

  /** Like {@link offer}, with other terms and other requests. */
  async offerTo(
    units: number,
    terms: BenchTerms,
    requestsFor: (stage: Stage, sale: StagedSale) => Promise<Offering['request']>,
  ): Promise<Offering> {
    await this.stage?.close();
    const { stage, sale, audit } = await this.makeSale(Math.max(1, units), terms);
    this.offeredIds.add(sale.id);
    this.stage = stage;
    const request = await requestsFor(stage, sale);
    if (units === 0) await this.sellOut(stage, sale);
    return {
      origin: this.origin,
      request,
      persisted: () => this.rows(sale.id),
      audit,
      polls: (buyers) => this.polls(buyers),
      reservedToRowMs: () => this.delays(sale.id),
    };
  }

  /** Closes the sales that were offered, so that the platform no longer compares their orders with Redis. */
  async closeOffered(): Promise<void> {
    for (const id of this.offeredIds)
      await signedIn(this.stage!, 'bench-operator', 'operator').call('closeSale', { path: { id } });
    this.offeredIds.clear();
  }

  async openShop(buyers: number): Promise<Shop> {
    return floodgateShop(await this.makeSale(unlimitedUnits), this.database, buyers);
  }

  /** Sells and settles that many orders. @returns the bytes that each table and index has grown, after VACUUM */
  async storePaid(orders: number, signal: AbortSignal): Promise<Map<string, number>> {
    const before = await storedBytes(this.database);
    const { stage, sale, closeSale } = await this.makeSale(orders);
    const entry = new Admission(stage, sale, 'none');
    const buyers = Array.from({ length: orders }, (_, nth) => `bench-${nth}`);
    await mapAtOnce(buyers, payersMax, async (buyer) => signal.aborted || buyAndPay(stage, sale, entry, buyer));
    const isDone = async () =>
      signal.aborted || Number((await this.database.query(unfinishedOfSale, [sale.id, orders])).rows[0]!.left) <= 0;
    if (!(await stage.pauses.poll(isDone, Boolean, { everyMs: pollMs, withinMs: paidWithinMs })))
      throw new Error(`the orders were not paid and sealed within ${paidWithinMs / 1_000} s`);
    const grown = growthBetween(before, await storedBytes(this.database));
    await closeSale();
    await stage.close();
    return grown;
  }

  async close(): Promise<void> {
    await this.stage?.close();
  }

  makeSale(quota: number, terms: BenchTerms = { type: 'first-come' }): Promise<BenchSale> {
    return makeBenchSale(this.run, quota, terms);
  }

  /** The number of orders in a sale. */
  async rows(saleId: string): Promise<number> {
    return (await this.database.query<{ rows: number }>(rowsOfSale, [saleId])).rows[0]!.rows;
  }

  private async requests(stage: Stage, sale: StagedSale, buyers: number): Promise<Offering['request']> {
    const entry = new Admission(stage, sale, 'none');
    const path = `/v1/sales/${sale.id}/reservations`;
    const grabOf = async (nth: number): Promise<Grab> => {
      const buyer = `bench-${nth}`;
      const entryToken = await entry.tokenOf(buyer);
      if (entryToken === null) throw new Error(`the gateway gave ${buyer} no entry token`);
      const content = JSON.stringify({ entryToken, items: [{ itemId: sale.items[0]!.id, quantity: 1 }] });
      return { path, token: stage.tokenOf(buyer), from: addressOf(nth), body: () => content };
    };
    const grabs: Grab[] = [];
    while (grabs.length < buyers) {
      const length = Math.min(buyersMax, buyers - grabs.length);
      grabs.push(...(await Promise.all(Array.from({ length }, (_, nth) => grabOf(grabs.length + nth)))));
    }
    return grabsInTurn(this.origin, grabs);
  }

  /** Reserves a unit for each of this many buyers in a new sale. @returns the bytes of their status requests, in turn */
  private async polls(buyers = pollersMax): Promise<(nth: number) => string> {
    const { stage, sale } = await this.makeSale(buyers);
    const { host } = this.origin;
    const requests = await Promise.all(
      Array.from({ length: buyers }, async (_, nth) => {
        const path = `/v1/reservations/${await grab(stage, sale, `bench-${nth}`)}`;
        return `GET ${path} HTTP/1.1\r\nhost: ${host}\r\nauthorization: Bearer ${stage.tokenOf(`bench-${nth}`)}\r\nx-forwarded-for: ${addressOf(nth)}\r\n\r\n`;
      }),
    );
    await stage.close();
    return (nth) => requests[nth % buyers]!;
  }

  /** Buys the only unit, and waits until the gateway reports the sale as sold out. */
  private async sellOut(stage: Stage, sale: StagedSale): Promise<void> {
    await grab(stage, sale, 'bench-first');
    // A request without a token gets SOLD_OUT only from the early refusal, which comes before authentication.
    const call = { method: 'POST', path: `/v1/sales/${sale.id}/reservations`, body: {} } as const;
    const isSoldOut = (response: HttpResult): boolean =>
      response.kind === 'answered' && codeOf(response) === 'SOLD_OUT';
    const last = await stage.pauses.poll(() => stage.calm.call(call), isSoldOut, {
      everyMs: 50,
      withinMs: sellOutWithinMs,
    });
    if (!isSoldOut(last)) throw new Error('the gateway does not report the sale as sold out');
  }

  private async delays(saleId: string): Promise<{ p50: number; p99: number }> {
    const [p50, p99] = (await this.database.query<{ ms: [number, number] | null }>(delaysOfSale, [saleId])).rows[0]!
      .ms ?? [0, 0];
    return { p50, p99 };
  }
}
