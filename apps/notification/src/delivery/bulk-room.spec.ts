import { expect, it } from '@jest/globals';
import { bulkRoom } from './bulk-room.js';

const used = { inHour: 30, inDay: 200 };

it.each([
  ['the pace', {}, 10, 6_000],
  ['the pace of one day at most', {}, 7 * 24 * 60, 864_000],
  ['a time that is over', {}, -5, 0],
  ['what is left of the hour', { perHour: 100 }, 10, 70],
  ['several hours', { perHour: 100 }, 150, 220],
  ['what is left of the day', { perDay: 500 }, 60, 300],
  ['a day that is used up', { perDay: 100 }, 60, 0],
])('the room for bulk mails follows from %s', (_what, ceilings, minutes, room) => {
  expect(bulkRoom({ perSecond: 10, perHour: null, perDay: null, ...ceilings }, minutes * 60_000, used)).toBe(room);
});
