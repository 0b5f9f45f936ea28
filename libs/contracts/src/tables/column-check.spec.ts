import { expect, it } from '@jest/globals';
import { ColumnCheck, type DamageKind } from './column-check.js';

function errorsOf(values: readonly string[]): (DamageKind | null)[] {
  const check = new ColumnCheck(values, { holdsCodes: true });
  return values.map((text) => check.errorOf(text));
}

it.each<[DamageKind, string[]]>([
  ['changed', ['4.00638E+12', '1,2345678E7', '4E+12', '4006381333931.0', '4006381333931,00']],
  ['changed', ['4,006,381', '4.006.381,00', "4'006'381", '4 006 381', '4\u00A0006\u00A0381']],
  ['date', ['21-Mar', '21. Mrz', '21.03.2026', '3/21/2026']],
  ['encoding', ['K\uFFFDse']],
  ['empty', ['NULL', '\\N', 'nan', 'None', 'n/a', '-', '?']],
  ['error', ['#N/A', '#NV', '#REF!', '#NAME?', '#ЗНАЧ!', '#DIV/0!', 'Err:502', '#####']],
  ['below', ['Total', 'Summe: 2', 'Итого', '合计', '------', '(2 rows)', 'Exported by Ann', '- ABCD-1', '1. ABCD-1']],
  ['noBreakSpace', ['A\u00A0B']],
  ['quoted', ["'A1'", '“A1”', "('A1')", '{"code":"A1"}']],
])('a value that a program has changed or added is rejected as %s: %j', (kind, values) => {
  for (const value of values)
    expect([value, ...errorsOf(['ABCD-0001', '4006381333932', value])]).toEqual([value, null, null, kind]);
});

it('long numbers are rejected if a spreadsheet has rounded them all', () => {
  const rounded = ['6035710000000010', '6035710000000020', '6035710000000030'];
  expect(errorsOf(rounded)).toEqual(['changed', 'changed', 'changed']);
  expect(errorsOf([...rounded, '6035710000000031'])).toEqual([null, null, null, null]);
});

it.each([
  ['beside others of its form', ['21-Mar', '47-Xyz']],
  ['as a number with dots, if others have zeros in front', ['123.456.789', '012.345.678']],
  ['with several words, if others have them too', ['A1', 'Black Friday', 'B2', 'Summer sale']],
  ['in groups', ['A1', 'A2', '6035 7100 0000 0001']],
  ['with digits and letters', ['1E5', '12E-34', '5.0-beta', '0x1F', '#1']],
  ['as a Windows GUID', ['{550E8400-E29B-41D4-A716-446655440000}']],
])('a value that only looks changed is accepted %s', (_, values) => {
  expect(errorsOf(values)).toEqual(values.map(() => null));
});
