import type { IncomingMessage, RequestListener, Server, ServerResponse } from 'node:http';
import { Injectable } from '@nestjs/common';
import { EntryTokenRoute } from '../direct/entry-token-route.js';
import { requestId } from '../http/readable-request.js';
import { requestsWaiting } from '../metrics.js';
import { ReservationRoute } from '../reservation/reservation-route.js';
import type { ResponseWriter } from '../direct/response-writer.js';
import type { LowPriority, RushRoute } from '../direct/rush-route.js';
import { turnLimits } from '../direct/turn-limits.js';
import { RequestScheduler } from '../direct/request-scheduler.js';
import { PaymentRoutes } from '../order/payment-routes.js';
import { QueueRoute } from '../queue/queue-route.js';
import { ShopOrderRoute } from '../shop-order/shop-order-route.js';
import { PublicReads } from './public-reads.js';

/** Serves a request when its turn comes. @returns false if that took almost no time, as with a refusal from memory */
type PendingRequest = (waitedMs: number) => boolean;
type Scheduler = RequestScheduler<PendingRequest, LowPriority>;

/**
 * A fast path in front of Nest and Fastify, whose hooks and serializers would double the cost of the busiest requests: reservations,
 * queue entries, entry tokens, payments and public reads. Each also has an ordinary Nest controller that calls the same code, such as
 * `QueueEntryController`, so you can skip this file on a first reading. Unusual requests (no Content-Length, another content type, or an
 * escaped path) are passed on to those controllers untouched.
 *
 * Under overload, requests are served in this order:
 * 1. Payments and providers' webhooks, which never wait here.
 * 2. Reservations, shops' orders and queue entries.
 * 3. Polls, pages and requests for entry tokens, each at a limited rate.
 */
@Injectable()
export class RushListener {
  private readonly routes: readonly RushRoute[];
  private readonly responses: ResponseWriter;
  private passOn: RequestListener = () => undefined;

  constructor(
    private readonly payments: PaymentRoutes,
    private readonly reservations: ReservationRoute,
    shopOrders: ShopOrderRoute,
    queueEntries: QueueRoute,
    entryTokens: EntryTokenRoute,
    private readonly reads: PublicReads,
  ) {
    this.routes = [reservations, queueEntries, entryTokens, shopOrders];
    this.responses = payments.responses;
  }

  /** Replaces the server's request listeners, and passes on to them whatever it doesn't serve itself. */
  listen(server: Server): void {
    this.responses.server = server;
    const fastifyListeners = server.listeners('request') as RequestListener[];
    server.removeAllListeners('request');
    this.passOn = (raw, response) => {
      for (const listener of fastifyListeners) listener.call(server, raw, response);
    };
    const scheduler: Scheduler = new RequestScheduler(turnLimits, (serve, waitedMs) => serve(waitedMs));
    server.on('connection', () => scheduler.connected());
    requestsWaiting.read = () => [[{}, scheduler.waitingCount]];
    this.responses.backlog.waitingHere = () => scheduler.waitingCount + this.reservations.waitingForSeckill;
    server.on('request', (raw, response) => {
      const isTaken = this.guarded(raw, response, () =>
        this.reads.accepts(raw)
          ? this.scheduleRead(scheduler, raw, response)
          : this.scheduleRoute(scheduler, raw, response),
      );
      if (!isTaken) this.passOn(raw, response);
    });
  }

  /** Runs a step that Node or the scheduler calls, where an exception would end the process. @returns its result, or true if it threw */
  private guarded(raw: IncomingMessage, response: ServerResponse, step: () => boolean): boolean {
    try {
      return step();
    } catch (error) {
      this.responses.fail(raw, response, error, requestId(raw));
      return true;
    }
  }

  private scheduleRead(scheduler: Scheduler, raw: IncomingMessage, response: ServerResponse): boolean {
    const read = this.reads.find(raw);
    // A request for the server's time is answered at once, because any delay would skew the page's countdown.
    if (!read) return this.reads.sales.serveTime(raw, response);
    if (scheduler.waitingCount === 0) read(response);
    else
      scheduler.enterLowPriority('reads', () =>
        this.guarded(raw, response, () => {
          if (!raw.destroyed) read(response);
          return false;
        }),
      );
    return true;
  }

  private scheduleRoute(scheduler: Scheduler, raw: IncomingMessage, response: ServerResponse): boolean {
    for (const route of this.routes) {
      const id = route.idOf(raw);
      if (id === null) continue;
      const arrival = { raw, response, id, atMs: performance.now() };
      const serve: PendingRequest = (waitedMs) =>
        this.guarded(raw, response, () => {
          if (raw.destroyed) return false; // The client has disconnected.
          const served = route.serve(arrival, waitedMs);
          if (served === 'unusual') this.passOn(raw, response);
          return served !== 'refused';
        });
      const lowPriority = route.lowPriorityOf(arrival);
      if (lowPriority) scheduler.enterLowPriority(lowPriority, serve);
      else scheduler.enter(serve);
      return true;
    }
    return this.payments.serve(raw, response);
  }
}
