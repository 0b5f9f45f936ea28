import { expect, it } from '@jest/globals';
import { isoOf } from '../parts/local-time.js';
import { copiesMax, membersOf, openingErrors, openingsOf } from './series.js';

const times = { opensAt: isoOf('2030-03-29T18:00'), closesAt: isoOf('2030-03-29T19:00') };
const draft = { id: 'mugs', state: 'DRAFT' as const, ...times, items: [], audience: { accounts: ['ada'] } };
const ended = { ...draft, state: 'ENDED' as const };

it('a series begins in the future, and keeps its time of day', () => {
  expect(openingsOf(ended, 'day', 2, Date.parse('2030-03-30T20:00'))).toEqual(['2030-03-31T18:00', '2030-04-01T18:00']);
});

it("added sessions skip the activity's own", () => {
  const existing = [{ ...times, opensAt: isoOf('2030-03-30T18:00'), state: 'APPROVED' as const }];
  expect(openingsOf(ended, 'day', 1, 0, existing)).toEqual(['2030-03-31T18:00']);
  expect(openingErrors(ended, ['2030-03-30T18:00'], false, 0, existing)).toEqual(['twice']);
});

it('only a draft becomes a session itself', () => {
  expect([draft, ended].map((sale) => membersOf(sale, []).saleIds)).toEqual([['mugs'], []]);
  const large = { ...draft, audience: { accounts: Array.from({ length: 6_000 }, String) } };
  expect([draft, ended, large].map((sale) => copiesMax(sale))).toEqual([99, 100, 2]);
});

it('sessions need a pause only if a buyer gets one of them', () => {
  const openings = ['2030-03-29T19:00', '2030-03-29T20:01', '2030-03-29T18:00', '2020-01-01T10:00', ''];
  const errors = (isOneEach: boolean) => openingErrors(draft, openings, isOneEach, Date.parse('2030-01-01'));
  expect(errors(true)).toEqual(['overlap', null, 'twice', 'past', 'missing']);
  expect(errors(false)[0]).toBeNull();
});
