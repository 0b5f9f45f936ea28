import { Injectable } from '@nestjs/common';
import { problems, saleOfReservation, type Actor, type Refusal, type TallyReading } from '@floodgate/contracts';
import type { OperationName } from '@floodgate/contracts/api';
import { Tally } from '@floodgate/platform';
import type { onResponseHookHandler, RouteOptions } from 'fastify';
import { errorBehind } from '../services.js';

/** Counted separately, so that the successes of one don't hide the failures of another. */
export type RequestKind = 'tokens' | 'join' | 'order' | 'pay';

const kindOf: Partial<Record<string, RequestKind>> = {
  createChallenge: 'tokens',
  createEntryToken: 'tokens',
  putQueueEntry: 'join',
  enterRaffle: 'join',
  createReservation: 'order',
  placeShopOrder: 'order',
  startPayment: 'pay',
  usePaymentPage: 'pay',
} satisfies Partial<Record<OperationName, RequestKind>>;

/** The order service counts a provider's failures itself, and a wait for the provider's rate limit is no failure. */
const ofProviders = new Set<string | undefined>(['provider-unavailable', 'too-many-payments']);
/** Shedding load is how a rush is survived. It has only failed once nothing has got through for this long. */
const sheddingMs = 10_000;

interface CountedRequest {
  actor: Actor | null;
  params: unknown;
  headers: { authorization?: string | undefined };
}

/** Counts, for the health verdict, how many of buyers' requests to this gateway succeed and how many fail through our fault. */
@Injectable()
export class BuyerRequests {
  private readonly tallies = { tokens: new Tally(), join: new Tally(), order: new Tally(), pay: new Tally() };
  private readonly shedding = new Map<RequestKind, { sinceMs: number; atMs: number }>();

  /** Counts the requests that Fastify serves. */
  apply(route: RouteOptions): void {
    const id = route.config?.route?.operation.id;
    if (!id || !kindOf[id]) return;
    const counted: onResponseHookHandler = (request, _reply, done) => {
      this.count(id, request, request.refusal);
      done();
    };
    // An admin route already has a hook, which reports forbidden calls.
    route.onResponse = [route.onResponse ?? [], counted].flat();
  }

  /** @param refusal null for a success */
  count(operationId: string, request: CountedRequest, refusal: Refusal | null): void {
    const kind = kindOf[operationId];
    if (!kind) return;
    if (refusal?.code !== 'OVERLOADED') this.shedding.delete(kind);
    else if (this.shedFor(kind) < sheddingMs) return;
    if (!refusal) return this.tallies[kind].served();
    if (problems[refusal.code].status < 500 || ofProviders.has(refusal.reason)) return;
    const { saleId, id = '' } = request.params as { saleId?: string; id?: string };
    this.tallies[kind].failed({
      buyer: request.actor?.accountId || (request.headers.authorization ?? id),
      saleId: saleId ?? saleOfReservation(id),
      error: errorBehind.get(refusal) ?? `${refusal.code}: ${refusal.detail}`,
    });
  }

  read(): Record<RequestKind, TallyReading> {
    const { tokens, join, order, pay } = this.tallies;
    return { tokens: tokens.read(), join: join.read(), order: order.read(), pay: pay.read() };
  }

  /** For how many milliseconds all requests of this kind have been shed. */
  private shedFor(kind: RequestKind): number {
    const atMs = performance.now();
    const known = this.shedding.get(kind);
    const sinceMs = known && atMs - known.atMs < sheddingMs ? known.sinceMs : atMs;
    this.shedding.set(kind, { sinceMs, atMs });
    return atMs - sinceMs;
  }
}
