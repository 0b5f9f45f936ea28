import { lastBillDay } from '@floodgate/payment-providers';
import { expect, it } from '@jest/globals';
import { daysToCompare } from './settlement-days.js';

it("compares a day only when WeChat Pay's bill of it is due", () => {
  for (let quarter = 0; quarter < 96; quarter++) {
    const nowMs = Date.UTC(2026, 11, 24, 0, quarter * 15);
    expect(Date.parse(daysToCompare(nowMs)[0]!)).toBeLessThanOrEqual(Date.parse(lastBillDay(nowMs)));
  }
  expect(lastBillDay(Date.parse('2026-12-24T09:59:00+08:00'))).toBe('2026-12-22');
  expect(daysToCompare(Date.parse('2026-12-24T11:00:00+08:00'))).toEqual(['2026-12-23', '2026-12-22', '2026-12-21']);
});
