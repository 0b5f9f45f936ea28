import {
  idSchema,
  reservationSchema,
  saleOfReservation,
  type MessageName,
  type Reservation,
} from '@floodgate/contracts';
import { z } from 'zod';

/** The sale and the reservations that a dead letter names. */
export interface Affected {
  /** Null: it names none, or it cannot be read. */
  saleId: string | null;
  reservationIds: string[];
  /** The reservations of a place-order message and their lane; null for other messages and for messages without a valid lane. */
  placing: { saleId: string; lane: number; reservations: Reservation[] } | null;
}

/** The field with the reservations in each kind of message. */
const rowsOf: Partial<Record<string, string>> = {
  'place-order': 'reservations',
  'book-take-back': 'takeBacks',
  'sync-stock': 'rows',
  'order.created': 'orders',
  'order.payment-due': 'orders',
  'order.extended': 'orders',
  'order.paid': 'orders',
  'order.fulfilled': 'orders',
  'order.replaced': 'orders',
  'payment.returned': 'orders',
  'refund.wanted': 'orders',
  'order.part-refunded': 'orders',
  'order.closed': 'orders',
  'order.kept': 'orders',
  'order.address-requested': 'orders',
  'order.shipped': 'orders',
  'order.delivered': 'orders',
} satisfies Partial<Record<MessageName, string>>;
const saleSchema = z.object({ saleId: idSchema });
const laneSchema = z.object({ saleId: idSchema, lane: z.int().min(0) });
const namedSchema = z.object({ rid: idSchema });

/**
 * Finds the reservations in a dead letter. Never throws: the message may be broken, so each reservation is parsed
 * separately.
 */
export function affectedOrders(name: string, body: Buffer): Affected {
  const content = parseJson(body);
  const rows = listIn(content, rowsOf[name]);
  const reservationIds = [...new Set(rows.flatMap((row) => namedSchema.safeParse(row).data?.rid ?? []))];
  const lane = laneSchema.safeParse(content).data;
  const [first] = reservationIds;
  const saleId = saleSchema.safeParse(content).data?.saleId ?? (first ? saleOfReservation(first) : null);
  if (name !== 'place-order' || !lane) return { saleId, reservationIds, placing: null };
  // A reservation of another sale is forged or a bug: it gets no units of this sale.
  const reservations = rows
    .flatMap((row) => reservationSchema.safeParse(row).data ?? [])
    .filter((one) => saleOfReservation(one.rid) === lane.saleId);
  return { saleId, reservationIds, placing: { ...lane, reservations } };
}

/** The body for display: parsed JSON, or text if it is not JSON. */
export function readableBody(body: Buffer): unknown {
  const content = parseJson(body);
  return content === undefined ? body.toString('utf8') : content;
}

function parseJson(body: Buffer): unknown {
  try {
    return JSON.parse(body.toString('utf8'));
  } catch {
    return undefined; // This may be why the message became a dead letter.
  }
}

function listIn(content: unknown, key: string | undefined): unknown[] {
  if (key === undefined || typeof content !== 'object' || content === null) return [];
  const list = (content as Record<string, unknown>)[key];
  return Array.isArray(list) ? list : [];
}
