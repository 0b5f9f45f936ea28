import { timingSafeEqual } from 'node:crypto';
import {
  Body,
  ConflictException,
  Controller,
  Get,
  Header,
  Headers,
  HttpCode,
  NotFoundException,
  Param,
  Post,
  Res,
  UseFilters,
} from '@nestjs/common';
import { z } from 'zod';
import type { Payment } from '../database/payment.store.js';
import { PaymentActions } from '../settlement/payment-actions.js';
import { checkoutPage } from './checkout-page.js';
import { ProblemPageFilter, wantsPage } from './problem-page.filter.js';

const checkoutSchema = z.strictObject({
  outcome: z.enum(['capture', 'decline']),
  /** Milliseconds until the decision takes effect. */
  delayMs: z.int().min(0).default(0),
  /** Number of extra webhooks. */
  repeat: z.int().min(0).default(0),
});

/** The pages on which buyers pay. Each payment has its own page, and the address contains a secret. */
@Controller('checkout')
@UseFilters(ProblemPageFilter)
export class CheckoutController {
  constructor(private readonly actions: PaymentActions) {}

  @Get(':checkout')
  @Header('content-type', 'text/html; charset=utf-8')
  @Header('content-security-policy', "default-src 'none'; style-src 'unsafe-inline'; form-action 'self'")
  @Header('referrer-policy', 'no-referrer')
  async page(@Param('checkout') checkout: string): Promise<string> {
    return checkoutPage(await this.find(checkout));
  }

  /**
   * Stores the buyer's decision. Answers 409 if the buyer wants to pay but it is too late, otherwise 202. Only the first decision has an
   * effect.
   */
  @Post(':checkout')
  @HttpCode(202)
  async decide(
    @Param('checkout') checkout: string,
    @Body({ schema: checkoutSchema }) input: z.infer<typeof checkoutSchema>,
    @Headers('accept') accept: string | undefined,
    @Res({ passthrough: true }) reply: { status(code: number): unknown; header(name: string, value: string): unknown },
  ): Promise<unknown> {
    const { paymentId, state: before } = await this.find(checkout);
    const payment = await this.actions.decide(paymentId, input.outcome, input.delayMs, input.repeat);
    if (!payment) throw new NotFoundException('no such payment');
    // If this request itself caused the state `declined`, that is its result. If the payment was declined before, the request is too late.
    const over = ['closed', 'expired'].includes(payment.state) || (payment.state === 'declined' && before !== 'open');
    const isTooLate = input.outcome === 'capture' && over;
    if (!wantsPage(accept)) {
      if (!isTooLate) return { paymentId, state: payment.state };
      throw new ConflictException({ message: 'this payment can no longer be paid', state: payment.state });
    }
    if (isTooLate) reply.status(409);
    reply.header('content-type', 'text/html; charset=utf-8');
    return checkoutPage(payment, isTooLate);
  }

  /** `checkout` is `<payment id>.<secret>`. Payment ids may contain dots, but secrets do not. */
  private async find(checkout: string): Promise<Payment> {
    const at = checkout.lastIndexOf('.');
    const payment = at > 0 ? await this.actions.find(checkout.slice(0, at)) : null;
    const secret = checkout.slice(at + 1);
    if (!payment || !sameSecret(secret, payment.secret)) throw new NotFoundException('no such payment');
    return payment;
  }
}

function sameSecret(given: string, expected: string): boolean {
  const a = Buffer.from(given);
  const b = Buffer.from(expected);
  return a.length === b.length && timingSafeEqual(a, b);
}
