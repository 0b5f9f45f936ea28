import { setTimeout as wait } from 'node:timers/promises';
import { Injectable, type OnApplicationBootstrap, type OnModuleDestroy } from '@nestjs/common';
import { maySeeSale, refuse, type LiveItemView, type LiveSaleView, type Refusal } from '@floodgate/contracts';
import { Shutdown } from '@floodgate/platform';
import type { FastifyReply } from 'fastify';
import { SaleCatalogue } from '../../board/sale-catalogue.js';
import { EventStream } from '../../http/event-stream.js';
import type { Call } from '../../openapi/operation.decorator.js';
import { isRefusal } from '../../services.js';
import { LiveSales } from './live-sales.js';
import { sampleMs } from '../../figures/sale-courses.js';

/** Pages that one gateway serves at once. */
const streamsMax = 200;
/** The first event of a sale with 5,000 items has half a megabyte. */
const unreadBytesMax = 4_000_000;
/** The first event waits this long for the number of orders. It is sent without them if Postgres does not answer. */
const countedWithinMs = 1_000;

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
  private open = 0;
  private stopped = false;

  constructor(
    private readonly sales: LiveSales,
    private readonly catalogue: SaleCatalogue,
    private readonly shutdown: Shutdown,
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
  async follow({ actor, query, reply }: Call<'streamLiveSale'>): Promise<Refusal | null> {
    const document = await this.catalogue.find(query.saleId);
    if (isRefusal(document)) return document;
    if (!maySeeSale(actor, document)) return refuse('SALE_NOT_FOUND', 'There is no such sale.');
    if (this.open >= streamsMax) return refuse('OVERLOADED', 'Too many live pages are open at this gateway.');
    this.open++;
    const stream = new LiveStream();
    stream.onEnd = () => this.forget(document.saleId, stream);
    await Promise.race([this.sales.figures.totals.ready(document.saleId), wait(countedWithinMs, null, { ref: false })]);
    if (this.stopped) {
      stream.end();
      return refuse('UNAVAILABLE', 'This gateway is stopping.');
    }
    const { saleId } = document;
    const view = { ...this.sales.look(this.catalogue.get(saleId) ?? document), course: this.sales.earlier(saleId) };
    const watched = this.watched.get(saleId) ?? { streams: new Set(), items: byId(view.items) };
    this.watched.set(saleId, watched);
    watched.streams.add(stream);
    stream.start(reply, eventOf(view));
    return null;
  }

  /** Takes the samples of this half second, and sends them to the pages. */
  step(): void {
    const { attempts, courses, totals } = this.sales.figures;
    courses.sample(performance.now());
    totals.forgetUnread();
    for (const [saleId, watched] of this.watched) {
      attempts.watch(saleId);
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

  private forget(saleId: string, stream: LiveStream): void {
    this.open--;
    const watched = this.watched.get(saleId);
    watched?.streams.delete(stream);
    if (watched?.streams.size === 0) this.watched.delete(saleId);
  }
}

class LiveStream extends EventStream {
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
