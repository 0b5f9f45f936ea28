import { createHmac, randomUUID } from 'node:crypto';
import { accept, skuSchema, type Outcome, type Refusal, type View } from '@floodgate/contracts';
import { signatureIsGood } from '@floodgate/payment-providers';
import type { OutboundClient } from '@floodgate/platform';
import { z } from 'zod';
import {
  noSuchCall,
  orderIdsSchema,
  quantitySchema,
  readBody,
  type Callback,
  type Dialect,
  type PartnerCall,
  type PartnerRequest,
} from './dialect.js';

// The gateway has checked the details by the OpenAPI document.
const orderBody = z.object({
  skuId: skuSchema,
  quantity: quantitySchema,
  buyer: z.string().nullable().default(null),
  paid: z.object({ amount: z.int(), currency: z.string() }).nullable().default(null),
});
const refundBody = z.object({ codes: z.array(z.string()).nullable().default(null), made: z.boolean().default(false) });
const queryBody = z.object({ ids: orderIdsSchema });

/** Our own interface, for partners that adapt to us. docs/build/partners.md describes it. */
export class FloodgateDialect implements Dialect {
  readonly givesCredentials = false;
  readonly retriesWithSameSignature = false;
  readonly wantsChanges = true;
  readonly callbackMaxSeconds = 3 * 86_400;

  nonceOf({ method, url, headers, body }: PartnerRequest, secrets: readonly string[], nowMs: number): string | null {
    const header = headers['x-signature'];
    const nonce = /(?:^|,)\s*n=([\w-]{16,64})\s*(?:,|$)/.exec(header ?? '')?.[1];
    return nonce && signatureIsGood(secrets, header, signed(nonce, method, url, body), nowMs) ? nonce : null;
  }

  read(request: PartnerRequest): PartnerCall | Refusal {
    const { call: kind, orderId } = request;
    if (kind === 'query') return readBody(request, queryBody, ({ ids }) => ({ kind, orderIds: ids }));
    if (orderId === null) return noSuchCall();
    if (kind === 'pre-order' || kind === 'issue')
      return readBody(request, orderBody, (body) => ({ kind, orderId, ...body }));
    return readBody(request, refundBody, ({ codes, made }) => ({
      kind: 'refund',
      orderId,
      codes,
      aliases: [],
      isAsked: !made,
      isMade: made,
    }));
  }

  write({ call }: PartnerRequest, orders: Outcome<View.PartnerOrderView[]>): Outcome<object> {
    if (!orders.ok) return orders;
    return accept(call === 'query' ? { items: orders.value } : orders.value[0]!);
  }

  async callBack({ url, secrets, order }: Callback, outbound: OutboundClient): Promise<void> {
    const body = Buffer.from(JSON.stringify(order));
    const { pathname, search } = new URL(url);
    const time = Math.floor(Date.now() / 1_000);
    const nonce = randomUUID();
    const text = signed(nonce, 'POST', `${pathname}${search}`, body);
    const signatures = secrets.map((one) => createHmac('sha256', one).update(`${time}.`).update(text).digest('hex'));
    const { status } = await outbound.request(url, {
      method: 'POST',
      headers: {
        'content-type': 'application/json',
        'user-agent': 'Floodgate',
        'x-signature': [`t=${time}`, `n=${nonce}`, ...signatures.map((one) => `v1=${one}`)].join(','),
      },
      body,
      isStatusEnough: true,
    });
    // The body of the response is not quoted, because it could repeat the codes.
    if (status < 200 || status >= 300) throw new Error(`the partner has answered the callback with status ${status}`);
  }
}

/** What is signed after the time. With method and path, a body cannot be sent to another order or call. */
const signed = (nonce: string, method: string, url: string, body: Buffer): Buffer =>
  Buffer.concat([Buffer.from(`${nonce}.${method} ${url}.`), body]);
