import { describe, expect, it } from '@jest/globals';
import { messages } from '@floodgate/contracts';
import { z } from 'zod';
import { parseBy } from './schema-check.js';

const reservation = {
  rid: 'Sale000001.AAAAAAAAAAAAAAAAAAAAAA',
  accountId: 'ada',
  ipHash: '',
  items: [{ itemId: 'Sale000001-1', quantity: 1 }],
  number: 1,
  reservedAtMs: 1,
};
const order = { saleId: 'Sale000001', lane: 0, epoch: 1, reservations: [reservation] };

describe('a value', () => {
  it('that fits is returned as it is, without a copy', () => {
    expect(parseBy(messages['place-order'], order).data).toBe(order);
  });

  it('with an unknown field loses it, as with the schema itself', () => {
    expect(parseBy(messages['place-order'], { ...order, reservations: [{ ...reservation, relayId: '1-1' }] })).toEqual({
      success: true,
      data: order,
    });
  });

  it.each<[string, object]>([
    ['number', { number: 0 }],
    ['number', { number: 1.5 }],
    ['number', { number: 2 ** 60 }],
    ['accountId', { accountId: 'a\nb' }],
    ['ipHash', { ipHash: 'x'.repeat(65) }],
    ['items', { items: [] }],
    ['quantity', { items: [{ itemId: 'i', quantity: 101 }] }],
  ])('with a wrong %s is refused, and the schema says why: %j', (name, changes) => {
    const { success, error } = parseBy(messages['place-order'], {
      ...order,
      reservations: [{ ...reservation, ...changes }],
    });
    expect([success, error?.issues[0]?.path.join('.')]).toEqual([false, expect.stringContaining(name)]);
  });

  it('is checked by the schema alone if a compiled check would miss a part of it', () => {
    expect(parseBy(z.object({ day: z.iso.date() }), { day: '2026-02-31' }).success).toBe(false);
    expect(parseBy(z.object({ a: z.string().default('b') }), {}).data).toEqual({ a: 'b' });
    expect(parseBy(z.date(), 'yesterday').success).toBe(false);
    expect(parseBy(z.object({ a: z.string().refine((text) => text !== 'b') }), { a: 'b' }).success).toBe(false);
  });
});
