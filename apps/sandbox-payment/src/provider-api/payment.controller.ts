import { randomBytes } from 'node:crypto';
import {
  Body,
  ConflictException,
  Controller,
  Get,
  HttpCode,
  HttpStatus,
  NotFoundException,
  Param,
  Post,
  Query,
  Res,
  UseGuards,
} from '@nestjs/common';
import { idSchema, type Page } from '@floodgate/contracts';
import { z } from 'zod';
import { isFake, PaymentStore, type Payment } from '../database/payment.store.js';
import { CheckoutUrls } from '../checkout/checkout-urls.js';
import { PaymentActions } from '../settlement/payment-actions.js';
import { ApiKeyGuard } from './api-key.guard.js';
import { statementCursor, decodeCursor, encodeCursor } from './statement-cursor.js';

const pageSize = 500;
const webUrl = z.url({ protocol: /^https?$/ });
/** The page for buyers has a link to this address. So schemes are refused whose content a browser runs as part of the page. */
const returnUrl = z.url({ protocol: /^(?!(?:javascript|vbscript|data|blob|file)$)/i });
const newPaymentSchema = z.strictObject({
  paymentId: idSchema,
  orderId: idSchema,
  amount: z.strictObject({ amount: z.int().min(0), currency: z.string().regex(/^[A-Z]{3}$/) }),
  callbackUrl: webUrl,
  returnUrl: returnUrl.nullish(),
  expiresAt: z.iso.datetime(),
});
const refundSchema = z.strictObject({ refundId: idSchema, amount: z.int().min(1).optional() });
const statementQuerySchema = z.strictObject({
  orderPrefix: z.string().max(64).default(''),
  cursor: statementCursor.optional(),
  /**
   * If one of these is set, the response has only the payments that were captured or refunded from `movedFrom` until
   * before `movedUntil`, for all orders, sorted by payment id.
   */
  movedFrom: z.iso.datetime().optional(),
  movedUntil: z.iso.datetime().optional(),
  /** Also lists the trades of the fake Alipay and WeChat Pay, which otherwise are only in their books. */
  wallets: z.stringbool().default(false),
});

/** A payment as the API returns it. */
interface PaymentRecord extends Pick<Payment, 'paymentId' | 'orderId' | 'state' | 'amount' | 'refundId' | 'returned'> {
  redirectUrl: string;
  expiresAt: string;
  settledAt: string | null;
  refundedAt: string | null;
  /** Whether the buyer has decided, and the decision has no effect yet. */
  isConfirming: boolean;
}

const time = (ms: number | null): string | null => (ms === null ? null : new Date(ms).toISOString());

/** The API for the shop. The shop chooses the ids of payments and refunds, so it may send every request again without a second effect. */
@Controller('v1')
@UseGuards(ApiKeyGuard)
export class PaymentController {
  constructor(
    private readonly actions: PaymentActions,
    private readonly payments: PaymentStore,
    private readonly urls: CheckoutUrls,
  ) {}

  /**
   * Opens a payment. Answers 201 for a new payment, 200 if the id is known with the same order and amount, and 409 if it is known with
   * others. 422 means that the provider refuses the payment for good.
   */
  @Post('payments')
  async open(
    @Body({ schema: newPaymentSchema }) input: z.infer<typeof newPaymentSchema>,
    @Res({ passthrough: true }) reply: { status(code: number): unknown },
  ): Promise<PaymentRecord> {
    const secret = randomBytes(24).toString('base64url');
    const { expiresAt, returnUrl, ...rest } = input;
    const payment = await this.actions.open({
      ...rest,
      returnUrl: returnUrl ?? null,
      secret,
      createdAtMs: Date.now(),
      expiresAtMs: Date.parse(expiresAt),
    });
    const same =
      payment.orderId === input.orderId &&
      payment.amount.amount === input.amount.amount &&
      payment.amount.currency === input.amount.currency;
    if (!same) throw new ConflictException('this payment id is known with another order or amount');
    reply.status(payment.secret === secret ? HttpStatus.CREATED : HttpStatus.OK);
    return this.record(payment);
  }

  @Get('payments/:id')
  async read(@Param('id') id: string): Promise<PaymentRecord> {
    return this.record(known(await this.actions.find(id)));
  }

  /** Closes a payment. Answers 200 with its state: `closed`, or the final state that it already had, for example `captured`. */
  @Post('payments/:id/close')
  @HttpCode(200)
  async close(@Param('id') id: string): Promise<PaymentRecord> {
    return this.record(known(await this.actions.close(id)));
  }

  /**
   * Refunds `amount` of a captured payment, or what is left if that is less or no amount is given. A repeated refund id returns no more
   * money. Answers 409 if nothing was captured, or nothing is left.
   */
  @Post('payments/:id/refund')
  @HttpCode(200)
  async refund(
    @Param('id') id: string,
    @Body({ schema: refundSchema }) { refundId, amount }: z.infer<typeof refundSchema>,
  ): Promise<PaymentRecord> {
    const payment = known(await this.actions.refund(id, refundId, amount ?? null));
    if (!this.payments.hasRefund(payment, refundId))
      throw new ConflictException({ message: 'there is nothing (more) to give back', state: payment.state });
    return this.record(payment);
  }

  /** Lists all payments, sorted by order id, so that the shop can compare them with its own records. */
  @Get('book')
  statement(@Query({ schema: statementQuerySchema }) query: z.infer<typeof statementQuerySchema>): Page<PaymentRecord> {
    const { orderPrefix, cursor, movedFrom, movedUntil } = query;
    const period = {
      fromMs: movedFrom === undefined ? 0 : Date.parse(movedFrom),
      untilMs: movedUntil === undefined ? Number.MAX_SAFE_INTEGER : Date.parse(movedUntil),
    };
    const after = decodeCursor(cursor);
    const page =
      movedFrom === undefined && movedUntil === undefined
        ? this.payments.page(orderPrefix, after, pageSize)
        : this.payments.moved(period, after.paymentId, pageSize);
    const last = page.length === pageSize ? page.at(-1) : undefined;
    const listed = page.filter((payment) => query.wallets || !isFake(payment));
    return { items: listed.map((payment) => this.record(payment)), nextCursor: last ? encodeCursor(last) : null };
  }

  private record(payment: Payment): PaymentRecord {
    const { paymentId, orderId, state, amount, refundId, outcome, returned } = payment;
    return {
      paymentId,
      orderId,
      state,
      amount,
      redirectUrl: this.urls.of(payment),
      expiresAt: new Date(payment.expiresAtMs).toISOString(),
      settledAt: time(payment.settledAtMs),
      refundId,
      refundedAt: time(payment.refundedAtMs),
      returned,
      isConfirming: state === 'open' && outcome !== null,
    };
  }
}

function known(payment: Payment | null): Payment {
  if (!payment) throw new NotFoundException('no such payment');
  return payment;
}
