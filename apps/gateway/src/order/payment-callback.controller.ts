import { Controller } from '@nestjs/common';
import { noticesMax, type Answer as AnswerOf, type Ask } from '@floodgate/contracts';
import { Batcher } from '@floodgate/platform';
import { z } from 'zod';
import { signedParts } from '../http/signed-request.js';
import { Operation, writtenByHandler, type Answer, type Call } from '../openapi/operation.decorator.js';
import { isRefusal, Services } from '../services.js';

/** The answer that a provider expects, in its own words. */
const replySchema = z.object({ status: z.int(), type: z.string(), body: z.string() });

/**
 * In a rush, callbacks that come within 25 ms share a message. One that comes alone does not wait. The number of batches needs no limit,
 * because `in-flight.payments-max` limits the callbacks.
 */
const together = { sizeMax: noticesMax, batchesInFlightMax: Infinity, paceMs: () => 25 } as const;

/**
 * Passes a payment provider's callback on unchanged: its bytes are signed, and only the order service knows the
 * providers.
 */
@Controller()
export class PaymentCallbackController {
  private readonly notices = new Batcher((all: Ask<'payment-notice'>[]) => this.passOn(all), together);

  constructor(private readonly services: Services) {}

  @Operation('receivePaymentCallback', { raw: true })
  async receivePaymentCallback({
    path,
    request,
    reply,
  }: Call<'receivePaymentCallback'>): Promise<Answer | typeof writtenByHandler> {
    const answer = await this.notices.ask({ provider: path.provider, ...signedParts(request) });
    const expected = answer.ok ? replySchema.safeParse(answer.value['reply']).data : undefined;
    if (!expected) return answer;
    reply.code(expected.status).header('content-type', expected.type).send(expected.body);
    return writtenByHandler;
  }

  private async passOn(notices: Ask<'payment-notice'>[]): Promise<AnswerOf<'payment-notice'>[]> {
    if (notices.length === 1) return [await this.services.ask('payment-notice', notices[0]!)];
    const answer = await this.services.ask('payment-notices', { notices });
    return isRefusal(answer) ? notices.map(() => answer) : answer.all;
  }
}
