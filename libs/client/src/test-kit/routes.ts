import { isSame } from '../reserve/attempt.js';
import type { Recipient, Reservation, Schemas } from '../types.js';
import { FakeQueue } from './fake-queue.js';
import { refuseIfClosed, refuseIfNotAllowed, refuseIfTaken } from './refusals.js';
import { event, json, refuse, refuseMissing, type Reply, type ScriptedCode } from './reply.js';
import { inSeconds } from './sample-sale.js';
import type { ScriptedSale } from './scripted-sale.js';

export interface ScriptedRequest {
  method: string;
  path: string;
  /** The idempotency key. */
  key: string | null;
  /** Null without a valid token. */
  account: string | null;
  body: unknown;
}

type SaleRoute = (drop: ScriptedSale, request: ScriptedRequest) => Reply;
type OrderRoute = (order: Reservation, drop: ScriptedSale, request: ScriptedRequest) => Reply;

/** The `.test` domain is reserved, so a request that escapes a mock reaches nobody. */
export const scriptedUrl = 'https://floodgate.test';

const publicRoutes: Record<string, SaleRoute> = {
  'GET time': () => json({ now: inSeconds(0) }),
  'GET sales/{id}/description': ({ sale }) => json(sale),
  'GET sales/{id}/stock': (drop) => json({ id: drop.sale.id, queue: drop.queue?.progress(drop), ...drop.stock }),
  'GET sales/{id}/payment-providers': () => json({ providers: ['sandbox'] }),
};

const buyerRoutes: Record<string, SaleRoute> = {
  'POST sales/{id}/audience': ({ sale }) => json({ saleId: sale.id }),
  'POST sales/{id}/entry-token': () => json({ token: 'scripted-entry-token', expiresAt: inSeconds(120) }),
  'POST sales/{id}/reservations': reserve,
  'GET sales/{id}/reservations': ({ orders }) => json({ items: [...orders].reverse(), nextCursor: null }),
  'PUT sales/{id}/queue-entry': joinQueue,
  'GET sales/{id}/queue-entry': askQueue,
  'DELETE sales/{id}/queue-entry': askQueue,
};

const orderRoutes: Record<string, OrderRoute> = {
  'GET reservations/{id}': (order) => json(order),
  'GET reservations/{id}/events': (order) => event(order),
  'GET orders/{id}/payment': (order, { payments }) =>
    refuseIfOver(order) ?? json({ state: payments.get(order.id) ?? 'none' }),
  'POST orders/{id}/payments': (order, drop, request) => refuseIfOver(order) ?? startPayment(order, drop, request),
  'POST orders/{id}/cancel': cancel,
  'GET orders/{id}/recipient': recipientOf,
  'PUT orders/{id}/recipient': saveRecipient,
};

export function route(drop: ScriptedSale, request: ScriptedRequest): Reply {
  const { method, path, account } = request;
  const [, kind, id, rest = ''] = /\/v1\/([^/?]+)(?:\/([^/?]+))?([^?]*)/.exec(path) ?? [];
  const name = `${method} ${kind}${id ? '/{id}' : ''}${rest}`;
  const [ofSale, ofOrder] = [publicRoutes[name] ?? buyerRoutes[name], orderRoutes[name]];
  if (!ofSale && !ofOrder)
    return refuse('NOT_FOUND', { detail: `The scripted gateway doesn't implement ${method} ${path}.` });
  if (!publicRoutes[name] && account === null) return refuse('UNAUTHENTICATED');
  if (kind === 'sales' && id !== drop.sale.id)
    return refuse('SALE_NOT_FOUND', { detail: `The scripted gateway has only the sale ${drop.sale.id}.` });
  drop.catchUp();
  if (ofSale) return ofSale(drop, request);
  const order = drop.orders.find((one) => one.id === id);
  return order && ofOrder ? ofOrder(order, drop, request) : refuse('NOT_FOUND');
}

