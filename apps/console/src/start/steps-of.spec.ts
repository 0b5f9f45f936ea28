import { expect, it } from '@jest/globals';
import { stepsOf } from './steps-of.js';

const nothing = { hasShop: false, sales: [], hasPreviewed: false, hasShared: false };
const done = (progress: Partial<Parameters<typeof stepsOf>[0]>): string[] =>
  stepsOf({ ...nothing, ...progress }).flatMap(({ name, isDone }) => (isDone ? name : []));

it('ticks only what has happened', () => {
  expect(done({ hasShop: true, hasPreviewed: true, hasShared: true })).toEqual(['shop']);
  expect(done({ sales: [{ id: 'a', state: 'DRAFT' }], hasShared: true })).toEqual(['sale']);
  expect(done({ sales: [{ id: 'a', state: 'ARMED' }] })).toEqual(['sale']);
  expect(done({ sales: [{ id: 'a', state: 'DRAFT' }], hasPreviewed: true })).toEqual(['sale', 'preview']);
  expect(done({ sales: [{ id: 'a', state: 'ARMED' }], hasShared: true })).toEqual(['sale', 'share']);
});

it('leads to the sale that has come furthest', () => {
  const sales = [
    { id: 'a', state: 'DRAFT' },
    { id: 'b', state: 'SUBMITTED' },
    { id: 'c', state: 'WITHDRAWN' },
  ] as const;
  expect(stepsOf({ ...nothing, sales }).at(-1)).toEqual({ name: 'wait', isDone: false, link: '#/sales/b' });
});
