import { beforeEach, describe, expect, it } from '@jest/globals';
import type { OrderEvent } from '@floodgate/contracts';
import type { SaleCache } from '../sale-cache/sale-cache.js';
import { SaleCourses } from './sale-courses.js';

let lane: { reserved: number; epoch: number };
let courses: SaleCourses;
let nowMs: number;

beforeEach(() => {
  lane = { reserved: 1_000, epoch: 1 };
  const saleCache = { all: () => [['S', { lanes: new Map([[0, lane]]) }]], sale: () => ({}) };
  courses = new SaleCourses(saleCache as unknown as SaleCache);
  nowMs = 0;
});

const hear = (state: OrderEvent['state'], count = 1): void =>
  courses.hear({ saleId: 'S', orders: Array.from({ length: count }, () => ({ state }) as OrderEvent) });
const pass = (ms: number): void => courses.sample((nowMs += ms));

describe('the course of a sale', () => {
  it('has the reservations, orders, payments and releases of each second', () => {
    pass(500);
    for (const [reserved, ordered, paid] of [
      [300, 250, 0],
      [200, 250, 40],
      [0, 0, 60],
    ] as const) {
      lane.reserved += reserved;
      hear('ORDERED', ordered);
      pass(500);
      hear('PAID', paid);
      hear('FULFILLED', paid);
      pass(500);
    }
    hear('RELEASED', 3);
    pass(500);
    pass(500);
    const second = (reservations: number, orders: number, payments: number, releases: number) => ({
      reservations,
      orders,
      payments,
      releases,
    });
    expect(courses.of('S')).toEqual([
      second(300, 250, 0, 0),
      second(200, 250, 40, 0),
      second(0, 0, 60, 0),
      second(0, 0, 0, 3),
    ]);
    expect(courses.lastSecond('S')).toEqual(second(0, 0, 0, 3));
  });

  it('does not count the numbers that a load into Redis skips', () => {
    pass(500);
    Object.assign(lane, { reserved: 5_000, epoch: 2 });
    pass(500);
    lane.reserved += 7;
    pass(500);
    expect(courses.lastSecond('S')).toMatchObject({ reservations: 7 });
  });

  it('stays right if a busy process takes its samples late', () => {
    pass(500);
    for (const ms of [1_000, 1_000]) {
      lane.reserved += 100;
      pass(ms);
    }
    expect(courses.lastSecond('S')).toMatchObject({ reservations: 100 });
  });

  it('is kept for five minutes, and not at all for a sale in which nothing happens', () => {
    for (let at = 0; at < 20; at++) pass(500);
    expect(courses.of('S')).toEqual([]);
    hear('PAID');
    for (let at = 0; at < 400; at++) pass(500);
    expect(courses.of('S')).toHaveLength(200);
    hear('PAID');
    for (let at = 0; at < 500; at++) pass(500);
    expect(courses.of('S')).toHaveLength(300);
    for (let at = 0; at < 200; at++) pass(500);
    expect(courses.of('S')).toEqual([]);
  });
});
