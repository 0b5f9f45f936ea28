import { expect, it } from '@jest/globals';
import { drawnNumber } from '@floodgate/contracts';
import { placeText } from '../index.js';
import { draw, key, lineAt } from '../testing/line-sample.js';
import type { SaleLine } from '../types.js';
import { numberOf } from './drawn-number.js';
import { placeOf, placeOfNewcomer, type PlaceState } from './place.js';

it.each<[PlaceState, Partial<SaleLine>, number | null]>([
  ['draw', { state: 'joining', draw: null }, null],
  ['drawn', { state: 'drawn', counter: 0, validFrom: 1 }, 300],
  ['waiting', {}, 300],
  ['paused', { state: 'paused' }, 300],
  ['called', {}, 100],
  ['late', {}, 49],
  ['sold-out', { state: 'sold-out', unitsLeft: 0 }, 300],
  ['over', { state: 'over', unitsLeft: 0 }, 300],
])('a place is %s, and has a text for it in each language', (state, changes, number) => {
  const place = placeOf(lineAt(changes), number);
  expect(place.state).toBe(state);
  expect(placeText(place, 'en')).toMatch(/^[A-Z\d][\x20-\x7e]+[.]$/);
  expect(placeText(place, 'zh-CN')).toMatch(/^[\p{Script=Han}\d, ，。：]+。$/u);
});

it('a place in a line that waits for more units says when they come', () => {
  const line = lineAt({ state: 'sold-out', unitsLeft: 0, unitsUnpaid: 0, nextUnitsAt: '2030-01-01T12:00:00.000Z' });
  const place = placeOf(line, 300);
  expect(placeText(place, 'en')).toMatch(/More at .*:00, when the queue resumes[.] 199 people/);
});

it('a buyer without a number sees the end of the line, with a text in each language, but only if others wait', () => {
  const place = placeOfNewcomer(lineAt())!;
  expect(place).toMatchObject({ state: 'joining', number: null, ahead: 5_900, odds: 'unlikely' });
  expect(placeText(place, 'en')).toMatch(/^Lots of people [\x20-\x7e]+[.]$/);
  expect(placeText(place, 'zh-CN')).toMatch(/^[\p{Script=Han}\d, ，。：]+。$/u);
  for (const state of ['none', 'joining', 'drawn', 'over'] as const)
    expect(placeOfNewcomer(lineAt({ state }))).toBeNull();
});

it.each([
  [239, 'likely'],
  [381, 'possible'],
  [621, 'unlikely'],
] as const)('number %d is told the time and that a unit is %s', (number, odds) => {
  expect(placeOf(lineAt(), number)).toMatchObject({ odds, waitMs: (number - 100) * 100, ahead: number - 101 });
  expect(placeOf(lineAt({ perSecond: null }), number)).toMatchObject({ odds: null, waitMs: null });
});

it('shows buyers the odds of getting a returned unit: only unpaid units can return, and most of them get paid', () => {
  const soldOut = lineAt({ state: 'sold-out', unitsLeft: 0, unitsUnpaid: 40 });
  expect(placeOf(soldOut, 130)).toMatchObject({ odds: 'possible', waitMs: null });
  expect(placeOf(soldOut, 300)).toMatchObject({ odds: 'unlikely', waitMs: null });
});

it("the page computes the platform's number", async () => {
  for (let account = 0; account < 50; account++) {
    const place = { number: null, pseudonym: `p${account}`, drawAt: '' };
    expect(await numberOf(place, lineAt())).toBe(drawnNumber(key, place.pseudonym, draw.joined));
  }
});
