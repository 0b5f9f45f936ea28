import { randomBytes } from 'node:crypto';
import { orderNumber } from '@floodgate/contracts';
import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { withoutMetrics } from '../warm-up/warm-up.js';
import { OtlpTracer } from './otlp-tracer.js';
import type { Span, SpanAttributes, SpanStart } from './span.js';
import { served, traced, tracedForOrders, traceWith } from './trace.js';
import { workHeaders } from './work.js';

const orderId = (letter: string): string => `Sale.${letter.repeat(22)}`;
const [first, second, unsampled] = [orderId('a'), orderId('b'), orderId('u')];
const internal = { kind: 'internal' } as const;
const nothing = async (): Promise<void> => undefined;

/** The spans in the order of their ends. A path has the names from the root down. */
let ended: { path: string; attributes: SpanAttributes; failed: boolean }[];
const summary = () => ended.map(({ path, attributes }) => [path, attributes['floodgate.order_id']]);

function span(path: string, start: SpanStart): Span {
  const record = { path, attributes: { ...start.attributes }, failed: false };
  return {
    traceId: 'trace',
    traceparent: path,
    set: (attributes) => void Object.assign(record.attributes, attributes),
    link: () => undefined,
    fail: () => void (record.failed = true),
    end: () => void ended.push(record),
  };
}

beforeEach(() => {
  ended = [];
  traceWith({
    begin: span,
    root: span,
    samples: (id) => id !== unsampled,
    next: (name, start, parent) => span(`${(parent as Span).traceparent} > ${name}`, start),
  });
});
afterEach(() => void traceWith(undefined));

it('a sampled order starts a trace, which has its ID and number and continues in its messages', async () => {
  const headers = await tracedForOrders(
    () => [first],
    'place',
    async () => workHeaders(),
  );
  expect(headers).toEqual({ traceparent: 'place' });
  const attributes = { 'floodgate.order_id': first, 'floodgate.order_number': orderNumber(first) };
  expect(ended).toEqual([{ path: 'place', attributes, failed: false }]);
});

it('an order that is not sampled has spans only within a traced request', async () => {
  const pay = () => tracedForOrders(() => [unsampled], 'pay', nothing);
  await pay();
  expect(ended).toEqual([]);
  await served('r', 'request', () => internal, pay);
  expect(summary()).toEqual([
    ['request > pay', unsampled],
    ['request', undefined],
  ]);
});

it('each sampled order of a batch has its own span, which fails with the batch', async () => {
  const failing = () => traced('insert', internal, () => Promise.reject(new Error('deadlock')));
  await expect(tracedForOrders(() => [unsampled, first, second], 'place', failing)).rejects.toThrow('deadlock');
  expect(summary()).toEqual([
    ['place batch > insert', undefined],
    ['place batch > place', first],
    ['place batch > place', second],
    ['place batch', undefined],
  ]);
  expect(ended.filter(({ failed }) => !failed)).toEqual([]);
});

it('nothing but an order ID gets into a span', async () => {
  await served(
    'r',
    'request',
    () => internal,
    () => tracedForOrders(() => ['ada@shop.example'], 'email', nothing),
  );
  expect(ended.map(({ attributes }) => attributes)).toEqual([{}, {}]);
});

it('a warm-up records nothing', async () => {
  await withoutMetrics(() => tracedForOrders(() => [first], 'place', nothing));
  await tracedForOrders(() => [second], 'place', nothing);
  expect(summary()).toEqual([['place', second]]);
});

it('without tracing, the IDs are not even listed', async () => {
  traceWith(undefined);
  const ids = jest.fn(() => [first]);
  expect(await tracedForOrders(ids, 'place', async () => 'placed')).toBe('placed');
  expect(ids).not.toHaveBeenCalled();
});

it('all services sample the same orders, in the configured share', async () => {
  const ids = Array.from({ length: 10_000 }, () => `Sale.${randomBytes(16).toString('base64url')}`);
  const sampledBy = async (service: string, share: number): Promise<string[]> => {
    const tracer = new OtlpTracer({ service, share, endpoint: 'http://127.0.0.1:1' }, () => undefined);
    await tracer.stop();
    return ids.filter((id) => tracer.samples(id));
  };
  const tenth = await sampledBy('order', 0.1);
  expect(await sampledBy('notification', 0.1)).toEqual(tenth);
  // Ten standard deviations.
  expect(Math.abs(tenth.length - 1_000)).toBeLessThan(300);
  expect([await sampledBy('order', 0), await sampledBy('order', 1)]).toEqual([[], ids]);
});
