import { describe, expect, it } from '@jest/globals';
import { readArguments } from './audit-command.js';

describe('audit', () => {
  it.each([
    [['SALE'], { verb: 'verdict', saleId: 'SALE' }],
    [['export', 'SALE'], { verb: 'export', saleId: 'SALE', out: 'audit-SALE' }],
    [['export', 'SALE', '--out', 'there'], { verb: 'export', saleId: 'SALE', out: 'there' }],
    [['export', 'SALE', '--out=there'], { verb: 'export', saleId: 'SALE', out: 'there' }],
    [['verify', 'there'], { verb: 'verify', dir: 'there', earlier: null }],
    [['verify', 'there', '--earlier', 'c.json'], { verb: 'verify', dir: 'there', earlier: 'c.json' }],
  ])('accepts %j', (args, expected) => {
    expect(readArguments(args)).toEqual(expected);
  });

  it.each([
    [[]],
    [['--list']],
    [['A', 'B']],
    [['export']],
    [['export', 'A', 'B']],
    [['export', 'A', '--out']],
    [['export', 'A', '--out=']],
    [['export', 'A', '--out=b', 'c']],
    [['verify']],
    [['verify', '-x']],
    [['verify', 'a', '--out', 'b']],
    [['verify', 'a', '--earlier', 'b', 'c']],
  ])('refuses %j', (args) => {
    expect(() => readArguments(args)).toThrow(/missing or unknown command. Usage: npm run audit/);
  });
});
