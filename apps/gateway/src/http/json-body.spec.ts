import { describe, expect, it } from '@jest/globals';
import { readJsonBody } from './json-body.js';

const messageOf = (body: string | Buffer): string | undefined =>
  readJsonBody(Buffer.from(body as string)).errors[0]?.message;

describe('a JSON body', () => {
  it.each([
    ['{\n  "a": 1,\n}', 'in line 3, column 1: a name in double quotes is missing, or there is an extra comma'],
    ['[\n1,\n]', 'in line 3, column 1: a value is missing, or there is an extra comma'],
    ['{"a": 1\n"b": 2}', 'in line 2, column 1: a comma is missing'],
    ['{"a" 1}', 'in line 1, column 6: a colon is missing'],
    ['// note\n{}', 'in line 1, column 1: comments are not allowed'],
    ["{'a': 1}", 'in line 1, column 2: there is text without double quotes'],
    ['{"a":\n', 'in line 2, column 1: it ends too early'],
    ['{}\n{}', 'in line 2, column 1: there is text after the end'],
  ])('%j names the line and the cause of its error', (body, message) => {
    expect(messageOf(body)).toBe(`is not valid JSON ${message}`);
  });

  it('does not quote the body in an error', () => {
    expect(messageOf('{"password": secret}')).not.toContain('secret');
  });

  const nested = (depth: number): string => '['.repeat(depth) + ']'.repeat(depth);
  const withFields = (count: number): string =>
    `[{${Array.from({ length: count }, (_, n) => `"${n}":{"a":1}`).join()}}]`;
  const withValues = (count: number): string => `[ ${Array.from({ length: count - 1 }, () => '[ ]').join()} ]`;

  it.each([
    [32, 'levels', nested, 'must not be nested more than 32 levels deep'],
    [1_000, 'fields in an object', withFields, 'must not contain an object with more than 1000 fields'],
    [300_000, 'values', withValues, 'must not contain more than 300000 values'],
  ])('may have %i %s, but no more', (max, _, bodyWith, message) => {
    expect([messageOf(bodyWith(max)), messageOf(bodyWith(max + 1))]).toEqual([undefined, message]);
  });

  it('may have any punctuation in its strings, which hides no nesting', () => {
    const texts = JSON.stringify(['"'.concat('[{:,'.repeat(2_000)), '\\']).slice(1, -1);
    expect(messageOf(`[${texts}]`)).toBeUndefined();
    expect(messageOf(`[${texts},${nested(32)}]`)).toContain('32 levels');
  });

  it('gets short errors if the name of a field is huge', () => {
    const { errors } = readJsonBody(Buffer.from(JSON.stringify({ ['x'.repeat(9_000)]: Array(900).fill('\0') })));
    expect([errors.length, errors[0]!.path]).toEqual([500, `/${'x'.repeat(100)}/0`]);
  });

  it('that is not UTF-8 names the line', () => {
    expect(messageOf(Buffer.from('{\n"a": "K\xE4se"}', 'latin1'))).toBe('is not valid UTF-8 in line 2');
    expect(messageOf(Buffer.from('\xEF\xBB\xBF{\n\n"a": "K\xE4se"}', 'latin1'))).toBe('is not valid UTF-8 in line 3');
  });

  it('may have a byte-order mark, but must be UTF-8', () => {
    expect(readJsonBody(Buffer.from('\uFEFF{"a":"é"}'))).toMatchObject({ value: { a: 'é' }, errors: [] });
    expect(messageOf(Buffer.from('\uFEFF{"a":"é"}', 'utf16le'))).toBe('is not valid UTF-8 in line 1');
  });
});