function reserve(drop: ScriptedSale, { key, body }: ScriptedRequest): Reply {
  if (!key) return refuseMissing(['/headers/idempotency-key']);
  const wanted = (body ?? {}) as Schemas['ReservationRequest'];
  if (!drop.ordersByKey.has(key)) {
    const refusal = refuseIfClosed(drop) ?? refuseIfNotAllowed(drop, wanted) ?? refuseIfTaken(drop, wanted);
    if (refusal) return refusal;
    drop.reserve(wanted.items);
    drop.ordersByKey.set(key, drop.orders.at(-1)!);
  }
  const { id, items, number, pollAfterMs, updatedAt } = drop.ordersByKey.get(key)!;
  if (!isSame(items, wanted.items)) return refuse('IDEMPOTENCY_KEY_REUSED');
  const accepted: Schemas['ReservationAccepted'] = {
    reservationId: id,
    state: 'QUEUED',
    number,
    statusUrl: `/v1/reservations/${id}`,
    pollAfterMs,
    receipt: 'signed',
    judgedAt: updatedAt,
  };
  return json(accepted, 202);
}

function joinQueue(drop: ScriptedSale, request: ScriptedRequest): Reply {
  if (drop.sale.firstCome) return refuse('METHOD_NOT_ALLOWED', { reason: 'sale-is-first-come' });
  const { state } = drop.stock;
  if ((state === 'ENDED' || state === 'WITHDRAWN') && drop.queue?.entry(drop)?.state !== 'WAITING')
    return refuse('SALE_ENDED');
  const wanted = (request.body ?? {}) as Schemas['QueueEntryRequest'];
  const won = drop.queue?.entry(drop)?.reservationId;
  // Without `after`, the request is about the entry that has won, and asks for no more units.
  const refusal = won && won !== wanted.after ? null : refuseIfNotAllowed(drop, wanted);
  if (refusal) return refusal;
  drop.queue ??= Object.assign(new FakeQueue(), { rank: state === 'ARMED' ? null : 1 });
  return askQueue(drop, request);
}

function askQueue(drop: ScriptedSale, { method, account, body }: ScriptedRequest): Reply {
  const answer = (drop.queue ?? new FakeQueue()).answer(drop, method, account!, body as Schemas['QueueEntryRequest']);
  return 'code' in answer ? refuse(answer.code as ScriptedCode, answer) : json(answer);
}

const refuseIfOver = ({ state }: Reservation): Reply | null =>
  state === 'ORDERED' ? null : refuse('INVALID_TRANSITION', { state });

function startPayment({ id, amount, payBy }: Reservation, drop: ScriptedSale, { body }: ScriptedRequest): Reply {
  const { payment, recipient } = drop.sale;
  if (payment === 'shop') return refuse('INVALID_TRANSITION', { state: 'ORDERED', reason: 'paid-in-shop' });
  if (recipient === 'address' && !drop.recipients.has(id))
    return refuse('INVALID_TRANSITION', { state: 'ORDERED', reason: 'address-needed-to-pay' });
  const { provider = 'sandbox', returnUrl = scriptedUrl } = (body ?? {}) as Schemas['PaymentRequest'];
  drop.payments.set(id, 'open');
  // Only the hash changes, because leaving the page would discard this gateway.
  const redirectUrl = `${(globalThis.location?.href ?? returnUrl).split('#')[0]}#scripted-payment`;
  return json({ paymentId: `P-${id}`, provider, amount, redirectUrl, expiresAt: payBy }, 201);
}

function cancel(order: Reservation, drop: ScriptedSale): Reply {
  if (order.state === 'ORDERED' && drop.payments.get(order.id) !== 'confirming')
    drop.close(order, 'cancelled-by-buyer');
  const { id, state } = order;
  return state === 'RELEASED' ? json({ id, state }, 202) : refuse('INVALID_TRANSITION', { state });
}

function recipientOf({ id, state }: Reservation, { sale, recipients }: ScriptedSale): Reply {
  const asked = sale.recipient ?? 'none';
  const mayChange = asked !== 'none' && state !== 'RELEASED';
  return json({ orderId: id, asked, mayChange, recipient: recipients.get(id) ?? null });
}

function saveRecipient(order: Reservation, drop: ScriptedSale, { body }: ScriptedRequest): Reply {
  const recipient = (body ?? {}) as Recipient;
  const required: (keyof Recipient)[] = drop.sale.recipient === 'address' ? ['name', 'lines', 'country'] : ['name'];
  const missing = required.filter((field) => !recipient[field]?.length);
  if (missing.length > 0) return refuseMissing(missing.map((field) => `/${field}`));
  drop.recipients.set(order.id, recipient);
  return recipientOf(order, drop);
}
