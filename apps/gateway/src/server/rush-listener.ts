import type { IncomingMessage, RequestListener, Server, ServerResponse } from 'node:http';
import { Injectable } from '@nestjs/common';
import { WaitingLines } from '../sale-cache/waiting-lines.js';
import { EntryTokenRoute } from '../direct/entry-token-route.js';
import { requestsWaiting } from '../metrics.js';
import { ReservationRoute } from '../reservation/reservation-route.js';
import type { ResponseWriter } from '../direct/response-writer.js';
import type { Patient, RushRoute } from '../direct/rush-route.js';
import { turnLimits } from '../direct/turn-limits.js';
import { TurnQueue } from '../direct/turn-queue.js';
import { PaymentRoutes } from '../order/payment-routes.js';
import { QueueRoute } from '../queue/queue-route.js';
import { PublicReads } from './public-reads.js';

/** Serves a request that has waited. @returns false if that took hardly any time, as a refusal from memory does */
type Waiting = (waitedMs: number) => boolean;
type Queue = TurnQueue<Waiting, Patient>;

/**
 * Serves the requests of a rush before Fastify sees them: reservations, queue entries, entry tokens, payments, and all that is the same for
 * everybody. Fastify's hooks and serializers would double their cost. Admission, validation and decisions are the same as
 * for Fastify's routes. Requests in an unusual form (no length, another content type, a path with escapes) are passed on
 * to Fastify untouched.
 *
 * Under overload, this is the order:
 * 1. Buyers who have a unit, their payments, and providers' webhooks. They never wait here.
 * 2. Reservations and queue entries of a sale that is calling entry-token numbers.
 * 3. Other reservations and queue entries.
 * 4. Polls and pages, and newcomers who need an entry token, each at a limited rate.
 */
@Injectable()
export class RushListener {
  private readonly routes: readonly RushRoute[];
  private readonly responses: ResponseWriter;
  private passOn: RequestListener = () => undefined;

  constructor(
    private readonly payments: PaymentRoutes,
    private readonly waitingLines: WaitingLines,
    private readonly reservations: ReservationRoute,
    queueEntries: QueueRoute,
    entryTokens: EntryTokenRoute,
    private readonly reads: PublicReads,
  ) {
    this.routes = [reservations, queueEntries, entryTokens];
    this.responses = payments.responses;
  }

  /** Takes the place of the server's present listeners, and passes on to them the requests that it does not serve. */
  listen(server: Server): void {
    this.responses.server = server;
    const others = server.listeners('request') as RequestListener[];
    server.removeAllListeners('request');
    this.passOn = (raw, response) => {
      for (const other of others) other.call(server, raw, response);
    };
    const queue: Queue = new TurnQueue(turnLimits, (serve, waitedMs) => serve(waitedMs));
    server.on('connection', () => queue.connected());
    requestsWaiting.read = () => [[{}, queue.waitingCount]];
    this.responses.backlog.waitingHere = () => queue.waitingCount + this.reservations.waitingForSeckill;
    server.on('request', (raw, response) => {
      const isTaken = this.reads.accepts(raw) ? this.read(queue, raw, response) : this.enter(queue, raw, response);
      if (!isTaken) this.passOn(raw, response);
    });
  }

  private read(queue: Queue, raw: IncomingMessage, response: ServerResponse): boolean {
    const read = this.reads.find(raw);
    // The time never waits, because a page would set its clock wrong.
    if (!read) return this.reads.sales.serveTime(raw, response);
    if (queue.waitingCount === 0) read(response);
    else
      queue.enterPatiently('reads', () => {
        if (!raw.destroyed) read(response);
        return false;
      });
    return true;
  }

  private enter(queue: Queue, raw: IncomingMessage, response: ServerResponse): boolean {
    for (const route of this.routes) {
      const saleId = route.saleIdOf(raw);
      if (saleId === null) continue;
      const arrival = { raw, response, saleId };
      const serve: Waiting = (waitedMs) => {
        if (raw.destroyed) return false; // The client has disconnected.
        const served = route.serve(arrival, waitedMs);
        if (served === 'unusual') this.passOn(raw, response);
        return served !== 'refused';
      };
      const patience = route.patienceOf(arrival);
      if (patience) queue.enterPatiently(patience, serve);
      else queue.enter(serve, { isFirst: this.waitingLines.isCalling(saleId) });
      return true;
    }
    return this.payments.serve(raw, response);
  }
}
