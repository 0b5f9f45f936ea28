import { expect, it } from '@jest/globals';
import type { Call } from '../command/command.js';
import { Failure } from '../failure.js';
import { withActs } from './order-acts.js';

const time = (minute: number): string => `2030-01-02T10:0${minute}:00.000Z`;
const event = (orderId: string, minute: number, text: string) => ({ at: time(minute), saleId: 'S', orderId, text });

it("puts staff's acts among the events of their order, and says when it can't read them", async () => {
  const items = [
    { at: time(5), kind: 'deadline-extended', payBy: time(9) },
    { at: time(7), kind: 'codes-replaced', codes: 2 },
  ];
  const call = (_: string, { path }: { path: { id: string } }) =>
    path.id === 'S.new' ? Promise.resolve({ items }) : Promise.reject(new Failure('refused', 'no answer'));
  const events = [event('S.new', 4, 'reserved'), event('S.new', 6, 'paid'), event('S.old', 1, 'reserved')];
  const told = await withActs({ call } as unknown as Call['gateway'], events);
  expect(told.map(({ orderId, text }) => `${orderId} ${text}`)).toEqual([
    'S.new reserved',
    `S.new the deadline was extended; to be paid by ${time(9)}`,
    'S.new paid',
    'S.new voucher codes were replaced: 2',
    'S.old reserved',
    'S.old staff actions may be missing: no answer',
  ]);
});
