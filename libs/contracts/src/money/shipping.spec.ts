import { expect, it } from '@jest/globals';
import { awaitsFirstDelivery } from './shipping.js';

it('an order no longer awaits its first delivery when its buyer has a code', () => {
  const goods = { kind: 'goods', owed: 1, out: 0 };
  const voucher = { kind: 'voucher', owed: 1, out: 0 };
  expect(awaitsFirstDelivery([goods, { ...voucher, issued: 0 }])).toBe(true);
  expect(awaitsFirstDelivery([goods, { ...voucher, issued: 1 }])).toBe(false);
});
