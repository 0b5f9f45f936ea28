import { Injectable } from '@nestjs/common';
import { webhooksMax, type Answer as AnswerOf, type RequestOf } from '@floodgate/contracts';
import { Batcher, pauseBetweenBatchesMs, type BatcherOptions } from '@floodgate/platform';
import { z } from 'zod';
import { signedParts, type SignedRequest } from '../http/signed-request.js';
import type { Answer, TextResponse } from '../openapi/operation.decorator.js';
import { isRefusal, Services } from '../services.js';

/** The answer that a provider expects, in its own words. */
const replySchema = z.object({ status: z.int(), type: z.string(), body: z.string() });

/**
 * In a rush, callbacks that come within 25 ms share a message. If the answers are slow, the callbacks would only wait for
 * the order service's next transaction, so those of 100 ms share one. One that comes alone does not wait. The number of
 * batches needs no limit, because `in-flight.payments-max` limits the callbacks.
 */
const together: BatcherOptions = {
  sizeMax: webhooksMax,
  batchesInFlightMax: Infinity,
  paceMs: (tookMs) => pauseBetweenBatchesMs(25, tookMs),
};

/**
 * Passes a payment provider's callback on unchanged: its bytes are signed, and only the order service knows the
 * providers.
 */
@Injectable()
export class PaymentCallbacksService {
  private readonly webhooks = new Batcher((all: RequestOf<'payment-notice'>[]) => this.passOn(all), together);

  constructor(private readonly services: Services) {}

  async receive(provider: string, request: SignedRequest): Promise<Answer | TextResponse> {
    const answer = await this.webhooks.request({ provider, ...signedParts(request) });
    const reply = answer.ok ? answer.value['reply'] : undefined;
    return reply === undefined ? answer : (replySchema.safeParse(reply).data ?? answer);
  }

  private async passOn(webhooks: RequestOf<'payment-notice'>[]): Promise<AnswerOf<'payment-notice'>[]> {
    if (webhooks.length === 1) return [await this.services.request('payment-notice', webhooks[0]!)];
    const answer = await this.services.request('payment-notices', { notices: webhooks });
    return isRefusal(answer) ? webhooks.map(() => answer) : answer.all;
  }
}
