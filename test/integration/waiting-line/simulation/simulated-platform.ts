import { randomUUID } from 'node:crypto';
import type { SaleLine } from '@floodgate/client';
import {
  accept,
  hash32,
  type AttemptResult,
  type BuyerAttempt,
  type Draw,
  type ItemQuantity,
  type RequestOf,
  type SaleDocument,
  type StockUpdate,
} from '@floodgate/contracts';
import type { Redis } from 'ioredis';
import { EntryTokens } from '../../../../apps/gateway/src/entry/entry-token.js';
import { Turns } from '../../../../apps/gateway/src/entry/waiting-line/turns.js';
import { WaitingLineClient } from '../../../../apps/gateway/src/entry/waiting-line/waiting-line.client.js';
import { AttemptSender } from '../../../../apps/gateway/src/reservation/attempt-sender.js';
import { batching } from '../../../../apps/gateway/src/reservation/seckill.client.js';
import { WaitingLines } from '../../../../apps/gateway/src/sale-cache/waiting-lines.js';
import type { ReserveBatch } from '../../../../apps/seckill/src/reserve/lane-reserver.js';
import { PlaceReserver } from '../../../../apps/seckill/src/reserve/place-reserver.js';
import { ClaimStore } from '../../../../apps/seckill/src/waiting-line/claims/claim.store.js';
import { lineKeysOf } from '../../../../apps/seckill/src/waiting-line/line-keys.js';
import { LineSales } from '../../../../apps/seckill/src/waiting-line/line-sales.js';
import { WaitingLineService } from '../../../../apps/seckill/src/waiting-line/waiting-line.service.js';
import { WaitingLineStore } from '../../../../apps/seckill/src/waiting-line/waiting-line.store.js';
import { FakeLanes } from './fake-lanes.js';
import type { Plan } from './plan.js';
import type { VirtualTime } from './virtual-time.js';

export interface Request {
  accountId: string;
  token: string;
  rid: string;
  itemId: string;
  quantity: number;
}
export type Response = AttemptResult['word'] | 'RATE_LIMITED' | 'ENTRY_TOKEN_INVALID';

const hourMs = 3_600_000;
/** How old the line is that pages get, from a gateway's memory or a cache. */
const publishMs = 750;
const nothing = (): undefined => undefined;

/**
 * Gateways and two seckill processes with their real classes for the line, on a real Redis. The broker and the lanes are fakes that take
 * virtual time.
 */
export class SimulatedPlatform {
  readonly lanes: FakeLanes;
  /** When pages could first see each value of the counter. */
  readonly calls: { counter: number; atMs: number }[] = [];
  /** When the sale was paused, or Redis lost its data. */
  readonly interruptedAtMs: number[] = [];
  /** What pages see. */
  line!: SaleLine;
  stock: ReadonlyMap<string, number>;
  /** The longest time for which a gateway has held an attempt. */
  heldMaxMs = 0;
  private readonly document: SaleDocument;
  private readonly known = new WaitingLines();
  private readonly turns = new Turns(new EntryTokens(['s'.repeat(32)]), this.known);
  private readonly store: WaitingLineStore;
  private readonly claims: ClaimStore;
  private readonly joins: WaitingLineClient;
  private readonly senders: AttemptSender[];
  private readonly reservers: PlaceReserver[];

  constructor(
    private readonly redis: Redis,
    private readonly plan: Plan,
    private readonly time: VirtualTime,
    private readonly random: () => number,
    readonly opensAtMs: number,
  ) {
    const saleId = `S${randomUUID().slice(0, 8)}`;
    const ridSecret = plan.seed.toString(16).padStart(32, '0');
    this.document = {
      saleId,
      ridSecret,
      personRule: 'mailbox',
      lanes: 1,
      opensAtMs,
      closesAtMs: opensAtMs + hourMs,
    } as SaleDocument;
    this.lanes = new FakeLanes(plan, time.now);
    this.stock = new Map(this.lanes.available);
    const waited = this.waitedFor(redis);
    this.store = new WaitingLineStore(waited);
    const look = this.store.look.bind(this.store);
    this.store.look = (id) => look(id).then((seen) => seen && { ...seen, nowMs: time.now() });
    this.store.lookAtPace = () => Promise.resolve(null);
    this.claims = new ClaimStore(waited);
    this.joins = this.joinClient();
    this.joins.paceMs = { calm: 0, rush: 0 }; // Its pauses would run on the real clock.
    this.reservers = [this.reserver(), this.reserver()];
    this.senders = Array.from({ length: plan.gateways }, () => this.sender());
  }

