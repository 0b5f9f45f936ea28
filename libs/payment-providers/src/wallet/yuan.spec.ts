import { describe, expect, it } from '@jest/globals';
import { chinaTime, fenOf, fromChinaTime, yuanOf } from './yuan.js';

describe('amounts in yuan', () => {
  it.each([
    ['0.01', 1],
    ['88.88', 8_888],
    ['88.8', 8_880],
    ['88', 8_800],
    ['100000000.00', 10_000_000_000],
  ])('reads %s', (text, fen) => {
    expect(fenOf(text)).toBe(fen);
    expect(fenOf(yuanOf(fen))).toBe(fen);
  });

  it.each([undefined, '', '-1.00', '1.001', '1,00', 'NaN', '1e3'])('reads no amount in %s', (text) => {
    expect(fenOf(text)).toBeNull();
  });
});

it('writes times as they are in China, and reads them again', () => {
  const ms = Date.parse('2026-12-23T17:05:09Z');
  expect(chinaTime(ms)).toBe('2026-12-24 01:05:09');
  expect(fromChinaTime('2026-12-24 01:05:09')).toBe(ms);
  expect(fromChinaTime('soon')).toBeNaN();
});
