import { createHash, timingSafeEqual } from 'node:crypto';
import { accept, skuSchema, type Outcome, type Refusal, type View } from '@floodgate/contracts';
import { signatureAgeMaxSeconds } from '@floodgate/payment-providers';
import type { OutboundClient } from '@floodgate/platform';
import { z } from 'zod';
import {
  noSuchCall,
  orderIdSchema,
  orderIdsSchema,
  quantitySchema,
  readBody,
  type AliasedCode,
  type Callback,
  type Dialect,
  type PartnerCall,
  type PartnerRequest,
  type Settlement,
  type Tokens,
} from './dialect.js';
import { DouyinClient } from './douyin.client.js';
import { settleAtDouyin } from './douyin-settlement.js';

type Order = View.PartnerOrderView;

const order = { order_id: orderIdSchema, count: quantitySchema, open_id: z.string().nullish() };
const voucherId = z.string().regex(/^[!-~]{1,64}$/);
const vouchers = z
  .array(
    z.object({
      certificate_id: voucherId.nullable().catch(null),
      code: z.string().nullish(),
      audit_result: z.int().nullish(),
    }),
  )
  .min(1);
const bodies = {
  preOrder: z.object({ ...order, third_sku_id: skuSchema }),
  issue: z.object({
    ...order,
    sku: z.object({ third_sku_id: skuSchema }),
    amount: z.object({ pay_amount: z.int().min(0).nullish() }).nullish(),
  }),
  refund: z.object({ order_id: orderIdSchema, certificates: vouchers }),
  refundWebhook: z.object({ order_id: orderIdSchema, notice_list: vouchers }),
  query: z.object({ order_ids: orderIdsSchema }),
};

/**
 * Douyin repeats an issue for ten minutes, and may keep its time and signature. Nonces must be kept longer than this and a clock that is
 * ahead, or a recorded request could be sent to another call.
 */
export const retryAgeMaxSeconds = 900;

const otherError = 20;
/** Douyin's codes for a refused pre-order. */
const preOrderErrors = {
  ITEM_NOT_FOUND: 1,
  SALE_PAUSED: 2,
  SALE_NOT_OPEN: 3,
  SALE_ENDED: 4,
  SOLD_OUT: 5,
  LIMIT_REACHED: 6,
  EXPIRED: otherError,
  UNAVAILABLE: otherError,
} as const satisfies Record<View.PartnerReason, number>;
/** `result` of an issue, and `result` and `audit_result` of a refund. */
const results = { waiting: 0, yes: 1, no: 2 } as const;

/**
 * Third-party codes (三方码) of Douyin Life Service. Written from its public documentation, and never tried against Douyin:
 * docs/build/partners.md lists the assumptions.
 */
export class DouyinDialect implements Dialect {
  readonly givesCredentials = true;
  readonly retriesWithSameSignature = true;
  readonly wantsChanges = false;
  /** Douyin refunds the buyer after ten minutes without a result. */
  readonly callbackMaxSeconds = 900;

  /** `x-life-sign`: SHA-256 of the secret, the sorted query without `sign`, and the body. */
  nonceOf({ url, headers, body }: PartnerRequest, secrets: readonly string[], nowMs: number): string | null {
    const sign = headers['x-life-sign']?.toLowerCase() ?? '';
    const query = new URLSearchParams(/\?(.*)$/s.exec(url)?.[1]);
    const time = query.get('timestamp') ?? '';
    // One page of the documentation says milliseconds, another one seconds.
    const timeMs = Number(time) * (time.length <= 10 ? 1_000 : 1);
    const ageSeconds = (nowMs - timeMs) / 1_000;
    const isInTime = ageSeconds >= -signatureAgeMaxSeconds && ageSeconds <= retryAgeMaxSeconds;
    if (!/^[0-9a-f]{64}$/.test(sign) || !isInTime) return null;
    query.delete('sign');
    query.sort();
    const pairs = [...query].map(([key, value]) => `&${key}=${value}`).join('');
    const digestOf = (secret: string) => createHash('sha256').update(`${secret}${pairs}&http_body=`).update(body);
    return secrets.some((one) => timingSafeEqual(digestOf(one).digest(), Buffer.from(sign, 'hex'))) ? sign : null;
  }

