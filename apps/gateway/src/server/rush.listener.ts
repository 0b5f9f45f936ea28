import type { RequestListener, Server } from 'node:http';
import { Injectable } from '@nestjs/common';
import { WaitingLines } from '../board/waiting-lines.js';
import { NewcomerRoute } from '../direct/newcomer.route.js';
import { requestsWaiting } from '../metrics.js';
import { ReservationRoute } from '../reservation/reservation.route.js';
import { AnswerWriter } from '../direct/answer.writer.js';
import type { Arrival, Patient, RushRoute } from '../direct/rush.route.js';
import { turnLimits } from '../direct/turn-limits.js';
import { TurnQueue } from '../direct/turn-queue.js';

/**
 * Serves the requests of a rush before Fastify sees them: reservations, and entry tokens with a number in the waiting
 * line. Fastify's hooks and serializers would double their cost. Admission, validation and decisions are the same as for
 * Fastify's routes. Requests in an unusual form (no length, another content type, a path with escapes) are passed on to
 * Fastify untouched.
 */
@Injectable()
export class RushListener {
  private readonly routes: readonly RushRoute[];

  constructor(
    private readonly answers: AnswerWriter,
    private readonly waitingLines: WaitingLines,
    private readonly reservations: ReservationRoute,
    newcomers: NewcomerRoute,
  ) {
    this.routes = [reservations, newcomers];
  }

  /** Takes the place of the server's present listeners, and passes on to them the requests that it does not serve. */
  listen(server: Server): void {
    this.answers.server = server;
    const others = server.listeners('request') as RequestListener[];
    server.removeAllListeners('request');
    const queue = new TurnQueue<Arrival & { route: RushRoute }, Patient>(
      turnLimits,
      ({ route, ...arrival }, waitedMs) => {
        if (arrival.raw.destroyed) return; // The client has disconnected.
        if (route.serve(arrival, waitedMs)) return;
        for (const other of others) other.call(server, arrival.raw, arrival.response);
      },
      () => (this.waitingLines.areCalling && server.listening ? turnLimits.gatherMs : 0),
    );
    server.on('connection', () => queue.connected());
    requestsWaiting.read = () => [[{}, queue.waitingCount]];
    this.answers.backlog.waitingHere = () => queue.waitingCount + this.reservations.waitingForSeckill;
    server.on('request', (raw, response) => {
      for (const route of this.routes) {
        const saleId = route.saleIdOf(raw);
        if (saleId === null) continue;
        const arrival = { raw, response, saleId, route };
        const patience = route.patienceOf(arrival, queue.isBusy);
        if (patience) queue.enterPatiently(patience, arrival);
        else queue.enter(arrival);
        return;
      }
      for (const other of others) other.call(server, raw, response);
    });
  }
}