  /** @returns the account's number, 0 before the draw, and a function that signs its entry token */
  async join(accountId: string): Promise<{ number: number; token: () => string }> {
    const place = await this.joins.join(this.document, accountId);
    if ('ok' in place) throw new Error(place.code);
    const claims = { ...place, joinedAtMs: this.time.now() };
    let token: string | undefined;
    return {
      number: place.number,
      token: () => (token ??= this.turns.issue(this.document, accountId, this.document.closesAtMs, claims)),
    };
  }

  numberIn(token: string): number {
    return this.turns.placeIn(this.document, token)!.number;
  }

  /** Draws the numbers, and lets the line run. */
  async start(): Promise<void> {
    const { line } = lineKeysOf(this.document.saleId);
    const draw: Draw = { joined: Number(await this.redis.hget(line, 'joined')), digest: 'digest', beacon: null };
    await this.redis.hset(line, { drawAtMs: 1, draw: JSON.stringify(draw) });
    void this.moveLine();
  }

  async reserve({ accountId, token, rid, itemId, quantity }: Request, gateway: number): Promise<Response> {
    // A gateway refuses these from memory.
    if (this.stock.get(itemId) === 0 && !this.lanes.admitted.has(accountId)) return 'sold-out';
    if (this.turns.check(this.document, accountId, token, this.time.now()) !== 'called') return 'RATE_LIMITED';
    const call = { request: { socket: {}, heldMs: 0 }, body: { entryToken: token, items: [{ itemId, quantity }] } };
    const attempt: BuyerAttempt = { rid, accountId, ipHash: '', gate: 'clear', items: `${itemId}:${quantity}` };
    const result = await this.senders[gateway]!.send(this.document, call as never, attempt, true);
    this.heldMaxMs = Math.max(this.heldMaxMs, call.request.heldMs);
    return 'word' in result ? result.word : (result.code as Response);
  }

  /** Postgres refuses a reservation for its price. */
  async reprice(rid: string, item: ItemQuantity): Promise<void> {
    await this.claims.revoke(this.document.saleId, [{ rid, items: [item] }], this.time.now());
    this.lanes.release(rid);
  }

  async pause(ms: number): Promise<void> {
    this.lanes.state = 'PAUSED';
    this.interruptedAtMs.push(this.time.now());
    await this.time.sleep(ms);
    this.lanes.state = 'ARMED';
  }

  async loseRedis(): Promise<void> {
    this.lanes.isOpen = false;
    this.interruptedAtMs.push(this.time.now());
    await this.time.waitFor(this.forget());
    await this.time.sleep(2_000);
    this.lanes.isOpen = true;
  }

  forget(): Promise<unknown> {
    return this.redis.del(...Object.values(lineKeysOf(this.document.saleId)));
  }

  private async moveLine(): Promise<void> {
    const view = () => ({
      ...this.document,
      state: this.lanes.state,
      items: [...this.stock].map(([itemId, available]) => ({ itemId, available, moving: 0 })),
    });
    const lanes = { all: () => [], ofSale: () => [{ open: this.lanes.isOpen, view: view() }] };
    const service = new WaitingLineService(
      this.store,
      { drawIfDue: nothing, nameRound: () => ({}) } as never,
      new Proxy({}, { get: () => nothing }) as never,
      new LineSales(lanes as never, this.claims),
      { publishStockUpdate: (update: StockUpdate) => void this.publish(update) } as never,
    );
    service.note(this.document.saleId);
    for (;;) {
      const { came, units } = this.turns.takeServed(this.document.saleId);
      const report = { gateway: 'g', lines: [{ saleId: this.document.saleId, came, units }] };
      if (came > 0) await this.store.report(report as never, this.time.now());
      await service.run();
      // Each step sees the stock of the one before.
      this.stock = new Map(this.lanes.available);
      await this.time.sleep(250);
    }
  }

