import { orderNumber, saleOfReservation } from '@floodgate/contracts';
import type { Span, SpanAttributes, SpanParent, SpanStart, Tracer } from './span.js';
import { commonRequest, currentWork, wholeOf, workFor } from './work.js';

/** The origin of a request, a message or an item of a batch: its work in this process, or the headers of its message. */
export type Origin =
  | { requestId?: string | undefined; span?: Span | undefined; traceparent?: string | undefined }
  | undefined;

let tracer: Tracer | undefined;

/** Sets the tracer, and returns the previous one. Without a tracer, the functions below only read this variable. */
export function traceWith(next: Tracer | undefined): Tracer | undefined {
  const previous = tracer;
  tracer = next;
  return previous;
}

/** The current step, if it is recorded. */
export const currentSpan = (): Span | undefined => (tracer ? currentWork()?.span : undefined);

/** Serves a client's request, with its id, and as the first step of a trace if the sampler chooses it. */
export function served<T>(requestId: string, name: string, start: () => SpanStart, run: () => Promise<T>): Promise<T> {
  return inSpan(tracer?.begin(name, start()), requestId, run);
}

/** Calls `run` as a step of the current trace, if there is one. */
export function traced<T>(name: string | (() => string), start: SpanStart, run: () => Promise<T>): Promise<T> {
  if (!tracer) return run();
  const work = currentWork();
  const span = work?.span && tracer.next(typeof name === 'string' ? name : name(), start, work.span, []);
  return span ? inSpan(span, work?.requestId, run) : run();
}

/** The attributes by which people search for an order: its ID, and the number that its buyer sees. */
export const orderAttributes = (orderId: string): SpanAttributes => ({
  'floodgate.order_id': orderId,
  'floodgate.order_number': orderNumber(orderId),
});

/**
 * Calls `run` as a step of these orders. Much of an order's life happens outside any request, so this starts a trace if there is none and
 * one of the orders is sampled. In a batch, each sampled order gets a span of its own, which collectors can search for.
 * @param orderIds only called while tracing is on. Anything but a well-formed order ID is ignored
 */
export function tracedForOrders<T>(
  orderIds: () => readonly string[],
  name: string,
  run: () => Promise<T>,
  start: SpanStart = { kind: 'internal' },
): Promise<T> {
  const current = tracer;
  if (!current) return run();
  const work = currentWork();
  const ids = orderIds().filter((id) => saleOfReservation(id) !== null);
  const sampled = ids.filter((id) => current.samples(id));
  if (!work?.span && sampled.length === 0) return run();
  const isBatch = ids.length > 1;
  const stepName = isBatch ? `${name} batch` : name;
  const step = work?.span ? current.next(stepName, start, work.span, []) : current.root(stepName, start);
  if (!step) return run();
  if (isBatch) step.set({ 'floodgate.batch.size': ids.length });
  else if (ids[0]) step.set(orderAttributes(ids[0]));
  const members = (isBatch ? sampled : []).flatMap(
    (id) => current.next(name, { kind: 'internal', attributes: orderAttributes(id) }, step, []) ?? [],
  );
  return inSpan(step, work?.requestId, run, members);
}

/** Continues the request and the trace of another service. */
export function resumed<T>(origin: Origin, name: string, start: SpanStart, run: () => Promise<T>): Promise<T> {
  const parent = parentOf(origin);
  return inSpan(parent === undefined ? undefined : tracer?.next(name, start, parent, []), origin?.requestId, run);
}

/** Calls `run` once for several callers. In the trace it is a step after the first recorded caller, with links to the others. */
export function together<T>(
  origins: readonly Origin[],
  name: string,
  start: () => SpanStart,
  run: () => Promise<T>,
): Promise<T> {
  const requestId = commonRequest(origins);
  if (!tracer) return inSpan(undefined, requestId, run);
  const parents = origins.map(parentOf).filter((parent) => parent !== undefined);
  const [first, ...others] = parents;
  const span = first === undefined ? undefined : tracer.next(name, start(), first, others);
  if (span) for (const other of others) if (typeof other !== 'string') other.link(span);
  return inSpan(span, requestId, run);
}

const parentOf = (origin: Origin): SpanParent | undefined => origin?.span ?? origin?.traceparent;

/** @param members spans that fail and end with `span` */
async function inSpan<T>(
  span: Span | undefined,
  requestId: string | undefined,
  run: () => Promise<T>,
  members: readonly Span[] = [],
): Promise<T> {
  if (!span) return wholeOf(workFor(requestId), run);
  try {
    return await wholeOf(workFor(requestId, span), run);
  } catch (error) {
    for (const one of [...members, span]) one.fail(error);
    throw error;
  } finally {
    for (const one of [...members, span]) one.end();
  }
}
