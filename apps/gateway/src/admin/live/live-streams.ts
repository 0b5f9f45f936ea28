import { setTimeout as wait } from 'node:timers/promises';
import { Injectable, type OnApplicationBootstrap, type OnModuleDestroy } from '@nestjs/common';
import {
  actorFor,
  maySeeSale,
  refuse,
  staffTokenPrefix,
  type LiveItemView,
  type LiveSaleView,
  type Refusal,
} from '@floodgate/contracts';
import { Shutdown } from '@floodgate/platform';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { AttemptCounts } from '../../figures/attempt-counts.js';
import { OrderTotals } from '../../figures/order-totals.js';
import { SaleCatalogue } from '../../sale-cache/sale-catalogue.js';
import { EventStream } from '../../http/event-stream.js';
import { Callers } from '../../identity/callers.js';
import { bearerToken } from '../../identity/jwt.js';
import { operationOf } from '../../openapi/openapi-document.js';
import type { Call } from '../../openapi/operation.decorator.js';
import { isRefusal } from '../../services.js';
import { LiveSales } from './live-sales.js';
import { LiveSlots } from './live-slots.js';
import { SaleCourses, sampleMs } from '../../figures/sale-courses.js';

/** The first event of a sale with 5,000 items has half a megabyte. */
const unreadBytesMax = 4_000_000;
/** The first event waits this long for the number of orders. It is sent without them if Postgres does not answer. */
const countedWithinMs = 1_000;
const permitting = operationOf('streamLiveSale').roles;

/** The pages that show one sale. */
interface Watched {
  readonly streams: Set<LiveStream>;
  /** The items as they were last sent. */
  items: Map<string, LiveItemView>;
}

/**
 * Sends the state of sales to the live pages, twice a second. All pages that show the same sale get the same bytes, so a further page costs
 * only a write to its socket.
 */
@Injectable()
export class LiveStreams implements OnApplicationBootstrap, OnModuleDestroy {
  private readonly watched = new Map<string, Watched>();
  private readonly slots = new LiveSlots();
  private stopped = false;

  constructor(
    private readonly sales: LiveSales,
    private readonly catalogue: SaleCatalogue,
    private readonly shutdown: Shutdown,
    private readonly callers: Callers,
    private readonly attempts: AttemptCounts,
    private readonly courses: SaleCourses,
    private readonly totals: OrderTotals,
  ) {}

  onApplicationBootstrap(): void {
    const timer = setInterval(() => this.step(), sampleMs);
    timer.unref();
    this.shutdown.onDrain('live pages', () => clearInterval(timer));
    this.shutdown.onIntake('live pages', () => this.onModuleDestroy());
  }

  /** Ends all streams. The pages reconnect to another gateway. */
  onModuleDestroy(): void {
    this.stopped = true;
    for (const { streams } of this.watched.values()) for (const stream of streams) stream.end();
  }

  /** Opens a stream on the reply's socket. @returns the refusal, if there is nothing to show */
  async follow({ actor, query, request, reply }: Call<'streamLiveSale'>): Promise<Refusal | null> {
    const document = await this.catalogue.find(query.saleId);
    if (isRefusal(document)) return document;
    if (!maySeeSale(actor, document)) return refuse('SALE_NOT_FOUND', 'sale-not-found');
    await Promise.race([this.totals.ready(document.saleId), wait(countedWithinMs, null, { ref: false })]);
    if (this.stopped) return refuse('UNAVAILABLE', 'gateway-stopping');
    const free = this.slots.take(actor);
    if (typeof free !== 'function') return free;
    const stream = new LiveStream(() => this.hasLostAccess(request, document));
    stream.onEnd = () => {
      free();
      this.forget(document.saleId, stream);
    };
    const { saleId } = document;
    const view = { ...this.sales.look(this.catalogue.get(saleId) ?? document), course: this.sales.earlier(saleId) };
    const watched = this.watched.getOrInsertComputed(saleId, () => ({ streams: new Set(), items: byId(view.items) }));
    watched.streams.add(stream);
    stream.start(reply, eventOf(view));
    return null;
  }

  /** Takes the samples of this half second, and sends them to the pages. */
  step(): void {
    this.courses.sample(performance.now());
    this.totals.forgetUnread();
    for (const [saleId, watched] of this.watched) {
      this.attempts.watch(saleId);
      const document = this.catalogue.get(saleId);
      if (!document) {
        for (const stream of watched.streams) stream.end();
        continue;
      }
      const view = this.sales.look(document);
      const event = eventOf({ ...view, items: view.items.filter((item) => !isSame(item, watched.items.get(item.id))) });
      watched.items = byId(view.items);
      for (const stream of watched.streams) stream.send(event);
    }
  }

  /** A stream lasts for hours, so it must end when the staff list takes the login or its role away. */
  private async hasLostAccess(request: FastifyRequest, sale: { merchantId: string }): Promise<boolean> {
    if (!bearerToken(request.headers.authorization)?.startsWith(staffTokenPrefix)) return false;
    const caller = await this.callers.of(request);
    if (caller === 'unavailable') return false;
    const actor = caller && actorFor(caller, permitting);
    return !actor || !maySeeSale(actor, sale);
  }

  private forget(saleId: string, stream: LiveStream): void {
    const watched = this.watched.get(saleId);
    watched?.streams.delete(stream);
    if (watched?.streams.size === 0) this.watched.delete(saleId);
  }
}

class LiveStream extends EventStream {
  constructor(private readonly hasLostAccess: () => Promise<boolean>) {
    super();
  }

  protected override beaten(): void {
    void this.hasLostAccess().then((isLost) => isLost && this.end());
  }

  start(reply: FastifyReply, first: Buffer): void {
    this.startResponse(reply);
    if (reply.request.method === 'HEAD') this.end();
    else this.send(first);
  }

  send(event: Buffer): void {
    this.write(event, unreadBytesMax);
  }
}

const eventOf = (view: LiveSaleView): Buffer => Buffer.from(`event: sale\ndata: ${JSON.stringify(view)}\n\n`);

const byId = (items: readonly LiveItemView[]): Map<string, LiveItemView> =>
  new Map(items.map((item) => [item.id, item]));

const isSame = (item: LiveItemView, before: LiveItemView | undefined): boolean =>
  item.left === before?.left &&
  item.unpaid === before.unpaid &&
  item.quota === before.quota &&
  item.title === before.title;
