import { beforeAll, describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { canReserveIn, mineIn, phaseOf, type SaleView } from '../session/sale-view.js';
import { buyerLanguages, loadLanguage } from '../texts/buyer-language.js';
import { allowanceOf } from './allowance.js';
import { buyerState, type BuyerFacts, type BuyerState } from './buyer-state.js';
import { describeState } from './describe-state.js';

const nowMs = Date.parse('2030-01-01T12:00:00Z');
const inMinutes = (count: number) => new Date(nowMs + count * 60_000).toISOString();
const euro = (amount: number) => ({ amount, currency: 'EUR' });
const one = (itemId: string, quantity = 1) => [{ itemId, quantity }];
const higher = { total: euro(900), maxTotal: euro(500) };
const oneOf = fc.constantFrom;
const seldom = <T>(value: fc.Arbitrary<T>) =>
  fc.oneof({ arbitrary: value, weight: 1 }, { arbitrary: fc.constant(null), weight: 3 });

const size = (id: string, remaining: number, more = {}): any => ({
  id,
  title: `Runner (${id})`,
  product: 'Runner',
  options: [{ name: 'Size', value: id }],
  price: euro(900),
  remaining,
  soldOut: remaining === 0,
  ...more,
});
const anySize = (id: string) =>
  fc
    .tuple(oneOf(0, 1, 76), fc.record({ unpaid: oneOf(0, 2), nextUnitsAt: seldom(oneOf(inMinutes(5))) }))
    .map(([remaining, more]) => size(id, remaining, more));
const anySale = fc.record({
  state: oneOf('OPEN', 'OPEN', 'OPEN', 'OPEN', 'PAUSED', 'ENDED', 'WITHDRAWN'),
  mode: seldom(oneOf('lottery')),
  payment: seldom(oneOf('at-pickup')),
  returns: oneOf('line', 'list'),
  opensAt: oneOf(-5, -5, -5, 5).map(inMinutes),
  closesAt: oneOf(inMinutes(60)),
  limits: oneOf({}, { perAccount: 1 }),
  items: fc.tuple(anySize('42'), anySize('43')),
});
const anyPlace = fc.record({
  state: oneOf('draw', 'drawn', 'waiting', 'paused', 'sold-out'),
  number: oneOf(null, 9),
  ahead: oneOf(0, 1, 8),
  unitsLeft: oneOf(76),
  odds: oneOf(null, 'likely', 'unlikely'),
});
const anyReservation = fc
  .tuple(
    oneOf<object[]>(
      ...['QUEUED', 'PAID', 'FULFILLED'].map((state) => ({ state })),
      ...['none', 'declined', 'confirming'].map((payment) => ({ state: 'ORDERED', payment })),
      ...['payment-timeout', 'cancelled-by-buyer'].map((reason) => ({ state: 'RELEASED', reason })),
      { state: 'RELEASED', priceChanged: higher },
    ),
    oneOf(-1, -60),
  )
  .map(([made, age]) => ({ ...made, items: one('43'), updatedAt: inMinutes(age) }));
const anyView = fc
  .tuple(
    anySale,
    seldom(anyPlace),
    seldom(fc.array(anyReservation, { minLength: 1, maxLength: 2 })),
    oneOf(true, true, false),
  )
  .map(([sale, inLine, mine, isLoggedIn]: any[]) => {
    const place = isLoggedIn ? inLine : null;
    const phase = phaseOf(sale, nowMs);
    const canReserve = canReserveIn(phase, sale, !!place);
    return { sale, phase, place, canReserve, isLoggedIn, ...mineIn(sale, (isLoggedIn && mine) || []) } as SaleView;
  });
const anyFacts = fc.record({
  nowMs: oneOf(nowMs),
  choice: fc.option(
    fc.record({
      items: oneOf(one('42'), one('42', 2)),
      isAsked: fc.boolean(),
      maxTotal: seldom(oneOf(euro(500), euro(1_800))),
    }),
    { freq: 2 },
  ),
  refusal: seldom(
    oneOf<object[]>({ code: 'SOLD_OUT', remaining: 0 }, { code: 'NOT_ELIGIBLE' }, { code: 'PRICE_CHANGED', ...higher }),
  ),
  isBarred: seldom(oneOf(true)),
  returnedOrder: seldom(oneOf('204-881-537')),
  beforeLogout: seldom(oneOf('reservation', 'request')),
});

type Case = SaleView & BuyerFacts & { state: BuyerState };
const samples = await fc.sample(fc.noBias(fc.tuple(anyView, anyFacts)), { seed: 1, numRuns: 20_000 });
const cases = samples.map(
  ([view, facts]) => ({ ...view, ...facts, state: buyerState(view, facts as BuyerFacts) }) as Case,
);
const namesWhere = (applies: (one: Case) => unknown) =>
  [...new Set(cases.filter(applies).map(({ state }) => state.name))].sort();
const isShort = ({ sale, choice }: Case) => !!choice && sale!.items[0]!.remaining < choice.items[0]!.quantity;

describe("a buyer's state, in any sale", () => {
  beforeAll(() => loadLanguage('de'));

  it('has a sentence in each language, which never counts the units of other sizes', () => {
    expect(namesWhere(() => true)).toHaveLength(22);
    for (const language of buyerLanguages()) {
      const texts = cases.map(({ state }) => describeState(state, language));
      expect(
        texts.find(({ sentence, details }) => !sentence || /undefined|null|NaN|76/.test(sentence + details)),
      ).toBeUndefined();
    }
  });

  it('leads to the payment, unless a price waits for an answer', () => {
    expect(namesWhere(({ toPay }) => toPay)).toEqual(['price-changed', 'to-pay']);
    expect(namesWhere(({ state }) => state.action === 'pay')).toEqual(['to-pay']);
  });

  it('offers to reserve only if the sale and the selected size allow it', () => {
    const offered = cases.filter(({ state }) => state.action === 'reserve' && state.name !== 'refused');
    expect(offered.length).toBeGreaterThan(20);
    expect(offered.find((made) => made.canReserve !== 'now' || made.isBarred || isShort(made))).toBeUndefined();
  });

  it('promises a reservation only to an account, at the accepted price, and for units that are there', () => {
    const isFalse = (made: Case) =>
      !made.isLoggedIn || made.choice?.maxTotal?.amount === 500 || (made.phase !== 'upcoming' && isShort(made));
    expect(namesWhere(isFalse)).not.toContain('will-reserve');
  });

  it('is about the request, as long as that can succeed and no order is open', () => {
    const hasRequest = ({ choice, isLoggedIn, phase, reservations }: Case) =>
      choice?.isAsked && isLoggedIn && phase !== 'ended' && reservations.length === 0;
    expect(namesWhere(hasRequest)).toEqual(['price-changed', 'size-gone', 'will-reserve']);
  });

  it('has a place in the line beside a reservation only if the buyer has asked for more', () => {
    const hasBoth = ({ state }: Case) => state.place && 'reservation' in state;
    expect(namesWhere((made) => hasBoth(made) && !made.choice?.isAsked)).toEqual([]);
    expect(namesWhere(hasBoth)).toContain('to-pay');
  });

  it('never tells a winner, or a guest who is back from paying, that everything is gone', () => {
    expect(namesWhere(({ isLoggedIn, returnedOrder }) => !isLoggedIn && returnedOrder)).toEqual(['returned']);
    const ofWinners = namesWhere(({ reservations }) => reservations.some(({ state }) => state !== 'RELEASED'));
    expect(ofWinners.filter((name) => ['sold-out', 'lost', 'ended'].includes(name))).toEqual([]);
  });
});

describe('what a buyer may still buy', () => {
  const sale: any = { limits: {}, items: ['42', '43'].map((id) => size(id, 5, { productLimit: 1 })) };
  const pair = (state: string): any => ({ state, items: one('42') });
  const used = [{ scope: 'product', itemId: '42', left: 0 }];
  it.each([
    ['is what the platform says', ['PAID'], { items: [pair('PAID')], limitsLeft: used }, 0],
    ['is free after a refund that only the platform knows', ['PAID'], { items: [pair('PAID')], limitsLeft: [] }, 1],
    ['falls with a newer reservation', ['PAID', 'QUEUED'], { items: [pair('PAID')], limitsLeft: [] }, 0],
    ['rises when a counted reservation ends', ['RELEASED'], { items: [pair('ORDERED')], limitsLeft: used }, 1],
    ['follows the reservations if the list names no limits', ['PAID'], { items: [pair('PAID')] }, 0],
  ])('%s', (_, states, listed: any, left) => {
    expect(allowanceOf({ sale, reservations: states.map(pair), listed }, sale.items[1])).toBe(left);
  });
});
