import { describe, expect, it } from '@jest/globals';
import { deriveRid } from '../ids.js';
import { idEndIn, orderNumber } from './order-number.js';

const ids = Array.from({ length: 500 }, (_, key) => deriveRid('S1', 'ab'.repeat(32), 'ann', String(key)));

describe("an order's number", () => {
  it('never changes, because buyers have it in their mails', () => {
    expect(orderNumber('S1.Kq7w2M8dTn0ZbQx4LrYvAg')).toBe('180-477-705');
  });

  it('has nine digits, and leads back to the end of the id', () => {
    for (const id of ids) {
      expect(orderNumber(id)).toMatch(/^[1-4]\d\d-\d{3}-\d{3}$/);
      expect(idEndIn(orderNumber(id))).toBe(id.slice(-6).toLowerCase());
    }
    expect(new Set(ids.map(orderNumber)).size).toBe(ids.length);
  });

  it.each(['204881537', '204 881 537', 'Order #204-881-537', '订单号：２０４－８８１－５３７', '\u200e204–881–537 '])(
    'can be quoted as %j',
    (text) => expect(orderNumber(idEndIn(text) ?? '')).toBe('204-881-537'),
  );

  it.each(['', '20488153', '004-881-537', '9-999-999-999', '204-881-53x'])('is not %j', (text) =>
    expect(idEndIn(text)).toBeNull(),
  );
});