  private async publish({ lines }: StockUpdate): Promise<void> {
    this.known.apply(lines!);
    const { counter, last, joined, perSecond, perSecondMax, unitsPerNumber, movedMs } = lines![0]!;
    const isEarly = this.time.now() < this.opensAtMs;
    const unitsLeft = this.stock.values().reduce((sum, units) => sum + units, 0);
    const state = this.lanes.state === 'PAUSED' ? 'paused' : unitsLeft > 0 ? 'calling' : 'sold-out';
    if (!isEarly) await this.time.sleep(publishMs);
    if (counter > (this.calls.at(-1)?.counter ?? 0))
      this.calls.push({ counter, atMs: Math.max(this.opensAtMs, this.time.now()) });
    const speeds = { perSecond: movedMs! < 15_000 ? null : perSecond, plannedPerSecond: perSecondMax };
    this.line = {
      state,
      counter,
      validFrom: 1,
      last,
      joined,
      unitsPerNumber,
      unitsLeft,
      unitsUnpaid: 0,
      ...speeds,
    } as SaleLine;
  }

  private joinClient(): WaitingLineClient {
    const services = {
      request: async (_: string, body: RequestOf<'join-line'>) => accept(await this.store.join(body)),
    };
    // The script that joins compares the time of the draw with the real clock.
    const switches = { values: { 'line.draw-seconds': -hourMs / 1_000 } };
    return new WaitingLineClient(services as never, this.known, switches as never, null as never);
  }

  private reserver(): PlaceReserver {
    const { time, random, lanes } = this;
    const sale = {
      async reserve({ attempts }: ReserveBatch) {
        await time.sleep(random() * 40);
        const results = attempts.map((attempt) => lanes.decide(attempt));
        await time.sleep(random() * 40);
        return results;
      },
    };
    const stock = {
      read: (_: string, itemIds: string[]) =>
        Promise.resolve(lanes.isOpen ? new Map(itemIds.map((itemId) => [itemId, lanes.stockOf(itemId)])) : null),
    };
    return new PlaceReserver(sale as never, this.claims, stock as never, time as never);
  }

  /** A gateway's way to seckill: batches, at the pace for buyers from a line. */
  private sender(): AttemptSender {
    let waiting: [BuyerAttempt, (result: AttemptResult) => void][] = [];
    let nextAtMs = 0;
    const send = async (): Promise<void> => {
      await this.time.until(nextAtMs);
      nextAtMs = this.time.now() + batching.paceFromWaitingLineMs;
      const batch = waiting;
      waiting = [];
      await this.time.sleep(10);
      const request = {
        saleId: this.document.saleId,
        lane: 0,
        deadlineAtMs: Infinity,
        attempts: batch.map(([attempt]) => attempt),
      };
      const results = await this.reservers[Math.floor(this.random() * 2)]!.reserve(request);
      for (const [at, [, resolve]] of batch.entries()) resolve(results[at]!);
    };
    const seckill = {
      reserve: (_saleId: string, _lane: number, attempt: BuyerAttempt) =>
        new Promise((resolve) => {
          if (waiting.push([attempt, resolve]) === 1) void send();
        }),
    };
    const hashes = new Set<number>();
    const saleCache = {
      isAdmitted: (_: string, hash: number) => {
        for (const accountId of this.lanes.admitted.values().drop(hashes.size)) hashes.add(hash32(accountId));
        return hashes.has(hash);
      },
    };
    const sender = new AttemptSender(seckill as never, this.turns, saleCache as never);
    Object.assign(sender.held, { now: this.time.now, wait: this.time.sleep });
    return sender;
  }

  /** Redis, for whose replies the virtual clock waits. */
  private waitedFor(redis: Redis): Redis {
    return new Proxy(redis, {
      get:
        (target, name) =>
        (...args: unknown[]) =>
          this.time.waitFor(Reflect.apply<Redis, unknown[], Promise<unknown>>(Reflect.get(target, name), target, args)),
    });
  }
}
