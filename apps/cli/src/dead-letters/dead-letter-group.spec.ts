import { describe, expect, it } from '@jest/globals';
import type { DeadLetterGroupView, DeadLetterRunView } from '@floodgate/contracts';
import { chooseGroup, progressOf } from './dead-letter-group.js';

const group = (queue: string, error: string) => ({ queue, error }) as DeadLetterGroupView;
const groups = [
  group('order.place-order', 'error: relation "lane_item" is locked'),
  group('order.place-order', 'error: relation "lane_item" is locked by a backup'),
  group('notification.tell-buyer', 'Error: 550 5.1.1 … User unknown'),
];

describe('the group of dead letters that a person names', () => {
  it.each([
    ['a part of its error', 'order.place-order', 'BACKUP', groups[1]],
    ['its complete error, even if another error contains it', 'order.place-order', groups[0]!.error, groups[0]],
    ['its queue, if the queue has no other', 'notification.tell-buyer', '', groups[2]],
  ])('is found by %s', (_, queue, error, found) => {
    expect(chooseGroup(groups, queue, error)).toBe(found);
  });

  it('is not guessed: several possible ones are listed', () => {
    expect(() => chooseGroup(groups, 'order.place-order', '')).toThrow(/--error.* locked \| error: .* by a backup$/);
  });

  it('must exist', () => {
    expect(() => chooseGroup(groups, 'order.place-order', 'deadlock')).toThrow(
      'order.place-order has no waiting dead letters',
    );
  });
});

it.each([
  [{ state: 'running', failed: 0 }, '12 of 40 dead letters in q processed'],
  [{ state: 'stopped', failed: 2 }, '12 of 40 dead letters in q processed; stopped because 2 failed again: why'],
  [
    { state: 'stopped', failed: 0 },
    '12 of 40 dead letters in q processed; stopped because no consumer picked up the next one within 10 s',
  ],
] as const)('the progress of a replay: %j', (changes, text) => {
  const run = { action: 'replay', queue: 'q', letters: 40, done: 12, problem: 'why', ...changes };
  expect(progressOf(run as DeadLetterRunView)).toBe(text);
});
