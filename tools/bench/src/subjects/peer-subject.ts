import { setTimeout as pause } from 'node:timers/promises';

import type { Redis } from 'ioredis';
import { escapeIdentifier, type Client } from 'pg';

import { HttpClient } from '@floodgate/scenario/buyers/http-client.js';
import type { Roots } from '../process-cpu.js';
import { Browsers, type Shop } from './shop.js';
import { buyersMax, grabsInTurn, type Offering, type Subject } from './subject.js';

const itemId = 'item';
const readyWithinMs = 90_000;
const pollMs = 100;

/** A small implementation of a common design, for comparison; see tools/bench/programs/peers. */
export class PeerSubject implements Subject {
  private round = 0;
  private readonly table: string;

  constructor(
    readonly name: string,
    readonly roots: Roots,
    private readonly origin: URL,
    private readonly servers: { redis: Redis; database: Client },
  ) {
    this.table = escapeIdentifier(`orders_of_${name}`);
  }

  /** Waits until a request has become a row, because then all processes of the peer work. */
  async untilReady(): Promise<void> {
    const http = new HttpClient(this.origin.origin, 1);
    const untilMs = Date.now() + readyWithinMs;
    await this.stock(1_000);
    try {
      for (let nth = 0; !(await this.hasRow()); nth++) {
        if (Date.now() > untilMs)
          throw new Error(`the peer ${this.name} was not ready within ${readyWithinMs / 1_000} s`);
        await http.call({
          method: 'POST',
          path: '/grab',
          body: { userId: 'first', requestId: `first-${nth}`, itemId },
        });
        await pause(pollMs);
      }
    } finally {
      await http.close();
    }
  }

  async offer(units: number): Promise<Offering> {
    const { origin } = this;
    const round = await this.newRound(units);
    const grabs = Array.from({ length: buyersMax }, (_, nth) => ({
      path: '/grab',
      body: (key: string) => JSON.stringify({ userId: `bench-${nth}`, requestId: `${round}-${key}`, itemId }),
    }));
    return { origin, request: grabsInTurn(origin, grabs), persisted: () => this.rows() };
  }

  /** Only `tutorial` has the routes for the steps before and after the reservation. */
  async openShop(buyers: number): Promise<Shop> {
    const round = await this.newRound(buyers);
    const browsers = new Browsers(this.origin.origin);
    const idOf = (buyer: number): string => `${round}-${buyer}`;
    const pages: string[] = [];
    const post = (status: number, path: string, body: object) =>
      browsers.demand(status, { method: 'POST', path, body });
    return {
      steps: {
        'entry token': async (buyer) => void (await post(201, '/entry-token', { userId: idOf(buyer) })),
        'reservation and order': async (buyer) =>
          void (await post(202, '/grab', { userId: idOf(buyer), requestId: idOf(buyer), itemId })),
        'state of the order': (buyer) => browsers.untilOrdered({ method: 'GET', path: `/orders/${idOf(buyer)}` }),
        'start of the payment': async (buyer) => {
          pages[buyer] = String((await post(201, `/orders/${idOf(buyer)}/payments`, {}))['redirectUrl']);
        },
        'notice of the provider': (buyer) => browsers.pay(pages[buyer]!),
      },
      isOrdered: async () => (await this.rows()) === buyers,
      isPaid: async () => (await this.rows("state = 'PAID'")) === buyers,
      end: () => browsers.close().then(() => undefined),
    };
  }

  /** Offers this many units, and deletes the earlier orders. @returns a prefix for new ids */
  private async newRound(units: number): Promise<string> {
    await this.stock(units);
    await this.servers.database.query(`TRUNCATE ${this.table}`);
    return `${this.name}-${this.round++}`;
  }

  private async stock(units: number): Promise<void> {
    await this.servers.redis
      .multi()
      .set(`${this.name}:stock:${itemId}`, units)
      .del(`${this.name}:buyers:${itemId}`)
      .exec();
  }

  private async rows(condition = 'true'): Promise<number> {
    const count = `SELECT count(*)::int AS rows FROM ${this.table} WHERE ${condition}`;
    return (await this.servers.database.query<{ rows: number }>(count)).rows[0]!.rows;
  }

  private hasRow(): Promise<boolean> {
    return this.rows().then(
      (rows) => rows > 0,
      () => false,
    ); // The peer creates the table, so it may not exist yet.
  }
}
