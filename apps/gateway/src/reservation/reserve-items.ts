import type { KeyObject } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import {
  accept,
  hash32,
  laneOf,
  packItems,
  refuse,
  refuseField,
  refusePrice,
  refuseProductLimit,
  refuseUnpaid,
  deriveRid,
  type AttemptResult,
  type BuyerAttempt,
  type ItemQuantity,
  type Money,
  type Outcome,
  type QueueSnapshot,
  type RaffleEntryView,
  type Refusal,
  type SaleDocument,
} from '@floodgate/contracts';
import { currentSpan, isoTime, orderAttributes } from '@floodgate/platform';
import { addressHash, ClientAddresses } from '../limits/client-address.js';
import { Gates, type GateInput, type GateVerdict } from '../admission/gates.js';
import { sign, signingKey, writePart } from '../identity/signature.js';
import { itemPulled, leftoversOf, nextUnitsOf, soldOut } from '../sale-cache/next-units.js';
import { reportedMayReturn } from '../sale-cache/returning-units.js';
import { QueueSnapshots, servedUpToRank } from '../sale-cache/queue-snapshots.js';
import { Sales } from '../sale-cache/sales.js';
import { withReplayHeader, type OperationResult, type DirectCall } from '../openapi/operation.decorator.js';
import { isRefusal } from '../services.js';
import { refusalForCurrency } from './reservation-request.js';
import { SeckillClient } from './seckill.client.js';

/** A validated request, from Fastify or from the rush listener. */
export type ReservationCall = DirectCall<'createReservation'>;

/** A request for units, from the buyer or from the shop's server. */
export interface UnitRequest extends GateInput {
  /** The reservation's ID, which a retry repeats. It is a function because most requests are refused before it is needed. */
  rid: () => string;
  /** The buyer's IP address, which only a sale with a limit per address needs. */
  address: () => string;
  items: readonly ItemQuantity[];
  maxTotal: Money | undefined;
  shopOrderNumber?: string;
  /** How long the request has waited in this gateway. */
  waitedMs: number | undefined;
}

/** Units that Redis holds, either since this attempt or since the one that it repeats. */
export interface Reserved {
  attempt: BuyerAttempt;
  result: AttemptResult;
}

interface ReceiptContent {
  rid: string;
  accountId: string;
  /** As {@link packItems} writes them. The receipt sorts them, so a retry that lists them in another order gets the same receipt. */
  items: string;
  number: number;
  reservedAtMs: number;
}

/**
 * Signs receipts, with which buyers can later prove their reservations. The form is `rc1.<payload>.<HMAC>`. Each replay
 * gets the same receipt.
 */
export class Receipts {
  private readonly key: KeyObject;

  constructor(secret: string) {
    this.key = signingKey(secret);
  }

  write({ rid, accountId, items, number, reservedAtMs }: ReceiptContent): string {
    return this.signed(`rc1.${writePart([rid, accountId, items.split(',').sort().join(), number, reservedAtMs])}`);
  }

  /** The receipt of an entry in a raffle begins with `re1`. */
  writeForEntry({ saleId, pseudonym, itemId, enteredAt, round }: RaffleEntryView): string {
    const named = round ? [round.chain, round.round] : [];
    return this.signed(`re1.${writePart([saleId, pseudonym, itemId, Date.parse(enteredAt), ...named])}`);
  }

  private signed(text: string): string {
    return `${text}.${sign(text, this.key)}`;
  }
}

/** The order usually exists after this time. A constant, so that a replay gets the same response, byte for byte. */
const pollAfterMs = 500;

/** Reserves the items of a validated request: checks the sale and the buyer, asks seckill, and builds the response. */
@Injectable()
export class ReserveItems {
  constructor(
    private readonly sales: Sales,
    private readonly seckill: SeckillClient,
    private readonly queues: QueueSnapshots,
    private readonly gates: Gates,
    private readonly addresses: ClientAddresses,
    private readonly receipts: Receipts,
  ) {}

  /** How many checked requests are waiting to be sent to seckill. */
  get waitingCount(): number {
    return this.seckill.waitingCount;
  }

