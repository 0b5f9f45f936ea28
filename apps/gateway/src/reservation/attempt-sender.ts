import { Injectable } from '@nestjs/common';
import {
  hash32,
  laneOf,
  refuse,
  type AttemptPlace,
  type AttemptResult,
  type BuyerAttempt,
  type Refusal,
  type SaleDocument,
} from '@floodgate/contracts';
import { Turns } from '../entry/waiting-line/turns.js';
import type { DirectCall } from '../openapi/operation.decorator.js';
import { SaleCache } from '../sale-cache/sale-cache.js';
import { HeldAttempts } from './held-attempts.js';
import { SeckillClient } from './seckill.client.js';

type Call = DirectCall<'createReservation'>;

/** Sends an attempt to seckill. In a sale with a waiting line, it adds the buyer's place, and waits for the attempt's turn. */
@Injectable()
export class AttemptSender {
  readonly held = new HeldAttempts();

  constructor(
    private readonly seckill: SeckillClient,
    private readonly turns: Turns,
    private readonly saleCache: SaleCache,
  ) {}

  /** Attempts that are not sent yet. Held ones do not count, because they wait for buyers, not for the platform. */
  get waitingCount(): number {
    return this.seckill.waitingCount;
  }

  /**
   * @param hasTurn whether the attempt has passed the gates. It may still be refused for its price
   * @returns seckill's result, or the refusal if others in the line come first
   */
  send(document: SaleDocument, call: Call, attempt: BuyerAttempt, hasTurn: boolean): Promise<AttemptResult | Refusal> {
    const { saleId } = document;
    const place = hasTurn ? this.turns.placeIn(document, call.body.entryToken) : null;
    if (!place)
      return this.seckill.reserve(saleId, laneOf(document, attempt.accountId), attempt, {
        waitedMs: call.request.waitedMs,
      });
    const hasReserved = this.saleCache.isAdmitted(saleId, hash32(attempt.accountId));
    return this.sendInTurn(document, call, { ...attempt, place: { ...place, hasReserved } });
  }

  private async sendInTurn(
    document: SaleDocument,
    { request, body }: Call,
    attempt: BuyerAttempt & { place: AttemptPlace },
  ): Promise<AttemptResult | Refusal> {
    const { saleId } = document;
    const { pseudonym, number } = attempt.place;
    const lane = laneOf(document, attempt.accountId);
    const { result, heldMs } = await this.held.untilDecided(`${saleId} ${pseudonym}`, (isFirst) =>
      request.socket.writable === false
        ? null
        : this.seckill.reserve(saleId, lane, attempt, {
            waitedMs: isFirst ? request.waitedMs : 0,
            fromWaitingLine: number > 0,
          }),
    );
    request.heldMs = heldMs;
    if (result.word === 'needs-number') return refuse('ENTRY_TOKEN_INVALID', 'number-needed');
    if (result.word === 'waits' || result.word === 'behind') return this.turns.refusalBehind(saleId, number, result);
    if (result.word === 'reserved' && number > 0)
      this.turns.served(
        saleId,
        body.items.reduce((sum, { quantity }) => sum + quantity, 0),
      );
    return result;
  }
}