  read(request: PartnerRequest): PartnerCall | Refusal {
    switch (request.call) {
      case 'pre-order':
        return readBody(request, bodies.preOrder, (body) => ({
          kind: 'pre-order',
          ...wanted(body, body.third_sku_id),
          paid: null,
        }));
      case 'issue':
        return readBody(request, bodies.issue, ({ amount, sku, ...body }) => ({
          kind: 'issue',
          ...wanted(body, sku.third_sku_id),
          paid: typeof amount?.pay_amount === 'number' ? { amount: amount.pay_amount, currency: 'CNY' } : null,
        }));
      // Douyin sends no webhook about a refund that we have allowed.
      case 'refund':
        return readBody(request, bodies.refund, (body) => refundOf(body.order_id, body.certificates, true));
      case 'refund-notice':
        return readBody(request, bodies.refundWebhook, ({ order_id: orderId, notice_list: webhooks }) => {
          const made = webhooks.filter(({ audit_result: result }) => result !== results.no);
          return made.length > 0 ? refundOf(orderId, made, false) : { kind: 'query', orderIds: [orderId] };
        });
      case 'query':
        return readBody(request, bodies.query, (body) => ({ kind: 'query', orderIds: body.order_ids }));
      default:
        return noSuchCall();
    }
  }

  /** Always status 200. Douyin repeats a call whose `error_code` is not 0, except a pre-order. */
  write({ call }: PartnerRequest, orders: Outcome<Order[]>): Outcome<object> {
    return accept({ data: { error_code: 0, description: 'success', ...dataOf(call, orders) } });
  }

  /** `url` is the address of Douyin's API. */
  async callBack(callback: Callback, outbound: OutboundClient, tokens: Tokens): Promise<void> {
    const { order: issued } = callback;
    if (issued.state === 'CANCELLED') return;
    const body = { order_id: issued.id, ...issueResult(issued) };
    await new DouyinClient(callback, outbound, tokens).call('/goodlife/v1/fulfilment/create/callback/', body);
  }

  settle(settlement: Settlement, outbound: OutboundClient, tokens: Tokens): Promise<void> {
    return settleAtDouyin(new DouyinClient(settlement, outbound, tokens), settlement);
  }
}

const wanted = (body: z.infer<z.ZodObject<typeof order>>, skuId: string) => ({
  orderId: body.order_id,
  skuId,
  quantity: body.count,
  buyer: body.open_id || null,
});

/** A voucher has no code if Douyin never got it. If it has no id either, its place in the list names it. */
function refundOf(orderId: string, listed: z.infer<typeof vouchers>, isRequested: boolean): PartnerCall {
  const codes = listed.flatMap(({ code }) => code || []);
  const aliases = listed.flatMap(({ code, certificate_id: id }, at) => (code ? [] : (id ?? `#${at}`)));
  return { kind: 'refund', orderId, codes, aliases: [...new Set(aliases)], isAsked: isRequested, isMade: true };
}

/** Douyin ignores a refusal without the codes that it lacks (补码), and refunds the buyer after 24 hours. */
function refusedRefund({ detail, extra }: Refusal): object {
  const missing = (extra?.['aliases'] ?? []) as AliasedCode[];
  const certificate = missing.map(({ alias, code }) => ({ certificate_id: alias, code }));
  const codes = missing.map(({ code }) => code);
  return { result: results.no, reason: detail, ...(missing.length > 0 && { certificate, codes }) };
}

function dataOf(call: string, orders: Outcome<Order[]>): object {
  if (!orders.ok) {
    if (call === 'refund' && orders.code === 'INVALID_TRANSITION') return refusedRefund(orders);
    return { error_code: otherError, description: orders.detail };
  }
  const one = orders.value[0]!;
  switch (call) {
    case 'pre-order':
      return ['PRE_ORDERED', 'ISSUING', 'ISSUED'].includes(one.state)
        ? { ext_order_id: one.id }
        : { error_code: preOrderErrors[one.reason ?? 'UNAVAILABLE'], description: one.reason ?? one.state };
    case 'issue':
      return issueResult(one);
    case 'refund':
      return { result: results.yes };
    case 'query':
      return { result: Object.fromEntries(orders.value.map((each) => [each.id, detailOf(each)])) };
    default:
      return {};
  }
}

function issueResult({ id, state, reason, vouchers: issued }: Order): object {
  if (state === 'ISSUING') return { result: results.waiting };
  return state === 'ISSUED'
    ? { result: results.yes, third_order_id: id, codes: issued.flatMap(({ code }) => code ?? []) }
    : { result: results.no, fail_reason: reason ?? state };
}

const detailOf = ({ id, quantity, vouchers: issued }: Order): object => ({
  order_id: id,
  out_order_id: id,
  total_quantity: quantity,
  used_quantity: issued.filter(({ state }) => state === 'REDEEMED').length,
  refund_quantity: issued.filter(({ state }) => state === 'REFUNDED').length,
});