  async reserve(call: ReservationCall): Promise<OperationResult> {
    // The request timed out before its last byte and was answered 408, or the client has disconnected.
    if (call.request.socket.writable === false) return refuseField('', 'request-timed-out');
    const saleId = call.path.saleId;
    const document = this.sales.catalogue.get(saleId) ?? (await this.sales.catalogue.find(saleId));
    if (isRefusal(document)) return document;
    const { actor, headers, body, request } = call;
    const result = await this.take(document, {
      rid: () => deriveRid(saleId, document.ridSecret, actor.accountId, headers['idempotency-key'] ?? ''),
      accountId: actor.accountId,
      address: () => this.addresses.of(request),
      entrance: { way: 'direct', entryToken: body.entryToken },
      items: body.items,
      maxTotal: body.maxTotal,
      limited: request.limited,
      waitedMs: request.waitedMs,
    });
    return result.ok ? this.accepted(result.value) : result;
  }

  /** The part that a buyer's own request shares with one from a shop's server. */
  async take(document: SaleDocument, request: UnitRequest): Promise<Outcome<Reserved>> {
    const { accountId, items } = request;
    const notReady = this.gates.ready(document, accountId);
    // Only a sale with an audience can return a promise here. The others skip the cost of an `await`.
    const refusal =
      refusalForCurrency(document, request.maxTotal) ??
      (notReady instanceof Promise ? await notReady : notReady) ??
      this.sales.refusalWithoutLanes(document) ??
      this.sales.refusalForItems(document, accountId, items);
    if (refusal) return refusal;
    const checked = this.gates.check(document, request);
    const localRefusal = this.localRefusal(document, request, checked);
    if (localRefusal) {
      this.gates.refused(document, accountId, checked.gate);
      return localRefusal;
    }
    const verdict = checked.gate === 'clear' ? (this.priceVerdict(document, request) ?? checked) : checked;
    const attempt = attemptOf(document, request, verdict);
    currentSpan()?.set({ 'floodgate.rid': attempt.rid, ...orderAttributes(attempt.rid) });
    // Read before the attempt, because the leftovers may arrive between Redis's refusal and our answer.
    const leftovers = document.leftoversFrom ? leftoversOf(items, this.sales.saleCache.lanesOf(document.saleId)) : null;
    const result = await this.seckill.reserve(document.saleId, laneOf(document, accountId), attempt, request.waitedMs);
    if (result.word === 'gated') this.gates.refused(document, attempt.accountId, attempt.gate);
    return this.outcomeOf(document, attempt, { ...result, verdict, leftovers });
  }

  /**
   * Returns the refusal that seckill would give, without asking it, so that forged tokens and floods cost no message.
   * Returns null if the sale may not be selling, or if the request may be a replay. A forged token gets no replay.
   */
  private localRefusal(
    document: SaleDocument,
    { accountId, items }: UnitRequest,
    { gate, refusal }: GateVerdict,
  ): Refusal | null {
    if (gate === 'clear' || !this.sales.sellsForSure(document)) return null;
    if (gate !== 'entry-token-forged' && this.mayHaveReserved(document.saleId, accountId)) return null;
    const unknown = gate.startsWith('rate-')
      ? items.find(({ itemId }) => !document.items.some((item) => item.itemId === itemId))
      : undefined;
    return unknown ? itemNotFound(unknown.itemId) : refusal;
  }

  /**
   * Returns a verdict if the order would cost more than the buyer accepts. Seckill still gets the attempt, because it may be the replay
   * of one that was made at the earlier price. Otherwise it takes no units, and does not use the buyer's rank.
   */
  private priceVerdict(document: SaleDocument, { items, maxTotal }: UnitRequest): GateVerdict | null {
    if (!maxTotal) return null;
    const { amount } = this.sales.catalogue.costOf(document, items);
    if (amount <= maxTotal.amount) return null;
    return { gate: 'price-changed', refusal: refusePrice(amount, maxTotal.amount, document.currency) };
  }

  private mayHaveReserved(saleId: string, accountId: string): boolean {
    return this.sales.saleCache.isAdmitted(saleId, hash32(accountId));
  }

  private outcomeOf(document: SaleDocument, attempt: BuyerAttempt, result: CheckedResult): Outcome<Reserved> {
    if (resultsThatMayHoldUnits.has(result.word))
      this.sales.saleCache.noteAdmitted(document.saleId, hash32(attempt.accountId));
    if (result.word === 'reserved' || result.word === 'replayed') return accept({ attempt, result });
    if (result.word === 'waits') return behindQueue(this.queues.of(document.saleId));
    const nowMs = this.sales.clock.nowOrLocalMs();
    if (result.word !== 'sold-out' || !result.mayReturn) return refusalOf(document, attempt, result, nowMs);
    const lanes = this.sales.saleCache.trustedLanes(document) ?? [];
    const mayReturn = reportedMayReturn(document, lanes, result.itemId ?? '', nowMs);
    return refusalOf(document, attempt, { ...result, mayReturn }, nowMs);
  }

