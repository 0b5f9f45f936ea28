import { expect, it } from '@jest/globals';
import { chineseTime } from './chinese-time.js';

it.each([
  [{ timeZone: 'Asia/Shanghai', weekday: 'long', month: 'long' }, '11月29日 周日 01:05（北京时间）'],
  [{ timeZone: 'Europe/Berlin', month: 'short' }, '11月28日 18:05（GMT+1）'],
] as const)('with %j, the zone follows the time', (options, expected) => {
  const time = { day: 'numeric', hour: '2-digit', minute: '2-digit', hourCycle: 'h23', timeZoneName: 'short' } as const;
  const format = new Intl.DateTimeFormat('zh-CN', { ...time, ...options });
  expect(chineseTime(format, Date.UTC(2026, 10, 28, 17, 5))).toBe(expected);
});
