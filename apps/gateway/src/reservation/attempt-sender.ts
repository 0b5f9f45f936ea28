import { Injectable } from '@nestjs/common';
import {
  laneOf,
  personKeyInSale,
  refuse,
  type AttemptResult,
  type BuyerAttempt,
  type Refusal,
  type SaleDocument,
} from '@floodgate/contracts';
import { Turns } from '../admission/token-clients/turns.js';
import type { DirectCall } from '../openapi/operation.decorator.js';
import { HeldAttempts } from './held-attempts.js';
import { SeckillClient } from './seckill.client.js';

type Call = DirectCall<'createReservation'>;

/** Sends an attempt to seckill. In a sale with a queue, the attempt is held while better ranks may still take its units. */
@Injectable()
export class AttemptSender {
  readonly held = new HeldAttempts();

  constructor(
    private readonly seckill: SeckillClient,
    private readonly turns: Turns,
  ) {}

  /** Attempts that are not sent yet. Held ones do not count, because they wait for buyers, not for the platform. */
  get waitingCount(): number {
    return this.seckill.waitingCount;
  }

  /** @returns seckill's result, or the refusal if others in the queue come first */
  async send(document: SaleDocument, { request, body }: Call, attempt: BuyerAttempt): Promise<AttemptResult | Refusal> {
    const { saleId } = document;
    const lane = laneOf(document, attempt.accountId);
    if (attempt.gate !== 'clear') return this.seckill.reserve(saleId, lane, attempt, { waitedMs: request.waitedMs });
    const number = this.turns.numberIn(document, body.entryToken);
    const holder = `${saleId} ${personKeyInSale(document, attempt.accountId)}`;
    const { result, heldMs } = await this.held.untilDecided(holder, (isFirst) =>
      request.socket.writable === false
        ? null
        : this.seckill.reserve(saleId, lane, attempt, {
            waitedMs: isFirst ? request.waitedMs : 0,
            hasLineNumber: number !== null,
          }),
    );
    request.heldMs = heldMs;
    if (result.word === 'needs-number') return refuse('ENTRY_TOKEN_INVALID', 'number-needed');
    return result.word === 'waits' ? this.turns.refusalBehind(saleId, number) : result;
  }
}