  private accepted({ attempt, result: { word, number = 0, reservedAtMs = 0 } }: Reserved): OperationResult {
    const { rid: reservationId, accountId, items } = attempt;
    const value = {
      reservationId,
      state: 'QUEUED',
      number,
      statusUrl: statusUrl(reservationId),
      pollAfterMs,
      receipt: this.receipts.write({ rid: reservationId, accountId, items, number, reservedAtMs }),
      judgedAt: isoTime(reservedAtMs),
    };
    return withReplayHeader(value, word === 'replayed');
  }
}

interface CheckedResult extends AttemptResult {
  verdict: GateVerdict;
  leftovers: ReturnType<typeof leftoversOf>;
}

function attemptOf(document: SaleDocument, request: UnitRequest, { gate }: GateVerdict): BuyerAttempt {
  const { accountId, items, maxTotal, shopOrderNumber } = request;
  return {
    rid: request.rid(),
    accountId,
    ipHash: document.limits.perIp === null ? '' : addressHash(request.address(), document.ridSecret),
    gate,
    items: packItems(items),
    maxTotal: maxTotal?.amount,
    shopOrderNumber,
  };
}

/** After one of these results, a retry must reach seckill, which replays the original response. */
const resultsThatMayHoldUnits: ReadonlySet<AttemptResult['word']> = new Set([
  'reserved',
  'replayed',
  'outcome-unknown',
]);

const statusUrl = (rid: string): string => `/v1/reservations/${rid}`;

const itemNotFound = (itemId: string): Refusal => refuse('ITEM_NOT_FOUND', 'item-not-in-sale', { itemId });

/** `counter` tells clients that this is no rate limit, and that they can join the queue instead. */
const behindQueue = (queue: QueueSnapshot | undefined): Refusal =>
  refuse('RATE_LIMITED', 'lower-numbers-first', {
    scope: 'sale',
    counter: queue ? servedUpToRank(queue) : 0,
    retryAfterMs: 1_000,
  });

/** The text says "this request", because an earlier request with the same key may have reserved something. */
export const tooManyAttempts = (): Refusal => refuse('OVERLOADED', 'too-many-attempts');

/** Seckill's result as a refusal of the public contract. */
function refusalOf(document: SaleDocument, attempt: BuyerAttempt, result: CheckedResult, nowMs: number): Refusal {
  switch (result.word) {
    case 'key-reused':
      return refuse('IDEMPOTENCY_KEY_REUSED', 'key-has-other-items');
    case 'not-open':
      return refuse('SALE_NOT_OPEN', 'sale-not-open', { opensAt: isoTime(document.opensAtMs) });
    case 'paused':
      return refuse('SALE_PAUSED', 'sale-paused');
    case 'ended':
      return refuse('SALE_ENDED', 'sale-ended');
    case 'gated':
      return result.verdict.refusal;
    case 'item-not-found':
      return itemNotFound(result.itemId ?? '');
    case 'limit-reached':
      if (result.unpaid) return refuseUnpaid(result.limit);
      if (result.ofProduct) return refuseProductLimit(result.limit, result.itemId);
      return refuse('LIMIT_REACHED', 'limit-reached', { limit: result.limit, scope: result.scope });
    case 'sold-out': {
      const { itemId = '', remaining = 0, mayReturn = false } = result;
      const item = document.items.find((one) => one.itemId === itemId);
      if (item?.pulled) return itemPulled(itemId);
      const nextUnitsAt = result.leftovers?.get(itemId) ?? (item && nextUnitsOf(item, document, [], nowMs));
      return soldOut('too-few-units', { itemId, remaining, mayReturn, nextUnitsAt });
    }
    case 'overloaded':
      return tooManyAttempts();
    case 'outcome-unknown':
      return refuse('OUTCOME_UNKNOWN', 'reservation-outcome-unknown', {
        reservationId: attempt.rid,
        statusUrl: statusUrl(attempt.rid),
      });
    default:
      return refuse('UNAVAILABLE', 'reservation-unavailable');
  }
}
